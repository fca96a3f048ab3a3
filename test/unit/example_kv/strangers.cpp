// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/ip/address.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <memory>
#include <programs/kv/server/strangers.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_port_strangers)

namespace service = quorate::service;

namespace {

struct visitor {
    bool is_unknown = true;
    bool is_closed = false;
    bool is_stranger() const { return is_unknown && !is_closed; }
    void end_if_stranger(std::chrono::seconds) { is_closed = is_closed || is_unknown; }
};
using visitors = std::vector<std::shared_ptr<visitor>>;

struct places {
    service::strangers<visitor> all;
    std::chrono::steady_clock::time_point now{};

    bool come(visitors& these, char const* from, bool is_full = false) {
        auto const machine = boost::asio::ip::make_address(from);
        now += std::chrono::seconds{1};
        if (!all.make_room(machine, is_full, now)) return false;
        all.add(machine, these.emplace_back(std::make_shared<visitor>()));
        return true;
    }
    static constexpr std::size_t count = service::strangers<visitor>::places;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(who_floods_the_server_gives_way_to_others, places) {
    visitors flood;
    visitors others;
    while (come(flood, "10.0.0.1")) BOOST_REQUIRE(flood.size() <= count);
    BOOST_TEST(flood.size() == count);
    BOOST_TEST(come(others, "10.0.0.2"));
    BOOST_TEST(come(others, "10.0.0.2"));
    BOOST_TEST(!come(flood, "10.0.0.1"));
    // Who came first is served first, so it stays.
    BOOST_TEST(flood[count - 1]->is_closed);
    BOOST_TEST(flood[count - 2]->is_closed);
    BOOST_TEST(!flood[count - 3]->is_closed);
    BOOST_TEST(!others[0]->is_closed);
    // Those who have logged in, or have left, take no place here.
    flood[0]->is_unknown = false;
    flood.erase(flood.begin() + 1);
    BOOST_TEST(come(flood, "10.0.0.1"));
    BOOST_TEST(come(flood, "10.0.0.1"));
    BOOST_TEST(!come(flood, "10.0.0.1"));
}

BOOST_FIXTURE_TEST_CASE(where_no_client_has_a_place_only_strangers_give_way, places) {
    visitors known;
    visitors flood;
    BOOST_TEST(come(known, "10.0.0.1"));
    known[0]->is_unknown = false;
    BOOST_TEST(!come(flood, "10.0.0.2", true));
    BOOST_TEST(come(flood, "10.0.0.2"));
    BOOST_TEST(come(known, "10.0.0.1", true));
    BOOST_TEST(flood[0]->is_closed);
    BOOST_TEST(!known[0]->is_closed);
}

BOOST_AUTO_TEST_SUITE_END()
