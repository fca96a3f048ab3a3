// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <quorate/node/rehearsal.hpp>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>
#include "node_cluster.hpp"

// A state machine keeps what it was constructed with when a snapshot is loaded.
BOOST_AUTO_TEST_SUITE(node_machine_settings)

using namespace quorate_test;
using quorate::sessions;

namespace {

/// `Extra` decides how the machine can be copied and constructed.
template <class Extra>
struct account {
    using command = std::int64_t;
    using result = std::int64_t;
    result apply(command amount) { return sum += rate * amount; }
    void save(quorate::writer& out) const { out(sum); }
    void load(quorate::reader& in) { in(sum); }

    std::int64_t rate = 1;
    Extra extra{};
    std::int64_t sum = 0;
};
using plain = account<int>;
/// Claims to be copyable, but a copy does not compile.
using pretender = account<std::vector<std::unique_ptr<int>>>;

struct only_moved {
    only_moved() = default;
    only_moved(only_moved&&) = default;
    only_moved& operator=(only_moved&&) = default;
};
static_assert(!quorate::machines::renewal<account<only_moved>>::is_copied);

struct with_fresh : pretender {
    with_fresh fresh() const { return {{.rate = rate}}; }
};
struct without_default : pretender {
    explicit without_default(std::int64_t r) { rate = r; }
};
static_assert(!quorate::renewable_machine<without_default> &&
              !quorate::renewable_machine<sessions<without_default>>);

struct runs {
    std::int64_t sum = 0;  ///< after the write of the second run
    error_code error;      ///< of the second start
};

/// Runs a node twice on one disk: a write of 1, and a snapshot. `given` returns the constructor's
/// last argument, if there is one.
template <class Machine>
runs run_twice(auto... given) {
    cluster c{1};
    runs out;
    for (int run = 0; run < 2; ++run) {
        auto o = cluster::options(1, c);
        o.nobody_else = true;
        std::optional<quorate::node<Machine, test_policies>> node;
        node.emplace(c.context.get_executor(), o, given()...);
        outcome_of_call<quorate::start_report> started;
        node->async_bootstrap(c.list(), started.handler());
        BOOST_REQUIRE(c.until([&] { return started.ec || node->status().is_leader(); }));
        out.error = started.ec;
        if (out.error) break;
        outcome_of_call<typename Machine::result> written;
        node->async_propose(std::int64_t{1}, written.handler());
        BOOST_REQUIRE(c.until([&] { return written.calls != 0; }));
        if constexpr (quorate::wrapping_machine<Machine>) out.sum = written.value.what;
        else out.sum = written.value;
        outcome_of_call<quorate::snapshot_report> saved;
        node->async_take_snapshot(saved.handler());
        BOOST_REQUIRE(c.until([&] { return saved.calls != 0; }));
        BOOST_REQUIRE(!saved.ec);
        node.reset();
        c.settle();
    }
    return out;
}

void expect(runs const& got, std::int64_t sum) {
    BOOST_TEST(!got.error);
    BOOST_TEST(got.sum == sum);
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_trivially_copyable_machine_is_renewed_from_a_copy) {
    expect(run_twice<plain>([] { return plain{.rate = 100}; }), 200);
    expect(run_twice<sessions<plain>>([] { return sessions{plain{.rate = 100}}; }), 200);
}

BOOST_AUTO_TEST_CASE(a_machine_with_fresh_is_renewed_by_it) {
    auto const make = [] { return with_fresh{{.rate = 100}}; };
    expect(run_twice<with_fresh>(make), 200);
    expect(run_twice<sessions<with_fresh>>([&] { return sessions{make()}; }), 200);
}

BOOST_AUTO_TEST_CASE(a_factory_makes_every_machine) {
    auto const move_only_factory = [] {
        return [rate = std::make_unique<int>(100)] { return without_default{*rate}; };
    };
    expect(run_twice<without_default>(move_only_factory), 200);
    auto const wrapping_factory = [] { return +[] { return sessions{without_default{100}}; }; };
    expect(run_twice<sessions<without_default>>(wrapping_factory), 200);
    auto const of_a_type_with_defaults = [] { return +[] { return pretender{.rate = 100}; }; };
    expect(run_twice<pretender>(of_a_type_with_defaults), 200);
}

BOOST_AUTO_TEST_CASE(a_factory_that_throws_for_a_snapshot_does_not_end_the_process) {
    auto const factory = [] {
        return [calls = 0]() mutable {
            if (++calls == 2) throw std::runtime_error{"no connection"};
            return plain{.rate = 100};
        };
    };
    expect(run_twice<plain>(factory), 200);  // the whole log is still there to apply
}

BOOST_AUTO_TEST_CASE(a_rehearsal_takes_a_factory) {
    cluster c{1};
    BOOST_REQUIRE(c.start());
    outcome_of_call<std::int64_t> written;
    c[1].async_propose(1, written.handler());
    BOOST_REQUIRE(c.until([&] { return written.calls != 0; }));
    c.destroy(1);
    c.settle();
    auto const o = cluster::options(1, c);
    auto const at_rate = [&](std::int64_t rate) {
        return quorate::rehearse<without_default>(o, 10, [=] { return without_default{rate}; })
            .first;
    };
    auto const by_default = quorate::rehearse<plain>(o, 10).first;
    BOOST_TEST(difference(by_default, at_rate(1)) == "");
    BOOST_TEST(
        difference(by_default, at_rate(100)) ==
        "the command at index 3 has a different result in the new program; see doc/upgrading.md");
}

struct slow_saver : counter {
    static inline std::optional<quorate::clocks::manual> clock;
    void save(quorate::writer& out) const {
        if (clock) clock->advance(value * 1ms);
        counter::save(out);
    }
};
struct slow_background_saver : slow_saver {
    slow_saver freeze() const { return {{value}}; }
};

/// The saves take 99, 100 and 101 ms.
template <class Machine>
std::vector<std::string> pause_warnings() {
    std::vector<std::string> lines;
    basic_cluster<test_policies, Machine> c{1};
    auto o = c.options(1, c);
    o.nobody_else = true;
    o.observer.lines = &lines;
    c.make(1, o);
    BOOST_REQUIRE(c.bootstrap());
    BOOST_REQUIRE(c.until([&] { return c[1].status().is_leader(); }));
    slow_saver::clock = c.clock;
    for (std::int64_t const more : {99, 1, 1}) {
        outcome_of_call<std::int64_t> written;
        c[1].async_propose(more, written.handler());
        BOOST_REQUIRE(c.until([&] { return written.calls != 0; }));
        outcome_of_call<quorate::snapshot_report> saved;
        c[1].async_take_snapshot(saved.handler());
        BOOST_REQUIRE(c.until([&] { return saved.calls != 0; }));
    }
    slow_saver::clock.reset();
    std::erase_if(lines,
                  [](auto const& line) { return line.find("cow_map") == std::string::npos; });
    return {lines.begin(), lines.end()};
}

BOOST_AUTO_TEST_CASE(a_save_that_pauses_writes_names_the_remedy_once) {
    auto const lines = pause_warnings<slow_saver>();
    BOOST_REQUIRE(lines.size() == 1U);
    BOOST_TEST(lines[0].starts_with("a snapshot paused writes for 100 ms"));
    BOOST_TEST(pause_warnings<slow_background_saver>().empty());
}

BOOST_AUTO_TEST_SUITE_END()
