// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What a server tells monitors: over HTTP, in its trace, and to `kv_ctl top`.
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/observers/catalog_metrics.hpp>
#include <quorate/observers/host_metrics.hpp>
#include <quorate/service/detail/machine/service_metrics.hpp>
#include <quorate/service/detail/process/served_rule.hpp>
#include <sstream>
#include <string>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_metrics)

namespace {

using namespace process;

/// All that comes back until the server closes; empty if it says nothing.
std::string ask(std::string const& port, std::string const& question) {
    redis_connection c;
    std::string answer;
    bool const ended = c.connect("127.0.0.1:" + port, std::chrono::seconds{20}) &&
                       c.send_raw(question) && c.wait_closed(&answer);
    return ended ? answer : "no end";
}
std::string get(std::string const& port, std::string const& path) {
    return ask(port, "GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n");
}

/// Whether a line begins with the metric and has the label, if one is asked for.
bool has_sample(std::string const& scrape, std::string const& metric, std::string const& label) {
    std::istringstream lines{scrape};
    for (std::string line; std::getline(lines, line);) {
        bool const is_it = line.starts_with(metric + "{") || line.starts_with(metric + " ");
        if (is_it && line.find(label) != line.npos) return true;
    }
    return false;
}

/// The metrics, and the labels of metrics, that queries in a file name and the scrape lacks.
std::string missing(std::string file, std::string const& scrape) {
    std::erase(file, '\\');  // of quotes in JSON
    std::string out;
    for (auto at = file.find("quorate_"); at != file.npos; at = file.find("quorate_", at + 1)) {
        auto const end = file.find_first_not_of("abcdefghijklmnopqrstuvwxyz_", at);
        auto const name = file.substr(at, end - at);
        if (!has_sample(scrape, name, "")) out += name + "\n";
        if (file[end] != '{') continue;
        std::istringstream labels{file.substr(end + 1, file.find('}', end) - end - 1)};
        for (std::string label; std::getline(labels >> std::ws, label, ',');) {
            if (label.starts_with("job=") || label.starts_with("exported_"))
                continue;  // Prometheus's
            if (auto const is_not = std::min(label.find('!'), label.find("=~"));
                is_not != label.npos)
                label = label.substr(0, is_not) + "=\"";
            if (!has_sample(scrape, name, label)) out += name + " " + label + "\n";
        }
    }
    for (auto at = file.find("by ("); at != file.npos; at = file.find("by (", at + 1)) {
        std::istringstream labels{file.substr(at + 4, file.find(')', at) - at - 4)};
        for (std::string label; std::getline(labels >> std::ws, label, ',');)
            if (label != "job" && label != "instance" && !label.starts_with("exported_") &&
                scrape.find(label + "=\"") == scrape.npos)
                out += "by " + label + "\n";
    }
    return out;
}

}  // namespace

BOOST_AUTO_TEST_CASE(monitors_are_told_how_a_server_is) {
    cluster c{1};
    kv_client::free_ports const free{1};
    auto const port = std::to_string(free[0]);
    c.options = {"--metrics", port, "--trace", c.path("trace")};
    c.start_all();
    auto client = c.connect(1);
    BOOST_TEST(client.call({"SET", "a", "1"}).value().text == "OK");
    BOOST_TEST(client.call({"GET", "a"}).value().text == "1");

    auto const scrape = get(port, "/metrics");
    BOOST_TEST(scrape.starts_with("HTTP/1.1 200 OK\r\n"), scrape);
    auto const has = [&](char const* line) {
        BOOST_TEST(scrape.find(std::string{"\n"} + line + "\n") != scrape.npos, line << scrape);
    };
    has("quorate_role{role=\"leader\"} 1");
    has("quorate_kv_command_seconds_count{kind=\"read\"} 1");
    has("quorate_kv_command_seconds_count{kind=\"write\"} 1");
    has("quorate_kv_clients 1");
    BOOST_TEST(scrape.find("\nprocess_start_time_seconds ") != scrape.npos);
    BOOST_TEST(scrape.find("autopilot") == scrape.npos);
    quorate::observers::exposition of_others;
    quorate::observers::put_autopilot(of_others, {.servers = {{{1}}}}, true);
    quorate::node_status with_peer;
    with_peer.members.push_back({{{2}, {}}, "n2:1"});
    quorate::observers::put_node(of_others, with_peer);
    quorate::host_status linked;
    linked.links.emplace_back();
    quorate::observers::put_host(of_others, linked);
    quorate::observers::put_catalog(
        of_others,
        {.phase = quorate::catalog_phase::settled, .is_complete = true, .has_margins = true});
    static constexpr quorate::service::machine_operations any_service;
    auto const all = scrape + of_others.take() +
                     quorate::service::service_metrics{any_service}.text() +
                     quorate::service::rule_metrics(false);
    for (auto const* file : {"dashboard.json", "alerts.yml"}) {
        auto const text = file_text(std::string{QUORATE_TEST_DIR "/../doc/monitoring/"} + file);
        BOOST_TEST(text.find("quorate_leader_id") != text.npos);
        BOOST_TEST(missing(text, all) == "", file << " names: " << missing(text, all));
    }

    auto const trace = file_text(c.path("trace"));
    BOOST_TEST(trace.starts_with("{\"unix_ms\":"), trace);
    BOOST_TEST(trace.find(",\"event\":\"office_changed\",\"role\":\"leader\"") != trace.npos,
               trace);

    auto const top =
        run(c, {QUORATE_KV_CTL_BINARY, "--at", c.client_address(1) + ",127.0.0.1:1", "top"});
    BOOST_TEST(top.code == 0);
    BOOST_TEST(top.says("\n 1  leader    0"), top.text);
    BOOST_TEST(top.says("127.0.0.1:1 refuses the connection"), top.text);
}

BOOST_AUTO_TEST_CASE(strangers_at_the_port_for_monitors_get_little) {
    cluster c{2, 1};
    kv_client::free_ports const free{2};
    auto const port = std::to_string(free[0]);
    auto const other = std::to_string(free[1]);
    c.options = {"--metrics", "127.0.0.1:" + port};
    c.start(1);
    c.options.back() = other;
    c.start(2);  // nobody has told it yet that it is a member
    // More silent ones than there may be: they give way, and end after a while in any case.
    std::vector<redis_connection> silent(40);
    for (auto& s : silent)
        BOOST_REQUIRE(
            eventually([&] { return s.connect("127.0.0.1:" + port, std::chrono::seconds{20}); }));
    BOOST_TEST(silent.front().wait_closed());
    BOOST_TEST(eventually([&] { return get(port, "/ready").starts_with("HTTP/1.1 200 OK\r\n"); }));
    BOOST_TEST(eventually([&] { return get(other, "/ready").starts_with("HTTP/1.1 503 "); }));
    BOOST_TEST(get(port, "/").starts_with("HTTP/1.1 404 "));
    BOOST_TEST(ask(port, "POST /metrics HTTP/1.1\r\n\r\n").starts_with("HTTP/1.1 405 "));
    BOOST_TEST(ask(port, "SET a 1\r\n") == "");
    BOOST_TEST(get(port, "/" + std::string(5000, 'x')) == "");
    BOOST_TEST(silent.back().wait_closed());
}

// As balancers, probes and scrapers ask.
BOOST_AUTO_TEST_CASE(whoever_asks_in_another_way_is_told_the_same) {
    cluster c{1};
    kv_client::free_ports const free{1};
    auto const port = std::to_string(free[0]);
    c.options = {"--metrics", port};
    c.start_all();
    for (std::string const question :
         {"GET /ready?from=balancer HTTP/1.1\r\nHost: kv\r\n\r\n", "GET /ready/ HTTP/1.0\r\n\r\n",
          "GET http://kv:1/ready HTTP/1.1\r\nHost: kv\r\n\r\n", "OPTIONS / HTTP/1.0\r\n\r\n",
          "OPTIONS * HTTP/1.1\r\nHost: kv\r\n\r\n", "OPTIONS /ready HTTP/1.0\r\n\r\n",
          "GET /ready HTTP/1.1\r\nHost: kv\r\nContent-Length: 2\r\n\r\nhi",
          "GET /ready HTTP/1.1\r\n\r\nGET /ready HTTP/1.1\r\n\r\n"}) {
        auto const answer = ask(port, question);
        BOOST_TEST(answer.starts_with("HTTP/1.1 200 OK\r\n"), question << answer);
        BOOST_TEST(answer.ends_with("\r\n\r\nready\n"), question << answer);
    }
    for (std::string const page : {"/ready", "/metrics", "/metrics?format=prometheus"}) {
        auto const answer = ask(port, "HEAD " + page + " HTTP/1.1\r\nHost: kv\r\n\r\n");
        BOOST_TEST(answer.starts_with("HTTP/1.1 200 OK\r\nContent-Length: "), page << answer);
        BOOST_TEST(answer.find("\r\n\r\n") == answer.size() - 4, page << answer);
    }
}

BOOST_AUTO_TEST_CASE(info_has_what_monitors_for_redis_read) {
    cluster c{1};
    c.start_all();
    auto client = c.connect(1);
    BOOST_TEST(client.call({"MSET", "a", "1", "b", "2"}).value().text == "OK");
    BOOST_TEST(client.call({"EXPIRE", "a", "1000"}).value().text == "1");
    auto const all = client.call({"INFO"}).value().text;
    auto const field = [&](char const* name) { return kv_client::info_field(all, name); };
    BOOST_TEST(field("process_id") == std::to_string(c[1].pid()));
    BOOST_TEST(c.client_address(1).ends_with(":" + field("tcp_port")));
    BOOST_TEST(field("connected_clients") == "1");
    BOOST_TEST(field("blocked_clients") == "0");
    BOOST_TEST(field("total_commands_processed") == "2");
    BOOST_TEST(std::stoull(field("used_memory")) > 1'000'000U);
    BOOST_TEST(std::stoull(field("used_memory_peak")) >= std::stoull(field("used_memory")));
    BOOST_TEST(field("db0").starts_with("keys=2"), all);
    BOOST_TEST(field("role") == "leader");
    for (auto const* name : {"uptime_in_seconds", "instantaneous_ops_per_sec", "loading"})
        BOOST_TEST(field(name) == "0", name);
    BOOST_TEST(client.call({"INFO", "replication"}).value().text ==
               "# Replication\r\nrole:master\r\nconnected_slaves:0\r\n");
    BOOST_TEST(client.call({"INFO", "unknown"}).value().text == "");
}

BOOST_AUTO_TEST_CASE(every_server_tells_the_round_trip_to_each_member_that_it_reaches) {
    cluster c{3};
    c.start_all();
    // The ids that a server names with a time above 0 and below a second.
    auto const measured_by = [&](std::size_t id) {
        std::istringstream pairs{c.field(id, "round_trips_us")};
        std::string ids;
        for (std::string pair; std::getline(pairs, pair, ',');) {
            auto const microseconds = std::stol(pair.substr(2));
            if (0 < microseconds && microseconds < 1'000'000) ids += pair.front();
        }
        return ids;
    };
    BOOST_TEST(eventually([&] { return measured_by(1) == "23"; }), c.info(1));
    BOOST_TEST(eventually([&] { return measured_by(2) == "13"; }), c.info(2));
    BOOST_TEST(eventually([&] { return measured_by(3) == "12"; }), c.info(3));
    c[3].kill();
    BOOST_TEST(eventually([&] { return measured_by(1) == "2"; }), c.info(1));
}

BOOST_AUTO_TEST_SUITE_END()
