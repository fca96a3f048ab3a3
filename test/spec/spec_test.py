#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Tests what the proof takes on trust: that the axioms are true, that the specification is not
empty or contradictory, that the checker refuses bad traces, and that the kernel rejects false
proofs."""
import ast
import itertools
import pathlib
import random
import re
import unittest
from collections.abc import Callable
from typing import Any, TypeAlias

import check_trace
import spec
from concrete import MEMBER_NUMBERS, Configuration, Entry, Refused, Run
from invariant import invariant
from kernel import Expression, Fact, Formulas, Kernel, NotProved, fresh
from logic import Log, Node
from spec import (append, apply, become_leader, begin_read, commit, confirm_read, end_order,
                  end_repair, enter_term, index_read, install_snapshot, lose_entries,
                  order_fallback, reconfigure, release_read, report_loss, store, truncate, vote)

Step: TypeAlias = tuple[Any, ...]  # an action and its arguments
NODES = [1, 2, 3]
SETS = range(0, 16, 2)


def nodes(*members: int) -> int:
    return sum(1 << n for n in members)


def false_axioms(m: Run) -> list[str]:
    return [f"{name} {i + 1}" for name, group in spec.axioms(m).items()
            for i, holds in enumerate(group) if not holds]


def false_claims(claims: dict[str, bool]) -> list[str]:
    return [name for name, holds in claims.items() if not holds]


def random_logs(dice: random.Random) -> Run:
    """A tree of logs, with any quorums and member numbers, lawful or not."""
    def configuration() -> Configuration:
        return Configuration(dice.sample(SETS, dice.randrange(3)),
                             dice.sample(SETS, dice.randrange(3)),
                             {n: dice.randint(1, 5) for n in dice.sample(NODES, 2)})

    entries = [Entry(0, 0, configuration())]
    for _ in range(8):
        parent = dice.randrange(len(entries))
        entries.append(Entry(parent, min(5, entries[parent].term + dice.randrange(3)),
                             configuration() if dice.random() < 0.4 else None))
    m = Run(entries, NODES, [], sequential=True)
    m.domains |= {"Log": range(len(entries)), "Term": range(6), "Nodes": SETS}
    return m


class Axioms(unittest.TestCase):
    def test_each_axiom_holds_for_random_logs(self) -> None:
        for seed in range(40):
            self.assertEqual(false_axioms(random_logs(random.Random(seed))), [], f"seed {seed}")

    def test_the_constants_mean_what_they_mean_for_plain_lists(self) -> None:
        outcomes = set()
        for seed in range(40):
            m = random_logs(random.Random(seed))
            lists = {Log(x): list(m.backwards(Log(x)))[::-1] for x in m.domains["Log"]}
            for (x, a), (y, b) in itertools.product(lists.items(), repeat=2):
                self.assertEqual(m.prefix(x, y), a == b[:len(a)])
                self.assertEqual(m.extends(x, y), a == b[:-1])
                self.assertEqual(m.no_longer(x, y), len(a) <= len(b))
                self.assertEqual(m.config(x), [e for e in a if m.entries[e].configuration][-1])
                if m.is_config(x) and m.is_config(y):
                    outcomes |= set(enumerate([m.commits_meet_elections(x, y),
                                               m.elections_meet(x, y), m.numbers_agree(x, y)]))
        self.assertEqual(len(outcomes), 6, "an abbreviation was always true, or always false")


# An example. Node 3 is a witness. Under either policy, node 1 may lead A, 2 may lead B, and 3 C.
A, B, C = (n * MEMBER_NUMBERS + n for n in NODES)
ROOT, FIRST, LOST, SECOND, CHANGE, TWIN = range(6)  # TWIN has the index and term of LOST
FIRST_COMMIT: list[Step] = [
    (enter_term, 1, A), (vote, 1, 1), (enter_term, 2, A), (vote, 2, 1),
    (become_leader, 1, A, ROOT, nodes(1, 2)),
    (append, A, FIRST), (store, 1, FIRST), (store, 2, FIRST), (commit, A, FIRST, nodes(1, 2)),
    (apply, FIRST, FIRST)]
VOTES_FOR_2: list[Step] = [(enter_term, 2, B), (vote, 2, 2), (enter_term, 3, B), (vote, 3, 2)]
EXAMPLE: list[Step] = [
    *FIRST_COMMIT, (append, A, LOST), (store, 1, LOST),
    # Node 2 takes over, and replaces the entry that only node 1 has.
    *VOTES_FOR_2, (become_leader, 2, B, FIRST, nodes(2, 3)), (append, B, SECOND),
    (store, 2, SECOND), (enter_term, 1, B), (truncate, 1, FIRST, LOST), (store, 1, SECOND),
    (commit, B, SECOND, nodes(1, 2)), (install_snapshot, 3, B, SECOND, SECOND),
    # Node 1 repairs its log.
    (lose_entries, 1, ROOT), (report_loss, 1, B), (store, 1, SECOND), (end_repair, 1),
    # Node 3 is removed, and node 1 asks the leader for a read index.
    (reconfigure, B, CHANGE), (store, 1, CHANGE), (store, 2, CHANGE),
    (commit, B, CHANGE, nodes(1, 2)), (apply, CHANGE, CHANGE),
    (begin_read, 0, B, CHANGE), (confirm_read, 0, 1), (index_read, 0, CHANGE), (confirm_read, 0, 2),
    (release_read, 0, nodes(1, 2))]

# For each theorem, a run that breaks it once one guard is ignored.
COUNTEREXAMPLES: dict[str, tuple[str, list[Step]]] = {
    "one leader per term": ("newest-configuration-decides", [
        (enter_term, 1, A), (vote, 1, 1), (become_leader, 1, A, ROOT, nodes(1)),
        (enter_term, 2, A), (vote, 2, 2), (become_leader, 2, A, ROOT, nodes(2))]),
    "log matching": ("the log matches the leader's", [
        *FIRST_COMMIT, (append, A, LOST), (store, 2, TWIN)]),
    "leader completeness": ("lost-log-has-no-vote", [
        *FIRST_COMMIT, (lose_entries, 2, ROOT), *VOTES_FOR_2,
        (become_leader, 2, B, ROOT, nodes(2, 3))]),
    "agreement": ("commit-covers-what-was-checked", [*EXAMPLE, (apply, LOST, LOST)]),
    "leaders hold the commands": ("witness-never-leads", [
        *FIRST_COMMIT, (enter_term, 3, A), (store, 3, FIRST), (enter_term, 3, C), (vote, 3, 3),
        (enter_term, 2, C), (vote, 2, 3), (become_leader, 3, C, FIRST, nodes(2, 3))]),
    "reads are fresh": ("read-round-comes-after", [
        *EXAMPLE, (begin_read, 1, A, CHANGE), (index_read, 1, FIRST),
        (release_read, 1, nodes(1, 2))]),
}


class Example(Run):
    def __init__(self, sequential: bool, ignored: str = "") -> None:
        pairs, pair = [nodes(1, 2), nodes(1, 3), nodes(2, 3)], [nodes(1, 2)]
        super().__init__([Entry(ROOT, 0, Configuration(pairs, pairs, {1: 1, 2: 2, 3: 3})),
                          Entry(ROOT, A), Entry(FIRST, A), Entry(FIRST, B),
                          Entry(SECOND, B, Configuration(pair, pair, {1: 1, 2: 2})),
                          Entry(FIRST, A)],
                         NODES, [3], sequential)
        self.domains |= {"Log": range(6), "Term": [0, A, B, C], "Nodes": SETS, "Read": [0, 1]}
        self.ignored = ignored

    def require(self, name: str, guard: bool) -> None:
        super().require(name, guard or name == self.ignored)


class Specification(unittest.TestCase):
    def test_one_run_satisfies_everything_and_takes_every_action(self) -> None:
        """So the axioms, the invariant and the guards of each action are consistent."""
        for sequential in (True, False):
            m = Example(sequential)
            self.assertEqual(false_axioms(m), [])
            self.assertTrue(all(spec.initially(m)))
            order: list[Step] = [(order_fallback, 1)] if sequential else []
            for step in [*order, *EXAMPLE, (end_order, 1)]:
                m.do(*step)
                self.assertEqual(false_claims(invariant(m) | spec.theorems(m)), [], step)
            self.assertEqual({action.__name__ for action in spec.ACTIONS} - set(m.taken),
                             set() if sequential else {"order_fallback"})

    def test_a_fallback_with_distinct_terms_can_lose_a_commit(self) -> None:
        """Each node elects alone, and only all of them commit."""
        m = Example(sequential=False, ignored="election-quorums-commit: only with sequential terms")
        m.quorums(m.root).commits = [nodes(*NODES)]
        m.quorums(m.root).elects = [nodes(n) for n in NODES]
        self.assertTrue(all(spec.initially(m)))
        steps: list[Step] = [
            (order_fallback, 1), (enter_term, 1, A), (vote, 1, 1),
            (become_leader, 1, A, ROOT, nodes(1)), (append, A, FIRST), (store, 1, FIRST),
            (commit, A, FIRST, nodes(1)), (enter_term, 2, B), (vote, 2, 2),
            (become_leader, 2, B, ROOT, nodes(2))]
        for step in steps:
            m.do(*step)
        self.assertEqual(false_claims(spec.theorems(m)), ["leader completeness"])

    def test_each_theorem_can_be_false(self) -> None:
        self.assertEqual(set(COUNTEREXAMPLES), set(spec.theorems(Example(True))))
        for theorem, (guard, steps) in COUNTEREXAMPLES.items():
            m = Example(sequential=True, ignored=guard)
            for step in steps:
                m.do(*step)
            self.assertIn(theorem, false_claims(spec.theorems(m)))

    def test_a_read_that_joins_a_sent_request_can_be_stale(self) -> None:
        """Node 2 asks node 1, and then replaces it. The read begins after the next commit."""
        m = Example(sequential=True, ignored="read-round-comes-after")
        steps: list[Step] = [
            (confirm_read, 0, 2), *FIRST_COMMIT, *VOTES_FOR_2,
            (become_leader, 2, B, FIRST, nodes(2, 3)), (append, B, SECOND), (store, 2, SECOND),
            (store, 3, SECOND), (commit, B, SECOND, nodes(2, 3)), (begin_read, 0, A, SECOND),
            (index_read, 0, FIRST), (confirm_read, 0, 1)]
        for step in steps:
            m.do(*step)
        m.ignored = ""
        m.do(release_read, 0, nodes(1, 2))
        self.assertEqual(false_claims(spec.theorems(m)), ["reads are fresh"])

    def test_python_decides_no_condition(self) -> None:
        """Python takes the formula `x == y` for false, so z3 would read another specification."""
        tree = ast.parse(pathlib.Path(spec.__file__).read_text())
        deciding = (ast.BoolOp, ast.Not, ast.If, ast.IfExp, ast.While, ast.Match, ast.In, ast.NotIn,
                    ast.Is, ast.IsNot, ast.comprehension)
        self.assertEqual([ast.dump(part) for part in ast.walk(tree) if isinstance(part, deciding)
                          or isinstance(part, ast.Compare) and len(part.ops) > 1], [])

    def test_a_run_takes_only_actions_that_the_proof_covers(self) -> None:
        with self.assertRaisesRegex(Refused, "no action"):
            Example(True).do(lambda m: m.assign(m.committed, FIRST, to=True))

    def test_guards_are_named_after_rules_that_exist(self) -> None:
        pages = pathlib.Path(__file__).parents[2].glob("doc/contributing/rules/*.md")
        rules = {rule for page in pages
                 for rule in re.findall(r"^### (\S+)$", page.read_text(), re.MULTILINE)}
        guards = {(action.__name__, guard) for action in spec.ACTIONS
                  for guard in Formulas().step(action, fresh(action))[0]}
        named = {guard.split()[0].rstrip(":") for _, guard in guards}
        self.assertEqual({name for name in named if "-" in name} - rules, set())
        self.assertEqual(spec.NOT_NEEDED.keys() - guards, set())


# Node 1 commits an entry and answers its own read and one of node 3. Then node 2 repairs its log.
TRACE = """run 1 1 1; node 1 0; node 2 0; node 3 0
entry 0 1; numbers 1 1 2 2 3 3; commit_quorums 6 10 12; election_quorums 6 10 12
entry 0 2; entry 0 3; disk 1 2 1 0 0 0; disk 2 2 1 0 0 0; win 1 2 0; append 2 1
disk 1 2 1 1 0 0; disk 2 2 1 1 0 0; commit 2 1; apply 1
read 1 2; confirm 2 2; arrive 1; answer 1 2; read 2 2; request 2 3; arrive 2; answer 2 2
loss 2 0; disk 2 2 1 0 1 0; report 2 2; disk 2 2 1 1 1 0; disk 2 2 1 1 0 0; end"""
# A part of that trace, what replaces it, and the refusal.
CORRUPTIONS = [
    ("commit_quorums 6", "commit_quorums 2", "commits-meet-elections"),
    ("disk 2 2 1 0 0 0;", "", "become_leader: promise-after-durable: a quorum has voted"),
    ("disk 2 2 1 1 0 0; commit", "commit", "commit: promise-after-durable: a quorum has stored it"),
    ("commit 2 1;", "", "apply: commit-covers-what-was-checked"),
    ("read 1 2; confirm 2 2", "confirm 2 2; read 1 2", "release_read: read-round-comes-after"),
    ("answer 1 2", "answer 1 1", "index_read: read-waits-for-own-term: the commit index"),
    ("read 2 2", "read 2 3", "begin_read: the term has a leader"),
    ("request 2 3;", "", "release_read: read-round-comes-after"),
    ("read 2 2; request 2 3", "request 2 3; read 2 2", "confirm_read: read-round-comes-after"),
    ("read 2 2", "disk 3 3 0 0 0 0; read 2 2", "confirm_read: the node knows no later term"),
    ("read 2 2", "arrive 2; read 2 2", "index_read: read-round-comes-after: so does the index"),
    ("arrive 2;", "", "release_read: the read has an index"),
    ("apply 1", "disk 2 2 3 1 0 0", "vote: vote-once-per-term"),
    ("apply 1", "disk 2 2 0 1 0 0", "vote-once-per-term: the disk keeps its vote"),
    ("apply 1", "disk 2 2 1 1 1 0", "only a loss begins a repair"),
    ("loss 2 0;", "", "truncate: cut-at-first-conflict"),
    ("loss 2 0", "loss 2 2", "lose_entries: damage invents no entries"),
    ("report 2 2", "report 2 3", "report_loss: the term has a leader"),
    ("report 2 2;", "", "end_repair: lost-log-has-no-vote: the leader knows of the loss")]

# Only all three nodes commit, but node 1 falls back with node 2.
FALLBACK = """run 1 1 1; node 1 0; node 2 0; node 3 0
entry 0 1; numbers 1 1 2 2 3 3; commit_quorums 14; election_quorums 6 10 12; entry 0 2
order 1; disk 1 2 1 0 0 0; disk 2 2 1 0 0 0; win 1 2 0; append 2 1
disk 1 2 1 1 0 0; disk 2 2 1 1 0 0; commit 2 1; order_ended 1; end"""
NOT_STORED = "commit: promise-after-durable: a quorum has stored it"
FALLBACK_CORRUPTIONS = [
    ("run 1 1 1", "run 1 0 1",
     "order_fallback: election-quorums-commit: only with sequential terms"),
    ("order 1;", "", NOT_STORED),
    ("order 1;", "order 2;", NOT_STORED),
    ("win 1 2 0", "order_ended 1; win 1 2 0; order 1", NOT_STORED),
    ("commit 2 1", "order_ended 1; order 1; commit 2 1", NOT_STORED),
    ("disk 2 2 1 1 0 0;", "", NOT_STORED),
    ("order_ended 1", "read 1 2; confirm 2 2; arrive 1; answer 1 2",
     "release_read: read-round-comes-after")]


class Traces(unittest.TestCase):
    def judge(self, trace: str) -> str:
        (verdict,) = check_trace.check(re.split(r"\s*[;\n]\s*", trace))
        return verdict.refusal or verdict.failure

    def test_each_corruption_is_refused(self) -> None:
        for trace, corruptions in ((TRACE, CORRUPTIONS), (FALLBACK, FALLBACK_CORRUPTIONS)):
            self.assertEqual(self.judge(trace), "")
            for part, replacement, refusal in corruptions:
                with self.subTest(refusal):
                    self.assertEqual(self.judge(trace.replace(part, replacement)), refusal)

    def test_a_trace_that_breaks_off(self) -> None:
        self.assertEqual(self.judge(TRACE.removesuffix("; end")), "the trace ends within the run")


class FalseProofs(unittest.TestCase):
    def setUp(self) -> None:
        self.kernel = Kernel(invariant, seed=0, steps=1_000_000)
        self.m = self.kernel.m
        self.order = [*self.kernel.axioms["terms"], *self.kernel.axioms["logs"]]

    def test_an_induction_that_uses_its_own_claim(self) -> None:
        m = self.m
        cases: list[tuple[Callable[..., bool], Callable[..., object]]] = [
            (lambda t: m.elected(t), lambda t: t), (lambda e: m.committed(e), lambda e: e),
            (lambda e: m.committed(e), m.term)]
        for claim, rank in cases:
            with self.assertRaises(NotProved):
                self.kernel.by_induction("", claim, rank, lambda _, *facts: [*facts, *self.order])

    def test_an_assumption_that_leaves_its_induction(self) -> None:
        kept: list[Fact] = []

        def keep(_: Expression, fails: Fact, _lower: Fact) -> list[Fact]:
            kept.append(fails)  # it is a contradiction, from which every theorem follows
            return kept

        self.kernel.by_induction("", lambda t: t == t, lambda t: t, keep)
        with self.assertRaisesRegex(NotProved, "an assumption that is not given"):
            self.kernel.check_theorems(lambda name: kept)

    def test_no_other_file_makes_facts(self) -> None:
        for name in ("prove.py", "invariant.py"):
            text = pathlib.Path(__file__).with_name(name).read_text()
            self.assertNotRegex(text, r"\bFact\(|_assume|\.assumptions|\bz3\.\w")

    def test_an_action_that_breaks_the_invariant(self) -> None:
        def forget_votes(m: spec.Model, n: Node) -> None:
            m.assign(m.voted, n, to=False)

        with self.assertRaisesRegex(NotProved, "keeps 'voters': it does not follow"):
            self.kernel.check_action(
                forget_votes, None, lambda *_: lambda name: [self.kernel.known[name]])

    def test_an_invariant_that_ignores_the_state_that_it_is_given(self) -> None:
        first = {str(i): claim for i, claim in enumerate(spec.initially(self.m))}
        kernel = Kernel(lambda _: first, seed=0, steps=1_000_000)
        with self.assertRaisesRegex(NotProved, "enter_term keeps"):
            kernel.check_action(enter_term, None, lambda *_: lambda name: [])

    def test_a_restated_claim_is_the_claim_about_the_next_state(self) -> None:
        claims = invariant(self.m)
        for action in (become_leader, install_snapshot, lose_entries):
            after = self.m.step(action, fresh(action))[1]
            restated: dict[str, Expression] = self.m.restate(claims, after)
            self.assertEqual([name for name, claim in invariant(after).items()
                              if not restated[name].eq(claim)], [])


if __name__ == "__main__":
    unittest.main()
