// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_LOCKS_SUBJECT_HPP
#define QUORATE_TEST_SIM_LOCKS_SUBJECT_HPP

#include <cstddef>
#include <cstdint>
#include <programs/locks/locks.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/sim/subject.hpp>
#include <string>

namespace quorate_test {

/// Claims that are seldom renewed or released. Their leases end all through a run, and after it.
struct careless_claims {
    static locks::command command(quorate::sim::random& dice, std::uint64_t number,
                                  std::size_t size) {
        auto const lock = "lock " + std::to_string(dice.below(3));
        auto const id = std::to_string(number / 40 * 20 + dice.below(20));  // released IDs end
        if (dice.chance(1, 8)) return locks::release{lock, id};
        if (dice.chance(1, 4)) return locks::renew{lock, id};
        auto const lease_ms = static_cast<std::uint32_t>(100 + dice.below(25'000));
        return locks::acquire{lock, id, lease_ms, std::string(size / 16, 'x')};
    }
};

struct locks_subject : quorate::sim::default_subject {
    using machine = locks;
    using workload = careless_claims;
};

}  // namespace quorate_test

#endif
