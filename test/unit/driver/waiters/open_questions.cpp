// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/driver/detail/waiters/open_questions.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(driver_waiters_open_questions)

using namespace quorate;

namespace {

struct asked {
    std::string calls;
    void ask(node_id id, std::string const& address) {
        calls += std::to_string(id.value) + "@" + address + " ";
    }
};

constexpr instant start{};
failure const fine{};

peer_identity answer(std::uint64_t id, incarnation store, char const* at) {
    return {{{id}, store}, {1}, {}, at, {}, at};
}

}  // namespace

BOOST_AUTO_TEST_CASE(each_is_asked_until_the_right_one_answers) {
    driver::open_questions all;
    BOOST_TEST(all.missing() == "");
    all.add({2}, "b", {});
    all.add({3}, "c", {3, 3});
    asked network;
    all.ask(network, start);
    all.ask(network, start);
    BOOST_TEST(network.calls == "2@b 3@c ");
    BOOST_TEST((start < all.next() && all.next() < start + std::chrono::seconds{1}));
    all.take({2}, answer(2, {7, 7}, "elsewhere"), fine);  // to an earlier question
    all.take({2}, answer(2, {7, 7}, "b"), {errc::wrong_cluster, "another cluster"});
    BOOST_TEST(all.missing() == "membership change: cannot reach node 2 at b: another cluster");
    BOOST_TEST((all.refusal() == errc::wrong_cluster));
    all.take({2}, answer(2, {7, 7}, "b"), fine);
    BOOST_TEST((all.store_of({2}) == incarnation{7, 7}));
    all.take({3}, answer(3, {4, 4}, "c"), fine);
    BOOST_TEST(all.missing().find("answers there instead of") != std::string::npos);
    BOOST_TEST((all.refusal() == errc::ok));
    network.calls.clear();
    all.ask(network, all.next());
    BOOST_TEST(network.calls == "3@c ");
    all.take({3}, answer(3, {3, 3}, "c"), fine);
    BOOST_TEST(all.missing() == "");
    BOOST_TEST((all.next() == instant::max()));
}

BOOST_AUTO_TEST_SUITE_END()
