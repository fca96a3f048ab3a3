// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
// clang-format off
#include <map>
#include <quorate/serve.hpp>

struct stock {
    struct add { std::string article; std::uint32_t count; };
    struct take { std::string article; std::uint32_t count; };
    struct left { std::string article; };
    using command = std::variant<add, take>;
    using query = std::variant<left>;

    bool apply(add const& a) { counts[a.article] += a.count; return true; }
    bool apply(take const& t) {
        bool const is_there = t.count <= answer({t.article});
        if (is_there) counts[t.article] -= t.count;
        return is_there;
    }
    std::uint64_t answer(left const& q) const {
        return counts.contains(q.article) ? counts.at(q.article) : 0;
    }
    std::map<std::string, std::uint64_t> counts;
};

int main(int argc, char** argv) { return quorate::serve<stock>(argc, argv); }
