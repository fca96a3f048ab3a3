# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Reads spec.py as truth values about one run, whose logs and nodes are all known beforehand."""
import collections
import dataclasses
import functools
import itertools
import typing
from collections.abc import Callable, Iterable, Iterator, Sequence

import spec
from logic import Log, Node, Nodes, Term, Value, types_of

MEMBER_NUMBERS = 1 << 24  # a distinct term is a round times this, plus a member number
VARIABLES = {name: typing.get_args(hint)
             for name, hint in typing.get_type_hints(spec.Variables).items()}


@dataclasses.dataclass
class Configuration:
    """Node n is bit n of a set. A quorum is a listed set, or any superset of one."""

    commits: Sequence[int] = ()
    elects: Sequence[int] = ()
    numbers: dict[int, int] = dataclasses.field(default_factory=dict)  # by node


@dataclasses.dataclass
class Entry:
    parent: int  # a position in the list of all entries, before this one; entry 0 is the root
    term: int
    configuration: Configuration | None = None


class Refused(Exception):
    """An action whose guard is false."""


class Variable(dict[tuple[object, ...], object]):
    def __init__(self, arity: int, initial: object) -> None:
        self.arity, self.initial = arity, initial

    def __call__(self, *at: object) -> object:
        return self.get(at, self.initial)


class Run(spec.Model):
    """Begins in the first state. A Log is the position of its last entry in `entries`."""

    def __init__(self, entries: list[Entry], nodes: Sequence[int], witnesses: Iterable[int],
                 sequential: bool) -> None:
        self.entries, self.sequential = entries, sequential
        self.root, self.zero = Log(0), Term(0)
        # What quantifiers range over. Guards quantify only over nodes.
        self.domains: dict[str, Sequence[int]] = {"Node": nodes}
        self.taken: collections.Counter[str] = collections.Counter()
        self.assignments: list[tuple[Variable, tuple[object, ...], object]] = []
        for name, (parameters, kind) in VARIABLES.items():
            setattr(self, name, Variable(len(parameters), False if kind is bool else 0))

        self.length, self.newest, size = [1], [Log(0)], [1] * len(entries)
        for x, entry in enumerate(entries[1:], 1):
            self.length.append(self.length[entry.parent] + 1)
            self.newest.append(Log(x) if entry.configuration else self.newest[entry.parent])
        # In depth-first order, the logs that begin with x are the size[x] logs from first[x] on.
        first, free = [0] * len(entries), [1] * len(entries)
        for x in range(len(entries) - 1, 0, -1):
            size[entries[x].parent] += size[x]
        for x, entry in enumerate(entries[1:], 1):
            first[x] = free[entry.parent]
            free[entry.parent] += size[x]
            free[x] = first[x] + 1

        self.before = lambda t, u: t < u
        self.prefix = lambda x, y: 0 <= first[y] - first[x] < size[x]
        self.extends = lambda x, y: y != 0 and entries[y].parent == x
        self.no_longer = lambda x, y: self.length[x] <= self.length[y]
        self.term = lambda x: Term(entries[x].term)
        self.is_config = lambda x: entries[x].configuration is not None
        self.config = self.newest.__getitem__
        self.member = lambda n, q: q >> n & 1 == 1
        self.witness = frozenset(witnesses).__contains__
        self.commits = lambda c, q: any(p & ~q == 0 for p in self.quorums(c).commits)
        self.elects = lambda c, q: any(p & ~q == 0 for p in self.quorums(c).elects)
        self.owns = lambda c, n, t: (n, t % MEMBER_NUMBERS) in self.numbers(c)
        self.commits_meet_elections = functools.cache(lambda c, d: all(
            p & q for p in self.quorums(c).commits for q in self.quorums(d).elects))
        self.elections_meet = lambda c, d: all(
            p & q for p in self.quorums(c).elects for q in self.quorums(d).elects)
        self.numbers_agree = lambda c, d: all(
            n == o for (n, a), (o, b) in itertools.product(self.numbers(c), self.numbers(d))
            if a == b)

    def quorums(self, c: Log) -> Configuration:
        return self.entries[c].configuration or Configuration()

    def numbers(self, x: Log) -> set[tuple[int, int]]:
        """Each node and member number that a configuration in x pairs."""
        c = self.config(x)
        earlier = self.numbers(Log(self.entries[c].parent)) if c != self.root else set()
        return earlier | self.quorums(c).numbers.items()

    def backwards(self, x: Log) -> Iterator[Log]:
        """x and all its prefixes."""
        while x != self.root:
            yield x
            x = Log(self.entries[x].parent)
        yield x

    def those(self, holds: Callable[[Node], bool]) -> Nodes:
        return Nodes(sum(1 << n for n in self.domains["Node"] if holds(Node(n))))

    def values(self, body: Callable[..., bool]) -> Iterator[bool]:
        domains = (self.domains[kind] for kind in types_of(body))
        return itertools.starmap(body, itertools.product(*domains))

    def all(self, body: Callable[..., bool]) -> bool:
        return all(self.values(body))

    def some(self, body: Callable[..., bool]) -> bool:
        return any(self.values(body))

    def choose(self, condition: bool, then: Value, otherwise: Value) -> Value:
        return then if condition else otherwise

    def require(self, name: str, guard: bool) -> None:
        if not guard:
            raise Refused(name)

    def assign(self, variable: Callable[..., Value], *at: object, to: Value) -> None:
        self.assignments.append((typing.cast(Variable, variable), at, to))

    def do(self, action: Callable[..., None], *arguments: int) -> None:
        """Takes a step, or raises Refused and changes nothing."""
        if action not in spec.ACTIONS:
            raise Refused(f"{action.__name__} is no action of spec.ACTIONS")
        self.assignments = []
        try:
            action(self, *arguments)
        except Refused as guard:
            raise Refused(f"{action.__name__}: {guard}") from None
        for variable, at, value in self.assignments:
            if len(at) < variable.arity:
                assert value == variable.initial
                for key in [key for key in variable if key[:len(at)] == at]:
                    del variable[key]
            else:
                variable[at] = value
        self.taken[action.__name__] += 1
