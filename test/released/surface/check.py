#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Fails if anything that is recorded of a release has vanished or changed: of the headers, or of
one of the given programs."""
import argparse
import pathlib
import sys

sys.dont_write_bytecode = True
import facts  # noqa: E402
import observe  # noqa: E402
from cluster import ROOT  # noqa: E402


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", nargs="*", type=lambda path: pathlib.Path(path).absolute())
    today = observe.of_headers(ROOT)
    for program in parser.parse_args().programs:
        today |= observe.of_program(program)
    count, broken = 0, []
    for name, found in today.items():
        records = sorted(ROOT.glob(f"test/released/*/{name}"))
        assert records, f"no release has a record {name}"
        for record in records:
            released = list(facts.from_text(record.read_text()))
            count += len(released)
            broken += [f"{record.relative_to(ROOT)}: {each}"
                       for each in facts.breaks(released, found)]
    if broken:
        sys.exit("\n".join(broken) + f"\nFAILED: {len(broken)} of {count} released facts no longer "
                 "hold; see test/released/README.md")
    print(f"all {count} released facts hold")


if __name__ == "__main__":
    main()
