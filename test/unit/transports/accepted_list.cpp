// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: strangers-cost-little)
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/transport.hpp>
#include <quorate/transports/detail/accepted_list.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(transports_accepted_list)

using namespace quorate;
using transports::lane;

namespace {

/// What the list asks of a connection.
struct caller : boost::intrusive_ref_counter<caller> {
    peer_identity told;
    bool names_cluster = true;
    bool established = true;
    bool closed = false;
    lane will_carry = lane::messages;
    std::string from = "here";

    caller const& state() const { return *this; }
    bool has_met_peer() const { return established && names_cluster; }
    lane carries() const { return will_carry; }
    bool is_established() const { return established; }
    peer_identity const& peer() const { return told; }
    std::string const& machine() const { return from; }
    void close() { closed = true; }
};
using caller_ptr = boost::intrusive_ptr<caller>;

struct fixture {
    transports::accepted_list<caller> list;

    caller_ptr call(std::uint64_t id, bool names_cluster = true, lane carries = lane::messages) {
        caller_ptr c{new caller};
        c->told.who = {{id}, {id, 1}};
        c->names_cluster = names_cluster;
        c->will_carry = carries;
        return list.add(c);
    }
    /// This node reaches nodes 2 and 3.
    caller_ptr superfluous(std::size_t shared_max) {
        return list.superfluous(shared_max, [](member_id who) {
            return who == member_id{{2}, {2, 1}} || who == member_id{{3}, {3, 1}};
        });
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(whom_this_node_reaches_has_a_place_and_the_oldest_of_the_others_gives_way) {
    fixture f;
    auto const member = f.call(2);
    BOOST_TEST(!f.superfluous(2));
    auto const first = f.call(9);
    BOOST_TEST(!f.superfluous(2));
    auto const unnamed = f.call(3, false);  // says that it is node 3
    BOOST_TEST(f.superfluous(2) == first);
    BOOST_TEST(!f.superfluous(3));
    auto const again = f.call(2);  // says that it is node 2, which is there
    BOOST_TEST(f.superfluous(3) == first);
    BOOST_TEST(!f.list.remove(*unnamed));
    BOOST_TEST(f.list.remove(*first));
    BOOST_TEST(f.superfluous(1) == again);
}

BOOST_AUTO_TEST_CASE(who_calls_often_pushes_out_nobody_from_another_machine) {
    fixture f;
    auto const member = f.call(4);
    member->from = "far away";
    member->established = false;
    auto const first = f.call(9);
    auto const second = f.call(9);
    BOOST_TEST(f.superfluous(3) == first);
    f.list.remove(*first);
    f.call(9);
    BOOST_TEST(f.superfluous(3) == second);
}

BOOST_AUTO_TEST_CASE(a_peer_is_lost_with_its_first_connection) {
    fixture f;
    auto const first = f.call(2);
    auto const second = f.call(2);
    auto const third = f.call(2);
    BOOST_TEST(!f.list.remove(*second));
    BOOST_TEST(f.list.remove(*first));
    BOOST_TEST(!f.superfluous(1));  // the next one has its place
    BOOST_TEST(f.list.remove(*third));
    BOOST_TEST(!f.list.remove(*third));
}

BOOST_AUTO_TEST_CASE(a_connection_for_snapshots_has_a_place_beside_that_for_messages) {
    fixture f;
    auto const early = f.call(2, true, lane::snapshots);
    auto const member = f.call(2);
    BOOST_TEST(!f.superfluous(1));
    auto const again = f.call(2, true, lane::snapshots);
    BOOST_TEST(f.superfluous(1) == again);
    BOOST_TEST(!f.list.remove(*early));  // the peer is still there
    BOOST_TEST(!f.superfluous(1));       // the next one has its place
    BOOST_TEST(f.list.remove(*member));
    BOOST_TEST(!f.list.remove(*again));
}

BOOST_AUTO_TEST_CASE(only_those_who_have_said_who_they_are_are_closed_by_name) {
    fixture f;
    auto const silent = f.call(2);
    silent->established = false;
    auto const member = f.call(2);
    auto const other = f.call(3);
    f.list.close_if([](peer_identity const& peer) { return peer.who.id == node_id{2}; });
    BOOST_TEST(!silent->closed);
    BOOST_TEST(member->closed);
    BOOST_TEST(!other->closed);
    f.list.close();
    BOOST_TEST(silent->closed);
    BOOST_TEST(other->closed);
}

BOOST_AUTO_TEST_SUITE_END()
