#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Three hosts lose no acknowledged write while they are killed, paused and lose power.

Each host writes to random groups all the time. Logs and snapshot intervals are small, so the
shared logs are cleaned and snapshots are sent. In the end all replicas of a group must be equal,
and have each acknowledged write at its position, no rejected write, and no write twice.

For power cuts each host has ext4 on a loop device, which needs root. Without it they are kills."""
import argparse
import contextlib
import fcntl
import operator
import os
import pathlib
import random
import signal
import struct
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Sequence

sys.dont_write_bytecode = True
from hosts import (  # noqa: E402
    Failure, Host, ask_all, check_writes, each, start_all, three_hosts, wait_for_rest, wait_until)

WRITES_IN_FLIGHT = 64  # at each host
EXT4_IOC_SHUTDOWN = 0x8004587D
EXT4_GOING_FLAGS_NOLOGFLUSH = 2
LOOP_MAJOR = 7


class LoopDisk:
    """A file system that can lose everything that was not synced."""

    def __init__(self, directory: pathlib.Path) -> None:
        self.directory = directory
        self.image = directory.with_suffix(".image")
        with self.image.open("w") as image:
            image.truncate(2 << 30)
        subprocess.run(["mkfs.ext4", "-q", "-b", "4096", "-J", "size=16", self.image], check=True)
        self.mount()

    def mount(self) -> None:
        subprocess.run(["mount", "-o", "loop", self.image, self.directory], check=True)

    def unmount(self) -> None:
        """The kernel closes the files of a killed process a moment after its end."""
        command = ["umount", "--quiet", str(self.directory)]
        wait_until(lambda: not self.directory.is_mount() or subprocess.run(
            command, check=False, stderr=subprocess.DEVNULL).returncode == 0, "an idle disk")

    def cut_power(self) -> None:
        """From now on nothing reaches the device."""
        root = os.open(self.directory, os.O_RDONLY)
        try:
            if not self.directory.is_mount() or os.major(os.fstat(root).st_dev) != LOOP_MAJOR:
                raise Failure(f"{self.directory} is not the test's own file system")
            fcntl.ioctl(root, EXT4_IOC_SHUTDOWN, struct.pack("I", EXT4_GOING_FLAGS_NOLOGFLUSH))
        finally:
            os.close(root)


class Trial:
    def __init__(self, hosts: list[Host], disks: dict[Host, LoopDisk], groups: int) -> None:
        self.hosts = hosts
        self.disks = disks
        self.groups = groups

    def others(self, victims: Sequence[Host]) -> list[Host]:
        return [host for host in self.hosts if host not in victims]

    def await_writes(self, hosts: Sequence[Host], count: int) -> None:
        """Until each of these hosts has acknowledged so many more."""
        goals = [now + count for now in each(hosts, "acknowledged")]
        wait_until(lambda: all(map(operator.ge, each(hosts, "acknowledged"), goals)),
                   "acknowledged writes")

    def outage(self, victims: Sequence[Host]) -> None:
        """The time only varies the fault: links go down after one second."""
        time.sleep(random.uniform(0, 2.5))
        if len(victims) == 1:
            self.await_writes(self.others(victims), WRITES_IN_FLIGHT)

    def restart(self, victims: Sequence[Host]) -> None:
        start_all(victims)
        ask_all(victims, "load_all", WRITES_IN_FLIGHT)

    def kill(self, victims: Sequence[Host]) -> None:
        for host in victims:
            host.kill()
        self.outage(victims)
        self.restart(victims)

    def pause(self, victims: Sequence[Host]) -> None:
        for host in victims:
            host.process.send_signal(signal.SIGSTOP)
        self.outage(victims)
        for host in victims:
            host.process.send_signal(signal.SIGCONT)

    def cut_power(self, victims: Sequence[Host]) -> None:
        disks = [self.disks[host] for host in victims if host in self.disks]
        for host in victims:
            host.process.kill()
        for disk in disks:
            disk.cut_power()
        for host in victims:
            host.kill()
        for disk in disks:
            disk.unmount()
            disk.mount()
        self.outage(victims)
        self.restart(victims)

    def run(self, seconds: float) -> None:
        start_all(self.hosts)
        self.hosts[0].ask("create", self.groups)
        wait_for_rest(self.hosts, self.groups)
        ask_all(self.hosts, "load_all", WRITES_IN_FLIGHT)
        wait_until(lambda: all(each(self.hosts, "moved_bytes")), "the cleaning of each log")
        end = time.monotonic() + seconds
        plan: list[tuple[Callable[[Sequence[Host]], None], int]] = [
            (self.kill, 1), (self.pause, 1), (self.cut_power, 1), (self.cut_power, 3)]
        while plan or time.monotonic() < end:
            fault, count = plan.pop(0) if plan else (
                random.choice([self.kill, self.pause, self.cut_power]), random.choice([1, 1, 2, 3]))
            victims = random.sample(self.hosts, count)
            print(fault.__name__, *sorted(host.number for host in victims), flush=True)
            fault(victims)
            self.await_writes(self.hosts, self.groups)
        ask_all(self.hosts, "finish")
        # A write with an unknown outcome is committed by now, or never will be.
        wait_for_rest(self.hosts, self.groups)
        check_writes(self.hosts, self.groups)
        if not any(any(host.disk.glob("data/snapshots/*")) for host in self.hosts):
            raise Failure("no replica has saved a snapshot file")


def can_mount() -> bool:
    probe = "truncate -s 16M image && mkfs.ext4 -q image && unshare -m mount -o loop image ."
    with tempfile.TemporaryDirectory() as directory:
        return subprocess.run(["sh", "-c", probe], cwd=directory, capture_output=True,
                              check=False).returncode == 0


def restart_with_mounts() -> None:
    """Runs this script again with --with-mounts. Returns if it cannot mount."""
    if can_mount():  # mounts of a private namespace end with the test, however it ends
        os.execvp("unshare", ["unshare", "-m", sys.executable, *sys.argv, "--with-mounts"])
    print("there are no loop devices without root, so power cuts are only kills")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program group_server")
    parser.add_argument("--groups", type=int, default=50)
    parser.add_argument("--seconds", type=float, default=0,
                        help="add random faults to the first four, until so much time has passed")
    parser.add_argument("--with-mounts", action="store_true", help=argparse.SUPPRESS)
    given = parser.parse_args()
    if not given.with_mounts:
        restart_with_mounts()
    with contextlib.ExitStack() as stack:
        root = pathlib.Path(stack.enter_context(
            tempfile.TemporaryDirectory(prefix="quorate-groups.")))
        disks: dict[Host, LoopDisk] = {}
        unmounts = stack.enter_context(contextlib.ExitStack())
        hosts = stack.enter_context(three_hosts(given.server, root, log_slack_bytes=64 << 10,
                                                segment_bytes=1 << 20, snapshot_log_bytes=4 << 10))
        hosts[0].command.append("small_state_bytes_max=0")  # the others keep states in the log
        for host in hosts:
            host.command.append(f"outcomes={host.outcomes}")
            if given.with_mounts:
                disks[host] = LoopDisk(host.disk)
                unmounts.callback(disks[host].unmount)
        Trial(hosts, disks, given.groups).run(given.seconds)


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"FAILED: {failure}")
