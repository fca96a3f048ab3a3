#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Tests that the checks enforce the table of structure.py, and what the reference shows. The faults
exist only in memory."""
import unittest
from unittest import mock

import citations
import layers
import names
import parts
import readme
import reference_page
import repository
import structure
import tidy
from reference_page import api, reference


def banned_in(path: str, code: str) -> bool:
    problems = tidy.check_header(f"include/quorate/{path}", code)
    return any(f"'{code}'" in problem for problem in problems)


class Rules(unittest.TestCase):
    def test_bans_apply_by_default(self) -> None:
        for path in "cataloging/detail/shell.hpp", "piloting/detail/shell.hpp", "machines/detail/time/access.hpp", "new/a.hpp":
            for code in "sleep_for", "std::thread", "steady_timer", "virtual", "_clock::now(":
                self.assertTrue(banned_in(path, code), f"{code} in {path}")

    def test_an_exception_covers_one_ban_in_its_paths(self) -> None:
        self.assertFalse(banned_in("testing/clock_suite.hpp", "sleep_for"))
        self.assertTrue(banned_in("testing/clock_suite.hpp", "std::thread"))
        self.assertTrue(banned_in("testing/codec_suite.hpp", "sleep_for"))

    def test_refused_includes(self) -> None:
        for header, target in [("node.hpp", "quorate/host.hpp"),
                               ("driver/detail/calls/engine.hpp", "quorate/driver/engine.hpp"),
                               ("core/detail/raft.hpp", "quorate/log_store.hpp"),
                               ("detail/ring.hpp", "quorate/core/detail/raft.hpp"),
                               ("raw_node.hpp", "quorate/driver/engine.hpp"),
                               ("node.hpp", "quorate/raw_node.hpp"),
                               ("client.hpp", "quorate/server.hpp"),
                               ("server.hpp", "quorate/host.hpp"),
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
            for page in "doc/changelog.md", "doc/upgrading.md", "doc/formats/wal.md":
                self.assertEqual(list(readme.check_history(page, text)), [])

    def test_a_link_to_the_upgrade_page_may_name_a_release(self) -> None:
        for page, problems in ("../doc/upgrading.md#upgrade-paths", 0), ("time.md", 1):
            found = readme.check_history("doc/http.md", f"[early 0.2]({page})")
            self.assertEqual(len(list(found)), problems, page)

    def test_figures_and_output_are_not_history(self) -> None:
        for text in "before 0.2 s", "1048576", "defaced", "quorate 0.999", "```\n9c4148f\n```":
            self.assertEqual(list(readme.check_history("doc/http.md", text)), [], text)


class Faults(unittest.TestCase):
    def setUp(self) -> None:
        structure.header_layers.cache_clear()
        self.addCleanup(structure.header_layers.cache_clear)

    def assert_table_refused(self, message: str) -> None:
        self.assertRaisesRegex(SystemExit, message, structure.header_layers)

    def test_header_without_a_part(self) -> None:
        for header in "quorate/new.hpp", "quorate/new/a.hpp":
            with mock.patch.dict(repository.header_texts(), {header: ""}):
                self.assert_table_refused(f"no part has {header}")

    def test_header_in_two_layers(self) -> None:
        with mock.patch.dict(structure.LAYERS, new=structure.Layer("core/")):
            self.assert_table_refused("both core and new")

    def test_path_that_matches_nothing(self) -> None:
        with mock.patch.dict(structure.LAYERS, new=structure.Layer("gone/")):
            self.assert_table_refused("no header matches gone/")
        self.assertRaisesRegex(SystemExit, "matches sim/", structure.select, "raft", "core/ sim/")
        self.assertRaisesRegex(SystemExit, "no file", repository.files_matching, "*.hpp")

    def test_need_of_a_later_part(self) -> None:
        with mock.patch.dict(structure.PARTS["raft"].layers, core=structure.Layer("core/", "sim")):
            self.assert_table_refused("core needs sim")

    def test_header_that_no_program_includes(self) -> None:
        with mock.patch.dict(repository.header_texts(), {"quorate/core/new.hpp": ""}):
            self.assertIn("core/new.hpp: no program", "".join(layers.check_compiled()))

    def test_name_in_another_namespace(self) -> None:
        header = {"quorate/core/new.hpp": "namespace quorate::sim {\nstruct a {};\n}\n"}
        with mock.patch.dict(repository.header_texts(), header):
            self.assertIn("quorate::sim::a", "".join(names.check_namespaces()))


class Reference(unittest.TestCase):
    def test_the_page_of_node(self) -> None:
        page = reference.page("quorate/node.hpp")
        self.assertIn("class Policies = default_policies>\nclass node;", page)
        self.assertNotIn("not compile", page)
        self.assertEqual(page.count("\n### async_propose\n"), 1)
        self.assertIn("| [`status`](#status) | Returns", page)
        section = page.partition("### async_open\n")[2].partition("###")[0]
        for text in "`store_not_found`", "`address_in_use`", "(#async_bootstrap)":
            self.assertIn(text, section)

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
        texts = {path: path.read_text() for path in repository.REFERENCE.glob("*.md")}
        changed, left_over = (repository.REFERENCE / name for name in ("node.md", "client.md"))
        texts[changed] += "."
        del texts[left_over]
        self.assertEqual(list(reference_page.outdated(texts)), [changed, left_over])


if __name__ == "__main__":
    unittest.main()
