// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_WRITE_COPIES_HPP
#define QUORATE_ANALYSIS_WRITE_COPIES_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <cstddef>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/membership/detail/failure_margin.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/intersection.hpp>
#include <string>
#include <vector>

/// Where a committed write is stored if some voters are witnesses (doc/witnesses.md). Only the
/// other voters, the *data voters*, hold copies.
namespace quorate::inline v1::analysis {

/// The numbers are the fewest disks that hold a write. They are 0 for more than 16 voters.
struct write_copies {
    /// The data voters cannot commit alone, so the cluster is never protected. Only a vacant seat
    /// causes this (rule: data-decides-alone).
    bool is_always_exposed = false;
    std::size_t while_protected = 0;  ///< 0 if the cluster is always exposed
    std::size_t while_exposed = 0;
    std::vector<std::string> zones{};  ///< each can hold all copies of a write at any time
    std::vector<std::string> zones_while_exposed{};  ///< each can do so only while exposed
};

struct zone_slots {
    std::string name;
    slot_set slots;
};

/// `commits(slot_set)` is the commit rule over the first `count` slots.
template <class Commits>
write_copies copies_of(Commits const& commits, std::size_t count, slot_set witnesses,
                       std::vector<zone_slots> const& zones) {
    struct {
        Commits const& commits;
        static bool elects(slot_set) { return true; }
    } const rule{commits};
    auto const all = slot_set::first(count);
    membership::voter_facts const usual{all - witnesses, all - witnesses, witnesses};
    membership::voter_facts const exposed{all, all, witnesses, slot_set{}};
    write_copies c{!commits(all - witnesses)};
    for (auto const& [name, slots] : zones) {
        if (!c.is_always_exposed && effect_of_loss(rule, usual, slots).loses_writes)
            c.zones.push_back(name);
        else if (effect_of_loss(rule, exposed, slots).loses_writes)
            c.zones_while_exposed.push_back(name);
    }
    if (!quorums::is_enumerable(count)) return c;
    auto const disks = membership::count_copies(rule, all, witnesses, {}, count, SIZE_MAX);
    c.while_protected = c.is_always_exposed ? 0 : disks.while_protected;
    c.while_exposed = disks.while_exposed;
    return c;
}

/// "any 2 failures"
inline std::string failures_text(std::size_t count) {
    if (count == 0) return "no failure";
    return codecs::concat({"any ", count, count == 1 ? " failure" : " failures"});
}

/// "a write is on 2 disks, or on 1 while exposed"
inline std::string disks_text(write_copies const& c) {
    auto const usual = c.is_always_exposed ? c.while_exposed : c.while_protected;
    auto text = codecs::concat({"a write is on ", usual, usual == 1 ? " disk" : " disks"});
    if (c.is_always_exposed) return text;
    if (c.while_exposed == usual) return text + ", even while exposed";
    return codecs::concat({text, ", or on ", c.while_exposed, " while exposed"});
}

/// `before`, the heading, a colon and the names. Empty if there are no names.
inline std::string names_text(char const* before, char const* heading,
                              std::vector<std::string> const& names) {
    std::string out;
    for (auto const& name : names) {
        out += out.empty() ? codecs::concat({before, heading, ": "}) : ", ";
        out += name;
    }
    return out;
}

/// Names the zones that can hold all copies, in up to two clauses that each begin with `before`.
inline std::string zones_text(char const* before, write_copies const& c) {
    return names_text(before, "zones that can hold all copies of a write", c.zones) +
           names_text(before, "zones that can hold all copies of a write while exposed",
                      c.zones_while_exposed);
}

}  // namespace quorate::inline v1::analysis

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
