// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// C++ clients of several releases, for upgrade.py. QUORATE_TOKEN has the token.
//
//     upgrade_client HOST:PORT VERB ARGUMENT...
//
// `run` has the verbs. Each prints its result, and a watch prints every answer that it gets.
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <exception>
#include <iostream>
#include <quorate/client.hpp>
#include <stdexcept>
#include <string>
#include <variant>
#include <vector>
#include "programs/sqlite/interface.hpp"

namespace upgrade_client {

using boost::asio::use_future;

// clang-format off
struct stock {
    struct add { std::string article; std::uint32_t count; };
    struct take {
        std::string article;
        std::uint32_t count;
        quorate::since<2, std::uint32_t> keep{};
        quorate::since<2, quorate::user> by{};
    };
    struct clear { std::string article; };
    using command = std::variant<add, take, quorate::release<2>, clear>;
    using result = bool;
    bool apply(add const&);
    bool apply(take const&);
    std::uint64_t apply(clear const&);

    struct left { std::string article; };
    struct details { std::string article; };
    struct report {
        std::uint64_t count;
        quorate::since<2, bool> is_low{};
        quorate::since<2, std::string> last_taker{};
    };
    using query = std::variant<left, details>;
    std::uint64_t answer(left const&) const;
    report answer(details const&) const;
};

/// A client of release 1 that knows the query `details`, but not the later fields of its answer.
struct old_stock {
    struct take { std::string article; std::uint32_t count; };
    struct report { std::uint64_t count; };
    using command = std::variant<stock::add, take>;
    using result = bool;
    using query = std::variant<stock::left, stock::details>;
    std::uint64_t answer(stock::left const&) const;
    report answer(stock::details const&) const;
};

/// The same for sqlite_next.cpp.
struct old_database {
    struct is_audited {};
    using command = std::variant<sql::execute, sql::migrate>;
    using result = sql::execution;
    using query = std::variant<sql::select, is_audited>;
    sql::selection answer(sql::select const&) const;
    bool answer(is_audited) const;
};
// clang-format on

std::ostream& operator<<(std::ostream& out, stock::report const& r) {
    return out << r.count << ' ' << *r.is_low << " '" << *r.last_taker << "'";
}
std::ostream& operator<<(std::ostream& out, old_stock::report const& r) { return out << r.count; }

class clients {
public:
    explicit clients(std::string const& address) {
        options_.servers = {address};
        // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread changes the environment
        if (auto const* const token = std::getenv("QUORATE_TOKEN")) options_.token = token;
    }

    void run(std::string const& verb, std::vector<std::string> const& words) {
        auto const number = [&](std::size_t i) {
            return static_cast<std::uint32_t>(std::stoul(words.at(i)));
        };
        if (verb == "take" || verb == "take-without-session") {  // ARTICLE COUNT KEEP USER
            options_.use_sessions = verb == "take";
            stock::take const take{words.at(0), number(1), number(2), quorate::user{words.at(3)}};
            bool const is_taken = propose<stock>(take);
            std::cout << is_taken << '\n';
        } else if (verb == "clear") {
            std::uint64_t const removed = propose<stock>(stock::clear{words.at(0)});
            std::cout << removed << '\n';
        } else if (verb == "old-execute") {
            auto const done = propose<old_database>(sql::execute{{{words.at(0)}}});
            std::cout << done.statements.at(0).changes << '\n';
        } else if (verb == "watch") {
            watch<stock>(stock::details{words.at(0)});
        } else if (verb == "old-watch") {
            watch<old_stock>(stock::details{words.at(0)});
        } else if (verb == "old-watch-audit") {
            watch<old_database>(old_database::is_audited{});
        } else {
            throw std::invalid_argument{"there is no verb " + verb};
        }
    }
    ~clients() { thread_.join(); }  // until the session is closed

private:
    template <class M, class Command>
    quorate::proposal_result<M, Command> propose(Command const& c) {
        quorate::client<M> client{thread_.get_executor(), options_};
        return client.async_propose(c, use_future).get();
    }
    template <class M, class Query>
    void watch(Query const& q) {
        quorate::client<M> client{thread_.get_executor(), options_};
        auto answer = client.async_read(q, use_future).get();
        while (std::cout << answer << std::endl)
            answer = client.async_watch(q, answer, use_future).get();
    }

    quorate::client_options options_;
    boost::asio::thread_pool thread_{1};
};

}  // namespace upgrade_client

int main(int argc, char** argv) try {
    if (argc < 3) throw std::invalid_argument{"give an address and a verb"};
    std::cout << std::boolalpha;
    upgrade_client::clients{argv[1]}.run(argv[2], {argv + 3, argv + argc});
    return 0;
} catch (std::exception const& e) {
    std::cerr << e.what() << '\n';
    return 1;
}
