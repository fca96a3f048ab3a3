#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Checks that each run on standard input is a sequence of the actions of spec.py.

    build/clang/bin/spec_cores 1 100 | test/spec/check_trace.py [ACTION...]

In 100 runs or more, each action must occur at least once per ten runs, except for those named.
Unless order_fallback is named, so must a commit that no commit quorum has stored.

trace.hpp describes the lines. Each line stands for a few actions, so nothing is searched for. A
wrong choice of actions here could refuse a correct run, but every step passes the guards."""
import collections
import dataclasses
import sys
from collections.abc import Callable, Iterable, Iterator

import spec
from concrete import Configuration, Entry, Refused, Run
from logic import Log, Node, Nodes, Read, Term

Line = tuple[str, list[int]]
DEFINITIONS = {"run", "node", "entry", "numbers", "commit_quorums", "election_quorums"}
FALLBACK_COMMIT = "commit by an election quorum"


class Checker:
    """The methods on_KIND handle the lines of one run, in order."""

    def __init__(self, lines: list[Line], sequential: bool, sees_commits: bool) -> None:
        entries: list[Entry] = []
        nodes: dict[int, int] = {}
        self.answers: dict[int, int] = {}
        for kind, words in lines:
            if kind == "node":
                nodes[words[0]] = words[1]
            elif kind == "entry":
                entries.append(Entry(words[0], words[1]))
            elif kind == "numbers":
                entries[-1].configuration = configuration = Configuration()
                configuration.numbers = dict(zip(words[::2], words[1::2], strict=True))
            elif kind == "commit_quorums":
                configuration.commits = words
            elif kind == "election_quorums":
                configuration.elects = words
            elif kind == "answer":
                self.answers[words[0]] = min(words[1], self.answers.get(words[0], words[1]))
        if not entries:
            raise Refused("the run has no first configuration")
        # All terms up to that of the first configuration are the specification's term zero.
        self.first_term, entries[0].term = entries[0].term, 0
        self.m = m = Run(entries, list(nodes), (n for n in nodes if nodes[n]), sequential)
        m.require("commits-meet-elections", m.quorums_meet(m.root, m.root))
        m.require("one-winner-per-term", m.one_winner(m.root, m.root))
        self.sees_commits = sees_commits
        self.of_length = {length: Log(x) for x, length in enumerate(m.length)}
        self.terms: list[Term] = []  # those with a leader
        self.open_reads: list[Read] = []

    def commit_of(self, x: Log) -> Log | None:
        """The commit of the lowest term that covers x."""
        m = self.m
        return min((e for e in map(m.last_commit, self.terms) if m.committed(e) and m.prefix(x, e)),
                   key=m.term, default=None)

    def quorum(self, decides: Callable[[Nodes], bool], *choices: Callable[[Node], bool]) -> Nodes:
        """The first choice that is a quorum, or else all nodes. The guard that is then false says
        what the quorum has not done."""
        return next(filter(decides, map(self.m.those, choices)), self.m.those(lambda n: True))

    def commit_quorum(self, t: Term, choice: Callable[[Node], bool]) -> Nodes:
        m = self.m
        return self.quorum(lambda q: m.commits(m.config(m.leader_log(t)), q), choice)

    def on_disk(self, n: Node, t: Term, vote: Node, x: Log, is_damaged: int,
                is_snapshot: int) -> None:
        m = self.m
        t = t if t > self.first_term else m.zero
        if t != m.current_term(n):
            m.do(spec.enter_term, n, t)
        if t != m.zero and vote and vote != m.voted_for(n, t):
            m.do(spec.vote, n, vote)
        if is_snapshot and (x, m.log(n)) != (m.root, m.root):  # an empty log counts as the root
            e = self.commit_of(x) or x
            m.do(spec.install_snapshot, n, m.term(e), x, e)
        elif not m.prefix(x, m.log(n)):
            m.do(spec.store, n, x)
        elif x != m.log(n):
            m.do(spec.truncate, n, x, next(e for e in m.backwards(m.log(n)) if m.extends(x, e)))
        if m.damaged(n) and not is_damaged:
            m.do(spec.end_repair, n)
        m.require("vote-once-per-term: the disk keeps its vote", bool(vote) or not m.voted(n, t))
        m.require("only a loss begins a repair", m.damaged(n) or not is_damaged)

    def on_win(self, n: Node, t: Term, x: Log) -> None:
        m = self.m
        q = self.quorum(
            lambda q: m.elects(m.config(x), q),
            lambda o: m.voted_for(o, t) == n and m.no_newer(m.log_at_vote(o, t), x),
            lambda o: m.voted_for(o, t) == n)
        m.do(spec.become_leader, n, t, x, q)
        self.terms.append(t)

    def on_append(self, t: Term, x: Log) -> None:
        m = self.m
        new = [x]
        while m.length[new[-1]] > m.length[m.leader_log(t)] + 1:
            new.append(Log(m.entries[new[-1]].parent))
        for e in reversed(new):
            if m.is_config(e) and not self.sees_commits:
                self.commit_what_is_stored(t)
            m.do(spec.reconfigure if m.is_config(e) else spec.append, t, e)

    def on_commit(self, t: Term, e: Log) -> None:
        m = self.m
        c, holders = m.config(m.leader_log(t)), m.those(lambda n: m.prefix(e, m.acked(n, t)))
        falls_back = m.falls_back(m.leader(t), t) and m.elects(c, holders)
        is_ordinary = m.commits(c, holders)
        m.do(spec.commit, t, e, holders if is_ordinary or falls_back else m.those(lambda n: True))
        if not is_ordinary:
            m.taken[FALLBACK_COMMIT] += 1

    def on_order(self, n: Node) -> None:
        self.m.do(spec.order_fallback, n)

    def on_order_ended(self, n: Node) -> None:
        self.m.do(spec.end_order, n)

    def commit_what_is_stored(self, t: Term) -> None:
        """For a run that shows only the effects of commits: lets the leader commit all it may."""
        m = self.m
        stored = {m.acked(Node(n), t) for n in m.domains["Node"]}
        for e in sorted(stored, key=m.length.__getitem__, reverse=True):
            try:
                return self.on_commit(t, e)
            except Refused:
                continue

    def on_apply(self, x: Log) -> None:
        m = self.m
        if x == m.root or m.applied(x):
            return
        if not self.sees_commits and not self.commit_of(x):
            for t in self.terms:
                if m.term(x) <= t:
                    self.commit_what_is_stored(t)
        m.do(spec.apply, x, self.commit_of(x) or x)

    def on_loss(self, n: Node, x: Log) -> None:
        self.m.do(spec.lose_entries, n, x)

    def on_report(self, n: Node, t: Term) -> None:
        """The leader's real goal is set when a report arrives, so it is at least this one."""
        if not self.m.has_goal(n, t):
            self.m.do(spec.report_loss, n, t)

    def on_read(self, r: Read, t: Term) -> None:
        m = self.m
        if r not in self.answers:
            return
        newest = max(map(m.last_commit, self.terms), key=m.length.__getitem__, default=m.root)
        m.do(spec.begin_read, r, t, newest)
        self.open_reads.append(r)

    def on_request(self, r: Read, n: Node) -> None:
        if r in self.answers:
            self.m.do(spec.confirm_read, r, n)

    def on_arrive(self, r: Read) -> None:
        """If a repeated request got several answers, the lowest must do for its first arrival."""
        m = self.m
        if r in self.answers and not m.has_index(r):
            index = self.of_length[min(max(self.answers[r], 1), len(self.of_length))]
            m.do(spec.index_read, r, index)
            m.do(spec.confirm_read, r, m.leader(m.read_term(r)))

    def on_confirm(self, n: Node, t: Term) -> None:
        m = self.m
        for r in self.open_reads:
            if m.read_term(r) == t and not m.confirmed(r, n):
                m.do(spec.confirm_read, r, n)

    def on_answer(self, r: Read, _index: int) -> None:
        m = self.m
        if not m.released(r):
            q = self.commit_quorum(m.read_term(r), lambda n: m.confirmed(r, n))
            m.do(spec.release_read, r, q)
            self.open_reads.remove(r)


@dataclasses.dataclass
class Verdict:
    seed: int
    refusal: str = ""  # by the specification
    failure: str = ""  # of the run itself
    taken: collections.Counter[str] = dataclasses.field(default_factory=collections.Counter)
    place: str = ""


def check_run(lines: list[Line], failure: str) -> Verdict:
    seed, sequential, sees_commits = lines[0][1]
    verdict = Verdict(seed, failure=failure)
    done = 0
    try:
        checker = Checker(lines, bool(sequential), bool(sees_commits))
        verdict.taken = checker.m.taken
        for kind, words in lines:
            if kind not in DEFINITIONS:
                getattr(checker, "on_" + kind)(*words)
            done += 1
    except Refused as refusal:
        kind, words = lines[done]
        verdict.refusal = str(refusal)
        verdict.place = f"line {done + 1} of the run, '{kind} {' '.join(map(str, words))}'"
    return verdict


def check(text: Iterable[str]) -> Iterator[Verdict]:
    lines: list[Line] = []
    for line in text:
        kind, *words = line.split()
        if kind == "end":
            yield check_run(lines, " ".join(words))
            lines = []
        else:
            lines.append((kind, list(map(int, words))))
    if lines:
        yield Verdict(lines[0][1][0], failure="the trace ends within the run")


def main() -> int:
    taken: collections.Counter[str] = collections.Counter()
    runs = bad = 0
    for verdict in check(sys.stdin):
        runs += 1
        bad += bool(verdict.refusal or verdict.failure)
        taken += verdict.taken
        if verdict.refusal:
            print(f"seed {verdict.seed}: refused at {verdict.place}: {verdict.refusal}")
        if verdict.failure:
            print(f"seed {verdict.seed}: the run failed: {verdict.failure}")
    counted = [action.__name__ for action in spec.ACTIONS]
    if "order_fallback" not in sys.argv[1:]:
        counted.append(FALLBACK_COMMIT)
    print(", ".join(f"{taken[name]} {name}" for name in counted))
    print(f"{runs - bad} of {runs} runs follow the specification")
    # Runs in which little happens would pass, too.
    missing = [name for name in counted if taken[name] * 10 < runs and name not in sys.argv[1:]]
    if runs >= 100 and missing:
        print(f"too rare: {', '.join(missing)}")
        return 1
    return 1 if bad or not runs else 0


if __name__ == "__main__":
    sys.exit(main())
