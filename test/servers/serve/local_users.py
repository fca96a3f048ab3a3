#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""test/servers/serve/local_users.py QUORATECTL [STOCK] [SHARD_SERVER] [KV KV_CTL]

Servers without credentials run as one user, and another user of the host tries to administer them
(rule: only-the-owner-administers). It needs root, to be both."""
import os
import shutil
import sys

from cluster import LEFT, Client, Server, execute, skip_all, temporary_folder, until

if os.geteuid() != 0:
    skip_all("other local users: this needs root")

OWNER, OTHER, ROOT = 61001, 61002, 0
FOLDER = temporary_folder()
for folder in FOLDER, FOLDER.parent:
    folder.chmod(folder.stat().st_mode | 0o111)
FOLDER.chmod(0o1777)
# The other users may be unable to reach the build's folder.
PROGRAMS = {os.path.basename(program): shutil.copy(program, FOLDER) for program in sys.argv[1:]}
CTL = PROGRAMS.pop("quoratectl")
KV_CTL = PROGRAMS.pop("kv_ctl", "")


def as_user(user: int) -> list[object]:
    return ["setpriv", f"--reuid={user}", f"--regid={user}", "--clear-groups",
            "--pdeathsig=KILL"]


def owned(program: str) -> Server:
    server = Server(program, folder=FOLDER, name=f"{os.path.basename(program)}-data")
    server.launcher = as_user(OWNER)
    return server


def refusal(user: int, *command: object) -> str:
    """Empty if the command succeeds."""
    done = execute(*as_user(user), *command, cwd=FOLDER)
    assert done.returncode == 0 or done.stderr, done
    return done.stderr if done.returncode != 0 else ""


def check_users(tool: str, at: str, *requests: str) -> None:
    for request in requests:
        for user in OTHER, OWNER, ROOT:
            why = refusal(user, tool, "--at", at, *request.format(user).split())
            assert "own user and root" in why if user == OTHER else not why, (user, request, why)


def service(program: str) -> None:
    with owned(program).start_alone("--host", "stock.example") as server:
        check_users(CTL, server.at, "backup stock{}.backup", "priority 1 7", "snapshot")
        assert not list(FOLDER.glob(f"stock{OTHER}.backup"))
        for request in ["members"], ["status"], ["propose", "add", '{"article":"nail","count":1}']:
            assert not refusal(OTHER, CTL, "--at", server.at, *request), request

        for headers in {"X-Forwarded-For": "127.0.0.1"}, {"Host": "stock.example"}:
            status, answer = Client(server.at, headers).send("/v1/backups", {}).finish()
            assert status == 403 and "proxy" in answer["text"], answer
            assert Client(server.at, headers).send(*LEFT).finish()[1]["result"] == 1

        server.restart("--trust-network")
        assert not refusal(OTHER, CTL, "--at", server.at, "backup", "trusted.backup")


def host(program: str) -> None:
    with owned(program) as server:
        server.start("--found", server.member(), "--create", 1, "--stable-after", 1100)
        server.await_ready()
        until("the group", lambda: server.ask("/v1/groups/1/queries/count", {})[0] == 200)
        check_users(CTL, server.at, "backup host{}.backup", "autopilot pause")
        assert not refusal(OTHER, CTL, "--at", server.at, "groups")


def key_value_store(program: str) -> None:
    with owned(program).start_alone() as server:
        check_users(KV_CTL, server.redis_at, "backup kv{}.backup", "priority 1 7")
        check_users(CTL, server.at, "snapshot")
        assert not refusal(OTHER, KV_CTL, "--at", server.redis_at, "members")
        server.restart("--trust-network")
        assert not refusal(OTHER, KV_CTL, "--at", server.redis_at, "backup", "trusted_kv.backup")


SCENARIOS = {"stock": service, "shard_server": host, "kv": key_value_store}
for name, path in PROGRAMS.items():
    SCENARIOS[name](path)
print("local users: ok")
