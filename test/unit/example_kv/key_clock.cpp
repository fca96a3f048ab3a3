// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/algorithm/string/join.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <optional>
#include <programs/kv/machine/key_clock.hpp>
#include <programs/kv/machine/server_clock.hpp>
#include <programs/kv/store.hpp>
#include <random>
#include <string>
#include <support/seeds.hpp>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(example_kv_key_clock)

namespace {

constexpr std::int64_t today = 1'800'000'000'000;
constexpr std::int64_t ten_years = 315'360'000'000;
constexpr std::int64_t ten_seconds = 10'000;

/// A machine with a server. Its clocks go on from the true time as they like.
struct machine {
    std::int64_t booted = 0;  ///< true time
    std::uint64_t boot = 0;   ///< 0: it was restarted with the server
    std::int64_t drift = 0;   ///< of the steady clock, in parts of a million
    std::int64_t wall_is_ahead = 0;
    std::optional<kv::key_clock> clock{};  ///< empty: the server is down
    std::size_t applied = 0;
    std::int64_t state_time = 0;
};

/// Servers that share one log, without the servers.
class world {
public:
    explicit world(std::size_t size, std::uint64_t seed = 1) : machines(size), dice_{seed} {
        for (std::size_t i = 0; i < size; ++i) {
            machines[i].booted = now - below(1'000'000'000);
            start(i);
        }
    }

    kv::clock_reading read(std::size_t i) const {
        auto const& m = machines[i];
        auto const up = now - m.booted;
        return {up + up / 1000 * m.drift / 1000, now + m.wall_is_ahead};
    }
    bool knows(std::size_t i) const { return machines[i].clock && machines[i].clock->is_known(); }
    /// The time of the keys, and the wall-clock time, as this server has them.
    std::int64_t keys(std::size_t i) const { return machines[i].clock->now(read(i).steady); }
    std::int64_t wall(std::size_t i) const { return machines[i].clock->wall(read(i).steady); }

    void start(std::size_t i) {
        auto& m = machines[i];
        m.clock.emplace(i + 1, ++runs_, m.boot);
        m.applied = 0;  // it reads its whole log again
        m.state_time = 0;
    }
    void stop(std::size_t i) { machines[i].clock.reset(); }
    /// A command of a client, by a server of the first version if it has a time of its own.
    void write(std::size_t i, std::optional<std::int64_t> own_time = std::nullopt) {
        log.push_back({now, own_time ? *own_time : keys(i), std::nullopt});
    }

    void pass(std::int64_t milliseconds) {
        for (auto const end = now + milliseconds; now < end;) {
            now = std::min(end, now + 1 + below(40));
            for (std::size_t i = 0; i < machines.size(); ++i)
                if (machines[i].clock) work(i);
        }
    }

    std::int64_t below(std::int64_t n) {
        return static_cast<std::int64_t>(dice_() % static_cast<std::uint64_t>(n));
    }

    std::vector<machine> machines;
    std::int64_t now = today;  ///< the true time
    struct entry {
        std::int64_t written;
        std::int64_t time;
        std::optional<kv::clock_statement> statement;
    };
    std::vector<entry> log;
    std::size_t saved = 0;  ///< so many entries are only in the state that each server loads
    void save() {
        saved = log.size();
        for (auto& m : machines)
            if (m.clock) m.clock->repeat();
    }

private:
    void work(std::size_t i) {
        auto& m = machines[i];
        for (; m.applied < log.size() && log[m.applied].written + below(20) < now; ++m.applied) {
            auto const& e = log[m.applied];
            m.state_time = std::max(m.state_time, e.time);
            if (m.applied + 1 < saved) continue;
            m.clock->note(m.state_time, read(i).steady);
            if (m.applied >= saved && e.statement) m.clock->hear(*e.statement, read(i));
        }
        auto const up = static_cast<std::size_t>(std::ranges::count_if(
            machines, [](machine const& one) { return one.clock.has_value(); }));
        if (2 * up <= machines.size()) return;  // nobody leads
        std::vector<std::uint64_t> members;
        for (std::size_t id = 1; id <= machines.size(); ++id) members.push_back(id);
        auto const statement = m.clock->next(read(i), members);
        if (!statement) return;
        if (below(10) == 0) return m.clock->refused();
        log.push_back({now, statement->keys, statement});
        // The leader replies if it knows the time.
        auto const leader = static_cast<std::size_t>(below(static_cast<std::int64_t>(up)));
        if (leader != i && knows(leader))
            m.clock->learn(keys(leader), machines[leader].clock->shift(), read(i));
    }

    std::mt19937_64 dice_;
    std::uint64_t runs_ = 0;
};

bool are_close(std::int64_t a, std::int64_t b, std::int64_t most = 100) {
    return std::abs(a - b) <= most;
}

}  // namespace

BOOST_AUTO_TEST_CASE(servers_agree_on_the_time_although_one_clock_is_wrong) {
    for (auto const wrong : {-ten_seconds, ten_seconds, ten_years, -ten_years}) {
        for (std::size_t one = 0; one < 3; ++one) {
            world w{3, one + 1};
            w.machines[one].wall_is_ahead = wrong;
            w.pass(2'000);
            for (std::size_t i = 0; i < 3; ++i) {
                BOOST_REQUIRE(w.knows(i));
                BOOST_TEST(are_close(w.keys(i), w.now));
                BOOST_TEST(are_close(w.wall(i), w.now));
            }
        }
    }
}

BOOST_AUTO_TEST_CASE(a_leap_changes_no_duration_and_wall_clock_times_follow_if_it_lasts) {
    for (auto const leap : {-ten_years, -2 * ten_seconds, 2 * ten_seconds, ten_years}) {
        world w{1};
        w.pass(1'000);
        auto& m = w.machines[0];
        m.wall_is_ahead = leap;
        w.pass(1'000);
        BOOST_TEST(are_close(w.keys(0), w.now));
        BOOST_TEST(are_close(w.wall(0), w.now));
        w.pass(9'000);
        BOOST_TEST(are_close(w.keys(0), w.now));
        BOOST_TEST(are_close(w.wall(0), w.now + leap));
        m.wall_is_ahead = 0;
        w.pass(10'000);
        BOOST_TEST(are_close(w.keys(0), w.now));
        BOOST_TEST(m.clock->shift() == 0);
    }
}

// Such a state was left by servers that wrote their own clock into each command.
BOOST_AUTO_TEST_CASE(time_goes_on_in_a_state_that_is_years_ahead) {
    for (std::size_t const size : {1U, 3U}) {
        world w{size};
        w.write(0, today + ten_years);
        w.pass(2'000);
        auto const expect = [&] {
            for (std::size_t i = 0; i < size; ++i) {
                BOOST_REQUIRE(w.knows(i));
                BOOST_TEST(are_close(w.keys(i), w.now + ten_years, 1'500));
                BOOST_TEST(are_close(w.wall(i), w.now));
            }
        };
        expect();
        w.save();
        w.pass(1'000);
        // All of them are away for an hour. That counts, too.
        for (std::size_t i = 0; i < size; ++i) w.stop(i);
        w.pass(3'600'000);
        for (std::size_t i = 0; i < size; ++i) w.start(i);
        w.pass(2'000);
        expect();
    }
}

BOOST_AUTO_TEST_CASE(a_clock_that_leaps_while_a_server_restarts_ends_no_key) {
    for (auto const leap : {-ten_years, ten_years}) {
        world w{1};
        w.machines[0].boot = 1;
        w.start(0);
        w.pass(1'000);
        w.save();
        w.pass(1'000);
        w.stop(0);
        w.pass(60'000);
        w.machines[0].wall_is_ahead = leap;
        w.start(0);
        w.pass(1'000);
        BOOST_TEST(are_close(w.keys(0), w.now));
        BOOST_TEST(are_close(w.wall(0), w.now + leap));
    }
}

BOOST_AUTO_TEST_CASE(a_server_that_writes_nothing_costs_the_log_next_to_nothing) {
    world w{3};
    w.machines[1].wall_is_ahead = -10'000;
    w.pass(5'000);
    BOOST_TEST(w.log.size() <= 5);
    auto const before = w.log.size();
    w.pass(600'000);
    BOOST_TEST(w.log.size() == before);
}

// Locks are taken and looked at while wall clocks leap and servers restart.
BOOST_AUTO_TEST_CASE(each_duration_passes_once_and_at_its_speed) {
    auto const first = test::from_environment("QUORATE_SEED", 0);
    auto const seeds = first != 0 ? 1 : test::seeds_by_default / 50;
    for (std::uint64_t seed = std::max<std::uint64_t>(first, 1), i = 0; i < seeds; ++seed, ++i) {
        world w{3, seed};
        for (auto& m : w.machines) m.drift = w.below(100) - 50;
        w.pass(2'000);
        std::vector<std::int64_t> latest(3);
        for (int lock = 0; lock < 20; ++lock) {
            auto const random = [&] { return static_cast<std::size_t>(w.below(3)); };
            auto const who = random();
            auto const lasts = 100 + w.below(10'000);
            BOOST_REQUIRE_MESSAGE(w.knows(who), "seed " << seed);
            auto const taken = w.now;
            auto const ends = std::max(w.keys(who), w.machines[who].state_time) + lasts;
            w.write(who);
            bool has_restarted = false;
            while (w.now < taken + lasts + 200) {
                if (w.below(10) == 0) {
                    constexpr std::int64_t leaps[] = {0, 0, -ten_years, -5'000, 5'000, ten_years};
                    w.machines[random()].wall_is_ahead = leaps[w.below(6)];
                }
                if (w.below(20) == 0 && !std::exchange(has_restarted, true)) {
                    auto const one = random();
                    w.start(one);
                    latest[one] = 0;
                }
                w.pass(50);
                for (std::size_t at = 0; at < 3; ++at) {
                    if (!w.knows(at)) continue;
                    BOOST_REQUIRE_MESSAGE(w.keys(at) >= latest[at], "seed " << seed);
                    latest[at] = w.keys(at);
                    bool const is_over = ends <= w.keys(at);
                    bool const is_near = are_close(w.now, taken + lasts, 150);
                    BOOST_REQUIRE_MESSAGE(
                        is_near || is_over == (taken + lasts <= w.now),
                        "seed " << seed << ": of " << lasts << " ms are over " << w.now - taken);
                }
            }
            w.pass(3'000);
        }
    }
}

// A server that does not know the words makes an error of them, and its state is the same.
BOOST_AUTO_TEST_CASE(a_statement_changes_no_state) {
    kv::clock_statement const s{~0ULL, 7, 8, {1, -2}, today, -ten_years};
    kv::server_clock clock{{1}};
    int heard = 0;
    clock.heard = [&] { ++heard; };
    kv::store with{&clock};
    kv::store without;
    for (auto* const store : {&with, &without}) {
        store->apply(kv::timed{today, kv::set_value{"k", "v"}});
        auto const told = store->apply(kv::to_command(s));
        BOOST_TEST(told.text ==
                   "*1\r\n-ERR this server does not know a command of the transaction\r\n");
    }
    BOOST_TEST(heard == 1);
    BOOST_TEST(clock.estimate.shift() == -ten_years);
    // A leader that knows the time replies with it.
    clock.estimate.learn(today, -5, kv::read_clocks());
    auto const told = with.apply(kv::to_command(s));
    kv::server_clock asks{{2}};
    asks.learn("*1\r\n+5,\r\n");
    asks.learn("*1\r\n-ERR\r\n");
    BOOST_TEST(!asks.estimate.is_known());
    asks.learn(told.text);
    BOOST_TEST(asks.estimate.is_known());
    BOOST_TEST(asks.estimate.shift() == clock.estimate.shift());
    BOOST_TEST(are_close(asks.estimate.now(kv::steady_milliseconds()), today, 10'000));
    without.apply(kv::to_command(s));
    BOOST_TEST(with.size() == 1U);
    BOOST_TEST((with.keys().now().time == without.keys().now().time));
    BOOST_TEST((with.keys().now().revision == without.keys().now().revision));

    auto const words =
        std::get<kv::look>(std::get<kv::transaction>(kv::to_command(s)).steps[0]).words;
    kv::clock_statement read;
    BOOST_REQUIRE(kv::read_statement(words, read));
    BOOST_TEST((read.node == s.node && read.run == s.run && read.boot == s.boot &&
                read.read.steady == s.read.steady && read.read.wall == s.read.wall &&
                read.keys == s.keys && read.shift == s.shift));
    kv::server_clock restarted{{1}};
    restarted.recall(boost::algorithm::join(words, ","));
    BOOST_TEST(restarted.estimate.shift() == s.shift);
    restarted.recall("");
    for (std::size_t i = 0; i < words.size(); ++i) {
        auto broken = words;
        broken[i] += "x";
        BOOST_TEST(!kv::read_statement(broken, read));
    }
    BOOST_TEST(!kv::read_statement({}, read));
}

BOOST_AUTO_TEST_SUITE_END()
