// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_REPORT_TABLE_HPP
#define QUORATE_CATALOGING_REPORT_TABLE_HPP

#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/cataloging/messages.hpp>
#include <utility>

namespace quorate::inline v1::cataloging {

/// A host's reports of its replicas, in the order of their last change. A reader gets only what is
/// new to it, so idle groups cost no traffic. It keeps nothing about its readers. Pure.
class report_table {
public:
    static constexpr std::size_t page_size = 1024;

    /// `session` must differ from those of the host's earlier runs.
    explicit report_table(std::uint64_t session) : session_{session} {}

    replica_report const* find(group_id group) const {
        auto const at = versions_.find(group);
        return at == versions_.end() ? nullptr : &by_version_.at(at->second);
    }
    /// None after the last.
    group_id group_after(group_id group) const {
        auto const at = versions_.upper_bound(group);
        return at == versions_.end() ? group_id{} : at->first;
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
    void read(report_cursor after, report& out) const {
        out.after = after.session == session_ ? after : report_cursor{session_};
        out.version = out.after.version;
        auto at = by_version_.upper_bound(out.version);
        for (; at != by_version_.end() && out.replicas.size() < page_size; ++at) {
            out.replicas.push_back(at->second);
            out.version = at->first;
        }
        out.has_more = at != by_version_.end();
    }

private:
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
};

}  // namespace quorate::inline v1::cataloging

#endif
