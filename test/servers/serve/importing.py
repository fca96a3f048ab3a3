#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""importing.py SAMPLE: --import-from and --replace-data, with and without the autopilot.

The sample's flag --sold stands for the data that a program already has."""
import sys

from cluster import Cluster


def sold(c: Cluster) -> set[int]:
    return {server.result("/v1/queries/sold", {}) for server in c.await_ready()}


def imports(has_autopilot: bool) -> None:
    """Server 1 is empty, server 2 has the data, and server 3 has other data."""
    with Cluster(sys.argv[1], "--import-from", 2) as c:
        first_start = [] if has_autopilot else ["--bootstrap", c.members()]
        if has_autopilot:
            c.add_flags("--autopilot", "--stable-after", 1500, "--found", c.members())
        c[2].flags += ["--sold", 40]
        c[3].flags += ["--sold", 7]
        refused = c[3].run(*first_start)
        assert refused.returncode == 1 and "--replace-data" in refused.stderr, refused

        c[1].start(*first_start)
        c[2].start(*first_start)
        c[3].start(*first_start, "--replace-data")
        assert sold(c) == {40}
        assert c.settle().result("/v1/commands/sell", {"count": 2})

        for server in c:
            server.kill()
        for server in c:
            server.start()
        assert sold(c) == {42}, "a restart must not import again"


imports(has_autopilot=False)
imports(has_autopilot=True)
print("importing: ok")
