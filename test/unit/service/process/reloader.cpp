// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <csignal>
#include <future>
#include <quorate/service/detail/process/reloader.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(service_process_reloader)

using quorate::service::reloader;

BOOST_AUTO_TEST_CASE(a_slow_load_blocks_no_handler_and_loses_no_signal) {
    static constexpr std::chrono::seconds patience{20};
    boost::asio::io_context network;
    quorate::service::server_log log{"test"};
    reloader files{network, log};
    std::promise<void> release;
    auto const released = release.get_future();
    auto const load = [&]() -> std::string {
        return released.wait_for(patience) == std::future_status::ready ? "" : "never released";
    };
    int loads = 0;
    files.watch({.option = "--users", .files = {{}, load}, .loaded = [&] { ++loads; }});
    reloader::running const running{files};
    for (int i = 0; i != 2; ++i) {
        BOOST_REQUIRE(std::raise(SIGHUP) == 0);
        BOOST_REQUIRE(network.poll() != 0U);
        files.poll();
    }
    BOOST_TEST(loads == 0);
    release.set_value();
    while (loads != 2) BOOST_REQUIRE(network.run_one_for(patience) == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
