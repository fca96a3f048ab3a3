// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_RECORDS_HPP
#define QUORATE_CATALOGING_DETAIL_RECORDS_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/cataloging/options.hpp>
#include <quorate/cataloging/status.hpp>
#include <quorate/codec.hpp>
#include <quorate/detail/match.hpp>
#include <quorate/hosting/group_set.hpp>
#include <quorate/types.hpp>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

/// What a catalog stores (doc/contributing/formats/catalog.md).
namespace quorate::inline v1::cataloging {

using byte_string = std::vector<std::byte>;
using group_range = group_set::range;

inline std::uint64_t size_of(group_range r) { return r.last - r.first + 1; }

struct host_record {
    incarnation store{};  ///< of its log; none if it was declared gone before it ever reported
    std::string address{};
    std::string zone{};
    std::uint32_t level = 0;  ///< the highest that its program supports
    host_state state = host_state::active;
    friend bool operator==(host_record const&, host_record const&) = default;
};

enum class group_state : std::uint8_t { creating, live, destroyed };
inline bool is_known(group_state s) { return s <= group_state::destroyed; }

/// What is wanted of a range of groups. Their members are not here, but in their own logs.
struct group_record {
    group_state state = group_state::creating;
    /// A group's UUID is this plus its number, so that one record serves a whole range.
    cluster_id base{};
    std::uint32_t replicas = 0;  ///< 0: the default
    bool is_exact = false;       ///< otherwise `replicas` is a minimum
    /// While it is being created: the hosts that the caller has named, with their priorities.
    std::map<node_id, std::uint8_t> hosts{};
    byte_string quorum{};  ///< likewise; empty for a majority
    friend bool operator==(group_record const&, group_record const&) = default;

    cluster_id uuid_of(group_id group) const { return {base.high, base.low + group.value}; }
    static cluster_id base_of(group_id group, cluster_id uuid) {
        return {uuid.high, uuid.low - group.value};
    }
};

/// The first log entry of a live group, kept until the group has committed it.
struct first_entry {
    std::vector<member_id> members{};  ///< the preferred leader first
    byte_string payload{};
};

struct switches {
    bool is_surveyed = false;  ///< (rule: new-catalogs-survey-first)
    bool is_paused = false;
    bool keeps_replicas = false;  ///< the survey records each group's present number of voters
};

namespace edits {

struct host {
    node_id id;
    host_record record;
};
struct groups {
    group_range range;
    group_record record;
};
struct first {
    group_id group;
    std::optional<first_entry> entry{};
};
/// An operator has chosen another copy in place of the group with this UUID.
struct replaced {
    group_id group;
    cluster_id uuid;
    friend auto operator<=>(replaced const&, replaced const&) = default;
};

}  // namespace edits

using edit = std::variant<edits::host, edits::groups, edits::first, edits::replaced, switches>;

/// The records of all groups, by ranges of numbers. Neighbors with equal records are merged.
class group_table {
public:
    static constexpr std::string_view name = "quorate catalog groups 1";

    std::size_t ranges() const { return by_last_.size(); }
    /// Null if the number was never used.
    group_record const* find(group_id group) const {
        auto const at = by_last_.lower_bound(group.value);
        if (at == by_last_.end() || group.value < at->second.range.first) return nullptr;
        return &at->second.record;
    }
    /// The lowest number above `after` that is live or being created, or `limit` if that is lower
    /// or there is no such number. The search ends at `limit`, unless that is none.
    group_id next(group_id after, group_id limit) const {
        for (auto at = by_last_.upper_bound(after.value); at != by_last_.end(); ++at) {
            group_id const first{std::max(at->second.range.first, after.value + 1)};
            if (limit && limit <= first) break;
            if (at->second.record.state != group_state::destroyed) return first;
        }
        return limit;
    }
    /// Calls `f(group_range, group_record const*)` for each part of these valid ranges, in order.
    /// The record is null for unused numbers.
    template <class F>
    void for_each(std::vector<group_range> const& all, F f) const {
        for (auto r : all) {
            for (auto at = by_last_.lower_bound(r.first);
                 at != by_last_.end() && at->second.range.first <= r.last; ++at) {
                auto const& [held, record] = at->second;
                if (r.first < held.first) f(group_range{r.first, held.first - 1}, nullptr);
                f(group_range{std::max(r.first, held.first), std::min(r.last, held.last)}, &record);
                r.first = held.last + 1;
            }
            if (r.first <= r.last) f(r, nullptr);
        }
    }
    std::uint64_t count(group_state state) const { return counts_[index_of(state)]; }
    std::uint64_t count(group_state state, std::vector<group_range> const& among) const {
        std::uint64_t sum = 0;
        for_each(among, [&](group_range r, group_record const* record) {
            if (record && record->state == state) sum += size_of(r);
        });
        return sum;
    }

    /// Ignores an invalid edit, so that no log entry can stop the replicas.
    void assign(edits::groups e) {
        if (!is_valid({e.range}) || !is_known(e.record.state)) return;
        for_each({e.range}, [this](group_range r, group_record const* old) {
            if (old) counts_[index_of(old->state)] -= size_of(r);
        });
        counts_[index_of(e.record.state)] += size_of(e.range);
        split_after(e.range.first - 1);
        split_after(e.range.last);
        auto const after =
            by_last_.erase(by_last_.lower_bound(e.range.first), by_last_.upper_bound(e.range.last));
        if (after != by_last_.end() && after->second.range.first == e.range.last + 1 &&
            after->second.record == e.record)
            e.range.last = after->first;
        if (auto const before = by_last_.find(e.range.first - 1);
            before != by_last_.end() && before->second.record == e.record) {
            e.range.first = before->second.range.first;
            by_last_.erase(before);
        }
        auto& slot = by_last_[e.range.last];
        slot = std::move(e);
    }

    void encode(writer& out) const {
        out.u32(static_cast<std::uint32_t>(by_last_.size()));
        for (auto const& each : by_last_) out(each.second);
    }
    static std::optional<group_table> decode(reader& in) {
        std::vector<edits::groups> all;
        in(all);
        group_table table;
        for (auto& e : all) table.assign(std::move(e));
        return table;
    }

private:
    static std::size_t index_of(group_state s) { return static_cast<std::size_t>(s); }
    void split_after(std::uint64_t number) {
        auto const at = by_last_.upper_bound(number);
        if (at == by_last_.end() || number < at->second.range.first) return;
        by_last_[number] = {{at->second.range.first, number}, at->second.record};
        at->second.range.first = number + 1;
    }

    std::map<std::uint64_t, edits::groups> by_last_;
    std::array<std::uint64_t, 3> counts_{};  ///< of the groups in each state
};

/// The catalog's state machine. It only stores what its leader has decided, so the replicas stay
/// equal even if their programs would decide differently.
struct records {
    /// Takes effect only if nothing has changed since the leader read the records. A deposed
    /// leader's command may still be forwarded to its successor.
    struct command {
        std::uint64_t version = 0;
        term leader_term{};
        std::vector<edit> all{};
    };
    using result = bool;
    static constexpr std::uint64_t trial_load_bytes = 64U << 20U;

    bool apply(command const& c) {
        if (c.version != version || c.leader_term < leader_term) return false;
        ++version;
        leader_term = c.leader_term;
        for (auto const& each : c.all) codecs::match(each, [this](auto const& e) { this->put(e); });
        return true;
    }
    void save(writer& out) const { out(*this); }
    void load(reader& in) { in(*this); }

    void put(edits::host const& e) { hosts[e.id] = e.record; }
    void put(edits::groups const& e) { groups.assign(e); }
    void put(edits::first const& e) {
        if (e.entry) first_entries[e.group] = *e.entry;
        else first_entries.erase(e.group);
    }
    void put(edits::replaced const& e) { replaced.insert(e); }
    void put(switches const& e) { set = e; }

    /// Whether the group with this UUID has ended for good (rule: deletion-needs-proof).
    bool has_ended(group_id group, cluster_id uuid) const {
        auto const* const r = groups.find(group);
        return replaced.contains({group, uuid}) ||
               (r && r->state == group_state::destroyed && r->uuid_of(group) == uuid);
    }
    /// The hosts that are not gone, with their addresses.
    std::map<node_id, std::string> directory() const {
        std::map<node_id, std::string> all;
        for (auto const& [id, h] : hosts)
            if (h.state != host_state::gone) all[id] = h.address;
        return all;
    }
    bool is_gone(node_id id) const {
        auto const at = hosts.find(id);
        return at != hosts.end() && at->second.state == host_state::gone;
    }

    std::uint64_t version = 0;
    term leader_term{};
    switches set{};
    std::map<node_id, host_record> hosts{};
    group_table groups{};
    std::map<group_id, first_entry> first_entries{};
    std::set<edits::replaced> replaced{};
};

}  // namespace quorate::inline v1::cataloging

#endif
