#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Tests test/run --long and --list, and the rebuild of a stale precompiled header. The real scripts
run in a small repository that has its own long parts."""
import os
import pathlib
import re
import shutil
import signal
import subprocess
import tempfile
import unittest

TOOLS = pathlib.Path(__file__).resolve().parent
STEPS = """install_compilers() { :; }
# === pair: two steps
run_first() { # 3: passes
    check echo first runs
}
run_second() { # 4: does what the test wants
    eval "$SECOND"
}
# === single: one step
run_single() { # 5: passes
    check echo single runs
}
"""
# Like a package, the update gives the header an old modification time.
UPDATE = """set -e
source test/tools/builds.sh
mkdir system
cat >CMakeLists.txt <<.
cmake_minimum_required(VERSION 3.25)
project(small CXX)
add_executable(main main.cpp)
target_include_directories(main SYSTEM PRIVATE system)
target_precompile_headers(main PRIVATE <value.h>)
.
echo 'int main() { return value; }' >main.cpp
echo 'int const value = 10;' >system/value.h
compile $BUILD main
compile $BUILD main | grep 'no work to do'
echo 'int const value = 0;' >system/value.h
touch -d 2001-01-01 system/value.h
touch main.cpp
compile $BUILD main
build/$BUILD/main
"""


class Run(unittest.TestCase):
    def setUp(self) -> None:
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(" with space")))
        shutil.copytree(TOOLS, self.root / "test/tools")
        shutil.copy(TOOLS.parent / "run", self.root / "test")
        (self.root / "test/tools/check_long.sh").write_text(STEPS)
        self.shell("mkdir build; echo 1 0 >build/echo.txt; echo build >.gitignore; git init -q")
        self.first_commit = self.commit()

    def start(self, command: str, **variables: str) -> subprocess.Popen[str]:
        return subprocess.Popen(
            ["env", "--default-signal=INT", "bash", "-c", command], cwd=self.root, text=True,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True,
            env={"PATH": os.environ["PATH"], "SECOND": "check echo second runs", **variables})

    def shell(self, command: str, status: int = 0, **variables: str) -> str:
        with self.start(command, **variables) as process:
            output = process.communicate(timeout=600)[0]
        self.assertEqual(process.returncode, status, output)
        return output

    def commit(self) -> str:
        return self.shell("git add -A && git -c user.name=test -c user.email=test@localhost "
                          "commit -q --allow-empty -m test && git rev-parse HEAD")[:8]

    def steps_run(self, names: str = "", status: int = 0, **variables: str) -> list[str]:
        output = self.shell(f"test/run --long {names}", status, **variables)
        return re.findall(r"(?m)^(\w+) runs$", output)

    def assert_listed(self, row: str) -> None:
        self.assertIn(row, " ".join(self.shell("test/run --list").split()))

    def test_a_pass_counts_until_the_sources_change(self) -> None:
        self.assert_listed("pair ~7 never")
        self.assertEqual(self.steps_run("pair first"), ["first", "second"])
        self.assert_listed(f"pair 2 {self.first_commit} ")
        self.assertEqual(self.steps_run(), ["single"])
        self.assertEqual(self.steps_run("second"), ["second"])
        for change in "echo 1 >new", "echo 2 >new", "echo >>.gitignore":
            self.shell(change)
            self.assertEqual(self.steps_run("pair"), ["first", "second"])
            self.assert_listed(f"pair 2 {self.first_commit}+")
        commit = self.commit()
        self.steps_run("first")
        self.assert_listed(f"pair 2 see its steps two steps first 1 {commit} ")

    def test_a_copy_without_history_continues_too(self) -> None:
        shutil.rmtree(self.root / ".git")
        self.steps_run("pair")
        self.assertEqual(self.steps_run(), ["single"])
        self.shell("touch new")
        self.assertEqual(self.steps_run("pair"), ["first", "second"])

    def test_a_skip_is_not_a_pass(self) -> None:
        for step in "check true; check sh -c 'exit 77'", "check echo 'skipped: a case'", ":":
            self.steps_run(status=77, SECOND=step)
            self.assert_listed(f"second ~4 never [skipped at {self.first_commit}]")
        self.assertEqual(self.steps_run(), ["second"])

    def test_a_failure_cancels_an_earlier_pass(self) -> None:
        self.steps_run()
        for step in "check false; check true", "check true; exit 0":
            self.steps_run("second", status=1, SECOND=step)
            self.assert_listed(f"[failed at {self.first_commit}]")
            self.assertEqual(self.steps_run(), ["second"])

    def test_a_shortened_or_disturbed_step_is_not_recorded(self) -> None:
        self.steps_run("second", QUORATE_SEEDS="1")
        self.steps_run("second", SECOND="check touch new")
        self.assert_listed("second ~4 never")

    def test_an_interrupted_run_ends_all_its_processes_and_continues(self) -> None:
        waits = "python3 -c 'import os, time; os.write(1, b\"waits\\n\"); time.sleep(120)'"
        step = f"check side_by_side {waits} -- {waits} >&9"
        with self.start("exec test/run --long 9>&1", SECOND=step) as process:
            for _ in range(2):
                self.assertTrue("waits\n" in process.stdout)
            os.killpg(process.pid, signal.SIGINT)
            process.communicate(timeout=60)  # any process that survives keeps the pipe open
        self.assertEqual(process.returncode, 130)
        self.assertEqual(self.steps_run(), ["second", "single"])

    def test_an_unknown_name_runs_nothing(self) -> None:
        for name in "pai", "''":
            self.assertEqual(self.steps_run(f"first {name}", status=2), [])

    def test_each_real_step_is_listed_under_its_own_name(self) -> None:
        shutil.copy(TOOLS / "check_long.sh", self.root / "test/tools")
        listed = re.findall(r"(?m)^ *(\w+) +~\d", self.shell("test/run --list"))
        functions = self.shell("source test/tools/check_long.sh; compgen -A function run_").split()
        self.assertLessEqual({name.removeprefix("run_") for name in functions}, set(listed))
        self.assertEqual(len(listed), len(set(listed)))

    def test_clang_rebuilds_after_a_system_update(self) -> None:
        self.shell(UPDATE, BUILD="clang")

    def test_gcc_rebuilds_after_a_system_update(self) -> None:
        self.shell(UPDATE, BUILD="gcc")


if __name__ == "__main__":
    unittest.main()
