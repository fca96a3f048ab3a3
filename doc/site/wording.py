# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Applies wording.txt, which replaces passages of the headers' comments. Its head has its form."""
import dataclasses
import fnmatch
import pathlib
import re
import sys

from headers import Declaration

LIST = pathlib.Path(__file__).resolve().with_name("wording.txt")
NOT_LINTED = set((LIST.parents[2] / "test/tools/not_linted.txt").read_text().splitlines())


@dataclasses.dataclass
class Replacement:
    headers: str  # a pattern of paths
    old: str
    new: str = ""
    is_used: bool = False


def read() -> list[Replacement]:
    found: list[Replacement] = []
    headers = ""
    for entry in re.findall(r"(?m)^[^#\n].*(?:\n  .*)*", LIST.read_text()):
        text = " ".join(entry[1:].split())
        if re.fullmatch(r"\[\S+\]", entry):
            headers = f"quorate/{entry[1:-1]}"
        elif entry.startswith("- ") and headers:
            found.append(Replacement(headers, text))
        elif entry.startswith("+ ") and found and not found[-1].new:
            found[-1].new = text
        else:
            sys.exit(f"{LIST.name}: expected [header.hpp], `- passage` or `+ text`, not: {entry}")
    return found


REPLACEMENTS = read()


def reword(path: str, declarations: list[Declaration]) -> None:
    """Changes the comments of these declarations of a header, and those of their members."""
    replacements = [each for each in REPLACEMENTS
                    if f"include/{path}" in NOT_LINTED and fnmatch.fnmatch(path, each.headers)]
    for declaration in declarations if replacements else ():
        for each in replacements:
            if each.old in " ".join(declaration.comment.split()):
                passage = r"\s+".join(map(re.escape, each.old.split()))
                parts = re.split(passage + ("" if each.new else " *"), declaration.comment)
                declaration.comment, each.is_used = each.new.join(parts).strip("\n"), True
        reword(path, declaration.members)


def unused() -> list[str]:
    """Call it after the headers have been read."""
    return [f"{LIST.name}: no comment of {each.headers} has this passage, or CI lints that header; "
            f"correct or remove it: {each.old}" for each in REPLACEMENTS if not each.is_used]
