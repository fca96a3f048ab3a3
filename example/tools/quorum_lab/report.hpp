// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORUM_LAB_REPORT_HPP
#define QUORATE_EXAMPLE_QUORUM_LAB_REPORT_HPP

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <ostream>
#include <quorate/analysis/analyze.hpp>
#include <quorate/analysis/deployment.hpp>
#include <quorate/analysis/minimal_quorums.hpp>
#include <quorate/quorums/joint.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "names.hpp"
#include "table.hpp"

namespace lab {

namespace analysis = quorate::analysis;

/// A system and what it is called in tables and pictures.
struct design {
    std::string name;
    quorate::threshold_tree system;
    /// The system on its nodes, only if a voter is a witness.
    std::optional<analysis::placement> with_witnesses{};

    /// Errors: those of `place`.
    std::optional<analysis::error> place_on(analysis::deployment const& where) {
        auto placed = analysis::place(system, where);
        if (auto const* bad = std::get_if<analysis::error>(&placed)) return *bad;
        if (auto& p = std::get<0>(placed); !p.witnesses().empty()) with_witnesses = std::move(p);
        return std::nullopt;
    }
    bool is_witness(quorate::node_id id) const {
        return with_witnesses &&
               with_witnesses->witnesses().contains(with_witnesses->where.position_of(id));
    }
};

/// The rules of a system whose witnesses never answer. Refers to the design.
class servers_alone {
public:
    explicit servers_alone(design const& d)
        : system_{d.system},
          witnesses_{quorate::slots_where(d.system, [&](auto id) { return d.is_witness(id); })} {}

    auto members() const { return system_.members(); }
    bool commits(quorate::slot_set s) const { return quorate::commits(system_, s - witnesses_); }
    bool elects(quorate::slot_set s) const { return quorate::elects(system_, s - witnesses_); }

private:
    quorate::threshold_tree const& system_;
    quorate::slot_set witnesses_;
};

/// As `quorate::analyze`, but only servers share the load.
inline std::optional<quorate::system_analysis> analyze_design(design const& d) {
    auto a = quorate::analyze(d.system);
    if (!a || !d.with_witnesses) return a;
    auto const alone = *quorate::analyze(servers_alone{d});
    a->commits.load = alone.commits.load;
    a->elects.load = alone.elects.load;
    a->works.load = alone.works.load;
    return a;
}

/// The availability of one question, or of both if `which` is left out. With witnesses it is a
/// range. Precondition: `analyze_design(d)` has a result.
template <class... Question>
std::string availability_text(design const& d, double down, Question... which) {
    std::vector<double> const each(d.system.members().size(), down);
    auto const most = fixed(*quorate::availability(d.system, which..., each), 9);
    if (!d.with_witnesses) return most;
    return fixed(*quorate::availability(servers_alone{d}, which..., each), 9) + " to " + most;
}

/// What a system with witnesses survives, and where its writes are. `separator` precedes each list
/// of zones.
inline std::string witness_text(analysis::placement const& p, char const* separator) {
    auto const failures = analysis::tolerance_of(p).nodes;
    auto const copies = *analysis::copies_of(p);
    return "survives " + analysis::failures_text(failures) +
           (failures == 0 ? "; " : " while protected; ") + analysis::disks_text(copies) +
           analysis::zones_text(separator, copies);
}

inline constexpr std::string_view witness_note =
    "With witnesses, the failures above are survived only while the cluster is protected.\n"
    "Availability ranges from that of the servers alone to that of the whole system.\n";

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
                     std::vector<std::size_t> const& sizes, bool has_witnesses) {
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
    row(has_witnesses ? "node failures always survived while protected"
                      : "node failures survived in the worst case",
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
    out << d.system.text(names) << '\n';
    if (auto const& p = d.with_witnesses)
        out << "witnesses: " << p->where.names_of(p->witnesses()) << '\n'
            << witness_text(*p, "\n") << '\n';
    out << '\n';
    auto const a = analyze_design(d);
    if (!a) {
        out << "This system is too large to analyze: more than 16 members, and some appear in "
               "several rules. Use fewer members, or list each only once.\n";
        return false;
    }
    table t{{"to commit", "to elect a leader", "to do both"}};
    add_rows(t, {a->commits, a->elects, a->works}, {members.size(), members.size(), members.size()},
             d.with_witnesses.has_value());
    t.row("availability if each node is down " + fixed(100 * down, 2) + " % of the time",
          {availability_text(d, down, quorate::question::commits),
           availability_text(d, down, quorate::question::elects), availability_text(d, down)});
    t.print(out);
    if (d.with_witnesses) out << witness_note;
    auto const needed = a->works.indispensable;
    out << '\n';
    print_quorums(out, d, names);
    out << "single points of failure" << (d.with_witnesses ? " while protected: " : ": ")
        << (needed.empty() ? "none" : names.text(members, needed)) << '\n';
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
    std::string of_witnesses;
    for (auto const& d : designs) {
        auto const a = analyze_design(d);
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
        available.push_back(availability_text(d, down));
        if (d.with_witnesses)
            of_witnesses += d.name + ": " + witness_text(*d.with_witnesses, "\n  ") + "\n";
    }
    table t{heads};
    t.row("members", members);
    t.row("failures that writes survive if the leader is up", writes);
    t.row("failures that elections survive", votes);
    add_rows(t, rules, sizes, !of_witnesses.empty());
    t.row("availability if each node is down " + fixed(100 * down, 2) + " % of the time",
          available);
    t.print(out);
    if (!of_witnesses.empty()) out << witness_note << '\n' << of_witnesses;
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
    design joint{"joint", *product};
    // This cannot fail: the servers decide alone in both halves.
    if (auto const& p = from.with_witnesses ? from.with_witnesses : to.with_witnesses)
        joint.place_on(p->where);
    compare(out, {from, joint, to}, down);
}

}  // namespace lab

#endif
