#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Tests limits.py: each figure is a finding when it is too high and when it is too low."""
import unittest

import limits

RECORDED = {"a.cpp": (2.0, 1.0, 10.0), "old.cpp": (1.0, 1.0, 1.0),
            limits.FIRST_BUILD_FRONT_END: (8.0,), limits.FIRST_BUILD_OPTIMIZED: (20.0,)}


def findings(measured: limits.Figures) -> str:
    return "\n".join(limits.findings(RECORDED.keys(), measured, RECORDED))


def scaled(column: int, factor: float) -> limits.Figures:
    figures = list(RECORDED["a.cpp"])
    figures[column] *= factor
    return {"a.cpp": tuple(figures)}


class Findings(unittest.TestCase):
    def test_small_changes_pass(self) -> None:
        self.assertEqual(findings(RECORDED), "")
        for column in range(3):
            self.assertEqual(findings(scaled(column, 1.025)), "")
            self.assertEqual(findings(scaled(column, 0.975)), "")

    def test_each_figure_of_a_program_fails_in_both_directions(self) -> None:
        for column, name in enumerate(["work", "memory", "code"]):
            self.assertRegex(findings(scaled(column, 1.031)),
                             rf"^a.cpp: {name} .* above .* cheaper.* --write`.$")
            self.assertRegex(findings(scaled(column, 0.969)),
                             rf"^a.cpp: {name} .* below .* gain .* --write`.$")

    def test_each_line_of_the_first_build_fails_in_both_directions(self) -> None:
        for line, name in ((limits.FIRST_BUILD_FRONT_END, "work"),
                           (limits.FIRST_BUILD_OPTIMIZED, "code")):
            [recorded] = RECORDED[line]
            self.assertEqual(findings({line: (recorded * 1.025,)}), "")
            for factor, side in (1.031, "above"), (0.969, "below"):
                self.assertRegex(findings({line: (recorded * factor,)}),
                                 rf"^{line}: {name} .* {side} .* --write`.$")

    def test_a_line_without_a_file_fails_although_nothing_is_measured(self) -> None:
        [found] = limits.findings(RECORDED.keys() - {"old.cpp"}, {}, RECORDED)
        self.assertRegex(found, "^old.cpp: it has a line, but")

    def test_a_file_without_a_line_fails_once(self) -> None:
        for measured in {}, {"new.cpp": (1.0, 1.0, 1.0)}:
            [found] = limits.findings([*RECORDED, "new.cpp"], measured, RECORDED)
            self.assertRegex(found, "^new.cpp: it has no line")

    def test_a_fixed_limit_of_work_has_no_tolerance(self) -> None:
        self.assertEqual(limits.work_findings(RECORDED, {"a.cpp": 2.0, "unmeasured.cpp": 1.0}), [])
        [found] = limits.work_findings(scaled(0, 1.001), {"a.cpp": 2.0})
        self.assertRegex(found, "^a.cpp: work is 2.002, above its fixed limit of 2.0")

    def test_a_share_of_work_follows_the_other_program(self) -> None:
        for work, count in (6.0, 0), (5.9, 1):
            measured = RECORDED | {"b.cpp": (work, 9.0, 90.0)}
            self.assertEqual(len(limits.share_findings(measured, "a.cpp", "b.cpp", 1 / 3)), count)
        self.assertEqual(limits.share_findings({}, "a.cpp", "b.cpp", 1 / 3), [])

    def test_time_is_measured_again_only_while_it_is_too_long(self) -> None:
        ratios = iter([2.1, 2.0, 9.0])
        self.assertEqual(limits.time_findings("a.cpp", ratios, 2.0), [])
        self.assertEqual(list(ratios), [9.0])
        [found] = limits.time_findings("a.cpp", [2.1, 2.1, 2.1, 1.0], 2.0)
        self.assertRegex(found, "^a.cpp: it takes more than 2.0 times")


class Format(unittest.TestCase):
    def test_what_is_written_is_read(self) -> None:
        budget = limits.Budget("g++ 12.2.0, Boost 1_81", RECORDED)
        self.assertEqual(limits.parse(limits.render(budget)), budget)

    def test_a_damaged_file_is_refused(self) -> None:
        for text in ("", "a.cpp 1 2 3\n", "measured with x\na.cpp 1 2\n",
                     "measured with x\na.cpp 1 2 b\n",
                     "measured with x\na.cpp 1 2 3\na.cpp 1 2 4\n"):
            with self.assertRaises(ValueError):
                limits.parse(text)


if __name__ == "__main__":
    unittest.main()
