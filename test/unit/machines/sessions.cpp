// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <ostream>
#include <quorate/codec.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/testing/state_machine_suite.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(machines_sessions)

using namespace quorate;

namespace {

struct add {
    std::int64_t by = 0;
};
struct name {
    std::string text;
};
/// Knows how often it was asked, so that a second execution shows.
struct till {
    using command = std::variant<add, name>;
    using result = std::int64_t;
    result apply(command c) {
        if (auto const* const a = std::get_if<add>(&c)) sum += a->by;
        else last = std::get<name>(c).text;
        return sum * 100 + ++calls;
    }
    till freeze() const { return *this; }
    void save(writer& out) const { out(sum, calls, last); }
    void load(reader& in) { in(sum, calls, last); }
    std::int64_t sum = 0;
    std::int64_t calls = 0;
    std::string last;
};
using machine = sessions<till>;
using command = machine::command;
using write = once<till::command>;
using windowed = once_in_window<till::command>;
using limits = machines::window_limits;

std::vector<std::byte> from_hex(std::string_view text) {
    std::vector<std::byte> bytes;
    for (; !text.empty(); text.remove_prefix(2))
        bytes.push_back(static_cast<std::byte>(std::stoi(std::string{text.substr(0, 2)}, {}, 16)));
    return bytes;
}

/// A machine in the log of a cluster. Times are in seconds.
struct node {
    machine state;
    cluster_id cluster{1, 1};
    log_index last{};

    machine::result apply(command const& c) {
        auto decoded = decode_value<command>(encode_value(c));
        BOOST_REQUIRE(decoded.has_value());
        last = next(last);
        return state.apply(std::move(*decoded), {cluster, {{1}, last}});
    }
    session_id open(std::int64_t at = 1) {
        auto const r = apply(open_session{at * 1000});
        return r.session;
    }
    machine::result add_once(session_id s, std::uint64_t number, std::int64_t by,
                             std::int64_t at = 1) {
        return apply(write{s, number, add{by}, at * 1000});
    }
    session_outcome outcome(session_id s, std::uint64_t number, std::int64_t by = 5) {
        return add_once(s, number, by).outcome;
    }
    machine::result add_from(session_id s, std::uint64_t number, std::uint64_t lowest,
                             std::int64_t at = 1) {
        return apply(windowed{s, number, lowest, add{1}, {}, at * 1000});
    }
    std::vector<std::byte> saved() const {
        writer out;
        state.save(out);
        return {out.view().begin(), out.view().end()};
    }
    std::int64_t sum() const { return state.machine().sum; }
};

}  // namespace

// (rule: a-number-counts-once)
BOOST_AUTO_TEST_CASE(a_command_that_is_sent_again_has_the_first_result) {
    node n;
    auto const s = n.open();
    auto const first = n.add_once(s, 1, 5);
    BOOST_TEST(first.what == 501);
    BOOST_TEST((first.outcome == session_outcome::executed));
    BOOST_TEST(n.add_once(s, 1, 5).what == 501);
    BOOST_TEST(n.add_once(s, 2, 5).what == 1002);
    BOOST_TEST(n.sum() == 10);
    // One without a session runs as before.
    BOOST_TEST(n.apply(add{1}).what == 1103);
}

// (rule: a-number-counts-once)
BOOST_AUTO_TEST_CASE(a_number_is_the_last_one_or_the_next) {
    node n;
    auto const s = n.open();
    BOOST_TEST((n.outcome(s, 2) == session_outcome::too_early));
    BOOST_TEST((n.outcome(s, 1) == session_outcome::executed));
    BOOST_TEST((n.outcome(s, 2) == session_outcome::executed));
    BOOST_TEST((n.outcome(s, 1) == session_outcome::passed));
    BOOST_TEST((n.outcome(s, 0) == session_outcome::passed));
    BOOST_TEST((n.outcome(s, 4) == session_outcome::too_early));
    BOOST_TEST(n.sum() == 10);
}

// (rule: a-number-names-its-command)
BOOST_AUTO_TEST_CASE(another_command_under_a_used_number_is_refused) {
    node n;
    auto const s = n.open();
    BOOST_TEST((n.outcome(s, 1, 5) == session_outcome::executed));
    BOOST_TEST((n.outcome(s, 1, 6) == session_outcome::other_command));
    BOOST_TEST((n.apply(write{s, 1, name{"5"}, 1}).outcome == session_outcome::other_command));
    BOOST_TEST(n.add_once(s, 1, 5, 9).what == 501);  // at another time
    // One that no log has had.
    BOOST_TEST(n.state.apply(write{s, 1, add{5}, 1}, {}).what == 501);
    BOOST_TEST(
        (n.state.apply(write{s, 1, add{6}, 1}, {}).outcome == session_outcome::other_command));
}

// (rule: given-up-never-runs)
BOOST_AUTO_TEST_CASE(a_number_that_is_given_up_never_runs) {
    node n;
    auto const s = n.open();
    BOOST_TEST((n.outcome(s, 1) == session_outcome::executed));
    auto const known = n.apply(write{s, 1, std::nullopt, 1});
    BOOST_TEST((known.outcome == session_outcome::executed));
    BOOST_TEST(known.what == 501);
    // Its only try is still under way, and comes late.
    BOOST_TEST((n.apply(write{s, 2, std::nullopt, 1}).outcome == session_outcome::given_up));
    BOOST_TEST((n.outcome(s, 2) == session_outcome::given_up));
    BOOST_TEST((n.outcome(s, 3) == session_outcome::executed));
    BOOST_TEST(n.sum() == 10);
}

// (rule: unknown-sessions-run-nothing)
BOOST_AUTO_TEST_CASE(an_unknown_session_executes_nothing) {
    node n;
    n.apply(limit_sessions{2});
    auto const a = n.open(1);
    auto const b = n.open(2);
    BOOST_TEST((n.outcome(a, 1) == session_outcome::executed));
    auto const c = n.open(100);  // b was used longest ago
    BOOST_TEST((n.outcome(b, 1) == session_outcome::ended));
    BOOST_TEST((n.outcome(a, 2) == session_outcome::executed));
    BOOST_TEST((n.outcome(c, 1) == session_outcome::executed));
    BOOST_TEST((c != b));
    BOOST_TEST((n.outcome({}, 1) == session_outcome::ended));
    BOOST_TEST((n.outcome({{1, 1}, 7}, 1) == session_outcome::ended));
    BOOST_TEST(n.sum() == 15);
}

// (rule: busy-sessions-stay)
BOOST_AUTO_TEST_CASE(a_session_in_use_makes_room_for_no_other_one) {
    node n;
    n.apply(limit_sessions{1});
    auto const a = n.open(1000);
    BOOST_TEST((n.apply(open_session{1'059'000}).outcome == session_outcome::busy));
    n.add_once(a, 1, 5, 1030);
    BOOST_TEST((n.apply(open_session{1'080'000}).outcome == session_outcome::busy));
    BOOST_TEST((n.outcome(a, 2) == session_outcome::executed));
    n.add_once(a, 3, 5, 1030);
    BOOST_TEST((n.apply(open_session{1'090'000}).outcome == session_outcome::opened));
    // The clock of one node was ten years ahead for a while.
    BOOST_TEST((n.apply(open_session{315'360'000'000}).outcome == session_outcome::opened));
    BOOST_TEST((n.apply(open_session{1'090'000}).outcome == session_outcome::opened));
}

// (rule: sessions-are-state)
BOOST_AUTO_TEST_CASE(a_machine_from_a_snapshot_knows_what_was_executed) {
    node n;
    n.apply(limit_sessions{3});
    auto const s = n.open(1);
    n.add_once(s, 1, 5);
    node other;
    auto const bytes = n.saved();
    reader in{bytes};
    other.state.load(in);
    BOOST_TEST(in.done());
    BOOST_TEST(other.add_once(s, 1, 5).what == 501);
    BOOST_TEST((other.open(1) == n.open(1)));
    n.open(1), other.open(1);
    BOOST_TEST((other.apply(open_session{1000}).outcome == session_outcome::busy));
    BOOST_TEST((n.apply(open_session{1000}).outcome == session_outcome::busy));
}

// (rule: sessions-name-their-cluster)
BOOST_AUTO_TEST_CASE(a_restored_cluster_answers_no_client_of_the_old_one) {
    node old;
    auto const before = old.open();
    old.add_once(before, 1, 5);
    auto restored = old;
    restored.cluster = {2, 2};
    auto const a = old.open();
    auto const b = restored.open();
    BOOST_TEST(a.number == b.number);
    BOOST_TEST((a != b));
    BOOST_TEST((restored.outcome(a, 1) == session_outcome::ended));
    BOOST_TEST((old.outcome(b, 1) == session_outcome::ended));
    // A session of the backup goes on in both.
    BOOST_TEST(restored.add_once(before, 1, 5).what == 501);
}

BOOST_AUTO_TEST_CASE(it_is_a_state_machine) {
    std::vector<command> all{add{1}, limit_sessions{3}};
    node n;
    for (std::int64_t i = 1; i <= 60; ++i) {
        auto const s = n.open(i * 30);
        all.emplace_back(open_session{i * 30'000});
        for (std::uint64_t k = 1; k <= 3; ++k)
            all.emplace_back(write{s, k / 2 + 1, add{i}, i * 30'000 + 1});
        all.emplace_back(write{s, 9, std::nullopt, i * 30'000});
        for (std::uint64_t k = 3; k <= 6; ++k)
            all.emplace_back(windowed{s, k, k / 2, add{i}, {}, i * 30'000});
        if (i % 5 == 0) all.emplace_back(close_session{s});
        if (i % 7 == 0) all.emplace_back(open_owned_session{{7}, i * 30'000});
        all.emplace_back(name{std::to_string(i)});
    }
    for (auto const& finding :
         testing::state_machine_suite([] { return machine{}; }, all, {.prefixes_max = 16}))
        BOOST_ERROR(finding);
}

// (rule: wrapper-keeps-numbers)
BOOST_AUTO_TEST_CASE(commands_and_results_of_the_machine_keep_their_bytes) {
    till::command const own[] = {add{7}, name{"x"}};
    for (auto const& c : own) BOOST_TEST(encode_value(c) == encode_value(command{c}));
    machine::result const r{.what = 7};
    BOOST_TEST(encode_value(r) == encode_value(std::int64_t{7}));
    BOOST_TEST(decode_value<machine::result>(encode_value(std::int64_t{7}))->what == 7);
    machine::result const opened{session_outcome::opened, 0, {{1, 2}, 3}};
    auto const back = decode_value<machine::result>(encode_value(opened));
    BOOST_TEST((back->outcome == session_outcome::opened && back->session == opened.session));

    auto const level = [](command const& c) { return machine::level_of(encode_value(c)); };
    BOOST_TEST(level(name{"x"}) == 2U);
    BOOST_TEST(level(open_session{1}) == (levels::with_sessions | 1U));
    BOOST_TEST(level(write{{}, 1, name{"x"}, 1}) == (levels::with_sessions | 2U));
    BOOST_TEST(level(write{{}, 1, std::nullopt, 1}) == (levels::with_sessions | 1U));
}

BOOST_AUTO_TEST_CASE(a_level_without_sessions_saves_what_the_machine_saves) {
    node n;
    n.apply(add{5});
    writer own;
    n.state.machine().save(own);
    n.state.use_level(2);
    BOOST_TEST(n.saved() == std::vector<std::byte>(own.view().begin(), own.view().end()));
    node other;
    reader in{own.view()};
    other.state.load(in, 0);
    BOOST_TEST(in.done());
    BOOST_TEST(other.sum() == 5);
    n.state.use_level(levels::with_sessions | 2U);
    BOOST_TEST(n.saved().size() > own.size());
}

// (rule: numbers-have-no-gaps)
BOOST_AUTO_TEST_CASE(a_write_that_overtakes_another_one_is_not_executed) {
    node n;
    auto const s = n.open();
    BOOST_TEST((n.add_from(s, 2, 1).outcome == session_outcome::too_early));
    BOOST_TEST(n.add_from(s, 1, 1).what == 101);
    BOOST_TEST((n.add_from(s, 3, 1).outcome == session_outcome::too_early));
    // A number without its command fills the gap.
    windowed const fill{s, 2, 1, std::nullopt, {}, 1};
    BOOST_TEST((n.apply(fill).outcome == session_outcome::given_up));
    BOOST_TEST(n.add_from(s, 3, 1).what == 202);
    BOOST_TEST((n.add_from(s, 2, 1).outcome == session_outcome::given_up));
    BOOST_TEST(n.sum() == 2);
}

// (rule: answers-stay-until-acknowledged)
BOOST_AUTO_TEST_CASE(answers_are_kept_from_the_lowest_number_on) {
    node n;
    auto const s = n.open();
    for (int round = 0; round < 2; ++round)
        for (std::int64_t k = 1; k <= 5; ++k)
            BOOST_TEST(n.add_from(s, static_cast<std::uint64_t>(k), 1).what == 101 * k);
    BOOST_TEST(
        (n.apply(windowed{s, 2, 1, add{9}, {}, 1}).outcome == session_outcome::other_command));
    BOOST_TEST(n.apply(windowed{s, 2, 1, std::nullopt, {}, 1}).what == 202);
    BOOST_TEST(n.add_from(s, 6, 3).what == 606);
    BOOST_TEST((n.add_from(s, 2, 1).outcome == session_outcome::passed));
    BOOST_TEST(n.add_from(s, 3, 1).what == 303);
    // A plain `once` acknowledges all before it, and so does a `lowest` above the number.
    BOOST_TEST(n.add_once(s, 5, 1).what == 505);
    BOOST_TEST((n.add_from(s, 4, 4).outcome == session_outcome::passed));
    BOOST_TEST(n.add_from(s, 7, 99).what == 707);
    BOOST_TEST((n.add_from(s, 6, 0).outcome == session_outcome::passed));
}

BOOST_AUTO_TEST_CASE(a_session_keeps_at_most_a_window_of_answers) {
    node n;
    auto const s = n.open();
    for (std::uint64_t k = 1; k <= limits::writes; ++k) n.add_from(s, k, 1);
    BOOST_TEST((n.add_from(s, 1025, 1, 100).outcome == session_outcome::busy));
    BOOST_TEST(n.sum() == 1024);
    BOOST_TEST(n.add_from(s, 1, 1).what == 101);
    BOOST_TEST((n.add_from(s, 1025, 2).outcome == session_outcome::executed));
}

namespace {
/// Answers with a text that is encoded in as many bytes as the command says.
struct talker {
    using command = std::uint32_t;
    using result = std::string;
    static result apply(command bytes) { return std::string(bytes - 4, 'x'); }
    static void save(writer&) {}
    static void load(reader&) {}
    static constexpr std::uint32_t snapshot_version = 2024010100;
};
struct talk {
    sessions<talker> state;
    std::int64_t time = 1;

    session_id open() { return state.apply(open_session{time}, {{1, 1}, {}}).session; }
    /// Sends numbers from `first` on without acknowledging any; returns how many were executed.
    std::uint64_t burst(session_id s, std::uint32_t bytes, std::uint64_t first = 1) {
        for (auto number = first;; ++number) {
            once_in_window<std::uint32_t> const c{s, number, first, bytes, {}, time};
            auto const outcome = state.apply(c, {}).outcome;
            if (outcome == session_outcome::executed) continue;
            BOOST_TEST((outcome == session_outcome::busy));
            return number - first;
        }
    }
    session_outcome probe(session_id s) {
        return state.apply(once<std::uint32_t>{s, 0, std::nullopt, time}, {}).outcome;
    }
    void reload() {
        writer out;
        state.save(out);
        reader in{out.view()};
        BOOST_TEST(!driver::load_machine(state, in, sessions<talker>::snapshot_version));
        BOOST_TEST(in.done());
    }
};
}  // namespace

BOOST_AUTO_TEST_CASE(all_sessions_together_keep_a_bounded_number_of_answers) {
    talk t;
    std::vector<session_id> all;
    for (int i = 0; i < 64; ++i) BOOST_TEST(t.burst(all.emplace_back(t.open()), 4) == 1024U);
    BOOST_TEST(t.burst(t.open(), 4) == 65U);
    // One write at a time is always possible.
    auto const late = t.open();
    BOOST_TEST(t.burst(late, 4) == 1U);
    BOOST_TEST(t.burst(late, 4, 2) == 1U);
    t.state.apply(close_session{all[0]}, {});
    BOOST_TEST(t.burst(late, 4, 3) == 1024U);
}

// (rule: busy-sessions-stay)
BOOST_AUTO_TEST_CASE(kept_answers_are_bounded_in_bytes_and_idle_sessions_end_first) {
    talk t;
    std::vector<session_id> all;
    for (int i = 0; i < 64; ++i) BOOST_TEST(t.burst(all.emplace_back(t.open()), 65'536) == 5U);
    t.reload();
    t.time += 59'999;
    auto const late = t.open();
    BOOST_TEST(t.burst(late, 4) == 1U);
    t.probe(all[0]);
    t.time += 1;
    BOOST_TEST(t.burst(late, 65'536, 2) == 5U);
    BOOST_TEST((t.probe(all[0]) == session_outcome::passed));
    BOOST_TEST((t.probe(all[1]) == session_outcome::ended));
    BOOST_TEST((t.probe(all[2]) == session_outcome::passed));
    // An answer above the limit is kept as the last one only, and ends no other session.
    BOOST_TEST(t.burst(t.open(), limits::session_bytes + 1) == 1U);
    BOOST_TEST((t.probe(all[3]) == session_outcome::passed));
}

BOOST_AUTO_TEST_CASE(a_full_pool_ends_only_idle_sessions_that_keep_answers) {
    for (bool const reloads : {false, true}) {
        talk t;
        auto const plain = t.open();
        auto const acknowledged = t.open();
        t.burst(acknowledged, 65'536);
        t.state.apply(once<std::uint32_t>{acknowledged, 6, 4U, t.time}, {});
        t.time += 60'000;
        std::vector<session_id> all;
        for (int i = 0; i < 64; ++i) t.burst(all.emplace_back(t.open()), 65'536);
        t.probe(all[0]);
        if (reloads) t.reload();
        BOOST_TEST(t.burst(t.open(), 4) == 1U);
        t.time += 60'000;
        BOOST_TEST(t.burst(t.open(), 65'536) == 5U);
        for (auto const s : {plain, acknowledged, all[0], all[2]})
            BOOST_TEST((t.probe(s) == session_outcome::passed));
        BOOST_TEST((t.probe(all[1]) == session_outcome::ended));
    }
}

// The build fails if the enum gains an enumerator (-Wswitch).
BOOST_AUTO_TEST_CASE(a_switch_over_the_eight_outcomes_is_complete) {
    auto const is_listed = [](session_outcome o) {
        switch (o) {
            case session_outcome::executed:
            case session_outcome::opened:
            case session_outcome::busy:
            case session_outcome::ended:
            case session_outcome::passed:
            case session_outcome::too_early:
            case session_outcome::other_command:
            case session_outcome::given_up: return true;
        }
        return false;
    };
    BOOST_TEST((!is_listed(session_not_owner) && is_known(session_not_owner)));
    BOOST_TEST(!is_known(session_outcome{9}));
}

BOOST_AUTO_TEST_CASE(a_braced_list_is_a_once) {
    talk t;
    BOOST_TEST(t.state.apply({{t.open(), 1, 5}}, {}).what == "x");
}

BOOST_AUTO_TEST_CASE(without_a_level_the_table_is_plain_unless_it_needs_more) {
    auto const is_saved_as_at = [](node n, std::uint32_t level) {
        auto const bytes = n.saved();
        writer frozen;
        n.state.freeze().save(frozen);
        n.state.use_level(level);
        return bytes == n.saved() && frozen.size() == bytes.size();
    };
    auto const plain = levels::with_sessions | 2U;
    node n;
    auto const s = n.open();
    n.add_from(s, 1, 1);
    BOOST_TEST(is_saved_as_at(n, plain));
    n.add_from(s, 2, 1);
    BOOST_TEST(is_saved_as_at(n, plain | levels::with_session_window));
    n.add_from(s, 3, 3);
    BOOST_TEST(is_saved_as_at(n, plain));
    n.apply(open_owned_session{{7}, 1});
    BOOST_TEST(is_saved_as_at(n, plain | levels::with_session_window));
}

namespace {
template <class M, unsigned LevelBit, unsigned VersionBit>
struct wrapper : M {
    using wrapped = M;
    static constexpr std::uint32_t level_bit = 1U << LevelBit;
    static constexpr std::uint32_t version_bit = 1U << VersionBit;
    static std::uint32_t level_of(bytes_view) { return 1; }
};
static_assert(sizeof(sessions<wrapper<till, 10, 29>>) != 0);
static_assert(machines::wrapper_uses<wrapper<till, 10, 30>>(0, 1U << 30U));
static_assert(machines::wrapper_uses<wrapper<wrapper<till, 9, 28>, 10, 29>>(1U << 9U, 0));
}  // namespace

BOOST_AUTO_TEST_CASE(a_closed_session_executes_nothing_and_frees_its_place) {
    node n;
    n.apply(limit_sessions{1});
    auto const s = n.open();
    for (int i = 0; i < 2; ++i)
        BOOST_TEST((n.apply(close_session{s}).outcome == session_outcome::ended));
    auto const next = n.open();
    BOOST_TEST((next && next != s));
    n.apply(close_session{s});
    BOOST_TEST((n.outcome(s, 1) == session_outcome::ended));
    BOOST_TEST((n.outcome(next, 1) == session_outcome::executed));
}

BOOST_AUTO_TEST_CASE(only_its_owner_uses_a_session) {
    constexpr auto ann = session_owner::named("ann");
    static_assert(ann && ann != session_owner::named("bob") && !session_owner::named(""));
    BOOST_TEST(ann.value == 0x866FC2A0E569200DU);  // logs hold it
    node n;
    n.apply(limit_sessions{1});
    auto const s = n.apply(open_owned_session{ann, 1}).session;
    BOOST_TEST(n.apply(windowed{s, 1, 1, add{1}, ann, 1}).what == 101);
    auto const before = n.saved();
    for (auto const other : {session_owner::named("bob"), session_owner{}})
        for (auto const& c :
             {command{windowed{s, 1, 1, add{1}, other, 1}},
              command{windowed{s, 2, 2, add{1}, other, 1}}, command{close_session{s, other}}}) {
            auto const r = *decode_value<machine::result>(encode_value(n.apply(c)));
            BOOST_TEST((r.outcome == session_not_owner && r.what == 0));
        }
    BOOST_TEST(n.saved() == before);
    n.apply(close_session{s, ann});
    // The next session in this place has no owner, so anybody may use it.
    BOOST_TEST(n.apply(windowed{n.open(), 1, 1, add{1}, {9}, 1}).what == 202);
}

BOOST_AUTO_TEST_CASE(only_what_needs_the_window_needs_its_level) {
    auto const level = [](command const& c) { return machine::level_of(encode_value(c)); };
    auto const both = levels::with_sessions | levels::with_session_window;
    BOOST_TEST(level(windowed{{}, 2, 1, name{"x"}, {}, 1}) == (both | 2U));
    BOOST_TEST(level(windowed{{}, 2, 2, std::nullopt, {7}, 1}) == (both | 1U));
    BOOST_TEST(level(open_owned_session{{7}, 1}) == (both | 1U));
    BOOST_TEST(level(close_session{}) == (both | 1U));
    BOOST_TEST(encode_value(command{windowed{{}, 2, 2, add{1}, {}, 1}}) ==
               encode_value(command{write{{}, 2, add{1}, 1}}));
    BOOST_TEST(encode_value(command{open_owned_session{{}, 1}}) ==
               encode_value(command{open_session{1}}));
    BOOST_TEST(encode_value(command{open_owned_session{{7}, 1}}) ==
               from_hex("01fd01fe00000000070000000000000000fc0100000000000000"));
}

BOOST_AUTO_TEST_CASE(altered_bytes_are_refused_or_encode_the_same_again) {
    auto const both = levels::with_sessions | levels::with_session_window;
    for (auto const& c :
         {command{windowed{{}, 2, 1, add{1}, {}, 257}}, command{open_owned_session{{7}, 257}}}) {
        auto const whole = encode_value(c);
        for (std::size_t at = 0; at != whole.size(); ++at) {
            bytes_view const cut{whole.data(), at};
            BOOST_TEST(!decode_value<command>(cut));
            BOOST_TEST(machine::level_of(cut) != 0U);
            for (int const value : {0, 1, 2, 251, 252, 253, 254}) {
                auto altered = whole;
                altered[at] = static_cast<std::byte>(value);
                auto const decoded = decode_value<command>(altered);
                if (!decoded) continue;
                BOOST_TEST(encode_value(*decoded) == altered);
                BOOST_TEST(levels::covers(machine::level_of(altered), both));
            }
        }
    }
}

// The release 7067f30f wrote these bytes: four entries of a log, and the state after them.
BOOST_AUTO_TEST_CASE(below_the_level_of_the_window_all_bytes_are_those_of_the_release) {
    session_id const s{{1, 1}, 1U << 20U};
    std::pair<command, char const*> const log[] = {
        {limit_sessions{3}, "01fb03000000"},
        {open_session{1000}, "01fce803000000000000"},
        {windowed{s, 1, 1, std::nullopt, {}, 1000},
         "01fd000100000000000000010000000000000000001000000000000100000000000000e803000000000000"},
        {windowed{s, 2, 2, add{5}, {}, 2000},
         "01fd01000500000000000000010000000000000001000000000000000000100000000000"
         "0200000000000000d007000000000000"}};
    auto const state = from_hex(
        "0300000001000000010000000000000001000000000000000000100000000000020000000000000009000000"
        "c04d09e4d007000000000000030000000000000001f501000000000000050000000000000001000000000000"
        "0000000000");
    std::uint32_t const version = 0x8000'0000;

    node n;
    n.state.use_level(levels::with_sessions | 2U);
    for (auto const& [c, bytes] : log) {
        BOOST_TEST(encode_value(c) == from_hex(bytes));
        n.apply(c);
    }
    BOOST_TEST(n.saved() == state);
    writer frozen;
    n.state.freeze().save(frozen);
    BOOST_TEST(frozen.size() == state.size());
    BOOST_TEST(driver::snapshot_version_at<machine>(levels::with_sessions | 2U) == version);

    node upgraded;
    reader in{state};
    BOOST_TEST(!driver::load_machine(upgraded.state, in, version));
    BOOST_TEST(in.done());
    BOOST_TEST(upgraded.add_from(s, 3, 2).what == 602);
    BOOST_TEST(upgraded.add_once(s, 2, 5).what == 501);
}

namespace {
struct flag {
    using command = bool;
    using result = void;
    void apply(bool b) { calls += b ? 1 : 0; }
    static bool admissible(bool b) { return b; }
    static bool frees_space(bool b) { return !b; }
    void save(writer& out) const { out(calls); }
    void load(reader& in) { in(calls); }
    int calls = 0;
};
}  // namespace

BOOST_AUTO_TEST_CASE(any_command_and_any_result_will_do) {
    static_assert(check_state_machine<sessions<flag>>());
    sessions<flag> m;
    entry_place const at{{1, 1}, {{1}, {1}}};
    auto const s = m.apply(open_session{1}, at).session;
    sessions<flag>::command const c = once<bool>{s, 1, true, 1};
    for (int i = 0; i < 3; ++i)
        m.apply(*decode_value<sessions<flag>::command>(encode_value(c)), at);
    m.apply(true, at);
    BOOST_TEST(m.machine().calls == 2);
    BOOST_TEST(sessions<flag>::admissible(c));
    BOOST_TEST(!sessions<flag>::admissible(once<bool>{s, 1, false, 1}));
    BOOST_TEST(!sessions<flag>::admissible(false));
    BOOST_TEST(sessions<flag>::admissible(open_session{}));
    BOOST_TEST(!sessions<flag>::frees_space(c));
    BOOST_TEST(sessions<flag>::frees_space(once<bool>{s, 1, false, 1}));
    BOOST_TEST(sessions<flag>::frees_space(open_session{}));
}

BOOST_AUTO_TEST_SUITE_END()
