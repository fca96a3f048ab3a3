// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What released programs write is there, and means what it did. (test/released has whole ones.)
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/strand.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/test/unit_test.hpp>
#include <concepts>
#include <cstdint>
#include <quorate.hpp>
#include <quorate/client.hpp>  // after the former name `write`, g++ would warn that it is shadowed
#include <quorate/crc32c.hpp>
#include <quorate/effects.hpp>
#include <quorate/log_stores/memory.hpp>
#include <quorate/splitmix64.hpp>
#include <quorate/transports/in_process.hpp>
#include <quorate/uuid_text.hpp>
#include <string>
#include <vector>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_former_names)

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"

using namespace quorate_test;
namespace asio = boost::asio;

BOOST_AUTO_TEST_CASE(a_node_is_founded_and_says_why_it_stopped) {
    cluster c{1};
    c.make(1);
    outcome_of_call<quorate::start_report> start;
    c[1].async_found(c.list(), c.everyone(), start.handler());
    BOOST_REQUIRE(c.until([&] { return start.calls != 0; }));
    BOOST_TEST(!start.ec);
    BOOST_TEST((start.value.kind == quorate::start_kind::founded));

    outcome_of_call<std::string> end;
    c[1].async_wait_stopped(end.handler());
    c[1].async_stop([](error_code) {});
    BOOST_REQUIRE(c.until([&] { return end.calls != 0; }));
    BOOST_TEST(!end.ec);
    BOOST_TEST(end.value == "");
}

BOOST_AUTO_TEST_CASE(a_report_tells_the_same_by_both_names) {
    cluster c{1};
    BOOST_REQUIRE(c.start());
    outcome_of_call<quorate::membership_report<quorate::majority>> report;
    c[1].async_membership(report.handler());
    BOOST_REQUIRE(c.until([&] { return report.calls != 0; }));
    auto const& member = report.value.members[0];
    BOOST_TEST((member.answers == quorate::answering::yes));
    BOOST_TEST((member.answers == member.reachable));
    BOOST_TEST(!member.impostor);
}

// A bundle of policies from before there were snapshots, observers and places for what may block.
struct former_bundle {
    using executor = asio::io_context::executor_type;
    using quorum = quorate::majority;
    using terms = quorate::sequential_terms;
    using log_store = quorate::log_stores::memory;
    using transport = quorate::transports::in_process;
    using clock = quorate::clocks::steady;
    using entropy = quorate::system_entropy;
};
static_assert(
    std::constructible_from<quorate::node<counter, former_bundle>, former_bundle::executor,
                            quorate::node_options<former_bundle>>);

BOOST_AUTO_TEST_CASE(what_moved_is_found_at_its_former_place) {
    static_assert(std::same_as<quorate::effects, quorate::core::effects>);
    static_assert(quorate::log_appender<quorate::log_stores::memory>);
    std::uint64_t now = 1;
    std::uint64_t before = 1;
    BOOST_TEST(quorate::splitmix64(before) == quorate::codecs::splitmix64(now));
    BOOST_TEST(quorate::crc32c(0, {}) == quorate::codecs::crc32c(0, {}));
    BOOST_TEST(quorate::to_text(quorate::cluster_id{}) == "none");
}

// `node_options::disk` takes the executors of both, and so does a strand on it.
BOOST_AUTO_TEST_CASE(what_may_block_runs_in_a_pool_or_in_a_context) {
    asio::thread_pool pool{1};
    asio::io_context context{1};
    std::vector<int> ran;
    quorate::blocking_executor where = pool.get_executor();
    asio::post(where, [&] { ran.push_back(1); });
    asio::post(asio::strand<quorate::blocking_executor>{where}, [&] { ran.push_back(2); });
    pool.join();
    where = context.get_executor();
    asio::post(where, [&] { ran.push_back(3); });
    asio::post(asio::strand<quorate::blocking_executor>{where}, [&] { ran.push_back(4); });
    BOOST_TEST(ran.size() == 2U);
    context.run();
    BOOST_TEST((ran == std::vector{1, 2, 3, 4}));
}

#pragma GCC diagnostic pop

BOOST_AUTO_TEST_SUITE_END()
