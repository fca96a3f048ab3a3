// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// test/servers/openapi checks the description with a validator, and against a real server.
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <initializer_list>
#include <quorate/service/detail/json/type_of.hpp>
#include <quorate/service/detail/machine/openapi.hpp>
#include <quorate/service/detail/machine/responses.hpp>
#include <quorate/service/detail/machine/routes.hpp>
#include <string>
#include <string_view>
#include <support/port_routes.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_machine_openapi)

using quorate::service::json_type_of;
using quorate::service::machine_operation;
using quorate::service::machine_operations;
using value = boost::json::value;

struct rejected {  // the name of a schema of the description itself
    bool on = false;
};
constexpr auto* input = &json_type_of<rejected>;
constexpr machine_operation commands[] = {
    {"a-b", input, &json_type_of<bool>}, {"a.b", input, nullptr}, {"a_b_2", input, nullptr}};
constexpr machine_operation queries[] = {{"a-b", input, &json_type_of<std::vector<std::int64_t>>}};

value described(machine_operations const& machine, bool needs_credentials) {
    return boost::json::parse(
        openapi_text(quorate::service::machine_routes, machine, needs_credentials));
}
value const& at(value const& root, std::initializer_list<std::string_view> path) {
    auto const* v = &root;
    for (auto const key : path) v = &v->at(key);
    return *v;
}
std::string keys(value const& object) {
    std::string all;
    for (auto const& member : object.as_object()) all += std::string{member.key()} + " ";
    return all;
}
std::string parameters(value const& operation) {
    std::string all;
    for (auto const& p : operation.at("parameters").as_array())
        all += std::string{p.at("name").as_string()} + (p.at("required").as_bool() ? "! " : " ");
    return all;
}
std::string result_of(value const& operation) {
    return boost::json::serialize(at(operation, {"responses", "200", "content", "application/json",
                                                 "schema", "properties", "result"}));
}

BOOST_AUTO_TEST_CASE(each_route_has_an_identifier_of_its_own) {
    auto const all = described({"shop", commands, queries, true}, true);
    BOOST_TEST(keys(all.at("paths")) ==
               "/v1/commands/a-b /v1/commands/a.b /v1/commands/a_b_2 /v1/queries/a-b /v1/sessions "
               "/v1/sessions/close /v1/sessions/limit /ready ");
    std::string ids;
    for (auto const& path : all.at("paths").as_object())
        for (auto const& method : path.value().as_object())
            ids += std::string{method.value().at("operationId").as_string()} + " ";
    BOOST_TEST(ids ==
               "command_a_b command_a_b_2 command_a_b_2_2 query_a_b open_session close_session "
               "limit_sessions ready ");
}

BOOST_AUTO_TEST_CASE(a_timed_machine_has_a_route_for_the_time) {
    machine_operations const timed{.name = "shop", .has_time = true};
    auto const all = described(timed, false);
    BOOST_TEST(keys(all.at("paths")) == "/v1/time /ready ");
    BOOST_TEST(parameters(at(all, {"paths", "/v1/time", "get"})) == "Quorate-Integers ");
    BOOST_TEST(result_of(at(all, {"paths", "/v1/time", "get"})).starts_with(R"({"anyOf":)"));
    auto const of_host = boost::json::parse(openapi_text(quorate::service::machine_routes, timed,
                                                         false, quorate::service::host_layout));
    BOOST_TEST(parameters(at(of_host, {"paths", "/v1/groups/{group}/time"})) == "group! ");
}

BOOST_AUTO_TEST_CASE(the_routes_of_a_host_name_their_group) {
    auto const all = boost::json::parse(openapi_text(quorate::service::machine_routes,
                                                     {"shop", {}, queries, true}, false,
                                                     quorate::service::host_layout));
    BOOST_TEST(keys(all.at("paths")) ==
               "/v1/groups/{group}/queries/a-b /v1/groups/{group}/sessions "
               "/v1/groups/{group}/sessions/close /v1/groups/{group}/sessions/limit /ready ");
    BOOST_TEST(parameters(at(all, {"paths", "/v1/groups/{group}/sessions"})) == "group! ");
    BOOST_TEST(keys(at(all, {"paths", "/v1/groups/{group}/sessions", "post", "responses"}))
                   .ends_with("503 507 520 "));
}

BOOST_AUTO_TEST_CASE(writes_and_reads_have_their_own_fields_and_statuses) {
    auto const all = described({"shop", commands, queries, true}, true);
    auto const& write = at(all, {"paths", "/v1/commands/a-b", "post"});
    auto const& read = at(all, {"paths", "/v1/queries/a-b", "post"});
    std::string const common = "200 400 401 403 404 405 408 409 411 412 413 415 421 ";
    BOOST_TEST(keys(write.at("responses")) == common + "422 431 500 503 507 520 ");
    BOOST_TEST(keys(read.at("responses")) == common + "431 500 503 ");
    BOOST_TEST(keys(at(all, {"paths", "/v1/sessions", "post", "responses"})) ==
               common + "431 500 503 507 520 ");
    BOOST_TEST(keys(at(all, {"paths", "/ready", "get", "responses"})) ==
               "200 503 400 403 405 408 411 413 421 431 ");
    BOOST_TEST(parameters(write) == "Quorate-Session Quorate-Number Quorate-Integers ");
    BOOST_TEST(parameters(read) == "at_least within unlike Prefer Quorate-Integers ");
    BOOST_TEST(parameters(at(all, {"paths", "/v1/sessions/close", "post"})) == "Quorate-Session! ");
    BOOST_TEST(at(all, {"components", "securitySchemes", "bearer", "scheme"}) == "bearer");
    BOOST_TEST(at(all, {"paths", "/ready", "get", "security"}).as_array().empty());
}

BOOST_AUTO_TEST_CASE(a_full_port_rejects_a_readiness_probe_like_any_request) {
    auto const all = described({"shop", commands, queries, true}, true);
    auto const& content = at(all, {"paths", "/ready", "get", "responses", "503", "content"});
    BOOST_TEST(keys(content) == "text/plain application/json ");
    BOOST_TEST((content.at("application/json") ==
                at(all, {"components", "responses", "status-503", "content", "application/json"})));
}

BOOST_AUTO_TEST_CASE(the_status_of_each_refusal_is_described) {
    using namespace quorate::service;
    machine_operations const machine{"shop", commands, queries, true};
    auto const all = described(machine, true);
    auto const is_described = [&](unsigned status) {
        return at(all, {"paths", "/v1/commands/a-b", "post", "responses"})
            .as_object()
            .contains(std::to_string(status));
    };
    for (std::size_t e = 1; e < error_names.size(); ++e)
        BOOST_TEST(is_described(http_status_of(quorate::errc(e))), e);
    for (auto const* name : {"Origin", "If-Match", "Content-Encoding"}) {
        http_head const head{
            .method = "POST",
            .path = "/v1/commands/a-b",
            .fields = {{"Host", "localhost"}, {"Content-Type", "application/json"}, {name, "x"}}};
        auto const verdict = quorate_test::judge_for_machine(head, machine, {});
        BOOST_TEST(is_described(verdict.answer.value().status), name);
    }
}

BOOST_AUTO_TEST_CASE(an_unknown_outcome_has_the_chosen_status) {
    for (unsigned const status : {500U, 504U}) {
        auto const text = openapi_text(quorate::service::machine_routes,
                                       {"shop", commands, queries, true}, false, {}, status);
        BOOST_TEST(text.find("520") == std::string::npos);
        auto const all = boost::json::parse(text);
        auto const& write = at(all, {"paths", "/v1/commands/a-b", "post", "responses"});
        BOOST_TEST(
            keys(write).ends_with(status == 500 ? "431 503 507 500 " : "431 500 503 507 504 "));
        BOOST_TEST(write.at(std::to_string(status)).at("$ref") ==
                   "#/components/responses/status-unknown");
        auto const& schema = at(all, {"components", "responses", "status-unknown", "content",
                                      "application/json", "schema"});
        BOOST_TEST(keys(schema) == (status == 500 ? "anyOf " : "$ref "));
    }
}

BOOST_AUTO_TEST_CASE(a_result_has_two_forms_only_if_it_has_wide_integers) {
    auto const all = described({"shop", commands, queries, true}, false);
    BOOST_TEST(result_of(at(all, {"paths", "/v1/commands/a-b", "post"})) ==
               R"({"type":"boolean"})");
    BOOST_TEST(result_of(at(all, {"paths", "/v1/commands/a.b", "post"})) == R"({"type":"null"})");
    BOOST_TEST(result_of(at(all, {"paths", "/v1/queries/a-b", "post"})) ==
               R"({"anyOf":[{"type":"array","items":{"$ref":"#/components/schemas/int64-output"}},)"
               R"({"type":"array","items":{"$ref":"#/components/schemas/int64-output-text"}}]})");
}

BOOST_AUTO_TEST_CASE(the_least_service_has_no_sessions_no_security_and_keeps_its_names) {
    machine_operation const only[] = {{"", input, nullptr}};
    auto const all = described({"a \"shop\"", only, {}, false}, false);
    auto const& write = at(all, {"paths", "/v1/commands", "post"});
    BOOST_TEST(at(all, {"info", "title"}) == "a \"shop\"");
    BOOST_TEST(keys(all) == "openapi info paths components ");
    BOOST_TEST(keys(all.at("paths")) == "/v1/commands /ready ");
    BOOST_TEST(write.at("operationId") == "command");
    BOOST_TEST(parameters(write) == "Quorate-Integers ");
    BOOST_TEST(!write.at("responses").as_object().contains("401"));
    BOOST_TEST(keys(at(all, {"components", "schemas"})) == "rejected rejected-2 unknown ");
    BOOST_TEST(keys(at(all, {"components", "schemas", "rejected", "properties"})) == "on ");
}

BOOST_AUTO_TEST_CASE(a_described_name_is_served_as_clients_encode_it) {
    machine_operation const only[] = {{"größe", input, nullptr}};
    machine_operations const machine{"shop", only, {}, false};
    BOOST_TEST(at(described(machine, false),
                  {"paths", "/v1/commands/größe", "post", "operationId"}) == "command_gr____e");
    auto const is_served = [&](std::string const& name) {
        auto const route = quorate_test::find_machine_route("/v1/commands/" + name, machine);
        return route && route->operation;
    };
    for (auto const* const name : {"größe", "gr%C3%B6%C3%9Fe", "%67r%c3%b6%c3%9fe"})
        BOOST_TEST(is_served(name), name);
    for (auto const* const name : {"", "gr%C3%B6%C3%9", "größen", "Größe"})
        BOOST_TEST(!is_served(name), name);
}

BOOST_AUTO_TEST_SUITE_END()
