#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Proves the theorems of spec.py with z3. test/spec/run installs z3 and starts this script.

This file holds only hints: the lemmas, and which facts each claim needs. kernel.py checks them."""
import argparse
import sys
import time
from collections.abc import Callable

import spec
from invariant import decides, invariant, lawful
from kernel import Expression, Fact, Hints, Kernel, NotProved, fresh
from logic import Log, Nodes, Read, Term, both, either, implies, no

# The other parts of the invariant that a part needs to survive a step.
NEEDS = {
    "votes": ["logs", "leaders"],
    "leader logs": ["leaders"],
    "logs": ["leader logs", "commits"],
    "blanks": ["no witness leads"],
    "disks keep": ["acks", "leaders", "goals", "goals cover"],
    "votes keep": ["acks", "disks keep", "votes", "leaders"],
    "voters keep": ["acks", "votes keep", "votes", "voters", "leaders"],
    "goals": ["leaders"],
    "goals cover": ["acks", "leaders"],
    "commits": ["fallbacks"],
    "holders": ["acks"],
    "commits rise": ["last commits", "commits"],
    "changes": ["commits rise"],
    "read indexes": ["reads", "commits rise", "completeness"],
    "releases": ["read indexes"],
    "later voters refuse": ["confirmations", "reads", "votes", "voters", "commits", "leader logs"],
}


class Proof:
    def __init__(self, seed: int, steps: int) -> None:
        self.kernel = Kernel(invariant, seed, steps)
        self.m, self.known, self.axioms = self.kernel.m, self.kernel.known, self.kernel.axioms
        self.order = [*self.axioms["terms"], *self.axioms["logs"],
                      self.known["first configuration"]]
        self.basics = self.order + self.axioms["configurations"]
        self.adjacent = self.prove_adjacent()
        self.newer_holds = self.prove_newer_holds()

    def of(self, *names: str) -> list[Fact]:
        return [self.known[name] for name in names]

    def at(self, name: str, *values: Expression) -> Fact:
        return self.known[name].at(*values)

    def is_created(self, x: Log, y: Log) -> Fact:
        """A prefix x of a created log y was created, too."""
        return self.at("leader logs", self.m.term(y), x)

    def holds_gate(self, x: Log, c: Log) -> bool:
        return either(c == self.m.root, self.m.prefix(self.m.gate(c), x))

    def neighbors(self, c: Log, d: Log) -> bool:
        return either(lawful(self.m, c, d), lawful(self.m, d, c))

    def prove_adjacent(self) -> Fact:
        """If two logs hold the gates of each other's configurations, those configurations are equal
        or one follows the other directly. So their quorums intersect."""
        m, at = self.m, self.at

        def hints(x: Log, y: Log) -> list[Fact]:
            c, d = m.config(x), m.config(y)
            return [*self.basics, self.is_created(c, x), self.is_created(d, y),
                    at("changes", c), at("changes", d), at("gates", c, d), at("gates", d, c),
                    at("gates", c, m.config(m.gate(d))), at("gates", d, m.config(m.gate(c)))]

        return self.kernel.for_all("adjacent configurations", lambda x, y: implies(
            both(m.created(x), m.created(y), self.holds_gate(y, m.config(x)),
                 self.holds_gate(x, m.config(y))), self.neighbors(m.config(x), m.config(y))), hints)

    def prove_newer_holds(self) -> Fact:
        """If x holds e and y is no older, y holds e, provided that the leader of y's term did."""
        m = self.m
        return self.kernel.for_all("newer logs hold an entry", lambda e, x, y: implies(
            both(m.created(x), m.created(y), m.prefix(e, x), m.no_newer(x, y),
                 implies(both(m.elected(m.term(y)), m.before(m.term(e), m.term(y))),
                         m.prefix(e, m.log_at_election(m.term(y))))), m.prefix(e, y)),
            lambda e, x, y: [*self.order, self.axioms["lengths"][0], self.at("leaders", m.term(y))])

    def share_a_node(self, name: str, facts: list[Fact], x: Log, p: Nodes, y: Log,
                     q: Nodes) -> Fact:
        """The set p, which decides by x's configuration, meets the election quorum q of y's."""
        m, prove = self.m, self.kernel.prove
        c, d = m.config(x), m.config(y)
        facts = [*self.basics, *facts, self.is_created(c, x), self.is_created(d, y),
                 self.at("changes", c), self.at("changes", d), self.known["completeness"],
                 self.at("commits", m.gate(c)), self.at("commits", m.gate(d))]
        steps = [prove(f"{name}, step {i}", claim, facts) for i, claim in enumerate([
            both(m.created(x), m.created(y), decides(m, c, p), m.elects(d, q)),
            self.holds_gate(y, c), self.holds_gate(x, d)], 1)]
        return prove(f"{name}, intersection",
                     m.some(lambda n: both(m.member(n, p), m.member(n, q))),
                     [*steps, self.adjacent.at(x, y), self.axioms["abbreviations"][0].at(c, d),
                      self.axioms["abbreviations"][1].at(c, d),
                      self.axioms["abbreviations"][1].at(d, c)])

    def cannot_miss(self, name: str, facts: list[Fact], e: Log, d: Log, p: Nodes, t: Term, y: Log,
                    q: Nodes) -> list[Fact]:
        """Refutes that q elects the log y in term t without e, which p commits by configuration d.
        Some node is in both quorums. It acknowledged e before it voted, so y holds e."""
        m, at, u = self.m, self.at, self.m.term(e)
        x = m.choose(m.prefix(d, e), e, d)
        facts = [*facts, at("leaders", u), at("leaders", t), at("commits", e)]
        facts.append(self.kernel.prove(f"{name}, the logs", both(
            m.created(e), m.created(d), m.created(y), m.config(x) == d, m.before(m.term(y), t),
            m.prefix(d, m.leader_log(u)), m.not_after(m.term(d), u)),
            [*self.basics, *facts, self.known["votes"], at("leader logs", u, d),
             at("leader logs", t, y)]))
        shared = self.share_a_node(name, [*facts, at("leaders", m.term(m.config(y)))], x, p, y, q)
        return [shared, self.kernel.for_all(
            f"{name}, the shared node", lambda n: no(both(m.member(n, p), m.member(n, q))),
            lambda n: [*self.order, *facts, self.known["completeness"], at("holders", n, e),
                       at("votes", n, t), at("voters", n, t), at("votes keep", n, e, t),
                       at("voters keep", n, e, t), self.newer_holds.at(e, m.log_at_vote(n, t), y)])]

    def become_leader(self, guards: list[Fact], _: object, t: Term, x: Log, q: Nodes) -> Hints:
        """The winner holds every earlier commit, by induction over the configuration that decided
        it. So a rival in its term would have an adjacent configuration, and cannot exist."""
        m, at, name = self.m, self.at, "the winner is complete"
        complete = self.kernel.by_induction(
            name, lambda e: implies(both(m.committed(e), m.before(m.term(e), t)), m.prefix(e, x)),
            m.decided_by, lambda e, *supposed: self.cannot_miss(
                name, [*guards, *supposed], e, m.decided_by(e), m.holders(e), t, x, q))
        y = m.log_at_election(t)
        c, d = m.config(x), m.config(y)
        is_near = implies(m.elected(t), self.neighbors(c, d))
        near = self.kernel.prove("rivals are neighbors", is_near, [
            *self.basics, *guards, complete, *self.of("completeness", "votes"), at("leaders", t),
            at("leader logs", t, y), self.is_created(c, x), self.is_created(d, y),
            at("changes", c), at("changes", d), self.adjacent.at(x, y)])
        first = self.kernel.prove("the term has no other leader", no(m.elected(t)), [
            *guards, near, at("leaders", t), *self.of("voters", "winners"),
            *self.axioms["abbreviations"][1:]])
        more = {"completeness": [complete], "leader logs": self.of("votes")}
        return lambda name: [first, *more.get(name, [])]

    def commit(self, guards: list[Fact], t: Term, e: Log, q: Nodes) -> Hints:
        """Every later leader already holds the entry, by induction over terms."""
        m, at, name = self.m, self.at, "later leaders hold the commit"
        guards = [*guards, at("fallbacks", m.leader(t), t)]
        held = self.kernel.by_induction(
            name, lambda u: implies(both(m.elected(u), m.before(t, u)),
                                    m.prefix(e, m.log_at_election(u))),
            lambda u: u, lambda u, *supposed: self.cannot_miss(
                name, [*guards, *supposed], e, m.config(m.leader_log(t)), q, u,
                m.log_at_election(u), m.voters(u)))
        agrees = self.kernel.for_all(
            "the commit agrees",
            lambda f: implies(m.committed(f), either(m.prefix(e, f), m.prefix(f, e))),
            lambda f: [*self.order, *guards, held.at(m.term(f)), at("commits", f),
                       at("completeness", f, t), at("leaders", t), at("leaders", m.term(f))])
        return lambda name: {"completeness": [held], "commits agree": [agrees]}.get(name, [])

    def release_read(self, guards: list[Fact], r: Read, q: Nodes) -> Hints:
        """No commit before the read has an entry of a later term. The leader of the first such
        entry would have been elected by an adjacent configuration, with a node that confirmed."""
        m, at, name = self.m, self.at, "no later leader has committed"
        t, seen = m.read_term(r), m.must_see(r)

        def refute(e: Log, *supposed: Fact) -> list[Fact]:
            u = m.term(e)
            x, y = m.leader_log(t), m.log_at_election(u)
            facts = [*self.order, *guards, at("reads", r), at("read indexes", r),
                     at("leaders", t), at("leaders", u)]
            facts.append(self.kernel.prove(f"{name}, the logs", both(
                m.before(t, u), m.elected(u), m.prefix(e, seen), m.not_after(m.term(y), t),
                m.created(x), m.created(y), m.not_after(m.term(x), t)),
                [*facts, *supposed, at("commits", seen), self.is_created(e, seen),
                 at("leader logs", u, y), at("leader logs", t, x)]))
            return [*facts, self.known["later voters refuse"],
                    self.share_a_node(name, facts, x, q, y, m.voters(u))]

        early = self.kernel.by_induction(
            name, lambda e: implies(m.prefix(e, seen), m.not_after(m.term(e), t)),
            lambda e: e, refute)
        return lambda name: [early.at(seen)]

    def reconfigure(self, guards: list[Fact], t: Term, c: Log) -> Hints:
        facts = [self.at("last commits", t), self.at("commits", self.m.last_commit(t)),
                 self.at("leaders", t)]
        return lambda name: facts if name in ("changes", "gates") else []

    def install_snapshot(self, guards: list[Fact], n: object, t: Term, x: Log, e: Log) -> Hints:
        facts = [self.known["completeness"], self.at("commits", e)]
        return lambda name: facts if name in ("disks keep", "goals cover") else []

    def step(self, action: Callable[..., None]) -> Callable[[list[Expression], list[Fact]], Hints]:
        def hints(arguments: list[Expression], guards: list[Fact]) -> Hints:
            argue = getattr(self, action.__name__, None)
            lemmas: Hints = argue(guards, *arguments) if argue else lambda name: []
            return lambda name: [*self.axioms_for(name), *guards, *lemmas(name),
                                 *self.of(name, *NEEDS.get(name, []))]
        return hints

    def axioms_for(self, name: str) -> list[Fact]:
        if name in ("commits", "changes", "gates"):
            return self.basics
        return self.order + (self.axioms["lengths"] if name == "read indexes" else [])

    def start(self, facts: list[Fact]) -> Hints:
        return lambda name: [*facts, *self.axioms["terms"], *self.axioms["logs"]]

    def theorem(self, name: str) -> list[Fact]:
        return self.order + {
            "one leader per term": self.of("winners"),
            "log matching": [*self.of("logs", "leader logs"), self.axioms["lengths"][0]],
            "leader completeness": self.of("completeness"),
            "agreement": self.of("applied", "commits agree"),
            "leaders hold the commands": self.of("winners", "no witness leads", "blanks"),
            "reads are fresh": [*self.of("applied", "commits agree", "reads", "releases"),
                                self.known["read indexes"], *self.axioms["lengths"]],
        }[name]


def remove_each_guard(proof: Proof) -> list[str]:
    """Where spec.NOT_NEEDED is wrong."""
    wrong = []
    for action in spec.ACTIONS:
        for guard in proof.m.step(action, fresh(action))[0]:
            try:
                proof.kernel.check_action(action, guard, proof.step(action))
                is_needed, outcome = False, "the proof still holds"
            except NotProved as failure:
                is_needed, outcome = True, str(failure)
            line = f"{action.__name__} without '{guard}': {outcome}"
            print(line, flush=True)
            if is_needed == ((action.__name__, guard) in spec.NOT_NEEDED):
                wrong.append(line)
    return wrong


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=0, help="of z3's search")
    parser.add_argument("--steps", type=int, default=10_000_000, help="z3's limit for one query")
    parser.add_argument("--without-each-guard", action="store_true",
                        help="check that the proof fails without each guard in turn")
    options = parser.parse_args()
    try:
        proof = Proof(options.seed, options.steps)
        if options.without_each_guard:
            wrong = remove_each_guard(proof)
            print(*(f"spec.NOT_NEEDED disagrees: {line}\n" for line in wrong), sep="", end="")
            return 1 if wrong else 0
        proof.kernel.check(proof.start, proof.step, proof.theorem)
    except NotProved as failure:
        print(f"not proved: {failure}")
        return 1
    print(f"proved with seed {options.seed}: {', '.join(spec.theorems(proof.m))} "
          f"({proof.kernel.queries} queries, {time.process_time():.1f} s of CPU)")
    return 0


if __name__ == "__main__":
    sys.exit(main())
