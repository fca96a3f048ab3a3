// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_LINK_POOL_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_LINK_POOL_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/detail/client/server_link.hpp>
#include <quorate/service/detail/client/server_list.hpp>
#include <quorate/service/detail/client/wake_time.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Tells the owner of the sockets to open or to close a connection.
struct link_order {
    link_id link = 0;
    std::string address{};   ///< to dial; empty: close the connection
    std::uint32_t turn = 0;  ///< if the host has several IP addresses: which one to try first
};

/// The connections of a client and of its groups' clients, and the addresses that they know.
///
/// At first the client is alone, and cluster_search.hpp decides what it dials. From the first call
/// for a group on, the pool is shared: it keeps one connection to each host, and dials the missing
/// ones while calls are pending. Pure; not thread-safe.
class link_pool {
public:
    static constexpr duration redial_pause_max = std::chrono::milliseconds{1000};
    /// The times between the pings of a connection, while calls are pending and otherwise.
    static constexpr duration busy_ping = std::chrono::milliseconds{500};
    static constexpr duration idle_ping = std::chrono::seconds{10};  ///< a server waits for 75 s

    link_pool(client_options const& o, hello_message hello, std::uint64_t seed)
        : servers_{o, seed},
          hello_{std::move(hello)},
          token_{o.token},
          silence_{o.silence.value},
          connect_timeout_{o.connect_timeout.value},
          reads_nearby_{o.read_nearby},
          follows_restores_{o.follows_restores} {}

    bool follows_restores() const { return follows_restores_; }
    bool reads_nearby() const { return reads_nearby_; }
    bool is_shared() const { return is_shared_; }
    void share() { is_shared_ = true; }
    server_list const& servers() const { return servers_; }
    /// By ascending id. Valid until a connection is added or ends.
    std::span<server_link> links() { return links_; }
    /// Null if it has ended. Valid likewise.
    server_link* find(link_id id) {
        if (!links_.empty() && links_.front().id() == id) return links_.data();  // the usual case
        auto const found = std::ranges::lower_bound(links_, id, {}, &server_link::id);
        return found == links_.end() || found->id() != id ? nullptr : &*found;
    }
    /// A connection at which this node has answered, or null.
    server_link const* link_to(node_id node) const {
        auto const found = std::ranges::find_if(links_, [node](server_link const& link) {
            return link.view() && link.view()->node == node;
        });
        return found == links_.end() ? nullptr : &*found;
    }
    bool has_answering_link() const {
        return std::ranges::any_of(links_,
                                   [](auto const& link) { return link.view().has_value(); });
    }
    std::vector<link_order>& orders() { return orders_; }
    /// Whether a server has begun or ceased to be usable since the last call.
    bool take_change() { return std::exchange(has_changed_, false); }

    /// False if it has ended the connection, because the server is not the expected one, or has
    /// another connection already.
    bool take_view(server_link& link, view_message view, instant now) {
        auto bad = servers_.accept(link.address(), view);
        if (bad || (is_shared_ && !link.view() && link_to(view.node)))
            return end(link.id(), std::move(bad), now), false;
        has_changed_ = has_changed_ || !link.view();
        if (!link.view() || link.view()->members != view.members) next_survey_ = now;
        link.take_view(std::move(view), now);
        return true;
    }

    void dial(server_list::entry const& e, wake_time& time) {
        links_.emplace_back(++last_dialled_, e.at, token_, hello_, time.now());
        orders_.push_back({last_dialled_, e.at.text, e.endings});
        dialled_ = time.now();
        time.has_come(time.now() + connect_timeout_);
    }
    /// When the newest connection was dialled; instant::min() once it has ended.
    instant dialled() const { return dialled_; }
    /// Dials each address whose host has no connection.
    void dial_all(wake_time& time) {
        if (!time.has_come(next_survey_)) return;
        wake_time pauses{time.now()};
        auto const is_missing = [this](server_list::entry const& e) {
            return !is_connected(e) && std::ranges::count(links_, e.at, &server_link::address) == 0;
        };
        while (auto const* const e = servers_.next(pauses, redial_pause_max, is_missing))
            dial(*e, time);
        time.has_come(next_survey_ = pauses.next());
    }
    /// Pings each server that has answered, `pause_of(link)` after its last answer.
    template <class Pause>
    void ping(wake_time& time, Pause pause_of) {
        for (auto& link : links_) {
            if (!link.view() || link.silent_since()) continue;
            bool const is_measuring = reads_nearby_ && link.pings_answered() < first_pings;
            if (!is_measuring && !time.has_come(link.answered() + pause_of(link))) continue;
            link.ping(time.now());
            time.has_come(time.now() + silence_);
        }
    }

    /// Ends a connection, unless it has ended. `why` is empty if the server is not to blame.
    void end(link_id id, failure why, instant now) {
        using enum server_list::progress;
        auto const* const link = find(id);
        if (!link) return;
        bool const was_useful =
            (is_shared_ || link->is_used()) && link->began() + useful_after <= now;
        auto const progress = !link->view() ? attempted : was_useful ? useful : reached;
        auto const* const e = servers_.ended(link->address(), std::move(why), progress, now);
        has_changed_ = has_changed_ || link->view();
        std::erase_if(links_, [id](server_link const& l) { return l.id() == id; });
        orders_.push_back({id});
        if (id == last_dialled_) dialled_ = instant::min();
        next_survey_ = now;
        if (e && is_shared_ && is_retired(*e)) servers_.forget(e->at.node);
    }
    /// Ends each connection for which `why(link)` returns a value.
    template <class Why>
    void end_each(instant now, Why why) {
        for (auto i = links_.size(); i-- != 0;)
            if (auto reason = why(links_[i])) end(links_[i].id(), std::move(*reason), now);
    }
    void end_all(instant now) {
        while (!links_.empty()) end(links_.back().id(), {}, now);
    }
    /// (rule: silence-ends-a-connection)
    void end_silent(wake_time& time) {
        end_each(time.now(), [&](server_link const& link) -> std::optional<failure> {
            if (!link.view() && time.has_come(link.began() + connect_timeout_))
                return failure{errc::not_running, "no answer within connect_timeout"};
            if (link.silent_since() && time.has_come(*link.silent_since() + silence_))
                return failure{errc::not_running,
                               "no answer to a ping; the server hangs or is unreachable"};
            return std::nullopt;
        });
    }

    /// Why no server will accept this client, if that has become clear while it was searching for
    /// one. It is returned once. With `follows_restores`, a search that has found only a successor
    /// of the cluster goes on there instead.
    failure take_refusal(bool is_searching) {
        if (is_searching && follows_restores_) servers_.follow_successor();
        auto why = is_searching ? servers_.refusal() : failure{};
        if (why || !is_searching) servers_.begin_round();
        return why;
    }
    /// Whether each host has a connection, or has just failed an attempt to make one.
    bool has_tried_all(instant now) const {
        return std::ranges::all_of(servers_.entries(), [&](server_list::entry const& e) {
            bool const is_recent = now <= e.ended + redial_pause_max + connect_timeout_;
            return is_connected(e) || (e.why && !e.was_reached && is_recent);
        });
    }
    /// One line about the addresses whose servers have no connection; it may be empty.
    std::string trouble() const {
        return servers_.trouble([this](auto const& e) { return !is_connected(e); });
    }

private:
    static constexpr duration useful_after = std::chrono::seconds{1};
    /// So many pings follow each other without a pause, if round trips matter.
    static constexpr std::uint32_t first_pings = 3;
    /// The failed attempts after which a host that no other host names is forgotten.
    static constexpr std::uint32_t retired_after = 600;

    /// A host may have a given and a learned address.
    bool is_connected(server_list::entry const& e) const {
        auto const node = e.at.is_learned() ? e.at.node : e.answered;
        return node && link_to(node);
    }
    /// No host knows all others, so no view can remove one as the view of a leader does.
    bool is_retired(server_list::entry const& e) const {
        if (!e.at.is_learned() || !has_answering_link()) return false;
        if (e.endings < retired_after && e.why.code != errc::wrong_identity) return false;
        return std::ranges::none_of(links_, [&](server_link const& link) {
            return link.view() && std::ranges::count(link.view()->members, e.at.node,
                                                     &view_message::member::id) != 0;
        });
    }

    server_list servers_;
    hello_message hello_;
    std::string token_;
    duration silence_;
    duration connect_timeout_;
    bool reads_nearby_;
    bool follows_restores_;
    bool is_shared_ = false;
    bool has_changed_ = false;

    std::vector<server_link> links_;
    std::vector<link_order> orders_;
    link_id last_dialled_ = 0;
    instant dialled_ = instant::min();
    instant next_survey_ = instant::min();  ///< `dial_all` has nothing to do before
};

}  // namespace quorate::inline v1::service

#endif
