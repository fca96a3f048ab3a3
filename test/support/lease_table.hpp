// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_LEASE_TABLE_HPP
#define QUORATE_TEST_SUPPORT_LEASE_TABLE_HPP

#include <cstdint>
#include <map>
#include <optional>
#include <quorate/deadlines.hpp>
#include <variant>

namespace quorate_test {

/// A timed machine that remembers when each lease has ended.
struct lease_table {
    struct grant {
        std::uint32_t key = 0;
        quorate::duration length{};
    };
    struct renew {
        std::uint32_t key = 0;
        quorate::duration length{};
    };
    struct read_time {};
    using command = std::variant<grant, renew, read_time, quorate::with_time>;

    quorate::cluster_time apply(grant const& g, quorate::context const& at) {
        expiry.set(g.key, at.now + g.length);
        return at.now;
    }
    bool apply(renew const& r, quorate::context const& at) {
        if (expiry.find(r.key) <= at.now) return false;
        expiry.set(r.key, at.now + r.length);
        return true;
    }
    static quorate::cluster_time apply(read_time, quorate::context const& at) { return at.now; }
    static bool urgent(renew const&) { return true; }

    std::optional<quorate::cluster_time> next_deadline() const { return expiry.earliest(); }
    void on_deadline(quorate::context const& at) {
        ++deadline_calls;
        for (auto const key : expiry.take_due(at.now)) ended[key] = at.now;
    }

    quorate::deadlines<std::uint32_t> expiry;
    std::map<std::uint32_t, quorate::cluster_time> ended;
    std::uint64_t deadline_calls = 0;
};

}  // namespace quorate_test

#endif
