// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_TIME_FUNCTIONS_HPP
#define QUORATE_MACHINES_DETAIL_TIME_FUNCTIONS_HPP

#include <cstdint>
#include <quorate/cluster_time.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/machines/detail/time/contact_clock.hpp>
#include <quorate/options.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string_view>

/// The interface between an engine and the timekeeper of a timed machine. Engines do not know the
/// type of their machine, and those of other programs should not contain a timekeeper.
namespace quorate::inline v1::timing {

/// A replica at the beginning or end of a batch.
struct replica_view {
    instant now{};
    quorate::term term{};
    node_id self{};
    node_id leader{};  ///< none if it is not known
    log_index commit{};
    log_index last{};
    bool rests = false;
    // These two are set only at the end of a batch.
    std::uint32_t level = 0;   ///< of a leader's newest configuration
    bool refuses_all = false;  ///< it has no room even for urgent commands
    std::span<member_id const> members{};

    void* context = nullptr;
    /// Whether the members with a value of at least `least` are a commit quorum. `values` has the
    /// order of `members`.
    bool (*commits)(void* context, duration const* values, duration least) = nullptr;
    /// The pulses of a member's host, which may be this one. Called only at rest.
    contact_clock (*pulses)(void* context, node_id) = nullptr;

    bool leads() const { return leader && leader == self; }
};

/// What the engine has to do for the clock after a batch.
struct plan {
    instant stamp_at = instant::max();  ///< when to call `take_due`
    std::string_view warning{};         ///< for the observer; has static storage duration
};

/// Most of these call the `timekeeper` function of the same name on what `make` has returned.
struct functions {
    void* (*make)(core_options const&, log_index last);
    void (*destroy)(void*);
    void (*begin_batch)(void*, replica_view const&);
    void (*on_message)(void*, node_id from, quorate::term, bool is_from_leader);
    void (*on_peer)(void*);
    void (*on_append)(void*, entry_run const&);
    void (*on_cut)(void*, log_index last, bool is_reset);
    void (*on_applied)(void*, log_index, machine_time const&);
    bool (*take_due)(void*, bool is_limited);
    bool (*take_reserve)(void*);
    plan (*end_batch)(void*, replica_view const&);
    cluster_time (*estimate)(void*);
    /// The entry that must precede commands now, in a cluster of this level; empty if there is
    /// none. Valid until the next call.
    bytes_view (*stamp)(void*, std::uint32_t level);
    /// Any thread may call it.
    bool (*is_urgent)(bytes_view command);
};

}  // namespace quorate::inline v1::timing

#endif
