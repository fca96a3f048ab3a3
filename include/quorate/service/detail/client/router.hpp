// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_ROUTER_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_ROUTER_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/service/client/options.hpp>
#include <quorate/service/detail/client/link_pool.hpp>
#include <quorate/service/detail/client/server_link.hpp>
#include <quorate/service/detail/client/wake_time.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

enum class server_rank : std::uint8_t { unusable, unfit, ready, leader };

/// Decides which connection carries the requests of a client: the current one. It prefers the
/// leader to another ready server, and that to one that is not ready or keeps rejecting. It knows
/// only the views that cluster_search.hpp or group_search.hpp obtain. Pure; not thread-safe.
class client_router {
public:
    /// What the server of a connection last reported about the client's group.
    struct offer {
        link_id link = 0;
        instant began{};  ///< of its first view
        node_id node{};
        node_id leader{};
        cluster_id cluster{};
        bool is_ready = false;
        bool has_sessions = false;
    };
    /// The head start of one attempt over the next one, and of ready servers over an unfit one.
    static constexpr duration head_start = std::chrono::milliseconds{250};

    explicit client_router(client_options const& o)
        : silence_{o.silence.value}, wants_sessions_{o.use_sessions} {}

    /// 0 if there is none.
    link_id current() const { return current_; }
    /// Null if there is none. Valid until the next call that is not const.
    offer const* find(link_id link) const {
        auto const found = std::ranges::find(offers_, link, &offer::link);
        return found == offers_.end() ? nullptr : &*found;
    }
    std::vector<offer> const& offers() const { return offers_; }
    /// A better connection waits until the writes on the current one are answered, so no further
    /// write may be sent. Otherwise writes could overtake each other.
    bool is_moving() const { return moving_since_.has_value(); }
    /// The current server lacks the group. It stays current until its writes are answered, which
    /// proves that they were not executed, but no request may be sent.
    bool is_leaving() const { return leaving_since_.has_value(); }
    /// The first current server decides these two.
    bool uses_sessions() const { return uses_sessions_.value_or(false); }
    cluster_id cluster() const { return cluster_; }
    /// Whether the current server has just rejected a request, and executed none since.
    bool is_doubted(instant now) const { return rejections_ != 0 && now < doubted_until_; }
    bool is_avoided(node_id node, wake_time& time) const {
        auto const found = std::ranges::find(avoided_, node, &avoided::node);
        return found != avoided_.end() && !time.has_come(found->until);
    }
    server_rank rank_of(link_id link, wake_time& time) const { return rank_of(find(link), time); }

    void take_view(link_id link, view_message const& view, instant now) {
        auto at = std::ranges::lower_bound(offers_, link, {}, &offer::link);
        if (at == offers_.end() || at->link != link) at = offers_.insert(at, {link, now});
        *at = {link,         at->began,     view.node,        view.leader,
               view.cluster, view.is_ready, view.has_sessions};
        if (link == current_) leaving_since_.reset();
    }
    /// Uses only servers of this cluster from now on. Precondition: there is no current server.
    void follow(cluster_id successor) {
        cluster_ = successor;
        avoided_.clear();
    }
    /// The server has not confirmed its view.
    void mark_not_ready(link_id link) {
        auto const found = std::ranges::find(offers_, link, &offer::link);
        if (found != offers_.end()) found->is_ready = false;
    }
    /// The server lacks the group.
    void withdraw(link_id link, instant now) {
        if (link != current_) drop(link);
        else if (!leaving_since_) leaving_since_ = now;
    }
    /// Forgets the servers for which `is_spare(link)` holds, except the current one.
    template <class IsSpare>
    void drop_others(IsSpare is_spare) {
        auto const is_dropped = [&](offer const& o) {
            return o.link != current_ && is_spare(o.link);
        };
        if (std::erase_if(offers_, is_dropped) != 0) offers_.shrink_to_fit();
    }
    /// The current server has executed a request.
    void served() { rejections_ = 0; }
    /// The current server could not execute a request for now.
    void rejected(instant now) {
        if (rejections_++ == 0) rejecting_since_ = now;
        doubted_until_ = now + doubt;
        if (rejections_ < 3 || now < rejecting_since_ + rejecting_max) return;
        auto const node = find(current_)->node;
        std::erase_if(avoided_, [&](avoided const& a) { return a.until <= now || a.node == node; });
        avoided_.push_back({node, now + avoidance});
    }

    /// Forgets the connections that have ended, and chooses the current one.
    void choose(link_pool& pool, wake_time& time, bool has_writes_in_flight) {
        for (auto i = offers_.size(); i-- != 0;)
            if (!pool.find(offers_[i].link)) drop(offers_[i].link);
        if (leaving_since_ && (!has_writes_in_flight || time.has_come(*leaving_since_ + silence_)))
            drop(current_);
        if (leaving_since_) return;
        offer const* best = nullptr;
        for (auto const& o : offers_)
            if (o.link != current_ && rank_of(best, time) < rank_of(&o, time)) best = &o;
        if (best && should_use(*best, time, has_writes_in_flight)) use(*best);
        else if (rank_of(best, time) < server_rank::ready) moving_since_.reset();
    }

    /// One line about why calls may be waiting; empty if no server has offered the group.
    std::string trouble(link_pool& pool) const {
        auto const o = std::ranges::find_if(offers_, [&](offer const& one) {
            return current_ == 0 ? pool.find(one.link) != nullptr : one.link == current_;
        });
        if (o == offers_.end()) return {};
        return pool.find(o->link)->address().text +
               (!o->cluster
                    ? ": the server is not a member of a cluster yet; add it, or use another"
                : !o->leader   ? ": the server knows no leader; check that a quorum is running"
                : !o->is_ready ? ": the server is not ready; its /ready route has the reason"
                               : ": the server is ready, but gave no result; check its load, or "
                                 "allow more time");
    }

private:
    /// A server that kept rejecting.
    struct avoided {
        node_id node{};
        instant until{};
    };

    static constexpr duration rejecting_max = std::chrono::seconds{1};
    static constexpr duration avoidance = std::chrono::seconds{5};
    /// How long a rejection makes pings frequent. A repeated watch may get no answer for days.
    static constexpr duration doubt = std::chrono::seconds{2};

    server_rank rank_of(offer const* o, wake_time& time) const {
        if (!o || !o->cluster || (cluster_ && o->cluster != cluster_) ||
            (uses_sessions() && !o->has_sessions) || (o->link == current_ && leaving_since_))
            return server_rank::unusable;
        if (!o->is_ready || is_avoided(o->node, time)) return server_rank::unfit;
        return o->node == o->leader ? server_rank::leader : server_rank::ready;
    }
    bool should_use(offer const& other, wake_time& time, bool has_writes_in_flight) {
        using enum server_rank;
        auto const offered = rank_of(&other, time);
        if (current_ == 0) return ready <= offered || time.has_come(other.began + head_start);
        auto const present = rank_of(current_, time);
        if (offered < ready || offered <= present) return moving_since_.reset(), false;
        if (!moving_since_) moving_since_ = time.now();
        // A session repeats its writes, so it need not wait for a server that may never answer.
        if (!has_writes_in_flight || (uses_sessions() && present < ready)) return true;
        return time.has_come(*moving_since_ + silence_);
    }
    void use(offer const& o) {
        if (!uses_sessions_) uses_sessions_ = wants_sessions_ && o.has_sessions;
        cluster_ = o.cluster;
        set_current(o.link);
    }
    void set_current(link_id link) {
        current_ = link;
        rejections_ = 0;
        moving_since_.reset();
        leaving_since_.reset();
    }
    void drop(link_id link) {
        std::erase_if(offers_, [link](offer const& o) { return o.link == link; });
        if (link == current_) set_current(0);
    }

    duration silence_;
    bool wants_sessions_;
    std::optional<bool> uses_sessions_;
    cluster_id cluster_{};

    std::vector<offer> offers_;  ///< by ascending link
    link_id current_ = 0;
    std::optional<instant> moving_since_;
    std::optional<instant> leaving_since_;
    std::uint64_t rejections_ = 0;  ///< by the current server, since it last executed a request
    instant rejecting_since_{};
    instant doubted_until_{};
    std::vector<avoided> avoided_;
};

}  // namespace quorate::inline v1::service

#endif
