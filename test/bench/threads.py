#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Compares the write rates of shard_server with --threads 2 and --threads 1 (README.md).

BIN has shard_server. One host runs groups of a single replica, and has a catalog. This script is
the client. It sends prepared frames, and checks the replies in bulk, so it takes little CPU time.
Exits with 3 if the target is missed."""
import argparse
import selectors
import struct
import sys
import time
from typing import NamedTuple

sys.path.append(f"{sys.path[0]}/../support")
from bounds import Bound
from cluster import PATIENCE, Cluster, Server, Stream, until
from comparison import Comparison, ratios, spread

# The head of a frame: size, request, kind, group (doc/contributing/formats/stream.md).
HEAD = struct.Struct("<IQBQ")
WRITE = 5
CONNECTIONS = 4
WARM_UP = 1  # seconds


class Round(NamedTuple):
    rate: float
    server_cores: float
    client_cores: float


def put_frame(request: int, group: int) -> bytes:
    """A `shard::put` without a session."""
    texts = b"".join(struct.pack("<I", len(text)) + text for text in (b"key", b"sixteen bytes..."))
    body = bytes(40) + b"\1\0" + texts
    return HEAD.pack(len(body), request, WRITE, group) + body


class Writer(Stream):
    """One connection, with a write in flight for each of its groups."""

    def __init__(self, host: Server, groups: range) -> None:
        super().__init__(host.at)
        self.frames = [put_frame(i, group) for i, group in enumerate(groups)]
        self.received = b""

    def send(self, frames: list[bytes]) -> None:
        self.file.write(b"".join(frames))
        self.file.flush()

    def receive(self) -> list[bytes]:
        """Returns the frames that were acknowledged. Successful replies have the same size."""
        assert (more := self.file.read1(1 << 20)), "the host has closed the connection"
        self.received += more
        if len(self.received) < HEAD.size:
            return []
        size = HEAD.size + HEAD.unpack_from(self.received)[0]
        assert not any(self.received[HEAD.size::size]), f"a write has failed: {more[-200:]!r}"
        end = len(self.received) // size * size
        replies, self.received = self.received[:end], self.received[end:]
        return [self.frames[i] for i, in struct.iter_unpack(f"<4xQ{size - 12}x", replies)]


def write_for(writers: list[Writer], seconds: float) -> int:
    """Returns the number of acknowledged writes."""
    end, done = time.monotonic() + seconds, 0
    in_flight = sum(len(writer.frames) for writer in writers)
    with selectors.DefaultSelector() as selector:
        for writer in writers:
            selector.register(writer.descriptor, selectors.EVENT_READ, writer)
            writer.send(writer.frames)
        while in_flight:
            time.sleep(0.001)  # waking for each reply would take CPU time from the host
            assert (ready := selector.select(PATIENCE)), "the host does not answer"
            for key, _ in ready:
                frames = key.data.receive()
                done += len(frames)
                if time.monotonic() < end:
                    key.data.send(frames)
                else:
                    in_flight -= len(frames)
    return done


class Bench(Comparison):
    def __init__(self) -> None:
        parser = argparse.ArgumentParser(description=__doc__)
        parser.add_argument("--groups", type=int, default=1000, help="each has a write in flight")
        parser.add_argument("--seconds", type=float, default=3, help="of one measurement")
        super().__init__(parser, ["single_replicas"])

    def measure(self, host: Server) -> Round:
        groups = range(1, self.given.groups + 1)
        writers = [Writer(host, groups[i::CONNECTIONS]) for i in range(CONNECTIONS)]
        write_for(writers, WARM_UP)
        began, server, client = time.monotonic(), host.cpu_seconds(), time.process_time()
        done = write_for(writers, self.given.seconds)
        took = time.monotonic() - began
        return Round(done / took, (host.cpu_seconds() - server) / took,
                     (time.process_time() - client) / took)

    def single_replicas(self) -> None:
        """The two hosts do not know each other. The ID of each is its number of threads."""
        with Cluster(self.given.bin / "shard_server", "--replicas", 1, "--stable-after", 1100,
                     "--create", f"1-{self.given.groups}", ids=[1, 2], parent=self.given.dir) as c:
            # A late timer must not make a host reject writes.
            c.add_flags("--max-awake-groups", 100_000, "--max-pending-writes", 100_000)
            for host in c:
                host.start("--threads", host.id, "--found", host.member()).await_open()
            until("all groups have a leader",
                  lambda: all(host.status()["leading"] == self.given.groups for host in c))
            rounds = self.take_turns(["1", "2"], lambda threads: self.measure(c[int(threads)]))
        rates = {threads: [r.rate for r in each] for threads, each in rounds.items()}
        for threads, each in rounds.items():
            self.report(f"--threads {threads}: {spread(rates[threads], 0)} writes/s; cores of the "
                        f"host {spread([r.server_cores for r in each])}, of the client "
                        f"{spread([r.client_cores for r in each])}")
        self.judge("the rate of two threads to that of one", ratios(rates["2"], rates["1"]),
                   Bound(least=1.5))


if __name__ == "__main__":
    Bench().main()
