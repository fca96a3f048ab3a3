// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/snapshots/snapshot_sender.hpp>
#include <quorate/message.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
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
    bool send(parcel p) {
        if (p.message.to.id == refused) return false;
        sent.push_back(std::move(p));
        return true;
    }
    bool reaches(member_id /*who*/) const { return is_connected; }
    node_id refused;
    bool is_connected = true;
    std::vector<parcel> sent;
};

/// A snapshot of 100 chunks, which may leave at one per 4 ms. Each read takes 3 ms.
struct paced_sender {
    paced_sender() { BOOST_TEST(!save_sample(store, sample).second); }
    static node_options<policies> options() {
        node_options<policies> o;
        o.snapshot_bytes_per_second = 2000;
        return o;
    }
    void ask(std::uint64_t id, std::uint32_t number) {
        messages::chunk_request const asked{sample.id(), number};
        sender.take({{{id}, {id, 1}}, around.self(), {7}, {1}, asked}, now);
    }
    /// Returns the numbers of the chunks that have left.
    std::vector<std::uint32_t> run_for(int milliseconds) {
        for (auto const end = now + std::chrono::milliseconds{milliseconds}; now < end;) {
            sender.expire(now);
            if (!sender.begin(now)) {
                now = sender.deadline() < end ? sender.deadline() : end;
                continue;
            }
            ++jobs;
            sender.run();
            sender.end(around, around, now += std::chrono::milliseconds{3});
        }
        std::vector<std::uint32_t> all;
        for (auto const& p : std::exchange(around.sent, {}))
            all.push_back(std::get<messages::chunk_reply>(p.message.body).number);
        return all;
    }

    quorate_test::refusing_snapshots store;
    testing::snapshot_sample sample = testing::make_sample(20, 800, 8);
    driver::snapshot_shelf<policies> shelf{{&store}};
    driver::snapshot_sender<policies> sender{shelf, options()};
    surroundings around;
    instant now{};
    int jobs = 0;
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

BOOST_FIXTURE_TEST_CASE(reading_does_not_lower_the_rate, paced_sender) {
    for (std::uint32_t n = 0; n < 100; ++n) ask(2, n);
    auto const sent = run_for(320).size();
    BOOST_TEST((80 <= sent && sent <= 86), sent << " chunks");
}

// (rule: snapshot-window-follows-the-link)
BOOST_FIXTURE_TEST_CASE(refused_chunks_leave_later_in_order_and_delay_nobody_else, paced_sender) {
    around.refused = {2};
    for (std::uint32_t const n : {97U, 98U, 99U}) ask(2, n);
    ask(3, 5);
    BOOST_TEST(run_for(10) == std::vector{5U});
    BOOST_TEST(run_for(1000).empty());
    BOOST_TEST(jobs < 30);
    ask(2, 97);
    around.refused = {};
    BOOST_TEST(run_for(100) == (std::vector{97U, 98U, 99U}));
}

BOOST_FIXTURE_TEST_CASE(a_chunk_for_a_lost_member_is_not_tried_again, paced_sender) {
    around.refused = {2};
    around.is_connected = false;
    ask(2, 0);
    run_for(1000);
    BOOST_TEST(jobs == 1);
}

BOOST_AUTO_TEST_SUITE_END()
