// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A server with a quorum rule of its own, for rule_life.py. The environment variable RULE stands
// for an edit of the source: it selects the program's release.
#include <array>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <optional>
#include <quorate/serve.hpp>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace rule_server {

struct stock {
    struct add {
        std::string article;
        std::uint32_t count;
    };
    struct left {
        std::string article;
    };
    using command = std::variant<add>;
    using query = std::variant<left>;

    bool apply(add const& a) {
        counts[a.article] += a.count;
        return true;
    }
    std::uint64_t answer(left const& q) const {
        return counts.contains(q.article) ? counts.at(q.article) : 0;
    }

    std::map<std::string, std::uint64_t> counts;
};

bool release_is(std::string_view name) {
    static char const* const release = std::getenv("RULE");
    return release && release == name;
}

}  // namespace rule_server

#ifdef OWN_TYPE  // this compiles a node engine of its own

namespace rule_server {

/// Three voters, of which the one in seat `Derived::primary()` and one more are a quorum.
template <class Derived>
struct three_seats {
    std::array<quorate::node_id, 3> seats{};

    std::span<quorate::node_id const> members() const { return seats; }
    bool is_quorum(quorate::slot_set s) const {
        return s.contains(Derived::primary()) && s.size() >= 2;
    }
    bool operator==(three_seats const&) const = default;
    void encode(quorate::writer& out) const {
        for (auto const id : seats) out.number(id);
    }
    static std::optional<Derived> decode(quorate::reader& in) {
        Derived q;
        for (auto& id : q.seats) id = in.number<quorate::node_id>();
        return quorate::id_list::make(q.seats) ? std::optional{q} : std::nullopt;
    }
};
struct first_leads : three_seats<first_leads> {
    static constexpr std::string_view name = "first_leads";
    static std::size_t primary() { return release_is("edited") ? 1 : 0; }
};
struct second_leads : three_seats<second_leads> {
    static constexpr std::string_view name = "second_leads";
    static std::size_t primary() { return 1; }
};

struct policies : quorate::serve_policies {
    using quorum = quorate::one_of<first_leads, second_leads>;
};

policies::quorum first_quorum(std::vector<quorate::first_member> const& members) {
    if (members.size() != 3) throw std::invalid_argument{"there must be three voters"};
    std::array const seats{members[0].id, members[1].id, members[2].id};
    if (release_is("renamed")) return second_leads{{seats}};
    return first_leads{{seats}};
}

}  // namespace rule_server

int main(int argc, char** argv) {
    using namespace rule_server;
    return quorate::serve<stock, policies>(argc, argv, {.first_quorum = first_quorum});
}

#else

int main(int argc, char** argv) {
    using rule_server::release_is, rule_server::stock;
    if (release_is("edited")) {
        auto const elects = [](quorate::votes v) { return v.count() * 2 > v.total(); };
        auto const commits = [=](quorate::votes v) {
            return elects(v) && v.in_zone("east") >= 1 && v.in_zone("west") >= 1;
        };
        return quorate::serve<stock>(argc, argv, {.rule = {commits, elects}});
    }
    auto const in_two_zones = [](quorate::votes v) {
        return v.count() * 2 > v.total() && v.zones() >= 2;
    };
    return quorate::serve<stock>(argc, argv, {.rule = in_two_zones});
}

#endif
