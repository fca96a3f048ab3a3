// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_LIBRARY_RAW_RUNS_CLUSTER_LOG_HPP
#define QUORATE_TEST_LIBRARY_RAW_RUNS_CLUSTER_LOG_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <quorate/testing/detail/raw_laws.hpp>
#include <spec/trace.hpp>
#include <support/any_system.hpp>
#include <utility>
#include <vector>

namespace raw_runs {

using namespace quorate;

using any_quorum = quorate_test::any_system::kinds;  // a raw node has no lease
using any_configuration = membership::configuration<any_quorum>;

/// Follows the cores of one cluster UUID, and writes their trace.
///
/// A record merges several inputs, which the specification must see one by one. So this class notes
/// a core's state after each input, and traces those states when their record becomes durable.
class cluster_log {
public:
    cluster_log(std::uint64_t seed, bool is_sequential) : out{seed, is_sequential, true} {}

    spec::trace out;
    testing::raw_laws laws;
    std::map<log_id, any_configuration> configurations;
    log_id committed;  ///< the newest committed configuration
    log_id settled;    ///< the one before it
    std::uint64_t truncations = 0;

    /// Call after each input, and at the beginning of each callback.
    template <class Raft>
    void observe(Raft const& raft) {
        auto& s = stores_[raft.self()];
        auto const& log = raft.state().log;
        log_id const last{*log.term_at(raft.last_index()), raft.last_index()};
        bool const has_new_log = last != (s.log.empty() ? log_id{} : s.log.back());
        if (auto const* const c = log.configuration()) configurations.try_emplace(c->at, c->value);
        if (std::exchange(s.ballot, raft.state().ballot) != raft.state().ballot || has_new_log)
            note_write(s, read_log(log, last), raft.base().index);

        auto const term = s.ballot.term.value;
        bool const leads = raft.current_role() == role::leader;
        bool const has_led = std::exchange(s.leads, leads ? term : 0) == term;
        if (leads && !has_led)
            out.line("win", {out.node(raft.self()), term, name(s.log, raft.office_began() - 1)});
        if (std::exchange(s.commit, raft.commit()) != raft.commit()) {
            if (leads) out.line("commit", {term, name(s.log, s.commit)});
            out.line("apply", {name(s.log, s.commit)});
            if (raft.is_configuration_committed() && committed < log.configuration()->at)
                settled = std::exchange(committed, log.configuration()->at);
        }
        if (leads && has_new_log) out.line("append", {term, name(s.log, last.index)});
    }

    void stored(member_id who, std::uint64_t key) {
        for (auto& w : stores_[who].pending) w.key = std::min(w.key, key);
    }
    void synced(member_id who, std::uint64_t key) {
        auto& s = stores_[who];
        for (; !s.pending.empty() && s.pending.front().key <= key; s.pending.pop_front()) {
            auto const& w = s.durable = std::move(s.pending.front());
            out.line("disk", {out.node(who), w.ballot.term.value, out.node(w.ballot.voted_for),
                              name(w.log, {w.log.size()}), 0, w.is_snapshot});
        }
    }
    /// If the node recovers anything but its durable state, the trace shows that as a write.
    void crashed(member_id who) {
        auto& s = stores_[who];
        s = {.ballot = s.durable.ballot, .log = s.durable.log, .durable = s.durable};
    }

private:
    using entries = std::vector<log_id>;
    struct write {
        quorate::ballot ballot{};
        entries log{};
        bool is_snapshot = false;
        std::uint64_t key = ~std::uint64_t{0};
    };
    struct store {
        quorate::ballot ballot{};
        entries log{};
        write durable{};
        std::deque<write> pending{};
        std::uint64_t leads = 0;  ///< the term
        log_index commit{};
    };

    /// The whole log, also before its base.
    entries read_log(core::term_view const& log, log_id at) {
        entries all(at.index.value);
        while (at.index) {
            all[at.index.value - 1] = at;
            auto const before = log.term_at(at.index - 1);
            if (before) term_before_.try_emplace(at, *before);
            at = {before ? *before : term_before_.at(at), at.index - 1};
        }
        return all;
    }

    void note_write(store& s, entries log, log_index base) {
        entries const kept(log.begin(), std::ranges::mismatch(log, s.log).in1);
        bool const is_snapshot = kept.size() < base.value;
        if (!is_snapshot && kept.size() < s.log.size()) {
            s.pending.push_back({s.ballot, kept});
            ++truncations;
        }
        s.pending.push_back({s.ballot, log, is_snapshot});
        s.log = std::move(log);
    }

    std::uint64_t name(entries const& log, log_index last) {
        auto const facts = [&](log_id e) {
            return spec::entry_facts{e.term, 0, configurations.contains(e)};
        };
        return out.log({}, log, last.value, facts,
                       [&](log_id e) { out.configuration(configurations.at(e)); });
    }

    std::map<member_id, store> stores_;
    std::map<log_id, term> term_before_;
};

}  // namespace raw_runs

#endif
