// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/driver/detail/snapshots/snapshot_readers.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <support/snapshot_policies.hpp>

BOOST_AUTO_TEST_SUITE(driver_snapshots_snapshot_readers)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

struct policies : default_policies {
    using snapshot_store = quorate_test::kept_snapshots;
};

struct one_snapshot {
    one_snapshot() { BOOST_REQUIRE(!save_sample(store, sample).second); }
    void borrow() {
        auto const handler = [this](error_code const& why, void*) { lent += why ? 0 : 1; };
        readers.add(
            shelf,
            {driver::make_operation<error_code, void*>(handler, context.get_executor()), 1, {}});
    }
    bool begin(std::uint64_t check_rate) {
        return readers.begin(shelf, sample.id(), check_rate, now);
    }
    failure finish() {
        readers.run();
        auto const result = readers.end(now);
        context.restart();
        context.poll();
        return result.second;
    }

    testing::snapshot_sample sample = testing::make_sample(20, 80, 8);
    quorate_test::refusing_snapshots store;
    driver::snapshot_shelf<policies> shelf{{&store}};
    boost::asio::io_context context;
    driver::snapshot_readers<policies> readers;
    instant now{1s};
    int lent = 0;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_caller_comes_before_the_check, one_snapshot) {
    borrow();
    BOOST_REQUIRE(begin(1000));
    BOOST_TEST(!begin(1000));
    BOOST_TEST(!finish());
    BOOST_TEST(lent == 1);
    BOOST_TEST(!readers.is_lending());

    BOOST_TEST(!begin(0));
    BOOST_REQUIRE(begin(1000));
    BOOST_TEST(!finish());
    BOOST_TEST((now + 1h <= readers.deadline(sample.id(), now)));
    BOOST_TEST((readers.deadline(sample.id(), now) < now + 2h));
}

BOOST_FIXTURE_TEST_CASE(a_caller_waits_for_the_job_of_the_check, one_snapshot) {
    store.unreadable = {errc::store_io, "EIO"};
    BOOST_REQUIRE(begin(1000));
    borrow();
    readers.release_memory();
    BOOST_TEST(!begin(1000));
    BOOST_TEST(finish().text == "EIO");
    BOOST_TEST(readers.is_lending());
    BOOST_REQUIRE(begin(1000));
    BOOST_TEST(!finish());
    BOOST_TEST(lent == 1);
}

BOOST_AUTO_TEST_SUITE_END()
