// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_REHEARSAL_HPP
#define QUORATE_NODE_REHEARSAL_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/clocks/steady.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/disk/store_checks.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/machine/state_checksum.hpp>
#include <quorate/driver/detail/machine/witness_turn.hpp>
#include <quorate/driver/detail/rules_of.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/driver/detail/start/completed_options.hpp>
#include <quorate/driver/detail/start/stored_rules.hpp>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/entry.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/membership/detail/era.hpp>
#include <quorate/node/detail/default_parts.hpp>
#include <quorate/node/options.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

/// Before an upgrade, the old and the new program replay a copy of a real log, and a comparison
/// shows the first command that they execute differently (doc/upgrading.md).
namespace quorate::inline v1 {

/// The checksums of the results and states that `rehearse` produced. It is an aggregate, so you can
/// write it to a file, and compare it with that of another program.
struct rehearsal {
    struct step {
        log_index at;
        std::uint32_t result = 0;
    };
    std::vector<step> results;           ///< of each command
    std::vector<step> states;            ///< after these entries, and after the last one
    std::uint32_t snapshot_version = 0;  ///< states of two versions are not compared
    /// The index of a snapshot that differs from the state that replaying the log produces. Then
    /// `apply` depends on more than its commands, or has changed since. It is 0 if the states are
    /// equal, or the copy has no snapshot to compare with.
    log_index unlike_saved{};
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::rehearsals {

/// How two lists of checksums compare, at the indexes that both have.
struct comparison {
    std::uint64_t equal = 0;  ///< checksums before the first difference
    log_index last_equal;     ///< the last of those
    log_index different;      ///< the first difference; none if all are equal

    bool is_empty() const { return equal == 0 && !different; }
};
inline comparison compare(std::span<rehearsal::step const> a, std::span<rehearsal::step const> b) {
    comparison out;
    auto other = b.begin();
    for (auto const& s : a) {
        while (other != b.end() && other->at < s.at) ++other;
        if (other == b.end() || other->at != s.at) continue;
        if (s.result != other->result) return {out.equal, out.last_equal, s.at};
        out = {out.equal + 1, s.at, {}};
    }
    return out;
}

template <class Machine>
driver::hosted_machine host(std::nullptr_t) {
    return driver::hosted_machine::host_default<Machine>();
}
template <class Machine, machine_factory<Machine> Factory>
driver::hosted_machine host(Factory& factory) {
    return driver::hosted_machine::host_from<Machine>([&factory] { return factory(); });
}

/// The cluster and its level after an entry of this log.
inline membership::era era_after(recovered_log const& log, log_index entry) {
    membership::era era;
    for (auto const& c : log.configurations)
        if (c.at.index <= entry) era = membership::era_of(c.payload.view());
    return era;
}

/// Where a replay begins, and after which entries it takes the checksum of the state.
struct replay_plan {
    log_index begin;  ///< the last entry that the machine's state includes
    /// The index and checksum of a snapshot that the replay should reproduce; no index if there is
    /// none.
    rehearsal::step snapshot;
    std::uint64_t state_each = 0;               ///< at each multiple of this, unless it is 0
    std::span<rehearsal::step const> states{};  ///< and at these ascending indexes

    /// The first such entry after `applied`.
    log_index next_state(log_index applied) const {
        log_index at{state_each == 0 ? UINT64_MAX : (applied.value / state_each + 1) * state_each};
        if (applied < snapshot.at) at = std::min(at, snapshot.at);
        auto const listed = std::ranges::upper_bound(states, applied, {}, &rehearsal::step::at);
        return listed == states.end() ? at : std::min(at, listed->at);
    }
};

/// Takes a machine that the shelf has just restored back to the oldest state from which the log
/// leads to the newest snapshot. A machine that has its state in a database stays where it is.
template <class Shelf>
failure rewind(Shelf& shelf, recovered_log const& log, driver::hosted_machine& machine,
               replay_plan& plan) {
    auto const [newest, older] = shelf.restored();
    plan.begin = std::max({log.base.index, newest.at.index, shelf.held()});
    bool const has_all = older.at.index || (!log.base.index && !machine.traits().loads_in_place);
    if (!newest.at.index || !has_all || shelf.held()) return {};
    // The snapshot is saved again, so that its version need not be this program's.
    machine.use_level(era_after(log, newest.at.index).level);
    auto const [sum, bad] = driver::state_checksum(machine);
    if (bad) return bad;
    work_progress unseen;
    if (!older.at.index) machine.renew();
    else if (auto f = shelf.load(older, machine, unseen)) return f;
    machine.replace();
    machine.discard();
    plan.begin = older.at.index;
    if (machine.traits().is_comparable()) plan.snapshot = {newest.at.index, sum};
    return {};
}

/// Applies the rest of an open log. The state after the last entry always gets a checksum.
template <class Store>
failure replay(Store& store, recovered_log const& log, driver::hosted_machine& machine,
               replay_plan const& plan, rehearsal& out) {
    driver::machine_turn t;
    t.applied = plan.begin;
    t.until = instant::max();
    t.past.era = era_after(log, t.applied);
    machine.use_level(t.past.era.level);
    clocks::steady clock;
    auto const now = [](void* c) { return static_cast<clocks::steady*>(c)->now(); };
    auto const look = [&] {
        auto [sum, f] = driver::state_checksum(machine);
        if (machine.traits().is_comparable()) out.states.push_back({t.applied, sum});
        if (!f && t.applied == plan.snapshot.at && sum != plan.snapshot.result)
            out.unlike_saved = t.applied;
        return f;
    };
    writer result;
    failure bad;
    while (!bad && t.applied < log.last) {
        entry_runs runs;
        bad = driver::checked_read(store, next(t.applied), 1024, 1U << 20U, runs);
        if (!bad && runs.empty())
            bad = {errc::store_corrupt,
                   "the log ends before its last recorded entry; copy the directory again while "
                   "its node is stopped"};
        t.runs = {runs.data(), runs.size()};
        while (!bad && t.applied < runs.back().last()) {
            auto const next_state = plan.next_state(t.applied);
            t.last = std::min(runs.back().last(), next_state);
            machine.run(t, {&clock, now});
            bad = std::move(t.bad);
            auto const given = machine.results();
            auto* value = given.first;
            for (auto const at : given.at) {
                result.clear();
                given.encode(result, value);
                out.results.push_back({at, codecs::crc32c(0, result.view())});
                value += given.size;
            }
            machine.forget_results();
            if (!bad && t.applied == next_state) bad = look();
        }
    }
    if (!bad && (out.states.empty() || out.states.back().at != t.applied)) bad = look();
    auto const& traits = machine.traits();
    out.snapshot_version = traits.snapshot_version(traits.usable(t.past.era.level));
    return bad;
}

/// After `replay`: raises the level to this program's, and saves and loads the state there.
inline failure upgrade(recovered_log const& log, driver::hosted_machine& machine) {
    auto bad = machine.try_upgrade(era_after(log, log.last).level, machine.traits().commands.level);
    if (bad) bad.text += "; do not upgrade a cluster with this program";
    return bad;
}

}  // namespace quorate::inline v1::rehearsals

namespace quorate::inline v1 {

/// Describes in one line the first difference after an entry that both rehearsals have applied. The
/// text is empty if they agree.
inline std::string difference(rehearsal const& before, rehearsal const& now) {
    auto const results = rehearsals::compare(before.results, now.results);
    if (results.different)
        return codecs::concat({"the command at index ", results.different.value,
                               " has a different result in the new program; see doc/upgrading.md"});
    if (results.is_empty() && !(before.results.empty() && now.results.empty()))
        return "the logs have no command in common; rehearse with copies of one directory";
    if (before.snapshot_version != now.snapshot_version) return {};
    auto const at = rehearsals::compare(before.states, now.states).different;
    if (!at) return {};
    return codecs::concat({"the state after index ", at.value,
                           " is different, although all results up to that index are the same; see "
                           "doc/upgrading.md"});
}

/// Replays the log in a copy of a data directory, to test a new version of a state machine before
/// an upgrade. It begins at the oldest state in the directory. Pass a copy, because the directory
/// is opened as by a node. The state is checksummed after every `state_each` entries, and compared
/// with the newest one that the node has saved. Finally it is upgraded to this program's level,
/// saved and loaded again, or else the error is machine_failed. The machines are
/// default-constructed, unless a machine_factory is given.
///
/// Blocks the calling thread. Errors: those of the start of a node, store_foreign (the directory is
/// a witness's), option_invalid (`witness` is set, or the store of an `in_place_machine` has data).
template <class Machine, class Policies, class Factory = std::nullptr_t>
std::pair<rehearsal, failure> rehearse(node_options<Policies> const& copy,
                                       std::uint64_t state_each = 10'000, Factory factory = {}) {
    typename Policies::log_store store{copy.store};
    auto [log, bad] = store.open({open_mode::must_exist, copy.id, {}});
    if (bad) return {{}, std::move(bad)};
    driver::snapshot_shelf<Policies> shelf{driver::completed(copy).snapshots};
    auto machine = rehearsals::host<Machine>(factory);
    rehearsals::replay_plan plan;
    plan.state_each = state_each;
    rehearsal out;
    work_progress unseen;
    bad = driver::check_has_data("rehearse", log.identity.store, copy.witness);
    auto types = driver::make_type_record<Policies>(copy, machine.traits());
    if (!bad) bad = types.open(log.identity.store);
    if (!bad) bad = driver::rehearse_rules<driver::rules_of<Policies>>(log, types);
    if (!bad) bad = machine.check_is_scratch("rehearse");
    if (!bad) bad = shelf.restore(log, machine, unseen);
    if (!bad) bad = rehearsals::rewind(shelf, log, machine, plan);
    if (!bad) bad = rehearsals::replay(store, log, machine, plan, out);
    if (!bad) bad = rehearsals::upgrade(log, machine);
    store.close();
    return {std::move(out), std::move(bad)};
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
