// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_LEADERS_HPP
#define QUORATE_ANALYSIS_LEADERS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <quorate/analysis/deployment.hpp>
#include <quorate/quorum_system.hpp>
#include <utility>
#include <vector>

/// What a quorum system costs under Raft, by where the leader sits. The leader sends to all nodes
/// and goes on when the fastest quorum has answered, so there is no strategy to choose, only a
/// leader. The times are those of the network, in milliseconds: disks and work come on top.
///
/// A witness gets a write only after the servers, so it speeds up no commit. Its answers can speed
/// up a read or an election, but these figures count on it only where the servers are too few.
namespace quorate::inline v1::analysis {

struct leader_figures {
    std::size_t node = 0;
    /// Until a commit quorum has answered the leader. A write at the leader takes so long, and so
    /// does a read without a lease, which a commit quorum confirms (core/detail/read_index.hpp).
    double commit = 0;
    /// The mean round trip from the node at which a request arrives to the leader. A write and a
    /// read at a follower both make it once.
    double forward = 0;
    /// The mean time of a request: `forward`, and `commit` unless it is a read under a lease.
    double latency = 0;
    /// From the end of this node's election timeout to its first commit: the pre-vote, which needs
    /// an election and a commit quorum (rule: commit-quorum-in-reach), the vote, and a blank entry.
    double election = 0;
    /// For `wanted_member::priority`. Leaders of about the same latency share a priority, lest
    /// leadership move for nothing. The worst leaders have 0.
    std::uint8_t priority = 0;
    /// The servers that are up cannot commit alone. A write then goes to them first and to the
    /// witnesses afterwards, so it also waits for two disk syncs in a row.
    bool is_exposed = false;
};

/// Is a time so much less than another one that it is worth a change? Measured round trips vary by
/// less than a twentieth, or by less than half a millisecond.
constexpr bool is_clearly_faster(double time, double other) {
    return time < 0.95 * other && time + 0.5 < other;
}

/// When each node answers this one.
inline answer_times times_from(deployment const& d, std::size_t node) {
    std::vector<double> times(d.nodes.size());
    for (std::size_t other = 0; other < times.size(); ++other)
        times[other] = d.round_trip(node, other);
    return answer_times{std::move(times)};
}

/// The commit time of a leader that leans on its witnesses. It sends them an entry once their
/// answers are all that the commit lacks (rule: lean-only-to-commit).
inline double leaning_commit_time(placement const& p, std::size_t leader, slot_set up) {
    auto const witnesses = p.witnesses();
    std::vector<double> times(p.where.nodes.size());
    for (std::size_t node = 0; node < times.size(); ++node)
        if (!witnesses.contains(node)) times[node] = p.where.round_trip(leader, node);
    auto const sent = answer_times{times}.until(p.commits, up | witnesses);
    for (std::size_t node = 0; node < times.size(); ++node)
        if (witnesses.contains(node)) times[node] = sent + p.where.round_trip(leader, node);
    return answer_times{std::move(times)}.until(p.commits, up);
}

/// The mean round trip of the requests that arrive at the nodes `up`; 0 if there are none.
inline double forward_time(deployment const& d, std::size_t leader, slot_set up) {
    double sum = 0;
    double clients = 0;
    for (std::size_t node = 0; node < d.nodes.size(); ++node) {
        if (!up.contains(node)) continue;
        sum += d.nodes[node].clients * d.round_trip(node, leader);
        clients += d.nodes[node].clients;
    }
    return clients == 0 ? 0 : sum / clients;
}

/// The figures of each voter as the leader while the nodes `down` are down, the lowest latency
/// first. Witnesses are left out (rule: witness-never-leads). Empty if the other nodes do not
/// commit and elect.
inline std::vector<leader_figures> leaders_of(placement const& p, slot_set down = {}) {
    auto const up = p.where.all() - down;
    std::vector<leader_figures> leaders;
    if (!p.works(up)) return leaders;
    auto const share_that_commits = p.where.leases ? 1 - mean_read_fraction(p.where) : 1;
    auto const servers = up & p.where.servers();
    bool const is_exposed = !p.commits[servers];
    for (std::size_t node = 0; node < p.where.nodes.size(); ++node) {
        if (!(servers & p.voters).contains(node)) continue;
        auto const times = times_from(p.where, node);
        auto const reach = times.until(p.commits, is_exposed ? up : servers);
        auto const commit = is_exposed ? leaning_commit_time(p, node, up) : reach;
        auto const vote = times.until(p.elects, p.elects[servers] ? servers : up);
        auto const forward = forward_time(p.where, node, servers);
        leaders.push_back({node, commit, forward, forward + share_that_commits * commit,
                           std::max(vote, reach) + vote + commit, 0, is_exposed});
    }
    std::ranges::sort(leaders, {}, [](auto const& l) { return std::pair{l.latency, l.node}; });
    std::uint8_t rank = 0;
    auto best_of_rank = leaders.front().latency;
    for (auto& leader : leaders) {
        if (is_clearly_faster(best_of_rank, leader.latency)) {
            ++rank;
            best_of_rank = leader.latency;
        }
        leader.priority = rank;
    }
    for (auto& leader : leaders)
        leader.priority = static_cast<std::uint8_t>(rank - leader.priority);
    return leaders;
}

/// The requests a second that a Raft cluster serves, as the mean over the read fractions, if the
/// nodes `readers` share the reads as well as can be. Every node applies every write, and a read
/// runs at one node, so the quorum system makes no difference. The heartbeats that confirm reads
/// are not counted: one round serves all reads that wait. Witnesses serve nothing, and set no
/// limit. Preconditions: `check(d)` passes, and `readers` has one of its servers.
inline double raft_capacity(deployment const& d, slot_set readers) {
    double mean = 0;
    for (auto const& [fraction, weight] : mixes_of(d)) {
        // At x requests a second, a node has the share 1 - x * writing of its time left to read.
        auto most = std::numeric_limits<double>::max();
        double reads_if_idle = 0;
        double reads_lost = 0;
        for (std::size_t node = 0; node < d.nodes.size(); ++node) {
            if (d.nodes[node].witness) continue;
            auto const writing = (1 - fraction) / d.nodes[node].write_capacity;
            if (writing > 0) most = std::min(most, 1 / writing);
            if (!readers.contains(node)) continue;
            reads_if_idle += d.nodes[node].read_capacity;
            reads_lost += d.nodes[node].read_capacity * writing;
        }
        mean += weight * std::min(most, reads_if_idle / (fraction + reads_lost));
    }
    return mean;
}

}  // namespace quorate::inline v1::analysis

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
