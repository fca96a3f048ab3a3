// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/time/machine_clock.hpp>
#include <quorate/with_time.hpp>
#include <span>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(timing_machine_clock)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

/// Its `on_deadline` leaves the deadline as it is.
struct bell {
    using command = std::variant<cluster_time, with_time>;

    cluster_time apply(cluster_time deadline, context const& at) {
        rings_at = deadline;
        return at.now;
    }
    std::optional<cluster_time> next_deadline() const { return rings_at; }
    void on_deadline(context const& at) { calls.push_back(at); }
    void use_time(cluster_time now) { told = now; }

    bell freeze() const { return *this; }
    void save(writer& out) const { out(rings_at); }
    void load(reader& in) { in(rings_at); }

    std::optional<cluster_time> rings_at;
    std::vector<context> calls;
    cluster_time told;
};
using timed_bell = adapted<bell>;

/// A durable machine that takes batches. It knows the time only from `use_time`.
struct recorder {
    using command = std::variant<bool, with_time>;
    using result = cluster_time;

    result apply(command const& /*command*/) const { return told; }
    void apply(std::span<command> /*commands*/, std::span<result> results) {
        std::ranges::fill(results, told);
    }
    void use_time(cluster_time now) { told = now; }
    cluster_time saved_time() const { return stored; }
    void commit(machine_position const& /*to*/) { stored = told; }
    machine_position position() const { return at; }
    recorder fresh() const { return {.at = at}; }
    void save(writer& /*out*/) const {}
    void load(reader& /*in*/) {}

    machine_position at{{1, 2}, {{3}, {4}}};
    cluster_time stored{5s};
    cluster_time told{};
};

struct ringing {
    void stamp(duration time) { machine.apply(with_time{cluster_time{time}}, next_place()); }
    /// Returns the time that the command sees.
    cluster_time set(duration deadline) {
        return std::get<cluster_time>(machine.apply(cluster_time{deadline}, next_place()).value);
    }
    entry_place next_place() { return {{1, 1}, {{1}, last = next(last)}}; }
    timing::machine_time status() const { return timing::access<timed_bell>::status(machine); }
    std::vector<context> const& calls() const { return machine.machine().calls; }

    timed_bell machine;
    log_index last;
};

}  // namespace

// (rule: time-begins-at-0)
BOOST_FIXTURE_TEST_CASE(a_command_sees_the_highest_stamp_before_it, ringing) {
    BOOST_CHECK(set(-1s) == cluster_time{});
    BOOST_CHECK(set(1h) == cluster_time{});
    stamp(5s);
    stamp(4s);
    BOOST_CHECK(set(1h) == cluster_time{5s});
    BOOST_CHECK(machine.machine().told == cluster_time{5s});
    BOOST_TEST(calls().empty());
}

// (rule: deadlines-fire-through-the-log)
BOOST_FIXTURE_TEST_CASE(each_stamp_at_or_after_the_deadline_fires_it_once, ringing) {
    stamp(1s);
    BOOST_CHECK(status().deadline == cluster_time::max());
    set(5s);
    stamp(5s - 1ns);
    BOOST_TEST(calls().empty());
    BOOST_TEST(!status().fired);

    stamp(5s);
    BOOST_REQUIRE(calls().size() == 1U);
    BOOST_CHECK(calls()[0].now == cluster_time{5s} && calls()[0].place.at.index == last);
    set(2s);
    BOOST_TEST(calls().size() == 1U);
    stamp(6s);
    BOOST_TEST(calls().size() == 2U);
    BOOST_CHECK(status().fired == last && status().deadline == cluster_time{2s});
}

// (rule: snapshots-have-the-time)
BOOST_FIXTURE_TEST_CASE(a_saved_or_frozen_state_has_the_time_and_loads_without_firing, ringing) {
    stamp(5s);
    set(2s);
    writer saved;
    machine.save(saved);
    auto const frozen = machine.freeze();
    stamp(9s);
    writer later;
    frozen.save(later);
    BOOST_CHECK(std::ranges::equal(later.view(), saved.view()));

    machine = {};
    reader in{saved.view()};
    machine.load(in);
    BOOST_TEST(in.done());
    BOOST_CHECK(machine.machine().told == cluster_time{5s});
    BOOST_CHECK(set(1h) == cluster_time{5s});
    BOOST_TEST(calls().empty());
}

// (rule: snapshots-have-the-time)
BOOST_AUTO_TEST_CASE(a_durable_machine_gets_its_saved_time_before_a_command_or_commit) {
    adapted<recorder> opened;
    auto const position = opened.position();
    BOOST_CHECK(adapted<recorder>{opened}.apply(true, {}) == cluster_time{5s});

    recorder::command command;
    cluster_time result;
    adapted<recorder>{opened}.apply(std::span{&command, 1}, std::span{&result, 1});
    BOOST_CHECK(result == cluster_time{5s});

    opened.commit(position);  // as for the blank entry of a new leader
    BOOST_CHECK(opened.machine().stored == cluster_time{5s});
}

BOOST_FIXTURE_TEST_CASE(the_state_lacks_the_time_until_the_level_admits_stamps, ringing) {
    BOOST_TEST(timed_bell::level_at_first == 1U);
    BOOST_TEST(timed_bell::snapshot_version_at(1) == 0U);
    BOOST_TEST(timed_bell::snapshot_version_at(2) == timing::version_bit);
    machine.use_level(1);
    set(2s);
    writer saved;
    machine.save(saved);
    writer own;
    machine.machine().save(own);
    BOOST_CHECK(std::ranges::equal(saved.view(), own.view()));

    machine.use_level(2);
    stamp(1s);
    reader in{saved.view()};
    machine.load(in, 0);
    BOOST_TEST(in.done());
    BOOST_CHECK(status().now == cluster_time{} && status().deadline == cluster_time{2s});
}

BOOST_FIXTURE_TEST_CASE(a_negative_or_incomplete_time_is_not_loaded, ringing) {
    writer saved;
    saved(cluster_time{-1ns}, std::optional<cluster_time>{});
    for (auto const bytes : {saved.view(), saved.view().first(7)}) {
        reader in{bytes};
        machine.load(in);
        BOOST_TEST(!in.ok());
        BOOST_CHECK(machine.machine().told == cluster_time{});
    }
}

BOOST_AUTO_TEST_CASE(a_stamp_has_the_bytes_of_its_alternative) {
    using access = timing::access<timed_bell>;
    cluster_time const time{123s};
    writer stamp;
    access::write_stamp(stamp, time);
    writer encoded;
    encode_value(encoded, bell::command{with_time{time}});
    BOOST_CHECK(std::ranges::equal(stamp.view(), encoded.view()));
    BOOST_CHECK(access::read_stamp(stamp.view()) == time);
    BOOST_TEST(!access::read_stamp(stamp.view().first(9)).has_value());

    encoded.clear();
    encode_value(encoded, bell::command{time});  // as long as a stamp
    BOOST_TEST(!access::read_stamp(encoded.view()).has_value());
}

BOOST_AUTO_TEST_SUITE_END()
