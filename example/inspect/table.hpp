// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_INSPECT_TABLE_HPP
#define QUORATE_EXAMPLE_INSPECT_TABLE_HPP

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>
#include <cstddef>
#include <quorate/service/text/escape.hpp>
#include <string>
#include <string_view>
#include <vector>

/// Shows a JSON object to people: a line for each value, and a table for each list.
namespace inspect {

inline std::string as_words(std::string_view name) {
    std::string words{name};
    std::ranges::replace(words, '_', ' ');
    return words;
}
inline std::string as_cell(boost::json::value const& v) {
    if (!v.is_string()) return boost::json::serialize(v);
    return quorate::service::terminal_text(v.get_string());
}

/// Numbers stand on the right of their column, texts on the left.
inline std::string as_table(boost::json::array const& rows) {
    std::string out;
    if (rows.front().is_string()) {
        for (auto const& row : rows) out += "  " + as_cell(row) + "\n";
        return out;
    }
    std::vector<std::vector<std::string>> cells(rows.size() + 1);
    for (auto const& [name, value] : rows.front().as_object()) cells[0].push_back(as_words(name));
    for (std::size_t i = 0; i < rows.size(); ++i)
        for (auto const& [name, value] : rows[i].as_object())
            cells[i + 1].push_back(as_cell(value));
    std::vector<std::size_t> widths(cells[0].size());
    for (auto const& row : cells)
        for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
    for (auto const& row : cells) {
        std::string line;
        std::size_t column = 0;
        for (auto const& [name, value] : rows.front().as_object()) {
            std::string const blanks(widths[column] - row[column].size(), ' ');
            line += value.is_string() ? "  " + row[column] + blanks : "  " + blanks + row[column];
            ++column;
        }
        out += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
    }
    return out;
}

inline std::string as_text(boost::json::object const& all) {
    std::size_t width = 0;
    for (auto const& [name, value] : all) width = std::max(width, name.size());
    std::string out;
    bool is_behind_table = false;
    for (auto const& [name, value] : all) {
        auto const words = as_words(name);
        auto const* const rows = value.if_array();
        bool const is_table = rows && !rows->empty();
        if (is_table || is_behind_table) out += "\n";
        if (is_table) out += words + "\n" + as_table(*rows);
        else
            out += words + std::string(width + 2 - words.size(), ' ') +
                   (rows ? "none" : as_cell(value)) + "\n";
        is_behind_table = is_table;
    }
    return out;
}

}  // namespace inspect

#endif
