#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Tests that the checks enforce structure.py and parts.py, and what the reference shows. The faults
exist only in memory."""
import unittest
from unittest import mock

import citations
import layers
import macros
import names
import parts
import readme
import reference_page
import repository
import structure
import supported
import tidy
from reference_page import api, reference


def banned_in(path: str, code: str) -> bool:
    problems = tidy.check_header(f"include/quorate/{path}", code)
    return any(f"'{code}'" in problem for problem in problems)


class Rules(unittest.TestCase):
    def test_bans_apply_by_default(self) -> None:
        for path in "cataloging/detail/shell.hpp", "piloting/detail/shell.hpp", "new/a.hpp":
            for code in "sleep_for", "std::thread", "steady_timer", "virtual", "_clock::now(":
                self.assertTrue(banned_in(path, code), f"{code} in {path}")

    def test_an_exception_covers_one_ban_in_its_paths(self) -> None:
        self.assertFalse(banned_in("testing/clock_suite.hpp", "sleep_for"))
        self.assertTrue(banned_in("testing/clock_suite.hpp", "std::thread"))
        self.assertTrue(banned_in("testing/codec_suite.hpp", "sleep_for"))

    def test_refused_includes(self) -> None:
        for header, target in [("driver/engine.hpp", "quorate/host.hpp"),
                               ("backups/take.hpp", "quorate/backups/take_all.hpp"),
                               ("core/detail/raft.hpp", "quorate/node.hpp"),
                               ("detail/ring.hpp", "quorate/core/detail/raft.hpp"),
                               ("raw_node.hpp", "quorate/driver/engine.hpp"),
                               ("log_stores/files.hpp", "unistd.h"),
                               ("log_stores/wal.hpp", "rocksdb/db.h"),
                               ("transports/tcp.hpp", "openssl/ssl.h")]:
            self.assertIn("may not", layers.problem_of_include(f"quorate/{header}", target), header)

    def test_a_copy_has_what_it_needs_and_no_more(self) -> None:
        self.assertEqual(parts.with_needs(["node"]), {"protocol", "node"})
        self.assertEqual(parts.with_needs(["raw_node"]), {"protocol", "raw_node"})
        self.assertEqual(parts.with_needs(["service"]),
                         {"protocol", "node", "analysis", "backups", "host_status", "client",
                          "service"})

    def test_released_parts_bring_the_node_but_no_raw_node(self) -> None:
        for name in ("analysis backups host_status host client service hosted catalog serve_groups "
                     "kits simulator fleet").split():
            self.assertEqual(parts.with_needs([name]) & {"node", "raw_node"}, {"node"}, name)

    def test_no_file_is_listed_through_a_link(self) -> None:
        folders = {path.parent for path in repository.source_files().values()}
        self.assertEqual([folder for folder in folders if folder.resolve() != folder], [])

    def test_a_rule_has_one_entry_on_any_page_of_rules(self) -> None:
        def problems(*pages: str) -> list[str]:
            cited = "(rule" + ": a-b)"  # in two parts, or citations.py would look for this rule
            files = {"include/a.hpp": cited, "test/main.cpp": cited}
            files |= dict.fromkeys(pages, "### a-b")
            return list(citations.check_rules(citations.defined_rules(files), files))
        core, raw = f"{citations.RULES}core.md", f"{citations.RULES}raw.md"
        self.assertEqual(problems(raw), [])
        self.assertIn("twice", problems(core, raw)[0])
        self.assertIn("has no a-b", problems("doc/design.md")[0])

    def test_a_named_path_exists(self) -> None:
        text = " ".join(f"test/{path}" for path in ("run.", "tools/*.py", "NAME/run", "gone/run"))
        [problem] = citations.check_paths({"a.md": text})
        self.assertIn("gone/run", problem)

    def test_a_message_names_the_page_with_its_topic(self) -> None:
        def problems(code: str, row: str = "") -> int:
            return len(list(citations.check_pages({"include/quorate/a.hpp": code}, row)))
        self.assertEqual(problems('"see doc/http.md"', "doc/http.md#sessions a.hpp"), 0)
        self.assertEqual(problems('"see doc/http.md#sessions"  // doc/time.md'), 0)
        self.assertEqual(problems('"see doc/time.md"', "doc/time.md#sessions a.hpp"), 1)
        self.assertEqual(problems('"see doc/time.md"', "doc/http.md#sessions a.hpp"), 2)
        self.assertEqual(problems("// doc/gone.md"), 1)

    def test_only_the_upgrade_pages_and_the_formats_have_history(self) -> None:
        for text in "As in `9c4148f`.", "Servers of\n0.2 lack it.", "an older version of quorate":
            self.assertEqual(len(list(readme.check_history("doc/http.md", text))), 1, text)
            for page in "doc/changelog.md", "doc/upgrading.md", "doc/contributing/formats/wal.md":
                self.assertEqual(list(readme.check_history(page, text)), [])

    def test_a_link_to_the_upgrade_page_may_name_a_release(self) -> None:
        for page, problems in ("../doc/upgrading.md#upgrade-paths", 0), ("time.md", 1):
            found = readme.check_history("doc/http.md", f"[early 0.2]({page})")
            self.assertEqual(len(list(found)), problems, page)

    def test_figures_and_output_are_not_history(self) -> None:
        for text in "before 0.2 s", "1048576", "defaced", "quorate 0.999", "```\n9c4148f\n```":
            self.assertEqual(list(readme.check_history("doc/http.md", text)), [], text)


class Faults(unittest.TestCase):
    def test_folder_without_a_layer(self) -> None:
        self.assertRaisesRegex(SystemExit, "the folder", structure.layer_of, "quorate/new/a.hpp")

    def test_path_that_matches_nothing(self) -> None:
        self.assertRaisesRegex(SystemExit, "matches gone/", repository.headers_matching, "gone/")
        self.assertRaisesRegex(SystemExit, "no file", repository.files_matching, "*.hpp")

    def test_include_of_a_part_that_is_not_needed(self) -> None:
        texts = repository.header_texts()
        for header, target in [("node.hpp", "raw_node.hpp"), ("client.hpp", "server.hpp"),
                               ("server.hpp", "host.hpp")]:
            text = f"{texts[f'quorate/{header}']}#include <quorate/{target}>\n"
            with mock.patch.dict(texts, {f"quorate/{header}": text}):
                self.assertIn(f"quorate/{target}: the part", "".join(layers.check_parts()))

    def test_header_that_nothing_includes(self) -> None:
        with mock.patch.dict(repository.header_texts(), {"quorate/core/detail/new.hpp": ""}):
            self.assertIn("new.hpp: no program", "".join(layers.check_compiled()))
            self.assertIn("new.hpp: no public header", "".join(layers.check_parts()))

    def test_public_header_that_is_not_listed(self) -> None:
        listed = supported.read()
        with mock.patch.dict(repository.header_texts(), {"quorate/core/new.hpp": ""}):
            self.assertIn("core/new.hpp", "".join(names.check_paths(listed)))

    def test_a_public_header_guards_the_internal_ones_that_it_includes(self) -> None:
        public = "#define QUORATE_A_HPP\n\n#include <quorate/detail/b.hpp>\n\n#endif\n"
        for code, is_guarded in ("int slots;\n", True), ("int seats;\n", False):
            added = {"quorate/a.hpp": public, "quorate/detail/b.hpp": code}
            with mock.patch.dict(repository.header_texts(), added):
                wanted = macros.wanted_texts()
            self.assertEqual(macros.PUSH in wanted["quorate/a.hpp"], is_guarded)
            self.assertEqual(wanted["quorate/detail/b.hpp"], code)


class Reference(unittest.TestCase):
    def test_the_page_of_node(self) -> None:
        page = reference.page("quorate/node.hpp")
        self.assertIn("class Policies = default_policies>\nclass node;", page)
        self.assertNotIn("not compile", page)
        self.assertEqual(page.count("\n### async_propose\n"), 1)
        self.assertIn("| [`status`](#status) | Returns", page)
        section = page.partition("### async_open\n")[2].partition("###")[0]
        for text in "`store_not_found`", "`address_in_use`", "(#async_start)":
            self.assertIn(text, section)

    def test_errors_of_a_start(self) -> None:
        section = reference.page("quorate/node.hpp").partition("### async_start\n")[2]
        for error in "option_invalid", "address_in_use", "store_locked":
            self.assertIn(f"\n- `{error}`", section.partition("###")[0])

    def test_internal_citations(self) -> None:
        case = "Z" + "55"  # in two parts, or citations.py would count it as a test of that case
        for comment, shown in ((f"Safe ({case},\ncore/detail/lease.hpp).", "Safe."),
                               (f"Safe ({case}; doc/time.md).", "Safe (doc/time.md)."),
                               (f"Safe (Raft 5.3, {case}).", "Safe (Raft 5.3).")):
            self.assertEqual(api.CITATION.sub("", comment), shown)
        self.assertEqual(len(list(reference_page.citations({reference_page.PAGE: case}))), 1)

    def test_a_field_that_is_a_function(self) -> None:
        self.assertIn("more_metrics", reference.page("quorate/service/admin/options.hpp"))

    def test_defaults_of_options(self) -> None:
        page = reference.page("quorate/node/options.hpp")
        for name, default in ("leader_wait", "5 s"), ("entry_bytes_max", "16 MiB"):
            self.assertIn(f"(#{name}) | {default} |", page)

    def test_a_parameter_is_no_link(self) -> None:
        scope = reference.Scope("quorate/node.hpp")
        self.assertEqual([name[0] for name, _ in scope.types_in("f(node_id term, role r)")],
                         ["node_id", "role"])

    def test_line_for_a_missing_member(self) -> None:
        header = api.LISTED["quorate/node.hpp"]
        with mock.patch.dict(header.members["node"], gone="Was removed."):
            self.assertRaisesRegex(SystemExit, "no member gone", api.listed_entry, header, "node")

    def test_changed_and_left_over_pages(self) -> None:
        texts = {path: path.read_text() for path in repository.REFERENCE.glob("*.md")
                 if path not in repository.LIST_PAGES}
        changed, left_over = (repository.REFERENCE / name for name in ("node.md", "client.md"))
        texts[changed] += "."
        del texts[left_over]
        self.assertEqual(list(reference_page.outdated(texts)), [changed, left_over])


if __name__ == "__main__":
    unittest.main()
