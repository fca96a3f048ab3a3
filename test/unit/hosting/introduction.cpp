// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/hosting/detail/introduction.hpp>
#include <quorate/transports/detail/frame.hpp>
#include <string>
#include <support/other_hosts.hpp>

BOOST_AUTO_TEST_SUITE(hosting_introduction)

using namespace quorate;
using namespace hosting_test;
using hosting::introduction;
using hosting::to_introduction;

namespace {

parcel parcel_of(introduction const& i, std::uint64_t from = 2) {
    return hosting::to_parcel(host_identity(from).self, host_identity(1).self, i);
}
std::string head_of(parcel const& p) {
    transports::frame_head head;
    transports::encode_head(head, p.group, p);
    std::string hex;
    for (std::byte const b : head.view())
        for (unsigned const shift : {4U, 0U})
            hex += "0123456789abcdef"[(std::to_integer<unsigned>(b) >> shift) & 15U];
    return hex;
}

}  // namespace

// The header; from, to, term and start; the fields of the kind.
BOOST_AUTO_TEST_CASE(the_bytes_are_those_of_the_documented_format) {
    std::string const hosts =
        "020000000000000002000000000000006300000000000000"
        "010000000000000001000000000000006300000000000000"
        "00000000000000000000000000000000";
    BOOST_TEST(head_of(parcel_of({{7}, introduction::absent{}})) ==
               "bcc19c724800000006000b00480000000000000000000000" + hosts + "0700000000000000");
    BOOST_TEST(head_of(parcel_of({{7}, introduction::ended{}})) ==
               "dbbfb9ee5100000006000c00510000000000000000000000" + hosts +
                   "0700000000000000080000000000000000");
    BOOST_TEST(head_of(parcel_of(hello_of(replica_identity(2), 7))) ==
               "a0cbb5592e01000006000b00480000000000000000000000" + hosts + "0700000000000000");
    BOOST_TEST(head_of(parcel_of(answer_of(replica_identity(2), 7))) ==
               "4c68c1eb3701000006000c00510000000000000000000000" + hosts +
                   "0700000000000000000000000000000000");
    parcel pulse = parcel_of({{7}, introduction::absent{}});
    pulse.message.body = messages::heartbeat{};
    BOOST_TEST(head_of(pulse) == "9cb049c35800000006000600580000000000000000000000" + hosts +
                                     "000000000000000000000000000000000000000000000000");
    BOOST_TEST(!to_introduction(pulse));
}

BOOST_AUTO_TEST_CASE(each_kind_comes_back_as_it_was_sent) {
    auto const who = replica_identity(2);
    for (auto const& sent :
         {hello_of(who, 7), hello_of(who, 7, true), reply_of(who, 7),
          reply_of({}, 7, {errc::wrong_cluster, "no"}), answer_of(who, 7),
          introduction{{7}, introduction::absent{}}, introduction{{7}, introduction::ended{}}}) {
        auto const p = parcel_of(sent);
        auto const got = to_introduction(p);
        BOOST_REQUIRE(got);
        BOOST_TEST(to_line({1}, *got) == to_line({1}, sent));
        BOOST_TEST(std::ranges::equal(parcel_of(*got).body.view(), p.body.view()));
    }
}

BOOST_AUTO_TEST_CASE(reserved_groups_other_senders_and_damaged_bytes_are_no_introduction) {
    auto const who = replica_identity(2);
    BOOST_TEST(!to_introduction(parcel_of(hello_of(who, 0))));
    BOOST_TEST(!to_introduction(parcel_of(hello_of(who, transports::any_group))));
    BOOST_TEST(!to_introduction(parcel_of(hello_of(who, 7), 3)));
    for (auto const& i : {hello_of(who, 7), answer_of(who, 7)}) {
        auto p = parcel_of(i);
        p.body = shared_bytes::copy_of(p.body.view().first(p.body.size() - 1));
        BOOST_TEST(!to_introduction(p));
    }
}

// (rule: only-invitations-create)
BOOST_AUTO_TEST_CASE(only_a_question_or_an_unfinished_bootstrap_invites) {
    transports::hello h{{}, 7, {1}, replica_identity(2)};
    BOOST_TEST(!hosting::is_invitation(h));
    h.sender.first_members = "1, 2";
    BOOST_TEST(!hosting::is_invitation(h));
    h.sender.cluster = {};
    BOOST_TEST(hosting::is_invitation(h));
    h.sender.first_members.clear();
    BOOST_TEST(!hosting::is_invitation(h));
    h.only_asks = true;
    BOOST_TEST(!hosting::is_invitation(h));  // a probe
    h.sender.cluster = replica_identity(2).cluster;
    BOOST_TEST(hosting::is_invitation(h));
}

BOOST_AUTO_TEST_SUITE_END()
