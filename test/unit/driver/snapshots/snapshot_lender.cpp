// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <map>
#include <quorate/driver/detail/snapshots/snapshot_lender.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <support/snapshot_policies.hpp>

BOOST_AUTO_TEST_SUITE(driver_snapshots_snapshot_lender)

using namespace quorate;

namespace {

struct policies : default_policies {
    using snapshot_store = quorate_test::kept_snapshots;
};

}  // namespace

// The next caller may need a newer snapshot than the one that was being read.
BOOST_AUTO_TEST_CASE(the_snapshot_of_a_cancelled_call_is_not_given_to_the_next_one) {
    quorate_test::refusing_snapshots store;
    auto const sample = testing::make_sample(20, 80, 8);
    BOOST_REQUIRE(!save_sample(store, sample).second);
    driver::snapshot_shelf<policies> shelf{{&store}};
    boost::asio::io_context context;
    driver::snapshot_lender<policies> lender{shelf};
    std::map<std::uint64_t, error_code> ended;
    auto const ask = [&](std::uint64_t id, log_index from) {
        auto const handler = [&ended, id](error_code const& why, void*) { ended[id] = why; };
        lender.add(
            {driver::make_operation<error_code, void*>(handler, context.get_executor()), id, from});
    };
    auto const at = sample.id().at.index;
    ask(1, at);
    ask(2, next(at));
    ask(3, at);

    BOOST_REQUIRE(lender.begin(sample.id()));
    lender.cancel(1);
    do {
        lender.run();
        BOOST_TEST(!lender.end().second);
    } while (lender.begin(sample.id()));
    context.poll();

    BOOST_TEST((ended.at(1) == errc::cancelled));
    BOOST_TEST((ended.at(2) == errc::store_not_found));
    BOOST_TEST(!ended.at(3));
}

BOOST_AUTO_TEST_SUITE_END()
