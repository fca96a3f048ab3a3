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
#include <tools/quoratectl/common/table.hpp>
#include <utility>
#include <vector>

namespace lab {

/// One row of a table, and one column for each thing that is compared.
class table {
public:
    explicit table(std::vector<std::string> heads) { row("", std::move(heads)); }
    void row(std::string label, std::vector<std::string> cells) {
        cells.insert(cells.begin(), std::move(label));
        rows_.push_back(std::move(cells));
    }
    void print(std::ostream& out) const {
        auto const is_number = [](std::size_t column) { return column != 0; };
        out << quoratectl::aligned(rows_, is_number, 3);
    }

private:
    std::vector<quoratectl::table_row> rows_;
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
