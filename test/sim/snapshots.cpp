// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The production snapshot store over the simulated disk, without a cluster. Snapshots are saved,
// received, read and removed at random, while the disk is full, lacks descriptors, fails to sync,
// and processes die in the middle of file operations. After each start the store must have all that
// it said was finished, and nothing that is not whole.

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/files.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <string>
#include <utility>
#include <vector>
#include "store_process.hpp"

BOOST_AUTO_TEST_SUITE(sim_snapshots)

using namespace quorate;
using testing::snapshot_sample;

namespace {

using store = snapshot_stores::files<sim::files>;
static_assert(check_snapshot_store<store>());

/// A store that is used at random.
class snapshot_run {
public:
    explicit snapshot_run(std::uint64_t seed) : world_{seed} {}
    /// What went wrong; empty if nothing did.
    std::string run() {
        for (int i = 0; i < 12 && wrong_.empty(); ++i) {
            if (open(dice().chance(1, 3))) work();
            test::crash(world_, *process_, store_, disk_);
        }
        if (wrong_.empty()) open(false);
        return wrong_;
    }
    std::uint64_t finished = 0;
    std::uint64_t failures = 0;
    std::uint64_t continued = 0;  // parts of an earlier run

private:
    struct kept {
        snapshot_sample sample;
        bool certain = false;  // otherwise its end or its removal was under way
    };

    sim::random& dice() { return world_.dice(); }
    bool alive() const { return !process_->dead; }

    bool open(bool may_crash) {
        process_ = &world_.spawn(1);
        if (may_crash) disk_.faults.crash_after = dice().below(12);
        store_.emplace(store::options{"data", sim::files{world_, disk_, *process_}});
        auto const [found, why] = store_->open();
        if (!alive()) return false;
        if (why) wrong_ = "open: " + why.text;
        for (auto const& k : all_)
            if (k.certain && !std::ranges::count(found.whole, k.sample.id()))
                wrong_ = "a finished snapshot is gone";
        for (auto const& id : found.whole) {
            auto const k = std::ranges::find(all_, id, [](kept const& e) { return e.sample.id(); });
            if (k == all_.end()) return wrong_ = "a snapshot that was never made", false;
            // What open reports is durable.
            k->certain = true;
            auto const bad = compare(*store_, k->sample);
            if (alive() && !bad.empty()) wrong_ = "not whole: " + bad;
        }
        return alive() && wrong_.empty();
    }
    void work() {
        if (dice().chance(1, 2)) disk_.faults.crash_after = dice().below(60);
        for (auto steps = dice().below(20); steps != 0 && alive() && wrong_.empty(); --steps) {
            auto const crash = disk_.faults.crash_after;
            disk_.faults = {};
            disk_.faults.crash_after = crash;
            auto const fault = dice().below(8);
            if (fault == 0) disk_.faults.syncs_until_error = dice().below(2);
            if (fault == 1) disk_.faults.bytes_max = dice().below(6000);
            if (fault == 2) disk_.faults.short_of_files = true;
            auto const what = dice().below(5);
            if (what == 0) remove();
            else if (what < 3) save();
            else receive();
        }
    }
    kept& make() {
        auto const chunk_bytes = static_cast<std::uint32_t>(100 + dice().below(700));
        return all_.emplace_back(
            kept{testing::make_sample(++index_, dice().below(3000), chunk_bytes)});
    }
    void end(kept& k, failure const& why) {
        if (!alive()) return;
        k.certain = !why;
        ++(why ? failures : finished);
    }
    void save() {
        auto& k = make();
        end(k, save_sample(*store_, k.sample).second);
    }
    void receive() {
        if (!sent_ || dice().chance(1, 10)) sent_ = make().sample;
        auto const& s = *sent_;
        store::draft d;
        auto f = store_->receive(s.head, s.id().digest, d);
        if (f) return;
        continued += d.chunks() != 0 ? 1U : 0U;
        auto const more = static_cast<std::uint32_t>(dice().below(4));
        auto const last = std::min(s.chunks(), d.chunks() + more);
        if (write_chunks(d, s, last) || last < s.chunks()) return;
        auto const k = std::ranges::find(all_, s.id(), [](kept const& e) { return e.sample.id(); });
        end(*k, store_->finish(d).second);
        sent_.reset();
    }
    void remove() {
        if (all_.empty()) return;
        auto& k = all_[dice().below(all_.size())];
        k.certain = false;
        if (store_->remove(k.sample.id()) || !alive()) return;
        if (std::ranges::count(store_->list(), k.sample.id())) wrong_ = "remove: it stays";
    }
    sim::world world_;
    sim::disk disk_;
    sim::process* process_ = nullptr;
    std::optional<store> store_;
    std::vector<kept> all_;
    std::optional<snapshot_sample> sent_;  // what another node sends
    std::uint64_t index_ = 0;
    std::string wrong_;
};

}  // namespace

// (rule: whole-or-no-snapshot)
BOOST_AUTO_TEST_CASE(a_store_has_what_was_finished_and_nothing_that_is_not_whole) {
    auto const [first, seeds] = test::seeds_to_run(test::seeds_by_default / 4);
    std::uint64_t finished = 0;
    std::uint64_t failures = 0;
    std::uint64_t continued = 0;
    for (auto seed = first; seed < first + seeds; ++seed) {
        snapshot_run run{seed};
        auto const wrong = run.run();
        BOOST_TEST(wrong == "", "seed " << seed << ": " << wrong << "  (QUORATE_SEED=" << seed
                                        << " simulation --run_test=sim_snapshots)");
        finished += run.finished;
        failures += run.failures;
        continued += run.continued;
        if (!wrong.empty()) break;
    }
    BOOST_TEST_MESSAGE(seeds << " seeds: " << finished << " finished, " << failures << " failures, "
                             << continued << " received in several runs");
    if (seeds < 20) return;  // too few for bounds near the mean
    BOOST_TEST(finished >= seeds * 14);
    BOOST_TEST(failures >= seeds * 5);
    BOOST_TEST(continued >= seeds * 6);
}

BOOST_AUTO_TEST_SUITE_END()
