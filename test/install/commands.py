# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Runs the commands of the installation tests."""
import subprocess
import sys
from collections.abc import Sequence


def run(command: Sequence[object], name: str = "", **options: object) -> str:
    """Returns what a command prints. If it fails, shows that output and ends the script."""
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          stdin=subprocess.DEVNULL, check=False, **options)
    if done.returncode != 0:
        sys.exit(f"{done.stdout[-6000:]}\ninstall: failed: {name or command}")
    return done.stdout
