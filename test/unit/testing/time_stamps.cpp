// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The stamps that the conformance kits give to timed machines.
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/deadlines.hpp>
#include <quorate/testing/detail/time_stamps.hpp>
#include <quorate/testing/durable_machine_suite.hpp>
#include <quorate/testing/state_machine_suite.hpp>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(testing_time_stamps)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

enum class mistake : std::uint8_t {
    none,
    saves_no_deadlines,
    keeps_due_deadlines,
    throws_at_deadlines,
    batches_without_time,
    stores_no_time,
    stores_time_at_once,
    stores_no_deadlines,
    skips_turns_without_commands,
};

struct database {
    machine_position at;
    cluster_time now;
    quorate::deadlines<std::uint32_t> alarms;
    std::uint32_t rung = 0;
};

/// A durable, timed machine that takes batches. It has one mistake at a time.
class alarms {
public:
    using command = std::variant<std::uint32_t, with_time>;  ///< an alarm in so many hours
    using result = cluster_time;

    alarms(mistake what, database& disk) : what_{what}, disk_{&disk}, state_{disk} {}
    alarms fresh() const {
        auto m = *this;
        m.state_ = {};
        return m;
    }

    /// Throws if it gets a stamp.
    result apply(command const& c) {
        auto const hours = std::get<0>(c);
        has_applied_ = true;
        state_.alarms.set(hours, state_.now + hours * 1h);
        return state_.now;
    }
    void apply(std::span<command> commands, std::span<result> results) {
        for (std::size_t i = 0; i < commands.size(); ++i) results[i] = apply(commands[i]);
        if (what_ == mistake::batches_without_time && commands.size() > 1) results[1] = {};
    }
    std::optional<cluster_time> next_deadline() const { return state_.alarms.earliest(); }
    void on_deadline(context const& at) {
        if (what_ == mistake::throws_at_deadlines) throw std::runtime_error{"no alarms, please"};
        if (what_ == mistake::keeps_due_deadlines) return;
        state_.rung += static_cast<std::uint32_t>(state_.alarms.take_due(at.now, 1).size());
    }
    void use_time(cluster_time now) {
        state_.now = now;
        if (what_ == mistake::stores_time_at_once) disk_->now = now;
    }
    cluster_time saved_time() const { return state_.now; }

    void save(writer& out) const {
        out(state_.rung);
        if (what_ != mistake::saves_no_deadlines) out(state_.alarms);
    }
    void load(reader& in) {
        has_applied_ = true;
        in(state_.rung);
        if (what_ != mistake::saves_no_deadlines) in(state_.alarms);
    }
    void commit(machine_position const& to) {
        disk_->at = state_.at = to;
        if (!std::exchange(has_applied_, false) && what_ == mistake::skips_turns_without_commands)
            return;
        *disk_ = state_;
        if (what_ == mistake::stores_no_time) disk_->now = {};
        if (what_ == mistake::stores_no_deadlines) disk_->alarms = {};
    }
    machine_position position() const { return state_.at; }

private:
    mistake what_;
    database* disk_;
    database state_;
    bool has_applied_ = false;
};

struct place {
    mistake what;
    database disk{};
    database copy{};

    alarms open() { return {what, disk}; }
    alarms image() { return {what, copy = disk}; }
};

std::vector<alarms::command> samples() { return {3U, 1U, 2U, 1U, 5U}; }
std::vector<std::string> findings_of_suite(mistake what) {
    place p{what};
    return testing::state_machine_suite([&p] { return p.open(); }, samples(), {.draws = 50});
}
std::vector<std::string> findings_of_durable_suite(mistake what) {
    return testing::durable_machine_suite(place{what}, samples());
}
bool has(std::vector<std::string> const& findings, std::string_view start) {
    return std::ranges::any_of(findings, [&](auto const& f) { return f.starts_with(start); });
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_correct_machine_passes_both_suites) {
    for (auto const& finding : findings_of_suite(mistake::none)) BOOST_ERROR(finding);
    for (auto const& finding : findings_of_durable_suite(mistake::none)) BOOST_ERROR(finding);
}

// (rule: snapshots-have-the-time)
BOOST_AUTO_TEST_CASE(the_suite_finds_each_mistake_with_time) {
    BOOST_TEST(
        has(findings_of_suite(mistake::saves_no_deadlines), "load: must restore the deadlines"));
    BOOST_TEST(has(findings_of_suite(mistake::keeps_due_deadlines),
                   "on_deadline: must remove or postpone"));
    BOOST_TEST(has(findings_of_suite(mistake::throws_at_deadlines), "on_deadline: must not throw"));
    BOOST_TEST(has(findings_of_suite(mistake::batches_without_time),
                   "apply of several commands: must return the same results"));
}

// (rule: snapshots-have-the-time)
BOOST_AUTO_TEST_CASE(the_durable_suite_finds_each_mistake_with_time) {
    BOOST_TEST(has(findings_of_durable_suite(mistake::stores_no_time), "saved_time: must return"));
    BOOST_TEST(has(findings_of_durable_suite(mistake::stores_time_at_once),
                   "use_time, on_deadline: a crash before commit"));
    BOOST_TEST(has(findings_of_durable_suite(mistake::stores_no_deadlines),
                   "open: must restore the deadlines"));
    BOOST_TEST(has(findings_of_durable_suite(mistake::skips_turns_without_commands),
                   "commit: must store a turn that has only a stamp"));
}

BOOST_AUTO_TEST_CASE(a_deadline_that_means_never_is_not_reached) {
    place p{mistake::none};
    adapted<alarms> m{p.open()};
    m.apply(2'000'000U, {});
    BOOST_CHECK(std::get<with_time>(testing::sample_stamp(m, true)).now == cluster_time{1ms});
}

BOOST_AUTO_TEST_SUITE_END()
