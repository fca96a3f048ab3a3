#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""unfinished_bodies.py STOCK: requests that lack their last byte stay within --max-client-memory.

It prints how much the server's peak resident memory grows, in MiB."""
import contextlib
import io
import socket
import struct
import sys

from cluster import ADD, PATIENCE, Server, Stream, endpoint, until

LIMIT_MIB = 128
HEAD = b"POST /v1/commands/add HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"


def begin(at: str, kind: str, size: int) -> io.BufferedRWPair:
    if kind == "frame":
        file = Stream(at).file
        file.write(struct.pack("<IQBQ", size, 2, 5, 0))
        return file
    with socket.create_connection(endpoint(at), PATIENCE) as connection:
        file = connection.makefile("rwb")
    file.write(HEAD + (b"Content-Length: %d\r\n\r\n" if kind == "length" else
                       b"Transfer-Encoding: chunked\r\n\r\n%x\r\n") % size)
    return file


def has_read_everything(s: Server) -> bool:
    port = f":{endpoint(s.at)[1]:04X} "
    rows = [row.split() for row in s.proc("net/tcp").read_text().splitlines() if port in row]
    # The queues are SEND:RECEIVE. The clients never read their refusals.
    return not any(int(row[4].split(":")[port in f"{row[1]} "], 16) for row in rows
                   if row[3] == "01")


def growth(kind: str, size: int, piece: int) -> int:
    with Server(sys.argv[1]) as s:
        s.start_alone().result(*ADD)
        s.forget_peak()
        before = s.peak_mib()
        files = [begin(s.at, kind, size) for _ in range((160 << 20) // size)]
        for sent in range(0, size - 1, piece):
            for file in files:
                with contextlib.suppress(ConnectionError):  # the server has refused it
                    file.write(b" " * min(piece, size - 1 - sent))
                    file.flush()
        until("the server has read everything", lambda: has_read_everything(s))
        assert s.result(*ADD), "small requests are still served"
        return s.peak_mib() - before


def main() -> None:
    grown = {case: growth(*case) for case in (
        ("length", 560_000, 17_000), ("chunk", 1 << 20, 1 << 20), ("frame", 560_000, 17_000))}
    print(grown)
    assert all(LIMIT_MIB / 2 < mib <= LIMIT_MIB for mib in grown.values())


main()
