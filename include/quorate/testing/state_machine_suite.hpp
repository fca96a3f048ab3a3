// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_STATE_MACHINE_SUITE_HPP
#define QUORATE_TESTING_STATE_MACHINE_SUITE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <boost/container/vector.hpp>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/testing/detail/finding_list.hpp>
#include <quorate/testing/detail/piece_source.hpp>
#include <quorate/testing/detail/saved_state.hpp>
#include <quorate/testing/detail/time_stamps.hpp>
#include <quorate/turn_done.hpp>
#include <span>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

/// Checks what every state machine must do. The result is a list of findings; an empty list is
/// good. There is no test framework inside, so any framework can print the list.
///
///     auto findings = quorate::testing::state_machine_suite(
///         [] { return my_machine{}; }, {my_command{1}, my_command{2}, ...});
///
/// The callable gives a fresh machine each time. Give commands that use everything the machine can
/// do, some of them twice. A machine gets each command as another node would, decoded from its
/// bytes. Results and states are compared by their bytes, or states by `state_digest`. With neither
/// (`compares_states = false`, or files), a wrong state shows only in later results.
///
/// Only one `in_place_machine` exists at a time, so the callable may empty and reuse one store.
/// The suite blocks until a `deferring_machine` calls or destroys its `turn_done`.
///
/// A machine with quorate::with_time gets the commands twice, with stamps between them. In the
/// first round only milliseconds pass, and in the second one its deadlines fire. The commands may
/// also include stamps of your own.
///
/// The suite cannot see behavior that differs between processes or hosts, or that no command
/// reaches.
namespace quorate::inline v1::testing {

struct state_machine_scope {
    /// At how many prefixes of the commands the machine is saved and loaded: at all of them, or at
    /// so many, evenly spread.
    std::size_t prefixes_max = 64;
    std::size_t draws = 500;  ///< snapshots altered at random
    std::uint64_t seed = 1;
};

template <class Make>
class state_machine_probe : public finding_list {
public:
    using machine = decltype(std::declval<Make&>()());
    using command = typename machine::command;
    using bytes = std::vector<std::byte>;

    state_machine_probe(Make& make, std::vector<command> const& commands,
                        state_machine_scope const& scope)
        : make_{make}, scope_{scope}, random_{scope.seed} {
        for (auto const& c : commands) commands_.push_back(quorate::encode_value(c));
        if constexpr (time::is_timed) add_stamps();
    }

    /// The run that all others are held against: one machine, never saved, then once.
    void straight() {
        state end;
        {
            auto m = make_();
            for (std::size_t i = 0; i < commands_.size(); ++i) results_.push_back(apply(m, i));
            end = save(m);
            expect(save(m) == end, "save: must write the same bytes each time");
        }
        auto other = make_();
        saved_.push_back(save(other));
        for (std::size_t i = 0; i < commands_.size(); ++i) {
            expect(apply(other, i) == results_[i],
                   "apply: two machines must give equal results for equal commands; use no clock "
                   "or randomness");
            saved_.push_back(save(other));
        }
        expect(saved_.back() == end,
               state::is_canonical
                   ? "save: must not change the state, and equal states must give equal bytes"
                   : "state_digest: equal states must give equal digests");
        if constexpr (machines::has_state_digest<own>)
            expect(std::ranges::any_of(saved_, [&](state const& s) { return s != end; }),
                   "state_digest: must change with the state");
    }
    /// A joiner with data is refused, and one without is overwritten.
    void existing_data() {
        auto m = make_();
        auto const& inner = machines::unwrapped(m);
        expect(!has_data(inner),
               "has_data: must be false for an empty store, which each new machine needs; without "
               "has_data, it must save only zeros");
        for (std::size_t i = 0; i < commands_.size() && !has_data(inner); ++i)
            static_cast<void>(apply(m, i));
        expect(has_data(inner), "has_data: must be true once a command has stored something");
    }
    /// Several machines at different places of the log at once, some of them destroyed early: they
    /// must not share state.
    void beside() {
        auto a = make_();
        auto b = make_();
        for (std::size_t i = 0; i < commands_.size(); ++i) {
            {
                auto c = make_();
                static_cast<void>(apply(c, commands_.size() - 1 - i));
            }
            static_cast<void>(apply(b, commands_.size() - 1 - i));
            expect(apply(a, i) == results_[i],
                   "apply: must not depend on static data or on data shared between machines");
            if (i == commands_.size() / 2) {
                auto moved = std::move(a);
                expect(save(moved) == saved_[i + 1],
                       "a moved-to state machine must have the state of the original");
                a = std::move(moved);
            }
        }
        expect(save(a) == saved_.back(),
               "save: must not depend on static data or on data shared between machines");
    }
    /// A machine that is loaded from a snapshot must go on like one that saw every command.
    void snapshots() {
        auto const count = commands_.size() + 1;
        auto const wanted = std::clamp<std::size_t>(scope_.prefixes_max, 1, count);
        for (std::size_t k = 0; k < wanted; ++k) {
            auto const at = wanted == 1 ? count - 1 : k * (count - 1) / (wanted - 1);
            {
                auto m = make_();
                load_and_go_on(m, at,
                               "load: a new machine must save the same bytes that it loaded");
            }
            auto used = make_();
            for (std::size_t i = 0; i < commands_.size(); ++i) static_cast<void>(apply(used, i));
            load_and_go_on(used, at, "load: must replace the whole previous state");
            if constexpr (is_in_place) expect_frozen_state(used, commands_.size());
        }
    }
    /// A node loads a snapshot beside the running machine, and then swaps the two.
    void replacement() {
        auto live = make_();
        auto const origin = renew(live);
        for (std::size_t i = 0; i < commands_.size(); ++i) static_cast<void>(apply(live, i));
        for (auto const at : {std::size_t{0}, commands_.size() / 2}) {
            {
                auto loaded = renew(origin);
                static_cast<void>(load(loaded, saved_[at].bytes));
                expect(save(live) == saved_.back(),
                       "fresh: loading into a fresh machine must not change the running one");
                std::swap(live, loaded);
            }
            expect(save(live) == saved_[at], "swap: move assignment must replace the whole state");
            expect_frozen_state(live, at);
            expect_rest(live, at, "fresh, swap: must keep the settings of the machine");
            expect_frozen_state(live, commands_.size());
        }
    }
    /// A node runs at an older level until the cluster is upgraded, and loads what it saved there.
    void older_levels() {
        if constexpr (machines::is_variant<command> && !wrapping_machine<machine> &&
                      (
                          requires(declared& m) { m.use_level(1U); } ||
                          requires { declared::snapshot_version_at(1U); }))
            for (std::uint32_t level = 1; level <= std::variant_size_v<command>; ++level)
                if (machines::declared_first_level<machine>() <= level ||
                    machines::version_at<machine>(level) !=
                        machines::version_at<machine>(level + 1))
                    reload_at(level);
    }
    /// A large state is saved and loaded in pieces, of which there is one at a time. Here they are
    /// so small that values lie across them, and each is overwritten when the next one comes.
    void pieces() {
        auto m = std::optional<machine>{make_()};
        for (std::size_t i = 0; i < commands_.size(); ++i) static_cast<void>(apply(*m, i));
        bytes joined;
        writer out{{&joined,
                    [](void* all, bytes_view piece) {
                        auto& to = *static_cast<bytes*>(all);
                        to.insert(to.end(), piece.begin(), piece.end());
                    }},
                   piece_bytes};
        m->save(out);
        out.flush();
        m.reset();
        expect(!state::is_canonical || joined == saved_.back().bytes,
               "save: must only append to the writer, and not depend on what it already holds");
        piece_source source{joined, piece_bytes};
        auto in = source.open();
        auto other = make_();
        other.load(in);
        end_turn(other);
        expect(in.done() && save(other) == saved_.back(),
               "load: must not keep views into the reader, because a snapshot arrives in pieces");
    }
    /// A frozen state is saved while the machine goes on. Here a command is applied before the save
    /// and behind each piece of it, so that it shows if the two share anything.
    void frozen() {
        if constexpr (freezable_machine<machine>) {
            auto m = std::optional<machine>{make_()};
            auto const half = commands_.size() / 2;
            for (std::size_t i = 0; i < half; ++i) static_cast<void>(apply(*m, i));
            auto still = std::make_optional(freeze(*m, half));
            auto const before =
                state::is_canonical ? saved_[half].bytes : testing::saved_bytes(*still);
            static_cast<void>(apply(*m, half));
            busy_taker taker{*this, &*m, half + 1, {}};
            writer out{{&taker, &busy_taker::take}, piece_bytes};
            still->save(out);
            out.flush();
            bool const same = taker.joined == before;
            expect(same, machines::saves_files<own>
                             ? "save_files: the files must not change afterwards; copy those that "
                               "the store modifies"
                             : "freeze: the frozen value must save the state at the time of "
                               "freeze, whatever is applied later");
            if (!same) return;  // what it shares with the machine must not be touched any more
            if (is_in_place) still.reset();  // a node ends its saves before it loads or stops
            m.reset();
            expect(!still || testing::saved_bytes(*still) == before,
                   "freeze: its value must outlive the machine");
            if constexpr (!state::is_canonical)
                expect(load(m.emplace(make_()), before) && save(*m) == saved_[half],
                       "freeze: what the frozen value saves must load as the state of that time");
        }
    }
    /// Commands that are applied by one call must do what they do one by one.
    void together() {
        if constexpr (batching_machine<machine> || defers)
            for (std::size_t const size : {std::size_t{1}, std::size_t{3}, commands_.size()}) {
                auto m = make_();
                for (std::size_t at = 0; at < commands_.size(); at += size) {
                    auto const end = std::min(at + size, commands_.size());
                    if constexpr (time::is_timed) apply_between_stamps(m, at, end);
                    else apply_batch(m, at, end);
                    end_turn(m);
                }
                expect(save(m) == saved_.back(),
                       "apply of several commands: must leave the same state as single calls");
            }
    }
    /// A damaged snapshot must not end the process.
    void garbage() {
        auto const& whole = saved_.back().bytes;
        auto const step = 1 + whole.size() / 256;
        for (std::size_t size = 0; size < whole.size(); size += step)
            hurt({whole.begin(), whole.begin() + static_cast<std::ptrdiff_t>(size)});
        for (std::size_t i = 0; i < scope_.draws && !whole.empty(); ++i) {
            auto altered = whole;
            for (auto changes = 1 + draw() % 4; changes != 0; --changes)
                altered[draw() % altered.size()] = static_cast<std::byte>(draw());
            hurt(altered);
        }
    }

private:
    using time = timing::access<machine>;
    using declared = machines::declared_machine<machine>;
    using state = saved_state<machine>;
    using own = typename state::own;
    static constexpr bool is_in_place = in_place_machine<machine>;
    static constexpr bool defers = machines::applies_in_two_steps<machine>;
    static constexpr std::size_t piece_bytes = 7;
    /// Applies a command each time when it gets a piece.
    struct busy_taker {
        state_machine_probe& probe;
        machine* m;
        std::size_t next;
        bytes joined;
        static void take(void* self, bytes_view piece) {
            auto& t = *static_cast<busy_taker*>(self);
            t.joined.insert(t.joined.end(), piece.begin(), piece.end());
            if (t.next < t.probe.commands_.size()) static_cast<void>(t.probe.apply(*t.m, t.next++));
        }
    };

    /// The times of the stamps depend on the deadlines that a machine sets for these commands.
    void add_stamps() {
        auto const samples = std::exchange(commands_, {});
        auto m = make_();
        auto const add = [&](bytes encoded) {
            commands_.push_back(std::move(encoded));
            static_cast<void>(apply(m, commands_.size() - 1));
            times_.push_back(time::status(m));
        };
        times_.push_back(time::status(m));
        for (bool const fires : {false, true})
            for (std::size_t i = 0; i < samples.size(); ++i) {
                if (i % 3 == 0) add(quorate::encode_value(testing::sample_stamp(m, fires)));
                add(samples[i]);
            }
        add(quorate::encode_value(testing::sample_stamp(m, true)));
        expect_deadline_moves(m);
    }
    void expect_deadline_moves(machine& m) try {
        auto last = place_of(commands_.size());
        expect(testing::fire_due(m, times_.back().now, last),
               "on_deadline: must remove or postpone the deadline that is due");
    } catch (std::exception const&) {
        expect(false, "on_deadline: must not throw, because that would stop every node");
    }
    /// A node ends a batch at each stamp.
    void apply_between_stamps(machine& m, std::size_t begin, std::size_t end) {
        for (auto i = begin; i < end; ++i) {
            if (!time::read_stamp(commands_[i])) continue;
            if (begin != i) apply_batch(m, begin, i);
            static_cast<void>(apply(m, i));
            begin = i + 1;
        }
        if (begin != end) apply_batch(m, begin, end);
    }
    void expect_time(machine const& loaded, std::size_t at) {
        auto const found = time::status(loaded);
        expect(found.now == times_[at].now, "load: must restore the time of the last stamp");
        expect(found.deadline == times_[at].deadline,
               "load: must restore the deadlines, so that next_deadline() is as it was at save");
    }

    void load_and_go_on(machine& m, std::size_t at, char const* what) {
        if (!load(m, saved_[at].bytes))
            return expect(false, "load: must read all that save wrote, and no more");
        expect(save(m) == saved_[at], what);
        if constexpr (time::is_timed) expect_time(m, at);
        expect_rest(m, at,
                    "load: a loaded machine must behave like one that applied every command");
    }
    void expect_rest(machine& m, std::size_t at, char const* what) {
        for (auto i = at; i < commands_.size(); ++i) expect(apply(m, i) == results_[i], what);
        expect(save(m) == saved_.back(), what);
    }
    machine renew([[maybe_unused]] machine const& initial) {
        if constexpr (machines::makes_fresh<declared>) return static_cast<machine>(initial.fresh());
        else return make_();
    }
    static bool has_data(own const& m) {
        if constexpr (requires { m.has_data(); }) return m.has_data();
        else
            return std::ranges::any_of(testing::saved_bytes(m),
                                       [](std::byte b) { return b != std::byte{0}; });
    }
    /// A store may save only what it has committed.
    static void end_turn([[maybe_unused]] machine& m) {
        if constexpr (is_in_place && durable_machine<machine>) m.commit({{1, 1}, {{1}, {1}}});
    }
    /// A node freezes a state only between two turns.
    static auto freeze(machine& m, [[maybe_unused]] std::size_t applied) {
        if constexpr (durable_machine<machine>) m.commit({{1, 1}, {{1}, {applied + 1}}});
        return m.freeze();
    }
    void expect_frozen_state([[maybe_unused]] machine& m, [[maybe_unused]] std::size_t applied) {
        if constexpr (freezable_machine<machine> && state::is_canonical) {
            auto const expected = testing::saved_bytes(m);
            expect(testing::saved_bytes(freeze(m, applied)) == expected,
                   "freeze: each frozen value must save the same bytes as the machine");
        }
    }
    static void use_level([[maybe_unused]] machine& m, [[maybe_unused]] std::uint32_t level) {
        if constexpr (requires { m.use_level(level); }) m.use_level(level);
    }
    bool load_version(machine& m, bytes const& from, std::uint32_t version) {
        if (version == machines::version_of<machine>()) return load(m, from);
        reader in{from};
        if constexpr (requires { m.load(in, version); }) m.load(in, version);
        end_turn(m);
        return in.done();
    }
    void reload_at(std::uint32_t level) {
        auto const version = machines::version_at<declared>(level);
        constexpr auto newest = machines::version_of<declared>();
        expect(version == newest || (version < newest && machines::loads_older<declared>),
               "snapshot_version_at: must not exceed snapshot_version, and an older version needs "
               "load(reader&, std::uint32_t)");
        auto m = std::optional<machine>{make_()};
        use_level(*m, level);
        for (std::size_t i = 0; i < commands_.size(); ++i)
            if (auto const c = quorate::decode_value<command>(commands_[i]);
                c && c->index() < level)
                static_cast<void>(apply(*m, i));
        auto const saved = save(*m);
        expect_frozen_state(*m, commands_.size());
        m.reset();
        auto loaded = make_();
        if (!load_version(loaded, saved.bytes, machines::version_at<machine>(level)))
            return expect(false,
                          "snapshot_version_at: load must read what save writes at each level, "
                          "given the version of that level");
        use_level(loaded, level);
        expect(save(loaded) == saved,
               "use_level: after load, it must leave the state that was saved at this level");
    }
    void hurt(bytes const& bad) {
        auto m = make_();
        static_cast<void>(load(m, bad));
        if (load(m, saved_.back().bytes))
            expect(save(m) == saved_.back(),
                   "load: an intact snapshot must load correctly after a damaged one");
    }
    /// As the log of some cluster may have them, the same for each machine.
    static entry_place place_of(std::size_t i) { return {{1, 1}, {{1 + i / 8}, {1 + 2 * i}}}; }
    bytes apply(machine& m, std::size_t i) try {
        auto c = quorate::decode_value<command>(commands_[i]);
        if (!c)
            return expect(false,
                          "command: its encoded bytes must decode again; test the type with "
                          "codec_suite"),
                   bytes{};
        if constexpr (std::is_void_v<typename machine::result>) {
            machines::apply(m, std::move(*c), place_of(i));
            end_turn(m);
            return {};
        } else {
            typename machine::result const r = machines::apply(m, std::move(*c), place_of(i));
            end_turn(m);
            return quorate::encode_value(r);
        }
    } catch (std::exception const& e) {
        if (defers) report_failed_turn(e.what());
        else expect(false, "apply: must not throw, because that would stop every node");
        return {};
    }
    void report_failed_turn(std::string const& why) {
        expect(false, "apply: must call done() without a failure, but: " + why);
    }
    void apply_deferred(machine& m, std::span<command> rest, std::size_t at) {
        while (!rest.empty()) {
            auto const size = std::min(rest.size(), machine::batch_max);
            machines::apply_signal::pointer signal;
            m.begin_apply(rest.first(size), place_of(at + size - 1), signal);
            if (auto const bad = signal ? signal->wait() : failure{})
                return report_failed_turn(bad.text);
            for (std::size_t i = 0; i < size; ++i) expect_batched(m.take_result(i), at++);
            rest = rest.subspan(size);
        }
    }
    template <class Result>
    void expect_batched([[maybe_unused]] Result const& given, [[maybe_unused]] std::size_t i) {
        if constexpr (!std::is_void_v<typename machine::result>)
            expect(quorate::encode_value(given) == results_[i],
                   "apply of several commands: must return the same results as single calls");
    }
    void apply_batch(machine& m, std::size_t begin, std::size_t end) try {
        using result = typename machine::result;
        boost::container::vector<command> batch;
        for (auto i = begin; i < end; ++i)
            if (auto c = quorate::decode_value<command>(commands_[i]))
                batch.push_back(std::move(*c));
        std::span const commands{batch.data(), batch.size()};
        if constexpr (defers) {
            apply_deferred(m, commands, begin);
        } else if constexpr (std::is_void_v<result>) {
            m.apply(commands);
        } else {
            boost::container::vector<result> given(batch.size());
            m.apply(commands, std::span{given.data(), given.size()});
            for (std::size_t i = 0; i < given.size(); ++i) expect_batched(given[i], begin + i);
        }
    } catch (std::exception const&) {
        expect(false, "apply of several commands: must not throw, or every node stops");
    }
    static state save(machine const& m) { return state::of(m); }
    bool load(machine& m, bytes const& from) try {
        reader in{from};
        m.load(in);
        if (in.done()) end_turn(m);
        return in.done();
    } catch (std::exception const&) {
        expect(is_in_place,
               "load: damaged bytes must make the reader fail, not throw an exception");
        return false;
    }
    std::uint64_t draw() { return codecs::splitmix64(random_); }

    Make& make_;
    state_machine_scope scope_;
    std::uint64_t random_;
    std::vector<bytes> commands_;
    std::vector<bytes> results_;  // of each command
    std::vector<state> saved_;    // before the first command and behind each
    /// Of a timed machine, at the same places as `saved_`.
    std::conditional_t<time::is_timed, std::vector<timing::machine_time>, bool> times_{};
};

template <class Make, class Command = typename decltype(std::declval<Make&>()())::command>
std::vector<std::string> state_machine_suite(Make make, std::vector<Command> const& commands,
                                             state_machine_scope const& scope = {}) {
    using machine = decltype(make());
    static_assert(check_state_machine<machine>());
    static_assert(check_codec<Command>());
    if (commands.empty()) return {"commands: pass at least one sample command"};
    auto make_plain = [&] { return machines::plain_form<machine>(make()); };
    state_machine_probe<decltype(make_plain)> probe{make_plain, commands, scope};
    try {
        probe.straight();
        if constexpr (in_place_machine<machine>) probe.existing_data();
        else probe.beside();
        probe.snapshots();
        if (probe.findings.empty()) {  // otherwise these would blame the wrong function
            if constexpr (!in_place_machine<machine>) probe.replacement();
            probe.older_levels();
        }
        probe.pieces();
        probe.frozen();
        probe.together();
        using own = machines::unwrapped_type<decltype(make_plain())>;
        if constexpr (!machines::saves_files<own>) probe.garbage();  // folders are verified
    } catch (std::exception const& e) {
        probe.expect(false,
                     std::string{"the state machine must not throw, but threw: "} + e.what());
    }
    return probe.findings;
}

}  // namespace quorate::inline v1::testing

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
