// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Clients of a real server: what the two must agree on, and rights and TLS.
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <future>
#include <optional>
#include <quorate.hpp>
#include <quorate/client.hpp>
#include <quorate/client_tls.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/server.hpp>
#include <quorate/with_tls.hpp>
#include <string>
#include <support/authority.hpp>
#include <support/lone_node.hpp>
#include <support/order_book.hpp>
#include <support/temporary_directory.hpp>
#include <thread>
#include <utility>
#include <variant>

BOOST_AUTO_TEST_SUITE(client_calls)

using namespace std::chrono_literals;
namespace asio = boost::asio;
using client_test::order_book;
using quorate::errc;
using quorate::error_code;

namespace {

using client = quorate::client<order_book>;

/// One node and its server, on a thread of their own. The clients use that thread, too.
struct served {
    explicit served(quorate::server_options o = {}) {
        node.emplace(io.get_executor(), quorate_test::lone_node_options(directory.path(), disk));
        o.listen = "127.0.0.1:0";
        o.trust_network = true;
        server.emplace(*node, std::move(o));
        address = server->local_address();
        thread = std::thread{[this] { io.run(); }};
        node->async_bootstrap({{{1}, "127.0.0.1:0"}}, asio::use_future).get();
    }
    ~served() {
        node->async_stop(asio::use_future).get();
        io.stop();
        thread.join();
    }
    /// On a slow host, only the test's own deadlines shall pass.
    template <class M = order_book>
    quorate::client<M> connect(quorate::client_options o = {}) {
        if (o.servers.empty()) o.servers = {address};
        o.timeout = o.silence = o.connect_timeout = 2min;
        return {io.get_executor(), o};
    }
    std::string localhost() const { return "localhost" + address.substr(address.find(':')); }

    wal_test::temporary_directory directory;
    asio::thread_pool disk{1};
    asio::io_context io;
    asio::executor_work_guard<asio::io_context::executor_type> work{io.get_executor()};
    std::optional<quorate::node<quorate::sessions<order_book>>> node;
    std::optional<quorate::server> server;
    std::string address;
    std::thread thread;
};

template <class T>
error_code error_of(std::future<T> call) try {
    call.get();
    return {};
} catch (boost::system::system_error const& e) {
    return e.code();
}
error_code write_error(client c) { return error_of(c.async_propose({0, 1}, asio::use_future)); }
error_code read_error(client c) {
    return error_of(c.async_read(order_book::total{}, asio::use_future));
}
bool is(error_code const& ec, errc wanted, std::string const& text) {
    bool const fits = ec == wanted && quorate::message_of(ec).find(text) != std::string::npos;
    if (!fits) BOOST_TEST_MESSAGE(ec.value() << ": " << quorate::message_of(ec));
    return fits;
}
std::string secret_file(std::string const& path, std::string const& text) {
    std::ofstream{path} << text;
    std::filesystem::permissions(path, std::filesystem::perms::owner_all);
    return path;
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_program_with_plain_threads_uses_futures) {
    served s;
    auto const address = s.localhost();

    asio::thread_pool pool{1};
    quorate::client<order_book> book{pool.get_executor(), {.servers = {address}}};
    std::future<std::uint64_t> first = book.async_propose({0, 1}, asio::use_future);
    std::future<std::uint64_t> second = book.async_propose({0, 2}, 2min, asio::use_future);
    auto const places = std::pair{first.get(), second.get()};  // throws after an error
    book.async_close(asio::use_future).get();
    pool.join();

    BOOST_TEST((places == std::pair<std::uint64_t, std::uint64_t>{1, 2}));
}

BOOST_AUTO_TEST_CASE(reads_and_watches_see_the_writes_of_another_client) {
    served s;
    auto writer = s.connect({.use_sessions = false});
    auto reader = s.connect();
    order_book::total const total;
    auto changed = reader.async_watch(total, 0, asio::use_future);
    BOOST_TEST(reader.async_read(total, asio::use_future).get() == 0U);
    BOOST_TEST(writer.async_propose({3, 9}, asio::use_future).get() == 1U);
    BOOST_TEST(changed.get() == 1U);
    BOOST_TEST(reader.async_watch(total, 0, asio::use_future).get() == 1U);
    BOOST_TEST(is(error_of(reader.async_watch(total, 1, 100ms, asio::use_future)), errc::timed_out,
                  s.address));

    auto const position = writer.seen();
    BOOST_TEST((position.cluster == s.node->status().cluster && position.at.value != 0));
    BOOST_TEST(reader.async_read(total, quorate::at_least{position}, asio::use_future).get() == 1U);
    BOOST_TEST(reader.async_read(total, quorate::within{1h}, asio::use_future).get() == 1U);
    quorate::at_least const foreign{{{1, 1}, {1}}};
    BOOST_TEST(
        (error_of(reader.async_read(total, foreign, asio::use_future)) == errc::wrong_cluster));
    BOOST_TEST(reader.async_read(order_book::runs_of{3}, asio::use_future).get().at(0).last == 9U);
    BOOST_TEST((error_of(reader.async_read(order_book::runs_of{99}, asio::use_future)) ==
                errc::machine_failed));
}

// (rule: abandoned-number-is-filled)
BOOST_AUTO_TEST_CASE(a_refused_write_does_not_hold_up_the_later_ones) {
    served s;
    auto book = s.connect();
    auto refused = book.async_propose({99, 1}, asio::use_future);
    BOOST_TEST(book.async_propose({0, 1}, asio::use_future).get() == 1U);
    auto const why = error_of(std::move(refused));
    BOOST_TEST((why == errc::command_refused));
    BOOST_TEST(quorate::message_of(why) == "no such client");
}

BOOST_AUTO_TEST_CASE(other_types_are_refused) {
    struct other {
        using command = std::string;
        using result = void;
    };
    served s;
    auto wrong = s.connect<other>();
    BOOST_TEST(is(error_of(wrong.async_propose("x", asio::use_future)), errc::wrong_policies,
                  "other types"));
}

BOOST_AUTO_TEST_CASE(a_token_gives_its_right_and_no_more) {
    wal_test::temporary_directory const files;
    std::string const reads(32, 'r');
    std::string const writes(32, 'w');
    served s{
        {.access = secret_file(files.path() + "/access",
                               "reader read token " + reads + "\nwriter write token " + writes)}};
    BOOST_TEST(is(read_error(s.connect()), errc::not_authenticated, "needs a token"));
    BOOST_TEST(is(read_error(s.connect({.token = "guess"})), errc::not_authenticated, "no such"));
    BOOST_TEST(!read_error(s.connect({.token = reads})));
    BOOST_TEST(is(write_error(s.connect({.token = reads})), errc::access_denied, "write"));
    BOOST_TEST(!write_error(s.connect({.token = writes})));
}

BOOST_AUTO_TEST_CASE(tls_verifies_the_authority_and_the_host) {
    tls_test::authority const ours;
    tls_test::authority const theirs;
    auto const files = ours.make("server", "DNS:localhost");
    served s{{.tls = quorate::with_tls{files.certificate, files.key}}};
    quorate::client_tls const tls{files.authorities};
    BOOST_TEST(!write_error(s.connect({.servers = {s.localhost()}, .tls = tls})));
    BOOST_TEST(is(write_error(s.connect({.tls = tls})), errc::certificate_invalid, "mismatch"));
    quorate::client_tls const others{theirs.make("other", "DNS:localhost").authorities};
    for (auto const& wrong : {others, quorate::client_tls{}})
        BOOST_TEST(is(write_error(s.connect({.servers = {s.localhost()}, .tls = wrong})),
                      errc::certificate_invalid, "was rejected"));
    BOOST_TEST(is(write_error(s.connect()), errc::wrong_version, "TLS"));

    served plain;
    BOOST_TEST(is(write_error(plain.connect({.tls = tls})), errc::certificate_invalid, "TLS"));
    BOOST_CHECK_THROW(plain.connect({.tls = quorate::client_tls{ours.path("missing")}}),
                      boost::system::system_error);
}

BOOST_AUTO_TEST_CASE(a_client_certificate_gives_the_right_of_its_name) {
    tls_test::authority const ca;
    auto const files = ca.make("server", "IP:127.0.0.1");
    auto const own = ca.make("alice", "DNS:alice");
    served s{{.access = secret_file(ca.path("access"), "alice write certificate alice"),
              .tls = quorate::with_tls{files.certificate, files.key, files.authorities}}};
    quorate::client_options options;
    options.tls = quorate::client_tls{own.authorities, own.certificate, own.key};
    BOOST_TEST(!write_error(s.connect(options)));
    BOOST_TEST(is(write_error(s.connect({.tls = quorate::client_tls{own.authorities}})),
                  errc::certificate_invalid, "rejected this client"));
    quorate::client_tls const unnamed{own.authorities, files.certificate, files.key};
    BOOST_TEST(is(write_error(s.connect({.tls = unnamed})), errc::not_authenticated, "no line"));
    BOOST_TEST(is(write_error(s.connect({.servers = {s.localhost()}, .tls = options.tls})),
                  errc::certificate_invalid, "mismatch"));
}

BOOST_AUTO_TEST_SUITE_END()
