// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Each public operation with each of Asio's tokens and adapters. No handler's type depends on its
// row, so operations with one signature share most of their code.
#include <boost/asio/any_completion_handler.hpp>
#include <boost/asio/append.hpp>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/bind_allocator.hpp>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/consign.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/io_context_strand.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/prepend.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/test/unit_test.hpp>
#include <boost/version.hpp>
#include <chrono>
#include <cstddef>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <quorate.hpp>
#include <quorate/autopilot.hpp>
#include <quorate/backups/take.hpp>
#include <quorate/backups/take_all.hpp>
#include <quorate/catalog.hpp>
#include <quorate/client.hpp>
#include <quorate/host.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/node/retry.hpp>
#include <quorate/node/session.hpp>
#include <quorate/server.hpp>
#include <quorate/while_leading.hpp>
#include <string>
#include <string_view>
#include <support/lone_node.hpp>
#include <support/served_machine.hpp>
#include <support/temporary_directory.hpp>
#include <thread>
#include <tuple>
#include <utility>
#include <vector>
#if BOOST_VERSION >= 108600
#include <boost/asio/cancel_after.hpp>
#include <boost/asio/cancel_at.hpp>
#endif

BOOST_AUTO_TEST_SUITE(host_tokens)

namespace {

using namespace std::chrono_literals;
namespace asio = boost::asio;
using quorate::errc;
using quorate::error_code;
using served_test::tally;
using machine = quorate::sessions<tally>;
using node_type = quorate::node<machine>;
using steady = std::chrono::steady_clock;

constexpr auto patience = 120s;

struct completion {
    int calls = 0;
    error_code error;
    std::thread::id thread;
};

/// A handler for any signature.
struct record {
    completion* into;

    void operator()(error_code const& error, auto const&...) const {
        *into = {into->calls + 1, error, std::this_thread::get_id()};
    }
};

/// The handler after `as_tuple`, `append` and `prepend`.
struct record_adapted {
    completion* into;
    int const* blocks;

    void operator()(char, auto const& result, int) const {
        BOOST_TEST(*blocks == 0);  // the memory is back before the call
        record{into}(std::get<0>(result));
    }
};

/// The second step of a composed operation.
struct record_step {
    completion* into;

    auto operator()(error_code const& error, auto const&...) const {
        record{into}(error);
        return asio::deferred.values();
    }
};

template <class T>
struct counting_allocator {
    using value_type = T;

    explicit counting_allocator(int& count) : blocks{&count} {}
    template <class U>
    counting_allocator(counting_allocator<U> const& other) : blocks{other.blocks} {}
    T* allocate(std::size_t n) {
        ++*blocks;
        return std::allocator<T>{}.allocate(n);
    }
    void deallocate(T* p, std::size_t n) {
        --*blocks;
        std::allocator<T>{}.deallocate(p, n);
    }
    bool operator==(counting_allocator const&) const = default;

    int* blocks;
};

template <class Future>
struct erased;
template <class T>
struct erased<std::future<T>> {
    using handler = asio::any_completion_handler<void(error_code, T)>;
};
template <>
struct erased<std::future<void>> {
    using handler = asio::any_completion_handler<void(error_code)>;
};

template <class T>
asio::awaitable<void> await(asio::awaitable<T> call, error_code const* error, record handler) {
    co_await std::move(call);
    handler(*error);
}

asio::awaitable<void> do_nothing(node_type&, quorate::office) { co_return; }

/// A stand-in for a node, whose first write fails.
struct electing_node {
    using executor_type = asio::io_context::executor_type;
    using command = int;
    using result = void;

    executor_type get_executor() const { return executor; }
    void async_propose(command, auto handler) {
        auto const error = ++writes == 1 ? error_code{errc::no_leader} : error_code{};
        asio::post(executor, asio::append(std::move(handler), error));
    }

    executor_type executor;
    int writes = 0;
};

/// Only the test's thread runs the contexts.
struct fixture {
    fixture() {
        BOOST_REQUIRE(!error_of(node.async_bootstrap(members, asio::use_future)));
        BOOST_REQUIRE(!error_of(node.async_lead(asio::use_future)));
    }
    fixture(fixture const&) = delete;
    fixture& operator=(fixture const&) = delete;
    ~fixture() { disk.join(); }

    void run_until(std::function<bool()> const& holds) {
        for (auto const end = steady::now() + patience; !holds(); io.run_one_for(10ms))
            if (end < steady::now()) BOOST_FAIL("the call does not complete");
    }
    template <class T>
    error_code error_of(std::future<T> future) {
        auto const shared = future.share();  // TSan needs the exception to stay until it is read
        run_until([&] { return shared.wait_for(0s) == std::future_status::ready; });
        try {
            static_cast<void>(shared.get());
            return {};
        } catch (boost::system::system_error const& e) {
            return e.code();
        }
    }

    /// Runs the call that has just begun with a handler that fills `seen`.
    void expect(char const* token, error_code const& error) {
        BOOST_TEST_INFO_SCOPE(token);
        BOOST_TEST(seen.calls == 0);
        run_until([&] { return seen.calls != 0; });
        BOOST_TEST(seen.calls == 1);
        BOOST_TEST(seen.error == error);
        BOOST_TEST(seen.thread == std::this_thread::get_id());
        seen = {};
    }
    /// As `expect`, for a handler that is bound to `other`.
    void expect_on_other(char const* token, error_code const& error) {
        BOOST_TEST_INFO_SCOPE(token);
        run_until([&] {
            BOOST_TEST_REQUIRE(seen.calls == 0);
            other.poll();
            return other.stopped();  // the call is work of `other` until its handler has run
        });
        other.restart();
        BOOST_TEST(seen.calls == 1);
        BOOST_TEST(seen.error == error);
        seen = {};
    }

    /// `call(token)` must complete with `error` each time.
    template <class Call>
    void check(char const* operation, errc code, Call call) {
        BOOST_TEST_INFO_SCOPE(operation);
        auto const error = code == errc::ok ? error_code{} : error_code{code};
        record const handler{&seen};

        call(handler);
        expect("a function", error);

        BOOST_TEST(error_of(call(asio::use_future)) == error);

        auto const step =
            call(asio::deferred)(asio::deferred(record_step{&seen}))(asio::use_future);
        expect("deferred, with a second step and use_future", error);

        error_code redirected;
        asio::co_spawn(io,
                       await(call(asio::redirect_error(asio::use_awaitable, redirected)),
                             &redirected, handler),
                       asio::detached);
        expect("use_awaitable with redirect_error", error);

        using any_handler = typename erased<decltype(call(asio::use_future))>::handler;
        call(any_handler{handler});
        expect("any_completion_handler", error);
        call(any_handler{asio::bind_executor(other, handler)});
        expect_on_other("any_completion_handler with an executor", error);

        int blocks = 0;
        asio::cancellation_signal signal;
        auto const bound = asio::bind_executor(
            other, asio::bind_allocator(counting_allocator<char>{blocks},
                                        asio::bind_cancellation_slot(
                                            signal.slot(), record_adapted{&seen, &blocks})));
        call(asio::as_tuple(asio::append(asio::prepend(asio::consign(bound, 0), 'a'), 0)));
        BOOST_TEST(blocks != 0);
        expect_on_other("all adapters", error);
        signal.emit(asio::cancellation_type::terminal);  // too late to have an effect

#if BOOST_VERSION >= 108600
        BOOST_TEST(error_of(call(asio::cancel_after(patience, asio::use_future))) == error);
        call(asio::cancel_at(steady::now() + patience, handler));
        expect("cancel_at", error);
#endif

        // Only the destruction of this object shows that a detached call has ended.
        auto share = std::make_shared<int>();
        std::weak_ptr<int> const pending = share;
        call(asio::consign(asio::detached, std::move(share)));
        run_until([&] { return pending.expired(); });
    }

    wal_test::temporary_directory directory;
    asio::io_context io;
    asio::io_context other;
    asio::executor_work_guard<asio::io_context::executor_type> work{io.get_executor()};
    asio::thread_pool disk{1};
    std::vector<quorate::first_member> members{{{1}, "127.0.0.1:0"}};
    node_type node{io.get_executor(), quorate_test::lone_node_options(directory.path(), disk)};
    completion seen;
};

}  // namespace

/// A row of the table: the error that a call completes with, and the call, which takes `token`.
#define QUORATE_ROW(error, ...) \
    check(#__VA_ARGS__, errc::error, [&](auto token) { return __VA_ARGS__; })

BOOST_FIXTURE_TEST_CASE(nodes, fixture) {
    auto const query = [](machine const& m) { return m.machine().sum; };
    machine::command const command{tally::add{1}};
    auto const alone = quorate::majority::of(1);
    quorate::wanted_membership<quorate::majority> const nobody;
    quorate::session session{node};

    QUORATE_ROW(already_running, node.async_bootstrap(members, std::move(token)));
    QUORATE_ROW(already_running, node.async_start(members, std::move(token)));
    QUORATE_ROW(already_running, node.async_join(std::move(token)));
    QUORATE_ROW(already_running, node.async_open(std::move(token)));
    QUORATE_ROW(ok, node.async_propose(command, std::move(token)));
    QUORATE_ROW(command_refused,
                node.async_propose(machine::command{tally::add{13}}, std::move(token)));
    QUORATE_ROW(ok, quorate::async_propose_until(node, command, patience, std::move(token)));
    QUORATE_ROW(ok, session.async_propose(tally::command{}, patience, std::move(token)));
    QUORATE_ROW(ok, node.async_read(query, std::move(token)));
    QUORATE_ROW(ok, node.async_read(query, quorate::at_least{node.seen()}, std::move(token)));
    QUORATE_ROW(ok, node.async_changes({}, std::move(token)));
    QUORATE_ROW(ok, node.async_membership(std::move(token)));
    QUORATE_ROW(configuration_invalid, node.async_change_membership(nobody, std::move(token)));
    QUORATE_ROW(ok, node.async_add({{1}, node.local_address()}, std::move(token)));
    QUORATE_ROW(unknown_node, node.async_remove({2}, std::move(token)));
    QUORATE_ROW(unknown_node, node.async_replace({2}, std::move(token)));
    QUORATE_ROW(configuration_invalid, node.async_adopt_rule({}, std::move(token)));
    QUORATE_ROW(ok, node.async_fall_back(alone, std::move(token)));
    QUORATE_ROW(ok, node.async_transfer_leadership({1}, std::move(token)));
    QUORATE_ROW(ok, node.async_take_snapshot(std::move(token)));
    QUORATE_ROW(ok, quorate::backups::async_take(node, std::move(token)));
    QUORATE_ROW(ok, node.async_wait(quorate::until::leading, std::move(token)));
    QUORATE_ROW(ok, node.async_lead(std::move(token)));
    BOOST_REQUIRE(!error_of(node.async_stop(asio::use_future)));
    QUORATE_ROW(not_running, node.async_stop(std::move(token)));
    QUORATE_ROW(ok, quorate::async_while_leading(node, &do_nothing, std::move(token)));
    quorate::autopilot pilot{node};
    QUORATE_ROW(not_running, pilot.async_start(members, std::move(token)));
}

BOOST_FIXTURE_TEST_CASE(a_packaged_function_does_not_run_on_the_nodes_thread, fixture) {
    auto const is_at_home = [&](quorate::error_code) {
        return io.get_executor().running_in_this_thread();
    };
    auto at_home = node.async_transfer_leadership({1}, asio::use_future(is_at_home));
    run_until([&] { return at_home.wait_for(0s) == std::future_status::ready; });
    BOOST_TEST(!at_home.get());
}

BOOST_FIXTURE_TEST_CASE(hosts_and_catalogs, fixture) {
    quorate::host<machine> host{io.get_executor(),
                                {.id = {1},
                                 .name = "tests",
                                 .directory = directory.path() + "/host",
                                 .disk = disk.get_executor()}};
    quorate::catalog catalog{host};
    BOOST_REQUIRE(!error_of(host.async_open(asio::use_future)));
    members[0].address = host.local_address();
    auto const groups = quorate::group_set::only({1});
    int backups = 0;
    auto const new_directory = [&] { return directory.path() + "/" + std::to_string(++backups); };

    QUORATE_ROW(already_running, host.async_open(std::move(token)));
    QUORATE_ROW(ok, host.async_create({1}, members, std::move(token)));
    QUORATE_ROW(ok, quorate::backups::async_take_all(host, new_directory(), std::move(token)));
    QUORATE_ROW(wrong_group, host.async_destroy({2}, std::move(token)));
    QUORATE_ROW(wrong_group, host.async_drop({2}, std::move(token)));

    QUORATE_ROW(no_configuration, catalog.async_create(groups, 1, std::move(token)));
    QUORATE_ROW(no_configuration, catalog.async_destroy(groups, std::move(token)));
    QUORATE_ROW(no_configuration, catalog.async_set_replicas(groups, 1, std::move(token)));
    QUORATE_ROW(no_configuration,
                catalog.async_set_host({1}, quorate::host_state::active, std::move(token)));
    QUORATE_ROW(no_configuration, catalog.async_pause(true, std::move(token)));
    QUORATE_ROW(no_configuration, catalog.async_choose_copy(groups, {1}, std::move(token)));
    QUORATE_ROW(no_configuration, catalog.async_backup(std::move(token)));
    QUORATE_ROW(no_configuration, catalog.async_groups(std::move(token)));
    QUORATE_ROW(no_configuration, catalog.async_locate({1}, std::move(token)));

    BOOST_REQUIRE(!error_of(host.async_stop(asio::use_future)));
    QUORATE_ROW(not_running, host.async_stop(std::move(token)));
    QUORATE_ROW(ok, host.async_wait_stopped(std::move(token)));
    QUORATE_ROW(not_running, catalog.async_adopt({}, {}, std::move(token)));
    QUORATE_ROW(not_running, catalog.async_rebuild({}, {}, std::move(token)));
}

BOOST_FIXTURE_TEST_CASE(clients_and_servers, fixture) {
    quorate::server server{node, {.listen = "127.0.0.1:0", .log = [](std::string_view) {}}};
    quorate::client<tally> client{io.get_executor(),
                                  {.servers = {server.local_address()},
                                   .timeout = patience,
                                   .silence = patience,
                                   .connect_timeout = patience}};

    QUORATE_ROW(ok, client.async_propose(tally::command{}, std::move(token)));
    QUORATE_ROW(ok, client.async_read(tally::total{}, std::move(token)));
    QUORATE_ROW(ok, client.async_watch(tally::total{}, -1, std::move(token)));
    QUORATE_ROW(request_invalid, client.async_time(std::move(token)));
    QUORATE_ROW(ok, client.async_close(std::move(token)));
    QUORATE_ROW(ok, server.async_stop(std::move(token)));
}

#undef QUORATE_ROW

BOOST_FIXTURE_TEST_CASE(a_busy_session_answers_on_the_nodes_executor, fixture) {
    quorate::session session{node};
    auto first = session.async_propose(tally::command{}, patience, asio::use_future);
    auto const second = session.async_propose(tally::command{}, patience, asio::deferred)(
        asio::deferred(record_step{&seen}))(asio::use_future);
    expect("use_future", errc::session_busy);
    auto const error = error_of(std::move(first));
    BOOST_TEST(!error);
}

BOOST_FIXTURE_TEST_CASE(the_patience_of_a_deferred_write_counts_from_its_start, fixture) {
    electing_node electing{io.get_executor()};
    auto write = quorate::async_propose_until(electing, 1, 2s, asio::deferred);
    io.run_for(2s);
    std::move(write)(record{&seen});
    expect("deferred", {});
}

BOOST_FIXTURE_TEST_CASE(a_handler_may_be_bound_to_an_old_strand, fixture) {
    asio::io_context::strand const strand{other};
    node.async_lead(asio::bind_executor(strand, record{&seen}));
    expect_on_other("io_context::strand", {});
}

BOOST_FIXTURE_TEST_CASE(a_refusal_does_not_wait_for_the_nodes_context, fixture) {
    machine::command const refused{tally::add{13}};
    auto const future = node.async_propose(refused, asio::use_future);
    BOOST_TEST((future.wait_for(patience) == std::future_status::ready));
    node.async_propose(refused, asio::bind_executor(other, record{&seen}));
    other.poll();
    BOOST_TEST(seen.error == error_code{errc::command_refused});
}

#if BOOST_VERSION >= 108600
BOOST_FIXTURE_TEST_CASE(a_deadline_cancels_the_call_of_a_future, fixture) {
    auto stop = node.async_wait(quorate::until::stopped, asio::cancel_after(1ms, asio::use_future));
    BOOST_TEST(error_of(std::move(stop)) == error_code{errc::cancelled});
}
#endif

BOOST_AUTO_TEST_SUITE_END()
