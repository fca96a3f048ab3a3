// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The service `stock` with watch keys, for watches.py. doc/serve.md shows a part of it.
#include <cstdint>
#include <map>
#include <quorate/serve.hpp>
#include <string>
#include <variant>

namespace keyed_stock {

struct stock {
    struct add {
        std::string article;
        std::uint32_t count;
    };
    struct take {
        std::string article;
        std::uint32_t count;
    };
    struct left {
        std::string article;
    };
    using command = std::variant<add, take>;
    using result = bool;
    using query = std::variant<left>;

    static void query_keys(left const& q, quorate::watch_keys& keys) { keys.add(q.article); }
    static void changed_keys(add const& c, quorate::watch_keys& keys) { keys.add(c.article); }
    static void changed_keys(take const& c, quorate::watch_keys& keys) { keys.add(c.article); }

    bool apply(command const& c) {
        return std::visit([&](auto& each) { return run(each); }, c);
    }
    bool run(add const& a) {
        counts[a.article] += a.count;
        return true;
    }
    bool run(take const& t) {
        bool const is_there = t.count <= answer({t.article});
        if (is_there) counts[t.article] -= t.count;
        return is_there;
    }
    std::uint64_t answer(left const& q) const {
        return counts.contains(q.article) ? counts.at(q.article) : 0;
    }
    void save(quorate::writer& out) const { out(counts); }
    void load(quorate::reader& in) { in(counts); }

    std::map<std::string, std::uint64_t> counts;
};

}  // namespace keyed_stock

int main(int argc, char** argv) { return quorate::serve<keyed_stock::stock>(argc, argv); }
