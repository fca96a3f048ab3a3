// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_SHARED_LOG_STORE_HPP
#define QUORATE_HOSTING_DETAIL_SHARED_LOG_STORE_HPP

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/space.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::log_stores {

/// The log store of one replica of a host: its view of a `hosting::shared_log`, which gives the
/// options. All entries of the replica are in memory. It is a log_sharer, and must be used on the
/// strand of the shared log. Only `open`, and `read` and `close` before the first staging call, may
/// run elsewhere. It may be destroyed on any thread, also after the execution context.
///
/// What was staged is not lost by `close`. The next store of the same replica may be opened only
/// when that is durable.
template <class Log>
class shared {
    using image_pointer = typename Log::image_pointer;

public:
    static constexpr bool blocking = true;
    using sharer = shared;

    struct options {
        boost::intrusive_ptr<Log> log;
        image_pointer image;  ///< null if the log does not have the group
    };

    explicit shared(options o) : log_{std::move(o.log)}, image_{std::move(o.image)} {}

    void save_ballot(ballot b) {
        if (may_stage()) journal().save_ballot(*image_, b);
    }
    void save_joined(log_index i) {
        if (may_stage()) journal().save_joined(*image_, i);
    }
    void bind_cluster(cluster_id c) {
        if (may_stage()) journal().bind_cluster(*image_, c);
    }
    void append(entry_run run) {
        if (Log::command_bytes_max < run.bytes.size())
            for_each_entry(run, [&](entry_view const& e) { check_size(e.payload.size()); });
        if (may_stage()) journal().append(*image_, std::move(run));
    }
    void truncate_after(log_index i) {
        if (may_stage()) journal().truncate_after(*image_, i);
    }
    void compact_to(log_base base) {
        check_size(base);
        auto const& log = image_->log;
        if (!may_stage() || base.at.index <= log.base().index) return;
        // A leader may cut between two snapshots. One that was received may be beyond the log.
        auto state = small_state([&](log_id at) {
            return base.at.index <= at.index && at.index <= log.last() && log.id_at(at.index) == at;
        });
        if (!failed_) journal().compact_to(*image_, std::move(base), std::move(state));
    }
    void reset_to(log_base base) {
        check_size(base);
        if (!may_stage()) return;
        auto state = small_state([&](log_id at) { return at == base.at; });
        if (!failed_) journal().reset_to(*image_, std::move(base), std::move(state));
    }
    void save_commit(log_index i) {
        if (!failed_ && !anew_) log_->save_commit(*image_, i);
    }

    bool staged() const { return is_staged_ || anew_; }
    void begin_sync() {
        begin_repair();
        is_staged_ = false;
        taken_ = image_->newest;
    }
    template <class Handler>
    bool when_durable(Handler handler) {
        return !failed_ && log_->await(taken_, std::move(handler));
    }
    failure sync() {
        if (!failed_) failed_ = log_->outcome(taken_);
        return failed_;
    }
    void end_sync() {}

    std::uint32_t load(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                       entry_runs& out) const {
        return failed_ || anew_ ? 0 : image_->log.load(i, entries_max, bytes_max, out);
    }
    failure read(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max, entry_runs& out) {
        static_cast<void>(load(i, entries_max, bytes_max, out));
        return failed_;
    }
    void release(log_index) {}  // does nothing: the shared log is not read again

    log_quota quota() const { return {image_->log.bytes(), log_->group_bytes_max()}; }
    /// The host keeps room on its disk for the next snapshot, which takes about so many bytes.
    void expect_snapshot(std::uint64_t bytes) {
        auto const mebibytes = static_cast<std::uint32_t>(bytes >> 20U);
        if (std::exchange(expected_mebibytes_, mebibytes) != mebibytes)
            log_->space_.expect_snapshot(image_->group, bytes);
    }
    /// The node stops, and leaves temporary snapshots of so many bytes on the disk.
    void leave_copies(std::uint64_t bytes) {
        if (bytes != 0) log_->space_.keep_copies(image_->group, bytes);
    }
    /// The monitor of the disk that all groups share.
    auto& shared_space() { return log_->space_.watch(); }

    /// It does not change the image, which cleaning may be reading on the strand. So a log that
    /// begins anew is only reported here, and staged before everything else. If a crash comes
    /// first, the next opening finds the same loss.
    std::pair<recovered_log, failure> open(open_request const& request) {
        if (failed_) return {{}, failed_};
        if (!image_) return {{}, {errc::store_not_found, "the host does not have this group"}};
        if (request.node != log_->id())
            return {{},
                    {errc::store_foreign,
                     codecs::concat({"this data belongs to host ", log_->id().value,
                                     ", not to node ", request.node.value, "; check the ID"})}};
        auto found = image_->log.contents();
        found.identity.node = request.node;
        found.identity.store = image_->store;
        found.created = image_->is_new && image_->openings == 0;
        found.start = {(log_->start().value << 32U) + ++image_->openings};
        anew_.reset();
        if (request.anew) report_repair(*request.anew, found);
        return {std::move(found), {}};
    }
    void close() {}

private:
    struct repair {
        quorate::ballot ballot;
        log_base base;
    };

    auto& journal() { return log_->journal_; }
    /// After a failure nothing is staged any more, so the shared log keeps a prefix.
    bool may_stage() {
        begin_repair();
        is_staged_ = true;
        return !failed_;
    }
    /// The oldest snapshot in memory that fits a new base. If there is none, a file does
    /// (rule: state-precedes-its-cut).
    template <class Condition>
    auto small_state(Condition fits) {
        auto state = image_->saved ? image_->saved->oldest(fits) : std::nullopt;
        check_size(image_->weight_of(state));
        return state;
    }
    void check_size(std::uint64_t bytes) {
        if (failed_ || bytes <= Log::command_bytes_max) return;
        failed_ = {errc::store_full,
                   codecs::concat({"group ", image_->group.value, " has an entry of ", bytes,
                                   " bytes, but the log of a host accepts at most ",
                                   Log::command_bytes_max, "; lower entry_bytes_max"})};
    }
    void check_size(log_base const& base) {
        std::size_t bytes = 0;
        for (auto const& c : base.configurations) bytes += c.payload.size();
        check_size(bytes);
    }

    void report_repair(log_base const& base, recovered_log& found) {
        // A snapshot may be durable although the term in which it came is not.
        if (found.ballot.term < base.at.term) found.ballot = {base.at.term, {}};
        found.joined = in_repair;
        found.base = base.at;
        found.last = base.at.index;
        found.commit = {};
        found.terms.clear();
        found.configurations = base.configurations;
        anew_ = std::make_unique<repair>(repair{found.ballot, base});
    }
    /// The replica gives up its vote before it loses an entry (rule: lost-log-has-no-vote).
    void begin_repair() {
        if (!anew_) return;
        auto const todo = std::move(anew_);
        save_joined(in_repair);
        save_ballot(todo->ballot);
        reset_to(std::move(todo->base));
    }

    boost::intrusive_ptr<Log> log_;
    image_pointer image_;
    log_index taken_;  ///< the entry of the shared log for which the sync waits
    std::uint32_t expected_mebibytes_ = 0;
    bool is_staged_ = false;
    std::unique_ptr<repair> anew_;  ///< reported by `open`, and not staged yet
    failure failed_;
};

}  // namespace quorate::inline v1::log_stores

#endif
