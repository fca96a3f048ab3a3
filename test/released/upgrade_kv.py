# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The scenario of `upgrade` in which three servers of kv are upgraded one by one under load, and
rolled back."""
import pathlib
import re

from cluster import IDS, Cluster, Process, Program, Server, execute, expect, run, until
from upgrade_services import LARGE, check_logs


def redis(server: Server, command: str) -> str:
    """Empty if the server does not listen yet."""
    server.check_running()
    return execute("redis-cli", "-u", f"redis://{server.redis_at}", *command.split()).stdout.strip()


def info(server: Server, field: str) -> int:
    found = re.search(rf"(?m)^{field}:(\d+)", redis(server, "INFO"))
    return int(found[1]) if found else -1


# 9c4148f has no admin port.
KV = Program("--id {id} --dir {dir} --peer {peer} --client {redis_at}",
             lambda server: info(server, "applied") > 0)


class Upgrade:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.nodes = ",".join(server.redis_at for server in cluster)
        self.writes = cluster.folder / "writes"
        self.writes.touch()
        self.text = ""
        self.session = redis(cluster[2], "SESSION")

    def await_writes(self) -> None:
        goal = self.writes.read_bytes().count(b"\n") + 500
        until("the writes continue", lambda: self.writes.read_bytes().count(b"\n") >= goal)

    def start(self, id: int, version: pathlib.Path) -> None:
        goal = max(info(server, "commit") for server in self.cluster.running())
        self.cluster[id].binary = str(version / "kv")
        self.cluster[id].start()
        until(f"server {id} catches up", lambda: info(self.cluster[id], "applied") >= goal)
        self.await_writes()

    def replace(self, id: int, version: pathlib.Path) -> None:
        self.cluster[id].stop()
        self.start(id, version)
        self.use_all(id)

    def replace_with_snapshot(self, id: int, version: pathlib.Path) -> None:
        """The others compact their logs while it is stopped."""
        self.cluster[id].stop()
        goal = max(info(server, "commit") for server in self.cluster.running()) + 100
        self.await_writes()

        def compacts(server: Server) -> bool:
            redis(server, "SAVE")
            return info(server, "log_begins_behind") >= goal
        until("the logs are compacted", lambda: all(map(compacts, self.cluster.running())))
        self.start(id, version)
        self.cluster[id].await_log("with a snapshot of")
        self.use_all(id)

    def use_all(self, id: int) -> None:
        """Sends commands of each kind to one server. All must then have the same state."""
        self.text += str(id)
        asked, uses = self.cluster[id], len(self.text)
        redis(asked, f"SET short{uses} life PX 1")
        redis(asked, f"SET long{uses} life EX 100000")
        transaction = self.cluster.folder / "transaction"
        transaction.write_text(f"MULTI\nINCR n\nAPPEND text {id}\nEXEC\n")
        with transaction.open() as commands:
            run("redis-cli", "-u", f"redis://{asked.redis_at}", stdin=commands)
        until("a key expires", lambda: redis(asked, f"EXISTS short{uses}") == "0")
        redis(asked, f"SET short{uses} again NX")
        for server in self.cluster.running():
            state = redis(server, f"MGET n text short{uses}").split()
            assert state == [str(uses), self.text, "again"], f"{server} has {state}"
            assert int(redis(server, f"TTL long{uses}")) > 1000
        for server in asked, *self.cluster.running():  # runs once, whichever server is asked again
            reply = redis(server, f"ONCE {self.session} {uses} INCR once")
            assert reply == str(uses), f"{server} replies {reply}"

    def swap_large_value(self, id: int) -> None:
        """That server forwards the commands, and gets a large result back from the leader."""
        value = self.cluster.folder / "value"
        value.write_text(LARGE)
        for wanted in "", LARGE:
            with value.open() as text:
                reply = run("redis-cli", "-u", f"redis://{self.cluster[id].redis_at}", "-x",
                            "GETSET", f"large{id}", stdin=text)
            expect(reply.strip() == wanted, reply)

    def run(self, old: pathlib.Path, new: pathlib.Path) -> None:
        self.await_writes()
        self.use_all(1)
        self.replace_with_snapshot(1, new)
        self.swap_large_value(1)
        print("  a new server continues from a snapshot of the old ones", flush=True)
        run(old / "kv_ctl", "--at", self.nodes, "transfer", 1)
        self.use_all(1)
        self.replace_with_snapshot(3, old)
        self.swap_large_value(3)
        print("  it leads two old servers, and one continues from a snapshot", flush=True)
        for id in 2, 3:
            self.replace(id, new)
        for version in old, new:
            for id in IDS:
                self.replace(id, version)
        print("  all are upgraded, return to the old program, and are upgraded again", flush=True)
        run(new / "kv_ctl", "--at", self.nodes, "upgrade")
        self.use_all(2)


def kv(old: pathlib.Path, new: pathlib.Path) -> None:
    with (Cluster(old / "kv", program=KV) as cluster,
          Process(cluster.folder / "writer.log") as writer):
        upgrade = Upgrade(cluster.bootstrap())
        client, flags = new / "kv_client", ["--nodes", upgrade.nodes, "--log", upgrade.writes]
        writer.launch([client, "write", *flags, "--rate", 500, "--window", 8])
        upgrade.run(old, new)
        writer.stop()
        print(" ", run(client, "verify", *flags).splitlines()[-1], flush=True)
        check_logs(cluster)
        for server in cluster:
            for line in server.log.read_text().splitlines():
                is_refusal = re.search("refuse|version|has stopped", line)
                assert not is_refusal or "Connection refused" in line, f"{server}: {line}"
        for server in cluster:
            server.stop()
