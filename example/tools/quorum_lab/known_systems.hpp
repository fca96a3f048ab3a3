// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORUM_LAB_KNOWN_SYSTEMS_HPP
#define QUORATE_EXAMPLE_QUORUM_LAB_KNOWN_SYSTEMS_HPP

#include <cstddef>
#include <optional>
#include <ostream>
#include <quorate/analysis/analyze.hpp>
#include <quorate/analysis/deployment.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/term_policy.hpp>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "names.hpp"
#include "plots.hpp"
#include "report.hpp"
#include "table.hpp"

/// The systems of the literature, and a table of systems in Markdown.
namespace lab {

struct known_system {
    std::string_view name;
    std::string_view text;
};

inline constexpr known_system known_systems[] = {
    {"majority of 3", "2 of (a,b,c)"},
    {"majority of 5", "3 of (a,b,c,d,e)"},
    {"majority of 9", "5 of (a,b,c,d,e,f,g,h,i)"},
    {"tie break of 4", "3 of (a:2,b,c,d)"},
    {"flexible, commit 2 of 5", "commit 2 of (a,b,c,d,e) elect 4 of (a,b,c,d,e)"},
    {"read one, write all", "commit all of (a,b,c,d,e) elect any of (a,b,c,d,e)"},
    {"wheel", "4 of (a:3,b,c,d,e)"},
    {"paths",
     "commit any of ({a,d}, {b,e}, {a,c,e}, {b,c,d}) elect any of ({a,b}, {d,e}, {a,c,e}, "
     "{b,c,d})"},
    {"crumbling wall 1, 2, 3",
     "any of ({d,e,f}, all of (b, c, any of (d,e,f)), all of (a, any of (b,c), any of (d,e,f)))"},
    {"binary tree", "2 of (a, 2 of (b,d,e), 2 of (c,f,g))"},
    {"Fano plane", "any of ({a,b,c}, {a,d,e}, {a,f,g}, {b,d,f}, {b,e,g}, {c,d,g}, {c,e,f})"},
    {"3 zones of 3", "2 of (2 of (a,b,c), 2 of (d,e,f), 2 of (g,h,i))"},
    {"grid, column and row",
     "commit any of ({a,d,g}, {b,e,h}, {c,f,i}) elect any of ({a,b,c}, {d,e,f}, {g,h,i})"},
    {"grid, cross",
     "all of (any of ({a,b,c}, {d,e,f}, {g,h,i}), any of ({a,d,g}, {b,e,h}, {c,f,i}))"},
};

/// A name as the text of a cell.
inline std::string markdown_text(std::string_view name) {
    std::string out;
    for (char const c : name) {
        if (std::string_view{"\\|<>&*_`[]"}.find(c) != std::string_view::npos) out += '\\';
        out += c == '\n' || c == '\r' ? ' ' : c;
    }
    return out;
}

/// One row of the table below, for equal nodes.
inline analysis::result<std::string> figures_row(design const& d, double down) {
    analysis::deployment equal;
    for (auto const id : d.system.members())
        equal.nodes.push_back({.id = id, .witness = d.is_witness(id)});
    auto placed = analysis::place(d.system, std::move(equal));
    if (auto const* bad = std::get_if<analysis::error>(&placed)) return *bad;
    auto& p = std::get<analysis::placement>(placed);
    auto const a = *quorate::analyze(d.system);
    std::ostringstream row;
    row << "| " << markdown_text(d.name) << " | " << a.members << " | " << a.commits.smallest_quorum
        << " / " << a.elects.smallest_quorum << " | " << a.commits.failures_survived << " / "
        << a.elects.failures_survived << (d.with_witnesses ? " while protected | " : " | ");
    for (double const fraction : {0.0, 0.5, 0.9, 1.0}) {
        p.where.reads = {{fraction, 1}};
        auto const figures = best_figures(p, {});
        if (auto const* bad = std::get_if<analysis::error>(&figures)) return *bad;
        row << fixed(std::get<0>(figures).load, 3) << " | ";
    }
    row.precision(1);
    row << std::scientific << unavailability(a.works, down);
    if (d.with_witnesses)
        row << " to " << unavailability(quorate::analyze(servers_alone{d})->works, down);
    row << " | " << (quorate::lawful<quorate::sequential_terms>(d.system) ? "any" : "distinct")
        << " |\n";
    return row.str();
}

inline analysis::result<std::string> figures_table(std::vector<design> const& designs,
                                                   double down) {
    std::string out =
        "| System | Nodes | Smallest quorum (commit / election) | Failures survived (commit / "
        "election) | Busiest node's share of requests: no reads | 50 % reads | 90 % reads | only "
        "reads | Probability of an outage | Safe with term policy "
        "|\n|---|--:|--:|--:|--:|--:|--:|--:|--:|---|\n";
    std::string notes;
    for (auto const& d : designs) {
        auto const row = figures_row(d, down);
        if (auto const* bad = std::get_if<analysis::error>(&row))
            return analysis::error{bad->why, d.name + ": " + bad->text};
        out += std::get<std::string>(row);
        if (d.with_witnesses)
            notes +=
                "- " + markdown_text(d.name + ": " + witness_text(*d.with_witnesses, "; ")) + "\n";
    }
    return notes.empty() ? out : out + "\n" + notes;
}

}  // namespace lab

#endif
