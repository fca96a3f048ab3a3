// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/driver/snapshots/snapshot_sender.hpp>
#include <quorate/message.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/testing/snapshot_sample.hpp>
#include <quorate/transport.hpp>
#include <support/snapshot_policies.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_snapshots_snapshot_sender)

using namespace quorate;

namespace {

struct policies : default_policies {
    using snapshot_store = quorate_test::kept_snapshots;
};

/// What a sender asks of the core and of the network.
struct surroundings {
    member_id self() const { return {{1}, {1, 1}}; }
    void send(parcel p) { sent.push_back(std::move(p)); }
    std::vector<parcel> sent;
};

}  // namespace

// Z101: otherwise ten members that join at the same time take the memory of ten chunks.
BOOST_AUTO_TEST_CASE(members_that_ask_for_the_same_chunk_share_its_bytes) {
    quorate_test::refusing_snapshots store;
    auto const sample = testing::make_sample(20, 80, 8);
    BOOST_TEST(!save_sample(store, sample).second);
    driver::snapshot_shelf<policies> shelf{{&store}};
    node_options<policies> options;
    options.snapshot_bytes_per_second = 0;
    driver::snapshot_sender<policies> sender{shelf, options};
    surroundings around;
    for (std::uint64_t const id : {2U, 3U, 4U})
        sender.take(
            {{{id}, {id, 1}}, around.self(), {7}, {1}, messages::chunk_request{sample.id(), 5}},
            {});
    while (sender.begin({})) {
        sender.run();
        sender.end(around, around, {});
    }
    BOOST_REQUIRE(around.sent.size() == 3U);
    auto const bytes = around.sent[0].body.view();
    BOOST_TEST(bytes.size() == 8U);
    for (auto const& p : around.sent) BOOST_TEST(p.body.view().data() == bytes.data());
}

// The caller postpones the next snapshot until the time that `take` returns.
BOOST_AUTO_TEST_CASE(a_sender_does_not_wait_for_a_witness_after_the_head) {
    quorate_test::refusing_snapshots store;
    auto const sample = testing::make_sample(20, 80, 8);
    BOOST_TEST(!save_sample(store, sample).second);
    driver::snapshot_shelf<policies> shelf{{&store}};
    node_options<policies> options;
    options.snapshot_bytes_per_second = 0;
    driver::snapshot_sender<policies> sender{shelf, options};
    surroundings around;
    for (std::uint32_t const number : {0U, sample.id().digest.chunks}) {
        messages::chunk_request const asked{sample.id(), number};
        auto const until =
            sender.take({{{3}, {witness_mark, 1}}, around.self(), {7}, {1}, asked}, {});
        BOOST_TEST((until == instant::min()));
    }
    while (sender.begin({})) {
        sender.run();
        sender.end(around, around, {});
    }
    BOOST_REQUIRE(around.sent.size() == 1U);
    reader in{around.sent[0].body.view()};
    BOOST_TEST(snapshot_head::decode(in).has_value());
    BOOST_TEST(sender.is_idle({}));
    BOOST_TEST(!store.remove(sample.id()));
    BOOST_TEST(store.list().empty());
}

BOOST_AUTO_TEST_SUITE_END()
