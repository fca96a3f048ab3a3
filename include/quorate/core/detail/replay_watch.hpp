// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_REPLAY_WATCH_HPP
#define QUORATE_CORE_DETAIL_REPLAY_WATCH_HPP

#include <cstdint>
#include <quorate/types.hpp>
#include <utility>

/// Whether a member has applied its log, so that it could serve at once if it were the leader
/// (rule: ready-voters-lead).
namespace quorate::inline v1::core {

/// The last entry that every member has had time to apply: what was committed at the leader's
/// quorum check before the last one, or else what preceded its term.
class apply_deadline {
public:
    apply_deadline() = default;
    explicit apply_deadline(log_index before_term) : due_{before_term}, next_{before_term} {}

    log_index due() const { return due_; }
    void on_quorum_check(log_index commit) {
        due_ = next_;
        if (next_ < commit) next_ = commit;
    }

    friend bool operator==(apply_deadline const&, apply_deadline const&) = default;

private:
    log_index due_;
    log_index next_;
};

/// What a leader concludes from one member's answers to heartbeats. Each answer is judged when it
/// arrives, because the next one may take long.
class replay_watch {
public:
    /// A member that has applied nothing during so many quorum checks is no longer awaited.
    static constexpr std::uint8_t idle_checks_max = 3;

    /// Both are false until an answer has shown one of them.
    bool is_ready() const { return verdict_ == verdict::ready; }
    bool is_lagging() const { return verdict_ == verdict::lagging; }
    /// Whether the member is not ready, but a later answer is likely to say so.
    bool is_catching_up() const { return !is_ready() && idle_checks_ < idle_checks_max; }

    /// The first heartbeat may have brought the commit index, so its answer shows no lag.
    void on_answer(log_index applied, bool has_advanced, apply_deadline const& deadline) {
        auto const late = verdict_ == verdict::unheard ? verdict::unclear : verdict::lagging;
        auto const now = applied < deadline.due() ? late : verdict::ready;
        if (std::exchange(verdict_, now) != now || has_advanced) idle_checks_ = 0;
    }
    void on_quorum_check() {
        if (is_catching_up()) ++idle_checks_;
    }

    friend bool operator==(replay_watch const&, replay_watch const&) = default;

private:
    enum class verdict : std::uint8_t { unheard, unclear, lagging, ready };

    verdict verdict_ = verdict::unheard;
    std::uint8_t idle_checks_ = idle_checks_max;
};

}  // namespace quorate::inline v1::core

#endif
