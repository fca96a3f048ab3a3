// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORUM_LAB_SVG_HPP
#define QUORATE_EXAMPLE_QUORUM_LAB_SVG_HPP

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <ostream>
#include <quorate/analysis/analyze.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "chart.hpp"
#include "report.hpp"

namespace lab {

/// A picture of some systems, in two parts. The first shows how unavailable each system is, by how
/// often a node is down. Both scales are in powers of ten, so the line of a system that survives
/// more failures falls more steeply. The second part shows which share of the sets of failures each
/// system survives. If a system needs another quorum to write than to elect, writing has a line of
/// its own, dashed. So have the servers of a system with witnesses: its availability lies between
/// the two lines.
class picture {
public:
    picture(std::ostream& out, std::vector<design> const& designs) : out_{out}, designs_{designs} {}

    /// Nothing is drawn if a system is too large to analyze.
    bool draw() {
        for (auto const& d : designs_) {
            auto a = quorate::analyze(d.system);
            if (!a) return false;
            most_ = std::max(most_, a->members);
            auto const shade = color_of(static_cast<std::size_t>(&d - designs_.data()));
            curves_.push_back({d.name + (d.with_witnesses ? ": protected" : ""),
                               std::move(a->works), shade, false});
            if (d.with_witnesses)
                curves_.push_back({d.name + ": servers alone",
                                   quorate::analyze(servers_alone{d})->works, shade, true});
            else if (!d.system.symmetric())
                curves_.push_back({d.name + ": commits", std::move(a->commits), shade, true});
        }
        auto const rows = static_cast<double>(curves_.size());
        canvas page{out_, matrix_top + 40 + 30 * rows + 20};
        draw_chart(page, make_chart());
        matrix(page);
        return true;
    }

private:
    struct curve {
        std::string name;
        quorate::rule_analysis rule;
        std::string_view color;
        bool dashed = false;
        std::size_t members() const { return rule.sets_survived.size() - 1; }
    };

    static constexpr double matrix_top = 370;

    // It ends where a node is down half of the time: beyond that every line nears "always".
    chart make_chart() const {
        auto const half = std::log10(0.5);
        chart c{"Probability that the cluster is unavailable",
                {"probability that a node is down",
                 {{-3, "0.1 %"}, {-2, "1 %"}, {-1, "10 %"}, {half, "50 %"}}},
                {"", {{-8, "1e-8"}, {-6, "1e-6"}, {-4, "1e-4"}, {-2, "1 %"}, {0, "always"}}},
                {}};
        for (auto const& of : curves_) {
            series line{of.name, of.color, of.dashed, {}};
            for (int step = 0; step <= 60; ++step) {
                auto const power = -3 + (half + 3) * step / 60;
                // Computed from the failures: 1 minus the availability would lose small values.
                auto const unavailable = unavailability(of.rule, std::pow(10.0, power));
                line.points.push_back({power, std::log10(unavailable)});
            }
            c.lines.push_back(std::move(line));
        }
        return c;
    }

    void matrix(canvas& page) {
        page.text(chart::left, matrix_top - 6,
                  "Share of failure combinations survived, by number of failed nodes");
        auto const cell = std::min(56.0, 480.0 / static_cast<double>(most_ + 1));
        auto const begin = 250.0;
        for (std::size_t f = 1; f <= most_; ++f)
            page.text(begin + cell * (static_cast<double>(f) - 0.5), matrix_top + 18,
                      std::to_string(f), "middle");
        for (std::size_t i = 0; i < curves_.size(); ++i) {
            auto const y = matrix_top + 28 + 30 * static_cast<double>(i);
            page.text(chart::left, y + 18, curves_[i].name);
            for (std::size_t f = 1; f <= curves_[i].members(); ++f)
                share(page, i, f, begin + cell * static_cast<double>(f - 1), y, cell);
        }
    }
    void share(canvas& page, std::size_t i, std::size_t f, double x, double y, double width) {
        auto const survived = curves_[i].rule.sets_survived[f];
        auto const all = choose(curves_[i].members(), f);
        auto const part = static_cast<double>(survived) / static_cast<double>(all);
        auto const fill = survived == all ? "#b7e3b7" : survived == 0 ? "#f3c0bc" : "#f7e9a8";
        page.box({x, y}, width - 2, 26, fill);
        auto const words = survived == all ? "all"
                           : survived == 0 ? "none"
                                           : fixed(100 * part, 0) + " %";
        page.text(x + width / 2 - 1, y + 18, words, "middle");
    }

    std::ostream& out_;
    std::vector<design> const& designs_;
    std::vector<curve> curves_;
    std::size_t most_ = 0;
};

}  // namespace lab

#endif
