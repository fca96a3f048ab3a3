# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The unit for bounds on CPU time, so that they hold on slow machines too."""
import os

from .manual import ROOT
from .processes import run


def echo_server_seconds() -> float:
    """The CPU time of compiling the echo server (doc/contributing/testing.md)."""
    before = os.times()
    run("env", "CCACHE_DISABLE=1", "g++", "-std=c++20", "-O2", "-c", "-o", os.devnull,
        ROOT / "test/compile/budget/echo.cpp")
    after = os.times()
    return (after.children_user - before.children_user
            + after.children_system - before.children_system)
