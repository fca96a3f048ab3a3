# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Work that goes on in the background of a scenario."""
import collections
import contextlib
import subprocess
import threading
from collections.abc import Callable, Iterable, Iterator
from typing import Self

from .checks import PATIENCE, until
from .processes import spawn


class Load:
    """Calls each function repeatedly on its own thread, and counts what it returns. An exception
    ends that thread, and is raised again by `progress`, `end` or the end of a `with` block."""

    def __init__(self, steps: Iterable[Callable[[], object]], pause: float = 0.02) -> None:
        self.counts: collections.Counter[object] = collections.Counter()
        self.errors: list[Exception] = []
        self.lock = threading.Lock()
        self.ended = threading.Event()
        self.threads = [threading.Thread(target=self.repeat, args=(step, pause), daemon=True)
                        for step in steps]
        for thread in self.threads:
            thread.start()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, failure: object, *_: object) -> None:
        self.ended.set()
        self.check()  # it may be the cause of the failure
        if not failure:
            self.end()

    def repeat(self, step: Callable[[], object], pause: float) -> None:
        try:
            while not self.ended.wait(pause):
                outcome = step()
                with self.lock:
                    self.counts[outcome] += 1
        except Exception as error:
            self.errors.append(error)

    def check(self) -> None:
        if self.errors:
            raise self.errors[0]

    def progress(self, outcome: object, count: int, seconds: float = PATIENCE) -> None:
        """Waits until so many more calls have returned this outcome."""
        goal = self.counts[outcome] + count
        until(f"{count} more are {outcome}",
              lambda: self.errors or self.counts[outcome] >= goal, seconds)
        self.check()

    def end(self, *allowed: object) -> None:
        """If outcomes are given, no other may have occurred."""
        self.ended.set()
        for thread in self.threads:
            thread.join()
        self.check()
        assert not allowed or set(self.counts) <= set(allowed), self.counts


@contextlib.contextmanager
def stock_load(stock_client: str, at: str, writes: int) -> Iterator[None]:
    """Keeps so many writes in flight. Each must be acknowledged, and applied exactly once."""
    with spawn(stock_client, at, "load", 0, writes, stdout=subprocess.PIPE, text=True) as client:
        try:
            assert client.stdout and client.stdout.readline().startswith("writing")
            yield
            client.terminate()
            summary = client.communicate(timeout=PATIENCE)[0]
        finally:
            client.kill()
    assert client.returncode == 0 and "unknown 0, doubled 0, lost 0" in summary, summary
