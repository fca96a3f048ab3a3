#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The process of serve_groups: flags, logs, reloads, and the commands on a host's directory."""
import argparse
import json
import os
import re
import socket
from collections.abc import Sequence

from cluster import ROOT, Server, expect, run, until
from hosts import PATIENCE
from operation import Trial, check, in_parallel, new_trial, put

GROUPS = 12
WRITES = [(group, "key") for group in range(1, GROUPS + 1)]
TOKEN = "a" * 32


def found(trial: Trial, listed: Sequence[int], *flags: str) -> None:
    """Gives every host the same list."""
    members = trial.cluster.members(*listed)
    trial.cluster.add_flags("--found", members, "--stable-after", "1100", *flags)


def await_placement(server: Server, groups: int, replicas: int, hosts: int,
                    patience: float = PATIENCE) -> None:
    def is_settled() -> bool:
        now = server.get("/v1/catalog")
        stored = [host["stored"] for host in now["hosts"] if host["stored"]]
        return (now["phase"] == "settled" and now["groups"]["live"] == groups and
                len(stored) == hosts and sum(stored) == groups * replicas)
    until(f"{replicas} replicas of {groups} groups on {hosts} hosts", is_settled, patience)


def exits(server: Server, flags: str, code: int, text: str) -> str:
    done = server.run(*flags.split())
    expect(done.returncode == code and text in done.stdout + done.stderr, done)
    return done.stdout


def wrong_flags(trial: Trial) -> None:
    host = trial.servers[1]
    listed = f"--found 1={host.peer}"
    exits(host, "--help", 0, "--max-live-bytes SIZE")
    for flags, text in (
            ("--join", "unknown option"), ("--create 1-3", "needs --found"),
            (f"{listed} --create 0", "--create: "), (f"{listed},2=127.0.0.1:1/spare", "no spares"),
            (f"{listed} --restore=", "needs a value"), ("--catalog-replicas 4", "3 or 5"),
            ("--found 2=127.0.0.1:1 --restore b", "has no share"), ("--groups 1", "needs --rest"),
            ("--dead-after 100", "at least --stable-after"), ("--replicas 10", "from 1 to 9"),
            ("--max-group-log 1023K", "--max-entry, which is 1M"),
            ("--rehearse --lost 2", "--lost"),
            *((f"--max-entry={size}", "from 1K to 63M")
              for size in ("", "M", "1023", "64M", "1s", "-1", "1,5M", "17592186044417M"))):
        exits(host, flags, 2, text)
    # (rule: open-ports-need-consent) Each is refused before anything listens.
    exits(host, "--client 0.0.0.0:0", 1, "--client-tls and --access")
    open_peer = f"--peer 0.0.0.0:0 --advertise {host.peer}"
    for flags in "", listed, "--autopilot", "--access file":
        exits(host, f"{open_peer} {flags}", 1, "error shard_server: other hosts can reach --peer")
    expect(not host.dir.exists(), "a refused start has made a directory")


def too_many_first_groups(trial: Trial) -> None:
    host = trial.servers[1]
    found(trial, [1], "--create", "1-6000000")
    host.start().await_open()
    until("the reason in the status",
          lambda: "cannot create the first groups" in host.get("/v1/catalog")["text"])


def life_of_one_host(trial: Trial) -> None:
    host, access, trace = trial.servers[1], trial.root / "access", trial.root / "trace"
    monitor = trial.servers[2].at
    access.touch(0o600)
    access.write_text(f"ada admin token {TOKEN}\n")

    def write() -> str:
        return run("curl", "-s", "-w", "%{http_code}", "--oauth2-bearer", TOKEN, "--json",
                   '{"key":"a","value":"b"}', f"{host.at}/v1/groups/7/commands/put")
    found(trial, [1], "--create", "1-50")
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
        manager.bind(str(trial.root / "notify"))
        manager.settimeout(PATIENCE)
        host.environment["NOTIFY_SOCKET"] = manager.getsockname()
        host.start("--access", str(access), "--metrics", monitor, "--trace", str(trace),
                   "--log-format", "json", "--trust-network").await_open()
        expect(manager.recv(1000).startswith(b"READY=1"), "READY")
        until("the first write", lambda: write().endswith("200"))
        metrics = run("curl", "-sf", f"{monitor}/metrics")
        for pattern in "quorate_host_groups [1-9]", "quorate_catalog_", r"\w+won_total [1-9]":
            expect(re.search(f"\n{pattern}", metrics), pattern)
        until("/ready", lambda: run("curl", "-s", f"{monitor}/ready") == "ready\n")
        access.write_text(f"bob admin token {'b' * 32}\n")
        # The reload would close the connection of a write that is under way.
        until("the reload", lambda: "the credentials were reloaded" in host.output())
        expect(write().endswith("401"), "the old token still works")
        host.stop()
        expect(manager.recv(1000) == b"STOPPING=1", "the stop")
    lines = [json.loads(line) for line in host.output().splitlines()]
    expect(len(lines) < 30, "the log has a line for each group")
    events = [json.loads(line) for line in trace.read_text().splitlines()]
    expect(any(e.get("group") == 7 and e.get("role") == "leader" for e in events), "the trace")
    exits(host, "--name other", 1, "different name")


def offline_commands(trial: Trial, inspect: str) -> None:
    """The log also has the catalog's replica, which is of another state machine."""
    host, results = trial.servers[1], trial.root / "results"
    in_parallel([host], WRITES, check)
    for server in trial.running:
        server.kill()
    catalog = json.loads(run(inspect, "--json", str(host.dir)))["catalog_group"]
    run(inspect, str(host.dir), "--group", str(catalog))
    exits(host, "--rehearse", 1, "nothing was compared")
    exits(host, f"--rehearse --save-results {results}", 0, f"commands in {GROUPS} groups")
    exits(host, f"--rehearse --compare-results {results} --groups 5,2", 0, "compared: groups 2,5")
    for command in "--rehearse", f"--salvage {trial.root}/salvaged":
        exits(host, f"{command} --groups {catalog}", 1, "has no replica of group")
    exits(host, f"--salvage {trial.root}/salvaged/ --groups 3", 0, "next: ")
    exits(host, "--lost 2 --lost 3 --recover", 0, f"\n{GROUPS} groups recovered")


def shared_restore(trial: Trial, inspect: str) -> None:
    """(rule: shared-restore-exits)"""
    trial.servers[4].start("--name", "old").await_open()
    trial.ctl(f"create 1-{GROUPS} on 4", [4])
    in_parallel([trial.servers[4]], WRITES, put)
    trial.ctl("backup backup", [4])
    trial.servers[4].kill()
    found(trial, [1, 2, 3], "--create", f"1-{GROUPS}")
    restore = f"--restore {trial.root}/backup"
    shares = [re.findall(r"group (\d+): restored", exits(trial.servers[n], restore, 0, "next: "))
              for n in (1, 2, 3)]
    expect(all(shares) and sorted(int(g) for s in shares for g in s) == [g for g, _ in WRITES],
           shares)
    exits(trial.servers[1], restore, 1, "is not empty")
    trial.servers[4].wipe()
    exits(trial.servers[4], f"{restore} --groups 2-6", 0, "5 groups restored")
    for number in 1, 2, 3:
        trial.start(number)
    await_placement(trial.servers[1], GROUPS, replicas=3, hosts=3)
    in_parallel(trial.running, WRITES, check)
    in_parallel(trial.running, WRITES, put)
    offline_commands(trial, inspect)


def tls_and_options(trial: Trial) -> None:
    tls, host = trial.root / "tls", trial.servers[1]
    certificates = ROOT / "example/certificates"
    exits(host, "--help", 0, "tally: counts")
    exits(host, f"--peer 0.0.0.0:0 --advertise {host.peer}", 1, "pass --peer-tls")
    run(certificates, str(tls), "server", "IP:127.0.0.1")
    found(trial, [1, 2], "--create", "1-3", "--client-tls", f"{tls}/server.crt,{tls}/server.key")
    trial.cluster.add_peer_tls()
    for number in 1, 2:
        trial.start(number)

    def ask(path: str, *more: str) -> str:
        return run("curl", "-s", "--cacert", f"{tls}/authority.crt",
                   f"https://{host.at}{path}", *more)
    until("a write", lambda: '"result":15' in ask("/v1/groups/3/commands/add", "--json", "{}"))
    expect('"here"' in ask("/v1/catalog") and "1.4.2" in ask("/metrics"), "the options")
    expect(re.search(r"\nquorate_certificate_expiry\w+ [1-9]", ask("/metrics")), "peer TLS")
    expect("got host 1" in host.output(), "use_host")
    exits(host, f"--rehearse --save-results {tls}/results", 0, "PASSED")
    exits(host, f"--rehearse --compare-results {tls}/results --step 6", 1, "DIFFERENT: the result")
    exits(host, f"--salvage {tls}/salvaged --groups 13", 1, "declines group 13")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program shard_server")
    parser.add_argument("quoratectl")
    parser.add_argument("quorate_inspect")
    parser.add_argument("--sample", help="the program of sample.cpp")
    given = parser.parse_args()
    os.environ.pop("QUORATE_TOKEN", None)
    with new_trial(given.server, given.quoratectl, 2, GROUPS) as trial:
        wrong_flags(trial)
        life_of_one_host(trial)
    with new_trial(given.server, given.quoratectl, 1, GROUPS) as trial:
        too_many_first_groups(trial)
    with new_trial(given.server, given.quoratectl, 4, GROUPS) as trial:
        shared_restore(trial, given.quorate_inspect)
    if given.sample:
        with new_trial(given.sample, given.quoratectl, 2, GROUPS) as trial:
            tls_and_options(trial)


if __name__ == "__main__":
    main()
