// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CTL_RESP_LINK_HPP
#define QUORATE_EXAMPLE_KV_CTL_RESP_LINK_HPP

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <programs/kv_client/redis_connection.hpp>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/service/detail/admin/message_json.hpp>
#include <sstream>
#include <string>
#include <tools/quoratectl/common/link.hpp>
#include <utility>
#include <vector>
#include "remote_backup.hpp"
#include "replies.hpp"

/// How kv_ctl talks to a kv server: by RESP, at the port for clients.
namespace kv_ctl {

using quoratectl::absence;
using quoratectl::answer;
using quoratectl::seen_server;

/// What an operator has to check: the host, the server on it, or the address. `none`: it sent what
/// no kv server sends.
inline std::string trouble_text(kv_client::trouble why) {
    using enum kv_client::trouble;
    auto const& how = kv_client::redis_connection::how;
    switch (why) {
        case unknown_name: return " has a host name that cannot be resolved";
        case refused: return " refuses the connection: nothing listens at this port";
        case silence: return " did not answer";
        case no_trust: return " has no TLS, or no certificate from an authority in --cacert";
        case no_login: {
            auto const odd = service::name_odd_character(how.user + how.password);
            return " refuses the user or the password: check --user and REDISCLI_AUTH" +
                   (odd.empty() ? "" : "; there is " + odd + " in them");
        }
        case none:
        case closed: break;
    }
    std::string const what = why == none
                                 ? " is not a kv server"
                                 : " closed the connection without an answer: it was killed";
    // A server that wants more closes the connection without a reply.
    if (how.authorities.empty())
        return what +
               ", or needs TLS (--cacert), or this is its --peer address: give its --client "
               "address";
    return what + ", or needs a client certificate (--cert, --key)";
}

inline quoratectl::sighting look_closely(kv_client::redis_connection& c, std::string const& address,
                                         seen_server server) {
    auto const members = c.call({"CLUSTER.MEMBERS"});
    if (members && members->is_error("NOPERM")) return absence{address + ": " + members->text};
    auto const metrics = c.call({"CLUSTER.METRICS"});
    if (members && members->type == '$') server.members = read_members(members->text);
    if (metrics && metrics->type == '$') server.metrics = metrics->text;
    return server;
}

inline quoratectl::sighting look(service::server_address const& at,
                                 std::chrono::milliseconds patience, bool closely) {
    kv_client::redis_connection c;
    auto const info = c.connect(at.text, patience) ? c.call({"INFO"}) : std::nullopt;
    if (!info) return absence{at.text + trouble_text(c.why())};
    if (kv_client::info_field(info->text, "server_name") == "quorate-kv") {
        auto server = read_info(info->text);
        if (closely) return look_closely(c, at.text, std::move(server));
        // Without a leader, the members' logs may tell which server the cluster waits for.
        auto const members =
            server.runs() && !server.leader ? c.call({"CLUSTER.MEMBERS"}) : std::nullopt;
        if (members && members->type == '$') server.members = read_members(members->text);
        return server;
    }
    if (info->is_error("NOAUTH"))
        return absence{at.text + " needs a password: set REDISCLI_AUTH, and --user if necessary"};
    if (info->type == '-') return absence{at.text + " reports: " + info->text};  // it may be full
    return absence{at.text + trouble_text(kv_client::trouble::none)};
}

inline std::vector<std::string> command_of(service::cluster_request r) {
    std::vector<std::string> words;
    if (std::exchange(r.plan, false)) words.emplace_back("PLAN");
    for (auto const& zone : r.zones) {
        std::vector<std::string> ids;
        ids.reserve(zone.nodes.size());
        for (auto const id : zone.nodes) ids.push_back(std::to_string(id.value));
        words.insert(words.end(), {"ZONE", zone.name, quoratectl::joined(ids, ",")});
    }
    auto const system = std::exchange(r.system, {});  // it has blanks
    std::istringstream text{service::to_text(r)};
    text >> words.emplace_back();
    if (!system.empty()) words.push_back(system);
    for (std::string word; text >> word;) words.push_back(word);
    words.front().insert(0, "CLUSTER.");
    return words;
}

inline answer ask(seen_server const& server, service::cluster_request const& request,
                  std::chrono::milliseconds patience) {
    using enum answer::kind;
    auto const& address = server.at.text;
    kv_client::redis_connection c;
    if (!c.connect(address, patience)) return {try_again, address + trouble_text(c.why())};
    auto const reply = c.call(command_of(request));
    if (!reply) {
        auto const* const what = c.why() == kv_client::trouble::silence
                                     ? " gave no answer in time"
                                     : " was killed, or closed the connection, before it answered";
        return {unknown, address + what + ": the outcome is unknown; check 'members'"};
    }
    auto const line = reply->text.substr(reply->text.find(' ') + 1);  // without the code
    if (reply->is_error("NOTLEADER") || reply->is_error("TRYAGAIN")) return {try_again, line};
    if (reply->is_error("UNKNOWN")) return {unknown, line};
    if (reply->type == '-') return {refused, line};
    if (request.verb == service::cluster_verb::autopilot) {
        auto const a = read_autopilot(reply->text);
        auto const fields = [a](service::json_writer& out) {
            service::write_fields(out, a, [](std::string_view) { return false; });
        };
        return {done, "", {}, fields, a};
    }
    if (request.verb != service::cluster_verb::members) return {done, reply->text};
    auto const view = read_members(reply->text);
    return {done, "", view,
            [view](service::json_writer& out) { kv_ctl::write_members(out, view); }};
}

inline quoratectl::backup_offer open_backup(seen_server const& server, std::string const& key) {
    kv_client::redis_connection c;
    if (!c.connect(server.at.text, quoratectl::saving_time_max))
        return quoratectl::refused_backup{};
    auto const from = std::make_shared<remote_backup>(std::move(c));
    if (auto bad = from->open(key))
        return quoratectl::refused_backup{std::move(bad), from->is_temporary()};
    return quoratectl::offer_of(from);
}

/// The columns of `top` that only kv has.
inline std::vector<quoratectl::top_column> top_columns() {
    using enum quoratectl::top_column::kind;
    return {{"clients", value, "quorate_kv_clients"},
            {"reads/s", rate, R"(quorate_kv_command_seconds_count{kind="read"})"},
            {"p99 ms", p99_ms, R"(quorate_kv_command_seconds_bucket{kind="read",le=")"},
            {"writes/s", rate, R"(quorate_kv_command_seconds_count{kind="write"})"},
            {"p99 ms", p99_ms, R"(quorate_kv_command_seconds_bucket{kind="write",le=")"}};
}

inline quoratectl::server_link resp_link() {
    return {{.program = "kv_ctl",
             .no_server = "; --at needs the servers' --client addresses",
             .leader_unseen = ", but it is not in --at: add its --client address",
             .no_cluster = "these servers belong to no cluster yet: give --at the address of a "
                           "member, or start all servers, and do what their logs say",
             .second_cluster = "If one of them was bootstrapped by mistake, start it with --join "
                               "and an empty directory",
             .hints = {.status = "INFO"}},
            top_columns(),
            look,
            ask,
            open_backup};
}

}  // namespace kv_ctl

#endif
