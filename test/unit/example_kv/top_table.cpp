// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <fcntl.h>
#include <unistd.h>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <programs/kv_ctl/resp_link.hpp>
#include <string>
#include <tools/quoratectl/common/terminal.hpp>
#include <tools/quoratectl/common/top_table.hpp>

BOOST_AUTO_TEST_SUITE(example_kv_top_table)

using namespace quoratectl;

namespace {

std::string const members =
    "# Membership\r\nsystem:majority of (1,2,3)\r\n"
    "member:id=1,address=a:1,votes=yes,answers=?,lag=0\r\n"
    "member:id=2,address=b:1,votes=yes,answers=yes,lag=7\r\n"
    "member:id=3,address=c:1,votes=no,answers=no,lag=?\r\n";

seen_server node(std::string const& id, std::string const& role, std::string const& metrics,
                 std::string const& term = "4") {
    auto server = kv_ctl::read_info("# Raft\r\nid:" + id + "\r\nstate:running\r\nrole:" + role +
                                    "\r\nleader:1\r\nterm:" + term + "\r\nstalled:nothing\r\n");
    if (role == "leader") server.members = kv_ctl::read_members(members);
    server.metrics = metrics;
    return server;
}

}  // namespace

BOOST_AUTO_TEST_CASE(it_shows_what_was_done_between_two_moments) {
    std::string const count = "quorate_kv_command_seconds_count{kind=\"read\"} ";
    std::string const syncs = "quorate_disk_call_seconds_bucket{call=\"sync\",le=\"";
    auto const at = steady::now();
    moment const before{at, {{node("1", "leader", count + "500\n")}, {}}};
    moment const now{
        at + std::chrono::seconds{2},
        {{node("1", "leader",
               "# HELP x y 7\nquorate_kv_clients 3\n" + count + "2500\n" + syncs + "0.001\"} 0\n" +
                   syncs + "0.003\"} 100\n" + syncs + "+Inf\"} 100\n"),
          node("2", "follower", "")},
         {"c:1 is not there"}}};
    BOOST_TEST(top_table(now, before, kv_ctl::top_columns()) ==
               R"(node 1 leads in term 4; quorum system: majority of (1,2,3)

id  role      lag  clients  reads/s  p99 ms  writes/s  p99 ms  sync ms
 1  leader      0        3     1000       -         0       -      3.0
 2  follower    7        -        -       -         -       -        -
 3  DOWN        ?        -        -       -         -       -        -

c:1 is not there
)");
}

// Each of them answers here, so only what it says tells why it takes no part.
BOOST_AUTO_TEST_CASE(it_says_why_a_member_takes_no_part) {
    auto const alone = [](std::string const& id, std::string const& more) {
        auto server =
            kv_ctl::read_info("# Raft\r\nid:" + id + "\r\nstate:running\r\nrole:candidate\r\n" +
                              "leader:0\r\nstalled:nothing\r\n" + more);
        server.metrics = "quorate_failed 0\nquorate_repairs 1\n";
        return server;
    };
    moment const now{steady::now(),
                     {{node("1", "leader", ""), alone("3",
                                                      "certificate_warning:it has expired\r\n"
                                                      "note:refused by node 1\r\n")},
                      {}}};
    auto const table = top_table(now, now, kv_ctl::top_columns());
    BOOST_TEST(table.find("\n 3  DOWN") != table.npos, table);
    BOOST_TEST(table.ends_with(R"(
node 3: it has expired
node 3: it is repairing its log, and cannot vote until that is complete
node 3: it knows no leader; refused by node 1
)"),
               table);
}

BOOST_AUTO_TEST_CASE(round_trips_that_are_no_numbers_are_left_out) {
    auto const times = kv_ctl::read_info("\r\nround_trips_us:2=900,7,14=soon\r\n").round_trips_us;
    BOOST_TEST((times == decltype(times){{2, 900}}));
}

BOOST_AUTO_TEST_CASE(a_leader_that_was_deposed_is_not_believed) {
    moment const now{steady::now(), {{node("1", "leader", "", "5"), node("2", "leader", "")}, {}}};
    BOOST_TEST(now.guide()->id.value == 1U);
}

BOOST_AUTO_TEST_CASE(the_slowest_hundredth_is_that_of_prometheus) {
    // Beyond the last bucket with an end, that end is all that is known.
    samples const none;
    std::string const head = "x_bucket{le=\"";
    auto const text = [&](int ten, int hundred, int all) {
        return head + "10\"} " + std::to_string(ten) + "\n" + head + "100\"} " +
               std::to_string(hundred) + "\n" + head + "3\"} 0\n" + head + "+Inf\"} " +
               std::to_string(all) + "\n";
    };
    BOOST_TEST(samples{text(0, 100, 100)}.p99(head, none).value() == 99.1);
    BOOST_TEST(samples{text(0, 0, 100)}.p99(head, none).value() == 100.0);
    BOOST_TEST(samples{text(100, 100, 200)}.p99(head, samples{text(0, 0, 100)}).value() == 9.93);
    BOOST_TEST(!samples{text(1, 1, 1)}.p99(head, samples{text(1, 1, 1)}));
    // After a restart all is new.
    BOOST_TEST(samples{text(0, 5, 5)}.growth(head + "+Inf\"}", samples{text(9, 9, 9)}) == 5.0);
}

// It looked again and again, for as long as the processor was on.
BOOST_AUTO_TEST_CASE(it_ends_if_nothing_can_be_read_from_the_terminal) {
    int const input = ::dup(0);
    int const unreadable = ::open("/dev/null", O_WRONLY);
    ::dup2(unreadable, 0);
    BOOST_TEST(!terminal::wait(steady::now() + std::chrono::seconds{10}));
    ::dup2(input, 0);
    ::close(input);
    ::close(unreadable);
}

BOOST_AUTO_TEST_SUITE_END()
