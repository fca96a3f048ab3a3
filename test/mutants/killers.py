# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The format of test/mutants/matrix.txt, which names one killer for each mutant."""
import pathlib
import typing
from collections.abc import Iterable

HERE = pathlib.Path(__file__).resolve().parent
MATRIX = HERE / "matrix.txt"
SCRIPTS = HERE.parent / "protocol/scripts"
HEAD = """\
# Written by test/mutants/run; do not edit it. For each mutant of table.txt, it names one script of
# test/protocol/scripts or one test case that passes without the mutant and fails with it.
| Mutant | Bug | Script | Test case | What fails |
|---|---|---|---|---|
"""


class Killer(typing.NamedTuple):
    name: str
    is_script: bool = False


class Row(typing.NamedTuple):
    mutant: str
    bug: str
    killer: Killer
    how: str


def parse(matrix: str) -> dict[str, Row]:
    """The rows by mutant, in the order of the text."""
    rows = {}
    for line in matrix.splitlines():
        if line.startswith("| `"):
            mutant, bug, script, case, how = [cell.strip(" `") for cell in line.split("|")][1:6]
            killer = Killer(case) if script == "-" else Killer(script, is_script=True)
            rows[mutant] = Row(mutant, bug, killer, how)
    return rows


def line_of(row: Row) -> str:
    script, case = (row.killer.name, "-") if row.killer.is_script else ("-", row.killer.name)
    return f"| `{row.mutant}` | {row.bug} | {script} | {case} | {row.how} |"


def text_of(rows: Iterable[Row]) -> str:
    return HEAD + "".join(line_of(row) + "\n" for row in rows)
