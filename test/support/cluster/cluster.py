# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Several servers, and the questions that concern them all."""
import contextlib
import os
import pathlib
import shutil
import subprocess
from collections.abc import Iterable, Iterator
from typing import Self

from .checks import PATIENCE, until
from .manual import ROOT
from .processes import execute, run, temporary_folder
from .programs import Program
from .relay import Relay
from .server import Server

IDS = (1, 2, 3)


class Cluster(contextlib.ExitStack):
    """`cluster[id]` is a server, and iterating yields them all. They are not started yet.

    The end of a `with` block kills them, prints their logs after a failure, and deletes the folder
    unless the caller has supplied it. `flags` are for every start of every server. `parent`
    is where the temporary folder is made."""
    server_type = Server

    def __init__(self, binary: str | pathlib.Path, *flags: object, ids: Iterable[int] = IDS,
                 program: Program | None = None, folder: pathlib.Path | None = None,
                 quoratectl: str | pathlib.Path = "", patience: float = PATIENCE,
                 parent: str | None = None) -> None:
        super().__init__()
        self.binary, self.flags, self.program = os.path.abspath(binary), list(flags), program
        self.quoratectl, self.patience = quoratectl and os.path.abspath(quoratectl), patience
        self.folder = folder or temporary_folder(parent)
        self.folder.mkdir(parents=True, exist_ok=True)
        if not folder:
            self.callback(shutil.rmtree, self.folder, ignore_errors=True)
        self.servers: dict[int, Server] = {}
        for id in ids:
            self.add(id)

    def __getitem__(self, id: int) -> Server:
        return self.servers[id]

    def __iter__(self) -> Iterator[Server]:
        return iter(list(self.servers.values()))

    def add(self, id: int, binary: str = "", *flags: object) -> Server:
        """Prepares another server. It does not become a member by this."""
        server = self.server_type(binary or self.binary, id, *self.flags, *flags,
                                  folder=self.folder, program=self.program)
        server.patience = self.patience
        self.servers[id] = self.enter_context(server)
        return server

    def add_flags(self, *flags: object) -> None:
        self.flags += flags
        for server in self:
            server.flags += flags

    def add_peer_tls(self) -> None:
        tls = self.folder / "tls"
        for id, server in self.servers.items():
            run(ROOT / "example/certificates", tls, id, f"URI:quorate://any/{id}")
            server.flags += ["--peer-tls", f"{tls}/{id}.crt,{tls}/{id}.key,{tls}/authority.crt"]

    def add_relays(self) -> dict[int, Relay]:
        """Puts a relay in front of each peer port. Call this before the first start."""
        relays = {s.id: self.enter_context(contextlib.closing(Relay(s.peer))) for s in self}
        for server in self:
            server.advertised = relays[server.id].at
        return relays

    def select(self, ids: Iterable[int]) -> list[Server]:
        """No IDs select all servers."""
        return [self[id] for id in ids] or list(self)

    def running(self) -> list[Server]:
        """The servers that the test has started and not ended. Includes any that has crashed, so
        that the test notices."""
        return [server for server in self if server.is_expected_to_run]

    def others(self, server: Server) -> list[Server]:
        return [other for other in self.running() if other is not server]

    def at(self, *ids: int) -> str:
        return ",".join(server.at for server in self.select(ids))

    def members(self, *ids: int) -> str:
        return ",".join(server.member() for server in self.select(ids))

    def bootstrap(self, *ids: int) -> Self:
        """Starts these servers as a new cluster, and waits until they are ready."""
        servers = self.select(ids)
        for server in reversed(servers):
            how = ["--bootstrap", self.members(*ids)] if server is servers[0] else ["--join"]
            server.start(*(how if server.kind().has_bootstrap else []))
        return self.await_ready()

    def await_ready(self) -> Self:
        for server in self.running():
            server.await_ready()
        return self

    def leader(self) -> Server:
        """Waits until a server leads in the highest term."""
        def find() -> Server | None:
            _, leads, id = max((status.get("term", 0), status.get("role") == "leader", server.id)
                               for server in self.running() for status in [server.status()])
            return self[id] if leads else None
        return until("there is a leader", find, self.patience)

    def lead(self, server: Server) -> None:
        """Transfers the leadership to this server. Needs quoratectl."""
        def leads() -> bool:
            if self.leader() is not server:
                self.try_ctl("transfer", server.id)
            return self.leader() is server
        until(f"{server} leads", leads, self.patience)

    def settle(self) -> Server:
        """Waits until all running servers have caught up with one leader, which does not depend on
        a witness. Returns the leader."""
        def find() -> Server | None:
            leader = self.leader()
            commit = leader.status()["commit"]
            until("all servers catch up", lambda: all(
                s.status().get("applied", -1) >= commit for s in self.running()), self.patience)
            is_settled = all(s["ready"] and s["leader"] == leader.id and not s.get("exposed")
                             for s in map(Server.status, self.running()))
            return leader if is_settled else None
        return until("the cluster settles", find, self.patience)

    def try_ctl(self, *words: object, at: Iterable[int] = ()) -> subprocess.CompletedProcess[str]:
        """Runs quoratectl in the cluster's folder. By default, it asks the running servers."""
        assert self.quoratectl, "pass quoratectl= to Cluster"
        addresses = self.at(*(at or [server.id for server in self.running()]))
        return execute(self.quoratectl, "--at", addresses, *words, cwd=self.folder,
                       seconds=3 * self.patience)

    def ctl(self, *words: object, at: Iterable[int] = (), code: int = 0) -> str:
        done = self.try_ctl(*words, at=at)
        assert done.returncode == code, done
        return done.stdout + done.stderr
