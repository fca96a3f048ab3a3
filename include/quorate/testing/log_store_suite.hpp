// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_LOG_STORE_SUITE_HPP
#define QUORATE_TESTING_LOG_STORE_SUITE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <quorate/log_store.hpp>
#include <quorate/testing/detail/finding_list.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <quorate/testing/detail/log_store_model.hpp>
#include <quorate/testing/detail/log_store_probe.hpp>
#include <quorate/testing/detail/scenario.hpp>
#include <string>
#include <utility>
#include <vector>

/// Checks what every log store must do. The result is a list of findings; an empty list is good.
/// There is no test framework inside, so any framework can print the list.
///
///     auto findings =
///         quorate::testing::log_store_suite([] { return my_store{fresh_directory()}; });
///
/// The callable gives a fresh, empty store each time. The suite closes the store and opens it
/// again, so it does not see what only that object remembers. For that and for crashes, also run a
/// suite of log_store_crash_suite.hpp.
///
/// `log_store_restart_suite` is for a store on a database, and `log_store_crash_suite` for a store
/// that is a template on a file policy. No suite checks `when_durable`, `free_space`, the signal of
/// `submit_sync`, crashes during `submit_next_sync`, or disks that ignore fsync.
namespace quorate::inline v1::testing {

/// One scenario each; `P` is a log_store_probe.
namespace log_store_cases {

template <class P>
void identity(P p) {
    p.require(
        p.store().open({open_mode::must_exist, {3}, {1, 1}}).second.code == errc::store_not_found,
        "open: must_exist must fail with store_not_found if the store was never created");
    auto const first = p.open();
    p.expect(first.created && first.start == start_number{1},
             "a new store must report created = true and start = 1 from its first open");
    p.expect(first.identity == store_identity{{3}, {7, 8}, {}},
             "a new store must report the identity that open was given, and no cluster ID");
    p.expect(first.last == log_index{} && first.terms.empty() && first.ballot == ballot{},
             "a new store must be empty");
    p.store().bind_cluster({5, 6});
    p.sync_after("bind_cluster");
    p.expect(!p.store().staged(),
             "staged() must report no unsynced changes after everything was synced");
    p.store().close();
    auto const second = p.open({open_mode::create_if_missing, {3}, {9, 9}});
    p.expect(!second.created, "open must report created = false if the store existed");
    p.expect(second.start == start_number{2},
             "each open must report a `start` (the count of opens) that is one higher");
    p.expect(second.identity == store_identity{{3}, {7, 8}, {5, 6}},
             "open must report the node, store and cluster IDs that were stored before");
    p.store().close();
    for (auto const mode : {open_mode::must_exist, open_mode::create_if_missing})
        p.require(p.store().open({mode, {4}, {9, 9}}).second.code == errc::store_foreign,
                  "open: must fail with store_foreign on another node's store");
    auto const third = p.open();
    p.expect(third.identity == second.identity,
             "open: must not change the stored IDs when it fails with store_foreign");
    p.expect(second.start < third.start && third.start < p.reopen().start,
             "open: must store the new `start` itself, because no sync may follow");
    p.store().bind_cluster({6, 5});
    p.sync();
    p.expect(p.reopen().identity.cluster == cluster_id{6, 5},
             "bind_cluster: must replace an earlier cluster ID, as a recovery does");
}

template <class P>
void ballots(P p) {
    static_cast<void>(p.open());
    p.store().save_ballot({{5}, {{2}, {2, 2}}});
    p.append({5}, {1}, 4);
    p.sync();
    p.store().save_ballot({{6}, {{4}, {4, 4}}});
    p.store().truncate_after({1});
    p.sync();
    p.store().truncate_after({0});
    p.sync_after("truncate_after");
    auto const r = p.reopen();
    p.expect(r.ballot == ballot{{6}, {{4}, {4, 4}}},
             "a truncation must keep the saved term and vote");
    p.expect(r.last == log_index{} && r.terms.empty(), "truncate_after(0) must leave an empty log");
    for (auto const& b : {ballot{{7}, {}}, ballot{{7}, {{2}, {8, 9}}}}) {
        p.store().save_ballot(b);
        p.sync_after("save_ballot");
        p.expect(p.reopen().ballot == b,
                 "save_ballot: must store a term without a vote, and a later vote in that term");
    }
}

template <class P>
void joined(P p) {
    p.expect(p.open().joined == log_index{},
             "open must report joined = 0 until save_joined is called");
    p.append({1}, {1}, 4);
    p.store().save_joined({3});
    p.sync();
    p.store().truncate_after({1});
    p.sync();
    auto const r = p.reopen();
    p.expect(r.last == log_index{1}, "truncate_after(i) must keep entry i, and no later one");
    p.expect(r.joined == log_index{3},
             "a truncation must not change the index passed to save_joined, which open reports");
    p.store().save_joined({1});
    p.sync_after("save_joined");
    p.expect(p.reopen().joined == log_index{1},
             "open must report in `joined` the index last passed to save_joined");
    p.expect(p.reopen().joined == log_index{1},
             "the index passed to save_joined must survive every reopening");
    p.store().save_joined(in_repair);
    p.sync();
    p.expect(p.reopen().joined == in_repair,
             "save_joined: must store any value, also in_repair, which is 2^64 - 1");
}

template <class P>
void entries(P p) {
    static_cast<void>(p.open());
    p.append({1}, {1}, 10);
    p.sync();
    p.store().append(P::run({2}, {11}, 1, 33, entry_kind::configuration));
    p.store().append(P::run({2}, {12}, 1, 0, entry_kind::blank));
    p.append({3}, {13}, 200, 100);
    p.sync();
    p.expect(p.fetch({1}, {212}, 7, 1U << 20U).size() == 212,
             "all entries must be readable, a few at a time");
    p.expect(p.fetch({1}, {212}, 1000, 500).size() == 212,
             "all entries must be readable with a small byte limit");
    p.expect(p.read({1}, 1000, 1U << 20U).size() == 212, "read must return all synced entries");
    p.expect(p.read({213}, 5, 1000).empty(),
             "read: must succeed and return no entries for an index after the last entry");
    p.expect(p.read({0}, 5, 1000).empty(),
             "read: must succeed and return no entries for an index before the first entry");
    p.expect(p.fetch({20}, {20}, 1, 1).size() == 1,
             "at least one entry must be returned, even if it exceeds the byte limit");
    p.expect(p.read({20}, 5, 1).size() == 1,
             "read: must return the first entry even if it alone exceeds bytes_max");
    p.expect(p.read({20}, 100, 300).size() == 2, "read: must return all that fit in bytes_max");
    entry_runs runs;
    p.expect(p.store().load({213}, 5, 1000, runs) == 0,
             "load: must return 0 entries for an index after the last entry");
    auto const r = p.reopen();
    std::vector<term_run> const terms{{{1}, {1}}, {{2}, {11}}, {{3}, {13}}};
    p.expect(r.last == log_index{212} && r.terms == terms,
             "open must report the last index, and each term in the log with its first index");
    p.expect(r.configurations.size() == 1 && r.configurations[0].at == log_id{{2}, {11}} &&
                 std::ranges::equal(r.configurations[0].payload.view(),
                                    P::run({2}, {11}, 1, 33).bytes.view().last(33)),
             "open must report each configuration (membership) entry of the log, with its bytes");
    p.expect(p.fetch({1}, {212}, 1000, 1U << 20U).size() == 212,
             "all entries must be readable after reopening");
}

template <class P>
void truncations(P p) {
    static_cast<void>(p.open());
    p.append({1}, {1}, 20);
    p.sync();
    p.store().truncate_after({10});
    p.append({2}, {11}, 5);
    p.store().truncate_after({13});
    p.append({3}, {14}, 3);
    auto const good = [&](std::vector<log_id> const& ids) {
        if (ids.size() != 16) return false;
        for (std::uint64_t i = 1; i <= 16; ++i)
            if (ids[i - 1] != log_id{{i <= 10 ? 1U : i <= 13 ? 2U : 3U}, {i}}) return false;
        return true;
    };
    // Each entry is read by itself: a longer read from the disk may go on into entries that a
    // staged truncation replaces.
    p.expect(good(p.fetch({1}, {16}, 1, 1000)),
             "after truncate_after and append, the new entries must be returned even before sync");
    p.sync();
    p.expect(
        good(p.fetch({1}, {16}, 4, 1000)),
        "after truncate_after, append and sync, the new entries must be returned, not the old");
    p.expect(good(p.read({1}, 100, 100000)),
             "read must not return entries that truncate_after removed");
    auto const r = p.reopen();
    std::vector<term_run> const terms{{{1}, {1}}, {{2}, {11}}, {{3}, {14}}};
    p.require(r.last == log_index{16} && r.terms == terms, "truncations must survive reopening");
    p.expect(good(p.fetch({1}, {16}, 4, 1000)),
             "entries that truncate_after removed must stay gone after reopening");
    p.store().truncate_after({2});
    p.append({4}, {3}, 1);
    p.sync();
    p.expect(p.read({2}, 100, 10000) == std::vector<log_id>{{{1}, {2}}, {{4}, {3}}},
             "truncate_after must work after reopening");
}

template <class P>
void preview(P p) {
    static_cast<void>(p.open());
    p.append({1}, {1}, 20);
    p.sync();
    p.store().truncate_after({10});
    p.append({2}, {11}, 5);
    p.sync();
    p.store().close();
    std::vector<log_id> passed;
    open_request request{open_mode::must_exist, {3}, {7, 8}};
    request.preview_context = &passed;
    request.preview = [](void* all, entry_view const& e) {
        static_cast<std::vector<log_id>*>(all)->push_back(e.header.id());
    };
    static_cast<void>(p.open(request));
    if (passed.empty()) return;
    for (log_id const id : p.read(passed.front().index, 100, 100000))
        p.expect(std::ranges::find(passed, id) != passed.end(),
                 "open: once it passes an entry to the preview callback, it must pass all later "
                 "ones too");
}

/// Does `open` report these configurations, those of the base in front?
inline bool has_configurations(recovered_log const& r, log_base const& base,
                               std::vector<log_id> const& later) {
    if (r.configurations.size() != base.configurations.size() + later.size()) return false;
    for (std::size_t i = 0; i < r.configurations.size(); ++i) {
        auto const& found = r.configurations[i];
        if (i >= base.configurations.size()) {
            if (found.at != later[i - base.configurations.size()]) return false;
        } else if (found.at != base.configurations[i].at ||
                   !std::ranges::equal(found.payload.view(),
                                       base.configurations[i].payload.view())) {
            return false;
        }
    }
    return true;
}

template <class P>
void compactions(P p) {
    static_cast<void>(p.open());
    ballot const vote{{3}, {{2}, {2, 2}}};
    p.store().save_ballot(vote);
    p.append({1}, {1}, 10);
    p.store().append(P::run({2}, {11}, 1, 33, entry_kind::configuration));
    p.append({2}, {12}, 9);
    p.store().save_joined({4});
    p.sync();
    auto const base = make_base({{1}, {8}});
    p.store().compact_to(base);
    p.expect(p.store().staged(), "staged() must report unsynced changes after compact_to");
    entry_runs runs;
    p.expect(p.store().load({8}, 5, 1000, runs) == 0, "load: must return no compacted entries");
    p.sync();
    p.expect(p.read({8}, 5, 1000).empty(),
             "read: must succeed and return no entries for an index that compact_to removed");
    p.expect(p.fetch({9}, {20}, 4, 1000).size() == 12,
             "the entries that compact_to did not remove must be readable");
    p.store().compact_to(make_base({{1}, {5}}));
    p.sync();
    auto const r = p.reopen();
    std::vector<term_run> const terms{{{1}, {9}}, {{2}, {11}}};
    p.require(r.base == base.at && r.last == log_index{20} && r.terms == terms,
              "open must report as `base` the highest entry passed to compact_to, and the later "
              "entries' terms");
    p.expect(has_configurations(r, base, {{{2}, {11}}}),
             "open must report all membership configurations that were passed to compact_to, "
             "followed by those still in the log");
    p.expect(r.ballot == vote && r.joined == log_index{4},
             "a compaction must keep the saved term and vote, and the index passed to save_joined");
    p.expect(p.fetch({9}, {20}, 4, 1000).size() == 12,
             "the entries that compact_to did not remove must be readable after reopening");
    auto const all = make_base({{2}, {20}});
    p.store().compact_to(all);
    p.append({4}, {21}, 2);
    p.store().truncate_after({20});
    p.sync();
    auto const empty = p.reopen();
    p.require(empty.base == all.at && empty.last == log_index{20} && empty.terms.empty() &&
                  has_configurations(empty, all, {}),
              "after compact_to of the last entry, open must report an empty log that ends at that "
              "entry, and the configurations passed to compact_to");
    p.append({5}, {21}, 3);
    p.sync();
    p.expect(p.read({21}, 9, 1000).size() == 3, "append must work after a compaction");
    p.expect(p.reopen().last == log_index{23}, "appends after compact_to must persist");
}

template <class P>
void resets(P p) {
    static_cast<void>(p.open());
    ballot const vote{{3}, {{2}, {2, 2}}};
    p.store().save_ballot(vote);
    p.store().save_joined({4});
    p.append({2}, {1}, 10);
    p.store().begin_sync();
    auto const above = make_base({{3}, {30}});
    p.store().reset_to(above);  // while the sync runs
    p.append({3}, {31}, 2);
    p.finish_sync();
    entry_runs runs;
    p.expect(p.store().load({10}, 5, 1000, runs) == 0,
             "load: must return 0 entries for an index that reset_to removed");
    p.expect(p.fetch({31}, {32}, 5, 1000).size() == 2, "append must work after a reset");
    p.sync();
    p.expect(p.read({10}, 5, 1000).empty(),
             "read: must succeed and return no entries for an index that reset_to removed");
    auto const r = p.reopen();
    p.expect(r.base == above.at && r.last == log_index{32} &&
                 r.terms == std::vector<term_run>{{{3}, {31}}} && has_configurations(r, above, {}),
             "after reset_to beyond the log's end, open must report that entry as `base`, the "
             "configurations passed with it, and only the entries appended since");
    p.expect(r.ballot == vote && r.joined == log_index{4},
             "a reset must keep the saved term and vote, and the index passed to save_joined");
    auto const below = make_base({{2}, {7}});
    p.store().reset_to(below);
    p.sync_after("reset_to");
    p.append({3}, {8}, 1);
    p.sync();
    p.expect(p.read({31}, 5, 1000).empty() && p.read({8}, 5, 1000).size() == 1,
             "reset_to an earlier index must discard all entries, and appends must continue there");
    auto const last = p.reopen();
    p.expect(
        last.base == below.at && last.last == log_index{8} && has_configurations(last, below, {}),
        "open must report the entry (as `base`) and configurations of the last reset_to");
    p.store().reset_to({});
    p.sync();
    auto const none = p.reopen();
    p.expect(none.base == log_id{} && !none.last && none.configurations.empty(),
             "reset_to: the base {0, 0} has no configurations, and must leave an empty log");
}

template <class P>
void gathering(P p) {
    static_cast<void>(p.open());
    p.append({1}, {1}, 1);
    p.store().begin_sync();
    p.append({1}, {2}, 1);  // while the sync runs
    p.finish_sync();
    p.expect(p.store().staged(),
             "staged() must report unsynced changes after a change during a sync");
    p.expect(p.fetch({1}, {2}, 9, 1000).size() == 2,
             "appended entries must be readable before they are synced");
    p.store().release({2});
    p.expect(p.fetch({2}, {2}, 1, 1000).size() == 1,
             "release: must keep entries that are not synced yet");
    p.sync();
    p.store().release({2});
    p.expect(p.fetch({1}, {2}, 9, 1000).size() == 2,
             "entries must still be readable after release(), from memory or disk");
    p.sync();
    p.expect(p.reopen().last == log_index{2}, "all synced entries must survive reopening");
}

/// A new leader replaces entries, of which some are being synced.
template <class P>
void new_leader(P p) {
    static_cast<void>(p.open());
    p.append({1}, {1}, 2);
    p.store().append(P::run({1}, {3}, 1, 33, entry_kind::configuration));
    p.sync();
    entry_runs held;
    p.expect(!p.store().read({1}, 1, 1000, held), "read: must succeed");
    p.append({1}, {4}, 2);
    p.store().begin_sync();
    ballot const vote{{2}, {{2}, {2, 2}}};
    p.store().save_ballot(vote);
    p.store().truncate_after({2});
    p.append({2}, {3}, 1);
    p.finish_sync();
    std::vector<log_id> const tail{{{2}, {3}}};
    p.expect(p.fetch({3}, {3}, 9, 1000) == tail,
             "end_sync: must not undo a truncation that was staged during the sync");
    p.sync();
    p.expect(p.read({3}, 9, 1000) == tail,
             "read must not return entries that truncate_after removed");
    for (auto const& run : held)
        p.expect(check_run(run.first, run.count, run.bytes).has_value(),
                 "read: later calls must not change the bytes that it returned");
    auto const r = p.reopen();
    p.expect(r.ballot == vote, "save_ballot: must also work during a sync");
    p.expect(r.configurations.empty(), "open: must not report a truncated configuration");
    p.store().bind_cluster({5, 6});
    p.store().save_ballot({{3}, {}});
    p.store().reset_to(make_base({{3}, {2}}));
    p.sync();
    auto const reset = p.reopen();
    p.expect(reset.last == log_index{2}, "reset_to: must also drop the entries after its base");
    p.expect(reset.identity.cluster == cluster_id{5, 6}, "reset_to: must keep the cluster ID");
}

/// A node applies an entry as soon as other nodes have made it durable, and then releases it.
template <class P>
void releases(P p) {
    static_cast<void>(p.open());
    auto const expect_in_memory = [&](log_id id, std::string const& when) {
        p.store().release(id.index);
        entry_runs runs;
        p.require(p.store().load(id.index, 1, 1000, runs) == 1 && runs.size() == 1,
                  "release: must keep an entry for load until it is durable, also " + when);
    };
    p.append({1}, {1}, 10);
    p.store().begin_sync();
    expect_in_memory({{1}, {2}}, "between begin_sync and end_sync");
    p.finish_sync();
    p.store().truncate_after({4});
    p.append({2}, {5}, 6);
    expect_in_memory({{2}, {5}}, "if it replaces a durable one that truncate_after removed");
    p.store().begin_sync();
    p.store().truncate_after({6});
    p.append({3}, {7}, 2);
    p.finish_sync();
    expect_in_memory({{3}, {7}}, "if it replaces one that was truncated during a sync");
    p.append({3}, {9}, 4);
    p.sync();
    p.store().reset_to(make_base({{4}, {8}}));
    p.append({4}, {9}, 1);
    expect_in_memory({{4}, {9}}, "after reset_to an index before the log's end");
    entry_runs runs;
    p.expect(p.store().load({9}, 5, 1, runs) == 1,
             "load: must return the first entry even if it alone exceeds bytes_max");
    p.sync();
}

/// A follower appends what one message brings as one run.
template <class P>
void mixed_runs(P p) {
    static_cast<void>(p.open());
    p.store().append(
        join_runs({P::run({1}, {1}, 2, 20), P::run({2}, {3}, 1, 0, entry_kind::blank),
                   P::run({2}, {4}, 1, 33, entry_kind::configuration), P::run({3}, {5}, 2, 20)}));
    p.sync();
    auto const r = p.reopen();
    p.require(r.last == log_index{6}, "append: must store every entry of a run");
    p.expect(r.terms == std::vector<term_run>{{{1}, {1}}, {{2}, {3}}, {{3}, {5}}},
             "open: `terms` must have every term, also one that begins inside an appended run");
    p.expect(has_configurations(r, {}, {{{2}, {4}}}),
             "open must report every configuration, also one in the middle of an appended run");
    auto base = make_base({{2}, {4}}, 3000);
    auto zeros = shared_bytes::allocate(3000);
    std::memset(zeros.mutable_data(), 0, zeros.size());
    base.configurations.front().payload = std::move(zeros);
    p.store().compact_to(base);
    p.sync();
    p.expect(has_configurations(p.reopen(), base, {}),
             "open must report each configuration of the base once, with all its bytes, which may "
             "be zeros");
}

/// The indexes pass 9, 99, 255 and 999.
template <class P>
void long_log(P p) {
    static_cast<void>(p.open());
    std::string const advice = "; keys must sort as numbers, such as big-endian ones";
    for (std::uint64_t first = 1; first <= 1100; first += 100) p.append({1}, {first}, 100, 1);
    p.sync();
    p.require(p.reopen().last == log_index{1100},
              "open must report the highest index as `last`" + advice);
    p.store().compact_to(make_base({{1}, {95}}));
    p.store().truncate_after({1005});
    p.sync();
    p.require(
        p.reopen().last == log_index{1005} && p.fetch({96}, {1005}, 2000, 1U << 20U).size() == 910,
        "compact_to and truncate_after must keep the entries between them" + advice);
}

template <class P>
void large_ids(P p) {
    constexpr auto large = ~std::uint64_t{0} - 9;
    store_identity const own{{large}, {large + 1, large + 2}, {large + 3, large + 4}};
    static_cast<void>(p.open({open_mode::create_if_missing, own.node, own.store}));
    p.store().bind_cluster(own.cluster);
    p.sync();
    p.store().close();
    auto const [r, f] = p.store().open({open_mode::must_exist, own.node, {1, 1}});
    p.require(
        !f && r.identity == own,
        "the node ID and both halves of the store and cluster IDs need 64 unsigned bits each");
}

template <class P>
void large_values(P p) {
    static_cast<void>(p.open());
    constexpr std::uint64_t large = (std::uint64_t{1} << 40U) - 2;
    ballot const vote{{large}, {{large}, {~large, ~large - 1}}};
    p.store().save_ballot(vote);
    p.store().reset_to(make_base({{large}, {large}}));
    p.sync();
    p.append({large}, {large + 1}, 2, 70'000);
    p.store().save_joined({large});
    p.sync();
    auto const r = p.reopen();
    p.require(r.ballot == vote && r.joined.value == large && r.last.value == large + 2 &&
                  r.base == log_id{{large}, {large}},
              "terms, indexes and IDs must be stored with 64 bits");
    p.expect(p.fetch({large + 1}, {large + 2}, 9, 1U << 20U).size() == 2,
             "entries of more than 64 KiB must be readable");
    if constexpr (log_stores::bounded_log<typename P::store_type>) {
        auto const before = p.store().quota().used;
        p.store().compact_to(make_base({{large}, {large + 2}}));
        p.sync();
        p.expect(before == 0 || p.store().quota().used < before,
                 "quota: must not count compacted entries, or the node rejects writes for ever");
    }
}

template <class P>
void commit_and_repair(P p) {
    static_cast<void>(p.open());
    ballot const vote{{2}, {{2}, {2, 2}}};
    p.store().bind_cluster({5, 6});
    p.store().save_ballot(vote);
    p.append({1}, {1}, 5);
    p.sync();
    log_index commit;
    if constexpr (log_stores::commit_keeper<typename P::store_type>) {
        p.store().save_commit(commit = {3});
        p.expect(!p.store().staged(), "save_commit: must not make staged() true");
    }
    p.append({1}, {6}, 2);
    p.sync();
    auto const before = p.reopen();
    p.expect(before.commit <= commit, "open: `commit` must not exceed what save_commit got");
    p.store().close();
    auto const base = make_base({{1}, {4}});
    open_request request{open_mode::must_exist, {3}, {9, 9}};
    request.refuse_repair = [](auto const&, auto const&) { return failure{}; };
    request.anew = &base;
    auto const [opened, refused] = p.store().open(request);
    if (refused) end_scenario();
    for (auto const& r : {opened, p.reopen()}) {
        p.expect(r.last == before.last || r.joined == in_repair,
                 "open: a store that drops entries for `anew` must report joined = in_repair, also "
                 "after reopening");
        p.expect(r.ballot == vote && r.identity == before.identity && before.start < r.start,
                 "open: `anew` must keep the term, the vote, the IDs and the count of opens");
    }
}

/// Each append comes while the previous one is submitted.
template <class P>
void submissions(P p) {
    static_cast<void>(p.open());
    if constexpr (log_stores::log_submitter<typename P::store_type>) {
        auto& store = p.store();
        for (std::uint64_t i = 1; i <= 6; ++i) {
            store.begin_sync();
            bool const is_submitted = 1 < i && store.submits() && store.submit_sync(-1);
            p.append({1}, {i}, 1);
            if constexpr (log_stores::log_overlapper<typename P::store_type>)
                if (is_submitted) static_cast<void>(store.submit_next_sync(-1));
            if (!is_submitted || !store.confirm_sync())
                p.require(!store.sync(), "sync: must succeed");
            store.end_sync();
        }
        p.sync();
        p.expect(p.reopen().last == log_index{6} && p.fetch({1}, {6}, 9, 1000).size() == 6,
                 "submit_sync, submit_next_sync: all entries must survive reopening");
    }
}

/// Calls `run(name, scenario)` for each scenario.
template <class P, class Run>
void for_each(Run run) {
    run("its identity", identity<P>);
    run("terms and votes", ballots<P>);
    run("save_joined", joined<P>);
    run("appending and reading", entries<P>);
    run("truncation", truncations<P>);
    run("open_request::preview", preview<P>);
    run("compaction", compactions<P>);
    run("reset_to", resets<P>);
    run("appending during a sync", gathering<P>);
    run("a change of leader", new_leader<P>);
    run("release", releases<P>);
    run("runs with several terms", mixed_runs<P>);
    run("a long log", long_log<P>);
    run("large IDs", large_ids<P>);
    run("large values", large_values<P>);
    run("save_commit and repair", commit_and_repair<P>);
    run("submitted syncs", submissions<P>);
    run(
        "calls in any order", +[](P p) { log_store_model<P>{p}.run(); });
}

/// Runs one scenario on a store that has not been opened.
template <class P>
void run_on(P probe, void (*scenario)(P)) {
    auto const thrown = testing::run_scenario([&] {
        scenario(probe);
        probe.store().close();
    });
    probe.expect(thrown.empty(), thrown);
}

}  // namespace log_store_cases

/// Runs every scenario on a store of its own. A scenario ends at a failed `open` or `sync`, and at
/// an exception.
template <class Make>
std::vector<std::string> log_store_suite(Make make) {
    using store = decltype(make());
    static_assert(log_stores::check_operations<store>());
    using probe = log_store_probe<store>;
    finding_list found;
    log_store_cases::for_each<probe>([&](char const* name, void (*scenario)(probe)) {
        auto s = make();
        log_store_cases::run_on(probe{s, name, found}, scenario);
    });
    return found.findings;
}

}  // namespace quorate::inline v1::testing

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
