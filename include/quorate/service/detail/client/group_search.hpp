// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_GROUP_SEARCH_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_GROUP_SEARCH_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/detail/successor.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/detail/client/address_book.hpp>
#include <quorate/service/detail/client/call_table.hpp>
#include <quorate/service/detail/client/link_pool.hpp>
#include <quorate/service/detail/client/nearby_router.hpp>
#include <quorate/service/detail/client/router.hpp>
#include <quorate/service/detail/client/server_link.hpp>
#include <quorate/service/detail/client/wake_time.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Decides which hosts a group's client asks for views of its group, how often, and when it stops
/// looking. At the leader it asks only the leader, and at a follower also the leader. Without a
/// ready replica it asks the last known members, and soon all hosts. A client that reads nearby
/// also asks the members that are nearer than its current server. Pure; not thread-safe.
class group_search {
public:
    explicit group_search(client_options const& o) : silence_{o.silence.value} {}

    /// Adds the client to the askers of each connection that is due. For a client that has calls.
    /// `nearby` is the connection of its nearby reads, or 0.
    void probe(link_pool& pool, client_router& router, link_id nearby, client_handle self,
               bool only_watches, wake_time& time) {
        std::erase_if(contacts_, [&](contact const& c) { return !pool.find(c.link); });
        for (auto const& c : contacts_) check_silence(c, *pool.find(c.link), router, time);
        auto const present = router.rank_of(router.current(), time);
        bool const is_fine = server_rank::ready <= present && !router.is_doubted(time.now());
        auto const pause = only_watches ? watching_pause : settled_pause;
        auto const is_spare = [&](link_id link) {
            return link != router.current() && link != nearby &&
                   (nearby == 0 ||
                    !is_nearer_member(*pool.find(link), *pool.find(router.current())));
        };
        if (nearby != 0 && server_rank::ready <= present)
            for (auto& link : pool.links())
                if (!is_spare(link.id())) ask(link, self, pause, time);
        if (is_fine && present == server_rank::leader) {
            unsettled_since_ = instant::max();
            router.drop_others(is_spare);
            drop_contacts([&](contact const& c) { return is_spare(c.link); });
            return ask(*pool.find(router.current()), self, pause, time);
        }
        unsettled_since_ = std::min(unsettled_since_, time.now());
        for (auto& link : pool.links())
            if (link.view() && is_worth_asking(link, router, present, time))
                ask(link, self, is_fine && only_watches ? watching_pause : pause_of(link), time);
    }
    /// Forgets which hosts lacked the group, so that the next search asks them at once.
    void forget_denials() {
        drop_contacts([](contact const& c) { return c.denied_since.has_value(); });
    }
    /// The client has lost its server.
    void restart() {
        forget_denials();
        unsettled_since_ = instant::max();
    }

    /// Whether a ping still waits for its turn on this connection. If so, it counts as sent.
    bool begin_ping(link_id link, bool is_wanted, instant now) {
        auto* const c = find(link);
        if (!c || c->ping != progress::queued) return false;
        c->ping = is_wanted ? progress::sent : progress::none;
        if (is_wanted) c->asked = now;
        return is_wanted;
    }
    /// Takes the answer to a ping.
    void take_view(link_id link, view_message const& view, client_router& router, instant now) {
        // (rule: given-addresses-stay)
        if (router.cluster() && view.cluster && view.cluster != router.cluster())
            return take_error(link, errc::wrong_cluster, router, now,
                              view.is_ready ? view.cluster : cluster_id{});
        if (auto* const c = find(link)) *c = {.link = link, .asked = c->asked};
        router.take_view(link, view, now);
        if (view.members.empty() || !(view.is_ready || members_.empty())) return;
        members_.resize(std::min(view.members.size(), address_book::learned_max));
        for (std::size_t i = 0; i != members_.size(); ++i) members_[i] = view.members[i].id;
    }
    /// Takes the error with which a host has answered a ping. `other` is the cluster that it has
    /// under the group's number instead.
    void take_error(link_id link, errc e, client_router& router, instant now,
                    cluster_id other = {}) {
        bool const is_denial = e == errc::wrong_group || e == errc::wrong_cluster;
        if (is_denial) router.withdraw(link, now);
        else router.mark_not_ready(link);
        auto* const c = find(link);
        if (!c) return;
        c->ping = progress::none;
        c->error = e;
        c->successor = membership::is_successor(other, router.cluster()) ? other : cluster_id{};
        c->denied_since = is_denial ? c->denied_since.value_or(c->asked) : std::optional<instant>{};
        // A move between two questions can make two hosts deny a group that exists.
        c->is_denial_confirmed = is_denial && *c->denied_since + denial_min <= c->asked;
    }

    /// Returns a successor of the group, and starts to search for it, if no reachable host has the
    /// group itself (rule: clients-follow-only-successors). For a client without a current server.
    cluster_id take_successor(link_pool& pool, instant now) {
        if (!pool.follows_restores()) return {};
        auto const found = std::ranges::find_if(
            contacts_, [&](contact const& c) { return c.successor && pool.find(c.link); });
        if (found == contacts_.end() || !find_witness(pool) || !pool.has_tried_all(now)) return {};
        auto const successor = found->successor;
        for (auto& c : contacts_) c = {.link = c.link, .ping = c.ping};
        members_.clear();
        restart();
        return successor;
    }
    /// Why the calls must fail, if no host has the group. For a client without a current server.
    /// (rule: missing-group-is-confirmed)
    failure verdict(link_pool& pool, group_id group, wake_time& time) {
        auto const* const witness = find_witness(pool);
        auto const unheard = std::ranges::count_if(members_, [&](node_id member) {
            auto const* const link = pool.link_to(member);
            return !link || !link->view()->is_ready;
        });
        if (witness && 2 * static_cast<std::size_t>(unheard) <= members_.size() &&
            pool.has_tried_all(time.now()))
            return failure_of(*witness, group, pool.trouble());
        time.has_come(time.now() + link_pool::busy_ping);
        return {};
    }
    /// One line about what the hosts have answered, for a client to which none offers the group.
    std::string trouble(link_pool& pool, group_id group) const {
        auto unreachable = pool.trouble();
        if (!pool.has_answering_link()) return unreachable;
        auto line = codecs::concat({"no host is serving group ", group.value});
        for (auto const& c : contacts_) {
            auto const* const link = pool.find(c.link);
            if (link && c.successor && !pool.follows_restores())
                return codecs::concat({line, "; ", link->address().text,
                                       " has a restored copy: to use it, make a new client, or set "
                                       "the option follows_restores"});
            if (link && c.error != errc::ok && !c.denied_since)
                return codecs::concat({line, "; ", link->address().text, ": ", to_string(c.error)});
        }
        return unreachable.empty() ? line : line + "; " + unreachable;
    }

private:
    enum class progress : std::uint8_t { none, queued, sent };
    /// A host that was asked.
    struct contact {
        link_id link = 0;
        instant asked = instant::min();  ///< when the last ping was sent
        std::optional<instant> denied_since{};
        bool is_denial_confirmed = false;  ///< by the answer to a ping sent `denial_min` later
        progress ping = progress::none;
        errc error = errc::ok;   ///< of the last answer
        cluster_id successor{};  ///< of the group, if the last answer named one
    };

    /// The times between pings. Those of an unsettled client grow, as thousands may be waiting.
    static constexpr duration settled_pause = std::chrono::seconds{2};
    static constexpr duration watching_pause = std::chrono::seconds{10};
    static constexpr duration unsettled_pause_min = std::chrono::milliseconds{50};
    static constexpr duration unsettled_pause_max = std::chrono::seconds{1};
    static constexpr duration denied_pause_max = std::chrono::seconds{4};
    /// For this long a host must have lacked the group.
    static constexpr duration denial_min = std::chrono::seconds{1};

    contact* find(link_id link) {
        auto const found = std::ranges::find(contacts_, link, &contact::link);
        return found == contacts_.end() ? nullptr : &*found;
    }
    /// A ready host that lacks the group, if all hosts that answer have confirmed that they do.
    server_link const* find_witness(link_pool& pool) {
        server_link const* witness = nullptr;
        for (auto const& link : pool.links()) {
            if (!link.view()) continue;
            auto const* const c = find(link.id());
            if (!c || !c->is_denial_confirmed) return nullptr;
            // Its view must be newer than the move, so that it names the group's new hosts.
            if (link.confirmed() < *c->denied_since) return nullptr;
            if (!link.view()->is_ready) continue;  // a host that has stopped proves nothing
            if (!witness || c->error == errc::wrong_cluster) witness = &link;
        }
        return witness;
    }
    /// A contact stays until its ping is answered, so that each has one ping at most.
    template <class Predicate>
    void drop_contacts(Predicate is_spare) {
        auto const is_done = [&](contact const& c) {
            return c.ping == progress::none && is_spare(c);
        };
        if (std::erase_if(contacts_, is_done) != 0) contacts_.shrink_to_fit();
    }
    bool is_member(server_link const& link) const {
        return std::ranges::count(members_, link.view()->node) != 0;
    }
    bool is_nearer_member(server_link const& link, server_link const& current) const {
        return link.view() && nearby_router::is_clearly_nearer(link, current) && is_member(link);
    }
    bool is_worth_asking(server_link const& link, client_router const& router, server_rank present,
                         wake_time& time) const {
        if (link.id() == router.current()) return true;
        if (server_rank::ready <= present)
            return link.view()->node == router.find(router.current())->leader;
        return members_.empty() || is_member(link) ||
               time.has_come(unsettled_since_ + client_router::head_start);
    }
    duration pause_of(server_link const& link) {
        auto const* const c = find(link.id());
        if (c && c->denied_since)
            return std::clamp(c->asked - *c->denied_since, client_router::head_start,
                              is_member(link) ? unsettled_pause_max : denied_pause_max);
        if (!c || c->asked < unsettled_since_) return unsettled_pause_min;
        return std::clamp((c->asked - unsettled_since_) / 2, unsettled_pause_min,
                          unsettled_pause_max);
    }
    void ask(server_link& link, client_handle self, duration pause, wake_time& time) {
        auto* c = find(link.id());
        if (!c) c = &contacts_.emplace_back(contact{link.id()});
        if (c->ping != progress::none || !time.has_come(c->asked + pause)) return;
        c->ping = progress::queued;
        link.share().askers().push_back(self);
        time.has_come(time.now() + link_pool::busy_ping);
    }
    /// A replica may hang while its host answers.
    void check_silence(contact const& c, server_link const& link, client_router& router,
                       wake_time& time) const {
        if (c.ping == progress::none) return;
        if (c.ping == progress::sent && c.asked + silence_ <= link.confirmed())
            router.mark_not_ready(c.link);
        time.has_come(time.now() + link_pool::busy_ping);
    }
    failure failure_of(server_link const& witness, group_id group, std::string const& unreachable) {
        auto const& at = witness.address().text;
        if (find(witness.id())->error == errc::wrong_cluster)
            return {errc::wrong_cluster,
                    codecs::concat({at, ": group ", group.value,
                                    " was created again or restored: make a new client for it"})};
        // The view of a host names no leader.
        if (witness.view()->leader)
            return {errc::wrong_group,
                    codecs::concat({at, " is a single node without group ", group.value,
                                    ": use the client itself instead of for_group, or give the "
                                    "addresses of hosts"})};
        return {errc::wrong_group,
                codecs::concat({"no reachable host has group ", group.value,
                                ": create it, or add one of its hosts to the option servers",
                                unreachable.empty() ? "" : "; not asked: ", unreachable})};
    }

    duration silence_;
    std::vector<contact> contacts_;
    std::vector<node_id> members_;              ///< as a ready replica last listed them
    instant unsettled_since_ = instant::max();  ///< max: it was last at a leader that served it
};

}  // namespace quorate::inline v1::service

#endif
