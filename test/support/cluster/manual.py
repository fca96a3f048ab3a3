# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Runs the commands of a page of the manual."""
import contextlib
import os
import pathlib
import re
import subprocess
from collections.abc import Iterable, Mapping

from .checks import PATIENCE
from .ports import reserve_port
from .processes import Scope, temporary_folder

ROOT = pathlib.Path(__file__).resolve().parents[3]


def released_tree(release: str, *paths: str) -> pathlib.Path:
    """A temporary copy of these paths of a release, or of all. Exits with 77 without a history."""
    tree = temporary_folder()
    extract = ('set -o pipefail && . test/released/history.sh && need_history "$2" && '
               'git archive "${@:2}" | tar -xC "$1"')
    if status := subprocess.call(["bash", "-c", extract, "release", tree, release, *paths],
                                 cwd=ROOT):
        raise SystemExit(status)
    return tree


def blocks_of(page: str | pathlib.Path, test: str = "") -> list[str]:
    """The code blocks after `<!-- run by TEST -->`, or all shell blocks if no test is given. Both
    paths are relative to the repository."""
    start = rf"<!-- run by {re.escape(test)} -->\n```\w+" if test else "```sh"
    blocks = re.findall(rf"(?s){start}\n(.*?)```", (ROOT / page).read_text())
    assert blocks, f"{page} has no block that begins with {start}"
    return blocks


def with_reserved_ports(text: str, ports: dict[str, int] | None = None) -> str:
    """Replaces the ports of the manual, which are 7001 to 7999. Texts that share the dictionary
    get the same replacements."""
    chosen = {} if ports is None else ports

    def replace(found: re.Match[str]) -> str:
        if found[0] not in chosen:
            chosen[found[0]] = reserve_port()
        return str(chosen[found[0]])
    return re.sub(r"\b7(?!000)\d{3}\b", replace, text)


def run_script(script: str, programs: Iterable[str | pathlib.Path] = (),
               files: Mapping[str, str | pathlib.Path] | None = None,
               seconds: float = 2 * PATIENCE) -> str:
    """Runs shell commands in a new folder, and then ends what they have started. They must succeed.
    Returns what they have printed.

    The programs are in PATH and in build/demo/bin. `files` maps further paths to their text, or to
    the target of a link."""
    with contextlib.closing(Scope()) as scope:
        folder, output = scope.folder / "work", scope.folder / "output"
        binaries = folder / "build/demo/bin"
        binaries.mkdir(parents=True)
        for program in programs:
            (binaries / os.path.basename(program)).symlink_to(os.path.abspath(program))
        for name, content in (files or {}).items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            if isinstance(content, str):
                (folder / name).write_text(content)
            else:
                (folder / name).symlink_to(content)
        environment = {"PATH": f"{binaries}:{os.environ['PATH']}", "TMPDIR": str(folder),
                       "no_proxy": "*"}
        with output.open("ab") as file, contextlib.suppress(subprocess.TimeoutExpired):
            shell = scope.spawn("bash", "-ec", script, cwd=folder, stdout=file, stderr=file,
                                env=os.environ | environment)
            shell.wait(seconds)
        printed = output.read_text(errors="replace")
        assert shell.returncode is not None, f"not finished within {seconds} s:\n{printed}"
        assert shell.returncode == 0, f"exit code {shell.returncode}:\n{printed}"
        return printed


def expect_lines(shown: Iterable[str], output: str) -> None:
    """The output has these lines in this order, where ... stands for any text."""
    lines = iter(output.splitlines())
    for line in shown:
        pattern = ".*".join(map(re.escape, line.split("...")))
        assert any(re.fullmatch(pattern, each) for each in lines), f"no line {line}:\n{output}"


def run_page(page: str, test: str, programs: Iterable[str | pathlib.Path],
             files: Mapping[str, str | pathlib.Path] | None = None, shown_min: int = 0) -> str:
    """Runs `blocks_of(page, test)` as one script, on reserved ports and without using /tmp.

    With `shown_min`, at least so many lines begin with #. Each shows a line of the output, in
    which ... stands for any text."""
    ports: dict[str, int] = {}
    script = "".join(blocks_of(page, test)).replace("/tmp/", "")
    script = with_reserved_ports(script, ports)
    output = run_script(script, programs, {
        name: with_reserved_ports(content, ports) if isinstance(content, str) else content
        for name, content in (files or {}).items()})
    shown = re.findall(r"(?m)^# (.*)", script) if shown_min else []
    assert len(shown) >= shown_min, f"{page} shows only {len(shown)} lines of output"
    expect_lines(shown, output)
    return output
