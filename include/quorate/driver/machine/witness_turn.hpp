// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_MACHINE_WITNESS_TURN_HPP
#define QUORATE_DRIVER_MACHINE_WITNESS_TURN_HPP

#include <cstdint>
#include <quorate/driver/machine/applier.hpp>
#include <quorate/driver/machine/machine_traits.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/errc.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>

/// What a witness has in place of a state machine. It is the same in every program, so any of them
/// can be the witness of any other (rule: witness-serves-nothing).
namespace quorate::inline v1::driver {

/// Those of a machine without commands, results and state.
constexpr machine_traits witness_traits() {
    machine_traits traits{};
    traits.level_of = [](bytes_view) { return std::uint32_t{0}; };
    traits.judge = [](bytes_view) { return errc::command_refused; };
    traits.decodes = traits.frees_space = [](bytes_view) { return false; };
    traits.snapshot_version = [](std::uint32_t) { return std::uint32_t{0}; };
    return traits;
}

/// Counts all entries that are due as applied.
inline void skip_entries(machine_turn& t) {
    for (auto const& run : t.runs)
        for_each_entry(run, [&](entry_view const& e) {
            if (e.header.index != next(t.applied) || t.last < e.header.index) return;
            t.applied = e.header.index;
            t.bytes += e.header.encoded_size();
        });
}

}  // namespace quorate::inline v1::driver

#endif
