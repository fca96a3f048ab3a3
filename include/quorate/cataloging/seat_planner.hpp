// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_SEAT_PLANNER_HPP
#define QUORATE_CATALOGING_SEAT_PLANNER_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <quorate/cataloging/creation.hpp>
#include <quorate/cataloging/situation.hpp>
#include <tuple>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

/// Decides the next membership change of a group (rule: autopilot-never-worsens). Pure.
///
/// Each improvement either spreads the group over more zones, or keeps that and lowers the sum of
/// the squares of the hosts' loads. Placement therefore settles.
class seat_planner {
public:
    /// Precondition: the group has a leader, and no change is unfinished.
    explicit seat_planner(group_view const& g) : g_{g}, seats_{g.leader->seats} {}

    /// The most urgent change that is possible; otherwise the first obstacle, if there is one.
    step next() const {
        step blocked;
        for (auto const plan : {&seat_planner::shrink, &seat_planner::repair, &seat_planner::grow,
                                &seat_planner::drain, &seat_planner::improve}) {
            auto s = (this->*plan)();
            if (s.is_possible()) return s;
            if (!blocked) blocked = std::move(s);
        }
        return blocked;
    }

private:
    host_view const& host_of(seat const& s) const { return g_.all.host(s.who.id); }
    bool is_majority() const { return g_.leader->quorum.empty(); }
    bool works(seat const& s) const { return g_.health_of(s) == seat_health::working; }
    /// Otherwise each restart of a host would move working voters (rule: autopilot-is-patient).
    bool is_steady() const {
        return std::ranges::all_of(seats_, [&](seat const& s) {
            return g_.health_of(s) == seat_health::failed ||
                   (works(s) && host_of(s).health == host_health::working);
        });
    }
    /// A leader admits a witness only if it can tell that each member's program supports that.
    bool all_respond() const {
        return std::ranges::all_of(
            seats_, [&](seat const& s) { return g_.health_of(s) <= seat_health::lagging; });
    }
    /// A new catalog must not wait for its own replicas.
    bool is_new_catalog() const { return !g_.all.known.set.is_surveyed; }
    bool can_take(node_id id, host_view const& h) const {
        return (is_new_catalog() ? h.responds() : h.health == host_health::working) &&
               g_.has_room(id) && (!g_.on(id) || g_.empty_on(id));
    }
    /// Whether the priorities are as `spread_leader` sets them, and so not an operator's.
    bool has_one_preferred() const {
        return std::ranges::count(seats_, 1, &seat::priority) == 1 &&
               std::ranges::count_if(seats_, &seat::priority) == 1;
    }
    /// Smaller differences are not worth a change.
    static bool is_uneven(std::uint64_t high, std::uint64_t low) {
        return low + 1 + low / 50 < high;
    }

    // ---- zones

    /// The voters other than `leaving` in the zone of that host.
    std::size_t neighbors(host_view const& h, seat const& leaving) const {
        return static_cast<std::size_t>(std::ranges::count_if(seats_, [&](seat const& s) {
            return s.votes && &s != &leaving && !h.record.zone.empty() &&
                   host_of(s).record.zone == h.record.zone;
        }));
    }
    /// Whether the group survives the loss of that host's zone only if the seat is not there.
    bool tips_zone(host_view const& h, seat const& moved) const {
        auto const is_up = [&](seat const& s) {
            return &s != &moved && works(s) &&
                   (h.record.zone.empty() || host_of(s).record.zone != h.record.zone);
        };
        auto const& quorum = g_.leader->quorum;
        return !g_.decides(seats_, quorum, is_up) &&
               g_.decides(seats_, quorum, [&](seat const& s) { return &s == &moved || is_up(s); });
    }
    bool shares_zone(host_view const& h, seat const& s) const {
        return h.record.zone == host_of(s).record.zone;
    }

    // ---- making changes

    step change(step_kind kind, std::vector<seat> next, node_id subject, char const* reason) const {
        step s{kind, subject, reason};
        s.hosts = {g_.leader->host};
        s.what = {order_kind::change,    g_.group, g_.uuid, g_.leader->store,
                  g_.leader->configured, next};
        for (auto const& m : next) {
            if (std::ranges::count(seats_, m.who, &seat::who) != 0) continue;
            s.what.addresses[m.who.id] = host_of(m).record.address;
            s.what.to = m.who.id;
            if (!m.witness) s.bytes += g_.leader->bytes;
        }
        s.planned = std::move(next);
        return s;
    }
    std::vector<seat> without(seat const& leaving) const {
        auto next = seats_;
        std::erase(next, leaving);
        return next;
    }
    /// Gives the seat to the best host of its role for which `fits(host_view const&)` holds
    /// (rule: autopilot-keeps-roles).
    template <class Predicate>
    step move(step_kind kind, seat const& from, char const* reason, Predicate fits) const {
        auto next = without(from);
        auto const is_candidate = [&](node_id id, host_view const& h) {
            return id != from.who.id && h.witness() == from.witness && can_take(id, h) && fits(h);
        };
        if (add_seats(g_, next, 1, is_candidate) != 0) return {};
        next.back().votes = from.votes;
        next.back().priority = from.priority;
        if (from.priority != 0 && is_majority() && has_one_preferred())
            prefer_least_used(g_.all, next);
        auto s = change(kind, std::move(next), from.who.id, reason);
        s.what.from = from.who.id;
        return s;
    }
    /// In another system than a majority, a seat's position may stand for its zone.
    template <class Predicate>
    step replace(seat const& from, char const* reason, Predicate fits) const {
        auto const is_near = [&](host_view const& h) {
            return !is_majority() && shares_zone(h, from);
        };
        if (auto s = move(step_kind::repair, from, reason, is_near)) return s;
        return move(step_kind::repair, from, reason, fits);
    }

    // ---- what a group needs

    step repair() const {
        step blocked;
        for (auto const& s : seats_) {
            auto const health = g_.health_of(s);
            if (health < seat_health::missing) continue;
            auto next = health == seat_health::missing ? readmit(s) : replace_failed(s);
            if (next.is_possible()) return next;
            if (next) blocked = std::move(next);
        }
        return blocked;
    }
    /// A failed member adds nothing to any quorum, so every host is an improvement.
    step replace_failed(seat const& s) const {
        auto const& h = host_of(s);
        auto const* const reason = h.is_lost() ? "is dead"
                                   : h.is_full ? "is full"
                                               : "cannot run it";
        if (auto next = replace(s, reason, [](host_view const&) { return true; })) return next;
        return {step_kind::obstacle, s.who.id,
                "has no working replica, and no other host can take one; repair it, or add a host"};
    }
    /// The host makes an empty replica first, because the change must name the new store.
    step readmit(seat const& s) const {
        auto const id = s.who.id;
        auto const& h = host_of(s);
        if (h.health != host_health::working) return {};
        if (h.witness() != s.witness || (h.is_full && !g_.is_catalog())) return replace_failed(s);
        // A replica on a host that is being drained is better than none.
        if ((!g_.avoided.empty() && id == g_.avoided.front()) || !h.is_active())
            if (auto elsewhere = replace_failed(s); elsewhere.is_possible()) return elsewhere;
        if (!g_.on(id)) return step::local({id}, {order_kind::prepare, g_.group});
        auto const* const empty = g_.empty_on(id);
        if (!empty) return {};
        auto next = without(s);
        next.emplace_back(s).who.store = empty->store;
        return change(step_kind::repair, std::move(next), id, "lacks its replica");
    }
    step grow() const {
        auto const voters = group_view::voters_in(seats_);
        if (!is_majority() || g_.wanted_voters() <= voters) return {};
        auto next = seats_;
        auto const add = [&](std::size_t count, bool witness) {
            return add_seats(g_, next, count, [&](node_id id, host_view const& h) {
                return h.witness() == witness && can_take(id, h);
            });
        };
        auto const left = add(g_.wanted_voters() - voters, false);
        auto const witnesses =
            static_cast<std::size_t>(std::ranges::count_if(next, &seat::witness));
        if (left != 0 && witnesses < host_supply{g_.all, g_.wanted_voters()}.witnesses &&
            2 * witnesses + 1 < group_view::voters_in(next) && all_respond())
            add(1, true);
        if (next.size() == seats_.size() && g_.all.is_calm && !g_.is_catalog())
            return {step_kind::obstacle,
                    {},
                    "it has fewer replicas than are wanted; add a host, or lower their number"};
        if (next.size() == seats_.size() || !(g_.is_quiet || is_new_catalog())) return {};
        if (!g_.is_catalog() && std::ranges::none_of(next, &seat::priority))
            prefer_least_used(g_.all, next);
        return change(step_kind::repair, std::move(next), {}, "it needs more replicas");
    }
    step shrink() const {
        if (!is_majority() || !g_.record->is_exact || !g_.is_quiet ||
            group_view::voters_in(seats_) <= g_.wanted_voters() || !is_steady())
            return {};
        auto const& worst = *std::ranges::max_element(seats_, {}, [&](seat const& s) {
            auto const& h = host_of(s);
            return std::tuple{s.votes,        !works(s),       s.witness,
                              !h.is_active(), neighbors(h, s), h.replicas};
        });
        auto next = without(worst);
        if (!g_.decides(next, {}, [](seat const& s) { return !s.witness; })) return {};
        if (worst.priority != 0 && has_one_preferred()) prefer_least_used(g_.all, next);
        return change(step_kind::repair, std::move(next), {}, "it needs fewer replicas");
    }
    /// A drain may make the group depend on another zone than before, but not on more zones.
    step drain() const {
        auto const from = std::ranges::find_if(
            seats_, [&](seat const& s) { return works(s) && !host_of(s).is_active(); });
        if (from == seats_.end()) return {};
        if (!is_steady()) return {};
        auto const keeps_zones = [&](host_view const& h) {
            return !tips_zone(h, *from) || tips_zone(host_of(*from), *from);
        };
        if (auto next = replace(*from, "is being drained", keeps_zones)) return next;
        if (!g_.all.is_calm) return {};
        return {step_kind::obstacle, from->who.id,
                "is being drained, but no other host can take its replica without making the "
                "group less safe; add a host in its zone, or lower the number of replicas"};
    }

    // ---- what is only better

    step improve() const {
        if (!g_.is_quiet || !is_steady()) return {};
        for (auto const& s : seats_)
            if (works(s) && g_.on(s.who.id)->has_old_address) return update_address(s);
        if (!g_.all.is_calm || !is_majority() ||
            !std::ranges::all_of(seats_, [&](seat const& s) { return works(s); }))
            return {};
        if (auto next = spread()) return next;
        return g_.is_catalog() ? step{} : spread_leader();
    }
    step update_address(seat const& s) const {
        auto next = change(step_kind::improvement, seats_, s.who.id, "has a new address");
        next.what.addresses[s.who.id] = host_of(s).record.address;
        return next;
    }
    /// Moves a voter to a zone with fewer of them, or else to a host with fewer replicas.
    step spread() const {
        std::vector<seat const*> voters;
        for (auto const& s : seats_)
            if (s.votes) voters.push_back(&s);
        std::ranges::sort(voters, std::greater{}, [&](seat const* s) {
            return std::tuple{neighbors(host_of(*s), *s), host_of(*s).replicas, s->who.id};
        });
        for (auto const* const from : voters) {
            auto const& source = host_of(*from);
            auto const before = neighbors(source, *from);
            auto const is_better = [&](host_view const& h) {
                auto const after = neighbors(h, *from);
                bool const is_lighter = !g_.is_catalog() && is_uneven(source.replicas, h.replicas);
                // With one or two voters, every host that has one is needed anyway.
                return !h.is_low && (after < before || (after == before && is_lighter)) &&
                       (after == 0 || shares_zone(h, *from) || !tips_zone(h, *from));
            };
            auto s = move(step_kind::improvement, *from, "has more than its share", is_better);
            if (s && neighbors(g_.all.host(s.what.to), *from) < before)
                s.reason = "shares its zone with another member";
            if (s) return s;
        }
        return {};
    }
    step spread_leader() const {
        if (!has_one_preferred()) return {};
        auto next = seats_;
        prefer_least_used(g_.all, next);
        auto const& from = *std::ranges::find_if(seats_, &seat::priority);
        auto const& to = *std::ranges::find_if(next, &seat::priority);
        if (!is_uneven(host_of(from).preferred, host_of(to).preferred)) return {};
        return change(step_kind::improvement, std::move(next), from.who.id,
                      "leads more than its share");
    }

    group_view const& g_;
    std::vector<seat> const& seats_;
};

}  // namespace quorate::inline v1::cataloging

#endif
