// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/flags/serve_flags.hpp>
#include <quorate/service/detail/http/limits.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_process_serve_flags)

using namespace quorate::service;

// (rule: open-ports-need-consent)
BOOST_AUTO_TEST_CASE(an_open_peer_port_needs_tls_or_consent) {
    process_options o;
    BOOST_TEST(refuse_open_peer_port(o, "127.0.0.1:1", true) == "");
    BOOST_TEST(refuse_open_peer_port(o, "[::1]:1", true) == "");
    BOOST_TEST(refuse_open_peer_port(o, "0.0.0.0:1", true).find("pass --peer-tls,") !=
               std::string::npos);
    BOOST_TEST(refuse_open_peer_port(o, "192.0.2.1:1", false).find("with_tls") !=
               std::string::npos);
    o.peer_tls.certificate = "node.crt";
    BOOST_TEST(refuse_open_peer_port(o, "[::]:1", true) == "");
    o.plain_peers = true;
    BOOST_TEST(refuse_open_peer_port(o, "[::]:1", true) != "");
    o.trust_network = true;
    BOOST_TEST(refuse_open_peer_port(o, "[::]:1", true) == "");
}

BOOST_AUTO_TEST_CASE(a_plain_peer_port_is_no_way_around_credentials) {
    auto const refusal = [](process_options const& o, char const* login_flag = "") {
        return refuse_open_peer_port(o, "127.0.0.1:1", true, login_flag);
    };
    process_options o;
    BOOST_TEST(refusal(o, "--users").find("bypass --users") != std::string::npos);
    o.client_tls.authorities = "ca.crt";
    BOOST_TEST(refusal(o).find("bypass --client-tls") != std::string::npos);
    o.access = "access";
    BOOST_TEST(refusal(o).find("bypass --access") != std::string::npos);
    o.peer_tls.certificate = "node.crt";
    BOOST_TEST(refusal(o) == "");
    o.plain_peers = true;
    BOOST_TEST(refusal(o).find("without --plain-peers") != std::string::npos);
    o.trust_network = true;
    BOOST_TEST(refusal(o) == "");
}

BOOST_AUTO_TEST_CASE(a_program_has_its_own_flags_and_those_of_tls_only_with_tls) {
    process_options o;
    std::uint32_t limit = 0;
    std::vector<flag> const own{{"--limit", "N", "at most", number_into(limit)}};
    std::vector<std::string> const arguments{"--limit", "3", "--client-tls", "a,b"};
    BOOST_TEST(serve_flags(o, {"p"}, true, own).parse(arguments, o.help) == "");
    BOOST_TEST(limit == 3U);
    BOOST_TEST(serve_flags(o, {"p"}, false, own).parse(arguments, o.help) != "");
    BOOST_TEST(program_name("/usr/bin/stock") == "stock");
    BOOST_TEST(program_name("stock") == "stock");
}

BOOST_AUTO_TEST_CASE(each_limit_has_a_flag) {
    process_options o;
    BOOST_TEST(o.limits.idle_time.count() > 60'000);  // proxies keep idle connections that long
    BOOST_TEST(http_limits{}.idle_time.count() > 60'000);
    std::vector<std::string> arguments;
    for (auto const* name : {"--max-body", "--max-command", "--max-headers", "--max-json-tokens",
                             "--max-json-memory", "--max-watches", "--max-new-connections",
                             "--request-timeout", "--header-timeout", "--idle-timeout"})
        arguments.insert(arguments.end(), {name, std::to_string(2000 + arguments.size() / 2)});
    arguments.insert(arguments.end(), {"--max-client-memory", "2000000"});
    BOOST_TEST(serve_flags(o, {"p"}, false, {}).parse(arguments, o.help) == "");
    auto const l = server_options_of(o, {"p"}, false).limits;
    BOOST_TEST((l.body_bytes_max == 2000 && l.command_bytes_max == 2001 &&
                l.head_bytes_max == 2002 && l.json_tokens_max == 2003 &&
                l.json_value_bytes_max == 2004 && l.watches_max == 2005 &&
                l.new_connections_max == 2006 && l.request_time.count() == 2007 &&
                l.head_time.count() == 2008 && l.idle_time.count() == 2009 &&
                l.memory_bytes_max == 2'000'000));
}

BOOST_AUTO_TEST_CASE(the_waits_of_a_stop_are_in_milliseconds) {
    process_options o;
    std::vector<std::string> const arguments{"--stop-delay=1500", "--stop-timeout=1s"};
    BOOST_TEST(serve_flags(o, {"p"}, false, {}).parse(arguments, o.help) == "");
    BOOST_TEST((o.stop.delay.count() == 1500 && o.stop.timeout.count() == 1000));
    std::vector<std::string> const valid{"--stop-timeout=2500"};
    BOOST_TEST(serve_flags(o, {"p"}, false, {}).parse(valid, o.help) == "");
    BOOST_TEST((o.stop.delay.count() == 1500 && o.stop.timeout.count() == 2500));
}

BOOST_AUTO_TEST_CASE(a_duration_outside_its_range_is_rejected) {
    auto const error = [](std::string const& value) {
        process_options o;
        std::vector<std::string> const arguments{"--idle-timeout", value};
        return serve_flags(o, {"p"}, false, {}).parse(arguments, o.help);
    };
    BOOST_TEST(error("99").starts_with("--idle-timeout: '99' is not a duration from 100ms to "));
    BOOST_TEST(error("100") == "");
    BOOST_TEST(error("2147483647") == "");
    BOOST_TEST(error("2147483648") != "");
}

// (rule: browsers-only-read) (rule: unknown-is-not-503)
BOOST_AUTO_TEST_CASE(a_flag_of_the_port_names_a_value_that_cannot_work) {
    auto const error = [](std::string const& name, std::string const& value) {
        process_options o;
        std::vector<std::string> const arguments{name, value};
        return serve_flags(o, {"p"}, false, {}).parse(arguments, o.help);
    };
    for (auto const* good : {"https://shop.example", "http://[::1]:3000", "capacitor://localhost"})
        BOOST_TEST(error("--allow-origin", good) == "", good);
    for (auto const* bad : {"*", "null", "a.example", "https://", "https://*.example", "https://A",
                            "https://a/", "https://a:443", "https://a,https://b", "https://a\nb"})
        BOOST_TEST(error("--allow-origin", bad).starts_with("--allow-origin"), bad);
    BOOST_TEST(error("--unknown-status", "504") == "");
    for (auto const* bad : {"503", "200", "x", "4294967816"})
        BOOST_TEST(error("--unknown-status", bad).starts_with("--unknown-status"), bad);
    for (auto const* bad : {"0", "-1", "1K", "2147483648"})
        BOOST_TEST(error("--idle-timeout", bad).starts_with("--idle-timeout"), bad);
}

BOOST_AUTO_TEST_SUITE_END()
