// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORUM_LAB_PLOTS_HPP
#define QUORATE_EXAMPLE_QUORUM_LAB_PLOTS_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/analysis/deployment.hpp>
#include <quorate/analysis/strategy.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>
#include "chart.hpp"
#include "report.hpp"

/// The figures of best strategies as charts, with one line for each system.
namespace lab {

namespace analysis = quorate::analysis;

inline analysis::result<analysis::strategy_figures> best_figures(
    analysis::placement const& p, analysis::strategy_goal const& goal) {
    auto const best = analysis::best_strategy(p, goal);
    if (auto const* bad = std::get_if<analysis::error>(&best)) return *bad;
    return analysis::figures_of(p, std::get<analysis::strategy>(best));
}

using points_or_error = analysis::result<std::vector<point>>;

/// The least load at each read fraction, in `unit`s.
inline points_or_error load_by_reads(analysis::placement p, analysis::strategy_goal goal,
                                     double unit) {
    goal.minimize = analysis::measure::load;
    std::vector<point> points;
    for (int percent = 0; percent <= 100; percent += 2) {
        p.where.reads = {{percent / 100.0, 1}};
        auto const figures = best_figures(p, goal);
        if (auto const* bad = std::get_if<analysis::error>(&figures)) return *bad;
        points.push_back({1.0 * percent, std::get<0>(figures).load / unit});
    }
    return points;
}

/// The least latency at each number of requests a second, up to the most that the system serves.
inline points_or_error latency_by_requests(analysis::placement const& p,
                                           analysis::strategy_goal goal) {
    goal.minimize = analysis::measure::load;
    auto const fullest = best_figures(p, goal);
    if (auto const* bad = std::get_if<analysis::error>(&fullest)) return *bad;
    auto const most = 1 / std::get<0>(fullest).load;
    goal.minimize = analysis::measure::latency;
    std::vector<point> points;
    for (int step = 0; step < 50; ++step) {
        auto const requests = most * step / 50;
        if (step != 0) goal.load_max = 1 / requests;
        auto const figures = best_figures(p, goal);
        if (auto const* bad = std::get_if<analysis::error>(&figures)) return *bad;
        points.push_back({requests, std::get<0>(figures).latency});
    }
    points.push_back({most, std::get<0>(fullest).latency});
    return points;
}

/// Adds the line `points_of(placement)` of each system, and a y axis that holds all lines.
template <class PointsOf>
analysis::result<chart> with_lines(chart c, std::vector<design> const& designs,
                                   analysis::deployment const& d, PointsOf points_of) {
    double highest = 0;
    for (auto const& design : designs) {
        auto const& name = design.name;
        auto const placed = analysis::place(design.system, d);
        if (auto const* bad = std::get_if<analysis::error>(&placed)) return *bad;
        auto points = points_of(std::get<analysis::placement>(placed));
        if (auto const* bad = std::get_if<analysis::error>(&points))
            return analysis::error{bad->why, name + ": " + bad->text};
        c.lines.push_back({name, color_of(c.lines.size()), false, std::get<0>(std::move(points))});
        for (auto const p : c.lines.back().points) highest = std::max(highest, p.y);
    }
    c.y = axis_up_to(highest, "");
    return c;
}

/// Load against the read fraction. With capacities the load is a time, and is shown in ms.
inline analysis::result<chart> load_chart(std::vector<design> const& designs,
                                          analysis::deployment const& d,
                                          analysis::strategy_goal const& goal,
                                          bool has_capacities) {
    chart c{has_capacities ? "Load: the milliseconds that a request costs the busiest node"
                           : "Load: the share of the requests that reach the busiest node",
            {"fraction of reads", {}},
            {},
            {}};
    for (int percent = 0; percent <= 100; percent += 25)
        c.x.ticks.push_back({1.0 * percent, std::to_string(percent) + " %"});
    auto made = with_lines(std::move(c), designs, d, [&](analysis::placement const& p) {
        return load_by_reads(p, goal, has_capacities ? 1e-3 : 1);
    });
    if (auto* const shares = std::get_if<chart>(&made); shares && !has_capacities)
        std::erase_if(shares->y.ticks, [](axis::tick const& t) { return t.at > 1 + 1e-9; });
    return made;
}

/// Latency against the load that clients offer. Each line ends where its system is full.
inline analysis::result<chart> latency_chart(std::vector<design> const& designs,
                                             analysis::deployment const& d,
                                             analysis::strategy_goal const& goal) {
    auto made = with_lines({"Mean latency in ms with the best choice of quorums; a line ends at "
                            "its system's top request rate",
                            {},
                            {},
                            {}},
                           designs, d, [&](auto const& p) { return latency_by_requests(p, goal); });
    if (auto* const c = std::get_if<chart>(&made)) {
        double most = 0;
        for (auto const& line : c->lines) most = std::max(most, line.points.back().x);
        c->x = axis_up_to(most, "requests per second");
    }
    return made;
}

}  // namespace lab

#endif
