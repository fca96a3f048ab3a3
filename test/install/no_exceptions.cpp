// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What works without exceptions and without RTTI: quorum systems, and the protocol itself. A node
// alone in its cluster elects itself and commits a command.
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <quorate/core/detail/raft.hpp>
#include <quorate/quorums/intersection.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/weighted.hpp>
#include <utility>

using namespace quorate;

static_assert(intersecting(weighted::of({{{1}, 2}, {{2}, 1}, {{3}, 1}})));

int main() {
    member_id const self{{1}, {1, 1}};
    membership::electorate<majority> alone{majority::of(1), {{self, "n1", {1}}}};
    core::start_state<majority> from{self,
                                     {1},
                                     {{1}, {}},
                                     {},
                                     {1},
                                     {{{1}, {1}}},
                                     {{{{1}, {1}}, {std::move(alone), std::nullopt}}}};
    core::raft<majority> node{{}, std::move(from), 1, instant{}};
    core::effects out;
    auto const obey = [&] {  // the disk of this program is always ready
        while (!out.writes.empty())
            for (auto const& write : std::exchange(out.writes, {}))
                node.durable(write.number, instant{}, out);
    };
    node.tick(node.deadline(), out);
    obey();
    auto const [index, error] = node.propose(1, instant{}, out);
    obey();
    if (error != errc::ok || node.commit() != index) return 1;
    std::puts("committed without exceptions");
    std::fflush(stdout);
    std::signal(SIGABRT, [](int) { std::_Exit(0); });
    majority::of(1, 1);  // misuse prints its reason and ends the program
    return 1;
}
