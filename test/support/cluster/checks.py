# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Waiting for a condition, failing, and skipping."""
import sys
import time
import unittest
from collections.abc import Callable
from typing import NoReturn, TypeVar

PATIENCE = 120  # seconds, for anything that is expected to happen
T = TypeVar("T")


def until(what: str, condition: Callable[[], T | None], seconds: float = PATIENCE,
          pause: float | None = None) -> T:
    """Returns the first true value of the condition. The pauses grow, so that a long wait costs
    little CPU time. To measure a duration, give a fixed `pause`."""
    began = time.monotonic()
    while True:
        # The clock is read first, so that a stall of this process cannot cause the failure.
        waited = time.monotonic() - began
        if value := condition():
            return value
        assert waited < seconds, f"not within {seconds} s: {what}"
        time.sleep(min(0.01 + waited / 5, 0.5) if pause is None else pause)


def expect(is_true: object, what: object) -> None:
    """An assertion that shortens a long message."""
    assert is_true, str(what)[:3000]


def skip(what: str) -> None:
    """Reports a check that is left out, and why."""
    print(f"skipped: {what}", flush=True)


def skip_all(why: str) -> NoReturn:
    skip(why)
    sys.exit(77)


def run_unittests(arguments: list[str]) -> NoReturn:
    """Runs the test cases of the script, and reports those that are skipped."""
    result = unittest.main(argv=[sys.argv[0], *arguments], exit=False).result
    if not result.testsRun and not result.skipped:
        sys.exit(f"no test ran with the arguments {arguments}")
    for case, why in result.skipped:
        skip(f"{case.id()}: {why}")
    sys.exit(0 if result.wasSuccessful() else 1)
