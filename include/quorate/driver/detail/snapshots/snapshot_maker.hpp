// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_MAKER_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_MAKER_HPP

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/own_store/storage_check.hpp>
#include <quorate/driver/detail/snapshots/saved_state.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/driver/detail/snapshots/state_digest.hpp>
#include <quorate/failure.hpp>
#include <quorate/message.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// A draft that can leave its syncs until the end, as `snapshot_stores::file_draft` does.
template <class Draft>
concept postponing_draft = requires(Draft& d, work_progress& progress) {
    d.postpone_syncs();
    d.write_back(progress);
};

/// Where a frozen state is written. On the node's executor, another job must sync it. On the node's
/// own thread, another job must destroy it, which may run destructors of the program.
enum class saving_place : std::uint8_t { disk, executor, own_thread };

/// Saves the state of this node's machine. What blocks is a job, as in snapshot_receiver. The first
/// job freezes the state, and the second saves what was frozen while commands are applied. Without
/// `freeze`, the first writes the state while the machine is paused, and the second makes it
/// durable while commands are applied. A last job may drop the frozen state, and load the
/// snapshot on trial.
template <class Policies>
class snapshot_maker {
    using store_type = typename Policies::snapshot_store;
    using draft = typename store_type::draft;

public:
    snapshot_maker(snapshot_shelf<Policies>& shelf, bool freezes,
                   saving_place place = saving_place::disk)
        : shelf_{shelf},
          freezes_{freezes},
          syncs_later_{!freezes || place == saving_place::executor},
          drops_later_{freezes && place == saving_place::own_thread} {}

    bool is_busy() const { return job_ != job::none; }
    /// Is a job under way? Between two jobs the maker is busy, and none is.
    bool runs() const { return runs_; }
    /// Whether the next job must run even if the node stops, because the snapshot's file is open.
    bool must_finish() const { return job_ == job::finish; }
    /// Whether the job takes longer for a larger state.
    bool handles_whole_state() const { return job_ != job::freeze; }
    /// Must the machine rest?
    bool uses_machine() const { return job_ == job::freeze || (job_ == job::save && !freezes_); }
    /// Whether the job may call a function that the program wrote for its state machine.
    bool calls_program(hosted_machine const& machine) const {
        if (job_ == job::finish || job_ == job::verify) return false;
        return job_ != job::save || !machine.traits().is_saved_by_library ||
               (uses_machine() && machine.has_postponed_level());
    }

    /// The next job is the first one for this snapshot. Preconditions: no other snapshot is being
    /// made, and the machine is not busy. `before` is the one before this, if there is one.
    void begin(snapshot_head head, instant now, snapshot_id const& before = {}) {
        assert(!is_busy());
        head_ = std::move(head);
        before_ = before;
        since_ = now;
        saving_.bytes = 0;
        limit_.written = 0;
        job_ = freezes_ ? job::freeze : job::save;
    }
    /// A save that would write more fails with store_full. It may be called while a job runs.
    void limit_to(std::uint64_t bytes) { limit_.bytes_max = bytes; }
    /// The next job only reads this snapshot; `take_damage` has the result. Precondition: not busy.
    void begin_verifying(snapshot_id const& id) {
        assert(!is_busy());
        before_ = id;
        saving_.bytes = 0;
        job_ = job::verify;
    }
    bool is_verifying() const { return job_ == job::verify; }
    /// The next job may be started now. True once for each.
    bool start_job() { return is_busy() && !std::exchange(runs_, true); }
    /// Blocks. Without a clock, `pause` is zero.
    void run(hosted_machine& machine, hosts_clock clock = {}) {
        if (is_verifying()) {
            damage_ = guarded("the snapshot store", [&] { return read_before(); });
            return;
        }
        if (job_ == job::review) return review(machine);
        failed_ = guarded("the snapshot store", [&] {
            if (uses_machine()) {
                // Its snapshot might displace an intact one (rule: damaged-copies-are-replaced).
                if (auto const text = damage_of(machine); !text.empty())
                    return failure{errc::machine_failed, "the storage is damaged: " + text};
                if (auto f = machine.use_postponed_level()) return f;
                if (auto f = machine.state_digest(digest_)) return f;
                record_digest(machine.traits(), digest_, head_);
            }
            if (job_ == job::freeze) return timed(clock, [&] { return machine.freeze(); });
            return job_ == job::save ? save(machine, clock) : finish(machine);
        });
        if (!failed_) return;
        draft_.reset();
        // The store may have refused to begin. What was frozen may take as much memory as the state
        // at work, so it does not wait for the next snapshot.
        if (job_ == job::freeze || (job_ == job::save && !drops_later_)) machine.drop_frozen();
    }
    /// True if the snapshot is made, or has failed. Otherwise the next job follows.
    bool end_job() {
        runs_ = false;
        if (!failed_ && job_ == job::freeze) job_ = job::save;
        else if (draft_) job_ = job::finish;
        else job_ = needs_trial_ || (drops_later_ && job_ == job::save) ? job::review : job::none;
        return job_ == job::none;
    }
    /// The node stops: the snapshot under way fails soon.
    void stop() { saving_.must_end = true; }
    work_progress const& progress() const { return saving_; }
    std::uint64_t bytes_saved() const {
        return is_busy() ? saving_.bytes.load(std::memory_order_relaxed) : 0;
    }
    /// The space that the current save has taken. Linked files take none.
    std::uint64_t bytes_written() const { return is_verifying() ? 0 : limit_.written.load(); }

    // What was made:

    snapshot_id const& made() const { return made_; }
    snapshot_head const& head() const { return head_; }
    /// What other members compare.
    messages::state_report report(machine_traits const& machine) const {
        return report_of(machine, head_, made_,
                         machine.has_digest ? std::optional{digest_} : std::nullopt);
    }
    instant since() const { return since_; }
    /// How long the machine's `freeze`, or else its `save`, kept commands waiting.
    duration pause() const { return pause_; }
    failure take_failure() { return std::exchange(failed_, {}); }
    /// The snapshot before this one, and why it cannot be read; no failure if it can.
    std::pair<snapshot_id, failure> take_damage() { return {before_, std::exchange(damage_, {})}; }

private:
    enum class job : std::uint8_t { none, freeze, save, finish, review, verify };

    template <class Call>
    failure timed(hosts_clock clock, Call call) {
        if (!clock.read || !uses_machine()) return call();
        auto const began = clock.now();
        auto bad = call();
        pause_ = clock.now() - began;
        return bad;
    }
    failure save(hosted_machine& machine, hosts_clock clock) {
        auto& to = draft_.emplace();
        if (auto f = shelf_.use([&](store_type& s) { return s.begin(head_, to); })) return f;
        if constexpr (linking_draft<draft>)
            if (may_share_files(machine)) to.reuse_from(before_);
        if constexpr (postponing_draft<draft>)
            if (syncs_later_) to.postpone_syncs();
        auto const write = [&] {
            return driver::save(machine, to, saving_, &notes_, &limit_, drops_later_);
        };
        if (auto bad = timed(clock, write)) {
            shelf_.use([&](store_type& s) { s.abandon(to); });
            if (bad.code == errc::store_corrupt && may_share_files(machine))
                damage_ = read_before();
            return bad;
        }
        return syncs_later_ ? failure{} : finish(machine);
    }
    failure finish(hosted_machine& machine) {
        // This takes long, so it does not hold the store's lock.
        if constexpr (postponing_draft<draft>)
            if (auto bad = draft_->write_back(saving_)) {
                shelf_.use([&](store_type& s) { s.abandon(*draft_); });
                return bad;
            }
        // Both snapshots may share a file, whose damage must not get valid checksums.
        bool const reads_first = may_share_files(machine);
        if (reads_first) damage_ = read_unless_reused();
        auto bad = shelf_.use([&](store_type& s) -> failure {
            if (damage_) {
                s.abandon(*draft_);
                return saving_.must_end ? std::exchange(damage_, {}) : damage_;
            }
            auto const earlier = s.list();
            auto [id, unfinished] = s.finish(*draft_);
            if (unfinished) return s.abandon(*draft_), std::move(unfinished);
            made_ = id;
            is_new_ = std::ranges::count(earlier, id) == 0;
            return {};
        });
        draft_.reset();
        if (bad) return bad;
        if (before_.at.index && !reads_first) damage_ = read_before();
        needs_trial_ =
            machine.traits().allows_trial_load &&
            (made_.digest.bytes < machine.traits().trial_load_bytes || notes_.has_invalid);
        return {};
    }
    void review(hosted_machine& machine) {
        if (drops_later_) machine.drop_frozen();
        if (std::exchange(needs_trial_, false))
            failed_ = guarded("the snapshot store", [&] { return check_loads(machine); });
    }
    bool may_share_files(hosted_machine const& machine) const {
        return machine.traits().linking && before_.at.index;
    }
    /// Reads the snapshot before this one, except for the files whose checksums the draft has
    /// reused. Their damage gets no valid checksums, and `snapshot_check` finds it.
    failure read_unless_reused() {
        if constexpr (linking_draft<draft>)
            return shelf_.verify(before_, saving_, false,
                                 [this](std::uint32_t n) { return draft_->has_reused(n); });
        else return shelf_.verify(before_, saving_, false);
    }
    /// Removes the snapshot if the machine cannot load it (rule: saved-states-load), unless the
    /// store had it before: then the log may need it.
    failure check_loads(hosted_machine& machine) {
        auto bad = load_on_trial(machine);
        // A node that stops keeps its older snapshot, and its next start tries this one.
        if (!bad || bad.code == errc::cancelled || saving_.must_end) return {};
        if (is_new_) static_cast<void>(shelf_.use([&](store_type& s) { return s.remove(made_); }));
        if (bad.code == errc::machine_failed || bad.code == errc::store_version)
            bad = {
                errc::machine_failed,
                codecs::concat({"the state machine cannot load what it has just saved: ", bad.text,
                                "; the log is kept, and grows until you deploy a program "
                                "whose load accepts all that its save writes"})};
        return bad;
    }
    failure load_on_trial(hosted_machine& machine) {
        typename store_type::source from;
        if (auto f = shelf_.use([&](store_type& s) { return s.pin(made_, from); })) return f;
        auto found = digest_;
        auto* const wanted = expected_digest(machine.traits(), head_) ? &found : nullptr;
        auto const load = [&](reader& in, std::uint32_t v) {
            return machine.try_load(in, v, wanted);
        };
        auto bad = load_state(from, load, saving_);
        if (bad || found == digest_) return bad;
        return {errc::machine_failed, "the loaded state has another state_digest"};
    }
    /// The log is going to be cut behind the snapshot before this one, in case that this one turns
    /// out to be damaged. So that one must be whole (rule: damaged-snapshot-is-replaced).
    failure read_before() {
        if (saving_.must_end) return {};
        auto bad = shelf_.verify(before_, saving_, false);
        return saving_.must_end ? failure{} : bad;
    }

    snapshot_shelf<Policies>& shelf_;
    bool freezes_;
    bool syncs_later_;
    bool drops_later_;
    bool needs_trial_ = false;
    bool is_new_ = false;  ///< the store had no snapshot with the ID `made_`
    job job_ = job::none;
    bool runs_ = false;
    codecs::save_notes notes_;
    work_progress saving_;  ///< it also counts the bytes of the trial load
    save_limit limit_;
    instant since_{};
    duration pause_{};
    snapshot_head head_;
    std::optional<draft> draft_;  ///< from `save` until `finish`
    snapshot_id made_;
    std::uint64_t digest_ = 0;  ///< the machine's own
    failure failed_;
    snapshot_id before_;
    failure damage_;
};

}  // namespace quorate::inline v1::driver

#endif
