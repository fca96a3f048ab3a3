// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <unistd.h>
#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <optional>
#include <quorate/transports/detail/name_lookup.hpp>
#include <quorate/transports/tcp.hpp>
#include <string>
#include <thread>
#include <utility>
#include "station.hpp"

BOOST_AUTO_TEST_SUITE(net_names)

// Peers that are known by names. What the names mean stands in support/preloaded.cpp, which this
// program is linked with.

using namespace net_test;

namespace {

/// As long as this lives, the look-up of a name with "hang" in it does not end.
class name_server_hangs {
public:
    name_server_hangs() { std::ofstream{file()} << ""; }
    name_server_hangs(name_server_hangs const&) = delete;
    name_server_hangs& operator=(name_server_hangs const&) = delete;
    ~name_server_hangs() { std::filesystem::remove(file()); }

    bool is_asked() const { return std::filesystem::file_size(file()) != 0; }

    static std::string const& file() {
        static std::string const name =
            (std::filesystem::temp_directory_path() / "quorate-names.").string() +
            std::to_string(::getpid());
        return name;
    }
};
// Before there is any thread that reads it.
[[maybe_unused]] int const set =
    ::setenv("QUORATE_NAMES_HANG", name_server_hangs::file().c_str(), 1);

std::string named(std::string const& name, station const& at) {
    return name + ":" + std::to_string(parse_address(at.at())->port);
}

/// Notes whether another thread submits a function.
struct one_thread_executor {
    io_executor inner;
    std::thread::id owner;
    std::atomic<bool>* is_misused;

    io_context& query(boost::asio::execution::context_t tag) const noexcept {
        return boost::asio::query(inner, tag);
    }
    one_thread_executor require(boost::asio::execution::blocking_t::never_t tag) const {
        return {boost::asio::require(inner, tag), owner, is_misused};
    }
    template <class F>
    void execute(F f) const {
        if (std::this_thread::get_id() != owner) *is_misused = true;
        boost::asio::post(inner, std::move(f));
    }
    friend bool operator==(one_thread_executor const&, one_thread_executor const&) = default;
};

bool has_v6() {
    io_context ctx;
    boost::system::error_code ec;
    boost::asio::ip::tcp::acceptor probe{ctx};
    probe.open(boost::asio::ip::tcp::v6(), ec);
    if (!ec) probe.bind({boost::asio::ip::address_v6::loopback(), 0}, ec);
    return !ec;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_name_of_both_families_leads_to_the_one_where_the_peer_listens) {
    for (std::string const listen : {"127.0.0.1:0", "[::1]:0"}) {
        if (listen == "[::1]:0" && !has_v6()) continue;
        for (auto const* name : {"v6.1.test", "1.v6.test"}) {
            BOOST_TEST_INFO_SCOPE(name << " for " << listen);
            io_context ctx;
            station a{ctx, identity(1)};
            station b{ctx, identity(2), quick(listen)};
            a.end.connect({2}, named(name, b));
            BOOST_TEST(exchange(ctx, a, b, 1, 2));
            for (auto const& why : a.seen.refused) BOOST_TEST((why.code == errc::node_not_found));
        }
    }
}

// Z70: whoever dials the first address gets a connection there and then nothing.
// (rule: each-address-in-turn)
BOOST_AUTO_TEST_CASE(an_address_that_never_answers_does_not_hide_the_one_behind_it) {
    io_context ctx;
    station b{ctx, identity(2)};
    auto const port = parse_address(b.at())->port;
    boost::asio::ip::tcp::acceptor silent{ctx, {boost::asio::ip::make_address("127.0.0.2"), port}};
    auto o = quick();
    o.handshake_timeout = 300ms;
    station a{ctx, identity(1), o};
    a.end.connect({2}, named("2.1.test", b));
    BOOST_TEST(exchange(ctx, a, b, 1, 2));
}

// Z69. If the endpoint waited for the look-up, this test would not end.
// (rule: look-ups-block-nobody)
BOOST_AUTO_TEST_CASE(a_look_up_that_hangs_delays_no_other_peer_and_no_end) {
    name_server_hangs const now;
    io_context ctx;
    {
        station a{ctx, identity(1)};
        station c{ctx, identity(3)};
        a.end.connect({2}, "hang.1.test:1");
        BOOST_REQUIRE(run_until(ctx, [&] { return now.is_asked(); }));
        a.end.connect({3}, named("1.test", c));
        BOOST_TEST(exchange(ctx, a, c, 1, 3));
        BOOST_TEST(a.seen.refused.empty());
        BOOST_REQUIRE(run_until(ctx, [&] { return !a.seen.refused.empty(); }));
        BOOST_TEST(a.seen.refused[0].text.ends_with("has not finished; check the name server"));
    }
    ctx.restart();
    ctx.run();  // ends: nothing is pending any more
}

// (rule: look-ups-block-nobody)
BOOST_AUTO_TEST_CASE(the_last_good_address_is_dialled_while_the_name_server_hangs) {
    io_context ctx;
    station a{ctx, identity(1)};
    station b{ctx, identity(2)};
    a.end.connect({2}, named("hang.1.test", b));
    BOOST_REQUIRE(exchange(ctx, a, b, 1, 2));
    name_server_hangs const now;
    b.end.disconnect({1});
    BOOST_REQUIRE(run_until(ctx, [&] { return !a.seen.lost.empty(); }));
    BOOST_TEST(exchange(ctx, a, b, 1, 2));
}

BOOST_AUTO_TEST_CASE(a_name_without_an_address_is_told_to_the_receiver) {
    io_context ctx;
    station a{ctx, identity(1)};
    a.end.connect({2}, "hang.test:1");
    BOOST_REQUIRE(run_until(ctx, [&] { return !a.seen.refused.empty(); }));
    BOOST_TEST((a.seen.refused[0].code == errc::address_invalid));
    BOOST_TEST(a.seen.refused[0].text.starts_with(
        "node 2 at hang.test:1: cannot resolve the host name: "));
}

BOOST_AUTO_TEST_CASE(a_peer_has_one_look_up_at_a_time_and_only_the_last_caller_is_told) {
    io_context ctx;
    struct note {
        std::string* told;
        std::string who;
        void operator()(endpoints const& found, std::string const&) const {
            *told += who + to_text(found.at(0)) + " ";
        }
    };
    name_lookup<io_executor, note> names;
    std::string told;
    auto const ask = [&](std::string const& who, std::string const& host) {
        names.start(ctx.get_executor(), {{host, 7}}, {&told, who});
    };
    auto const ended = [&] { return !names.is_running(); };
    std::optional<name_server_hangs> hangs{std::in_place};
    ask("first ", "hang.1.test");
    ask("second ", "hang.1.test");
    BOOST_TEST(names.is_running());
    hangs.reset();
    BOOST_REQUIRE(run_until(ctx, ended));
    BOOST_REQUIRE(run_until(ctx, [&] { return !told.empty(); }));
    BOOST_TEST(told == "second 127.0.0.1:7 ");

    hangs.emplace();
    ask("old ", "hang.1.test");
    ask("new ", "2.test");  // comes when the first name is through
    ctx.poll();
    BOOST_TEST(told == "second 127.0.0.1:7 ");
    hangs.reset();
    BOOST_REQUIRE(run_until(ctx, ended));
    BOOST_REQUIRE(run_until(ctx, [&] { return told.find("new") != std::string::npos; }));
    BOOST_TEST(told == "second 127.0.0.1:7 new 127.0.0.2:7 ");

    hangs.emplace();
    ask("dropped ", "hang.1.test");
    names.drop();
    hangs.reset();
    BOOST_REQUIRE(run_until(ctx, ended));
    ctx.restart();
    ctx.run();
    BOOST_TEST(told.find("dropped") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_look_up_does_not_use_a_context_without_locks_from_its_own_thread) {
    io_context ctx{BOOST_ASIO_CONCURRENCY_HINT_UNSAFE};
    bool is_told = false;
    struct note {
        bool* is_told;
        void operator()(endpoints const&, std::string const&) const { *is_told = true; }
    };
    name_lookup<one_thread_executor, note> names;
    std::atomic<bool> is_misused = false;
    names.start({ctx.get_executor(), std::this_thread::get_id(), &is_misused}, {{"1.test", 7}},
                {&is_told});
    BOOST_REQUIRE(run_until(ctx, [&] { return is_told; }));
    BOOST_TEST(!is_misused);
}

BOOST_AUTO_TEST_SUITE_END()
