// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <programs/locks/locks.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/testing/timed_machine.hpp>
#include <stdexcept>
#include <string_view>
#include <support/lease_table.hpp>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(testing_timed_machine)

using namespace quorate;
using namespace std::chrono_literals;
using quorate_test::lease_table;

namespace {

/// Rings at each multiple of its period, as often as it was told.
struct bell {
    struct start {
        duration period{};
        std::uint32_t rings = 0;
    };
    using command = std::variant<start, with_time>;

    void apply(start const& s, context const& at) {
        left = s;
        due = at.now + s.period;
    }
    std::optional<cluster_time> next_deadline() const {
        return left.rings != 0 ? std::optional{due} : std::nullopt;
    }
    void on_deadline(context const& at) {
        rung.push_back(at.now);
        due += left.period;
        --left.rings;
    }

    start left;
    cluster_time due;
    std::vector<cluster_time> rung;
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_lease_ends_when_its_time_has_passed) {
    quorate::testing::timed_machine<locks> m;
    auto const claim = m.apply(locks::acquire{"door", "anna", 10'000, ""});
    BOOST_TEST((claim && claim->token != 0));
    m.advance(9s);
    BOOST_TEST(m.apply(locks::renew{"door", "anna"}).has_value());
    m.advance(10s);
    BOOST_TEST(!m.machine().answer(locks::holder{"door"}));
}

// Logs of the first release must replay to the same state.
BOOST_AUTO_TEST_CASE(locks_remember_released_claims_from_release_2_on_and_not_for_ever) {
    auto const returns = [](unsigned release, quorate::duration after, int others) {
        locks m;
        quorate::context at{.place = {}, .release = release};
        m.apply(locks::release{"door", "anna"}, at);
        at.now += after;
        for (int i = 0; i < others; ++i) m.apply(locks::release{"door", std::to_string(i)}, at);
        return m.apply(locks::acquire{"door", "anna", 10'000, ""}, at).has_value();
    };
    BOOST_TEST(returns(1, 1s, 0));
    BOOST_TEST(!returns(2, 59min, 9'999));
    BOOST_TEST(returns(2, 60min, 0));
    BOOST_TEST(returns(2, 1s, 10'000));
}

BOOST_AUTO_TEST_CASE(each_command_sees_the_time_and_has_its_own_result) {
    testing::timed_machine<lease_table> m;
    BOOST_CHECK(m.apply(lease_table::grant{1, 5s}) == cluster_time{});
    m.advance(5s - 1ns);
    BOOST_CHECK(m.apply(lease_table::read_time{}) == cluster_time{5s - 1ns});
    BOOST_TEST(m.apply(lease_table::renew{1, 1s}));
    BOOST_TEST(!std::get<bool>(m.apply(lease_table::command{lease_table::renew{2, 1s}})));
    BOOST_TEST(m.machine().deadline_calls == 0U);
}

BOOST_AUTO_TEST_CASE(each_deadline_fires_at_its_own_time) {
    testing::timed_machine<bell> m;
    m.apply(bell::start{2s, 9});
    m.advance(6s);
    m.advance(1s);
    BOOST_CHECK(
        (m.machine().rung == std::vector{cluster_time{2s}, cluster_time{4s}, cluster_time{6s}}));
    BOOST_CHECK(m.now() == cluster_time{7s});
}

BOOST_AUTO_TEST_CASE(on_deadline_is_called_again_while_something_is_due) {
    testing::timed_machine<bell> m;
    m.advance(5s);
    m.apply(bell::start{-1s, 3});
    m.advance(0s);
    BOOST_CHECK(m.machine().rung == std::vector(3, cluster_time{5s}));
}

BOOST_AUTO_TEST_CASE(a_deadline_that_does_not_move_is_reported) {
    testing::timed_machine<bell> m;
    m.apply(bell::start{0s, 1'000'000});
    BOOST_CHECK_EXCEPTION(m.advance(1s), std::runtime_error, [](auto const& e) {
        return std::string_view{e.what()}.find("is still due at 0 ns") != std::string_view::npos;
    });
}

BOOST_AUTO_TEST_CASE(what_a_node_would_refuse_and_bad_durations_throw) {
    testing::timed_machine<locks> m;
    BOOST_CHECK_THROW(m.apply(locks::acquire{"door", "", 10'000, ""}), std::invalid_argument);
    BOOST_CHECK_THROW(m.apply(with_time{cluster_time{1s}}), std::invalid_argument);
    BOOST_CHECK_THROW(m.advance(-1ns), std::invalid_argument);
    BOOST_CHECK_THROW(m.advance(duration::max()), std::invalid_argument);
    BOOST_CHECK(m.now() == cluster_time{});
}

BOOST_AUTO_TEST_CASE(a_machine_may_be_in_sessions) {
    testing::timed_machine<sessions<lease_table>> m;
    m.advance(1s);
    BOOST_CHECK(m.apply(lease_table::grant{1, 5s}).what == cluster_time{1s});
    m.advance(1h);
    BOOST_CHECK(m.machine().machine().ended.at(1) == cluster_time{6s});
}

BOOST_AUTO_TEST_SUITE_END()
