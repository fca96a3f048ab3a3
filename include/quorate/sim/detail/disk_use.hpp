// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_DISK_USE_HPP
#define QUORATE_SIM_DETAIL_DISK_USE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <quorate/log_stores/detail/record_format.hpp>
#include <quorate/log_stores/detail/segment.hpp>
#include <quorate/node/status.hpp>
#include <quorate/sim/detail/cluster_options.hpp>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/shadow.hpp>
#include <quorate/sim/detail/spoilt_snapshots.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <quorate/types.hpp>
#include <ranges>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::sim {

/// O14: a node's disk holds what doc/state_machines.md says, and no more. This looks at the names
/// of the files and at the heads of segments, so it costs little, and it changes nothing in the
/// run.
class disk_use {
public:
    disk_use(disk const& d, spoilt_snapshots const& spoilt, shadow const& s) : shadow_{s} {
        for (auto const& [path, body] : d.names()) {
            auto const name = std::string_view{path}.substr(path.rfind('/') + 1);
            if (auto const id = snapshot_stores::parse_file_name(name)) {
                if (!spoilt.contains(body)) whole_.push_back(*id);
            } else if (name.ends_with(snapshot_stores::part_suffix) ||
                       name.ends_with(snapshot_stores::unfinished_suffix)) {
                ++unfinished_;
            } else if (name.ends_with(log_stores::aside_suffix)) {
                ++aside_;
            } else if (auto const of_log = log_stores::parse_file_name(name)) {
                segments_.push_back({*of_log, last_before(*body)});
            }
        }
        std::ranges::sort(whole_, std::ranges::greater{});
        std::ranges::sort(segments_, {}, [](segment const& g) { return g.name.sequence; });
    }

    /// What is too much at any moment; empty if nothing is. Besides the two newest snapshots there
    /// may be one that is being made, one that is being received, one that was received in vain,
    /// and those that this node has sent: they stay as long as a member may ask for more.
    /// Precondition: the node has started. It removes then what a power loss has brought back.
    std::string excess() const {
        auto const is_extra = [&](snapshot_id const& id) { return !shadow_.has_sent(id); };
        auto const older = std::min<std::size_t>(2, whole_.size());
        auto const extra = unfinished_ + static_cast<std::size_t>(std::ranges::count_if(
                                             whole_.begin() + static_cast<std::ptrdiff_t>(older),
                                             whole_.end(), is_extra));
        if (extra <= 3) return {};
        return std::to_string(whole_.size()) + " snapshots, and " + std::to_string(unfinished_) +
               " incomplete ones";
    }

    /// Whether any of the snapshots has a state. Those of a witness have none (O30).
    bool has_state() const {
        return std::ranges::any_of(whole_, [](auto const& id) { return id.digest.bytes != 0; });
    }

    /// What is too much for a node that has had nothing to do for a while.
    std::string excess_at_rest(node_status const& now, cluster_options const& o) const {
        if (aside_ != 0) return std::to_string(aside_) + " segments of a finished repair";
        auto const base = log_index{shadow_.staged().base};
        // One that is newer came in vain: the log has brought what is in it.
        auto const counted = std::ranges::count_if(
            whole_, [&](snapshot_id const& id) { return id.at.index <= now.snapshots.newest; });
        if (2 <= counted && base < whole_.back().at.index)
            return "log entries after " + number(base) +
                   ", although its oldest snapshot covers those up to " +
                   number(whole_.back().at.index);
        auto const grown =
            shadow_.staged().bytes_between(now.snapshots.newest, now.applied, now.witness);
        // A former member may keep a snapshot that it was receiving.
        bool const is_on_demand = o.snapshots_on_demand && !now.witness;
        if (is_on_demand && now.leader && !whole_.empty()) return "a snapshot beside its database";
        // After one that could not be made comes a pause.
        auto const pauses = now.snapshots.failure.text.starts_with("no snapshot was made");
        auto const most = std::max(o.snapshot_log_bytes, now.snapshots.bytes);
        if (!is_on_demand && !pauses && most + 5 * (most / 4) <= grown)
            return std::to_string(grown) + " bytes of the log after its newest snapshot";
        auto const unused = std::ranges::count_if(
            segments_ | std::views::drop(1),
            [&](segment const& g) { return g.last_before && g.last_before <= base; });
        // A sync that begins a segment does not repeat there what the log begins behind. The next
        // one does, if it has records. Until then the oldest stays, and a mark may begin another.
        if (unused <= 2) return {};
        return std::to_string(unused) + " segments of the log before entry " + number(base);
    }

private:
    struct segment {
        log_stores::segment_name name;
        log_index last_before;  ///< the last entry that stands in an earlier segment
    };
    static log_index last_before(testing::file_body const& body) {
        log_stores::segment_header h;
        std::uint32_t version = 0;
        auto const head = bytes_view{body.seen()}.first(
            std::min(body.seen().size(), log_stores::segment_header_size));
        static_cast<void>(log_stores::decode_segment(head, h, version));
        return h.begin.state.last.index;
    }
    static std::string number(log_index i) { return std::to_string(i.value); }

    shadow const& shadow_;
    std::vector<snapshot_id> whole_;  ///< that are sound, the newest first
    std::size_t unfinished_ = 0;      ///< of snapshots
    std::size_t aside_ = 0;           ///< damaged segments of the log
    std::vector<segment> segments_;   ///< of the log, the oldest first
};

}  // namespace quorate::inline v1::sim

#endif
