// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/hosting/detail/diagnosis.hpp>
#include <quorate/service/detail/groups/routes/host_page.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(service_admin_host_page)

using namespace quorate::service;
using quorate::trouble;

namespace {

quorate::host_status running() {
    quorate::host_status s;
    s.id = {2};
    s.state = quorate::run_state::running;
    s.groups = 30;
    s.links = {{{1}, "a:1", true, {}, "", "a:2"}, {{3}, "c:1", true, {}}};
    return s;
}
bool shows(quorate::host_status const& s, std::string const& part) {
    return host_page(s, "shards", 100, false).body.find(part) != std::string::npos;
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_verdict_names_the_worst_problem) {
    auto s = running();
    BOOST_TEST(shows(s, "class='good'><h2>All groups on this host work"));
    BOOST_TEST(shows(s, "<a href='http://a:2/'>Host 1</a>"));
    s.links[1].is_up = false;
    BOOST_TEST(shows(s, "class='warning'><h2>1 host is unreachable"));
    quorate::hosting::count_trouble(s, {7}, trouble::orphan, [] { return "why"; });
    BOOST_TEST(shows(s, "class='warning'><h2>1 group needs attention"));
    BOOST_TEST(shows(s, "<a href='/v1/groups/7/'>Group 7</a>"));
    s.exposed = 2;
    s.links[0].witness = true;
    BOOST_TEST(shows(s, "class='warning'><h2>2 groups are exposed"));
    BOOST_TEST(shows(s, "Host 1</a> <span class='tag'>witness</span>"));
    s.leaderless = 24;
    BOOST_TEST(shows(s, "class='bad'><h2>25 groups need attention"));
    BOOST_TEST(shows(s, "the worst 1 of 25"));
    s.is_full = true;
    BOOST_TEST(shows(s, "<h2>This host is full"));
    s.is_disk_hung = true;
    BOOST_TEST(shows(s, "<h2>The disk of this host is not responding"));
    s.failure = {quorate::errc::store_io, "no disk"};
    BOOST_TEST(shows(s, "<h2>This host has stopped</h2><p>no disk"));
}

// (rule: text-stays-text)
BOOST_AUTO_TEST_CASE(text_from_peers_and_users_stays_text) {
    std::string const hostile = "'\"><script>&\x1b\xff";
    auto s = running();
    s.address = s.certificate.warning = hostile;
    s.failure = {quorate::errc::store_io, hostile};
    s.links = {{{1}, hostile, false, s.failure, hostile, hostile + ":1"}};
    s.troubles = {{{7}, trouble::stopped, hostile}};
    auto const response = host_page(s, hostile, 100, true);
    BOOST_TEST(response.fields == page_policy());
    for (auto const* const raw : {"<script", "'\"", "\x1b", "\xff", "https:"})
        BOOST_TEST(response.body.find(raw) == std::string::npos, "the page contains " << raw);
}

BOOST_AUTO_TEST_SUITE_END()
