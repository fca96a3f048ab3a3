// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <concepts>
#include <cstdint>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/term_policy.hpp>
#include <stdexcept>
#include "quorum_checks.hpp"

BOOST_AUTO_TEST_SUITE(quorums_leased)

using namespace quorate;
using namespace quorate_test;
using namespace std::chrono_literals;

namespace {
using any = one_of<majority, leased<majority>>;
constexpr leased<majority> three{majority::of(1, 2, 3), 750ms};
}  // namespace

static_assert(check_quorum_system<leased<majority>>());
static_assert(leased<flexible>::name == "leased(flexible)");
static_assert(lawful(three));
static_assert(quorums::lease_holder<any> && !quorums::lease_holder<one_of<majority, flexible>>);
// It would end the lease unnoticed.
static_assert(!std::convertible_to<majority, leased<majority>>);

BOOST_AUTO_TEST_CASE(it_decides_as_its_rule) {
    check_model<sequential_terms>(three, [](auto const& s) { return s.size() > 1; });
    BOOST_TEST((three.lease() == 750ms));
    BOOST_TEST((quorums::lease_of(any{three}) == 750ms));
    BOOST_TEST((quorums::lease_of(any{majority::of(1)}) == 0ms));
    BOOST_TEST(membership::rule_text(any{three}) == "majority of (1,2,3) with a lease of 750 ms");
}

BOOST_AUTO_TEST_CASE(a_lease_lasts_ten_seconds_at_most) {
    auto const all = majority::of(1, 2, 3);
    BOOST_TEST(leased<majority>::make(all, 10s).has_value());
    BOOST_TEST(!leased<majority>::make(all, 10s + 1ns).has_value());
    BOOST_TEST(!leased<majority>::make(all, -1ns).has_value());
    BOOST_CHECK_THROW((leased<majority>{all, 750s}), std::invalid_argument);
}

BOOST_AUTO_TEST_CASE(it_is_read_back_and_no_unlawful_one_is) {
    writer out;
    quorums::encode_quorum(out, any{three});
    reader in{out.view()};
    auto const back = quorums::decode_quorum<leased<majority>>(in);
    BOOST_TEST((back == three && in.done()));
    writer too_long;
    too_long.text("leased");
    quorums::encode_quorum(too_long, majority::of(1, 2, 3));
    too_long.u64(10'000'000'001);
    reader bad{too_long.view()};
    BOOST_TEST(!quorums::decode_quorum<any>(bad).has_value());
    reader cut{out.view().first(out.view().size() - 1)};
    BOOST_TEST(!quorums::decode_quorum<any>(cut).has_value());
}

BOOST_AUTO_TEST_SUITE_END()
