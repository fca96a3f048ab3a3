// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SEARCH_SCOPES_HPP
#define QUORATE_TEST_SEARCH_SCOPES_HPP

#include <algorithm>
#include <bit>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <iomanip>
#include <iostream>
#include <optional>
#include <protocol/search/search.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/sets.hpp>
#include <ranges>
#include <string>
#include <support/own_quorums.hpp>
#include <utility>
#include <vector>

/// Searches by name: a cluster, as a script begins it, and the bounds.
namespace search {

/// For the digests of all states, the steps that led to them and the worlds that wait: 40 to 60
/// bytes a state.
inline constexpr std::size_t bytes_most = std::size_t{6} << 30U;

/// What is searched: a cluster, as a script begins it, and what it may be asked to change to.
/// "cluster": entry 1 is everywhere, and whom only a target names has an empty store; "nodes": the
/// first node bootstraps.
template <class Terms = quorate::sequential_terms>
struct scope {
    std::string begin;
    any_system quorum;
    std::vector<any_system> targets = {};
    bool disks_at_once = false;
    /// Of these first members another store comes back, and knows nothing.
    std::vector<std::uint64_t> wiped = {};
    bool entries_one_by_one = false;  ///< none travels with another
    std::uint64_t led_by = 0;         ///< this one leads already, and nothing is on its way
    /// Ten election timeouts are a second, and a leader may commit. Only with disks at once: after
    /// a slow sync a campaign takes longer, and a lease may be over by then.
    bool has_leases = false;
    /// The search ends after so many, which are those with the shortest histories.
    std::uint64_t states_most = ~std::uint64_t{0};
    /// The new voters of the first target have caught up, and only the log of `led_by` holds the
    /// step that gives them their vote. Requires disks at once.
    bool is_promoting = false;
    /// Selects which nodes the liveness check leaves down (peace_check); none: it tries all sets.
    std::optional<std::uint64_t> outage_seed = {};
    std::uint64_t witness = 0;  ///< the id of the node that is a witness; 0: none is

    /// The command that sets up the cluster in a script.
    std::string first_line() const {
        return witness == 0 ? begin : begin + " witnesses " + text(witness);
    }
    std::string name() const {
        std::string out = first_line();
        if (targets.size() > 3) out += " -> any of " + text(targets.size());
        else
            for (auto const& t : targets)
                out += (&t == targets.data() ? " -> " : " or ") + words_of(t);
        for (auto id : wiped) out += ", " + text(id) + " wiped";
        if (entries_one_by_one) out += ", entries one by one";
        if (led_by != 0) out += ", led by " + text(led_by);
        if (is_promoting) out += ", promoting";
        if (has_leases)
            out += ", lease of " + std::to_string(quorum.lease().count() / 1'000'000) + " ms";
        return out + (disks_at_once ? ", disks at once" : "");
    }
};

template <class Terms = quorate::sequential_terms>
scope<Terms> changes(any_system const& q, std::vector<any_system> targets) {
    auto all = ids_of(q);
    for (auto const& t : targets) all |= ids_of(t);
    return {words_of_cluster<Terms>(q, static_cast<std::size_t>(std::popcount(all ^ ids_of(q)))), q,
            std::move(targets)};
}

/// It campaigns, and all that follows comes to rest.
template <class Terms>
void elect(core_world<Terms>& w, quorate::node_id id) {
    w.law.sound = w.payload_by_run = w.silent = true;
    tick_at_deadline(w, w.at(id));
    settle(w);
    if (w.at(id).core->current_role() != quorate::role::leader)
        throw error{"node " + text(id) + " does not lead"};
}

/// See scope::is_promoting. Appends the equivalent commands of a script to `commands`.
template <class Terms>
void begin_promotion(core_world<Terms>& w, std::uint64_t leader,
                     std::vector<std::string>& commands) {
    auto const run = [&](act what, std::uint64_t a, std::uint64_t b) {
        step const s{what, static_cast<std::uint8_t>(a), static_cast<std::uint8_t>(b)};
        for (auto& line : words_for(w, s)) commands.push_back(std::move(line));
        take(w, s, commands);
    };
    run(act::change, leader, 0);
    auto const is_teaching = [&] {
        auto const& c = *w.running({leader}).core->configuration();
        return c.target && !c.joint;
    };
    while (is_teaching() && !w.transit.empty())
        run(act::deliver, w.transit.front().message.from.id.value,
            w.transit.front().message.to.id.value);
    if (is_teaching()) throw error{"the new voters do not catch up"};
    suffer(w, {}, commands);
}

template <class Terms>
search<Terms> search_of(scope<Terms> const& sc, bounds const& b, bool reduced = true) {
    core_world<Terms> start{{}, sc.quorum, std::ranges::size(sc.quorum.members()), {sc.witness}};
    std::vector<std::string> begin;
    if (sc.entries_one_by_one) {
        start.options.message_entries_max = 1;
        begin.emplace_back("option message_entries_max 1");
    }
    if (sc.has_leases) {
        start.options.heartbeat_interval = std::chrono::milliseconds{20};
        start.options.election_timeout = std::chrono::milliseconds{100};
        begin.insert(begin.end(),
                     {"option heartbeat_interval 20ms", "option election_timeout 100ms"});
    }
    begin.push_back(sc.first_line());
    if (sc.begin.starts_with("nodes")) {
        start.bootstrap_by_first();
        begin.emplace_back("bootstrap 1");
    } else {
        start.bootstrapped_before();
    }
    auto all = ids_of(sc.quorum);
    for (auto const& t : sc.targets) all |= ids_of(t);
    start.add_spares(static_cast<std::size_t>(std::popcount(all)) - start.nodes.size());
    for (auto id : sc.wiped) {
        start.wipe(start.at({id}));
        begin.push_back("wipe " + text(id));
    }
    begin.emplace_back("sound");
    if (sc.led_by != 0) {
        elect(start, {sc.led_by});
        begin.push_back("elect " + text(sc.led_by));
    }
    if (sc.has_leases) {
        run_until(start, start.now + 100 * start.options.election_timeout);
        begin.emplace_back("run 100T");
    }
    for (auto const& t : sc.targets) start.targets.push_back(start.electorate(t));
    start.disks_at_once = sc.disks_at_once;
    if (sc.is_promoting) begin_promotion(start, sc.led_by, begin);
    auto names = symmetries(start);
    if (b.suspicions != 0) names.resize(1);  // the order of early campaigns depends on the ids
    return {std::move(begin), start, std::move(names), b, reduced};
}

inline std::string told(bounds const& b) {
    std::string out;
    auto const say = [&](unsigned n, char const* what) {
        if (n != 0) out += ", " + std::to_string(n) + " " + what + (n == 1 ? "" : "s");
    };
    say(b.campaigns, "campaign");
    say(b.beats, "beat");
    say(b.proposals, "proposal");
    say(b.reads, "read");
    say(b.transfers, "transfer");
    say(b.crashes, b.crashes == 1 ? "crash" : "crashe");
    say(b.drops, "drop");
    say(b.duplicates, "duplicate");
    say(b.changes, "change");
    say(b.suspicions, "suspicion");
    say(b.compactions, "compaction");
    say(b.passes, b.passes == 1 ? "pass" : "passe");
    return out;
}

/// Runs it and prints what it was; seconds are those of the processor.
template <class Terms>
search_result explore(scope<Terms> const& sc, bounds const& b, bool reduced = true) {
    auto const at = std::clock();
    auto s = search_of(sc, b, reduced);
    bool const checks_peace = b.changes != 0 || sc.witness != 0;
    if (checks_peace) s.check_peace(sc.outage_seed);
    auto r = s.run(bytes_most, sc.states_most);
    auto const took = static_cast<double>(std::clock() - at) / CLOCKS_PER_SEC;
    std::cout << sc.name() << told(b) << ": " << r.states << " states, " << r.transitions
              << " transitions, depth " << r.depth << ", " << std::fixed << std::setprecision(2)
              << took << " s, "
              << static_cast<std::uint64_t>(static_cast<double>(r.states) / std::max(took, 1e-3))
              << " states/s; " << s.sizes()
              << (checks_peace ? ", " + text(s.runs_in_peace()) + " runs in peace" : "")
              << (r.exhausted                  ? ""
                  : !r.broken.empty()          ? "; " + r.broken
                  : r.states >= sc.states_most ? "; and more"
                                               : "; NOT EXHAUSTED")
              << std::endl;
    // A script has all packets, also those that a reduced search left out: then only a full search
    // tells its way.
    if (!reduced || r.broken.empty() || r.for_script) return r;
    auto full = explore(sc, b, false);
    return full.broken.empty() ? r : full;  // it may have ended for want of memory
}
template <class Terms = quorate::sequential_terms>
search_result explore(std::string const& begin, any_system const& q, bounds const& b,
                      bool reduced = true) {
    return explore(scope<Terms>{begin, q}, b, reduced);
}

inline std::string told(search_result const& r) {
    std::string out = r.broken;
    for (auto const& line : r.script) out += "\n" + line;
    return out;
}

/// Says how many states there are.
template <class Terms>
std::uint64_t all_is_lawful(scope<Terms> const& sc, bounds const& b, bool reduced = true) {
    auto const r = explore(sc, b, reduced);
    BOOST_TEST(r.broken == "", told(r));
    BOOST_TEST((r.exhausted || !r.broken.empty() || r.states >= sc.states_most),
               sc.name() << ": not exhausted");
    return r.states;
}
template <class Terms = quorate::sequential_terms>
void all_is_lawful(std::string const& begin, any_system const& q, bounds const& b,
                   bool reduced = true) {
    all_is_lawful(scope<Terms>{begin, q}, b, reduced);
}

/// With distinct terms one of them is enough to elect.
inline any_system two_of_two() { return quorate::flexible::of({.commit = 2, .elect = 1}, 1, 2); }
inline any_system three_of_three() {
    return quorate::flexible::of({.commit = 3, .elect = 1}, 1, 2, 3);
}

}  // namespace search

#endif
