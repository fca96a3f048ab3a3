// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_SHARED_LOG_HPP
#define QUORATE_HOSTING_DETAIL_SHARED_LOG_HPP

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/strand.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cassert>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/alarm.hpp>
#include <quorate/driver/detail/blocking_job.hpp>
#include <quorate/driver/detail/context_link.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/disk/sync_signal.hpp>
#include <quorate/driver/detail/snapshots/state_types.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/blocking_calls.hpp>
#include <quorate/hosting/detail/compaction_planner.hpp>
#include <quorate/hosting/detail/disk_watch.hpp>
#include <quorate/hosting/detail/group_image.hpp>
#include <quorate/hosting/detail/group_snapshot_store.hpp>
#include <quorate/hosting/detail/host_disk.hpp>
#include <quorate/hosting/detail/job_queue.hpp>
#include <quorate/hosting/detail/journal.hpp>
#include <quorate/hosting/detail/log_figures.hpp>
#include <quorate/hosting/detail/pending_change.hpp>
#include <quorate/hosting/detail/records.hpp>
#include <quorate/hosting/detail/replica_directories.hpp>
#include <quorate/hosting/detail/shared_log_store.hpp>
#include <quorate/hosting/detail/shared_snapshots.hpp>
#include <quorate/hosting/detail/shared_type_record.hpp>
#include <quorate/hosting/detail/sync_waiters.hpp>
#include <quorate/known_types.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/membership/detail/era.hpp>
#include <quorate/observer.hpp>
#include <quorate/options_of.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/small_states.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// The one log of a host: it runs a journal over the `wal` of the policies, and gives each replica
/// its log store and its snapshot store. A sync covers all groups that have staged something
/// (rule: one-sync-for-all). A failure of the `wal` is final for all of them.
///
/// Everything is called on the strand unless it says otherwise. The last reference may be dropped
/// on any thread, also after the execution context is gone. That context holds a reference until
/// `async_close` has completed, and destroys pending handlers uncalled when it ends.
template <class Policies>
class shared_log : public boost::intrusive_ref_counter<shared_log<Policies>> {
    using wal_type = typename Policies::log_store;
    using wal_options = typename options_of<wal_type>::type;
    using files_type = decltype(wal_options::files);
    using image_pointer = image_list::pointer;
    friend log_stores::shared<shared_log>;

public:
    using executor_type = typename Policies::executor;
    using strand_type = boost::asio::strand<executor_type>;
    using pointer = boost::intrusive_ptr<shared_log>;
    using group_store = log_stores::shared<shared_log>;
    using group_snapshots = group_snapshot_store<Policies>;

    /// A group with a larger command stops with store_full.
    static constexpr std::size_t command_bytes_max = records::command_bytes_max;

    struct settings {
        wal_options store;  ///< memory_bytes_max is ignored: the groups have their entries
        std::optional<typename Policies::blocking_executor> disk{};  ///< as in node_options
        typename Policies::clock clock{};
        typename Policies::observer observer{};
        /// The log is cleaned when it is longer than three times the live bytes plus this.
        std::uint64_t slack_bytes = 64U << 20U;
        /// The limit in each group's `log_quota`.
        std::uint64_t group_bytes_max = 256U << 20U;
        std::uint64_t small_state_bytes_max = 64U << 10U;  ///< as in host_options
        std::uint32_t snapshot_jobs_max = 1;               ///< likewise
        duration election_timeout = std::chrono::seconds{1};
        std::uint64_t disk_reserve_bytes = 256U << 20U;  ///< as in host_options
        thread_share thread{};  ///< the log of any but the first thread must exist
    };

    /// May be called from any thread.
    static pointer make(executor_type const& executor, strand_type const& strand, settings s) {
        s.store.directory = log_stores::resolved<files_type>(std::move(s.store.directory));
        s.store.memory_bytes_max = 0;
        pointer made{new shared_log{executor, strand, std::move(s)}};
        made->link_.park(driver::context_watch<pointer>{made});
        return made;
    }

    /// Opens the log, and makes it first, with its directory, if there is none. A new log gets the
    /// UUID `fresh`, and is bound to `id` and `name`. `done` is posted. It gets store_foreign for
    /// the directory of another id or name, or of a single node, and not_running if `async_close`
    /// came first. `on_failure` is posted once if the log fails after it was opened.
    /// Precondition: it is the first call.
    void async_open(node_id id, incarnation fresh, cluster_id name,
                    std::function<void(failure)> done, std::function<void(failure)> on_failure) {
        assert(!on_open_ && !is_open_ && !is_closing());
        id_ = id;
        name_ = name;
        on_open_ = std::move(done);
        on_failure_ = std::move(on_failure);
        auto const mode =
            settings_.thread.is_first() ? open_mode::create_if_missing : open_mode::must_exist;
        disk_.want_open({mode, log_stores::owner_host, fresh, &progress_});
        schedule();
    }

    // ---- once `async_open` has succeeded

    incarnation store() const { return store_; }
    start_number start() const { return start_; }
    /// Opens `types()`; see shared_type_record::open. It also compares the state's types with the
    /// snapshots in the log, and with a few in files: no group may run a wrong program, and save
    /// a state that the right one would refuse. Blocks while it reads a few small files.
    [[gnu::cold]] failure check_types(driver::machine_traits const& machine) {
        auto bad = types_.open(settings_.store.files, settings_.store.directory, machine, store_);
        unsigned files_left = 8;
        auto const with_files =
            machine.state ? directories_.groups_with_snapshots() : std::vector<group_id>{};
        journal_.images().for_each([&](group_image const& image) {
            auto const& configurations = image.log.outline().configurations;
            if (bad || image.group == catalog().group || configurations.empty()) return;
            auto const level = membership::era_of(configurations.back().payload.view()).level;
            if (!driver::records_state_types(machine, level)) return;
            if (image.state) {
                bad = driver::check_state_types(machine, image.state->head());
            } else if (files_left != 0 &&
                       std::binary_search(with_files.begin(), with_files.end(), image.group)) {
                bad = check_snapshot_file(image.group, machine, files_left);
            }
            if (bad) bad.text = codecs::concat({"group ", image.group.value, ": ", bad.text});
        });
        return bad;
    }
    shared_type_record<files_type>& types() { return types_; }
    /// One line for the operator, such as that a torn tail was cut; mostly empty.
    std::string note() const { return note_; }
    std::size_t group_count() const { return is_open_ ? journal_.images().size() : 0; }
    /// In ascending order. There are none while the log is not open.
    std::vector<group_id> groups() const {
        return is_open_ ? journal_.images().groups() : std::vector<group_id>{};
    }
    bool has(group_id group) const { return find(group) != nullptr; }

    /// Stages the image of a new replica. Precondition: !has(group), and the group is not 0.
    void create(group_id group, incarnation store) {
        if (!is_open_) return;
        journal_.create(group, store);
        schedule();
    }
    /// Stages that the replica is gone. Its files are removed when that is durable. Does
    /// nothing unless has(group). Precondition: its node has stopped.
    void drop(group_id group) {
        auto const image = find(group);
        if (!image) return;
        journal_.drop(*image);
        space_.expect_snapshot(group, 0);
        remove_directories(group, image->store);
    }
    replica_directories<files_type> const& directories() const { return directories_; }
    /// Removes a replica's directories once all that is staged is durable. Precondition: no image
    /// has this store.
    void remove_directories(group_id group, incarnation store) {
        assert(!has(group) || find(group)->store != store);
        if (!is_open_) return;
        directories_.drop(group, store, journal_.last());
        schedule();
    }
    /// The group's image, as it is staged; null unless has(group).
    std::shared_ptr<group_image const> image_of(group_id group) const { return find(group); }
    pending_change pending(group_id group) const {
        return is_open_ ? journal_.pending(group) : pending_change{};
    }
    /// Stages it, if it differs from `pending(group)`. Does nothing unless has(group).
    void save_pending(group_id group, pending_change const& now) {
        if (!has(group) || now == pending(group)) return;
        journal_.save_pending(group, now);
        schedule();
    }
    /// Calls `stage(journal&, group_image&)`. Precondition: has(group), and its node has stopped.
    template <class Stage>
    void edit(group_id group, Stage stage) {
        assert(has(group));
        stage(journal_, *find(group));
        schedule();
    }
    records::catalog const& catalog() const { return journal_.catalog(); }
    /// Stages it.
    void save_catalog(records::catalog now) {
        if (!is_open_) return;
        journal_.save_catalog(std::move(now));
        schedule();
    }
    /// Posts `done` once everything staged so far is durable, or the log has failed or closed.
    /// After `async_close` has completed nothing can be posted, and it is called in place.
    void when_durable(std::function<void(failure)> done) {
        if (is_closed_) return done(failed_);
        callers_.emplace_back(is_open_ ? journal_.last() : log_index{1}, std::move(done));
        schedule();
    }
    /// For the options of the group's node. Make that node only after `when_durable`: it takes
    /// all that it finds as durable.
    /// The return type is deduced, because `group_store` may be incomplete here.
    auto store_options(group_id group) { return typename group_store::options{this, find(group)}; }
    /// Call it once for each node: the group's cuts use the states that these options receive. Of
    /// earlier small states the node finds only that in the log, as after a crash.
    ///
    /// A durable machine commits a received state before the log has it, and a crash must not
    /// leave it without that snapshot (rule: durable-machines-use-files).
    typename group_snapshots::options snapshot_options(group_id group, bool is_durable = false) {
        auto const image = find(group);
        snapshot_stores::small_states::pointer saved{new snapshot_stores::small_states};
        if (image) image->saved = saved;
        if (image && image->state) saved->use([&](auto& s) { s.adopt(*image->state); });
        return {{image ? directories_.snapshots_of(*image) : std::string{}, settings_.store.files},
                std::move(saved),
                is_durable ? 0 : settings_.small_state_bytes_max};
    }

    /// A replica has stopped, and its files stay.
    void forget_copies(group_id group) { space_.forget_copies(group); }
    std::uint64_t covered_snapshot() const { return space_.covered_snapshot(); }
    /// Measures the disk if that is due. Call it regularly: an idle log has no rounds.
    void check_space(instant now) {
        if (is_open_ && !failed_ && !is_closed_ && !is_closing() &&
            space_.begin(now, journal_.written()))
            start_job(measuring_lane);
    }
    driver::space_monitor const& space() const { return space_.watch(); }
    std::vector<compaction_planner::replica> replica_sizes() const {
        std::vector<compaction_planner::replica> all;
        journal_.images().for_each([&](group_image const& image) {
            all.push_back({image.group, image.log.last(), image.log.bytes(),
                           space_.snapshot_bytes(image.group)});
        });
        return all;
    }

    /// See disk_watch::check(). The type record has its own watch: while replicas wait for it, they
    /// ask for no sync.
    disk_health check_disk() {
        auto const now = settings_.clock.now();
        types_watch_.count_calls(types_.writes_begun(), types_.writes_ended(), now);
        return std::max(watch_.check(now), types_watch_.check(now));
    }
    /// Posts a blocking job on snapshots to the disk's executor when its turn has come
    /// (rule: snapshots-yield-to-the-log). Long jobs have their own turns, so that a large state
    /// does not hold up the small ones.
    void post_snapshot_job(queued_job job, bool is_long) {
        auto& queue = is_long ? long_jobs_ : short_jobs_;
        if (settings_.disk) queue.post(*settings_.disk, std::move(job));
        else queue.post(link_.executor(), std::move(job));
    }
    /// Runs `work` like a short job on snapshots, and then `done` on the strand. The log closes
    /// only after that. Precondition: `async_close` was not called.
    void run_blocking(blocking_calls::call work, blocking_calls::call done) {
        assert(!is_closing() && !is_closed_);
        calls_.add(std::move(work), std::move(done));
        if (calls_.begin()) start_job(calling_lane);
    }
    /// See job_queue::check().
    void check_snapshot_jobs(instant now) {
        auto const patience =
            hung_disk_timeouts *
            std::min(settings_.election_timeout, clocks::timeout_max / hung_disk_timeouts);
        for (auto* const queue : {&short_jobs_, &long_jobs_}) {
            auto const stuck = settings_.disk ? queue->check(*settings_.disk, now, patience)
                                              : queue->check(link_.executor(), now, patience);
            if (!stuck) continue;
            tell(events::notice{codecs::concat(
                {"saving or loading a snapshot of group ", stuck->value,
                 " makes no progress, so the other groups no longer wait for it; check the disk "
                 "and the state machine, and restart this host if it does not finish"})});
        }
    }

    /// The host stops. From now on a shortage fails the log, because it may last, and the nodes
    /// cannot stop while they wait for a sync. What was not synced is then lost, as in a crash.
    void stop_retrying() {
        is_stopping_ = true;
        schedule();
    }
    /// Syncs what is staged, unlocks the directory, and posts `done`. It may be called at any time
    /// once all nodes have stopped. If the log is closed already, `done` is called in place.
    void async_close(std::function<void()> done) {
        if (is_closed_) return done();
        on_close_.push_back(std::move(done));
        progress_.must_end = true;
        schedule();
    }

    /// As of the last sync. May be called from any thread.
    log_figures figures() const {
        std::lock_guard const lock{figures_guard_};
        return figures_;
    }

private:
    using disk_call = driver::disk_call;
    using lane = driver::lane;
    using signal_type = driver::sync_signal_for<wal_type, strand_type>;
    friend driver::context_watch<pointer>;
    friend driver::blocking_job<shared_log>;

    /// Snapshots are removed beside the syncs, so that they do not delay them.
    static constexpr lane removal_lane = lane::save;
    static constexpr lane measuring_lane = lane::fetch;
    static constexpr lane calling_lane = lane::machine;
    /// After so long without a sync, the `wal` writes its durable mark.
    static constexpr duration quiet_time = std::chrono::milliseconds{100};

    shared_log(executor_type const& executor, strand_type const& strand, settings s)
        : settings_{std::move(s)},
          link_{executor, strand},
          disk_{settings_.store},
          journal_{{.slack_bytes = settings_.slack_bytes}},
          directories_{settings_.store.files, settings_.store.directory},
          space_{settings_.store.files, settings_.store.directory, settings_.disk_reserve_bytes,
                 settings_.thread} {}

    image_pointer find(group_id group) const {
        return is_open_ ? journal_.images().find(group) : nullptr;
    }
    /// Any other fault is left to the group's node, which may be able to repair it. Only a file
    /// that records types counts against `files_left`. Blocks.
    failure check_snapshot_file(group_id group, driver::machine_traits const& machine,
                                unsigned& files_left) {
        auto const bad = driver::guarded("the file policy", [&] {
            group_snapshots snapshots{snapshot_options(group)};
            auto const whole = snapshots.open().first.whole;
            typename group_snapshots::source newest;
            if (whole.empty() || snapshots.pin(whole.back(), newest)) return failure{};
            if (!newest.head().state_types.empty()) --files_left;
            return driver::check_state_types(machine, newest.head());
        });
        return bad.code == errc::wrong_policies ? bad : failure{};
    }
    bool is_closing() const { return !on_close_.empty(); }
    template <class Event>
    void tell(Event const& e) {
        events::notify(settings_.observer, e);
    }

    // ---- for group_store

    node_id id() const { return id_; }
    std::uint64_t group_bytes_max() const { return settings_.group_bytes_max; }
    /// The next sync stores it, or else one after `quiet_time`.
    void save_commit(group_image& image, log_index i) {
        if (!is_open_ || failed_) return;
        bool const is_first = !journal_.has_new_commits();
        journal_.save_commit(image, i);
        if (is_first && mark_due_ == instant::max()) schedule();
    }
    /// Calls the handler when this entry is durable or never will be. False if that is so now.
    template <class Handler>
    bool await(log_index entry, Handler handler) {
        if (entry <= waiters_.durable() || failed_) return false;
        waiters_.add(entry, sync_waiter{std::move(handler)});
        if (disk_.call() == disk_call::none) schedule();  // otherwise its end does
        return true;
    }
    failure outcome(log_index entry) const {
        if (failed_ || entry <= waiters_.durable()) return failed_;
        return {errc::store_io,
                "a group used the shared log too early; please report this bug in quorate"};
    }

    // ---- rounds

    /// Runs one round after the batches that are queued, so that their records share a sync.
    void schedule() {
        if (std::exchange(is_scheduled_, true)) return;
        link_.defer([self = pointer{this}] {
            self->is_scheduled_ = false;
            self->run_round();
        });
    }
    void run_round() {
        if (is_closed_) return;
        auto const now = settings_.clock.now();
        answer_callers();
        remove_snapshots();
        check_space(now);
        use_disk(now);
        set_alarm();
        waiters_.resume();  // some are left if a handler has thrown
    }
    void use_disk(instant now) {
        if (is_stopping_ && disk_.is_short() && !failed_) {
            on_failure_ = {};
            fail({errc::not_running,
                  "the host was stopped while it lacked descriptors or memory; check its limits "
                  "before you restart it"});
            schedule();
        }
        bool const is_idle = disk_.call() == disk_call::none;
        bool const has_commits = is_open_ && journal_.has_new_commits();
        if (has_commits && is_idle) mark_due_ = std::min(mark_due_, now + quiet_time);
        bool const has_work =
            is_open_ && !failed_ &&
            (journal_.has_records() || (journal_.is_cleaning() && !is_closing()) ||
             (has_commits && (mark_due_ <= now || is_closing())));
        if (has_work && is_idle) journal_.hand_over(disk_.store());
        if (is_closing() && !directories_.is_removing() && !space().is_measuring() &&
            !calls_.is_running()) {
            bool const is_synced = is_idle && (failed_ || !disk_.store().staged());
            // A shortage may last, so closing does not wait for its end.
            if (is_synced || disk_.is_short()) disk_.want_close();
        }
        if (mark_due_ <= now) {
            mark_due_ = instant::max();
            disk_.want_mark();
        }
        if ((!is_open_ && !on_open_ && !is_closing()) || !disk_.begin(bool{failed_}, now)) return;
        if (is_idle && is_open_) watch_.begin_call(now);
        if (is_idle && disk_.call() == disk_call::sync) {
            waiters_.begin_sync(journal_.last());
            mark_due_ = instant::max();
        }
        if (!submit_sync()) start_job(lane::disk);
    }
    void set_alarm() {
        auto const at = std::min(mark_due_, disk_.deadline());
        if (at == instant::max() || failed_) return;
        if (!alarm_.is_open()) alarm_.open(settings_.clock, link_.strand());
        alarm_.set(at, [self = pointer{this}] {
            self->alarm_.fired();
            self->run_round();
        });
    }

    // ---- the disk

    bool submit_sync() {
        if constexpr (std::is_same_v<signal_type, driver::no_sync_signal<strand_type>>) {
            return false;
        } else {
            // A group's new base depends on a snapshot in this directory, and only a blocking sync
            // checks that the directory has not moved (rule: directory-is-fixed).
            if (!is_open_ || waiters_.durable() < journal_.last_base()) return false;
            if (!disk_.submit_with(signal_, link_.strand(), settings_.disk.has_value()))
                return false;
            await_sync();
            return true;
        }
    }
    void await_sync() {
        if constexpr (!std::is_same_v<signal_type, driver::no_sync_signal<strand_type>>)
            signal_.async_wait([self = pointer{this}](bool has_come) {
                if (has_come && !self->disk_.has_ended()) return self->await_sync();
                if (!has_come || !self->disk_.confirm()) return self->start_job(lane::disk);
                self->end_disk();
            });
    }
    void start_job(lane which) {
        link_.hold();
        driver::blocking_job<shared_log> job{pointer{this},
                                             driver::job_allocator<std::byte>{job_memory_}, which};
        if (which == removal_lane || which == calling_lane)
            post_snapshot_job({std::move(job)}, false);
        else if (settings_.disk) boost::asio::post(*settings_.disk, std::move(job));
        else boost::asio::post(link_.executor(), std::move(job));
    }
    /// Blocks.
    void run_job(lane which) {
        if (which == measuring_lane) return space_.measure();
        if (which == calling_lane) return calls_.run();
        if (which == removal_lane) {
            auto const remove = [&] { return directories_.remove(), failure{}; };
            return static_cast<void>(driver::guarded("the file policy", remove));
        }
        disk_.run();
        if (auto* const opened = disk_.opened())
            opened->bad = driver::guarded("the log store", [&] { return read_log(opened->log); });
    }
    /// Blocks. Until `is_open_`, the strand touches neither the journal nor the directories.
    failure read_log(recovered_log const& log) {
        auto f = journal_.open(disk_.store(), log, id_, name_, progress_, settings_.thread);
        if (!f && directories_.drop_leftovers(journal_.images()) && !log.last)
            f = {errc::store_corrupt, "there are snapshots of groups, but their log is missing"};
        return with_advice(std::move(f), settings_.store.directory);
    }
    void end_job(lane which) {
        link_.unhold();
        if (which == lane::disk) return end_disk();
        if (which == measuring_lane) return end_measuring();
        if (which == calling_lane) return end_calls();
        directories_.end_removal([this](group_id group) { space_.forget_copies(group); });
        schedule();
    }
    void end_calls() {
        calls_.end();
        if (calls_.begin()) start_job(calling_lane);
        schedule();
    }
    /// While space is short, the log keeps few obsolete records.
    void end_measuring() {
        if (auto const news = space_.end(); !news.empty()) tell(events::notice{news});
        bool const is_ample = space().status().level == disk_level::ample;
        journal_.set_slack(is_ample ? settings_.slack_bytes
                                    : std::min<std::uint64_t>(settings_.slack_bytes, 1U << 20U));
        schedule();
    }
    void end_disk() {
        auto const now = settings_.clock.now();
        bool const was_short = disk_.is_short();
        if (disk_.put_off(now)) {
            if (!was_short) tell(events::notice{disk_.shortage_notice()});
            return schedule();
        }
        auto a = disk_.end(now);
        watch_.end_call(now);
        if (was_short && !a.bad) tell(events::notice{disk_.recovery_notice});
        tell(events::disk_used{to_string(a.what), now - a.since});
        if (a.what == disk_call::close) return on_closed();
        if (a.bad) fail(std::move(a.bad));
        else if (a.what == disk_call::open) on_opened(a.log);
        else if (a.what == disk_call::sync) on_synced(now, now - a.since);
        // The groups stage more first: the round that begins the next sync comes after them.
        schedule();
        waiters_.resume();
    }
    void on_opened(recovered_log& log) {
        store_ = log.identity.store;
        start_ = log.start;
        note_ = std::move(log.note);
        waiters_ = sync_waiters{log.last};
        is_open_ = true;
        callers_.emplace_back(journal_.last(), std::exchange(on_open_, {}));
        opened_at_ = journal_.last();
    }
    void on_synced(instant now, duration took) {
        bool const is_mark = waiters_.taken() == waiters_.durable();
        if constexpr (requires { wal_type::mark_bytes; })
            if (is_mark) journal_.count_overhead(wal_type::mark_bytes);
        if (!is_mark) mark_due_ = now + quiet_time;
        waiters_.end_sync();
        {
            std::lock_guard const lock{figures_guard_};
            auto const syncs = figures_.syncs + (is_mark ? 0 : 1);
            bool const is_slow = !is_mark && took > std::chrono::milliseconds{100};
            auto const slow_syncs = figures_.slow_syncs + (is_slow ? 1 : 0);
            figures_ = journal_.figures();
            figures_.syncs = syncs;
            figures_.slow_syncs = slow_syncs;
        }
        if constexpr (requires { disk_.store().last_sync_path(); })
            if (auto const path = disk_.store().last_sync_path();
                path != log_stores::sync_path::cache)
                tell(events::direct_write_ended{path == log_stores::sync_path::refused});
    }
    /// A sync that has failed is not tried again (rule: failed-sync-is-final).
    void fail(failure why) {
        if (failed_) return;
        failed_ = std::move(why);
        mark_due_ = instant::max();
        waiters_.give_up();
        if (on_open_) post(std::exchange(on_open_, {}), failed_);
        else if (is_open_ && opened_at_ <= waiters_.durable() && on_failure_)
            post(std::exchange(on_failure_, {}), failed_);
    }
    void on_closed() {
        on_failure_ = {};
        fail({errc::not_running, "the log of the host was closed"});
        answer_callers();
        is_open_ = false;
        is_closed_ = true;
        journal_ = journal{{}};
        waiters_.resume();
        for (auto& done : on_close_) link_.post(std::move(done));
        link_.release();
    }

    // ---- those who wait

    void post(std::function<void(failure)> done, failure result) {
        link_.post([done = std::move(done), result = std::move(result)] { done(result); });
    }
    void answer_callers() {
        for (; !callers_.empty() && (failed_ || callers_.front().first <= waiters_.durable());
             callers_.pop_front())
            post(std::move(callers_.front().second), failed_);
    }
    void remove_snapshots() {
        if (!is_open_ || failed_ || disk_.call() == disk_call::close) return;
        if (directories_.begin_removal(waiters_.durable())) start_job(removal_lane);
    }

    /// The context is gone, or the log is closed: drops all that belongs to the context.
    void on_context_gone() {
        is_closed_ = true;
        if (!failed_) failed_ = {errc::not_running, "the host's execution context was destroyed"};
        link_.cut();
        link_.release();
        alarm_.close();
        signal_.close();
        // Moved out first: the destruction of a handler may run code that comes back here.
        auto const handlers =
            std::tuple{std::exchange(waiters_, {}),  std::exchange(callers_, {}),
                       std::exchange(on_open_, {}),  std::exchange(on_failure_, {}),
                       std::exchange(on_close_, {}), calls_.take_unused()};
    }

    settings settings_;
    driver::context_link<executor_type> link_;
    driver::store_lane<wal_type> disk_;
    journal journal_;
    replica_directories<files_type> directories_;
    host_disk<files_type> space_;
    shared_type_record<files_type> types_;
    driver::alarm<typename Policies::clock::template timer<strand_type>> alarm_;
    signal_type signal_;
    disk_watch watch_{settings_.election_timeout};
    disk_watch types_watch_{settings_.election_timeout};
    blocking_calls calls_;
    job_queue short_jobs_{settings_.snapshot_jobs_max};
    job_queue long_jobs_{settings_.snapshot_jobs_max};
    boost::intrusive_ptr<driver::job_memory> job_memory_{new driver::job_memory};
    work_progress progress_;  ///< of the opening

    node_id id_;
    cluster_id name_;
    incarnation store_;
    start_number start_;
    std::string note_;

    log_index opened_at_;  ///< the log counts as opened when this entry is durable
    instant mark_due_ = instant::max();
    bool is_scheduled_ = false;
    bool is_open_ = false;
    bool is_stopping_ = false;
    bool is_closed_ = false;
    failure failed_;

    sync_waiters waiters_;
    std::deque<std::pair<log_index, std::function<void(failure)>>> callers_;
    std::function<void(failure)> on_open_;
    std::function<void(failure)> on_failure_;
    std::vector<std::function<void()>> on_close_;

    mutable std::mutex figures_guard_;
    log_figures figures_;
};

}  // namespace quorate::inline v1::hosting

#endif
