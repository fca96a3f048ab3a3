// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <fstream>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/admin_server.hpp>
#include <quorate/backups/file.hpp>
#include <quorate/backups/stream.hpp>
#include <string>
#include <support/http_caller.hpp>
#include <support/local_users.hpp>
#include <support/lone_node.hpp>
#include <thread>
#include "three_nodes.hpp"

BOOST_AUTO_TEST_SUITE(node_admin_server)

using namespace quorate::service;
using http_test::ask;
using http_test::eventually;
using quorate::errc;
using quorate::error_code;

namespace {

/// A state of 13 chunks, which is more than the buffers of a connection hold.
struct large {
    using command = std::int64_t;
    using result = void;
    void apply(command) {}
    void save(quorate::writer& out) const { quorate::encode(out, bytes); }
    void load(quorate::reader& in) { quorate::decode(in, bytes); }
    std::string bytes = std::string(25 * quorate::snapshot_stores::chunk_bytes_default / 2, 'x');
};

/// One node whose context has two threads. The test is the client, on a third one.
struct operated {
    explicit operated(quorate::admin_options o = {}) {
        node.emplace(context.get_executor(),
                     quorate_test::lone_node_options(directory.path(), disk));
        o.listen = "0";
        if (!quorate_test::system_tells_local_users()) o.trust_network = true;
        o.log = [this](std::string_view line) {
            std::lock_guard const lock{guard};
            lines.append(line).append("\n");
        };
        admin.emplace(*node, std::move(o));
        address = admin->local_address();
        for (auto& run : runs) run = std::async(std::launch::async, [this] { context.run(); });
    }
    ~operated() {
        context.stop();
        for (auto& run : runs) run.wait();
    }
    void start() {
        node->async_bootstrap({{{1}, "127.0.0.1:0"}},
                              [](error_code, quorate::start_report const&) {});
        BOOST_REQUIRE(eventually([&] { return ask(address, "GET", "/ready").status == 200; }));
    }
    bool runs_out_of_work() {
        return runs[0].wait_for(std::chrono::seconds{10}) == std::future_status::ready;
    }
    std::string log() {
        std::lock_guard const lock{guard};
        return lines;
    }

    wal_test::temporary_directory directory;
    boost::asio::thread_pool disk{1};
    boost::asio::io_context context;
    std::optional<quorate::node<large>> node;
    std::optional<quorate::admin_server> admin;
    std::string address;
    std::mutex guard;
    std::string lines;
    std::array<std::future<void>, 2> runs;
};

std::string text_field(std::string const& json, std::string const& name) {
    auto const begin = json.find("\"" + name + "\":\"") + name.size() + 4;
    return json.substr(begin, json.find('"', begin) - begin);
}

void write_secret(std::string const& path, std::string const& text) {
    std::ofstream{path} << text;
    std::filesystem::permissions(path, std::filesystem::perms::owner_all);
}

}  // namespace

BOOST_AUTO_TEST_CASE(it_answers_before_the_node_starts_and_closes_when_the_node_stops) {
    quorate::observers::metrics::numbers numbers;
    numbers.notices.add(7);
    operated o{{.metrics = &numbers, .more_metrics = [] { return "own 1\n"; }}};
    BOOST_TEST(o.address.starts_with("127.0.0.1:"));
    BOOST_TEST(ask(o.address, "GET", "/ready").body == "this node is starting\n");
    BOOST_TEST(ask(o.address, "GET", "/v1/status").has(R"("state":"idle")"));
    BOOST_TEST(ask(o.address, "GET", "/v1/members").status == 503);
    BOOST_TEST(ask(o.address, "GET", "/").status == 200);
    o.start();
    BOOST_TEST(ask(o.address, "GET", "/v1/members").has(R"("admin_address":")" + o.address));
    BOOST_TEST(ask(o.address, "GET", "/v1/groups/1/status").has(R"("resting":false)"));
    BOOST_TEST(ask(o.address, "GET", "/v1/groups/2/status").has(R"("error":"wrong_group")"));
    auto const scrape = ask(o.address, "GET", "/metrics");
    for (auto const* line : {"\nquorate_leader_id 1\n", "\nquorate_notices_total 7\n", "\nown 1\n"})
        BOOST_TEST(scrape.has(line), line);
    o.node->async_stop([](error_code) {});
    BOOST_TEST(o.runs_out_of_work());
}

BOOST_AUTO_TEST_CASE(a_closed_server_leaves_no_work_beside_an_idle_node) {
    operated o;
    BOOST_TEST(ask(o.address, "GET", "/ready").status == 503);
    o.admin->close();
    BOOST_TEST(o.runs_out_of_work());
    BOOST_TEST(!http_test::caller{o.address}.is_connected());
}

BOOST_AUTO_TEST_CASE(it_can_outlive_its_node) {
    operated o{{.outlive_node = true}};
    o.start();
    o.node.reset();
    BOOST_TEST(eventually(
        [&] { return ask(o.address, "GET", "/v1/status").has(R"("state":"stopped")"); }));
    for (auto const* path : {"/v1/snapshots", "/v1/backups", "/v1/members/upgrade"})
        BOOST_TEST(ask(o.address, "POST", path).has(R"("error":"not_running")"), path);
    o.admin.reset();
    BOOST_TEST(o.runs_out_of_work());
}

BOOST_AUTO_TEST_CASE(a_plan_changes_nothing_and_a_change_may_be_based_on_it) {
    operated o;
    o.start();
    auto const change = [&](std::string const& more) {
        return ask(o.address, "POST", "/v1/members/priority",
                   R"({"id":1,"priority":5)" + more + "}");
    };
    auto const plan = change(R"(,"plan":true)");
    BOOST_TEST(plan.has(R"("outcome":"planned")"), plan.body);
    BOOST_TEST(ask(o.address, "GET", "/v1/members").has(R"("priority":0)"));
    BOOST_TEST(o.log() == "");
    auto const based_on = R"(,"based_on":")" + text_field(plan.body, "based_on") + "\"";
    BOOST_TEST(eventually([&] { return change(based_on).status == 200; }));
    BOOST_TEST(ask(o.address, "GET", "/v1/members").has(R"("priority":5)"));
    BOOST_TEST(change(based_on).status == 409);
    BOOST_TEST(
        o.log().find("node 1: admin: 127.0.0.1: priority 1 5: applied: ") != std::string::npos,
        o.log());
}

BOOST_AUTO_TEST_CASE(a_backup_is_resumed_in_the_middle_of_a_chunk) {
    operated o;
    o.start();
    auto const taken = ask(o.address, "POST", "/v1/backups");
    BOOST_REQUIRE_MESSAGE(taken.status == 200, taken.body);
    auto const path = text_field(taken.body, "path");
    auto const cut = quorate::snapshot_stores::chunk_bytes_default * 3 / 2;
    // As `curl -C -` asks when it finds yesterday's backup under the same file name.
    BOOST_TEST(ask(o.address, "GET", path, "", "Range: bytes=100-\r\n").status == 409);
    auto const first =
        ask(o.address, "GET", path, "", "Range: bytes=0-" + std::to_string(cut - 1) + "\r\n");
    auto const again = ask(o.address, "POST", "/v1/backups",
                           R"({"resume":")" + text_field(taken.body, "resume") + "\"}");
    BOOST_TEST(again.body == taken.body);
    auto const rest =
        ask(o.address, "GET", path, "", "Range: bytes=" + std::to_string(cut) + "-\r\n");
    BOOST_TEST(rest.status == 206);

    auto const file = o.directory.path() + "/backup";
    std::ofstream{file, std::ios::binary} << first.body << rest.body;
    quorate::backups::file backup{{}, file};
    quorate::work_progress progress;
    BOOST_REQUIRE(!backup.open());
    BOOST_TEST(quorate::backups::read_all(backup, progress).text == "");
    BOOST_TEST(backup.id().digest.chunks == 13U);
    BOOST_TEST(ask(o.address, "GET", "/v1/backups/../backup").status == 404);

    // Another client takes a backup of the same state while a download waits for its reader.
    http_test::caller slow{o.address};
    slow.send(http_test::request("GET", path, "", "Connection: close\r\n"));
    auto const beginning = slow.read_some();
    BOOST_TEST(ask(o.address, "POST", "/v1/backups").body == taken.body);
    BOOST_TEST((http_test::response{beginning + slow.read_all()}.body == first.body + rest.body));

    // All is destroyed in the middle of a download, and the context before the disk's thread.
    http_test::caller unfinished{o.address};
    unfinished.send(http_test::request("GET", path));
    BOOST_TEST(unfinished.read_some().starts_with("HTTP/1.1 200 "));
}

BOOST_AUTO_TEST_CASE(a_reload_revokes_a_token_even_if_the_file_is_broken) {
    wal_test::temporary_directory const secrets;
    auto const file = secrets.path() + "/access";
    std::string const old_token(32, 'o');
    std::string const new_token(32, 'n');
    write_secret(file, "ada admin token " + old_token);
    operated o{{.access = file, .trust_network = true}};
    o.start();
    auto const snapshot = [&](std::string const& token) {
        return ask(o.address, "POST", "/v1/snapshots", "",
                   "Authorization: Bearer " + token + "\r\n")
            .status;
    };
    BOOST_TEST(snapshot(new_token) == 401);
    BOOST_TEST(snapshot(old_token) == 200);
    BOOST_TEST(o.log() == "node 1: admin: ada at 127.0.0.1: snapshot\n");

    write_secret(file, "ada admni token " + old_token + "\nbob admin token " + new_token);
    BOOST_TEST(o.admin->reload().text.find("line 1") != std::string::npos);
    BOOST_TEST(snapshot(new_token) == 401);
    BOOST_TEST(snapshot(old_token) == 200);
    BOOST_TEST(o.log().find("reloading failed") != std::string::npos, o.log());
    auto const shows = [&](char const* path, std::string const& token, char const* text) {
        auto const answer =
            ask(o.address, "GET", path, "", "Authorization: Bearer " + token + "\r\n");
        return answer.body.find(text) != std::string::npos;
    };
    BOOST_TEST(shows("/v1/status", old_token, R"("reload_error":")"));
    BOOST_TEST(shows("/metrics", old_token, "\nquorate_reload_failing 1\n"));
    write_secret(file, "ada admin certificate ada");
    BOOST_TEST(o.admin->reload().text.find("the port requests no client") != std::string::npos);
    BOOST_TEST(snapshot(old_token) == 401);
    write_secret(file, "ada admin token " + new_token);
    BOOST_TEST(!o.admin->reload());
    BOOST_TEST(snapshot(old_token) == 401);
    BOOST_TEST(snapshot(new_token) == 200);
    BOOST_TEST(shows("/metrics", new_token, "\nquorate_reload_failing 0\n"));
}

// (rule: open-ports-need-consent)
BOOST_AUTO_TEST_CASE(what_keeps_it_from_listening_has_a_typed_error) {
    operated o;
    auto const error_of = [&](quorate::admin_options options) {
        quorate::failure why;
        quorate::admin_server const second{*o.node, std::move(options), why};
        return why.code;
    };
    BOOST_TEST((error_of({.listen = "0.0.0.0:0"}) == errc::option_invalid));
    BOOST_TEST((error_of({.listen = "0", .access = "/no/such/file"}) == errc::option_invalid));
    wal_test::temporary_directory const secrets;
    auto const file = secrets.path() + "/access";
    write_secret(file, "ada admin token " + std::string(32, 'a'));
    BOOST_TEST((error_of({.listen = "0", .access = file}) == errc::option_invalid));  // a bypass
    BOOST_TEST((error_of({.listen = "0", .access = file, .trust_network = true}) == errc::ok));
    BOOST_TEST((error_of({.listen = o.address}) == errc::address_in_use));
    BOOST_TEST((error_of({.listen = "localhost"}) == errc::address_invalid));
    BOOST_TEST((error_of({.listen = "0", .advertise = "host"}) == errc::address_invalid));
    BOOST_CHECK_THROW((quorate::admin_server{*o.node, {.listen = o.address}}),
                      boost::system::system_error);
}

BOOST_AUTO_TEST_SUITE_END()
