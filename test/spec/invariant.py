# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""What is true in every reachable state. Each action preserves all of it, and it implies the
theorems of spec.py. kernel.py checks both, so a mistake here can only make the proof fail."""
from collections.abc import Callable

from logic import Log, Node, Nodes, Term, both, either, implies, no
from spec import Model, theorems


def lawful(m: Model, c: Log, d: Log) -> bool:
    return both(m.quorums_meet(c, d), m.one_winner(c, d))


def decides(m: Model, c: Log, q: Nodes) -> bool:
    """q meets every election quorum of c and of its neighbors."""
    return either(m.commits(c, q), both(m.sequential, m.elects(c, q)))


def invariant(m: Model) -> dict[str, bool]:
    prefix, term = m.prefix, m.term

    def has_acked(n: Node, e: Log) -> bool:
        return both(e != m.root, prefix(e, m.acked(n, term(e))))

    def keeps(x: Log, e: Log, is_early: Callable[[Term], bool]) -> bool:
        """x holds e, unless an early enough leader after e was elected without e."""
        return either(prefix(e, x), m.some(lambda w: both(
            m.elected(w), m.before(term(e), w), is_early(w), no(prefix(e, m.log_at_election(w))))))

    def disk_keeps(n: Node, e: Log) -> bool:
        return keeps(m.log(n), e, lambda w: m.not_after(w, m.current_term(n)))

    return {
        "completeness": theorems(m)["leader completeness"],
        "commits agree": m.all(lambda e, f: implies(
            both(m.committed(e), m.committed(f)), either(prefix(e, f), prefix(f, e)))),
        "first configuration": both(lawful(m, m.root, m.root), no(m.elected(m.zero))),

        # Elections.
        "winners": m.all(lambda n, t: m.won(n, t) == both(m.elected(t), m.leader(t) == n)),
        "leaders": m.all(lambda t: implies(m.elected(t), both(
            prefix(m.log_at_election(t), m.leader_log(t)),
            m.before(term(m.log_at_election(t)), t),
            m.elects(m.config(m.log_at_election(t)), m.voters(t)),
            either(m.sequential, m.owns(m.config(m.log_at_election(t)), m.leader(t), t))))),
        "votes": m.all(lambda n, t: implies(m.voted(n, t), both(
            m.not_after(t, m.current_term(n)), m.created(m.log_at_vote(n, t))))),
        "voters": m.all(lambda n, t: implies(both(m.elected(t), m.member(n, m.voters(t))), both(
            m.voted(n, t), m.voted_for(n, t) == m.leader(t),
            m.no_newer(m.log_at_vote(n, t), m.log_at_election(t))))),

        # Logs.
        "leader logs": m.all(lambda t, x: implies(
            both(m.elected(t), prefix(x, m.leader_log(t))),
            both(m.created(x), either(prefix(x, m.log_at_election(t)), term(x) == t)))),
        "logs": m.all(lambda n: m.created(m.log(n))),
        "blanks": m.all(lambda n: implies(m.has_blanks(n), m.witness(n))),
        "no witness leads": m.all(lambda t: implies(m.elected(t), no(m.witness(m.leader(t))))),

        # An acknowledged entry stays on the disk, and so in the log with which the node votes.
        "acks": m.all(lambda n, t: either(m.acked(n, t) == m.root, both(
            m.elected(t), prefix(m.acked(n, t), m.leader_log(t)),
            m.not_after(t, m.current_term(n))))),
        "disks keep": m.all(lambda n, e: implies(
            both(has_acked(n, e), no(m.damaged(n))), disk_keeps(n, e))),
        "votes keep": m.all(lambda n, e, t: implies(
            both(has_acked(n, e), m.voted(n, t), m.before(term(e), t)),
            keeps(m.log_at_vote(n, t), e, lambda w: m.not_after(w, t)))),
        "voters keep": m.all(lambda n, e, t: implies(
            both(has_acked(n, e), m.elected(t), m.member(n, m.voters(t)), m.before(term(e), t)),
            keeps(m.log_at_vote(n, t), e, lambda w: m.before(w, t)))),

        # The goal of a repair covers what the node acknowledged to that leader and then lost.
        "goals": m.all(lambda n, t: implies(m.has_goal(n, t), both(
            m.elected(t), prefix(m.log_at_election(t), m.goal(n, t))))),
        "goals cover": m.all(lambda n, e: implies(
            both(has_acked(n, e), m.has_goal(n, term(e))),
            either(prefix(e, m.goal(n, term(e))), disk_keeps(n, e)))),

        # Commits.
        "fallbacks": m.all(lambda n, t: implies(
            either(m.ordered(n), m.falls_back(n, t)), m.sequential)),
        "commits": m.all(lambda e: implies(m.committed(e), both(
            e != m.root, m.created(e), m.is_config(m.decided_by(e)),
            prefix(m.config(e), m.decided_by(e)), prefix(m.decided_by(e), m.leader_log(term(e))),
            decides(m, m.decided_by(e), m.holders(e))))),
        "holders": m.all(lambda n, e: implies(
            both(m.committed(e), m.member(n, m.holders(e))), has_acked(n, e))),
        "last commits": m.all(lambda t: either(m.last_commit(t) == m.root, both(
            m.committed(m.last_commit(t)), term(m.last_commit(t)) == t))),
        "commits rise": m.all(lambda e: implies(m.committed(e), prefix(e, m.last_commit(term(e))))),
        "applied": m.all(lambda x: implies(
            m.applied(x), m.some(lambda e: both(m.committed(e), prefix(x, e))))),

        # A configuration's gate is a commit of its own term, which follows all earlier ones.
        "changes": m.all(lambda c: implies(both(m.created(c), m.is_config(c), c != m.root), both(
            m.committed(m.gate(c)), term(m.gate(c)) == term(c),
            prefix(m.gate(c), c), m.gate(c) != c,
            prefix(m.decided_by(m.gate(c)), c), m.decided_by(m.gate(c)) != c,
            lawful(m, c, c), lawful(m, m.config(m.gate(c)), c)))),
        "gates": m.all(lambda c, d: implies(
            both(m.created(c), m.is_config(c), m.is_config(d), prefix(d, c), d != c),
            prefix(d, m.gate(c)))),

        # A read's index is high enough unless a later leader has committed; and then no quorum
        # confirms the read.
        "reads": m.all(lambda r: implies(m.begun(r), both(
            m.elected(m.read_term(r)),
            either(m.must_see(r) == m.root, m.committed(m.must_see(r)))))),
        "read indexes": m.all(lambda r: implies(m.has_index(r), both(
            m.begun(r),
            implies(m.not_after(term(m.must_see(r)), m.read_term(r)),
                    m.no_longer(m.must_see(r), m.read_index(r)))))),
        "confirmations": m.all(lambda r, n: implies(m.confirmed(r, n), m.begun(r))),
        "later voters refuse": m.all(lambda r, n, e: implies(
            both(m.confirmed(r, n), prefix(e, m.must_see(r)), m.member(n, m.voters(term(e)))),
            m.not_after(term(e), m.read_term(r)))),
        "releases": m.all(lambda r: implies(m.released(r), both(
            m.has_index(r), m.not_after(term(m.must_see(r)), m.read_term(r))))),
    }
