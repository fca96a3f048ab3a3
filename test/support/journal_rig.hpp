// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_JOURNAL_RIG_HPP
#define QUORATE_TEST_SUPPORT_JOURNAL_RIG_HPP

#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/hosting/detail/journal.hpp>
#include <quorate/log_stores/memory.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <utility>
#include <vector>

/// Journals over a store in memory.
namespace journal_rig {

using namespace quorate;

inline constexpr node_id host{3};
inline constexpr cluster_id name{5, 6};

/// Opens the journal on what the store holds.
inline failure open(hosting::journal& journal, log_stores::memory& store) {
    work_progress progress;
    return journal.open(store, store.contents(), host, name, progress);
}

/// A state of so many bytes, in chunks of 100.
inline snapshot_stores::small_state make_state(log_id at, std::size_t bytes) {
    auto sample = testing::make_sample(at.index.value, bytes);
    sample.head.base = testing::make_base(at);
    snapshot_stores::memory store;
    snapshot_stores::small_state state;
    static_cast<void>(store.pin(testing::save_sample(store, sample).first, state));
    return state;
}

struct group_facts {
    incarnation store;
    testing::log_facts log;
    snapshot_id state{};
    std::vector<std::byte> state_head{};
    friend bool operator==(group_facts const&, group_facts const&) = default;
};
using host_facts = std::map<group_id, group_facts>;

/// All that the journal has in memory. A log that contradicts itself is reported in `error`.
inline host_facts facts_of(hosting::journal const& journal, failure& error) {
    host_facts all;
    for (auto const group : journal.images().groups()) {
        auto& image = *journal.images().find(group);
        all[group] = {image.store, testing::facts_of(image.log, image.log.contents(), error)};
        if (error) break;
        if (!image.state) continue;
        writer head;
        image.state->head().encode(head);
        all[group].state = image.state->id();
        all[group].state_head.assign(head.view().begin(), head.view().end());
    }
    return all;
}

/// Makes one random change to one of six groups, of which the last ones change rarely.
inline void change_something(hosting::journal& journal, std::uint64_t& seed) {
    auto const below = [&](std::uint64_t n) { return codecs::splitmix64(seed) % n; };
    group_id const group{1 + below(1 + below(6))};
    auto const image = journal.images().find(group);
    if (!image) return journal.create(group, {group.value, 1 + below(1000000)});
    auto const& log = image->log;
    auto const last = log.id_at(log.last());
    auto const some = log.base().index + below(last.index - log.base().index + 1);
    auto const what = below(100);
    auto const state_at = [&](log_id at) {
        return what % 3 == 0 ? hosting::base_state{} : make_state(at, what % 5 * 90);
    };
    if (what < 55) {
        auto const term = last.term.value + (what < 5 || !last.term ? 1 : 0);
        auto const kind = what % 16 == 0 ? entry_kind::configuration : entry_kind::command;
        auto const count = static_cast<std::uint32_t>(1 + below(3));
        journal.append(*image, testing::make_run(term, last.index.value + 1, count, what, kind));
    } else if (what < 65) {
        journal.save_ballot(*image, {{1 + below(1000)}, {{what}, {what, 1}}});
    } else if (what < 68) {
        journal.save_joined(*image, some);
    } else if (what < 70) {
        journal.bind_cluster(*image, {what, below(1000)});
    } else if (what < 75) {
        journal.truncate_after(*image, some);
    } else if (what < 95) {
        auto const at = log.id_at(some);
        if (1 < some.value)
            journal.compact_to(*image, testing::make_base(at), state_at(what < 85 ? at : last));
    } else if (what < 98) {
        log_id const at{{last.term.value + 1}, some + 5};
        journal.reset_to(*image, testing::make_base(at), state_at(at));
    } else {
        journal.drop(*image);
    }
}

}  // namespace journal_rig

#endif
