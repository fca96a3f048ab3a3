// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_HOSTED_UPKEEP_SCHEDULE_HPP
#define QUORATE_DRIVER_DETAIL_HOSTED_UPKEEP_SCHEDULE_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/types.hpp>

namespace quorate::inline v1::driver {

/// Decides which batches of a host's replica are *routine* (rule: routine-batches-skip-upkeep).
/// Such a batch only appends, replicates, syncs and applies commands. It skips the *upkeep*:
/// snapshots, space, the membership and operators' calls. With thousands of replicas, each part
/// that a batch looks at costs cache misses. Also decides when a new term frees its buffers.
///
/// `handled` counts the bytes that were appended, plus those that were applied. Pure.
class upkeep_schedule {
public:
    /// Whether the group has a leader, and this member has applied both that leader's first entry
    /// and the newest configuration. Otherwise each batch needs upkeep.
    template <class Raft>
    static bool is_steady(Raft const& raft, log_index applied) {
        return raft.leader() && !raft.is_removed() && !raft.waits_for_lease() &&
               std::max(raft.office_began(), raft.configuration_id().index) <= applied;
    }

    void begin_batch() { is_routine_ = is_postponed(); }
    /// Whether the current batch has been routine so far.
    bool is_routine() const { return is_routine_; }
    /// The rest of this batch does upkeep, and so do later batches until `postpone` is called.
    void request() {
        due_at_ = 0;
        is_routine_ = false;
    }
    /// Later batches are routine until `bytes` more are handled. Does nothing if `bytes` is 0.
    void postpone(std::uint64_t handled, std::uint64_t bytes) {
        if (bytes != 0) due_at_ = handled + bytes;
    }
    bool is_postponed() const { return due_at_ != 0; }
    bool is_due(std::uint64_t handled) const { return due_at_ <= handled; }

    /// True once per term, when the whole log is applied and ends with an entry of that term. The
    /// node then frees its buffers. A host starts thousands of nodes at a time, whose buffers would
    /// add up until they rest, and the process would keep that memory.
    template <class Raft>
    bool take_settled(Raft const& raft, log_index applied) {
        if (settled_in_ == raft.current_term() || applied != raft.last_index() ||
            raft.term_at(raft.last_index()) != raft.current_term())
            return false;
        settled_in_ = raft.current_term();
        return true;
    }

private:
    term settled_in_;
    std::uint64_t due_at_ = 0;  ///< a value of `handled`
    bool is_routine_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
