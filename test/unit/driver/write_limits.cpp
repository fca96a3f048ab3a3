// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/driver/detail/waiters/write_limits.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(driver_write_limits)

using quorate::disk_level;
using quorate::errc;
using quorate::driver::write_kind;
using quorate::driver::write_limits;
using quorate::driver::write_pressure;

namespace {

/// One letter each for an ordinary, an urgent and a freeing write, and for a stamp. It passes (+),
/// is rationed (r), or fails with the error of that initial.
std::string row(write_limits const& limits) {
    std::string out;
    for (auto const kind : {write_kind{}, write_kind{true, false}, write_kind{false, true},
                            quorate::driver::stamp_kind})
        switch (refusal_of(limits, kind)) {
            case errc::ok: out += limits.is_rationed(kind) ? 'r' : '+'; break;
            case errc::queue_full: out += 'Q'; break;
            case errc::store_full: out += 'S'; break;
            case errc::host_full: out += 'H'; break;
            case errc::transfer_in_progress: out += 'T'; break;
            default: out += '?';
        }
    return out;
}

}  // namespace

// (rule: limits-reject-before-the-append; rule: renewals-pass-limits)
BOOST_AUTO_TEST_CASE(each_limit_stops_its_kinds_of_writes) {
    using enum disk_level;
    BOOST_TEST(row({.own_disk = low, .needed_disk = low, .log = {99, 100}}) == "++++");
    BOOST_TEST(row({.backlog = write_pressure::ordinary}) == "Q+Q+");
    BOOST_TEST(row({.backlog = write_pressure::all}) == "QQQQ");
    BOOST_TEST(row({.needed_disk = full}) == "Sr++");
    BOOST_TEST(row({.own_disk = full, .needed_disk = full, .is_hosted = true}) == "Hr++");
    BOOST_TEST(row({.own_disk = full}) == "Tr++");
    BOOST_TEST(row({.has_full_member = true}) == "Hr++");
    BOOST_TEST(row({.needed_disk = exhausted}) == "SSSS");
    BOOST_TEST(row({.own_disk = exhausted, .needed_disk = full}) == "TTTT");
    BOOST_TEST(row({.log = {100, 100}}) == "Q+Q+");
    BOOST_TEST(row({.log = {150, 100}}) == "QQQQ");
    BOOST_TEST(row({.needed_disk = full, .log = {100, 100}}) == "SrQ+");
    BOOST_TEST(row({.backlog = write_pressure::ordinary, .needed_disk = exhausted}) == "QSQS");
}

BOOST_AUTO_TEST_CASE(stamps_slow_down_for_a_member_that_the_transport_reports_as_full) {
    BOOST_TEST((pressure_of(write_limits{.has_full_member = true}) == write_pressure::ordinary));
}

BOOST_AUTO_TEST_SUITE_END()
