#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""usage: no_host_code.py HOST PROGRAM...

Fails if a PROGRAM, which serves a single node, has functions for hosts. HOST must have all of them,
so that renaming one cannot defeat this check."""
import re
import subprocess
import sys

# Not all of `hosting`: the precompiled base leaves destructors of its records in every program.
FOR_HOSTS = ("hosting::(host|replica)_", "cataloging::", "host_status", "observers::put_host",
             "service::host_(desk|handle|page|survey)", "service::catalog_(port|service)",
             "service::log_digest", "service::replica_view")


def functions(program: str) -> list[str]:
    symbols = subprocess.check_output(["nm", "-C", program], text=True)
    return re.findall(r"(?m)^\w+ [TtWw] (.*)", symbols.replace("quorate::v1::", ""))


def main() -> int:
    host, *programs = sys.argv[1:]
    of_host = "\n".join(functions(host))
    findings = [f"{host} has nothing like {p}" for p in FOR_HOSTS if not re.search(p, of_host)]
    pattern = re.compile("|".join(FOR_HOSTS))
    findings += [f"{program} has {name[:200]}" for program in programs
                 for name in functions(program) if pattern.search(name)]
    print(*findings[:20], f"no_host_code: {len(findings)} findings", sep="\n")
    return bool(findings)


if __name__ == "__main__":
    sys.exit(main())
