# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Turns comments and declarations into Markdown in which supported names and headers are links."""
import dataclasses
import functools
import html
import posixpath
import re
import sys
from collections.abc import Iterator

import api
from repository import ROOT, blank

# The headers whose pages are in the repository, besides the suites and the topic "Quorum systems".
CENTRAL = {f"quorate/{name}.hpp" for name in """
    admin_server admission autopilot backups/file backups/restore backups/restore_options
    backups/stream backups/take catalog catalog_routes cataloging/options cataloging/status client
    client_tls clock clocks/boottime clocks/manual clocks/steady cluster_time codec codecs/reader
    codecs/writer context cow_map deadlines error_category failure host host_src hosting/group_set
    hosting/options hosting/status json log_store log_stores/database log_stores/memory
    log_stores/on_database log_stores/rocksdb log_stores/wal log_stores/wal_options machines/adapted
    machines/session_table machines/sessions membership/report node node/autopilot_status
    node/blocking_executor node/changes node/lost_quorum node/lost_quorum_report node/office
    node/options node/policies node/position node/rehearsal node/retry node/session
    node/session_window node/start node/status node/until observer observers/both observers/hints
    observers/log observers/metrics observers/trace options parse_members piloting/options
    quorum_system raw/options raw/recovery raw_node rule_policies serve serve_groups server
    service/admin/options service/client/options service/groups/options service/json/options
    service/machine/limits service/machine/options service/machine/watch_keys service/process/flags
    service/process/options service/process/serve_options service/process/serve_policies service/src
    sim/campaign sim/random sim/steady_load sim/subject since snapshot_files snapshot_store
    snapshot_stores/files snapshot_stores/memory space state_machine testing/timed_machine
    threaded_node transport transports/in_process transports/supplied transports/tcp
    transports/tcp_options transports/tls transports/tls_options transports/tunnel turn_done types
    user while_leading with_time with_tls
    """.split()}
NAME = r"(?<![\w:.])[A-Za-z_]\w*(?:::\w+)*"
PIECE = re.compile(r"(?m)(?P<block>^ {4}.*$)|`(?P<code>[^`]*)`|(?P<signature>\bvoid\([^()]*\))"
                   r"|doc/(?P<page>[\w/]+\.md(?:#[\w-]+)?)"
                   r"|(?P<header>[\w/]+\.hpp)|(?P<pattern>\b\w+_\*)"
                   r"|(?P<name>(?<![\w:.])[a-z]\w*(?:_|::)\w+(?:::\w+)*(?![\w*]))"
                   r"|<|\*(?![\w ]+\*)(?<!\w\*)")


def is_committed(path: str) -> bool:
    return (path in CENTRAL or path.endswith("_suite.hpp") or
            api.LISTED[path].topic == "Quorum systems")


def page_of(path: str) -> str:
    """The file name of a header's page."""
    return path.removeprefix("quorate/").removesuffix(".hpp").replace("/", "_") + ".md"


def target_of(path: str, anchor: str = "") -> str:
    """A link from doc/reference/. The site turns a link to a header into one to its page."""
    file = page_of(path) if is_committed(path) else f"../../include/{path}"
    return file + (anchor and f"#{anchor}")


def title_of(page: str) -> str:
    """The first heading of a page below doc/."""
    if not (path := ROOT / "doc" / page.partition("#")[0]).is_file():
        sys.exit(f"a header's comment cites doc/{page}, which does not exist")
    return path.read_text().partition("\n")[0].removeprefix("# ")


@functools.cache
def error_names() -> set[str]:
    return {value.name for value in api.entries_of("quorate/errc.hpp")[0].members}


@dataclasses.dataclass
class Scope:
    """The place of a text, which decides what its names mean."""
    path: str
    entries: tuple[api.Entry, ...] = ()  # what the text describes, after the classes around it

    def inside(self, entry: api.Entry) -> "Scope":
        return Scope(self.path, (*self.entries, entry))

    def lookup(self, name: str) -> tuple[str, api.Entry] | None:
        """The header and the entry of a name. A qualified member without a heading yields its
        class."""
        for entry in reversed(self.entries):
            for member in entry.members:
                if member.name == name:
                    return self.path, member
        name = name.removeprefix("quorate::")
        space = self.entries[0].declarations[0].space if self.entries else "quorate"
        for scope in api.scopes_of(space):
            paths = api.headers_by_name().get(scope + name, [])
            if self.path in paths or len(paths) == 1:
                path = self.path if self.path in paths else paths[0]
                return path, next(e for e in api.entries_of(path) if e.name == scope + name)
        outer, _, inner = name.rpartition("::")
        if outer and (found := self.lookup(outer)):
            for member in found[1].members:
                if member.name == inner:
                    return found[0], member if member.anchor else found[1]
        return None

    def link_to(self, name: str, only_types: bool = False) -> str:
        """Empty if the name is unknown, has no heading, or is what the text describes."""
        if not (found := self.lookup(name)):
            return ""
        path, entry = found
        if (not entry.anchor or any(entry is own for own in self.entries) or
                (only_types and entry.kind != api.Kind.TYPE)):
            return ""
        return f"#{entry.anchor}" if path == self.path else target_of(path, entry.anchor)

    def types_in(self, code: str) -> Iterator[tuple[re.Match[str], str]]:
        """The supported types and concepts that code uses, with their links."""
        for name in re.finditer(NAME, re.sub(r"//.*", blank, code)):
            is_declared = (re.search(r"(\w\s|[>&*.]\s)\s*$", code[:name.start()]) and
                           re.match(r"\s*([,(){=;]|$)", code[name.end():]) and
                           not re.search(r"(->|public|typename) $", code[:name.start()]))
            if not is_declared and (target := self.link_to(name[0], only_types=True)):
                yield name, target

    def code(self, code: str) -> str:
        """Code on one line. Markdown allows no link in backticks, so code with links is HTML."""
        def escaped(text: str) -> str:
            return re.sub(r"[*\[\]]", r"\\\g<0>", html.escape(text, quote=False))

        code, text, end = " ".join(code.split()), "", 0
        for name, target in self.types_in(code):
            text += f"{escaped(code[end:name.start()])}[{name[0]}]({target})"
            end = name.end()
        return f"<code>{text}{escaped(code[end:])}</code>" if text else f"`{code}`"

    def header_link(self, text: str) -> str:
        for path in text, f"quorate/{text}", posixpath.join(posixpath.dirname(self.path), text):
            if path in api.LISTED and path != self.path:
                return f"[{text}]({target_of(path)})"
        return text

    def prose(self, comment: str) -> str:
        """A comment as Markdown. Each name is a link where it first appears."""
        code = " ".join(d.code for entry in self.entries[-1:] for d in entry.declarations)
        linked = set(re.findall(r"[\w>&*] (\w+)(?:[,)]| =)", code))  # parameters hide other names

        def name(text: str, plain: str) -> str:
            bare = text.removesuffix("()")
            is_new = re.fullmatch(NAME, bare) and bare not in linked
            linked.add(bare)
            if is_new and (target := self.link_to(bare)):
                return f"[`{text}`]({target})"
            return f"`{text}`" if bare in error_names() or self.lookup(bare) else plain

        def turn(piece: re.Match[str]) -> str:
            text = piece[piece.lastgroup or 0]
            match piece.lastgroup:
                case "block":
                    return text
                case "code" | "name":
                    return name(text, piece[0])
                case "pattern":
                    return f"`{text}`"
                case "signature":
                    return self.code(text)
                case "page":
                    return f"[{title_of(text)}](../{text})"
                case "header":
                    return self.header_link(text)
            return "\\" + text

        return PIECE.sub(turn, comment)
