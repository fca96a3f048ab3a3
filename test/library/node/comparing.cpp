// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A machine that depends on more than its commands is found: by the other members, and before an
// upgrade by a copy of the log.
#include <unistd.h>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <quorate/driver/detail/snapshots/state_comparison.hpp>
#include <quorate/node/rehearsal.hpp>
#include <set>
#include <string>
#include <support/durable_counter.hpp>
#include <unordered_set>
#include <utility>
#include <vector>
#include "node_cluster.hpp"
#include "three_nodes.hpp"

BOOST_AUTO_TEST_SUITE(node_comparing)

using namespace quorate_test;

namespace {

/// On one node it counts a command twice: as if it looked at a clock.
struct moody {
    using command = std::int64_t;
    using result = std::int64_t;
    result apply(command by) {
        value += by + (by == wrong_at ? 1 : 0);
        return by;
    }
    moody fresh() const { return {0, wrong_at}; }
    moody freeze() const { return *this; }
    void save(quorate::writer& out) const { out(value, std::string(100, 'x')); }
    void load(quorate::reader& in) {
        std::string filler;
        in(value, filler);
    }
    std::int64_t value = 0;
    std::int64_t wrong_at = -1;
};

struct world : basic_cluster<test_policies, moody> {
    explicit world(std::uint64_t which) : odd{which} {
        for (std::uint64_t id = 1; id <= 3; ++id) begin(id);
    }
    void begin(std::uint64_t id) {
        auto o = options(id, *this);
        o.observer.lines = &lines;
        o.snapshot_log_bytes = 1024;
        make(id, std::move(o), {0, id == odd ? 70 : -1});
    }
    std::string find(char const* part) const {
        std::string last;  // it is told better once the third one has answered
        for (auto const& l : lines)
            if (l.find(part) != l.npos) last = l;
        return last;
    }
    std::uint64_t odd;
    std::vector<std::string> lines;
};

}  // namespace

// (rule: same-points-everywhere) (rule: states-are-compared)
BOOST_AUTO_TEST_CASE(the_leader_names_the_node_with_another_state) {
    for (std::uint64_t const odd : {1U, 2U, 3U}) {
        world c{odd};
        BOOST_REQUIRE(c.bootstrap());
        auto const write = [&](std::int64_t by) {
            outcome_of_call<std::int64_t> done;
            c[1].async_propose(by, done.handler());
            BOOST_REQUIRE(c.until([&] { return done.calls != 0; }));
            BOOST_REQUIRE(!done.ec);
        };
        for (std::int64_t i = 1; i < 70; ++i) write(i);
        c.pass(1000ms);
        BOOST_TEST(c.find("differ") == "");
        BOOST_TEST(c[1].status().snapshots.newest.value != 0U);
        BOOST_TEST((c[1].status().snapshots.newest == c[3].status().snapshots.newest));
        // One that begins with a snapshot of some other entry keeps to the points of the log.
        for (std::int64_t i = 1; i < 8; ++i) write(i);
        outcome_of_call<quorate::snapshot_report> between;
        c[3].async_take_snapshot(between.handler());
        BOOST_REQUIRE(c.until([&] { return between.calls != 0; }));
        BOOST_TEST(!between.ec);
        c.destroy(3);
        c.settle();
        c.begin(3);
        c[3].async_open([](error_code ec, quorate::start_report const&) { BOOST_TEST(!ec); });
        c.pass(1000ms);
        auto const text =
            "the state of node " + std::to_string(odd) + " differs from that of nodes ";
        // Not while it rests: then each node saves what it has.
        for (std::int64_t i = 70; i < 150 && !c.find("differ").starts_with(text); ++i) write(i);
        BOOST_TEST(c.find("differ").starts_with(text), c.find("differ"));
    }
}

BOOST_AUTO_TEST_CASE(the_odd_one_is_who_differs_from_most) {
    quorate::driver::state_comparison all;
    auto const add = [&](std::uint64_t id, std::uint64_t at, std::uint64_t digest,
                         std::uint32_t version = 1) {
        return all.add({{id}, {1, 1}}, {{at}, version, digest});
    };
    BOOST_TEST(add(1, 10, 5) == "");
    BOOST_TEST(add(2, 10, 6, 2) == "");  // another form of the state
    BOOST_TEST(add(3, 10, 7).starts_with("the states of nodes 1 and 3 differ at entry 10"));
    BOOST_TEST(add(3, 10, 7) == "");
    BOOST_TEST(add(4, 10, 5).starts_with("the state of node 3 differs from that of nodes 1, 4"));
    for (std::uint64_t at = 20; at < 200; at += 10) BOOST_TEST(add(1, at, at) == "");
    BOOST_TEST(add(2, 10, 9) == "");  // too old
    BOOST_TEST(add(1, 300, 1) == "");
    BOOST_TEST(add(2, 300, 2) != "");
    BOOST_TEST(add(3, 300, 3) ==
               "the states of nodes 1, 2, 3 at entry 300 differ in 3 ways: see doc/repair.md");
    BOOST_TEST(add(2, 190, 9) != "");
}

namespace {

using real_options = quorate::node_options<quorate::default_policies>;

/// A node with a real log, which ends behind so many writes.
template <class Machine = moody>
void write_log(real_options const& o, int writes) {
    boost::asio::io_context context;
    quorate::node<Machine> n{context.get_executor(), o};
    int left = writes;
    std::function<void()> const next = [&] {
        if (left-- == 0) return n.async_stop([](error_code) {});
        n.async_propose(left, [&](error_code ec, std::int64_t) {
            BOOST_TEST(!ec);
            next();
        });
    };
    n.async_bootstrap({{o.id, "127.0.0.1:0"}}, [&](error_code ec, quorate::start_report const&) {
        BOOST_TEST(!ec);
        n.async_wait(quorate::until::leader_known,
                     [&](error_code, quorate::node_status const&) { next(); });
    });
    context.run();
}
struct wrong_state : moody {
    wrong_state() { wrong_at = 50; }
    wrong_state fresh() const { return {}; }
};
struct wrong_result : moody {
    result apply(command by) { return moody::apply(by) + (by == 50 ? 1 : 0); }
    wrong_result fresh() const { return {}; }
};

/// It looks at a clock.
struct hurried : moody {
    result apply(command by) {
        value += std::chrono::steady_clock::now().time_since_epoch().count();
        return by;
    }
    hurried fresh() const { return {}; }
    hurried freeze() const { return *this; }
};
/// It goes by the order in which a hash table has its keys, which is another one in each process.
struct unordered {
    using command = std::int64_t;
    using result = std::int64_t;
    struct hash {
        std::size_t operator()(std::uint64_t k) const { return (k + seed) * (k + 7 * seed); }
        std::uint64_t seed = 0;
    };
    unordered() : keys(8, hash{++made}) {}
    result apply(command by) {
        keys.insert(static_cast<std::uint64_t>(by));
        for (auto const k : keys) value = 31 * value + k;
        return by;
    }
    unordered freeze() const { return *this; }
    void save(quorate::writer& out) const {
        std::set<std::uint64_t> const sorted(keys.begin(), keys.end());
        out(value, sorted, std::string(100, 'x'));
    }
    void load(quorate::reader& in) {
        std::set<std::uint64_t> sorted;
        std::string filler;
        in(value, sorted, filler);
        keys.insert(sorted.begin(), sorted.end());
    }
    static inline std::uint64_t made = 0;  // stands for the seed of a process
    std::unordered_set<std::uint64_t, hash> keys;
    std::uint64_t value = 0;
};

/// All objects of this type use one database.
struct on_one_disk : durable_counter {
    on_one_disk() : durable_counter{&disk} {}
    explicit on_one_disk(durable_counter const& state) : durable_counter{state} {}
    on_one_disk fresh() const { return on_one_disk{durable_counter::fresh()}; }
    static inline machine_disk disk;
};

real_options lone_node(std::filesystem::path const& place) {
    std::filesystem::remove_all(place);
    real_options o;
    o.id = {1};
    o.store.directory = place.string();
    o.nobody_else = true;
    return o;
}
/// Applies the log of a node with such a machine again, and says behind which entry its state was
/// another one.
template <class Machine, class Again = Machine>
quorate::log_index rehearsed(std::filesystem::path const& place) {
    auto o = lone_node(place);
    o.snapshot_log_bytes = 1024;
    write_log<Machine>(o, 100);
    auto const [now, bad] = quorate::rehearse<Again>(o, 10);
    BOOST_TEST(!bad);
    BOOST_TEST(now.results.size() > 1U);
    return now.unlike_saved;
}
std::filesystem::path a_place() {
    return std::filesystem::temp_directory_path() /
           ("quorate-rehearsal-" + std::to_string(::getpid()));
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_rehearsal_finds_a_state_that_its_commands_do_not_explain) {
    auto const place = a_place();
    BOOST_TEST((rehearsed<moody>(place) == quorate::log_index{}));
    BOOST_TEST((rehearsed<hurried>(place) != quorate::log_index{}));
    BOOST_TEST((rehearsed<unordered>(place) != quorate::log_index{}));
    std::filesystem::remove_all(place);
}

BOOST_AUTO_TEST_CASE(a_rehearsal_shows_the_first_command_that_is_taken_otherwise) {
    auto const place = a_place();
    auto const o = lone_node(place);
    write_log(o, 100);
    auto const [before, bad] = quorate::rehearse<moody>(o, 10);
    BOOST_TEST(!bad);
    BOOST_TEST(before.results.size() == 100U);
    auto const again = quorate::rehearse<moody>(o, 10).first;
    BOOST_TEST(difference(before, again) == "");
    auto const result = quorate::rehearse<wrong_result>(o, 10).first;
    auto const at = before.results[49].at;  // 99, 98, ... 50
    BOOST_TEST(difference(before, result) ==
               "the command at index " + std::to_string(at.value) +
                   " has a different result in the new program; see doc/upgrading.md");
    auto const state = quorate::rehearse<wrong_state>(o, 10).first;
    auto const behind = (at.value + 9) / 10 * 10;
    BOOST_TEST(difference(before, state)
                   .starts_with("the state after index " + std::to_string(behind) + " "),
               difference(before, state));
    std::filesystem::remove_all(place);
}

BOOST_AUTO_TEST_CASE(a_rehearsal_does_not_apply_again_what_a_database_has) {
    auto const place = a_place();
    auto const o = lone_node(place);
    write_log<on_one_disk>(o, 5);
    BOOST_TEST(!quorate::rehearse<on_one_disk>(o).second);
    BOOST_TEST(on_one_disk::disk.applied.size() == 5U);
    std::filesystem::remove_all(place);
}

BOOST_AUTO_TEST_SUITE_END()
