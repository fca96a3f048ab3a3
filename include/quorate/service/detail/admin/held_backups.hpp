// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_HELD_BACKUPS_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_HELD_BACKUPS_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/service/detail/admin/node_handle.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// A backup that clients can fetch.
struct held_backup {
    std::string name;  ///< made from the snapshot's id; it is never used as a path
    open_backup from;  ///< its head has the time at which the backup was taken
    group_id group{};  ///< on a host; none on a single node
    /// Each download shares this until it reads its last chunk.
    std::shared_ptr<char> downloads{};

    /// "INDEX-TIME". A client finds both in the head of a partial file, and resumes by this key.
    std::string resume_key() const {
        return std::to_string(from.id.at.index.value) + "-" + std::to_string(from.head.taken_at);
    }
};
using backup_pointer = std::shared_ptr<held_backup const>;

/// Decides which backups a server keeps open. Each one keeps a snapshot on the disk, so there are
/// few of them, and not for long. Pure.
class held_backups {
public:
    using time_point = std::chrono::steady_clock::time_point;

    static constexpr std::size_t count_max = 4;        ///< of one node, or one group of a host
    static constexpr std::size_t host_count_max = 64;  ///< of all groups together
    /// A backup that nobody reads is closed after this time.
    static constexpr std::chrono::minutes idle_max{10};
    /// A backup that was read within this time is not closed to make room.
    static constexpr std::chrono::seconds in_use{20};
    /// A host closes a larger backup soon after it was fetched.
    static constexpr std::uint64_t small_bytes = 256U << 10U;

    bool empty() const { return all_.empty(); }

    /// Null if no backup of the group has this name.
    backup_pointer find(std::string_view name, group_id group = {}) const {
        auto const at = std::ranges::find_if(all_, [&](entry const& e) {
            return e.backup->group == group && e.backup->name == name;
        });
        return at == all_.end() ? nullptr : at->backup;
    }
    /// The backup with this `resume_key`, which now counts as in use; null if there is none.
    backup_pointer resume(std::string_view key, time_point now, group_id group = {}) {
        auto const at = std::ranges::find_if(all_, [&](entry const& e) {
            return e.backup->group == group && e.backup->resume_key() == key;
        });
        if (at == all_.end()) return nullptr;
        *at = {at->backup, now, false, at->was_requested};
        return at->backup;
    }
    /// Records that a chunk is being read.
    void note_read(held_backup const& b, std::uint32_t chunk, time_point now) {
        auto const at = std::ranges::find(all_, find(b.name, b.group), &entry::backup);
        auto const chunks = b.from.id.digest.chunks;
        if (at != all_.end()) *at = {at->backup, now, chunks == 0 || chunk + 1 == chunks, true};
    }
    /// Records that a download begins.
    void note_request(held_backup const& b) {
        auto const at = std::ranges::find(all_, find(b.name, b.group), &entry::backup);
        if (at != all_.end()) at->was_requested = true;
    }
    /// False if no download has begun, so that no client can have a part of this backup.
    bool was_requested(backup_pointer const& b) const {
        auto const at = std::ranges::find(all_, b, &entry::backup);
        return at != all_.end() && at->was_requested;
    }
    /// Closes a backup if there is no room for another one of this group. False if all are in use.
    /// `being_taken`: the backups of other groups for which room was made, and that are not added
    /// yet.
    bool make_room(time_point now, group_id group = {}, std::size_t being_taken = 0) {
        auto const is_own = [group](entry const& e) { return e.backup->group == group; };
        bool const is_group_full =
            std::cmp_less_equal(count_max, std::ranges::count_if(all_, is_own));
        if (!is_group_full && all_.size() + being_taken < host_count_max) return true;
        auto const oldest = std::ranges::min_element(all_, {}, [&](entry const& e) {
            return std::tuple{is_group_full && !is_own(e), !e.is_fetched, e.used};
        });
        if (oldest == all_.end() || (!oldest->is_fetched && now < oldest->used + in_use))
            return false;
        all_.erase(oldest);
        return true;
    }
    /// Keeps a backup that was taken at `unix_seconds`.
    backup_pointer add(open_backup from, std::uint64_t unix_seconds, time_point now,
                       group_id group = {}) {
        auto name = snapshot_stores::to_file_name(from.id);
        // If nothing was written since an earlier backup, a client may resume that one. The new
        // file is used, because the older one may be damaged.
        auto const earlier = find(name, group);
        from.head.taken_at = earlier ? earlier->from.head.taken_at : unix_seconds;
        bool const is_requested = was_requested(earlier);
        remove(earlier);
        all_.push_back({std::make_shared<held_backup>(
                            held_backup{std::move(name), std::move(from), group,
                                        earlier ? earlier->downloads : std::make_shared<char>()}),
                        now, false, is_requested});
        return all_.back().backup;
    }
    /// False if it was not held.
    bool remove(backup_pointer const& b) {
        return close_if([&](entry const& e) { return e.backup == b; });
    }
    void close_idle(time_point now) {
        close_if([&](entry const& e) { return e.used + (is_spent(e) ? in_use : idle_max) <= now; });
    }
    /// Closes the large backups of other groups that were fetched to their end. Otherwise a backup
    /// of a host would keep a copy of each group.
    void close_fetched(group_id except) {
        close_if([&](entry const& e) { return is_spent(e) && e.backup->group != except; });
    }
    /// The disk lacks space. Closes all backups that are not in use; false if there are none.
    bool close_unused(time_point now) {
        return close_if([&](entry const& e) { return is_unused(e, now); });
    }
    /// Each backup keeps an old snapshot on the disk. Closes those of this group beside which
    /// another would not fit into `spare_bytes`; false if one of them is in use.
    bool close_large(group_id group, std::uint64_t spare_bytes, time_point now) {
        auto const is_large = [&](entry const& e) {
            auto const bytes = e.backup->from.id.digest.bytes;
            return e.backup->group == group && small_bytes < bytes && spare_bytes < bytes;
        };
        close_if([&](entry const& e) { return is_large(e) && is_unused(e, now); });
        return std::ranges::none_of(all_, is_large);
    }

private:
    struct entry {
        backup_pointer backup;
        time_point used;
        bool is_fetched;  ///< its last chunk was read, and nothing since
        bool was_requested;
    };

    static bool is_fetched_by_all(entry const& e) {
        return e.is_fetched && e.backup->downloads.use_count() == 1;
    }
    static bool is_unused(entry const& e, time_point now) {
        return is_fetched_by_all(e) || e.used + in_use <= now;
    }
    static bool is_spent(entry const& e) {
        return is_fetched_by_all(e) && e.backup->group &&
               small_bytes < e.backup->from.id.digest.bytes;
    }
    template <class Condition>
    bool close_if(Condition holds) {
        auto const before = all_.size();
        for (auto at = all_.begin(); at != all_.end();) at = holds(*at) ? all_.erase(at) : at + 1;
        return all_.size() != before;
    }

    std::vector<entry> all_;
};

}  // namespace quorate::inline v1::service

#endif
