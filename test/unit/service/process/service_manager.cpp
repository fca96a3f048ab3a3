// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/local/datagram_protocol.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <filesystem>
#include <quorate/service/detail/process/service_manager.hpp>
#include <string>
#include <support/temporary_directory.hpp>

BOOST_AUTO_TEST_SUITE(service_process_service_manager)

using quorate::service::service_manager;

#ifdef __linux__  // other systems report a full queue as an error, and have no systemd
BOOST_AUTO_TEST_CASE(states_wait_in_order_while_the_queue_is_full) {
    using protocol = boost::asio::local::datagram_protocol;
    wal_test::temporary_directory const directory;
    auto const path = directory.path() + "/notify";
    boost::asio::io_context context;
    protocol::socket systemd{context, protocol::endpoint{path}};
    service_manager manager{context, path.c_str()};
    constexpr int states = 2000;  // more than the queue holds
    for (int i = 0; i < states; ++i) manager.notify("STATUS=" + std::to_string(i));
    for (int i = 0; i < states; ++i) {
        while (systemd.available() == 0)
            BOOST_REQUIRE(context.run_one_for(std::chrono::seconds{30}) != 0);
        std::string state(100, '\0');
        state.resize(systemd.receive(boost::asio::buffer(state)));
        BOOST_REQUIRE(state == "STATUS=" + std::to_string(i));
    }
}

BOOST_AUTO_TEST_CASE(a_manager_that_binds_its_path_again_gets_the_next_state) {
    using protocol = boost::asio::local::datagram_protocol;
    wal_test::temporary_directory const directory;
    auto const path = directory.path() + "/notify";
    boost::asio::io_context context;
    service_manager manager{context, path.c_str()};
    for (std::string const state : {"READY=1", "STOPPING=1"}) {
        std::filesystem::remove(path);
        protocol::socket const systemd{context, protocol::endpoint{path}};
        manager.notify(state);
        context.restart();
        context.run();
        BOOST_TEST(systemd.available() == state.size());
    }
}
#endif

BOOST_AUTO_TEST_CASE(without_a_usable_socket_nothing_waits_or_throws) {
    wal_test::temporary_directory const directory;
    boost::asio::io_context context;
    for (auto const& path : {std::string{}, directory.path() + "/none", std::string(200, '/')}) {
        service_manager manager{context, path.c_str()};
        manager.notify("READY=1");
        context.restart();
        BOOST_TEST(context.poll() == 0U);
    }
}

BOOST_AUTO_TEST_SUITE_END()
