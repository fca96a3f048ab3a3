#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Runs a program while it holds a lock (README.md). The program finds the fencing token in
LOCK_TOKEN. If the lease cannot be renewed, the program and its descendants get SIGTERM, and
SIGKILL before the lease can end.

The exit code is the program's, or 128 plus its signal; 69 if the lock was not acquired; 75 if it
was lost; 126 or 127 if the program could not be started."""
import argparse
import contextlib
import ctypes
import logging
import math
import os
import re
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from multiprocessing.connection import Connection, Pipe
from pathlib import Path

from lock import Lock, Rejected, now

FORWARDED = (signal.SIGHUP, signal.SIGINT, signal.SIGQUIT, signal.SIGTERM, signal.SIGUSR1,
             signal.SIGUSR2)
TICK = 0.02  # seconds between two looks at the clock, the program and the signals
PR_SET_CHILD_SUBREAPER = 36


def on_signals(handle: Callable[[int], object]) -> None:
    for number in FORWARDED:
        if signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
            signal.signal(number, lambda received, _: handle(received))


def signal_group(group: int, number: int) -> None:
    with contextlib.suppress(ProcessLookupError, PermissionError):
        os.killpg(group, number)


def live_processes() -> dict[int, tuple[int, int, int]]:
    """The parent, process group and session of each process, as far as the system tells."""
    found = {}
    with contextlib.suppress(OSError):
        if sys.platform != "linux":
            table = subprocess.run(["ps", "-A", "-o", "pid=", "-o", "ppid=", "-o", "stat="],
                                   capture_output=True, check=False).stdout
            for pid, parent, state in map(bytes.split, table.splitlines()):
                with contextlib.suppress(OSError):
                    if not state.startswith(b"Z"):
                        found[int(pid)] = int(parent), os.getpgid(int(pid)), os.getsid(int(pid))
        elif os.readlink("/proc/self") == str(os.getpid()):  # else it is of another namespace
            for name in filter(str.isdigit, os.listdir("/proc")):
                with contextlib.suppress(OSError, ValueError):
                    status = Path(f"/proc/{name}/stat").read_bytes().rpartition(b")")[2]
                    state, parent, group, session = status.split()[:4]
                    if state != b"Z":
                        found[int(name)] = int(parent), int(group), int(session)
    return found


def signal_job(program: int, number: int, daemons_too: bool) -> set[int]:
    """Signals the program's session, and perhaps all other descendants of this process.

    Returns the processes that were alive."""
    if number == signal.SIGKILL:  # the search below takes time
        signal_group(program, number)
    processes = live_processes()
    job = {pid for pid, (_, _, session) in processes.items() if session == program}
    parents = {os.getpid()} if daemons_too else set()
    while parents := {pid for pid, (parent, _, _) in processes.items() if parent in parents}:
        job |= parents
    for group in {program} | {processes[pid][1] for pid in job}:
        signal_group(group, number)
    return job


def kill_job(program: int, daemons_too: bool) -> set[int]:
    """Returns the processes that have survived for a second, such as those of another user."""
    end = now() + 1
    while (left := signal_job(program, signal.SIGKILL, daemons_too)) and now() < end:
        time.sleep(TICK)
    return left


def has_exited(program: "subprocess.Popen[bytes]") -> bool:
    """It also reaps the orphans that this process has adopted."""
    with contextlib.suppress(ChildProcessError):
        while (ended := os.waitpid(-1, os.WNOHANG))[0]:
            if ended[0] == program.pid:
                program.returncode = os.waitstatus_to_exitcode(ended[1])
    return program.returncode is not None


def supervise(command: Sequence[str], holder: Connection, grace: float) -> int:
    """Runs the program for as long as the holder allows, and returns the exit code.

    This is a process of its own, so the program also ends if the holder is killed or stopped."""
    token, held_until = holder.recv()
    if now() >= held_until:
        print("with_lock: the lock was lost before the program could start", file=sys.stderr)
        return os.EX_TEMPFAIL
    if sys.platform == "linux":  # orphans stay descendants of this process
        ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, *map(ctypes.c_ulong, (1, 0, 0, 0)))
    try:  # the holder learns the process group before the program runs
        program = subprocess.Popen(command, env=os.environ | {"LOCK_TOKEN": str(token)},
                                   start_new_session=True,
                                   preexec_fn=lambda: holder.send(os.getpid()))
    except OSError as error:
        print(f"with_lock: cannot run {command[0]}: {error.strerror}", file=sys.stderr)
        return 127 if isinstance(error, FileNotFoundError) else 126
    is_lost = False
    try:
        with contextlib.suppress(EOFError, ConnectionError):  # the holder has died
            while (left := held_until - grace - now()) > 0:
                if has_exited(program):
                    return code if (code := program.wait()) >= 0 else 128 - code
                if holder.poll(min(left, TICK)):
                    held_until = holder.recv()
        is_lost = True
        signal_job(program.pid, signal.SIGTERM, daemons_too=True)
        while (left := held_until - now()) > 0 and not has_exited(program):
            time.sleep(min(left, TICK))
    finally:
        if survivors := kill_job(program.pid, daemons_too=is_lost):
            print("with_lock: these processes could not be killed, and run without the lock:",
                  *sorted(survivors), file=sys.stderr)
        has_exited(program)
    print("with_lock: the lock was lost" + ("" if survivors else ", so the program was ended"),
          file=sys.stderr)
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
            # The supervisor may have been killed.
            signal_job(group, signal.SIGKILL, daemons_too=False)


def duration(text: str) -> float:
    """The seconds of a text such as 500ms or 1h30m. A bare number is seconds."""
    units = {"ms": 0.001, "s": 1, "m": 60, "h": 3600, "d": 86400}
    part = r"([\d.]+)(ms|[smhd])"
    if not re.fullmatch(f"({part})+", text):
        return float(text)
    return sum(float(number) * units[unit] for number, unit in re.findall(part, text))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--lease", type=duration, default=10, metavar="TIME",
                        help="such as 500ms or 2m, or a number of seconds; default: 10s")
    parser.add_argument("--wait", type=duration, default=math.inf, metavar="TIME",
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
    except ValueError as error:
        parser.error(str(error))

    signal.signal(signal.SIGCHLD, signal.SIG_DFL)  # if it is ignored, exit codes are lost
    logging.basicConfig(format="with_lock: %(message)s")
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
