// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What comparing results costs. Three durable nodes share one thread and talk over TCP. Their
// `apply` does next to nothing, which is the worst case. Runs with and without the comparison
// alternate, and each figure is a ratio of two neighbors.
#include <unistd.h>
#include <algorithm>
#include <array>
#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <quorate.hpp>
#include <string>
#include <string_view>
#include <support/reserved_address.hpp>
#include <vector>
#include "measure.hpp"

namespace {

namespace fs = std::filesystem;
using namespace quorate_bench;

template <bool Compares>
struct byte_counter {
    static constexpr bool loads_in_place = true;
    static constexpr bool compares_results = Compares;
    using command = std::string;

    std::string apply(command const& c) const {
        *store += c.size();
        return "ok";
    }
    void save(quorate::writer& out) const { out(*store); }
    void load(quorate::reader& in) const { in(*store); }

    std::uint64_t* store;
};

template <bool Compares>
double writes_per_second(fs::path const& home, std::uint32_t in_flight, std::uint32_t writes) {
    boost::asio::io_context context{1};
    std::array<std::uint64_t, 3> stores{};
    std::vector<quorate::first_member> members;
    for (std::uint64_t id = 1; id <= stores.size(); ++id)
        members.push_back({{id}, quorate_test::reserved_address()});
    std::vector<quorate::node<byte_counter<Compares>>> nodes;
    for (auto const& m : members) {
        quorate::node_options options;
        options.id = m.id;
        options.store.directory = (home / std::to_string(m.id.value)).string();
        options.transport.listen = m.address;
        auto& node = nodes.emplace_back(context.get_executor(), options,
                                        byte_counter<Compares>{&stores.at(m.id.value - 1)});
        auto const on_start = [](auto error, auto const& report) { check(!error, report.text); };
        if (nodes.size() == 1) node.async_bootstrap(members, on_start);
        else node.async_join(on_start);
    }
    auto const is_ready = [](auto const& n) { return 2 <= n.status().applied.value; };
    while (!std::ranges::all_of(nodes, is_ready)) context.run_one();
    auto& leader = nodes.at(nodes.front().status().leader.value - 1);

    std::uint32_t sent = 0;
    std::uint32_t done = 0;
    std::string const command(256, 'x');
    std::function<void()> send_next = [&] {
        if (writes <= sent++) return;
        leader.async_propose(command, [&](quorate::error_code error, std::string const&) {
            if (error) check(false, quorate::message_of(error));
            ++done;
            send_next();
        });
    };
    double const took = seconds([&] {
        for (std::uint32_t i = 0; i != in_flight; ++i) send_next();
        while (done < writes && context.run_one() != 0) {
        }
    });
    nodes.clear();
    context.run();
    fs::remove_all(home);
    return writes / took;
}

}  // namespace

int main(int argc, char** argv) {
    bool const has_dir = argc == 3 && std::string_view{argv[1]} == "--dir";
    check(argc == 1 || has_dir, "usage: bench_compared_results [--dir DIRECTORY]");
    auto const home = (has_dir ? fs::path{argv[2]} : fs::temp_directory_path()) /
                      ("quorate-compared-" + std::to_string(::getpid()));
    constexpr std::size_t pairs = 21;
    for (std::uint32_t const in_flight : {1U, 64U, 1024U}) {
        // A node takes page faults until it has the checksums of a million entries.
        auto const writes = in_flight == 1024 ? 1'500'000U : 400 * in_flight;
        std::vector<double> ratios;
        for (std::size_t i = 0; i != pairs; ++i) {
            auto const without = [&] { return writes_per_second<false>(home, in_flight, writes); };
            double const before = i % 2 == 0 ? without() : 0;
            double const with = writes_per_second<true>(home, in_flight, writes);
            ratios.push_back(with / (i % 2 == 0 ? before : without()));
        }
        std::ranges::sort(ratios);
        std::printf("%4u in flight: %.2f of the write rate, with quartiles %.2f and %.2f\n",
                    in_flight, ratios[pairs / 2], ratios[pairs / 4], ratios[3 * pairs / 4]);
        static_cast<void>(std::fflush(stdout));
    }
}
