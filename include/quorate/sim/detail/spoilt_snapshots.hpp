// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_SPOILT_SNAPSHOTS_HPP
#define QUORATE_SIM_DETAIL_SPOILT_SNAPSHOTS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/shadow.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <quorate/testing/detail/memory_disk.hpp>
#include <quorate/types.hpp>
#include <string_view>
#include <vector>

namespace quorate::inline v1::sim {

/// The snapshots of one disk in which a bit has flipped. It knows whether the node can still begin
/// with another one.
class spoilt_snapshots {
public:
    enum class effect : std::uint8_t {
        none,   ///< no bit has flipped
        spare,  ///< the node must start
        last,   ///< the log begins behind a snapshot, and none is left: the node must not start
    };

    /// Flips a bit of a snapshot. Precondition: the node is down. If it is not sure what the node
    /// finds when it starts, nothing happens; nor if the node may not lose its last one.
    effect flip(disk const& d, shadow const& s, std::uint64_t amount, bool may_lose) {
        auto const all = look_at(d, s);
        if (all.empty()) return effect::none;
        auto const& victim = all[amount % all.size()];
        auto const other = [&](bool candidate::*does) {
            return std::ranges::any_of(
                all, [&](candidate const& c) { return c.body != victim.body && c.*does; });
        };
        bool const needs_none = s.durable().base == 0 && s.staged().base == 0;
        bool const needs_one = s.durable().base != 0 && s.staged().base != 0;
        bool const is_spare = needs_none || other(&candidate::will_do);
        bool const is_last = needs_one && !other(&candidate::may_do);
        if (!victim.is_durable || !(is_spare || (is_last && may_lose))) return effect::none;
        victim.body->damage((amount >> 32U) % victim.body->seen().size());
        spoilt_.push_back(victim.body);
        return is_spare ? effect::spare : effect::last;
    }

    bool contains(testing::file_ref const& body) const {
        return std::ranges::find(spoilt_, body) != spoilt_.end();
    }

private:
    struct candidate {
        testing::file_ref body;
        bool is_durable = false;
        bool will_do = false;  ///< whatever a crash has left of the log
        bool may_do = false;
    };

    /// The sound snapshots. A power loss may take those that are there, and bring back others.
    std::vector<candidate> look_at(disk const& d, shadow const& s) const {
        auto lasting = d.copy();
        random unused{0};
        lasting.lose_power(unused, disk::loss::all);
        std::vector<candidate> all;
        auto const add = [&](std::string_view path, testing::file_ref const& body, bool lasts) {
            auto const id = snapshot_stores::parse_file_name(path.substr(path.rfind('/') + 1));
            if (!id || contains(body)) return;
            bool const before = reaches(s.durable(), id->at);
            bool const after = reaches(s.staged(), id->at);
            all.push_back({body, lasts, lasts && before && after, before || after});
        };
        for (auto const& [path, body] : d.names()) {
            auto const same = lasting.find(path);
            add(path, body, same && same->seen() == body->seen());
        }
        for (auto const& [path, body] : lasting.names())
            if (!d.find(path)) add(path, body, false);
        return all;
    }
    static bool reaches(shadow_state const& s, log_id at) {
        return s.base <= at.index.value && s.has(at);
    }

    std::vector<testing::file_ref> spoilt_;
};

}  // namespace quorate::inline v1::sim

#endif
