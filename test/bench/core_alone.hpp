// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_CORE_ALONE_HPP
#define QUORATE_TEST_BENCH_CORE_ALONE_HPP

#include <algorithm>
#include <cstdint>
#include <deque>
#include <quorate/core/detail/raft.hpp>
#include <quorate/quorums/majority.hpp>
#include <vector>
#include "measure.hpp"

/// The protocol of three nodes without anything around it: messages are handed over, and each write
/// is durable at once.
namespace quorate_bench::core_alone {

using core = quorate::core::raft<quorate::majority>;

class cluster {
public:
    cluster() {
        using namespace quorate;
        membership::configuration<majority> all{
            .current = {majority::of(1, 2, 3), {}}, .target = {}, .next_number = {4}};
        for (std::uint64_t id = 1; id <= 3; ++id)
            all.current.members.push_back({.who = {{id}, {id, id}}, .address = {}, .number = {id}});
        for (auto const& m : all.current.members)
            nodes_.emplace_back(
                core_options{},
                quorate::core::start_state<majority>{.self = m.who,
                                                     .start = {1},
                                                     .ballot = {{1}, {}},
                                                     .base = {},
                                                     .last = {1},
                                                     .terms = {{{1}, {1}}},
                                                     .configurations = {{{{1}, {1}}, all}},
                                                     .joined = {1}},
                m.number.value, now_);
        while (nodes_[0].current_role() != role::leader || nodes_[0].commit() < log_index{2}) {
            now_ = std::max(now_, nodes_[0].deadline());
            input(0, [&](auto& out) { nodes_[0].tick(now_, out); });
            settle();
        }
    }

    /// The leader takes so many proposals, one by one or as one, and all nodes commit them.
    void commit(std::uint32_t count, bool one_by_one) {
        for (std::uint32_t i = 0; i < (one_by_one ? count : 1); ++i)
            input(0, [&](auto& out) { nodes_[0].propose(one_by_one ? 1 : count, now_, out); });
        settle();
    }
    std::uint64_t committed() const { return nodes_[0].commit().value; }

private:
    template <class F>
    void input(std::size_t at, F f) {
        effects_.clear();
        f(effects_);
        obey(at);
    }
    void obey(std::size_t at) {
        for (auto const& w : effects_.writes) written_[at] = w.number;
        for (auto const& m : effects_.messages) under_way_.push_back(m);
        for (auto const& load : effects_.loads) {
            auto const left = nodes_[at].last_index() - load.first + 1;
            auto const count = std::min<std::uint64_t>(load.entries_max, left);
            if (auto m = nodes_[at].loaded(load, static_cast<std::uint32_t>(count), 0))
                under_way_.push_back(*m);
        }
    }
    /// Until nobody has anything to say.
    void settle() {
        do {
            for (std::size_t at = 0; at < nodes_.size(); ++at) {
                input(at, [&](auto& out) { nodes_[at].replicate(out); });
                if (auto const w = std::exchange(written_[at], {}))
                    input(at, [&](auto& out) { nodes_[at].durable(w, now_, out); });
            }
            for (; !under_way_.empty(); under_way_.pop_front()) {
                auto const& m = under_way_.front();
                auto const* const a = std::get_if<quorate::messages::append>(&m.body);
                received_.terms.clear();
                if (a && a->count != 0)
                    received_.terms.push_back({m.term, quorate::next(a->prev.index)});
                auto const to = static_cast<std::size_t>(m.to.id.value - 1);
                effects_.clear();
                nodes_[to].receive(m, received_, now_, effects_);
                obey(to);
            }
        } while (std::ranges::any_of(written_, [](auto w) { return static_cast<bool>(w); }));
    }

    quorate::instant now_{};
    std::vector<core> nodes_;
    std::vector<quorate::core::sequence> written_ = std::vector<quorate::core::sequence>(3);
    std::deque<quorate::message> under_way_;
    quorate::core::received_entries<quorate::majority> received_;
    quorate::core::effects effects_;
};

/// Latencies are those of one commit, on average over a batch.
inline point run(std::uint32_t width, bool one_by_one, std::chrono::milliseconds how_long) {
    cluster three;
    auto const first = three.committed();
    std::vector<double> latencies;
    auto const begin = steady::now();
    for (auto now = begin; now - begin < how_long;) {
        three.commit(width, one_by_one);
        auto const after = steady::now();
        latencies.push_back(microseconds(after - now) / width);
        now = after;
    }
    auto p = summary(width, latencies, microseconds(steady::now() - begin) / 1e6);
    p.per_second *= width;
    check(first + latencies.size() * width <= three.committed(), "the cores did not commit");
    return p;
}

}  // namespace quorate_bench::core_alone

#endif
