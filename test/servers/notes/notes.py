# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Starts the servers of example/notes, and speaks their protocol."""
import pathlib
import socket
import struct
from typing import Self

from cluster import Cluster, Server, endpoint, reserve_address, until


class Refused(OSError):
    """The reply has an error."""


def field(number: int, value: bytes) -> bytes:
    """A length-delimited field of protobuf."""
    head, length = [number << 3 | 2], len(value)
    while length > 127:
        head.append(length & 127 | 128)
        length >>= 7
    return bytes([*head, length]) + value


def framed(message: bytes) -> bytes:
    return struct.pack("!I", len(message)) + message


class NotesServer(Server):
    """Its flags are fields of settings.proto."""

    def __init__(self, *arguments: object, **options: object) -> None:
        super().__init__(*arguments, **options)
        self.notes_at = reserve_address()
        self.port = endpoint(self.notes_at)[1]

    def command(self, *flags: object) -> list[str]:
        settings = [f'id: {self.id} peer: "{self.peer}" admin: "{self.at}"', *self.flags, *flags]
        return [self.binary, str(self.dir), str(self.port), " ".join(settings)]

    def start_unreplicated(self) -> Self:
        before = pathlib.Path(self.binary).with_name("notes_before")
        return self.launch([before, self.dir, self.port]).await_open()

    def exchange(self, frame: bytes) -> bytes:
        """Returns the value of the reply's only field."""
        with (socket.create_connection(endpoint(self.notes_at), self.patience) as connection,
              connection.makefile("rb") as replies):
            connection.sendall(frame)
            head = replies.read(4)
            reply = replies.read(int.from_bytes(head))
        if head + reply != framed(reply):
            raise ConnectionResetError
        value = next((reply[i + 1:] for i in range(1, len(reply)) if reply[i] < 128), b"")
        if reply and reply[0] >> 3 == 2:
            raise Refused(value.decode())
        return value

    def append(self, name: str, text: bytes) -> None:
        self.exchange(framed(field(1, name.encode()) + field(2, text)))

    def read(self, name: str) -> bytes:
        def attempt() -> list[bytes]:
            self.check_running()
            try:
                return [self.exchange(framed(field(1, name.encode())))]
            except OSError:
                return []
        return until(f"{self} reads {name}", attempt, self.patience)[0]


class NotesCluster(Cluster):
    server_type = NotesServer

    def list_members(self, spares: tuple[int, ...] = ()) -> None:
        self.add_flags(*(f'members {{id: {s.id} address: "{s.peer}" spare: {s.id in spares}}}'
                         for s in self))
