// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/ip/address.hpp>
#include <boost/test/unit_test.hpp>
#include <initializer_list>
#include <quorate/service/detail/process/peer_place.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(service_process_peer_place)

using namespace quorate::service;

namespace {

/// Where a node listens whose name has these addresses; empty: on every interface.
std::string narrowest(std::initializer_list<char const*> own, bool here = true,
                      bool together = false) {
    ip_addresses all;
    for (auto const* each : own) all.push_back(boost::asio::ip::make_address(each));
    auto const found = narrowest_place(all, here, together);
    return found.empty() ? "" : found[0].to_string();
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_node_listens_at_the_one_address_of_its_name) {
    BOOST_TEST(narrowest({"10.0.0.1"}) == "10.0.0.1");
    BOOST_TEST(narrowest({"fd00::1"}) == "fd00::1");
    BOOST_TEST(narrowest({"127.0.0.2"}) == "127.0.0.2");
}

BOOST_AUTO_TEST_CASE(it_listens_on_every_interface_if_the_others_may_come_another_way) {
    BOOST_TEST(narrowest({}) == "");                      // nobody knows the name yet
    BOOST_TEST(narrowest({"203.0.113.1"}, false) == "");  // of a router that translates
    BOOST_TEST(narrowest({"10.0.0.1", "fd00::1"}) == "");
    for (auto const* own : {"127.0.0.1", "127.0.1.1", "::1"}) {
        BOOST_TEST(narrowest({own}) == "");
        BOOST_TEST(narrowest({own}, true, true) == own);  // all members are on this machine
    }
}

BOOST_AUTO_TEST_SUITE_END()
