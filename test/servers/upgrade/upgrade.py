#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Upgrades three servers to a program with new fields, commands and state.

Each test replaces programs under load or under waiting clients, and then raises the level.
`stock` and `stock_client` may be those of an earlier release of quorate."""
import argparse
import contextlib
import itertools
import json
import os
import random
import re
import select
import signal
import struct
import subprocess
import sys
from collections.abc import Callable, Iterator

sys.path.append(f"{sys.path[0]}/../../../example/stock")
from client import Client
from cluster import (IDS, PATIENCE, Cluster, Json, Load, Server, run, spawn, stock_load, until,
                     write_access_file)

given = argparse.Namespace()
Step = Callable[[], str]


def expect(found: object, wanted: object) -> None:
    assert found == wanted, f"expected {wanted!r}, but found {found!r}"


class Service(Cluster):
    """Three servers, which begin with the old program. Its users are ann (admin) and bob."""

    def __init__(self, old: str, new: str) -> None:
        # On a busy host, an unplanned election would end the watches that a test counts.
        super().__init__(old, "--election-timeout", "3000", quoratectl=given.quoratectl)
        self.old, self.new = old, new
        self.tokens = write_access_file(self.folder / "access", {"ann": "admin", "bob": "write"})
        self.add_flags("--access", self.folder / "access", "--trust-network")
        os.environ["QUORATE_TOKEN"] = self.tokens["ann"]  # for the C++ programs
        for server in self:
            server.token = self.tokens["bob"]

    def spawn(self, *command: str) -> subprocess.Popen[bytes]:
        process = self.enter_context(spawn(*command, stdout=subprocess.PIPE, bufsize=0))
        self.callback(process.kill)
        return process

    def client(self) -> Client:
        return Client(self.at().split(","), self.tokens["bob"], PATIENCE)

    def first_write(self, i: int) -> dict[str, Json]:
        """The header fields of the first write of a new session."""
        return {"Session": self[i].result("/v1/sessions", {})["session"], "Number": 1}

    def switch(self, i: int, program: str, how: signal.Signals = signal.SIGTERM) -> None:
        """The next program loads a snapshot of the last one, and replays the rest of the log."""
        self.ctl("snapshot", at=[i])
        self[i].stop(how)
        self[i].binary = program
        self[i].start().await_ready()

    def upgrade(self) -> None:
        """On return, every server has the upgrade in its log."""
        assert "enabled" in self.ctl("upgrade")

        def has_it(i: int) -> bool:
            status = self[i].status()
            return bool(status["level_in_use"] == status["level_supported"])
        until("all servers have the new level", lambda: all(map(has_it, IDS)))

    def compare_states(self) -> None:
        """Needs a cluster without load. doc/contributing/formats/snapshot.md has the format."""
        def newest(i: int) -> tuple[int, bytes]:
            files = self[i].dir.glob("snapshots/*.snp")
            index, file = max((int(file.name.split("-")[1]), file) for file in files)
            data = file.read_bytes()
            return index, data[20 + struct.unpack_from("<I", data, 12)[0]:]

        def states() -> set[bytes] | None:
            self.ctl("snapshot")
            indexes, found = zip(*map(newest, IDS), strict=True)
            return set(found) if len(set(indexes)) == 1 else None
        assert len(until("snapshots at one index", states)) == 1, "the states differ"

    def refuse_old_program(self, i: int) -> None:
        """First the upgrade is only in the log, and then also in a snapshot."""
        for _ in range(2):
            self[i].stop()
            self[i].binary = self.old
            self[i].start().await_exit(1)
            expect_refusal(self[i].output())
            self[i].binary = self.new
            self[i].start().await_ready()
            self.ctl("snapshot", at=[i])


def expect_refusal(log: str) -> None:
    """The last line names the remedy, in the words of any release of quorate."""
    last = log.splitlines()[-1]
    # An earlier release of quorate may stop at the snapshots, before it sees the level.
    assert re.search("a newer (program|one)|restore it with the program that wrote it|"
                     "format version 2, this program knows 1|or a later one$", last), log


def next_line(process: subprocess.Popen[bytes]) -> str:
    assert process.stdout
    assert select.select([process.stdout], [], [], PATIENCE)[0], f"{process.args!r} is silent"
    return process.stdout.readline().decode().strip()


def roll(s: Service, load: Load, programs: list[str]) -> None:
    """Gives each server one of the programs, in a random order, and makes it the leader."""
    for i, program in zip(random.sample(IDS, len(IDS)), programs, strict=True):
        s.switch(i, program, random.choice([signal.SIGTERM, signal.SIGKILL]))
        load.progress("applied", 4)
        s.lead(s[i])
        load.progress("applied", 4)


def roll_and_upgrade(s: Service, writing: Callable[[], contextlib.AbstractContextManager[Load]],
                     before_upgrade: Callable[[], None]) -> None:
    with writing() as load:
        roll(s, load, [s.new] * 3)
        roll(s, load, [s.old, s.new, s.old])
    s.compare_states()
    assert "old program" in s.ctl("upgrade", code=1)
    with writing() as load:
        roll(s, load, [s.new] * 3)
    before_upgrade()
    with writing() as load:
        s.upgrade()
        load.progress("applied", 10)
    s.refuse_old_program(random.choice(IDS))
    s.compare_states()


@contextlib.contextmanager
def http_load(s: Service, write: Callable[[Client], None]) -> Iterator[Load]:
    def step_of(client: Client) -> Step:
        def step() -> str:
            write(client)
            return "applied"
        return step
    load = Load([step_of(s.client()) for _ in range(2)], 0.02)
    load.progress("applied", 4)
    yield load
    load.end("applied")


# ---- the tests


def stock_under_load(s: Service) -> None:
    """No write is lost or doubled, and both programs restore the backups that they should."""
    numbers = itertools.count()
    articles: list[str] = []

    def write(client: Client) -> None:
        # Each take adds a key to the new state, but only on the servers that have the new program.
        article = f"article {next(numbers)}"
        client.write("add", article=article, count=5)
        expect(client.write("take", article=article, count=2), True)
        articles.append(article)

    @contextlib.contextmanager
    def writing() -> Iterator[Load]:
        with stock_load(given.stock_client, s.at(), 2), http_load(s, write) as load:
            yield load

    backups: dict[str, list[str]] = {}

    def back_up(name: str) -> None:
        backups[name] = list(articles)
        s.ctl("backup", str(s.folder / name))

    write(s.client())
    back_up("old")
    roll_and_upgrade(s, writing, lambda: back_up("before"))
    back_up("after")
    reader = s.client()
    expect({reader.read("left", article=article) for article in articles}, {3})
    for (name, saved), program in itertools.product(backups.items(), (s.old, s.new)):
        restore(s, name, program, saved)


def restore(s: Service, backup: str, program: str, articles: list[str]) -> None:
    with Server(program) as alone:
        is_refused = backup == "after" and program == s.old
        alone.start("--restore", s.folder / backup).await_exit(1 if is_refused else 0)
        if is_refused:
            expect_refusal(alone.output())
            return
        alone.start().serve_alone()

        def post(route: str, **body: Json) -> Json:
            answer = alone.ask(f"/v1/{route}", body)[1]
            return answer.get("result", answer.get("error"))
        expect({post("queries/left", article=article) for article in articles}, {3})
        if program == s.new:
            report = post("queries/details", article=articles[-1])
            removed = post("commands/clear", article=articles[-1])
            expect((report, removed),
                   ({"count": 3, "is_low": True, "last_taker": "bob"}, 3) if backup == "after" else
                   ({"count": 3}, "level_too_low"))


def stock_clients(s: Service) -> None:
    """What old and new clients see of an upgrade that no other write accompanies."""
    def new_client(i: int, *words: str, code: int = 0) -> str:
        return run(given.upgrade_client, s.at(i), *words, code=code).strip()

    def take(article: str, count: int = 1, **more: Json) -> dict[str, Json]:
        return {"article": article, "count": count, **more}

    def details(i: int, article: str) -> Json:
        return s[i].result("/v1/queries/details", {"article": article})

    for article in "nail", "screw", "bolt":
        s[1].result("/v1/commands/add", take(article, 9))
    # If one of these writes ran again, it would find too few bolts and return false.
    retries = [(take("bolt", 5), s.first_write(1))]
    expect(s[1].result("/v1/commands/take", retries[0][0], **retries[0][1]), True)

    # A new client and old servers.
    expect(new_client(1, "take", "screw", "1", "0", ""), "true")
    expect(new_client(1, "take", "screw", "100", "0", ""), "false")
    for words in ("take", "screw", "1", "1", ""), ("clear", "screw"):
        assert "decode" in new_client(1, *words, code=1)
    expect(s[1].post("/v1/commands/take", take("screw", keep=1))[0], 400)

    # New servers before the upgrade.
    s.switch(1, s.new)
    s.lead(s[2])
    retries.append((take("bolt", 3), s.first_write(1)))
    expect(s[1].result("/v1/commands/take", retries[1][0], **retries[1][1]), True)
    s.switch(2, s.new)
    s.switch(3, s.new)
    for route, body in ("take", take("screw", keep=1)), ("clear", {"article": "screw"}):
        expect(s[1].post(f"/v1/commands/{route}", body)[1]["error"], "level_too_low")
    assert "level" in new_client(1, "clear", "screw", code=1)
    expect(new_client(1, "take", "screw", "1", "0", "mallory"), "true")
    expect(details(1, "screw"), {"count": 7})

    watch_the_upgrade(s)
    expect(details(1, "screw"), {"count": 7, "is_low": True})

    # The server names the user, whatever the client claims.
    s[1].result("/v1/commands/add", take("screw", 93))
    for i, verb in itertools.product(IDS, ("take", "take-without-session")):
        for fields in {}, s.first_write(i):
            for forged in "ann", {"name": "ann"}:
                expect(s[i].post("/v1/commands/take", take("screw", by=forged), **fields)[0], 400)
            s[i].result("/v1/commands/take", take("screw"), **fields)
            expect(details(i, "screw")["last_taker"], "bob")
        expect(new_client(i, verb, "screw", "1", "0", "bob"), "true")
        expect(details(i, "screw")["last_taker"], "ann")
    s[1].result("/v1/commands/take", take("screw"))
    run(given.stock_client, s.at(), "take", "screw", "1")
    expect(details(1, "screw"), {"count": 80, "last_taker": "ann"})

    # The new field and the new command.
    expect(s[2].result("/v1/commands/take", take("screw", keep=80)), False)
    expect(new_client(2, "take", "screw", "1", "80", ""), "false")
    expect(new_client(2, "take", "screw", "1", "79", ""), "true")
    expect(new_client(3, "clear", "screw"), "79")

    clear = s.first_write(1)
    for is_restarted in False, True:
        for i in IDS:
            if is_restarted:
                s.switch(i, s.new)
            for body, fields in retries:
                expect(s[i].result("/v1/commands/take", body, **fields), True)
            expect(s[i].result("/v1/commands/clear", {"article": "nail"}, **clear), 12)
    expect(details(1, "bolt"), {"count": 1, "is_low": True})
    s.compare_states()
    check_openapi(s[1].get("/v1/openapi.json"))


def watch_the_upgrade(s: Service) -> None:
    """The upgrade alone adds `is_low` to the details of the 9 nails."""
    def in_all(start: str) -> float:
        return sum(s[i].metric(start) for i in IDS)

    nails = {"article": "nail"}
    by_http = {(i, query): s[i].send(f"/v1/queries/{query}?unlike=" +
                                     s[i].post(f"/v1/queries/{query}", nails)[1]["tag"], nails,
                                     prefer="wait=600")
               for i in IDS for query in ("left", "details")}
    new = s.spawn(given.upgrade_client, s.at(1), "watch", "nail")
    old = [s.spawn(given.upgrade_client, s.at(1), "old-watch", "nail"),
           s.spawn(given.stock_client, s.at(), "watch", "nail")]
    expect([next_line(each) for each in (new, *old)], ["9 false ''", "9", "9"])
    until("all watches wait", lambda: in_all("quorate_service_watches") == len(by_http) + 3)

    s.upgrade()
    expect(next_line(new), "9 true ''")
    for i in IDS:
        expect(by_http[i, "details"].finish()[1]["result"], {"count": 9, "is_low": True})
    # Nobody else gets an answer until the count changes: not from these writes, and not by itself.
    for _ in range(20):
        s[1].result("/v1/commands/add", {"article": "washer", "count": 1})
    expect(in_all('quorate_service_requests_total{route="watches/details"'), len(IDS) + 1)
    # stock_client repeats its watch after 20 s.
    assert in_all('quorate_service_requests_total{route="watches/left"') <= 3
    s[1].result("/v1/commands/add", {**nails, "count": 3})
    expect([next_line(each) for each in (new, *old)], ["12 false ''", "12", "12"])
    for i in IDS:
        expect(by_http[i, "left"].finish()[1]["result"], 12)


def check_openapi(description: dict[str, Json]) -> None:
    def resolved(schema: Json) -> Json:
        while "$ref" in schema:
            path, schema = schema["$ref"].split("/")[1:], description
            for name in path:
                schema = schema[name]
        return schema

    def content(part: Json) -> Json:
        return resolved(resolved(part)["content"]["application/json"]["schema"])

    def result_type(post: Json) -> Json:
        result = resolved(content(post["responses"]["200"])["properties"]["result"])
        return resolved(result.get("anyOf", [result])[0])["type"]  # a number may also be text

    commands = {path.split("/")[-1]: methods["post"]
                for path, methods in description["paths"].items() if "/commands/" in path}
    expect({name: result_type(post) for name, post in commands.items()},
           {"add": "boolean", "take": "boolean", "clear": "integer"})
    take = content(commands["take"]["requestBody"])
    expect((list(take["properties"]), take["required"]),
           (["article", "count", "keep"], ["article", "count"]))
    assert not re.search(r'"(by|user|release[^"]*)"', json.dumps(description))


def sqlite_under_load(s: Service) -> None:
    """A durable state machine, whose database also has the sessions."""
    def sql(text: str) -> dict[str, Json]:
        return {"statements": [{"sql": text}]}

    def rows(text: str) -> Json:
        """Each value is an object whose only key is its type."""
        found = s.client().read("select", sql=text)["rows"]
        return [[value for typed in row for value in typed.values()] for row in found]

    numbers = itertools.count()

    def write(client: Client) -> None:
        result = client.write("execute", **sql(f"INSERT INTO t VALUES({next(numbers)})"))
        expect(result["statements"][0]["changes"], 1)

    s.client().write("execute", **sql("CREATE TABLE t(n)"))
    insert, retry = sql("INSERT INTO t VALUES(-1)"), s.first_write(1)
    kept: list[Json] = []

    def before_upgrade() -> None:
        expect(rows("SELECT name FROM sqlite_schema WHERE name = 'audit'"), [])
        kept.append(s[1].result("/v1/commands/execute", insert, **retry))
        assert "index" not in kept[0], kept

    roll_and_upgrade(s, lambda: http_load(s, write), before_upgrade)
    for i in IDS:
        s.switch(i, s.new, signal.SIGKILL)
        expect(s[i].result("/v1/commands/execute", insert, **retry), kept[0])
    count = next(numbers) + 1
    expect(rows("SELECT count(*), count(DISTINCT n) FROM t"), [[count, count]])
    assert s[1].result("/v1/commands/clear_audit", {}) > 0
    assert s[2].result("/v1/commands/execute", insert)["index"] > count
    expect(run(given.upgrade_client, s.at(1), "old-execute", "DELETE FROM t WHERE n < 0"), "2\n")
    expect(rows("SELECT name FROM audit"), [["bob"], ["ann"]])


def sqlite_old_watch(s: Service) -> None:
    """The upgrade alone changes an answer that a client of release 1 can see."""
    for i in IDS:
        s.switch(i, s.new)
    watch = s.spawn(given.upgrade_client, s.at(1), "old-watch-audit")
    expect(next_line(watch), "false")
    until("the watch waits", lambda: any(s[i].metric("quorate_service_watches") for i in IDS))
    s.upgrade()
    expect(next_line(watch), "true")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for program in "old", "new", "quoratectl", "upgrade_client":
        parser.add_argument(program, type=os.path.abspath)
    parser.add_argument("stock_client", type=os.path.abspath, nargs="?",
                        help="omit it if the programs are sqlite and sqlite_next")
    parser.add_argument("--seed", type=int, default=1, help="for the order and kind of restarts")
    parser.parse_args(namespace=given)
    tests = ((stock_clients, stock_under_load) if given.stock_client else
             (sqlite_old_watch, sqlite_under_load))
    for test in tests:
        print(f"{test.__name__}, seed {given.seed}", flush=True)
        random.seed(given.seed)
        with Service(given.old, given.new) as s:
            test(s.bootstrap())


if __name__ == "__main__":
    main()
