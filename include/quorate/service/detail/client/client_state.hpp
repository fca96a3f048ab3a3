// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_CLIENT_STATE_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_CLIENT_STATE_HPP

#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/detail/successor.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/detail/client/call_queue.hpp>
#include <quorate/service/detail/client/call_table.hpp>
#include <quorate/service/detail/client/cluster_search.hpp>
#include <quorate/service/detail/client/group_search.hpp>
#include <quorate/service/detail/client/link_pool.hpp>
#include <quorate/service/detail/client/nearby_router.hpp>
#include <quorate/service/detail/client/refusal.hpp>
#include <quorate/service/detail/client/request_table.hpp>
#include <quorate/service/detail/client/router.hpp>
#include <quorate/service/detail/client/server_link.hpp>
#include <quorate/service/detail/client/wake_time.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

/// What a client shares with the clients of its groups.
struct client_commons {
    client_commons(client_options const& o, hello_message hello, std::uint64_t seed)
        : options{o}, pool{o, std::move(hello), seed}, calls{o} {}

    client_options options;
    link_pool pool;
    call_table calls;
    request_table requests;
};

/// The decisions of one client: that of a group, or the parent, whose group is 0. It must not move.
/// Pure; not thread-safe.
class client_state {
public:
    client_state(client_commons& commons, client_handle self, group_id group)
        : commons_{commons},
          group_{group},
          router_{commons.options},
          search_{commons.options},
          calls_{commons.options, self, commons.calls, commons.requests} {}

    client_handle handle() const { return calls_.account().client; }
    group_id group() const { return group_; }
    call_queue& calls() { return calls_; }
    /// The newest position among the results and answers so far.
    log_position seen() const { return seen_; }
    bool is_open() const { return !close_by_; }
    bool is_closed() const { return is_closed_; }
    /// Whether it needs `serve` as time passes.
    bool is_active() const { return calls_.has_calls() || (close_by_ && !is_closed_); }

    /// Fails all calls. `serve` then closes the session, if its server answers in time.
    void close(failure const& why, instant now) {
        if (close_by_) return;
        calls_.fail_all(why);
        close_by_ = calls_.session() ? now + commons_.options.silence.value : now;
    }
    /// Makes the decisions that are due, and sends what may be sent.
    void serve(wake_time& time) {
        if (close_by_) return serve_close(time);
        if (auto const found = commons_.pool.servers().cluster();
            !group_ && used_ == 0 && membership::is_successor(found, router_.cluster()))
            follow(found);
        if (commons_.pool.is_shared()) route_in_shared_pool(time);
        else route_alone(time);
        auto* const link = commons_.pool.find(used_);
        auto* const nearby = nearby_ == 0 ? nullptr : commons_.pool.find(nearby_);
        if (link) calls_.send_cancels(call_lane::current, *link, group_);
        if (nearby) calls_.send_cancels(call_lane::nearby, *nearby, group_);
        if (commons_.pool.is_shared() && !calls_.has_calls()) return become_idle();
        if (!link) return;
        if (nearby && calls_.has_unsent_nearby()) send(call_lane::nearby, *nearby, time);
        send(call_lane::current, *link, time);
    }
    /// It has been taken from the senders of this connection.
    void dequeued(link_id link) {
        if (queued_at_ == link) queued_at_ = 0;
        if (queued_nearby_at_ == link) queued_nearby_at_ = 0;
    }
    /// It has been taken from the askers of this connection, which has room for a ping.
    void ping(server_link& link, instant now) {
        if (!search_.begin_ping(link.id(), calls_.has_calls(), now)) return;
        link.send(commons_.requests.add_loose(handle(), link, request_use::ping), ping_message{},
                  group_);
    }

    /// Takes a view of its group.
    void take_view(link_id link, view_message const& view, instant now) {
        if (group_) search_.take_view(link, view, router_, now);
        else router_.take_view(link, view, now);
    }
    void take_ping_error(link_id link, errc e, instant now) {
        search_.take_error(link, e, router_, now);
    }
    /// Takes the reply to one of its requests in flight, other than a loose one.
    void take_reply(std::uint64_t number, reply_message const& reply, instant now) {
        auto const cluster = reply.position.cluster;
        bool const is_replaced =
            group_ && reply.error == errc::ok && cluster && cluster != router_.cluster();
        bool const is_current = commons_.requests.at(number).link == used_;
        if (!is_current && (is_replaced || reply.error != errc::ok)) {
            if (calls_.take_nearby_error(number, is_replaced ? errc::wrong_group : reply.error))
                nearby_router_.suspend(now);
            return;
        }
        if (reply.error == errc::wrong_group) return take_wrong_group(number, now);
        if (is_replaced) {
            // Another group has this number now, and it has executed the request.
            router_.withdraw(used_, now);
            return calls_.take_reply(number, error_reply(errc::outcome_unknown, replaced_text),
                                     now);
        }
        calls_.take_reply(number, reply, now);
        if (reply.error == errc::ok) {
            if (is_current) router_.served();
            if (seen_.at < reply.position.at) seen_ = reply.position;
        } else if (reply.error != errc::cancelled && is_temporary(reply.error)) {
            router_.rejected(now);
        }
    }
    /// One of its loose requests, other than a ping, was answered.
    void take_loose_reply(std::uint64_t number, instant now) {
        if (number == close_request_) close_by_ = now;
    }

private:
    /// After this long, a client that has used up its share of a stream looks again.
    static constexpr duration share_pause = std::chrono::milliseconds{100};
    static constexpr char const* replaced_text =
        "the group was created again or restored: make a new client for it";

    void route_alone(wake_time& time) {
        auto& pool = commons_.pool;
        cluster_search search{pool, router_, time};
        search.end_unsuitable();
        bool const has_no_other = pool.links().size() == 1 && pool.links().front().id() == used_;
        if (!has_no_other || router_.is_moving()) {
            router_.choose(pool, time, calls_.has_writes_in_flight());
            search.end_spare();
            follow_router(time.now());
        }
        route_nearby(time);
        if (auto const why = pool.take_refusal(calls_.has_calls() && used_ == 0))
            calls_.fail_all(why);
        calls_.expire(time, [this] { return trouble(); });
        search.probe(calls_.has_calls());
    }
    void route_in_shared_pool(wake_time& time) {
        auto& pool = commons_.pool;
        router_.choose(pool, time, calls_.has_writes_in_flight());
        follow_router(time.now());
        route_nearby(time);
        if (group_ && used_ == 0 && calls_.has_calls()) {
            if (auto const successor = search_.take_successor(pool, time.now())) follow(successor);
            else if (auto const why = search_.verdict(pool, group_, time)) calls_.fail_all(why);
        }
        calls_.expire(time, [this] { return trouble(); });
        if (group_ && calls_.has_calls())
            search_.probe(pool, router_, nearby_, handle(), calls_.only_watches(), time);
    }
    void follow_router(instant now) {
        if (used_ == router_.current()) return;
        calls_.leave(call_lane::current, commons_.pool.find(used_), group_, now);
        used_ = router_.current();
        if (used_ != 0) commons_.pool.find(used_)->mark_used();
        else search_.restart();
    }
    /// Call it before calls expire, since a missed deadline may show that the member is late.
    void route_nearby(wake_time& time) {
        auto& pool = commons_.pool;
        if (!pool.reads_nearby()) return;
        if (nearby_ != used_ && calls_.take_late_reads(time)) {
            nearby_router_.suspend(time.now());
            move_nearby(0, time.now());
        }
        move_nearby(nearby_router_.choose(pool, router_, time), time.now());
    }
    void move_nearby(link_id to, instant now) {
        if (nearby_ == to) return;
        calls_.leave(call_lane::nearby, commons_.pool.find(nearby_), group_, now);
        nearby_ = to;
        if (to != 0) commons_.pool.find(to)->mark_used();
    }
    /// The cluster was restored or recovered, so its sessions and positions mean nothing any more.
    void follow(cluster_id successor) {
        router_.follow(successor);
        calls_.leave_cluster();
        seen_ = {};
    }
    void become_idle() {
        calls_.shrink();
        search_.forget_denials();
    }
    std::string trouble() {
        auto line = router_.trouble(commons_.pool);
        if (!line.empty()) return line;
        return group_ ? search_.trouble(commons_.pool, group_) : commons_.pool.trouble();
    }

    /// Whether it may send on this connection now. If not, it joins the connection's senders.
    bool take_turn(server_link& link) {
        if (!commons_.pool.is_shared() || link.has_turn()) return true;
        if (queued_at_ == link.id() || queued_nearby_at_ == link.id()) return false;
        (link.id() == used_ ? queued_at_ : queued_nearby_at_) = link.id();
        link.share().senders().push_back(handle());
        return false;
    }
    void send(call_lane lane, server_link& link, wake_time& time) {
        if ((link.id() == used_ && router_.is_leaving()) || !take_turn(link)) return;
        bool const is_shared = commons_.pool.is_shared();
        // A group's client gives up the number of a failed write only before its next write.
        // Otherwise thousands of them would keep trying that at a full host.
        bool const wants_to_write =
            lane == call_lane::current && (!is_shared || calls_.has_writes());
        send_turn turn{.link = link,
                       .group = group_,
                       .is_shared = is_shared,
                       .is_doubtful = is_shared && !router_.find(link.id())->is_ready,
                       .may_write = wants_to_write && !router_.is_moving(),
                       .in_session = router_.uses_sessions(),
                       .lane = lane,
                       .seen = seen_};
        if (lane == call_lane::nearby)
            turn.distance =
                commons_.pool.find(used_)->round_trip().value_or(client_router::head_start);
        calls_.send(turn, time);
        if (is_shared && turn.was_held_back && take_turn(link))
            time.has_come(time.now() + share_pause);
    }
    void serve_close(wake_time& time) {
        if (is_closed_) return;
        move_nearby(0, time.now());
        auto* const link = commons_.pool.find(used_);
        if (link && !time.has_come(*close_by_)) {
            calls_.send_cancels(call_lane::current, *link, group_);
            if (close_request_ != 0 || !take_turn(*link)) return;
            close_request_ = commons_.requests.add_loose(handle(), *link, request_use::write);
            return link->send(close_request_, close_session_message{calls_.session()}, group_);
        }
        calls_.leave(call_lane::current, link, group_, time.now());
        is_closed_ = true;
    }

    /// The request was not executed.
    void take_wrong_group(std::uint64_t number, instant now) {
        constexpr auto* advice =
            "this client names no group, but the server seems to be a host of many groups: call "
            "for_group and use that client";
        if (!group_) return calls_.take_reply(number, error_reply(errc::wrong_group, advice), now);
        router_.withdraw(used_, now);
        // This error has the shortest pause, and the next attempt goes to another host.
        calls_.take_reply(number, error_reply(errc::leadership_lost, {}), now);
    }

    client_commons& commons_;
    group_id group_;
    client_router router_;
    nearby_router nearby_router_;
    group_search search_;  ///< unused by the parent, which has the views of the connections
    call_queue calls_;
    link_id used_ = 0;       ///< the connection of the current lane's requests in flight
    link_id nearby_ = 0;     ///< likewise for the nearby lane; 0 without `read_nearby`
    link_id queued_at_ = 0;  ///< the connection among whose senders it is
    link_id queued_nearby_at_ = 0;
    log_position seen_{};
    std::optional<instant> close_by_;
    std::uint64_t close_request_ = 0;
    bool is_closed_ = false;
};

}  // namespace quorate::inline v1::service

#endif
