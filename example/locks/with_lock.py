#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Runs a program while it holds a lock (doc/locks.md). The program finds the fencing token in
LOCK_TOKEN. If the lease cannot be renewed, the program's process group gets SIGTERM, and SIGKILL
before the lease can end.

The exit code is the program's, or 128 plus its signal; 69 if the lock was not acquired; 75 if it
was lost; 126 or 127 if the program could not be started."""
import argparse
import contextlib
import http.client
import math
import os
import signal
import subprocess
import sys
from collections.abc import Callable, Sequence
from multiprocessing.connection import Connection, Pipe

from lock import Lock, Rejected, now

FORWARDED = (signal.SIGHUP, signal.SIGINT, signal.SIGQUIT, signal.SIGTERM, signal.SIGUSR1,
             signal.SIGUSR2)
TICK = 0.02  # seconds between two looks at the clock, the program and the signals


def on_signals(handle: Callable[[int], object]) -> None:
    for number in FORWARDED:
        if signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
            signal.signal(number, lambda received, _: handle(received))


def signal_group(group: int, number: int) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(group, number)


def supervise(command: Sequence[str], holder: Connection, grace: float) -> int:
    """Runs the program for as long as the holder allows, and returns the exit code.

    This is a process of its own, so the program also ends if the holder is killed or stopped."""
    token, held_until = holder.recv()
    if now() >= held_until:
        print("with_lock: the lock was lost before the program could start", file=sys.stderr)
        return os.EX_TEMPFAIL
    try:  # the holder learns the process group before the program runs
        program = subprocess.Popen(command, env=os.environ | {"LOCK_TOKEN": str(token)},
                                   start_new_session=True,
                                   preexec_fn=lambda: holder.send(os.getpid()))
    except OSError as error:
        print(f"with_lock: cannot run {command[0]}: {error.strerror}", file=sys.stderr)
        return 127 if isinstance(error, FileNotFoundError) else 126
    try:
        with contextlib.suppress(EOFError, ConnectionError):  # the holder has died
            while (left := held_until - grace - now()) > 0:
                if (code := program.poll()) is not None:
                    return code if code >= 0 else 128 - code
                if holder.poll(min(left, TICK)):
                    held_until = holder.recv()
        signal_group(program.pid, signal.SIGTERM)
        while (left := held_until - now()) > 0 and program.poll() is None:
            with contextlib.suppress(subprocess.TimeoutExpired):
                program.wait(min(left, TICK))
    finally:
        signal_group(program.pid, signal.SIGKILL)  # also the children that it has left
        program.wait()
    print("with_lock: the lock was lost, so the program was ended", file=sys.stderr)
    return os.EX_TEMPFAIL


def fork_supervisor(command: Sequence[str], grace: float) -> tuple[int, Connection]:
    """Call it before there are threads. Returns the process ID, and the pipe to that process."""
    ours, theirs = Pipe()
    if pid := os.fork():
        theirs.close()
        return pid, ours
    ours.close()
    os.setsid()  # the terminal must not stop it
    on_signals(lambda _: None)
    # These mean that the holder has ended before the program could start.
    with contextlib.suppress(EOFError, subprocess.SubprocessError):
        sys.exit(supervise(command, theirs, grace))
    sys.exit(0)


def hold(lock: Lock, supervisor: Connection) -> None:
    """Passes on renewals and signals. When it returns, the program has ended or been killed."""
    signals: list[int] = []
    on_signals(signals.append)
    with contextlib.suppress(EOFError, ConnectionError):
        supervisor.send((lock.token, told := lock.held_until()))
        group = supervisor.recv()
        try:
            while not supervisor.poll(TICK):  # until its end closes the pipe
                if told != lock.held_until():
                    supervisor.send(told := lock.held_until())
                while signals:
                    signal_group(group, signals.pop(0))
        finally:
            signal_group(group, signal.SIGKILL)  # in case the supervisor was killed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--lease", type=float, default=10, metavar="SECONDS", help="default: 10")
    parser.add_argument("--wait", type=float, default=math.inf, metavar="SECONDS",
                        help="how long to wait for the lock; default: forever")
    parser.add_argument("--value", default="", help="what the query `holder` shows meanwhile")
    parser.add_argument("servers", help="HOST:PORT[,HOST:PORT...]")
    parser.add_argument("lock")
    parser.add_argument("command", nargs=argparse.REMAINDER, help="the program and its arguments")
    args = parser.parse_args()
    if not args.command:
        parser.error("give the program to run after the name of the lock")
    if not args.wait > 0:
        parser.error("--wait must be positive, and leave time to reach a server")
    try:
        lock = Lock(args.servers.split(","), args.lock, args.lease, args.value)
    except (ValueError, http.client.InvalidURL) as error:
        parser.error(str(error))

    pid, supervisor = fork_supervisor(args.command, grace=args.lease / 5)
    on_signals(lambda number: sys.exit(128 + number))
    try:
        lock.acquire(args.wait)
        hold(lock, supervisor)
        code = os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
        return code if code >= 0 else 128 - code
    except (Rejected, TimeoutError) as error:
        print(f"with_lock: cannot acquire '{args.lock}': {error}", file=sys.stderr)
        return os.EX_UNAVAILABLE
    finally:
        lock.release()


if __name__ == "__main__":
    sys.exit(main())
