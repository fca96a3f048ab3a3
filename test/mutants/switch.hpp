// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_MUTANTS_SWITCH_HPP
#define QUORATE_TEST_MUTANTS_SWITCH_HPP

#include <algorithm>
#include <cstddef>
#include <cstdio>
#include <cstdlib>
#include <iterator>
#include <mutants/names.hpp>
#include <utility>

/// Which bug of table.txt is on: the one that QUORATE_MUTANT names, or none. Only programs of the
/// build with the bugs include this (apply.py).
namespace mutants {

inline mutant from_environment() {
    char const* const name = std::getenv("QUORATE_MUTANT");
    if (!name || !*name) return none;
    auto const* const at = std::ranges::find(names, name);
    if (at == std::ranges::end(names)) {
        // A run without the bug would look as if no test noticed it.
        std::fprintf(stderr, "QUORATE_MUTANT=%s: there is no such mutant\n", name);
        std::exit(2);
    }
    return static_cast<mutant>(at - std::ranges::begin(names));
}

/// Also notes whose code the run has reached. With QUORATE_REACHED, the program prints those names
/// at its end, so that a search for a killer can leave out the tests that cannot notice a mutant.
struct selection {
    mutant which = from_environment();
    bool is_reached[std::size(names)]{};

    bool operator==(mutant m) {
        __atomic_store_n(&is_reached[m], true, __ATOMIC_RELAXED);  // quick also with -O0
        return m == which;
    }
    ~selection() {
        if (!std::getenv("QUORATE_REACHED")) return;
        for (std::size_t m = 0; m < std::size(names); ++m)
            if (is_reached[m]) std::printf("reached %s\n", names[m].data());
    }
};
inline selection on;

/// The one that is on while this lives.
class only {
public:
    explicit only(mutant m) : before_{std::exchange(on.which, m)} {}
    only(only const&) = delete;
    only& operator=(only const&) = delete;
    ~only() { on.which = before_; }

private:
    mutant before_;
};

}  // namespace mutants

#endif
