// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_EARLY_COMPACTION_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_EARLY_COMPACTION_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/driver/detail/calls/compaction_need.hpp>
#include <quorate/time.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// Chooses the steps that free space before the next regular snapshot would
/// (rule: compaction-comes-first). The log is first compacted up to the snapshot that the node has,
/// which needs no space. Then a new snapshot is saved, and the log is compacted up to that one.
class early_compaction {
public:
    enum class step : std::uint8_t {
        none,
        verify,  ///< read the newest snapshot, and keep only that one if it is intact
        save,
    };
    struct facts {
        bool keeps_only_newest = false;  ///< also if there is no snapshot
        bool is_held = false;            ///< a member that receives a snapshot needs old entries
        bool has_new_entries = false;    ///< that are applied, but not in the newest snapshot
        std::uint64_t new_bytes = 0;     ///< of those entries
        std::uint64_t state_bytes = 0;   ///< of the newest snapshot
    };

    void ask(compaction_need need) { need_ = std::max(need_, need); }
    bool is_asked() const { return need_ != compaction_need::none; }
    /// Call it while no snapshot is due or in progress.
    step next(facts const& f, instant now) {
        if (!is_asked()) return step::none;
        if (!f.keeps_only_newest) return step::verify;
        bool const would_help = f.has_new_entries && !f.is_held;
        if (would_help && need_ == compaction_need::urgent && now < pause_until_) return step::none;
        auto const need = std::exchange(need_, compaction_need::none);
        auto const least =
            f.state_bytes / 8 <= f.new_bytes ? compaction_need::soon : compaction_need::urgent;
        if (!would_help || need < least) return step::none;
        need_ = compaction_need::trim;
        return step::save;
    }
    /// A snapshot was saved. The pause leaves the state machine time for the commands that free
    /// space: otherwise each of them would be followed by a snapshot.
    void on_saved(instant now, duration took) { pause_until_ = now + 4 * took; }
    /// When a step that waits for the end of the pause is due.
    instant deadline(instant now) const {
        return is_asked() && now < pause_until_ ? pause_until_ : instant::max();
    }

private:
    instant pause_until_ = instant::min();
    compaction_need need_ = compaction_need::none;
};

}  // namespace quorate::inline v1::driver

#endif
