// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What a new member does while the change that admits it cannot be committed.
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <optional>
#include <quorate/known_types.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/sim/cluster.hpp>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(sim_uncommitted_admission)

using namespace std::chrono_literals;

namespace {

quorate::sim::cluster_options three_of_four() {
    auto o = quorate_test::options(4);
    o.members = 3;
    return o;
}

/// The leader adds node 4, but its messages to the other voters are delayed for 200 ms.
struct delayed_admission : quorate_test::scene {
    explicit delayed_admission(bool as_spare) : scene{1, three_of_four()} {
        auto const at = leader();
        std::optional<quorate::membership_report<quorate::majority>> report;
        c.node(at).async_membership([&](auto, auto const& r) { report = r; });
        BOOST_REQUIRE(c.run_while(1s, [&] { return report.has_value(); }));
        auto wanted = report.value_or(decltype(report)::value_type{}).wanted();
        wanted.level = c.status(at).level | quorate::levels::with_zones;
        wanted.members.push_back({.id = {4},
                                  .address = quorate::sim::network::address_of(4),
                                  .store = c.status(4).store,
                                  .spare = as_spare});
        for (std::size_t other = 1; other <= 3; ++other)
            if (other != at) c.net().stall(at, other, c.world().now() + 200ms);
        c.node(at).async_change_membership(wanted, [](auto, auto const&) {});
        c.run_for(190ms);
        BOOST_REQUIRE((c.status(at).commit < c.status(at).configured_at));
    }
    bool is_ready() const { return quorate::service::why_not_ready(c.status(4)).empty(); }
};

}  // namespace

// (rule: spares-join-after-the-commit)
BOOST_AUTO_TEST_CASE(a_new_spare_stays_empty_until_its_admission_is_committed) {
    delayed_admission s{true};
    BOOST_TEST(!s.c.status(4).cluster);
    BOOST_TEST(s.c.run_while(5s, [&] { return s.is_ready(); }));
}

// (rule: ready-after-the-admission)
BOOST_AUTO_TEST_CASE(a_new_member_is_not_ready_until_its_admission_is_committed) {
    delayed_admission s{false};
    BOOST_REQUIRE(s.c.status(4).configured_at == s.c.status(s.leader()).configured_at);
    BOOST_TEST(!s.is_ready());
    BOOST_TEST(s.c.run_while(5s, [&] { return s.is_ready(); }));
}

BOOST_AUTO_TEST_SUITE_END()
