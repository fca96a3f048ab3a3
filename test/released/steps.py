#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Applies the upgrade steps of doc/changelog.md to the release. README.md describes steps/.

  steps.py           fails if a step is not in the changelog, does not apply, or changes nothing
  steps.py FOLDER    writes the files of the release into a new folder, and applies the steps

Without the history of the repository, the exit code is 77."""
import dataclasses
import os
import pathlib
import re
import shutil
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.append(f"{sys.path[0]}/../support")
from cluster import ROOT, released_tree, temporary_folder  # noqa: E402

HERE = ROOT / "test/released"
[RELEASE] = re.findall(r"(?m)^release=(\w+)$", (HERE / "history.sh").read_text())
RECORD = f"test/released/{RELEASE}"


@dataclasses.dataclass
class Step:
    name: str
    rows: list[str]  # each is a part of a table row in the changelog
    gone: list[str]  # the names, headers and scripts that users must stop using
    diff: str


def read_step(file: pathlib.Path) -> Step:
    head, mark, rest = file.read_text().partition("diff --git ")
    fields: dict[str, list[str]] = {"Changelog": [], "Gone": []}
    for line in filter(None, head.splitlines()):
        key, _, value = line.partition(": ")
        if key not in fields or not value.strip():
            sys.exit(f"{file.name}: expected 'Changelog: TEXT', 'Gone: NAMES' or a diff: {line}")
        fields[key].append(value.strip())
    return Step(file.name, fields["Changelog"], " ".join(fields["Gone"]).split(), mark + rest)


def all_steps() -> list[Step]:
    return [read_step(file) for file in sorted(HERE.glob("steps/*"))]


def git_apply(step: Step, tree: pathlib.Path, *options: str) -> None:
    # Within a repository, git would silently ignore the paths of the diff.
    done = subprocess.run(["git", "apply", "--unidiff-zero", *options], input=step.diff, cwd=tree,
                          env=os.environ | {"GIT_DIR": os.devnull}, capture_output=True, text=True,
                          check=False, timeout=60)
    if done.returncode != 0:
        sys.exit(f"{step.name}: its diff does not apply:\n{done.stderr}")


def apply_steps(tree: pathlib.Path, *options: str) -> None:
    if (ROOT / RECORD).exists():
        shutil.copytree(ROOT / RECORD, tree / RECORD)
    for step in all_steps():
        if step.diff:
            git_apply(step, tree, *options)


def upgraded_tree() -> pathlib.Path:
    """A temporary copy of the release and of its record, after the steps."""
    tree = released_tree(RELEASE)
    apply_steps(tree)
    return tree


def upgraded_record() -> pathlib.Path:
    """A temporary copy of the record, after the steps. It needs no history."""
    tree = temporary_folder()
    apply_steps(tree, f"--include={RECORD}/*")
    return tree / RECORD


def problems_of(step: Step, changelog: str) -> list[str]:
    rows = [line for line in changelog.splitlines() if line.startswith("|")]
    problems = [f"no table row of doc/changelog.md contains: {text}" for text in step.rows
                if not any(text in row for row in rows)]
    if not step.rows:
        problems.append("it has no line 'Changelog: TEXT'")
    removed, added = (re.findall(rf"(?m)^{sign}(?!{sign * 2} )(.*)", step.diff)
                      for sign in ("[-]", "[+]"))
    if not step.gone and removed == added:
        problems.append("it changes nothing")
    return [f"{step.name}: {problem}" for problem in problems]


def main() -> int | str:
    if len(sys.argv) == 2 and not sys.argv[1].startswith("-") and not os.path.exists(sys.argv[1]):
        shutil.copytree(upgraded_tree(), sys.argv[1], symlinks=True)
        return 0
    if len(sys.argv) != 1:
        print(__doc__)
        return 2
    steps, changelog = all_steps(), (ROOT / "doc/changelog.md").read_text()
    if problems := [problem for step in steps for problem in problems_of(step, changelog)]:
        return "\n".join(problems)
    upgraded_tree()
    print(f"the {len(steps)} steps are in the changelog, and apply to {RELEASE}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
