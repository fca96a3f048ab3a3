// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/driver/detail/snapshots/snapshot_maker.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <support/snapshot_policies.hpp>

BOOST_AUTO_TEST_SUITE(driver_snapshots_snapshot_maker)

using namespace quorate;
using quorate_test::snapshot_policies;

namespace {

struct plain_machine {
    using command = std::uint64_t;
    using result = std::uint64_t;
    result apply(command c) { return sum += c; }
    void save(writer& out) const { out.u64(sum); }
    void load(reader& in) { sum = in.u64(); }
    std::uint64_t sum = 0;
};

struct tried_machine : plain_machine {
    static constexpr std::uint64_t trial_load_bytes = 1024;
};

}  // namespace

BOOST_AUTO_TEST_CASE(what_was_frozen_goes_when_the_store_refuses_to_begin) {
    quorate_test::refusing_snapshots store;
    driver::snapshot_shelf<snapshot_policies> shelf{{&store}};
    auto machine = driver::hosted_machine::host(quorate_test::counting_machine{});
    driver::snapshot_maker<snapshot_policies> maker{shelf, true};
    auto head = testing::make_sample(10, 0, 16).head;
    head.version = 0;  // that of the machine, which loads the snapshot on trial
    auto const make = [&] {
        maker.begin(head, {});
        BOOST_TEST(maker.start_job());
        maker.run(machine);
        BOOST_TEST(!quorate_test::counting_machine::frozen.expired());
        BOOST_TEST(!maker.end_job());
        BOOST_TEST(maker.start_job());
        maker.run(machine);
        BOOST_TEST(quorate_test::counting_machine::frozen.expired());
        if (!maker.end_job()) {  // the trial load
            BOOST_TEST(maker.start_job());
            maker.run(machine);
            BOOST_TEST(maker.end_job());
        }
        return maker.take_failure().code;
    };
    store.refuses = {errc::store_full, "no space"};
    BOOST_TEST((make() == errc::store_full));
    store.refuses = {};
    BOOST_TEST((make() == errc::ok));
    BOOST_TEST(store.list().size() == 1U);
}

// After a read error, an idle node saves the state again on which its log already relies.
// (rule: damaged-snapshot-is-replaced)
BOOST_AUTO_TEST_CASE(a_failed_trial_load_removes_only_a_snapshot_that_is_new) {
    for (errc const error : {errc::store_io, errc::store_shortage}) {
        quorate_test::refusing_snapshots store;
        driver::snapshot_shelf<snapshot_policies> shelf{{&store}};
        auto machine = driver::hosted_machine::host(tried_machine{});
        driver::snapshot_maker<snapshot_policies> maker{shelf, false};
        auto const save = [&](std::uint64_t index, errc trial) {
            auto head = testing::make_sample(index, 0, 16).head;
            head.version = 0;
            store.unreadable = {trial, "the trial cannot read"};
            maker.begin(head, {});
            do {
                BOOST_REQUIRE(maker.start_job());
                maker.run(machine);
            } while (!maker.end_job());
            BOOST_TEST((maker.take_failure().code == trial));
        };
        save(10, errc::ok);
        auto const needed = store.list();
        BOOST_REQUIRE(needed.size() == 1U);
        for (std::uint64_t const index : {10U, 20U}) {
            save(index, error);
            BOOST_TEST((store.list() == needed), "after saving entry " << index);
        }
    }
}

BOOST_AUTO_TEST_CASE(a_machine_without_freeze_resumes_before_its_snapshot_is_durable) {
    quorate_test::refusing_snapshots store;
    driver::snapshot_shelf<snapshot_policies> shelf{{&store}};
    auto machine = driver::hosted_machine::host(plain_machine{});
    driver::snapshot_maker<snapshot_policies> maker{shelf, false};
    maker.begin(testing::make_sample(10, 0, 16).head, {});
    BOOST_TEST(maker.start_job());
    BOOST_TEST(maker.uses_machine());
    maker.run(machine);
    BOOST_TEST(!maker.end_job());
    BOOST_TEST(!maker.uses_machine());
    BOOST_TEST(store.list().empty());

    maker.stop();
    BOOST_TEST(maker.must_finish());
    BOOST_TEST(maker.start_job());
    maker.run(machine);
    BOOST_TEST(maker.end_job());
    BOOST_TEST(!maker.take_failure());
    BOOST_TEST(store.list().size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
