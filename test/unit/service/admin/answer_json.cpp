// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/admin/answer_json.hpp>
#include <quorate/service/detail/admin/make_view.hpp>
#include <quorate/service/detail/admin/visible_addresses.hpp>
#include <quorate/service/detail/groups/routes/host_json.hpp>
#include <quorate/service/detail/json/parser.hpp>
#include <string>
#include <support/sample_members.hpp>
#include <support/sample_views.hpp>
#include <tools/quoratectl/json.hpp>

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
    BOOST_TEST(r.body.ends_with(
                   R"(is the leader: send the request to a:9","leader":1,"leader_address":"a:9"})"
                   "\n"),
               r.body);
}

BOOST_AUTO_TEST_CASE(what_is_unknown_of_a_member_is_null) {
    json_writer out;
    auto const view = view_of(sample_members::report(), sample_members::status());
    write_object(out, to_message(view).members[2]);
    BOOST_TEST(
        out.take() ==
        R"({"id":3,"address":"h:3","store":"00000000000000090000000000000003","votes":false,)"
        R"("priority":0,"answers":false,"lag":null,"snapshot_percent":null,)"
        R"("waits_for_snapshot":false,"other_store":null,"repairs":false,"refuses":false,)"
        R"("round_trip_us":null,"client_address":null,"admin_address":null,)"
        R"("program_version":null,"level_known":null,"old_program":false,"witness":false,)"
        R"("zone":null,"spare":false,"missing_links":[]})"
        "\n");
}

// A new field may be appended. The others are released, with their types and their absence.
BOOST_AUTO_TEST_CASE(the_bodies_keep_their_released_fields) {
    auto s = sample_members::status();
    s.text = "a\xff";
    std::string const node = status_response(s).body;
    BOOST_TEST(
        node.substr(node.find(R"("store")"))
            .starts_with(
                R"("store":null,"cluster":null,"address":null,"state":"running","role":"follower",)"
                R"("term":0,"leader":1,"ready":true,"why_not_ready":null,"commit":0,"applied":0,)"
                R"("last_index":0,"base":0,"pending_writes":0,"pending_reads":0,"opened_bytes":0,)"
                R"("opening_bytes":0,"removed":false,"repairs":false,"behind":false,)"
                R"("stalled":null,)"
                R"("disk":"ample","snapshot":{"index":0,"bytes":0,"saved_bytes":0,)"
                R"("receives_from":null,"received_percent":null,"error":null},)"
                R"("certificate_warning":null,"failure":null,"note":"a)"),
        node);
    BOOST_TEST(status_response(s, true).body.find(R"(null,"resting":false,"snapshot")") !=
               node.npos);
    auto const members = message_response(to_message(view_of(sample_members::report(), s))).body;
    BOOST_TEST(members.starts_with(
                   R"x({"asked":1,"leader":1,"system":"majority of (1,2)","lease_ms":0,)x"
                   R"("configuration":"1-7","index":7,"committed":false,"commit":90,"change":null,)"
                   R"("level":0,"level_possible":0,"level_known":0,"members":[{)"),
               members);
    json_writer out;
    write_replica(out, {.group = {7}}, {}, {});
    write_replica(out, {.group = {8}, .node = s}, {}, {});
    BOOST_TEST(out.take_value() ==
               R"({"group":7,"trouble":null,"text":"it is starting or stopping"},)"
               R"({"group":8,"cluster":null,)"
               R"("state":"running","role":"follower","term":0,"leader":1,"resting":false,)"
               R"("commit":0,"applied":0,"level":null,"level_known":null,"changing":null,)"
               R"("members":[],"trouble":null,"text":null,"system":null,"exposed":null,)"
               R"("pending":false})");
}

BOOST_AUTO_TEST_CASE(the_bodies_of_other_releases_are_read) {
    auto const read = [](std::string_view body) {
        json_token_list tokens;
        BOOST_REQUIRE(!parse_json(body, tokens));
        return quoratectl::read_response<quorate::service::payloads::status>(tokens)
            .value_or(quorate::service::payloads::status{})
            .id;
    };
    BOOST_TEST(read(R"({"later":{"id":[1,{}]},"id":4,"snapshot":{"later":null}})") == 4U);
    BOOST_TEST(read(R"({"id":4,"state":5})") == 0U);
}

// (rule: members-announce-their-address)
BOOST_AUTO_TEST_CASE(a_loopback_address_is_named_only_to_a_client_on_that_host) {
    auto const seen = [](bool is_local_client) {
        cluster_view v{.asked = {1}};
        v.members = {{.id = {1}, .address = "a:1", .admin_address = "127.0.0.1:11"},
                     {.id = {2}, .address = "a:2,b:2", .admin_address = "localhost:12"},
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

BOOST_AUTO_TEST_CASE(only_the_leader_of_a_cluster_with_a_witness_reports_exposure) {
    auto const v = sample_views::view("majority of (1,2,3)", 3);
    BOOST_TEST((to_message(v).exposed == false));
    BOOST_TEST(to_message(v).members[2].witness);
    BOOST_TEST(!to_message(sample_views::as_follower(v)).exposed.has_value());
    BOOST_TEST(!to_message(sample_views::view("majority of (1,2,3)")).exposed.has_value());
    auto const body = message_response(to_message(sample_views::exposed(v, {2}))).body;
    BOOST_TEST(body.find(R"("exposed":true,"exposed_ms":40000,"newest_on":[1],)") != body.npos,
               body);
}

// (rule: witness-trails)
BOOST_AUTO_TEST_CASE(a_witness_lags_only_if_it_lacks_far_more_than_a_batch) {
    auto status = sample_members::status();
    status.commit = {2000};
    quorate::member_report m{.what = {{{3}, {quorate::witness_mark, 3}}, "h:3", {3}},
                             .reachable = quorate::reachability::yes,
                             .match = {1700}};
    auto const lag = [&] { return view_of(m, true, {9000}, status).lag.value_or(1); };
    BOOST_TEST(lag() == 0U);
    m.match = {1000};
    BOOST_TEST(lag() == 1000U);
    m.match = {1990};
    m.reachable = quorate::reachability::no;
    BOOST_TEST(lag() == 10U);
}

BOOST_AUTO_TEST_SUITE_END()
