// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_CLUSTER_SEARCH_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_CLUSTER_SEARCH_HPP

#include <algorithm>
#include <chrono>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/client/link_pool.hpp>
#include <quorate/service/detail/client/router.hpp>
#include <quorate/service/detail/client/server_link.hpp>
#include <quorate/service/detail/client/server_list.hpp>
#include <quorate/service/detail/client/wake_time.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <quorate/time.hpp>

namespace quorate::inline v1::service {

/// Decides which connections a client has while it shares them with no other: the current one, and
/// those that may turn out to be better, or one to each member if it reads nearby. It has no state,
/// and lives for one round of decisions.
class cluster_search {
public:
    cluster_search(link_pool& pool, client_router const& router, wake_time& time)
        : pool_{pool}, router_{router}, time_{time} {}

    /// Call it before the router chooses.
    void end_unsuitable() {
        pool_.end_each(time_.now(), [this](server_link const& link) -> std::optional<failure> {
            if (!link.view() || !router_.uses_sessions() || link.view()->has_sessions)
                return std::nullopt;
            return failure{errc::wrong_version,
                           "the server has no sessions, unlike an earlier server; upgrade it"};
        });
    }
    /// Call it after the router has chosen.
    void end_spare() {
        pool_.end_each(time_.now(), [this](server_link const& link) {
            return is_spare(link) ? std::optional{failure{}} : std::nullopt;
        });
    }
    /// Dials and pings. A client without calls only keeps the connection that it has.
    void probe(bool has_calls) {
        if (has_calls) dial();
        bool const wants_all = pool_.reads_nearby() && rank::ready <= rank_of(router_.current());
        if (has_calls && wants_all) pool_.dial_all(time_);
        pool_.ping(time_, [&](server_link const& link) {
            if (!has_calls) return link_pool::idle_ping;
            if ((wants_all || rank::ready <= rank_of(link.id())) &&
                !router_.is_doubted(time_.now()))
                return link_pool::busy_ping;
            // A new connection often follows a leader's death, and that election is short.
            return std::clamp(link.answered() - link.began(), first_ping, doubtful_ping);
        });
    }

private:
    using rank = server_rank;

    static constexpr duration leader_redial_pause_max = std::chrono::seconds{8};
    /// After this long an unfit server's address is dialled again: a load balancer may be there.
    static constexpr duration unfit_kept = std::chrono::seconds{2};
    static constexpr duration first_ping = std::chrono::milliseconds{4};
    static constexpr duration doubtful_ping = std::chrono::milliseconds{100};

    rank rank_of(link_id link) { return router_.rank_of(link, time_); }
    bool is_spare(server_link const& link) {
        if (link.id() == router_.current()) return false;
        auto const present = rank_of(router_.current());
        auto const offered = rank_of(link.id());
        if (!link.view()) return present == rank::leader && !pool_.reads_nearby();
        if (pool_.reads_nearby() && rank::ready <= std::max(present, offered) &&
            pool_.link_to(link.view()->node) == &link)
            return false;
        if (link.is_used()) return true;
        if (rank::ready <= present) return offered <= present;
        return offered < rank::ready && time_.has_come(link.began() + unfit_kept);
    }

    void dial() {
        auto const* const e = next_to_dial();
        if (!e || !time_.has_come(pool_.dialled() + client_router::head_start)) return;
        pool_.dial(*e, time_);
        time_.has_come(time_.now() + client_router::head_start);
    }
    server_list::entry const* next_to_dial() {
        auto const present = rank_of(router_.current());
        if (present == rank::leader) return nullptr;
        auto const* const used = pool_.find(router_.current());
        auto const is_free = [&](server_list::entry const& e) {
            return std::ranges::none_of(pool_.links(), [&](server_link const& link) {
                if (link.address() != e.at) return false;
                bool const is_stale = &link == used && present < rank::ready &&
                                      time_.has_come(link.began() + unfit_kept);
                return !is_stale;
            });
        };
        auto const& servers = pool_.servers();
        if (present < rank::ready) return servers.next(time_, link_pool::redial_pause_max, is_free);
        auto const& view = *used->view();
        if (router_.is_moving() || router_.is_avoided(view.leader, time_)) return nullptr;
        auto const* const known = servers.next(time_, leader_redial_pause_max, [&](auto const& e) {
            return is_leader_at(e, view) && is_free(e);
        });
        if (known) return known;
        // The leader may be at a given address that differs from the one that it announces.
        return servers.next(time_, leader_redial_pause_max, [&](auto const& e) {
            return !e.at.is_learned() && !e.answered && is_free(e);
        });
    }
    static bool is_leader_at(server_list::entry const& e, view_message const& view) {
        if (!view.leader) return false;
        return e.at.node == view.leader || e.answered == view.leader ||
               std::ranges::any_of(view.members, [&](view_message::member const& m) {
                   return m.id == view.leader && m.address == e.at.text;
               });
    }

    link_pool& pool_;
    client_router const& router_;
    wake_time& time_;
};

}  // namespace quorate::inline v1::service

#endif
