// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/admin/cluster_words.hpp>
#include <string>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_admin_cluster_words)

namespace service = quorate::service;

namespace {

using words = std::vector<std::string>;

service::cluster_request good(words const& w) {
    auto const parsed = service::parse_cluster(w);
    auto const* error = std::get_if<std::string>(&parsed);
    BOOST_REQUIRE_MESSAGE(!error, (error ? *error : std::string{}));
    return std::get<service::cluster_request>(parsed);
}
std::string bad(words const& w) {
    auto const parsed = service::parse_cluster(w);
    auto const* error = std::get_if<std::string>(&parsed);
    return error ? *error : "nothing is wrong";
}

}  // namespace

BOOST_AUTO_TEST_CASE(each_command_is_read) {
    BOOST_TEST((good({"members"}).verb == service::cluster_verb::members));
    auto const add = good({"ADD", "4", "[::1]:7479", "priority", "7", "Learner"});
    BOOST_TEST((add.verb == service::cluster_verb::add));
    BOOST_TEST(add.id.value == 4U);
    BOOST_TEST(add.address == "[::1]:7479");
    BOOST_TEST(add.learner);
    BOOST_TEST(int{*add.priority} == 7);
    BOOST_TEST(!good({"ADD", "4", "h:1"}).priority);
    auto const replace = good({"REPLACE", "3", "h:1", "STORE", "000000000000000a000000000000000B"});
    BOOST_TEST((replace.store == quorate::incarnation{10, 11}));
    BOOST_TEST(!good({"REPLACE", "3", "h:1"}).store);
    BOOST_TEST(good({"SYSTEM", "2", "of", "(1,2,", "3)"}).system == "2 of (1,2, 3)");
    BOOST_TEST(good({"TRANSFER", "2"}).id.value == 2U);
    BOOST_TEST(!good({"TRANSFER"}).id);
    BOOST_TEST(int{*good({"PRIORITY", "1", "255"}).priority} == 255);
    BOOST_TEST((good({"ADDRESS", "1", "h:1"}).verb == service::cluster_verb::address));
    BOOST_TEST((good({"REMOVE", "1"}).verb == service::cluster_verb::remove));
    BOOST_TEST((good({"PROMOTE", "1"}).verb == service::cluster_verb::promote));
    BOOST_TEST((good({"DEMOTE", "1"}).verb == service::cluster_verb::demote));
}

BOOST_AUTO_TEST_CASE(a_change_is_forced_by_its_last_word) {
    BOOST_TEST(!good({"REMOVE", "1"}).force);
    BOOST_TEST(good({"REMOVE", "1", "force"}).force);
    BOOST_TEST(good({"ADD", "4", "h:1", "LEARNER", "FORCE"}).force);
    auto const system = good({"SYSTEM", "2", "of", "(1,2,3)", "FORCE"});
    BOOST_TEST(system.force);
    BOOST_TEST(system.system == "2 of (1,2,3)");
}

BOOST_AUTO_TEST_CASE(a_plan_takes_zones_and_the_words_of_the_change) {
    auto const p = good({"plan", "zone", "east", "1,4", "ZONE", "west", "2", "ADD", "4", "h:1"});
    BOOST_TEST(p.plan);
    BOOST_TEST((p.verb == service::cluster_verb::add));
    BOOST_REQUIRE(p.zones.size() == 2U);
    BOOST_TEST(p.zones[0].name == "east");
    BOOST_TEST(p.zones[0].nodes.size() == 2U);
    BOOST_TEST(p.zones[1].nodes[0].value == 2U);
    BOOST_TEST(bad({"PLAN"}).starts_with("the change to plan is missing"));
    BOOST_TEST(bad({"PLAN", "ZONE", "e", "1,x", "REMOVE", "1"})
                   .starts_with("'x' is not an ID (a number from 1), in zone 'e'"));
    for (auto const* list : {"", "1,", ",1", "1,,2"})
        BOOST_TEST(
            bad({"PLAN", "ZONE", "east", list, "REMOVE", "1"}).starts_with("'' is not an ID"),
            list);
    BOOST_TEST(bad({"PLAN", "ZONE", "east", "1,2,1", "REMOVE", "1"})
                   .starts_with("'1' is listed twice in a zone"));
    BOOST_TEST(bad({"PLAN", "ZONE", "", "1", "REMOVE", "1"}).starts_with("a zone needs a name"));
    BOOST_TEST(bad({"PLAN", "ZONE", "a", "1", "ZONE", "a", "2", "REMOVE", "1"})
                   .starts_with("two zones are named 'a'"));
    BOOST_TEST(bad({"PLAN", "ZONE", "east"}).starts_with("a list of ids is missing"));
    BOOST_TEST(bad({"PLAN", "TRANSFER"}).starts_with("this command does not change"));
    BOOST_TEST(
        bad({"PLAN", "PLAN", "REMOVE", "1"}).starts_with("unknown command 'PLAN'; usage: PLAN "));
    BOOST_TEST(bad({"PLAN", "foo"}).starts_with("unknown command 'foo'; usage: PLAN "));
}

BOOST_AUTO_TEST_CASE(what_is_wrong_is_named_with_the_usage) {
    BOOST_TEST(bad({}) == "a command is missing");
    BOOST_TEST(bad({"JOIN"}) == "unknown command 'JOIN'");
    BOOST_TEST(
        bad({"ADD"}) ==
        "an id is missing; usage: ADD id host:port [LEARNER | SPARE] [PRIORITY n] [WITNESS]");
    BOOST_TEST(bad({"ADD", "0", "h:1"})
                   .starts_with("'0' is not an ID, which is a number from 1; usage: ADD"));
    BOOST_TEST(bad({"ADD", "4", "h"}).starts_with("'h' is not a valid address: use host:port"));
    BOOST_TEST(
        bad({"ADD", "4", "0.0.0.0:7479"}).starts_with("'0.0.0.0:7479' is not a valid address"));
    BOOST_TEST(bad({"ADD", "4", "h:0"}).starts_with("'h:0' is not a valid address"));
    for (auto const* text : {"x y,votes=no,lag=77:1", "[::1:7000", "a b,c=d:7000"})
        BOOST_TEST(bad({"ADDRESS", "3", text})
                       .starts_with("'" + std::string{text} + "' is not a valid address"));
    BOOST_TEST(bad({"ADD", "4", std::string(300, 'h') + ":1"}).find("is not a valid address") !=
               std::string::npos);
    BOOST_TEST(bad({"ADD", "4", "h:1", "VOTER"}).starts_with("'VOTER' is an unexpected argument"));
    BOOST_TEST(bad({"ADD", "4", "h:1", "LEARNER", "LEARNER"})
                   .starts_with("'LEARNER' is an unexpected argument"));
    BOOST_TEST(bad({"ADD", "4", "h:1", "PRIORITY"}).starts_with("a number is missing"));
    BOOST_TEST(bad({"PRIORITY", "4", "256"}).starts_with("'256' is not a number from 0 to 255"));
    BOOST_TEST(bad({"REPLACE", "4", "h:1", "STORE", "12"}).starts_with("'12' is not a store ID"));
    BOOST_TEST(
        bad({"REPLACE", "4", "h:1", "STORE", std::string(32, '0')}).find("is not a store ID") !=
        std::string::npos);
    BOOST_TEST(bad({"SYSTEM"}) == "the quorum system is missing; usage: SYSTEM text");
    BOOST_TEST(bad({"SYSTEM", "FORCE"}) == "the quorum system is missing; usage: SYSTEM text");
    BOOST_TEST(bad({"SYSTEM", "2 off (1,2)"}).starts_with("1:3: expected \"of\""));
    BOOST_TEST(good({"SYSTEM", "1 of (1,2)"}).system == "1 of (1,2)");  // no system, yet a text
    BOOST_TEST(bad({"TRANSFER", "2", "FORCE"}).starts_with("'FORCE' is an unexpected argument"));
    BOOST_TEST(bad({"MEMBERS", "1"}) == "'1' is an unexpected argument; usage: MEMBERS");
}

BOOST_AUTO_TEST_CASE(a_role_is_named_once_and_only_for_a_new_member) {
    BOOST_TEST(!good({"REPLACE", "3", "h:3"}).witness.has_value());
    BOOST_TEST(to_text(good({"ADD", "3", "h:3", "learner", "Witness"})) ==
               "add 3 h:3 witness learner");
    std::string const store(32, '1');
    BOOST_TEST(to_text(good({"REPLACE", "3", "h:3", "server", "store", store, "force"})) ==
               "replace 3 h:3 store " + store + " server force");
    BOOST_TEST(
        bad({"REPLACE", "3", "h:3", "witness", "server"}).starts_with("'server' is an unex"));
    BOOST_TEST(bad({"PROMOTE", "3", "witness"}).starts_with("'witness' is an unexpected"));
}

BOOST_AUTO_TEST_CASE(the_commands_of_the_autopilot_are_read_and_written_alike) {
    for (words const& w : std::vector<words>{{"autopilot"},
                                             {"autopilot", "pause"},
                                             {"plan", "autopilot", "resume", "force"},
                                             {"spare", "4"},
                                             {"zone", "4", "eu-1a"},
                                             {"zone", "4", "none"},
                                             {"plan", "zone", "4", "7"},
                                             {"plan", "zone", "4", "east", "force"},
                                             {"add", "4", "h:1", "spare"}}) {
        std::string line;
        for (auto const& word : w) line.append(line.empty() ? "" : " ").append(word);
        BOOST_TEST(service::to_text(good(w)) == line);
        BOOST_TEST(service::concerns_autopilot(good(w)), line);
    }
    BOOST_TEST(good({"zone", "4", "NONE"}).zone.empty());
    BOOST_TEST(good({"plan", "zone", "4", "7", "upgrade"}).zones.size() == 1U);
    BOOST_TEST(bad({"zone", "4"}).starts_with("a zone is missing"));
    BOOST_TEST(bad({"zone", "4", ""}).starts_with("a zone needs a name"));
    BOOST_TEST(bad({"zone", "4", "a b"}).starts_with("'a b' is not a valid zone"));
    BOOST_TEST(bad({"autopilot", "off"}).starts_with("'off' is an unexpected argument"));
    BOOST_TEST(bad({"plan", "autopilot"}).starts_with("this command does not change"));
    BOOST_TEST(bad({"add", "4", "h:1", "learner", "spare"}).starts_with("'spare' is an unexp"));
}

BOOST_AUTO_TEST_CASE(the_problem_and_the_usage_are_available_separately) {
    std::vector<std::string> const words{"plan", "remove"};
    quorate::service::admin_hints const hints{};
    quorate::service::cluster_parser parser{words, hints};
    BOOST_TEST(std::get<std::string>(parser.parse()) == "an id is missing; usage: REMOVE id");
    BOOST_TEST(parser.problem() == "an id is missing");
    BOOST_TEST(parser.usage() == "REMOVE id");
}

BOOST_AUTO_TEST_SUITE_END()
