// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SHARDS_SHARD_HPP
#define QUORATE_EXAMPLE_SHARDS_SHARD_HPP

#include <cstdint>
#include <map>
#include <optional>
#include <quorate/codec.hpp>
#include <string>
#include <variant>

/// The state machine of one group: some of the rows of a table. Clients include this header too.
struct shard {
    struct put {
        std::string key;
        std::string value;
    };
    struct get {
        std::string key;
    };
    struct count {};
    using command = std::variant<put>;
    using result = void;
    using query = std::variant<get, count>;

    void apply(put const& row) { rows[row.key] = row.value; }
    std::optional<std::string> answer(get const& q) const {
        auto const row = rows.find(q.key);
        return row == rows.end() ? std::nullopt : std::optional{row->second};
    }
    std::uint64_t answer(count) const { return rows.size(); }

    std::map<std::string, std::string> rows;
};

#endif
