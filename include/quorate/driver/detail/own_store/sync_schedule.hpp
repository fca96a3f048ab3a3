// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_SYNC_SCHEDULE_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_SYNC_SCHEDULE_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/core/detail/compaction.hpp>
#include <quorate/driver/detail/calls/compaction_need.hpp>
#include <quorate/space.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// Decides when a `syncing_machine` syncs its database, and how far its log is compacted then
/// (rule: sync-precedes-compaction). Pure.
///
/// A member that falls out of the log costs a copy of the whole state. So a leader keeps entries
/// for silent members until space is short, and for slow ones until it has run out. Every node also
/// keeps one interval, because it may become the leader.
class sync_schedule {
public:
    /// `log_bytes`: see group_options::snapshot_log_bytes.
    explicit sync_schedule(std::uint64_t log_bytes) : log_bytes_{log_bytes} {}

    void set_log(log_quota log) {
        log_ = log;
        if (log.is_nearly_reached()) ask(compaction_need::soon);
    }
    /// A single node's log has no limit. It keeps entries for a silent member only while they are
    /// cheaper than a copy of the state. Call it in each batch.
    void bound_held_entries(log_index base, std::uint64_t applied_bytes) {
        if (std::exchange(base_, base) != base) compacted_at_ = applied_bytes;
        if (applied_bytes - compacted_at_ <= std::max(state_bytes(), 4 * interval())) return;
        compacted_at_ = applied_bytes;
        ask(compaction_need::soon);
    }
    /// The host is short of space.
    void ask(compaction_need need) { asked_ = std::max(asked_, need); }
    /// Another machine has replaced the one that was synced.
    void restart() {
        synced_ = {};
        previous_ = {};
    }

    /// The node fetches this snapshot. If its log overtakes it, the file stays until a sync too.
    void on_fetch(log_index snapshot) { fetched_ = snapshot; }
    /// `snapshot` is the index of the node's snapshot, which stays until a sync covers it.
    bool is_due(log_index applied, std::uint64_t applied_bytes, log_index snapshot) const {
        if (applied <= synced_.index) return false;
        if (fetched_ <= applied) snapshot = std::max(snapshot, fetched_);
        return !synced_.index || synced_.index < snapshot || asked_ != compaction_need::none ||
               interval() <= applied_bytes - counted_;
    }
    void begun(log_id applied, std::uint64_t applied_bytes) {
        syncing_ = applied;
        counted_ = applied_bytes;
    }
    void ended(std::uint64_t state_bytes) {
        previous_ = std::exchange(synced_, syncing_).index;
        state_bytes_ = state_bytes;
        has_just_ended_ = true;
    }

    /// Whether the log is full although all of it could be compacted but for a member.
    bool must_leave_members(log_index base, core::member_needs const& members) const {
        return log_.is_reached() && base < synced_.index &&
               (members.present <= base || members.wants_snapshot);
    }
    /// Whether the host needs the space of the entries after this snapshot, and no member makes
    /// progress with it. The host's limit may be below the group's, which is then never reached.
    bool is_held_in_vain(log_index snapshot, core::member_needs const& members) const {
        return asked_ != compaction_need::none && snapshot < synced_.index &&
               members.receivers == core::member_needs::nothing;
    }
    /// How far to compact now. A request for space lasts until a sync has ended, or none is needed.
    log_index take_limit(log_index base, log_index applied, core::member_needs const& members) {
        auto const need = asked_;
        if (std::exchange(has_just_ended_, false) || applied <= synced_.index)
            asked_ = compaction_need::none;
        if (must_leave_members(base, members)) return synced_.index;
        if (need == compaction_need::none) return std::min(previous_, members.all);
        bool const leaves_slow = compaction_need::urgent <= need && 4 * interval() < log_.used;
        auto const needed = leaves_slow ? members.receivers : members.present;
        // A new member that refuses the first entry gets a snapshot only once that entry is gone.
        bool const drops_first = need == compaction_need::forced && !needed;
        return std::min(synced_.index, drops_first ? log_index{1} : needed);
    }

    /// None before the first sync of this machine.
    log_id synced() const { return synced_; }
    /// A snapshot has shown the true size. Otherwise a low estimate would cause one save after
    /// another for a full member that has no room for them.
    void measured(std::uint64_t bytes) { underestimate_ = bytes - std::min(bytes, state_bytes_); }
    /// As the last sync has estimated it, with that correction.
    std::uint64_t state_bytes() const { return state_bytes_ + underestimate_; }

private:
    std::uint64_t interval() const { return std::min(log_bytes_, log_.limit / 4); }

    std::uint64_t log_bytes_;
    log_quota log_;
    log_id syncing_;
    log_id synced_;
    log_index fetched_;
    log_index previous_;         ///< of the sync before the last one
    std::uint64_t counted_ = 0;  ///< the bytes that were applied when the last sync began
    log_index base_;
    std::uint64_t compacted_at_ = 0;  ///< the bytes that were applied when `base_` last changed
    std::uint64_t state_bytes_ = 0;
    std::uint64_t underestimate_ = 0;
    compaction_need asked_ = compaction_need::none;
    bool has_just_ended_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
