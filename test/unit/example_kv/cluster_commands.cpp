// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <programs/kv/server/cluster_commands.hpp>
#include <programs/kv_ctl/replies.hpp>
#include <quorate/service/detail/admin/make_view.hpp>
#include <string>
#include <support/sample_members.hpp>
#include <support/sample_views.hpp>
#include <tools/quoratectl/common/autopilot_table.hpp>
#include <tools/quoratectl/common/members_table.hpp>

BOOST_AUTO_TEST_SUITE(example_kv_cluster_commands)

using namespace sample_members;
using quorate::errc;

namespace {
std::string table_of(std::string const& reply) {
    return quoratectl::members_table(kv_ctl::read_members(reply), "kv_ctl");
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_member_that_repairs_its_log_is_named) {
    auto r = report();
    auto const named = [&] {
        auto const text = kv::members_text(kv::view_of(r, status()));
        return table_of(text).find("answers, REPAIRS ITS LOG: cannot vote") != text.npos;
    };
    BOOST_TEST(!named());
    r.members[1].repairs = true;
    BOOST_TEST(named());
}

BOOST_AUTO_TEST_CASE(a_member_that_refuses_entries_is_named) {
    auto r = report();
    auto const named = [&] {
        auto const text = kv::members_text(kv::view_of(r, status()));
        return table_of(text).find("answers, REFUSES ENTRIES") != text.npos;
    };
    BOOST_TEST(!named());
    r.members[1].refuses = true;
    BOOST_TEST(named());
}

BOOST_AUTO_TEST_CASE(members_lag_behind_the_last_entry_of_the_leader) {
    auto r = report();
    auto const text = kv::members_text(kv::view_of(r, status()));
    BOOST_TEST(text.starts_with("# Membership\r\nindex:7\r\n"), text);
    for (auto const* line : {"id=1,address=h:1,store=00000000000000090000000000000001,votes=yes,"
                             "priority=0,answers=yes,"
                             "lag=0,snapshot=none,other_store=none\r\n",
                             "answers=yes,lag=3,", "votes=no,priority=0,answers=no,lag=?,"})
        BOOST_TEST(text.find(line) != std::string::npos, text);
    r.leads = false;
    r.members[2].reachable = reachability::unknown;
    BOOST_TEST(kv::members_text(kv::view_of(r, status())).find("answers=?,lag=?") !=
               std::string::npos);
}

BOOST_AUTO_TEST_CASE(who_gets_a_snapshot_shows_how_much_of_it) {
    auto now = status();
    now.snapshots.sends = {{{2}, 37, 100}, {{3}, 0, 100, true}};
    auto const text = kv::members_text(kv::view_of(report(), now));
    for (auto const* part : {"lag=3,snapshot=37,", "lag=?,snapshot=waits,"})
        BOOST_TEST(text.find(part) != std::string::npos, text);
    auto const table = table_of(text);
    BOOST_TEST(table.find("answers, has 37 % of a snapshot\n") != std::string::npos, table);
}

BOOST_AUTO_TEST_CASE(a_reply_says_what_to_do_next) {
    auto const reply = [](errc why, errc refusal) {
        return kv::cluster_reply(kv::cluster_verb::add,
                                 kv::change_error(why, {"no", {}, refusal}, status(),
                                                  kv::resp_hints, "node 3 with store 77"));
    };
    auto const not_found = [&](errc refusal) { return reply(errc::node_not_found, refusal); };
    BOOST_TEST(not_found(errc::ok).ends_with(
        "the address of its --peer, not of its --client; then try again\r\n"));
    BOOST_TEST(not_found(errc::wrong_quorum) == "-ERR no; then try again\r\n");
    BOOST_TEST(not_found(errc::wrong_cluster).ends_with("with --join and an empty directory\r\n"));
    BOOST_TEST(not_found(errc::wrong_identity).ends_with("belong to the same server\r\n"));
    BOOST_TEST(reply(errc::catch_up_failed, errc::ok)
                   .starts_with("-ERR no; check that node 3 with store 77 runs"));
    BOOST_TEST(
        reply(errc::membership_changed, errc::ok) ==
        "-CONFLICT no; check CLUSTER.MEMBERS, and try again if the change is still needed\r\n");
}

BOOST_AUTO_TEST_CASE(what_became_of_a_transfer_that_had_begun_is_not_known) {
    auto const transfer_error = [](errc why, bool running) {
        return kv::cluster_reply(kv::cluster_verb::transfer,
                                 kv::transfer_error(why, {2}, running, status(), kv::resp_hints))
            .substr(1);
    };
    BOOST_TEST(transfer_error(errc::transfer_failed, true)
                   .starts_with("UNKNOWN it is unknown whether node 2 becomes the leader: "));
    BOOST_TEST(transfer_error(errc::not_running, true).starts_with("UNKNOWN "));
    BOOST_TEST(transfer_error(errc::not_running, false).starts_with("TRYAGAIN "));
    BOOST_TEST(transfer_error(errc::transfer_in_progress, true).starts_with("TRYAGAIN "));
    BOOST_TEST(transfer_error(errc::unknown_node, true) ==
               "ERR node 2 is not a voter, so it cannot be the leader: name a voter\r\n");
    BOOST_TEST(
        transfer_error(errc::not_leader, true).starts_with("NOTLEADER node 1 is the leader"));
}

BOOST_AUTO_TEST_CASE(kv_ctl_learns_the_roles_the_exposure_and_the_end_of_the_log) {
    auto const v = sample_views::exposed(sample_views::view("majority of (1,2,3)", 3), {2});
    auto const reply = kv::members_text(v);
    BOOST_TEST(kv_ctl::read_members(reply).last.index.value == 100U);
    auto const table = table_of(reply);
    for (auto const* text : {"10.0.0.3:7479  witness ", "\nExposed for 40 s: new writes are only"})
        BOOST_TEST(table.find(text) != table.npos, table);
}

BOOST_AUTO_TEST_CASE(kv_ctl_shows_the_autopilot_the_zones_and_the_spares) {
    auto r = report();
    r.members[0].zone = "east";
    r.members[1].reachable = reachability::no;
    r.members[2].spare = true;
    auto s = status();
    s.autopilot.get_or_make(sample_members::autopilot());
    auto const view = kv::view_of(r, s);
    auto const reply = kv::autopilot_text(kv::autopilot_message(view));
    BOOST_TEST(kv::autopilot_text(kv_ctl::read_autopilot(reply)) == reply);
    BOOST_TEST(quoratectl::autopilot_table(kv_ctl::read_autopilot(reply)) ==
               R"(autopilot: waiting (node 1 leads); NEEDS AN OPERATOR
status: soon

id  address  zone  role             health    for
 2  h:2      b     voter (witness)  new disk  3 s

node 2: no, zone=c
may fail now: any 1 voter
any one of these zones may fail: b, c
zones that MUST NOT fail: a
last change by this server: it was done
)");
    auto const table = table_of(kv::members_text(view));
    for (auto const* text : {"zone  state", "east  leads", "h:3      spare", "\nautopilot: soon\n",
                             "the autopilot replaces it"})
        BOOST_TEST(table.find(text) != table.npos, table);
}

BOOST_AUTO_TEST_SUITE_END()
