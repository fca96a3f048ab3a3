# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""What the checks in this folder share: they read the repository, and report problems."""
import functools
import pathlib
import re
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

ROOT = pathlib.Path(__file__).resolve().parents[2]
INCLUDE = ROOT / "include"
DIRECTIVE = re.compile(r"(?m)^[ \t]*#(.*\\\n)*.*$")


@functools.cache
def header_texts() -> dict[str, str]:
    """The text of each header of the library, by its path in an #include."""
    return {path.relative_to(INCLUDE).as_posix(): path.read_text()
            for path in sorted(INCLUDE.rglob("*.hpp"))}


def pages() -> dict[str, str]:
    """The text of the README and of each page of doc/, by its path from the root."""
    paths = [ROOT / "README.md", *sorted((ROOT / "doc").rglob("*.md"))]
    return {path.relative_to(ROOT).as_posix(): path.read_text() for path in paths}


def source_files() -> dict[str, pathlib.Path]:
    """The files of the root and of the source folders, by their paths from the root."""
    folders = ("include", "test", "example", "doc", ".ci")
    paths = [*ROOT.iterdir(), *(path for folder in folders for path in (ROOT / folder).rglob("*"))]
    return {path.relative_to(ROOT).as_posix(): path for path in sorted(paths)
            if path.is_file() and path.parent.name != "__pycache__"}


def interpreter_of(name: str) -> str:
    """What runs a script, by its ending or first line: bash, python3, ...; empty: it is none."""
    path = ROOT / name
    if path.suffix:
        return {".sh": "bash", ".py": "python3"}.get(path.suffix, "")
    with path.open("rb") as file:
        first = file.readline(200).decode(errors="replace")
    return first.split("/")[-1].split()[-1] if first.startswith("#!") else ""


def find(pattern: str, name: str, text: str) -> Iterator[tuple[str, re.Match[str]]]:
    """Each match in the text of a file, with its place as "name:line". ^ and $ match at lines."""
    for match in re.finditer(pattern, text, re.M):
        line = text.count("\n", 0, match.start()) + 1
        yield f"{name}:{line}", match


def blank(match: re.Match[str]) -> str:
    """Keeps the lines and the columns of what it removes."""
    return re.sub(r"[^\n]", " ", match.group(0))


def without_comments(text: str) -> str:
    """The text with comments and the insides of string literals blanked."""
    pattern = (r'R"(\w*)\((?:.|\n)*?\)\1"|"(?:\\.|[^"\\\n])*"'
               r"|(?<![0-9a-fA-F])'(?:\\.|[^'\\\n])+'|//[^\n]*|/\*(?:.|\n)*?\*/")
    return re.sub(pattern, blank, text)


def code_of(text: str) -> str:
    """The text with comments, string literals and preprocessor directives blanked."""
    return DIRECTIVE.sub(blank, without_comments(text))


class Block(NamedTuple):
    """A pair of braces in C++ code."""
    start: int  # the positions of the two braces
    end: int
    head: str  # the text before the block, back to the previous brace or semicolon
    body: str


def blocks(code: str) -> list[Block]:
    """All blocks of code without comments and literals, in the order in which they open."""
    found, opened, previous = [], [], 0
    for mark in re.finditer("[{};]", code):
        if mark[0] == "{":
            opened.append((mark.start(), code[previous:mark.start()].lstrip()))
        elif mark[0] == "}" and opened:
            start, head = opened.pop()
            found.append(Block(start, mark.start(), head, code[start + 1:mark.start()]))
        previous = mark.end()
    return sorted(found)


def reachable(starts: Iterable[str], successors: Callable[[str], Iterable[str]]) -> list[str]:
    """These nodes of a graph and all nodes that they lead to, the nearest first."""
    found = list(starts)
    for node in found:  # grows while it is read
        found += [other for other in successors(node) if other not in found]
    return found


def report(check: str, problems: list[str], *counts: str) -> int:
    """Prints the problems and a summary, and returns the exit code."""
    summary = ", ".join([*counts, f"{len(problems)} problems"])
    print(*problems, f"{check}: {summary}", sep="\n")
    return 1 if problems else 0
