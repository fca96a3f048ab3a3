// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_NODE_COMMANDS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_NODE_COMMANDS_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <quorate/service/json/writer.hpp>
#include <string>
#include <utility>
#include <vector>
#include "admin_client.hpp"
#include "common/arguments.hpp"
#include "common/ending.hpp"
#include "common/members_table.hpp"
#include "common/servers.hpp"
#include "http_link.hpp"

/// The commands that concern each server of --at, and not the cluster.
namespace quoratectl {

/// Adds a row for each field that is not null. An inner object's name begins those of its fields.
// NOLINTNEXTLINE(misc-no-recursion): the parser limits the depth
inline void add_rows(std::vector<table_row>& rows, std::string const& name, json::value const& v) {
    constexpr std::size_t name_max = 64;
    if (auto const* const object = v.if_object()) {
        for (auto const& member : *object) {
            auto inner = name + (name.empty() ? "" : " ") + std::string{member.key()};
            std::ranges::replace(inner, '_', ' ');
            add_rows(rows, inner.substr(0, name_max), member.value());
        }
    } else if (v.is_string()) rows.push_back({name, std::string{v.get_string()}});
    else if (v.is_bool()) rows.push_back({name, v.get_bool() ? "yes" : "no"});
    else if (v.is_int64()) rows.push_back({name, std::to_string(v.get_int64())});
    else if (v.is_uint64()) rows.push_back({name, std::to_string(v.get_uint64())});
}

/// Adds a row for each link of a host, and for each of its worst troubles.
inline void add_host_rows(std::vector<table_row>& rows, json::value const& status) {
    auto const name = [](char const* kind, json::value const& v, char const* field) {
        return kind + std::to_string(number_in(v, field).value_or(0));
    };
    for (auto const& l : array_in(status, "links"))
        rows.push_back(
            {name("link to host ", l, "id"),
             text_in(l, "address") + (flag_in(l, "up") ? " up" : " DOWN " + text_in(l, "why"))});
    for (auto const& t : array_in(status, "troubles"))
        rows.push_back(
            {name("group ", t, "group"), text_in(t, "trouble") + ": " + text_in(t, "text")});
}

/// Shows each server's own status. They may belong to different clusters: this is how to find out.
inline ending show_status(options const& o, credentials const& own) {
    std::vector<std::pair<std::string, json::value>> all;
    std::vector<std::string> tables;
    std::vector<std::string> missing;
    for (auto const& at : o.at) {
        admin_client client{own, {at}, std::chrono::seconds{2}};
        auto const a = client.get("/v1/status");
        if (a.status != 200 || !read_status(a.value)) {
            missing.push_back(client.complaint(a));
            continue;
        }
        std::vector<table_row> rows{{"at", at}};
        add_rows(rows, "", a.value);
        add_host_rows(rows, a.value);
        tables.push_back(aligned(rows, [](std::size_t) { return false; }));
        all.emplace_back(at, a.value);
    }
    auto const fields = [all](service::json_writer& out) {
        out.key("servers").begin_array();
        for (auto const& [at, status] : all) {
            write_fields(out.begin_object().field("at", at), status);
            out.end_object();
        }
        out.end_array();
    };
    return {missing.empty() ? exit_code::done : exit_code::refused, joined(tables, "\n"),
            joined(missing, "; "), fields, true};
}

/// Makes one server after the other save its state.
inline ending take_snapshots(options const& o, credentials const& own, server_link const& link) {
    auto seen = servers{link, o.at, o.wait}.look(reach::given);
    if (!seen.conflict.empty()) return fail(exit_code::refused, seen.conflict);
    auto code = seen.missing.empty() ? exit_code::done : exit_code::refused;
    std::vector<std::string> lines;
    for (auto const& server : seen.servers) {
        admin_client client{own, server.at, saving_time_max};
        auto const e = ending_of(answer_of(client, client.post("/v1/snapshots", "{}"), false));
        if (e.code == exit_code::done) lines.push_back(node_name(server.id) + ": " + e.text);
        else seen.missing.push_back(node_name(server.id) + ": " + e.error);
        code = std::max(code, e.code);
    }
    return {code, joined(lines, "\n"), joined(seen.missing, "; ")};
}

}  // namespace quoratectl

#endif
