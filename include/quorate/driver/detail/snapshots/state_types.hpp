// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_STATE_TYPES_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_STATE_TYPES_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/codecs/detail/outline.hpp>
#include <quorate/codecs/detail/type_rows.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/printable.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/driver/detail/snapshots/state_digest.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/snapshot_store.hpp>
#include <utility>

/// Writes and checks `snapshot_head::state_types` (rule: stored-bytes-keep-their-type). Pure.
namespace quorate::inline v1::driver {

/// Whether a snapshot at this level records the types of the state.
inline bool records_state_types(machine_traits const& machine, std::uint32_t level) {
    // A wrapper may use the same bit, which then keeps no earlier release out.
    return machine.state && (level & ~machine.commands.level & levels::with_state_types) != 0;
}

/// Fills in what a snapshot at this level says of its state.
[[gnu::cold]] inline void describe_state(machine_traits const& machine, std::uint32_t level,
                                         snapshot_head& head) {
    head.version = machine.snapshot_version(machine.usable(level));
    if (!records_state_types(machine, level)) return;
    auto rows =
        codecs::encode_rows(codecs::rows_of(*machine.state, machines::release_in(head.version)));
    if (rows.size() <= snapshot_head::state_types_max) head.state_types = std::move(rows);
}

/// Whether the state has each `codecs::field_of_0_3`, as its recorded types then say. A snapshot
/// without them may be older than 0.3 (rule: library-fields-have-no-release).
inline bool has_fields_of_0_3(snapshot_head const& head) {
    return machines::release_in(head.version) != 1 && !description_of(head).types.empty();
}

/// Fails with wrong_policies if this state would misread the snapshot.
[[gnu::cold]] inline failure check_state_types(codecs::outline const& state,
                                               snapshot_head const& head) {
    auto const types = description_of(head).types;
    if (types.empty()) return {};
    auto const own = codecs::rows_of(state, machines::release_in(head.version));
    if (std::ranges::equal(codecs::encode_rows(own).view(), types)) return {};
    auto const stored = codecs::decode_rows(types);
    auto const change =
        stored.empty() ? "the record of its types is invalid" : codecs::find_change(stored, own);
    if (change.empty()) return {};
    return {errc::wrong_policies,
            codecs::concat({"this program's state differs from that in the snapshot at index ",
                            head.base.at.index.value, ": ", codecs::printable(change),
                            "; undo that change, declare a new field with quorate::since, or ",
                            "write save and load (see doc/state_machines.md)"})};
}
/// A machine with its own `load` passes, and so does a version that the load will refuse.
inline failure check_state_types(machine_traits const& machine, snapshot_head const& head) {
    if (!machine.state || machine.check_state_version(head.version)) return {};
    return check_state_types(*machine.state, head);
}

}  // namespace quorate::inline v1::driver

#endif
