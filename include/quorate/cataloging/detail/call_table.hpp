// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_CALL_TABLE_HPP
#define QUORATE_CATALOGING_DETAIL_CALL_TABLE_HPP

#include <cstdint>
#include <map>
#include <optional>
#include <quorate/cataloging/detail/locate.hpp>
#include <quorate/cataloging/detail/messages.hpp>
#include <set>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

/// The requests that callers at this host wait for. It sends each to the catalog's leader until it
/// has an answer, and then asks for the progress if the caller waits for that. Pure.
class call_table {
public:
    using results = std::vector<std::pair<std::uint64_t, reply>>;

    explicit call_table(intervals times) : times_{times} {}

    /// A patient call waits for a leader without a limit.
    void add(std::uint64_t id, request r, duration now, bool is_patient, node_id leader,
             effects& out) {
        auto& e = calls_[id] = {std::move(r), is_patient ? duration::max() : now + times_.call};
        if (leader) send(id, e, leader, now, out);
    }
    /// Asks these hosts, and not the leader.
    void add_search(std::uint64_t id, request r, std::set<node_id> hosts, duration now,
                    effects& out) {
        for (auto const host : hosts) out.messages.emplace_back(host, call{id, r});
        auto& e = calls_[id] = {std::move(r), hosts.empty() ? now : now + times_.election};
        e.unanswered = std::move(hosts);
    }
    void erase(std::uint64_t id) { calls_.erase(id); }

    /// Returns the result if the call has ended.
    std::optional<reply> on_answer(node_id from, answer a, duration now) {
        auto const at = calls_.find(a.id);
        if (at == calls_.end()) return std::nullopt;
        auto& e = at->second;
        if (a.to != (e.recorded ? verb::progress : e.asked.what)) return std::nullopt;
        e.send_at = now + times_.heartbeat / 2;
        if (e.unknown != 0) --e.unknown;
        e.unanswered.erase(from);
        auto result = take(e, std::move(a.what));
        if (result) calls_.erase(at);
        return result;
    }
    /// Sends what is due, and returns the calls that have waited for too long.
    results advance(duration now, node_id leader, effects& out) {
        results ended;
        for (auto& [id, e] : calls_) {
            if (e.give_up <= now)
                ended.emplace_back(id, reply{.error = timeout_of(e), .host = e.found});
            else if (leader && e.asked.what != verb::locate &&
                     (e.send_at <= now || e.sent_to != leader))
                send(id, e, leader, now, out);
        }
        for (auto const& each : ended) calls_.erase(each.first);
        return ended;
    }

private:
    struct entry {
        request asked;
        duration give_up{};
        duration send_at{};
        node_id sent_to{};
        std::uint64_t unknown = 0;        ///< attempts without an answer
        failure refusal{};                ///< from a leader that was not ready
        std::optional<reply> recorded{};  ///< the answer, while it waits for the groups
        std::set<node_id> unanswered{};   ///< for `verb::locate`
        node_id found{};                  ///< likewise
    };

    void send(std::uint64_t id, entry& e, node_id leader, duration now, effects& out) const {
        out.messages.emplace_back(
            leader, call{id, e.recorded ? request{verb::progress, e.asked.groups} : e.asked});
        e.sent_to = leader;
        e.send_at = now + times_.election;
        ++e.unknown;
    }
    static std::optional<reply> take(entry& e, reply r) {
        auto const what = e.asked.what;
        if (what == verb::locate) return take_location(e, locate_reply::from(r));
        if (r.error.code == errc::leader_not_ready) {
            e.refusal = std::move(r.error);
            return std::nullopt;
        }
        bool const waits =
            e.asked.waits && !e.asked.plan && (what == verb::create || what == verb::destroy);
        if (r.error || !waits) return r;
        if (e.recorded) return take_progress(e, r);
        e.recorded = std::move(r);
        e.give_up = duration::max();
        return std::nullopt;
    }
    /// A replica that knows no leader may be outdated, so it is only the last resort.
    static std::optional<reply> take_location(entry& e, locate_reply const& r) {
        auto const asked = locate_request::from(e.asked);
        bool const knows_leader = r.host && r.knows_leader && r.checked_uuid == asked.uuid;
        if (knows_leader || (r.host && !asked.own_host)) e.found = r.host;
        if (!knows_leader && !e.unanswered.empty()) return std::nullopt;
        return reply{.host = e.found};
    }
    static std::optional<reply> take_progress(entry& e, reply const& r) {
        auto const code = r.obstacle.code;
        if (code == errc::host_full || code == errc::wrong_group ||
            code == errc::configuration_invalid)
            return reply{
                {code, r.obstacle.text + "; the creation continues until the group is destroyed"}};
        if (r.remaining != 0) return std::nullopt;
        auto result = std::exchange(e.recorded, {});
        if (e.asked.what == verb::destroy) {
            if (r.changed == 0) return result;
            // To send the request again could destroy a group that was restored or created since.
            return reply{{errc::outcome_unknown,
                          "some of these groups are live again; check them before you repeat the "
                          "request"}};
        }
        std::uint64_t asked = 0;
        for (auto const& range : e.asked.groups) asked += size_of(range);
        // Otherwise a rebuilt catalog has forgotten the creation, which is then sent again.
        return r.changed == asked ? result : std::nullopt;
    }
    static failure timeout_of(entry const& e) {
        auto const what = e.asked.what;
        if (what == verb::locate) return {};
        if (e.unknown != 0 && verb::create <= what && what != verb::progress && !e.asked.plan)
            return {errc::outcome_unknown,
                    "the catalog has not answered in time; repeat the request"};
        if (e.refusal) return e.refusal;
        return {errc::no_leader,
                "the catalog has no leader; start its hosts, or run 'quoratectl catalog "
                "rebuild' if most of them are lost"};
    }

    intervals times_;
    std::map<std::uint64_t, entry> calls_;
};

}  // namespace quorate::inline v1::cataloging

#endif
