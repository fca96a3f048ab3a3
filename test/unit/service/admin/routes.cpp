// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <optional>
#include <quorate/service/detail/admin/monitor_routes.hpp>
#include <quorate/service/detail/admin/routes.hpp>
#include <string>
#include <support/port_routes.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_admin_routes)

using namespace quorate::service;

namespace {

using fields = std::vector<std::pair<std::string, std::string>>;

std::string const reader_token(32, 'r');
std::string const writer_token(32, 'w');
std::string const admin_token(32, 'a');
/// "x:" and the admin's token, in base64.
std::string const admin_password = "Basic eDphYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYQ==";

std::vector<char const*> const read_paths{"/", "/metrics", "/v1/status", "/v1/members",
                                          "/v1/autopilot"};
std::vector<char const*> const post_paths{
    "/v1/members/add",      "/v1/members/remove", "/v1/members/replace", "/v1/members/promote",
    "/v1/members/demote",   "/v1/members/system", "/v1/members/address", "/v1/members/priority",
    "/v1/members/upgrade",  "/v1/leader",         "/v1/snapshots",       "/v1/backups",
    "/v1/members/zone",     "/v1/members/spare",  "/v1/autopilot/pause", "/v1/autopilot/resume",
    "/v1/members/fall-back"};

struct port {
    explicit port(bool has_access_file) {
        if (!has_access_file) return;
        BOOST_REQUIRE(
            !parse_access("file",
                          "rita read token " + reader_token + "\nwill write token " + writer_token +
                              "\nada admin token " + admin_token +
                              "\nbob read certificate bob.example\nbob admin certificate Bob B",
                          access.emplace()));
    }
    /// The status of the refusal, or 0. Host and Content-Type are right unless `given` has them.
    unsigned ask(std::string const& method, std::string const& path, fields given = {}) {
        http_head head{.method = method,
                       .path = path,
                       .query = query,
                       .authority = authority,
                       .fields = std::move(given)};
        if (head.count("Host") == 0 && has_host) head.fields.emplace_back("Host", "127.0.0.1:7579");
        if (head.count("Content-Type") == 0)
            head.fields.emplace_back("content-type", "application/json");
        verdict = quorate_test::admin_routes_of(is_host).judge(
            head, client, {access ? &*access : nullptr, hosts});
        return verdict.answer ? verdict.answer->status : 0;
    }

    std::optional<access_list> access;
    std::vector<std::string> hosts{"node1.example"};
    bool is_host = false;
    http_client client;
    std::string query;
    std::string authority;
    bool has_host = true;
    http_verdict verdict;
};

fields bearer(std::string const& token) { return {{"Authorization", "Bearer " + token}}; }

}  // namespace

// (rule: each-request-is-checked)
BOOST_AUTO_TEST_CASE(each_route_needs_its_right) {
    port p{true};
    BOOST_TEST(p.ask("GET", "/ready") == 0U);
    for (auto const* path : read_paths) {
        BOOST_TEST(p.ask("GET", path) == 401U, path);
        BOOST_TEST(p.ask("HEAD", path, bearer(reader_token)) == 0U, path);
    }
    for (auto const* path : post_paths) {
        BOOST_TEST(p.ask("POST", path) == 401U, path);
        BOOST_TEST(p.ask("POST", path, bearer(reader_token)) == 403U, path);
        BOOST_TEST(p.ask("POST", path, bearer(writer_token)) == 403U, path);
        BOOST_TEST(p.ask("POST", path, bearer(admin_token)) == 0U, path);
        BOOST_TEST(p.verdict.caller == "ada");
    }
    BOOST_TEST(p.ask("GET", "/v1/backups/x", bearer(writer_token)) == 403U);
    BOOST_TEST(p.ask("GET", "/v1/backups/x", bearer(admin_token)) == 0U);
    BOOST_TEST(p.ask("GET", "/v1/restore") == 401U);
    BOOST_TEST(p.ask("GET", "/v1/restore", bearer(admin_token)) == 404U);
}

BOOST_AUTO_TEST_CASE(only_the_whole_token_counts) {
    port p{true};
    for (auto const& wrong :
         {std::string{}, admin_token.substr(1), admin_token + "a", admin_token + admin_token,
          "b" + admin_token.substr(1), std::string{"bob.example"}})
        BOOST_TEST(p.ask("GET", "/", bearer(wrong)) == 401U, wrong);
    BOOST_TEST(p.ask("GET", "/", {{"authorization", "bearer  " + admin_token}}) == 0U);
    BOOST_TEST(p.ask("GET", "/", {{"Authorization", "Basic !!"}}) == 401U);
}

// (rule: certificates-give-no-right)
BOOST_AUTO_TEST_CASE(a_certificate_has_only_the_right_of_its_line) {
    port p{true};
    p.client.certificate_names = {"eve.example", admin_token};
    BOOST_TEST(p.ask("GET", "/") == 401U);
    p.client.certificate_names = {"bob.example"};
    BOOST_TEST(p.ask("GET", "/") == 0U);
    BOOST_TEST(p.ask("POST", "/v1/leader") == 403U);
    p.client.certificate_names = {"bob.example", "Bob B"};
    BOOST_TEST(p.ask("POST", "/v1/leader") == 0U);
    BOOST_TEST(p.ask("GET", "/", bearer("wrong")) == 401U);
}

// (rule: host-is-ours)
BOOST_AUTO_TEST_CASE(without_an_access_file_a_foreign_host_is_refused) {
    port p{false};
    for (auto const* own :
         {"127.0.0.1", "10.1.2.3:80", "[::1]:7579", "[::1]", "LOCALHOST:1", "Node1.example.:7579"})
        BOOST_TEST(p.ask("GET", "/", {{"Host", own}}) == 0U, own);
    for (auto const* foreign : {"evil.example", "evil.example:7579", "127.0.0.1.evil.example",
                                "localhost.evil.example", "x.node1.example"}) {
        BOOST_TEST(p.ask("GET", "/v1/backups/x", {{"Host", foreign}}) == 403U, foreign);
        BOOST_TEST(p.ask("GET", "/ready", {{"Host", foreign}}) == 403U, foreign);
    }
    BOOST_TEST(p.verdict.answer->body.find("--host") != std::string::npos);
    p.authority = "evil.example";
    BOOST_TEST(p.ask("GET", "/") == 403U);
    p.authority.clear();
    p.has_host = false;
    BOOST_TEST(p.ask("GET", "/") == 400U);
    BOOST_TEST(p.ask("OPTIONS", "/") == 0U);  // as HAProxy probes

    auto given = bearer(reader_token);
    given.emplace_back("Host", "proxy.example");
    BOOST_TEST(port{true}.ask("GET", "/", given) == 0U);
}

// (rule: browsers-only-read)
BOOST_AUTO_TEST_CASE(a_web_page_can_change_nothing) {
    port p{false};
    for (auto const* path : post_paths) {
        BOOST_TEST(p.ask("POST", path, {{"Content-Type", "Application/JSON; charset=utf-8"}}) ==
                   0U);
        for (auto const* origin : {"https://evil.example", "null", "http://127.0.0.1:7579", ""})
            BOOST_TEST(p.ask("POST", path, {{"Origin", origin}}) == 403U, path);
        for (auto const* type :
             {"text/plain", "text/plain; x=application/json", "multipart/form-data", ""})
            BOOST_TEST(p.ask("POST", path, {{"Content-Type", type}}) == 415U, path);
        for (auto const* method : {"GET", "HEAD", "OPTIONS", "PUT"})
            BOOST_TEST(p.ask(method, path) == 405U, path);
    }
}

BOOST_AUTO_TEST_CASE(a_password_of_a_browser_counts_only_for_reading) {
    port p{true};
    BOOST_TEST(p.ask("GET", "/") == 401U);
    BOOST_TEST(p.verdict.answer->fields.starts_with("WWW-Authenticate: Basic "));
    BOOST_TEST(p.ask("GET", "/", {{"Authorization", admin_password}}) == 0U);
    BOOST_TEST(p.ask("POST", "/v1/leader", {{"Authorization", admin_password}}) == 401U);
}

BOOST_AUTO_TEST_CASE(a_plan_that_is_asked_for_in_the_query_makes_no_change) {
    port p{false};
    p.query = "plan=true";
    BOOST_TEST(p.ask("POST", "/v1/members/remove") == 400U);
    BOOST_TEST(p.ask("GET", "/ready") == 0U);
}

// (rule: each-request-is-checked) (rule: browsers-only-read)
BOOST_AUTO_TEST_CASE(the_routes_of_a_host_have_the_same_guards) {
    port p{true};
    p.is_host = true;
    BOOST_TEST(p.ask("GET", "/ready") == 0U);
    for (auto const* path : {"/", "/metrics", "/v1/status", "/v1/groups", "/v1/groups/7",
                             "/v1/groups/7/status", "/v1/groups/7/members"}) {
        BOOST_TEST(p.ask("GET", path) == 401U, path);
        BOOST_TEST(p.ask("GET", path, bearer(reader_token)) == 0U, path);
        BOOST_TEST(p.ask("POST", path, bearer(admin_token)) == 405U, path);
    }
    std::vector<std::string> changes{"create", "destroy", "drop", "members/move"};
    for (std::string const path : post_paths) changes.push_back(path.substr(4));
    auto from_page = bearer(admin_token);
    from_page.emplace_back("Origin", "https://other.example");
    for (auto const& rest : changes) {
        auto const path = "/v1/groups/7/" + rest;
        BOOST_TEST(p.ask("POST", path, bearer(writer_token)) == 403U, path);
        BOOST_TEST(p.ask("POST", path, from_page) == 403U, path);
        BOOST_TEST(p.ask("POST", path, {{"Authorization", admin_password}}) == 401U, path);
        BOOST_TEST(p.ask("GET", path, bearer(admin_token)) == 405U, path);
        BOOST_TEST(p.ask("POST", path, bearer(admin_token)) == 0U, path);
        BOOST_TEST(p.ask("POST", "/v1/" + rest, bearer(admin_token)) == 404U, rest);
    }
    BOOST_TEST(p.ask("GET", "/v1/groups/7/backups/x", bearer(writer_token)) == 403U);
    BOOST_TEST(p.ask("GET", "/v1/groups/07/status") == 401U);
    BOOST_TEST(p.ask("GET", "/v1/groups/07/status", bearer(reader_token)) == 400U);
    for (auto const* path : {"/v1/groups/7/ready", "/v1/groups/7/groups/7/status"})
        BOOST_TEST(p.ask("GET", path, bearer(reader_token)) == 404U, path);
    p.query = "plan=true";
    BOOST_TEST(p.ask("POST", "/v1/groups/7/destroy", bearer(admin_token)) == 400U);
}

BOOST_AUTO_TEST_CASE(a_single_node_has_the_routes_of_a_group_but_not_those_of_a_host) {
    port p{false};
    BOOST_TEST(p.ask("GET", "/v1/groups/1/status") == 0U);
    BOOST_TEST(p.ask("POST", "/v1/groups/1/members/move") == 0U);
    BOOST_TEST(p.ask("GET", "/v1/groups") == 404U);
    for (auto const* path : {"/v1/groups/1/create", "/v1/groups/1/destroy", "/v1/groups/1/drop"})
        BOOST_TEST(p.ask("POST", path) == 404U, path);
}

BOOST_AUTO_TEST_CASE(a_new_row_is_matched_guarded_listed_and_described) {
    route_row const rows[] = {{route_scope::node, route_method::post, "wash", right::write, nullptr,
                               "Washes.", "wash_it", nullptr, request_fields{"id,force", 1}}};
    auto routes = quorate_test::admin_routes_of(true);
    routes.sets.push_back({rows});
    port const p{true};
    auto const ask = [&](char const* method, char const* path, std::string const& token) {
        http_head head{.method = method, .path = path, .fields = bearer(token)};
        head.fields.emplace_back("Content-Type", "application/json");
        return routes.judge(head, {}, {&p.access.value()}).answer.value_or(http_response{});
    };
    BOOST_TEST(ask("POST", "/v1/groups/7/wash", writer_token).status == 200U);
    BOOST_TEST(ask("POST", "/v1/groups/7/wash", reader_token).status == 403U);
    BOOST_TEST(ask("GET", "/v1/groups/7/wash", writer_token).fields == "Allow: POST\r\n");
    auto const known = ask("POST", "/v1/wash", writer_token).body;
    BOOST_TEST(known.find(", wash") != std::string::npos, known);
    BOOST_TEST(known.find("autopilot") == std::string::npos, known);
    BOOST_TEST(admin_openapi::text(routes, false)
                   .find(R"("/v1/groups/{group}/wash":{"post":{"operationId":"wash_it")") !=
               std::string::npos);
}

// (rule: old-ports-gain-nothing)
BOOST_AUTO_TEST_CASE(a_metrics_port_has_only_metrics_and_probes) {
    monitor_answers const answers{[] { return "numbers"; },
                                  [](bool for_clients) { return for_clients ? "a witness" : ""; }};
    auto const status = [&](char const* method, char const* path) {
        return monitor_response({method, path}, answers).status;
    };
    BOOST_TEST(status("GET", "/metrics") == 200U);
    BOOST_TEST(status("GET", "/ready") == 503U);
    BOOST_TEST(status("GET", "/healthy") == 200U);
    for (auto const* path : {"/", "/v1/status", "/v1/members", "/v1/backups/x"})
        BOOST_TEST(status("GET", path) == 404U, path);
    for (auto const* path : post_paths) BOOST_TEST(status("POST", path) == 405U, path);
}

BOOST_AUTO_TEST_CASE(the_verdict_has_the_route_of_its_request) {
    port p{false};
    BOOST_REQUIRE(p.ask("GET", "/v1/groups/7/status") == 0U);
    BOOST_REQUIRE(p.verdict.match.row);
    BOOST_TEST(p.verdict.match.row->path == "status");
    BOOST_TEST(p.verdict.match.group.value == 7U);
}

BOOST_AUTO_TEST_SUITE_END()
