// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_COMPACTION_PLANNER_HPP
#define QUORATE_HOSTING_DETAIL_COMPACTION_PLANNER_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/driver/detail/calls/compaction_need.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <tuple>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

using driver::compaction_need;

/// What the memory of a host calls for.
inline compaction_need need_of_live_bytes(log_quota live) {
    if (live.is_reached()) return compaction_need::urgent;
    return live.is_nearly_reached() ? compaction_need::soon : compaction_need::none;
}

/// Chooses the replicas that a host near a limit asks to compact their logs, the longest logs first
/// (rule: compaction-comes-first). Idle groups would never do so by themselves.
class compaction_planner {
public:
    struct replica {
        group_id group;
        log_index last;
        std::uint64_t log_bytes = 0;
        std::uint64_t snapshot_bytes = 0;  ///< that its next snapshot takes on the disk
    };
    using request = std::pair<group_id, compaction_need>;

    /// Whether to call `plan` now.
    bool is_due(compaction_need need, instant now) {
        if (need != compaction_need::none) return due_at_ <= now;
        asked_.clear();
        return false;
    }
    /// `room` is the disk space that the new snapshots may take together.
    std::vector<request> plan(std::vector<replica> all, compaction_need need, std::uint64_t room,
                              instant now) {
        // Each round looks at all replicas, so a host with many has fewer and larger rounds.
        auto const scale = 1 + all.size() / 5000;
        due_at_ = now + static_cast<int>(scale) * std::chrono::milliseconds{100};
        std::erase_if(asked_, [&](auto const& each) { return each.second.expiry <= now; });
        std::uint64_t const log_bytes_min = need == compaction_need::soon ? 4096 : 1;
        std::erase_if(all, [&](replica const& r) {
            return r.log_bytes < log_bytes_min && r.snapshot_bytes == 0;
        });
        std::ranges::sort(all, [](replica const& a, replica const& b) {
            return std::tie(b.log_bytes, a.group) < std::tie(a.log_bytes, b.group);
        });
        std::vector<request> requests;
        for (auto const& r : all) {
            if (requests.size() == 128 * scale) break;
            bool const saves = r.log_bytes != 0 && r.snapshot_bytes <= room;
            if (saves) room -= r.snapshot_bytes;
            auto const own_need = saves ? need : compaction_need::trim;
            if (note(r, own_need, now)) requests.emplace_back(r.group, own_need);
        }
        return requests;
    }

private:
    struct asked {
        log_index last;
        std::uint64_t log_bytes = 0;
        compaction_need need = compaction_need::none;
        instant expiry;
    };

    /// False if the replica was just asked for the same, and its log has not changed. Otherwise
    /// replicas that cannot compact would take the turns of all others.
    bool note(replica const& r, compaction_need need, instant now) {
        auto& a = asked_[r.group];
        if (a.last == r.last && a.log_bytes == r.log_bytes && need <= a.need) return false;
        a = {r.last, r.log_bytes, need, now + std::chrono::seconds{5}};
        return true;
    }

    std::map<group_id, asked> asked_;
    instant due_at_ = instant::min();
};

}  // namespace quorate::inline v1::hosting

#endif
