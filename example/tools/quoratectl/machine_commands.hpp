// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_MACHINE_COMMANDS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_MACHINE_COMMANDS_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <optional>
#include <quorate/service/detail/client/address_book.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <string>
#include <thread>
#include <utility>
#include "admin_client.hpp"
#include "common/arguments.hpp"
#include "common/ending.hpp"
#include "common/servers.hpp"
#include "json.hpp"
#include "machine_request.hpp"
#include "planning/outcome.hpp"

/// `propose` and `query`: the commands and queries of a service's state machine (doc/http.md).
namespace quoratectl {

/// When a request whose outcome is unknown may be sent again.
enum class repetition : std::uint8_t {
    never,  ///< a write without a session
    in_session,
    harmless,  ///< a read, or the opening of a session
    watch,     ///< as harmless, and silence only means that nothing has changed
};

/// The fields of a service's answers (doc/http.md) that the operators' answers lack.
struct service_answer {
    payloads::text position{}, tag{}, session{};
};
inline service_answer service_fields(json_tokens object) {
    return read_response<service_answer>(object).value_or(service_answer{});
}

/// How a request has ended, after all its tries.
struct call_result {
    exit_code code = exit_code::refused;
    http_answer last{};
    std::string error{};
};

/// Sends requests to any member that works. Followers forward them to the leader.
class service_caller {
public:
    /// The arguments must outlive this object.
    service_caller(options const& o, credentials const& own, server_link const& link)
        : own_{own}, wait_{o.wait}, all_{link, o.at, o.wait} {}

    call_result call(std::string const& path, std::string const& body, repetition how,
                     std::string const& fields = "") {
        using namespace std::chrono_literals;
        std::optional<steady::time_point> failing_since;
        bool may_have_run = false;
        for (;; std::this_thread::sleep_for(100ms)) {
            auto [result, is_final] = try_once(path, body, how, fields);
            if (result.code == exit_code::done) return std::move(result);
            // A later rejection says nothing about an earlier try (rule: no-outcome-means-unknown).
            may_have_run = may_have_run || result.code == exit_code::unknown;
            if (std::exchange(has_waited_, false) || !failing_since) failing_since = steady::now();
            // If no server was ever there, a wrong address is more likely than a restart of all.
            auto const patience = may_have_run || how == repetition::watch
                                      ? wait_
                                      : std::min(wait_, tries_ == 0 ? 2s : 10s);
            if (!is_final && steady::now() < *failing_since + patience) continue;
            if (!may_have_run) return std::move(result);
            return {exit_code::unknown, result.last,
                    result.error + "; the command may have been executed"};
        }
    }

    /// One try, whose outcome does not matter, at the server that answered last.
    void notify(std::string const& path, std::string const& fields) {
        if (at_) admin_client{own_, *at_, std::chrono::seconds{2}}.post(path, "{}", fields);
    }

private:
    struct try_result {
        call_result result;
        bool is_final = true;
    };

    try_result try_once(std::string const& path, std::string const& body, repetition how,
                        std::string const& fields) {
        using enum service::request_outcome;
        constexpr std::chrono::seconds try_time{10};
        if (auto failed = at_ ? std::nullopt : choose_server()) return std::move(*failed);
        bool const is_write = how == repetition::never || how == repetition::in_session;
        admin_client client{own_, *at_,
                            how == repetition::never ? std::max(wait_, try_time) : try_time};
        auto a = client.post(path, body, fields);
        auto const outcome = a.was_sent ? a.outcome() : try_again;
        if ((is_write ? outcome == applied : a.status == 200) && !result_of(a.tokens).empty())
            return {{exit_code::done, std::move(a)}};

        auto const why = client.connection().why();
        auto error = client.reason(a);
        bool const is_unknown = is_write && outcome != rejected && outcome != try_again;
        // A server may send 424 for an unknown outcome.
        bool const is_bad_request = !is_write && a.status / 100 == 4 && a.status != 424;
        bool const is_final = outcome == rejected || is_bad_request ||
                              (is_unknown && how == repetition::never) ||
                              (is_unknown && service_fields(a.tokens).session) ||
                              (a.status == 0 && why == trouble::too_large);
        has_waited_ =
            how == repetition::watch && a.was_sent && a.status == 0 && why == trouble::silence;
        if (outcome != rejected) at_.reset();
        return {
            {is_unknown ? exit_code::unknown : exit_code::refused, std::move(a), std::move(error)},
            is_final};
    }

    /// Sets `at_`: first to one of --at, later to the leader, or else to each member in turn.
    std::optional<try_result> choose_server() {
        auto seen = all_.look(tries_ == 0 ? reach::given : reach::all);
        if (tries_ == 0 && !seen.servers.empty() &&
            std::ranges::all_of(seen.servers, &seen_server::is_witness))
            seen = all_.look(reach::all);
        if (!seen.conflict.empty()) return try_result{{.error = seen.conflict}};
        drop_witnesses(seen);
        for (auto const& s : seen.servers)
            if (!s.runs())
                seen.missing.push_back(s.at.text + " is not a running member: its state is " +
                                       printable_utf8(s.state));
        std::erase_if(seen.servers, [](seen_server const& s) { return !s.runs(); });
        if (seen.servers.empty())
            return try_result{{.error = joined(seen.missing, "; ")},
                              seen.denied.size() == seen.missing.size()};
        auto const* const leader = leader_of(seen.servers);
        at_ = (leader ? *leader : seen.servers[tries_ % seen.servers.size()]).at;
        ++tries_;
        return std::nullopt;
    }

    credentials const& own_;
    std::chrono::seconds wait_;
    servers all_;
    std::optional<service::server_address> at_;  ///< empty after a failure
    std::size_t tries_ = 0;                      ///< how often a server was chosen
    bool has_waited_ = false;                    ///< the last try was a watch without a change
};

inline ending ending_of(call_result const& r) {
    bool const is_done = r.code == exit_code::done;
    auto const result = is_done ? json_text(result_of(r.last.tokens)) : "";
    auto const fields = [result, more = service_fields(r.last.tokens),
                         code = r.last.fields.error](service::json_writer& out) {
        if (!result.empty()) out.key("result").literal(result);
        if (more.position) out.field("position", *more.position);
        if (more.tag) out.field("tag", *more.tag);
        if (code) out.field("code", *code);
    };
    return {r.code, result, r.error, fields, true};
}

inline ending propose(service_caller& caller, machine_request const& request) {
    auto const opened = caller.call("/v1/sessions", "{}", repetition::harmless);
    // The server has no sessions; or the caller may open none, and the command needs less.
    if (opened.last.status == 404 || opened.last.status == 403)
        return ending_of(caller.call(request.path, request.body, repetition::never));
    if (opened.code != exit_code::done) return ending_of(opened);
    auto const session =
        "Quorate-Session: " +
        percent_encoded(service_fields(result_of(opened.last.tokens)).session.value_or("")) +
        "\r\n";
    auto const result = caller.call(request.path, request.body, repetition::in_session,
                                    session + "Quorate-Number: 1\r\n");
    caller.notify("/v1/sessions/close", session);
    return ending_of(result);
}

/// With --watch, this prints each answer, and returns only after a failure.
inline ending query(options const& o, service_caller& caller, machine_request const& request) {
    auto result = caller.call(request.path + request.parameter, request.body, repetition::harmless);
    while (o.own.contains("--watch") && result.code == exit_code::done) {
        print("quoratectl", ending_of(result), o.json);
        if (std::ferror(stdout) != 0)
            return fail(exit_code::refused, "cannot write the answer to the standard output");
        auto const tag_of = [&] { return service_fields(result.last.tokens).tag.value_or(""); };
        auto const tag = tag_of();
        // The time limit is shorter than a try.
        while (result.code == exit_code::done && tag_of() == tag)
            result = caller.call(request.path + "?unlike=" + percent_encoded(tag), request.body,
                                 repetition::watch, "Prefer: wait=7\r\n");
    }
    return ending_of(result);
}

inline ending limit_sessions(options const& o, credentials const& own, server_link const& link) {
    auto const limit = o.words.size() == 2 ? service::parse_integer(o.words[1]) : std::nullopt;
    if (!limit) return fail(exit_code::wrong_arguments, "limit-sessions takes one number");
    auto const number = std::to_string(*limit);
    auto e = ending_of(service_caller{o, own, link}.call(
        "/v1/sessions/limit", R"({"limit":)" + number + "}", repetition::harmless));
    if (e.code == exit_code::done) e.text = "the limit of sessions is now " + number;
    return e;
}

inline ending run_machine_command(options const& o, credentials const& own,
                                  server_link const& link) {
    machine_request request;
    if (auto bad = read_machine_request(o, request); !bad.empty())
        return fail(exit_code::wrong_arguments, std::move(bad));
    service_caller caller{o, own, link};
    return o.is_command("query") ? query(o, caller, request) : propose(caller, request);
}

}  // namespace quoratectl

#endif
