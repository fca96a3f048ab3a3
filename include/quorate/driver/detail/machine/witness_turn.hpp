// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MACHINE_WITNESS_TURN_HPP
#define QUORATE_DRIVER_DETAIL_MACHINE_WITNESS_TURN_HPP

#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/machine/applier.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>

/// What a witness has in place of a state machine. It is the same in every program, so any of them
/// can be the witness of any other (rule: witness-serves-nothing).
namespace quorate::inline v1::driver {

/// Why a witness refuses a caller's request.
inline constexpr char const* witness_refusal =
    "this node is a witness, which has no data; send the request to a server";

/// Refuses the tool `call` if the store that it reads, or its options, are those of a witness. The
/// tool would take blanks for an empty history.
inline failure check_has_data(char const* call, incarnation store, bool has_witness_option) {
    if (is_witness(store))
        return {errc::store_foreign,
                codecs::concat({call,
                                ": this directory belongs to a witness, which has no data; use the "
                                "directory of a server"})};
    if (!has_witness_option) return {};
    return {errc::option_invalid,
            codecs::concat({call,
                            ": a witness has no data; do this on a server, without --witness "
                            "(node_options::witness)"})};
}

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
