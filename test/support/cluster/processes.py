# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Processes and temporary folders that cannot outlive the script."""
import atexit
import contextlib
import functools
import os
import pathlib
import re
import signal
import subprocess
import tempfile
from collections.abc import Iterable, Mapping
from typing import Any, Self

from .checks import PATIENCE, until

# Waits for the end of its input, which also comes if the script is killed. With `set -m`, the
# subshell leaves the process group that it kills.
GUARD = """
trap '' HUP INT TERM
read -r
set -m
(
    kill -KILL -- -$$
    findmnt -lno TARGET | grep -F "$1/" | sort -r | xargs -r -d '\\n' umount -l
    rm -rf "$1" || { sleep 1; rm -rf "$1"; }
) &
wait
"""


class Scope:
    """A process group and a folder. A guard process removes both, however the script ends."""

    def __init__(self, parent: str | None = None) -> None:
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="quorate.", dir=parent)).resolve()
        self.children: list[subprocess.Popen[Any]] = []
        self.guard = subprocess.Popen(
            ["bash", "-c", GUARD, "guard", self.folder], stdin=subprocess.PIPE,
            stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, process_group=0)

    def spawn(self, *command: object, **options: Any) -> subprocess.Popen[Any]:  # noqa: ANN401
        options.setdefault("stdin", subprocess.DEVNULL)
        child = subprocess.Popen([*map(str, command)], process_group=self.guard.pid, **options)
        self.children.append(child)
        return child

    def close(self) -> None:
        for child in self.children:
            child.kill()
            child.wait()
        self.guard.communicate()


@functools.cache
def script_scope(parent: str | None) -> Scope:
    scope = Scope(parent)
    atexit.register(scope.close)
    return scope


def temporary_folder(parent: str | None = None) -> pathlib.Path:
    return pathlib.Path(tempfile.mkdtemp(prefix="", dir=script_scope(parent).folder))


def spawn(*command: object, **options: Any) -> subprocess.Popen[Any]:  # noqa: ANN401
    """Takes the options of Popen. The process and its descendants end with the script."""
    return script_scope(None).spawn(*command, **options)


def execute(*command: object, seconds: float = 3 * PATIENCE,
            **options: Any) -> subprocess.CompletedProcess[str]:  # noqa: ANN401
    """Runs a command to its end, with any exit code."""
    with spawn(*command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
               **options) as child:
        try:
            output, errors = child.communicate(timeout=seconds)
        finally:
            child.kill()
    return subprocess.CompletedProcess(child.args, child.returncode, output, errors)


def run(*command: object, code: int = 0, **options: Any) -> str:  # noqa: ANN401
    """The command must exit with this code. Returns its standard output and standard error."""
    done = execute(*command, **options)
    assert done.returncode == code, done
    return done.stdout + done.stderr


class Process:
    """A program that can be launched repeatedly, and appends its output to one log. A `with` block
    kills it at the end, and prints the end of the log after a failure."""
    process: subprocess.Popen[Any]

    def __init__(self, log: pathlib.Path, environment: Mapping[str, str] | None = None) -> None:
        self.log = log
        self.environment = dict(environment or {})  # in addition to that of the script
        self.patience: float = PATIENCE
        self.log_offset = 0
        self.is_expected_to_run = False

    def __enter__(self) -> Self:
        return self

    def __exit__(self, failure: object, *_: object) -> None:
        self.kill()
        if failure and self.log.exists():
            print(f"---- {self.log.name}\n{self.log.read_text(errors='replace')[-3000:]}")

    def launch(self, command: Iterable[object], **options: Any) -> Self:  # noqa: ANN401
        assert not self.is_running(), f"{self.process.args!r} is still running"
        with self.log.open("ab") as log:
            self.log_offset = log.tell()
            defaults = {"stdout": log, "stderr": log, "env": os.environ | self.environment}
            self.process = spawn(*command, **defaults | options)
        self.is_expected_to_run = True
        return self

    def is_running(self) -> bool:
        return hasattr(self, "process") and self.process.poll() is None

    def check_running(self) -> None:
        assert self.is_running(), (f"{self.process.args!r} has exited with "
                                   f"{self.process.returncode}:\n{self.output()[-3000:]}")

    def output(self) -> str:
        """What the latest launch has logged."""
        return self.log.read_bytes()[self.log_offset:].decode(errors="replace")

    def await_log(self, pattern: str) -> re.Match[str]:
        def find() -> re.Match[str] | None:
            was_running = self.is_running()
            found = re.search(pattern, self.output())
            if not found and not was_running:
                self.check_running()
            return found
        return until(f"{self.log.name} has '{pattern}'", find, self.patience)

    def send_signal(self, how: signal.Signals) -> None:
        self.process.send_signal(how)

    def pause(self) -> None:
        """Returns when all threads have stopped, which is later than the signal is sent."""
        self.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, self.process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)

    def resume(self) -> None:
        self.send_signal(signal.SIGCONT)

    def wait(self) -> int:
        self.is_expected_to_run = False
        return self.process.wait(self.patience)

    def await_exit(self, code: int = 0) -> None:
        assert self.wait() == code, f"exit code {self.process.returncode}:\n{self.output()[-3000:]}"

    def stop(self, how: signal.Signals = signal.SIGTERM) -> None:
        """The program must exit with 0, unless the signal is SIGKILL."""
        self.is_expected_to_run = False
        self.send_signal(how)
        self.await_exit(-how if how == signal.SIGKILL else 0)

    def kill(self) -> None:
        """Does nothing if the program is not running."""
        self.is_expected_to_run = False
        if self.is_running():
            self.process.kill()
            self.wait()

    # ---- what Linux reports about the process

    def proc(self, name: str) -> pathlib.Path:
        return pathlib.Path(f"/proc/{self.process.pid}/{name}")

    def cpu_seconds(self) -> float:
        threads = self.proc("task").glob("*/schedstat")
        return sum(int(thread.read_text().split()[0]) for thread in threads) / 1e9

    def resident_bytes(self) -> int:
        return int(self.proc("statm").read_text().split()[1]) * os.sysconf("SC_PAGESIZE")

    def peak_mib(self) -> int:
        return int(self.proc("status").read_text().split("VmHWM:")[1].split()[0]) >> 10

    def forget_peak(self) -> None:
        self.proc("clear_refs").write_text("5")

    def descriptors(self) -> list[str]:
        found = []
        for link in self.proc("fd").iterdir():
            with contextlib.suppress(FileNotFoundError):
                found.append(os.readlink(link))
        return found
