// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_PROTOCOL_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_PROTOCOL_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/detail/client/call_table.hpp>
#include <quorate/service/detail/client/client_set.hpp>
#include <quorate/service/detail/client/client_state.hpp>
#include <quorate/service/detail/client/link_pool.hpp>
#include <quorate/service/detail/client/refusal.hpp>
#include <quorate/service/detail/client/request_table.hpp>
#include <quorate/service/detail/client/server_link.hpp>
#include <quorate/service/detail/client/wake_time.hpp>
#include <quorate/service/detail/machine/interface.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// What the owner of a `client_protocol` must do next.
struct client_effects {
    std::vector<link_order> orders;
    call_results results;
    std::vector<client_handle> closed;  ///< the clients of groups whose closing is complete
    instant wake_at = instant::max();   ///< call `advance` then at the latest; max: no need
    bool is_closed = false;             ///< nothing more will happen
};

/// All decisions of a client and of its groups' clients, as a value without I/O, clock or user
/// types. After one or more events its owner calls `advance`, carries out the effects, and writes
/// the output of each connection. Events of connections that have ended are ignored. Not
/// thread-safe.
class client_protocol {
public:
    /// Precondition: `check_client_options` accepts the options.
    client_protocol(client_options const& o, interface_types const& types, std::uint64_t seed)
        : commons_{std::make_unique<client_commons>(o, hello_of(types), seed)},
          pool_{commons_->pool},
          clients_{*commons_} {}

    /// Makes a client of a group. It needs no `advance`, and exists until it is released.
    client_handle add_group(group_id group) { return clients_.add(group); }
    /// Closes a group's client, and forgets it afterwards. True if it needs an `advance` for that.
    bool release(client_handle h, instant now) {
        if (clients_.release(h)) return false;
        close(now, h);
        return true;
    }

    /// Why this call cannot begin, or success.
    error_code refusal(client_call const& c) {
        auto* const s = clients_.find(c.client);
        if (c.client != parent_client && !clients_.parent().is_open())
            return driver::as_error_code(errc::not_running, parent_closed_text);
        if (!s || !s->is_open()) return driver::as_error_code(errc::not_running, closed_text);
        if (c.client != parent_client && (!s->group() || s->group().value == ~std::uint64_t{0}))
            return driver::as_error_code(errc::wrong_group, reserved_text);
        return commons_->calls.refusal(s->calls().account(), c);
    }
    /// Copies the call. It gets exactly one result. Precondition: there is no `refusal`.
    call_id begin(client_call const& c) {
        if (c.client != parent_client) pool_.share();
        clients_.mark(c.client);
        return clients_.find(c.client)->calls().add(c);
    }
    void cancel(call_id id, bool only_if_unsent) {
        auto const* const c = commons_->calls.pending(id);
        if (!c) return;
        auto const h = c->account->client;
        clients_.mark(h);
        clients_.find(h)->calls().cancel(id, only_if_unsent);
    }
    /// Fails a client's calls, and closes its session if a connection is open and the server
    /// answers. Closing the parent closes all clients, and then the connections. False if the
    /// client is released and gone.
    bool close(instant now, client_handle h = parent_client) {
        auto* const s = clients_.find(h);
        if (!s) return false;
        if (h == parent_client && s->is_open()) {
            failure const why{errc::not_running, parent_closed_text};
            clients_.for_each_group([&](client_state& group) { group.close(why, now); });
        }
        s->close({errc::not_running, closed_text}, now);
        clients_.mark(h);
        return true;
    }
    /// The newest position among the results and answers of a client. Precondition: it exists.
    log_position seen(client_handle h = parent_client) const { return clients_.at(h).seen(); }

    /// Appends the next bytes that the connection must send. Call it once it has written the
    /// earlier ones, and then `advance`, since further requests may have waited for room.
    void take_output(link_id id, std::string& out, std::size_t bytes_max, instant now) {
        if (auto* const link = pool_.find(id)) link->take_output(out, bytes_max, now);
    }
    void received(link_id id, std::string_view bytes, instant now) {
        auto* link = pool_.find(id);
        if (!link) return;
        if (auto bad = link->receive(bytes, now)) return lost(id, std::move(bad), now);
        while (link && take_frame(*link, now)) link = pool_.find(id);
        if (link) link->frames().trim();
    }
    /// The connection could not be made, or has ended. Unless TLS has refused it, the error is
    /// not_running. An order to close it follows.
    void lost(link_id id, failure why, instant now) { pool_.end(id, std::move(why), now); }

    /// Makes the decisions that are due, and replaces the content of `out`.
    void advance(instant now, client_effects& out) {
        wake_time time{now};
        auto& parent = clients_.parent();
        out.closed.clear();
        pool_.end_silent(time);
        if (pool_.is_shared()) {
            serve_shared(time, out.closed);
        } else {
            sweep_if_changed();
            parent.serve(time);
            clients_.serve_marked(now, out.closed);  // groups that are closed before any call
        }
        out.is_closed = parent.is_closed() && !clients_.has_active_groups();
        if (out.is_closed) pool_.end_all(now);
        out.orders.clear();
        out.orders.swap(pool_.orders());
        commons_->calls.take_results(out.results);
        for (auto const h : out.closed) clients_.remove_if_released(h);
        out.wake_at = out.is_closed ? instant::max() : std::min(time.next(), clients_.next_time());
    }

private:
    /// Views and errors, and the fields before a value, need no more than this.
    static constexpr std::size_t view_bytes_max = 1U << 20U;
    static constexpr std::size_t reply_fields_bytes_max = 1024;
    static constexpr char const* closed_text = "the client is closed";
    static constexpr char const* parent_closed_text =
        "the parent client is closed; keep it as long as the clients of its groups";
    static constexpr char const* reserved_text =
        "the group numbers 0 and 2^64 - 1 are reserved; call for_group only for groups of hosts";

    static hello_message hello_of(interface_types const& t) {
        return {{t.commands.begin(), t.commands.end()},
                {t.results.begin(), t.results.end()},
                {t.queries.begin(), t.queries.end()}};
    }

    /// False unless a server has begun or ceased to be usable.
    bool sweep_if_changed() {
        if (!pool_.take_change()) return false;
        commons_->requests.sweep([this](link_id link) { return !pool_.find(link); });
        return true;
    }
    void serve_shared(wake_time& time, std::vector<client_handle>& closed) {
        auto& parent = clients_.parent();
        if (sweep_if_changed()) clients_.mark_until(instant::max());
        bool const has_calls = clients_.has_active_groups() || parent.is_active();
        if (auto const why = pool_.take_refusal(has_calls && !pool_.has_answering_link())) {
            parent.calls().fail_all(why);
            clients_.for_each_active([&](client_state& s) { s.calls().fail_all(why); });
        }
        // Clients that have waited for a turn come first, so that none is starved.
        for (auto& link : pool_.links()) serve_senders(link, time, closed);
        parent.serve(time);
        clients_.mark_until(time.now());
        clients_.serve_marked(time.now(), closed);
        if (!parent.is_open()) return;
        bool const is_busy = clients_.has_active_groups() || parent.is_active();
        for (auto& link : pool_.links()) serve_askers(link, time.now());
        if (is_busy) pool_.dial_all(time);
        auto const pause = is_busy ? link_pool::busy_ping : link_pool::idle_ping;
        pool_.ping(time, [pause](server_link const&) { return pause; });
    }
    void serve_senders(server_link& link, wake_time& time, std::vector<client_handle>& closed) {
        for (auto& senders = link.share().senders(); !senders.empty() && link.has_turn();) {
            auto const h = senders.take_front();
            auto* const s = clients_.find(h);
            if (!s) continue;
            s->dequeued(link.id());
            if (h == parent_client) s->serve(time);
            else clients_.serve(h, time.now(), closed);
        }
    }
    void serve_askers(server_link& link, instant now) {
        for (auto& askers = link.share().askers(); !askers.empty() && link.share().admits_ping();)
            if (auto* const s = clients_.find(askers.take_front())) s->ping(link, now);
    }

    /// False if no complete frame is left. It may end the connection.
    bool take_frame(server_link& link, instant now) {
        auto& frames = link.frames();
        auto const head = frames.head();
        if (!head) return false;
        auto const* request = commons_->requests.find(head->request);
        if (request && request->link != link.id()) request = nullptr;
        bool const is_ping =
            request ? request->use == request_use::ping : head->request == ping_request;
        bool const is_answer = head->kind == frame_kind::reply && link.is_used() && !is_ping;
        bool const is_known = head->kind == frame_kind::reply || head->kind == frame_kind::view;
        auto const answer_bytes_max = commons_->options.answer_bytes_max;
        bool const is_too_large = is_answer
                                      ? reply_fields_bytes_max < head->size &&
                                            answer_bytes_max < head->size - reply_fields_bytes_max
                                      : view_bytes_max < head->size;
        if (!is_known || is_too_large) {
            frames.pop(*head);
            if (is_answer && request) take_answer(link, head->request, nullptr, now);
            else if (is_known && !is_answer) end_as_corrupt(link, now);
            return true;
        }
        auto const body = frames.body(*head);
        if (!body) return false;
        frames.pop(*head);
        if (head->kind == frame_kind::view) {
            if (auto view = parse_message<view_message>(*body)) {
                if (request && is_ping) take_group_view(link, head->request, *view, now);
                else if (head->group == 0) take_view(link, std::move(*view), now);
                return true;
            }
        } else if (auto const reply = parse_message<reply_message>(*body)) {
            if (is_ping) take_ping_error(link, head->request, *reply, now);
            else if (request) take_answer(link, head->request, &*reply, now);
            return true;
        }
        end_as_corrupt(link, now);
        return true;
    }
    void end_as_corrupt(server_link const& link, instant now) {
        lost(link.id(),
             {errc::frame_corrupt,
              "the server sent a malformed frame; check the address and any proxy"},
             now);
    }
    /// Frees the place of a request in its stream. Returns its client, or null if that is gone.
    client_state* take_answered(server_link& link, std::uint64_t number) {
        auto const& r = commons_->requests.at(number);
        auto const client = r.client;
        link.share().remove(r.use, r.is_doubtful);
        if (r.is_loose) commons_->requests.remove_loose(number);
        clients_.mark(client);
        return clients_.find(client);
    }
    /// `reply` is null if it was too large to read.
    void take_answer(server_link& link, std::uint64_t number, reply_message const* reply,
                     instant now) {
        bool const is_loose = commons_->requests.at(number).is_loose;
        auto* const s = take_answered(link, number);
        if (!s) return;
        if (is_loose) s->take_loose_reply(number, now);
        else if (reply) s->take_reply(number, *reply, now);
        else s->calls().take_oversized(number, now);
    }
    void take_group_view(server_link& link, std::uint64_t number, view_message const& view,
                         instant now) {
        if (auto* const s = take_answered(link, number)) s->take_view(link.id(), view, now);
    }
    void take_view(server_link& link, view_message view, instant now) {
        if (pool_.take_view(link, std::move(view), now))
            clients_.parent().take_view(link.id(), *link.view(), now);
    }
    void take_ping_error(server_link& link, std::uint64_t number, reply_message const& reply,
                         instant now) {
        if (reply.error == errc::ok) return end_as_corrupt(link, now);
        if (number != ping_request) {
            if (auto* const s = take_answered(link, number))
                s->take_ping_error(link.id(), reply.error, now);
            return;
        }
        if (!link.view() || !is_temporary(reply.error))
            return lost(link.id(), {reply.error, server_line(reply.error, chars_of(reply.value))},
                        now);
        // A server that is stopping still answers the requests that it has taken.
        auto view = *link.view();
        view.is_ready = false;
        clients_.parent().take_view(link.id(), view, now);
        link.take_view(std::move(view), now);
    }

    std::unique_ptr<client_commons> commons_;
    link_pool& pool_;
    client_set clients_;
};

}  // namespace quorate::inline v1::service

#endif
