# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Reads spec.py as formulas, and decides what counts as a proof of its theorems.

This file is trusted, with z3, logic.py and spec.py. The hints of prove.py are not: only this file
may construct a Fact, and each Fact remembers the assumptions that it rests on."""
import copy
import dataclasses
import typing
from collections.abc import Callable, Iterable
from typing import Any, TypeAlias

import spec
import z3  # type: ignore[import-untyped]
from logic import LETTERS, Value, types_of

Expression: TypeAlias = Any  # of z3
SORTS = {name: z3.DeclareSort(name) for name in LETTERS} | {"bool": z3.BoolSort()}


def fresh(function: Callable[..., object]) -> list[Expression]:
    """New constants for the parameters of a function."""
    return [z3.FreshConst(SORTS[kind], kind) for kind in types_of(function)]


class Formulas(spec.Model):
    """Any state. Its constants and variables are uninterpreted symbols."""

    def __init__(self) -> None:
        for name, hint in typing.get_type_hints(spec.Model).items():
            parameters, result = typing.get_args(hint) or ([], hint)
            symbol = z3.Function(name, *(SORTS[kind.__name__] for kind in (*parameters, result)))
            setattr(self, name, symbol if parameters else symbol())
        self.depth = [0]  # of quantifiers; shared with the states that follow
        self.guards: dict[str, Expression] = {}
        self.assignments: list[tuple[Expression, tuple[object, ...], Expression]] = []

    def quantify(self, quantifier: Expression, body: Callable[..., bool]) -> Expression:
        """Bound variables are named by their depth, so that equal text gives an equal formula."""
        self.depth[0] += 1
        bound = [z3.Const(f"{kind}.{self.depth[0]}.{i}", SORTS[kind])
                 for i, kind in enumerate(types_of(body))]
        formula = quantifier(bound, body(*bound))
        self.depth[0] -= 1
        return formula

    def all(self, body: Callable[..., bool]) -> Expression:
        return self.quantify(z3.ForAll, body)

    def some(self, body: Callable[..., bool]) -> Expression:
        return self.quantify(z3.Exists, body)

    def choose(self, condition: bool, then: Value, otherwise: Value) -> Expression:
        return z3.If(condition, then, otherwise)

    def require(self, name: str, guard: bool) -> None:
        assert name not in self.guards
        self.guards[name] = guard

    def assign(self, variable: Callable[..., Value], *at: object, to: Value) -> None:
        self.assignments.append((variable, at, to))

    def step(self, action: Callable[..., None],
             arguments: list[Expression]) -> tuple[dict[str, Expression], "Formulas"]:
        """The guards of an action, and the state after it."""
        def updated(old: Expression, at: tuple[object, ...], value: Expression) -> Expression:
            return lambda *where: z3.If(
                z3.And([a == b for a, b in zip(where, at, strict=False)]), value, old(*where))

        self.guards, self.assignments = {}, []
        action(self, *arguments)
        after = copy.copy(self)
        for variable, at, value in self.assignments:
            name = variable.name()
            assert name in spec.Variables.__annotations__
            setattr(after, name, updated(getattr(after, name), at, value))
        return self.guards, after

    def restate(self, claims: dict[str, Expression], after: "Formulas") -> dict[str, Expression]:
        """Says of the state `after` what the claims say of this one."""
        changes = []
        for name in spec.Variables.__annotations__:
            old, new = getattr(self, name), getattr(after, name)
            if new is not old:
                changes.append((old, new(*(z3.Var(i, old.domain(i)) for i in range(old.arity())))))
        return {name: z3.substitute_funs(claim, *changes) for name, claim in claims.items()}


@dataclasses.dataclass(frozen=True, eq=False)
class Fact:
    formula: Expression
    assumptions: frozenset[object]

    def at(self, *values: Expression) -> "Fact":
        """An instance of a universal fact."""
        f = self.formula
        assert f.is_forall()
        assert [v.sort() for v in values] == [f.var_sort(i) for i in range(f.num_vars())]
        return Fact(z3.substitute_vars(f.body(), *reversed(values)), self.assumptions)


def _assume(formula: Expression) -> Fact:
    return Fact(formula, frozenset([object()]))


def _assumptions(facts: Iterable[Fact]) -> frozenset[object]:
    return frozenset().union(*(fact.assumptions for fact in facts))


class NotProved(Exception):
    pass


Hints: TypeAlias = Callable[[str], list[Fact]]  # the facts from which to prove the named claim


class Kernel:
    """`steps` limits each query in z3's own unit of work, so load changes no result."""

    def __init__(self, invariant: Callable[[spec.Model], dict[str, bool]], seed: int,
                 steps: int) -> None:
        self.seed, self.steps, self.queries = seed, steps, 0
        self.m = Formulas()
        self.axioms = {name: [Fact(axiom, frozenset()) for axiom in group]
                       for name, group in spec.axioms(self.m).items()}
        # The invariant is not trusted to say the same of each state, so it is read only once.
        self.invariant = dict(invariant(self.m))
        self.known = {name: _assume(claim) for name, claim in self.invariant.items()}

    def prove(self, name: str, claim: Expression, facts: list[Fact]) -> Fact:
        self.queries += 1
        for steps in (self.steps // 100, self.steps // 10, self.steps):
            for ematching in (True, False):  # each way of instantiating fails on some queries
                solver = z3.SimpleSolver()
                solver.set(rlimit=steps, random_seed=self.seed, ematching=ematching)
                solver.add(*(fact.formula for fact in facts), z3.Not(claim))
                result = solver.check()
                if result == z3.unsat:
                    return Fact(claim, _assumptions(facts))
                if result == z3.sat:
                    raise NotProved(f"{name}: it does not follow from the given facts")
        raise NotProved(f"{name}: z3 found no proof in {self.steps} steps")

    def for_all(self, name: str, claim: Callable[..., bool],
                hints: Callable[..., list[Fact]]) -> Fact:
        """Proves a claim for new constants, and so for all values."""
        values = fresh(claim)
        fact = self.prove(name, claim(*values), hints(*values))
        return Fact(z3.ForAll(values, fact.formula), fact.assumptions)

    def by_induction(self, name: str, claim: Callable[..., bool], rank: Callable[..., Expression],
                     refute: Callable[[Expression, Fact, Fact], list[Fact]]) -> Fact:
        """Proves a claim for all values, by refuting a counterexample of least rank. A rank is a
        term or a log. Neither can fall forever, because terms are natural numbers and logs are
        finite. `refute` gets the value, that it fails, and that all of lower rank do not."""
        (value,), (other,) = fresh(claim), fresh(claim)
        holds, high = claim(value), rank(value)
        other_holds, low = (z3.substitute(f, (value, other)) for f in (holds, high))
        is_lower = (self.m.before(low, high) if high.sort() == SORTS["Term"]
                    else z3.And(self.m.prefix(low, high), low != high))
        supposed = _assume(z3.Not(holds)), _assume(
            z3.ForAll([other], z3.Implies(is_lower, other_holds)))
        absurd = self.prove(name, z3.BoolVal(False), refute(value, *supposed))
        return Fact(z3.ForAll([value], holds), absurd.assumptions - _assumptions(supposed))

    def _conclude(self, what: str, claims: dict[str, Expression], given: list[Fact],
                  hints: Hints) -> None:
        for name, claim in claims.items():
            fact = self.prove(f"{what} '{name}'", claim, hints(name))
            if not fact.assumptions <= _assumptions(given):
                raise NotProved(f"{what} '{name}': it rests on an assumption that is not given")

    def check_start(self, hints: Callable[[list[Fact]], Hints]) -> None:
        start = [_assume(claim) for claim in spec.initially(self.m)]
        self._conclude("the first state has", self.invariant, start, hints(start))

    def check_action(self, action: Callable[..., None], without: str | None,
                     hints: Callable[[list[Expression], list[Fact]], Hints]) -> None:
        arguments = fresh(action)
        guards, after = self.m.step(action, arguments)
        given = [_assume(guard) for name, guard in guards.items() if name != without]
        changed = {name: claim for name, claim in self.m.restate(self.invariant, after).items()
                   if not claim.eq(self.invariant[name])}
        self._conclude(f"{action.__name__} keeps", changed, [*given, *self.known.values()],
                       hints(arguments, given))

    def check_theorems(self, hints: Hints) -> None:
        self._conclude("the theorem", spec.theorems(self.m), list(self.known.values()), hints)

    def check(self, start: Callable[[list[Fact]], Hints], step: Callable[..., Any],
              theorems: Hints) -> None:
        """The whole proof: induction over the steps of a run. Raises NotProved if it fails."""
        self.check_start(start)
        for action in spec.ACTIONS:
            self.check_action(action, None, step(action))
        self.check_theorems(theorems)
