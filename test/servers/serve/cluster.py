# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Three servers on fixed loopback ports, and clients that count the outcomes of their writes."""
import collections
import contextlib
import http.client
import json
import pathlib
import socket
import struct
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator, Sequence
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "stock"))
from servers import PATIENCE, until  # noqa: E402

IDS = (1, 2, 3)
ADD = ("/v1/commands/add", {"article": "nail", "count": 1})
LEFT = ("/v1/queries/left", {"article": "nail"})
Answer = tuple[int, Any]
reservations: list[socket.socket] = []


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def free_port() -> int:
    """The port stays bound, so no other test gets it. A server can still listen on it."""
    reservation = socket.socket()
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reservation.bind(("127.0.0.1", 0))
    reservations.append(reservation)
    return int(reservation.getsockname()[1])


class Client:
    """One HTTP connection, which is opened again after the server has announced its end."""

    def __init__(self, port: int, host: str = "127.0.0.1") -> None:
        self.connection = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)
        self.fields = {"Content-Type": "application/json", "Host": host}

    def send(self, path: str, body: object = None) -> "Client":
        self.connection.request("GET" if body is None else "POST", path,
                                None if body is None else json.dumps(body).encode(), self.fields)
        return self

    def receive(self) -> Answer:
        response = self.connection.getresponse()
        text = response.read().decode()
        return response.status, json.loads(text) if text.startswith("{") else text

    def write(self, path: str, body: object) -> str:
        """Returns "applied", "rejected", or else what has happened."""
        try:
            status, answer = self.send(path, body).receive()
        except ConnectionRefusedError:
            self.connection.close()
            return "rejected"
        except (OSError, http.client.HTTPException) as error:
            self.connection.close()
            return repr(error)
        if status == 503:
            return "rejected"
        if not isinstance(answer, dict) or answer["outcome"] == "unknown":
            return f"{status} {answer}"
        return str(answer["outcome"])


def ask(port: int, path: str, body: object = None) -> Answer:
    """The status is 0 if nothing listens."""
    client = Client(port)
    with contextlib.closing(client.connection):
        try:
            return client.send(path, body).receive()
        except ConnectionRefusedError:
            return 0, {}


class Stream:
    """A connection of doc/formats/stream.md."""

    def __init__(self, port: int, host: str = "127.0.0.1") -> None:
        with socket.create_connection(("127.0.0.1", port), PATIENCE) as connection:
            self.file = connection.makefile("rwb")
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


class Load:
    """Calls each function repeatedly on its own thread, and counts what it returns."""

    def __init__(self, steps: Sequence[Callable[[], str]], pause: float) -> None:
        self.counts: collections.Counter[str] = collections.Counter()
        self.lock = threading.Lock()
        self.ended = threading.Event()
        self.threads = [threading.Thread(target=self.repeat, args=(step, pause), daemon=True)
                        for step in steps]
        for thread in self.threads:
            thread.start()

    def repeat(self, step: Callable[[], str], pause: float) -> None:
        while not self.ended.wait(pause):
            try:
                outcome = step()
            except Exception as error:  # noqa: BLE001
                outcome = repr(error)
            with self.lock:
                self.counts[outcome] += 1

    def progress(self, outcome: str, count: int) -> None:
        goal = self.counts[outcome] + count
        until(f"{count} more are {outcome}", lambda: self.counts[outcome] >= goal)

    def end(self, *allowed: str) -> None:
        self.ended.set()
        for thread in self.threads:
            thread.join()
        assert set(self.counts) <= set(allowed), self.counts


class Cluster:
    """`program` is stock, kv or shard_server. `ports` speak HTTP."""

    def __init__(self, program: str, folder: pathlib.Path) -> None:
        self.program, self.folder = program, folder
        self.kind = pathlib.Path(program).name
        self.ports = {i: free_port() for i in IDS}
        self.redis_ports = {i: free_port() for i in IDS}
        self.peers = {i: free_port() for i in IDS}
        self.advertised = dict(self.peers)
        self.flags: list[str] = []
        self.processes: dict[int, subprocess.Popen[bytes]] = {}

    def log(self, i: int) -> pathlib.Path:
        return self.folder / f"{i}.log"

    def start(self, i: int, *flags: str) -> None:
        port = f"127.0.0.1:{self.ports[i]}"
        advertise = ["--advertise", f"127.0.0.1:{self.advertised[i]}"]
        own = {"stock": ["--client", port, *advertise], "shard_server": ["--listen", port],
               "kv": ["--admin", port, "--client", f"127.0.0.1:{self.redis_ports[i]}"]}[self.kind]
        with self.log(i).open("ab") as log:
            self.processes[i] = subprocess.Popen(
                [self.program, "--id", str(i), "--dir", self.folder / str(i), "--peer",
                 f"127.0.0.1:{self.peers[i]}", *own, *self.flags, *flags], stdout=log, stderr=log)

    def bootstrap(self, *flags: str) -> None:
        self.flags = list(flags)
        members = ",".join(f"{i}=127.0.0.1:{port}" for i, port in self.advertised.items())
        for i in reversed(IDS):
            how = ["--bootstrap", members] if i == 1 else ["--join"]
            self.start(i, *([] if self.kind == "shard_server" else how))
        for i in IDS:
            self.await_ready(i)

    def await_ready(self, i: int) -> None:
        until(f"server {i} is ready", lambda: ask(self.ports[i], "/ready")[0] == 200)

    def await_exit(self, i: int) -> None:
        assert self.processes[i].wait(PATIENCE) == 0

    def restart(self, i: int, *flags: str) -> None:
        self.processes[i].terminate()
        self.await_exit(i)
        self.start(i, *flags)
        self.await_ready(i)

    def status(self, i: int) -> dict[str, Any]:
        return dict(ask(self.ports[i], "/v1/status")[1])


@contextlib.contextmanager
def cluster_of(program: str, folder: pathlib.Path) -> Iterator[Cluster]:
    folder.mkdir()
    cluster = Cluster(program, folder)
    try:
        yield cluster
    except BaseException:
        for log in sorted(folder.glob("*.log")):
            print(f"---- {log.name}\n{log.read_text()[-3000:]}")
        raise
    finally:
        for process in cluster.processes.values():
            process.kill()
            process.wait()
