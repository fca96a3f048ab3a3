# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Runs aeron/Load.java: three members of Aeron Cluster with a synced log, and a client.

Their idle threads keep the CPUs busy, so the processes exist only while they are measured."""
import contextlib
import pathlib
import subprocess
import tempfile
from collections.abc import Sequence

from cluster import reserve_port, spawn

SOURCE = pathlib.Path(__file__).resolve().parent / "aeron/Load.java"
OPENED = ["jdk.internal.misc", "sun.nio.ch", "java.util.zip"]


def measure(jar: str, directory: str, widths: Sequence[int], seconds: str,
            idle: str) -> dict[int, list[float]]:
    """Returns the rate, and p50 and p99 in microseconds, for each number of writes in flight."""
    with contextlib.ExitStack() as stack:
        data, memory = (stack.enter_context(tempfile.TemporaryDirectory(prefix="aeron.", dir=where))
                        for where in (directory, "/dev/shm"))
        subprocess.run(["javac", "-cp", jar, "-d", data, SOURCE], check=True)
        java = ["java", *(f"--add-opens=java.base/{name}=ALL-UNNAMED" for name in OPENED),
                "-XX:+UseSerialGC", "-Dagrona.disable.bounds.checks=true", f"-Didle={idle}",
                f"-Dmemory={memory}", "-cp", f"{jar}:{data}", "Load"]
        # Member n uses the UDP ports from 100 * n + 1 to 100 * n + 5 above the base. Reserving the
        # TCP ports with those numbers keeps other runs away from them.
        base = str(reserve_port(206))
        for member in "012":
            process = stack.enter_context(
                spawn(*java, "node", member, base, data, stdout=subprocess.DEVNULL))
            stack.callback(process.kill)
        out = subprocess.check_output([*java, "client", base, seconds, *map(str, widths)],
                                      text=True, timeout=300)
    rows = [line.split() for line in out.splitlines() if line.startswith("result ")]
    if len(rows) != len(widths):
        raise SystemExit(f"bench: Aeron's client gave no figures: {out}")
    return {int(row[1]): [float(word) for word in row[2:]] for row in rows}
