// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_SERVED_LEASES_HPP
#define QUORATE_TEST_SUPPORT_SERVED_LEASES_HPP

#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/deadlines.hpp>
#include <quorate/service/machine/watch_keys.hpp>
#include <variant>

namespace served_test {

/// A timed machine with everything that a service looks for. A command follows the stamp, as it
/// does in a later release of a service.
struct leases {
    struct grant {
        std::uint32_t key = 0;
        std::uint32_t ms = 0;
    };
    struct renew {
        std::uint32_t key = 0;
        std::uint32_t ms = 0;
    };
    struct is_held {
        std::uint32_t key = 0;
    };
    struct count {};  ///< depends on all keys
    using command = std::variant<grant, quorate::with_time, renew>;
    using query = std::variant<is_held, count>;

    static bool urgent(renew const&) { return true; }
    static void query_keys(is_held q, quorate::watch_keys& keys) { keys.add(q.key); }
    /// With its deduced return type, even a test of this function fails to compile for a stamp.
    static auto changed_keys(auto const& c, quorate::watch_keys& keys) { keys.add(c.key); }

    /// Returns the time of the command.
    quorate::cluster_time apply(grant const& g, quorate::context const& at) {
        expiry.set(g.key, at.now + std::chrono::milliseconds{g.ms});
        return at.now;
    }
    bool apply(renew const& r, quorate::context const& at) {
        if (!expiry.find(r.key)) return false;
        expiry.set(r.key, at.now + std::chrono::milliseconds{r.ms});
        return true;
    }
    std::optional<quorate::cluster_time> next_deadline() const { return expiry.earliest(); }
    void on_deadline(quorate::context const& at) { expiry.take_due(at.now); }

    bool answer(is_held q) const { return expiry.find(q.key).has_value(); }
    std::uint64_t answer(count) const { return expiry.size(); }

    quorate::deadlines<std::uint32_t> expiry;
};

}  // namespace served_test

#endif
