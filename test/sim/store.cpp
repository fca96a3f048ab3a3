// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The production write-ahead log over the simulated disk, without a cluster: random staging,
// crashes in the middle of file operations, and power losses that keep any subset of what was not
// synced. After each the store must give back all that was synced and of the rest a prefix.

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <cstdio>
#include <optional>
#include <quorate/log_stores/wal.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <quorate/sim/cluster.hpp>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/files.hpp>
#include <quorate/sim/detail/observed_store.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <string>
#include <utility>
#include <vector>
#include "store_process.hpp"

BOOST_AUTO_TEST_SUITE(sim_store)

using namespace quorate;

namespace {

using store =
    sim::observed_store<log_stores::wal<sim::files>, sim::entries_of<majority, sequential_terms>>;

sim::ledger<sim::registers>::command command_of(std::uint64_t number, std::string filler) {
    return {number, {.filler = std::move(filler)}};
}

/// A log that is used at random.
class store_run {
public:
    explicit store_run(std::uint64_t seed) : world_{seed}, oracle_{1} {
        segment_bytes_ = std::uint64_t{8 + 8 * world_.dice().below(4)} << 10U;
        filler_most_ = world_.dice().chance(1, 2) ? 40 : 3000;
        submits_ = seed % 2 == 0;
    }
    std::string run() {
        for (int i = 0; i < 12 && oracle_.violation().empty(); ++i) {
            if (open()) work();
            if (oracle_.violation().empty()) crash();
        }
        disk_.faults = {};
        if (oracle_.violation().empty() && !open(false)) oracle_.fail("the last open fails");
        store_.reset();
        return oracle_.violation();
    }
    std::uint64_t crashes = 0;
    std::uint64_t entries = 0;
    sim::direct_writes const& direct() const { return disk_.direct; }

private:
    sim::random& dice() { return world_.dice(); }

    bool open(bool may_crash = true) {
        process_ = &world_.spawn(1);
        if (may_crash && dice().chance(1, 3)) disk_.faults.crash_after = dice().below(30);
        store_.emplace(store::options{.inner = {.directory = "data",
                                                .segment_bytes = segment_bytes_,
                                                .memory_bytes_max = 4096,
                                                .files = sim::files{world_, disk_, *process_}},
                                      .oracle = &oracle_,
                                      .owner = process_,
                                      .submits = submits_});
        auto const high = dice()();
        auto const [found, why] =
            store_->open({open_mode::create_if_missing, node_id{1}, incarnation{high, 1}});
        if (process_->dead) return false;
        if (why) oracle_.fail("open: " + why.text);
        last_ = found.last;
        base_ = found.base.index;
        terms_at_.assign(last_.value + 1, found.base.term);
        for (auto const& run : found.terms)
            std::fill(terms_at_.begin() + std::ptrdiff_t(run.first.value), terms_at_.end(),
                      run.term);
        highest_ = {};
        ++terms_;
        ballot_ = found.ballot;
        return !why;
    }
    void work() {
        if (dice().chance(1, 2)) disk_.faults.crash_after = dice().below(40);
        for (auto steps = dice().below(60); steps != 0 && !process_->dead; --steps) {
            stage();
            if (!dice().chance(1, 3)) continue;
            store_->begin_sync();
            store_->submit_sync(-1);
            // What is staged while a sync runs goes into the next.
            if (dice().chance(1, 4)) stage();
            auto const why = store_->sync();
            if (process_->dead) return;
            if (why) return oracle_.fail("sync: " + why.text);
            store_->end_sync();
        }
    }
    void stage() {
        auto const what = dice().below(10);
        if (what == 0) {
            terms_ += 1 + dice().below(2);
            ballot_ = {{terms_}, {node_id{1}, incarnation{7, 7}}};
            return store_->save_ballot(ballot_);
        }
        if (what == 1) {
            last_ = last_ - std::min(last_ - base_, dice().below(6));
            return store_->truncate_after(last_);
        }
        if (what == 3) {
            auto const at = base_ + dice().below(last_ - base_ + 1);
            if (at.value < 2) return;
            base_ = at;
            return store_->compact_to(
                testing::make_base({terms_at_[base_.value], base_}, dice().below(3000)));
        }
        if (what == 2) return store_->save_joined(last_);
        auto const count = 1 + dice().below(5);
        for (std::uint64_t i = 0; i < count; ++i) append();
    }
    void append() {
        std::string filler(dice().below(filler_most_), 'x');
        auto const payload = encode_value(command_of(++numbers_, std::move(filler)));
        auto bytes = shared_bytes::allocate(entry_header_size + payload.size());
        std::ranges::copy(payload, bytes.mutable_data() + entry_header_size);
        // As in Raft, an index that is used again, after a crash too, is so in a term that was
        // never used.
        if (ballot_.term.value != terms_ || last_.value < highest_.value) {
            ballot_ = {{++terms_}, {}};
            store_->save_ballot(ballot_);
        }
        last_ = next(last_);
        highest_ = last_;
        terms_at_.resize(last_.value);
        terms_at_.push_back(ballot_.term);
        codecs::seal_entry(bytes.mutable_data(), {ballot_.term, last_}, entry_kind::command,
                           payload.size());
        store_->append({last_, 1, std::move(bytes)});
        ++entries;
    }
    void crash() {
        ++crashes;
        bool const before = dice().chance(1, 2);
        process_->dead = true;
        if (before) store_.reset();
        test::crash(world_, *process_, store_, disk_);
    }

    sim::world world_;
    sim::witness oracle_;
    sim::disk disk_;
    sim::process* process_ = nullptr;
    std::optional<store> store_;
    log_index base_;
    log_index last_;
    std::vector<term> terms_at_;  // by index
    log_index highest_;
    ballot ballot_;
    std::uint64_t terms_ = 0;
    std::uint64_t numbers_ = 0;
    std::uint64_t segment_bytes_ = 0;
    std::uint64_t filler_most_ = 0;
    bool submits_ = false;
};

}  // namespace

// (rule: one-write-stream)
// (rule: segments-go-last)
BOOST_AUTO_TEST_CASE(a_log_gives_back_what_was_synced_and_a_prefix_of_the_rest) {
    auto const [first, seeds] = test::seeds_to_run(test::seeds_by_default);
    std::uint64_t crashes = 0;
    std::uint64_t entries = 0;
    sim::direct_writes direct;
    for (auto seed = first; seed < first + seeds; ++seed) {
        store_run run{seed};
        auto const violation = run.run();
        BOOST_TEST(violation == "", "seed " << seed << ": " << violation << "  (QUORATE_SEED="
                                            << seed << " simulation --run_test=sim_store)");
        crashes += run.crashes;
        entries += run.entries;
        direct += run.direct();
        if (!violation.empty()) break;
    }
    BOOST_TEST_MESSAGE(seeds << " seeds: " << crashes << " crashes, " << entries << " entries");
    BOOST_TEST(crashes >= seeds * 10);
    BOOST_TEST(entries >= seeds * 100);
    if (seeds < 20) return;
    BOOST_TEST(entries >= seeds * 200);
    BOOST_TEST(direct.confirmed >= seeds);
    BOOST_TEST(direct.refused > 0U);
    BOOST_TEST(direct.cut_short > 0U);
    BOOST_TEST(direct.rejected > 0U);
}

BOOST_AUTO_TEST_SUITE_END()
