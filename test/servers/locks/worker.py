#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""worker.py [--stubborn]: a program for with_lock.py, which logs each moment at which it runs.

It prints in the format of the election examples. With --stubborn, it ignores SIGTERM."""
import os
import signal
import sys
import time

if "--stubborn" in sys.argv:
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
while True:
    at = f"{time.clock_gettime(time.CLOCK_BOOTTIME):.6f}"
    os.write(1, f"{at} holding token {os.environ['LOCK_TOKEN']} until {at}\n".encode())
    time.sleep(0.02)
