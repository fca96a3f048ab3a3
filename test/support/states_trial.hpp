// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_STATES_TRIAL_HPP
#define QUORATE_TEST_SUPPORT_STATES_TRIAL_HPP

#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/crash_strikes.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <string>
#include <utility>
#include <vector>

/// The log and the snapshots of a hosted group, crashed together.
namespace states_trial {

using namespace quorate;
using testing::crash_disk;
using testing::crash_files;
using testing::make_run;

inline std::size_t count_snapshots(crash_disk const& disk) {
    auto paths = disk.paths();
    std::erase_if(paths, [](auto const& path) { return !path.ends_with(".snp"); });
    return paths.size();
}

template <class Store>
failure receive_sample(Store& store, testing::snapshot_sample const& s) {
    typename Store::draft d;
    auto f = store.receive(s.head, s.id().digest, d);
    if (!f) f = write_chunks(d, s, s.chunks());
    return f ? f : store.finish(d).second;
}

/// One snapshot.
struct step {
    std::size_t bytes = 0;
    bool is_received = false;
};

/// For the crash kit: group 1 uses its stores as a node does, and group 2 keeps the log cleaning.
/// After any crash, the group must have a whole snapshot from which its log continues.
template <class Rig>
class trial {
    using group_store = typename Rig::log_type::group_store;
    using group_snapshots = typename Rig::log_type::group_snapshots;

public:
    explicit trial(std::vector<step> steps) : steps_{std::move(steps)} {}

    /// Gives the newest base that is durable.
    log_index play(crash_disk& disk) {
        log_index durable;
        Rig r{crash_files{disk}, 0};
        if (r.open()) return durable;
        for (std::uint64_t group = 1; group <= 2; ++group) r.log->create({group}, {group, 1});
        if (r.settle()) return durable;
        group_store log{r.log->store_options({1})};
        group_store other{r.log->store_options({2})};
        group_snapshots states{r.log->snapshot_options({1})};
        static_cast<void>(states.open());
        snapshot_id newest;
        for (std::size_t n = 0; n < steps_.size(); ++n) {
            auto const s = sample(n);
            auto const older = steps_[n].is_received ? s.id() : newest;
            auto const remove_old = [&] {
                for (auto const& id : states.list())
                    if (id < older) static_cast<void>(states.remove(id));
            };
            other.append(make_run(1, 1, 1, 3000));
            other.truncate_after({0});
            if (steps_[n].is_received) {
                if (receive_sample(states, s)) break;
                log.reset_to(testing::make_base(older.at));
            } else {
                log.append(make_run(1, 2 * n + 1, 2, 20));
                if (r.sync(log) || save_sample(states, s).second) break;
                if (older.at.index) log.compact_to(testing::make_base(older.at));
                remove_old();
            }
            if (r.sync(log) || disk.dead) break;
            remove_old();
            durable = older.at.index;
            newest = s.id();
        }
        moved += r.log->figures().moved_bytes;
        return durable;
    }
    void judge(crash_disk& disk, log_index durable, std::string const& where) {
        Rig r{crash_files{disk}};
        if (auto const f = r.open()) return findings.add("open: " + f.text, where);
        auto const image = r.log->store_options({1}).image;
        auto const base = image ? image->log.base().index : log_index{};
        if (base < durable) findings.add("a durable cut is lost", where);
        if (!base) return;
        group_snapshots states{r.log->snapshot_options({1})};
        static_cast<void>(states.open());
        for (auto n = base.value / 2 - 1; n < image->log.last().value / 2; ++n)
            if (compare(states, sample(n)).empty()) return;
        findings.add("the log has no snapshot", where);
    }
    void judge_undisturbed(crash_disk const& disk, log_index durable) {
        BOOST_TEST(durable.value >= 2 * (steps_.size() - 1));
        files = count_snapshots(disk);
    }
    static void open(crash_disk& disk) { static_cast<void>(Rig{crash_files{disk}}.open()); }

    testing::crash_findings findings;
    std::uint64_t moved = 0;
    std::size_t files = 0;  ///< at the end of a run without a crash

private:
    testing::snapshot_sample sample(std::size_t n) const {
        return testing::make_sample(2 * n + 2, steps_[n].bytes);
    }

    std::vector<step> steps_;
};

}  // namespace states_trial

#endif
