// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORUM_LAB_TABLE_HPP
#define QUORATE_EXAMPLE_QUORUM_LAB_TABLE_HPP

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdio>
#include <iomanip>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

namespace lab {

/// One row of a table, and one column for each thing that is compared.
class table {
public:
    explicit table(std::vector<std::string> heads) : heads_{std::move(heads)} {}
    void row(std::string label, std::vector<std::string> cells) {
        rows_.push_back({std::move(label), std::move(cells)});
    }
    void print(std::ostream& out) const {
        std::size_t left = 0;
        std::vector<std::size_t> widths;
        widths.reserve(heads_.size());
        for (auto const& h : heads_) widths.push_back(columns(h));
        for (auto const& [label, cells] : rows_) {
            left = std::max(left, columns(label));
            for (std::size_t i = 0; i < cells.size(); ++i)
                widths[i] = std::max(widths[i], columns(cells[i]));
        }
        auto const line = [&](std::string const& label, std::vector<std::string> const& cells) {
            out << label << std::string(left - columns(label), ' ');
            for (std::size_t i = 0; i < cells.size(); ++i)
                out << std::string(widths[i] + 3 - columns(cells[i]), ' ') << cells[i];
            out << '\n';
        };
        line("", heads_);
        for (auto const& [label, cells] : rows_) line(label, cells);
    }

private:
    /// The characters of a text in UTF-8.
    static std::size_t columns(std::string const& text) {
        return static_cast<std::size_t>(std::ranges::count_if(
            text, [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80; }));
    }

    struct entry {
        std::string label;
        std::vector<std::string> cells;
    };
    std::vector<std::string> heads_;
    std::vector<entry> rows_;
};

inline std::string fixed(double value, int digits) {
    char text[40];
    std::snprintf(text, sizeof text, "%.*f", digits, value);
    return text;
}

/// A number with so many significant digits, but with all digits before the point.
inline std::string significant(double value, int digits) {
    if (std::abs(value) >= std::pow(10.0, digits - 1)) return fixed(value, 0);
    char text[40];
    std::snprintf(text, sizeof text, "%.*g", digits, value);
    return text;
}

}  // namespace lab

#endif
