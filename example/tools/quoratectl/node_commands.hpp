// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_NODE_COMMANDS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_NODE_COMMANDS_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <quorate/service/detail/json/writer.hpp>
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
inline void add_rows(std::vector<table_row>& rows, std::string const& name, json_tokens v) {
    constexpr std::size_t name_max = 64;
    // NOLINTNEXTLINE(misc-no-recursion): as above
    service::for_each_field(v, [&](std::string_view key, json_tokens value) {
        if (key.starts_with("level_")) return;  // see `add_upgrade_row`
        auto inner = name + (name.empty() ? "" : " ") + std::string{key};
        std::ranges::replace(inner, '_', ' ');
        add_rows(rows, inner.substr(0, name_max), value);
    });
    auto const& [is, text] = v.front();
    if (is == token_kind::boolean) rows.push_back({name, text == "true" ? "yes" : "no"});
    if (is == token_kind::string || is == token_kind::number)
        rows.push_back({name, std::string{text}});
}

/// Adds a row for each link of a host, and for each of its worst troubles.
inline void add_host_rows(std::vector<table_row>& rows, payloads::host_status const& status) {
    for (auto const& l : status.links)
        rows.push_back({"link to host " + std::to_string(l.id),
                        l.address.value_or("") + (l.up ? " up" : " DOWN " + l.why.value_or(""))});
    for (auto const& t : status.troubles)
        rows.push_back({"group " + std::to_string(t.group), t.trouble + ": " + t.text});
}

/// A node's levels are for scripts. People need to know only whether an upgrade is unfinished.
inline void add_upgrade_row(std::vector<table_row>& rows, json_tokens body) {
    auto const s = read_response<payloads::status>(body);
    if (s && s->state == "running" && s->level_supported && s->level_supported != s->level_in_use)
        rows.push_back({"upgrade",
                        "this program has features that the cluster has not enabled; "
                        "see 'quoratectl members'"});
}

/// The addresses of --at, with one for each server behind a load balancer.
inline std::vector<service::server_address> each_server(options const& o, credentials const& own) {
    std::vector<service::server_address> all;
    for (auto const& at : o.at) {
        auto ids = servers_behind(own, {at});
        if (ids.size() < 2) ids = {node_id{}};
        for (auto const id : ids) all.push_back({at, {}, id});
    }
    return all;
}

/// Shows each server's own status. They may belong to different clusters: this is how to find out.
inline ending show_status(options const& o, credentials const& own) {
    std::vector<std::pair<std::string, service::json_token_list>> all;
    std::vector<std::string> tables;
    std::vector<std::string> missing;
    for (auto const& at : each_server(o, own)) {
        admin_client client{own, at, std::chrono::seconds{2}};
        auto const a = client.get("/v1/status");
        if (at.pinned && a.fields.error == "wrong_group") continue;
        auto const host = read_host_status(a.tokens);
        if (a.status != 200 || !(host || read_status(a.tokens))) {
            missing.push_back(client.complaint(a));
            continue;
        }
        std::vector<table_row> rows{{"at", at.text}};
        add_rows(rows, "", a.tokens);
        if (host) add_host_rows(rows, *host);
        else add_upgrade_row(rows, a.tokens);
        tables.push_back(aligned(rows, [](std::size_t) { return false; }));
        all.emplace_back(at.text, a.tokens);
    }
    if (all.empty() && missing.empty()) missing.emplace_back("no host in --at has this group");
    auto const fields = [all](service::json_writer& out) {
        out.key("servers").begin_array();
        for (auto const& [at, status] : all) {
            copy_fields(out.begin_object().field("at", at), status);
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
