// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <optional>
#include <quorate/service/detail/admin/status_page.hpp>
#include <string>
#include <string_view>
#include <support/sample_views.hpp>

BOOST_AUTO_TEST_SUITE(service_admin_status_page)

namespace service = quorate::service;
using namespace sample_views;
using quorate::run_state;

namespace {

std::string page(std::optional<cluster_view> const& v,
                 quorate::node_status const& status = sample_members::status()) {
    return service::status_page(status, v, {}).body;
}
bool has(std::string const& text, std::string_view part) {
    return text.find(part) != std::string::npos;
}

/// The target of the first link on the page of a follower whose leader announced this address.
std::string link_to(std::string const& address, bool has_tls = false) {
    auto v = as_follower(view(majority_text(2)));
    member(v, 2).admin_address = address;
    auto const body = service::status_page(sample_members::status(), v, {has_tls}).body;
    auto const at = body.find("<a href='");
    return at == std::string::npos ? "" : body.substr(at + 9, body.find('\'', at + 9) - at - 9);
}

}  // namespace

BOOST_AUTO_TEST_CASE(text_from_peers_and_users_stays_text) {
    std::string const hostile = "'\"><script>&\x1b\xff";
    auto status = sample_members::status();
    status.address = status.text = status.configuration = status.leader_client_address = hostile;
    status.failure = status.snapshots.failure = {quorate::errc::not_running, hostile};
    status.cluster_name.get_or_make(hostile);
    auto v = view(majority_text(3));
    v.system = v.change = v.quorum.systems.front().text = hostile;
    for (auto& m : v.members) m.address = m.client_address = m.admin_address = hostile;
    for (auto const state : {run_state::running, run_state::waiting, run_state::stopped}) {
        status.state = state;
        for (auto const& body : {page(v, status), page(as_follower(v), status), page({}, status)}) {
            BOOST_TEST(has(body, "&#39;&#34;&#62;&#60;script&#62;&#38;"));
            for (auto const* const raw : {"<script", "'\"", "\x1b", "\xff", "<a "})
                BOOST_TEST(!has(body, raw), "the page contains " << raw);
        }
    }
}

BOOST_AUTO_TEST_CASE(links_lead_only_to_a_parsed_host_and_port) {
    BOOST_TEST(link_to("db-2.example:7579") == "http://db-2.example:7579/");
    BOOST_TEST(link_to("[2001:db8::2]:7579", true) == "https://[2001:db8::2]:7579/");
    for (auto const* const address :
         {"", "host", "host:0", "0.0.0.0:7579", "javascript:alert(1)", "user@host:7579",
          "host/path?x=:7579", "host\\other:7579", "host#:7579", "[fe80::1%eth0]:7579"})
        BOOST_TEST(link_to(address).empty(), "a link to " << address);
}

BOOST_AUTO_TEST_CASE(the_policy_allows_no_script_and_no_request) {
    auto const response = service::status_page({}, {}, {});
    BOOST_TEST(response.content_type == "text/html; charset=utf-8");
    BOOST_TEST(
        has(response.fields, "Content-Security-Policy: default-src 'none'; style-src 'sha256-" +
                                 std::string{service::page_style_hash} +
                                 "'; img-src data:; base-uri 'none'; "
                                 "form-action 'none'; frame-ancestors 'none'\r\n"));
    BOOST_TEST(has(response.body, "<style>" + std::string{service::page_style} + "</style>"));
}

BOOST_AUTO_TEST_CASE(the_leader_shows_the_state_of_each_member) {
    auto v = with_down(view(majority_text(6)), {2});
    member(v, 2).other_store = quorate::incarnation{7, 7};
    member(v, 2).lag = 1234;
    member(v, 3).repairs = true;
    member(v, 4).refuses = true;
    member(v, 5).snapshot_percent = 42;
    member(v, 5).priority = 200;
    member(v, 6).waits_for_snapshot = true;
    member(v, 6).votes = false;
    auto const body = page(v);
    for (auto const* const part :
         {">Ready<", ">Leader<", ">Down<", "quoratectl replace 2 10.0.0.2:7479", ">1234 entries<",
          ">Repairing its log<", ">Refuses entries<", "snapshot: 42%", ">200<",
          "Waiting for its turn", ">Learner<"})
        BOOST_TEST(has(body, part), "the page lacks " << part);
}

BOOST_AUTO_TEST_CASE(a_follower_shows_no_health_and_points_to_the_leader) {
    auto v = as_follower(view(majority_text(3)));
    auto const body = page(v);
    BOOST_TEST(has(body, "<a href='http://10.0.0.2:7579/'>Open the leader"));
    BOOST_TEST(has(body, "With all members up, the cluster survives any 1 failure."));
    for (auto const* const claim : {"Survives", ">Down<", " entries<", "Satisfied"})
        BOOST_TEST(!has(body, claim), "the page contains " << claim);
    member(v, 2).admin_address.clear();
    BOOST_TEST(has(page(v), "announced no admin address"));
}

BOOST_AUTO_TEST_CASE(a_node_that_stopped_after_its_report_shows_no_health) {
    auto status = sample_members::status();
    status.state = run_state::stopped;
    auto const body = page(view(majority_text(3)), status);
    for (auto const* const claim : {">Ready<", ">Up<", ">Leader<", "Satisfied"})
        BOOST_TEST(!has(body, claim), "the page contains " << claim);
}

BOOST_AUTO_TEST_CASE(changes_and_upgrades_appear_only_when_there_are_any) {
    auto v = view(majority_text(3));
    v.level = v.level_possible = 2;
    v.level_known = 3;
    for (auto const* const part : {"in progress", "upgrade", "Old system"})
        BOOST_TEST(!has(page(v), part), "the page contains " << part);
    v = joint_view(voters(majority_text(3)), voters("2 of (3,4,5)"));
    v.level = 2;
    v.level_possible = 3;
    v.level_known = 4;  // the command would be refused
    BOOST_TEST(!has(page(v), "upgrade"));
    v.level_known = 3;
    for (auto const* const part :
         {"in progress", "enables the new release,", "Old system", "New system"})
        BOOST_TEST(has(page(v), part), "the page lacks " << part);
}

BOOST_AUTO_TEST_CASE(the_page_names_the_program_and_the_members_that_run_an_old_one) {
    auto v = view(majority_text(3));
    for (auto& m : v.members) m.program_version = m.id.value == 2 ? "<2>" : "1";
    auto const body = service::status_page(sample_members::status(), v, {.program = "lockd"}).body;
    for (auto const* const part : {">lockd<", "An upgrade is in progress", "Nodes 1, 3<",
                                   ">Old program<", "version &#60;2&#62;"})
        BOOST_TEST(has(body, part), "the page lacks " << part);
}

BOOST_AUTO_TEST_CASE(a_witness_is_marked_and_its_page_says_what_it_is) {
    auto const v = sample_views::view(sample_views::majority_text(3), 3);
    auto status = sample_members::status();
    auto const shows = [&](sample_views::cluster_view const& seen, char const* text) {
        return quorate::service::status_page(status, seen, {}).body.find(text) != std::string::npos;
    };
    BOOST_TEST(shows(v, "<td>Witness</td>"));
    BOOST_TEST(shows(sample_views::with_down(v, {3}), "Node 3: witness, down."));
    BOOST_TEST(!shows(v, "This node is a witness"));
    status.id = {3};
    status.witness = true;
    BOOST_TEST(
        shows(sample_views::as_follower(v), "<title>Witness 3: This witness follows node 2"));
    BOOST_TEST(shows(sample_views::as_follower(v), "This node is a witness"));
    BOOST_TEST(!shows(sample_views::as_follower(v), "is protected"));
}

BOOST_AUTO_TEST_CASE(the_page_of_a_replica_says_that_it_has_not_checked_the_links) {
    auto const v = view(majority_text(3));
    auto const of_group = service::status_page(sample_members::status(), v, {.group = {7}}).body;
    BOOST_TEST(has(of_group, "has not checked the links"));
    BOOST_TEST(!has(page(v), "has not checked the links"));
}

BOOST_AUTO_TEST_CASE(a_returned_voter_does_not_hide_the_trouble_of_another) {
    using enum quorate::server_health;
    quorate::autopilot_status a;
    a.state = quorate::autopilot_state::blocked;
    a.text = "node 3 is silent";
    a.servers = {{.id = {2}, .health = silent}, {.id = {3}, .health = silent}};
    auto const v = view(majority_text(3));
    service::note_returned_members(a, with_down(v, {3}));
    BOOST_TEST((a.servers[0].health == catching_up && a.servers[1].health == silent));
    BOOST_TEST((a.text == "node 3 is silent" && a.state == quorate::autopilot_state::blocked));
    service::note_returned_members(a, v);
    BOOST_TEST(a.text == "node 3 has returned a moment ago");
}

BOOST_AUTO_TEST_SUITE_END()
