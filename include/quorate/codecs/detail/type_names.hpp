// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_TYPE_NAMES_HPP
#define QUORATE_CODECS_DETAIL_TYPE_NAMES_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/codecs/detail/name_place.hpp>
#include <quorate/codecs/detail/outline.hpp>
#include <quorate/codecs/detail/type_rows.hpp>
#include <quorate/codecs/writer.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::codecs {

/// Where the names are in a program's commands and results. Fingerprints have no names, so only
/// this shows that two parts of equal structure have changed places
/// (rule: stored-bytes-keep-their-type). Immutable, so any thread may use it.
class type_names {
public:
    /// `commands` is a variant. `result` is null if there is none.
    [[gnu::cold]] type_names(outline const& commands, outline const* result) {
        std::uint32_t release = 1;
        std::uint32_t level = 0;
        for (std::size_t at = 0; at <= commands.parts.size(); ++at) {
            if (at != 0) {
                auto const& type = *commands.parts[at - 1].type;
                if (type.is != kind::release) continue;
                release = type.extent;
                level = static_cast<std::uint32_t>(at);
            }
            add(commands, false, release, level);
            if (result) add(*result, true, release, level);
        }
        // A handshake may have no room for all, so the commands themselves come first.
        writer out;
        for (bool const is_command : {true, false})
            for (std::size_t at = 0; at < places_.size(); ++at) {
                if (uses_[at].is_command != is_command) continue;
                out.u32(places_[at].key);
                out.u8(places_[at].position);
            }
        encoded_.assign(reinterpret_cast<char const*>(out.view().data()), out.size());
    }

    std::vector<name_place> const& all() const { return places_; }
    /// Those that a log can depend on, while a cluster may use so many commands and results.
    [[gnu::cold]] std::vector<name_place> in_use(std::uint32_t commands,
                                                 std::uint32_t results) const {
        std::vector<name_place> out;
        for (std::size_t at = 0; at < places_.size(); ++at)
            if (uses_[at].commands <= commands && uses_[at].results <= results)
                out.push_back(places_[at]);
        return out;
    }

    /// For a handshake. Any prefix of whole places is valid too.
    std::string const& encoded() const { return encoded_; }

private:
    /// How many alternatives must be enabled before a place is in use.
    struct use {
        std::uint32_t commands = 0;
        std::uint32_t results = 0;
        bool is_command = false;  ///< the place is that of a whole command
    };

    /// Adds what is new in this release, which begins at this level.
    [[gnu::cold]] void add(outline const& of, bool is_result, std::uint32_t release,
                           std::uint32_t level) {
        type_rows rows;
        add_rows(of, {is_result ? "r" : "c", is_result ? "result" : "", {}}, release, rows);
        for (std::size_t at = 1; at < rows.size(); ++at) {
            auto const& row = rows[at];
            if (row.name.empty() || row.release != release) continue;
            auto const alternatives =
                of.is == kind::variant ? static_cast<unsigned char>(row.place[1]) + 1U : 1U;
            places_.push_back(place_of(rows, at));
            uses_.push_back(is_result
                                ? use{level, alternatives}
                                : use{std::max(level, alternatives), 0, row.place.size() == 2});
        }
    }

    std::vector<name_place> places_;
    std::vector<use> uses_;  ///< one for each place
    std::string encoded_;
};

/// They are never destroyed, because a node may outlive any static object. Any thread may call it.
[[gnu::cold]] inline type_names const& names_of(command_outlines& types) {
    if (auto const* const known = types.names.load()) return *known;
    auto made = std::make_unique<type_names const>(*types.commands, types.result);
    type_names const* other = nullptr;
    return types.names.compare_exchange_strong(other, made.get()) ? *made.release() : *other;
}

}  // namespace quorate::inline v1::codecs

#endif
