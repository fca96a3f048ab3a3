// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_TABLE_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_TABLE_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/detail/utf8.hpp>
#include <string>
#include <vector>

/// The table printer of all tools.
namespace quoratectl {

using table_row = std::vector<std::string>;

/// Escapes and aligns the cells, with `gap` blanks between columns. `is_number(column)` selects the
/// columns that are aligned to the right. Precondition: there is a first row, and none is longer.
template <class IsNumber>
std::string aligned(std::vector<table_row> rows, IsNumber is_number, std::size_t gap = 2) {
    // Longer cells are not padded to, so that one of them cannot multiply the size of the table.
    constexpr std::size_t width_max = 300;
    auto const characters = [](std::string const& utf8) {
        return static_cast<std::size_t>(std::ranges::count_if(
            utf8, [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80; }));
    };
    std::vector<std::size_t> width(rows.front().size());
    for (auto& row : rows)
        for (std::size_t i = 0; i < row.size(); ++i) {
            row[i] = quorate::codecs::printable_utf8(row[i]);
            if (row[i].size() <= width_max) width[i] = std::max(width[i], characters(row[i]));
        }
    std::string out;
    for (auto const& row : rows) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            std::string const blanks(width[i] - std::min(width[i], characters(row[i])), ' ');
            out.append(i == 0 ? 0 : gap, ' ');
            out += is_number(i) ? blanks + row[i] : row[i] + (i + 1 == row.size() ? "" : blanks);
        }
        out += "\n";
    }
    return out;
}

}  // namespace quoratectl

#endif
