// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_REHEARSAL_HPP
#define QUORATE_NODE_REHEARSAL_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/clocks/steady.hpp>
#include <quorate/codecs/concat.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/completed_options.hpp>
#include <quorate/driver/machine/machine.hpp>
#include <quorate/driver/snapshots/snapshot_shelf.hpp>
#include <quorate/entry.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/membership/era.hpp>
#include <quorate/node/default_parts.hpp>
#include <quorate/node/options.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

/// Before an upgrade: the old and the new program apply a copy of a real log, and the first command
/// that they take otherwise is shown (doc/upgrading.md).
namespace quorate::inline v1 {

/// What a machine did with a log, as checksums. An aggregate: write it to a file, and compare it
/// with that of another program.
struct rehearsal {
    struct step {
        log_index at;
        std::uint32_t result = 0;
    };
    std::vector<step> results;           ///< of each command
    std::vector<step> states;            ///< behind these entries, and behind the last one
    std::uint32_t snapshot_version = 0;  ///< states of two versions are not compared
    /// Behind this entry the node has saved another state than the machine has now: `apply` depends
    /// on more than its commands, or has changed since. None: the states are the same, or the copy
    /// has nothing to compare with.
    log_index unlike_saved{};
};

/// The first difference behind an entry that both have applied, in one line; empty if there is
/// none.
inline std::string difference(rehearsal const& before, rehearsal const& now) {
    using steps = std::vector<rehearsal::step>;
    bool has_common = before.results.empty() && now.results.empty();
    auto const first = [&](steps const& a, steps const& b) {
        auto other = b.begin();
        for (auto const& s : a) {
            while (other != b.end() && other->at < s.at) ++other;
            if (other == b.end() || other->at != s.at) continue;
            has_common = true;
            if (s.result != other->result) return s.at;
        }
        return log_index{};
    };
    if (auto const at = first(before.results, now.results))
        return codecs::concat({"the command at index ", at.value,
                               " has a different result in the new program; see doc/upgrading.md"});
    if (!has_common)
        return "the logs have no command in common; rehearse with copies of one directory";
    if (before.snapshot_version != now.snapshot_version) return {};
    auto const at = first(before.states, now.states);
    if (!at) return {};
    return codecs::concat({"the state after index ", at.value,
                           " is different, although all results up to that index are the same; see "
                           "doc/upgrading.md"});
}

}  // namespace quorate::inline v1

namespace quorate::inline v1::rehearsals {

/// The checksum of what a machine saves.
inline std::pair<std::uint32_t, failure> checksum_of(driver::hosted_machine& machine) {
    std::uint32_t sum = 0;
    writer to{{&sum,
               [](void* s, bytes_view piece) {
                   auto& all = *static_cast<std::uint32_t*>(s);
                   all = codecs::crc32c(all, piece);
               }},
              64U << 10U};
    if (machine.traits().freezes)
        if (auto f = machine.freeze()) return {0, std::move(f)};
    auto f = machine.save(to);
    return {sum, std::move(f)};
}

template <class Machine>
driver::hosted_machine host(std::nullptr_t) {
    return driver::hosted_machine::host(Machine{});
}
template <class Machine, machine_factory<Machine> Factory>
driver::hosted_machine host(Factory& factory) {
    return driver::hosted_machine::host_from<Machine>([&factory] { return factory(); });
}

/// The machine that applies the log, and another one that was loaded from the newest snapshot.
struct cast {
    driver::hosted_machine machine;
    driver::hosted_machine saved;
    log_index begin{};     ///< the log is applied from here on
    log_index compared{};  ///< the state behind this entry should be that of `saved`; none: no such

    /// Loads them. A machine that keeps its state itself goes on where it is.
    template <class Shelf>
    failure enter(Shelf& shelf, recovered_log& log) {
        work_progress unseen;
        if (auto f = shelf.restore(log, machine, unseen)) return f;
        auto const [newest, older] = shelf.restored();
        begin = std::max(log.base.index, newest.at.index);
        bool const has_all = older.at.index || !log.base.index;
        if (!newest.at.index || !has_all || machine.traits().is_durable) return {};
        if (!older.at.index) machine.renew();
        else if (auto f = shelf.load(older, machine, unseen)) return f;
        machine.replace();
        begin = older.at.index;
        if (auto f = shelf.load(newest, saved, unseen)) return f;
        saved.replace();
        compared = newest.at.index;
        return {};
    }
};

}  // namespace quorate::inline v1::rehearsals

namespace quorate::inline v1 {

/// Applies the log of a data directory to a machine, from the oldest state on that the directory
/// has. Give it a copy of the directory: it is opened as by a node. The state is looked at behind
/// each `state_each` entries, and compared with the newest one that the node has saved. The
/// machines are default-constructed, unless a machine_factory is given.
///
/// Blocks the calling thread. Errors: those of the start of a node.
template <class Machine, class Policies, class Factory = std::nullptr_t>
std::pair<rehearsal, failure> rehearse(node_options<Policies> const& copy,
                                       std::uint64_t state_each = 10'000, Factory factory = {}) {
    typename Policies::log_store store{copy.store};
    auto [log, bad] = store.open({open_mode::must_exist, copy.id, {}});
    if (bad) return {{}, std::move(bad)};
    driver::snapshot_shelf<Policies> shelf{driver::completed(copy).snapshots};
    rehearsals::cast all{rehearsals::host<Machine>(factory), rehearsals::host<Machine>(factory)};
    bad = all.enter(shelf, log);
    auto& machine = all.machine;

    rehearsal out;
    driver::machine_turn t;
    t.applied = all.begin;
    t.until = instant::max();
    for (auto const& c : log.configurations)
        if (c.at.index <= t.applied) t.past.era = membership::era_of(c.payload.view());
    machine.use_level(t.past.era.level);
    clocks::steady clock;
    auto const now = [](void* c) { return static_cast<clocks::steady*>(c)->now(); };
    auto const look = [&] {
        auto [sum, f] = rehearsals::checksum_of(machine);
        out.states.push_back({t.applied, sum});
        if (f || t.applied != all.compared) return f;
        all.saved.use_level(t.past.era.level);
        auto const [was, why] = rehearsals::checksum_of(all.saved);
        if (was != sum) out.unlike_saved = all.compared;
        return why;
    };
    writer result;
    while (!bad && t.applied < log.last) {
        entry_runs runs;
        bad = store.read(next(t.applied), 1024, 1U << 20U, runs);
        if (!bad && runs.empty())
            bad = {errc::store_corrupt,
                   "the log ends before its last recorded entry; copy the directory again while "
                   "its node is stopped"};
        t.runs = {runs.data(), runs.size()};
        while (!bad && t.applied < runs.back().last()) {
            t.last = std::min(runs.back().last(),
                              log_index{(t.applied.value / state_each + 1) * state_each});
            if (t.applied < all.compared) t.last = std::min(t.last, all.compared);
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
            if (!bad && (t.applied.value % state_each == 0 || t.applied == all.compared))
                bad = look();
        }
    }
    if (!bad && (out.states.empty() || out.states.back().at != t.applied)) bad = look();
    auto const& traits = machine.traits();
    out.snapshot_version = traits.snapshot_version(traits.usable(t.past.era.level));
    store.close();
    return {std::move(out), std::move(bad)};
}

}  // namespace quorate::inline v1

#include <quorate/macros/pop.hpp>

#endif
