// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORUM_LAB_CHART_HPP
#define QUORATE_EXAMPLE_QUORUM_LAB_CHART_HPP

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <optional>
#include <ostream>
#include <quorate/observers/detail/text.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "table.hpp"

/// Line charts as SVG.
namespace lab {

struct point {
    double x = 0;
    double y = 0;
};

/// How many bytes the character at the start of the text has; 0 if XML does not allow it, or if the
/// bytes are no UTF-8.
inline std::size_t xml_character_size(std::string_view text) {
    bool const is_barred = static_cast<unsigned char>(text[0]) < 0x20 ||
                           text.starts_with("\xEF\xBF\xBE") || text.starts_with("\xEF\xBF\xBF");
    return is_barred ? 0 : quorate::observers::utf8_size(text);
}

/// Any bytes as the text of an XML element. What XML cannot hold becomes a question mark.
inline std::string escaped(std::string_view text) {
    std::string out;
    while (!text.empty()) {
        auto const size = xml_character_size(text);
        if (size == 0) out += '?';
        else if (text[0] == '&') out += "&amp;";
        else if (text[0] == '<') out += "&lt;";
        else if (text[0] == '>') out += "&gt;";
        else out += text.substr(0, size);
        text.remove_prefix(std::max<std::size_t>(size, 1));
    }
    return out;
}

/// An SVG document that is 760 wide. It ends when the canvas is destroyed.
class canvas {
public:
    canvas(std::ostream& out, double height) : out_{out} {
        out_ << "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 760 " << fixed(height, 0)
             << "\" font-family=\"sans-serif\" font-size=\"13\">\n";
        box({0, 0}, 760, height, "white");
    }
    canvas(canvas const&) = delete;
    canvas& operator=(canvas const&) = delete;
    ~canvas() { out_ << "</svg>\n"; }

    void text(double x, double y, std::string_view words, std::string_view anchor = "start") {
        out_ << "<text x=\"" << fixed(x, 1) << "\" y=\"" << fixed(y, 1) << "\" text-anchor=\""
             << anchor << "\">" << escaped(words) << "</text>\n";
    }
    void box(point corner, double width, double height, std::string_view fill) {
        out_ << "<rect x=\"" << fixed(corner.x, 1) << "\" y=\"" << fixed(corner.y, 1)
             << "\" width=\"" << fixed(width, 1) << "\" height=\"" << fixed(height, 1)
             << "\" fill=\"" << fill << "\"/>\n";
    }
    void line(std::vector<point> const& points, std::string_view color, int width,
              bool dashed = false) {
        if (points.empty()) return;
        out_ << "<path fill=\"none\" stroke=\"" << color << "\" stroke-width=\"" << width << '"'
             << (dashed ? " stroke-dasharray=\"6 4\"" : "") << " d=\"";
        for (auto const& p : points)
            out_ << (&p == points.data() ? "M" : "L") << fixed(p.x, 1) << ' ' << fixed(p.y, 1);
        out_ << "\"/>\n";
    }

private:
    std::ostream& out_;
};

struct axis {
    struct tick {
        double at = 0;
        std::string label;
    };
    std::string name;
    std::vector<tick> ticks;  ///< ascending; the first and the last one are the ends of the axis

    /// How far along the axis a value lies: from 0 to 1 inside the frame.
    double share(double value) const {
        return (value - ticks.front().at) / (ticks.back().at - ticks.front().at);
    }
};

/// An axis with round ticks from 0 to beyond `most`.
inline axis axis_up_to(double most, std::string name) {
    if (most < 1e-300) most = 1;  // a step might round to 0
    auto step = std::pow(10.0, std::floor(std::log10(most / 6)));
    for (double const factor : {2.0, 2.5, 2.0})
        if (6 * step < most) step *= factor;
    axis a{std::move(name), {}};
    for (int i = 0; (i - 1) * step < 1.01 * most; ++i)
        a.ticks.push_back({i * step, significant(i * step, 3)});
    return a;
}

struct series {
    std::string name;
    std::string_view color;
    bool dashed = false;
    std::vector<point> points;
};

struct chart {
    static constexpr double left = 70;
    static constexpr double right = 520;
    static constexpr double top = 40;
    static constexpr double bottom = 300;

    std::string title;  ///< it names what the y axis shows
    axis x;
    axis y;
    std::vector<series> lines;
};

inline std::string_view color_of(std::size_t i) {
    static constexpr std::string_view colors[] = {"#1f77b4", "#d62728", "#2ca02c", "#9467bd",
                                                  "#ff7f0e", "#17becf", "#8c564b", "#7f7f7f"};
    return colors[i % 8];
}

/// A rising line from where it crosses the height `floor`: what lies below is left out.
inline std::vector<point> above(double floor, std::vector<point> points) {
    auto first = std::ranges::find_if(points, [&](point p) { return p.y >= floor; });
    if (first != points.begin() && first != points.end()) {
        auto const inside = *first--;
        first->x += (inside.x - first->x) * (floor - first->y) / (inside.y - first->y);
        first->y = floor;
    }
    points.erase(points.begin(), first);
    return points;
}

inline bool coincide(series const& a, series const& b) {
    return std::ranges::equal(a.points, b.points, [](point p, point q) {
        return std::abs(p.x - q.x) + std::abs(p.y - q.y) <= 1e-9 * (std::abs(p.x) + std::abs(p.y));
    });
}

/// Draws the chart into the first 345 of the canvas's height, and its legend to the right of it.
/// Precondition: no line leaves the frame, but at its start through the bottom.
inline void draw_chart(canvas& page, chart const& c) {
    auto const x_of = [&](double x) {
        return chart::left + c.x.share(x) * (chart::right - chart::left);
    };
    auto const y_of = [&](double y) {
        return chart::bottom - c.y.share(y) * (chart::bottom - chart::top);
    };
    page.text(chart::left, 22, c.title);
    for (auto const& [at, label] : c.x.ticks) {
        page.line({{x_of(at), chart::top}, {x_of(at), chart::bottom}}, "#dddddd", 1);
        page.text(x_of(at), chart::bottom + 18, label, "middle");
    }
    for (auto const& [at, label] : c.y.ticks) {
        page.line({{chart::left, y_of(at)}, {chart::right, y_of(at)}}, "#dddddd", 1);
        page.text(chart::left - 8, y_of(at) + 4, label, "end");
    }
    page.text((chart::left + chart::right) / 2, chart::bottom + 38, c.x.name, "middle");
    auto legend = chart::top + 6;
    for (auto const& line : c.lines) {
        auto points = above(c.y.ticks.front().at, line.points);
        for (auto& p : points) p = {x_of(p.x), y_of(p.y)};
        // A line that a later one would hide is drawn wider.
        bool const is_hidden =
            std::any_of(&line + 1, c.lines.data() + c.lines.size(),
                        [&](series const& later) { return coincide(line, later); });
        page.line(points, line.color, is_hidden ? 6 : 2, line.dashed);
        page.line({{536, legend}, {556, legend}}, line.color, 3, line.dashed);
        page.text(564, legend + 5, line.name);
        legend += 24;
    }
}

}  // namespace lab

#endif
