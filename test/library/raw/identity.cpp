// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include "rig.hpp"

BOOST_AUTO_TEST_SUITE(raw_identity)

using namespace quorate;
using namespace raw_rig;

// (rule: one-first-configuration)
BOOST_AUTO_TEST_CASE(rival_bootstraps_make_one_cluster_at_any_offset) {
    for (std::uint64_t const first : {1U, 2U})
        for (int const offset : {0, 1, 2, 3, 4, 100, 101, 102, 103, 104, 105}) {
            cluster c;
            BOOST_REQUIRE(!c[first].raft->bootstrap(three, 1, c.now));
            c.run(offset);
            BOOST_REQUIRE(!c[3 - first].raft->bootstrap(three, 1, c.now));
            c.run(160);
            BOOST_CHECK(c[1].has_ended(1) && c[2].has_ended(1));
            BOOST_CHECK(c[1].raft->status().cluster == c[2].raft->status().cluster);
        }
}

BOOST_AUTO_TEST_CASE(different_lists_make_no_cluster) {
    cluster c;
    c.begin_bootstrap(1);
    c.begin_bootstrap(2, {majority::of(1, 2)});
    c.run();
    BOOST_CHECK(c[1].has_ended(c.last_tag, errc::configuration_invalid));
    BOOST_CHECK(c[2].has_ended(c.last_tag, errc::configuration_invalid));
}

BOOST_AUTO_TEST_CASE(an_old_answer_does_not_prove_that_a_node_is_empty) {
    cluster c;
    c[3].is_cut_off = true;
    c.begin_bootstrap(1);
    c.run();
    c.begin_bootstrap(4, {majority::of(2, 4)});
    c.run();
    c[3].is_cut_off = false;
    c.run();
    BOOST_CHECK(c[1].has_ended(c.last_tag, errc::wrong_cluster));
}

// (rule: answer-names-its-request)
BOOST_AUTO_TEST_CASE(answers_to_an_earlier_start_do_not_count) {
    cluster c;
    c.begin_bootstrap(1);
    c.run(2);
    auto const first_round = c.wire;
    c.run(2);
    auto const second_round = c.wire;
    c[1].start();
    c[2].is_cut_off = c[3].is_cut_off = true;
    c.begin_bootstrap(1);
    for (auto const& answers : {first_round, second_round}) {
        BOOST_REQUIRE(answers.size() == 2 && answers[0].to == 1);
        c.wire = answers;
        c.run(1);
    }
    BOOST_CHECK(!c[1].raft->status().cluster);
}

BOOST_AUTO_TEST_CASE(invalid_lists_and_options_are_rejected) {
    cluster c;
    auto const code = [&](raw_membership<majority> const& members) {
        return c[1].raft->bootstrap(members, 1, c.now).code;
    };
    BOOST_CHECK(code({majority::of(1)}) == errc::option_invalid);
    BOOST_CHECK(code({majority::of(2, 3)}) == errc::configuration_invalid);
    BOOST_CHECK(code({majority::of(1, 2), {{2}}}) == errc::configuration_invalid);
    BOOST_CHECK(code({}) == errc::configuration_invalid);
    c[1].options.core.election_timeout = {};
    c[1].start();
    BOOST_CHECK(c[1].flush() == errc::option_invalid);
    BOOST_CHECK(c[1].disk.empty());
}

// (rule: node-is-its-store)
BOOST_AUTO_TEST_CASE(a_wiped_node_with_the_same_seed_must_be_replaced) {
    cluster c;
    c.bootstrap();
    c.write("ab");
    c[3].wipe();
    BOOST_REQUIRE(!c[3].raft->bootstrap(three, 1, c.now));
    c.run();
    BOOST_CHECK(c[3].has_ended(1, errc::wrong_cluster));
    BOOST_CHECK(!c[3].raft->status().cluster);
    BOOST_REQUIRE(!c[1].raft->replace_member({3}, 2, c.now));
    c.run(60);
    BOOST_CHECK(c[1].has_ended(2));
    BOOST_TEST(c[3].state == "ab");
}

BOOST_AUTO_TEST_CASE(a_request_that_has_succeeded_succeeds_again) {
    cluster c;
    c.bootstrap();
    c[3].wipe();
    BOOST_REQUIRE(!c[1].raft->replace_member({3}, 1, c.now));
    c.run(60);
    BOOST_REQUIRE(!c[1].raft->transfer_leadership({3}, 2, c.now));
    c.run();
    auto& raft = *c[3].raft;
    auto const before = raft.status().last_index;
    auto const succeeds = [&](failure const& rejection) {
        c.run();
        return !rejection && c[3].has_ended(c.last_tag);
    };
    BOOST_CHECK(succeeds(raft.replace_member({3}, ++c.last_tag, c.now)));
    BOOST_CHECK(succeeds(raft.replace_member({2}, ++c.last_tag, c.now)));
    BOOST_CHECK(succeeds(raft.change_membership(three, ++c.last_tag, c.now)));
    BOOST_CHECK(succeeds(raft.transfer_leadership({3}, ++c.last_tag, c.now)));
    BOOST_CHECK(succeeds(raft.bootstrap(three, ++c.last_tag, c.now)));
    BOOST_CHECK(raft.status().last_index == before);
    BOOST_CHECK(raft.replace_member({4}, 1, c.now).code == errc::unknown_node);
}

// (rule: bound-by-name)
BOOST_AUTO_TEST_CASE(nothing_is_sent_before_the_start_and_the_cluster_are_durable) {
    cluster c;
    auto const is_silent = [&] {
        for (int i = 0; i < 40; ++i) {
            c.run(1);
            if (std::ranges::count(c.wire, 3U, &letter::from) != 0) return false;
        }
        return true;
    };
    c[3].syncs = false;
    c.begin_bootstrap(1);
    BOOST_CHECK(is_silent());
    c[3].sync();
    c.run(3);
    BOOST_CHECK(is_silent());
    BOOST_CHECK(c[3].raft->status().cluster);
    c[3].sync();
    BOOST_CHECK(!is_silent());
}

// (rule: types-agree)
BOOST_AUTO_TEST_CASE(foreign_and_damaged_messages_get_their_error) {
    cluster c;
    c.bootstrap();
    c.wire.clear();
    c[1].propose("a", 1);
    c[1].flush();
    auto const sent = c.wire.at(0).bytes;
    auto const code = [&](test_node& s, std::string_view bytes) {
        return s.raft->receive(view(bytes), c.now).code;
    };
    BOOST_CHECK(code(c[3], sent) == errc::node_not_found);
    BOOST_CHECK(code(cluster{}[2], sent) == errc::wrong_identity);
    BOOST_CHECK(code(cluster{{.cluster = "other"}}[2], sent) == errc::wrong_cluster);
    for (std::size_t at = 0; at < sent.size(); ++at) {
        auto damaged = sent;
        damaged[at] ^= 1;
        BOOST_CHECK(code(c[2], damaged) == errc::frame_corrupt);
        BOOST_CHECK(code(c[2], sent.substr(0, at)) == errc::frame_corrupt);
    }
    // The offsets are those of doc/contributing/formats/raw_node.md.
    auto const changed_at = [&](std::size_t at) {
        auto bytes = sent.substr(0, sent.size() - 4);
        bytes[at] ^= 2;
        writer checksum;
        checksum.u32(codecs::crc32c(0, view(bytes)));
        return code(c[2], bytes + text(checksum.view()));
    };
    BOOST_CHECK(changed_at(1) == errc::wrong_version);
    BOOST_CHECK(changed_at(11) == errc::wrong_policies);
    BOOST_CHECK(changed_at(15) == errc::wrong_cluster);
    BOOST_CHECK(changed_at(2) == errc::ok);
}

// (rule: asked-before-admitted)
BOOST_AUTO_TEST_CASE(a_new_member_must_answer_and_have_no_other_cluster) {
    cluster c{{.nobody_else = true}};
    c.bootstrap();
    raw_membership<majority> const wanted{majority::of(1, 2, 4), {{3}}};
    BOOST_CHECK(c[2].raft->change_membership(wanted, 1, c.now).code == errc::not_leader);
    BOOST_REQUIRE(!c[4].raft->bootstrap({majority::of(4)}, 1, c.now));
    c[4].is_cut_off = true;
    for (errc const expected : {errc::node_not_found, errc::wrong_cluster, errc::ok}) {
        if (expected == errc::ok) c[4].wipe();
        BOOST_REQUIRE(!c[1].raft->change_membership(wanted, ++c.last_tag, c.now));
        BOOST_CHECK(c[1].raft->replace_member({2}, 1, c.now).code == errc::change_in_progress);
        c.run(320);
        BOOST_CHECK(c[1].has_ended(c.last_tag, expected));
        c[4].is_cut_off = false;
    }
    BOOST_CHECK(c[4].raft->membership() == wanted);
}

BOOST_AUTO_TEST_CASE(a_change_that_needs_a_wiped_voter_is_refused) {
    cluster c;
    c.bootstrap();
    c[3].wipe();
    BOOST_REQUIRE(!c[1].raft->change_membership({majority::of(1, 3)}, 1, c.now));
    c.run(320);
    BOOST_CHECK(c[1].has_ended(1, errc::node_not_found));
    BOOST_REQUIRE(!c[1].raft->change_membership({three.quorum, {{4}}}, 2, c.now));
    c.run();
    BOOST_CHECK(c[1].has_ended(2));
}

// (rule: one-command-one-cluster)
BOOST_AUTO_TEST_CASE(an_outdated_list_is_reported_and_makes_no_second_cluster) {
    raw_membership<majority> const first{majority::of(1, 2)};
    cluster c;
    c.begin_bootstrap(1, first);
    c.run();
    BOOST_REQUIRE(!c[1].raft->change_membership({majority::of(1, 3, 4)}, 1, c.now));
    c.run(60);
    BOOST_REQUIRE(!c[1].raft->transfer_leadership({3}, 2, c.now));
    BOOST_REQUIRE(!c[1].raft->bootstrap(first, 3, c.now));
    c.run();
    BOOST_CHECK(c[1].has_ended(3, errc::membership_changed));
    c[1].wipe();
    c[2].wipe();
    c[3].is_cut_off = true;
    c.run(1);
    BOOST_REQUIRE(!c[1].raft->bootstrap(first, 1, c.now));
    c.run();
    c[3].is_cut_off = false;
    c.run();
    BOOST_CHECK(c[1].has_ended(1, errc::wrong_cluster));
}

BOOST_AUTO_TEST_CASE(the_loss_of_the_founder_before_any_entry_is_reported) {
    cluster c;
    c.begin_bootstrap(1);
    for (int i = 0; i < 20 && !c[2].raft->status().cluster; ++i) c.run(1);
    c[1].wipe();
    c.wire.clear();
    c.begin_bootstrap(1);
    c.begin_bootstrap(2);
    c.run(1100);
    BOOST_CHECK(c[1].has_ended(c.last_tag, errc::wrong_cluster) && c[2].ended.empty());
}

BOOST_AUTO_TEST_SUITE_END()
