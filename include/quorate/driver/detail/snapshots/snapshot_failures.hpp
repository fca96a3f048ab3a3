// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_FAILURES_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_FAILURES_HPP

#include <algorithm>
#include <cassert>
#include <chrono>
#include <cstdint>
#include <quorate/core/detail/compaction.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/status.hpp>
#include <quorate/time.hpp>
#include <string>

namespace quorate::inline v1::driver {

/// Keeps the last failure to save, receive or read a snapshot for the node's status, and words the
/// warnings for the operator. Pure.
class snapshot_failures {
public:
    /// Records that `attempt` has failed, and is repeated after `pause`. Returns the warning.
    /// Precondition: `cause` is a failure.
    [[gnu::cold]] std::string on_failed(char const* attempt, failure const& cause, instant now,
                                        duration pause) {
        assert(cause);
        last_.get_or_make() = {cause.code, attempt + cause.text};
        next_try_ = now + pause;
        return codecs::concat({last_->text, "; retrying in ", whole_seconds(pause), " s"});
    }
    /// Records that a stored snapshot cannot be read. Returns the warning.
    /// Precondition: `cause` is a failure.
    [[gnu::cold]] std::string on_unreadable(failure const& cause, instant now) {
        assert(cause);
        last_.get_or_make() = {cause.code,
                               codecs::concat({"a snapshot cannot be read: ", cause.text,
                                               "; a new snapshot will replace it"})};
        next_try_ = now;
        return last_->text;
    }
    void count_failed_save(errc cause) {
        if (cause != errc::store_full && !cannot_save()) ++failed_saves_;
    }
    void clear() {
        last_.reset();
        next_try_ = {};
        failed_saves_ = 0;
    }

    /// Whether three saves in a row have failed, for another reason than a lack of space.
    bool cannot_save() const { return failed_saves_ == 3; }
    /// When the next attempt is overdue by `delay`; never without a failure.
    instant overdue_at(duration delay) const { return last_ ? next_try_ + delay : instant::max(); }
    void describe(snapshot_status& status) const {
        if (last_) status.failure = *last_;
        status.next_try = next_try_;
    }

    /// The notice that the leader no longer keeps its log for this member.
    [[gnu::cold]] static std::string notice_of(core::slow_receiver const& slow) {
        auto const took = std::max<std::uint64_t>(1, whole_seconds(slow.took));
        return codecs::concat({"node ", slow.who.id.value,
                               " is receiving a snapshot too slowly, so the log is compacted ",
                               "without waiting for it: it gets ", slow.done / took,
                               " bytes/s and needs ", slow.of / took, "; retrying in ",
                               whole_seconds(slow.pause),
                               " s; if this recurs, check that node's network and disk"});
    }

private:
    static std::uint64_t whole_seconds(duration d) {
        return static_cast<std::uint64_t>(std::chrono::ceil<std::chrono::seconds>(d).count());
    }

    core::on_demand<failure> last_;
    instant next_try_;
    std::uint8_t failed_saves_ = 0;
};

}  // namespace quorate::inline v1::driver

#endif
