// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <deque>
#include <functional>
#include <initializer_list>
#include <map>
#include <memory>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/service/detail/machine/table_of.hpp>
#include <quorate/service/detail/machine/watch_desk.hpp>
#include <stdexcept>
#include <string>
#include <support/served_leases.hpp>
#include <support/served_machine.hpp>
#include <thread>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_machine_watch_desk)

using namespace quorate::service;
using namespace served_test;
using quorate::errc;
using quorate::error_code;
namespace driver = quorate::driver;

namespace {

using machine = quorate::sessions<tally>;

/// A node whose every step the test takes.
struct scripted_node {
    void complete_reads() {
        driver::asked_machine const asked{&state, {{1, 1}, {applied}}};
        for (auto& [id, op] : std::exchange(reads, {})) driver::complete(op, error_code{}, &asked);
    }
    void complete_write(errc why) {
        machine::result result;
        driver::complete(writes.front().second, driver::as_error_code(why),
                         driver::write_result{&result, {}});
        writes.pop_front();
    }

    machine state;
    std::uint64_t applied = 1;
    std::uint64_t last_id = 0;
    std::size_t cancellations = 0;
    std::deque<std::pair<machine::command, driver::write_operation>> writes;
    std::map<std::uint64_t, driver::read_operation> reads;
    node_calls::change_callback changed;
};

scripted_node& of(void* self) { return *static_cast<scripted_node*>(self); }
constexpr node_calls::functions functions{
    [](void* n, quorate::writer& entry, driver::write_operation op) {
        of(n).writes.emplace_back(quorate::decode_value<machine::command>(entry.view()).value(),
                                  std::move(op));
        return ++of(n).last_id;
    },
    [](void* n, driver::read_operation op, node_calls::condition_pointer) {
        return of(n).reads.emplace(++of(n).last_id, std::move(op)).first->first;
    },
    [](void* n, std::uint64_t id) {
        ++of(n).cancellations;
        if (auto read = of(n).reads.extract(id))
            driver::complete(read.mapped(), errc::cancelled, nullptr);
    },
    [](void* n) {
        return quorate::log_position{{1, 1}, {of(n).applied}};
    },
    [](void* n, quorate::log_position, node_calls::change_callback done) -> std::function<void()> {
        of(n).changed = std::move(done);
        return [n] { of(n).changed = {}; };
    }};

/// Both desks. This node has the group 0, and `other` has the group 2.
struct desks_at_a_node : scripted_node {
    explicit desks_at_a_node(bool is_host = false, machine_table const& served = table) {
        auto const find = [this](quorate::group_id group, node_calls& out) -> quorate::failure {
            if (group && group.value != 2) return {errc::wrong_group, "none"};
            std::shared_ptr<scripted_node> const unowned{std::shared_ptr<void>{}, this};
            out = {group ? other : unowned, functions};
            return {};
        };
        served_nodes nodes{find};
        if (!is_host) nodes.default_group = quorate::group_id{2};
        calls = std::make_shared<call_desk>(strand, nodes, served, limits);
        watches = std::make_shared<watch_desk>(strand, calls, limits);
        client->deliver = [this](pending_request const& request, reply_message const& reply) {
            BOOST_TEST(replies.emplace(request.label.number, reply.error).second);
            positions[request.label.group.value] = reply.position.at.value;
        };
    }
    ~desks_at_a_node() {
        watches->close();
        poll();
    }
    void poll() {
        context.restart();
        context.poll();
    }
    void answer_reads() {
        complete_reads();
        other->complete_reads();
        poll();
    }
    void end_write(errc why) {
        complete_write(why);
        poll();
    }
    errc watch(std::uint64_t number, std::int64_t known, std::uint64_t group = 0) const {
        auto const query = query_bytes(tally::total{});
        watch_message const m{tag_of(bytes_of(encoded(known))), bytes_of(query)};
        return watches->add(m, client, {number, {group}}).code;
    }

    static constexpr machine_table table{{.has_sessions = true},
                                         {},
                                         &prepare_write<machine>,
                                         &read_result<machine>,
                                         &answer_query<machine>};
    quorate::server_limits limits{.memory_bytes_max = 100'000, .watches_max = 3};
    boost::asio::io_context context;
    port_executor strand{context.get_executor()};
    std::shared_ptr<scripted_node> other = std::make_shared<scripted_node>();
    std::shared_ptr<call_desk> calls;
    std::shared_ptr<watch_desk> watches;
    receiver_pointer client = std::make_shared<reply_receiver>();
    std::map<std::uint64_t, errc> replies;
    std::map<std::uint64_t, std::uint64_t> positions;  ///< of each group's last reply
};

struct desks_at_a_host : desks_at_a_node {
    desks_at_a_host() : desks_at_a_node{true} {}
    void write(std::uint64_t number, std::uint64_t group, std::string const& command) const {
        calls->write({.session = {{1, 1}, 1},
                      .number = 1,
                      .owner = {9},
                      .command = bytes_of(command),
                      .may = quorate::right::write},
                     client, {number, {group}});
    }

    std::string const add = command_bytes(tally::add{1});
};

/// The total has the key 1, and `add` changes the key that is its amount.
struct keyed_tally : tally {
    static void query_keys(total, quorate::watch_keys& keys) { keys.add(1); }
    static void changed_keys(add const& c, quorate::watch_keys& keys) {
        if (c.amount == 13) throw std::runtime_error{"thirteen"};
        keys.add(c.amount);
    }
};

/// It has one watch of the total.
struct desks_with_keys : desks_at_a_node {
    explicit desks_with_keys(machine_table const& served = keyed) : desks_at_a_node{false, served} {
        watch(1, 0);
        answer_reads();
    }
    /// Reports one entry, and returns how many queries that causes.
    std::uint64_t queries_after(machine::command const& c,
                                quorate::entry_kind kind = quorate::entry_kind::command) {
        auto const bytes = quorate::encode_value(c);
        quorate::bytes_view const payloads[] = {bytes};
        auto run = driver::seal_run({.term = {1}, .index = {++applied}}, kind, payloads);
        return queries_after({}, {{{1, 1}, {applied}}, {}, {std::move(run)}});
    }
    std::uint64_t queries_after(error_code const& ec, driver::applied_entries entries) {
        auto const before = last_id;
        std::exchange(changed, {})(ec, std::move(entries));
        while (!changed) {
            context.restart();
            BOOST_REQUIRE(context.run() != 0);  // with the pause between rounds
            complete_reads();
        }
        return last_id - before;
    }

    static constexpr machine_table keyed{.operations = {},
                                         .types = {},
                                         .answer = &answer_query<machine>,
                                         .query_keys = &add_query_keys<keyed_tally>,
                                         .changed_keys = &add_changed_keys<machine, keyed_tally>};
};

/// The log has the commands of `leases`. The watch still reads the total, and has the key 1.
struct desks_with_time : desks_with_keys {
    using timed = quorate::sessions<leases>;

    using desks_with_keys::desks_with_keys;
    /// Reports these entries together, and returns how many queries that causes.
    std::uint64_t queries_after_all(std::initializer_list<leases::command> commands) {
        driver::applied_entries entries;
        for (auto const& c : commands) {
            auto const bytes = quorate::encode_value(timed::command{c});
            quorate::bytes_view const payloads[] = {bytes};
            entries.runs.push_back(driver::seal_run({.term = {1}, .index = {++applied}},
                                                    quorate::entry_kind::command, payloads));
        }
        entries.upto = {{1, 1}, {applied}};
        entries.last_fired = last_fired;
        return queries_after({}, std::move(entries));
    }
    static machine_table table_with(decltype(machine_table::query_keys) query_keys) {
        auto const of_leases = with_optional_functions<timed>({});
        auto made = keyed;
        made.query_keys = query_keys;
        made.changed_keys = query_keys ? of_leases.changed_keys : nullptr;
        made.is_stamp = of_leases.is_stamp;
        return made;
    }

    quorate::log_index last_fired;
};

using outcomes = std::map<std::uint64_t, errc>;

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_watch_ends_when_its_answer_changes, desks_at_a_node) {
    watch(1, 5);
    watch(2, 0);
    answer_reads();
    BOOST_TEST((replies == outcomes{{1, errc::ok}}));
    state.apply(tally::add{1}, {});
    std::exchange(changed, {})(errc::log_cut, {});  // a snapshot has brought that change
    poll();
    applied = 9;
    answer_reads();
    BOOST_TEST((replies == outcomes{{1, errc::ok}, {2, errc::ok}}));
}

// (rule: clients-get-their-release)
BOOST_AUTO_TEST_CASE(a_watch_is_always_asked_at_the_release_of_its_client) {
    struct total {
        std::int64_t sum = 0;
        quorate::since<2, int> later{1};
    };
    static constexpr auto answer = [](void const* m, quorate::bytes_view, machine_result& out) {
        total const now{static_cast<machine const*>(m)->machine().sum};
        quorate::codecs::write_whole(out.value, now, out.release);
        return errc::ok;
    };
    static constexpr machine_table grown{.operations = {}, .types = {}, .answer = answer};
    desks_at_a_node d{false, grown};
    watch_message const unchanged{tag_of(bytes_of(encoded<std::int64_t>(0))), {}};
    d.watches->add(unchanged, d.client, {.number = 1, .release = 1});
    d.watches->add(unchanged, d.client, {.number = 2});
    d.answer_reads();
    BOOST_TEST((d.replies == outcomes{{2, errc::ok}}));

    auto const ask_again = [&] {
        std::exchange(d.changed, {})({}, {{{1, 1}, {++d.applied}}, {}, {}});
        while (!d.changed && d.watches->size() != 0) {
            d.context.restart();
            BOOST_REQUIRE(d.context.run() != 0);  // with the pause between rounds
            d.complete_reads();
        }
    };
    ask_again();
    BOOST_TEST_REQUIRE(d.replies.size() == 1U);
    d.state.apply(tally::add{1}, {});
    ask_again();
    BOOST_TEST((d.replies == outcomes{{1, errc::ok}, {2, errc::ok}}));
}

// (rule: watches-need-a-leader)
BOOST_FIXTURE_TEST_CASE(watches_fail_at_a_node_that_is_cut_off, desks_at_a_node) {
    watch(1, 0);
    answer_reads();
    std::exchange(changed, {})({}, {{{1, 1}, {1}}, {}, {}});
    poll();
    BOOST_TEST(replies.empty());
    std::exchange(changed, {})(errc::no_leader, {});
    poll();
    BOOST_TEST((replies == outcomes{{1, errc::no_leader}}));
}

BOOST_FIXTURE_TEST_CASE(watches_are_bounded_and_give_their_places_back, desks_at_a_node) {
    watch(1, 0);
    BOOST_TEST((watch(1, 0) == errc::request_invalid));
    watch(2, 0);
    watch(3, 0);
    BOOST_TEST((watch(4, 0) == errc::queue_full));
    watches->cancel(*client, 2);  // while its first read is in flight
    answer_reads();
    BOOST_TEST((replies == outcomes{{2, errc::cancelled}}));
    watches->cancel(*client);
    BOOST_TEST(replies.size() == 3U);
    BOOST_TEST((watch(4, 0) == errc::ok));
    watches->close();
    BOOST_TEST((replies.at(4) == errc::not_running && watch(5, 0) == errc::not_running));
}

BOOST_FIXTURE_TEST_CASE(one_batch_of_answers_takes_bounded_memory, desks_at_a_node) {
    auto const query = query_bytes(tally::filler{30'000});
    for (std::uint64_t i = 1; i <= 4; ++i) calls->read({{}, bytes_of(query)}, client, {i});
    answer_reads();
    calls->read({{}, bytes_of(query)}, client, {5});
    answer_reads();
    BOOST_TEST((replies == outcomes{{1, errc::ok},
                                    {2, errc::ok},
                                    {3, errc::queue_full},
                                    {4, errc::queue_full},
                                    {5, errc::ok}}));
}

BOOST_FIXTURE_TEST_CASE(a_read_ends_when_it_is_cancelled_or_late, desks_at_a_node) {
    auto const query = query_bytes(tally::total{});
    for (std::uint64_t i = 1; i <= 2; ++i) calls->read({{}, bytes_of(query)}, client, {i});
    auto const now = std::chrono::steady_clock::now();
    calls->expire(now);
    call_desk::cancel_reads(*client, 2);
    poll();
    BOOST_TEST((replies == outcomes{{2, errc::cancelled}}));
    calls->expire(now + limits.request_time);
    poll();
    BOOST_TEST(replies.size() == 2U);
}

BOOST_FIXTURE_TEST_CASE(a_read_is_cancelled_at_the_node_only_once, desks_at_a_node) {
    auto const query = query_bytes(tally::total{});
    for (std::uint64_t i = 1; i <= 2; ++i) calls->read({{}, bytes_of(query)}, client, {i});
    for (int i = 0; i < 3; ++i) call_desk::cancel_reads(*client, 2);
    call_desk::cancel_reads(*client);
    poll();
    BOOST_TEST(cancellations == 2U);
    BOOST_TEST((replies == outcomes{{1, errc::cancelled}, {2, errc::cancelled}}));
}

BOOST_FIXTURE_TEST_CASE(a_watch_that_has_ended_leaves_no_read_at_the_node, desks_at_a_node) {
    watch(1, 0);
    answer_reads();
    watch(2, 0);
    watches->cancel(*client);
    poll();
    BOOST_TEST(reads.empty());
    BOOST_TEST(cancellations == 1U);
}

BOOST_FIXTURE_TEST_CASE(the_owner_is_left_out_only_below_its_level, desks_at_a_node) {
    auto const command = command_bytes(tally::add{1});
    client_write const w{.session = {{1, 1}, 1},
                         .number = 1,
                         .lowest = 1,
                         .owner = {9},
                         .command = bytes_of(command),
                         .may = quorate::right::write};
    calls->write(w, client, {1});
    BOOST_TEST(writes.front().first.window().owner.value == 9U);
    auto const digest = writes.front().first.digest();
    end_write(errc::level_too_low);
    BOOST_REQUIRE(writes.size() == 1);
    BOOST_TEST((!writes.front().first.window().owner && writes.front().first.digest() == digest));
    end_write(errc::ok);
    calls->write(w, client, {2});  // the level has been raised
    end_write(errc::ok);
    calls->write(w, client, {3});
    end_write(errc::level_too_low);  // for its command
    BOOST_TEST((replies == outcomes{{1, errc::ok}, {2, errc::ok}, {3, errc::level_too_low}}));
}

BOOST_FIXTURE_TEST_CASE(groups_share_the_limit_of_watches_but_not_their_fate, desks_at_a_host) {
    BOOST_TEST((watch(1, 0, 3) == errc::wrong_group));
    watch(1, 0);
    watch(2, 0, 2);
    watch(3, 0, 2);
    BOOST_TEST((watch(4, 0) == errc::queue_full));
    answer_reads();
    std::exchange(other->changed, {})(errc::not_running, {});
    poll();
    BOOST_TEST((replies == outcomes{{2, errc::not_running}, {3, errc::not_running}}));
    BOOST_TEST(other.use_count() == 1);
}

BOOST_FIXTURE_TEST_CASE(the_last_watch_releases_its_node, desks_at_a_host) {
    watch(1, 0, 2);
    answer_reads();
    BOOST_TEST((other->changed && other.use_count() == 2));
    watches->cancel(*client);
    BOOST_TEST((!other->changed && other.use_count() == 1));
}

BOOST_FIXTURE_TEST_CASE(a_watch_that_is_cancelled_in_a_round_stops_no_other, desks_at_a_node) {
    watch(1, 0);
    watch(2, 0);
    answer_reads();
    std::exchange(changed, {})({}, {{{1, 1}, {++applied}}, {}, {}});
    poll();
    BOOST_TEST(reads.size() == 2U);
    watches->cancel(*client, 1);
    answer_reads();
    context.restart();
    context.run();  // the pause between rounds
    BOOST_TEST(static_cast<bool>(changed));
}

BOOST_FIXTURE_TEST_CASE(each_write_has_the_position_and_the_level_of_its_group, desks_at_a_host) {
    other->applied = 7;
    write(1, 0, add);
    write(2, 2, add);
    write(3, 3, add);
    other->complete_write(errc::ok);
    end_write(errc::ok);
    BOOST_TEST((replies == outcomes{{1, errc::ok}, {2, errc::ok}, {3, errc::wrong_group}}));
    BOOST_TEST((positions.at(0) == 1 && positions.at(2) == 7 && other.use_count() == 1));
    write(4, 0, add);
    end_write(errc::level_too_low);
    BOOST_REQUIRE(writes.size() == 1);
    end_write(errc::ok);
}

BOOST_FIXTURE_TEST_CASE(the_writes_of_all_groups_share_one_memory_limit, desks_at_a_host) {
    write(1, 0, std::string(60'000, 'x'));
    write(2, 2, std::string(2'000, 'x'));
    poll();
    BOOST_TEST((replies == outcomes{{1, errc::command_not_decodable}, {2, errc::queue_full}}));
}

BOOST_FIXTURE_TEST_CASE(the_results_of_one_batch_of_writes_are_bounded, desks_at_a_node) {
    static constexpr machine_table verbose{{.has_sessions = true},
                                           {},
                                           &prepare_write<machine>,
                                           [](driver::write_result const&, machine_result& out) {
                                               out.value.bytes(bytes_of(std::string(40'000, 'x')));
                                               return true;
                                           }};
    auto const desk = std::make_shared<call_desk>(strand, calls->nodes(), verbose, limits);
    auto const add = command_bytes(tally::add{1});
    for (std::uint64_t i = 1; i <= 4; ++i)
        desk->write({.command = bytes_of(add), .may = quorate::right::write}, client, {i});
    complete_write(errc::ok);
    complete_write(errc::ok);
    end_write(errc::ok);
    end_write(errc::ok);
    BOOST_TEST((replies ==
                outcomes{{1, errc::ok}, {2, errc::ok}, {3, errc::outcome_unknown}, {4, errc::ok}}));
}

BOOST_FIXTURE_TEST_CASE(the_requests_of_all_groups_share_one_limit, desks_at_a_host) {
    auto const query = query_bytes(tally::total{});
    for (std::uint64_t i = 0; i < 200; ++i)
        calls->read({{}, bytes_of(query)}, client, {i, {i % 2 * 2}});
    BOOST_TEST(reads.size() + other->reads.size() == limits.memory_bytes_max / 1024);
    answer_reads();
    BOOST_TEST((replies.at(0) == errc::ok && replies.at(199) == errc::queue_full));
}

// (rule: watches-miss-no-change)
BOOST_FIXTURE_TEST_CASE(keys_spare_a_watch_only_if_all_changes_are_known, desks_with_keys) {
    auto const in_session = [](std::int32_t amount) {
        return quorate::once<tally::command>{{{1, 1}, 1}, 1, tally::add{amount}};
    };
    BOOST_TEST(queries_after(tally::add{2}) == 0U);
    BOOST_TEST(queries_after(in_session(2)) == 0U);
    BOOST_TEST(queries_after(quorate::open_session{}) == 0U);
    BOOST_TEST(queries_after(tally::add{1}) == 1U);
    BOOST_TEST(queries_after(in_session(1)) == 1U);
    BOOST_TEST(queries_after(tally::reset{}) == 1U);  // it has no overload
    BOOST_TEST(queries_after(tally::add{13}) == 1U);
    BOOST_TEST(queries_after(tally::add{2}, quorate::entry_kind::configuration) == 1U);
    ++applied;  // the node omits an entry
    BOOST_TEST(queries_after(tally::add{2}) == 1U);
    applied += 10;  // it has loaded a snapshot
    BOOST_TEST(queries_after(errc::log_cut, driver::applied_entries{}) == 1U);
    BOOST_TEST(queries_after(tally::add{2}) == 0U);
}

// (rule: deadlines-wake-watches)
BOOST_AUTO_TEST_CASE(a_stamp_evaluates_watches_only_if_it_fires_a_deadline) {
    auto const with_key = desks_with_time::table_with(&add_query_keys<keyed_tally>);
    auto const with_all_keys = desks_with_time::table_with([](auto, auto&) {});
    auto const without_keys = desks_with_time::table_with(nullptr);
    quorate::with_time const stamp;
    for (auto const* const served : {&with_key, &with_all_keys, &without_keys}) {
        desks_with_time d{*served};
        BOOST_TEST(d.queries_after_all({stamp}) == 0U);
        BOOST_TEST(d.queries_after_all({stamp, stamp}) == 0U);
        auto const for_another_key = served == &with_key ? 0U : 1U;
        BOOST_TEST(d.queries_after_all({leases::grant{2}}) == for_another_key);
        BOOST_TEST(d.queries_after_all({stamp, leases::renew{2}, stamp}) == for_another_key);
        BOOST_TEST(d.queries_after_all({stamp, leases::renew{1}}) == 1U);
        d.last_fired = {d.applied + 1};
        BOOST_TEST(d.queries_after_all({stamp}) == 1U);
        BOOST_TEST(d.queries_after_all({stamp}) == 0U);
        d.last_fired = {d.applied + 1};
        BOOST_TEST(d.queries_after_all({stamp, leases::grant{2}}) == 1U);
        ++d.applied;  // the node omits an entry
        BOOST_TEST(d.queries_after_all({stamp}) == 1U);
    }
}

// (rule: deadlines-wake-watches)
BOOST_AUTO_TEST_CASE(a_key_function_for_the_whole_command_gets_no_stamp) {
    struct whole {
        static void changed_keys(leases::command const& c, quorate::watch_keys& keys) {
            keys.add(c.index());
        }
    };
    using function = key_function<changed_keys_name, whole, leases::command>;
    quorate::watch_keys keys;
    function::call(quorate::with_time{}, keys);
    function::call(leases::renew{}, keys);
    BOOST_TEST((!keys.has_all() && keys.hashes() == std::vector<std::uint64_t>{2}));
}

// (rule: watches-end-in-time)
BOOST_FIXTURE_TEST_CASE(a_watch_gets_the_same_answer_at_its_deadline, desks_at_a_node) {
    using namespace std::chrono_literals;
    auto const now = std::chrono::steady_clock::now();
    auto const query = query_bytes(tally::total{});
    watch_message const m{tag_of(bytes_of(encoded<std::int64_t>(0))), bytes_of(query)};
    watches->add(m, client, {1}, now);
    watches->add(m, client, {2}, now + 1h);
    watches->add(m, client, {3}, now + 2h);
    answer_reads();
    BOOST_TEST((replies == outcomes{{1, errc::ok}}));
    watches->expire(now + 1h);
    answer_reads();
    BOOST_TEST((replies == outcomes{{1, errc::ok}, {2, errc::ok}}));
    watches->cancel(*client);
    watches->expire(now + 2h);
    BOOST_TEST((replies.at(3) == errc::cancelled && reads.empty()));
}

// (rule: watches-are-paced)
BOOST_AUTO_TEST_CASE(a_watch_that_stays_slow_is_asked_again_after_its_own_pause) {
    using clock = std::chrono::steady_clock;
    static constexpr std::chrono::milliseconds query_time{20};
    static std::vector<clock::time_point> begun;
    auto slow = desks_with_keys::keyed;
    slow.answer = [](void const* state, quorate::bytes_view query, machine_result& out) {
        begun.push_back(clock::now());
        std::this_thread::sleep_for(query_time);
        return answer_query<machine>(state, query, out);
    };
    desks_with_keys d{slow};
    for (std::size_t count = 2; count <= 4; ++count) {
        d.queries_after(tally::add{1});
        while (begun.size() < count) {
            d.context.restart();
            BOOST_REQUIRE(d.context.run() != 0);
            d.complete_reads();
        }
        d.poll();
    }
    BOOST_REQUIRE(begun.size() == 4U);
    BOOST_TEST((begun[2] + 10 * query_time <= begun[3]));
}

BOOST_AUTO_TEST_SUITE_END()
