# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Pauses, crash loops, blocked ports, small disks and power cuts. relay.py has delays."""
import contextlib
import errno
import fcntl
import os
import pathlib
import shutil
import signal
import struct
import subprocess
import sys
from collections.abc import Iterator, Sequence

from .checks import skip, until
from .load import Load
from .ports import endpoint
from .processes import Process, execute, run, temporary_folder
from .server import Server

ISOLATED = "QUORATE_TEST_ISOLATED"
EXT4_IOC_SHUTDOWN = 0x8004587D
EXT4_GOING_FLAGS_NOLOGFLUSH = 2
LOOP_MAJOR = 7


@contextlib.contextmanager
def paused(*processes: Process) -> Iterator[None]:
    for process in processes:
        process.pause()
    try:
        yield
    finally:
        for process in processes:
            process.resume()


def crash_loop(server: Server, uptime: float = 0.2) -> Load:
    """Kills and restarts a running server whenever it has been open for `uptime` seconds. The
    outcome of each round is "crashed". The server runs when the load has ended."""
    def crash() -> str:
        server.stop(signal.SIGKILL)
        server.start().await_open()
        return "crashed"
    return Load([crash], uptime)


def is_isolated() -> bool:
    return os.environ.get(ISOLATED) == str(os.getpid())


def isolate() -> bool:
    """Starts the script again in its own network and mount namespaces, which vanish with it. So
    call this first. Returns False if that needs root on this system."""
    if is_isolated():
        return True
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    enter = ["unshare", "-nm" if os.geteuid() == 0 else "-rnm",
             "sh", "-c", 'ip link set lo up && exec "$@"', "sh"]
    if not shutil.which("unshare") or subprocess.call([*enter, "true"], stderr=subprocess.DEVNULL):
        return False
    sys.stdout.flush()
    os.environ[ISOLATED] = str(os.getpid())
    os.execvp("unshare", [*enter, sys.executable, *sys.orig_argv[1:]])


@contextlib.contextmanager
def blocked_port(server: Server) -> Iterator[None]:
    """A one-way partition, as by a wrong firewall rule: drops the packets to the server's peer
    port, while it can still connect to others."""
    assert is_isolated(), "call isolate() first"
    if run("ip", "rule", "list").startswith("0:"):  # this rule would deliver the packets first
        run(*"ip rule add pref 100 lookup local".split())
        run(*"ip rule del pref 0".split())
    port = endpoint(server.advertised or server.peer)[1]
    rule = f"pref 10 ipproto tcp dport {port} blackhole".split()
    run("ip", "rule", "add", *rule)
    try:
        yield
    finally:
        run("ip", "rule", "del", *rule)


class SmallDisk:
    """Puts the directory of a server that has not started yet on its own file system in memory."""

    def __init__(self, server: Server, mib: int) -> None:
        assert is_isolated(), "call isolate() first"
        self.path = pathlib.Path(f"{server.dir}.disk")
        self.path.mkdir()
        run("mount", "-t", "tmpfs", "-o", f"size={mib}m", "tmpfs", self.path)
        server.dir = self.path / "data"

    def resize(self, mib: int) -> None:
        run("mount", "--options-mode=ignore", "-o", f"remount,size={mib}m", self.path)

    @contextlib.contextmanager
    def filled(self, free_mib: int) -> Iterator[None]:
        """Another file takes all space but this."""
        def excess() -> int:
            return shutil.disk_usage(self.path).free - (free_mib << 20)

        filler = self.path / "filler"
        with filler.open("wb") as file:
            assert excess() > 0, f"the disk already has less than {free_mib} MiB free"
            while (size := excess()) > 0:
                try:
                    os.posix_fallocate(file.fileno(), 0, size)
                    break
                except OSError as error:  # the server may have taken space since it was measured
                    if error.errno != errno.ENOSPC:
                        raise
        try:
            yield
        finally:
            filler.unlink()


class LoopDisk:
    """Like SmallDisk, but the file system can lose everything that was not synced."""

    def __init__(self, server: Server) -> None:
        assert is_isolated(), "call can_cut_power() first"
        self.path, self.image = pathlib.Path(f"{server.dir}.disk"), f"{server.dir}.image"
        self.path.mkdir()
        run("truncate", "-s", "2G", self.image)
        run("mkfs.ext4", "-q", "-b", "4096", "-J", "size=16", self.image)
        run("mount", "-o", "loop", self.image, self.path)
        server.dir = self.path / "data"

    def shut_down(self) -> None:
        """From now on nothing reaches the device."""
        root = os.open(self.path, os.O_RDONLY)
        try:
            if not self.path.is_mount() or os.major(os.fstat(root).st_dev) != LOOP_MAJOR:
                raise AssertionError(f"{self.path} is not the test's own file system")
            fcntl.ioctl(root, EXT4_IOC_SHUTDOWN, struct.pack("I", EXT4_GOING_FLAGS_NOLOGFLUSH))
        finally:
            os.close(root)

    def remount(self) -> None:
        """The kernel closes the files of a killed process a moment after its end."""
        until("the disk is idle", lambda: execute("umount", self.path).returncode == 0)
        run("mount", "-o", "loop", self.image, self.path)


def can_cut_power() -> bool:
    """Calls isolate(), and reports the skip if there can be no LoopDisk."""
    probe = "truncate -s 16M image && mkfs.ext4 -q image && unshare -m mount -o loop image ."
    if isolate() and execute("sh", "-c", probe, cwd=temporary_folder()).returncode == 0:
        return True
    skip("power cuts, which are only kills here: loop devices need root")
    return False


def cut_power(servers: Sequence[Server], disks: Sequence[LoopDisk]) -> None:
    """Kills the servers. Those of the disks that they use lose what was not synced."""
    used = [disk for disk in disks if any(s.dir.parent == disk.path for s in servers)]
    for server in servers:
        server.send_signal(signal.SIGKILL)
    for disk in used:
        disk.shut_down()
    for server in servers:
        server.kill()
    for disk in used:
        disk.remount()
