#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Fails if anything that is recorded of the given programs has vanished or changed, other than by
an upgrade step."""
import argparse
import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.append(f"{sys.path[0]}/../../support")
sys.path.append(f"{sys.path[0]}/..")
import facts  # noqa: E402
import observe  # noqa: E402
from steps import RECORD, upgraded_record  # noqa: E402


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", nargs="+", type=lambda path: pathlib.Path(path).absolute())
    today = {}
    for program in parser.parse_args().programs:
        today |= observe.of_program(program)
    record, count, broken = upgraded_record(), 0, []
    for name, found in today.items():
        released = list(facts.from_text((record / name).read_text()))
        count += len(released)
        broken += [f"{RECORD}/{name}: {each}" for each in facts.breaks(released, found)]
    if broken:
        sys.exit("\n".join(broken) + f"\nFAILED: {len(broken)} of {count} released facts no longer "
                 "hold; see test/released/README.md")
    print(f"all {count} released facts hold")


if __name__ == "__main__":
    main()
