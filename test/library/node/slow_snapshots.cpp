// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: receiving-is-progress)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <string>
#include "node_cluster.hpp"

/// A member that was away receives a snapshot over a slow way, while others write and the leader
/// takes the next snapshots (Z90).
BOOST_AUTO_TEST_SUITE(node_slow_snapshots)

using namespace quorate_test;

namespace {

struct small_chunks : test_snapshots {
    using test_snapshots::test_snapshots;
    static constexpr std::uint32_t chunk_bytes = 64U << 10U;
};
struct policies : test_policies {
    using snapshot_store = small_chunks;
};

/// Its state takes ten chunks.
struct large_machine {
    using command = std::string;
    using result = std::uint64_t;
    static constexpr int numbers = 80 * 1024;

    result apply(command const& text) { return bytes += text.size(); }
    void save(quorate::writer& out) const {
        for (int i = 0; i < numbers; ++i) out.u64(bytes);
    }
    void load(quorate::reader& in) {
        for (int i = 0; i < numbers; ++i) bytes = in.u64();
    }
    std::uint64_t bytes = 0;
};

struct slow_way : basic_cluster<policies, large_machine> {
    /// A write each 3.5 s makes a snapshot due nearly as often.
    void make_slow(std::uint64_t id) {
        auto o = options(id, *this);
        o.snapshot_log_bytes = 1000;
        o.snapshot_bytes_per_second = 32U << 10U;
        make(id, std::move(o));
        disk(id).forgets_memory = true;  // so entries are read from the log itself
    }
    void write() {
        outcome_of_call<std::uint64_t> one;
        (*this)[leader()].async_propose(std::string(350'000, 'x'), one.handler());
        BOOST_REQUIRE(until([&] { return one.calls != 0; }));
    }
    /// A member comes back that lacks too much of the log.
    void begin() {
        for (std::uint64_t id = 1; id <= size(); ++id) make_slow(id);
        BOOST_REQUIRE(bootstrap());
        away = follower();
        destroy(away);
        settle();
        for (int i = 0; i < 8; ++i) write();
        make_slow(away);
        (*this)[away].async_open([](error_code, quorate::start_report) {});
    }
    void write_for(int seconds) {
        for (int tenths = 0; tenths < 10 * seconds; ++tenths) {
            if (tenths % 35 == 0) write();
            pass(100ms);
            if ((*this)[away].status().applied == (*this)[leader()].status().applied) ++level;
            most = std::max(most, disk(leader()).snapshots.list().size());
        }
    }

    std::uint64_t away = 0;
    int level = 0;         ///< it had all that its leader had, in so many looks of ten a second
    std::size_t most = 0;  ///< snapshots at the leader at one time
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(one_snapshot_is_enough, slow_way) {
    begin();
    write_for(60);
    BOOST_TEST(level > 300);
    BOOST_TEST(most <= 3U);
    pass(20s);  // nobody asks for it any more
    BOOST_TEST(disk(leader()).snapshots.list().size() == 2U);
}

BOOST_AUTO_TEST_SUITE_END()
