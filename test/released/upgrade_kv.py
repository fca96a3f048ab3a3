#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Upgrades three servers of kv one by one under load, and rolls some back and forward again."""
import argparse
import pathlib
import re
import sys

sys.dont_write_bytecode = True
from cluster import IDS, Cluster, Process, Program, Server, execute, run, until  # noqa: E402


def redis(server: Server, command: str) -> str:
    """Empty if the server does not listen yet."""
    server.check_running()
    return execute("redis-cli", "-u", f"redis://{server.redis_at}", *command.split()).stdout.strip()


def info(server: Server, field: str) -> int:
    found = re.search(rf"(?m)^{field}:(\d+)", redis(server, "INFO"))
    return int(found[1]) if found else -1


# The early releases have no admin port.
KV = Program("--id {id} --dir {dir} --peer {peer} --client {redis_at}",
             lambda server: info(server, "applied") > 0)


class Upgrade:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.nodes = ",".join(server.redis_at for server in cluster)
        self.writes = cluster.folder / "writes"
        self.writes.touch()
        self.text, self.session, self.number = "", "", 0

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

    def open_session(self) -> str:
        """Returns the reply, which is an error if the cluster has no sessions."""
        reply = redis(self.cluster[2], "SESSION")
        self.session = reply if re.fullmatch(r"[0-9a-f]+-\d+", reply) else ""
        return reply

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
        for server in self.cluster:
            state = redis(server, f"MGET n text short{uses}").split()
            assert state == [str(uses), self.text, "again"], f"{server} has {state}"
            assert int(redis(server, f"TTL long{uses}")) > 1000
        if self.session:  # the next number runs exactly once, whichever server is asked again
            self.number += 1
            for server in asked, *self.cluster:
                reply = redis(server, f"ONCE {self.session} {self.number} INCR once")
                assert reply == str(self.number), f"{server} replies {reply}"

    def run(self, old: pathlib.Path, new: pathlib.Path) -> None:
        self.await_writes()
        assert "unknown command" in self.open_session() or self.session
        self.use_all(1)
        self.replace_with_snapshot(1, new)
        print("  a new server continues from a snapshot of the old ones", flush=True)
        run(old / "kv_ctl", "--at", self.nodes, "transfer", 1)
        self.use_all(1)
        self.replace_with_snapshot(3, old)
        print("  it leads two old servers, and one continues from a snapshot", flush=True)
        self.replace(1, old)
        print("  it returns to the old program", flush=True)
        for id in IDS:
            self.replace(id, new)
        self.replace_with_snapshot(2, old)
        self.replace(2, new)
        print("  all are upgraded, and an old server continues from their snapshot", flush=True)
        assert self.session or "kv_ctl upgrade" in self.open_session()
        enabled = run(new / "kv_ctl", "--at", self.nodes, "upgrade")
        if not self.session:
            reply = self.open_session()
            assert self.session, reply
        self.use_all(2)
        print("  the level is that of today, and sessions work", flush=True)
        if "nothing to enable" in enabled:
            for id in IDS:
                self.replace(id, old)
            print("  the level did not have to rise, so all return to the old program", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for version in "new", "old":
        parser.add_argument(version, type=lambda path: pathlib.Path(path).resolve(),
                            help="a folder with kv and kv_ctl; the new one also has kv_client")
    given = parser.parse_args()
    print(f"kv of {given.old}", flush=True)
    with (Cluster(given.old / "kv", program=KV) as cluster,
          Process(cluster.folder / "writer.log") as writer):
        upgrade = Upgrade(cluster.bootstrap())
        client, flags = given.new / "kv_client", ["--nodes", upgrade.nodes, "--log", upgrade.writes]
        writer.launch([client, "write", *flags, "--rate", 500, "--window", 8])
        upgrade.run(given.old, given.new)
        writer.stop()
        print(run(client, "verify", *flags), end="")
        for server in cluster:
            for line in server.log.read_text().splitlines():
                is_refusal = re.search("refuse|version|has stopped", line)
                assert not is_refusal or "Connection refused" in line, f"{server}: {line}"
        for server in cluster:
            server.stop()


if __name__ == "__main__":
    main()
