// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_CONTRADICTION_TEXT_HPP
#define QUORATE_DRIVER_CONTRADICTION_TEXT_HPP

#include <quorate/codecs/concat.hpp>
#include <quorate/core/effects.hpp>
#include <quorate/types.hpp>
#include <string>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::driver {

/// One line for the operator: which leader contradicts this store, at which entry, and what to do
/// about it.
[[gnu::cold]] inline std::string to_text(core::contradiction const& c, term t, log_index last) {
    auto const leader = codecs::concat({"node ", c.leader.id.value, ", leader of term ", t.value});
    auto const index = std::to_string(c.index.value);
    switch (c.what) {
        case core::contradiction::kind::two_leaders:
            return leader +
                   ", is not the only one: a store of this cluster has lost a vote; look for a "
                   "member that "
                   "runs twice or was restored from a copy";
        case core::contradiction::kind::committed_entry:
            return codecs::concat({leader, ", has another entry ", index,
                                   " than is committed here: one of the two stores is not "
                                   "to be trusted"});
        case core::contradiction::kind::lost_entries:
            return codecs::concat({leader, ", knows that this store acknowledged entry ", index,
                                   ", but its log ends at ", last.value,
                                   ": it has lost data; wipe it, and admit it as a new member"});
    }
    return leader + ", contradicts this store";
}

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
