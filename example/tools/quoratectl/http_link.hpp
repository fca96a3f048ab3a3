// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HTTP_LINK_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HTTP_LINK_HPP

#include <unistd.h>
#include <chrono>
#include <cstdio>
#include <future>
#include <memory>
#include <string>
#include <utility>
#include "admin_client.hpp"
#include "common/link.hpp"
#include "common/members_table.hpp"
#include "http_backup.hpp"
#include "json.hpp"
#include "planning/outcome.hpp"

/// How quoratectl talks to a server: by HTTP and JSON, at the port of its `admin_server`.
namespace quoratectl {

/// The samples that `top` needs, from a group's status: the metrics are those of the whole host.
inline std::string metrics_of_group(json_tokens body) {
    auto const m = read_response<payloads::status>(body).value_or(payloads::status{});
    return "quorate_applied_index " + std::to_string(m.applied) + "\nquorate_pending_writes " +
           std::to_string(m.pending_writes) + "\nquorate_pending_reads " +
           std::to_string(m.pending_reads) + "\n";
}

/// The members are always read, because they tell where the other servers are.
inline sighting look(credentials const& own, service::server_address const& at,
                     std::chrono::milliseconds patience, bool closely) {
    admin_client client{own, at, patience};
    auto const status = client.get("/v1/status");
    if (read_host_status(status.tokens))
        return absence{at.text + " is a host of many groups: name one with --group", true, true};
    auto server = status.status == 200 ? read_status(status.tokens) : std::nullopt;
    bool const needs_tls =
        status.status == 400 && !status.text().empty() && !own.trust.verifies_tls;
    if (!server)
        return absence{client.complaint(status), status.is_denied() || needs_tls, false,
                       status.fields.error == "wrong_group"};
    client.pin(server->id);
    server->members = read_members(client.get("/v1/members").tokens);
    if (server->members)
        for (auto const& m : server->members->members)
            if (m.round_trip)
                server->round_trips_us[m.id.value] = *m.round_trip / std::chrono::microseconds{1};
    if (!closely) return std::move(*server);
    if (own.group) server->metrics = metrics_of_group(status.tokens);
    else if (auto metrics = client.get("/metrics"); metrics.status == 200)
        server->metrics = std::move(metrics.body);
    return std::move(*server);
}

/// What the answer to a POST means. `is_plan`: the request changes nothing.
inline answer answer_of(admin_client const& client, http_answer const& a, bool is_plan) {
    using enum answer::kind;
    using service::request_outcome;
    if (!a.was_sent) return {try_again, client.complaint(a)};
    json_fields const fields = [code = a.fields.error, result = json_text(result_of(a.tokens))](
                                   service::json_writer& out) {
        if (code) out.field("code", *code);
        if (!result.empty()) out.key("result").literal(result);
    };
    auto const text = a.text();
    auto const line = client.reason(a);
    switch (a.outcome()) {
        case request_outcome::applied: return {done, printable_utf8(text), {}, fields};
        case request_outcome::try_again: return {try_again, line, {}, fields};
        case request_outcome::rejected: return {refused, line, {}, fields};
        case request_outcome::planned:
            if (is_plan) return {done, text, {}, fields};  // it has several lines
            break;
        case request_outcome::unknown: break;
    }
    if (is_plan) return {try_again, line, {}, fields};
    return {
        unknown, line + "; the request may have been executed, and was not repeated", {}, fields};
}

/// Sends the GET for `members` or `autopilot`.
inline answer ask_to_show(admin_client& client, service::cluster_verb verb) {
    auto const a = client.get(path_of(verb));
    answer shown{answer::kind::done, "", {}, [tokens = a.tokens](service::json_writer& out) {
                     copy_fields(out, tokens);
                 }};
    if (a.status == 200 && verb == service::cluster_verb::members)
        shown.members = read_members(a.tokens);
    else if (a.status == 200) shown.autopilot = read_response<payloads::autopilot>(a.tokens);
    if (shown.members || (shown.autopilot && shown.autopilot->leader != 0)) return shown;
    bool const is_final = a.outcome() == service::request_outcome::rejected;
    return {is_final ? answer::kind::refused : answer::kind::try_again, client.complaint(a)};
}
inline answer ask_members(admin_client& client) {
    return ask_to_show(client, service::cluster_verb::members);
}

/// Shows on the standard error how far a change has come, until its answer is there.
inline void show_progress(credentials const& own, seen_server const& leader,
                          quorate::node_id subject, std::future<http_answer> const& pending) {
    bool is_shown = false;
    while (pending.wait_for(std::chrono::milliseconds{500}) == std::future_status::timeout) {
        admin_client client{own, leader.at, std::chrono::milliseconds{900}};
        auto const view = ask_members(client).members;
        if (!view) continue;
        std::fprintf(stderr, "\r\033[K%s", change_progress(*view, subject).c_str());
        is_shown = true;
    }
    if (is_shown) std::fputs("\r\033[K", stderr);
}

inline answer ask(credentials const& own, seen_server const& server,
                  service::cluster_request const& request, std::chrono::milliseconds patience) {
    admin_client client{own, server.at, patience};
    using enum service::cluster_verb;
    if (request.verb == members || request.verb == autopilot)
        return ask_to_show(client, request.verb);
    auto pending = std::async(std::launch::async | std::launch::deferred,
                              [&] { return client.post(path_of(request.verb), body_of(request)); });
    if (::isatty(STDERR_FILENO) == 1) show_progress(own, server, request.id, pending);
    auto const response = pending.get();
    auto a = answer_of(client, response, request.plan);
    a.code = response.fields.error.value_or("");
    return a;
}

inline backup_offer open_backup(credentials const& own, seen_server const& server,
                                std::string const& resume_key) {
    struct download {
        download(credentials const& c, seen_server const& s)
            : client{c, s.at, saving_time_max}, backup{client, s.cluster} {}

        admin_client client;
        http_backup backup;
    };
    auto const from = std::make_shared<download>(own, server);
    if (auto refusal = from->backup.open(resume_key)) return std::move(*refusal);
    return offer_of(std::shared_ptr<http_backup>{from, &from->backup});
}

/// The credentials must outlive the link.
inline server_link http_link(credentials const& own) {
    using enum top_column::kind;
    return {{.program = "quoratectl",
             .no_server = "; --at needs a server's client or admin address",
             .leader_unseen = ", but its admin port could not be used (--at takes its address)",
             .no_cluster = "these servers belong to no cluster yet: give --at the address of a "
                           "member, or start all servers, and do what their logs say",
             .second_cluster =
                 own.group ? "Run 'groups trouble' without --group for advice"
                           : "If one of them was bootstrapped by mistake, empty its directory "
                             "and let it join"},
            {{"applied/s", rate, "quorate_applied_index"},
             {"pending writes", value, "quorate_pending_writes"},
             {"pending reads", value, "quorate_pending_reads"}},
            [&own](auto const&... all) { return look(own, all...); },
            [&own](auto const&... all) { return ask(own, all...); },
            [&own](auto const&... all) { return open_backup(own, all...); },
            [&own](auto const& at) { return servers_behind(own, at); }};
}

}  // namespace quoratectl

#endif
