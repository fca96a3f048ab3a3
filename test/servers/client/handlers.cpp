// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Tokens, threads and lifetimes of a client. The server is a stand-in without a node, so that the
// sanitizers can afford this file.
#include <atomic>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/asio/write.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <future>
#include <memory>
#include <optional>
#include <quorate/client.hpp>
#include <stdexcept>
#include <string>
#include <support/stream_peer.hpp>
#include <thread>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(client_handlers)

using namespace std::chrono_literals;
namespace asio = boost::asio;
namespace service = quorate::service;
using quorate::errc;
using quorate::error_code;

namespace {

/// Only declarations, as a client may have them.
struct echo {
    using command = std::uint64_t;
    using result = std::uint64_t;
    using query = std::uint64_t;
    std::uint64_t answer(query const&) const;
};
using client = quorate::client<echo>;

/// Its result has the bytes of a command, and a decoder that throws.
struct throwing_echo {
    using command = std::uint64_t;
    struct result {
        std::uint64_t value = 0;
        void encode(quorate::writer& out) const { out.u64(value); }
        static std::optional<result> decode(quorate::reader& in) {
            auto const value = in.u64();
            if (value == 2) throw std::runtime_error{"two"};
            return result{value};
        }
    };
};

/// Answers each write and read of one connection with its payload. It never answers the write 0,
/// and no watch.
class echo_server {
public:
    echo_server() : thread_{[this] { serve(); }} {}
    ~echo_server() {
        error_code ignored;
        asio::ip::tcp::socket{io_}.connect(at_, ignored);  // if no client has come
        thread_.join();
    }
    quorate::client_options options() const {
        return {.servers = {"127.0.0.1:" + std::to_string(at_.port())},
                .timeout = 5min,
                .silence = 5min,
                .connect_timeout = 5min};
    }

private:
    void serve() {
        error_code ec;
        auto socket = acceptor_.accept(ec);
        client_test::stream_peer peer;
        for (std::string in(4096, 0); !ec;) {
            peer.receive(std::string_view{in}.substr(0, socket.read_some(asio::buffer(in), ec)));
            std::string out;
            while (auto const frame = peer.next()) out += answer(*frame);
            if (!out.empty()) asio::write(socket, asio::buffer(out), ec);
        }
    }
    static std::string answer(client_test::stream_peer::frame const& f) {
        using enum service::frame_kind;
        if (f.kind == hello || f.kind == ping)
            return std::string{f.kind == hello ? client_test::switching : ""} +
                   client_test::frame_of(f.request, service::view_message{{1}, {1, 1}, {1}, true});
        if (f.kind != write && f.kind != read) return "";
        auto const value = f.kind == write ? f.as<service::write_message>().command
                                           : f.as<service::read_message>().query;
        if (quorate::decode_value<std::uint64_t>(value) == 0U) return "";
        return client_test::frame_of(f.request, service::reply_message{.value = value});
    }

    asio::io_context io_;
    asio::ip::tcp::acceptor acceptor_{io_, {asio::ip::address_v4::loopback(), 0}};
    asio::ip::tcp::endpoint at_ = acceptor_.local_endpoint();
    std::thread thread_;
};

/// Records the errors with which its handlers are called.
struct errors {
    std::vector<error_code> all;
    auto handler() {
        return [this](error_code ec, std::uint64_t) { all.push_back(ec); };
    }
};
constexpr std::uint64_t zero = 0;
constexpr std::uint64_t one = 1;

asio::awaitable<std::uint64_t> use_and_destroy(quorate::client_options options) {
    client c{co_await asio::this_coro::executor, options};
    auto later = c.async_propose(7, asio::deferred);
    auto const first = co_await c.async_read(one, asio::use_awaitable);
    co_return first + co_await std::move(later)(asio::use_awaitable);
}

}  // namespace

BOOST_AUTO_TEST_CASE(run_returns_once_the_client_of_a_coroutine_is_destroyed) {
    echo_server const server;
    asio::io_context io;
    auto sum = asio::co_spawn(io, use_and_destroy(server.options()), asio::use_future);
    io.run();
    BOOST_TEST(sum.get() == 8U);
}

BOOST_AUTO_TEST_CASE(a_client_without_calls_is_no_work) {
    asio::io_context io;
    client const unused{io.get_executor(), echo_server{}.options()};
    BOOST_TEST(io.run() == 0U);
}

BOOST_AUTO_TEST_CASE(many_threads_call_one_client_whose_context_has_several) {
    echo_server const server;
    asio::io_context io;
    auto const work = asio::prefer(io.get_executor(), asio::execution::outstanding_work.tracked);
    std::thread runners[]{std::thread{[&] { io.run(); }}, std::thread{[&] { io.run(); }}};
    client c{io.get_executor(), server.options()};
    std::atomic<int> right{0};
    std::vector<std::thread> callers;
    for (std::uint64_t t = 1; t <= 4; ++t)
        callers.emplace_back([&, t] {
            for (auto n = 1000 * t; n != 1000 * t + 200; ++n) {
                auto written = c.async_propose(n, asio::use_future);
                right += c.async_read(n, quorate::at_least{c.seen()}, asio::use_future).get() == n;
                right += written.get() == n;
            }
        });
    for (auto& t : callers) t.join();
    BOOST_TEST(right == 1600);
    std::promise<error_code> watch;
    c.async_watch(one, 0, [&watch](error_code ec, std::uint64_t) { watch.set_value(ec); });
    c.async_close(asio::use_future).get();
    BOOST_TEST((watch.get_future().get() == errc::not_running));
    c.async_close(asio::use_future).get();
    io.stop();
    for (auto& t : runners) t.join();
}

BOOST_AUTO_TEST_CASE(destruction_completes_each_pending_call_once) {
    echo_server const server;
    asio::io_context io;
    errors ended;
    std::optional<client> c{std::in_place, io.get_executor(), server.options()};
    c->async_propose(0, ended.handler());
    c->async_watch(one, 0, ended.handler());
    c->async_propose(1, ended.handler());
    while (ended.all.empty()) io.run_one();
    auto too_late = c->async_propose(1, asio::deferred);
    c.reset();
    BOOST_TEST(ended.all.size() == 1U);
    io.run();
    std::move(too_late)(ended.handler());
    io.restart();
    io.run();
    BOOST_TEST((ended.all == std::vector<error_code>{
                                 {}, errc::outcome_unknown, errc::not_running, errc::not_running}));
}

BOOST_AUTO_TEST_CASE(many_threads_make_use_and_destroy_the_clients_of_groups) {
    echo_server const server;  // it accepts one connection
    asio::io_context io;
    auto const work = asio::prefer(io.get_executor(), asio::execution::outstanding_work.tracked);
    std::thread runners[]{std::thread{[&] { io.run(); }}, std::thread{[&] { io.run(); }}};
    client all{io.get_executor(), server.options()};
    std::atomic<int> right{0};
    std::vector<std::thread> callers;
    for (std::uint64_t t = 1; t <= 4; ++t)
        callers.emplace_back([&, t] {
            for (auto n = 1000 * t; n != 1000 * t + 50; ++n) {
                std::promise<error_code> end;
                auto ended = end.get_future();
                {
                    auto shard = all.for_group({n});
                    shard.async_watch(one, 0, [end = std::move(end)](error_code ec, auto) mutable {
                        end.set_value(ec);
                    });
                    right += shard.async_propose(n, asio::use_future).get() == n;
                    if (n % 2 == 0) shard.async_close(asio::use_future).get();
                }
                right += ended.get() == errc::not_running;
            }
        });
    for (auto& t : callers) t.join();
    BOOST_TEST(right == 400);
    all.async_close(asio::use_future).get();
    io.stop();
    for (auto& t : runners) t.join();
}

BOOST_AUTO_TEST_CASE(the_client_of_a_group_may_outlive_its_parent_and_the_context) {
    echo_server const server;
    errors ended;
    std::optional<client> shard;
    asio::io_context io;
    std::optional<client> all{std::in_place, io.get_executor(), server.options()};
    shard.emplace(all->for_group({7}));
    auto too_late = shard->for_group({8}).async_propose(1, asio::deferred);
    BOOST_TEST(io.poll() == 0U);
    io.restart();
    std::move(too_late)(ended.handler());
    shard->async_propose(0, ended.handler());
    shard->async_propose(1, ended.handler());
    while (ended.all.size() < 2) io.run_one();
    all.reset();
    io.run();
    shard->async_read(one, ended.handler());
    shard->async_close([&ended](error_code ec) { ended.all.push_back(ec); });
    io.restart();
    io.run();
    BOOST_TEST(
        (ended.all == std::vector<error_code>{
                          errc::not_running, {}, errc::outcome_unknown, errc::not_running, {}}));
}

BOOST_AUTO_TEST_CASE(a_handler_that_owns_its_client_is_destroyed_with_the_context) {
    echo_server const server;
    std::weak_ptr<client> seen;
    {
        asio::io_context io;
        errors ended;
        auto const c = std::make_shared<client>(io.get_executor(), server.options());
        seen = c;
        c->async_watch(one, 0, [c](error_code, std::uint64_t) { BOOST_ERROR("it was called"); });
        c->async_read(one, ended.handler());
        while (ended.all.empty()) io.run_one();
    }
    BOOST_TEST(seen.expired());
}

BOOST_AUTO_TEST_CASE(cancellation_and_deadlines_end_single_calls) {
    echo_server const server;
    asio::io_context io;
    errors ended;
    client c{io.get_executor(), server.options()};
    auto const next_error = [&] {
        while (ended.all.empty()) io.run_one();
        return std::exchange(ended.all, {}).back();
    };
    asio::cancellation_signal signal;
    c.async_propose(1, asio::bind_cancellation_slot(signal.slot(), ended.handler()));
    signal.emit(asio::cancellation_type::total);
    BOOST_TEST((next_error() == errc::cancelled));
    BOOST_TEST(!signal.slot().has_handler());

    c.async_propose(0, asio::bind_cancellation_slot(signal.slot(), ended.handler()));
    c.async_propose(1, ended.handler());
    BOOST_TEST(!next_error());
    signal.emit(asio::cancellation_type::total);
    c.async_read(zero, 1ms, ended.handler());
    BOOST_TEST((next_error() == boost::system::errc::timed_out));
    signal.emit(asio::cancellation_type::terminal);
    BOOST_TEST((next_error() == errc::outcome_unknown));
}

BOOST_AUTO_TEST_CASE(a_decoder_that_throws_fails_its_call_alone) {
    echo_server const server;
    asio::io_context io;
    std::vector<error_code> ended;
    quorate::client<throwing_echo> c{io.get_executor(), server.options()};
    for (std::uint64_t n = 1; n <= 3; ++n)
        c.async_propose(n, [&ended](error_code ec, auto) { ended.push_back(ec); });
    while (ended.size() < 3) io.run_one();
    BOOST_TEST((ended == std::vector<error_code>{{}, errc::outcome_unknown, {}}));
}

BOOST_AUTO_TEST_CASE(a_refused_call_completes_on_the_executor_of_its_handler) {
    asio::io_context io;
    asio::io_context other;
    errors ended;
    BOOST_CHECK_THROW((client{io.get_executor(), {}}), boost::system::system_error);
    quorate::failure why_not;
    client c{io.get_executor(), {.servers = {"no port"}}, why_not};
    BOOST_TEST((why_not.code == errc::address_invalid));
    c.async_propose(1, asio::bind_executor(other, ended.handler()));
    io.run();
    BOOST_TEST(ended.all.empty());
    other.run();
    BOOST_TEST(quorate::message_of(ended.all.at(0)) == why_not.text);
}

BOOST_AUTO_TEST_SUITE_END()
