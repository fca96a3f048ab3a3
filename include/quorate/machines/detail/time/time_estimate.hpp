// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_TIME_TIME_ESTIMATE_HPP
#define QUORATE_MACHINES_DETAIL_TIME_TIME_ESTIMATE_HPP

#include <algorithm>
#include <optional>
#include <quorate/cluster_time.hpp>
#include <quorate/machines/detail/time/functions.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::timing {

/// What one replica would stamp: the last stamp in its log, plus the time since then in which
/// clients could renew. Pure; it reads no clock.
///
/// Each addition stands for another interval of the replica's steady clock after the stamp arrived.
/// So the estimate never gains on real time (rule: time-never-outruns-real-time).
class time_estimate {
public:
    /// The log ends at `last`, and nothing is known of its stamps.
    time_estimate(duration election_timeout, log_index last)
        : gap_max_{election_timeout}, unseen_{last} {}

    /// Nothing until the machine has applied the entries that this object has not seen.
    std::optional<cluster_time> now() const {
        return unseen_ ? std::nullopt : std::optional{time_};
    }
    /// For display: a follower assumes that its leader is still alive.
    cluster_time guess() const {
        return is_running() ? time_ + std::clamp(now_ - counted_, duration{}, gap_max_) : time_;
    }
    /// Whether a leader's clock did not count all of the time before this batch.
    bool is_stopped() const { return is_stopped_; }

    /// Counts the time since the last batch, during which the replica was as in `r`.
    void begin_batch(replica_view const& r) {
        now_ = r.now;
        if (r.leads()) count_as_leader(r);
        else if (r.rests) count_pulses_of_leader(r);
    }
    /// A message of the current term has arrived.
    void on_message(node_id from, term current, bool is_from_leader) {
        if (!is_from_leader) {
            auto const sender = std::ranges::find(peers_, from, &peer::id);
            if (sender != peers_.end()) sender->heard = now_;
            return;
        }
        // The time between two leaders does not count (rule: outages-stop-the-time).
        if (std::exchange(term_, current) == current) count(std::min(now_ - counted_, gap_max_));
        counted_ = now_;
    }
    void on_stamp(log_id at, cluster_time time) { restart(at, time, true); }
    /// A leader writes no stamp while it does not know the time. Its commands see the last stamp,
    /// which must not count as older than they are (rule: stamps-are-fresh).
    void on_command(term of) {
        if (of == stamp_at_.term || unseen_) return;
        time_ = stamp_;
        counted_ = now_;
    }
    /// The entries after `last` are gone, or with `is_reset` all that were seen.
    void on_cut(log_index last, bool is_reset) {
        if (is_reset || last < unseen_.value_or(stamp_at_.index)) unseen_ = last;
    }
    void on_applied(log_index upto, cluster_time last_stamp) {
        if (unseen_ && *unseen_ <= upto)
            restart({{}, upto}, last_stamp, last_stamp != cluster_time{});
    }
    void end_batch(replica_view const& r) {
        if (r.leads()) note_members(r);
        else peers_.clear();
        if (r.rests) read_pulses(r);
        if (r.commit == r.last && !r.refuses_all) blocked_at_ = instant::max();
        else if (blocked_at_ == instant::max() || (r.commit != commit_ && !r.refuses_all))
            blocked_at_ = now_ + gap_max_;
        commit_ = r.commit;
    }

private:
    struct peer {
        node_id id;
        instant heard;
        duration pulses{};  ///< the reading of its host's contact_clock at `counted_`
    };

    bool is_running() const { return has_begun_ && !unseen_; }
    void restart(log_id at, cluster_time time, bool has_begun) {
        stamp_at_ = at;
        time_ = stamp_ = time;
        counted_ = now_;
        has_begun_ = has_begun;
        unseen_.reset();
    }
    /// Adds a part of the time since `counted_`, and returns it. Nobody can renew while the log
    /// does not commit (rule: outages-stop-the-time).
    duration count(duration part) {
        auto const open = std::min(now_, blocked_at_) - counted_;
        part = std::max(std::min(part, open), duration{});
        if (is_running()) time_ += part;
        counted_ += part;
        return part;
    }

    void count_as_leader(replica_view const& r) {
        auto const passed = now_ - counted_;
        if (passed <= duration{}) return;
        auto const own = contact(own_, r);
        own_.heard = now_;
        contacts_.clear();
        for (auto& p : peers_) contacts_.push_back(p.id == r.self ? own : contact(p, r));
        duration of_quorum{};
        for (duration const each : contacts_)
            if (of_quorum < each && r.commits(r.context, contacts_.data(), each)) of_quorum = each;
        is_stopped_ = count(std::min(own, of_quorum)) < passed;
        counted_ = now_;
    }
    /// How much of the time since `counted_` a member was in contact with this leader.
    duration contact(peer& p, replica_view const& r) const {
        if (!r.rests) return std::min(now_, p.heard + gap_max_) - counted_;
        auto const pulses = r.pulses(r.context, p.id);  // (rule: pulses-keep-the-time)
        p.heard = pulses.heard;
        return pulses.read(now_, gap_max_) - p.pulses;
    }
    void count_pulses_of_leader(replica_view const& r) {
        auto const pulses = r.pulses(r.context, r.leader);
        count(pulses.total - leader_pulses_);
        counted_ = std::max(counted_, std::min(now_, pulses.heard));
    }
    void read_pulses(replica_view const& r) {
        auto const read = [&](node_id id) {
            return r.pulses(r.context, id).read(counted_, gap_max_);
        };
        leader_pulses_ = own_.pulses = read(r.leader);
        for (auto& p : peers_) p.pulses = read(p.id);
    }
    /// A new leader has just heard its voters. A new member gets the same benefit.
    void note_members(replica_view const& r) {
        if (std::exchange(term_, r.term) != r.term || peers_.empty()) {
            peers_.clear();
            own_ = {r.self, now_};
            counted_ = now_;
            is_stopped_ = false;
        }
        if (std::ranges::equal(peers_, r.members, {}, &peer::id, &member_id::id)) return;
        auto const before = std::exchange(peers_, {});
        for (member_id const who : r.members) {
            auto const known = std::ranges::find(before, who.id, &peer::id);
            peers_.push_back(known != before.end() ? *known : peer{who.id, now_});
        }
    }

    duration gap_max_;
    instant now_{};                    ///< of this batch
    std::optional<log_index> unseen_;  ///< the last stamp may be among the entries up to here
    log_id stamp_at_;                  ///< without a term if the machine has told the time
    cluster_time stamp_{};
    cluster_time time_{};  ///< at `counted_`
    instant counted_{};
    instant blocked_at_ = instant::max();  ///< no later time counts, unless the log commits
    log_index commit_;
    term term_;  ///< in which `counted_` was last set
    duration leader_pulses_{};
    bool has_begun_ = false;  ///< the first stamp is 0, whenever it comes (rule: time-begins-at-0)
    // Of a leader.
    bool is_stopped_ = false;
    peer own_{};
    std::vector<peer> peers_;         ///< in the order of the members
    std::vector<duration> contacts_;  ///< scratch
};

}  // namespace quorate::inline v1::timing

#endif
