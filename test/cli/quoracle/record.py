# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Prints loads.txt: the loads that quoracle computes for the systems which its example programs
tabulate and plot. test/unit/analysis/quoracle.cpp reads the file."""
import quoracle
from problems import NAMES
from programs import Gate


def of(threshold: int, *parts: "Gate | str") -> Gate:
    """A text stands for its letters, each a node."""
    return Gate(threshold, [(p, 1) for part in parts
                            for p in (map(NAMES.index, part) if isinstance(part, str) else [part])])


PATHS = of(1, of(2, "ab"), of(3, "ace"), of(2, "de"), of(3, "bcd"))
WALL = of(1, of(2, "ab"), of(3, "cde"))
TABULATED = [*(of(k, NAMES[:n]) for n in range(1, 6) for k in range(1, n + 1)), PATHS, WALL,
             of(1, of(2, "ab"), of(2, "cd")), of(2, of(1, "ab"), of(1, "cd")),
             of(2, of(1, "ab"), of(1, "cde")), of(1, "a", of(2, "bc"), of(2, "de")),
             of(3, "a", of(1, "bc"), of(1, "de"))]
QUARTERS = [0, 0.25, 0.5, 0.75, 1]


def expression(gate: Gate, nodes: list[quoracle.Node]) -> quoracle.expr.Expr:
    parts = [nodes[p] if isinstance(p, int) else expression(p, nodes) for p, _ in gate.parts]
    return quoracle.choose(gate.threshold, parts)


def record(reads: Gate, capacities: list[tuple[int, int]], resilience: int,
           mixes: list[list[float]]) -> None:
    nodes = [quoracle.Node(NAMES[i], read_capacity=r, write_capacity=w)
             for i, (r, w) in enumerate(capacities)]
    system = quoracle.QuorumSystem(reads=expression(reads, nodes))
    print("system", reads.text().replace(":1", ""))
    print("capacities", *(n for pair in capacities[:len(system.nodes())] for n in pair))
    for f in range(resilience + 1):
        for fractions in mixes:
            try:
                load = system.load(read_fraction=dict.fromkeys(fractions, 1), f=f)
            except quoracle.quorum_system.NoStrategyFoundError:
                load = 0
            print("load", f"{load:.9g}", f, *fractions)


def main() -> None:
    print("# What quoracle 0.0.4 computes; `test/cli/quoracle/run QUORUM_LAB record` writes it.\n"
          "# system: its read quorums. capacities: of each node, for reads and for writes.\n"
          "# load: the load, or 0 for no strategy; the resilience; read fractions of equal weight.")
    for reads in TABULATED:
        record(reads, [(1, 1)] * 5, 2, [[fraction] for fraction in QUARTERS])
    tenths = [tenth / 10 for tenth in range(11)]
    for reads in (of(3, "abcde"), WALL, PATHS):
        record(reads, [(c, c) for c in (100, 200, 100, 200, 100)], 0,
               [*([fraction] for fraction in tenths), tenths])
        record(reads, [(10 * c, c) for c in (1000, 500, 1000, 500, 1000)], 0, [[0.9]])
    record(of(1, of(2, "ac"), of(2, "bd")), [(2 * c, c) for c in (100, 100, 50, 50)], 0,
           [[fraction] for fraction in QUARTERS])


if __name__ == "__main__":
    main()
