// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A server that adds what a program can add to serve: a flag, a machine with a setting, a limit,
// and a command that only the program itself proposes. doc/serve.md links to it.
#include <boost/asio/detached.hpp>
#include <cstdint>
#include <quorate/admission.hpp>
#include <quorate/serve_tls.hpp>
#include <stdexcept>
#include <string>
#include <variant>

namespace serve_sample {

struct tickets {
    struct sell {
        std::uint32_t count;
    };
    struct reopen {};
    struct note_leader {};
    struct sold {};
    struct leaders {};
    using command = std::variant<sell, reopen, note_leader>;
    using result = bool;
    using query = std::variant<sold, leaders>;

    static quorate::right needs(command const& c) {
        if (std::holds_alternative<note_leader>(c)) return quorate::right::program;
        return std::holds_alternative<reopen>(c) ? quorate::right::admin : quorate::right::write;
    }
    static quorate::admission admissible(command const& c) {
        auto const* const s = std::get_if<sell>(&c);
        if (s && s->count == 0) return quorate::admission::refuse("count must be at least 1");
        return true;
    }

    result apply(command const& c) {
        if (std::holds_alternative<reopen>(c)) count = 0;
        if (std::holds_alternative<note_leader>(c)) leader_count += weight;
        auto const* const s = std::get_if<sell>(&c);
        if (s && count + s->count > seats) return false;
        if (s) count += s->count;
        if (s && s->count == 13) throw std::runtime_error{"unlucky"};  // a bug, for --salvage
        return true;
    }
    std::uint64_t answer(sold) const { return count; }
    std::uint64_t answer(leaders) const { return leader_count; }
    void save(quorate::writer& out) const { out(count, leader_count); }
    void load(quorate::reader& in) { in(count, leader_count); }

    std::uint32_t seats = 0;   // a setting, which must be the same on every server
    std::uint32_t weight = 1;  // another, which changes the state but no result
    std::uint64_t count = 0;
    std::uint64_t leader_count = 0;
};

}  // namespace serve_sample

#ifdef OWN_POLICIES  // this compiles a node engine of its own

using serve_sample::tickets;

#include <quorate/quorums/weighted.hpp>

struct policies : quorate::serve_policies {
    using quorum = quorate::weighted;
};

int main(int argc, char** argv) {
    auto const first = [](auto const& members) {
        if (members.size() == 1) return quorate::weighted::of(members);
        return quorate::weighted::of({{1, 2}, {2, 1}, {3, 1}});  // {id, weight}
    };
    return quorate::serve<tickets, policies>(argc, argv, {.first_quorum = first});
}

#else

int main(int argc, char** argv) {
    using namespace serve_sample;
    std::uint32_t seats = 100;
    std::uint32_t weight = 1;
    std::uint32_t sold = 0;
    auto const make = [&](quorate::service::process_options const&) {
        return tickets{seats, weight, sold};
    };
    return quorate::serve<tickets, quorate::with_tls>(
        argc, argv, make,
        {.name = "tickets",
         .summary = "sells each seat once",
         .flags = {{"--seats", "N", "how many there are", quorate::service::number_into(seats)},
                   {"--sold", "N", "before the start", quorate::service::number_into(sold)},
                   {"--weight", "N", "of each leader", quorate::service::number_into(weight)}},
         .configure = [](auto&,
                         quorate::server_options& port) { port.limits.body_bytes_max = 999; },
         .use_node =
             [](auto& node) {
                 node.async_lead([&node](quorate::error_code ec, quorate::office) {
                     if (!ec) node.async_propose(tickets::note_leader{}, boost::asio::detached);
                 });
             },
         .version = "1.4.2"});
}

#endif
