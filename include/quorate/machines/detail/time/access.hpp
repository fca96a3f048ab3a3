// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_TIME_ACCESS_HPP
#define QUORATE_MACHINES_DETAIL_TIME_ACCESS_HPP

#include <cstdint>
#include <quorate/cluster_time.hpp>
#include <quorate/types.hpp>

/// All that a program compiles of the replicated clock unless it includes with_time.hpp.
namespace quorate::inline v1::timing {

/// What a timed machine says after a turn.
struct machine_time {
    cluster_time now{};                           ///< of the last stamp
    cluster_time deadline = cluster_time::max();  ///< max() if there is none
    log_index fired{};                            ///< the last stamp that called `on_deadline`
};

/// What a turn of a timed machine gets and gives.
struct turn_time {
    cluster_time estimate{};  ///< of the time at its beginning, for its reads
    machine_time machine{};   ///< after it
};

struct functions;

/// How the driver reaches the clock of a machine in its plain form. timed_access.hpp has the
/// specializations for timed machines, and lists their members.
template <class Machine>
struct access {
    static constexpr bool is_timed = false;
};

/// Has the `functions` of a timed machine.
template <class Machine>
class bound_timekeeper;

/// The clock in `adapted<M>`.
template <class M>
class machine_clock;

/// Set in a snapshot's version if the time precedes the state (rule: snapshots-have-the-time).
inline constexpr std::uint32_t version_bit = 1U << 29U;

}  // namespace quorate::inline v1::timing

#endif
