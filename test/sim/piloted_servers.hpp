// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_PILOTED_SERVERS_HPP
#define QUORATE_TEST_SIM_PILOTED_SERVERS_HPP

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <quorate/autopilot.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/sim/cluster.hpp>
#include <string>
#include <utility>
#include <vector>
#include "autopilot_laws.hpp"
#include "drawn_kinds.hpp"

namespace quorate_test::piloted {

using quorate::duration;
using quorate::instant;
using quorate::codecs::concat;
using std::chrono::milliseconds;
using std::chrono::seconds;

inline constexpr milliseconds election_timeout{150};
inline constexpr milliseconds stable_after{500};
inline constexpr milliseconds dead_after{1500};
/// A leader knows the state of a server that has not changed for so long.
inline constexpr milliseconds detection = stable_after + 2 * election_timeout;
/// A report is renewed at each tick of the autopilot, so it is never as old as two ticks.
inline constexpr milliseconds report_age = 2 * stable_after / 10;
/// A report must know of a crash, a pause or a broken link after this time, because a leader checks
/// once per election timeout who has answered since the last check. A stalled disk takes
/// `detection`, and a full one takes `disk_measurement` longer than a crash.
inline constexpr milliseconds silence_notice = 2 * election_timeout + report_age;
inline constexpr seconds disk_measurement{1};
inline constexpr std::uint64_t disk_reserve = 16U << 20U;

template <class T>
using by_node = std::array<T, sim::nodes_max + 1>;

/// Node n has slot n - 1.
inline std::vector<std::size_t> nodes_in(slot_set set) {
    std::vector<std::size_t> nodes;
    for (std::size_t n = 1; n <= sim::nodes_max; ++n)
        if (set.contains(n - 1)) nodes.push_back(n);
    return nodes;
}

/// The servers of a run. The voters come first, then the other listed servers, then the unlisted.
struct layout {
    quorum system;
    std::size_t listed = 0;
    std::size_t nodes = 0;
    slot_set witnesses{};  ///< node n has slot n - 1
    slot_set learners{};   ///< listed servers that neither vote nor are spares
    by_node<std::string> zones{};
    by_node<std::uint8_t> priorities{};
    duration remove_after{};
    std::uint64_t snapshot_log_bytes = 64U << 20U;
    std::size_t extra_hosts = 0;        ///< after the nodes, for a second cluster
    bool shared_address_votes = false;  ///< in that cluster
};

/// How often each kind of thing has happened.
using tally = std::map<std::string, std::uint64_t>;

/// The servers of a layout: how they start, their faults, and their true state. In all sets, node n
/// has slot n - 1.
class piloted_servers {
public:
    using cluster = sim::basic_cluster<any_subject<quorate::sequential_terms>>;
    /// How one server looks from another.
    struct view {
        member_id store{};
        bool answers = false;
        bool works = false;  ///< it answers, and its disk is not full
        instant since{};
        instant stalled_until{};
        instant noticed_at{};  ///< from then on, a report must know of its last fault
    };

    layout servers;
    cluster c;
    slot_set gone;       ///< these never start again in this cluster
    slot_set neighbors;  ///< the list of a second cluster
    tally counts;

    piloted_servers(std::uint64_t seed, layout const& l)
        : servers{l}, c{seed, options_of(l), l.system} {}

    instant now() { return c.world().now(); }
    /// Adds a line to the story of the run.
    void note(std::string const& line) {
        story_ += concat({now().time_since_epoch() / milliseconds{1}, " ms: ", line, "\n"});
    }
    /// The story and the violation; empty if there is no violation.
    std::string failure() { return c.failed() ? story_ + c.oracle().violation() : ""; }

    /// Does nothing if the node runs, or is gone.
    void start(std::size_t n) {
        bool const is_neighbor = neighbors.contains(n - 1);
        if (c.alive(n) || !(is_neighbor || (own() - gone).contains(n - 1))) return;
        note(concat({"start ", n, is_neighbor ? " for the second cluster" : ""}));
        auto const system = is_neighbor ? neighbor_system() : servers.system;
        auto list = list_of(is_neighbor ? neighbors : slot_set::first(servers.listed), system);
        c.start_with(n, [&](cluster::node_type& node, auto const& on_start) {
            auto pilot = std::make_unique<quorate::autopilot<cluster::node_type>>(
                node, quorate::autopilot_options{.stable_after = stable_after,
                                                 .dead_after = dead_after,
                                                 .remove_after = servers.remove_after,
                                                 .zone = servers.zones[n]});
            if (c.rule()) pilot->async_start(std::move(list), on_start);
            else pilot->async_start(std::move(list), system, on_start);
            return pilot;
        });
    }
    void start_all() {
        for (std::size_t n = 1; n <= c.size(); ++n) start(n);
    }
    void stall_disk(std::size_t n, duration d) {
        auto slow = c.options().disk;
        slow.hangs_until = stalled_until_[n] = std::max(stalled_until_[n], now() + d);
        c.set_disk_latency(n, slow);
        expect_notice(n, detection);
    }
    void cut(std::size_t a, std::size_t b) {
        c.net().cut(a, b);
        c.net().cut(b, a);
    }
    void heal(std::size_t a, std::size_t b) {
        c.net().heal(a, b);
        c.net().heal(b, a);
    }
    /// The two close their connection, and refuse each other's dials.
    void refuse(std::size_t a, std::size_t b, duration d) {
        refuses_until_[a][b] = refuses_until_[b][a] = std::max(refuses_until_[a][b], now() + d);
        c.net().reject(a, b, refuses_until_[a][b]);
        for (auto const n : {a, b}) expect_notice(n, silence_notice);
    }
    /// The nodes that node n refuses now.
    slot_set refused_by(std::size_t n) {
        slot_set found;
        for (std::size_t other = 1; other <= servers.nodes; ++other)
            if (now() < refuses_until_[n][other]) found.insert(other - 1);
        return found;
    }
    /// Holds back what `a` sends to `b`. Zero ends a stall.
    void stall_link(std::size_t a, std::size_t b, duration d) {
        c.net().stall(a, b, now() + d);
        views_[a][b].stalled_until = views_[b][a].stalled_until =
            d == duration{} ? now() : std::max(views_[a][b].stalled_until, now() + d);
    }

    /// Heals the links and disks. What is held back cannot be released, so stalls last to their
    /// end.
    void calm() {
        c.calm();
        refuses_until_ = {};
        for (std::size_t a = 1; a <= servers.nodes; ++a) {
            if (now() < stalled_until_[a]) stall_disk(a, {});
            for (std::size_t b = 1; b <= servers.nodes; ++b)
                if (auto const end = views_[a][b].stalled_until; now() < end)
                    c.net().stall(a, b, end);
        }
    }

    /// Leaves half of the reserve, or too little for any write.
    void fill_disk(std::size_t n, bool is_exhausted) {
        c.disk(n).faults.bytes_max = c.disk(n).bytes() + disk_reserve / (is_exhausted ? 8 : 2);
        measured_at_[n] = now() + disk_measurement;
        expect_notice(n, disk_measurement + silence_notice);
    }
    void free_disk(std::size_t n) {
        if (is_full(n)) measured_at_[n] = now() + disk_measurement;
        c.disk(n).faults.bytes_max = sim::disk_faults::never;
    }
    bool is_full(std::size_t n) { return c.disk(n).space().has_value(); }
    /// The host and its disk are lost without a sound.
    void destroy(std::size_t n) {
        c.crash_now(n, sim::crash::power);
        c.wipe(n);
        gone.insert(n - 1);
    }
    /// A second cluster lists the ID and address of node n, which is gone, and the extra hosts.
    void give_to_neighbor(std::size_t n) {
        neighbors = slot_set::first(c.size()) - slot_set::first(servers.nodes);
        neighbors.insert(n - 1);
        for (auto const each : nodes_in(neighbors)) c.wipe_for_other_cluster(each);
    }
    /// A fault at the shared address may silence a spare of the second cluster for `remove_after`.
    bool is_removed_neighbor(std::size_t n) {
        return n <= servers.nodes && !servers.shared_address_votes &&
               servers.remove_after != duration{} && c.status(n).removed;
    }

    slot_set own() const { return slot_set::first(servers.nodes) - neighbors; }
    /// The leader of the newest term, without the neighbors; 0 if there is none.
    std::size_t leader() {
        std::pair<quorate::term, std::size_t> best;
        for (auto const n : nodes_in(own()))
            if (auto const s = c.status(n); c.alive(n) && s.is_leader())
                best = std::max(best, {s.term, n});
        return best.second;
    }
    bool is_ready(std::size_t n) { return quorate::service::why_not_ready(c.status(n)).empty(); }
    /// As of the last `update_views`.
    view const& seen_from(std::size_t from, std::size_t n) const { return views_[from][n]; }
    /// Whether the leader may be wrong about node n, in either direction.
    bool has_just_changed(std::size_t from, std::size_t n) {
        return now() < std::max(views_[from][n].since, measured_at_[n]) + detection;
    }
    /// Whether node n may still reject writes, although its disk has room again.
    bool may_seem_full(std::size_t n) { return now() < measured_at_[n]; }
    void update_views() {
        for (std::size_t n = 1; n <= servers.nodes; ++n) {
            auto const store = c.oracle().identity(n);
            bool const runs = c.alive(n) && c.started(n) && c.run_of(n).paused_until <= now() &&
                              stalled_until_[n] <= now() && !gone.contains(n - 1);
            bool const has_room = !is_full(n);
            for (std::size_t from = 1; from <= servers.nodes; ++from) {
                auto& v = views_[from][n];
                bool const answers = runs && !c.net().is_cut(from, n) && !c.net().is_cut(n, from) &&
                                     v.stalled_until <= now() && refuses_until_[from][n] <= now();
                bool const works = answers && has_room;
                if (v.answers == answers && v.works == works && v.store == store) continue;
                if (v.answers && !answers)
                    v.noticed_at = std::max(v.noticed_at, now() + silence_notice);
                v = {store, answers, works, now(), v.stalled_until, v.noticed_at};
            }
        }
    }
    /// Reports a violation, and adds what each server sees to the story.
    void fail(std::string const& what) {
        if (!c.failed()) note_reports();
        c.oracle().fail(what);
    }
    void note_reports() {
        for (std::size_t n = 1; n <= c.size(); ++n) {
            auto const s = c.status(n);
            if (!c.alive(n) || !s.autopilot) continue;
            note(concat({"node ", n, ": ", sim::describe(s), "; ", s.autopilot->text, "; ",
                         quorate::service::why_not_ready(s)}));
            for (auto const& each : s.autopilot->servers)
                note(concat({"  sees ", each.id.value, ": ", to_string(each.role), ", ",
                             to_string(each.health), " ", each.note}));
        }
    }

private:
    static sim::cluster_options options_of(layout const& l) {
        sim::cluster_options o{.nodes = l.nodes + l.extra_hosts,
                               .members = l.system.members().size()};
        o.core.election_timeout = election_timeout;
        o.core.heartbeat_interval = election_timeout / 3;
        o.snapshot_log_bytes = l.snapshot_log_bytes;
        o.witnesses = l.witnesses;
        o.disk_reserve_bytes = disk_reserve;
        o.keeps_records = true;
        return o;
    }
    std::vector<quorate::first_member> list_of(slot_set listed, quorum const& system) const {
        std::vector<quorate::first_member> list;
        for (auto const n : nodes_in(listed))
            list.push_back(
                {node_id{n}, sim::network::address_of(n), servers.priorities[n],
                 servers.witnesses.contains(n - 1),
                 !contains(system.members(), node_id{n}) && !servers.learners.contains(n - 1)});
        return list;
    }
    quorum neighbor_system() const {
        id_range ids;
        for (auto const n : nodes_in(neighbors))
            if (servers.nodes < n || servers.shared_address_votes) ids.push_back(node_id{n});
        return quorum{quorate::majority{ids}};
    }
    void expect_notice(std::size_t n, duration d) {
        for (auto& from : views_) from[n].noticed_at = std::max(from[n].noticed_at, now() + d);
    }

    by_node<by_node<view>> views_{};
    by_node<by_node<instant>> refuses_until_{};
    by_node<instant> stalled_until_{};  ///< of each disk
    by_node<instant> measured_at_{};    ///< when each node knows how full its disk is
    std::string story_;
};

}  // namespace quorate_test::piloted

#endif
