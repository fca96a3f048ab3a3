// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What a child of fork, which has all descriptors, can keep or take from its parent.
#ifdef __linux__

#include <sys/wait.h>
#include <unistd.h>
#include <boost/test/unit_test.hpp>
#include <csignal>
#include <quorate/log_stores/posix_files.hpp>
#include <quorate/service/detail/port/any_tls.hpp>
#include <quorate/service/detail/port/client_stream.hpp>
#include <quorate/service/detail/port/listener.hpp>
#include <support/reserved_address.hpp>
#include <support/temporary_directory.hpp>
#include "station.hpp"

BOOST_AUTO_TEST_SUITE(net_forks)

using namespace net_test;
using log_stores::posix_files;

namespace {

/// A child that has called `work`, and then stays stopped until this object is destroyed.
class stopped_child {
public:
    template <class Work>
    explicit stopped_child(Work work) {
        if (pid_ == 0) {
            work();
            ::_exit(::raise(SIGSTOP));
        }
        BOOST_REQUIRE((pid_ > 0 && ::waitpid(pid_, nullptr, WUNTRACED) == pid_));
    }
    stopped_child(stopped_child const&) = delete;
    stopped_child& operator=(stopped_child const&) = delete;
    ~stopped_child() {
        ::kill(pid_, SIGKILL);
        ::waitpid(pid_, nullptr, 0);
    }

private:
    ::pid_t pid_ = ::fork();
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_child_neither_releases_nor_keeps_a_lock) {
    wal_test::temporary_directory const directory;
    auto const path = directory.path() + "/lock";
    posix_files files;
    posix_files::file lock;
    posix_files::file second;
    BOOST_REQUIRE(!files.lock(path, lock));
    stopped_child const destroying{[&] { lock = {}; }};
    stopped_child const keeping{[] {}};
    BOOST_TEST((files.lock(path, second).code == errc::store_locked));
    lock = {};
    BOOST_TEST(!files.lock(path, second));
}

BOOST_AUTO_TEST_CASE(a_child_keeps_neither_the_port_nor_the_connections_of_a_node) {
    io_context ctx;
    auto const address = quorate_test::reserved_address();
    station a{ctx, identity(1), quick(address)};
    station b{ctx, identity(2)};
    a.end.connect({2}, b.at());
    b.end.connect({1}, address);
    BOOST_REQUIRE(run_until(ctx, [&] { return b.seen.peers.size() == 2; }));
    stopped_child const child{[] {}};
    a.end.close();
    BOOST_TEST(run_until(ctx, [&] { return b.seen.lost.size() == 2 && !b.seen.down.empty(); }));
    station const again{ctx, identity(1), quick(address)};
}

BOOST_AUTO_TEST_CASE(a_child_keeps_no_client_port) {
    io_context ctx;
    auto const address = quorate_test::reserved_address();
    service::basic_listener first{ctx.get_executor()};
    service::basic_listener second{ctx.get_executor()};
    BOOST_REQUIRE(!first.listen("--client", address, "clients"));
    stopped_child const child{[] {}};
    first.close();
    BOOST_TEST(!second.listen("--client", address, "clients"));
}

BOOST_AUTO_TEST_CASE(a_child_neither_ends_nor_keeps_a_client_connection) {
    io_context ctx;
    boost::asio::ip::tcp::acceptor port{ctx, {boost::asio::ip::address_v4::loopback(), 0}};
    stranger client{ctx, to_text(port.local_endpoint())};
    client.socket.non_blocking(true);
    service::basic_client_stream<raw_socket, service::any_tls_session> served{port.accept(), {}};
    stopped_child const closing{[&] { served.close_now(); }};
    stopped_child const keeping{[] {}};
    BOOST_TEST(!client.is_closed());
    served.close_now();
    BOOST_TEST(run_until(ctx, [&] { return client.is_closed(); }));
}

BOOST_AUTO_TEST_SUITE_END()

#endif
