#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Records the surface of the release that history.sh names, in test/released/RELEASE/."""
import argparse
import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.append(f"{sys.path[0]}/../../support")
sys.path.append(f"{sys.path[0]}/..")
import facts  # noqa: E402
import list_types  # noqa: E402
import observe  # noqa: E402
from cluster import ROOT, run, temporary_folder  # noqa: E402
from steps import RECORD  # noqa: E402

HERE = pathlib.Path(__file__).resolve().parent


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", nargs="*", type=lambda path: pathlib.Path(path).absolute(),
                        help="programs that were built from that commit")
    parser.add_argument("--tree", type=pathlib.Path,
                        help="a checkout of that commit, for its encodings")
    given = parser.parse_args()
    found = {}
    if given.tree:
        (HERE / "types.hpp").write_text(list_types.types_header(given.tree))
        given.programs.append(temporary_folder() / "released_encodings")
        run(*list_types.COMPILER, f"-I{given.tree}/include", HERE / "encodings.cpp", "-o",
            given.programs[-1], "-lssl", "-lcrypto")
    for program in given.programs:
        found |= observe.of_program(program)
    for name, each in found.items():
        record = ROOT / RECORD / name
        record.parent.mkdir(parents=True, exist_ok=True)
        record.write_text(facts.to_text(each))
        print(f"{name}: {len(set(each))} facts")


if __name__ == "__main__":
    main()
