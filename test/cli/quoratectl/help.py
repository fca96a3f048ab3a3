#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Tests the help of quoratectl, its warnings, and its completion in an interactive bash.

  help.py QUORATECTL [unittest's arguments]"""
import os
import pathlib
import re
import select
import socket
import sys
import unittest

from cluster import ROOT, execute, run, run_unittests, temporary_folder

QUORATECTL = pathlib.Path([*sys.argv, ""][1]).absolute()
SCRIPT = ROOT / "packaging/bash/quoratectl"


class Help(unittest.TestCase):
    def test_each_command_is_explained_without_a_server(self) -> None:
        everything = run(QUORATECTL, "--help")
        self.assertEqual(everything.splitlines()[2], "Examples:")
        commands = set(re.findall(r"(?m)^  ([a-z]\S+)", everything.partition("Usage:")[2]))
        self.assertLessEqual({"members", "replace", "catalog"}, commands)
        with socket.create_server(("127.0.0.1", 0)) as server:
            at = f"127.0.0.1:{server.getsockname()[1]}"
            for command in commands:
                text = run(QUORATECTL, "--at", at, command, "--help")
                self.assertRegex(text, rf"\AUsage.*: quoratectl {command}\b")
                self.assertEqual("--rate" in text, command == "backup")
                everything += text
            self.assertEqual(select.select([server], [], [], 0)[0], [])
        self.assertLessEqual(max(map(len, everything.splitlines())), 100)
        self.assertEqual(run(QUORATECTL, "help", "add"), run(QUORATECTL, "-h", "ADD", 4, "--wait"))
        self.assertIn("did you mean 'replace'?", run(QUORATECTL, "repalce", "--help", code=2))

    def test_an_unused_flag_warns_and_leaves_the_output_alone(self) -> None:
        done = execute(QUORATECTL, "completion", "bash", "--rate=5")
        self.assertEqual((done.returncode, done.stdout), (0, SCRIPT.read_text()))
        self.assertEqual(done.stderr, "quoratectl: warning: --rate has no effect on 'completion'\n")

    def test_tab_completes_in_bash(self) -> None:
        folder = temporary_folder()
        (folder / "quoratectl").symlink_to(QUORATECTL)
        (folder / "my file.crt").touch()
        lines = {"--at 127.0.0.1:1 mem\t--js\t": "--at|127.0.0.1:1|members|--json",
                 "cat\tad\t": "catalog|adopt",
                 "plan add 4 h:1 le\t": "plan|add|4|h:1|learner",
                 "--cacert my\t--key=my\t": "--cacert|my file.crt|--key=my file.crt",
                 "remove my\t": "remove|my"}
        # Ctrl-A returns to the start of the line, so that the command is only printed.
        keys = f"source '{SCRIPT}'\nshow() (shift; IFS='|'; echo \"$*\")\n" + "".join(
            f"~/quoratectl {line}\x01show \n" for line in lines)
        (folder / "keys").write_text(keys)
        with (folder / "keys").open() as typed:  # setsid keeps bash from the real terminal
            done = execute("setsid", "bash", "--norc", "-i", stdin=typed, cwd=folder,
                           env={"HOME": folder, "PATH": os.environ["PATH"], "INPUTRC": os.devnull})
        self.assertEqual(done.stdout.splitlines(), list(lines.values()), done.stderr)


if __name__ == "__main__":
    if not QUORATECTL.is_file():
        sys.exit(__doc__)
    run_unittests(sys.argv[2:])
