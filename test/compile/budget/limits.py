# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The format of budget.txt, and the decision whether measured figures agree with it. No I/O."""
from collections.abc import Collection, Iterable
from itertools import islice
from typing import NamedTuple

Figures = dict[str, tuple[float, ...]]  # by file, in the order of `columns(file)`

# The figures repeat to within half a percent, so nearly all of this is room for small changes.
TOLERANCE = 0.03
TOOLCHAIN = "measured with "
RENEWAL = "`test/compile/budget/run --write`"
# The two lines of what a user of quorate::serve compiles the first time.
FIRST_BUILD_FRONT_END = "first_service_build:front_end"
FIRST_BUILD_OPTIMIZED = "first_service_build:optimized"
INTRODUCTION = """\
# What each file costs to compile, as multiples of what echo.cpp costs. A program has
# three figures: work, memory and code.
# The first build of a service has two lines: the work of the compiler's front end on quorate's two
# libraries, and the code of all four files at -O2.
# Only `test/compile/budget/run --write` writes this file: look at its diff before you commit it.
"""


class Budget(NamedTuple):
    toolchain: str
    figures: Figures


def columns(file: str) -> tuple[str, ...]:
    if file == FIRST_BUILD_FRONT_END:
        return ("work",)
    if file == FIRST_BUILD_OPTIMIZED:
        return ("code",)
    return ("work", "memory", "code")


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


def findings(files: Collection[str], measured: Figures, recorded: Figures) -> list[str]:
    """One line for each disagreement. `files` are all that need a line, measured or not."""
    found = [f"{file}: it has a line, but is no measured program any more. "
             f"Run {RENEWAL}." for file in recorded if file not in files]
    found += [f"{file}: it has no line. Run {RENEWAL}."
              for file in files if file not in recorded]
    for file, figures in measured.items():
        limits = recorded.get(file, figures)  # a missing line is reported above
        for column, figure, limit in zip(columns(file), figures, limits, strict=True):
            margin = limit * TOLERANCE
            if figure > limit + margin:
                found.append(f"{file}: {column} is {figure:.3f}, above the budget of {limit:.3f}. "
                             f"Make it cheaper, or accept the cost with {RENEWAL}.")
            elif figure < limit - margin:
                found.append(f"{file}: {column} is {figure:.3f}, below the budget of {limit:.3f}. "
                             f"Keep the gain with {RENEWAL}.")
    return found


def work_findings(measured: Figures, work_max: dict[str, float]) -> list[str]:
    """One line for each program that exceeds a fixed limit, which --write does not move."""
    work = {file: measured[file][columns(file).index("work")]
            for file in work_max if file in measured}
    return [f"{file}: work is {figure:.3f}, above its fixed limit of {work_max[file]}. "
            "Make it cheaper; clang's -ftime-trace shows where."
            for file, figure in work.items() if figure > work_max[file]]


def share_findings(measured: Figures, file: str, other: str, share: float) -> list[str]:
    """Like `work_findings`, for a limit that is a share of another program's work."""
    if other not in measured:
        return []
    most = share * measured[other][columns(other).index("work")]
    return work_findings(measured, {file: round(most, 3)})


def time_findings(file: str, ratios: Iterable[float], most: float) -> list[str]:
    """Load can spoil a measurement, so up to three are taken from `ratios`, until one passes."""
    if any(ratio <= most for ratio in islice(ratios, 3)):
        return []
    return [f"{file}: it takes more than {most} times the CPU time of the echo server, in each of "
            "three measurements. Make it cheaper; clang's -ftime-trace shows where."]
