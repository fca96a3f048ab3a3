#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Tests the arithmetic of defaults_table.py."""
import sys
import unittest

sys.path.append(f"{sys.path[0]}/../support")
from defaults_table import BASELINE, Figure, compare


class Compare(unittest.TestCase):
    def test_ratios_to_the_baseline_are_taken_within_each_round(self) -> None:
        ours = [{"stop": 0.1}, {"stop": 0.2}, {"stop": 0.9}]
        baseline = [{"stop": 0.4}, {"stop": 2.0}, {"stop": 1.0}]
        self.assertEqual(compare(Figure("stop", BASELINE), ours, baseline),
                         (f"0.25 (0.10 to 0.90) = 200 ms / 1,000 ms of {BASELINE}", 0.25))

    def test_each_version_is_divided_by_the_limit_of_its_own_round(self) -> None:
        figure = Figure("backup", "plain")
        ours, baseline = [{"backup": 0.03, "plain": 0.015}], [{"backup": 0.5, "plain": 0.1}]
        text = "2.00 (2.00 to 2.00) = 30 ms / 15 ms of plain"
        self.assertEqual(compare(figure, ours, []), (text, 2))
        self.assertEqual(compare(figure, ours, baseline), (f"{text}; {BASELINE}: 5.00", 2))

    def test_one_bad_round_decides_a_count(self) -> None:
        ours = [{"elections": 0}, {"elections": 1}, {"elections": 0}]
        self.assertEqual(compare(Figure("elections", ""), ours, []), ("1 in 3 rounds", 1))


if __name__ == "__main__":
    unittest.main()
