// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_CATALOG_EXPERIMENT_HPP
#define QUORATE_TEST_SIM_CATALOG_EXPERIMENT_HPP

#include <sys/wait.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include "catalog_operator.hpp"

/// Finds out what a fleet survives by destroying hosts. It evaluates no quorum system.
namespace quorate_test::cataloged {

/// In these sets, slot 0 is the catalog, and slot n is group n.
struct damage {
    slot_set stopped;         ///< they commit no write
    slot_set lost;            ///< no remaining disk has their last acknowledged write
    std::uint64_t trace = 0;  ///< of the world afterwards

    slot_set groups() const { return stopped | lost; }
    friend bool operator==(damage const&, damage const&) = default;
};

/// The servers whose disks have the last write that a client of the group has seen.
inline slot_set holders_of_last_write(sim::fleet_group& g) {
    slot_set all;
    auto const count = g.clients().known();
    for (std::size_t n = 1; count != 0 && n <= g.size(); ++n)
        if (!g.oracle().is_witness_node(n) &&
            g.oracle().at(n).durable().has(g.oracle().place_of(count - 1).at))
            all.insert(n - 1);
    return all;
}

/// The groups whose last write is on the disks of only these hosts.
inline slot_set last_copies_on(operated_fleet& f, slot_set hosts) {
    slot_set found;
    for (auto& g : f.groups())
        if (auto const all = holders_of_last_write(g); !all.empty() && (all - hosts).empty())
            found.insert(g.id().value);
    return found;
}

/// Asks each host for a write in each group of `waiting`, which a success removes from that set.
inline void try_writes(operated_fleet& f, std::shared_ptr<slot_set> const& waiting) {
    auto const done = [&](std::size_t slot) {
        return [waiting, slot](error_code ec, auto const&...) {
            if (!ec) *waiting = *waiting - slot_set{std::uint64_t{1} << slot};
        };
    };
    // A backup commits a command.
    for (auto const n : f.serving())
        if (waiting->contains(0)) f.catalog(n).async_backup(done(0));
    for (auto& g : f.groups())
        if (waiting->contains(g.id().value))
            for (auto const n : f.refresh(g).replicas()) g.write(n, 0, done(g.id().value));
}

/// The groups that have begun to get a voter that their rule in `before` lacks.
inline slot_set with_new_voters(operated_fleet& f,
                                std::map<group_id, decision_rule> const& before) {
    slot_set found;
    for (auto const& old : before)
        f.group(old.first.value).oracle().for_each_effective_rule([&](decision_rule const& rule) {
            for (auto const m : rule.voters)
                if (std::ranges::count(old.second.voters, m) == 0) found.insert(old.first.value);
        });
    return found;
}

/// Destroys these hosts, with the messages that they have in flight. Hosts that are down stay down.
/// O10 checks that each new write follows all acknowledged ones. The groups `ignored` get none.
inline damage destroy_hosts(operated_fleet& f, slot_set victims, slot_set ignored) {
    damage found{{}, last_copies_on(f, victims)};
    for (std::size_t n = 1; n <= f.size(); ++n) {
        if (victims.contains(n - 1)) {
            f.crash(n, sim::crash::power, {});
            for (std::size_t to = 1; to <= f.size(); ++to) f.net().cut(n, to);
        }
        f.fates[n].is_lost = !f.at(n).process;
    }
    auto const waiting =
        std::make_shared<slot_set>(slot_set::first(f.groups().size() + 1) - ignored);
    // A group with a full member may reject writes, and still change its members.
    std::map<group_id, decision_rule> before;
    auto const is_full = [&](member_id m) { return f.fates[m.id.value].is_full; };
    for (auto& g : f.groups()) {
        auto const* const c = g.oracle().committed_configuration();
        if (c && std::ranges::any_of(c->now.voters, is_full)) before.emplace(g.id(), c->now);
    }
    // Without victims, it asks which groups work now, so a write after a repair does not count.
    for (int rounds = victims.empty() ? 3 : 10; rounds != 0 && !waiting->empty(); --rounds) {
        try_writes(f, waiting);
        f.run_while(f.timeouts(2), [&] { return waiting->empty(); });
        if (victims.empty())
            found.stopped = found.stopped | (*waiting & with_new_voters(f, before));
    }
    found.stopped = found.stopped | *waiting;
    found.trace = f.world().trace();
    return found;
}

/// Calls `experiment()` in a copy of this process, which gives the result of a replay without its
/// cost. Returns nothing if the experiment does, or if it crashes.
template <class Experiment>
std::optional<damage> in_child_process(Experiment experiment) noexcept {
    std::array<int, 2> ends{};
    if (::pipe(ends.data()) != 0) return std::nullopt;
    auto const child = ::fork();
    if (child == 0) {
        // Boost.Test would catch these, and run the remaining tests in the child too.
        for (int const each : {SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL})
            std::signal(each, SIG_DFL);
        std::optional<damage> const result = experiment();
        ::_exit(result && 0 < ::write(ends[1], &*result, sizeof(damage)) ? 0 : 1);
    }
    ::close(ends[1]);
    if (0 < child) ::waitpid(child, nullptr, 0);
    damage found;
    bool const has_result = 0 < ::read(ends[0], &found, sizeof found);
    ::close(ends[0]);
    return has_result ? std::optional{found} : std::nullopt;
}

}  // namespace quorate_test::cataloged

#endif
