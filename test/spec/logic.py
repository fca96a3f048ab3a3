# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The notation of spec.py. It has two readings: as formulas for z3 (kernel.py), and as truth values
about one run (concrete.py)."""
import functools
import operator
from collections.abc import Callable
from typing import NewType, TypeVar

Node = NewType("Node", int)
Nodes = NewType("Nodes", int)  # a set of nodes
Term = NewType("Term", int)
Log = NewType("Log", int)
Read = NewType("Read", int)
Value = TypeVar("Value")

# As in mathematics, the letter of a variable gives its type.
LETTERS = {"Node": "no", "Nodes": "pq", "Term": "tuw", "Log": "cdefxyz", "Read": "r"}
TYPE_OF = {letter: kind for kind, letters in LETTERS.items() for letter in letters}


def types_of(function: Callable[..., object]) -> list[str]:
    """The types of the parameters of an action or of a quantifier's body, without the model."""
    code = function.__code__
    return [TYPE_OF[name] for name in code.co_varnames[:code.co_argcount] if name != "m"]


def no(a: bool) -> bool:
    return not a if isinstance(a, bool) else ~a


def both(*parts: bool) -> bool:
    return functools.reduce(operator.and_, parts)


def either(*parts: bool) -> bool:
    return functools.reduce(operator.or_, parts)


def implies(a: bool, b: bool) -> bool:
    return no(a) | b


class Logic:
    """What each reading defines."""

    def all(self, body: Callable[..., bool]) -> bool:
        raise NotImplementedError

    def some(self, body: Callable[..., bool]) -> bool:
        raise NotImplementedError

    def choose(self, condition: bool, then: Value, otherwise: Value) -> Value:
        raise NotImplementedError

    def require(self, name: str, guard: bool) -> None:
        """The action can happen only if the guard holds."""
        raise NotImplementedError

    def assign(self, variable: Callable[..., Value], *at: object, to: Value) -> None:
        """Sets variable(*at) when the action ends. Omitted last arguments mean all values."""
        raise NotImplementedError
