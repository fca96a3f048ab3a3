// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
//
// The next version of shard_server, for levels.py: its state machine has one more command.
#include <string>
#include <variant>

#define shard older_shard  // NOLINT(readability-identifier-naming)
#include "../../example/shards/shard.hpp"
#undef shard

struct shard : older_shard {
    struct erase {
        std::string key;
    };
    using command = std::variant<put, erase>;

    void apply(command const& c) {
        if (auto const* const row = std::get_if<put>(&c)) older_shard::apply(*row);
        else rows.erase(std::get<erase>(c).key);
    }
};

#include "../../example/shards/server.cpp"  // NOLINT(bugprone-suspicious-include)
