#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""page.py STOCK STOCK2 STOCK_CLIENT QUORATECTL: runs the commands of doc/changing_a_service.md.

They are one script, which runs on free ports in a directory that looks like the repository. A line
that begins with # shows a line of the output, in which ... stands for any text."""
import contextlib
import functools
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "test/servers/serve"))
from cluster import free_port  # noqa: E402

HELPER = "example/stock/cluster"


@functools.cache
def replacement(_address: str) -> str:
    return f"127.0.0.1:{free_port()}"


def with_free_ports(text: str) -> str:
    return re.sub(r"127\.0\.0\.1:\d+", lambda found: replacement(found[0]), text)


def run(commands: str, folder: pathlib.Path) -> str:
    programs = folder / "build/demo/bin"
    programs.mkdir(parents=True)
    names = "stock", "stock2", "stock_client", "quoratectl"
    for name, program in zip(names, sys.argv[1:], strict=True):
        (programs / name).symlink_to(os.path.abspath(program))
    (folder / HELPER).parent.mkdir(parents=True)
    (folder / HELPER).write_text(with_free_ports((ROOT / HELPER).read_text()))
    output = folder / "output"
    with output.open("w") as file, subprocess.Popen(
            ["bash", "-ec", with_free_ports(commands)], cwd=folder, stdout=file, stderr=file,
            env=os.environ | {"TMPDIR": str(folder)}, start_new_session=True) as shell:
        with contextlib.suppress(subprocess.TimeoutExpired):
            shell.wait(240)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(shell.pid, signal.SIGKILL)
    assert shell.returncode == 0, output.read_text()
    return output.read_text()


def main() -> None:
    if len(sys.argv) != 5:
        sys.exit(__doc__)
    page = (ROOT / "doc/changing_a_service.md").read_text()
    commands = "".join(re.findall(r"(?s)```sh\n(.*?)```", page))
    with tempfile.TemporaryDirectory() as folder:
        output = run(commands, pathlib.Path(folder))
    shown = re.findall(r"(?m)^# (.*)", commands)
    assert shown, "the page shows no output"
    lines = iter(output.splitlines())
    for line in shown:
        pattern = ".*".join(map(re.escape, line.split("...")))
        assert any(re.fullmatch(pattern, each) for each in lines), f"no line {line}:\n{output}"
    print(output)


if __name__ == "__main__":
    main()
