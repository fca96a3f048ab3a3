# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""One server, with its addresses, its directory and its log."""
import contextlib
import os
import pathlib
import shutil
import ssl
import subprocess
from collections.abc import Iterator
from typing import Self

from .checks import until
from .clients import Answer, Client, Json, Redis, ask
from .ports import reserve_address
from .processes import Process, execute, temporary_folder
from .programs import WITNESS, Program, program_of


class Server(Process):
    """A test may change any attribute between two starts, such as `binary` for an upgrade.

    Without a `program`, the name of the binary selects it. `name` is that of the directory and the
    log in `folder`, and defaults to the ID."""

    def __init__(self, binary: str | pathlib.Path, id: int = 1, *flags: object,
                 folder: pathlib.Path | None = None, name: str = "",
                 program: Program | None = None) -> None:
        self.dir = (folder or temporary_folder()) / (name or str(id))
        super().__init__(pathlib.Path(f"{self.dir}.log"))
        self.binary, self.id, self.program = os.path.abspath(binary), id, program
        self.flags = list(flags)  # for every start
        self.launcher: list[object] = []  # precedes the binary, as `taskset -c 0` does
        self.at = reserve_address()  # speaks HTTP
        self.peer = reserve_address()
        self.redis_at = reserve_address()
        self.advertised = ""  # the address of a relay or proxy in front of `peer`
        self.token = ""
        self.tls: ssl.SSLContext | None = None

    def __repr__(self) -> str:
        return f"server {self.id}"

    def kind(self) -> Program:
        return self.program or program_of(self.binary)

    def is_witness(self) -> bool:
        return self.kind() is WITNESS or "--witness" in self.flags

    def member(self) -> str:
        """Its entry in the list of --bootstrap or --found."""
        return f"{self.id}={self.advertised or self.peer}" + "/witness" * self.is_witness()

    # ---- the process

    def command(self, *flags: object) -> list[str]:
        own = [flag.format_map(vars(self)) for flag in self.kind().flags.split()]
        if self.advertised:
            own += ["--advertise", self.advertised]
        return [str(word) for word in (*self.launcher, self.binary, *own, *self.flags, *flags)]

    def start(self, *flags: object) -> Self:
        """Does not wait. These flags are for this start only."""
        return self.launch(self.command(*flags))

    def start_alone(self, *flags: object) -> Self:
        """Creates a cluster of this server, and waits until it is ready."""
        return self.start("--bootstrap", self.member(), "--nobody-else", *flags).await_ready()

    def run(self, *flags: object) -> subprocess.CompletedProcess[str]:
        """Runs the program with flags that make it exit."""
        return execute(*self.command(*flags), env=os.environ | self.environment,
                       seconds=3 * self.patience)

    def await_open(self) -> Self:
        """Waits until it has opened its directory and its ports. It may have no cluster yet."""
        self.await_log("clients at|listening on|peers at")
        return self

    def is_ready(self) -> bool:
        self.check_running()
        return bool(self.kind().is_ready(self))

    def await_ready(self) -> Self:
        until(f"{self} is ready", self.is_ready, self.patience)
        return self

    def await_healthy(self) -> Self:
        """A pending server is healthy, but not ready."""
        def is_healthy() -> bool:
            self.check_running()
            return self.ask("/healthy", method="GET")[0] == 200
        until(f"{self} is healthy", is_healthy, self.patience)
        return self

    def serve_alone(self) -> Self:
        """Orders a restored or recovered server to serve without its former voters."""
        if self.await_healthy().status().get("pending"):
            status, answer = self.post("/v1/members/system", {"system": f"majority of ({self.id})"})
            assert status == 200, answer
        return self.await_ready()

    def restart(self, *flags: object) -> None:
        self.stop()
        self.start(*flags).await_ready()

    def wipe(self) -> None:
        """Kills the server, and deletes its directory."""
        self.kill()
        shutil.rmtree(self.dir)

    def files(self) -> dict[pathlib.Path, bytes]:
        return {file: file.read_bytes() for file in self.dir.rglob("*") if file.is_file()}

    def glob(self, pattern: str) -> Iterator[pathlib.Path]:
        """Searches its directory, and those of a host's further threads."""
        yield from self.dir.glob(pattern)
        yield from self.dir.glob(f"thread-*/{pattern}")

    def disk_mib(self) -> int:
        blocks = 0
        for folder, _, names in os.walk(self.dir):
            for name in names:
                with contextlib.suppress(FileNotFoundError):
                    blocks += os.stat(f"{folder}/{name}").st_blocks
        return blocks >> 11

    # ---- requests, with the options of Client.send

    def send(self, path: str, body: object = None, **options: Json) -> Client:
        options.setdefault("token", self.token)
        return Client(self.at, tls=self.tls, seconds=self.patience).send(path, body, **options)

    def ask(self, path: str, body: object = None, **options: Json) -> Answer:
        """The status is 0 if nothing listens."""
        options.setdefault("token", self.token)
        return ask(self.at, path, body, self.tls, self.patience, **options)

    def post(self, path: str, body: object = b"", **options: Json) -> Answer:
        """Repeats a request that was rejected for a passing reason, such as an election."""
        def attempt() -> Answer | None:
            status, answer = self.send(path, body, **options).finish()
            must_repeat = status == 503 and answer["error"] != "level_too_low"
            return None if must_repeat else (status, answer)
        return until(f"{self} accepts {path}", attempt, self.patience)

    def result(self, path: str, body: object = b"", **options: Json) -> Json:
        status, answer = self.post(path, body, **options)
        assert status == 200, answer
        return answer["result"]

    def get(self, path: str) -> Json:
        """Empty if the server does not listen yet. Fails if it has exited."""
        self.check_running()
        return self.ask(path)[1]

    def status(self) -> Json:
        return self.get("/v1/status")

    def metric(self, name: str) -> float:
        """The sum of the samples with this name, which may be followed by their first labels."""
        text = self.get("/metrics")
        starts = name if "{" in name else (name + " ", name + "{")
        samples = [line.split()[-1] for line in text.splitlines() if line.startswith(starts)]
        assert samples, f"{self} has no metric {name}"
        return sum(map(float, samples))

    def redis(self, command: str) -> str:
        """The first line of the reply of kv."""
        with contextlib.closing(Redis(self.redis_at)) as client:
            return client.send(command).receive().strip()
