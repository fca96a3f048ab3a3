// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/testing/state_machine_suite.hpp>
#include <span>
#include <stdexcept>
#include <string>
#include <support/job_queues.hpp>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

// Programs of three releases exchange bytes, as the nodes of a rolling upgrade do.
BOOST_AUTO_TEST_SUITE(machines_adapted)

using namespace quorate;
using job_queues::first;
using job_queues::second;
using job_queues::third;
using bytes = std::vector<std::byte>;

namespace {

constexpr std::uint32_t with_windows = levels::with_sessions | levels::with_session_window;
constexpr std::uint32_t level_1 = 2 | with_windows;
constexpr std::uint32_t level_2 = 5 | with_windows;
constexpr std::uint32_t level_3 = 7 | with_windows;
constexpr session_id session{{1, 1}, 1U << 20U};

/// The entry of a write whose client still waits for all earlier answers.
template <class M>
bytes entry(std::uint64_t number, typename M::command c) {
    return encode_value(typename sessions<M>::command{
        once_in_window<typename M::command>{session, number, 1, std::move(c), {}, 1}});
}

template <class M>
struct replica {
    explicit replica(std::uint32_t at = level_1) {
        use_level(at);
        run(encode_value(typename sessions<M>::command{open_session{1}}));
    }
    void use_level(std::uint32_t next) { state.use_level(level = next); }
    /// Returns the result as a follower gets it.
    bytes run(bytes const& command) {
        typename sessions<M>::command decoded;
        BOOST_REQUIRE(decode_value(command, decoded));
        return encode_value(state.apply(std::move(decoded), {{1, 1}, {{1}, {9}}}));
    }
    template <class Command>
    auto propose(std::uint64_t number, Command c) {
        auto const sent = run(entry<M>(number, std::move(c)));
        typename sessions<M>::result stored;
        BOOST_REQUIRE(decode_value(sent, stored));
        proposal_result<sessions<M>, Command> own;
        BOOST_REQUIRE(machines::convert_result(stored, own));
        return own;
    }
    std::uint32_t version() const { return driver::snapshot_version_at<sessions<M>>(level); }
    bytes saved() const {
        writer out;
        state.save(out);
        return {out.view().begin(), out.view().end()};
    }
    /// Starts from the snapshot of another program.
    template <class Other>
    failure load(replica<Other> const& from) {
        auto const snapshot = from.saved();
        reader in{snapshot};
        state = {};
        if (auto bad = driver::load_machine(state, in, from.version())) return bad;
        BOOST_TEST(in.done());
        use_level(from.level);
        return {};
    }

    sessions<M> state;
    std::uint32_t level = 0;
};

/// It has neither `result` nor `save`.
struct shop {
    struct add {
        std::string article;
    };
    struct take {
        std::string article;
    };
    struct close {};
    using command = std::variant<add, take, close>;
    std::uint64_t apply(add const& a) { return ++counts[a.article]; }
    bool apply(take const& t, entry_place const& /*at*/) { return counts.erase(t.article) != 0; }
    void apply(close /*command*/) { counts.clear(); }
    shop freeze() const { return *this; }
    std::map<std::string, std::uint64_t> counts;
};

struct counter {
    using command = int;
    int apply(int n) { return sum += n; }
    int sum = 0;
};

/// A released machine, whose overloads are its own helpers.
struct with_helpers {
    using command = std::variant<int, bool>;
    using result = int;
    static int apply(command const& /*command*/) { return 1; }
    static std::string apply(bool /*flag*/) { return "a helper"; }
    void save(writer& /*out*/) const {}
    void load(reader& /*in*/) {}
};

struct own_wrapper : with_helpers {
    struct wrapped {
        using command = std::variant<int, bool>;
        using result = int;
    };
    static constexpr std::uint32_t level_bit = 1U << 10U;
    static constexpr std::uint32_t version_bit = 1U << 29U;
    static std::uint32_t level_of(bytes_view /*command*/) { return 1; }
};

struct preset {
    since<2, int> limit{7};
};
struct with_initializer {
    using command = std::variant<int, release<2>>;
    using result = preset;
    static preset apply(int /*command*/) { return {}; }
};

struct batches {
    struct sum {
        int value;
        since<2, int> calls{};
    };
    using command = std::variant<int, release<2>>;
    using result = sum;
    sum apply(command const& c) { return {total += std::get<int>(c), 1}; }
    void apply(std::span<command> all, std::span<sum> results) {
        for (std::size_t i = 0; i != all.size(); ++i) results[i] = apply(all[i]);
    }
    int total = 0;
};

}  // namespace

static_assert(std::is_same_v<proposal_result<shop, shop::add>, std::uint64_t>);
static_assert(std::is_same_v<proposal_result<shop, shop::take>, bool>);
static_assert(std::is_void_v<proposal_result<shop, shop::close>>);
static_assert(
    std::is_same_v<proposal_result<shop>, std::variant<std::uint64_t, bool, std::monostate>>);
static_assert(std::is_same_v<proposal_result<counter>, int>);
static_assert(std::is_same_v<proposal_result<second, second::submit>, second::receipt>);
static_assert(state_machine<shop> && state_machine<counter> && state_machine<adapted<shop>>);
static_assert(freezable_machine<adapted<shop>> && !freezable_machine<adapted<counter>>);
static_assert(batching_machine<adapted<batches>> && !batching_machine<adapted<shop>>);

BOOST_AUTO_TEST_CASE(what_a_released_wrapper_wraps_need_not_be_a_whole_machine) {
    BOOST_TEST(driver::traits_of<own_wrapper>().commands.level == (2 | own_wrapper::level_bit));
}

// (rule: whole-apply-comes-first)
BOOST_AUTO_TEST_CASE(a_released_machine_is_not_adapted) {
    BOOST_TEST((std::is_same_v<sessions<with_helpers>::wrapped, with_helpers>));
    BOOST_TEST((!machines::typed_command<bool, with_helpers>));
    BOOST_TEST((std::is_same_v<proposal_result<with_helpers, bool>, int>));
}

BOOST_AUTO_TEST_CASE(each_command_has_its_result_and_a_retry_gets_it_again) {
    replica<shop> r{3 | with_windows};
    BOOST_TEST(r.propose(1, shop::add{"nail"}).what == 1U);
    BOOST_TEST(r.propose(2, shop::take{"nail"}).what);
    BOOST_TEST((r.propose(3, shop::close{}).outcome == session_outcome::executed));
    replica<shop> restarted;
    BOOST_TEST(!restarted.load(r));
    BOOST_TEST(restarted.propose(1, shop::add{"nail"}).what == 1U);
    BOOST_TEST(restarted.propose(2, shop::take{"nail"}).what);
    BOOST_TEST(restarted.state.machine().counts.empty());
}

BOOST_AUTO_TEST_CASE(a_tag_that_names_no_own_result_is_refused) {
    using result = adapted<second>::result;
    for (int const tag : {1, 3, 6})
        BOOST_TEST(!decode_value<result>(bytes{std::byte{2}, static_cast<std::byte>(tag)}));
    BOOST_TEST(decode_value<result>(bytes{std::byte{2}, std::byte{5}}).has_value());
}

BOOST_AUTO_TEST_CASE(the_kit_accepts_every_form) {
    using testing::state_machine_suite;
    using none = std::vector<std::string>;
    BOOST_TEST(state_machine_suite([] { return shop{}; },
                                   {shop::add{"a"}, shop::take{"a"}, shop::close{}}) == none{});
    BOOST_TEST(state_machine_suite([] { return batches{}; }, {1, 2, 3, 4}) == none{});
}

// (rule: shared-results-keep-their-bytes) (rule: results-have-the-release)
BOOST_AUTO_TEST_CASE(before_the_upgrade_both_programs_have_the_same_bytes) {
    replica<first> old;
    replica<second> current;
    BOOST_TEST((entry<second>(1, second::submit{"a"}) == entry<first>(1, first::submit{"a"})));
    for (auto const& e : {entry<first>(1, first::submit{"a"}), entry<first>(2, first::submit{"b"}),
                          entry<first>(3, first::claim{})})
        BOOST_TEST((current.run(e) == old.run(e)));
    BOOST_TEST((current.saved() == old.saved()));
    BOOST_TEST(current.version() == old.version());
    BOOST_TEST(!old.load(current));
    BOOST_TEST(!current.load(old));
    BOOST_TEST((current.saved() == old.saved()));
}

// (rule: new-fields-need-their-level)
BOOST_AUTO_TEST_CASE(a_command_that_sets_a_field_needs_the_level_of_its_marker) {
    auto const level_of = driver::traits_of<sessions<third>>().level_of;
    BOOST_TEST(level_of(entry<third>(2, third::submit{"a"})) == (1 | with_windows));
    BOOST_TEST(level_of(entry<third>(2, third::submit{"a", 5})) == (3 | with_windows));
    BOOST_TEST(level_of(entry<third>(2, third::clear{})) == level_2);
    auto plain = encode_value(second::command{second::submit{"a", 5}});
    BOOST_TEST(driver::traits_of<second>().level_of(plain) == 3U);
    plain.front() = std::byte{3};
    BOOST_TEST(driver::traits_of<second>().level_of(plain) == levels::alternatives);
    auto const refusal =
        driver::traits_of<sessions<first>>().judge(entry<second>(1, second::submit{"a", 5}));
    BOOST_TEST((refusal == errc::command_not_decodable));
}

// (rule: upgrades-reset-new-fields)
BOOST_AUTO_TEST_CASE(replicas_that_got_the_program_at_different_entries_agree_after_the_upgrade) {
    for (auto const level : {level_2, level_3}) {
        replica<third> early;
        early.propose(1, third::submit{"a"});
        replica<third> late;
        BOOST_TEST(!late.load(early));
        for (auto* const r : {&early, &late}) {
            r->propose(2, third::submit{"b"});
            r->use_level(level);
            BOOST_TEST(r->propose(3, third::submit{"c", 4}).what.queued == 3U);
            BOOST_TEST(r->propose(4, third::count{}).what == 5U);
        }
        BOOST_TEST((early.saved() == late.saved()));
        early.use_level(level_3);
        BOOST_TEST(*early.state.machine().seen == (level == level_3 ? 1U : 0U));
        BOOST_TEST(*early.state.machine().submitted == 5U);
    }
}

// (rule: state-has-the-release)
BOOST_AUTO_TEST_CASE(a_snapshot_names_its_release) {
    replica<second> upgraded{level_2};
    upgraded.propose(1, second::submit{"a", 4});
    replica<third> newer;
    BOOST_TEST(!newer.load(upgraded));
    BOOST_TEST(*newer.state.machine().submitted == 5U);
    BOOST_TEST((newer.saved() == upgraded.saved()));
    auto const refusal = replica<first>{}.load(upgraded);
    BOOST_TEST(refusal.text.find("release 2 of the state machine") != std::string::npos);
    newer.use_level(level_3);
    BOOST_TEST((upgraded.load(newer).code == errc::store_version));
}

// (rule: digests-ignore-the-user)
BOOST_AUTO_TEST_CASE(a_retry_across_the_upgrade_gets_the_first_result_although_it_has_a_user) {
    replica<first> old;
    auto const result = old.run(entry<first>(1, first::submit{"a"}));
    replica<second> r;
    BOOST_TEST(!r.load(old));
    r.use_level(level_2);
    second::submit const again{"a", 0, user{"alice"}};
    BOOST_TEST((r.run(entry<second>(1, again)) == result));
    BOOST_TEST((r.propose(1, second::submit{"a", 1}).outcome == session_outcome::other_command));
    r.propose(2, again);
    BOOST_TEST(*r.state.machine().jobs.back().owner == "alice");
    sessions<second>::command const undecoded = once<second::command>{session, 1, again};
    sessions<first>::command const of_old = once<first::command>{session, 1, first::submit{"a"}};
    BOOST_TEST(undecoded.digest() == of_old.digest());
}

// (rule: kept-results-keep-their-release)
BOOST_AUTO_TEST_CASE(a_full_window_keeps_its_size_across_the_upgrade) {
    // Each claim's result takes a byte for its alternative and four for the length.
    std::string const payload(machines::window_limits::session_bytes / 2 - 5, 'x');
    replica<second> r;
    for (int i = 0; i != 4; ++i)
        r.run(encode_value(sessions<second>::command{second::submit{payload}}));
    for (std::uint64_t number = 1; number <= 3; ++number)
        BOOST_TEST((r.propose(number, second::claim{}).outcome == session_outcome::executed));
    BOOST_TEST((r.propose(4, second::claim{}).outcome == session_outcome::busy));
    auto const before = r.run(entry<second>(1, second::claim{}));
    r.use_level(level_2);
    replica<second> restarted;
    BOOST_TEST(!restarted.load(r));
    BOOST_TEST((restarted.run(entry<second>(1, second::claim{})) == before));
}

BOOST_AUTO_TEST_CASE(apply_gets_the_place_and_the_release) {
    replica<third> r{level_3};
    auto const at = r.propose(1, third::where{}).what;
    BOOST_TEST(at.release == 3U);
    BOOST_TEST(at.place.at.index.value == 9U);
}

BOOST_AUTO_TEST_CASE(the_results_of_a_batch_lose_later_fields) {
    adapted<batches> machine;
    machine.use_level(1);
    batches::command commands[] = {4};
    adapted<batches>::result results[1];
    machine.apply(std::span<batches::command>{commands},
                  std::span<adapted<batches>::result>{results});
    BOOST_TEST((encode_value(results[0]) == encode_value(4)));
}

BOOST_AUTO_TEST_CASE(a_reset_fails_if_load_does_not_replace_the_state) {
    struct appending : third {
        void load(reader& in) {
            auto const before = jobs;
            third::load(in);
            jobs.insert(jobs.end(), before.begin(), before.end());
        }
    };
    replica<appending> r;
    r.propose(1, third::submit{"a"});
    BOOST_CHECK_THROW(r.use_level(level_2), std::runtime_error);
}

BOOST_AUTO_TEST_CASE(a_copy_of_the_state_can_be_upgraded_after_a_load) {
    adapted<third> copy;
    copy.use_level(5);
    writer saved;
    copy.save(saved);
    copy = {};
    reader in{saved.view()};
    copy.load(in, adapted<third>::snapshot_version_at(5));
    copy.apply(third::submit{"a"}, {});
    copy.use_level(7);
    BOOST_TEST(*copy.machine().submitted == 1U);
    BOOST_TEST(*copy.machine().seen == 0U);
}

BOOST_AUTO_TEST_CASE(an_initializer_does_not_raise_the_release_of_an_empty_result) {
    sessions<with_initializer> machine;
    machine.use_level(1 | with_windows);
    BOOST_TEST(
        (encode_value(machine.apply(open_session{1}, {{1, 1}, {}})).front() == std::byte{1}));
}

namespace {

struct recording_store {
    static constexpr bool loads_in_place = true;
    using command = std::uint32_t;
    using result = std::uint32_t;

    mutable std::string calls;
    machine_position at;

    result apply(command c) { return c; }
    void save(writer& /*out*/) const {}
    void load(reader& /*in*/) { calls += "load;"; }
    machine_position position() const { return at; }
    void commit(machine_position const& to) {
        at = to;
        calls += to.at.index ? "position;" : "no position;";
    }
    std::uint64_t sync_commits() const {
        calls += "sync;";
        return 0;
    }
};

}  // namespace

// (rule: loads-in-place-restart)
BOOST_AUTO_TEST_CASE(a_store_has_no_position_until_its_load_is_synced) {
    adapted<recording_store> store;
    reader in{bytes_view{}};
    store.load(in);
    store.commit({{1, 1}, {{2}, {9}}});
    BOOST_TEST(store.machine().calls == "no position;sync;load;no position;sync;position;sync;");
}

BOOST_AUTO_TEST_SUITE_END()
