# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Validates the OpenAPI description of two real servers, and compares them with it.

schemathesis generates requests that fit the description, and ones that do not. The first must be
accepted and the others refused, every answer must fit, and the servers must survive."""
import argparse
import collections
import contextlib
import json
import os
import pathlib
import random
import re
import sys
from typing import Any

from cluster import SERVE, Program, Server, write_access_file

Untyped = Any  # JSON, and the objects of schemathesis, which is imported only when it is needed
CHECKS = ("status_code_conformance,content_type_conformance,response_schema_conformance,"
          "negative_data_rejection,missing_required_header,unsupported_method,ignored_auth,"
          "is_accepted_or_explained")
# Why a request that fits the description may fail: what no schema expresses (doc/commands.md), what
# the machines of server.cpp do on purpose, and positions and sessions that were made up.
EXPLAINED = {400: "the key is given twice|equals an earlier element",
             409: "", 422: "", 500: "as asked", 520: "the session has ended"}


class Run:
    """Adapts the generated requests to one server, and counts its answers."""

    def __init__(self, server: Server, seed: int) -> None:
        self.server = server
        self.cluster = server.status()["cluster"]
        self.chance = random.Random(seed)
        self.seen: dict[str, collections.Counter[int]] = collections.defaultdict(
            collections.Counter)

    def adapt(self, case: Untyped) -> None:
        """Obeys the rules that the description has only in words. A request that is meant to fail
        keeps the part that is broken, and no other reason to fail."""
        broken = [] if case.meta.generation.mode.is_positive else [
            place.value for place, part in case.meta.components.items() if part.mode.is_negative]
        culprit = next((place for place in ("body", "query", "header") if place in broken), None)
        if case.query and culprit != "query":
            name = self.chance.choice(["at_least", "within", "unlike"])
            case.query = {name: case.query[name]} if name in case.query and not broken else {}
        # schemathesis reuses values of answers, and the present tag or a later position would wait.
        query = case.query if isinstance(case.query, dict) else {}
        if re.fullmatch("[0-9a-f]{16}", str(query.get("unlike"))):
            query["unlike"] = self.chance.randbytes(8).hex()
        if re.fullmatch("[0-9a-f]{32}-(0|[1-9][0-9]{0,19})", str(query.get("at_least"))):
            query["at_least"] = self.chance.choice([self.cluster, "1" * 32]) + "-1"
        if culprit != "header" and {"Quorate-Session", "Quorate-Number"} & set(case.headers or ()):
            is_real = bool(broken) or self.chance.random() < 0.8
            case.headers["Quorate-Session"] = (
                self.server.result("/v1/sessions")["session"] if is_real else "1" * 32 + "-1")
            if "Quorate-Number" not in case.headers or broken or self.chance.random() < 0.8:
                case.headers["Quorate-Number"] = "1"


def register(runs: list[Run]) -> None:
    import schemathesis  # type: ignore[import-not-found]

    @schemathesis.hook
    def before_call(_: Untyped, case: Untyped, kwargs: Untyped) -> None:
        if case.meta:
            runs[-1].adapt(case)

    @schemathesis.check
    def is_accepted_or_explained(_: Untyped, response: Untyped, case: Untyped) -> None:
        status = response.status_code
        runs[-1].seen[case.path][status] += 1
        if status == 200 or (status < 500 and not case.meta.generation.mode.is_positive):
            return
        assert status in EXPLAINED and re.search(EXPLAINED[status], response.json()["text"])


def closed(schema: Untyped) -> Untyped:
    """The description allows further fields in an answer, for later versions. This one has none."""
    if isinstance(schema, dict):
        more = {"additionalProperties": False} if "properties" in schema else {}
        return more | {key: closed(value) for key, value in schema.items()}
    return schema


def compare(run: Run, folder: pathlib.Path, count: int, seed: int) -> bool:
    import openapi_spec_validator  # type: ignore[import-not-found]
    from schemathesis.cli import schemathesis  # type: ignore[import-not-found]
    server = run.server
    description = server.get("/v1/openapi.json")
    openapi_spec_validator.validate(description, cls=openapi_spec_validator.OpenAPIV31SpecValidator)
    # A random limit would starve the other requests of sessions, and no value of Prefer is sure to
    # be refused. test/servers/stock/run covers both.
    description["paths"].pop("/v1/sessions/limit", None)
    for path in description["paths"].values():
        if fields := path.get("post", {}).get("parameters"):
            fields[:] = [field for field in fields if field["name"] != "Prefer"]
    (folder / "openapi.json").write_text(json.dumps(closed(description)))
    words = ["run", "openapi.json", "--url", f"http://{server.at}", "--checks", CHECKS, "--phases",
             "coverage,fuzzing", "--max-examples", str(count), "--seed", str(seed),
             "--request-timeout", "20", "--max-failures", "5", "--max-redirects", "0",
             "--generation-database", "none", "--suppress-health-check", "all"]
    if server.token:
        words += ["--header", f"Authorization: Bearer {server.token}"]
    code: object = 0
    with contextlib.chdir(folder):
        try:
            schemathesis.main(words)
        except SystemExit as end:
            code = end.code
    for path in description["paths"]:
        print(f"{path}: {dict(sorted(run.seen[path].items()))}")
    is_ready = server.status()["ready"]
    server.stop()
    return not code and all(run.seen[path][200] for path in description["paths"]) and is_ready


def main() -> int:
    arguments = argparse.ArgumentParser(description=__doc__)
    arguments.add_argument("program", type=os.path.abspath)
    arguments.add_argument("count", nargs="?", type=int, default=200)
    arguments.add_argument("seed", nargs="?", type=int, default=1)
    given = arguments.parse_args()
    os.environ["no_proxy"] = "*"
    runs: list[Run] = []
    register(runs)
    failed = []
    for machine in "rich", "plain":
        with Server(given.program, program=Program(f"{machine} {SERVE.flags}")) as server:
            folder = server.dir.parent
            if machine == "rich":
                server.flags = ["--access", folder / "access", "--trust-network"]
                server.token = write_access_file(folder / "access", {"tester": "write"})["tester"]
            runs.append(Run(server.start_alone(), given.seed))
            if not compare(runs[-1], folder, given.count, given.seed):
                failed.append(machine)
                print(server.output()[-2000:])
    print(f"schemathesis: {'failed for ' + ', '.join(failed) if failed else 'all answers fit'}")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
