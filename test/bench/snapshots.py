#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures how snapshots of a large state affect three local kv servers, while one client writes
100 bytes two hundred times a second.

  test/bench/snapshots.py BIN [--mib N]   BIN has release builds of kv, kv_client and kv_ctl

It prints the write latency and each server's memory in four phases: undisturbed, while the leader
saves a snapshot, while it sends one to a new member, and during a backup. It also prints the time
of a restart, and the largest data directory while a thousand keys are overwritten repeatedly."""
import argparse
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time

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

    def __init__(self, port):
        self.socket = socket.create_connection(("127.0.0.1", port), 60)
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


class Server:
    def __init__(self, binary, data, number, client, peer):
        self.number, self.client, self.peer = number, client, peer
        self.directory, self.log = data / f"node{number}", open(data / f"log{number}", "ab")
        self.command = [binary / "kv", "--id", str(number), "--dir", self.directory,
                        "--client", f"127.0.0.1:{client}", "--peer", f"127.0.0.1:{peer}"]
        self.process = None

    def start(self, *more):
        self.process = subprocess.Popen([*self.command, *more], stdout=self.log, stderr=self.log)

    def stop(self):
        if self.process:
            self.process.send_signal(signal.SIGTERM)
            self.process.wait(120)
            self.process = None

    def info(self):
        try:
            text = Client(self.client).call("INFO")
        except OSError:
            return {}
        return dict(line.split(":", 1) for line in text.split("\r\n") if ":" in line)

    def forget_peak(self):
        pathlib.Path(f"/proc/{self.process.pid}/clear_refs").write_text("5")

    def peak_mib(self):
        text = pathlib.Path(f"/proc/{self.process.pid}/status").read_text()
        return int(text.split("VmHWM:")[1].split()[0]) >> 10

    def disk_mib(self):
        sizes = [f.stat().st_blocks * 512 for f in self.directory.rglob("*") if f.is_file()]
        return sum(sizes) >> 20


def until(condition, seconds, what):
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            sys.exit(f"no end within {seconds} s: {what}")
        time.sleep(0.05)


def write_while(client, is_going_on, least):
    """Milliseconds of each write, sorted; for `least` seconds, or longer if it goes on."""
    times, begin = [], time.monotonic()
    going_on = True
    watcher_ends = threading.Event()

    def watch():
        nonlocal going_on
        while going_on and not watcher_ends.is_set():
            going_on = is_going_on()
            time.sleep(0.1)

    watcher = threading.Thread(target=watch)
    watcher.start()
    while going_on or time.monotonic() - begin < least:
        at = time.monotonic()
        reply = client.call("SET", f"small{len(times) % 1000}", SMALL)
        if reply != "OK":
            sys.exit(f"a write ended with {reply}")
        times.append((time.monotonic() - at) * 1000)
        time.sleep(max(0.0, 0.005 - (time.monotonic() - at)))
    watcher_ends.set()
    watcher.join()
    return sorted(times), time.monotonic() - begin


def say(name, measured, servers=()):
    times, seconds = measured
    at = lambda share: times[min(len(times) - 1, int(len(times) * share))]
    memory = ", ".join(f"{s.peak_mib()}" for s in servers)
    print(f"{name:34} p50 {at(.5):6.2f}  p99 {at(.99):7.2f}  max {times[-1]:7.1f} ms   "
          f"{len(times)} writes in {seconds:.0f} s" + (f"   MiB: {memory}" if memory else ""),
          flush=True)
    return at(.99)


def start_three(binary, data):
    ports = subprocess.run([binary / "kv_client", "ports", "6"], capture_output=True, text=True,
                           check=True).stdout.split()
    nodes = [Server(binary, data, n + 1, ports[n], ports[3 + n]) for n in range(3)]
    members = ",".join(f"{n.number}=127.0.0.1:{n.peer}" for n in nodes)
    try:
        nodes[0].start("--bootstrap", members)
        for n in nodes[1:]:
            n.start("--join")
        until(lambda: any(n.info().get("role") == "leader" for n in nodes), 30, "an election")
    except BaseException:
        for n in nodes:
            n.stop()
        raise
    return nodes


def leader_of(nodes):
    return next(n for n in nodes if n.info().get("role") == "leader")


def measure(binary, data, mib):
    ports = subprocess.run([binary / "kv_client", "ports", "2"], capture_output=True, text=True,
                           check=True).stdout.split()
    first = start_three(binary, data)
    new = Server(binary, data, 4, *ports)
    nodes = [*first, new]
    try:
        leader = leader_of(first)
        client = Client(leader.client)
        count = (mib << 20) // VALUE
        begin = time.monotonic()
        client.fill((f"large{i}", os.urandom(32) * (VALUE // 32)) for i in range(count))
        print(f"{count} values of 64 KiB written in {time.monotonic() - begin:.0f} s", flush=True)

        saved = lambda: leader.info().get("rdb_bgsave_in_progress") == "0"
        until(saved, 300, "the snapshots that the filling began")
        for n in first:
            n.forget_peak()
        calm = say("undisturbed", write_while(client, lambda: False, 15), first)
        newest = lambda: leader.info()["snapshot_index"]
        before = newest()
        client.call("BGSAVE")
        say("while the leader saves", write_while(client, lambda: newest() == before, 1), first)
        calm_again = say("undisturbed", write_while(client, lambda: False, 15), first)

        new.start("--join")
        until(lambda: new.info(), 30, "the new server")
        ctl = subprocess.Popen([binary / "kv_ctl", "--at", f"127.0.0.1:{leader.client}", "--wait",
                                "600", "add", "4", f"127.0.0.1:{new.peer}"],
                               stdout=subprocess.DEVNULL)
        say("while a new member gets it", write_while(client, lambda: ctl.poll() is None, 1), nodes)
        if ctl.returncode != 0:
            sys.exit("the new member was not added")

        begin = time.monotonic()
        ctl = subprocess.Popen([binary / "kv_ctl", "--at",
                                ",".join(f"127.0.0.1:{n.client}" for n in first),
                                "backup", data / "backup"], stdout=subprocess.DEVNULL)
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
        until(lambda: int(follower.info().get("applied", 0)) >= int(leader.info()["commit"]), 600,
              "the restart")
        print(f"a restart takes {time.monotonic() - begin:.1f} s, "
              f"with {follower.disk_mib()} MiB on disk", flush=True)
        return nodes
    finally:
        for n in nodes:
            n.stop()


def rewrite(binary, data):
    """A thousand keys, written a million times."""
    ports = subprocess.run([binary / "kv_client", "ports", "2"], capture_output=True, text=True,
                           check=True).stdout.split()
    server = Server(binary, data, 9, *ports)
    server.start("--bootstrap", f"9=127.0.0.1:{server.peer}", "--nobody-else")
    try:
        until(lambda: server.info().get("role") == "leader", 30, "a leader")
        client, most = Client(server.client), 0
        for _ in range(100):
            client.fill(((f"k{i % 1000}", SMALL) for i in range(10000)), ahead=500)
            most = max(most, server.disk_mib())
        print(f"a million writes to a thousand keys: at most {most} MiB on disk")
    finally:
        server.stop()


def main():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin", type=pathlib.Path)
    parser.add_argument("--mib", type=int, default=1024, help="the size of the state in MiB")
    options = parser.parse_args()
    data = pathlib.Path(tempfile.mkdtemp(prefix="quorate-snapshots."))
    try:
        measure(options.bin.resolve(), data, options.mib)
        rewrite(options.bin.resolve(), data)
    finally:
        shutil.rmtree(data)


if __name__ == "__main__":
    main()
