// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/service/detail/groups/catalog/catalog_service.hpp>
#include <quorate/service/src.hpp>
#include <span>
#include <string>
#include <support/generated_page.hpp>
#include <support/port_routes.hpp>

BOOST_AUTO_TEST_SUITE(service_admin_routes_page)

using namespace quorate::service;
using quorate::codecs::concat;
using quorate_test::check_generated;

namespace {

std::string fields_cell(route_row const& row) {
    std::string cell;
    std::size_t count = 0;
    for (auto const name : row.fields.list()) {
        bool const is_optional = row.fields.required <= count++;
        cell += concat({cell.empty() ? "" : ", ", is_optional ? "[`" : "`",
                        row.is_post() ? "" : "?", name, is_optional ? "`]" : "`"});
    }
    return cell;
}

void check_table(char const* name, std::span<route_row const> rows) {
    std::string table = "| Route | Right | Fields | Purpose |\n|---|---|---|---|\n";
    for (auto const& row : rows) {
        auto const layout = row.scope == route_scope::group ? host_layout : route_layout{};
        table += concat({row.is_post() ? "| `POST " : "| `GET ", layout.path_of(row), "` | ",
                         to_string(row.needs), " | ", fields_cell(row), " | ", row.summary,
                         row.scope == route_scope::single_node ? " Not on hosts." : "", " |\n"});
    }
    check_generated("routes.md", name, table);
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_manual_has_the_current_routes) {
    check_table("machine", machine_routes);
    check_table("single node", single_node_routes);
    check_table("node", node_routes);
    check_table("backups", backup_routes);
    check_table("host", host_routes);
    check_table("catalog", catalog_route_table);
    std::string list;
    for (auto const& row : monitor_routes) list += concat({"- `GET ", row.path, "`\n"});
    check_generated("routes.md", "metrics", list);
}

BOOST_AUTO_TEST_SUITE_END()
