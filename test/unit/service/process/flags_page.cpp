// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <programs/kv/options.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/service/detail/flags/serve_flags.hpp>
#include <quorate/service/detail/groups/process/flags.hpp>
#include <sstream>
#include <string>
#include <string_view>
#include <support/generated_page.hpp>
#include <tools/witness/options.hpp>
#include <utility>
#include <vector>

namespace flags_page_test {

namespace service = quorate::service;
using quorate::codecs::concat;

struct all_servers {
    service::flag_table host_table() {
        auto t = service::serve_groups_flags(of_host, names, true);
        service::add_host_limit_flags(t, limits);
        return t;
    }
    /// Programs share a row if a flag has the same help in them.
    std::string table_of(std::string_view heading) const {
        struct row {
            service::flag_row const* f;
            std::string programs;
        };
        std::vector<row> rows;
        for (auto const& [program, s] :
             {std::pair{"node", &node}, {"host", &host}, {"witness", &witness}})
            for (auto const& f : s->flags().rows()) {
                if (f.group != heading) continue;
                auto at =
                    std::ranges::find_if(rows, [&](row const& r) { return r.f->name == f.name; });
                while (at != rows.end() && at->f->name == f.name && at->f->help != f.help) ++at;
                if (at != rows.end() && at->f->name == f.name)
                    at->programs.append(", ").append(program);
                else rows.insert(at, {&f, program});
            }
        std::string out;
        for (auto const& [f, programs] : rows)
            out += concat({"| `", f->name, f->value.empty() ? "" : " ", f->value, "` | ",
                           programs == "node, host, witness" ? "all" : programs, " | ",
                           quorate_test::markdown_cell(f->help),
                           f->kind == service::flag_kind::action ? " *(flag only)*" : "", " |\n"});
        return out.empty() ? ""
                           : concat({"\n## ", heading,
                                     "\n\n| Flag | For | Meaning |\n|---|---|---|\n", out});
    }

    service::program_names names{.program = "server", .clients = "clients and operators"};
    service::process_options of_node;
    service::host_flags of_host;
    quorate::host_options<quorate::default_policies> limits;
    kv::server_options of_store;
    witness_program::options of_witness;
    service::server_settings node{service::serve_flags(of_node, names, true, {})};
    service::server_settings host{host_table()};
    service::server_settings store{kv::flags_of(of_store)};
    service::server_settings witness{witness_program::flags_of(of_witness)};
};

BOOST_FIXTURE_TEST_SUITE(service_process_flags_page, all_servers)

BOOST_AUTO_TEST_CASE(the_page_is_current) {
    std::string text;
    for (auto const heading : node.flags().groups()) text += table_of(heading);
    quorate_test::check_generated("flags.md", "flags", text.substr(1));
}

BOOST_AUTO_TEST_CASE(each_help_begins_with_an_example_and_fits_a_terminal) {
    for (auto const& help : {service::serve_help(node, names, "", true),
                             service::serve_groups_help(host, names, "", {}, false),
                             kv::usage(store), witness_program::usage(witness.flags())}) {
        BOOST_TEST(help.find("\n\nExample: ") == help.find('\n'));
        BOOST_TEST(help.find("need:\n  --id") + 5 == help.find("\n  --"));
        std::istringstream lines{help};
        for (std::string line; std::getline(lines, line);) BOOST_TEST(line.size() <= 100U, line);
    }
}

BOOST_AUTO_TEST_CASE(no_repair_can_come_from_a_file) {
    for (auto const* const s : {&node, &host, &store})
        for (auto const& f : s->flags().rows())
            if (f.group == service::flag_headings::actions)
                BOOST_TEST((f.kind == service::flag_kind::action), f.name);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace flags_page_test
