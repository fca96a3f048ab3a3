#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Runs the usual linters on the files that are new since not_linted.txt was written: clang-tidy on
headers and sources (.clang-tidy has the checks), shellcheck on shell scripts, ruff on Python, and
mypy on Python outside test/.

    test/tools/lint.py [FILE...]    all new files, or these

clang-tidy reads the files together, in three large units, because parsing Boost and the library
takes far longer than checking one file. Fewer units would need too much memory. The unit of the
headers instantiates the node's engine, through the *src.hpp files. Those of test/library and of
the other sources see only its declaration, so they do not instantiate it again for each test's
policies. They instantiate all other templates as usual.

ruff is not in Debian 12, and its mypy does not know the types of a current redis-py: they are
installed to build/ruff and build/mypy."""
import os
import pathlib
import re
import subprocess
import sys
import tempfile

from repository import ROOT, files_matching, interpreter_of
from supported import with_includes

OLDER = ROOT / "test/tools/not_linted.txt"
RUFF = ROOT / "build/ruff"
MYPY = ROOT / "build/mypy"
# Paths that the build gives to tests.
PATHS = ["TEST_DIR", "KV_BINARY", "KV_CLIENT_BINARY", "KV_CTL_BINARY", "KV_ROCKSDB_BINARY",
         "ORDER_SERVER_BINARY", "STOCK_BINARY", "STOCK_CLIENT_BINARY", "SCRIPTS_BINARY",
         "PRELOADED_BINARY"]
# These replace system calls or operator new, as other files do. So they are read apart, as is
# sqlite_db.cpp, whose short global names would hide those of other files.
PRELOADED = files_matching("test/servers/devices/faulty_system.cpp", "test/tools/huge_pages.cpp",
                           "test/library/raw/allocations.cpp", "example/sqlite_log/sqlite_db.cpp")
# These sources are read with the headers: the global names of the benchmarks conflict with those of
# tests, and only the simulated engine instantiates some templates of the simulator.
WITH_HEADERS = files_matching("test/bench/", "test/support/simulated_engine.cpp")
# So are these, each in a namespace of its own. Add a source here if its global names conflict.
IN_NAMESPACE = files_matching(
    "example/outbox/", "example/shards/", "example/stock/stock.cpp", "example/stock/stock2.cpp",
    "example/member_file/", "example/scores/",
    "example/threads/", "test/compile/embedding/node.cpp", "test/fuzz/", "test/library/net/",
    "test/servers/groups/client.cpp", "test/servers/groups/sample.cpp",
    "test/servers/groups/separate_server.cpp", "example/raw_cluster/", "example/tutorial/")
# These headers are read with the sources: their `counter` conflicts with that of the benchmarks.
WITH_SOURCES = files_matching("test/library/node/")
# What is only compiled, what old releases wrote, and what is for another system or needs a library
# that may be missing, is no matter of clang-tidy. rules_src.hpp would only add a second engine,
# and so would the nodes of doc/own_policies.md.
EXEMPT = files_matching("test/compile/must_not_compile/", "test/released/", "test/platforms/",
                        "test/compile/own_functions/program.cpp",
                        "test/bench/cowsql.cpp", "test/bench/rocksdb_log.cpp",
                        "example/grpc_cluster/", "example/notes/",
                        "**/windows_*", "include/quorate/rules_src.hpp",
                        "example/own_clock/main.cpp", "example/own_rule/main.cpp",
                        "example/own_transport/main.cpp", "example/sqlite_log/one_node.cpp")
ENGINE = "include/quorate/driver/engine.hpp"
ENGINE_GUARD = "QUORATE_DRIVER_ENGINE_HPP"
# clang-tidy skips system headers. A header of the library is one, unless a unit has included it by
# its full path before any other file does.
FLAGS = ["-std=c++20", "-Iinclude", "-Iexample", "-Itest", "-Wno-everything", "-Wnonnull",
         "-Wreserved-identifier", "--system-header-prefix=quorate/", "-DQUORATE_OMIT_ADDED_FIELDS",
         *(f'-DQUORATE_{name}="."' for name in PATHS)]


def new_files() -> list[str]:
    command = ["git", "ls-files", "--cached", "--others", "--exclude-standard"]
    listed = subprocess.run(command, cwd=ROOT, check=True, capture_output=True, text=True).stdout
    older = {line for line in OLDER.read_text().splitlines() if not line.startswith("#")}
    if missing := sorted(older.difference(listed.splitlines())):
        sys.exit(f"{OLDER.name}: there is no {', '.join(missing)}: write the new path of a moved "
                 "file, and remove the line of a deleted one")
    return [name for name in listed.splitlines() if name not in older and (ROOT / name).is_file()]


def run(command: list[str]) -> str:
    """What a linter objects to; empty if nothing."""
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    return "" if done.returncode == 0 else done.stdout + done.stderr[-2000:]


def includes_of(name: str) -> str:
    """The #include lines of a file, with the conditions around them, for use in another folder."""
    path = ROOT / name
    lines = re.findall(r"^#(?:include|if|elif|else|endif).*\n", path.read_text(), re.M)
    return re.sub(r'(?<=#include ")[^"]+',
                  lambda m: str(path.parent / m[0]) if (path.parent / m[0]).exists() else m[0],
                  "".join(lines))


def rank(name: str) -> tuple[bool, bool, bool, int]:
    """A header of the library comes before all files that include it. A source comes after the
    files that its global names could disturb."""
    header = name.removeprefix("include/")
    includes = len(with_includes(header)) if header != name else 0
    return name.endswith(".cpp"), name in WITH_HEADERS, header == name, includes


def units_of(files: list[str]) -> dict[str, str]:
    """The names and texts of the few sources that include these files."""
    units: dict[str, str] = {}
    for number, name in enumerate(sorted(files, key=rank)):
        text = f'#include "{ROOT / name}"\n'
        for entry in ("main", "LLVMFuzzerTestOneInput"):
            text = f"#define {entry} {entry}_{number}\n{text}#undef {entry}\n"
        is_header = name.endswith(".hpp") and name not in WITH_SOURCES
        if is_header or name in WITH_HEADERS:
            unit = "headers"
        elif name in IN_NAMESPACE:
            unit, text = "headers", f"{includes_of(name)}namespace file_{number} {{\n{text}}}\n"
        elif name in PRELOADED:
            unit = "preloaded"
        else:
            unit = "library" if name.startswith("test/library/") else "sources"
        units[unit] = units.get(unit, "") + text
    # The guard hides the engine's functions, but its includes are needed.
    for unit in units.keys() & {"library", "sources"}:
        units[unit] = f"{includes_of(ENGINE)}#define {ENGINE_GUARD}\n{units[unit]}"
    return units


def cpu_seconds() -> float:
    """The CPU time of the child processes that have ended."""
    times = os.times()
    return times.children_user + times.children_system


def tidy(files: list[str]) -> list[str]:
    """What clang-tidy says of each unit, one after the other to save memory."""
    shown = "|".join(files).replace(".", "[.]")
    # Older releases also search the system headers, which doubles the time.
    command = ["clang-tidy-22", "--quiet", "--config-file=.clang-tidy",
               f"--header-filter=(^|/)({shown})$"]
    objections = []
    with tempfile.TemporaryDirectory() as folder:
        for unit, text in units_of(files).items():
            source = pathlib.Path(folder, f"{unit}.cpp")
            source.write_text(text)
            before = cpu_seconds()
            objections.append(run([*command, str(source), "--", *FLAGS]))
            print(f"lint: the unit {unit} took {cpu_seconds() - before:.0f} CPU seconds")
    return objections


def check_types(files: list[str]) -> list[str]:
    """What mypy says of each. They are programs of their own, and may have equal names."""
    if files and not (MYPY / "mypy").exists():  # newer releases may find more, so they are named
        run([sys.executable, "-m", "pip", "install", "--quiet", "--target", str(MYPY),
             "mypy==2.5.0", "redis==8.2.1"])
    # The site's scripts import modules of test/tools, and the older doc/site/headers.py.
    return [run(["env", f"PYTHONPATH={MYPY}", "MYPYPATH=doc/site:test/tools", sys.executable, "-m",
                 "mypy", "--strict", "--follow-imports=silent", "--untyped-calls-exclude=redis",
                 "--untyped-calls-exclude=headers", f"--cache-dir={MYPY}/cache", name])
            for name in files]


def main() -> int:
    names = sys.argv[1:] or new_files()
    kinds = {name: interpreter_of(name) for name in names}
    shell = [name for name, kind in kinds.items() if kind in ("bash", "sh")]
    python = [name for name, kind in kinds.items() if kind == "python3"]
    sources = [name for name in names if name.endswith((".hpp", ".cpp")) and name not in EXEMPT]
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
