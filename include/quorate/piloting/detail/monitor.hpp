// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_MONITOR_HPP
#define QUORATE_PILOTING_DETAIL_MONITOR_HPP

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/known_types.hpp>
#include <quorate/membership/detail/placement.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/node/status.hpp>
#include <quorate/piloting/detail/failure_timer.hpp>
#include <quorate/piloting/detail/observation.hpp>
#include <quorate/piloting/detail/situation.hpp>
#include <quorate/piloting/options.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::piloting {

/// Turns the observations of one leadership into situations: it judges the health of each member,
/// and keeps the timers. They all start at zero (rule: autopilot-is-patient).
class monitor {
public:
    situation observe(observation const& seen, autopilot_options const& o) {
        // The time in which this process stood still is nobody's silence.
        auto const passed =
            std::min(seen.tick.now - last_tick_.value_or(seen.tick.now), 2 * tick_of(o));
        last_tick_ = seen.tick.now;
        bool const is_new = std::exchange(configuration_, seen.configuration) != seen.configuration;
        quiet_for_ = is_new || seen.is_changing ? duration{} : quiet_for_ + passed;
        changing_for_ = seen.is_changing ? changing_for_ + passed : duration{};
        situation s{seen.quorum,
                    {},
                    (seen.status.level & levels::with_zones) != 0,
                    seen.is_paused,
                    seen.is_changing,
                    quiet_for_,
                    changing_for_,
                    seen.is_exposed,
                    seen.deciding};
        for (member_report const& m : seen.members) s.servers.push_back(judge(m, seen, o, passed));
        for (driver::applicant const& a : seen.tick.applicants) {
            auto const* const member = s.member(a.who.id);
            if (!member || (member->store != a.who.store && member->other_store != a.who.store))
                s.servers.push_back(server_of(a));
        }
        std::erase_if(tracks_, [&](auto const& each) { return !s.member(each.first); });
        for (auto& [id, r] : retries_) r.left -= passed;
        std::erase_if(retries_, [&](auto const& r) { return r.second.left < -o.dead_after; });
        auto const& listed = seen.tick.listed;
        s.listed = listed;
        s.listed_voters = seen.listed_voters;
        s.former_voters = seen.former_voters;
        s.rule = seen.rule;
        s.pending_voters = seen.pending_voters;
        s.is_pending = seen.is_pending;
        for (server& each : s.servers) {
            each.is_listed = listed.empty() || std::ranges::find(listed, each.id) != listed.end();
            auto const r = retries_.find(each.id);
            each.has_failed_change = r != retries_.end();
            if (each.has_failed_change) each.retry_in = std::max(r->second.left, duration{});
        }
        return s;
    }

    /// A change that relied on these servers has ended. After each failure in a row, they wait
    /// twice as long, up to twice `dead_after`.
    void on_change_ended(std::vector<node_id> const& servers, bool has_failed,
                         autopilot_options const& o) {
        quiet_for_ = {};
        duration delay{};
        for (node_id const id : servers) {
            if (!has_failed) {
                retries_.erase(id);
                continue;
            }
            auto& r = retries_[id];
            r.pause = 2 * std::clamp(r.pause, o.stable_after, o.dead_after);
            // They return one by one. Otherwise one bad spare would fail every later change too.
            r.left = r.pause + delay;
            delay += o.stable_after;
        }
    }

private:
    struct track {
        incarnation store{};
        incarnation other_store{};
        server_health health = server_health::catching_up;
        duration since{};
        failure_timer timer{};
        log_index goal{};  ///< it must store the log up to here in time
        duration chasing_for{};
        bool kept_up = false;        ///< it reached its last goal in time
        std::uint64_t progress = 0;  ///< changes when it stores entries or snapshot chunks
        duration stuck_for{};
    };
    struct retry {
        duration pause{};
        duration left{};  ///< negative when the pause is over
    };

    static server server_of(driver::applicant const& a) {
        server s{{a.who.id, a.address, a.zone, server_role::applicant, is_witness(a.who.store),
                  server_health::working, a.last_asked - a.first_asked}};
        s.store = a.who.store;
        s.is_empty = a.is_empty;
        return s;
    }
    server judge(member_report const& m, observation const& seen, autopilot_options const& o,
                 duration passed) {
        auto const who = m.what.who;
        auto& t = tracks_[who.id];
        // The timer of failures belongs to the ID: it goes on through a readmission that fails.
        if (t.store != who.store) {
            t = {.store = who.store, .timer = {t.timer.failed_for}, .goal = seen.status.commit};
            passed = {};
        }
        follow_log(t, m, seen, o, passed);
        auto health = health_of(t, m, o);
        // A quick restart is over before the heartbeats are missed (rule: half-dead-is-dead).
        bool const was_down =
            health != server_health::new_disk && std::ranges::count(seen.tick.down, who.id) != 0;
        if (was_down) {
            // It may have crashed only a moment ago.
            if (t.timer.failed_for == duration{}) passed = duration{1};
            // A server that is back still counts as silent if it has kept crashing for too long.
            bool const is_back = m.reachable == reachability::yes &&
                                 std::ranges::count(seen.tick.restarted, who.id) != 0 &&
                                 t.timer.failed_for + passed < o.dead_after;
            if (!is_back) health = server_health::silent;
            else if (health == server_health::working) health = server_health::catching_up;
        }
        auto const other = health == server_health::new_disk ? *m.other_store : incarnation{};
        t.since = health == t.health && other == t.other_store ? t.since + passed : duration{};
        t.health = health;
        t.other_store = other;

        auto const role = m.votes   ? server_role::voter
                          : m.spare ? server_role::spare
                                    : server_role::learner;
        server s{{who.id, m.what.address, m.zone, role, m.witness, health, t.since}};
        // A new store has yet to show that it works.
        bool const has_failed = was_down || s.is_failing();
        bool const is_sound = !has_failed && (health == server_health::working || m.match);
        t.timer.advance(passed, has_failed, is_sound, o.stable_after);
        s.store = who.store;
        s.priority = m.what.priority;
        s.leads = who.id == seen.status.id;
        s.other_store = other;
        for (driver::applicant const& a : seen.tick.applicants)
            if (a.who == member_id{who.id, other}) s.other_zone = a.zone;
        if (membership::is_valid_zone(m.announced_zone)) s.announced_zone = m.announced_zone;
        s.lacks_autopilot = m.lacks_autopilot;
        s.is_damaged = m.is_damaged && health == server_health::cannot_store;
        s.is_full = m.is_full && health == server_health::cannot_store;
        s.failed_for = t.timer.failed_for;
        bool const answers = m.reachable == reachability::yes && health != server_health::silent;
        s.can_vote =
            answers && !m.repairs &&
            (health != server_health::cannot_store || m.is_full || (m.is_damaged && !m.refuses));
        s.has_newest = answers && seen.commit <= m.match;
        s.missing_links = *m.missing_links;
        s.has_settled = o.stable_after <= t.timer.sound_for;
        for (auto const& vote : seen.lent_votes)
            if (vote.holder == who.id) s.lent_vote = vote;
        return s;
    }
    static void follow_log(track& t, member_report const& m, observation const& seen,
                           autopilot_options const& o, duration passed) {
        auto const& leader = seen.status;
        t.chasing_for += passed;
        bool const is_in_time = t.chasing_for <= o.stable_after / 2;
        bool const has_reached = t.goal <= m.match;
        t.kept_up = is_in_time && (has_reached || t.kept_up);
        if (has_reached) {
            // A stalled voter that the quorum needs has all that is committed, so the goal is the
            // end of the log.
            t.goal = m.witness && !seen.is_exposed ? leader.commit : leader.last_index;
            t.chasing_for = {};
        }
        auto progress = m.match.value;
        bool waits_for_turn = false;
        for (sent_snapshot const& sent : leader.snapshots.sends)
            if (sent.to == m.what.who.id) {
                progress += sent.done;
                waits_for_turn = sent.waits;
            }
        bool const moves = std::exchange(t.progress, progress) != progress;
        // A server that returns needs a moment before it stores entries again.
        bool const is_excused = has_reached || waits_for_turn || m.reachable == reachability::no;
        t.stuck_for = moves || is_excused ? duration{} : t.stuck_for + passed;
    }
    static server_health health_of(track const& t, member_report const& m,
                                   autopilot_options const& o) {
        if (m.other_store && m.reachable != reachability::yes) return server_health::new_disk;
        if (m.reachable == reachability::no) return server_health::silent;
        if (m.refuses || m.is_full || m.is_damaged) return server_health::cannot_store;
        if (m.reachable == reachability::yes && t.kept_up && !m.repairs)
            return server_health::working;
        return t.stuck_for < o.stable_after ? server_health::catching_up
                                            : server_health::cannot_store;
    }

    std::map<node_id, track> tracks_;
    std::map<node_id, retry> retries_;
    std::optional<instant> last_tick_;
    log_id configuration_;
    duration quiet_for_{};
    duration changing_for_{};
};

}  // namespace quorate::inline v1::piloting

#endif
