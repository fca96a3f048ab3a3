// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_REPORT_TABLE_HPP
#define QUORATE_CATALOGING_DETAIL_REPORT_TABLE_HPP

#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/cataloging/detail/messages.hpp>
#include <set>
#include <utility>

namespace quorate::inline v1::cataloging {

/// A host's reports of its replicas, in the order of their last change. A reader gets only what is
/// new to it, so idle groups cost no traffic. Each reader keeps its own cursor. Pure.
class report_table {
public:
    static constexpr std::size_t page_size = 1024;

    /// `session` must differ from those of the host's earlier runs.
    explicit report_table(std::uint64_t session) : session_{session} {}

    replica_report const* find(group_id group) const {
        auto const at = versions_.find(group);
        return at == versions_.end() ? nullptr : &by_version_.at(at->second);
    }
    /// The group's report may be out of date, until `refresh` has reached it.
    void mark_stale(group_id group) { stale_.insert(group); }
    /// Marks the groups that `take_active()` returns, and some others, as stale. Returns false, and
    /// does nothing, while a reader has pages left. Otherwise a busy host with a slow disk would
    /// mark groups faster than it reports them, and no reader would ever reach the end.
    template <class F>
    bool begin_round(F take_active) {
        if (has_more_) return false;
        for (auto const group : take_active()) stale_.insert(group);
        for (std::size_t i = 0; i < idle_per_round && (idle_ = group_after(idle_)); ++i)
            stale_.insert(idle_);
        return true;
    }
    /// Replaces up to a page of stale reports by `describe(group_id)`.
    template <class F>
    void refresh(F describe) {
        for (std::size_t i = 0; i < page_size && !stale_.empty(); ++i)
            put(describe(stale_.extract(stale_.begin()).value()));
    }
    void put(replica_report now) {
        auto const* const before = find(now.group);
        if (before ? *before == now : is_absent(now)) return;
        if (before && is_absent(*before)) --absent_;
        if (is_absent(now)) ++absent_;
        by_version_.erase(std::exchange(versions_[now.group], ++version_));
        by_version_.emplace_hint(by_version_.end(), version_, std::move(now));
        if (page_size + versions_.size() / 2 < absent_) forget_absent();
    }
    /// Adds the next page. Returns true if the reader then has all reports that were put.
    bool read(report_cursor after, report& out) {
        out.after = after.session == session_ ? after : report_cursor{session_};
        out.version = out.after.version;
        auto at = by_version_.upper_bound(out.version);
        for (; at != by_version_.end() && out.replicas.size() < page_size; ++at) {
            out.replicas.push_back(at->second);
            out.version = at->first;
        }
        has_more_ = out.has_more = at != by_version_.end() || !stale_.empty();
        return at == by_version_.end();
    }

private:
    /// Idle replicas that each round looks at, in case one has changed unseen.
    static constexpr std::size_t idle_per_round = 256;

    /// None after the last.
    group_id group_after(group_id group) const {
        auto const at = versions_.upper_bound(group);
        return at == versions_.end() ? group_id{} : at->first;
    }
    static bool is_absent(replica_report const& r) { return r.state == replica_state::absent; }
    /// A reader may not have seen these deletions, so all readers begin again.
    void forget_absent() {
        std::erase_if(by_version_, [this](auto const& each) {
            return is_absent(each.second) && versions_.erase(each.second.group) != 0;
        });
        absent_ = 0;
        ++session_;
    }

    std::uint64_t session_;
    std::uint64_t version_ = 0;
    std::size_t absent_ = 0;
    std::map<group_id, std::uint64_t> versions_;
    std::map<std::uint64_t, replica_report> by_version_;
    std::set<group_id> stale_;
    group_id idle_;          ///< the last one that a round has looked at
    bool has_more_ = false;  ///< as in the last page
};

}  // namespace quorate::inline v1::cataloging

#endif
