// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// How long the commit index takes: per call, median of 21 runs over inputs drawn before, with the
// definition beside it. And how long a leader's core takes for one round of replies, with 3 members
// and with 30.
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <iomanip>
#include <iostream>
#include <quorate/quorums/detail/commit_index.hpp>
#include <quorate/quorums/hierarchical.hpp>
#include <quorate/quorums/joint.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/quorums/weighted.hpp>
#include <random>
#include <span>
#include <string>
#include <support/lone_leader.hpp>
#include <vector>
#include "measure.hpp"

namespace {

using namespace quorate;

constexpr std::size_t inputs = 4096;

template <class F>
double nanoseconds(std::vector<std::uint64_t> const& held, std::size_t members, F index_of) {
    std::vector<double> runs;
    std::uint64_t sum = 0;
    for (int run = 0; run < 21; ++run) {
        auto const begin = std::chrono::steady_clock::now();
        for (std::size_t i = 0; i < inputs; ++i)
            sum += index_of(
                [values = held.data() + i * members](std::size_t slot) { return values[slot]; });
        std::chrono::duration<double, std::nano> const took =
            std::chrono::steady_clock::now() - begin;
        runs.push_back(took.count() / inputs);
    }
    static volatile std::uint64_t sink;
    sink = sum;
    static_cast<void>(sink);
    std::ranges::nth_element(runs, runs.begin() + 10);
    return runs[10];
}

template <class Q>
void measure(std::string const& name, Q const& q) {
    auto const members = q.members().size();
    std::mt19937_64 dice{members};
    std::vector<std::uint64_t> held(inputs * members);
    for (auto& value : held) value = 1'000'000 + dice() % 64;
    auto const own =
        nanoseconds(held, members, [&](auto const& h) { return quorums::commit_index(q, h); });
    auto const plain = nanoseconds(
        held, members, [&](auto const& h) { return quorums::commit_index_by_definition(q, h); });
    std::cout << std::left << std::setw(22) << name << std::right << std::fixed
              << std::setprecision(1) << std::setw(9) << own << " ns" << std::setw(12) << plain
              << " ns" << std::setw(9) << plain / own << "x\n";
}

/// The nanoseconds for the replies of all followers to one write or one read, and for the leader's
/// own sync. The replies to 32 rounds are made in advance, and come in random order within a round.
template <class Q>
double round_nanoseconds(quorate_test::lone_leader<Q>& node, bool reads, std::mt19937_64& dice) {
    constexpr std::uint64_t rounds = 32;
    decltype(node.take_inputs()) replies;
    for (std::uint64_t round = 0; round < rounds; ++round) {
        if (reads) node.raft.read(dice(), node.now, node.out);
        else node.raft.propose(1, node.now, node.out);
        auto more = node.take_inputs();
        std::ranges::shuffle(more, dice);
        replies.insert(replies.end(), more.begin(), more.end());
    }
    node.out.clear();
    double const took = quorate_bench::seconds([&] {
        for (auto const& reply : replies) node.give(reply);
    });
    quorate_bench::check(node.raft.commit() == node.raft.last_index() &&
                             node.out.reads.size() == (reads ? rounds : 0),
                         "a round did not end");
    return took * 1e9 / rounds;
}

double median(std::vector<double> runs) {
    std::ranges::sort(runs);
    return runs[runs.size() / 2];
}

/// `system_of(ids)` makes the quorum system. Appends a line to `shortfalls` for each missed aim.
template <class F>
void measure_rounds(std::string const& name, F system_of, std::string& shortfalls) {
    for (bool const reads : {false, true}) {
        // 11 times the time for ten times the replies. A write has 3 or 30 of them, with the
        // leader's sync, but a read has 2 or 29.
        double const aim = reads ? 1.1 * 29 / 2 : 11;
        quorate_test::lone_leader three{system_of(quorate_test::ids_up_to(3))};
        quorate_test::lone_leader thirty{system_of(quorate_test::ids_up_to(30))};
        std::mt19937_64 dice{name.size()};
        std::vector<double> small_runs;
        std::vector<double> large_runs;
        for (int run = 0; run < 1001; ++run) {  // in turns, because the CPU's speed varies
            small_runs.push_back(round_nanoseconds(three, reads, dice));
            large_runs.push_back(round_nanoseconds(thirty, reads, dice));
        }
        double const small = median(small_runs);
        double const large = median(large_runs);
        auto const label = name + (reads ? ", read" : ", write");
        std::printf("%-22s %8.0f ns %8.0f ns %7.1f (aim: at most %.0f)\n", label.c_str(), small,
                    large, large / small, aim);
        if (aim < large / small) shortfalls += "  " + label + "\n";
    }
}

weighted two_weights(std::vector<node_id> const& ids) {
    std::vector<quorums::weight_of> weights;
    for (auto const id : ids) weights.push_back({id, id.value % 3 == 0 ? 3U : 2U});
    return weighted{std::span<quorums::weight_of const>{weights}};
}

hierarchical<> three_zones(std::span<node_id const> ids) {
    auto const size = ids.size() / 3;
    return {majority{ids.first(size)}, majority{ids.subspan(size, size)}, majority{ids.last(size)}};
}

void measure_rounds() {
    std::printf("\n%-22s %11s %11s %7s\n", "a round of replies", "3 members", "30 members",
                "ratio");
    std::string shortfalls;
    measure_rounds(
        "majority", [](auto const& ids) { return majority{ids}; }, shortfalls);
    measure_rounds("weighted", two_weights, shortfalls);
    measure_rounds("hierarchical", three_zones, shortfalls);
    measure_rounds(
        "a user's own", [](auto const& ids) { return quorate_test::own_majority{majority{ids}}; },
        shortfalls);
    std::printf("Short of its target:\n%s",
                shortfalls.empty() ? "  nothing\n" : shortfalls.c_str());
}

}  // namespace

int main() {
    std::cout << std::setw(34) << "commit index" << std::setw(15) << "by definition"
              << std::setw(10) << "ratio\n";
    measure("majority of 3", majority::of(1, 2, 3));
    measure("majority of 5", majority::of(1, 2, 3, 4, 5));
    measure("majority of 7", majority::of(1, 2, 3, 4, 5, 6, 7));
    measure("majority of 9", majority::of(1, 2, 3, 4, 5, 6, 7, 8, 9));
    measure("majority of 30", majority{quorate_test::ids_up_to(30)});
    measure("joint 3 + 3", joint{majority::of(1, 2, 3), majority::of(4, 5, 6)});
    hierarchical const squares{majority::of(1, 2, 3), majority::of(4, 5, 6), majority::of(7, 8, 9)};
    measure("hierarchical 3 x 3", squares);
    measure("threshold_tree 3 x 3", *threshold_tree::from(squares));
    measure("weighted 5", weighted{{{1}, 3}, {{2}, 1}, {{3}, 1}, {{4}, 2}, {{5}, 1}});
    measure_rounds();
}
