// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_FULL_MEMBERS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_FULL_MEMBERS_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/message.hpp>
#include <quorate/space.hpp>
#include <quorate/types.hpp>
#include <variant>
#include <vector>

namespace quorate::inline v1::driver {

/// As a `snapshot_bytes_max`, this says that the sender's state machine is damaged. No database
/// fits this size.
inline constexpr std::uint64_t damage_mark = 1;

/// Reports a full disk in a heartbeat reply, in place of its state report, and without an index.
/// `snapshot_bytes_max` is the size of the largest snapshot that the sender still accepts.
inline void report_disk(message& m, disk_level level, std::uint64_t snapshot_bytes_max) {
    if (level < disk_level::full && snapshot_bytes_max == 0) return;
    auto const code = level < disk_level::full ? 0U : level == disk_level::full ? 1U : 2U;
    if (auto* const reply = std::get_if<messages::heartbeat_reply>(&m.body))
        reply->state = {{}, code, snapshot_bytes_max};
}

/// The members that have told their leader of a full disk (rule: full-disks-are-spared), or of
/// damage.
class full_members {
public:
    void on_reply(node_id from, messages::heartbeat_reply const& reply) {
        std::erase_if(members_, [&](member const& m) { return m.id == from; });
        auto const& [at, code, snapshot_bytes_max] = reply.state;
        if (at || (code == 0 && snapshot_bytes_max == 0)) return;
        // A host reports its level in its pulses, which also reach the leaders that rest.
        auto const level = code == 0   ? disk_level::ample
                           : code == 1 ? disk_level::full
                                       : disk_level::exhausted;
        members_.push_back({from, level, snapshot_bytes_max});
    }
    bool empty() const { return members_.empty(); }
    /// Whether that member has asked for a snapshot although it is full, and this size will do.
    bool accepts_snapshot(node_id id, std::uint64_t bytes) const {
        auto const found = std::ranges::find(members_, id, &member::id);
        return found != members_.end() && found->snapshot_bytes_max != 0 &&
               bytes <= found->snapshot_bytes_max;
    }
    bool is_damaged(node_id id) const {
        auto const found = std::ranges::find(members_, id, &member::id);
        return found != members_.end() && found->snapshot_bytes_max == damage_mark;
    }
    /// As of the member's last reply; `ample` unless it is full.
    disk_level level_of(node_id id) const {
        auto const found = std::ranges::find(members_, id, &member::id);
        return found == members_.end() ? disk_level::ample : found->level;
    }

private:
    struct member {
        node_id id;
        disk_level level;
        std::uint64_t snapshot_bytes_max;
    };
    std::vector<member> members_;
};

}  // namespace quorate::inline v1::driver

#endif
