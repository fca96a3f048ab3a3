# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Collects the facts of a program: from its help, and from a running server."""
import concurrent.futures
import json
import pathlib
import time
from collections.abc import Iterator

import facts
from cluster import ADD, LEFT, Answer, Cluster, Json, Server, run, until
from facts import Fact

SERVERS = ("stock", "locks", "shard_server", "kv", "quorate_witness")
PAGES = ("/", "/ready", "/v1/status", "/v1/admin/openapi.json", "/v1/no_such_route")
SERVICE, ADMIN = {"routes": "/v1/openapi.json"}, {"admin_routes": "/v1/admin/openapi.json"}
DESCRIPTIONS = {"stock": SERVICE | ADMIN, "shard_server": SERVICE | ADMIN, "locks": SERVICE}
# Dry runs that a cluster of one server can answer. None changes anything if it is executed.
NODE_REQUESTS: dict[str, Json] = {
    "members/priority": {"id": 1, "priority": 0},
    "members/system": {"system": "majority of (1)"},
    "members/remove": {"id": 1},
    "members/upgrade": {},
}
HOST_REQUESTS: dict[str, Json] = {
    "catalog/create": {"groups": "1"},
    "catalog/destroy": {"groups": "8-9", "force": True},
    "catalog/replicas": {"groups": "1", "replicas": 0},
    "catalog/hosts": {"hosts": [1], "state": "active"},
    "groups/1/members/system": {"system": "majority of (1)"},
}


def summary(answer: Answer) -> str:
    status, body = answer
    fields = body if isinstance(body, dict) else {}
    words = [str(fields[key]) for key in ("outcome", "error", "session") if key in fields]
    return " ".join([str(status), *words])


def odd_requests(server: Server, requests: dict[str, Json]) -> Iterator[Fact]:
    """A schema does not show what null or an absent field means. It may turn a dry run into a
    change, or a conditional change into an unconditional one."""
    for route, fields in requests.items():
        valid = fields | {"plan": True}
        bodies = {"valid": valid, "unknown field": valid | {"no_such_field": 1}, "null": b"null"}
        for name in *valid, *(["force", "based_on", "zones"] if "members/" in route else []):
            bodies[f"{name} is null"] = valid | {name: None}
        for name, value in valid.items():
            bodies[f"{name} is absent"] = {key: valid[key] for key in valid if key != name}
            if isinstance(value, int):
                bodies[f"{name} is a string"] = valid | {name: json.dumps(value)}
        for case, body in bodies.items():
            yield f"POST /v1/{route}", f"{case}: {summary(server.post(f'/v1/{route}', body))}"


def writes(server: Server) -> Iterator[Fact]:
    route, valid = ADD
    for count in 1, 1.0, "1", 1.5, -1, 2**32, None:
        answer = server.post(route, valid | {"count": count})
        yield "writes", f"count is {json.dumps(count)}: {summary(answer)}"
    session = server.result("/v1/sessions")["session"]
    for case, number, count in (("first", 1, 1), ("repeated", 1, 1), ("other command", 1, 2),
                                ("gap", 3, 1), ("second", 2, 1), ("first again", 1, 1)):
        answer = server.post(route, valid | {"count": count}, Session=session, Number=number)
        yield "writes in a session", f"{case}: {summary(answer)}"


def ends_of_watches(server: Server) -> Iterator[Fact]:
    """Stops the server."""
    route, body = LEFT

    def watch(limit: int | None = None) -> str:
        tag = server.post(route, body)[1]["tag"]
        answer = server.ask(f"{route}?unlike={tag}", body, prefer=f"wait={limit}" * bool(limit))
        tags = {None: "no tag", tag: "the same tag"}
        return f"{summary(answer)}, {tags.get(answer[1].get('tag'), 'another tag')}"

    # The margins are wide, because the machine may be busy. HAProxy gives up after 50 s.
    for case, limit, least, most in ("Prefer wait=2", 2, 1, 24), ("no limit given", None, 24, 50):
        began = time.monotonic()
        end = watch(limit)
        when = "after" if least <= time.monotonic() - began < most else "not after"
        yield "the end of a watch", f"{case}: {end}, {when} {least} to {most} s"
    with concurrent.futures.ThreadPoolExecutor() as pool:
        for case, cause in ("a write", lambda: server.post(*ADD)), ("SIGTERM", server.stop):
            until("no watch waits", lambda: server.metric("quorate_service_watches") == 0)
            waiting = pool.submit(watch, 100)
            until("the watch waits", lambda: server.metric("quorate_service_watches") == 1)
            cause()
            yield "the end of a watch", f"{case}: {waiting.result()}"


def of_server(program: pathlib.Path) -> dict[str, list[Fact]]:
    with Cluster(program, "--disk-reserve", 0, ids=[1]) as cluster:
        server, found = cluster[1], {}
        if program.name == "shard_server":
            server.start("--found", server.member(), "--create", 1, "--replicas", 1, "--zone", "a",
                         "--stable-after", 1100).await_ready()
            until("the catalog settles", lambda: server.get("/v1/catalog")["phase"] == "settled")
            server.result("/v1/groups/1/commands/put", {"key": "a", "value": "b"})
        elif program.name == "quorate_witness":
            server.start("--join").await_log("to be added")
            until("the witness listens", server.status)
        else:
            server.start_alone("--autopilot", "--zone", "a")
            until("the autopilot runs", lambda: server.get("/v1/autopilot").get("servers"))
        found["metrics"] = list(facts.of_metrics(server.get("/metrics")))
        found["answers"] = [("GET", f"{path}: {summary(server.ask(path))}") for path in PAGES]
        for kind, path in DESCRIPTIONS.get(program.name, {}).items():
            found[kind] = list(facts.of_openapi(server.get(path)))
        if program.name == "shard_server":
            found["answers"] += odd_requests(server, HOST_REQUESTS)
        if program.name == "stock":
            found["answers"] += [*odd_requests(server, NODE_REQUESTS), *writes(server),
                                 *ends_of_watches(server)]
        return found


def of_program(program: pathlib.Path) -> dict[str, list[Fact]]:
    """The facts by the names of their files."""
    if program.name == "released_encodings":
        return {"encodings.txt": list(facts.from_text(run(program)))}
    found = {"flags": list(facts.of_help(program.name, run(program, "--help")))}
    if program.name in SERVERS:
        found |= of_server(program)
    return {f"{program.name}/{kind}.txt": each for kind, each in found.items()}
