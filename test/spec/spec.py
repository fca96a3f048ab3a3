# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""quorate's protocol, for any quorum systems and either term policy. doc/proof.md explains it.

prove.py proves the theorems below for any number of nodes, terms, entries and membership changes.
check_trace.py checks that runs of the production code consist of the actions below.

A Log is a whole sequence of entries, including compacted ones, and also names its last entry. So
"x holds the entry e" is prefix(e, x), and a configuration is the log that ends with it.

A Node is an ID together with a store (rule: node-is-its-store). Its variables are what its disk
holds, so a crash changes nothing. A node whose disk is lost takes no further action; its
replacement is another Node, which a membership change admits.

A leader is identified by its term, and its own disk follows it like any other. Messages are not
modeled: an action may use a vote or an acknowledgement at any time after it became durable.
"""
from collections.abc import Callable

from logic import Log, Logic, Node, Nodes, Read, Term, both, either, implies, no


class Constants:
    """Nothing is known about these except the axioms at the end of this file."""

    zero: Term  # the term of the first configuration
    before: Callable[[Term, Term], bool]

    root: Log  # the first configuration; an empty log counts as this one
    prefix: Callable[[Log, Log], bool]  # the second begins with the first, or equals it
    extends: Callable[[Log, Log], bool]  # the second is the first and one more entry
    no_longer: Callable[[Log, Log], bool]  # the first has at most as many entries
    term: Callable[[Log], Term]  # of the last entry
    is_config: Callable[[Log], bool]  # the last entry is a configuration; a joint one is, too
    config: Callable[[Log], Log]  # the newest configuration in a log

    member: Callable[[Node, Nodes], bool]
    witness: Callable[[Node], bool]  # it never changes (rule: role-is-for-life)
    commits: Callable[[Log, Nodes], bool]  # the set is a commit quorum of the configuration
    elects: Callable[[Log, Nodes], bool]  # the set is an election quorum of the configuration
    sequential: bool  # the term policy; otherwise terms are distinct
    owns: Callable[[Log, Node, Term], bool]  # the log gives the node the term's member number

    # Abbreviations, which the axioms define. Each relates two configurations.
    commits_meet_elections: Callable[[Log, Log], bool]
    elections_meet: Callable[[Log, Log], bool]
    numbers_agree: Callable[[Log, Log], bool]


class Variables:
    # A node's disk.
    current_term: Callable[[Node], Term]
    log: Callable[[Node], Log]
    damaged: Callable[[Node], bool]  # it has lost entries, and its repair has not ended
    has_blanks: Callable[[Node], bool]  # it may hold blanks in place of commands

    # What a node did in each term.
    voted: Callable[[Node, Term], bool]
    voted_for: Callable[[Node, Term], Node]
    log_at_vote: Callable[[Node, Term], Log]
    acked: Callable[[Node, Term], Log]  # the most that it ever stored of that leader's log
    won: Callable[[Node, Term], bool]
    has_goal: Callable[[Node, Term], bool]  # that leader has heard of the node's latest loss
    goal: Callable[[Node, Term], Log]  # the leader's log at that time

    # The leader of each term.
    elected: Callable[[Term], bool]
    leader: Callable[[Term], Node]
    log_at_election: Callable[[Term], Log]
    leader_log: Callable[[Term], Log]  # in memory
    last_commit: Callable[[Term], Log]  # root until it commits an entry of its own term

    # Fallbacks. An order is never stored, so a crash ends it.
    ordered: Callable[[Node], bool]  # an operator's order lasts at the node
    falls_back: Callable[[Node, Term], bool]  # the node has won the term during that order

    committed: Callable[[Log], bool]  # a leader has committed this entry by counting replicas
    applied: Callable[[Log], bool]  # some node has known exactly this log to be committed

    # Reads.
    begun: Callable[[Read], bool]
    read_term: Callable[[Read], Term]
    has_index: Callable[[Read], bool]
    read_index: Callable[[Read], Log]  # only its length matters
    must_see: Callable[[Read], Log]  # any entry that was committed before the read began
    confirmed: Callable[[Read, Node], bool]
    released: Callable[[Read], bool]

    # History for the proof. No guard reads it.
    voters: Callable[[Term], Nodes]  # the quorum that elected the leader
    holders: Callable[[Log], Nodes]  # the quorum that committed the entry
    decided_by: Callable[[Log], Log]  # the configuration of that quorum
    gate: Callable[[Log], Log]  # the leader's last commit when it appended this configuration


class Model(Logic, Constants, Variables):
    def not_after(self, t: Term, u: Term) -> bool:
        return no(self.before(u, t))

    def no_newer(self, x: Log, y: Log) -> bool:
        """Raft's comparison: y is at least as up to date as x."""
        return either(self.before(self.term(x), self.term(y)),
                      both(self.term(x) == self.term(y), self.no_longer(x, y)))

    def everyone(self, q: Nodes, holds: Callable[[Node], bool]) -> bool:
        return self.all(lambda n: implies(self.member(n, q), holds(n)))

    def created(self, x: Log) -> bool:
        """Some leader has had this log, or a longer one that begins with it."""
        t = self.term(x)
        return either(x == self.root, both(self.elected(t), self.prefix(x, self.leader_log(t))))

    def quorums_meet(self, c: Log, d: Log) -> bool:
        return both(self.commits_meet_elections(c, d), self.commits_meet_elections(d, c))

    def one_winner(self, c: Log, d: Log) -> bool:
        return self.choose(self.sequential, self.elections_meet(c, d), self.numbers_agree(c, d))


def initially(m: Model) -> list[bool]:
    """There is one first configuration (rule: one-first-configuration), and it is lawful."""
    return [
        m.quorums_meet(m.root, m.root),
        m.one_winner(m.root, m.root),
        m.all(lambda n: both(m.current_term(n) == m.zero, m.log(n) == m.root,
                             no(m.damaged(n)), no(m.has_blanks(n)), no(m.ordered(n)))),
        m.all(lambda n, t: both(no(m.voted(n, t)), m.acked(n, t) == m.root,
                                no(m.won(n, t)), no(m.has_goal(n, t)), no(m.falls_back(n, t)))),
        m.all(lambda t: both(no(m.elected(t)), m.last_commit(t) == m.root)),
        m.all(lambda e: both(no(m.committed(e)), no(m.applied(e)))),
        m.all(lambda r: both(no(m.begun(r)), no(m.has_index(r)), no(m.released(r)))),
        m.all(lambda r, n: no(m.confirmed(r, n))),
    ]


# A guard whose name begins with a hyphenated word is that rule of doc/contributing/rules/.

# Elections ---------------------------------------------------------------------------------------

def enter_term(m: Model, n: Node, t: Term) -> None:
    m.require("vote-once-per-term: terms only rise", m.before(m.current_term(n), t))
    m.assign(m.current_term, n, to=t)


def vote(m: Model, n: Node, o: Node) -> None:
    """The vote of n for o becomes durable. become_leader compares their logs."""
    t = m.current_term(n)
    m.require("vote-once-per-term", no(m.voted(n, t)))
    m.require("lost-log-has-no-vote", no(m.damaged(n)))
    m.assign(m.voted, n, t, to=True)
    m.assign(m.voted_for, n, t, to=o)
    m.assign(m.log_at_vote, n, t, to=m.log(n))


def become_leader(m: Model, n: Node, t: Term, x: Log, q: Nodes) -> None:
    """n, whose log is x, wins term t with the votes of q."""
    def supports(o: Node) -> bool:
        return both(m.voted(o, t), m.voted_for(o, t) == n)

    m.require("witness-never-leads", no(m.witness(n)))
    m.require("vote-once-per-term: restarts as a follower", no(m.won(n, t)))
    m.require("promise-after-durable: its own vote", both(supports(n), x == m.log_at_vote(n, t)))
    m.require("the term is newer than the log", m.before(m.term(x), t))
    m.require("one-winner-per-term", either(m.sequential, m.owns(m.config(x), n, t)))
    m.require("newest-configuration-decides", m.elects(m.config(x), q))
    m.require("promise-after-durable: a quorum has voted", m.everyone(q, supports))
    m.require("newest-log-wins", m.everyone(q, lambda o: m.no_newer(m.log_at_vote(o, t), x)))
    m.assign(m.won, n, t, to=True)
    m.assign(m.falls_back, n, t, to=m.ordered(n))
    m.assign(m.elected, t, to=True)
    m.assign(m.leader, t, to=n)
    m.assign(m.voters, t, to=q)
    m.assign(m.log_at_election, t, to=x)
    m.assign(m.leader_log, t, to=x)


# The leader's log ---------------------------------------------------------------------------------

def extend_leader_log(m: Model, t: Term, e: Log) -> None:
    m.require("the term has a leader", m.elected(t))
    m.require("a leader only appends", m.extends(m.leader_log(t), e))
    m.require("the entry has the leader's term", m.term(e) == t)
    m.assign(m.leader_log, t, to=e)


def append(m: Model, t: Term, e: Log) -> None:
    """The leader of t appends a command or a no-op entry."""
    extend_leader_log(m, t, e)
    m.require("the entry is no configuration", no(m.is_config(e)))


def reconfigure(m: Model, t: Term, c: Log) -> None:
    """The leader of t appends a configuration, which takes effect at once."""
    old = m.config(m.leader_log(t))
    extend_leader_log(m, t, c)
    m.require("the entry is a configuration", m.is_config(c))
    m.require("one-change-at-a-time: after its own term", m.term(m.last_commit(t)) == t)
    m.require("one-change-at-a-time", m.prefix(old, m.last_commit(t)))
    m.require("commits-meet-elections", m.quorums_meet(c, c))
    m.require("one-winner-per-term", m.one_winner(c, c))
    m.require("quorums-meet-across-a-change", m.quorums_meet(old, c))
    m.require("quorums-meet-across-a-change: one winner", m.one_winner(old, c))
    m.assign(m.gate, c, to=m.last_commit(t))


def commit(m: Model, t: Term, e: Log, q: Nodes) -> None:
    """The leader of t commits e, and so all entries before it, because q has stored e."""
    c = m.config(m.leader_log(t))
    m.require("the leader holds the entry", both(m.elected(t), m.prefix(e, m.leader_log(t))))
    m.require("commit-never-falls", no(m.prefix(e, m.last_commit(t))))
    m.require("own-term-commits", m.term(e) == t)
    m.require("newest-configuration-decides",
              either(m.commits(c, q), both(m.falls_back(m.leader(t), t), m.elects(c, q))))
    m.require("promise-after-durable: a quorum has stored it",
              m.everyone(q, lambda n: m.prefix(e, m.acked(n, t))))
    m.assign(m.committed, e, to=True)
    m.assign(m.last_commit, t, to=e)
    m.assign(m.holders, e, to=q)
    m.assign(m.decided_by, e, to=c)


# Fallbacks ----------------------------------------------------------------------------------------

def order_fallback(m: Model, n: Node) -> None:
    """n accepts an operator's order. If it then wins a term, election quorums commit for it."""
    m.require("election-quorums-commit: only with sequential terms", m.sequential)
    m.assign(m.ordered, n, to=True)


def end_order(m: Model, n: Node) -> None:
    """The order has succeeded, failed or expired, or n has crashed."""
    m.assign(m.ordered, n, to=False)
    m.assign(m.falls_back, n, to=False)


# Every node's log ---------------------------------------------------------------------------------

def copy_from(m: Model, n: Node, t: Term, x: Log) -> None:
    """The log of n becomes x, with data from the leader of t. A witness stores blanks."""
    m.require("the term has a leader", m.elected(t))
    m.assign(m.log, n, to=x)
    m.assign(m.has_blanks, n, to=either(m.has_blanks(n), m.witness(n), m.has_blanks(m.leader(t))))


def store(m: Model, n: Node, x: Log) -> None:
    """More entries become durable at n, whose log is then x."""
    t = m.current_term(n)
    copy_from(m, n, t, x)
    m.require("the log only grows", m.prefix(m.log(n), x))
    m.require("the log matches the leader's", m.prefix(x, m.leader_log(t)))
    m.assign(m.acked, n, t, to=m.choose(m.prefix(x, m.acked(n, t)), m.acked(n, t), x))


def truncate(m: Model, n: Node, x: Log, e: Log) -> None:
    """n removes the entry e and all later ones, which leaves x."""
    t = m.current_term(n)
    m.require("the term has a leader", m.elected(t))
    m.require("the log holds the entry", both(m.extends(x, e), m.prefix(e, m.log(n))))
    m.require("cut-at-first-conflict", no(m.prefix(e, m.leader_log(t))))
    m.assign(m.log, n, to=x)


def install_snapshot(m: Model, n: Node, t: Term, x: Log, e: Log) -> None:
    """A snapshot of x from the leader of t replaces the log of n. That term may be over."""
    copy_from(m, n, t, x)
    m.require("snapshot-within-the-log", both(m.committed(e), m.prefix(x, e)))
    m.require("the commit is not of a later term", m.not_after(m.term(e), m.current_term(n)))
    m.require("install-replaces-the-log", no(m.prefix(x, m.log(n))))


def apply(m: Model, x: Log, e: Log) -> None:
    """Any node raises its commit index to the end of its entries x, and may apply them."""
    m.require("commit-covers-what-was-checked", both(m.committed(e), m.prefix(x, e)))
    m.assign(m.applied, x, to=True)


# Repair of a damaged log --------------------------------------------------------------------------

def lose_entries(m: Model, n: Node, x: Log) -> None:
    """n starts, and finds x in place of its log. It still knows its term and its vote."""
    m.require("damage invents no entries", m.created(x))
    m.assign(m.log, n, to=x)
    m.assign(m.damaged, n, to=True)
    m.assign(m.has_goal, n, to=False)


def report_loss(m: Model, n: Node, t: Term) -> None:
    """The leader of t hears of the loss. It may go on counting what n acknowledged before."""
    m.require("the term has a leader", m.elected(t))
    m.assign(m.has_goal, n, t, to=True)
    m.assign(m.goal, n, t, to=m.leader_log(t))


def end_repair(m: Model, n: Node) -> None:
    t = m.current_term(n)
    m.require("lost-log-has-no-vote: the leader knows of the loss", m.has_goal(n, t))
    m.require("lost-log-has-no-vote: the goal is reached", m.prefix(m.goal(n, t), m.log(n)))
    m.assign(m.damaged, n, to=False)


# Linearizable reads -------------------------------------------------------------------------------

def begin_read(m: Model, r: Read, t: Term, e: Log) -> None:
    """A client asks the leader of t, perhaps deposed, or one of its followers. The theorem about
    reads holds for every choice of e."""
    m.require("the read is new", no(m.begun(r)))
    m.require("the term has a leader", m.elected(t))
    m.require("the entry is committed", either(e == m.root, m.committed(e)))
    m.assign(m.begun, r, to=True)
    m.assign(m.read_term, r, to=t)
    m.assign(m.must_see, r, to=e)


def index_read(m: Model, r: Read, x: Log) -> None:
    """r reaches the leader, which gives it the length of x as its read index. A follower's request
    may arrive after any delay, and more than once."""
    t = m.read_term(r)
    m.require("read-round-comes-after: so does the index", m.begun(r))
    m.require("read-waits-for-own-term", m.no_longer(m.log_at_election(t), x))
    m.require("read-waits-for-own-term: the commit index", m.no_longer(m.last_commit(t), x))
    m.assign(m.has_index, r, to=True)
    m.assign(m.read_index, r, to=x)


def confirm_read(m: Model, r: Read, n: Node) -> None:
    """n answers a heartbeat, or sends the request for r's index. So r need not have an index yet.
    Nor need the leader's term be durable at n, or the log of n be intact."""
    m.require("read-round-comes-after", m.begun(r))
    m.require("the node knows no later term", m.not_after(m.current_term(n), m.read_term(r)))
    m.assign(m.confirmed, r, n, to=True)


def release_read(m: Model, r: Read, q: Nodes) -> None:
    """From now on, any node that has applied its log up to the read index may answer r."""
    c = m.config(m.leader_log(m.read_term(r)))
    m.require("the read has an index", m.has_index(r))
    m.require("reads-meet-every-election", m.commits(c, q))
    m.require("read-round-comes-after", m.everyone(q, lambda n: m.confirmed(r, n)))
    m.assign(m.released, r, to=True)


ACTIONS: list[Callable[..., None]] = [
    enter_term, vote, become_leader, append, reconfigure, commit, store, truncate, install_snapshot,
    apply, lose_entries, report_loss, end_repair, begin_read, index_read, confirm_read,
    release_read, order_fallback, end_order]

# The proof fails without any one guard (prove.py --without-each-guard), except for the following.
# These three only say what their action is, and none of them is a rule that the core could drop.
#
# Four things that the core does are no guards at all, because the theorems hold without them:
# - arrived-before-campaign: leader completeness holds whoever campaigns, so a joining node cannot
#   win by an outdated configuration. This says nothing about logs that a restore or a recovery
#   from a lost quorum has rewritten.
# - only-an-order-falls-back, where the leader takes no write and stops at the ordered system: that
#   keeps a promise of durability, about which the theorems say nothing.
# - supersets-decide: the core needs it to count, but the proof names each quorum exactly.
# - lost-log-has-no-vote, where the leader forgets the acknowledgements of a damaged node: the goal
#   of the repair covers them. The leader must forget them to send the entries again, and so that a
#   new commit rests on copies that exist.
NOT_NEEDED: dict[tuple[str, str], str] = {
    ("append", "the term has a leader"):
        "Nothing reads the log of a term without a leader, and an election overwrites it.",
    ("reconfigure", "the term has a leader"):
        "The same holds here. Also, only a leader can have committed in its term.",
    ("reconfigure", "the entry is a configuration"):
        "Otherwise the step is an append with more guards.",
}


def theorems(m: Model) -> dict[str, bool]:
    """These hold in every state that the actions can reach."""
    return {
        "one leader per term": m.all(lambda n, o, t: implies(
            both(m.won(n, t), m.won(o, t)), n == o)),
        "log matching": m.all(lambda n, t, x, y: implies(
            both(m.prefix(x, m.log(n)), m.elected(t), m.prefix(y, m.leader_log(t)),
                 m.term(x) == m.term(y), m.no_longer(x, y), m.no_longer(y, x)), x == y)),
        "leader completeness": m.all(lambda e, t: implies(
            both(m.committed(e), m.elected(t), m.before(m.term(e), t)),
            m.prefix(e, m.log_at_election(t)))),
        "agreement": m.all(lambda x, y: implies(
            both(m.applied(x), m.applied(y)), either(m.prefix(x, y), m.prefix(y, x)))),
        "leaders hold the commands": m.all(lambda n, t: implies(m.won(n, t), no(m.has_blanks(n)))),
        "reads are fresh": m.all(lambda r, x: implies(
            both(m.released(r), m.applied(x), m.no_longer(m.read_index(r), x)),
            m.prefix(m.must_see(r), x))),
    }


def axioms(m: Model) -> dict[str, list[bool]]:
    """Facts about numbers, and about finite sequences whose terms never fall. Nothing is assumed
    about quorums. spec_test.py tests each axiom against concrete logs."""
    before, prefix = m.before, m.prefix

    def intersect(first: Callable[[Log, Nodes], bool], c: Log, d: Log) -> bool:
        return m.all(lambda p, q: implies(both(first(c, p), m.elects(d, q)),
                                          m.some(lambda n: both(m.member(n, p), m.member(n, q)))))

    return {
        "terms": [
            m.all(lambda t: both(no(before(t, t)), no(before(t, m.zero)))),
            m.all(lambda t, u: either(before(t, u), t == u, before(u, t))),
            m.all(lambda t, u, w: implies(both(before(t, u), before(u, w)), before(t, w))),
        ],
        "logs": [
            both(m.term(m.root) == m.zero, m.is_config(m.root)),
            m.all(lambda x: both(prefix(x, x), prefix(m.root, x))),
            m.all(lambda x, y: implies(both(prefix(x, y), prefix(y, x)), x == y)),
            m.all(lambda x, y, z: implies(both(prefix(x, y), prefix(y, z)), prefix(x, z))),
            m.all(lambda x, y, z: implies(both(prefix(x, z), prefix(y, z)),
                                          either(prefix(x, y), prefix(y, x)))),
            m.all(lambda x, y: implies(prefix(x, y), m.not_after(m.term(x), m.term(y)))),
            m.all(lambda x, y: implies(m.extends(x, y), both(prefix(x, y), x != y))),
            m.all(lambda x, y, z: implies(both(m.extends(x, y), prefix(z, y)),
                                          either(z == y, prefix(z, x)))),
        ],
        "configurations": [
            m.all(lambda x: both(m.is_config(m.config(x)), prefix(m.config(x), x))),
            m.all(lambda c, x: implies(both(m.is_config(c), prefix(c, x)), prefix(c, m.config(x)))),
        ],
        "lengths": [
            m.all(lambda x, y: implies(both(prefix(x, y), m.no_longer(y, x)), x == y)),
            m.all(lambda x, y, z: implies(both(prefix(x, y), m.no_longer(y, z)),
                                          m.no_longer(x, z))),
            m.all(lambda x, y, z: implies(both(m.no_longer(x, y), m.no_longer(y, z)),
                                          m.no_longer(x, z))),
        ],
        "abbreviations": [
            m.all(lambda c, d: implies(m.commits_meet_elections(c, d), intersect(m.commits, c, d))),
            m.all(lambda c, d: implies(m.elections_meet(c, d), intersect(m.elects, c, d))),
            m.all(lambda c, d, n, o, t: implies(
                both(m.numbers_agree(c, d), m.owns(c, n, t), m.owns(d, o, t)), n == o)),
        ],
    }
