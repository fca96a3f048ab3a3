// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/node/session_window.hpp>
#include <string>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(node_session_window)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

using attempt = session_window::attempt;
using action = session_window::action;

/// A command is the id of its write, and its result is how many have been executed.
struct journal {
    using command = std::uint64_t;
    using result = std::uint64_t;
    result apply(command id) { return executed.push_back(id), executed.size(); }
    void save(writer& out) const { out(executed); }
    void load(reader& in) { in(executed); }
    std::vector<std::uint64_t> executed;
};
using machine = sessions<journal>;
constexpr std::uint32_t old_level = levels::with_sessions | 1U;
constexpr std::uint32_t new_level = old_level | levels::with_session_window;

/// A window, and a real session table at the other end.
struct client {
    struct report {
        attempt of;
        error_code why{};
        machine::result result{};
    };
    struct ending {
        error_code why;
        std::uint64_t result = 0;
    };

    session_window window{};
    machine state{};
    std::uint32_t level = new_level;
    instant now{};
    std::map<std::uint64_t, ending> ended{};

    std::vector<attempt> due() {
        std::vector<attempt> all;
        while (auto const a = window.next(now)) all.push_back(*a);
        return all;
    }
    report execute(attempt const& a) {
        auto const bytes = encode_value(a.command(std::optional{a.write}, {}, 1));
        if (!levels::covers(level, machine::level_of(bytes))) return {a, errc::level_too_low};
        return {a, {}, state.apply(*decode_value<machine::command>(bytes), {{1, 1}, {}})};
    }
    void take(report const& r) {
        if (r.why) window.failed(r.of, r.why, now);
        else if (window.answered(r.of, r.result.outcome, r.result.session, now))
            end(r.of.write, {{}, r.result.what});
        collect();
    }
    void abandon(std::uint64_t id) {
        window.abandon(id);
        collect();
    }
    /// Without any loss, until nothing is left to do.
    void finish() {
        for (int rounds = 0; rounds < 5000 && !window.is_idle(); ++rounds, now += 1s)
            for (auto const& a : due()) take(execute(a));
        BOOST_TEST(window.is_idle());
    }
    /// Adds so many writes and opens the session; returns what is sent then.
    std::vector<attempt> begin(int writes) {
        for (int i = 0; i < writes; ++i) window.add();
        auto const opens = due();
        BOOST_REQUIRE(opens.size() == 1U);
        take(execute(opens[0]));
        return due();
    }
    std::vector<std::uint64_t> const& executed() const { return state.machine().executed; }

private:
    void collect() {
        while (auto const f = window.next_failure()) end(f->write, {f->why});
    }
    void end(std::uint64_t id, ending how) { BOOST_REQUIRE(ended.emplace(id, how).second); }
};
using ids = std::vector<std::uint64_t>;

/// Attempts are lost, doubled, overtaken and refused; so are answers; callers give up; the state is
/// replaced by its snapshot; and in some runs the level rises late, or sessions end.
class stormy_run : public client {
public:
    explicit stormy_run(std::uint64_t seed) : random_{seed}, ends_sessions_{seed % 3 == 0} {
        window = session_window{size_};
        if (seed % 4 == 0) level = old_level;
    }

    /// Returns the law that was broken, if any.
    std::string run() {
        for (int step = 0; step < 600; ++step) storm();
        for (auto const& a : std::exchange(unreported_, {})) take({a, errc::outcome_unknown});
        for (int rounds = 0; rounds < 300 && !window.is_idle(); ++rounds, now += 1s)
            for (auto const& a : due()) take(execute(a));
        for (auto const& a : travelling_) execute(a);  // after everything has completed
        if (!window.is_idle() || ended.size() != added_) return "a write never completes";
        if (std::ranges::adjacent_find(executed(), std::greater_equal{}) != executed().end())
            return "a write ran twice or out of order";
        for (auto const& [id, how] : ended) {
            auto const place = std::ranges::find(executed(), id);
            bool const has_run = place != executed().end();
            auto const result = static_cast<std::uint64_t>(place - executed().begin()) + 1;
            if (!how.why && (!has_run || how.result != result)) return "a result is wrong";
            if (outcome_of(how.why) == outcome::rejected && has_run) return "a rejected write ran";
            bool const may_be_unknown = ends_sessions_ || std::ranges::count(abandoned_, id) != 0;
            if (how.why == errc::outcome_unknown && !may_be_unknown) return "a result was lost";
        }
        return {};
    }

private:
    std::uint64_t draw(std::uint64_t below) { return codecs::splitmix64(random_) % below; }
    template <class T>
    T take_early(std::vector<T>& from) {
        auto const count = std::min<std::size_t>(from.size(), draw(3) == 0 ? 6 : 1);
        auto const at = from.begin() + static_cast<std::ptrdiff_t>(draw(count));
        T taken = *at;
        from.erase(at);
        return taken;
    }
    void storm() {
        now += 20ms;
        auto const x = draw(100);
        if (x < 15 && added_ - ended.size() < 12) added_ = window.add();
        else if (x < 17 && added_ != 0)
            abandon(abandoned_.emplace_back(added_ - draw(std::min<std::uint64_t>(added_, 12))));
        else if (x < 22 && !unreported_.empty())
            take({take_early(unreported_), errc::outcome_unknown});
        else if (x == 22) rare_event();
        else if (x < 60 && !travelling_.empty()) deliver(take_early(travelling_));
        else if (!reports_.empty()) {
            auto const r = take_early(reports_);
            std::erase_if(unreported_, [&](attempt const& a) { return a.serial == r.of.serial; });
            take(r);
        }
        for (auto const& a : due()) send(a);
    }
    void send(attempt const& a) {
        BOOST_REQUIRE(a.lowest <= a.number && a.number - a.lowest < size_);
        unreported_.push_back(a);
        if (draw(10) != 0) return travelling_.push_back(a);
        reports_.push_back({a, draw(3) == 0 ? errc::command_refused : errc::no_leader});
    }
    void deliver(attempt const& a) {
        if (draw(10) == 0) return;
        auto const r = execute(a);
        if (draw(10) != 0) reports_.push_back(r);
        if (!r.why && draw(8) == 0) travelling_.push_back(a);
    }
    void rare_event() {
        if (draw(6) == 0) level = new_level;
        if (ends_sessions_ && draw(2) == 0) state.apply(close_session{window.session()}, {});
        writer out;
        state.use_level(level);
        state.save(out);
        reader in{out.view()};
        state.load(in);
        BOOST_REQUIRE(in.done());
    }

    std::uint64_t random_;
    bool ends_sessions_;
    std::uint32_t size_ = 1 + static_cast<std::uint32_t>(draw(10));
    std::uint64_t added_ = 0;
    ids abandoned_;
    std::vector<attempt> travelling_;
    std::vector<attempt> unreported_;
    std::vector<report> reports_;
};

}  // namespace

// (rule: numbers-have-no-gaps) (rule: answers-stay-until-acknowledged)
// (rule: abandoned-number-is-filled) (rule: sent-is-unknown) (rule: unknown-stays-unknown)
BOOST_AUTO_TEST_CASE(writes_run_once_and_in_order_whatever_happens_to_their_attempts) {
    std::map<outcome, int> seen;
    for (std::uint64_t seed = 0; seed < 300; ++seed) {
        stormy_run r{seed};
        auto const broken = r.run();
        BOOST_REQUIRE_MESSAGE(broken.empty(), "seed " << seed << ": " << broken);
        for (auto const& e : r.ended) ++seen[outcome_of(e.second.why)];
    }
    for (auto const o : {outcome::applied, outcome::rejected, outcome::unknown})
        BOOST_TEST(seen[o] > 200);
}

BOOST_AUTO_TEST_CASE(a_full_window_is_sent_at_once_and_never_meets_busy) {
    client c;
    auto const sent = c.begin(1500);
    BOOST_TEST(sent.size() == 1024U);
    for (auto const& a : sent) c.take(c.execute(a));
    BOOST_TEST(c.ended.size() == 1024U);
    BOOST_TEST(c.due().size() == 476U);
}

BOOST_AUTO_TEST_CASE(after_busy_the_window_starts_at_one_write_and_grows) {
    client c;
    auto const sent = c.begin(8);
    for (auto const& a : sent)
        c.take(a.number == 1 ? client::report{a, errc::no_leader}
                             : client::report{a, {}, {session_outcome::busy}});
    BOOST_TEST(c.due().empty());
    BOOST_TEST((c.window.last_error() == errc::no_leader));
    c.now = c.window.paused_until();
    for (std::size_t const count : {1U, 2U, 4U, 1U}) {
        auto const again = c.due();
        BOOST_TEST(again.size() == count);
        for (auto const& a : again) c.take(c.execute(a));
    }
    BOOST_TEST(c.window.is_idle());
}

BOOST_AUTO_TEST_CASE(below_the_level_the_writes_run_one_by_one) {
    client c{.level = old_level};
    for (int i = 0; i < 4; ++i) c.window.add();
    c.finish();
    BOOST_TEST(c.executed() == (ids{1, 2, 3, 4}));
    // Without sessions at all, nothing waits for a deadline.
    c = client{.level = 1};
    c.window.add(), c.window.add();
    c.finish();
    BOOST_TEST((c.ended.at(2).why == errc::level_too_low));
}

// (rule: abandoned-number-is-filled)
BOOST_AUTO_TEST_CASE(a_refused_write_does_not_hold_up_the_next_one) {
    client c;
    auto const sent = c.begin(2);
    c.take({sent[0], errc::command_refused});
    BOOST_TEST((c.ended.at(1).why == errc::command_refused));
    c.take(c.execute(sent[1]));
    auto const fills = c.due();
    BOOST_REQUIRE(fills.size() == 1U);
    BOOST_TEST((fills[0].what == action::fill && fills[0].number == 1));
    // If the fill is refused too, so is a write that certainly has not run.
    auto const third = c.window.add();
    c.take({fills[0], errc::access_denied});
    BOOST_TEST((c.ended.at(third).why == errc::access_denied));
    c.finish();
    BOOST_TEST(c.executed() == ids{2});
}

// (rule: sent-is-unknown)
BOOST_AUTO_TEST_CASE(a_write_is_rejected_only_if_every_attempt_was) {
    client c{.window = session_window{4}};
    auto const sent = c.begin(5);
    c.take({sent[0], errc::no_leader});
    c.take({sent[1], errc::outcome_unknown});
    c.take({sent[2], boost::system::errc::make_error_code(boost::system::errc::broken_pipe)});
    for (std::uint64_t id = 5; id != 0; --id) c.abandon(id);
    for (auto const& [id, how] : c.ended)
        BOOST_TEST((how.why == (id == 1 || id == 5 ? errc::cancelled : errc::outcome_unknown)), id);
    BOOST_TEST(c.ended.size() == 5U);
}

// (rule: sent-is-unknown)
BOOST_AUTO_TEST_CASE(after_a_lost_attempt_the_fill_decides_a_refused_write) {
    for (bool const has_run : {false, true}) {
        client c;
        auto const first = c.begin(1)[0];
        if (has_run) c.execute(first);
        c.take({first, errc::outcome_unknown});
        c.now += 1s;
        c.take({c.due().at(0), errc::command_too_large});
        BOOST_TEST(c.ended.empty());
        c.finish();
        BOOST_TEST((c.ended.at(1).why == (has_run ? error_code{} : errc::command_too_large)));
    }
}

// (rule: unknown-stays-unknown)
BOOST_AUTO_TEST_CASE(only_writes_that_have_not_run_move_to_a_new_session) {
    client c;
    auto const sent = c.begin(3);
    c.window.add();
    c.execute(sent[0]);
    c.state.apply(close_session{c.window.session()}, {});
    c.take(c.execute(sent[1]));
    c.take({sent[2], errc::no_leader});
    c.now += 1s;
    BOOST_TEST(c.due().empty());  // the first attempt is not reported yet
    c.take({sent[0], errc::outcome_unknown});
    c.finish();
    BOOST_TEST((c.ended.at(1).why == errc::outcome_unknown));
    BOOST_TEST((c.ended.at(2).why == errc::outcome_unknown));
    BOOST_TEST(c.executed() == (ids{1, 3, 4}));
}

// (rule: unknown-stays-unknown)
BOOST_AUTO_TEST_CASE(a_write_whose_second_copy_finds_the_session_ended_is_not_repeated) {
    client c;
    auto const first = c.begin(1)[0];
    c.execute(first);
    c.state.apply(close_session{c.window.session()}, {});
    c.take(c.execute(first));
    c.finish();
    BOOST_TEST((c.ended.at(1).why == errc::outcome_unknown));
    BOOST_TEST(c.executed() == ids{1});
}

BOOST_AUTO_TEST_SUITE_END()
