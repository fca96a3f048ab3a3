#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures how snapshots of a large state affect three local kv servers, while one client writes
100 bytes two hundred times a second.

  test/bench/snapshots.py BIN [--mib N]   BIN has release builds of kv and kv_ctl

It prints the write latency and each server's memory in four phases: undisturbed, while the leader
saves a snapshot, while it sends one to a new member, and during a backup. It also prints the time
of a restart, and the largest data directory while a thousand keys are overwritten repeatedly."""
import argparse
import os
import pathlib
import socket
import subprocess
import sys
import time

sys.path.append(f"{sys.path[0]}/../support")
from cluster import Cluster, Load, Server, endpoint, spawn, until

VALUE = 64 << 10
SMALL = b"x" * 100


def request(*words):
    out = [b"*%d\r\n" % len(words)]
    for word in words:
        word = word if isinstance(word, bytes) else str(word).encode()
        out += [b"$%d\r\n" % len(word), word, b"\r\n"]
    return b"".join(out)


class Client:
    """One connection. Replies are lines or one text, which is all that is asked for here."""

    def __init__(self, at):
        self.socket = socket.create_connection(endpoint(at), 60)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.file = self.socket.makefile("rb")

    def receive(self):
        line = self.file.readline()
        if not line:
            raise OSError("the server closed the connection")
        if line[:1] != b"$":
            return line[1 if line[:1] in b"+:" else 0:-2].decode()
        return self.file.read(int(line[1:]) + 2)[:-2].decode()

    def call(self, *words):
        self.socket.sendall(request(*words))
        return self.receive()

    def fill(self, pairs, ahead=32):
        """Writes all of them, so many in flight."""
        waiting = 0
        for key, value in pairs:
            self.socket.sendall(request("SET", key, value))
            waiting += 1
            if waiting == ahead:
                self.expect_ok()
                waiting -= 1
        for _ in range(waiting):
            self.expect_ok()

    def expect_ok(self):
        reply = self.receive()
        if reply != "OK":
            raise OSError(f"a write ended with {reply}")


def info(server):
    try:
        text = Client(server.redis_at).call("INFO")
    except OSError:
        return {}
    return dict(line.split(":", 1) for line in text.split("\r\n") if ":" in line)


def write_while(client, is_going_on, least):
    """Milliseconds of each write, sorted; for `least` seconds, or longer if it goes on."""
    times, begin = [], time.monotonic()
    watcher = Load([is_going_on], 0.1)
    while not watcher.counts[False] or time.monotonic() - begin < least:
        watcher.check()
        at = time.monotonic()
        reply = client.call("SET", f"small{len(times) % 1000}", SMALL)
        if reply != "OK":
            sys.exit(f"a write ended with {reply}")
        times.append((time.monotonic() - at) * 1000)
        time.sleep(max(0.0, 0.005 - (time.monotonic() - at)))
    watcher.end()
    return sorted(times), time.monotonic() - begin


def say(name, measured, servers=()):
    times, seconds = measured
    at = lambda share: times[min(len(times) - 1, int(len(times) * share))]
    memory = ", ".join(f"{s.peak_mib()}" for s in servers)
    print(f"{name:34} p50 {at(.5):6.2f}  p99 {at(.99):7.2f}  max {times[-1]:7.1f} ms   "
          f"{len(times)} writes in {seconds:.0f} s" + (f"   MiB: {memory}" if memory else ""),
          flush=True)
    return at(.99)


def measure(binary, mib):
    with Cluster(binary / "kv") as nodes:
        first, leader = list(nodes), nodes.bootstrap().leader()
        new, data = nodes.add(4), nodes.folder
        client = Client(leader.redis_at)
        count = (mib << 20) // VALUE
        begin = time.monotonic()
        client.fill((f"large{i}", os.urandom(32) * (VALUE // 32)) for i in range(count))
        print(f"{count} values of 64 KiB written in {time.monotonic() - begin:.0f} s", flush=True)

        saved = lambda: info(leader).get("rdb_bgsave_in_progress") == "0"
        until("the snapshots that the filling began", saved, 300)
        for n in first:
            n.forget_peak()
        calm = say("undisturbed", write_while(client, lambda: False, 15), first)
        newest = lambda: info(leader)["snapshot_index"]
        before = newest()
        client.call("BGSAVE")
        say("while the leader saves", write_while(client, lambda: newest() == before, 1), first)
        calm_again = say("undisturbed", write_while(client, lambda: False, 15), first)

        new.start("--join")
        until("the new server", lambda: info(new))
        ctl = spawn(binary / "kv_ctl", "--at", leader.redis_at, "--wait", 600, "add", 4, new.peer,
                    stdout=subprocess.DEVNULL)
        say("while a new member gets it", write_while(client, lambda: ctl.poll() is None, 1), nodes)
        if ctl.returncode != 0:
            sys.exit("the new member was not added")

        begin = time.monotonic()
        ctl = spawn(binary / "kv_ctl", "--at", ",".join(n.redis_at for n in first), "backup",
                    data / "backup", stdout=subprocess.DEVNULL)
        say("while a backup is taken", write_while(client, lambda: ctl.poll() is None, 1), nodes)
        if ctl.returncode != 0:
            sys.exit("no backup was taken")
        size = (data / "backup").stat().st_size >> 20
        print(f"it took {time.monotonic() - begin:.1f} s and has {size} MiB")
        (data / "backup").unlink()
        print(f"twice the p99 undisturbed: {2 * calm:.2f} to {2 * calm_again:.2f} ms")

        follower = next(n for n in first if n is not leader)
        follower.stop()
        begin = time.monotonic()
        follower.start()
        until("the restart",
              lambda: int(info(follower).get("applied", 0)) >= int(info(leader)["commit"]),
              600, pause=0.05)
        print(f"a restart takes {time.monotonic() - begin:.1f} s, "
              f"with {follower.disk_mib()} MiB on disk", flush=True)


def rewrite(binary):
    """A thousand keys, written a million times."""
    with Server(binary / "kv") as server:
        server.start_alone()
        client, most = Client(server.redis_at), 0
        for _ in range(100):
            client.fill(((f"k{i % 1000}", SMALL) for i in range(10000)), ahead=500)
            most = max(most, server.disk_mib())
        print(f"a million writes to a thousand keys: at most {most} MiB on disk")


def main():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin", type=pathlib.Path)
    parser.add_argument("--mib", type=int, default=1024, help="the size of the state in MiB")
    options = parser.parse_args()
    measure(options.bin.resolve(), options.mib)
    rewrite(options.bin.resolve())


if __name__ == "__main__":
    main()
