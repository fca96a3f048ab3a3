# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Minimal clients for HTTP, the stream protocol and Redis. An address is "HOST:PORT"."""
import contextlib
import http.client
import json
import pathlib
import socket
import ssl
import struct
from collections.abc import Mapping
from typing import Any, Self

from .checks import PATIENCE
from .ports import endpoint

Json = Any
Answer = tuple[int, Json]  # the status, and the body, which is decoded if it is a JSON object
ADD = ("/v1/commands/add", {"article": "nail", "count": 1})  # requests of example/stock
LEFT = ("/v1/queries/left", {"article": "nail"})


def write_access_file(path: pathlib.Path, rights: dict[str, str]) -> dict[str, str]:
    """Takes the right of each name, and returns its token."""
    tokens = {name: f"{i + 1:02x}" * 32 for i, name in enumerate(rights)}
    path.write_text("".join(f"{name} {rights[name]} token {tokens[name]}\n" for name in rights))
    path.chmod(0o600)
    return tokens


class Client:
    """One HTTP connection, which is opened again after the server has announced its end."""

    def __init__(self, at: str, headers: Mapping[str, str] | None = None,
                 tls: ssl.SSLContext | None = None, seconds: float = PATIENCE) -> None:
        self.connection = (http.client.HTTPSConnection(at, timeout=seconds, context=tls) if tls else
                           http.client.HTTPConnection(at, timeout=seconds))
        self.headers = {"Content-Type": "application/json", **(headers or {})}

    def close(self) -> None:
        self.connection.close()

    def send(self, path: str, body: object = None, method: str = "", token: str = "",
             prefer: str = "", **fields: object) -> Self:
        """The default method is POST with a body, and GET without. Bytes are sent as they are.
        `Session="x"` is the header field Quorate-Session."""
        headers = self.headers | {f"Quorate-{name}": str(value) for name, value in fields.items()}
        if token:
            headers["Authorization"] = f"Bearer {token}"
        if prefer:
            headers["Prefer"] = prefer
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        self.connection.request(method or ("GET" if body is None else "POST"), path, data, headers)
        return self

    def receive(self) -> Answer:
        self.response = self.connection.getresponse()
        self.body = self.response.read()
        text = self.body.decode(errors="replace")
        return self.response.status, json.loads(text) if text.startswith("{") else text

    def finish(self) -> Answer:
        """Receives the answer, and closes the connection."""
        with contextlib.closing(self):
            return self.receive()

    def write(self, path: str, body: object) -> str:
        """Returns "applied", "rejected", or else what has happened."""
        try:
            status, answer = self.send(path, body).receive()
        except ConnectionRefusedError:
            self.close()
            return "rejected"
        except (OSError, http.client.HTTPException) as error:
            self.close()
            return repr(error)
        if status == 503:
            return "rejected"
        if not isinstance(answer, dict) or answer["outcome"] == "unknown":
            return f"{status} {answer}"
        return str(answer["outcome"])


def ask(at: str, path: str, body: object = None, tls: ssl.SSLContext | None = None,
        seconds: float = PATIENCE, **options: Json) -> Answer:
    """One request, with the options of Client.send. The status is 0 if nothing listens."""
    try:
        return Client(at, tls=tls, seconds=seconds).send(path, body, **options).finish()
    except ConnectionRefusedError:
        return 0, {}


class Stream:
    """A connection of doc/contributing/formats/stream.md."""

    def __init__(self, at: str, host: str = "127.0.0.1") -> None:
        with socket.create_connection(endpoint(at), PATIENCE) as connection:
            self.file = connection.makefile("rwb")
            self.descriptor = connection.fileno()  # stays open with `file`
        self.file.write(f"GET /v1/stream HTTP/1.1\r\nHost: {host}\r\nConnection: Upgrade\r\n"
                        "Upgrade: quorate/1\r\n\r\n".encode())
        self.file.flush()
        assert b" 101 " in (line := self.file.readline()), line
        while self.file.readline().strip():
            pass
        self.request = 0
        self.ask(1, bytes(12))  # a hello that names no types

    def ask(self, kind: int, body: bytes = b"") -> bytes:
        self.request += 1
        head = struct.Struct("<IQBQ")
        self.file.write(head.pack(len(body), self.request, kind, 0) + body)
        self.file.flush()
        return self.file.read(head.unpack(self.file.read(head.size))[0])

    def is_ready(self) -> bool:
        return self.ask(2)[32] == 1

    def write(self) -> bytes:
        """Opens a session. The reply begins with its error number."""
        return self.ask(3)


class Redis:
    def __init__(self, at: str) -> None:
        with socket.create_connection(endpoint(at), PATIENCE) as connection:
            self.file = connection.makefile("rwb")

    def close(self) -> None:
        self.file.close()

    def send(self, line: str) -> Self:
        self.file.write(line.encode() + b"\r\n")
        self.file.flush()
        return self

    def receive(self) -> str:
        return self.file.readline().decode()

    def write(self) -> str:
        reply = self.send("INCR n").receive()
        return "applied" if reply[:1] == ":" else "rejected" if "TRYAGAIN" in reply else reply
