// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_SERVICE_METRICS_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_SERVICE_METRICS_HPP

#include <array>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <quorate/observers/detail/exposition.hpp>
#include <quorate/service/detail/http/port_meter.hpp>
#include <quorate/service/detail/machine/operation.hpp>
#include <quorate/service/detail/machine/responses.hpp>
#include <quorate/service/detail/machine/routes.hpp>
#include <quorate/service/detail/port/certificate_metrics.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace quorate::inline v1::service {

/// The metrics of a server's port (doc/reference/metrics.md). Labels come from the state machine's
/// types, never from a request, so their number is fixed. The port's strand counts, and any thread
/// may call `text`.
class service_metrics {
public:
    using clock = std::chrono::steady_clock;
    /// The indexes of the routes that every service has. Those of its own operations follow.
    enum fixed_route : std::uint8_t { other, admin, ready, metrics, open, close };

    /// `machine` has static lifetime.
    explicit service_metrics(machine_operations const& machine) : machine_{machine} {
        for (auto const* name :
             {"other", "admin", "ready", "metrics", "sessions", "sessions/close"})
            routes_.emplace_back().name = name;
        for (auto const& c : machine.commands) routes_.emplace_back().name = c.path("commands");
        for (auto const& q : machine.queries) routes_.emplace_back().name = q.path("queries");
        if (machine.has_time) routes_.emplace_back().name = "time";
        for (auto const& q : machine.queries) routes_.emplace_back().name = q.path("watches");
    }

    /// The route of an HTTP request.
    std::size_t route_of(machine_route const& route, http_head const& head) const {
        using enum machine_route::kind;
        if (head.method == "OPTIONS") return other;  // a browser's preflight
        if (route.is == open_session) return open;
        if (route.is == close_session) return close;
        if (route.is == set_session_limit) return admin;
        if (route.is == machine_route::kind::time) return time_route();
        if (!route.operation) return other;
        auto const all = route.is == command ? machine_.commands : machine_.queries;
        auto const index = static_cast<std::size_t>(route.operation - all.data());
        if (route.is == command) return first_command + index;
        return (head.query.starts_with("unlike=") ? first_watch() : first_query()) + index;
    }
    /// The route of a request on the stream.
    std::size_t route_of(write_message const& m) const {
        return route_in(machine_.commands, first_command, m.command);
    }
    std::size_t route_of(read_message const& m) const {
        return m.query.empty() ? time_route() : route_in(machine_.queries, first_query(), m.query);
    }
    std::size_t route_of(watch_message const& m) const {
        return route_in(machine_.queries, first_watch(), m.query);
    }
    static std::size_t route_of(close_session_message const&) { return close; }
    template <frame_kind Kind>
    static std::size_t route_of(empty_message<Kind>) {
        return Kind == frame_kind::open_session ? open : other;
    }

    /// Counts a response. `error` may be `ok` unless it is outcome_unknown or cancelled.
    void count(std::size_t route, unsigned status, errc error, clock::duration took) {
        bool const is_watch = first_watch() <= route;
        // A client ends a watch at its deadline by cancelling it.
        auto const is = (status < 400 && status != 307) || (is_watch && error == errc::cancelled)
                            ? outcome::ok
                        : error == errc::outcome_unknown ? outcome::unknown
                        : status < 500                   ? outcome::invalid
                                                         : outcome::rejected;
        routes_[route].requests[static_cast<std::size_t>(is)].add();
        if (!is_watch) routes_[route].latency.add(took);
    }
    /// Counts a reply on the stream like the response that HTTP would send.
    void count(std::size_t route, reply_message const& r, clock::duration took) {
        using enum session_outcome;
        if (r.error != errc::ok) return count(route, http_status_of(r.error), r.error, took);
        if (r.outcome == executed || r.outcome == opened || r.outcome == given_up ||
            (r.outcome == ended && route == close))
            return count(route, 200, errc::ok, took);
        auto const refusal = session_refusal(r.outcome);
        count(route, refusal.status, refusal.error, took);
    }

    std::string text() const {
        observers::exposition out;
        put_requests(out);
        out.gauge("quorate_service_connections", "Open connections at the client port.",
                  port.connections);
        out.gauge("quorate_service_connections_limit",
                  "Maximum number of connections at the client port.", connections_limit);
        out.counter("quorate_service_refused_connections_total",
                    "Connections that were refused because the client port was at its limit.",
                    port.refused_connections.value());
        out.gauge("quorate_service_watches",
                  "Watches: queries that wait for their answer to change.", watches);
        out.gauge("quorate_service_watches_limit", "Maximum number of watches at this server.",
                  watches_limit);
        out.gauge("quorate_service_sessions",
                  "Open client sessions. A host reports the group that is closest to its limit.",
                  sessions);
        out.gauge("quorate_service_sessions_limit",
                  "Maximum number of client sessions; on a host, for the group closest to it.",
                  sessions_limit);
        out.counter("quorate_service_refused_sessions_total",
                    "New sessions that were refused because their limit was reached.",
                    refused_sessions.value());
        out.gauge("quorate_service_start_time_seconds",
                  "When the client port was opened, in Unix time.", started_);
        out.gauge("quorate_service_time_seconds", "This server's clock, in Unix time.",
                  unix_time());
        put_port_certificate(out, "client", certificate ? certificate() : certificate_status{});
        return out.take();
    }

    port_meter port;
    std::atomic<std::uint64_t> watches{0};
    std::atomic<std::uint64_t> sessions{0};
    std::atomic<std::uint64_t> sessions_limit{0};
    observers::counter refused_sessions;
    // These three are set before the port opens.
    std::uint64_t connections_limit = 0;
    std::uint64_t watches_limit = 0;
    std::function<certificate_status()> certificate;

private:
    enum class outcome : std::uint8_t { ok, invalid, rejected, unknown };
    static constexpr std::array<std::string_view, 4> outcome_names{"ok", "invalid", "rejected",
                                                                   "unknown"};
    static constexpr std::size_t first_command = close + 1;
    using operations = std::span<machine_operation const>;

    struct route_numbers {
        std::string name;
        std::array<observers::counter, outcome_names.size()> requests;
        observers::time_histogram latency;
    };

    static std::uint64_t unix_time() {
        auto const now = std::chrono::system_clock::now().time_since_epoch();
        return static_cast<std::uint64_t>(std::chrono::floor<std::chrono::seconds>(now).count());
    }
    std::size_t first_query() const { return first_command + machine_.commands.size(); }
    std::size_t first_watch() const { return routes_.size() - machine_.queries.size(); }
    std::size_t time_route() const {
        return machine_.has_time ? first_watch() - 1 : std::size_t{other};
    }
    /// An encoded variant has the number of its alternative after the codec's version.
    static std::size_t route_in(operations all, std::size_t first, bytes_view encoded) {
        if (encoded.empty() || all.empty()) return other;
        if (all.front().name.empty()) return first;
        if (encoded.size() < 2) return other;
        auto const alternative = std::to_integer<std::size_t>(encoded[1]);
        auto index = alternative < all.size() ? alternative : all.size() - 1;
        while (alternative < index + all[index].markers_before) --index;
        return alternative == index + all[index].markers_before ? first + index
                                                                : std::size_t{other};
    }
    void put_requests(observers::exposition& out) const {
        out.begin("counter", "quorate_service_requests_total",
                  "Requests that were answered, over HTTP or the C++ client's stream.");
        for (auto const& r : routes_)
            for (std::size_t o = 0; o < outcome_names.size(); ++o)
                out.sample(r.requests[o].value(),
                           {{"route", r.name}, {"outcome", outcome_names[o]}});
        out.begin("histogram", "quorate_service_request_seconds",
                  "The time from a request's arrival to its response, except for watches.");
        for (std::size_t i = 0; i < first_watch(); ++i)
            out.sample(routes_[i].latency, {{"route", routes_[i].name}});
    }

    machine_operations const& machine_;
    std::deque<route_numbers> routes_;
    std::uint64_t started_ = unix_time();
};

}  // namespace quorate::inline v1::service

#endif
