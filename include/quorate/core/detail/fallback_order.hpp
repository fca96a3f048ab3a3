// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_FALLBACK_ORDER_HPP
#define QUORATE_CORE_DETAIL_FALLBACK_ORDER_HPP

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/failure.hpp>
#include <quorate/options.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::core {

/// What a node that was ordered to fall back has found out. Each fact is about the members that
/// have answered it within about two election timeouts.
struct fallback_facts {
    bool is_in_effect = false;  ///< the wanted system is committed, and a leader is alive
    bool could_elect = false;   ///< they are an election quorum
    bool could_commit = false;  ///< they are a commit quorum
    bool is_stored = false;     ///< the wanted system is the newest configuration already
    bool suffice = false;  ///< they commit and elect in the wanted system, and have its new voters
    bool would_vote = false;  ///< those that would vote for this node are an election quorum
    bool has_leader = false;  ///< this node leads, or has heard a leader within an election timeout
};

/// What that node does next.
enum class fallback_step : std::uint8_t {
    wait,
    campaign,
    succeed,
    refuse_not_needed,
    refuse_no_election_quorum,
    refuse_needs_silent_member,
    refuse_log_behind,
    time_out,
};

/// An operator's order to reach a quorum system although no commit quorum is in reach. It is never
/// stored. The node first asks all members who answers, then campaigns, and then leads with
/// election quorums in place of commit quorums (rule: only-an-order-falls-back).
template <class Quorum>
class fallback_order {
public:
    enum class phase : std::uint8_t { asking, campaigning, leading, ended };

    /// In election timeouts: how long voters may refuse their votes. They do so while they still
    /// hear a leader, which needs up to two timeouts to notice its loss, and then for one more.
    static constexpr int refusal_timeouts = 4;
    /// In election timeouts: how long an order lasts, besides the wait for an old leader's lease.
    static constexpr int order_timeouts = 30;

    /// `lease_wait` is how long a new leader may have to wait before it commits.
    fallback_order(Quorum system, instant now, core_options const& options, duration lease_wait)
        : system_{std::move(system)},
          started_{now},
          election_timeout_{options.election_timeout},
          ask_at_{now},
          expires_{now + order_timeouts * options.election_timeout + lease_wait},
          answer_lifetime_{static_cast<std::uint64_t>(2 * options.election_timeout /
                                                      options.heartbeat_interval)} {}

    Quorum const& system() const { return system_; }
    phase at() const { return phase_; }
    /// Whether the node has not won its election yet.
    bool is_pending() const { return phase_ < phase::leading; }
    bool has_expired(instant now) const { return expires_ <= now; }
    /// When the node must look at the order again, unless another input comes first.
    instant deadline() const {
        if (phase_ == phase::ended) return instant::max();
        return is_pending() ? std::min(ask_at_, expires_) : expires_;
    }

    /// True if the members must be asked now, and then not again before `pause` has passed.
    bool take_question(instant now, duration pause) {
        if (now < ask_at_) return false;
        ask_at_ = now + pause;
        ++questions_;
        std::erase_if(answers_,
                      [&](answer const& a) { return a.question + answer_lifetime_ < questions_; });
        return true;
    }
    void note_answer(member_id who, bool would_vote) {
        std::erase_if(answers_, [&](answer const& a) { return a.who == who; });
        answers_.push_back({who, would_vote, questions_});
    }
    /// Whether that member would vote for this node; nothing if it has not answered.
    std::optional<bool> answer_of(member_id who) const {
        for (answer const& a : answers_)
            if (a.who == who) return a.would_vote;
        return std::nullopt;
    }

    /// The next step of an order that is pending.
    fallback_step decide(fallback_facts const& f, instant now) const {
        using enum fallback_step;
        if (f.is_in_effect) return succeed;
        if (has_expired(now)) return time_out;
        // An ordinary leader will commit a system that an earlier attempt has stored.
        if (f.could_elect && f.could_commit) return f.is_stored ? wait : refuse_not_needed;
        // After this wait, a member that has not answered counts as lost.
        if (now < started_ + election_timeout_ / 2) return wait;
        // A leader needs no election quorum. One that was heard before the order may have died.
        if (f.could_commit && f.has_leader)
            return f.is_stored || now < started_ + election_timeout_ ? wait : refuse_not_needed;
        if (!f.could_elect) return refuse_no_election_quorum;
        if (!f.suffice) return refuse_needs_silent_member;
        if (f.would_vote) return campaign;
        // Votes that are still refused after this wait are refused for this node's log.
        return now < started_ + refusal_timeouts * election_timeout_ ? wait : refuse_log_behind;
    }

    void begin_campaign() { phase_ = phase::campaigning; }
    /// The node has won an election. That gives the permission only after `begin_campaign`.
    void on_elected() {
        if (phase_ == phase::campaigning) phase_ = phase::leading;
    }
    /// Whether the leader has appended the first step toward the system.
    bool has_begun_change() const { return has_begun_change_; }
    void begin_change() { has_begun_change_ = true; }

    void end(failure result) {
        phase_ = phase::ended;
        result_ = std::move(result);
    }
    /// How an ended order has ended.
    failure const& result() const { return result_; }

    friend bool operator==(fallback_order const& a, fallback_order const& b) {
        return a.system_ == b.system_ && a.phase_ == b.phase_ && a.answers_ == b.answers_ &&
               a.ask_at_ == b.ask_at_ && a.expires_ == b.expires_ &&
               a.has_begun_change_ == b.has_begun_change_ && a.result_.code == b.result_.code;
    }

private:
    struct answer {
        member_id who;
        bool would_vote = false;
        std::uint64_t question = 0;  ///< the last one that was asked then
        friend bool operator==(answer const&, answer const&) = default;
    };

    Quorum system_;
    std::vector<answer> answers_;  ///< the newest one of each member
    instant started_;
    duration election_timeout_;
    instant ask_at_;
    instant expires_;
    std::uint64_t answer_lifetime_;  ///< in questions, so that a pause of this node ages no answer
    std::uint64_t questions_ = 0;
    failure result_;
    phase phase_ = phase::asking;
    bool has_begun_change_ = false;
};

}  // namespace quorate::inline v1::core

#endif
