// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/admin/cluster_words.hpp>
#include <set>
#include <string>
#include <string_view>
#include <support/generated_page.hpp>
#include <tools/quoratectl/command_table.hpp>
#include <tools/quoratectl/completion.hpp>
#include <tools/quoratectl/flags.hpp>
#include <tools/quoratectl/help.hpp>
#include <tools/quoratectl/hosts/catalog_request.hpp>
#include <utility>

BOOST_AUTO_TEST_SUITE(example_quoratectl_command_table)

namespace ctl = quoratectl;
using ctl::concat;

BOOST_AUTO_TEST_CASE(every_command_of_a_parser_has_a_row) {
    for (auto const& c : quorate::service::cluster_words)
        BOOST_TEST(!ctl::find_commands(ctl::shell_words(c.word)).empty(), c.word);
    for (auto const& c : ctl::host_words) BOOST_TEST(!ctl::usage_for_hosts(c.word).empty(), c.word);
    for (auto const& c : ctl::catalog_words)
        BOOST_TEST(ctl::usage_for_hosts(c.words).empty() == c.words.empty(), c.words);
}

BOOST_AUTO_TEST_CASE(the_parsers_accept_each_example_and_know_each_flag) {
    for (auto const& c : ctl::command_table) {
        BOOST_TEST_INFO_SCOPE(c.example);
        ctl::options o;
        auto const flags = ctl::flags_of(o);
        for (auto const name : quorate::service::split_list(c.flags))
            BOOST_TEST((name.empty() || flags.has(name)));
        BOOST_TEST(ctl::parse_arguments(ctl::shell_words(c.example), flags, o) == "");
        BOOST_TEST(std::ranges::count(ctl::find_commands(o.words), &c) == 1);
        if (c.arguments.ends_with("[force]")) o.words.emplace_back("force");
        if (c.run_by == ctl::runner_kind::change || c.run_by == ctl::runner_kind::plan)
            BOOST_TEST(quorate::service::parse_cluster(o.words).index() == 0U);
        else if (c.under == ctl::topic::catalog)
            BOOST_TEST(ctl::parse_catalog_command(o.words).index() == 0U);
        else if (c.run_by == ctl::runner_kind::hosts)
            BOOST_TEST(ctl::host_parser{o.words}.parse().index() == 0U);
    }
}

BOOST_AUTO_TEST_CASE(completion_offers_what_may_follow) {
    ctl::options o;
    auto const flags = ctl::flags_of(o);
    for (auto const& [line, expected] : {std::pair{"--at a:1 --json me", " members"},
                                         {"autopilot ", " pause resume wait"},
                                         {"add 4 ", ""},
                                         {"add 4 a:1 l", " learner"},
                                         {"add 4 a:1 priority ", ""},
                                         {"advise survive 1 ", " nodes zones"},
                                         {"token 'a b' ", " admin read write"},
                                         {"plan zone east 1,2 dem", " demote"},
                                         {"catalog choose 7 ", " on"},
                                         {"catalog backup ", " FILE"},
                                         {"backup a\\ ", " FILE"},
                                         {"--cacert ", " FILE"},
                                         {"--key=x", " FILE"},
                                         {"--wait ", ""},
                                         {"query --wa", " --wait --watch"},
                                         {"members --wa", " --wait"},
                                         {"nothing \\", ""}}) {
        auto text = ctl::completions(flags, concat({"quoratectl ", line}));
        std::ranges::replace(text, '\n', ' ');
        auto const words = ctl::shell_words(text);
        std::string found;
        for (auto const& word : std::set(words.begin(), words.end() - 1)) found += " " + word;
        BOOST_TEST(found == expected, line << ":" << found);
    }
}

BOOST_AUTO_TEST_CASE(the_manual_is_current) {
    using quorate_test::markdown_cell;
    auto const paragraph = [](std::string_view text) {
        return text.empty() ? "" : "\n" + quorate::service::wrap_words(markdown_cell(text));
    };
    auto const description = [](ctl::command_row const& c) {
        auto const text = ctl::description_of(c);
        return text.substr(0, text.find(" It needs the right 'admin'."));  // the page says it once
    };
    ctl::options o;
    auto const flags = ctl::flags_of(o);
    std::string page = "## Options\n\n| Option | Effect |\n|---|---|\n";
    for (auto const heading : flags.groups())
        for (auto const& f : flags.rows())
            if (f.group == heading)
                page += concat({"| `", f.name, f.value.empty() ? "" : " ", f.value, "` | ",
                                markdown_cell(f.help), " |\n"});
    page += paragraph(ctl::exit_codes_text);
    for (auto const& t : ctl::topics) {
        page += concat({"\n## ", t.heading, "\n", paragraph(t.note)});
        for (auto const& c : ctl::command_table)
            if (c.under == t.id)
                page += concat({"\n### `", c.usage(), "`\n", paragraph(description(c)),
                                "\n    quoratectl ", c.example, "\n"});
    }
    quorate_test::check_generated("quoratectl_commands.md", "commands", page);
}

BOOST_AUTO_TEST_SUITE_END()
