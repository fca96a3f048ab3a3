// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_CONTRADICTION_TEXT_HPP
#define QUORATE_CORE_DETAIL_CONTRADICTION_TEXT_HPP

#include <quorate/core/detail/effects.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1::driver {

/// One line for the operator: which leader contradicts this store, at which entry, and what to do
/// about it.
[[gnu::cold]] inline std::string to_text(core::contradiction const& c, term t, log_index last) {
    auto const leader = codecs::concat({"node ", c.leader.id.value, ", leader of term ", t.value});
    auto const index = std::to_string(c.index.value);
    switch (c.what) {
        case core::contradiction::kind::two_leaders:
            return leader +
                   ", is the second leader of that term, so a member has lost its record of a "
                   "vote; look for a member that runs twice or was restored from a copy";
        case core::contradiction::kind::committed_entry:
            return codecs::concat({leader, ", has a different entry ", index,
                                   " from the one committed here, so one of the two nodes has lost "
                                   "data; see doc/repair.md"});
        case core::contradiction::kind::lost_entries:
            return codecs::concat({leader, ", reports that this node acknowledged entry ", index,
                                   ", but this node's log ends at ", last.value,
                                   ": it has lost data; empty its data directory, start it in join "
                                   "mode, and replace the member"});
    }
    return leader + ", contradicts this node's log; see doc/repair.md";
}

}  // namespace quorate::inline v1::driver

#endif
