// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A client of large_store, which sends each key to the group that its hash selects.
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <charconv>
#include <cstdint>
#include <cstring>
#include <deque>
#include <exception>
#include <iostream>
#include <quorate/client.hpp>
#include <quorate/version.hpp>
#include <random>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>
#include "table.hpp"

namespace large_store {

using boost::asio::use_future;

constexpr char const* usage = R"(usage: large_store_client HOST:PORT COMMAND
  put KEY VALUE
  get KEY            prints the value; exits with 1 if there is none
  erase KEY
  fill FIRST END     writes 8 KiB of pseudorandom bytes under each number from FIRST to END - 1
  verify FIRST END   reads those keys, and exits with 1 if a value differs
)";

class store {
public:
    explicit store(std::string const& address)
        : all_{thread_.get_executor(), {.servers = {address}}} {
        for (std::uint64_t n = 1; n <= groups; ++n) groups_.push_back(all_.for_group({n}));
    }

    auto write(auto const& command) {
        return client_of(command.key).async_propose(command, use_future);
    }
    auto read(std::string const& key) {
        return client_of(key).async_read(table::get{key}, use_future);
    }
    void close() { all_.async_close(use_future).wait(); }

private:
    quorate::client<table>& client_of(std::string const& key) {
        return groups_[group_of(key).value - 1];
    }

    boost::asio::thread_pool thread_{1};
    quorate::client<table> all_;
    std::vector<quorate::client<table>> groups_;
};

std::uint64_t number(std::string const& text) {
    std::uint64_t value = 0;
    auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error == std::errc{} && *end == '\0') return value;
    throw std::invalid_argument{"FIRST and END must be numbers of 0 or more"};
}

table::put sample(std::uint64_t n) {
    table::put row{std::to_string(n), std::string(8192, '\0')};
    std::mt19937_64 random{n};
    for (std::size_t at = 0; at < row.value.size(); at += 8) {
        auto const word = random();
        std::memcpy(&row.value[at], &word, 8);
    }
    return row;
}

/// Calls `finish(n, begin(n))` for each number, with up to 256 of them in flight.
void pipeline(std::uint64_t first, std::uint64_t end, auto begin, auto finish) {
    std::deque<decltype(begin(first))> pending;
    for (auto n = first, next = first; n < end; ++n, pending.pop_front()) {
        while (next < end && pending.size() < 256) pending.push_back(begin(next++));
        finish(n, pending.front());
    }
}

int run(store& s, std::vector<std::string> const& args) {
    auto const& verb = args[0];
    if (verb == "put" && args.size() == 3) {
        s.write(table::put{args[1], args[2]}).get();
    } else if (verb == "erase" && args.size() == 2) {
        s.write(table::erase{args[1]}).get();
    } else if (verb == "get" && args.size() == 2) {
        auto const value = s.read(args[1]).get();
        if (!value) return 1;
        std::cout << *value << '\n';
    } else if (verb == "fill" && args.size() == 3) {
        pipeline(
            number(args[1]), number(args[2]), [&](auto n) { return s.write(sample(n)); },
            [](auto, auto& done) { done.get(); });
    } else if (verb == "verify" && args.size() == 3) {
        auto const compare = [](auto n, auto& value) {
            if (value.get() != sample(n).value)
                throw std::runtime_error{"key " + std::to_string(n) + " is missing or differs"};
        };
        pipeline(
            number(args[1]), number(args[2]), [&](auto n) { return s.read(std::to_string(n)); },
            compare);
    } else {
        std::cerr << usage;
        return 2;
    }
    return 0;
}

}  // namespace large_store

int main(int argc, char** argv) try {
    if (argc == 2 && std::string_view{argv[1]} == "--version") {
        std::cout << "large_store_client " QUORATE_VERSION_STRING "\n";
        return 0;
    }
    if (argc < 3) {
        bool const is_help = argc == 2 && std::string_view{argv[1]} == "--help";
        (is_help ? std::cout : std::cerr) << large_store::usage;
        return is_help ? 0 : 2;
    }
    large_store::store s{argv[1]};
    int const code = large_store::run(s, {argv + 2, argv + argc});
    s.close();
    return code;
} catch (std::exception const& e) {
    std::cerr << "large_store_client: " << e.what() << '\n';
    return 1;
}
