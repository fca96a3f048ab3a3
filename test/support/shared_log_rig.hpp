// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_SHARED_LOG_RIG_HPP
#define QUORATE_TEST_SUPPORT_SHARED_LOG_RIG_HPP

#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <quorate/clocks/manual.hpp>
#include <quorate/hosting/detail/shared_log.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <tuple>
#include <utility>
#include <vector>

namespace shared_log_test {

using namespace quorate;
using testing::crash_disk;
using testing::crash_files;

struct counts {
    int syncs = 0;
    int direct_writes = 0;
    int notices = 0;
};
struct counting_observer {
    void on(events::disk_used const& e) const { seen->syncs += e.call == "sync" ? 1 : 0; }
    void on(events::direct_write_ended const&) const { ++seen->direct_writes; }
    void on(events::notice const&) const { ++seen->notices; }
    counts* seen = nullptr;
};
struct policies {
    using executor = boost::asio::io_context::executor_type;
    using blocking_executor = executor;
    using clock = quorate::clocks::manual;
    using observer = counting_observer;
    using log_store = log_stores::wal<crash_files>;
    using snapshot_store = snapshot_stores::files<crash_files>;
};
using shared_log = hosting::shared_log<policies>;
using group_store = shared_log::group_store;
static_assert(log_store<group_store> && log_stores::log_sharer<group_store>);
static_assert(snapshot_store<shared_log::group_snapshots>);

inline constexpr std::size_t small_bytes = 250;

/// A shared log on one thread. Destroying it is a crash: the context ends first.
struct rig {
    using log_type = shared_log;

    explicit rig(crash_files files, std::uint64_t slack_bytes = 1U << 20U,
                 std::uint64_t group_bytes_max = 1U << 20U, std::uint64_t small_max = small_bytes) {
        log = shared_log::make(io.get_executor(), shared_log::strand_type{io.get_executor()},
                               {.store = {.directory = "d", .segment_bytes = 8192, .files = files},
                                .clock = clock,
                                .observer = {&seen},
                                .slack_bytes = slack_bytes,
                                .group_bytes_max = group_bytes_max,
                                .small_state_bytes_max = small_max});
    }
    void run() {
        io.restart();
        io.poll();
    }
    void pass(duration time) {
        clock.advance(time);
        run();
    }
    template <class Call>
    failure result_of(Call call) {
        auto const result = std::make_shared<failure>(failure{errc::not_running, "no answer"});
        call([result](failure f) { *result = std::move(f); });
        run();
        return *result;
    }
    failure open(node_id id = {3}, cluster_id name = {5, 6}) {
        return result_of([&](auto const& done) {
            log->async_open(id, {1, 2}, name, done,
                            [this](failure const& f) { failures.push_back(f); });
        });
    }
    failure settle() {
        return result_of([&](auto const& done) { log->when_durable(done); });
    }
    failure close() {
        return result_of([&](auto const& done) { log->async_close([done] { done({}); }); });
    }
    /// The opened store of a group, which is created if it is missing.
    group_store& store_of(std::uint64_t group) {
        if (!log->has({group})) log->create({group}, {group, 1});
        BOOST_REQUIRE(!settle());
        auto& store =
            stores.insert_or_assign(group, group_store{log->store_options({group})}).first->second;
        failure bad;
        std::tie(found, bad) = store.open({open_mode::must_exist, {3}, {}});
        BOOST_REQUIRE(!bad);
        return store;
    }
    /// Begins a sync as a node does. True if it has to wait.
    bool begin_sync(group_store& store) {
        store.begin_sync();
        return store.when_durable([this] { ++resumed; });
    }
    failure sync(group_store& store) {
        static_cast<void>(begin_sync(store));
        run();
        return store.sync();
    }

    counts seen;
    int resumed = 0;
    recovered_log found;  ///< by the last `store_of`
    std::vector<failure> failures;
    quorate::clocks::manual clock;
    shared_log::pointer log;
    std::map<std::uint64_t, group_store> stores;
    boost::asio::io_context io;
};

struct open_rig : rig {
    explicit open_rig(crash_disk& disk) : rig{crash_files{disk}} { BOOST_REQUIRE(!open()); }
};

}  // namespace shared_log_test

#endif
