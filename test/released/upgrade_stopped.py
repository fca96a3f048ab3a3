# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The scenarios of `upgrade` for releases that allow no rolling upgrade. Three servers take
writes, are all stopped, and start on the new program with all their data.

Each scenario runs twice. The second time, the operator first tries a rolling upgrade."""
import abc
import pathlib

from cluster import Cluster, Server, expect, run, until
from operation import GroupClient, Write, check, in_parallel, put
from upgrade_kv import KV, info, redis
from upgrade_services import GROUPS, LARGE, route

ADVICE = "doc/upgrading.md"


class Service(abc.ABC):
    """Starts a cluster of the old program, and remembers what it has acknowledged."""
    program: str

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster.bootstrap()
        self.rounds = 0

    @abc.abstractmethod
    def write(self, server: Server) -> None: ...

    @abc.abstractmethod
    def check(self, server: Server) -> None: ...

    @abc.abstractmethod
    def take_snapshot(self, server: Server) -> None: ...

    def has_leader(self, server: Server) -> bool:
        return server.status()["leader"] is not None

    def raise_level(self, new: pathlib.Path) -> str:
        return run(new / "quoratectl", "--at", self.cluster.at(), "upgrade")

    def write_and_check(self) -> None:
        for server in self.cluster.running():
            self.write(server)
            self.rounds += 1
        self.check_all()

    def check_all(self) -> None:
        for server in self.cluster.running():
            self.check(server)


class Kv(Service):
    program = "kv"

    def write(self, server: Server) -> None:
        assert redis(server, f"SET key{self.rounds} value{self.rounds} EX 100000") == "OK"
        assert redis(server, "INCR n") == str(self.rounds + 1)

    def check(self, server: Server) -> None:
        assert redis(server, "GET n") == str(self.rounds)
        for number in range(self.rounds):
            assert redis(server, f"GET key{number}") == f"value{number}"
            assert int(redis(server, f"TTL key{number}")) > 1000

    def take_snapshot(self, server: Server) -> None:
        assert redis(server, "SAVE") == "OK"

    def has_leader(self, server: Server) -> bool:
        return info(server, "leader") != 0

    def raise_level(self, new: pathlib.Path) -> str:
        return run(new / "kv_ctl", "--at", ",".join(s.redis_at for s in self.cluster), "upgrade")


class Nodes(Service):
    program = "stock"

    def write(self, server: Server) -> None:
        for article in "all", f"article{self.rounds}":
            server.result("/v1/commands/add", {"article": article, "count": 1})

    def check(self, server: Server) -> None:
        counts = {f"article{number}": 1 for number in range(self.rounds)} | {"all": self.rounds}
        for article, count in counts.items():
            found = server.result("/v1/queries/left", {"article": article})
            expect(found == count, f"{server} counts {found} of {article}, not {count}")

    def take_snapshot(self, server: Server) -> None:
        server.result("/v1/snapshots")


class Hosts(Service):
    program = "shard_server"

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.writes: list[Write] = []
        cluster.ctl("create", f"1-{GROUPS}", "--wait", 300)
        with GroupClient(cluster.running()) as client:
            client.post(1, "commands/put", key="large", value=LARGE)

    def write(self, server: Server) -> None:
        self.writes += [(group, f"key{self.rounds}") for group in range(1, GROUPS + 1)]
        in_parallel([server], self.writes[-GROUPS:], put)

    def check(self, server: Server) -> None:
        in_parallel([server], self.writes, check)
        value = server.result("/v1/groups/1/queries/get", {"key": "large"})
        expect(value == LARGE, f"{server} has lost the large value")

    def take_snapshot(self, server: Server) -> None:
        for group in 1, 2:  # a file, and a record of the host's log
            server.result(route(group, "snapshots"))

    def has_leader(self, server: Server) -> bool:
        return any(server.get(route(group, "status"))["leader"] for group in range(1, GROUPS + 1))


def try_rolling(service: Service, new: pathlib.Path) -> None:
    """The two old servers keep serving, and both sides log what to do."""
    cluster, server = service.cluster, service.cluster[3]
    server.stop()
    service.write_and_check()
    server.binary = str(new / service.program)
    server.start().await_log(ADVICE)
    until("an old server logs the advice",
          lambda: any(ADVICE in other.output() for other in cluster.others(server)))
    for other in cluster.others(server):
        service.write(other)
        service.rounds += 1
        service.check(other)
    expect(not service.has_leader(server), f"{server} follows an old server")
    print("  a new server is refused, and the old ones keep serving", flush=True)


def stop_and_upgrade(service: Service, new: pathlib.Path) -> None:
    cluster = service.cluster
    for server in cluster:
        server.stop()
    for server in cluster:
        server.binary = str(new / service.program)
        server.start()
    cluster.await_ready()
    service.check_all()
    service.write_and_check()
    enabled = service.raise_level(new)
    expect("nothing to enable" not in enabled, enabled)
    service.write_and_check()
    for server in cluster:
        server.kill()
    for server in cluster:
        server.start()
    cluster.await_ready()
    service.check_all()
    print("  after a full stop, the new servers have all data, and raise the level", flush=True)


def run_twice(kind: type[Service], old: pathlib.Path, new: pathlib.Path) -> None:
    for tries_rolling in False, True:
        with Cluster(old / kind.program, program=KV if kind is Kv else None,
                     quoratectl=old / "quoratectl") as cluster:
            service = kind(cluster)
            service.write_and_check()
            for server in cluster.select([1, 2]):  # server 3 has only its log
                service.take_snapshot(server)
            service.write_and_check()
            if tries_rolling:
                try_rolling(service, new)
            stop_and_upgrade(service, new)


def stopped_kv(old: pathlib.Path, new: pathlib.Path) -> None:
    run_twice(Kv, old, new)


def stopped_nodes(old: pathlib.Path, new: pathlib.Path) -> None:
    run_twice(Nodes, old, new)


def stopped_hosts(old: pathlib.Path, new: pathlib.Path) -> None:
    run_twice(Hosts, old, new)
