// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/admin/answer_json.hpp>
#include <quorate/service/admin/make_view.hpp>
#include <quorate/service/admin/visible_addresses.hpp>
#include <string>
#include <support/sample_members.hpp>

BOOST_AUTO_TEST_SUITE(service_admin_answer_json)

using namespace quorate::service;
using quorate::errc;

// (rule: unknown-is-not-503)
BOOST_AUTO_TEST_CASE(applied_rejected_and_unknown_stay_apart) {
    auto const answer = [](errc why) {
        auto const r = answer_response(change_error(why, {"t"}, sample_members::status(), {}));
        return std::to_string(r.status) + " " + r.body.substr(0, r.body.find(",\"text\""));
    };
    BOOST_TEST(answer(errc::outcome_unknown) ==
               R"(520 {"outcome":"unknown","error":"outcome_unknown")");
    BOOST_TEST(answer(errc::not_leader) == R"(503 {"outcome":"rejected","error":"not_leader")");
    BOOST_TEST(answer(errc::leader_not_ready) ==
               R"(503 {"outcome":"rejected","error":"leader_not_ready")");
    BOOST_TEST(answer(errc::membership_changed) ==
               R"(409 {"outcome":"rejected","error":"membership_changed")");
    BOOST_TEST(answer(errc::catch_up_failed) ==
               R"(422 {"outcome":"rejected","error":"catch_up_failed")");
    BOOST_TEST(answer_response({answer_kind::refused, errc::change_in_progress}).status == 409U);
    BOOST_TEST(answer_response(transfer_error(errc::transfer_failed, {2}, true, {}, {})).status ==
               520U);
    BOOST_TEST(answer_response({.text = "t", .index = {9}}).body ==
               R"({"outcome":"applied","text":"t","result":{"index":9}})"
               "\n");
}

BOOST_AUTO_TEST_CASE(a_follower_names_the_admin_address_of_its_leader) {
    cluster_view v{.asked = {2}, .leader = {1}};
    v.members = {{.id = {1}, .admin_address = "a:9"}};
    auto const r = answer_response({answer_kind::not_leader, errc::not_leader, "t", {}, v});
    BOOST_TEST(r.body.ends_with(R"(leads: ask it at a:9","leader":1,"leader_address":"a:9"})"
                                "\n"),
               r.body);
}

BOOST_AUTO_TEST_CASE(what_is_unknown_of_a_member_is_null) {
    json_writer out;
    write_member(out, view_of(sample_members::report(), sample_members::status()).members[2]);
    BOOST_TEST(
        out.take() ==
        R"({"id":3,"address":"h:3","store":"00000000000000090000000000000003","votes":false,)"
        R"("priority":0,"answers":false,"lag":null,"snapshot_percent":null,)"
        R"("waits_for_snapshot":false,"other_store":null,"repairs":false,"refuses":false,)"
        R"("round_trip_us":null,"client_address":null,"admin_address":null})"
        "\n");
}

// (rule: members-announce-their-address)
BOOST_AUTO_TEST_CASE(a_loopback_address_is_named_only_to_a_client_on_that_host) {
    auto const seen = [](bool is_local_client) {
        cluster_view v{.asked = {1}};
        v.members = {{.id = {1}, .address = "a:1", .admin_address = "127.0.0.1:11"},
                     {.id = {2}, .address = "a:2", .admin_address = "localhost:12"},
                     {.id = {3}, .address = "b:1", .admin_address = "[::1]:13"},
                     {.id = {4}, .address = "b:2", .admin_address = "b:14"},
                     {.id = {5}, .address = "b:3", .admin_address = "<b>:15"}};
        hide_unreachable_addresses(v, is_local_client);
        std::string all;
        for (auto const& m : v.members) all += m.admin_address + ";";
        return all;
    };
    BOOST_TEST(seen(true) == "127.0.0.1:11;localhost:12;;b:14;;");
    BOOST_TEST(seen(false) == ";;;b:14;;");
}

BOOST_AUTO_TEST_SUITE_END()
