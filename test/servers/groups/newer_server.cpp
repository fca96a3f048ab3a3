// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
//
// The next release of shard_server, for levels.py: its state machine gains a command, a query, and
// fields in a command, an answer and the state.
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/since.hpp>
#include <string>
#include <variant>

#define shard older_shard  // NOLINT(readability-identifier-naming)
#include "../../../example/shards/shard.hpp"
#undef shard

struct shard {
    struct put {
        std::string key;
        std::string value;
        quorate::since<2, bool> keep_existing{};
    };
    struct erase {
        std::string key;
    };
    using command = std::variant<put, quorate::release<2>, erase>;
    using result = void;

    using get = older_shard::get;
    using count = older_shard::count;
    struct usage {};
    using query = std::variant<get, count, usage>;
    struct report {
        std::uint64_t rows;
        quorate::since<2, std::uint64_t> bytes{};
        quorate::since<2, std::uint64_t> puts{};
    };

    void apply(put const& row) {
        if (!*row.keep_existing || !rows.contains(row.key)) rows[row.key] = row.value;
        ++*puts;  // hosts get this program at different entries, so only the upgrade aligns it
    }
    bool apply(erase const& row) { return rows.erase(row.key) != 0; }

    std::optional<std::string> answer(get const& q) const {
        auto const row = rows.find(q.key);
        return row == rows.end() ? std::nullopt : std::optional{row->second};
    }
    std::uint64_t answer(count /*query*/) const { return rows.size(); }
    report answer(usage /*query*/) const {
        report r{.rows = rows.size(), .puts = puts};
        for (auto const& row : rows) *r.bytes += row.second.size();
        return r;
    }

    std::map<std::string, std::string> rows;
    quorate::since<2, std::uint64_t> puts{};
};

#include "../../../example/shards/server.cpp"  // NOLINT(bugprone-suspicious-include)
