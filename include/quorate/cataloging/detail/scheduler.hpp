// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_SCHEDULER_HPP
#define QUORATE_CATALOGING_DETAIL_SCHEDULER_HPP

#include <algorithm>
#include <array>
#include <cassert>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/cataloging/detail/decision.hpp>
#include <quorate/cataloging/detail/drain_forecast.hpp>
#include <quorate/cataloging/detail/room_ledger.hpp>
#include <quorate/cataloging/detail/survey.hpp>
#include <quorate/cataloging/detail/tally.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

/// One line about a membership change. `before` are the present members.
inline std::string change_text(step const& s, std::vector<seat> const& before) {
    std::vector<node_id> ids;
    ids.reserve(s.planned.size());
    for (auto const& m : s.planned) ids.push_back(m.who.id);
    std::ranges::sort(ids);
    auto const& o = s.what;
    auto const action =
        o.from
            ? codecs::concat({"moving a replica from host ", o.from.value, " to host ", o.to.value})
        : ids.size() != before.size() ? "changing its hosts to " + membership::ids_text(ids)
        : o.to                        ? "making a new replica"
        : o.addresses.empty()         ? "choosing another leader"
                                      : "updating an address";
    return action + ", because " + s.why();
}

/// Decides when each group is examined, and which of the steps that `decide` asks for may run. A
/// group has one step at a time. The work of each call is bounded, and there is none while nothing
/// changes. Pure.
class scheduler {
public:
    using order_table = std::map<std::uint64_t, order>;

    /// The arguments must outlive this object. The numbers of its orders follow `last_order`.
    scheduler(situation& all, survey& seen, intervals times, std::uint64_t last_order)
        : all_{all}, seen_{seen}, times_{times}, last_order_{last_order} {}

    tally const& sums() const { return sums_; }
    drain_forecast const& forecast() const { return forecast_; }
    room_ledger const& room() const { return room_; }
    /// The figures of the moves and deletions.
    catalog_counts counts() const {
        auto c = counts_;
        c.moving = moves_.size();
        c.without_room = room_.without_room();
        return c;
    }
    /// What each membership change in flight does.
    std::map<group_id, std::string> const& moves() const { return moves_; }
    /// The groups that have an obstacle, or whose last step has failed.
    std::set<group_id> const& troubled() const { return troubled_; }
    /// Precondition: the group is in `troubled()`. The code is set if waiting is unlikely to help.
    failure trouble_of(group_id group) const {
        assert(troubled_.contains(group));
        auto const& e = entries_.at(group);
        if (auto const s = decide(view_of(group, e)); s.kind == step_kind::obstacle)
            return {s.code, s.why()};
        return {failures_tolerated < e.failures ? e.error.code : errc::ok, e.error.text};
    }
    order_table const& orders_of(node_id id) { return orders_[id]; }
    /// Whether every group has been examined since the last call of `examine_all`.
    bool is_complete() const { return passes_due_ == 0; }
    /// Whether every group has been examined at least once, so that the hosts' loads are known.
    bool knows_loads() const { return knows_loads_; }
    bool is_working() const {
        return running_ != 0 || std::ranges::any_of(queues_, [](auto& q) { return !q.empty(); });
    }
    /// Whether a step may follow without any news.
    bool has_plans() const { return !timers_.empty() || awaits_pass(); }
    /// Whether all steps that are possible have been taken, apart from those that keep failing.
    bool is_exhausted() const {
        auto const keeps_failing = [&](auto const& timer) {
            auto const at = entries_.find(timer.second);
            return at != entries_.end() && failures_for_operator <= at->second.failures;
        };
        return is_complete() && !is_working() && !awaits_pass() && !room_.awaits_reports() &&
               std::ranges::all_of(timers_, keeps_failing);
    }

    /// Takes a host's last measurement. Each write changes it, so a pass follows only if a group or
    /// a host lacks space, or if the room has grown enough to matter for balancing.
    void on_disk(node_id id, disk_facts const& disk) {
        auto const old = std::exchange(all_.hosts[id].disk, disk);
        if (old == disk) return;
        forecast_.invalidate();
        has_new_room_ = true;
        auto& least = least_room_[id];
        least = std::min(least, disk.room());
        bool const has_grown = least + disk.capacity / 64 < disk.room();
        if (has_grown) least = disk.room();
        if (has_grown || (old.missing() != 0 && disk.missing() == 0) || is_space_short())
            wants_room_pass_ = true;
    }
    void examine_all() {
        passes_due_ = cursor_ ? 2 : 1;
        has_new_room_ = true;
        forecast_.on_hosts();
    }
    /// For a change that only improvements depend on. Nothing waits for that pass.
    void examine_all_later() {
        wants_pass_ = has_new_room_ = true;
        forecast_.invalidate();
    }
    void examine(group_range r) {
        if (groups_per_call < size_of(r)) return examine_all();
        for (auto n = r.first; n <= r.last; ++n) seen_.changed().insert({n});
    }

    /// Examines the groups that have changed or are due, and continues the pass over all groups.
    void advance(duration now) {
        now_ = now;
        if (room_.release_measured(seen_)) {
            forecast_.invalidate();
            if (is_space_short()) examine_all_later();
        }
        auto& changed = seen_.changed();
        for (; !timers_.empty() && timers_.begin()->first <= now; timers_.erase(timers_.begin()))
            changed.insert(timers_.begin()->second);
        for (std::size_t i = 0; i < groups_per_call && !changed.empty(); ++i)
            examine(changed.extract(changed.begin()).value());
        bool const is_due = pass_at_ <= now || (!cursor_ && passes_due_ != 0);
        if (is_due && (cursor_ || begin_pass())) continue_pass();
        if (knows_loads_) forecast_.advance(now, times_.election);
    }
    /// Starts the orders that the limits allow. Repairs go before improvements, and the weakest
    /// groups first.
    void start_orders(effects& out) {
        auto const may_move = [&] {
            return moves_.size() < all_.options.moves_max && copied_at_ <= now_ + burst;
        };
        auto const start = [&](group_id g, step const& s) { start_order(g, s, out); };
        for (auto const kind : {step_kind::local, step_kind::repair})
            if (queue(kind).erase({step_rank{}, all_.catalog.group}) != 0)
                take(all_.catalog.group, kind, start);
        take_while(step_kind::local, start,
                   [&] { return running_ < moves_.size() + local_steps_max; });
        // A pass may reach the weakest groups last, when others have taken the room.
        if (may_move() &&
            !(queue(step_kind::repair).empty() && queue(step_kind::improvement).empty()) &&
            std::exchange(has_new_room_, false))
            for (auto const group : room_.first_blocked(groups_per_call)) examine(group);
        take_while(step_kind::repair, start, may_move);
        if (is_complete() && queue(step_kind::repair).empty())
            take_while(step_kind::improvement, start, may_move);
    }
    /// Appends edits of about `bytes_max`. The caller must commit them before it calls this again.
    void take_edits(std::vector<edit>& out, std::size_t bytes_max) {
        std::size_t bytes = 0;
        auto const add = [&](group_id, step const& s) {
            bytes += quorate::encode_value(s.edits).size();
            out.insert(out.end(), s.edits.begin(), s.edits.end());
        };
        take_while(step_kind::record, add, [&] { return bytes < bytes_max; });
    }

    void on_outcome(node_id host, std::uint64_t number, failure const& why, effects& out) {
        auto const found = orders_[host].extract(number);
        if (!found) return;
        auto const& o = found.mapped();
        auto& e = entries_.at(o.group);
        if (why) note_failure(e, o, host, why);
        else if (o.what == order_kind::erase) ++counts_.replicas_deleted;
        if (auto const move = moves_.extract(o.group)) {
            ++(why ? counts_.moves_failed : counts_.moves_done);
            if (why) e.error.text = move.mapped() + ": " + e.error.text;
            if (why) out.lines.push_back({name_of(o.group) + "failed in " + e.error.text, true});
            e.changed_at = now_;
        }
        if (--e.orders == 0) --running_;
        seen_.changed().insert(o.group);
    }
    /// The orders may still take effect, which the reports will show.
    void abandon_orders(node_id host, effects& out) {
        for (auto const& open = orders_[host]; !open.empty();)
            on_outcome(host, open.begin()->first, {errc::outcome_unknown, "it stopped responding"},
                       out);
    }

private:
    static constexpr std::size_t groups_per_call = 1024;
    static constexpr std::size_t local_steps_max = 512;
    static constexpr std::uint32_t failures_tolerated = 1;
    static constexpr std::uint32_t failures_for_operator = 6;
    /// Between passes for changed room, for each pair of a group and a host.
    static constexpr duration room_pause = std::chrono::microseconds{10};
    static constexpr duration burst = std::chrono::seconds{1};

    struct entry {
        group_share share{};
        std::vector<seat> planned{};
        log_id configured{};
        duration changed_at{};
        std::optional<duration> stopped_at{};
        std::optional<duration> given_up_at{};  ///< if it stays beyond repair until then
        duration retry_at{};
        duration first_failed_at{};
        duration timer{};  ///< its key in `timers_`
        failure error{};
        std::vector<node_id> avoided{};
        std::uint32_t failures = 0;  ///< since it last needed no step
        std::uint32_t orders = 0;    ///< without an outcome
        step_rank rank{};            ///< its key in `queues_` and `room_`
        std::uint64_t bytes = 0;     ///< by the last report of a leader
        drain_forecast::ticket ticket{};
    };
    using step_queue = std::set<ranked_group>;

    /// Lower ranks go first. A repair's rank grows with the failures that its group survives. With
    /// the same number, a group that has lost a member goes before one that only grows or moves.
    /// Then large groups go first, because small ones fit into the room that is left. A low host
    /// first sheds the group whose size is nearest to what it lacks.
    static step_rank rank_of(group_view const& g, step const& s) {
        if (s.kind == step_kind::improvement) return {SIZE_MAX, 0};
        if ((s.kind != step_kind::repair && s.missing_bytes == 0) || g.is_catalog()) return {};
        bool const is_whole = std::ranges::all_of(g.guide->seats, [&](seat const& member) {
            return g.health_of(member) == seat_health::working;
        });
        auto const lack = g.all.host(s.what.from).bytes_to_shed();
        auto const best = lack != 0 ? lack : UINT64_MAX;
        return {2 * failures_survived(g) + (is_whole ? 1 : 0),
                std::max(best, g.bytes) - std::min(best, g.bytes)};
    }
    bool awaits_pass() const {
        return wants_pass_ || (cursor_ && !is_room_pass_) || room_.has_waiting();
    }
    bool is_space_short() const {
        return room_.has_blocked() || std::ranges::any_of(all_.hosts, [](auto const& h) {
                   return h.second.replicas != 0 && h.second.may_shed();
               });
    }
    step_queue& queue(step_kind kind) { return queues_.at(static_cast<std::size_t>(kind)); }
    std::string name_of(group_id g) const {
        return g == all_.catalog.group ? "the catalog: "
                                       : codecs::concat({"group ", g.value, ": "});
    }
    group_view view_of(group_id group, entry const& e) const {
        group_view g{all_, group, seen_.replicas_of(group)};
        add_history(g, e);
        return g;
    }
    void add_history(group_view& g, entry const& e) const {
        g.avoided = e.avoided;
        if (g.guide && e.bytes != 0 && !g.leader) g.bytes = e.bytes;
        g.is_quiet = e.changed_at + all_.options.stable_after <= now_;
        g.is_long_stopped = e.stopped_at && *e.stopped_at + all_.options.dead_after <= now_;
        g.is_long_refused = e.failures != 0 && e.first_failed_at + all_.options.dead_after <= now_;
        g.may_be_misjudged = now_ < e.given_up_at.value_or(now_);
    }

    bool begin_pass() {
        is_room_pass_ = passes_due_ == 0 && !std::exchange(wants_pass_, false);
        if (is_room_pass_ && (!wants_room_pass_ || now_ < room_pass_at_)) return false;
        wants_room_pass_ = false;
        room_pass_at_ =
            now_ + room_pause * static_cast<duration::rep>(entries_.size() * all_.hosts.size());
        return true;
    }
    void continue_pass() {
        pass_at_ = now_ + times_.heartbeat / 2;
        for (std::size_t i = 0; i < groups_per_call; ++i) {
            cursor_ = group_after(cursor_);
            if (!cursor_) break;
            examine(cursor_);
        }
        if (cursor_) return;
        if (passes_due_ != 0) --passes_due_;
        knows_loads_ = true;
        pass_at_ = now_ + times_.election;
    }
    group_id group_after(group_id after) const {
        group_id next;
        auto const consider = [&](auto const& table) {
            auto const at = table.upper_bound(after);
            if (at != table.end() && (!next || at->first < next)) next = at->first;
        };
        consider(entries_);
        consider(seen_.groups());
        consider(all_.known.first_entries);
        return all_.known.groups.next(after, next);
    }

    /// Updates the group's figures and queues. Returns the step that it could begin now.
    step examine(group_id group) {
        auto& e = entries_[group];
        group_view g{all_, group, seen_.replicas_of(group)};
        update_history(g, e);
        add_history(g, e);
        count(g, e);
        auto next = e.orders == 0 ? decide(g) : step{};
        bool const is_done = e.orders == 0 && !next.is_possible() && g.is_quiet;
        if (is_done) {
            e.error = {};
            e.failures = 0;
            e.avoided.clear();
        }
        if (next.kind == step_kind::obstacle || e.error) troubled_.insert(group);
        else troubled_.erase(group);
        if (next.kind != step_kind::record && now_ < e.retry_at) next = {};
        for (auto& q : queues_) q.erase({e.rank, group});
        room_.forget({e.rank, group});
        e.rank = rank_of(g, next);
        if (!room_.admit(g, next, e.rank)) next = {};
        if (next.is_possible()) queue(next.kind).emplace(e.rank, group);
        set_timer(group, e);
        if (is_done && g.replicas.empty() && (!g.record || g.is(group_state::destroyed)))
            entries_.erase(group);
        return next;
    }
    void update_history(group_view const& g, entry& e) {
        if (g.leader) e.bytes = g.bytes;
        if (g.guide && std::exchange(e.configured, g.guide->configured) != g.guide->configured)
            e.changed_at = now_;
        if (std::ranges::count(g.replicas, replica_state::stopped, &seen_replica::state) == 0)
            e.stopped_at.reset();
        else if (!e.stopped_at) e.stopped_at = now_;
        if (!is_beyond_repair(g)) e.given_up_at.reset();
        else if (!e.given_up_at) e.given_up_at = now_ + times_.silence();
        // After a change, the reports may still show the old members for a moment.
        bool const is_reported = g.guide && (g.leader || e.changed_at + times_.silence() <= now_);
        if (e.orders == 0 && (is_reported || g.is(group_state::destroyed) || now_ < e.retry_at))
            e.planned.clear();
    }
    /// When the loads change, other groups may be worth moving, or find room.
    void count(group_view const& g, entry& e) {
        auto now = share_of(g, e.planned);
        // A host that refuses the replica would never become ready for its other groups.
        if (e.error.code == errc::wrong_group || e.error.code == errc::host_full)
            for (auto& h : now.hosts) h.is_unfilled = false;
        auto const load = [](auto const& h) {
            return std::tuple{h.id, h.is_planned, h.is_preferred};
        };
        if (!std::ranges::equal(now.hosts, e.share.hosts, {}, load, load)) wants_pass_ = true;
        room_.hold_finished(e.share, now, now_);
        forecast_.update(e.ticket, g, e.planned);
        sums_.replace(e.share, std::move(now), all_);
    }
    void set_timer(group_id group, entry& e) {
        auto const& o = all_.options;
        timers_.erase({std::exchange(e.timer, duration::max()), group});
        for (auto const at :
             {e.retry_at, e.given_up_at.value_or(now_), e.changed_at + o.stable_after,
              e.stopped_at ? *e.stopped_at + o.dead_after : now_})
            if (now_ < at) e.timer = std::min(e.timer, at);
        if (e.timer != duration::max()) timers_.emplace(e.timer, group);
    }

    /// The step is decided again, because the steps before it have changed the loads.
    template <class Begin>
    void take(group_id group, step_kind kind, Begin begin) {
        auto const next = examine(group);
        if (next.kind != kind) return;
        queue(kind).erase({entries_.at(group).rank, group});
        if (auto& e = entries_.at(group); !next.planned.empty()) {
            e.planned = next.planned;
            count(view_of(group, e), e);
        }
        begin(group, next);
    }
    template <class Begin, class Condition>
    void take_while(step_kind kind, Begin begin, Condition has_room) {
        for (std::size_t i = 0; i < groups_per_call && !queue(kind).empty() && has_room(); ++i)
            take(queue(kind).begin()->second, kind, begin);
    }
    void start_order(group_id group, step const& s, effects& out) {
        auto& e = entries_.at(group);
        ++running_;
        e.orders = static_cast<std::uint32_t>(s.hosts.size());
        for (auto const host : s.hosts) orders_[host][++last_order_] = s.what;
        if (s.kind == step_kind::local) {
            if (s.subject) out.lines.push_back({name_of(group) + s.why(), true});
            return;
        }
        moves_[group] = change_text(s, view_of(group, e).leader->seats);
        out.lines.push_back({name_of(group) + moves_[group]});
        std::chrono::duration<double> const takes{std::min(
            static_cast<double>(s.bytes) / static_cast<double>(all_.options.move_bytes_per_second),
            1e6)};
        copied_at_ = std::max(copied_at_, now_) + std::chrono::duration_cast<duration>(takes);
    }
    void note_failure(entry& e, order const& o, node_id host, failure const& why) const {
        e.error = {why.code,
                   codecs::concat({"host ", host.value, ": ", transports::printable(why.text)})};
        if (e.failures == 0) e.first_failed_at = now_;
        if (e.retry_at <= now_)
            e.retry_at = now_ + (1U << std::min(e.failures++, 6U)) * times_.election;
        bool const blames_target = why.code == errc::node_not_found ||
                                   why.code == errc::catch_up_failed || why.code == errc::host_full;
        auto const blamed = o.what == order_kind::prepare ? host : blames_target ? o.to : node_id{};
        if (!blamed) return;
        std::erase(e.avoided, blamed);
        e.avoided.insert(e.avoided.begin(), blamed);
    }

    situation& all_;
    survey& seen_;
    intervals times_;
    duration now_{};
    std::map<group_id, entry> entries_;
    tally sums_;
    room_ledger room_{all_};
    drain_forecast forecast_{all_};
    std::map<node_id, std::uint64_t> least_room_;  ///< since its growth last caused a pass
    bool has_new_room_ = false;                    ///< a blocked group may fit now
    catalog_counts counts_;
    std::set<group_id> troubled_;

    std::set<std::pair<duration, group_id>> timers_;
    group_id cursor_;  ///< the last group that the current pass has examined; none between passes
    duration pass_at_{};
    int passes_due_ = 1;
    bool wants_pass_ = false;
    // A pass for changed room is not a plan. Otherwise busy hosts would never be settled.
    bool wants_room_pass_ = false;
    bool is_room_pass_ = false;
    duration room_pass_at_{};
    bool knows_loads_ = false;

    std::array<step_queue, static_cast<std::size_t>(step_kind::none)> queues_;
    std::map<node_id, order_table> orders_;
    std::map<group_id, std::string> moves_;
    std::uint64_t last_order_;
    std::size_t running_ = 0;  ///< groups that have an order
    duration copied_at_{};     ///< when the moves so far are paid for, at the allowed rate
};

}  // namespace quorate::inline v1::cataloging

#endif
