#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Each test/compile/must_not_compile/*.cpp must fail to compile, and the first error that the
compiler prints, or a note of it, must have the text that the first line of the file names:
// error: <regex>
With `// only error: <regex>`, the file must also cause no other error.

A file with the first line `// warnings` has many cases. Exactly those of its lines that follow a
comment `// warning: <regex>` or `// refused: <regex>` must cause a warning or an error, with that
text. The library is included as a system header, as an installed one is, because compilers hide
most warnings of those. g++ 16 prints only the first such warning of a unit, so only clang must
print them all.

  must_not_compile.py [compiler...] [--only word]

The files are compiled as one unit, each in its own namespace, because parsing the headers takes
most of the time.

The README shows one file and g++'s message. Only the last line of that file may be refused."""
import argparse
import concurrent.futures
import os
import pathlib
import re
import subprocess
import sys

from repository import ROOT, report

FOLDER = ROOT / "test/compile/must_not_compile"
FLAGS = ["-std=c++20", "-isystem", str(ROOT / "include"), "-I", str(ROOT / "test"),
         "-fsyntax-only", "-ftemplate-backtrace-limit=0"]
NO_LIMIT = {True: "-ferror-limit=0", False: "-fmax-errors=0"}  # clang's word, and g++'s

WANTED = re.compile(r"// (?:only )?error: (.+)")
WANTED_WARNING = re.compile(r" *// warning: (.+)")
WANTED_REFUSAL = re.compile(r" *// refused: (.+)")
INCLUDE = re.compile(r"^#include <.*>.*$", re.M)
ERROR = re.compile(r"^\S.*?: (?:fatal )?error: ")
WARNING = re.compile(r"^\S.*?: warning: ")
NOTE = re.compile(r"^\S.*?: note: ")
CONTEXT = re.compile(r"^\S.*?: +(?:In instantiation of|required (?:from|by)|in .constexpr. exp)")
SHOWN = re.compile(r"(?s)<!-- from (test/compile/must_not_compile/\S+) -->.*?"
                   r"<!-- run by test/tools/must_not_compile.py -->\n```\n(.*?)\n```")


def one_source(files):
    includes, bodies = [], []
    for path in files:
        text = path.read_text()
        includes += INCLUDE.findall(text)
        bodies.append(f'namespace {path.stem} {{\n#line 1 "{path}"\n{INCLUDE.sub("", text)}\n}}\n')
    return "\n".join(dict.fromkeys(includes)) + "\n" + "".join(bodies)


def diagnostics_of(output: str, kind: re.Pattern[str]) -> list[list[str]]:
    """Each error or warning as a list of lines: the instantiations that it is in, itself, and its
    notes. The code that a compiler shows beside them is none of what it says."""
    errors, waiting = [], []
    for line in output.splitlines():
        if CONTEXT.match(line):
            waiting.append(line)
        elif ERROR.match(line) or WARNING.match(line):
            errors.append(waiting + [line])
            waiting = []
        elif NOTE.match(line) and errors:
            errors[-1] += waiting + [line]
            waiting = []
    return [lines for lines in errors if any(map(kind.match, lines))]


def warning_problems(compiler: str, path: pathlib.Path, errors: list[list[str]],
                     warnings: list[list[str]]) -> list[str]:
    name = path.relative_to(ROOT).as_posix()
    problems = []
    lines = path.read_text().splitlines()
    for number, previous in enumerate(lines, start=2):
        refusals = "\n".join(text for text in map("\n".join, errors) if f"{path}:{number}:" in text)
        if refused := WANTED_REFUSAL.match(previous):
            if not re.search(refused[1], refusals):
                problems.append(f"{name}:{number}: {compiler} does not say '{refused[1]}'")
            continue
        if refusals:
            problems.append(f"{name}:{number}: {compiler} refuses it:\n{refusals}")
        said = [line for warning in warnings for line in warning
                if WARNING.match(line) and warning_place(path, warning) == number]
        wanted = WANTED_WARNING.match(previous)
        if wanted and "clang" in compiler and not any(re.search(wanted[1], line) for line in said):
            problems.append(f"{name}:{number}: {compiler} does not warn '{wanted[1]}'")
        problems += [f"{name}:{number}: {compiler} warns, and must not:\n{line}"
                     for line in said if not wanted]
    return problems


def warning_place(path: pathlib.Path, warning: list[str]) -> int | None:
    """The line of this file from which the template with the warning was instantiated."""
    place = re.compile(rf"{re.escape(str(path))}:(\d+):.*"
                       r"(?:required from here|requested here|in .constexpr. expansion)")
    return next((int(found[1]) for found in map(place.match, warning) if found), None)


def problem_of(compiler, path, errors):
    """What is wrong, or None. Only the first error counts: a reader looks no further."""
    name = path.relative_to(ROOT).as_posix()
    wanted = WANTED.match(path.read_text())
    if not wanted:
        return f"{name}:1: the first line is // error: <regex>"
    own = [error for error in errors if any(line.startswith(f"{path}:") for line in error)]
    if not own:
        return f"{name}: compiles with {compiler}, and must not"
    said = "\n".join(line.partition(": ")[2] for line in own[0])
    if not re.search(wanted[1].strip(), said):
        return f"{name}: {compiler} first says something else than '{wanted[1]}':\n{said}"
    if wanted[0].startswith("// only") and len(own) > 1:
        return f"{name}: {compiler} reports a second error:\n" + "\n".join(own[1])
    return None


def readme_problems(compiler: str, files: list[pathlib.Path], errors: list[list[str]]) -> list[str]:
    shown = SHOWN.search((ROOT / "README.md").read_text())
    if not shown:
        return ["README.md: shows no file of test/compile/must_not_compile with its message"]
    path = ROOT / shown[1]
    if not path.exists():
        return [f"README.md: there is no {shown[1]}"]
    if path not in files:
        return []
    own = [text for text in map("\n".join, errors) if f"{path}:" in text]
    last = f"{path}:{len(path.read_text().splitlines())}:"
    problems = [f"README.md: {compiler} refuses a line that is shown as correct:\n{text}"
                for text in own if last not in text]
    printed = "\n".join(own)
    if "clang" not in compiler and " ".join(shown[2].split()) not in printed:
        problems.append(f"README.md: shows another message than {compiler} prints:\n{printed}")
    return problems


def check(compiler, files):
    command = [compiler, *FLAGS, NO_LIMIT["clang" in compiler], "-x", "c++", "-"]
    run = subprocess.run(command, input=one_source(files), capture_output=True, text=True,
                         env=os.environ | {"LC_ALL": "C"})
    errors, warnings = diagnostics_of(run.stderr, ERROR), diagnostics_of(run.stderr, WARNING)
    problems = []
    for path in files:
        if path.read_text().startswith("// warnings\n"):
            problems += warning_problems(compiler, path, errors, warnings)
        elif problem := problem_of(compiler, path, errors):
            problems.append(problem)
    return problems + readme_problems(compiler, files, errors)


def main():
    arguments = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    arguments.add_argument("compilers", nargs="*", default=["g++"])
    arguments.add_argument("--only", default="", help="only files with this word in their name")
    chosen = arguments.parse_args()
    files = sorted(path for path in FOLDER.glob("*.cpp") if chosen.only in path.name)
    if not files:
        sys.exit(f"must_not_compile: no file of {FOLDER} has '{chosen.only}' in its name")
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        problems = sum(pool.map(lambda compiler: check(compiler, files), chosen.compilers), [])
    counts = f"{len(files)} files", f"{len(chosen.compilers)} compilers"
    return report("must_not_compile", problems, *counts)


if __name__ == "__main__":
    sys.exit(main())
