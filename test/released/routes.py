#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""usage: routes.py [--write] STOCK QUORATE_WITNESS SHARD_SERVER

Sends each method with each right to the released routes of each kind of port, and to paths that
nearly are routes. The answers must be those of routes.txt, which --write records. Every POST has an
unknown field, so nothing changes."""
import difflib
import itertools
import pathlib
import sys
import textwrap
from collections.abc import Iterator

sys.path.append(f"{sys.path[0]}/../support")
from cluster import Client, Cluster, reserve_address, until, write_access_file

RECORD = pathlib.Path(__file__).with_suffix(".txt")
HEADING = """\
# Written by routes.py. Each list of paths is followed by their answers: without a token, and with
# the rights read, write and admin. An answer is a status, an error and the header Allow.
# "3 x" stands for three equal answers.
"""
METHODS = "GET", "HEAD", "POST", "OPTIONS", "PUT"
VERBS = "add remove replace promote demote system address priority upgrade move zone spare x"
OF_NODE = [*"""status members leader snapshots backups backups/x backupsx autopilot autopilot/pause
    autopilot/resume create destroy drop commands commands/add commands/put commandsx queries/left
    queries/get sessions sessions/close sessions/limit time stream openapi.json admin/openapi.json
    ready""".split(), *(f"members/{verb}" for verb in VERBS.split())]
OF_CATALOG = """groups backup create destroy progress replicas hosts pause resume choose adopt
    rebuild locate x""".split()
OF_PORT = "/ * /ready /healthy /metrics /ready/x /status /v1 /v1/groups /v1/catalog".split()
PATHS = [*OF_PORT, *(f"/v1/catalog/{path}" for path in OF_CATALOG),
         *(prefix + path for prefix in ("/v1/", "/v1/groups/1/") for path in OF_NODE),
         *(f"/v1/groups/{group}{path}" for group in ("9", "01")
           for path in ("", "/status", "/backups", "/sessions")), "/v1/groups/1"]
Port = tuple[str, str, list[str]]  # its kind, its address, and the tokens to try


def ports(stock: str, witness: str, host: str) -> Iterator[Port]:
    for kind, program in (("node", stock), ("witness", witness), ("host", host),
                          ("host with a catalog", host)):
        with Cluster(program, "--disk-reserve", 0, ids=[1]) as cluster:
            server, access, metrics = cluster[1], cluster.folder / "access", reserve_address()
            tokens = write_access_file(access, {r: r for r in ("read", "write", "admin")})
            server.token = tokens["admin"]
            server.flags += ["--access", access, "--trust-network"]
            if kind == "node":
                server.start_alone("--metrics", metrics)
                yield "metrics", metrics, [""]
            elif kind == "witness":
                server.start("--join").await_log("to be added")
                until("the witness listens", server.status)
            else:
                found = ["--found", server.member(), "--replicas", 1]
                server.start(*([] if kind == "host" else found)).await_ready()
                group = {"members": [{"id": 1, "address": server.peer}]}
                until("the group exists",
                      lambda s=server, body=group: s.ask("/v1/groups/1/create", body)[0] == 200)
                server.result("/v1/groups/1/commands/put", {"key": "a", "value": "b"})
            yield kind, server.at, ["", *tokens.values()]


def answer(at: str, method: str, path: str, token: str) -> str:
    client = Client(at).send(path, {"x": 1} if method == "POST" else None, method, token)
    status, body = client.finish()
    error = body.get("error") if isinstance(body, dict) and status not in (401, 403, 405) else None
    return " ".join(str(part) for part in (status, error, client.response.headers["Allow"]) if part)


def describe(kind: str, at: str, tokens: list[str]) -> Iterator[str]:
    alike: dict[tuple[str, ...], list[str]] = {}
    for path in [*OF_PORT, "/v1/members"] if kind == "metrics" else PATHS:
        methods: dict[str, list[str]] = {}
        for method in METHODS:
            runs = itertools.groupby(answer(at, method, path, token) for token in tokens)
            text = "; ".join(f"{len(list(run))} x {each}" for each, run in runs)
            methods.setdefault(text.replace("1 x ", ""), []).append(method)
        lines = tuple(f"    {' '.join(names)}: {text}" for text, names in methods.items())
        alike.setdefault(lines, []).append(path)
    yield f"[{kind}]"
    for lines, paths in alike.items():
        yield from [*textwrap.wrap(" ".join(paths), 100), *lines]


def main() -> int:
    lines = HEADING.splitlines()
    for port in ports(*sys.argv[-3:]):
        lines += describe(*port)
    if "--write" in sys.argv:
        RECORD.write_text("\n".join(lines) + "\n")
    changes = list(difflib.unified_diff(RECORD.read_text().splitlines(), lines, lineterm=""))
    print("\n".join(changes) or "routes: all answers are as recorded")
    return bool(changes)


if __name__ == "__main__":
    sys.exit(main())
