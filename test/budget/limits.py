# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The format of budget.txt, and the decision whether measured figures agree with it. No I/O."""
from collections.abc import Collection, Iterable
from itertools import islice
from typing import NamedTuple

Figures = dict[str, tuple[float, ...]]  # by file, in the order of `columns(file)`

# The figures repeat to within half a percent, so nearly all of this is room for small changes.
TOLERANCE = 0.03
# A few more lines in a tiny header are no finding. This is about 6 KB of preprocessed text.
HEADER_SLACK = 0.002
TOOLCHAIN = "measured with "
INTRODUCTION = """\
# What each file costs to compile, as multiples of what test/budget/echo.cpp costs. A program has
# three figures: work, memory and code. A header has one: its size after preprocessing.
# Only `test/budget/run --write` writes this file: look at its diff before you commit it.
"""


class Budget(NamedTuple):
    toolchain: str
    figures: Figures


def is_program(file: str) -> bool:
    return file.endswith(".cpp")


def columns(file: str) -> tuple[str, ...]:
    return ("work", "memory", "code") if is_program(file) else ("text",)


def parse(text: str) -> Budget:
    """Raises ValueError if the text is not what `render` returns."""
    lines = [line for line in text.splitlines() if line.strip() and not line.startswith("#")]
    if not lines or not lines[0].startswith(TOOLCHAIN):
        raise ValueError(f"its first line does not begin with '{TOOLCHAIN.strip()}'")
    figures = {}
    for file, *numbers in map(str.split, lines[1:]):
        if file in figures or len(numbers) != len(columns(file)):
            raise ValueError(f"{file} needs exactly one line, with {', '.join(columns(file))}")
        figures[file] = tuple(map(float, numbers))
    return Budget(lines[0].removeprefix(TOOLCHAIN), figures)


def row(file: str, figures: tuple[float, ...]) -> str:
    return f"{file:44}" + "".join(f" {figure:7.3f}" for figure in figures)


def render(budget: Budget) -> str:
    rows = "".join(f"{row(*item)}\n" for item in budget.figures.items())
    return f"{INTRODUCTION}{TOOLCHAIN}{budget.toolchain}\n{rows}"


def renewal(file: str) -> str:
    return f"`test/budget/run --write --{'programs' if is_program(file) else 'headers'}`"


def findings(files: Collection[str], measured: Figures, recorded: Figures) -> list[str]:
    """One line for each disagreement. `files` are all that need a line, measured or not."""
    found = [f"{file}: it has a line, but is no public header or measured program any more. "
             f"Run {renewal(file)}." for file in recorded if file not in files]
    found += [f"{file}: it has no line. Run {renewal(file)}."
              for file in files if file not in recorded]
    for file, figures in measured.items():
        limits = recorded.get(file, figures)  # a missing line is reported above
        for column, figure, limit in zip(columns(file), figures, limits, strict=True):
            margin = limit * TOLERANCE + (0 if is_program(file) else HEADER_SLACK)
            if figure > limit + margin:
                found.append(f"{file}: {column} is {figure:.3f}, above the budget of {limit:.3f}. "
                             f"Make it cheaper, or accept the cost with {renewal(file)}.")
            elif figure < limit - margin:
                found.append(f"{file}: {column} is {figure:.3f}, below the budget of {limit:.3f}. "
                             f"Keep the gain with {renewal(file)}.")
    return found


def time_findings(file: str, ratios: Iterable[float], most: float) -> list[str]:
    """Load can spoil a measurement, so up to three are taken from `ratios`, until one passes."""
    if any(ratio <= most for ratio in islice(ratios, 3)):
        return []
    return [f"{file}: it takes more than {most} times the CPU time of the echo server, in each of "
            "three measurements. Make it cheaper; clang's -ftime-trace shows where."]
