// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_REQUESTS_HPP
#define QUORATE_RAW_DETAIL_REQUESTS_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/effects.hpp>
#include <quorate/core/detail/log_view.hpp>
#include <quorate/detail/release.hpp>
#include <quorate/detail/ring.hpp>
#include <quorate/failure.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::raw {

/// The core gives only codes for these.
[[gnu::cold]] inline failure request_error(errc code) {
    switch (code) {
        case errc::ok: return {};
        case errc::no_leader: return {code, "no leader is known; try again soon"};
        case errc::not_leader: return {code, "this node is not the leader; ask the leader"};
        case errc::queue_full: return {code, "too much work is pending; try again later"};
        case errc::transfer_in_progress: return {code, "leadership is being transferred; retry"};
        case errc::transfer_failed: return {code, "the target lags or did not take over; retry"};
        case errc::unknown_node: return {code, "there is no such voter; check the membership"};
        case errc::not_running: return {code, "this node has stopped; flush returns the reason"};
        case errc::outcome_unknown:
            return {code, "the request may still take effect; read before you repeat it"};
        default: return {errc::leadership_lost, "the leader has changed or is silent; retry"};
    }
}

/// The accepted requests that have not completed. Each is in exactly one place here, and so
/// completes once (rule: three-outcomes).
class pending_requests {
public:
    struct completion {
        std::uint64_t tag = 0;
        failure error;
    };
    /// The tag of a request of which only one runs at a time.
    using slot = std::optional<std::uint64_t>;
    slot transfer;
    slot change;  ///< that the core has begun
    slot fallback;
    slot survey;  ///< a bootstrap, or a change that looks for its new members

    std::size_t size() const {
        return writes_.size() + asked_.size() + confirmed_.size() + ended_.size();
    }
    std::uint64_t bytes() const { return bytes_; }

    void add_write(log_id at, std::uint64_t tag, std::uint64_t bytes) {
        writes_.push_back({tag, at, bytes});
        bytes_ += bytes;
    }
    /// A read never joins a question that has left (rule: read-round-comes-after).
    void add_read(std::uint64_t tag) { asked_.push_back({tag, {}, last_token_ + 1}); }

    /// One token for all reads since the last call; 0 if there were none.
    std::uint64_t take_read_token() {
        return asked_.empty() || asked_.back().number <= last_token_ ? 0 : ++last_token_;
    }

    /// An index is also good for earlier reads, whose answers may be lost.
    void on_released(core::read_released const& r) {
        if (r.error != errc::ok) {
            auto const why = r.error == errc::outcome_unknown ? errc::leadership_lost : r.error;
            return end_if(asked_, why, [&](request const& q) { return q.number == r.token; });
        }
        while (!asked_.empty() && asked_.front().number <= r.token)
            confirmed_.push_back({asked_.take_front().tag, {{}, r.index}});
    }

    /// The leader has changed, so only committed entries are sure to be applied.
    [[gnu::cold]] void end_uncommitted(core::term_view const& log, log_index commit) {
        end_if(writes_, errc::outcome_unknown,
               [&](request const& q) { return commit < q.at.index || !log.holds(q.at); });
        end_if(confirmed_, errc::leadership_lost,
               [&](request const& q) { return commit < q.at.index; });
    }

    /// These entries will not be applied here one by one.
    [[gnu::cold]] void end_writes(log_index upto) {
        end_if(writes_, errc::outcome_unknown,
               [&](request const& q) { return q.at.index <= upto; });
    }

    [[gnu::cold]] void end_all() {
        end_writes({~std::uint64_t{0}});
        for (auto* const reads : {&confirmed_, &asked_})
            end_if(*reads, errc::not_running, [](request const&) { return true; });
        for (auto* const s : {&transfer, &change, &fallback, &survey})
            end(*s, request_error(errc::outcome_unknown));
    }

    /// Does nothing if the slot is empty.
    [[gnu::cold]] void end(slot& s, failure error) {
        if (s) ended_.push_back({*s, std::move(error)});
        s.reset();
    }

    /// The tag of a write or read that succeeds with this state.
    slot take_applied(log_index applied) {
        if (!writes_.empty() && writes_.front().at.index <= applied) {
            bytes_ -= writes_.front().number;
            return writes_.take_front().tag;
        }
        if (confirmed_.empty() || applied < confirmed_.front().at.index) return std::nullopt;
        return confirmed_.take_front().tag;
    }

    std::size_t ended() const { return ended_.size(); }
    completion take_ended() { return ended_.take_front(); }

    /// Frees the memory of the empty queues.
    [[gnu::cold]] void shrink() { core::release_if_empty(writes_, asked_, confirmed_, ended_); }

private:
    struct request {
        std::uint64_t tag = 0;
        log_id at;
        std::uint64_t number = 0;  ///< a write's bytes, or a read's token
    };

    template <class F>
    void end_if(core::ring<request>& queue, errc why, F is_ended) {
        for (auto count = queue.size(); count != 0; --count) {
            auto const q = queue.take_front();
            if (!is_ended(q)) {
                queue.push_back(q);
                continue;
            }
            if (&queue == &writes_) bytes_ -= q.number;
            ended_.push_back({q.tag, request_error(why)});
        }
    }

    core::ring<request> writes_;     // ascending by index
    core::ring<request> asked_;      // reads without an index, ascending by token
    core::ring<request> confirmed_;  // reads that wait for their index
    core::ring<completion> ended_;
    std::uint64_t bytes_ = 0;  // of writes_
    std::uint64_t last_token_ = 0;
};

}  // namespace quorate::inline v1::raw

#endif
