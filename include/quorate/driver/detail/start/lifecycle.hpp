// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_LIFECYCLE_HPP
#define QUORATE_DRIVER_DETAIL_START_LIFECYCLE_HPP

#include <algorithm>
#include <array>
#include <cstdint>
#include <iterator>
#include <quorate/node/status.hpp>

/// The way of a node from its making to its end, as decisions on values: an event comes in, and
/// what the conductor must do comes out. The table `transitions` is all of it.
namespace quorate::inline v1::driver {

enum class stage : std::uint8_t {
    idle,           ///< made, not started
    opening,        ///< the store is being opened
    meeting,        ///< a bootstrapping node listens until it has met all first members
    bootstrapping,  ///< then it binds its store to the cluster that it begins
    importing,      ///< then it may save its machine as that cluster's first snapshot
    unnamed,        ///< a joiner listens until a cluster names it
    joining,        ///< a cluster has named it, and its store is being bound to that cluster
    asking,      ///< a restored node asks the listed servers; its core and machine have not started
    discarding,  ///< a cluster of the same backup has named it, and its log is being emptied
    reopening,   ///< it knows its cluster, and opens the store as a member
    running,
    handing_over,  ///< a leader that must end waits until another node leads
    closing,       ///< all operations have ended, and the store is being closed
    stopped,
};

enum class event : std::uint8_t {
    start,                ///< one of the three starts was called
    opened_to_ask,        ///< the store is open, and is as a restore or a recovery has left it
    opened_as_member,     ///< the store is open and belongs to a cluster
    opened_to_bootstrap,  ///< it is open and empty, and this node shall begin a cluster
    opened_to_join,       ///< it is open and belongs to no cluster
    opened_in_vain,       ///< it is open, but cannot be used, or is not needed any more
    not_opened,           ///< it could not be opened
    named,                ///< a member of a cluster has sent a message to this very store
    bound,                ///< the store's binding to its cluster is durable
    bound_to_import,      ///< the same, and that cluster begins with the data of this node
    imported,             ///< the first snapshot is durable
    gives_way,            ///< another node bootstraps the same cluster, and goes first
    met_all,              ///< the stores of all first members are known
    may_found,            ///< no listed server keeps a restored node from founding its cluster
    must_end_as_leader,   ///< `async_stop` was called, and this node leads
    must_end,             ///< `async_stop`, a failure, or the handle is gone
    handed_over,          ///< another node leads, or none was found that could
    closed,               ///< the store is closed
};

enum class action : std::uint8_t {
    nothing,
    open_store,
    bind_store,           ///< to the cluster that this node begins, or that has named it
    listen,               ///< and complete the start
    introduce,            ///< this node bootstraps no more, and says so
    write_configuration,  ///< the first one of the cluster
    save_import,          ///< the first snapshot, which has that configuration
    adopt_import,         ///< the log begins after that snapshot
    take_part,            ///< in the cluster that the store is bound to now
    discard_log,          ///< and bind the store to the cluster that has named it
    reopen_store,
    resume,  ///< as a member that already listens
    hand_over,
    end_operations,  ///< all that callers wait for, and all connections
    close_store,
    report_end,  ///< to all that wait for it
};

struct transition {
    stage from;
    event on;
    stage to;
    std::array<action, 2> actions;  ///< in this order
};

namespace steps {
using enum stage;
using enum event;
using enum action;

/// What is not here changes nothing: it came too late.
inline constexpr transition transitions[] = {
    {idle, start, opening, {open_store}},
    {idle, must_end, stopped, {end_operations, report_end}},

    {opening, opened_as_member, running, {listen}},
    {opening, opened_to_bootstrap, meeting, {listen}},
    {opening, opened_to_join, unnamed, {listen}},
    {opening, opened_to_ask, asking, {listen}},
    {opening, opened_in_vain, closing, {end_operations, close_store}},
    {opening, not_opened, stopped, {end_operations, report_end}},
    {opening, must_end, closing, {end_operations}},  // closed as soon as it is open

    {meeting, gives_way, unnamed, {introduce}},
    {meeting, met_all, bootstrapping, {bind_store}},
    {meeting, must_end, closing, {end_operations, close_store}},
    {bootstrapping, bound, running, {take_part, write_configuration}},
    {bootstrapping, bound_to_import, importing, {save_import}},
    {bootstrapping, must_end, closing, {end_operations, close_store}},
    {importing, imported, running, {take_part, adopt_import}},
    {importing, must_end, closing, {end_operations, close_store}},

    {unnamed, named, joining, {bind_store}},
    {unnamed, must_end, closing, {end_operations, close_store}},
    {joining, bound, running, {take_part}},
    {joining, must_end, closing, {end_operations, close_store}},

    {asking, may_found, reopening, {reopen_store}},
    {asking, named, discarding, {discard_log}},
    {asking, must_end, closing, {end_operations, close_store}},
    {discarding, bound, reopening, {reopen_store}},
    {discarding, must_end, closing, {end_operations, close_store}},
    {reopening, opened_as_member, running, {resume}},
    {reopening, opened_in_vain, closing, {end_operations, close_store}},
    {reopening, not_opened, stopped, {end_operations, report_end}},
    {reopening, must_end, closing, {end_operations, close_store}},

    {running, must_end_as_leader, handing_over, {hand_over}},
    {running, must_end, closing, {end_operations, close_store}},
    {handing_over, handed_over, closing, {end_operations, close_store}},
    {handing_over, must_end, closing, {end_operations, close_store}},

    {closing, opened_in_vain, closing, {close_store}},
    {closing, not_opened, stopped, {report_end}},
    {closing, closed, stopped, {report_end}},
};

}  // namespace steps

/// Where a node is on its way.
class lifecycle {
public:
    stage at() const { return at_; }

    /// What must be done now, in this order. An action that may bring the next event at once stands
    /// last.
    std::array<action, 2> on(event e) {
        auto const& all = steps::transitions;
        auto const* const t = std::ranges::find_if(
            all, [&](transition const& each) { return each.from == at_ && each.on == e; });
        if (t == std::end(all)) return {};
        at_ = t->to;
        return t->actions;
    }

    /// What the status says.
    run_state state() const {
        switch (at_) {
            case stage::idle: return run_state::idle;
            case stage::opening: return run_state::starting;
            case stage::meeting:
            case stage::bootstrapping:
            case stage::importing:
            case stage::unnamed:
            case stage::asking:
            case stage::discarding:
            case stage::reopening:
            case stage::joining: return run_state::waiting;
            case stage::running:
            case stage::handing_over: return run_state::running;
            case stage::closing: return run_state::stopping;
            case stage::stopped: break;
        }
        return run_state::stopped;
    }

private:
    stage at_ = stage::idle;
};

}  // namespace quorate::inline v1::driver

#endif
