// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DURABLE_MACHINE_SUITE_HPP
#define QUORATE_TESTING_DURABLE_MACHINE_SUITE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/testing/detail/finding_list.hpp>
#include <quorate/testing/detail/piece_source.hpp>
#include <quorate/testing/detail/saved_state.hpp>
#include <quorate/testing/detail/scenario.hpp>
#include <quorate/testing/detail/time_stamps.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

/// Checks what a machine must do that keeps its state itself, besides what state_machine_suite
/// checks. The result is a list of findings; an empty list is good.
///
///     my_place place{"/a/new/directory"};
///     auto findings = quorate::testing::durable_machine_suite(place, {my_command{1}, ...});
///
/// `place.open()` gives a machine as a program that starts has it; there is one at a time.
/// `place.image()` copies the files as they are now, while a machine is at work on them, and gives
/// a machine over the copy: that is what a kill at this moment leaves. The optional
/// `place.synced_image()` does the same with only what a power failure leaves, and lets the suite
/// check `sync_commits`. No image is taken during a `commit`, so the suite cannot see one that uses
/// two transactions.
///
/// An `in_place_machine` also gets images from within `load`, whenever that reads on; but none from
/// within `load_files`. An image of a `file_saving_machine` includes its staging directory.
///
/// A machine with quorate::with_time also gets stamps, some of which fire its deadlines. Its time
/// and its next deadline must then be those of the last commit, too.
///
/// The suite expects a kill to keep the last commit, so enable RocksDB's write-ahead log for it.
namespace quorate::inline v1::testing {

template <class Place>
class durable_machine_probe : public finding_list {
public:
    using machine = machines::plain_form<decltype(std::declval<Place&>().open())>;
    using command = typename machine::command;
    using bytes = std::vector<std::byte>;

    explicit durable_machine_probe(Place& place) : place_{place} {}

    void run(std::vector<command> const& commands) {
        for (auto const& c : commands) commands_.push_back(quorate::encode_value(c));
        second_start(first_start());
        expect_committed(machine(place_.open()), "open: must restore the last committed state");
    }

private:
    using time = timing::access<machine>;
    using result = typename machine::result;
    using state = saved_state<machine>;
    /// The results of all commands, and the state after them.
    using outcome = std::pair<bytes, state>;
    static constexpr bool is_in_place = in_place_machine<machine>;
    static constexpr bool counts_payload =
        requires(machine& m) { m.commit(machine_position{}, m.payload_bytes()); };
    static constexpr bool has_records =
        requires(machine& m) { m.put_session_record(0U, m.session_record(0U)); };
    /// Added to all numbers, so that a column of 32 bits is noticed.
    static constexpr std::uint64_t large = std::uint64_t{1} << 40U;

    /// Ends with uncommitted commands, as after a failure, and returns their outcome.
    outcome first_start() {
        machine m(place_.open());
        [[maybe_unused]] auto const origin = origin_of(m);
        expect(m.position() == machine_position{},
               "position: a new machine must return machine_position{}");
        commit(m);  // the first entries of a log are no commands
        expect_image("commit: must store the position even if no command was applied");
        initial_ = state_;
        while_frozen(m, [&] { apply_all(m, false); });
        if constexpr (is_in_place) {
            static_cast<void>(m.sync_commits());
            expect_synced_image();
        } else {
            abandon_load(m, origin);
            discard_committed_load(m, origin);
        }
        return outcome_of_commands(m);
    }
    void second_start(outcome const& before) {
        machine m(place_.open());
        [[maybe_unused]] auto const origin = origin_of(m);
        expect_committed(
            m, "open: a clean shutdown must keep the last commit, and drop later commands");
        auto const snapshot = state_;
        expect(outcome_of_commands(m) == before,
               "open: a reopened machine must behave like the one that committed its state");
        commit(m);
        expect_image("commit: must also store the state after a restart");
        index_ = 0;  // a node rebuilds a state that is ahead of its log
        if constexpr (is_in_place) {
            load_in_place(m, initial_);
            load_in_place(m, snapshot);
        } else {
            while_frozen(m, [&] { replace(m, machine(origin.fresh())); });
            expect(state_ == initial_, "fresh: must have the state before the first command");
            replace(m, load(origin, snapshot));
            expect(state_ == snapshot, "load: must restore the state that was saved");
        }
        apply_all(m, true);
    }
    /// A node makes all further machines from this one.
    static auto origin_of([[maybe_unused]] machine const& m) {
        if constexpr (is_in_place) return nullptr;
        else return machine(m.fresh());
    }

    /// Three commands a turn. After each of them a kill may come.
    void apply_all(machine& m, bool as_batches) {
        for (std::size_t i = 0; i < commands_.size(); ++i) {
            if constexpr (time::is_timed)
                if (i % 2 == 0) apply_stamp(m, i % 4 == 2);
            apply(m, decode(i), as_batches);
            put_record(m);
            if (i % 3 != 2) {
                expect_image("apply: a crash before commit must leave the old state");
                continue;
            }
            commit(m);
            expect_image("commit: the committed state and its log position must survive a crash");
        }
        commit(m);
        if constexpr (time::is_timed)
            for (bool const fires : {false, true}) {
                apply_stamp(m, fires);
                commit(m);
                expect_image("commit: must store a turn that has only a stamp");
            }
    }
    command decode(std::size_t i) const {
        command c{};
        quorate::decode_value(commands_[i], c);
        return c;
    }
    void apply(machine& m, command c, [[maybe_unused]] bool as_batch) {
        if constexpr (batching_machine<machine>) {
            if constexpr (time::is_timed)
                as_batch = as_batch && !time::read_stamp(quorate::encode_value(c));
            if constexpr (std::is_void_v<result>) {
                if (as_batch) return m.apply(std::span{&c, 1});
            } else if (as_batch) {
                result ignored{};
                return m.apply(std::span{&c, 1}, std::span{&ignored, 1});
            }
        }
        static_cast<void>(machines::apply(m, std::move(c), next_place()));
    }
    /// Applies all commands, and returns their outcome. A store may save only what it has
    /// committed.
    outcome outcome_of_commands(machine& m) {
        auto const first = applied_;
        writer out;
        for (std::size_t i = 0; i < commands_.size(); ++i)
            if constexpr (std::is_void_v<result>) apply(m, decode(i), false);
            else
                quorate::encode_value(
                    out, static_cast<result>(machines::apply(m, decode(i), next_place())));
        applied_ = first;
        return {bytes{out.view().begin(), out.view().end()}, is_in_place ? state{} : save(m)};
    }
    void apply_stamp(machine& m, bool fires) {
        static_cast<void>(machines::apply(m, testing::sample_stamp(m, fires), next_place()));
        expect_image("use_time, on_deadline: a crash before commit must leave the old state");
    }
    entry_place next_place() { return {{1, 1}, {{1}, {++applied_}}}; }
    template <class Action>
    void while_frozen([[maybe_unused]] machine const& m, Action action) {
        if constexpr (freezable_machine<machine>) {
            auto const frozen = m.freeze();
            auto const before = state::is_canonical ? state_.bytes : testing::saved_bytes(frozen);
            action();
            expect(testing::saved_bytes(frozen) == before,
                   machines::saves_files<typename state::own>
                       ? "save_files: the files must not change while the machine commits"
                       : "freeze: the frozen value must keep its state while the machine commits "
                         "or is replaced");
        } else action();
    }

    /// Hands out a snapshot in pieces, and simulates a crash before each.
    struct crashing_source {
        durable_machine_probe& probe;
        state const& snapshot;
        piece_source pieces{snapshot.bytes, 1 + snapshot.bytes.size() / 32};

        static bytes_view next(void* self) {
            auto& s = *static_cast<crashing_source*>(self);
            s.probe.crash_in_load(s.snapshot);
            return piece_source::next(&s.pieces);
        }
    };
    /// (rule: loads-in-place-restart)
    void load_in_place(machine& m, state const& snapshot) {
        static_cast<void>(m.sync_commits());
        crashing_source source{*this, snapshot};
        reader in{{&source, &crashing_source::next, snapshot.bytes.size()}};
        m.load(in);
        expect(in.done(), "load: must read all that save wrote");
        crash_in_load(snapshot);
        commit(m);
        expect(state_ == snapshot, "load: must replace all data in the store");
        expect_image("commit: a loaded state must survive a crash, even at a lower index");
        static_cast<void>(m.sync_commits());
        expect_synced_image();
    }
    void crash_in_load(state const& snapshot) {
        auto const restart = [&](machine left) {
            if (auto const found = left.position(); found.at.index)
                return expect(found == committed_ && save(left) == state_,
                              "load: a crash must leave no position, or the whole old state; "
                              "commit must store an empty position, and load must not bring one");
            reader in{snapshot.bytes};
            left.load(in);
            left.commit(committed_);
            expect(in.done() && save(left) == snapshot,
                   "load: must also replace what an interrupted load has left");
        };
        restart(machine(place_.image()));
        if constexpr (requires { place_.synced_image(); }) restart(machine(place_.synced_image()));
    }

    machine load(machine const& origin, state const& snapshot) {
        machine loaded(origin.fresh());
        expect(loaded.position() == machine_position{},
               "fresh: position() of the new machine must return machine_position{}");
        reader in{snapshot.bytes};
        loaded.load(in);
        expect(in.done(), "load: must read all that save wrote");
        return loaded;
    }
    void replace(machine& m, machine next) {
        std::optional<machine> other{std::move(next)};
        expect(save(m) == state_, "fresh, load: must not change the running machine");
        expect_image("load: a crash before commit must leave the old state");
        if constexpr (has_records)
            expect(other->session_record(0U).empty(), "fresh, load: must have no session records");
        commit(*other);
        expect_image(
            "commit: a loaded state must survive a crash once it is committed, even at a lower "
            "index");
        std::swap(m, *other);
        expect_image(
            "swap: replacing the state machine with a loaded one must not change the data on disk");
        other.reset();
        expect_image("destroy: destroying the old machine must not affect the new machine's data");
        expect(save(m) == state_, "swap: the machine must have the loaded state afterwards");
    }
    /// A load can end without a commit, by a crash or because the snapshot is damaged.
    void abandon_load(machine const& m, machine const& origin) {
        constexpr auto rule = "fresh: must not contain data of a load that was never committed";
        {
            [[maybe_unused]] auto const abandoned = load(origin, state_);
            expect(save(load(machine(place_.image()), initial_)) == initial_, rule);
        }
        expect(save(load(origin, initial_)) == initial_, rule);
        expect(save(m) == state_, "fresh, load: must not change the running machine");
        expect_image("load: a machine that is destroyed before commit must leave the old state");
    }
    /// A node may commit a snapshot that it then does not use.
    void discard_committed_load(machine& m, machine const& origin) {
        load(origin, initial_).commit(next_position());
        commit(m);
        expect_image(
            "commit: this machine's state must count again, even if a loaded one was committed in "
            "between");
        if constexpr (syncing_machine<machine>) {
            load(origin, initial_).commit(next_position());
            static_cast<void>(m.sync_commits());
            expect_image(
                "sync_commits: this machine's state must count again, even if a loaded one was "
                "committed later");
            expect_synced_image();
        }
    }
    void expect_synced_image() {
        if constexpr (requires { place_.synced_image(); })
            expect_committed(machine(place_.synced_image()),
                             "sync_commits: the last commit must survive a power failure");
    }

    machine_position next_position() {
        ++index_;
        return {{~large, ~large - 1}, {{large + index_ / 2}, {large + index_}}};
    }
    /// Overwrites a session record with a new value, and returns that value.
    bytes put_record([[maybe_unused]] machine& m) {
        auto value = quorate::encode_value(++records_written_);
        if constexpr (has_records) m.put_session_record(0U, value);
        return value;
    }
    void commit(machine& m) {
        committed_ = next_position();
        record_ = put_record(m);
        if (!is_in_place) state_ = save(m);
        if constexpr (time::is_timed) time_ = time::status(m);
        machines::commit(m, committed_, ++payload_bytes_);
        if (is_in_place) state_ = save(m);
        else expect(save(m) == state_, "commit: must not change the state");
    }
    void expect_image(char const* what) { expect_committed(machine(place_.image()), what); }
    void expect_committed(machine const& left, char const* what) {
        expect(left.position() == committed_, what);
        expect(save(left) == state_, what);
        if constexpr (counts_payload)
            expect(left.payload_bytes() == payload_bytes_,
                   "payload_bytes: must return the number that the last commit got");
        if constexpr (has_records)
            expect(
                std::ranges::equal(left.session_record(0U), record_),
                "session_record: must return the last value that was put before the last commit");
        if constexpr (time::is_timed) {
            auto const found = time::status(left);
            expect(found.now == time_.now,
                   "saved_time: must return what use_time had got before the last commit");
            expect(found.deadline == time_.deadline,
                   "open: must restore the deadlines, so that next_deadline() is as at the commit");
        }
    }
    static state save(machine const& m) { return state::of(m); }

    Place& place_;
    std::vector<bytes> commands_;
    std::uint64_t index_ = 0;
    std::uint64_t applied_ = 0;
    std::uint64_t records_written_ = 0;
    std::uint64_t payload_bytes_ = large;
    machine_position committed_;
    state initial_;
    state state_;
    bytes record_;
    timing::machine_time time_;  ///< at the last commit
};

template <class Place, class Command>
std::vector<std::string> durable_machine_suite(Place&& place,
                                               std::vector<Command> const& commands) {
    durable_machine_probe<std::remove_reference_t<Place>> probe{place};
    auto const thrown = testing::run_scenario([&] { probe.run(commands); });
    if (!thrown.empty()) probe.findings.push_back("the state machine " + thrown);
    return probe.findings;
}

}  // namespace quorate::inline v1::testing

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
