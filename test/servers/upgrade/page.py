#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""page.py STOCK STOCK2 STOCK_CLIENT QUORATECTL: runs the commands of doc/changing_a_service.md.

They are one script, which runs on free ports in a directory that looks like the repository. A line
that begins with # shows a line of the output, in which ... stands for any text."""
import sys

from cluster import ROOT, run_page

HELPER = "example/stock/cluster"


def main() -> None:
    if len(sys.argv) != 5:
        sys.exit(__doc__)
    files = {HELPER: (ROOT / HELPER).read_text()}
    print(run_page("doc/changing_a_service.md", "", sys.argv[1:], files, shown_min=1))


if __name__ == "__main__":
    main()
