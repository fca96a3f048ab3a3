// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <optional>
#include <quorate/driver/detail/waiters/transfer_drain.hpp>
#include <quorate/driver/detail/waiters/write_waiters.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_waiters_transfer_drain)

// (rule: transfer-drains-writes)
using namespace quorate;
using namespace std::chrono_literals;

namespace {

struct machine {
    using command = std::string;
    using result = std::string;
    static result apply(command c) { return c; }
    void save(writer& /*out*/) const {}
    void load(reader& /*in*/) {}
};
constexpr auto traits = driver::traits_of<machine>();
constexpr std::array<member_id, 2> both{{{{1}, {1, 1}}, {{2}, {2, 2}}}};
constexpr instant began = instant{} + 10s;

/// The core and the endpoint of one of two members. The first one leads, and began a transfer.
struct member {
    struct voter_list {
        static auto const& members() { return both; }
    };
    struct timeouts {
        duration election_timeout = 1s;
    };
    struct stalls {
        bool disk = false;
        bool machine = false;
    };

    explicit member(std::size_t at) : position{at} {
        auto& peers = std::get<core::leader>(office).peers;
        peers.resize(2);
        peers[1].active = true;
    }
    member const& state() const { return *this; }
    bool is_self(std::size_t at) const { return at == position; }
    member_id self() const { return both.at(position); }
    static member_id leader() { return both[0]; }
    static term current_term() { return {3}; }
    static start_number start() { return {1}; }
    static stalls stalled() { return {}; }
    static bool reaches(member_id) { return true; }
    bool send(parcel&& p) { return sent.push_back(p.message), true; }

    std::size_t position;
    timeouts options;
    voter_list voters;
    std::variant<core::leader> office;
    std::optional<core::transfer_order> transfer{{both[1], began + 1s}};
    std::vector<message> sent;
};

struct draining {
    draining() {
        BOOST_TEST(drain.hold(timeout_now, leader, leader));
        BOOST_TEST_REQUIRE(leader.sent.size() == 1U);
        writes.drain().receive(leader.sent[0], follower, began);
    }
    bool releases(bool has_writes, instant now) {
        drain.advance(has_writes, leader, now, leader);
        return leader.sent.back() == timeout_now;
    }
    /// Gives the follower a write whose caller does not want to wait for a leader.
    void write(instant now) {
        auto const note = [this](error_code ec, driver::write_result) { ends.push_back(ec); };
        driver::gathered calls;
        calls.writes.push_back({{driver::make_operation<error_code, driver::write_result>(
            note, context.get_executor())}});
        BOOST_TEST(history.budget.take_for_caller(0));
        writes.begin_batch(now);
        writes.forward(calls, follower, now + 5s, now + 2s, follower);
        context.restart();
        context.poll();
    }

    boost::asio::io_context context;
    member leader{0};
    member follower{1};
    message timeout_now{both[0], both[1], {3}, {1}, messages::timeout_now{}};
    driver::transfer_drain drain;
    driver::write_history history{{10, 100}};
    driver::write_waiters writes{traits, history};
    std::vector<error_code> ends;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(the_leader_waits_for_the_writes_of_all_members, draining) {
    BOOST_TEST(!releases(false, began));
    writes.drain().advance(true, follower, began, follower);
    BOOST_TEST(follower.sent.empty());
    writes.drain().advance(false, follower, began, follower);
    drain.receive(follower.sent.at(0), leader, began);
    BOOST_TEST(!releases(true, began));
    BOOST_TEST(releases(false, began));
    BOOST_TEST(!drain.hold(timeout_now, leader, leader));  // a repetition leaves at once
}

BOOST_FIXTURE_TEST_CASE(a_silent_member_costs_half_an_election_timeout, draining) {
    BOOST_TEST((drain.deadline() == began + 500ms));
    BOOST_TEST(!releases(false, began + 499ms));
    BOOST_TEST(releases(false, began + 500ms));
}

BOOST_FIXTURE_TEST_CASE(a_transfer_that_has_ended_starts_no_campaign, draining) {
    leader.transfer.reset();
    BOOST_TEST(!releases(false, began + 1s));
    BOOST_TEST(drain.empty(began + 1s));
}

BOOST_FIXTURE_TEST_CASE(no_write_overtakes_one_that_met_the_pause, draining) {
    write(began + 999ms);
    BOOST_TEST(follower.sent.empty());
    write(began + 1s);  // the transfer has failed
    BOOST_TEST(follower.sent.size() == 1U);
    BOOST_TEST((ends == std::vector<error_code>{errc::transfer_in_progress}));
    BOOST_TEST(!writes.awaits_leader());
}

BOOST_AUTO_TEST_SUITE_END()
