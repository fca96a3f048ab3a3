// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_DEPLOYMENT_HPP
#define QUORATE_ANALYSIS_DEPLOYMENT_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <numeric>
#include <optional>
#include <quorate/analysis/detail/availability.hpp>
#include <quorate/analysis/write_copies.hpp>
#include <quorate/membership/detail/failure_margin.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/slot_map.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <quorate/quorums/intersection.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

/// What a quorum system is chosen for: the nodes, what they can do, how far apart they are, and how
/// much of the work is reading (doc/choosing.md). All times are milliseconds. Everything here is a
/// value or a pure function, which any thread may use.
namespace quorate::inline v1::analysis {

enum class fault : std::uint8_t {
    bad_input,    ///< a number or a name is out of its bounds
    too_large,    ///< there are too many nodes or quorums for an exact answer
    unreachable,  ///< the input is right, and nothing meets its demands
};

/// Why there is no answer.
struct error {
    fault why = fault::bad_input;
    std::string text;  ///< one line: what is wrong, and what to do
};

template <class T>
using result = std::variant<T, error>;

struct node_profile {
    node_id id;
    /// How many reads a second the node serves if it does nothing else, and how many writes: from
    /// 0.001 to 1e12, and no capacity of a deployment more than a million times another one.
    double read_capacity = 1;
    double write_capacity = 1;
    /// How long a client waits for the answer of this node; at most 1e9. Strategies go by it.
    double latency = 0;
    /// The share of all requests that arrive at this node, as a weight. Leaders go by it.
    double clients = 1;
    /// The nodes of one zone may fail together. Empty: the node is a zone of its own.
    std::string zone{};
    /// What texts call the node. Empty: its id.
    std::string name{};
    /// The node is a witness, or is so small that it can only be one (doc/witnesses.md). It votes,
    /// but stores no write, never leads and serves no client, so its capacities, `latency` and
    /// `clients` affect no figure.
    bool witness = false;
};

/// For so much of the time, this fraction of the requests are reads.
struct read_mix {
    double fraction = 0.5;  ///< from 0 to 1
    double weight = 1;      ///< not negative; the weights need not sum up to 1
};

/// Every `slot_set` and every index of a node in this namespace refers to positions in `nodes`.
struct deployment {
    static constexpr std::size_t nodes_max = quorums::truth_table::members_max;
    static constexpr std::size_t mixes_max = 32;

    std::vector<node_profile> nodes;
    std::vector<read_mix> reads{read_mix{}};
    /// round_trips[i][j] is the time from node i to node j and back. Empty: all are 0.
    std::vector<std::vector<double>> round_trips{};
    /// The leader holds a lease, and so reads without asking anybody.
    bool leases = false;

    slot_set all() const { return slot_set::first(nodes.size()); }
    slot_set witnesses() const {
        slot_set found;
        for (std::size_t i = 0; i < nodes.size(); ++i)
            if (nodes[i].witness) found.insert(i);
        return found;
    }
    /// The nodes that are not witnesses.
    slot_set servers() const { return all() - witnesses(); }
    double round_trip(std::size_t from, std::size_t to) const {
        return from == to || round_trips.empty() ? 0 : round_trips[from][to];
    }
    std::string name_of(std::size_t node) const {
        return nodes[node].name.empty() ? std::to_string(nodes[node].id.value) : nodes[node].name;
    }
    std::string names_of(slot_set set, char const* separator = ", ") const {
        std::string out;
        for (std::size_t i = 0; i < nodes.size(); ++i)
            if (set.contains(i)) out += (out.empty() ? "" : separator) + name_of(i);
        return out;
    }
    /// The position of this node; the number of nodes if it is not there.
    std::size_t position_of(node_id id) const {
        return static_cast<std::size_t>(std::ranges::find(nodes, id, &node_profile::id) -
                                        nodes.begin());
    }
};

constexpr slot_set only(std::size_t node) { return slot_set{std::uint64_t{1} << node}; }

/// False also for what is not a number.
constexpr bool is_within(double value, double least, double most) {
    // By its bits, since with -ffast-math the compiler assumes that every double is finite.
    constexpr std::uint64_t exponent = std::uint64_t{0x7FF} << 52U;
    return (std::bit_cast<std::uint64_t>(value) & exponent) != exponent && least <= value &&
           value <= most;
}

inline error bad_input(std::string text) { return {fault::bad_input, std::move(text)}; }

inline std::optional<error> check_nodes(deployment const& d) {
    if (d.nodes.empty()) return bad_input("there are no nodes: name at least one");
    if (d.nodes.size() > deployment::nodes_max)
        return error{fault::too_large,
                     std::to_string(d.nodes.size()) +
                         " nodes are too many, because every subset is examined: name at most 16"};
    if (d.servers().empty())
        return bad_input("every node is a witness, so none stores the data: add servers");
    double least = 1e12;
    double most = 0;
    double clients = 0;
    for (std::size_t i = 0; i < d.nodes.size(); ++i) {
        auto const& n = d.nodes[i];
        auto const bad = [&](char const* what) {
            return bad_input("node " + d.name_of(i) + ": " + what);
        };
        if (!n.id || d.position_of(n.id) != i) return bad("its ID must be unique, and not 0");
        if (!is_within(n.read_capacity, 1e-3, 1e12) || !is_within(n.write_capacity, 1e-3, 1e12))
            return bad("a capacity must be from 0.001 to 1e12 requests a second");
        if (!is_within(n.latency, 0, 1e9)) return bad("a latency must be from 0 to 1e9 ms");
        if (!is_within(n.clients, 0, 1e12))
            return bad("a client weight (its share of the requests) must be from 0 to 1e12");
        if (n.witness) continue;
        least = std::min({least, n.read_capacity, n.write_capacity});
        most = std::max({most, n.read_capacity, n.write_capacity});
        if (most > 1e6 * least)
            return bad("capacities must not differ by more than a factor of a million");
        clients += n.clients;
    }
    if (clients == 0)
        return bad_input(std::string{d.witnesses().empty() ? "no node" : "no server"} +
                         " has clients: give one a weight above 0");
    return std::nullopt;
}

inline std::optional<error> check_reads(deployment const& d) {
    if (d.reads.size() > deployment::mixes_max)
        return error{
            fault::too_large,
            "the workload lists more than 32 different fractions of reads: merge similar ones"};
    double weight = 0;
    for (auto const& mix : d.reads) {
        if (!is_within(mix.fraction, 0, 1))
            return bad_input("a read fraction must be from 0 to 1, such as 0.9");
        if (!is_within(mix.weight, 0, 1e12))
            return bad_input("the weight of a read fraction must be from 0 to 1e12");
        weight += mix.weight;
    }
    if (weight == 0) return bad_input("at least one read fraction must have a weight above 0");
    return std::nullopt;
}

inline std::optional<error> check_round_trips(deployment const& d) {
    auto const count = d.nodes.size();
    for (std::size_t i = 0; i < d.round_trips.size(); ++i) {
        if (d.round_trips.size() != count || d.round_trips[i].size() != count)
            return bad_input("the round trips need one row and one column for each node");
        for (std::size_t j = 0; j < count; ++j)
            if (!is_within(d.round_trips[i][j], 0, 1e9))
                return bad_input("the round trip from " + d.name_of(i) + " to " + d.name_of(j) +
                                 " must be from 0 to 1e9 ms");
    }
    return std::nullopt;
}

/// What is wrong with a deployment, if anything is.
inline std::optional<error> check(deployment const& d) {
    if (auto bad = check_nodes(d)) return bad;
    if (auto bad = check_reads(d)) return bad;
    return check_round_trips(d);
}

/// The read fractions that occur, with weights that sum up to 1. Precondition: `check` passes.
inline std::vector<read_mix> mixes_of(deployment const& d) {
    double sum = 0;
    for (auto const& mix : d.reads) sum += mix.weight;
    std::vector<read_mix> mixes;
    for (auto const& mix : d.reads)
        if (mix.weight > 0) mixes.push_back({mix.fraction, mix.weight / sum});
    return mixes;
}

/// The fraction of reads in the long run. Precondition: `check` passes.
inline double mean_read_fraction(deployment const& d) {
    double mean = 0;
    for (auto const& mix : mixes_of(d)) mean += mix.weight * mix.fraction;
    return std::min(mean, 1.0);
}

/// The nodes of each zone, in the order of the zones' first nodes.
inline std::vector<slot_set> zones_of(deployment const& d) {
    std::vector<slot_set> zones;
    slot_set seen;
    for (std::size_t i = 0; i < d.nodes.size(); ++i) {
        if (seen.contains(i)) continue;
        auto zone = only(i);
        for (auto j = i + 1; j < d.nodes.size() && !d.nodes[i].zone.empty(); ++j)
            if (d.nodes[j].zone == d.nodes[i].zone) zone.insert(j);
        zones.push_back(zone);
        seen = seen | zone;
    }
    return zones;
}

inline std::size_t zones_with_servers(deployment const& d) {
    std::size_t count = 0;
    for (auto const zone : zones_of(d)) count += (zone & d.servers()).empty() ? 0U : 1U;
    return count;
}

/// A quorum system on the nodes of a deployment, as `place` makes it. It refers to neither.
struct placement {
    deployment where;
    slot_set voters;
    quorums::truth_table commits;
    quorums::truth_table elects;

    bool works(slot_set up) const { return commits[up] && elects[up]; }
    /// The witnesses that vote.
    slot_set witnesses() const { return voters & where.witnesses(); }
};

/// An error unless the servers commit and elect without the witnesses (rule: data-decides-alone).
inline std::optional<error> check_witnesses(placement const& p) {
    auto const servers = p.voters - p.witnesses();
    if (p.works(servers)) return std::nullopt;
    return bad_input(
        "the voters that are not witnesses, {" + p.where.names_of(servers) + "}, cannot " +
        (p.commits[p.witnesses()]
             ? "decide alone, and witnesses could commit a write that no server stores"
         : p.commits[servers] ? "elect a leader alone, which a cluster requires"
                              : "commit alone, so the cluster would always be exposed") +
        ": add a server, remove a witness, or change the quorum system");
}

/// Checks the deployment and asks the system about every set of its nodes. A node that is no member
/// of the system is a learner. Errors: `bad_input` and `too_large` as the fields of `deployment`
/// say, and `bad_input` for a member that is no node, if all nodes together do not decide, or if
/// the servers do not decide without the witnesses.
template <quorum_rule Q>
result<placement> place(Q const& q, deployment d) {
    if (auto bad = check(d)) return *std::move(bad);
    slot_set voters;
    for (node_id const id : q.members()) {
        auto const at = d.position_of(id);
        if (at == d.nodes.size() || voters.contains(at))
            return bad_input("member " + std::to_string(id.value) +
                             " of the quorum system must appear exactly once among the nodes");
        voters.insert(at);
    }
    quorums::slot_map const seats{q, [&](node_id id) { return d.position_of(id); }};
    auto const count = d.nodes.size();
    placement p{std::move(d), voters, quorums::table_of(q, question::commits, seats, count),
                quorums::table_of(q, question::elects, seats, count)};
    if (!p.works(voters) || p.commits[{}] || p.elects[{}])
        return bad_input(
            "the set of all members must be a quorum, and the empty set must not be one");
    if (auto bad = check_witnesses(p)) return *std::move(bad);
    return p;
}

/// A cluster goes on, and has every committed entry, after the loss of any so many nodes; and also
/// after the loss of any so many whole zones instead. With witnesses, this holds while the cluster
/// is protected.
struct tolerance {
    std::size_t nodes = 0;
    std::size_t zones = 0;
    friend bool operator==(tolerance const&, tolerance const&) = default;
};

/// Calls `f(count, down)` for each choice of `parts`, with their number and their nodes together.
template <class F>
void for_each_loss(std::vector<slot_set> const& parts, F f) {
    for (std::uint64_t choice = 0; choice >> parts.size() == 0; ++choice) {
        slot_set down;
        for (std::size_t i = 0; i < parts.size(); ++i)
            if (slot_set{choice}.contains(i)) down = down | parts[i];
        f(static_cast<std::size_t>(std::popcount(choice)), down);
    }
}

/// Each node as a set of its own.
inline std::vector<slot_set> nodes_of(deployment const& d) {
    std::vector<slot_set> nodes(d.nodes.size());
    for (std::size_t i = 0; i < nodes.size(); ++i) nodes[i] = only(i);
    return nodes;
}

/// The most that a system survives.
inline tolerance tolerance_of(placement const& p) {
    struct {
        placement const& of;
        bool commits(slot_set s) const { return of.commits[s]; }
        bool elects(slot_set s) const { return of.elects[s]; }
    } const rule{p};
    auto const survived = [&](std::vector<slot_set> const& zones) {
        return membership::margin_of(rule, {p.where.all(), p.where.all(), p.witnesses()},
                                     &membership::loss_effect::stops_writes, zones,
                                     p.where.nodes.size(), SIZE_MAX)
            .survived;
    };
    return {survived({}), survived(zones_of(p.where))};
}

/// How many nodes the smallest quorum of a rule has.
inline std::size_t smallest_quorum(quorums::truth_table const& rule) {
    auto size = static_cast<int>(rule.members());
    rule.for_each_minimal([&](slot_set quorum) { size = std::min(size, quorum.size()); });
    return static_cast<std::size_t>(size);
}

/// On how many disks a write is, and which named zones can hold all of them. Nothing unless a voter
/// is a witness.
inline std::optional<write_copies> copies_of(placement const& p) {
    if (p.witnesses().empty()) return std::nullopt;
    std::vector<zone_slots> named;
    for (auto const zone : zones_of(p.where)) {
        auto const& first = p.where.nodes[static_cast<std::size_t>(std::countr_zero(zone.bits()))];
        if (!first.zone.empty()) named.push_back({first.zone, zone});
    }
    auto const commits = [&](slot_set s) { return p.commits[s]; };
    return copies_of(commits, p.where.nodes.size(), p.witnesses(), named);
}

/// Bounds of the probability that a cluster commits and elects. They differ only with witnesses,
/// whose votes help only if a server with the newest writes is up. That depends on the order of the
/// failures.
struct availability_range {
    double least = 0;  ///< of the servers alone
    double most = 0;   ///< of the whole system
};

/// Each node is down with the probability `down`, from 0 to 1, independently of the others.
inline availability_range availability_of(placement const& p, double down) {
    auto const count = p.where.nodes.size();
    auto const without = [&](slot_set absent) {
        quorums::truth_table const works{count, [&](slot_set up) { return p.works(up - absent); }};
        return availability(works, std::vector(count, down));
    };
    return {without(p.witnesses()), without({})};
}

/// When each node answers a request that was sent to all of them at once.
class answer_times {
public:
    explicit answer_times(std::vector<double> times)
        : times_{std::move(times)}, order_(times_.size()) {
        std::iota(order_.begin(), order_.end(), std::size_t{0});
        std::ranges::sort(order_, {}, [&](std::size_t node) { return times_[node]; });
    }

    /// When the answers of the nodes `asked` first decide. Precondition: `rule[asked]`.
    double until(quorums::truth_table const& rule, slot_set asked) const {
        slot_set answered;
        for (auto const node : order_) {
            if (!asked.contains(node)) continue;
            answered.insert(node);
            if (rule[answered]) return times_[node];
        }
        return 0;
    }

private:
    std::vector<double> times_;
    std::vector<std::size_t> order_;  // the fastest node first
};

}  // namespace quorate::inline v1::analysis

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
