// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A state machine of your own, under two hundred clusters' worth of faults.

#include <cstdint>
#include <iostream>
#include <map>
#include <quorate/sim/campaign.hpp>
#include <string>
#include <variant>

struct stock {  // the number of each article
    struct add {
        std::string article;
        std::uint64_t count = 0;
    };
    struct take {
        std::string article;
        std::uint64_t count = 0;
    };
    using command = std::variant<add, take>;
    std::uint64_t apply(add const& a) { return left[a.article] += a.count; }
    bool apply(take const& t) {
        if (left[t.article] < t.count) return false;
        left[t.article] -= t.count;
        return true;
    }
    std::map<std::string, std::uint64_t> left;
};
static_assert(quorate::check_state_machine<stock>());  // says in words what it lacks

struct orders {  // what its clients ask
    static stock::command command(quorate::sim::random& dice, std::uint64_t, std::size_t size) {
        auto const article = "article " + std::to_string(dice.below(5)) + std::string(size, '.');
        if (dice.below(2) == 0) return stock::add{article, dice.below(5)};
        return stock::take{article, dice.below(5)};
    }
};

struct my_world : quorate::sim::default_subject {
    using machine = stock;
    using workload = orders;
};

// own_machine [RUN]: two hundred seeds, or one run by the word that names it.
int main(int argc, char** argv) {
    quorate::sim::campaign c;
    auto const only = quorate::sim::parse_replay(argc == 2 ? argv[1] : "");
    if (argc > 1 && !only) {
        std::cerr << "own_machine: pass no argument, or the one that a failed run printed\n";
        return 2;
    }
    if (only)
        c.one(*only,
              [](auto const& r) { return quorate::sim::basic_simulation<my_world>{r}.run(); });
    else c = quorate::sim::run_seeds<my_world>(1, 200);
    std::cout << describe(c.sum) << "\n";
    bool const enough = only || c.failed || c.passed();
    if (c.failed)
        std::cout << describe(*c.failed) << "\nto replay it: " << *argv << " "
                  << to_string(c.failed->least) << "\n";
    else
        std::cout << (enough ? "no violation found\n"
                             : "no violation found, but the runs were too short to prove much\n");
    return enough && !c.failed ? 0 : 1;
}
