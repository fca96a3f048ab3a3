#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Runs the usual linters on the files that are new since not_linted.txt was written: clang-tidy on
headers and sources (.clang-tidy has the checks), shellcheck on shell scripts, ruff on Python, and
mypy on Python outside test/.

    test/tools/lint.py [FILE...]    all new files, or these

New files are read together, as few sources that include them: each source would read Boost.Asio
anew, which takes longer than to check what is new. ruff is not in Debian 12, and its mypy
does not know the types of a current redis-py: they are installed to build/ruff and build/mypy."""
import os
import pathlib
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor

from repository import ROOT, interpreter_of

OLDER = ROOT / "test/tools/not_linted.txt"
RUFF = ROOT / "build/ruff"
MYPY = ROOT / "build/mypy"
# Paths that the build gives to tests.
PATHS = ["TEST_DIR", "KV_BINARY", "KV_CLIENT_BINARY", "KV_CTL_BINARY", "KV_ROCKSDB_BINARY",
         "ORDER_SERVER_BINARY", "STOCK_BINARY", "STOCK_CLIENT_BINARY", "SCRIPTS_BINARY",
         "PRELOADED_BINARY"]
# These replace syscall(2), as a benchmark does. So each is read with other files.
REPLACE_SYSCALL = {"test/devices/faulty_system.cpp": "preloaded",
                   "test/node/late_signal.cpp": "units"}
FLAGS = ["-std=c++20", "-Iinclude", "-Iexample", "-Itest", "-Wno-everything", "-Wnonnull",
         "-Wreserved-identifier",
         *(f'-DQUORATE_{name}="."' for name in PATHS)]


def new_files() -> list[str]:
    command = ["git", "ls-files", "--cached", "--others", "--exclude-standard"]
    listed = subprocess.run(command, cwd=ROOT, check=True, capture_output=True, text=True).stdout
    older = set(OLDER.read_text().splitlines())
    return [name for name in listed.splitlines() if name not in older and (ROOT / name).is_file()]


def run(command: list[str]) -> str:
    """What a linter objects to; empty if nothing."""
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    return "" if done.returncode == 0 else done.stdout + done.stderr[-2000:]


def tidy(files: list[str]) -> list[str]:
    """What clang-tidy says of headers, unit tests and other sources, one after the other."""
    shown = "|".join(files).replace(".", "[.]")
    # Older releases also search the system headers, which doubles the time.
    command = ["clang-tidy-22", "--quiet", "--config-file=.clang-tidy",
               f"--header-filter=/({shown})$"]
    kinds: dict[str, list[str]] = {}
    for name in files:
        kind = "headers" if name.endswith(".hpp") else "units" if "/unit/" in name else "others"
        kind = REPLACE_SYSCALL.get(name, kind)
        if kind == "others" and name.startswith("test/fuzz/"):  # all define the same entry point
            kind = name.replace("/", "_")
        if kind == "others" and name.startswith("test/net/"):  # its `tcp` conflicts with others
            kind = "net"
        if kind == "others" and name.startswith(
                ("test/bench/", "example/stock/stock.cpp", "example/shards/")):
            kind = name.split("/")[1]  # their global names conflict with others
        lines = kinds.setdefault(kind, [])
        lines.append(f'#define main main_{len(lines)}\n#include "{ROOT / name}"\n#undef main\n')
    with tempfile.TemporaryDirectory() as folder:
        for kind, lines in kinds.items():
            pathlib.Path(folder, f"{kind}.cpp").write_text("".join(lines))
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            return list(pool.map(
                lambda kind: run([*command, f"{folder}/{kind}.cpp", "--", *FLAGS]), kinds))


def check_types(files: list[str]) -> list[str]:
    """What mypy says of each. They are programs of their own, and may have equal names."""
    if files and not (MYPY / "mypy").exists():  # newer releases may find more, so they are named
        run([sys.executable, "-m", "pip", "install", "--quiet", "--target", str(MYPY),
             "mypy==2.5.0", "redis==8.2.1"])
    return [run(["env", f"PYTHONPATH={MYPY}", sys.executable, "-m", "mypy", "--strict",
                 "--untyped-calls-exclude=redis", f"--cache-dir={MYPY}/cache", name])
            for name in files]


def main() -> int:
    names = sys.argv[1:] or new_files()
    kinds = {name: interpreter_of(name) for name in names}
    shell = [name for name, kind in kinds.items() if kind in ("bash", "sh")]
    python = [name for name, kind in kinds.items() if kind == "python3"]
    # What must not compile, what old releases wrote, and what is for another system or needs a
    # library that may be missing, is no matter of clang-tidy.
    exempt = "test/must_not_compile/", "test/released/", "test/platforms/", "test/bench/cowsql"
    code = [name for name in names if not name.startswith(exempt) and "/windows_" not in name]
    sources = [name for name in code if name.endswith((".hpp", ".cpp"))]
    objections = tidy(sources)
    if shell:
        objections.append(run(["shellcheck", "--external-sources", *shell]))
    if python:
        if not (RUFF / "bin/ruff").exists():
            run([sys.executable, "-m", "pip", "install", "--quiet", "--target", str(RUFF), "ruff"])
        objections.append(run([str(RUFF / "bin/ruff"), "check", "--line-length=100",
                               "--select=E,F,W,B,ANN,UP", *python]))
        objections += check_types([name for name in python if not name.startswith("test/")])
    print("".join(objections), end="")
    print(f"lint: {len(sources)} C++ files, {len(shell) + len(python)} scripts, "
          f"{sum(map(bool, objections))} objections")
    return 1 if any(objections) else 0


if __name__ == "__main__":
    sys.exit(main())
