// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/hosting/detail/link_table.hpp>
#include <string>
#include <support/other_hosts.hpp>
#include <utility>

BOOST_AUTO_TEST_SUITE(hosting_link_table)

using namespace quorate;
using namespace hosting_test;
using namespace std::chrono_literals;
using hosting::link_table;

struct one_link {
    link_table table{1s};
    std::string calls;

    hosting::link const& get() const { return *table.find({2}); }
    void connect(node_id, std::string const& at) { calls += "connect " + at + ";"; }
    void disconnect(node_id) { calls += "disconnect;"; }
    std::string settle() {
        table.settle(*this);
        return std::exchange(calls, {});
    }
};

BOOST_FIXTURE_TEST_CASE(a_link_is_up_after_the_dial_and_a_frame, one_link) {
    BOOST_TEST(!table.on_frame({2}));
    table.on_peer(calling_host(2));
    BOOST_TEST(settle() == "connect h2:1;");
    BOOST_TEST(!table.on_frame({2}));
    table.on_peer(dialled_host(2));
    BOOST_TEST(!get().is_up());
    BOOST_TEST(table.on_frame({2}));
    BOOST_TEST(table.take_changed().size() == 1U);
    auto const version = table.version();
    table.on_peer(calling_host(2));
    table.on_down({2});
    BOOST_TEST(table.on_frame({2}));
    BOOST_TEST(table.version() == version);
    BOOST_TEST(settle() == "");
}

// (rule: down-closes-both-directions)
BOOST_FIXTURE_TEST_CASE(a_link_comes_up_again_only_after_it_was_closed, one_link) {
    bring_up(table, 2);
    auto const first = get().epoch;
    table.on_lost({2}, false);
    BOOST_TEST(!table.on_frame({2}));
    BOOST_TEST(settle() == "disconnect;connect h2:1;");
    bring_up(table, 2);
    BOOST_TEST((get().is_up() && get().epoch != first));
}

BOOST_FIXTURE_TEST_CASE(a_connection_to_an_earlier_run_does_not_bring_a_link_up, one_link) {
    table.on_peer(dialled_host(2));
    table.on_peer(calling_host(2, 2));
    BOOST_TEST(!table.on_frame({2}));
    BOOST_TEST(settle() == "disconnect;connect h2:1;");
}

// (rule: running-host-keeps-its-id)
BOOST_FIXTURE_TEST_CASE(a_second_host_with_the_same_id_waits_until_the_first_is_silent, one_link) {
    bring_up(table, 2);
    auto second = calling_host(2);
    ++second.who.store.low;
    BOOST_TEST(!table.is_duplicate(second));  // at the same address, the first cannot run any more
    second.address = "elsewhere:1";
    for (bool const is_new : {true, false}) {
        BOOST_REQUIRE(table.is_duplicate(second));
        BOOST_TEST(table.on_duplicate(second) == is_new);
        BOOST_TEST((table.is_from_duplicate(second.who) && !table.is_from_duplicate(get().who)));
        table.on_lost({2}, false);
        BOOST_TEST(get().is_up());
    }
    table.on_duplicate(second);
    table.advance(2s);
    BOOST_TEST((!table.is_duplicate(second) && !table.is_from_duplicate(second.who)));
}

BOOST_FIXTURE_TEST_CASE(a_host_that_answers_but_never_calls_is_dialled_again, one_link) {
    table.on_peer(dialled_host(2));
    table.advance(1s);
    BOOST_TEST(settle() == "");
    table.advance(1ms);
    BOOST_TEST(settle() == "disconnect;connect h2:1;");
    BOOST_TEST((get().why.code == errc::node_not_found));
}

BOOST_FIXTURE_TEST_CASE(the_eight_newest_addresses_are_dialled, one_link) {
    BOOST_TEST(table.name({2}, "a,,b,"));
    BOOST_TEST(!table.name({2}, "b,a"));
    BOOST_TEST(settle() == "connect b,a;");
    BOOST_TEST(settle() == "");
    table.name({2}, "c,d,e,f,g,h,i");
    BOOST_TEST(settle() == "connect i,h,g,f,e,d,c,b;");
}

BOOST_FIXTURE_TEST_CASE(a_reason_and_a_long_loss_are_reported_once, one_link) {
    int reports = 0;
    auto const report_after = [&](duration time) {
        table.advance(time);
        table.report_long_down(5s, [&](node_id, hosting::link const&) { return ++reports != 0; });
        return reports;
    };
    table.name({2}, "a");
    BOOST_TEST(table.on_refused({2}, {errc::wrong_cluster, "no"}));
    BOOST_TEST(!table.on_refused({2}, {errc::wrong_cluster, "no"}));
    BOOST_TEST((report_after(4s) == 0 && report_after(1s) == 1 && report_after(9s) == 1));
    bring_up(table, 2);
    BOOST_TEST(!get().why);
    table.on_lost({2}, true);
    BOOST_TEST((report_after(4s) == 1 && report_after(1s) == 2));
}

BOOST_FIXTURE_TEST_CASE(callers_under_ever_new_ids_get_a_bounded_number_of_links, one_link) {
    std::uint64_t id = 2;
    while (id < 2 * link_table::links_max && table.on_peer(calling_host(id))) ++id;
    BOOST_TEST(table.all().size() == link_table::links_max);
    BOOST_TEST(table.on_peer(calling_host(2)));
    table.name({id}, "named:1");
    BOOST_TEST(table.on_peer(calling_host(id)));
}

BOOST_FIXTURE_TEST_CASE(a_link_is_unused_after_a_whole_period_down_and_without_users, one_link) {
    auto const unused_after = [&](duration time) {
        table.advance(time);
        std::string ids;
        for (auto const id : table.find_unused([](node_id each) { return each.value == 3; }))
            ids += std::to_string(id.value);
        return ids;
    };
    table.name({2}, "h2:1");
    table.name({3}, "h3:1");
    BOOST_TEST(unused_after(9s) == "");
    table.name({4}, "h4:1");
    BOOST_TEST(unused_after(1s) == "2");
    table.forget({2});
    BOOST_TEST(unused_after(9s) == "");
    BOOST_TEST(unused_after(1s) == "4");
}

BOOST_AUTO_TEST_SUITE_END()
