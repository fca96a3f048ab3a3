# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Starts programs that call quorate::serve, on free ports of loopback, and sends them requests."""
import contextlib
import http.client
import json
import pathlib
import re
import subprocess
import time
from collections.abc import Callable, Sequence
from typing import Any, TypeVar

PATIENCE = 60  # seconds, for anything that is expected to happen
T = TypeVar("T")
Value = Any  # of JSON, or of a header field
Answer = tuple[int, dict[str, Value]]


def until(what: str, condition: Callable[[], T | None]) -> T:
    end = time.monotonic() + PATIENCE
    while not (value := condition()):
        assert time.monotonic() < end, f"not within {PATIENCE} s: {what}"
        time.sleep(0.02)
    return value


def write_access_file(path: pathlib.Path, rights: dict[str, str]) -> dict[str, str]:
    """Takes the right of each name, and returns its token."""
    tokens = {name: f"{i + 1:02x}" * 32 for i, name in enumerate(rights)}
    path.write_text("".join(f"{name} {rights[name]} token {tokens[name]}\n" for name in rights))
    path.chmod(0o600)
    return tokens


class Server:
    """Node 1 bootstraps a cluster, and is ready on return. Other nodes wait to be added."""

    def __init__(self, program: Sequence[str], folder: pathlib.Path, node: int = 1,
                 flags: Sequence[str] = (), token: str = "") -> None:
        how = (["--bootstrap", "1=127.0.0.1:0", "--nobody-else"] if node == 1 else
               ["--join", "--peer", "127.0.0.1:0"])
        self.token = token
        self.log = folder / f"{node}.log"
        with self.log.open("wb") as log:
            self.process = subprocess.Popen(
                [*program, "--id", str(node), "--dir", str(folder / str(node)), "--client",
                 "127.0.0.1:0", *how, *flags], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        try:
            self.at, self.peer = until("the server starts", self.addresses)
            until("the server is ready", lambda: node != 1 or self.status()["ready"])
        except BaseException:
            self.close()
            raise

    def addresses(self) -> tuple[str, str] | None:
        assert self.process.poll() is None, self.log.read_text()
        found = re.search(r"clients at ([\d.:]+), peers at ([\d.:]+)\D", self.log.read_text())
        return (found[1], found[2]) if found else None

    def close(self) -> None:
        self.process.kill()
        self.process.wait()

    def stop(self) -> int:
        self.process.terminate()
        return self.process.wait(PATIENCE)

    def send(self, route: str, body: object = None, method: str = "POST", token: str | None = None,
             prefer: str = "", **fields: object) -> http.client.HTTPConnection:
        """`Session="x"` is the header field Quorate-Session. Bytes are sent as they are."""
        headers = {f"Quorate-{name}": str(value) for name, value in fields.items()}
        if prefer:
            headers["Prefer"] = prefer
        if token := self.token if token is None else token:
            headers["Authorization"] = f"Bearer {token}"
        if body is not None and not isinstance(body, bytes):
            body = json.dumps(body).encode()
        connection = http.client.HTTPConnection(self.at, timeout=PATIENCE)
        connection.request(method, f"/v1/{route}", body,
                           headers | {"Content-Type": "application/json"})
        return connection

    def ask(self, route: str, body: object = None, **more: Value) -> Answer:
        return receive(self.send(route, body, **more))

    def status(self) -> dict[str, Any]:
        return self.ask("status", method="GET")[1]


def receive(connection: http.client.HTTPConnection) -> Answer:
    with contextlib.closing(connection):
        response = connection.getresponse()
        return response.status, json.load(response)
