// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/driver/detail/snapshots/outgoing_snapshots.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <support/snapshot_policies.hpp>

BOOST_AUTO_TEST_SUITE(driver_snapshots_outgoing_snapshots)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

struct policies : default_policies {
    using snapshot_store = quorate_test::kept_snapshots;
};

/// Nodes 1 to 3 are members, and the leader no longer waits for node 3.
struct fake_raft {
    struct progress {
        bool left_alone = false;
    };
    fake_raft const* configuration() const { return this; }
    static bool is_member(member_id m) { return m.id.value <= 3; }
    static std::optional<progress> progress_of(member_id m) { return progress{m.id.value == 3}; }
};

struct leader {
    auto ask(std::uint64_t id, std::uint32_t number) {
        messages::chunk_request const request{sample.id(), number};
        message const m{{{id}, {id, 1}}, {{1}, {1, 1}}, {7}, {1}, request};
        return outgoing.take(m, fake_raft{}, shelf, options, now);
    }

    quorate_test::refusing_snapshots store;
    testing::snapshot_sample sample = testing::make_sample(20, 80, 8);
    driver::snapshot_shelf<policies> shelf{{&store}};
    node_options<policies> options;
    driver::outgoing_snapshots<policies> outgoing;
    instant now{1s};
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(it_serves_only_members_that_the_leader_waits_for, leader) {
    BOOST_TEST(!ask(4, 0).needed_until);
    BOOST_TEST(!ask(3, 0).needed_until);
    BOOST_TEST(ask(2, 0).needed_until.has_value());
    outgoing.release_memory(now);
    snapshot_status status;
    outgoing.describe(status);
    BOOST_TEST(status.sends.size() == 1U);
    outgoing.expire(now + 1h);
    BOOST_TEST(!outgoing.has_receivers());
}

BOOST_FIXTURE_TEST_CASE(a_rejection_is_reported_once_and_starts_no_transfer, leader) {
    BOOST_TEST(ask(4, UINT32_MAX).rejection.empty());
    BOOST_TEST(!ask(2, UINT32_MAX).rejection.empty());
    BOOST_TEST(ask(2, UINT32_MAX).rejection.empty());
    BOOST_TEST(!outgoing.is_sending(now));
}

BOOST_AUTO_TEST_SUITE_END()
