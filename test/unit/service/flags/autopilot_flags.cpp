// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/service/detail/flags/autopilot_flags.hpp>
#include <quorate/service/detail/flags/complete_options.hpp>
#include <quorate/service/detail/flags/serve_flags.hpp>
#include <quorate/service/process/flags.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_process_autopilot_flags)

namespace service = quorate::service;

struct command_line {
    /// Returns what is wrong with the words.
    std::string parse(std::vector<std::string> words) {
        o = {};
        words.insert(words.begin(), {"--id=1", "--dir=d"});
        auto const error = service::serve_flags(o, {"p"}, true, {}).parse(words, o.help);
        return error.empty() ? service::complete_options(o) : error;
    }
    std::string parse_usual(std::vector<std::string> words) {
        words.insert(words.end(), {"--autopilot", "--found=1=h:1,2=h:2,3=h:3/witness"});
        return parse(words);
    }

    service::process_options o;
};

BOOST_FIXTURE_TEST_CASE(the_flags_become_valid_options, command_line) {
    using std::chrono::seconds;
    BOOST_TEST(parse({"--autopilot"}) == "");
    auto a = service::autopilot_options_of(o);
    quorate::autopilot_options const usual;
    BOOST_TEST((a.stable_after == usual.stable_after && a.dead_after == usual.dead_after &&
                a.remove_after == usual.remove_after && a.members_max == usual.members_max));

    BOOST_TEST(parse({"--autopilot", "--zone=east", "--stable-after=2000", "--dead-after=3000",
                      "--remove-after=31536000000", "--max-members=64"}) == "");
    a = service::autopilot_options_of(o);
    BOOST_TEST((a.stable_after == seconds{2} && a.dead_after == seconds{3} &&
                a.remove_after == seconds{31'536'000} && a.members_max == 64 && a.zone == "east"));
    BOOST_TEST(!quorate::validate(a));

    BOOST_TEST(parse({"--autopilot", "--election-timeout=200000"}) == "");
    BOOST_TEST((o.stable_after == seconds{600} && o.dead_after == seconds{600}));
}

BOOST_FIXTURE_TEST_CASE(the_last_name_counts_unless_the_program_has_that_flag, command_line) {
    BOOST_TEST(parse({"--name=a", "--name=b"}) == "");
    BOOST_TEST(o.cluster_name == "b");
    BOOST_TEST(parse({"--name", std::string(128, 'n')}) == "--name: must have at most 127 bytes");

    std::string own;
    std::vector<service::flag> const flags{{"--name", "X", "", service::value_into(own)}};
    service::flag_table added_first;
    added_first.add(flags[0]);
    service::add_autopilot_flags(added_first, o);
    for (auto const& table : {service::serve_flags(o, {"p"}, true, flags), added_first}) {
        own.clear();
        BOOST_TEST(table.parse(std::vector<std::string>{"--name=mine"}, o.help) == "");
        BOOST_TEST((own == "mine" && o.cluster_name.empty()));
    }
}

BOOST_FIXTURE_TEST_CASE(wrong_flags_say_what_to_do, command_line) {
    for (std::string const flag : {"--stable-after", "--dead-after", "--remove-after"})
        BOOST_TEST(parse({flag, "5000"}) == flag + " needs --autopilot");
    BOOST_TEST(parse({"--max-members=5"}) == "--max-members needs --autopilot");
    BOOST_TEST(parse({"--zone=east"}) == "");
    BOOST_TEST(parse({"--zone="}) == "--zone needs a value");
    BOOST_TEST(parse({"--zone=a b"}).starts_with("--zone: 'a b' must have at most 63"));
    BOOST_TEST(parse({"--max-members=65"}) == "--max-members: '65' is not a number from 1 to 64");
    BOOST_TEST(parse({"--stable-after=10"}).ends_with("to 1h; the units are ms, s, m, h and d"));
    BOOST_TEST(parse_usual({"--stable-after=1000"})
                   .starts_with("--stable-after 1000 must be longer than --election-timeout 1000"));
    BOOST_TEST(parse_usual({"--dead-after=9999"}) ==
               "--dead-after 9999 must be at least --stable-after 10000");
    BOOST_TEST(parse_usual({"--remove-after=1"}) ==
               "--remove-after 1 must be at least --dead-after 300000, or 0 for never");
}

BOOST_FIXTURE_TEST_CASE(one_command_line_serves_every_server, command_line) {
    BOOST_TEST(parse_usual({"--id=2"}) == "");
    BOOST_TEST((o.starts_automatically() && o.peer == "h:2" && !o.witness));
    BOOST_TEST(parse_usual({"--join"}) == "");
    BOOST_TEST((o.mode == service::start_mode::bootstrap));
    BOOST_TEST(parse_usual({"--id=3"}) == "");
    BOOST_TEST(o.witness);
    BOOST_TEST(parse_usual({"--id=4", "--peer=h:4"}) == "");
    BOOST_TEST(parse_usual({"--id=4"}).starts_with("--found: this node, 4, is not in the list"));
    BOOST_TEST(
        parse_usual({"--id=4", "--peer=h:2"}).starts_with("--found: the list has node 2 at h:2"));
    BOOST_TEST(parse_usual({"--id=4", "--peer=0.0.0.0:4"}).ends_with("--advertise HOST:PORT"));
    BOOST_TEST(parse_usual({"--trust-network"}) == "");
    BOOST_TEST(service::refuse_admin_flags(o, "") == "");
}

// (rule: one-command-one-cluster)
BOOST_FIXTURE_TEST_CASE(an_automatic_start_always_looks_for_its_cluster, command_line) {
    BOOST_TEST(parse({"--autopilot", "--found=1=h:1", "--nobody-else"})
                   .starts_with("--nobody-else would"));
    BOOST_TEST(parse({"--autopilot", "--bootstrap=1=h:1", "--nobody-else"}) == "");
    BOOST_TEST(!o.starts_automatically());
}

BOOST_FIXTURE_TEST_CASE(offline_commands_extend_the_usual_command_line, command_line) {
    for (std::string const flag : {"--rehearse", "--salvage=f", "--recover-lost-quorum"})
        BOOST_TEST(parse_usual({flag}) == "");
    BOOST_TEST(parse_usual({"--restore=f", "--peer=0.0.0.0:1"}) == "");
    BOOST_TEST((o.mode == service::start_mode::restore && o.advertise == "h:1"));
    BOOST_TEST(parse_usual({"--restore=f", "--rehearse"}).starts_with("--rehearse reads"));
    BOOST_TEST(parse_usual({"--restore=f", "--salvage=g"}).starts_with("--salvage reads"));
}

BOOST_AUTO_TEST_SUITE_END()
