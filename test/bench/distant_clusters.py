# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Clusters of stock and of etcd with one interface, for long_links.py. Server 1 leads."""
import pathlib

from cluster import ADD, LEFT, Client, Cluster, Json, Network, Server, until
from comparison import encoded, post
from service import ETCD


class Stock(Cluster):
    def __init__(self, programs: pathlib.Path, size: int, parent: str) -> None:
        super().__init__(programs / "stock", "--trust-network", ids=range(1, size + 1),
                         quoratectl=programs / "quoratectl", parent=parent)

    def start_in(self, network: Network) -> None:
        network.place(self)
        self.bootstrap().lead(self[1])

    def write(self, client: Client, key: str = "nail", size: int = 0) -> None:
        post(client, ADD[0], {"article": key + "x" * size, "count": 1})

    def read(self, client: Client) -> None:
        post(client, *LEFT)

    def applied(self, server: Server) -> int:
        return int(server.status().get("applied", 0))

    def compact(self, client: Client) -> None:
        """Afterwards, a member that has been down needs a snapshot."""
        for _ in range(2):  # the log goes back to the older of two snapshots
            self.write(client)
            self.ctl("snapshot", at=[1])


class Etcd(Cluster):
    COMPACTION_INTERVAL = 100  # entries

    def __init__(self, program: str, size: int, parent: str) -> None:
        super().__init__(program, "--snapshot-catchup-entries", 10, ids=range(1, size + 1),
                         program=ETCD, parent=parent)

    @staticmethod
    def status(server: Server) -> Json:
        return server.ask("/v3/maintenance/status", {})[1]

    def start_in(self, network: Network) -> None:
        network.place(self)
        self.add_flags("--initial-cluster", ",".join(f"n{s.id}=http://{s.peer}" for s in self))
        self.bootstrap().lead(self[1])

    def lead(self, server: Server) -> None:
        id = self.status(server)["header"]["member_id"]

        def leads() -> bool:
            for each in self.running():  # only the leader accepts it
                each.ask("/v3/maintenance/transfer-leadership", {"targetID": id})
            return all(self.status(each).get("leader") == id for each in self.running())
        until(f"{server} of etcd leads", leads)

    def write(self, client: Client, key: str = "nail", size: int = 0) -> None:
        post(client, "/v3/kv/put", {"key": encoded(key), "value": encoded("x" * size)})

    def read(self, client: Client) -> None:
        post(client, "/v3/kv/range", {"key": encoded("nail")})

    def applied(self, server: Server) -> int:
        return int(self.status(server).get("raftAppliedIndex", 0))

    def compact(self, client: Client) -> None:
        self[1].kill()  # after sending a snapshot, it would keep its log for 30 s
        self.lead(self[1].start().await_ready())
        for _ in range(2 * self.COMPACTION_INTERVAL):
            self.write(client)
