#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Writes doc/reference.md and the pages of doc/reference/ from the headers and public_names.txt.
The site's form of the first also describes each name. Without --write, it fails if a page is
outdated. It always fails if a description is missing, if a page of doc/reference/ has a private
idiom or cites something internal, or if doc/site/wording.txt does not fit the comments."""
import argparse
import itertools
import pathlib
import posixpath
import re
import sys
import textwrap
from collections.abc import Callable, Iterator

import supported
from repository import LIST_PAGES, REFERENCE, ROOT, report
from tidy import LINE_COLUMNS_MAX

sys.path.insert(0, str(ROOT / "doc/site"))
import api  # noqa: E402
import links  # noqa: E402
import reference  # noqa: E402
import wording  # noqa: E402

PAGE = ROOT / "doc/reference.md"
CODE_OR_LINK = re.compile(r"(?s)```.*?```|`[^`]*`|<code>.*?</code>|\[\S*\]\(\S*\)|\]\(\S*\)"
                          r"|(?m:^#+ \S+$)")
IDIOM = re.compile(r"(?i)\b(behind|office|mend(s|ed)?|under\s+way|stands?\s+in|(un)?lawful|iff)\b")
INTRODUCTION = """\
<!-- Written by `test/tools/reference_page.py --write` from test/tools/public_names.txt. -->

| To look up | Read |
|---|---|
| Starting a node, writing and reading | [`node`](reference/node.md) |
| Options and their defaults | [`node_options`](reference/node_options.md), \
[`core_options`](reference/options.md), [`default_policies`](reference/node_policies.md) |
| The data directory and the addresses | [`wal_options`](reference/log_stores_wal_options.md), \
[`tcp_options`](reference/transports_tcp_options.md) |
| What a state machine must and may have | [`state_machine`](reference/state_machine.md) |
| Your own quorum rule | [`rule_of`](reference/quorums_rule_of.md), \
[`votes`](reference/quorums_votes.md), [the guide](quorums.md#writing-a-rule) |
| Quorum types | [the built-in types](#quorum-systems), \
[`quorum_system`](reference/quorum_system.md) |
| The protocol without I/O | [`raw_node`](reference/raw_node.md) |
| Members | [`first_member`](reference/node_start.md#first_member), \
[`wanted_member`](reference/membership_report.md#wanted_member), \
[`autopilot`](reference/autopilot.md) |
| Exactly-once writes | [`sessions`](reference/machines_sessions.md), \
[`session`](reference/node_session.md) |
| Running and calling a service | [`serve`](reference/serve.md), [`server`](reference/server.md), \
[`admin_server`](reference/admin_server.md), [`client`](reference/client.md) |
| Many groups | [`host`](reference/host.md), [`catalog`](reference/catalog.md), \
[`serve_groups`](reference/serve_groups.md) |
| Testing your own parts | [the suites](#checking-your-own-policies) |
| Errors | [error codes](reference/errors.md), \
[those of `async_start`](reference/node.md#async_start) |
| Servers and tools | [flags](reference/flags.md), [routes](reference/routes.md), \
[the admin API](reference/admin_http.md), [`quoratectl`](reference/quoratectl_commands.md), \
[metrics](reference/metrics.md) |
| Any name | [Index](reference/README.md) |

The supported headers and names follow, and then [what is promised](#promises) about them. Most
programs need only `#include <quorate.hpp>`. All names are in namespace `quorate`, and a supported
class includes its public members. [Each name's description](../test/tools/public_names.txt) may
limit the support. `doc/build` makes a site with pages for the other headers too."""
PROMISES = """\
## Promises

**A header is supported exactly if its path has no `detail/`.** This page lists all such headers.

**Everything else may change** in any release: the headers below `detail/`, and names that are not
listed above. If a public member has a type that is not listed, do not rely on that type's name.

**Structs may gain fields at the end.** This applies to options, statuses, reports and events. Read
their fields by name, because a structured binding stops compiling when a field is added.

**Programs that follow the manual keep working.** This applies to the programs and commands that
follow the user's pages of the last release. One breaks only where users gain by it, and then
[the changelog](changelog.md) has the upgrade step. If an example uses an internal header, that does
not make the header supported. With `using namespace quorate;`, a new name can collide with one of
yours; qualify yours, or remove the directive.

**Stored data keeps opening.** Whatever any release has stored opens whole, either unchanged or by a
tested migration. Some old data needs [a step](changelog.md#opening-data-of-earlier-releases) in
your program.

**Servers of the last release upgrade one at a time**, at any level, and can roll back until you run
`quoratectl upgrade`. Older servers take [another path](upgrading.md#upgrade-paths).

**The suites may gain checks.** A later release may find a fault in a policy that has passed.

**The large programs keep their flags, exit codes and JSON output.** These programs are `kv`,
`kv_rocksdb`, `kv_ctl`, `kv_client`, `quoratectl`, `quorate_inspect`, `quorate_witness`,
`quorum_lab`, `simulate` and `check_history`. A later release may add commands, flags and JSON
fields. Their sources use internal headers, so if you copy one of these programs, expect to adapt
your copy when you upgrade quorate.
"""


def description_of(path: str, entry: api.Entry) -> str:
    description = entry.written or api.first_sentence(entry.comment)
    if not description:
        sys.exit(f"{path}: {entry.name} has no description: give it a /// comment, or write one "
                 f"line in {supported.LIST.name}")
    return description


def check_descriptions() -> None:
    """Each name needs one, and so does each member on a page of the repository."""
    for path in reference.paths_with_pages():
        for entry in api.entries_of(path):
            if entry.name not in api.LISTED[path].names:
                continue  # a policy's member class, which the page of its concept describes
            description_of(path, entry)
            for member in entry.members if links.is_committed(path) else ():
                if member.kind != api.Kind.ENUMERATOR:
                    description_of(f"{path}: {entry.name}", member)


def target_of(path: str, anchor: str = "") -> str:
    return posixpath.normpath(f"reference/{links.target_of(path, anchor)}")


def wrapped(text: str, indent: str = "") -> str:
    return textwrap.fill(text, LINE_COLUMNS_MAX, subsequent_indent=indent, break_long_words=False,
                         break_on_hyphens=False)


def without_html(text: str) -> str:
    return re.sub(r"(`[^`]*`)|<", lambda match: match[1] or r"\<", text)


def block_of(header: supported.Header) -> str:
    """A table of the names of a header, or a paragraph if it has none."""
    link = f"[{header.path}]({target_of(header.path)})"
    if not header.names:
        return wrapped(f"{link}: {header.description}")
    return reference.table([link, header.description], (
        [f"[`{entry.name}`]({target_of(header.path, entry.anchor)})",
         entry.written or without_html(description_of(header.path, entry))]
        for entry in api.entries_of(header.path) if entry.name in header.names))


def item_of(header: supported.Header) -> str:
    if not (text := ", ".join(f"`{name}`" for name in header.names) or header.description):
        sys.exit(f"{supported.LIST.name}: {header.path} needs names or a description")
    # The dash is added last, so that a long link stays on its line.
    return "- " + wrapped(f"  [{header.path}]({target_of(header.path)}): {text}", "  ").lstrip()


def page(show: Callable[[supported.Header], str] = item_of, separator: str = "\n") -> str:
    blocks = ["# Reference", INTRODUCTION]
    for topic, headers in itertools.groupby(api.LISTED.values(), lambda h: h.topic):
        blocks += [f"## {topic}", separator.join(map(show, headers))]
    return "\n\n".join([*blocks, PROMISES])


def full_page() -> str:
    return page(block_of, "\n\n")


def files() -> dict[pathlib.Path, str]:
    classes = {REFERENCE / name: text for name, text in reference.pages(True).items()}
    if taken := LIST_PAGES & set(classes):
        sys.exit(f"the page of a header would overwrite {min(taken).relative_to(ROOT)}")
    return {PAGE: page()} | classes


def outdated(texts: dict[pathlib.Path, str]) -> Iterator[pathlib.Path]:
    """The files that differ, are missing or are left over."""
    for path, text in texts.items():
        if not path.exists() or path.read_text() != text:
            yield path
    yield from sorted(set(REFERENCE.glob("*.md")) - set(texts) - LIST_PAGES)


def idioms(texts: dict[pathlib.Path, str]) -> Iterator[str]:
    for path, text in texts.items():
        for word in IDIOM.finditer(CODE_OR_LINK.sub("", text)) if path.parent == REFERENCE else ():
            yield (f"{path.relative_to(ROOT)}: '{word[0]}' is not the usual term: reword the "
                   f"comment, or replace the passage in {wording.LIST.name}")


def citations(texts: dict[pathlib.Path, str]) -> Iterator[str]:
    for path, text in texts.items():
        for citation in re.findall(api.INTERNAL, text):
            yield (f"{path.relative_to(ROOT)}: users cannot use '{citation}': put it in "
                   "parentheses, which the reference leaves out")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--write", action="store_true", help="write the pages")
    writes = parser.parse_args().write
    check_descriptions()
    texts = files()
    for path in list(outdated(texts)) if writes else ():
        if path in texts:
            path.write_text(texts[path])
        else:
            path.unlink()
    problems = [f"{path.relative_to(ROOT)} is out of date: run test/tools/reference_page.py --write"
                for path in outdated(texts)]
    problems += [*wording.unused(), *idioms(texts), *citations(texts)]
    return report("reference", problems, f"{len(texts)} pages")


if __name__ == "__main__":
    sys.exit(main())
