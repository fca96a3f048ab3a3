// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/hosting/detail/kept_hellos.hpp>
#include <support/other_hosts.hpp>

BOOST_AUTO_TEST_SUITE(hosting_kept_hellos)

using namespace quorate;
using namespace hosting_test;
using hosting::kept_hellos;

struct shelf {
    hosting::link_table links{std::chrono::seconds{1}};
    kept_hellos kept;

    void keep(std::uint64_t from, bool only_asks = false, std::uint64_t start = 1) {
        bring_up(links, from);
        auto who = replica_identity(from);
        who.start = {start};
        kept.keep({7}, {{}, 7, {1}, who, only_asks}, links);
    }
};

BOOST_FIXTURE_TEST_CASE(of_each_host_the_newest_hello_and_question_are_kept, shelf) {
    keep(2, true);
    for (std::uint64_t start = 1; start <= 9; ++start) keep(2, false, start);
    BOOST_TEST((kept.has({7}) && !kept.has({8})));
    auto const all = kept.take({7}, links);
    BOOST_REQUIRE(all.size() == 2U);
    BOOST_TEST((all[0].only_asks && all[1].sender.start.value == 9));
    BOOST_TEST(!kept.has({7}));
}

BOOST_FIXTURE_TEST_CASE(a_hello_ends_with_its_link_or_when_it_is_withdrawn, shelf) {
    for (std::uint64_t id = 2; id <= 5; ++id) keep(id);
    kept.drop({7}, {2});
    links.on_lost({3}, true);
    bring_up(links, 3);
    links.forget({4});
    auto const all = kept.take({7}, links);
    BOOST_REQUIRE(all.size() == 1U);
    BOOST_TEST(all[0].sender.self.id.value == 5U);
}

BOOST_FIXTURE_TEST_CASE(a_group_keeps_a_bounded_number, shelf) {
    for (std::uint64_t id = 2; id < 9 + kept_hellos::hellos_max; ++id) keep(id);
    BOOST_TEST(kept.take({7}, links).size() == kept_hellos::hellos_max);
}

BOOST_AUTO_TEST_SUITE_END()
