// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/machine/responses.hpp>
#include <quorate/service/detail/machine/routes.hpp>
#include <string>
#include <support/port_routes.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_machine_routes)

using namespace quorate::service;
using quorate::errc;
using quorate::session_outcome;
using quorate_test::find_machine_route;

namespace {

using header_fields = std::vector<std::pair<std::string, std::string>>;
constexpr std::array<machine_operation, 2> named{{{"add"}, {"take"}}};
constexpr std::array<machine_operation, 1> unnamed{};
std::string const session = "0000000000000001000000000000000a-7";

struct machine_port {
    machine_port() {
        access.add({"rita", "read", "token", std::string(32, 'r')});
        access.add({"will", "write", "token", std::string(32, 'w')});
    }
    /// The status of the refusal, or 0.
    unsigned ask(std::string const& method, std::string const& path, char token,
                 header_fields given = {}) const {
        auto const verdict = judge(method, path, token, std::move(given));
        return verdict.answer ? verdict.answer->status : 0;
    }
    http_verdict judge(std::string const& method, std::string const& path, char token,
                       header_fields given) const {
        http_head head{.method = method, .path = path, .fields = std::move(given)};
        if (token != 0)
            head.fields.emplace_back("Authorization", "Bearer " + std::string(32, token));
        head.fields.emplace_back("Content-Type", "application/json; charset=utf-8");
        return quorate_test::judge_for_machine(head, machine, {&access, {}, origins});
    }

    machine_operations machine{"m", named, unnamed, true};
    access_list access;
    std::vector<std::string> origins{"https://shop.example"};
};

/// The text of the refusal.
std::string read_into(request_parameters& p, machine_route::kind is, std::string const& query,
                      header_fields given = {}) {
    return read_parameters(
               {.method = "POST", .path = "/", .query = query, .fields = std::move(given)}, {is}, p)
        .text;
}

}  // namespace

// (rule: each-request-is-checked)
BOOST_AUTO_TEST_CASE(each_route_of_the_machine_needs_its_right) {
    machine_port const p;
    for (auto const* path : {"/v1/commands/take", "/v1/sessions", "/v1/sessions/close"}) {
        BOOST_TEST(p.ask("POST", path, 0) == 401U, path);
        BOOST_TEST(p.ask("POST", path, 'r') == 403U, path);
        BOOST_TEST(p.ask("POST", path, 'w') == 0U, path);
        BOOST_TEST(p.ask("GET", path, 'w') == 405U, path);
    }
    BOOST_TEST(p.ask("POST", "/v1/queries", 0) == 401U);
    BOOST_TEST(p.ask("POST", "/v1/queries", 'r') == 0U);
    BOOST_TEST(p.ask("GET", "/v1/openapi.json", 0) == 401U);
    BOOST_TEST(p.ask("HEAD", "/v1/openapi.json", 'r') == 0U);
    BOOST_TEST(p.ask("POST", "/v1/commands/none", 0) == 401U);  // a stranger learns no names
}

BOOST_AUTO_TEST_CASE(what_the_machine_lacks_is_no_route) {
    machine_port p;
    BOOST_TEST(!find_machine_route("/v1/commandsadd", p.machine));
    BOOST_TEST(p.ask("POST", "/v1/commands", 'w') == 404U);
    BOOST_TEST(p.ask("POST", "/v1/queries/add", 'w') == 404U);
    BOOST_TEST(p.ask("POST", "/v1/commands/add", 'w', {{"Content-Encoding", "gzip"}}) == 415U);
    p.machine.has_sessions = false;
    BOOST_TEST(p.ask("POST", "/v1/sessions", 'w') == 404U);
}

BOOST_AUTO_TEST_CASE(each_group_has_the_routes_of_the_machine) {
    machine_port const p;
    for (auto const* path : {"/v1/groups/7/commands/take", "/v1/groups/7/sessions/close"}) {
        BOOST_TEST(find_machine_route(path, p.machine, true).value().group.value == 7U);
        BOOST_TEST(p.ask("POST", path, 'r') == 403U, path);
        BOOST_TEST(p.ask("POST", path, 'w') == 0U, path);
    }
    for (auto const* path : {"/v1/queries", "/v1/groups/0/queries", "/v1/groups/x/queries",
                             "/v1/groups/7/stream", "/v1/groups/7/openapi.json", "/v1/groups/7"})
        BOOST_TEST(!find_machine_route(path, p.machine, true), path);
    BOOST_TEST(find_machine_route("/v1/stream", p.machine, true).has_value());
}

BOOST_AUTO_TEST_CASE(any_reader_gets_the_time_of_a_timed_machine) {
    machine_port p;
    BOOST_TEST(p.ask("GET", "/v1/time", 'r') == 404U);
    p.machine.has_time = true;
    for (auto const* path : {"/v1/time", "/v1/groups/7/time"}) {
        BOOST_TEST(p.ask("GET", path, 0) == 401U, path);
        BOOST_TEST(p.ask("GET", path, 'r') == 0U, path);
        BOOST_TEST(p.ask("HEAD", path, 'r') == 0U, path);
        BOOST_TEST(p.ask("POST", path, 'w') == 405U, path);
    }
    BOOST_TEST(!find_machine_route("/v1/time", p.machine, true));
}

// (rule: browsers-only-read)
BOOST_AUTO_TEST_CASE(no_web_page_opens_a_stream) {
    machine_port const p;
    std::pair<std::string, std::string> const upgrade{"Upgrade", "quorate/1"};
    BOOST_TEST(p.ask("GET", "/v1/stream", 'r', {upgrade}) == 0U);
    BOOST_TEST(p.ask("GET", "/v1/stream", 0, {upgrade}) == 401U);
    BOOST_TEST(p.ask("HEAD", "/v1/stream", 'r', {upgrade}) == 405U);
    BOOST_TEST(p.ask("GET", "/v1/stream", 'r', {{"Upgrade", "websocket"}}) == 400U);
    BOOST_TEST(p.ask("GET", "/v1/stream", 'r', {upgrade, {"Origin", "null"}}) == 403U);
    auto const basic = "Basic " + to_base64("x:" + std::string(32, 'w'));
    BOOST_TEST(p.ask("GET", "/v1/stream", 0, {upgrade, {"Authorization", basic}}) == 401U);
}

// (rule: browsers-only-read)
BOOST_AUTO_TEST_CASE(only_pages_of_named_origins_use_the_machine) {
    machine_port const p;
    auto const* const path = "/v1/commands/add";
    header_fields const page{{"Origin", p.origins[0]}};
    BOOST_TEST(p.ask("OPTIONS", path, 0, page) == 204U);
    BOOST_TEST(p.ask("POST", path, 'w', page) == 0U);
    BOOST_TEST(p.ask("POST", path, 'r', page) == 403U);
    BOOST_TEST(p.ask("POST", path, 0, page) == 401U);
    BOOST_TEST(p.judge("POST", path, 0, page)
                   .fields.starts_with("Access-Control-Allow-Origin: https://shop.example\r\n"));
    BOOST_TEST(p.ask("GET", "/v1/stream", 'w', {page[0], {"Upgrade", "quorate/1"}}) == 403U);
    BOOST_TEST(p.ask("POST", path, 'w', {page[0], {"Origin", "null"}}) == 403U);
    for (auto const* other : {"", "null", "http://shop.example", "https://shop.example:8443",
                              "https://shop.example.org", "https://a.shop.example"})
        for (auto const* method : {"OPTIONS", "POST"}) {
            BOOST_TEST(p.ask(method, path, 'w', {{"Origin", other}}) == 403U, other);
            BOOST_TEST(p.judge(method, path, 'w', {{"Origin", other}}).fields == "", other);
        }
}

BOOST_AUTO_TEST_CASE(a_conditional_write_is_not_executed_unconditionally) {
    BOOST_TEST(machine_port{}.ask("POST", "/v1/commands/add", 'w', {{"If-Match", "\"1\""}}) ==
               412U);
}

BOOST_AUTO_TEST_CASE(parameters_are_read_exactly_or_refused_by_name) {
    using enum machine_route::kind;
    request_parameters p;
    BOOST_TEST(read_into(p, command, "", {{"quorate-session", session}, {"Quorate-Number", "3"}}) ==
               "");
    BOOST_TEST(session_text(p.session) == session);
    BOOST_TEST(p.number == 3U);
    BOOST_TEST(read_into(p, query, "at_least=" + session, {{"Quorate-Integers", "text"}}) == "");
    BOOST_TEST((p.mode.seen.at.value == 7 && p.integers == quorate::json_integers::text));
    BOOST_TEST(read_into(p, query, "within=4294967295") == "");
    BOOST_TEST(p.mode.age_ms == 4294967295U);
    BOOST_TEST(read_into(p, query, "unlike=" + tag_text(0xAB)) == "");
    BOOST_TEST(p.unlike.value() == 0xABU);
    for (std::string const bad :
         {"within=4294967296", "within=-1", "within=", "unlike=ab", "at_least=7"})
        BOOST_TEST(read_into(p, query, bad).starts_with(bad.substr(0, bad.find('=')) + ": "), bad);
    BOOST_TEST(read_into(p, query, "within=1&within=2") != "");
    BOOST_TEST(read_into(p, query, "stale=1").starts_with("parameter 'stale'"));
    BOOST_TEST(read_into(p, command, "within=1") != "");
    BOOST_TEST(read_into(p, close_session, "").starts_with("Quorate-Session: "));
}

BOOST_AUTO_TEST_CASE(half_a_session_is_not_taken_for_none) {
    std::pair<std::string, std::string> const named_session{"Quorate-Session", session};
    for (auto const& given : std::vector<header_fields>{
             {named_session},
             {{"Quorate-Number", "1"}},
             {{"Idempotency-Key", "a1"}},
             {named_session, {"Quorate-Number", "0"}},
             {named_session, {"Quorate-Number", "1"}, {"Quorate-Number", "2"}},
             {{"Quorate-Session", session.substr(0, 33) + "0"}, {"Quorate-Number", "1"}},
             {{"Quorate-Sesion", session}, {"Quorate-Numbr", "1"}}}) {
        request_parameters p;
        BOOST_TEST(read_into(p, machine_route::kind::command, "", given).find("Quorate-") !=
                   std::string::npos);
    }
}

// (rule: unknown-is-not-503) (rule: sent-is-unknown)
BOOST_AUTO_TEST_CASE(a_write_that_may_have_run_is_never_called_rejected) {
    auto const is_unknown = [](http_response const& r) {
        bool const says_so = r.body.starts_with(R"({"outcome":"unknown")");
        BOOST_TEST(says_so == (r.status == 520));
        BOOST_TEST((says_so || r.body.starts_with(R"({"outcome":"rejected")")));
        return says_so;
    };
    for (std::size_t e = 1; e < error_names.size(); ++e)
        BOOST_TEST(is_unknown(refusal_response(errc(e), "")) == (errc(e) == errc::outcome_unknown));
    for (unsigned o = 2; o <= 8; ++o) {
        auto const outcome = session_outcome(o);
        BOOST_TEST(is_unknown(reply_response({}, {.outcome = outcome}, {})) ==
                   (outcome == session_outcome::ended || outcome == session_outcome::passed));
    }
    BOOST_TEST(refusal_response(errc::not_leader, "", "h:1").body ==
               R"({"outcome":"rejected","error":"not_leader","text":"","leader_address":"h:1"})"
               "\n");
}

// (rule: watches-end-in-time)
BOOST_AUTO_TEST_CASE(a_watch_has_a_time_limit) {
    auto const wait_of = [](std::string const& preferences) -> std::int64_t {
        request_parameters p;
        auto const bad = read_into(p, machine_route::kind::query, "unlike=" + tag_text(1),
                                   {{"prefer", preferences}});
        return bad.empty() ? p.wait.count() : -1;
    };
    BOOST_TEST(wait_of("respond-async") == 25);
    BOOST_TEST(wait_of("wait=0") == 0);
    BOOST_TEST(wait_of(R"(waiter=1, Wait = "90"; x=y, wait=2)") == 90);
    for (auto const* bad : {"wait", "wait=-1", "wait=5s", "wait=4294967296"})
        BOOST_TEST(wait_of(bad) == -1, bad);
}

BOOST_AUTO_TEST_CASE(only_administrators_limit_sessions) {
    machine_port p;
    BOOST_TEST(p.ask("POST", "/v1/sessions/limit", 'w') == 403U);
    p.access.add({"ada", "admin", "token", std::string(32, 'a')});
    BOOST_TEST(p.ask("POST", "/v1/groups/7/sessions/limit", 'w') == 403U);
    BOOST_TEST(p.ask("POST", "/v1/groups/7/sessions/limit", 'a') == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
