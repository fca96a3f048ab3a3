// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_STATE_COMPARISON_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_STATE_COMPARISON_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/own_store/outvoted.hpp>
#include <quorate/driver/detail/recovery/quarantine.hpp>
#include <quorate/message.hpp>
#include <quorate/types.hpp>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// What the members' machines have saved, at the same entries. A machine whose `apply` depends on a
/// clock, on the order of a hash table or on the version of the program shows here, and nowhere
/// else. Only digests of one snapshot version are compared.
class state_comparison {
public:
    /// Gives a line if the states differ and that was not told before, or not as well.
    std::string add(member_id who, messages::state_report const& what) {
        auto* const p = find(what);
        if (!p) return {};
        p->digests[who.id] = what.digest;
        if (auto& known = finding_of(who.id); known.who != who) {
            known = {who};
            // The digests of that node at other points are those of a store that was replaced.
            for (auto& other : points_)
                if (&other != p) other.digests.erase(who.id);
        }
        judge(*p);
        auto text = difference(*p);
        return text == p->told ? std::string{} : p->told = std::move(text);
    }
    /// The newest conclusion about each member that has reported a state.
    std::span<state_finding const> findings() const { return findings_; }

private:
    /// Members are behind each other by a few points at most.
    static constexpr std::size_t points_max = 8;

    struct point {
        log_index at;
        std::uint32_t version = 0;
        std::map<node_id, std::uint64_t> digests;
        std::string told;
    };

    /// Null for one that is older than all that are known.
    point* find(messages::state_report const& what) {
        for (auto& p : points_)
            if (p.at == what.at && p.version == what.version) return &p;
        if (points_.size() == points_max) {
            auto const oldest = std::ranges::min_element(points_, {}, &point::at);
            if (what.at < oldest->at) return nullptr;
            points_.erase(oldest);
        }
        return &points_.emplace_back(point{what.at, what.version, {}, {}});
    }
    state_finding& finding_of(node_id id) {
        for (auto& f : findings_)
            if (f.who.id == id) return f;
        return findings_.emplace_back(state_finding{{id, {}}});
    }
    /// A member is odd if it is outvoted. It is cleared if it agrees with a member that is not odd.
    void judge(point const& p) {
        auto const prevailing = driver::prevailing_checksum(p.digests);
        auto const is_confirmed = [&](node_id id, std::uint64_t digest) {
            return std::ranges::any_of(p.digests, [&](auto const& other) {
                return other.first != id && other.second == digest &&
                       !finding_of(other.first).is_odd;
            });
        };
        for (auto const& [id, digest] : p.digests) {
            bool const is_odd = prevailing && digest != *prevailing;
            if (auto& f = finding_of(id); f.at <= p.at && (is_odd || is_confirmed(id, digest)))
                f = {f.who, p.at, is_odd};
        }
    }
    static std::string difference(point const& p) {
        std::set<std::uint64_t> kinds;
        for (auto const& [id, digest] : p.digests) kinds.insert(digest);
        if (kinds.size() < 2) return {};
        auto const prevailing = driver::prevailing_checksum(p.digests);
        auto const usual = prevailing.value_or(p.digests.begin()->second);
        std::string odd;
        std::string others;
        for (auto const& [id, digest] : p.digests) {
            auto& list = digest == usual ? others : odd;
            list += codecs::concat({list.empty() ? "" : ", ", id.value});
        }
        auto const place = codecs::concat({" at entry ", p.at.value});
        if (!prevailing && 2 < kinds.size())
            return codecs::concat({"the states of nodes ", others, ", ", odd, place, " differ in ",
                                   kinds.size(), " ways: see doc/repair.md"});
        if (!prevailing)
            return codecs::concat({"the states of nodes ", others, " and ", odd, " differ", place,
                                   ", and no majority shows which is right: see doc/repair.md"});
        return codecs::concat({"the state of node ", odd, " differs from that of nodes ", others,
                               place, ": see doc/repair.md"});
    }

    std::vector<point> points_;
    std::vector<state_finding> findings_;  ///< has one for each node in `points_`
};

}  // namespace quorate::inline v1::driver

#endif
