// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The next release of stock.cpp. It replaces that program while the cluster runs
// (doc/changing_a_service.md).
// clang-format off
#include <map>
#include <quorate/serve.hpp>

struct stock {
    struct add { std::string article; std::uint32_t count; };
    struct take {
        std::string article;
        std::uint32_t count;
        quorate::since<2, std::uint32_t> keep{};  // new: how many must remain
        quorate::since<2, quorate::user> by{};    // new: the server fills it in
    };
    struct clear { std::string article; };        // new: returns how many were removed
    using command = std::variant<add, take, quorate::release<2>, clear>;
    using result = bool;

    struct left { std::string article; };
    struct details { std::string article; };      // new
    using query = std::variant<left, details>;
    struct report {
        std::uint64_t count;
        quorate::since<2, bool> is_low{};
        quorate::since<2, std::string> last_taker{};
    };

    bool apply(add const& a) { counts[a.article] += a.count; return true; }
    bool apply(take const& t) {
        if (answer(left{t.article}) < std::uint64_t{t.count} + *t.keep) return false;
        counts[t.article] -= t.count;
        (*last_takers)[t.article] = t.by->name;
        return true;
    }
    std::uint64_t apply(clear const& c) { return std::exchange(counts[c.article], 0); }

    std::uint64_t answer(left const& q) const {
        return counts.contains(q.article) ? counts.at(q.article) : 0;
    }
    report answer(details const& q) const {
        auto const count = answer(left{q.article});
        return {count, count < 10,
                last_takers->contains(q.article) ? last_takers->at(q.article) : ""};
    }

    std::map<std::string, std::uint64_t> counts;
    quorate::since<2, std::map<std::string, std::string>> last_takers{};  // new
};

int main(int argc, char** argv) { return quorate::serve<stock>(argc, argv, {.version = "2.0"}); }
