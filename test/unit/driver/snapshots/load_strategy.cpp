// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <optional>
#include <quorate/driver/detail/snapshots/load_strategy.hpp>

BOOST_AUTO_TEST_SUITE(driver_snapshots_load_strategy)

using namespace quorate;

namespace {

struct policies {};
using strategy = driver::load_strategy<policies>;

struct fake_receiver {
    bool is_undo_next() const { return must_undo; }
    bool is_load_next() const { return !must_undo; }
    bool has_machine() const { return has_second_machine; }
    void guard() { is_guarded = true; }
    void guard(log_id applied, std::uint64_t /*payload_bytes*/) {
        guard();
        undone_to = applied;
    }
    bool is_guarding() const { return is_guarded; }
    void end_guard() { is_guarded = false; }
    failure end() const { return error; }
    static snapshot_id stored() { return {{{3}, {50}}, {}}; }
    static std::optional<core::fetch_request> wanted() { return core::fetch_request{}; }

    bool must_undo = false;
    bool has_second_machine = true;
    bool is_guarded = false;
    log_id undone_to;
    failure error;
};

struct fake_lane {
    struct history {
        std::uint64_t payload_bytes = 0;
    };
    log_index applied() const { return at; }
    static history past() { return {}; }
    void rest(bool must) { is_paused = must; }
    void replace(log_index to, history /*past*/) { at = to; }

    log_index at{7};
    bool is_paused = false;
};

struct follower {
    static strategy choose(bool pauses, bool is_in_place) {
        driver::machine_traits traits{};
        traits.pauses_for_loads = pauses;
        traits.loads_in_place = is_in_place;
        return strategy{traits};
    }
    static std::optional<term> term_at(log_index /*at*/) { return term{2}; }
    void begin_fetch(strategy const& s) {
        strategy::begin_fetch(s.next_pause(receiver), receiver, machine, *this);
    }

    fake_receiver receiver;
    fake_lane machine;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(only_a_machine_that_may_share_its_store_pauses_for_a_load, follower) {
    begin_fetch(choose(false, false));
    BOOST_TEST(!machine.is_paused);
    auto pausing = choose(true, false);
    begin_fetch(pausing);
    strategy::end_fetch(receiver, machine);
    BOOST_TEST(machine.is_paused);
    pausing.install(receiver, machine, fake_lane::history{});
    BOOST_TEST(!machine.is_paused);
    BOOST_TEST(!pausing.is_loading());
}

BOOST_FIXTURE_TEST_CASE(a_failed_undo_stops_the_node_but_a_failed_load_does_not, follower) {
    receiver.error = {errc::machine_failed, "no"};
    begin_fetch(choose(true, false));
    BOOST_TEST(!strategy::end_fetch(receiver, machine).is_fatal);
    receiver.must_undo = true;
    begin_fetch(choose(false, false));
    BOOST_TEST((receiver.undone_to == log_id{{2}, {7}}));
    receiver.has_second_machine = false;
    BOOST_TEST(strategy::end_fetch(receiver, machine).is_fatal);
}

BOOST_FIXTURE_TEST_CASE(a_load_in_place_excludes_saves_and_other_installations, follower) {
    BOOST_TEST(choose(false, false).may_install(true));
    auto in_place = choose(false, true);
    BOOST_TEST(!in_place.may_install(true));
    in_place.install(receiver, machine, fake_lane::history{});
    BOOST_TEST(!in_place.may_install(false));
    BOOST_TEST(in_place.take_load()->applied().value == 7U);
    BOOST_TEST(in_place.may_install(false));
}

BOOST_AUTO_TEST_SUITE_END()
