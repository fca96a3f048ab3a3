#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Leaders stay spread while a host is down, and quoratectl changes many groups at once.

The hosts have no catalog."""
import argparse
import signal

from cluster import expect, until
from operation import Trial, check, in_parallel, new_trial, put, timed


def replicas_on(trial: Trial, number: int) -> list[dict]:
    found, after = [], 0
    while after is not None:
        page = trial.servers[number].get(f"/v1/groups?after={after}")
        found += page["groups"]
        after = page["next"]
    return found


def preferred(replica: dict) -> list[int]:
    return [m["id"] for m in replica.get("members", []) if m["priority"]]


def await_preferred_leaders(trial: Trial) -> None:
    def lead() -> bool:
        return all(r.get("resting") and [r["leader"]] == preferred(r)
                   for r in replicas_on(trial, 1))
    until("the groups to rest under their preferred leaders", lead, pause=0.5)


def stop_a_host(trial: Trial, how: signal.Signals) -> None:
    await_preferred_leaders(trial)
    survivors = trial.servers[1], trial.servers[2]
    before = [server.status()["leading"] for server in survivors]
    with timed(f"new leaders after {how.name}"):
        trial.running.pop().stop(how)
        until("leaders", lambda: sum(s.status()["leading"] for s in survivors) == trial.groups,
              pause=0.05)
    gains = [s.status()["leading"] - old for s, old in zip(survivors, before, strict=True)]
    print(f"          hosts 1 and 2 took {gains}")
    # Of 100 fair choices, one host gets less than a quarter in one of five million runs.
    expect(4 * min(gains) >= sum(gains), gains)


def spread_after_failures(trial: Trial) -> None:
    for number in 1, 2, 3:
        # The second candidate waits a quarter of a heartbeat, which must outlast a busy CPU.
        trial.servers[number].flags += ["--heartbeat", "500", "--election-timeout", "2000"]
        trial.start(number)
    trial.ctl(f"create {trial.all}", [1, 2, 3])
    stop_a_host(trial, signal.SIGKILL)
    trial.start(3)
    stop_a_host(trial, signal.SIGTERM)


def shrink_by_one_host(trial: Trial) -> None:
    trial.running.pop().kill()
    trial.ctl("plan remove 1-30 5", [1], text="groups 1-30: remove host 5")
    trial.ctl("remove 1-30 5", [1], text="reduced 30 groups")
    trial.ctl("remove 1-30 5", [1], text="30 needed no change")
    trial.ctl("remove 1-30 4", [1], text="reduced 30 groups")
    expect(trial.running.pop().status()["groups"] == 0, "host 4 has kept replicas")
    await_preferred_leaders(trial)
    expect(all(len(r["members"]) == 3 for r in replicas_on(trial, 1)), "a member remains")


def choose_leaders(trial: Trial) -> None:
    trial.ctl("plan transfer 1-30 from 1", [1], text="host 1 has a higher priority")
    trial.ctl("priority 1-30 1 0", [1])
    trial.ctl("transfer 1-30 from 1", [1])
    expect(trial.servers[1].status()["leading"] == 0, "host 1 still leads")
    for number in 2, 3:
        trial.ctl(f"priority 1-30 {number} 0", [1])
    expect(trial.json("transfer 1-30 to 1", [1])["done"] == 30, "not all were transferred")
    expect(trial.servers[1].status()["leading"] == 30, "host 1 does not lead all")
    trial.ctl("priority 1-30 spread", [1], text="updated 30 groups")
    await_preferred_leaders(trial)


def change_many_groups(trial: Trial) -> None:
    for number in trial.servers:
        trial.start(number)
    trial.ctl("create 1-30 on 1,2,3,4,5", list(trial.servers))
    writes = [(group, "key") for group in range(1, 31)]
    in_parallel(trial.running, writes, put)
    shrink_by_one_host(trial)
    choose_leaders(trial)
    trial.ctl("drop 1-30 on 3 force", [1], text="dropped 0 groups")
    trial.ctl("drop 1-30 on 1,2,3 working force", [1], 1, "no other host has a replica")
    trial.ctl("drop 1-30 on 3 working force", [1], text="dropped 30 groups")
    in_parallel(trial.running[:2], writes, check)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program shard_server")
    parser.add_argument("quoratectl")
    parser.add_argument("--groups", type=int, default=300, help="at least 300")
    given = parser.parse_args()
    with new_trial(given.server, given.quoratectl, 3, given.groups) as trial:
        spread_after_failures(trial)
    with new_trial(given.server, given.quoratectl, 5, 30) as trial, timed("many groups"):
        change_many_groups(trial)


if __name__ == "__main__":
    main()
