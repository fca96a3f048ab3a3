// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_CLIENT_PROTOCOL_HPP
#define QUORATE_SERVICE_CLIENT_PROTOCOL_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/driver/waiters/told_error.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/client/call_queue.hpp>
#include <quorate/service/client/call_table.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/client/refusal.hpp>
#include <quorate/service/client/router.hpp>
#include <quorate/service/client/wake_time.hpp>
#include <quorate/service/machine/interface.hpp>
#include <quorate/service/stream/messages.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::service {

/// What the owner of a `client_protocol` must do next.
struct client_effects {
    std::vector<link_order> orders;
    call_results results;
    instant wake_at = instant::max();  ///< call `advance` then at the latest; max: no need
    bool is_closed = false;            ///< nothing more will happen
};

/// All decisions of a client, as a value without I/O, clock or user types. After one or more events
/// its owner calls `advance`, carries out the effects, and writes the output of each connection.
/// Events of connections that have ended are ignored. Not thread-safe.
class client_protocol {
public:
    /// Precondition: `check_client_options` accepts the options.
    client_protocol(client_options const& o, interface_types const& types, std::uint64_t seed)
        : router_{o, hello_of(types), seed},
          calls_{o},
          answer_bytes_max_{o.answer_bytes_max},
          silence_{o.silence.value} {}

    /// Why this call cannot begin, or success.
    error_code refusal(client_call const& c) {
        if (close_by_) return driver::as_error_code(errc::not_running, closed_text);
        return calls_.table().refusal(c);
    }
    /// Copies the call. It gets exactly one result. Precondition: there is no `refusal`.
    call_id begin(client_call const& c) { return calls_.add(c); }
    void cancel(call_id id, bool only_if_unsent) { calls_.cancel(id, only_if_unsent); }
    /// Fails all calls, and closes the session if a connection is open and the server answers.
    void close(instant now) {
        if (close_by_) return;
        calls_.fail_all({errc::not_running, closed_text});
        auto* const link = router_.find(router_.current());
        bool const has_session = link && calls_.session();
        if (has_session) link->send(close_request, close_session_message{calls_.session()});
        close_by_ = has_session ? now + silence_ : now;
    }
    /// The newest position among the results and answers so far.
    log_position seen() const { return seen_; }

    /// Appends the next bytes that the connection must send. Call it once it has written the
    /// earlier ones, and then `advance`, since further requests may have waited for room.
    void take_output(link_id id, std::string& out, std::size_t bytes_max, instant now) {
        if (auto* const link = router_.find(id)) link->take_output(out, bytes_max, now);
    }
    void received(link_id id, std::string_view bytes, instant now) {
        auto* link = router_.find(id);
        if (!link) return;
        if (auto bad = link->receive(bytes, now)) return lost(id, std::move(bad), now);
        while (link && take_frame(*link, now)) link = router_.find(id);
        if (link) link->frames().trim();
    }
    /// The connection could not be made, or has ended. Unless TLS has refused it, the error is
    /// not_running. An order to close it follows.
    void lost(link_id id, failure why, instant now) { router_.end(id, std::move(why), now); }

    /// Makes the decisions that are due, and replaces the content of `out`.
    void advance(instant now, client_effects& out) {
        wake_time time{now};
        if (!close_by_) serve_calls(time);
        else if (router_.current() == 0 || time.has_come(*close_by_)) router_.end_all(now);
        out.orders.clear();
        out.orders.swap(router_.orders());
        calls_.table().take_results(out.results);
        out.wake_at = time.next();
        out.is_closed = close_by_ && router_.current() == 0;
    }

private:
    static constexpr std::uint64_t close_request = 1;
    /// Views and errors, and the fields before a value, need no more than this.
    static constexpr std::size_t view_bytes_max = 1U << 20U;
    static constexpr std::size_t reply_fields_bytes_max = 1024;
    static constexpr char const* closed_text = "the client is closed";

    static hello_message hello_of(interface_types const& t) {
        return {{t.commands.begin(), t.commands.end()},
                {t.results.begin(), t.results.end()},
                {t.queries.begin(), t.queries.end()}};
    }
    bool has_calls() { return calls_.table().size() != 0; }

    void serve_calls(wake_time& time) {
        router_.choose(time, calls_.has_writes_in_flight());
        if (std::exchange(used_, router_.current()) != router_.current())
            calls_.connection_ended(time.now());
        if (auto const why = router_.take_refusal(has_calls())) calls_.fail_all(why);
        calls_.expire(time, [this] { return router_.trouble(); });
        router_.probe(time, has_calls());
        if (auto* const link = router_.find(used_))
            calls_.send(*link, time, !router_.is_moving(), router_.uses_sessions());
    }

    /// False if no complete frame is left. It may end the connection.
    bool take_frame(server_link& link, instant now) {
        auto& frames = link.frames();
        auto const head = frames.head();
        if (!head) return false;
        bool const is_answer =
            head->kind == frame_kind::reply && link.id() == used_ && close_request < head->request;
        bool const is_known = head->kind == frame_kind::reply || head->kind == frame_kind::view;
        bool const is_too_large = is_answer
                                      ? reply_fields_bytes_max < head->size &&
                                            answer_bytes_max_ < head->size - reply_fields_bytes_max
                                      : view_bytes_max < head->size;
        if (!is_known || is_too_large) {
            frames.pop(*head);
            if (is_answer) calls_.take_oversized(head->request, now);
            else if (is_known) end_as_corrupt(link, now);
            return true;
        }
        auto const body = frames.body(*head);
        if (!body) return false;
        frames.pop(*head);
        if (head->kind == frame_kind::view) {
            if (auto view = parse_message<view_message>(*body))
                return router_.take_view(link, std::move(*view), now), true;
        } else if (auto const reply = parse_message<reply_message>(*body)) {
            if (is_answer) take_answer(head->request, *reply, now);
            else take_other_reply(link, head->request, *reply, now);
            return true;
        }
        end_as_corrupt(link, now);
        return true;
    }
    void end_as_corrupt(server_link const& link, instant now) {
        lost(link.id(), {errc::frame_corrupt, "it sent a malformed frame"}, now);
    }
    void take_answer(std::uint64_t request, reply_message const& reply, instant now) {
        if (!calls_.take_reply(request, reply, now)) return;
        if (reply.error == errc::ok) {
            router_.served();
            if (seen_.at < reply.position.at) seen_ = reply.position;
        } else if (reply.error != errc::cancelled && is_temporary(reply.error)) {
            router_.rejected(now);
        }
    }
    void take_other_reply(server_link& link, std::uint64_t request, reply_message const& reply,
                          instant now) {
        if (request == close_request && close_by_) close_by_ = now;
        if (request != ping_request) return;
        if (reply.error == errc::ok) return end_as_corrupt(link, now);
        if (!link.view() || !is_temporary(reply.error))
            return lost(link.id(), {reply.error, server_line(reply.error, chars_of(reply.value))},
                        now);
        // A server that is stopping still answers the requests that it has taken.
        auto view = *link.view();
        view.is_ready = false;
        link.take_view(std::move(view), now);
    }

    client_router router_;
    call_queue calls_;
    std::size_t answer_bytes_max_;
    duration silence_;
    link_id used_ = 0;  ///< the connection of the requests in flight
    log_position seen_{};
    std::optional<instant> close_by_;
};

}  // namespace quorate::inline v1::service

#include <quorate/macros/pop.hpp>

#endif
