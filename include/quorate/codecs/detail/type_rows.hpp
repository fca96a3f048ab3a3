// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_TYPE_ROWS_HPP
#define QUORATE_CODECS_DETAIL_TYPE_ROWS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/detail/fingerprint.hpp>
#include <quorate/codecs/detail/name_place.hpp>
#include <quorate/codecs/detail/outline.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/shared_bytes.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Lists the parts of a type, and finds the edits after which stored bytes would get another
/// meaning (rule: stored-bytes-keep-their-type). Pure.
namespace quorate::inline v1::codecs {

/// One part of a type.
struct type_row {
    std::string place;  ///< a byte for each position, from the outermost part on
    std::string name;
    std::string type;           ///< without its parts, such as "vector<>"; empty for an enumerator
    std::uint32_t release = 1;  ///< from which it exists; this is not recorded
};
/// Each row is followed by those of its parts.
using type_rows = std::vector<type_row>;

/// Adds the rows of a type as it is encoded in this release. `self` lacks only its `type`.
[[gnu::cold]] inline void add_rows(outline const& of, type_row self, std::uint32_t release,
                                   type_rows& out) {
    if (of.is == kind::since) {
        self.release = std::max(self.release, of.extent);
        return add_rows(*of.parts.front().type, std::move(self), release, out);
    }
    self.type = of.text ? of.text() : kind_text(of.is, of.extent, {}, {});
    out.push_back(self);
    unsigned position = 0;
    for (auto const& [name, type] : of.parts) {
        if (type && type->is == kind::since && release < type->extent) continue;
        type_row part{
            self.place + static_cast<char>(position++), std::string{name}, {}, self.release};
        if (type) add_rows(*type, std::move(part), release, out);
        else if (!name.empty()) out.push_back(std::move(part));
    }
}
inline type_rows rows_of(outline const& of, std::uint32_t release) {
    type_rows rows;
    add_rows(of, {}, release, rows);
    return rows;
}

/// Null if there is none.
inline type_row const* find_row(type_rows const& rows, std::string_view place) {
    for (auto const& row : rows)
        if (row.place == place) return &row;
    return nullptr;
}
/// The names that lead to a row, such as "products.cents".
[[gnu::cold]] inline std::string path_of(type_rows const& rows, std::string_view place) {
    std::string path;
    for (std::size_t size = 1; size <= place.size(); ++size)
        if (auto const* const row = find_row(rows, place.substr(0, size));
            row && !row->name.empty())
            path.append(path.empty() ? "" : ".").append(row->name);
    return path;
}

inline bool is_variant_row(type_row const& row) {
    return row.type == kind_text(kind::variant, 0, {}, {});
}
/// Whether `rows` describe a struct or the like that lacks this part. A variant may lack its last
/// alternatives, because a value that uses one does not decode.
inline bool lacks_part(type_rows const& rows, type_row const& part) {
    if (part.type.empty() || find_row(rows, part.place)) return false;
    auto const* const parent = find_row(rows, part.place.substr(0, part.place.size() - 1));
    return parent && !is_variant_row(*parent);
}

/// The key leaves out alternatives and enumerators, which may be appended in the same edit that
/// moves the part. Precondition: the row is not the first.
[[gnu::cold]] inline name_place place_of(type_rows const& rows, std::size_t at) {
    std::string_view const place = rows[at].place;
    fnv hash;
    hash.text(place.substr(0, place.size() - 1));
    hash.text(rows[at].name);
    type_row const* variant = nullptr;
    for (auto i = at; i < rows.size() && rows[i].place.starts_with(place); ++i) {
        auto const& row = rows[i];
        if (row.type.empty() || (variant && row.place.starts_with(variant->place))) continue;
        hash.text(row.type);
        if (is_variant_row(row)) variant = &row;
    }
    return {static_cast<std::uint32_t>(hash.value() ^ (hash.value() >> 32U)),
            static_cast<std::uint8_t>(place.back()), path_of(rows, place)};
}

[[gnu::cold]] inline shared_bytes encode_rows(type_rows const& rows) {
    writer out;
    for (auto const& row : rows)
        for (auto const* const text : {&row.place, &row.name, &row.type}) out.text(*text);
    return shared_bytes::copy_of(out.view());
}
/// Total. No rows if the bytes are invalid.
[[gnu::cold]] inline type_rows decode_rows(bytes_view bytes) {
    type_rows rows;
    for (reader in{bytes}; in.remaining() != 0;) {
        auto& row = rows.emplace_back();
        for (auto* const text : {&row.place, &row.name, &row.type}) *text = in.text();
        if (!in.ok() || (rows.size() == 1) != row.place.empty()) return {};
    }
    return rows;
}

/// Says why `own` would misread the bytes of `stored`; empty if it reads them correctly. It may
/// have other names, and more or fewer alternatives at the end of a variant.
[[gnu::cold]] inline std::string find_change(type_rows const& stored, type_rows const& own) {
    auto const name = [](type_rows const& rows, type_row const& row) {
        auto const path = path_of(rows, row.place);
        return path.empty() ? "the state" : row.name.empty() ? "a part of " + path : path;
    };
    auto const places = [](type_rows const& rows) {
        std::vector<name_place> all;
        for (std::size_t at = 1; at < rows.size(); ++at)
            if (!rows[at].name.empty()) all.push_back(place_of(rows, at));
        return all;
    };
    auto const own_places = places(own);
    if (auto const* const moved = find_moved(own_places, places(stored)))
        return moved->path + " has moved";
    for (auto const& row : stored) {
        if (lacks_part(own, row)) return name(stored, row) + " is missing";
        if (auto const* const now = find_row(own, row.place); now && now->type != row.type)
            return concat({name(own, *now), " is ", now->type, " but was saved as ", row.type});
    }
    for (auto const& row : own)
        if (lacks_part(stored, row)) return name(own, row) + " is new";
    return {};
}

}  // namespace quorate::inline v1::codecs

#endif
