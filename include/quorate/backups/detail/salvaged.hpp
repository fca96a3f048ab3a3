// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_DETAIL_SALVAGED_HPP
#define QUORATE_BACKUPS_DETAIL_SALVAGED_HPP

#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::backups {

/// A command that the state machine cannot apply.
struct skipped_command {
    log_index at;
    std::string why;  ///< what the machine threw, or that the command does not decode
};

/// The result of a salvage.
struct salvaged {
    snapshot_id state;  ///< of the backup; `state.at` is the last entry of the log
    cluster_id cluster;
    std::vector<skipped_command> skipped;  ///< in the order of the log
};

/// The report in lines for the operator.
inline std::string to_text(salvaged const& s) {
    std::string out;
    for (auto const& c : s.skipped)
        out += codecs::concat({"skipped entry ", c.at.value, ": ", c.why, "\n"});
    return out +
           codecs::concat({"salvaged: ", s.state.digest.bytes, " bytes of state, as of entry ",
                           s.state.at.index.value, " of term ", s.state.at.term.value,
                           ", the end of this log\n"}) +
           "It includes uncommitted writes, and lacks writes that only other members have.\n";
}

}  // namespace quorate::inline v1::backups

#endif
