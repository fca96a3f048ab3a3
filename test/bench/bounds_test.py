#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Tests bounds.py: the measured figures pass, and those of a much slower product fail."""
import unittest

import bounds


class Bounds(unittest.TestCase):
    def test_each_bound_lies_between_the_measured_figure_and_a_regression(self) -> None:
        for bound, measured, worse in [
                (bounds.RAW_RATE[1], 0.82, 0.69), (bounds.RAW_RATE[64], 1.63, 1.39),
                (bounds.RAW_RATE[1024], 1.56, 1.29), (bounds.TIMED_RATE, 0.97, 0.7),
                (bounds.WATCH_LATENCY, 1.05, 2), (bounds.WATCHED_RATE, 0.91, 0.5),
                (bounds.KEYED_WATCH_CPU, 1.09, 2), (bounds.HANDOVERS[2], 8.7, 2),
                (bounds.HANDOVERS[16], 1.9, 1), (bounds.HANDOVERS[128], 1.8, 1),
                (bounds.DISTANT_SPEED, 0.95, 0.5), (bounds.DISTANT_SNAPSHOT, 1.09, 0.6),
                (bounds.DISTANT_HOST, 1.03, 0.6), (bounds.SNAPSHOT_PAUSE, 33, 4),
                (bounds.IMPORT_SPEED, 0.41, 0.3), (bounds.IDLE_CPU, 0.028, 0.06)]:
            with self.subTest(f"{bound}: {measured}"):
                self.assertTrue(bound.allows(measured))
                self.assertFalse(bound.allows(worse))
                self.assertFalse(bound.allows(float("nan")))

    def test_raw_nodes_are_compared_with_the_faster_raft_rs_within_each_round(self) -> None:
        rates = {"raw_node": [8, 30, 1], "etcd/raft": [99, 99, 99],
                 "raft-rs, slow": [1, 1, 1], "raft-rs, fast": [4, 10, 10]}
        self.assertEqual(bounds.ratio_to_raft_rs(rates), 2)

    def test_an_import_need_not_keep_up_with_a_fast_disk(self) -> None:
        for copy, imported, passes in (2.7, 14, True), (2.7, 30, False), (40, 90, True):
            speed = bounds.import_speed(2048, copy, imported)
            self.assertEqual(bounds.IMPORT_SPEED.allows(speed), passes, (copy, imported))

    def test_deadlines_may_be_neither_early_nor_late(self) -> None:
        commit = {"p50_ms": 0.97, "p99_ms": 10}
        delay = {"min_ms": 0.5, "p50_ms": 1.3, "p99_ms": 12}
        self.assertTrue(bounds.is_prompt(delay, commit))
        self.assertTrue(bounds.is_prompt(delay | {"p99_ms": 27}, commit))  # a stall of the disk
        for worse in {"min_ms": -0.01}, {"p50_ms": 5}, {"p99_ms": 50}:
            self.assertFalse(bounds.is_prompt(delay | worse, commit), worse)


if __name__ == "__main__":
    unittest.main()
