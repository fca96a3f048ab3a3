// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_TIME_MACHINE_CLOCK_HPP
#define QUORATE_MACHINES_DETAIL_TIME_MACHINE_CLOCK_HPP

#include <algorithm>
#include <concepts>
#include <cstdint>
#include <optional>
#include <quorate/cluster_time.hpp>
#include <quorate/codec.hpp>
#include <quorate/context.hpp>
#include <quorate/detail/optional_members.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/state_machine.hpp>

namespace quorate::inline v1::timing {

template <class M>
concept has_next_deadline = requires(M const& m) {
    { m.next_deadline() } -> std::convertible_to<std::optional<cluster_time>>;
};
template <class M>
concept has_on_deadline = requires(M& m, context const& at) { m.on_deadline(at); };
template <class M>
concept uses_time = requires(M& m, cluster_time now) { m.use_time(now); };
template <class M>
concept stores_time = uses_time<M> && requires(M const& m) {
    { m.saved_time() } -> std::same_as<cluster_time>;
};

template <class... Command>
constexpr int count_stamps(codecs::type_list<Command...> /*commands*/) {
    return (0 + ... + (machines::is_stamp<Command> ? 1 : 0));
}

/// Fails to compile, with the reason, unless the members of `M` are as with_time.hpp says.
template <class M>
consteval bool check_timed_machine() {
    static_assert(
        1 < machines::stamp_level<typename M::command>,
        "state_machine: command begins with quorate::with_time; put it after the commands");
    static_assert(timing::count_stamps(machines::alternatives_of<typename M::command>{}) == 1,
                  "state_machine: command has quorate::with_time more than once; keep the first");
    static_assert(has_on_deadline<M> || !has_next_deadline<M>,
                  "state_machine: next_deadline needs a public void on_deadline(quorate::context "
                  "const&)");
    static_assert(has_next_deadline<M> || !has_on_deadline<M>,
                  "state_machine: on_deadline needs a public std::optional<quorate::cluster_time> "
                  "next_deadline() const");
    static_assert(!durable_machine<M> || stores_time<M>,
                  "state_machine: a durable machine with quorate::with_time must store the time; "
                  "give it void use_time(cluster_time) and cluster_time saved_time() const");
    static_assert(!(batching_machine<M> || deferring_machine<M>) || uses_time<M>,
                  "state_machine: apply for batches gets no context; with quorate::with_time, give "
                  "the machine void use_time(quorate::cluster_time)");
    static_assert((machines::version_of<M>() >> 29U) == 0,
                  "state_machine: with quorate::with_time, snapshot_version must be below 2^29");
    if constexpr (!has_next_deadline<M> && !has_on_deadline<M>)
        QUORATE_REFUSE_IF_FUNCTION(M, next_deadline,
                                   "state_machine: next_deadline is ignored; it must be public "
                                   "std::optional<quorate::cluster_time> next_deadline() const");
    if constexpr (!uses_time<M>)
        QUORATE_REFUSE_IF_FUNCTION(M, use_time,
                                   "state_machine: use_time is ignored; it must be public void "
                                   "use_time(quorate::cluster_time)");
    return true;
}

/// The time of a machine's last stamp. It applies stamps, and is saved before the machine's state.
template <class M>
class machine_clock {
    static_assert(check_timed_machine<M>());

public:
    cluster_time now() const { return now_; }
    machine_time status(M const& machine) const { return {now_, deadline_of(machine), fired_}; }

    /// Applies a stamp (rule: deadlines-fire-through-the-log).
    void apply(M& machine, cluster_time stamp, context at) {
        at.now = now_ = std::max(now_, stamp);
        tell(machine);
        if constexpr (has_on_deadline<M>) {
            if (now_ < deadline_of(machine)) return;
            fired_ = at.place.at.index;
            machine.on_deadline(at);
        }
    }

    /// Programs without time must be able to read the state until the cluster's level has stamps.
    static constexpr std::uint32_t version_at(std::uint32_t level) {
        return levels::covers(level, machines::stamp_level<typename M::command>) ? version_bit : 0;
    }
    std::uint32_t version() const { return version_; }
    void use_level(std::uint32_t level) { version_ = version_at(level); }
    void save(writer& out) const {
        if (version_ != 0) out(now_);
    }
    /// Returns the version of the bytes that follow. Call `tell` after they were loaded.
    std::uint32_t load(reader& in, std::uint32_t version) {
        version_ = version & version_bit;
        now_ = {};
        if (version_ != 0) in(now_);
        if (now_ < cluster_time{}) in.fail();
        return version & ~version_bit;
    }
    void tell([[maybe_unused]] M& machine) {
        must_tell_ = false;
        if constexpr (uses_time<M>) machine.use_time(now_);
    }
    /// Takes the time from a durable machine. Call `resume` before each command and commit.
    void open(M const& machine) const {
        now_ = machine.saved_time();
        must_tell_ = true;
    }
    /// A restarted machine may get a command or a commit before any stamp. It would use or store
    /// the time 0, unlike the other replicas (rule: snapshots-have-the-time).
    void resume(M& machine) {
        if (must_tell_) tell(machine);
    }

private:
    static cluster_time deadline_of([[maybe_unused]] M const& machine) {
        if constexpr (has_next_deadline<M>)
            return std::optional<cluster_time>{machine.next_deadline()}.value_or(
                cluster_time::max());
        else return cluster_time::max();
    }

    // `open` is a part of `position() const`.
    mutable cluster_time now_{};
    mutable bool must_tell_ = false;
    log_index fired_;
    std::uint32_t version_ = version_bit;
};

}  // namespace quorate::inline v1::timing

#endif
