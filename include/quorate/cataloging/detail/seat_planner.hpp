// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_SEAT_PLANNER_HPP
#define QUORATE_CATALOGING_DETAIL_SEAT_PLANNER_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <quorate/cataloging/detail/creation.hpp>
#include <quorate/cataloging/detail/margins.hpp>
#include <quorate/cataloging/detail/situation.hpp>
#include <tuple>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

/// Decides the next membership change of a group (rule: autopilot-never-worsens). Pure.
///
/// Each improvement achieves one of these, and keeps those before it: writes are in two zones, the
/// group survives more zones, the voters share fewer zones, they share fewer machines, and the sum
/// of the squares of the hosts' loads is lower. Shedding lowers the bytes that hosts lack, and no
/// move raises them. Placement therefore settles.
class seat_planner {
public:
    /// Accepts the groups that `seats_of` accepts.
    explicit seat_planner(group_view const& g)
        : g_{g}, seats_{seats_of(g)}, rule_{g.all.quorums, seats_, g.leader->quorum} {}

    /// The most urgent change that is possible; otherwise the first obstacle, if there is one.
    step next() const {
        auto chosen = choose();
        if (g_.is_catalog()) return chosen;
        auto unlimited = g_;
        unlimited.ignores_disks = true;
        auto lack = chosen.kind == step_kind::obstacle
                        ? lack_of_room(seat_planner{unlimited}.choose())
                        : lack_of_room(chosen);
        return lack ? lack : chosen;
    }
    /// Whether the zones allow a drain to move this replica. Precondition: `from` is a member.
    bool may_drain(node_id from, node_id to) const {
        auto const s = std::ranges::find(seats_, from, [](seat const& m) { return m.who.id; });
        assert(s != seats_.end());
        return keeps_zones(*s, g_.all.host(to)) && keeps_copies(*s, to);
    }

private:
    step choose() const {
        if (g_.leader->is_pending()) return give_voters();
        step blocked;
        for (auto const plan :
             {&seat_planner::shrink, &seat_planner::repair, &seat_planner::repair_damage,
              &seat_planner::grow, &seat_planner::drain, &seat_planner::shed,
              &seat_planner::improve}) {
            auto s = (this->*plan)();
            if (s.is_possible()) return s;
            if (!blocked) blocked = std::move(s);
        }
        return blocked;
    }
    /// The obstacle, if a new replica of this step does not fit (rule: moves-fit-their-disks).
    step lack_of_room(step const& s) const {
        std::vector<node_id> receivers;
        if (s.kind == step_kind::local && s.what.what == order_kind::prepare) receivers = s.hosts;
        for (auto const& m : s.planned)
            if (g_.is_newcomer(m)) receivers.push_back(m.who.id);
        for (auto const id : receivers)
            if (g_.missing_on(id) != 0 && !g_.has_room(id))
                return {.kind = step_kind::obstacle,
                        .subject = id,
                        .reason = " for a new replica; free space, enlarge its disk, or add a host",
                        .missing_bytes = g_.missing_on(id)};
        return {};
    }
    static void add_vacant_seats(group_view const& g, std::vector<seat>& seats) {
        for (auto const id : *g.leader->vacant)
            seats.push_back({.who = {id, {}}, .witness = g.all.host(id).witness()});
    }
    /// A majority fills a vacant vote by growing. Other systems repair it like a lost disk.
    /// Precondition: the group has a leader, and no change is unfinished.
    static std::vector<seat> seats_of(group_view const& g) {
        assert(g.leader && !g.leader->has_target);
        auto seats = g.leader->seats;
        if (!g.leader->quorum.empty()) add_vacant_seats(g, seats);
        return seats;
    }
    host_view const& host_of(seat const& s) const { return g_.all.host(s.who.id); }
    bool is_majority() const { return g_.leader->quorum.empty(); }
    bool works(seat const& s) const { return g_.health_of(s) == seat_health::working; }
    /// Otherwise each restart of a host would move working voters (rule: autopilot-is-patient).
    bool is_steady(seat const* leaving = nullptr) const {
        return std::ranges::all_of(seats_, [&](seat const& s) {
            return &s == leaving || g_.health_of(s) == seat_health::failed ||
                   (works(s) && host_of(s).health == host_health::working);
        });
    }
    /// A leader admits a witness only if it can tell that each member's program supports that.
    bool all_respond() const {
        return std::ranges::all_of(
            seats_, [&](seat const& s) { return g_.health_of(s) <= seat_health::lagging; });
    }
    /// Only an operator makes learners, as a fallback does of the voters of a lost site. The way
    /// back names the old members, so the planner does not add, remove or spread voters.
    bool has_learner() const { return !std::ranges::all_of(seats_, &seat::votes); }
    /// Whether this is a learner on a lost host that no operator has given up yet.
    bool awaits_operator(seat const& s) const {
        return !s.votes && host_of(s).is_lost() && host_of(s).record.state == host_state::active;
    }
    /// A new catalog must not wait for its own replicas.
    bool is_new_catalog() const { return !g_.all.known.set.is_surveyed; }
    bool can_take(node_id id, host_view const& h) const {
        return (is_new_catalog() ? h.responds() : h.health == host_health::working) &&
               g_.has_slot(id) && g_.has_room(id) && (!g_.on(id) || g_.empty_on(id));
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

    slot_set slot_of(seat const& s) const {
        return seat_rule::select(seats_, [&](seat const& other) { return &other == &s; });
    }
    /// The voters other than `leaving` in the zone, or on the machine, of that host.
    slot_set voters_near(host_view const& h, seat const& leaving,
                         failure_domain domain = &host_condition::zone) const {
        return (seats_near(g_.all, seats_, h, domain) & rule_.voters()) - slot_of(leaving);
    }
    std::pair<int, int> neighbors(host_view const& h, seat const& leaving) const {
        return {voters_near(h, leaving).size(),
                voters_near(h, leaving, &host_condition::machine).size()};
    }
    /// Whether the voters `up` survive the loss of that host's zone only if the seat is not there.
    bool tips_zone(host_view const& h, seat const& moved, slot_set up) const {
        auto const facts = assume_working(seats_, up | slot_of(moved));
        auto const zone = voters_near(h, moved);
        return membership::effect_of_loss(rule_, facts, zone | slot_of(moved)).stops_writes &&
               !membership::effect_of_loss(rule_, facts, zone).stops_writes;
    }
    bool tips_zone(host_view const& h, seat const& moved) const {
        return tips_zone(h, moved, seat_rule::select(seats_, [&](seat const& s) {
                             return g_.health_of(s) != seat_health::failed;
                         }));
    }
    /// In how many zones a write is. The operator of a majority has chosen no particular number.
    membership::copy_count copies(std::vector<seat> const& seats, seat_rule const& rule) const {
        return membership::count_copies(rule, rule.voters(),
                                        seat_rule::select(seats, &seat::witness),
                                        shared_domains(g_.all, seats), is_majority() ? 2 : 4);
    }
    membership::copy_count copies_after(seat const& moved, node_id to) const {
        auto next = seats_;
        std::ranges::find(next, moved)->who.id = to;
        return copies(next, rule_);
    }
    /// (rule: autopilot-keeps-copies)
    bool keeps_copies(seat const& moved, node_id to) const {
        auto const& h = g_.all.host(to);
        return shares_zone(h, moved) || voters_near(h, moved).empty() ||
               !copies_after(moved, to).is_weaker_than(copies(seats_, rule_));
    }
    /// The cheap test comes first, because each pass asks this for every group and host.
    bool adds_copies(seat const& moved, node_id to) const {
        auto const servers_near = [&](host_view const& h) {
            return (voters_near(h, moved) - seat_rule::select(seats_, &seat::witness)).size();
        };
        return servers_near(g_.all.host(to)) < servers_near(host_of(moved)) &&
               copies(seats_, rule_).is_weaker_than(copies_after(moved, to));
    }
    /// Whether the group then survives one more zone. Four votes survive neither of two zones that
    /// have two each, and with a witness that split may add no copy either.
    bool frees_zone(seat const& moved, host_view const& to) const {
        auto const& from = host_of(moved);
        return !voters_near(from, moved).empty() && tips_zone(from, moved) && !tips_zone(to, moved);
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
            if (!g_.is_newcomer(m)) continue;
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
    /// Gives the seat to the best host of its role for which `fits(node_id, host_view const&)`
    /// holds (rule: autopilot-keeps-roles).
    template <class Predicate>
    step move(step_kind kind, seat const& from, char const* reason, Predicate fits) const {
        auto next = without(from);
        auto const is_candidate = [&](node_id id, host_view const& h) {
            return id != from.who.id && h.witness() == from.witness && can_take(id, h) &&
                   fits(id, h);
        };
        if (add_seats(g_, next, 1, is_candidate) != 0) return {};
        next.back().votes = from.votes;
        next.back().priority = from.priority;
        return replacement(kind, std::move(next), from, reason);
    }
    /// The change to `next`, in which a new member has taken the seat `from`.
    step replacement(step_kind kind, std::vector<seat> next, seat const& from,
                     char const* reason) const {
        if (from.priority != 0 && is_majority() && has_one_preferred())
            prefer_least_used(g_.all, next);
        auto s = change(kind, std::move(next), from.who.id, reason);
        s.what.from = from.who.id;
        return s;
    }
    /// In another system than a majority, a seat's position may stand for its zone.
    template <class Predicate>
    step replace(seat const& from, char const* reason, Predicate fits) const {
        auto const is_near = [&](node_id, host_view const& h) {
            return !is_majority() && shares_zone(h, from);
        };
        if (auto s = move(step_kind::repair, from, reason, is_near)) return s;
        return move(step_kind::repair, from, reason, [&](node_id id, host_view const& h) {
            return fits(h) && keeps_copies(from, id);
        });
    }

    // ---- what a group needs

    /// A pending group gets all its voters in one change (rule: served-systems-are-chosen).
    step give_voters() const {
        auto next = seats_;
        auto const fixed = g_.all.quorums.fixed_voters(*g_.leader->joint_quorum);
        if (!(fixed.empty() ? add_wanted_voters(next) : add_fixed_voters(next, fixed))) {
            if (!g_.all.is_calm) return {};
            return {step_kind::obstacle,
                    {},
                    fixed.empty()
                        ? "it serves no clients until it has its replicas; add a host, or "
                          "accept fewer with 'quoratectl open'"
                        : "it serves no clients until it has the hosts of its former quorum "
                          "system; start them, or accept a majority with 'quoratectl open'"};
        }
        if (!g_.is_quiet) return {};
        if (fixed.empty() && std::ranges::none_of(next, &seat::priority))
            prefer_least_used(g_.all, next);
        return change(step_kind::repair, std::move(next), {}, "it needs its replicas");
    }
    /// False if too few hosts can take a replica.
    bool add_wanted_voters(std::vector<seat>& seats) const {
        std::erase_if(seats, [&](seat const& s) { return !s.votes && !g_.runs(s); });
        for (auto& s : seats) s.votes = true;
        auto const add = [&](std::size_t count, bool witness) {
            return add_seats(g_, seats, count, [&](node_id id, host_view const& h) {
                return h.witness() == witness && can_take(id, h);
            });
        };
        auto left = add(g_.wanted_voters() - std::min(g_.wanted_voters(), seats.size()), false);
        while (left != 0 && may_add_witness(seats) && add(1, true) == 0) --left;
        return left == 0;
    }
    /// False if one of these hosts cannot take a replica.
    bool add_fixed_voters(std::vector<seat>& seats, std::vector<node_id> const& voters) const {
        std::erase_if(seats, [&](seat const& s) {
            return std::ranges::count(voters, s.who.id) == 0 || !(s.votes || g_.runs(s));
        });
        for (auto& s : seats) s.votes = true;
        add_seats(g_, seats, voters.size() - seats.size(), [&](node_id id, host_view const& h) {
            return std::ranges::count(voters, id) != 0 && can_take(id, h);
        });
        return seats.size() == voters.size();
    }

    step repair() const {
        step blocked;
        for (auto const& s : seats_) {
            auto const health = g_.health_of(s);
            if (health < seat_health::missing || only_lacks_space(s)) continue;
            auto next = health == seat_health::missing ? readmit(s) : replace_failed(s);
            if (next.is_possible()) return next;
            if (next) blocked = std::move(next);
        }
        return blocked;
    }
    /// A damaged replica still votes, and has the log. A move deletes it only after an intact
    /// leader has made a new copy (rule: damaged-copies-are-replaced).
    step repair_damage() const {
        step blocked;
        auto const may_lead = [&](seat const& s) { return s.votes && !s.witness && works(s); };
        if (*g_.leader->is_damaged) {
            if (std::ranges::any_of(seats_, may_lead)) return {};  // it is handing over
            return {step_kind::obstacle, g_.leader->host,
                    "has a damaged replica, which is kept because no intact replica can take over; "
                    "start the group's other hosts, or restore it (doc/groups_operation.md)"};
        }
        for (auto const& s : seats_) {
            if (!g_.is_damaged(s)) continue;
            if (auto next = replace_safely(s); next.is_possible()) return next;
            if (!g_.all.is_calm || !g_.is_quiet) continue;  // a host may soon be able to take it
            if (auto next = rebuild(s); next && !host_of(s).refuses_any_size()) {
                auto const missing = missing_for_rebuild(s);
                if (missing == 0) return next;
                blocked = {.kind = step_kind::obstacle,
                           .subject = s.who.id,
                           .reason = " to rebuild its damaged replica; free space, or add a host",
                           .missing_bytes = missing};
                continue;
            }
            blocked = {step_kind::obstacle, s.who.id,
                       "has a damaged replica, which is kept because the group needs it, and no "
                       "other host can take one; add a host, or see doc/groups_operation.md"};
        }
        return blocked;
    }
    /// What `readmit` would lack after the deletion of this replica, whose size is rounded up.
    std::uint64_t missing_for_rebuild(seat const& s) const {
        auto const& h = host_of(s);
        auto const missing = g_.missing_on(s.who.id, h.incoming);
        auto const freed = h.disk.footprint_of(g_.bytes / 5 * 4);
        return freed < missing ? missing - freed : 0;
    }
    /// Only a majority is spread again later, so another system must survive the same zones.
    step replace_safely(seat const& s) const {
        auto const& old = host_of(s);
        auto const* const reason = old.is_unstable    ? "keeps failing"
                                   : old.is_lost()    ? "is dead"
                                   : g_.is_damaged(s) ? "has a damaged replica"
                                   : old.is_full      ? "is full"
                                                      : "cannot run it";
        return replace(s, reason, [&](host_view const& h) {
            bool const stays_alone = (voters_near(old, s) | voters_near(h, s)).empty();
            return is_majority() || stays_alone || !tips_zone(h, s, rule_.voters());
        });
    }
    /// The exception for a dead voter of a majority (rule: autopilot-keeps-copies).
    step replace_anywhere(seat const& s) const {
        return move(
            step_kind::repair, s,
            "has failed; until its zone has a host again, one zone can hold all copies of a write",
            [](node_id, host_view const&) { return true; });
    }
    bool has_free_witness() const {
        auto next = seats_;
        return add_seats(g_, next, 1, [&](node_id id, host_view const& h) {
                   return h.witness() && can_take(id, h);
               }) == 0;
    }
    /// Whether the servers are too few for the group, and a further witness would be a minority.
    bool may_add_witness(std::vector<seat> const& seats) const {
        auto const witnesses =
            static_cast<std::size_t>(std::ranges::count_if(seats, &seat::witness));
        return witnesses < host_supply{g_.all, g_.wanted_voters()}.witnesses &&
               2 * witnesses + 1 < group_view::voters_in(seats);
    }
    /// The exception for a group with too few servers left (rule: autopilot-keeps-roles). The
    /// witness makes an empty replica first; see `configurations::wanted_by`.
    step give_to_witness(seat const& s) const {
        auto const& old = host_of(s);
        bool const is_given_up =
            s.who.store == placeholder_of(s) || old.record.state == host_state::gone;
        auto next = without(s);
        if (!is_given_up || !(old.is_lost() || old.is_long_full) || s.witness || !s.votes ||
            !is_majority() || !may_add_witness(next) ||
            !std::ranges::all_of(seats_, [&](seat const& m) { return host_of(m).is_admitted; }))
            return {};
        auto const add = [&](bool needs_replica) {
            return add_seats(g_, next, 1, [&](node_id id, host_view const& h) {
                       return h.is_used_witness() && can_take(id, h) &&
                              (!needs_replica || g_.empty_on(id));
                   }) == 0;
        };
        if (!add(true))
            return add(false) ? step::local({next.back().who.id}, {order_kind::prepare, g_.group})
                              : step{};
        next.back().who.store = g_.empty_on(next.back().who.id)->store;
        return replacement(step_kind::repair, std::move(next), s,
                           "has failed, and only a witness can take its place");
    }
    step replace_failed(seat const& s) const {
        if (awaits_operator(s))
            return {step_kind::obstacle, s.who.id,
                    "is dead, and keeps its learner, as after a fallback; start it again, or give "
                    "it up with 'quoratectl gone'"};
        if (auto next = replace_safely(s)) return next;
        if (auto next = rebuild(s)) return next;
        auto anywhere = replace_anywhere(s);
        bool const is_dead = g_.health_of(s) == seat_health::failed || host_of(s).is_long_full ||
                             host_of(s).witness() != s.witness;
        if (anywhere && is_majority() && is_dead) return anywhere;
        if (auto next = give_to_witness(s)) return next;
        if (auto next = withdraw_preference(s)) return next;
        if (is_majority() && host_of(s).is_lost() && has_free_witness())
            return {step_kind::obstacle, s.who.id,
                    "is dead, and no other server can take its replica; add a server, or give its "
                    "seat to a witness (doc/groups_operation.md)"};
        if (auto const& h = host_of(s); h.responds() && h.is_full)
            return {step_kind::obstacle, s.who.id,
                    h.disk.missing() != 0
                        ? "has a full disk, and no other host can safely take its replica; free "
                          "space, or add a host"
                        : "is full, and no other host can safely take its replica; raise "
                          "--max-live-bytes, free disk space, or add a host"};
        return {step_kind::obstacle, s.who.id,
                anywhere ? "has no working replica, and a move to another zone would make the "
                           "group less safe; repair it, or add a host in its zone"
                         : "has no working replica, and no other host can take one; repair it, or "
                           "add a host"};
    }
    /// Deletes a stopped or damaged replica, which `readmit` then makes again
    /// (rule: stopped-replicas-are-rebuilt).
    step rebuild(seat const& s) const {
        auto const& h = host_of(s);
        if (h.health != host_health::working || h.is_full || g_.lacks(s) ||
            (g_.on(s.who.id)->state != replica_state::stopped && !g_.is_damaged(s)))
            return {};
        seat_rule const rule{g_.all.quorums, *g_.leader};
        auto const facts = present_facts(g_, rule);
        if ((facts.committing - facts.witnesses).size() < 2 ||
            membership::effect_of_loss(rule, facts, slot_of(s)).stops_writes)
            return {};
        auto next = step::local(
            {s.who.id}, {order_kind::erase, g_.group, g_.uuid, s.who.store, g_.leader->horizon()});
        next.what.from = next.subject = s.who.id;
        next.reason = g_.is_damaged(s)
                          ? "has a damaged replica, so that is deleted and made again"
                          : "cannot run its replica, so that is deleted and made again";
        return next;
    }
    /// Otherwise the host would take the leadership after each start, and crash with it.
    step withdraw_preference(seat const& s) const {
        if (!host_of(s).is_unstable || s.priority == 0 || !is_majority() || !has_one_preferred())
            return {};
        auto next = seats_;
        prefer_least_used(g_.all, next);
        if (!works(*std::ranges::find_if(next, &seat::priority))) return {};
        return change(step_kind::repair, std::move(next), s.who.id, "keeps failing");
    }
    /// The host makes an empty replica first, because the change must name the new store. A seat
    /// that never had a replica is filled at once, because its host is not ready until then.
    step readmit(seat const& s) const {
        auto const id = s.who.id;
        auto const& h = host_of(s);
        bool const is_unfit = h.witness() != s.witness || !g_.has_room(id);
        if (h.health != host_health::working && (is_unfit || s.who.store != placeholder_of(s)))
            return {};
        if (is_unfit) return replace_failed(s);
        bool const has_refused = !g_.avoided.empty() && id == g_.avoided.front();
        // A replica on a host that is being drained is better than none.
        if (has_refused || !h.is_active())
            if (auto elsewhere = replace_safely(s)) return elsewhere;
        if (has_refused && g_.is_long_refused && is_majority())
            if (auto anywhere = replace_anywhere(s)) return anywhere;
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
        if (has_learner() && g_.leader->vacant->empty())
            return {step_kind::obstacle,
                    {},
                    "it has fewer voters than are wanted, and a learner, as after a fallback; give "
                    "that a vote with 'quoratectl --group GROUP system', or remove it"};
        auto next = seats_;
        auto const add = [&](std::size_t count, bool witness) {
            return add_seats(g_, next, count, [&](node_id id, host_view const& h) {
                return h.witness() == witness && can_take(id, h);
            });
        };
        auto const vacant = g_.leader->vacant->size();
        auto const missing = g_.wanted_voters() - voters;
        auto const left = add(vacant != 0 && vacant < missing ? vacant : missing, false);
        if (left != 0 && may_add_witness(next) && all_respond()) add(1, true);
        if (next.size() == seats_.size() && g_.all.is_calm && !g_.is_catalog())
            return {step_kind::obstacle,
                    {},
                    "it has fewer replicas than are wanted; add a host, or lower their number"};
        if (next.size() == seats_.size() || !(g_.is_quiet || is_new_catalog())) return {};
        if (!g_.record->is_exact && would_block_growth(next)) return {};
        if (!is_new_catalog() && !growth_keeps_copies(seats_, next)) {
            if (awaits_a_host()) return {};
            if (!g_.record->is_exact)
                return {step_kind::obstacle,
                        {},
                        "with more replicas, one zone could hold all copies of a write; add a host "
                        "in another zone, or confirm their number with 'quoratectl replicas'"};
        }
        if (!g_.is_catalog() && std::ranges::none_of(next, &seat::priority))
            prefer_least_used(g_.all, next);
        return change(step_kind::repair, std::move(next), {}, "it needs more replicas");
    }
    /// Exposure is the price of any witness, so it is no reason against adding one.
    bool growth_keeps_copies(std::vector<seat> chosen, std::vector<seat> const& next) const {
        add_vacant_seats(g_, chosen);
        auto const before = copies(chosen, {g_.all.quorums, chosen, {}});
        auto after = copies(next, {g_.all.quorums, next, {}});
        if (next.back().witness) after.while_exposed = before.while_exposed;
        return !after.is_weaker_than(before);
    }
    /// Whether it can reach its size in one step once its hosts are back, but not from `next`.
    bool would_block_growth(std::vector<seat> const& next) const {
        if (!g_.leader->vacant->empty() || !awaits_a_host()) return false;
        auto whole = next;
        add_seats(g_, whole, g_.wanted_voters() - group_view::voters_in(next),
                  [](node_id, host_view const& h) { return !h.witness() && !h.is_lost(); });
        return growth_keeps_copies(seats_, whole) && !growth_keeps_copies(next, whole);
    }
    bool awaits_a_host() const {
        return std::ranges::any_of(g_.all.hosts, [](auto const& each) {
            auto const& h = each.second;
            return h.is_active() && h.health != host_health::working && !h.is_lost();
        });
    }
    step shrink() const {
        if (!is_majority() || !g_.record->is_exact || !g_.is_quiet ||
            group_view::voters_in(seats_) <= g_.wanted_voters() || !is_steady())
            return {};
        if (has_learner()) return {};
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
    /// A seat that does not work adds nothing to a quorum, so it need not wait for the others.
    step drain() const {
        step blocked;
        for (auto const& s : seats_) {
            if (host_of(s).record.state == host_state::active ||
                g_.health_of(s) == seat_health::failed)
                continue;
            if (works(s) && !is_steady(&s)) continue;
            auto next = drain_seat(s);
            if (next.is_possible()) return next;
            if (next) blocked = std::move(next);
        }
        return blocked;
    }
    /// A drain may make the group depend on another zone than before, but not on more zones.
    bool keeps_zones(seat const& from, host_view const& h) const {
        return !tips_zone(h, from) || tips_zone(host_of(from), from);
    }
    step hand_over(seat const& from, char const* reason) const {
        return replace(from, reason, [&](host_view const& h) { return keeps_zones(from, h); });
    }
    step drain_seat(seat const& from) const {
        if (auto next = hand_over(from, "is being drained")) return next;
        if (!g_.all.is_calm) return {};
        return {step_kind::obstacle, from.who.id,
                "is being drained, but no other host can take its replica without making the "
                "group less safe; add a host in its zone, or lower the number of replicas"};
    }
    /// Such a replica works again once its host has shed enough others.
    bool only_lacks_space(seat const& s) const {
        auto const& h = host_of(s);
        return h.may_shed() && !h.is_unstable && g_.runs(s) && !g_.is_catalog();
    }
    /// Relieves the member that lacks the most, because a new host can take only one replica of
    /// each group (rule: low-hosts-shed-what-they-lack).
    step shed() const {
        std::vector<seat const*> low;
        for (auto const& s : seats_)
            if (host_of(s).bytes_to_shed() != 0 && only_lacks_space(s)) low.push_back(&s);
        std::ranges::sort(low, std::greater{}, [&](seat const* s) {
            return std::tuple{host_of(*s).is_full, host_of(*s).bytes_to_shed(), s->who.id};
        });
        step blocked;
        for (auto const* const s : low) {
            step next;
            if (g_.health_of(*s) == seat_health::failed) next = replace_failed(*s);
            else if (!g_.ignores_disks && (!works(*s) || is_steady(s)))
                next = hand_over(*s, "is low on disk space");
            if (next.is_possible()) return next;
            if (next) blocked = std::move(next);
        }
        return blocked;
    }

    // ---- what is only better

    step improve() const {
        if (g_.ignores_disks || !g_.is_quiet || !is_steady()) return {};
        for (auto const& s : seats_)
            if (works(s) && g_.on(s.who.id)->has_old_address) return update_address(s);
        if (!g_.all.is_calm || !is_majority() ||
            !std::ranges::all_of(seats_, [&](seat const& s) { return works(s); }))
            return {};
        if (auto next = has_learner() ? step{} : spread()) return next;
        return g_.is_catalog() ? step{} : spread_leader();
    }
    step update_address(seat const& s) const {
        auto next = change(step_kind::improvement, seats_, s.who.id, "has a new address");
        next.what.addresses[s.who.id] = host_of(s).record.address;
        return next;
    }
    /// Moves a voter to a zone or machine with fewer of them, or else to a less loaded host.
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
            auto const is_better = [&](node_id id, host_view const& h) {
                bool const is_lighter = !g_.is_catalog() && is_uneven(source.replicas, h.replicas);
                if (!is_lighter && before == std::pair{0, 0}) return false;
                if (!is_lighter && before.second == 0 &&
                    std::ranges::none_of(seats_, &seat::witness) &&
                    before.first <= voters_near(h, *from).size())
                    return false;
                auto const after = neighbors(h, *from);
                // With one or two voters, every host that has one is needed anyway.
                bool const spreads =
                    !h.is_low && g_.has_room(id, h.spare_bytes()) &&
                    (after < before || (after == before && is_lighter)) &&
                    (after.first == 0 || shares_zone(h, *from) || !tips_zone(h, *from));
                return (spreads || adds_copies(*from, id) || frees_zone(*from, h)) &&
                       keeps_copies(*from, id);
            };
            auto s = move(step_kind::improvement, *from, "has more than its share", is_better);
            if (!s) continue;
            auto const& target = g_.all.host(s.what.to);
            bool const is_safer = adds_copies(*from, s.what.to) || frees_zone(*from, target);
            if (!is_safer) s.spare_bytes = target.spare_bytes();
            if (is_safer || neighbors(target, *from) < before)
                s.reason = "shares its zone or machine with another member";
            return s;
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
    std::vector<seat> seats_;
    seat_rule rule_;
};

}  // namespace quorate::inline v1::cataloging

#endif
