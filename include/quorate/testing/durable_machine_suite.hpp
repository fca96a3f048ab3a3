// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DURABLE_MACHINE_SUITE_HPP
#define QUORATE_TESTING_DURABLE_MACHINE_SUITE_HPP

#include <cstddef>
#include <cstdint>
#include <exception>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/testing/finding_list.hpp>
#include <quorate/testing/time_stamps.hpp>
#include <quorate/timing/access.hpp>
#include <quorate/types.hpp>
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
/// a machine over the copy: that is what a kill at this moment leaves.
///
/// A machine with quorate::with_time also gets stamps, some of which fire its deadlines. Its time
/// and its next deadline must then be those of the last commit, too.
namespace quorate::inline v1::testing {

template <class Place>
class durable_machine_probe : public finding_list {
public:
    using machine = machines::plain_form<decltype(std::declval<Place&>().open())>;
    using command = typename machine::command;
    using bytes = std::vector<std::byte>;

    explicit durable_machine_probe(Place& place) : place_{place} {}

    void run(std::vector<command> const& commands) {
        for (auto const& c : commands) commands_.push_back(encode_value(c));
        {
            machine m(place_.open());
            expect(m.position() == machine_position{},
                   "position: a new machine must return machine_position{}");
            commit(m);  // the first entries of a log are no commands
            expect_image("commit: must store the position even if no command was applied");
            apply_all(m);
            if constexpr (syncing_machine<machine>) sync_after_discarded_load(m);
            exchange(m);
            apply_all(m);
        }
        machine const again(place_.open());
        expect(again.position() == committed_, "position: must survive a clean shutdown");
        expect(save(again) == state_, "open: must restore the last committed state");
    }

private:
    using time = timing::access<machine>;

    /// Three commands a turn. After each of them a kill may come.
    void apply_all(machine& m) {
        for (std::size_t i = 0; i < commands_.size(); ++i) {
            if constexpr (time::is_timed)
                if (i % 2 == 0) apply_stamp(m, i % 4 == 2);
            command c{};
            decode_value(commands_[i], c);
            static_cast<void>(machines::apply(m, std::move(c), next_place()));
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
    void apply_stamp(machine& m, bool fires) {
        static_cast<void>(machines::apply(m, testing::sample_stamp(m, fires), next_place()));
        expect_image("use_time, on_deadline: a crash before commit must leave the old state");
    }
    entry_place next_place() { return {{1, 1}, {{1}, {++applied_}}}; }
    /// A state that is loaded takes the place of the one at work.
    void exchange(machine& m) {
        bytes const old = save(m);
        std::optional<machine> other{m.fresh()};
        expect(other->position() == machine_position{},
               "fresh: position() of the new machine must return machine_position{}");
        reader in{old};
        other->load(in);
        expect(in.done(), "load: must read all that save wrote");
        expect_image("load: a crash before commit must leave the old state");
        commit(*other);
        expect_image("commit: a loaded state must survive a crash once it is committed");
        std::swap(m, *other);
        expect_image(
            "swap: replacing the state machine with a loaded one must not change the data on disk");
        other.reset();
        expect_image("destroy: destroying the old machine must not affect the new machine's data");
        expect(save(m) == state_, "swap: the machine must have the loaded state afterwards");
    }

    /// A node may commit a snapshot that it then does not use.
    void sync_after_discarded_load(machine& m) {
        {
            machine other(m.fresh());
            reader in{state_};
            other.load(in);
            other.commit({{1, 2}, {{3}, {++index_}}});
        }
        static_cast<void>(m.sync_commits());
        expect_image(
            "sync_commits: this machine's state must count again, even if a loaded one was "
            "committed later");
    }

    void commit(machine& m) {
        committed_ = {{1, 2}, {{3}, {++index_}}};
        state_ = save(m);
        if constexpr (time::is_timed) time_ = time::status(m);
        m.commit(committed_);
        expect(save(m) == state_, "commit: must not change the state");
    }
    void expect_image(char const* what) {
        machine const left(place_.image());
        expect(left.position() == committed_, what);
        expect(committed_ == machine_position{} || save(left) == state_, what);
        if constexpr (time::is_timed) {
            auto const found = time::status(left);
            expect(found.now == time_.now,
                   "saved_time: must return what use_time had got before the last commit");
            expect(found.deadline == time_.deadline,
                   "open: must restore the deadlines, so that next_deadline() is as at the commit");
        }
    }
    static bytes save(machine const& m) {
        writer out;
        m.save(out);
        return {out.view().begin(), out.view().end()};
    }

    Place& place_;
    std::vector<bytes> commands_;
    std::uint64_t index_ = 0;
    std::uint64_t applied_ = 0;
    machine_position committed_;
    bytes state_;
    timing::machine_time time_;  ///< at the last commit
};

template <class Place, class Command>
std::vector<std::string> durable_machine_suite(Place&& place,
                                               std::vector<Command> const& commands) {
    durable_machine_probe<std::remove_reference_t<Place>> probe{place};
    try {
        probe.run(commands);
    } catch (std::exception const& e) {
        probe.findings.push_back(std::string{"the state machine must not throw, but threw: "} +
                                 e.what());
    }
    return probe.findings;
}

}  // namespace quorate::inline v1::testing

#endif
