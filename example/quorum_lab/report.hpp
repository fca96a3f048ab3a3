// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORUM_LAB_REPORT_HPP
#define QUORATE_EXAMPLE_QUORUM_LAB_REPORT_HPP

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <ostream>
#include <quorate/analysis/analyze.hpp>
#include <quorate/analysis/minimal_quorums.hpp>
#include <quorate/quorums/joint.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <string_view>
#include <vector>
#include "names.hpp"
#include "table.hpp"

namespace lab {

/// A system and what it is called in tables and pictures.
struct design {
    std::string name;
    quorate::threshold_tree system;
};

inline std::uint64_t choose(std::size_t n, std::size_t k) {
    std::uint64_t ways = 1;
    for (std::size_t i = 0; i < k; ++i) ways = ways * (n - i) / (i + 1);
    return ways;
}

/// The probability that the nodes that are up do not decide, if each one is down so often.
inline double unavailability(quorate::rule_analysis const& rule, double down) {
    auto const n = rule.sets_survived.size() - 1;
    double sum = 0;
    for (std::size_t f = 0; f <= n; ++f) {
        auto const fatal = static_cast<double>(choose(n, f) - rule.sets_survived[f]);
        sum += fatal * std::pow(down, static_cast<double>(f)) *
               std::pow(1 - down, static_cast<double>(n - f));
    }
    return sum;
}

/// Adds the rows that say what a rule is worth, with one column for each rule.
inline void add_rows(table& t, std::vector<quorate::rule_analysis> const& rules,
                     std::vector<std::size_t> const& sizes) {
    using quorate::rule_analysis;
    auto const row =
        [&](std::string label,
            std::function<std::string(rule_analysis const&, std::size_t)> const& cell) {
            std::vector<std::string> cells;
            for (std::size_t i = 0; i < rules.size(); ++i)
                cells.push_back(cell(rules[i], sizes[i]));
            t.row(std::move(label), std::move(cells));
        };
    row("members in the smallest quorum",
        [](auto const& r, std::size_t) { return std::to_string(r.smallest_quorum); });
    row("members in the largest quorum with none to spare", [](auto const& r, std::size_t) {
        return r.largest_minimal_quorum ? std::to_string(*r.largest_minimal_quorum)
                                        : std::string{"?"};
    });
    row("node failures survived in the worst case",
        [](auto const& r, std::size_t) { return std::to_string(r.failures_survived); });
    std::size_t most = 0;
    for (auto const& r : rules)
        for (std::size_t f = 0; f < r.sets_survived.size(); ++f)
            if (r.sets_survived[f] != 0) most = std::max(most, f);
    for (std::size_t f = 1; f <= most; ++f)
        row("  combinations survived, of all with " + std::to_string(f) +
                (f == 1 ? " failure" : " failures"),
            [f](auto const& r, std::size_t n) {
                return f > n ? std::string{"-"}
                             : std::to_string(r.sets_survived[f]) + "/" +
                                   std::to_string(choose(n, f));
            });
    row("least share of requests at the busiest member",
        [](auto const& r, std::size_t) { return r.load ? fixed(*r.load, 3) : "?"; });
}

/// Prints what is wrong with a system or a change, one line each, with the names of the nodes.
inline void print_laws(std::ostream& out, quorate::law_report const& report,
                       node_names const& names) {
    for (auto const& b : report.broken()) {
        auto text = quorate::to_text(b, report.nodes());
        // The sets come first in the text, by id; here they are named.
        auto const replace = [&](quorate::slot_set set) {
            auto const ids = quorate::to_text(report.nodes(), set);
            if (auto const at = text.find(ids); at != std::string::npos)
                text.replace(at, ids.size(), names.text(report.nodes(), set));
        };
        if (b.answer == quorate::verdict::no) replace(b.first);
        if (b.answer == quorate::verdict::no) replace(b.second);
        out << "  violation: " << text << '\n';
    }
}

template <class Terms>
void print_own_laws(std::ostream& out, design const& d, node_names const& names) {
    auto const report = quorate::broken_laws<Terms>(d.system);
    out << "with the term policy " << Terms::name << ": "
        << (report.empty() ? "safe" : "unsafe, do not use it") << '\n';
    print_laws(out, report, names);
}

/// Prints the first sets of a list, one a line, each as `text(set)` says it.
template <class Text>
void print_sets(std::ostream& out, std::vector<quorate::slot_set> const& sets, Text const& text) {
    constexpr std::size_t shown_most = 12;
    for (std::size_t i = 0; i < std::min(sets.size(), shown_most); ++i)
        out << "  " << text(sets[i]) << '\n';
    if (sets.size() > shown_most) out << "  ...\n";
}

/// Prints the quorums that need all their members. Every other quorum holds one of them.
inline void print_quorums(std::ostream& out, design const& d, node_names const& names) {
    auto const print = [&](std::string_view what, quorate::question which) {
        auto const quorums = quorate::minimal_quorums(d.system, which);
        if (!quorums) return;  // more than 16 members have too many
        out << "minimal " << what << " (with no member to spare): " << quorums->size() << '\n';
        print_sets(out, *quorums, [&](auto set) { return names.text(d.system.members(), set); });
    };
    bool const same = d.system.symmetric();
    print(same ? "quorums" : "commit quorums", quorate::question::commits);
    if (!same) print("election quorums", quorate::question::elects);
}

/// Prints everything about one system.
inline bool show(std::ostream& out, design const& d, node_names const& names, double down) {
    auto const members = d.system.members();
    out << d.system.text(names) << "\n\n";
    auto const a = quorate::analyze(d.system);
    if (!a) {
        out << "This system is too large to analyze: more than 16 members, and some appear in "
               "several rules. Use fewer members, or list each only once.\n";
        return false;
    }
    table t{{"to commit", "to elect a leader", "to do both"}};
    add_rows(t, {a->commits, a->elects, a->works},
             {members.size(), members.size(), members.size()});
    std::vector<double> const each(members.size(), down);
    t.row("availability if each node is down " + fixed(100 * down, 2) + " % of the time",
          {fixed(*quorate::availability(d.system, quorate::question::commits, each), 9),
           fixed(*quorate::availability(d.system, quorate::question::elects, each), 9),
           fixed(*quorate::availability(d.system, each), 9)});
    t.print(out);
    auto const needed = a->works.indispensable;
    out << '\n';
    print_quorums(out, d, names);
    out << "single points of failure: " << (needed.empty() ? "none" : names.text(members, needed))
        << '\n';
    if (a->dead_partitions) {
        auto const& dead = *a->dead_partitions;
        auto const all = (std::uint64_t{1} << (members.size() - 1)) - 1;
        out << "ways to split the network in two so that neither side can work: " << dead.size()
            << " of " << all << '\n';
        auto const everyone = quorate::slot_set::first(members.size());
        print_sets(out, dead, [&](quorate::slot_set side) {
            return names.text(members, side) + " | " + names.text(members, everyone - side);
        });
    }
    print_own_laws<quorate::sequential_terms>(out, d, names);
    print_own_laws<quorate::distinct_terms>(out, d, names);
    return true;
}

/// Prints systems side by side, each as a whole: commits and elects.
inline bool compare(std::ostream& out, std::vector<design> const& designs, double down) {
    std::vector<std::string> heads;
    std::vector<quorate::rule_analysis> rules;
    std::vector<std::size_t> sizes;
    std::vector<std::string> members;
    std::vector<std::string> writes;
    std::vector<std::string> votes;
    std::vector<std::string> available;
    for (auto const& d : designs) {
        auto const a = quorate::analyze(d.system);
        if (!a) {
            out << d.name
                << " is too large to analyze: more than 16 members, and some appear in several "
                   "rules. Use fewer members, or list each only once.\n";
            return false;
        }
        heads.push_back(d.name);
        rules.push_back(a->works);
        sizes.push_back(a->members);
        members.push_back(std::to_string(a->members));
        writes.push_back(std::to_string(a->commits.failures_survived));
        votes.push_back(std::to_string(a->elects.failures_survived));
        std::vector<double> const each(a->members, down);
        available.push_back(fixed(*quorate::availability(d.system, each), 9));
    }
    table t{heads};
    t.row("members", members);
    t.row("failures that writes survive if the leader is up", writes);
    t.row("failures that elections survive", votes);
    add_rows(t, rules, sizes);
    t.row("availability if each node is down " + fixed(100 * down, 2) + " % of the time",
          available);
    t.print(out);
    return true;
}

/// Says whether a cluster may go from one system to the other in one step. If it may not: why, and
/// what the way through the product survives.
template <class Terms>
void explain_change(std::ostream& out, design const& from, design const& to,
                    node_names const& names, double down) {
    auto const report = quorate::broken_laws<Terms>(from.system, to.system);
    if (report.empty()) {
        out << "With the term policy " << Terms::name
            << " the change is safe in one step: every set that commits or\nelects before it "
               "intersects every set that elects or commits after it.\n";
        compare(out, {from, to}, down);
        return;
    }
    out << "With the term policy " << Terms::name << " the change is not safe in one step:\n";
    print_laws(out, report, names);
    auto const both = quorate::joint<quorate::threshold_tree, quorate::threshold_tree>::make(
        from.system, to.system);
    auto const product = both ? quorate::threshold_tree::from(*both) : std::nullopt;
    if (!product) {
        out << "The joint quorum of the two systems has more than 32 members, or is too large to "
               "check: change in smaller steps.\n";
        return;
    }
    out << "The change goes through a joint quorum, which needs a quorum of both systems:\n  "
        << product->text(names) << "\n\n";
    compare(out, {from, {"joint", *product}, to}, down);
}

}  // namespace lab

#endif
