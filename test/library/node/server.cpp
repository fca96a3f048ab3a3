// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <fstream>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <optional>
#include <quorate/client.hpp>
#include <quorate/server.hpp>
#include <quorate/threaded_node.hpp>
#include <set>
#include <string>
#include <support/http_caller.hpp>
#include <support/lone_node.hpp>
#include <support/served_leases.hpp>
#include <support/served_machine.hpp>
#include <support/stream_caller.hpp>
#include <tuple>
#include <vector>
#include "three_nodes.hpp"

BOOST_AUTO_TEST_SUITE(node_server)

using namespace quorate::service;
using namespace served_test;
using namespace std::chrono_literals;
using boost::asio::use_future;
using http_test::ask;
using http_test::eventually;
using quorate::errc;
using quorate::error_code;

namespace {

/// One node whose context has two threads. The test is the client, on a third one.
template <class Machine = quorate::sessions<tally>>
struct served_node {
    using options = typename quorate::node<Machine>::options;

    explicit served_node(quorate::server_options o = {}, std::string const& access = "",
                         std::function<void(options&)> const& configure = {}) {
        auto of_node = quorate_test::lone_node_options(directory.path(), disk);
        if (configure) configure(of_node);
        node.emplace(context.get_executor(), std::move(of_node));
        o.listen = "0";
        o.log = [](std::string_view) {};
        if (!access.empty()) o.access = write_access(access);
        o.trust_network = true;
        server.emplace(*node, std::move(o));
        address = server->local_address();
        for (auto& run : runs) run = std::async(std::launch::async, [this] { context.run(); });
        node->async_bootstrap({{{1}, "127.0.0.1:0"}},
                              [](error_code, quorate::start_report const&) {});
        BOOST_REQUIRE(eventually([&] { return ask(address, "GET", "/ready").status == 200; }));
    }
    ~served_node() {
        context.stop();
        for (auto& run : runs) run.wait();
    }
    std::string write_access(std::string const& text) const {
        auto path = directory.path() + "/access";
        std::ofstream{path} << text;
        std::filesystem::permissions(path, std::filesystem::perms::owner_all);
        return path;
    }
    http_test::response post(std::string const& path, std::string const& body,
                             std::string const& fields = "") const {
        return ask(address, "POST", "/v1/" + path, body, fields);
    }
    bool has_metric(std::string const& sample) const {
        return ask(address, "GET", "/metrics").has("\nquorate_service_" + sample + "\n");
    }
    bool runs_out_of_work() { return runs[0].wait_for(30s) == std::future_status::ready; }

    wal_test::temporary_directory directory;
    boost::asio::thread_pool disk{1};
    boost::asio::io_context context;
    std::optional<quorate::node<Machine>> node;
    std::optional<quorate::server> server;
    std::string address;
    std::array<std::future<void>, 2> runs;
};

std::string token_line(char name, std::string const& right) {
    return name + (" " + right) + " token " + std::string(32, name) + "\n";
}
std::string as(char name) { return "Authorization: Bearer " + std::string(32, name) + "\r\n"; }

std::string total_of(std::int64_t sum) { return encoded(sum); }

/// Its small commands have large results.
struct printer {
    struct print {
        std::uint32_t size = 0;
    };
    struct count {};
    struct was_last {
        std::uint32_t size = 0;
    };
    using command = std::variant<print>;
    using result = std::string;
    using query = std::variant<count, was_last>;

    static void query_keys(was_last q, quorate::watch_keys& keys) { keys.add(q.size); }
    static void changed_keys(auto const& c, quorate::watch_keys& keys) { keys.add(c.size); }

    result apply(command const& c) {
        ++printed;
        last = std::get<print>(c).size;
        return std::string(std::get<print>(c).size, 'x');
    }
    std::uint32_t answer(count) const { return printed; }
    bool answer(was_last q) const {
        ++evaluations;
        return q.size == last;
    }
    void save(quorate::writer& out) const { out(printed, last); }
    void load(quorate::reader& in) { in(printed, last); }

    std::uint32_t printed = 0;
    std::uint32_t last = 0;
    static inline std::atomic<int> evaluations{0};  ///< of `was_last`
};

/// A timed service and its C++ client.
struct timed_service : served_node<quorate::sessions<leases>> {
    using served_node::served_node;

    static constexpr std::uint32_t hour_ms = 3'600'000;
    quorate::client<leases> client{context.get_executor(), {.servers = {address}}};
};

/// The shared future keeps the exception alive until it has been read. Otherwise the promise's
/// thread could free it, ordered only by a count inside libstdc++ that TSan does not see.
template <class T>
error_code error_of(std::future<T> call) {
    auto const shared = call.share();
    try {
        static_cast<void>(shared.get());
    } catch (boost::system::system_error const& e) {
        return e.code();
    }
    return {};
}

}  // namespace

BOOST_AUTO_TEST_CASE(writes_of_a_stream_run_in_order_and_end_the_watches) {
    served_node s;
    stream_caller c{s.address};
    BOOST_TEST((c.view.has_sessions && c.view.is_ready && c.view.leader.value == 1));
    BOOST_TEST(c.view.members.at(0).address == s.address);
    stream_caller watcher{s.address};
    watcher.submit(watch_frame(1, 0) + watch_frame(2, 0));
    BOOST_TEST((watcher.call(frame(2, cancel_message{})).error == errc::cancelled));
    std::string frames;
    for (std::uint64_t i = 1; i <= 1500; ++i) frames += write_frame(i, tally::add{1});
    c.socket.send(frames);
    stream_caller::answer last;
    std::set<std::uint64_t> answered;
    for (int i = 0; i < 1500; ++i) {
        last = c.next();
        if (last.value == total_of(static_cast<std::int64_t>(last.request)))
            answered.insert(last.request);
    }
    BOOST_TEST(answered.size() == 1500U);
    auto const woken = watcher.next();
    BOOST_TEST((woken.request == 1 && woken.error == errc::ok && woken.value != total_of(0)));
    for (read_mode const mode : {read_mode{},
                                 {read_mode::kind::at_least, last.position},
                                 {read_mode::kind::within, {}, 0}})
        BOOST_TEST(c.call(read_frame(1, tally::total{}, mode)).value == total_of(1500));
    read_mode const foreign{read_mode::kind::at_least, {{1, 1}, {1}}};
    BOOST_TEST((c.call(read_frame(1, tally::total{}, foreign)).error == errc::wrong_cluster));
}

BOOST_AUTO_TEST_CASE(what_is_refused_or_throws_does_not_reach_the_log) {
    served_node s;
    BOOST_TEST(s.post("commands/add", R"({"amount":2})").has(R"("outcome":"applied","result":2,)"));
    BOOST_REQUIRE(eventually([&] { return s.node->status().applied == s.node->seen().at; }));
    auto const end = s.node->status().last_index;
    BOOST_TEST(s.post("commands/add", R"({"amount":"x"})").has(R"("text":"amount: )"));
    auto const refused = s.post("commands/add", R"({"amount":13})");
    BOOST_TEST((refused.status == 422 && refused.has(R"("text":"\"13\" is unlucky")")));
    BOOST_TEST(s.post("commands/add", R"({"amount":14})").has("fourteen"));
    BOOST_TEST(s.post("commands/tick", "").status == 403);
    BOOST_TEST(s.post("queries/filler", R"({"size":13})").status == 500);
    stream_caller c{s.address};
    BOOST_TEST((c.call(write_frame(1, tally::add{14})).error == errc::machine_failed));
    BOOST_TEST(
        (c.call(write_frame(1, tally::add{1}, {{1, 1}, 1}, 0)).error == errc::request_invalid));
    BOOST_TEST((c.call(frame(1, read_message{{}, bytes_of("?")})).error == errc::request_invalid));
    BOOST_TEST(s.post("queries/total", "", "Quorate-Integers: text\r\n").has(R"({"result":"2",)"));
    BOOST_TEST(s.node->status().last_index.value == end.value);
}

BOOST_AUTO_TEST_CASE(a_single_node_answers_only_for_its_own_group) {
    served_node s;
    BOOST_TEST(s.post("groups/1/commands/add", R"({"amount":2})").status == 200);
    auto const other = s.post("groups/2/commands/add", R"({"amount":3})");
    BOOST_TEST((other.status == 404 && other.has("wrong_group")));
    stream_caller c{s.address};
    BOOST_TEST((c.call(in_group(2, write_frame(1, tally::add{3}))).error == errc::wrong_group));
    BOOST_TEST((c.call(frame(1, ping_message{}, 2)).error == errc::wrong_group));
    BOOST_TEST(c.call(in_group(1, read_frame(1, tally::total{}))).value == total_of(2));
}

BOOST_AUTO_TEST_CASE(a_machine_without_sessions_is_served_too) {
    served_node<tally> s;
    stream_caller c{s.address};
    BOOST_TEST(!c.view.has_sessions);
    BOOST_TEST(c.call(write_frame(1, tally::add{3})).value == total_of(3));
    BOOST_TEST((c.call(frame(2, open_session_message{})).error == errc::request_invalid));
    BOOST_TEST(
        (c.call(write_frame(3, tally::add{3}, {{1, 1}, 1}, 1)).error == errc::request_invalid));
    BOOST_TEST(s.post("queries/total", "{}").has(R"({"result":3,)"));
}

// (rule: streams-lose-their-rights)
BOOST_AUTO_TEST_CASE(a_session_has_an_owner_and_a_stream_ends_with_its_right) {
    served_node s{{},
                  token_line('a', "admin") + token_line('w', "write") + token_line('r', "read")};
    stream_caller admin{s.address, as('a')};
    stream_caller writer{s.address, as('w')};
    stream_caller reader{s.address, as('r')};
    auto const session = writer.call(frame(1, open_session_message{})).session;
    BOOST_TEST((admin.call(write_frame(1, tally::add{1}, session, 1)).outcome ==
                quorate::session_not_owner));
    BOOST_TEST(writer.call(write_frame(2, tally::add{1}, session, 1)).value == total_of(1));
    auto const again = "Quorate-Number: 1\r\nQuorate-Session: " +
                       to_text(quorate::log_position{session.cluster, {session.number}}) + "\r\n";
    BOOST_TEST(s.post("commands/add", R"({"amount":1})", as('w') + again).has(R"("result":1,)"));
    BOOST_TEST(s.post("commands/add", R"({"amount":1})", as('a') + again).status == 403);
    BOOST_TEST((writer.call(write_frame(3, tally::reset{})).error == errc::access_denied));
    reader.submit(watch_frame(1, 1));

    s.write_access(token_line('a', "admin") + token_line('w', "read"));
    BOOST_TEST(!s.server->reload());
    BOOST_TEST(writer.is_closed());
    BOOST_TEST(reader.is_closed());
    BOOST_TEST(admin.call(write_frame(2, tally::reset{})).value == total_of(0));
}

BOOST_AUTO_TEST_CASE(a_watch_outlasts_the_idle_time_and_ends_with_its_client) {
    served_node s{{.limits = {.watches_max = 1, .idle_time = 2s}}};
    auto const zero = s.post("queries/total", "").body;
    auto const watch = "/v1/queries/total?unlike=" + zero.substr(zero.find("tag") + 6, 16);
    std::optional<http_test::caller> first{s.address};
    first->send(http_test::request("POST", watch));
    auto const has_room = [&] {
        return s.post("queries/total?unlike=0000000000000000", "").status == 200;
    };
    BOOST_TEST(stream_caller{s.address}.is_closed());  // so the idle time has passed
    BOOST_TEST(!has_room());
    first.reset();
    BOOST_TEST(eventually(has_room));
    stream_caller second{s.address, "", watch_frame(1, 0)};
    BOOST_TEST(stream_caller{s.address}.is_closed());
    s.post("commands/add", R"({"amount":4})");
    BOOST_TEST(second.next().value == total_of(4));
}

BOOST_AUTO_TEST_CASE(a_client_that_does_not_read_cannot_take_all_memory) {
    served_node s{{.limits = {.memory_bytes_max = 4U << 20U}}};
    stream_caller c{s.address};
    std::string frames;
    for (std::uint64_t i = 0; i < 200; ++i) frames += read_frame(i, tally::filler{1U << 20U});
    // Once another client sees this write, the node has answered the reads before it.
    c.socket.send(frames + write_frame(200, tally::add{1}));
    BOOST_TEST(eventually([&] { return s.post("queries/total", "").has(R"("result":1,)"); }));
    int refused = 0;
    for (int i = 0; i <= 200; ++i) refused += c.next().error == errc::queue_full ? 1 : 0;
    BOOST_TEST((100 < refused && refused < 200), refused);
    BOOST_TEST((c.call(read_frame(1, tally::filler{8U << 20U})).error == errc::ok));
}

BOOST_AUTO_TEST_CASE(the_results_of_writes_cannot_take_all_memory) {
    served_node<printer> s{{.limits = {.memory_bytes_max = 4U << 20U}}};
    stream_caller c{s.address, "", "", frame(0, hello_of(interface_of<printer>))};
    auto const command = encoded(printer::command{printer::print{1U << 20U}});
    // The client reads only when the state machine has executed `total` writes.
    auto const outcomes_of = [&](std::uint64_t writes, int total) {
        std::string frames;
        for (std::uint64_t i = 0; i < writes; ++i)
            frames += frame(i, write_message{.command = bytes_of(command)});
        c.socket.send(frames);
        auto const expected = R"("result":)" + std::to_string(total) + ",";
        BOOST_TEST(eventually([&] { return s.post("queries/count", "").has(expected); }));
        std::map<errc, int> outcomes;
        for (std::uint64_t i = 0; i < writes; ++i) ++outcomes[c.next().error];
        return outcomes;
    };
    auto first = outcomes_of(40, 40);
    BOOST_TEST((0 < first[errc::ok] && first[errc::ok] < 20), first[errc::ok]);
    BOOST_TEST(first[errc::ok] + first[errc::outcome_unknown] == 40);
    // Now the server expects large results, and refuses writes before it executes them.
    BOOST_TEST((outcomes_of(10, 41) == std::map<errc, int>{{errc::ok, 1}, {errc::queue_full, 9}}));
}

BOOST_AUTO_TEST_CASE(a_client_with_a_session_gets_all_results_from_a_server_with_little_memory) {
    served_node<quorate::sessions<printer>> s{{.limits = {.memory_bytes_max = 256U << 10U}}};
    quorate::client<printer> client{s.context.get_executor(),
                                    {.servers = {s.address}, .timeout = 2min}};
    std::vector<std::future<std::string>> results(20);
    for (auto& r : results)
        r = client.async_propose(printer::print{100'000}, boost::asio::use_future);
    for (auto& r : results) BOOST_TEST(r.get().size() == 100'000U);
    BOOST_TEST(s.post("queries/count", "").has(R"("result":20,)"));
}

BOOST_AUTO_TEST_CASE(a_result_without_room_makes_the_outcome_of_an_http_write_unknown) {
    served_node<printer> s{{.limits = {.memory_bytes_max = 512U << 10U}}};
    std::string const body(900'000, ' ');
    auto const whole =
        http_test::request("POST", "/v1/queries/count", body, "Expect: 100-continue\r\n");
    http_test::caller slow{s.address};
    slow.send(whole.substr(0, whole.size() - body.size()));
    BOOST_REQUIRE(slow.read_some().starts_with("HTTP/1.1 100 "));
    BOOST_TEST(s.post("commands/print", R"({"size":200000})").status == 520);
    BOOST_TEST(s.post("commands/print", R"({"size":2000})").status == 200);
    // A body that arrives with its head is never unfinished.
    auto const small = std::string(5000, ' ') + "{}";
    BOOST_TEST(eventually([&] { return s.post("queries/count", small).status == 200; }));
}

BOOST_AUTO_TEST_CASE(bodies_that_are_withheld_cannot_take_all_memory) {
    served_node s{{.limits = {.memory_bytes_max = 2U << 20U}}};
    auto const body = std::string(900'000, ' ') + "{}";
    auto const whole =
        http_test::request("POST", "/v1/queries/total", body, "Expect: 100-continue\r\n");
    auto const head = whole.substr(0, whole.size() - body.size());
    std::array<std::optional<http_test::caller>, 3> slow;
    for (auto& c : slow) {
        c.emplace(s.address).send(head);
        BOOST_TEST(c->read_some().starts_with(&c == &slow[2] ? "HTTP/1.1 503 " : "HTTP/1.1 100 "));
    }
    BOOST_TEST(s.post("queries/total", "{}").status == 200);
    slow[1].reset();
    BOOST_TEST(eventually([&] { return s.post("queries/total", body).status == 200; }));
}

BOOST_AUTO_TEST_CASE(it_stops_after_its_answers_and_leaves_the_node_running) {
    served_node s;
    stream_caller c{s.address};
    c.submit(watch_frame(1, 0));
    http_test::caller idle{s.address};
    auto stopped = s.server->async_stop(boost::asio::use_future);
    BOOST_TEST((c.next().error == errc::not_running));
    BOOST_TEST(c.is_closed());
    BOOST_REQUIRE(stopped.wait_for(30s) == std::future_status::ready);
    BOOST_TEST(!http_test::caller{s.address}.is_connected());
    BOOST_TEST(s.node->async_propose(tally::tick{}, boost::asio::use_future).get().what == 0);
    s.server->async_stop(boost::asio::use_future).get();
    s.node->async_stop([](error_code) {});
    BOOST_TEST(s.runs_out_of_work());
}

BOOST_AUTO_TEST_CASE(a_server_that_outlives_its_node_refuses_requests) {
    served_node s{{.outlive_node = true}};
    stream_caller c{s.address};
    s.node.reset();
    BOOST_REQUIRE(eventually(
        [&] { return ask(s.address, "GET", "/v1/status").has(R"("state":"stopped")"); }));
    BOOST_TEST(s.post("commands/add", R"({"amount":2})").has(R"("error":"not_running")"));
    BOOST_TEST(s.post("queries/total", "").has(R"("error":"not_running")"));
    BOOST_TEST((c.call(write_frame(1, tally::add{1})).error == errc::not_running));
    BOOST_TEST((c.call(read_frame(2, tally::total{})).error == errc::not_running));
    BOOST_TEST((c.call(watch_frame(3, 0)).error == errc::not_running));
    s.server.reset();
    BOOST_TEST(s.runs_out_of_work());
}

BOOST_AUTO_TEST_CASE(it_closes_with_its_node_and_may_be_destroyed_at_any_time) {
    for (int first = 0; first < 3; ++first) {
        served_node s;
        stream_caller c{s.address};
        c.submit(watch_frame(1, 0));
        c.socket.send(read_frame(2, tally::total{}) + write_frame(3, tally::add{0}));
        if (first == 0) continue;  // the context ends under them
        if (first == 1) s.server.reset();
        s.node.reset();
        while (!c.is_closed()) {
        }
        BOOST_TEST(s.runs_out_of_work());
    }
}

BOOST_AUTO_TEST_CASE(a_server_may_outlive_a_threaded_node) {
    wal_test::temporary_directory const directory;
    boost::asio::thread_pool disk{1};
    auto node = std::make_unique<quorate::threaded_node<tally>>(
        quorate_test::lone_node_options(directory.path(), disk));
    quorate::server server{*node, {.listen = "0", .log = [](std::string_view) {}}};
    quorate::failure why_not;
    quorate::server unopened{*node, {.listen = "localhost"}, why_not};
    BOOST_REQUIRE(why_not);
    server.async_stop(boost::asio::use_future).get();
    node.reset();
    for (auto* const each : {&server, &unopened}) {
        BOOST_TEST(!each->reload());
        auto stopped = each->async_stop(boost::asio::use_future);
        BOOST_REQUIRE(stopped.wait_for(30s) == std::future_status::ready);
        BOOST_CHECK_NO_THROW(stopped.get());  // it throws if the handler was destroyed uncalled
    }
}

BOOST_AUTO_TEST_CASE(a_write_evaluates_only_the_watches_of_its_keys) {
    served_node<quorate::sessions<printer>> s;
    stream_caller c{s.address, "", "", frame(0, hello_of(interface_of<printer>))};
    printer::evaluations = 0;
    std::string frames;
    for (std::uint32_t size = 1; size <= 500; ++size)
        frames +=
            frame(size, watch_message{tag_of(bytes_of(encoded(false))),
                                      bytes_of(encoded(printer::query{printer::was_last{size}}))});
    c.socket.send(frames);
    BOOST_REQUIRE(eventually([] { return printer::evaluations == 500; }));
    BOOST_TEST(s.post("sessions", "").status == 200);
    BOOST_TEST(s.post("commands/print", R"({"size":501})").status == 200);
    BOOST_TEST(s.post("commands/print", R"({"size":7})").status == 200);
    BOOST_TEST(c.next().request == 7U);
    BOOST_TEST(printer::evaluations.load() == 501);
}

BOOST_AUTO_TEST_CASE(requests_are_counted_by_route_and_outcome) {
    served_node s{{.limits = {.watches_max = 1}, .unknown_status = 424}};
    stream_caller c{s.address};
    c.call(write_frame(1, tally::add{0}));
    c.call(write_frame(2, tally::tick{}));
    c.call(write_frame(3, tally::add{1}, {{1, 1}, 1}, 1));  // no such session
    c.call(read_frame(4, tally::filler{13}));
    c.submit(watch_frame(5, 0));
    s.post("commands/add", R"({"amount":0})");
    s.post("commands/add", R"({"amount":"x"})");
    s.post("commands/add", R"({"amount":1})",
           "Quorate-Number: 1\r\nQuorate-Session: " + std::string(32, '1') + "-1\r\n");
    s.post("commands/none", "");
    s.post("queries/total?unlike=0000000000000000", "");
    for (auto const* sample :
         {R"(requests_total{route="commands/add",outcome="ok"} 2)",
          R"(requests_total{route="commands/add",outcome="invalid"} 1)",
          R"(requests_total{route="commands/add",outcome="unknown"} 2)",
          R"(requests_total{route="commands/tick",outcome="invalid"} 1)",
          R"(requests_total{route="queries/filler",outcome="rejected"} 1)",
          R"(requests_total{route="watches/total",outcome="rejected"} 1)",
          R"(requests_total{route="other",outcome="invalid"} 1)",
          R"(request_seconds_count{route="commands/add"} 5)", "watches 1", "connections 2"})
        BOOST_TEST(eventually([&] { return s.has_metric(sample); }), sample);
}

// (rule: deadlines-wake-watches)
BOOST_FIXTURE_TEST_CASE(a_deadline_ends_a_watch_of_its_key, timed_service) {
    std::ignore = client.async_propose(leases::grant{7, hour_ms}, use_future).get();
    auto watch = client.async_watch(leases::is_held{7}, true, 20s, use_future);
    BOOST_REQUIRE(eventually([&] { return has_metric("watches 1"); }));
    BOOST_TEST(client.async_propose(leases::renew{7, 300}, use_future).get());
    BOOST_TEST(!watch.get());
}

// (rule: deadlines-fire-through-the-log)
BOOST_FIXTURE_TEST_CASE(a_stamp_has_no_route_and_no_client_can_send_one, timed_service) {
    BOOST_TEST(post("commands/with_time", R"({"now":5})")
                   .has("the commands are /v1/commands/grant, /v1/commands/renew\""));
    for (auto const* path : {"/v1/openapi.json", "/metrics"}) {
        auto const text = ask(address, "GET", path);
        BOOST_TEST((text.has("commands/renew") && !text.has("with_time")), path);
    }
    std::ignore = client.async_propose(leases::grant{7, hour_ms}, use_future).get();
    leases::command const stamp = quorate::with_time{quorate::cluster_time{2h}};
    BOOST_CHECK(error_of(client.async_propose(stamp, use_future)) == errc::command_refused);
    stream_caller c{address, "", "", frame(0, hello_of(interface_of<leases>))};
    BOOST_TEST((c.call(frame(1, write_message{.command = bytes_of(encoded(stamp))})).error ==
                errc::command_refused));
    BOOST_TEST(client.async_propose(leases::renew{7, hour_ms}, use_future).get());
    BOOST_TEST(has_metric(R"(requests_total{route="commands/renew",outcome="ok"} 1)"));
    BOOST_TEST(has_metric(R"(requests_total{route="other",outcome="invalid"} 3)"));
}

BOOST_FIXTURE_TEST_CASE(clients_read_a_time_that_runs_on_after_the_last_stamp, timed_service) {
    auto const time_over_http = [&] {
        auto const r = ask(address, "GET", "/v1/time");
        BOOST_REQUIRE(r.body.starts_with(R"({"result":)") && r.has(R"(,"position":")"));
        return quorate::cluster_time{quorate::duration{std::stoll(r.body.substr(10))}};
    };
    BOOST_CHECK(time_over_http() == quorate::cluster_time{});
    BOOST_TEST(ask(address, "GET", "/v1/time", "", "Quorate-Integers: text\r\n").has(R"(:"0",)"));
    BOOST_CHECK(client.async_time(use_future).get() == quorate::cluster_time{});
    BOOST_TEST(has_metric(R"(requests_total{route="time",outcome="ok"} 3)"));

    auto const began = std::chrono::steady_clock::now();
    auto const granted = client.async_propose(leases::grant{7, hour_ms}, use_future).get();
    BOOST_TEST(eventually([&] { return granted + 20ms < client.async_time(use_future).get(); }));
    auto const now = time_over_http();
    BOOST_CHECK(granted + 20ms < now);
    BOOST_CHECK(now.time_since_epoch() <= std::chrono::steady_clock::now() - began);
    BOOST_TEST(ask(address, "GET", "/v1/time?within=5").status == 400);
    BOOST_TEST(ask(address, "GET", "/v1/times").has(", time, "));
    stream_caller c{address, "", "", frame(0, hello_of(interface_of<leases>))};
    BOOST_TEST((c.call(frame(1, watch_message{})).error == errc::request_invalid));
}

BOOST_AUTO_TEST_CASE(a_service_without_time_says_how_to_get_it) {
    served_node s;
    auto const r = ask(s.address, "GET", "/v1/time");
    BOOST_TEST((r.status == 404 && r.has("append quorate::with_time")));
    BOOST_TEST(!ask(s.address, "GET", "/metrics").has(R"(route="time")"));
    quorate::client<tally> client{s.context.get_executor(), {.servers = {s.address}}};
    auto const why = error_of(client.async_time(10s, use_future));
    BOOST_CHECK(why == errc::request_invalid);
    BOOST_TEST(quorate::message_of(why).find("append quorate::with_time") != std::string::npos);
}

// (rule: renewals-pass-limits)
BOOST_AUTO_TEST_CASE(urgent_commands_pass_a_server_that_rejects_other_writes) {
    boost::asio::thread_pool machine{1};
    timed_service s{{}, "", [&](auto& o) {
                        o.machine = machine.get_executor();
                        o.proposals_max = 4;
                    }};
    std::ignore = s.client.async_propose(leases::grant{7, s.hour_ms}, use_future).get();
    auto const opened = s.post("sessions", "").body;
    auto const begin = opened.find(R"("session":")") + 11;
    auto const in_session = "Quorate-Number: 1\r\nQuorate-Session: " +
                            opened.substr(begin, opened.find('"', begin) - begin) + "\r\n";
    std::string const body = R"({"key":7,"ms":3600000})";
    std::string const close = "Connection: close\r\n";

    // While the machine's thread is blocked, each write keeps its place at the node.
    std::promise<void> resume;
    boost::asio::post(machine, [resumed = resume.get_future()] { resumed.wait(); });
    auto const is_committed = [&](auto send) {
        auto const before = s.node->status().last_index;
        send();
        return eventually([&] { return before < s.node->status().commit; });
    };
    for (int i = 0; i < 4; ++i)
        BOOST_REQUIRE(
            is_committed([&] { s.node->async_propose(leases::grant{8}, [](auto...) {}); }));
    for (auto const& fields : {std::string{}, in_session}) {
        auto const rejected = s.post("commands/grant", body, fields);
        BOOST_TEST((rejected.status == 503 && rejected.has("queue_full")));
    }
    http_test::caller alone{s.address};
    http_test::caller of_session{s.address};
    std::future<bool> of_client;
    auto const renew = [&](http_test::caller& c, std::string const& fields) {
        return is_committed(
            [&] { c.send(http_test::request("POST", "/v1/commands/renew", body, fields)); });
    };
    BOOST_TEST(renew(alone, close));
    BOOST_TEST(renew(of_session, in_session + close));
    BOOST_TEST(is_committed([&] {
        of_client = s.client.async_propose(leases::renew{7, s.hour_ms}, use_future);
    }));
    resume.set_value();
    for (auto* const c : {&alone, &of_session})
        BOOST_TEST(http_test::response{c->read_all()}.has(R"("applied","result":true,)"));
    BOOST_TEST(of_client.get());
    s.node->async_stop(use_future).get();
}

BOOST_AUTO_TEST_SUITE_END()
