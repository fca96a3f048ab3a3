// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <tools/quoratectl/common/fallback.hpp>
#include <tools/quoratectl/common/servers.hpp>
#include <tools/quoratectl/hosts/stop_check.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(example_quoratectl_servers)

using quoratectl::answer;
using quoratectl::reach;
using quoratectl::seen_server;
using texts = std::vector<std::string>;

namespace {

/// Three members at n1:1 to n3:1, of which node 3 leads.
struct network {
    std::map<std::string, seen_server> at;
    std::vector<answer::kind> answers{answer::kind::done};  ///< the last one comes first
    texts asked;
    std::set<std::string> looked;
    std::mutex guard;
    quoratectl::server_link link;

    network() {
        quorate::service::cluster_view view;
        for (std::uint64_t id = 1; id <= 3; ++id)
            view.members.push_back({.id = {id}, .admin_address = "n" + std::to_string(id) + ":1"});
        for (auto const& m : view.members)
            at[m.admin_address] = {.id = m.id,
                                   .cluster = {1, 1},
                                   .state = "running",
                                   .role = m.id.value == 3 ? "leader" : "follower",
                                   .leader = {3},
                                   .term = 5,
                                   .members = view};
        link.look = [this](auto const& where, auto, bool) -> quoratectl::sighting {
            std::lock_guard const lock{guard};
            looked.insert(where.text);
            if (at.contains(where.text)) return at.at(where.text);
            return quoratectl::absence{where.text + " is down"};
        };
        link.ask = [this](seen_server const& s, auto const&, auto) {
            asked.push_back(s.at.text);
            answer a{answers.back()};
            answers.pop_back();
            return a;
        };
    }
    /// All members vote and have applied everything, and node 1 is a witness.
    void add_witness() {
        auto view = *at["n3:1"].members;
        view.system = "majority of (1,2,3)";
        view.committed = view.members[0].witness = true;
        view.commit = {10};
        for (auto& m : view.members) {
            m.votes = true;
            m.store = {m.witness ? quorate::witness_mark : 9, m.id.value};
        }
        for (auto const& m : view.members) {
            auto& server = at[m.admin_address];
            server.store = m.store;
            server.members = view;
            server.applied = 10;
        }
    }
    answer change(texts const& given, int seconds = 0) {
        return quoratectl::servers{link, given, std::chrono::seconds{seconds}}.at_leader(
            [](auto const&) { return quorate::service::cluster_request{}; });
    }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(the_leader_is_found_without_asking_the_others, network) {
    BOOST_TEST((change({"n1:1"}).what == answer::kind::done));
    BOOST_TEST(asked == texts{"n3:1"});
    BOOST_TEST(!looked.contains("n2:1"));
}

BOOST_FIXTURE_TEST_CASE(a_deposed_leader_leads_to_the_new_one, network) {
    at["n1:1"].term = at["n2:1"].term = 4;
    at["n1:1"].leader = {2};
    at["n2:1"].leader = {};
    change({"n1:1"});
    at["n1:1"].role = "leader";
    at["n2:1"] = at["n3:1"];
    at["n2:1"].id = {2};
    at["n2:1"].role = "follower";
    answers = {answer::kind::done};
    change({"n1:1", "n2:1"});
    BOOST_TEST(asked == (texts{"n3:1", "n3:1"}));
}

BOOST_FIXTURE_TEST_CASE(a_request_is_repeated_only_if_it_was_not_executed, network) {
    answers = {answer::kind::done, answer::kind::unknown, answer::kind::try_again};
    BOOST_TEST((change({"n1:1"}, 10).what == answer::kind::unknown));
    BOOST_TEST(asked.size() == 2U);
}

BOOST_FIXTURE_TEST_CASE(a_fallback_is_ordered_at_the_newest_log_that_can_take_it, network) {
    add_witness();
    std::map<std::string, answer> replies;
    link.ask = [&](seen_server const& s, auto const&, auto) {
        asked.push_back(s.at.text);
        return replies.at(s.at.text);
    };
    auto const order = [&] {
        asked.clear();
        quoratectl::servers all{link, {"n1:1"}, {}};
        return quoratectl::fall_back(all, {}, {7}).text;
    };
    answer const behind{.what = answer::kind::refused, .code = "log_behind"};
    at["n2:1"].members->last = {{5}, {11}};
    replies = {{"n2:1", {answer::kind::unknown}}};
    BOOST_TEST(order().ends_with("quoratectl --group 7 system 'majority of (1,2,3)'"));
    BOOST_TEST(asked == texts{"n2:1"});

    replies = {{"n2:1", {.what = answer::kind::refused, .code = "no_election_quorum"}},
               {"n3:1", {answer::kind::done, "done"}}};
    BOOST_TEST(order() == "done");

    at["n1:1"].members->last = {{5}, {12}};
    replies = {{"n2:1", behind}};
    BOOST_TEST(order().starts_with("node 1 has the newest log, but is a witness"));
}

BOOST_FIXTURE_TEST_CASE(learned_addresses_outlive_the_given_server, network) {
    quoratectl::servers all{link, {"n1:1"}, {}};
    BOOST_TEST(all.look(reach::given).servers.size() == 1U);
    at.erase("n1:1");
    auto const seen = all.look(reach::all);
    BOOST_TEST(seen.servers.size() == 2U);
    BOOST_TEST(seen.missing == texts{"n1:1 is down"});
}

BOOST_FIXTURE_TEST_CASE(strangers_are_not_asked, network) {
    at["n3:1"].cluster = {2, 2};
    BOOST_TEST(change({"n1:1"}).text.ends_with("node 3: n3:1 belongs to another cluster"));
    BOOST_TEST(change({"n1:1", "n3:1"}).text.starts_with("n1:1 and n3:1 belong to different"));
    BOOST_TEST(asked.empty());
}

BOOST_FIXTURE_TEST_CASE(replace_takes_the_store_of_the_server_at_the_new_address, network) {
    quorate::service::cluster_request const request{
        .verb = quorate::service::cluster_verb::replace, .id = {2}, .address = "new:2"};
    seen_server fresh{.id = {2}, .store = {7, 7}, .address = "new:2", .state = "waiting"};
    auto const store = [&] { return quoratectl::with_store(request, {at["n3:1"], fresh}).store; };
    BOOST_TEST((store() == fresh.store));
    fresh.id = {4};
    BOOST_TEST(!store());
    fresh.id = {2};
    fresh.state = "running";
    BOOST_TEST(!store());
}

BOOST_FIXTURE_TEST_CASE(a_stop_is_safe_only_if_the_others_are_a_caught_up_quorum, network) {
    auto& view = *at["n3:1"].members;
    view.system = "majority of (1,2,3)";
    view.committed = true;
    view.commit = {10};
    for (auto& m : view.members) m.votes = true;
    at["n1:1"].members = view;
    at["n3:1"].applied = 10;
    quoratectl::stop_check check{{1}, "node"};
    auto const why = [&] {
        auto const seen = survey_of(quoratectl::servers{link, {"n3:1"}, {}}.look(reach::all));
        return check.why_unsafe({1}, seen.groups.at({1}), seen);
    };
    BOOST_TEST(why() == "node 2 has not caught up");
    at["n2:1"].applied = 10;
    view.commit = {20};  // it need only reach the previous survey
    BOOST_TEST(why() == "");
    at["n2:1"].applied = at["n3:1"].applied = 20;
    at["n2:1"].why_unfit = "it is repairing its log";
    BOOST_TEST(why() == "node 2 is not ready: it is repairing its log");
    at["n2:1"].why_unfit = "";
    view.system = "commit 1 of (1,2,3) elect 3 of (1,2,3)";
    BOOST_TEST(why() == "the other voters are too few for a quorum");
    view.system = "commit 3 of (1,2,3) elect 1 of (1,2,3)";
    BOOST_TEST(why() == "the other voters are too few for a quorum");
    view.system = "majority of (1,2,3)";
    at.erase("n2:1");
    BOOST_TEST(why() == "node 2 cannot be reached");
    view.change = "a change";
    BOOST_TEST(why() == "a membership change is in progress");
}

BOOST_FIXTURE_TEST_CASE(a_stop_needs_links_and_names_the_nodes_that_report_none, network) {
    auto& view = *at["n3:1"].members;
    view.system = "majority of (1,2,3)";
    view.committed = true;
    for (auto& m : view.members) m.votes = true;
    at["n1:1"].members = at["n2:1"].members = view;
    auto const verdict = [&](std::uint64_t id) {
        auto const seen = survey_of(quoratectl::servers{link, {"n3:1"}, {}}.look(reach::all));
        quoratectl::stop_check check{{id}, "node"};
        return check.why_unsafe({1}, seen.groups.at({1}), seen) + check.unchecked_text(seen);
    };
    BOOST_TEST(verdict(3).starts_with("; it was not checked whether nodes 1,2 can connect"));
    BOOST_TEST(verdict(3).ends_with("(the list of members could not be read)"));
    at["n1:1"].members->members[0].missing_links = std::vector<quorate::node_id>{{2}};
    BOOST_TEST(verdict(3).starts_with("node 1 has no link to node 2; it was not checked"));
    view.members[2].missing_links.emplace();
    BOOST_TEST(verdict(2) == "");
}

BOOST_AUTO_TEST_CASE(only_a_change_of_names_is_a_failed_reload_that_allows_a_stop) {
    quoratectl::survey seen;
    auto& own = seen.hosts[{1}];
    quoratectl::stop_check const check{{1}, "node"};
    BOOST_TEST(check.why_files_unsafe(seen) + check.files_note(seen) == "");
    std::string const names = "--admin-tls: a; b, or restart the server to change its names";
    for (auto const& error : {names, (names + "; ").append(names)}) {
        own.reload_error = error;
        BOOST_TEST(check.why_files_unsafe(seen) == "");
        BOOST_TEST(check.files_note(seen).ends_with(error));
    }
    for (auto const& error :
         {"--access: bad; " + names, names + "; --access: bad", "bad; " + names}) {
        own.reload_error = error;
        BOOST_TEST(check.why_files_unsafe(seen).ends_with(error));
    }
    own.reload_error = names;
    own.is_reload_pending = true;
    BOOST_TEST(check.why_files_unsafe(seen).ends_with("SIGHUP"));
}

BOOST_AUTO_TEST_CASE(a_host_counts_only_if_it_could_take_over_and_accept_writes) {
    quoratectl::survey seen;
    auto& replicas = seen.groups[{1}].replicas;
    for (std::uint64_t id = 1; id <= 3; ++id) {
        seen.hosts[{id}].id = {id};
        replicas.push_back({.host = {id},
                            .state = "running",
                            .leads = id == 1,
                            .leader = {1},
                            .members = {{1}, {2}, {3}},
                            .system = "majority of (1,2,3)"});
    }
    quoratectl::stop_check check{{1}, "host"};
    auto const why = [&] { return check.why_unsafe({1}, seen.groups.at({1}), seen); };
    auto& second = seen.hosts.at({2});
    second.links = {{.id = {3}, .is_up = false}};
    BOOST_TEST(why() == "host 2 has no link to host 3");
    second.links.front().is_up = true;
    BOOST_TEST(why() == "");
    replicas[1].trouble = "stalled";
    replicas[1].text = "its disk is slow";
    BOOST_TEST(why() == "host 2 is stalled: its disk is slow");
    replicas[1].leader = {};
    BOOST_TEST(why() == "host 2 does not follow the leader");
    second.is_full = true;
    BOOST_TEST(why() == "host 2 is full, so it takes no writes");
    replicas.front().learners = replicas.front().members;
    BOOST_TEST(why() == "no leader was found");
}

BOOST_FIXTURE_TEST_CASE(a_node_is_unknown_only_if_a_leader_does_not_list_it, network) {
    auto const why = [&](std::uint64_t id) {
        auto const seen = survey_of(quoratectl::servers{link, {"n3:1"}, {}}.look(reach::all));
        return quoratectl::why_unknown({id}, seen, false);
    };
    at.erase("n2:1");
    BOOST_TEST(why(2) == "");
    BOOST_TEST(why(9) == "there is no node 9: the members are 1,2,3; check the ID, and --at");
    at["n3:1"].role = "follower";
    BOOST_TEST(why(9) == "");
    at.clear();
    BOOST_TEST(why(9) == "");
}

BOOST_AUTO_TEST_CASE(a_host_is_unknown_only_if_no_missing_host_may_have_its_id) {
    quoratectl::survey seen;
    seen.hosts[{1}].id = {1};
    seen.missing.push_back({{2}, "down"});
    auto const why = [&](std::uint64_t id) { return quoratectl::why_unknown({id}, seen, true); };
    BOOST_TEST(why(2) == "");
    BOOST_TEST(why(9) == "there is no host 9: the hosts are 1,2; check the ID, and --at");
    seen.missing.push_back({{}, "only its address is known"});
    BOOST_TEST(why(9) == "");
}

// (rule: protected-is-proven)
BOOST_FIXTURE_TEST_CASE(a_stop_waits_for_protection_but_not_for_a_trailing_witness, network) {
    add_witness();
    auto const why = [&](std::uint64_t id) {
        auto const seen = survey_of(quoratectl::servers{link, {"n3:1"}, {}}.look(reach::all));
        return quoratectl::stop_check{{id}, "node"}.why_unsafe({1}, seen.groups.at({1}), seen);
    };
    at["n1:1"].applied = 9;
    BOOST_TEST(why(3) == "");
    at["n3:1"].members->exposed_for = quorate::duration{};
    for (std::uint64_t id = 1; id <= 3; ++id)
        BOOST_TEST(why(id).starts_with("the cluster is exposed"));
    at["n3:1"].members->newest_on = {{3}};
    BOOST_TEST(why(3).starts_with("the cluster is exposed"));
    BOOST_TEST(why(2) == "");
    at["n3:1"].members->newest_on = {{2}};  // the leader's disk is slow
    BOOST_TEST(why(3).starts_with("the cluster is exposed"));
}

// (rule: witness-keeps-positions)
BOOST_FIXTURE_TEST_CASE(the_logs_tell_whom_a_cluster_without_a_leader_waits_for, network) {
    add_witness();
    at.erase("n3:1");
    at["n1:1"].leader = at["n2:1"].leader = {};
    auto const says = [&](char const* given, char const* text) {
        return change({given}).text.find(text) != std::string::npos;
    };
    BOOST_TEST(!says("n2:1", "witness"));
    at["n1:1"].members->last = {{5}, {20}};
    at["n2:1"].members->last = {{4}, {30}};  // longer, but older
    BOOST_TEST(says("n2:1", "\nWaiting for node 3: witness 1 has seen newer entries than node 2."));
    BOOST_TEST(says("n2:1", "Recovering the lost quorum from node 2 may lose"));
    auto const server = at.extract("n2:1");
    BOOST_TEST(says("n1:1", "Waiting for node 2 or 3: witness 1 has no data"));
    at = {{"n2:1", server.mapped()}};
    BOOST_TEST(says("n2:1", "The log of witness 1 is unknown."));
}

BOOST_FIXTURE_TEST_CASE(the_recovery_is_advised_from_a_spare_with_a_newer_log, network) {
    add_witness();
    at.erase("n3:1");
    for (auto& [address, server] : at) {
        server.leader = {};
        server.members->members.push_back({.id = {4}, .store = {4, 4}, .spare = true});
    }
    at["n1:1"].members->last = {{5}, {20}};
    std::vector seen{at["n1:1"], at["n2:1"]};
    BOOST_TEST(waiting_text(seen).find("First start node 4 too") != std::string::npos);
    auto& spare = seen.emplace_back(at["n1:1"]);
    spare.id = {4};
    spare.store = {4, 4};
    BOOST_TEST(waiting_text(seen).find("quorum from node 4 keeps all") != std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(the_leader_evaluates_a_custom_quorum_type_for_a_stop, network) {
    add_witness();
    auto const why = [&](std::uint64_t id) {
        auto const seen = survey_of(quoratectl::servers{link, {"n3:1"}, {}}.look(reach::all));
        return quoratectl::stop_check{{id}, "node"}.why_unsafe({1}, seen.groups.at({1}), seen);
    };
    at["n3:1"].members->system = "wheel";
    BOOST_TEST(why(2).starts_with("its custom quorum system"));
    at["n3:1"].members->may_fail = std::vector<quorate::node_id>{{1}, {2}};
    BOOST_TEST(why(2) == "");
    BOOST_TEST(why(3) == "the other voters are too few for a quorum");
    at.erase("n1:1");
    BOOST_TEST(why(2) == "node 1 cannot be reached");
}

BOOST_AUTO_TEST_SUITE_END()
