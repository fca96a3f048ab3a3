// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_LAWS_SNAPSHOTS_HPP
#define QUORATE_TEST_LAWS_SNAPSHOTS_HPP

#include <quorate/testing/detail/laws/text.hpp>
#include <quorate/types.hpp>
#include <string>

/// What a log owes that begins behind a base (laws/logs.hpp says what a law is). A checker keeps
/// the entries before the base all the same: those that were cut off, and those for which an
/// installed snapshot stands. So every other law holds for base and log together.
namespace laws {

using namespace quorate::testing::laws;

/// O13: what is cut off the front of a log was committed, and a snapshot stands for it
/// (rule: snapshot-within-the-log). Facts: the base of a log, the commit index of its node, and the
/// index of the newest snapshot that fits this log, or 0.
inline std::string base_is_covered(quorate::log_index base, quorate::log_index commit,
                                   quorate::log_index snapshot) {
    if (commit < base)
        return "has compacted its log up to entry " + text(base) +
               ", but has committed only up to " + text(commit);
    if (snapshot < base)
        return "has compacted its log up to entry " + text(base) + ", which no snapshot covers";
    return {};
}

/// O13: a node that has arrived stays so, whatever becomes of its log
/// (rule: arrived-before-campaign). Facts: what a disk says before and after a write.
inline std::string arrival_is_kept(bool before, bool after) {
    if (!before || after) return {};
    return "forgets that it had caught up after joining";
}

}  // namespace laws

#endif
