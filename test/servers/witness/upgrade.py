#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Upgrades two servers of a release without witnesses under load, and then adds a witness."""
import argparse
import os

from cluster import ADD, IDS, Cluster, stock_load, until

given = argparse.Namespace()
SERVERS, WITNESS = (1, 2), 3


def upgrade(trio: Cluster, i: int) -> None:
    trio[i].binary = given.new
    trio[i].restart()
    trio.settle()


def old_servers_refuse(trio: Cluster) -> None:
    """Server 1 has the new program, and server 2 the old one. Each of them leads once."""
    trio[WITNESS].start("--join").await_log("to be added")
    for leader in 2, 1:
        trio.lead(trio[leader])
        text = trio.ctl("add", WITNESS, trio[WITNESS].peer, "witness", code=1)
        assert "too old for witnesses" in text, text
        assert [trio[i].metric("quorate_members") for i in SERVERS] == [2, 2]
    trio[WITNESS].stop()


def old_program_refuses_the_directory(trio: Cluster) -> None:
    """Every start rewrites the newest segment, so this compares what the log holds. The servers are
    down meanwhile, so that they cannot repair it. (rule: role-is-for-life)"""
    def held() -> list[object]:
        trio[WITNESS].start()
        until("the witness runs", lambda: trio[WITNESS].status().get("state") == "running")
        status = trio[WITNESS].status()
        trio[WITNESS].stop()
        return [[status[key] for key in ("store", "cluster", "term", "base", "last_index")],
                {f: data for f, data in trio[WITNESS].files().items() if f.suffix == ".snp"}]

    for i in IDS:
        trio[i].kill()
    before, witness = held(), trio[WITNESS]
    witness.binary, witness.flags = given.old, trio.flags
    witness.start().await_exit(1)
    assert "cannot decode" in witness.output().splitlines()[-1]
    witness.binary, witness.flags = given.new, [*trio.flags, "--witness"]
    assert held() == before, "the old program has changed the witness's log"
    for i in IDS:
        trio[i].start()
    trio.settle()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for program in "old", "new", "stock_client", "quoratectl":
        parser.add_argument(program, type=os.path.abspath)
    parser.parse_args(namespace=given)
    with Cluster(given.old, "--election-timeout", "3000", ids=SERVERS,
                 quoratectl=given.quoratectl) as trio:
        trio.bootstrap().settle()
        trio.add(WITNESS, given.new, "--witness")
        upgrade(trio, 1)
        old_servers_refuse(trio)
        with stock_load(given.stock_client, trio.at(*SERVERS), 2):
            upgrade(trio, 2)
            trio[WITNESS].start("--join").await_log("to be added")
            trio.ctl("add", WITNESS, trio[WITNESS].peer, "witness")
            trio.settle()
        old_program_refuses_the_directory(trio)
        assert trio[WITNESS].ask("/v1/snapshots", {})[0] == 200
        old_program_refuses_the_directory(trio)
        trio.settle().kill()
        until("a write", lambda: trio.leader().ask(*ADD)[0] == 200)
    print("  a witness joins after the upgrade, and the old program refuses its directory")


if __name__ == "__main__":
    main()
