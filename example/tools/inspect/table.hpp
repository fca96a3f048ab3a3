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
#include <quorate/detail/utf8.hpp>
#include <string>
#include <string_view>
#include <tools/quoratectl/common/table.hpp>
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
    return quorate::codecs::printable_utf8(v.get_string());
}

/// Numbers stand on the right of their column, texts on the left.
inline std::string as_table(boost::json::array const& rows) {
    std::string out;
    if (rows.front().is_string()) {
        for (auto const& row : rows) out += "  " + as_cell(row) + "\n";
        return out;
    }
    // The empty first column indents the table.
    std::vector<quoratectl::table_row> cells(rows.size() + 1, {""});
    std::vector<bool> is_number{false};
    for (auto const& [name, value] : rows.front().as_object()) {
        cells[0].push_back(as_words(name));
        is_number.push_back(!value.is_string());
    }
    for (std::size_t i = 0; i < rows.size(); ++i)
        for (auto const& [name, value] : rows[i].as_object())
            cells[i + 1].push_back(as_cell(value));
    return quoratectl::aligned(cells, [&](std::size_t i) -> bool { return is_number[i]; });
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
