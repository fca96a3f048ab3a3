# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Runs the shell commands of a page of the manual."""
import contextlib
import os
import pathlib
import re
import signal
import subprocess
import tempfile
from collections.abc import Iterable, Sequence

PAGE_PORTS = "7379", "7380", "7381", "7382", "7479", "7480", "7481", "7482"


def run_page(page: pathlib.Path, test: str, ports: Sequence[int], programs: Iterable[str],
             seconds: float) -> str:
    """Runs the blocks that name this test, with `ports` in place of PAGE_PORTS, and ends what they
    have started. They must succeed within `seconds`. Returns what they have printed."""
    blocks = re.findall(rf"<!-- run by {test} -->\n```sh\n(.*?)```", page.read_text(), re.DOTALL)
    own = dict(zip(PAGE_PORTS, ports, strict=True))
    script = re.sub("|".join(own), lambda found: str(own[found[0]]), "".join(blocks))
    path = ":".join([*map(os.path.dirname, programs), os.environ["PATH"]])
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as out:
        shell = subprocess.Popen(["bash", "-ec", script], stdout=out, stderr=out, cwd=folder,
                                 env=os.environ | {"PATH": path}, start_new_session=True)
        try:
            code = shell.wait(seconds)
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(shell.pid, signal.SIGKILL)
        out.seek(0)
        printed = out.read()
    assert code == 0, printed
    return printed
