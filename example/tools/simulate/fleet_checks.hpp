// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SIMULATE_FLEET_CHECKS_HPP
#define QUORATE_EXAMPLE_SIMULATE_FLEET_CHECKS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <quorate/core/detail/rest.hpp>
#include <quorate/core/detail/stall.hpp>
#include <quorate/hosting/detail/disk_watch.hpp>
#include <quorate/sim/detail/host.hpp>
#include <set>
#include <string>
#include <utility>
#include <vector>
#include "fleet.hpp"
#include "fleet_operator.hpp"

namespace quorate::inline v1::sim {

/// What must hold of a fleet once its faults have ended (O22 to O25).
class fleet_checks {
public:
    fleet_checks(fleet& f, fleet_operator& o) : fleet_{f}, operator_{o} {}

    /// Each group that has a quorum on the serving hosts commits a write within 5 election
    /// timeouts from now, or from `start` if that is later. A group that is refused with queue_full
    /// gets that time again. If its quorum waits for a snapshot, two stalls come on top: a chunk
    /// that was lost before may be taken for a queued one once (rule: waiting-is-not-a-timeout).
    void commits(instant start = {}) {
        auto& probes = probes_.emplace_back();
        for (auto& g : fleet_.groups())
            if (lives(g) && has_quorum(g)) probes[g.id()].since = std::max(start, now());
        auto const is_done = [&] {
            for (auto& [id, p] : probes) try_write(fleet_.groups()[id.value - 1], &p);
            return std::ranges::all_of(probes,
                                       [](auto const& p) { return p.second.has_committed; });
        };
        if (!fleet_.poll(fleet_.timeouts(patience), is_done))
            fleet_.oracle().fail("O23: a group keeps rejecting writes with queue_full");
    }

    /// Lets the disk of host n hang. Each group that has a quorum without that host commits and
    /// rests meanwhile. Returns when the disk works again.
    void tolerates_hung_disk(std::size_t n) {
        auto const end = now() + fleet_.timeouts(5 * hosting::hung_disk_timeouts);
        fleet_.at(n).disk_latency.hangs_until = end;
        ++fleet_.counts().fleet.hung_disks;
        works_without(n);
        if (end < now())
            fleet_.oracle().fail(
                "O25: the groups committed and rested only after the disk of host " +
                std::to_string(n) + " had stopped hanging");
        fleet_.at(n).disk_latency.hangs_until = {};
        fleet_.run_for(std::max(end - now(), duration{}));
    }
    /// The same for a disk whose jobs take two election timeouts each.
    void tolerates_slow_disk(std::size_t n) {
        auto& h = fleet_.at(n);
        auto const usual = std::exchange(h.disk_latency, {fleet_.timeouts(2), fleet_.timeouts(2)});
        ++fleet_.counts().fleet.slow_disks;
        works_without(n);
        h.disk_latency = usual;
        auto end = now();
        for (instant const free_at : h.process->disk_threads) end = std::max(end, free_at);
        fleet_.run_for(end - now() + fleet_.timeouts(2));
    }

    /// All calls complete, and each group ends with its members, its preferred leader and rest.
    /// The replicas that remain besides are listed, and are then dropped.
    void settles() {
        await([this](fleet_group& g) {
            if (g.id().value == 1) operator_.resume();
            return operator_.is_done(g) ? "" : "O22: a creation, move or destruction never ends";
        });
        await([this](fleet_group& g) { return unsettled(g); });
        is_quiet();
        for (auto& g : fleet_.groups())
            for (auto const n : strays(fleet_.refresh(g))) {
                ++fleet_.counts().fleet.orphans;
                if (!fleet_.failed()) operator_.drop(g, n);
            }
        await([this](fleet_group& g) {
            return strays(g).empty() && operator_.is_done(g)
                       ? ""
                       : "O22: async_drop does not remove a replica that is no longer a member";
        });
    }

    /// Each member has all acknowledged writes, the history of each group is linearizable, and the
    /// disks hold no more than they need. Afterwards no host is alive.
    void ends() {
        for (auto& g : fleet_.groups())
            if (lives(g)) read_everywhere(fleet_.refresh(g));
        fleet_.run_for(fleet_.timeouts(5));
        for (auto& g : fleet_.groups()) judge(fleet_.refresh(g));
        for (std::size_t n = 1; n <= fleet_.size() && !fleet_.failed(); ++n) check_disk(n);
        for (std::size_t n = 1; n <= fleet_.size() && !fleet_.failed(); ++n) {
            fleet_.stop(n);
            if (!fleet_.run_while(fleet_.timeouts(patience),
                                  [&] { return !fleet_.at(n).stopped.empty(); }))
                fleet_.oracle().fail_at(n, "O12: the host does not stop after async_stop");
            fleet_.end_process(n);
            fleet_.inspect(n);
        }
    }

private:
    /// In election timeouts: longer than the long timers of rest.
    static constexpr int patience = core::rest_election_timeouts + 50;

    struct probe {
        instant since;
        std::size_t tries = 0;
        bool awaits_snapshot = false;  ///< stays true after the transfer
        bool has_committed = false;
    };

    instant now() { return fleet_.world().now(); }
    bool lives(fleet_group const& g) const {
        return operator_.phase_of(g) == fleet_operator::phase::living;
    }
    bool is_healthy(std::size_t n) const { return n != sick_ && fleet_.is_serving(n); }
    void works_without(std::size_t n) {
        sick_ = n;
        commits(now() + fleet_.timeouts(hosting::hung_disk_timeouts));
        auto const rests = [this](fleet_group& g) {
            if (!lives(g) || !has_quorum(g)) return true;
            return std::ranges::all_of(fleet_.refresh(g).replicas(), [&](std::size_t at) {
                return !is_healthy(at) || g.status(at).resting;
            });
        };
        auto& all = fleet_.groups();
        fleet_.poll(fleet_.timeouts(2 * hosting::hung_disk_timeouts),
                    [&] { return std::ranges::all_of(all, rests); });
        if (auto const g = std::ranges::find_if_not(all, rests); g != all.end())
            g->oracle().fail("O25: does not rest while the disk of host " + std::to_string(n) +
                             " is slow or hangs" + story_of(*g));
        sick_ = 0;
    }
    template <class Counts>
    static bool has_quorum_of(fleet_group& g, Counts counts) {
        bool has = true;
        g.oracle().for_each_effective_rule([&](decision_rule const& rule) {
            has = has && decides(rule, [&](member_id m) { return counts(m.id.value); });
        });
        return has;
    }
    bool has_quorum(fleet_group& g) {
        return has_quorum_of(g, [this](std::size_t n) { return is_healthy(n); }) || is_whole();
    }
    bool quorum_awaits_snapshot(fleet_group& g) {
        auto const receives = [&](std::size_t n) {
            return g.started(n) && g.status(n).snapshots.from;
        };
        return std::ranges::any_of(g.replicas(), receives) &&
               !has_quorum_of(g, [&](std::size_t n) { return is_healthy(n) && !receives(n); });
    }
    bool is_whole() const {
        for (std::size_t n = 1; n <= fleet_.size(); ++n)
            if (!is_healthy(n)) return false;
        return true;
    }
    static std::string story_of(fleet_group& g) {
        std::string out;
        for (auto const n : g.replicas()) {
            auto const s = g.status(n);
            out += "\n  node " + std::to_string(n) + ": " + to_string(s.state) +
                   (s.resting ? ", resting, " : ", awake, ") + describe(s) + "; " +
                   s.configuration + (s.text.empty() ? "" : "; " + s.text);
        }
        return out;
    }
    void try_write(fleet_group& g, probe* p) {
        if (p->has_committed) return;
        auto all = fleet_.refresh(g).replicas();
        std::erase_if(all, [this](auto n) { return n == sick_ || fleet_.is_witness_host(n); });
        p->awaits_snapshot = p->awaits_snapshot || quorum_awaits_snapshot(g);
        int const limit = 5 + (p->awaits_snapshot ? 2 * core::stall_timeouts : 0);
        if (p->since + fleet_.timeouts(limit) < now())
            return g.oracle().fail("O23: commits no write within " + std::to_string(limit) +
                                   " election timeouts" + story_of(g));
        if (all.empty()) return;
        g.write(all[p->tries++ % all.size()], 0, [this, p](error_code ec) {
            p->has_committed = p->has_committed || !ec;
            if (ec == errc::queue_full) p->since = std::max(p->since, now());
        });
    }

    /// Runs until `wrong(group)` is empty for all groups at once.
    template <class Wrong>
    void await(Wrong wrong) {
        fleet_group* first = nullptr;
        std::string why;
        auto const is_done = [&] {
            return std::ranges::all_of(fleet_.groups(), [&](fleet_group& g) {
                first = &g;
                why = wrong(fleet_.refresh(g));
                return why.empty();
            });
        };
        if (!fleet_.poll(fleet_.timeouts(patience), is_done) && !fleet_.failed())
            first->oracle().fail(why + story_of(*first));
    }
    /// The members by the leader's configuration; none if the group has no leader or is destroyed.
    std::vector<membership::member> members(fleet_group& g) const {
        auto const n = lives(g) ? g.leader() : 0;
        return n == 0 ? std::vector<membership::member>{} : g.status(n).members;
    }
    static bool is_among(std::vector<membership::member> const& all, member_id who) {
        return std::ranges::count(all, who, &membership::member::who) != 0;
    }
    /// The hosts whose replicas are no members.
    std::vector<std::size_t> strays(fleet_group& g) const {
        auto all = g.replicas();
        auto const wanted = members(g);
        std::erase_if(all, [&](std::size_t n) { return is_among(wanted, g.oracle().identity(n)); });
        return all;
    }
    /// A replica learns of its removal from a voter of its own configuration that is still a
    /// member. It does not if that configuration was overwritten: the voter's may then be older.
    bool can_be_told(fleet_group& g, std::size_t n) const {
        auto const wanted = members(g);
        auto const& own = g.oracle().at(n).staged();
        auto const* const c = g.oracle().configuration_at(n);
        if (wanted.empty() || !c || !is_among(g.status(n).members, g.oracle().identity(n)))
            return false;
        auto const at = own.configurations.back();
        return g.oracle().at(g.leader()).staged().has({own.log[at - 1].term, {at}}) &&
               std::ranges::any_of(c->now.voters, [&](member_id m) { return is_among(wanted, m); });
    }
    std::string unsettled(fleet_group& g) {
        auto const wanted = members(g);
        if (lives(g) && wanted.empty()) return "O23: no leader is elected";
        for (auto const& m : wanted) {
            auto const n = m.who.id.value;
            if (!g.started(n) || g.oracle().identity(n) != m.who)
                return "O22: member " + std::to_string(n) + " has no replica on its host";
            auto const s = g.status(n);
            if (m.priority != 0 && !s.is_leader())
                return "O23: member " + std::to_string(n) +
                       " has the highest priority, but does not lead";
            if (s.exposed) return "O23: stays exposed, although all its members are up";
            if (!s.resting)
                return "O23: member " + std::to_string(n) +
                       " stays awake, although the group has no work";
            if (s.applied != g.status(g.leader()).last_index)
                return "O11: member " + std::to_string(n) +
                       " does not apply all entries of the leader";
        }
        for (auto const n : strays(g)) {
            auto const s = g.status(n);
            auto const stray =
                "O22: the replica on host " + std::to_string(n) + " is not a member, but ";
            if (s.leader) return stray + "follows a leader";
            if (can_be_told(g, n)) return stray + "is not dropped";
            auto const troubles = fleet_.at(n).node->status().troubles;
            auto const listed = std::ranges::find(troubles, g.id(), &group_trouble::group);
            if (listed == troubles.end() && troubles.size() < host_status::troubles_max)
                return stray + "the host's status does not list it as an orphan";
        }
        return {};
    }
    /// At rest, a group sends at most one round of heartbeats in less than their interval, and
    /// nearly all events are those of the pulses.
    void is_quiet() {
        auto const time = fleet_.timeouts(10);
        fleet_.run_for(fleet_.timeouts(5));  // for the calls that were still waiting
        await([this](fleet_group& g) { return unsettled(g); });
        std::vector<std::uint64_t> before;
        for (auto& g : fleet_.groups()) before.push_back(fleet_.net().sent_in(g.id()));
        auto const events = fleet_.world().events();
        fleet_.run_for(time);
        auto const hosts = fleet_.size();
        auto const pulses =
            static_cast<std::uint64_t>(time / fleet_.options().cluster.core.heartbeat_interval);
        auto most = 4 * hosts * hosts * pulses;
        for (auto& g : fleet_.groups()) {
            auto const orphans = strays(fleet_.refresh(g)).size();
            most += 10 * hosts * (1 + 10 * orphans);
            auto const sent = fleet_.net().sent_in(g.id()) - before[g.id().value - 1];
            if (orphans == 0 && 2 * (hosts - 1) < sent)
                g.oracle().fail("O23: sends " + std::to_string(sent) +
                                " messages in 10 election timeouts, although it has no work" +
                                story_of(g));
        }
        if (auto const seen = fleet_.world().events() - events; most < seen)
            fleet_.oracle().fail("O23: idle hosts ran " + std::to_string(seen) +
                                 " jobs and timers in 10 election timeouts; the limit is " +
                                 std::to_string(most));
    }

    void read_everywhere(fleet_group& g) {
        if (fleet_.failed()) return;
        if (g.leader() == 0) return g.oracle().fail("O23: has no leader" + story_of(g));
        auto const newest = g.node(g.leader()).seen();
        for (auto const n : g.replicas()) {
            if (fleet_.is_witness_host(n)) continue;
            auto const seen = g.read(n, at_least{newest}, g.clients().known());
            fleet_.run_while(fleet_.timeouts(patience),
                             [&] { return g.clients().end_of(seen) != ending::open; });
            if (g.clients().end_of(seen) != ending::applied)
                return g.oracle().fail_at(n, "O11: answers no read" + story_of(g));
        }
    }
    void judge(fleet_group& g) {
        if (fleet_.failed()) return;
        if (auto const& text = g.oracle().snapshots.difference; !text.empty())
            g.oracle().fail("O17: " + text);
        if (!lives(g) && !g.replicas().empty())
            g.oracle().fail("O22: was destroyed, but has replicas again" + story_of(g));
        g.clients().check_end([](std::size_t) { return false; });
        g.clients().judge();
        for (auto const n : g.replicas())
            if (auto const held = what_is_held(g.status(n)); !held.empty())
                g.oracle().fail_at(n,
                                   "O12: still holds " + held + ", although no request is pending");
    }
    void check_disk(std::size_t n) {
        auto& h = fleet_.at(n);
        std::set<std::string> directories;
        for (auto& g : fleet_.groups())
            if (g.started(n))
                directories.insert("data/snapshots/" + std::to_string(g.id().value) + "-" +
                                   to_text(g.oracle().at(n).store()));
        auto const mark = fleet_policies::log_store::mark_bytes;
        std::uint64_t segments = 0;  // without the page that each begins with
        std::uint64_t largest = 0;
        for (auto const& [path, body] : h.disk.names()) {
            if (path.ends_with(log_stores::segment_suffix)) {
                segments += std::max<std::uint64_t>(body->seen().size(), mark) - mark;
                largest = std::max<std::uint64_t>(largest, body->seen().size());
            }
            if (path.starts_with("data/snapshots/") &&
                !directories.contains(path.substr(0, path.rfind('/'))))
                fleet_.oracle().fail_at(n, "O24: keeps " + path + " of a dropped replica");
        }
        // The log is cut between its entries, each of which lies in one segment. A mark follows the
        // last cut.
        auto const log = h.node->status().log;
        auto const& o = fleet_.options();
        // Only whole segments are removed. A segment is left half empty if a mark does not fit.
        if (3 * log.live_bytes + o.log_slack_bytes + largest + mark < log.bytes ||
            2 * log.bytes + 4 * std::max(largest, o.cluster.segment_bytes) < segments)
            fleet_.oracle().fail_at(n, "O24: its log has " + std::to_string(log.bytes) +
                                           " bytes, in files of " + std::to_string(segments) +
                                           " bytes, although only " +
                                           std::to_string(log.live_bytes) + " are needed");
    }

    fleet& fleet_;
    fleet_operator& operator_;
    /// The host whose disk the groups must do without; 0 if there is none.
    std::size_t sick_ = 0;
    std::deque<std::map<group_id, probe>> probes_;  ///< their writes may complete later
};

}  // namespace quorate::inline v1::sim

#endif
