// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A part of the stock service, with distinct terms and a leased, joint quorum system.
#include <chrono>
#include <cstdint>
#include <map>
#include <quorate/clocks/boottime.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/joint.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/serve.hpp>
#include <string>
#include <variant>

namespace leased_server {

struct counts {
    struct add {
        std::string article;
        std::uint32_t count;
    };
    struct left {
        std::string article;
    };
    using command = std::variant<add>;
    using result = std::uint64_t;
    using query = std::variant<left>;

    result apply(add const& a) { return of[a.article] += a.count; }
    std::uint64_t answer(left const& q) const {
        return of.contains(q.article) ? of.at(q.article) : 0;
    }
    std::map<std::string, std::uint64_t> of;
};

using rule = quorate::joint<quorate::majority, quorate::flexible>;

struct policies : quorate::serve_policies {
    using quorum = quorate::leased<rule>;
    using terms = quorate::distinct_terms;
    using clock = quorate::clocks::boottime;
};

}  // namespace leased_server

int main(int argc, char** argv) {
    namespace own = leased_server;
    auto const first = [](auto const& members) {
        own::rule const both{quorate::majority::of(members), quorate::flexible::of(members)};
        return own::policies::quorum{both, std::chrono::milliseconds{200}};
    };
    return quorate::serve<own::counts, own::policies>(argc, argv, {.first_quorum = first});
}
