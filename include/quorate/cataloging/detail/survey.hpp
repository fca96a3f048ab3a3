// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_SURVEY_HPP
#define QUORATE_CATALOGING_DETAIL_SURVEY_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/cataloging/detail/messages.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/hosting/group_set.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

struct seen_replica : replica_report {
    node_id host{};
};

/// Whether other hosts can be told to dial it.
inline bool is_usable_address(std::string_view a) {
    return !a.empty() && a.size() <= membership::address_size_max && !a.starts_with("0.0.0.0:") &&
           !a.starts_with("[::]:");
}

/// Polls hosts, and keeps what they report. Pure.
class survey {
public:
    struct contact {
        std::string address{};
        host_facts facts{};
        std::uint64_t stored = 0;  ///< replicas in `groups()`
        bool is_named = false;     ///< it may have groups, so a new catalog must wait for it
        bool is_foreign = false;   ///< it obeys another catalog
        bool responds = false;     ///< and all its replicas are in `groups()`
        duration heard_at{};       ///< or when it became known
        duration responds_since{};
        duration complete_at{};  ///< its reports have everything that happened before this

        report_cursor cursor{};
        std::uint64_t answered = 0;  ///< the number of the last poll that it has answered
        duration answered_at{};
        /// When it was asked for the first page, while further pages follow.
        std::optional<duration> reading_since{};
        std::optional<duration> polled_at{};  ///< none: the next poll is due at once
        bool is_polled = false;               ///< a poll is in flight
    };

    /// The numbers of its polls follow that of `first`.
    survey(intervals times, poll_id first) : times_{times}, last_{first}, first_{first.number} {}

    std::map<node_id, contact> const& hosts() const { return hosts_; }
    std::map<group_id, std::vector<seen_replica>> const& groups() const { return groups_; }
    std::span<seen_replica const> replicas_of(group_id group) const {
        auto const at = groups_.find(group);
        return at == groups_.end() ? std::span<seen_replica const>{} : at->second;
    }
    /// Calls `f(group_id, replicas)` for each of these groups that has been reported.
    template <class F>
    void for_each(std::vector<group_range> const& all, F f) const {
        for (auto const& r : all)
            for (auto at = groups_.lower_bound({r.first});
                 at != groups_.end() && at->first.value <= r.last; ++at)
                f(at->first, at->second);
    }
    /// The replicas of a known host, apart from one of this group.
    std::uint64_t stored_besides(node_id id, group_id group) const {
        return hosts_.at(id).stored - static_cast<std::uint64_t>(std::ranges::count(
                                          replicas_of(group), id, &seen_replica::host));
    }
    bool responds(node_id id) const { return hosts_.contains(id) && hosts_.at(id).responds; }
    /// The groups whose reports have changed. The caller removes those that it has seen.
    std::set<group_id>& changed() { return changed_; }

    /// Polls this host from now on. An address that is known is kept.
    void add(node_id id, std::string const& address = {}, bool is_named = false) {
        if (!id || (contacts_max <= hosts_.size() && !hosts_.contains(id))) return;
        auto const [at, is_new] = hosts_.try_emplace(id);
        auto& c = at->second;
        if (is_new) c.heard_at = now_;
        if (c.address.empty() && is_usable_address(address)) c.address = address;
        c.is_named = c.is_named || is_named;
    }
    /// Discards the reports of a known host.
    void forget_replicas(node_id id) {
        auto& c = hosts_.at(id);
        c.cursor = {};
        c.responds = false;
        for (auto at = groups_.begin(); c.stored != 0 && at != groups_.end();)
            put(id, {(at++)->first});
    }
    void advance(duration now) {
        now_ = now;
        for (auto& [id, c] : hosts_) {
            if (c.heard_at + times_.silence() <= now) c.responds = false;
            if (c.answered_at + times_.silence() <= now) c.is_foreign = false;
        }
    }

    /// The next poll for a known host, if `pause` has passed since the last.
    std::optional<poll> next_poll(node_id id, duration pause) {
        auto& c = hosts_.at(id);
        if (c.polled_at && now_ < *c.polled_at + (c.is_polled ? times_.election : pause))
            return std::nullopt;
        c.polled_at = last_.sent_at = now_;
        c.is_polled = true;
        ++last_.number;
        return poll{last_, c.cursor, !c.responds};
    }
    /// Returns false if the report is late, not meant for this object, or from a foreign host.
    bool take(node_id from, report const& r) {
        auto const at = hosts_.find(from);
        if (at == hosts_.end() || !is_awaited(at->second, r.id)) return false;
        auto& c = at->second;
        c.answered = r.id.number;
        c.answered_at = now_;
        c.is_polled = false;
        c.is_foreign = last_.catalog && last_.catalog != r.host.catalog.uuid;
        if (c.is_foreign) return false;
        if (r.after.session != c.cursor.session) forget_replicas(from);
        if (c.cursor.version < r.after.version || r.version < c.cursor.version) return false;
        c.cursor = {r.after.session, r.version};
        c.facts = r.host;
        c.heard_at = now_;
        if (is_usable_address(r.host.address)) c.address = r.host.address;
        for (auto const& replica : r.replicas) put(from, replica);
        for (auto const id : r.named) add(id, {}, true);
        for (auto const& [id, address] : r.peers)
            if (hosts_.contains(id)) add(id, address);
        if (r.has_more) c.polled_at.reset();
        else if (!std::exchange(c.responds, true)) c.responds_since = now_;
        auto const since = std::exchange(c.reading_since, {}).value_or(r.id.sent_at);
        if (r.has_more) c.reading_since = since;
        else if (!r.host.has_old_orders) c.complete_at = since;
        return true;
    }

    /// Why the reports may lack a group; none if they have all (rule: new-catalogs-survey-first).
    /// Each host must report again, `patience` after the last one first did. With one report each,
    /// a group that is moving could be missed.
    failure why_incomplete(records const& known, duration patience) const {
        duration all_since{};
        auto complete_at = now_;
        for (auto const& [id, c] : hosts_) {
            if (!c.responds && c.is_named && !known.is_gone(id)) return missing(id, c);
            if (!c.responds) continue;
            all_since = std::max(all_since, c.responds_since);
            complete_at = std::min(complete_at, c.complete_at);
        }
        if (all_since + patience <= complete_at) return {};
        return {errc::leader_not_ready, "all hosts have reported, and must confirm that; wait"};
    }

private:
    static constexpr std::size_t contacts_max = 4096;

    bool is_awaited(contact const& c, poll_id const& id) const {
        return id.catalog == last_.catalog && id.leader_term == last_.leader_term &&
               std::max(first_, c.answered) < id.number && id.number <= last_.number;
    }
    static failure missing(node_id id, contact const& c) {
        return {errc::node_not_found,
                codecs::concat({"host ", id.value, c.address.empty() ? "" : " at ",
                                transports::printable(c.address),
                                c.is_foreign ? " obeys another catalog; rebuild the catalog"
                                             : " has not reported; check its address, and start "
                                               "it with a program that has a catalog"})};
    }
    void put(node_id from, replica_report const& r) {
        if (!r.group || hosting::group_number_max < r.group.value) return;
        auto& stored = hosts_.at(from).stored;
        auto& all = groups_[r.group];
        auto const erased = std::erase_if(all, [&](auto const& old) { return old.host == from; });
        stored -= erased;
        if (r.state != replica_state::absent) {
            all.push_back({r, from});
            ++stored;
        }
        for (auto const& s : r.seats) add(s.who.id, {}, true);
        if (erased != 0 || r.state != replica_state::absent) changed_.insert(r.group);
        if (all.empty()) groups_.erase(r.group);
    }

    intervals times_;
    poll_id last_;
    std::uint64_t first_;
    duration now_ = last_.sent_at;
    std::map<node_id, contact> hosts_;
    std::map<group_id, std::vector<seen_replica>> groups_;
    std::set<group_id> changed_;
};

}  // namespace quorate::inline v1::cataloging

#endif
