// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/driver/detail/peers/address_book.hpp>
#include <quorate/quorums/majority.hpp>
#include <string>
#include <utility>

BOOST_AUTO_TEST_SUITE(driver_address_book)

using namespace quorate;

member_id who(std::uint64_t id, std::uint64_t disk = 1) { return {{id}, {id, disk}}; }

/// The book of node 1.
struct fixture {
    driver::address_book book;

    fixture() {
        book.introduce({.self = who(1), .start = {}, .cluster = {}, .announced = {"a:1"}});
    }
    void meet(member_id peer, announced_addresses announced) {
        peer_identity p;
        p.who = peer;
        p.address = "listens:9";
        p.announced = std::move(announced);
        book.meet(p);
    }
    /// Node 2 is the only member.
    void configure(std::string const& address) {
        membership::electorate<majority> e;
        e.members.push_back({who(2), address, {2}});
        book.follow(membership::configuration<majority>{e, std::nullopt, {9}});
    }
    std::string client(member_id of) const { return book.of(of).client; }
};

BOOST_FIXTURE_TEST_CASE(the_host_follows_the_configuration, fixture) {
    meet(who(2), {":7"});
    BOOST_TEST(client(who(2)) == "listens:7");
    configure("first:9");
    meet(who(2), {":8"});
    BOOST_TEST(client(who(2)) == "first:8");
    configure("second:9");
    BOOST_TEST(client(who(2)) == "second:8");
    meet(who(2), {});  // it runs an older program again
    BOOST_TEST(client(who(2)) == "");
}

BOOST_FIXTURE_TEST_CASE(nobody_speaks_for_another_store_or_for_this_node, fixture) {
    meet(who(2), {"b:2"});
    meet(who(2, 2), {"other:2"});
    meet(who(1), {"other:1"});
    BOOST_TEST(client(who(2)) == "b:2");
    BOOST_TEST(client(who(1)) == "a:1");
}

BOOST_FIXTURE_TEST_CASE(text_that_is_no_address_is_dropped, fixture) {
    meet(who(2), {"\x1b[2J:1", std::string(1000, 'a') + ":1"});
    BOOST_TEST((book.of(who(2)) == announced_addresses{}));
    meet(who(2), {"<script>", "b:2"});
    BOOST_TEST((book.of(who(2)) == announced_addresses{"b:2", "b:2"}));
}

BOOST_FIXTURE_TEST_CASE(strangers_displace_only_each_other, fixture) {
    configure("b:9");
    meet(who(2), {"b:2"});
    auto const last = 2 + driver::address_book::others_max;
    for (std::uint64_t disk = 2; disk <= last; ++disk) meet(who(2, disk), {"other:2"});
    BOOST_TEST(client(who(2, 2)) == "");
    BOOST_TEST(client(who(2, 3)) == "other:2");
    BOOST_TEST(client(who(2, last)) == "other:2");
    BOOST_TEST(client(who(2)) == "b:2");
    BOOST_TEST(client(who(1)) == "a:1");
}

BOOST_FIXTURE_TEST_CASE(a_change_is_reported_once, fixture) {
    BOOST_TEST(book.take_change(who(2)));
    BOOST_TEST(!book.take_change(who(2)));
    meet(who(2), {"b:2"});
    BOOST_TEST(book.take_change(who(2)));
    BOOST_TEST(book.take_change({}));
    BOOST_TEST(!book.take_change({}));
}

BOOST_FIXTURE_TEST_CASE(a_book_that_freed_its_memory_asks_for_the_configuration, fixture) {
    configure("first:9");
    book.release_memory();  // it keeps everything, because this node has announced an address
    BOOST_TEST(!book.needs_configuration());
    book.introduce({.self = who(1), .start = {}, .cluster = {}});
    book.release_memory();
    BOOST_TEST(!book.needs_configuration());
    meet(who(2), {":8"});
    BOOST_TEST(book.needs_configuration());
    configure("first:9");
    BOOST_TEST(!book.needs_configuration());
    BOOST_TEST(client(who(2)) == "first:8");
}

BOOST_AUTO_TEST_SUITE_END()
