// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_SUMMARY_HPP
#define QUORATE_CATALOGING_DETAIL_SUMMARY_HPP

#include <algorithm>
#include <cstdint>
#include <map>
#include <quorate/cataloging/detail/scheduler.hpp>
#include <quorate/cataloging/status.hpp>
#include <quorate/piloting/detail/time_text.hpp>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

/// Describes what a catalog's leader sees and does. Refers to its parts. Pure.
struct summary {
    situation const& all;
    survey const& seen;
    scheduler const& work;
    duration now;

    /// `obstacle` is why the leader cannot act yet; none if it can.
    catalog_status status(node_id leader, failure const& obstacle) const {
        catalog_status s{.uuid = all.catalog.uuid,
                         .group = all.catalog.group,
                         .leader = leader,
                         .is_complete = !obstacle && work.is_complete(),
                         .replicas = all.options.replicas,
                         .dead_after = all.options.dead_after,
                         .groups = counts(),
                         .has_margins = true};
        add_hosts(s);
        add_notes(s);
        bool const stuck = !obstacle && is_stuck(s);
        std::tie(s.phase, s.text) = phase_of(s, obstacle, stuck);
        s.needs_operator = s.phase == catalog_phase::waiting && stuck;
        return s;
    }

    /// See `verb::progress`. `changed` is the number of those groups that are live.
    reply progress(std::vector<group_range> const& groups) const {
        auto const& known = all.known;
        reply out{.changed = known.groups.count(group_state::live, groups),
                  .remaining = known.groups.count(group_state::creating, groups)};
        known.groups.for_each(groups, [&](group_range range, group_record const* record) {
            if (!record) return;
            if (record->state == group_state::destroyed) out.remaining += count_reachable(range);
            auto const troubled = work.troubled().lower_bound({range.first});
            if (record->state == group_state::creating && troubled != work.troubled().end() &&
                troubled->value <= range.last)
                note_obstacle(*troubled, out);
            for (auto at = known.first_entries.lower_bound({range.first});
                 at != known.first_entries.end() && at->first.value <= range.last; ++at) {
                ++out.remaining;
                if (work.troubled().contains(at->first)) note_obstacle(at->first, out);
            }
        });
        return out;
    }

private:
    /// The destroyed groups of which a host that responds still has a replica.
    std::uint64_t count_reachable(group_range range) const {
        std::uint64_t count = 0;
        seen.for_each({range}, [&](group_id group, auto const& replicas) {
            auto const remains = [&](seen_replica const& r) {
                return seen.responds(r.host) &&
                       (!r.cluster || all.known.has_ended(group, r.cluster));
            };
            if (std::ranges::any_of(replicas, remains)) ++count;
        });
        return count;
    }
    void note_obstacle(group_id group, reply& out) const {
        if (out.obstacle) return;
        auto const why = work.trouble_of(group);
        if (!why.text.empty())
            out.obstacle = {why ? why.code : errc::leader_not_ready,
                            codecs::concat({"group ", group.value, ": ", why.text})};
    }

    catalog_counts counts() const {
        auto c = work.counts();
        auto const& sums = work.sums();
        auto const& groups = all.known.groups;
        c.creating = groups.count(group_state::creating);
        c.live = groups.count(group_state::live);
        auto const unseeded = std::min<std::uint64_t>(c.live, all.known.first_entries.size());
        c.creating += unseeded;
        c.live -= unseeded;
        c.destroying = sums.count(group_condition::destroying);
        c.destroyed = std::max(groups.count(group_state::destroyed), c.destroying) - c.destroying;
        c.degraded = sums.count(group_condition::degraded);
        c.leaderless = sums.count(group_condition::leaderless);
        c.lost = sums.count(group_condition::lost);
        c.conflicting = sums.conflicts;
        c.weakened = sums.weakened;
        return c;
    }
    void add_hosts(catalog_status& s) const {
        std::map<std::string, std::uint64_t> zones;  // with the most `unreported` of their hosts
        for (auto const& [id, c] : seen.hosts()) {
            auto const& h = all.host(id);
            auto const sums = work.sums().host(id);
            bool const is_listed = h.is_admitted && h.record.state != host_state::gone;
            if (!is_listed && !c.responds && sums.members + sums.catalogs == 0) continue;
            // A group of which no replica was reported may be on any silent server.
            auto const unreported = is_listed && !h.responds() && !h.witness() ? s.groups.lost : 0;
            s.hosts.push_back({id, c.address, c.facts.client_address, c.facts.admin_address,
                               h.record.zone, h.record.state, h.health,
                               h.responds() ? duration{} : now - c.heard_at, h.witness(), h.is_full,
                               sums.catalogs != 0, sums.members, seen.stored_besides(id, s.group),
                               sums.leaders, sums.needed_by + unreported,
                               sums.sole_copies + unreported, space_of(id)});
            if (!h.record.zone.empty())
                zones[h.record.zone] = std::max(zones[h.record.zone], unreported);
        }
        for (auto const& z : zones) {
            auto const count = [&](auto const& sums) {
                return z.second + (sums.contains(z.first) ? sums.at(z.first) : 0);
            };
            s.zones.push_back(
                {z.first, count(work.sums().zones), count(work.sums().sole_copy_zones)});
        }
    }
    catalog_space space_of(node_id id) const {
        auto const& disk = all.host(id).disk;
        catalog_space s{disk.capacity, disk.available, disk.room(), work.sums().host(id).bytes};
        if (auto const* const drain = work.forecast().find(id)) {
            s.has_forecast = true;
            s.missing_bytes = drain->missing_bytes;
            s.stranded = drain->stranded;
        }
        return s;
    }
    void add_notes(catalog_status& s) const {
        auto const add = [&](std::vector<catalog_note>& notes, group_id g, std::string text) {
            if (notes.size() == catalog_status::notes_max) return false;
            if (!text.empty()) notes.push_back({g == s.group ? group_id{} : g, std::move(text)});
            return true;
        };
        for (auto const& [group, text] : work.moves())
            if (!add(s.moves, group, text)) break;
        for (auto const& [id, c] : seen.hosts())
            if (c.is_foreign && !all.known.is_gone(id))
                add(s.troubles, {},
                    codecs::concat({"host ", id.value,
                                    " obeys another catalog; keep its directory, and "
                                    "see \"Two catalogs\" in doc/groups_operation.md"}));
        if (work.troubled().contains(s.group))
            add(s.troubles, s.group, work.trouble_of(s.group).text);
        for (auto const group : work.troubled())
            if (group != s.group && !add(s.troubles, group, work.trouble_of(group).text)) break;
    }

    std::pair<catalog_phase, std::string> phase_of(catalog_status const& s, failure const& obstacle,
                                                   bool stuck) const {
        using enum catalog_phase;
        if (!all.known.set.is_surveyed)
            return {surveying, obstacle ? obstacle.text
                               : s.troubles.empty()
                                   ? "the new catalog is recording the hosts' groups"
                                   : to_text(s.troubles.front())};
        if (all.known.set.is_paused)
            return {paused, "nothing is moved or repaired until 'quoratectl autopilot resume'"};
        if (obstacle) return {waiting, obstacle.text};
        if (all.is_halted)
            return {halted,
                    "more than a third of the hosts are silent, so nothing is moved; check "
                    "the network, or run 'quoratectl gone HOST' for those that are lost"};
        if (work.is_working() || (s.groups.creating != 0 && s.troubles.empty()))
            return {working, codecs::concat({"creating ", s.groups.creating, ", destroying ",
                                             s.groups.destroying, " and moving ", s.groups.moving,
                                             " groups"})};
        if (auto text = what_is_awaited(s, stuck); !text.empty()) return {waiting, std::move(text)};
        return {settled, "all groups have their replicas, and are spread over the hosts"};
    }
    bool is_low(catalog_host const& h) const {
        return h.replicas != 0 && all.host(h.id).may_shed();
    }
    /// Whether something is amiss, and no timer of the autopilot will change that.
    bool is_stuck(catalog_status const& s) const {
        if (!work.is_exhausted() || !awaited_host(s).empty()) return false;
        bool has_low_host = false;
        for (auto const& h : s.hosts) {
            if (!is_low(h)) continue;
            if (all.host(h.id).bytes_to_shed() == 0) return false;
            has_low_host = true;
        }
        return has_low_host || !s.troubles.empty();
    }
    std::string awaited_host(catalog_status const& s) const {
        for (auto const& h : s.hosts)
            if (h.health == host_health::silent && h.state != host_state::gone &&
                (h.replicas != 0 || h.has_catalog))
                return codecs::concat(
                    {"host ", h.id.value,
                     " is silent; unless it returns, its replicas are replaced in ",
                     piloting::time_text(std::max(s.dead_after - all.host(h.id).failed_for, {})),
                     h.space->missing_bytes == 0 ? ""
                                                 : "; the others may lack the space for them, so "
                                                   "start it again or add a host"});
        for (auto const& h : s.hosts)
            if (h.health == host_health::starting && all.host(h.id).is_unstable)
                return codecs::concat(
                    {"host ", h.id.value,
                     " keeps failing, so it counts as dead until it has responded for ",
                     piloting::time_text(all.options.stable_after)});
        for (auto const& h : s.hosts)
            if (h.health == host_health::starting)
                return codecs::concat({"waiting until host ", h.id.value, " has responded for ",
                                       piloting::time_text(all.options.stable_after)});
        return {};
    }
    std::string what_is_awaited(catalog_status const& s, bool stuck) const {
        if (auto text = awaited_host(s); !text.empty()) return text;
        if (!s.troubles.empty()) return to_text(s.troubles.front());
        for (auto const& h : s.hosts)
            if (is_low(h))
                return codecs::concat({"host ", h.id.value, " ",
                                       missing_text(all.host(h.id).disk.missing()),
                                       stuck ? ", and no other host can take its replicas" : "",
                                       "; free space, enlarge its disk, or add a host"});
        if (work.room().has_blocked()) return "waiting until the hosts have measured their disks";
        if (auto const unwell = s.groups.degraded + s.groups.leaderless; unwell != 0)
            return codecs::concat({"waiting for the replicas of ", unwell, " groups"});
        return !s.is_complete || work.has_plans() ? "waiting until the last changes are stable"
                                                  : "";
    }
    static std::string to_text(catalog_note const& n) {
        return (n.group ? codecs::concat({"group ", n.group.value, ": "}) : "the catalog: ") +
               n.text;
    }
};

}  // namespace quorate::inline v1::cataloging

#endif
