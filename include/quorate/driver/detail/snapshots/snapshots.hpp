// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOTS_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOTS_HPP

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/core/detail/installation.hpp>
#include <quorate/core/detail/stall.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/announcer.hpp>
#include <quorate/driver/detail/blocking_job.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/machine/machine_lane.hpp>
#include <quorate/driver/detail/machine/witness_turn.hpp>
#include <quorate/driver/detail/own_store/database_compaction.hpp>
#include <quorate/driver/detail/own_store/store_history.hpp>
#include <quorate/driver/detail/pump.hpp>
#include <quorate/driver/detail/recovery/index_skip.hpp>
#include <quorate/driver/detail/recovery/quarantine.hpp>
#include <quorate/driver/detail/rules_of.hpp>
#include <quorate/driver/detail/snapshots/compaction_facts.hpp>
#include <quorate/driver/detail/snapshots/compaction_strategy.hpp>
#include <quorate/driver/detail/snapshots/divergence_monitor.hpp>
#include <quorate/driver/detail/snapshots/durability.hpp>
#include <quorate/driver/detail/snapshots/load_strategy.hpp>
#include <quorate/driver/detail/snapshots/outgoing_snapshots.hpp>
#include <quorate/driver/detail/snapshots/pause_warning.hpp>
#include <quorate/driver/detail/snapshots/snapshot_failures.hpp>
#include <quorate/driver/detail/snapshots/snapshot_maker.hpp>
#include <quorate/driver/detail/snapshots/snapshot_readers.hpp>
#include <quorate/driver/detail/snapshots/snapshot_receiver.hpp>
#include <quorate/driver/detail/snapshots/snapshot_rejections.hpp>
#include <quorate/driver/detail/snapshots/snapshot_schedule.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/driver/detail/snapshots/snapshot_space.hpp>
#include <quorate/driver/detail/snapshots/state_types.hpp>
#include <quorate/driver/detail/start/bootstrapping.hpp>
#include <quorate/driver/detail/start/directories.hpp>
#include <quorate/driver/detail/waiters/snapshot_waiters.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/errc.hpp>
#include <quorate/message.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/status.hpp>
#include <quorate/observer.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::driver {

/// What a node does with snapshots: it begins with one, makes its own, cuts the log behind them,
/// fetches one if it lacks too much of the log, and sends its own to others. The core decides what
/// is fetched and how far the log is cut. Used on the node's strand, but for `restore` and `run`.
template <class Policies, class Network>
class snapshots {
    using pump_type = pump<Policies, Network>;
    using announcer_type = announcer<typename Policies::observer>;
    static constexpr bool is_hosted = driver::is_hosted<Policies>;

public:
    snapshots(pump_type& pump, Network& network, announcer_type& says,
              node_options<Policies>& options, machine_lane<Policies>& machine)
        : pump_{pump},
          network_{network},
          says_{says},
          options_{options},
          machine_{machine},
          loading_{machine.traits()},
          space_{options.core.election_timeout, storage_of(options, machine.traits())},
          history_{make_history(options, machine.traits())},
          shelf_{take_options(options)},
          compaction_{compaction_strategy::choose(options, machine.hosted())},
          receiver_{shelf_, options.witness} {
        if (history()) shelf_.attach(*history_);
    }

    /// Loads the machine, after the log is opened and on the same thread. The snapshots of
    /// the cluster `given_up`, if any, are removed.
    [[gnu::cold]] failure restore(recovered_log& log, cluster_id given_up) {
        auto& progress = says_.board().opening();
        return guarded("the snapshot store", [&] {
            auto bad = shelf_.restore(log, machine_.hosted(), progress, options_.replace_data);
            // No later save compares a database's shared files with this snapshot.
            if (!bad && !compaction_.has_regular_snapshots() && machine_.traits().linking)
                bad = shelf_.verify_shared_files(progress);
            // An interrupted skip may have left a snapshot.
            if (!bad && is_freshly_recovered(log)) shelf_.remove_after(log.last);
            if (!is_hosted && !bad && given_up) bad = shelf_.remove_restored(given_up);
            return bad || !was_cut_off(log) ? bad : shelf_.remove_imports();
        });
    }
    /// Null unless the machine has a store of its own, and the node a directory.
    store_history* history() const { return !is_hosted && history_ ? &*history_ : nullptr; }
    /// Fails if the log would outlive the snapshots. Call it before the log is opened.
    [[gnu::cold]] failure check_durability() {
        if constexpr (is_hosted) return {};
        else
            return shelf_.use([this](auto const& store) {
                return driver::check_durability<typename Policies::log_store>(options_.store,
                                                                              store);
            });
    }
    /// See snapshot_shelf.
    std::optional<log_base> const& anew() const { return shelf_.anew(); }
    /// After `restore`: the last entry that the state of the machine includes.
    log_index restored_index() const { return shelf_.restored_index(); }
    std::uint64_t payload_bytes() const { return shelf_.payload_bytes(); }
    /// Goes on with what was restored, and this log. Gives the newest snapshot, and how far the
    /// machine has come by itself, if it was not loaded.
    std::pair<snapshot_id, log_index> begin(recovered_log const& log) {
        auto const& [newest, older] = shelf_.restored();
        schedule().begin(newest, older);
        schedule().found_log(log.bytes, log.last, shelf_.held());
        compaction_.start(log.base.index, shelf_.has_found_damage());
        if (history() && history_->is_refuted())
            report_difference(newest.at.index,
                              "a snapshot of this node has loaded with another state_digest, and "
                              "its snapshot_version has not changed since: see doc/repair.md");
        return {newest, shelf_.held()};
    }

    /// After the core has started: lets the leader compare the newest snapshot. Otherwise
    /// restarts would end a quarantine (rule: odd-replicas-serve-nothing).
    [[gnu::cold]] void report_loaded_state() { report_state(shelf_.loaded_report()); }
    /// After the core has started (rule: installation-is-resumed).
    [[gnu::cold]] void resume_installation() {
        auto const& what = shelf_.interrupted();
        if (!what.at.index) return;
        auto const& head = shelf_.interrupted_head();
        failure bad;
        auto there = decode_configurations<rules_of<Policies>>(head.base.configurations, bad);
        if (bad) return pump_.fail(std::move(bad));
        machine_.start_at(what.at.index, {there.back().value.era, head.payload_bytes});
        start_from(what);
        pump_.step([&](auto& core, auto& effects) {
            core.resume_installation(what, std::move(there), effects);
        });
    }

    /// Whether states would be compared, if the machine had kept its `payload_bytes`.
    bool has_lost_count() const {
        return is_comparable() && shelf_.held() && payload_bytes() == 0 &&
               machine_.past().era.level != 0;
    }

    /// Saves the machine as the state at `base`. While the log is empty, the caller takes the
    /// result from `maker`, and passes it to `start_from`.
    [[gnu::cold]] void begin_saving(log_base base, cluster_id cluster) {
        auto const& traits = machine_.traits();
        snapshot_head head;
        head.base = std::move(base);
        head.cluster = cluster;
        describe_state(traits, machine_.past().era.level, head);
        head.chunk_bytes = chunk_bytes();
        head.payload_bytes = machine_.past().payload_bytes;
        get_or_make_maker().begin(std::move(head), pump_.now(), compaction_.predecessor());
        machine_.rest(maker_->uses_machine());
    }
    snapshot_maker<Policies>& maker() { return *maker_; }
    void start_from(snapshot_id const& only) { schedule().begin(only, {}); }

    /// How far the state of the machine has really come.
    log_index applied() const {
        return loading_.is_loading() ? loading_.load().applied() : machine_.applied();
    }

    /// What this node has found out as a leader. Nothing if equal states may have other digests.
    std::span<state_finding const> findings() const {
        if (!machine_.traits().has_exact_digest) return {};
        return divergence_.findings();
    }
    void report_difference(log_index at, std::string const& text) {
        divergence_.report(at, text, says_);
    }

    // ---- callers

    void on(requests::snapshot& r, error_code const& why_not) {
        if (r.need != compaction_need::none) return compact_early(r.need);
        if (why_not) return complete(r.op, why_not, snapshot_report{});
        callers_.add({std::move(r.op), r.id});
        if (space_.is_save_refused()) schedule().end_pause();  // another refusal costs nothing
        schedule().ask();
    }
    void on(requests::lend& r, error_code const& why_not) {
        if (options_.witness)
            return complete(r.op, as_error_code(errc::not_leader, witness_refusal), nullptr);
        if (why_not) return complete(r.op, why_not, nullptr);
        if (is_quarantined()) return complete(r.op, quarantine_error(), nullptr);
        readers_.add(shelf_, {std::move(r.op), r.id, r.from});
    }
    void cancel(std::uint64_t id) {
        callers_.cancel(id);
        readers_.cancel(id);
    }
    /// The node stops. If it was still being opened, this ends soon.
    [[gnu::cold]] void end() {
        is_stopped_ = true;
        says_.board().opening().must_end = true;
        if (maker_) maker_->stop();
        receiver_.stop();
        space_.release();
        callers_.end_all(as_error_code(errc::not_running));
        readers_.end_all(as_error_code(errc::not_running));
        snapshot_status rest;  // it does nothing with snapshots any more
        rest.newest = shown().newest;
        rest.bytes = shown().bytes;
        says_.board().set(&node_status::snapshots, std::move(rest));
    }
    /// Lets a snapshot that another thread is saving fail soon.
    void interrupt() {
        if (maker_) maker_->stop();
    }
    void drop() {
        callers_.drop();
        readers_.drop();
    }

    /// A question for a chunk, or an answer. It waits for `settle`.
    void on_parcel(parcel&& p) { chunks_.push_back(std::move(p)); }

    // ---- when space is short

    /// Call it before `settle` if the disk is measured.
    void reserve_from(space_monitor& disk) { space_.attach(disk); }
    void compact_early(compaction_need need) { compaction_.ask(need); }
    /// Call it before `settle` if the log has a limit.
    void bound_log(log_quota log) {
        compaction_.set_log_limit(log);
        if (!log.is_nearly_reached()) return;
        if (is_at_work() && compaction_.on_log_nearly_full(log, progress())) leave_slowest();
    }
    /// The bytes of the snapshots that will be deleted after use.
    std::uint64_t temporary_bytes() const { return space_.copies(); }
    /// Of the snapshot that is being saved.
    std::uint64_t bytes_saved() const { return maker_ ? maker_->bytes_saved() : 0; }
    bool is_receiving() const { return receiver_.wanted().has_value(); }
    std::uint64_t bytes_needed() const {
        return compaction_.bytes_needed(activity(), machine_.applied_bytes());
    }

    // ---- in each batch that is not routine, before the disk and the machine get their work

    /// True if a snapshot has replaced the state of the machine.
    bool settle() {
        if (!is_at_work()) return false;
        auto const& raft = *pump_.raft();
        if (auto const r = pump_.take_fetch(); r && !repeat_rejection(*r))
            if (space_.may_fetch(space_.remaining_transfer(r->what.digest.bytes, 0, contents()),
                                 pump_.now()))
                receiver_.fetch(*r);
        for (auto& p : std::exchange(chunks_, {})) {
            if (std::holds_alternative<messages::chunk_request>(p.message.body))
                take_request(p.message);
            else take_chunk(std::move(p));
        }
        for (auto const& s : pump_.take_saved()) {
            divergence_.compare_own(raft.self(), says_);
            divergence_.compare(s.who, s.what, says_);
        }
        bool const is_replaced = install();
        update_reservations();
        receiver_.ask(raft, network_, pump_.now());
        if constexpr (can_rest<Policies>) note_queues();
        if (auto const& r = receiver_.wanted())
            pump_.step([&](auto& core, auto&) {
                auto const more = receiver_.other_progress();
                core.fetched(receiver_.done() + more, 2 * r->what.digest.bytes + more, pump_.now());
            });
        // A member that receives a snapshot may have kept the log from being cut.
        bool const is_held = raft.base().index < cut_to();
        if (schedule().is_held_too_long(is_held, machine_.applied_bytes())) leave_slowest();
        if (is_held) cut_log();
        schedule().applied(machine_.applied(), raft.last_index());
        outgoing_.expire(pump_.now());
        if (auto* const database = compaction_.database()) settle_database(*database);
        else if (is_hosted) drop_outdated_fetch();
        replace_untyped_snapshot();
        pass_missed_point();
        take_early_step();
        // A clean stop can be resumed only at an entry that the log keeps.
        machine_.stay_within_disk(machine_.traits().resumes || (!is_saving() && is_due()));
        show();
        return is_replaced;
    }

    /// After `settle`: how many more bytes the machine can apply before there is work here, unless
    /// `begin` starts a job or the machine reaches a point.
    std::uint64_t idle_bytes() const {
        if (!is_at_work() || awaits_skip()) return 0;
        auto const bytes = compaction_.idle_bytes(progress(), machine_.has_points());
        if (bytes == 0 || is_busy() || is_saving() || is_receiving() || is_due()) return 0;
        if (rests_since_ != instant::max() || outgoing_.is_sending(pump_.now()) ||
            readers_.is_lending())
            return 0;
        return deadline() == instant::max() ? bytes : 0;
    }

    // ---- jobs

    bool begin(lane which) {
        if (!is_at_work())
            return which == lane::save && maker_ && maker_->must_finish() && maker_->start_job();
        if (which == lane::fetch) return begin_fetch_job();
        if (which == lane::send) return outgoing_.begin(pump_.now());
        if (which == lane::lend)
            return readers_.begin(shelf_, schedule().newest(), check_rate(), pump_.now());
        return begin_save_job();
    }
    /// The job that has just begun goes to a host's queue. Returns whether it takes long, because
    /// it saves or loads a state of several chunks.
    bool queue(lane which) {
        set_queued(which, true);
        if (which == lane::fetch) return receiver_.loads_large_state();
        return which == lane::save && save_lane_job() == job::snapshot &&
               maker_->handles_whole_state() && has_large_state();
    }
    bool has_large_state() const { return compaction_.has_large_state(chunk_bytes()); }
    /// Of the job that has just begun, until its `end`; null if that lane never calls the machine.
    work_progress const* progress_of(lane which) const {
        static constexpr work_progress unknown;
        if (which == lane::save)
            return save_lane_job() == job::snapshot ? &maker_->progress() : &unknown;
        return which == lane::fetch ? &receiver_.progress() : nullptr;
    }
    void run(lane which) {
        if constexpr (is_hosted) set_queued(which, false);
        if (which == lane::save) run_save_job();
        else if (which == lane::fetch) receiver_.run(machine_.hosted());
        else if (which == lane::send) outgoing_.run();
        else readers_.run();
    }
    void end(lane which) {
        if (which == lane::save) return end_save_job();
        if (which == lane::fetch) return end_fetch_job();
        if (which == lane::lend) return lose(readers_.end(pump_.now()));
        auto const read = outgoing_.end(pump_, network_);
        if (!outgoing_.has_receivers()) receiver_.tidy();
        lose(read);
    }
    /// Whether the job that has just begun in the lane `save` needs the machine for itself.
    bool uses_machine() const {
        return loading_.is_loading() || (maker_ && maker_->uses_machine());
    }
    /// Whether the job that has just begun may call a function of the program's state machine.
    bool calls_program(lane which) const {
        if (which == lane::fetch) return receiver_.calls_machine();
        if (which != lane::save) return which != lane::send && which != lane::lend;
        return save_lane_job() != job::snapshot || maker_->calls_program(machine_.hosted());
    }
    bool is_saving() const { return maker_ && maker_->is_busy(); }
    bool cannot_save() const { return failures_.cannot_save(); }
    /// Is a job under way, in any lane?
    bool is_busy() const {
        return (maker_ && (maker_->runs() || maker_->must_finish())) || receiver_.is_busy() ||
               outgoing_.is_busy() || readers_.is_busy() || compaction_.is_syncing() ||
               (loading_.is_loading() && loading_.load().runs());
    }
    instant deadline() const {
        auto at = outgoing_.deadline();
        if constexpr (can_rest<Policies>) {
            at = std::min(at, compaction_.postponed_until(pump_.now(), machine_.applied_bytes()));
            at = std::min(at, space_.deadline(pump_.now()));
            at = std::min(at, readers_.deadline(schedule().newest(), pump_.now()));
        }
        if (auto const* database = compaction_.database())
            at = std::min(at, database->deadline(pump_.now(), failure_expiry()));
        return at;
    }
    void release_memory() {
        shelf_.end_start();
        if (!is_saving()) maker_.reset();
        outgoing_.release_memory(pump_.now());
        readers_.release_memory();
        callers_.release_memory();
    }

private:
    /// A host's replica gives them up to save memory. Any other node checks them at its start.
    static decltype(auto) take_options(node_options<Policies>& options) {
        if constexpr (is_hosted) return std::move(options.snapshots);
        else return std::as_const(options.snapshots);
    }
    snapshot_schedule& schedule() { return compaction_.schedule(); }
    snapshot_schedule const& schedule() const { return compaction_.schedule(); }
    snapshot_maker<Policies>& get_or_make_maker() {
        auto const& traits = machine_.traits();
        auto const place = is_hosted || options_.disk   ? saving_place::disk
                           : traits.is_saved_by_library ? saving_place::own_thread
                                                        : saving_place::executor;
        return maker_.get_or_make(shelf_, traits.freezes, place);
    }
    log_progress progress() const {
        auto const& raft = *pump_.raft();
        return {pump_.now(), raft.base().index, raft.stable_index(), machine_.applied(),
                machine_.applied_bytes()};
    }
    snapshot_activity activity() const {
        return {is_saving(), maker_ && maker_->is_verifying(), bytes_saved(),
                receiver_.is_tidy(kept())};
    }
    kept_snapshots kept() const {
        return compaction_.kept(pump_.raft()->stable_index(), is_saving());
    }
    static constexpr std::uint32_t chunk_bytes() {
        using store = typename Policies::snapshot_store;
        if constexpr (requires { store::chunk_bytes; }) return store::chunk_bytes;
        else return snapshot_stores::chunk_bytes_default;
    }
    void set_queued(lane which, bool is_queued) {
        if (which == lane::fetch) is_fetch_queued_ = is_queued;
        if (which == lane::send) outgoing_.set_queued(is_queued);
        if (which == lane::save && compaction_.database())
            compaction_.database()->set_queued(is_queued);
    }
    /// A transfer that waits for other groups has not stalled (rule: waiting-is-not-a-timeout).
    void note_queues() {
        receiver_.note_queued(is_fetch_queued_, pump_.now(), options_.core.election_timeout);
        pump_.note_queued_snapshots([this](node_id to) {
            return outgoing_.is_queued() || network_.host().is_snapshot_queued(to);
        });
    }
    bool is_at_work() const { return pump_.works() && !is_stopped_; }
    bool is_quarantined() const { return says_.board().now().quarantined.has_value(); }
    bool waits_for_space() const { return pump_.now() < space_.save_at(); }
    /// Until then, the node makes no other snapshot, and keeps its log.
    bool awaits_skip() const { return pump_.raft()->awaits_skip(); }
    bool is_due() const {
        if (waits_for_space()) return false;
        if (awaits_skip())
            return machine_.applied() == pump_.raft()->last_index() &&
                   schedule().may_begin(pump_.now());
        return machine_.is_at_point() ||
               schedule().is_due(machine_.applied_bytes(), pump_.now(), machine_.has_points());
    }
    /// The machine rests at a point until its state is being saved. It does not wait for another
    /// snapshot, a disk that is full, or one that lags: then this point has no snapshot here.
    void pass_missed_point() {
        machine_.save_each(schedule().spacing());
        if (!machine_.is_at_point()) {
            rests_since_ = instant::max();
            return;
        }
        if (rests_since_ == instant::max()) rests_since_ = pump_.now();
        bool const is_late =
            awaits_skip() || rests_since_ + options_.core.heartbeat_interval <= pump_.now();
        if (!is_late && !is_saving() && !waits_for_space() && schedule().may_begin(pump_.now()) &&
            receiver_.is_tidy(kept()))
            return;
        machine_.pass_point();
    }
    bool is_comparable() const {
        return machine_.traits().is_comparable() && compaction_.has_regular_snapshots();
    }
    void report_state(messages::state_report const& state) {
        if (!state.at) return;
        divergence_.on_saved(state);
        pump_.step([&](auto& core, auto&) { core.saved(state); });
        if (pump_.raft()->current_role() == role::leader)
            divergence_.compare_own(pump_.raft()->self(), says_);
    }

    // ---- the lane `save`

    /// A snapshot's jobs are those of the maker: it saves, imports or verifies.
    enum class job : std::uint8_t { load, sync, snapshot };
    /// The job that runs in the lane, or has the first claim to it. Constant while a job runs.
    job save_lane_job() const {
        if (loading_.is_loading()) return job::load;
        return compaction_.is_syncing() ? job::sync : job::snapshot;
    }
    bool begin_save_job() {
        switch (save_lane_job()) {
            case job::load: return loading_.load().begin(pump_.raft()->stable_index());
            case job::sync: return false;
            case job::snapshot: break;
        }
        if (!is_hosted && is_saving() && !pump_.raft()->last_index()) return begin_import_job();
        if (begin_sync()) return true;
        // Old snapshots are removed first, or they would pile up on a slow disk.
        if (!is_saving() && is_due() && receiver_.is_tidy(kept())) begin_snapshot();
        return maker_ && maker_->start_job();
    }
    void run_save_job() {
        auto& machine = machine_.hosted();
        switch (save_lane_job()) {
            case job::load:
                if constexpr (!is_hosted) loading_.load().run(shelf_, machine);
                return;
            case job::sync:
                return compaction_.database()->run_sync(machine,
                                                        [&] { return sync_directories(); });
            case job::snapshot: return maker_->run(machine, machine_.stopwatch());
        }
    }
    void end_save_job() {
        switch (save_lane_job()) {
            case job::load:
                if constexpr (!is_hosted) end_load();
                return;
            case job::sync: return end_sync();
            case job::snapshot: return maker_->is_verifying() ? end_verifying() : end_snapshot();
        }
    }

    // ---- loaded states with another digest (rule: loads-match-the-digest)

    /// True if this snapshot would only be rejected again.
    bool repeat_rejection(core::fetch_request const& r) {
        if (!r.what.at.index || r.what != receiver_.rejected()) return false;
        network_.send(snapshot_rejections::report(*pump_.raft(), r));
        return true;
    }
    void end_load() {
        auto const load = loading_.take_load();
        if (auto const r = load->rejected(); r && is_at_work())
            network_.send(snapshot_rejections::report(*pump_.raft(), *r));
        load->end(pump_, machine_, says_);
    }

    std::uint64_t check_rate() const {
        return machine_.traits().linking ? options_.check_bytes_per_second : 0;
    }
    /// This snapshot cannot be read (rule: damaged-snapshot-is-replaced).
    void lose(std::pair<snapshot_id, failure> const& unreadable) {
        auto const& [what, bad] = unreadable;
        if (!bad || bad.code == errc::store_shortage || !compaction_.lose(what)) return;
        if (machine_.traits().linking &&
            (bad.code == errc::store_corrupt || bad.code == errc::store_io))
            return pump_.fail(shared_damage(bad.text));
        says_.warn(failures_.on_unreadable(bad, pump_.now()));
    }
    snapshot_status const& shown() const { return says_.board().now().snapshots; }
    /// Tells the status, if it has changed.
    void show() {
        snapshot_status now;
        now.newest = schedule().newest().at.index;
        now.bytes = compaction_.state_bytes();
        now.saved = bytes_saved();
        receiver_.describe(now);
        failures_.describe(now);
        now.differences = divergence_.differences();
        outgoing_.describe(now);
        if (!machine_.is_busy() && machine_.applied() && !options_.witness) {
            bool const not_compared = !is_comparable() || machine_.past().payload_bytes == 0;
            if (not_compared != says_.board().now().not_compared)
                says_.board().set(&node_status::not_compared, not_compared);
        }
        if (now != shown()) says_.board().set(&node_status::snapshots, std::move(now));
    }
    /// Only what the disk holds may be in a snapshot, and the machine must be between two turns.
    void begin_snapshot() {
        auto const& raft = *pump_.raft();
        auto const at = machine_.applied();
        if (machine_.is_busy() || raft.stable_index() < at || receiver_.removes_uninstalled() ||
            receiver_.is_guarding())
            return;
        bool const is_short = is_hosted && space_.would_be_low(bytes_needed());
        snapshot_space::verdict room;
        if (schedule().newest().at.index < at)
            room = space_.reserve_save(bytes_needed(), compaction_.has_regular_snapshots(),
                                       pump_.now());
        machine_.pass_point();
        if (room.must_wait) return schedule().hurry();
        if (schedule().begun(machine_.applied_bytes())) callers_.on_begun();
        if (room.missing != 0) {
            fail_save(lack_of_space(room.missing));
            return show();
        }
        compaction_.hold_snapshot(pump_.now());
        if (at <= schedule().newest().at.index) {
            schedule().taken(schedule().newest());  // only marks have come
            return callers_.on_ended(errc::ok, newest_report({}));
        }
        auto base = raft.base_at(at);
        if (awaits_skip()) {
            base.at = skipped_after_recovery<typename Policies::terms>(base.at);
            base.configurations = {{base.at, base.configurations.back().payload}};
            machine_.await_state(true);
        }
        begin_saving(std::move(base), network_.cluster());
        maker_->limit_to(room.bytes_max);
        compaction_.on_save_begun(is_short && !machine_.traits().linking);
    }
    void end_snapshot() {
        bool const is_over = maker_->end_job();
        machine_.rest(maker_->uses_machine());
        if (!is_over || !pump_.raft()->last_index()) return;
        compaction_.hold_snapshot(pump_.now());
        auto const now = pump_.now();
        lose(maker_->take_damage());  // it must not count when the log is cut
        if (awaits_skip()) machine_.await_state(false);
        if (auto const bad = maker_->take_failure()) return fail_save(bad);
        failures_.clear();
        if (awaits_skip()) skip();
        else if (schedule().taken(maker_->made())) cut_log();
        report_state(maker_->report(machine_.traits()));
        auto const report = newest_report(now - maker_->since());
        compaction_.on_saved(now, report.took);
        says_.tell(events::snapshot_made{report});
        warn_of_pause();
        callers_.on_ended(errc::ok, report);
    }
    /// The snapshot of a recovered node is durable, and replaces its log. The machine stays.
    [[gnu::cold]] void skip() {
        if (!is_at_work()) return;
        auto const made = maker_->made();
        failure bad;
        auto there =
            decode_configurations<rules_of<Policies>>(maker_->head().base.configurations, bad);
        if (bad) return pump_.fail(std::move(bad));
        pump_.step([&](auto& core, auto& effects) {
            core.skip_to(made, std::move(there), pump_.now(), effects);
        });
        machine_.skip_to(made.at.index);
        schedule().taken(made);
        compaction_.on_installed(made, machine_.applied_bytes());
        if (auto* const database = compaction_.database()) database->on_skipped(made.at.index);
    }
    void warn_of_pause() {
        if (options_.witness || !pause_warning::applies_to(machine_.traits())) return;
        if (auto const text = pause_warning_.after(maker_->pause()); !text.empty())
            says_.tell(events::machine_warning{{text}, options_.id});
    }
    [[gnu::cold]] void fail_save(failure const& bad) {
        failures_.count_failed_save(bad.code);
        schedule().failed(pump_.now());
        bool const is_full = bad.code == errc::store_full;
        if (is_full) receiver_.make_room();
        callers_.on_ended(bad.code, {}, is_full ? bad.text.c_str() : "");
        if (!pump_.works()) return;
        says_.warn(
            failures_.on_failed("no snapshot was made: ", bad, pump_.now(), schedule().pause()));
    }
    [[gnu::cold]] void fail_transfer(failure const& bad) {
        // The leader offers one all the while, and the core takes it after this time.
        duration pause = core::stall_timeouts * options_.core.election_timeout;
        if (bad.code == errc::store_full) {
            // The received part stays if the transfer may fit once other copies have ended.
            if (!space_.is_transfer_refused() || !space_.is_disk_contended()) receiver_.make_room();
            pause = space_.pause_transfers(pause, pump_.now());
        }
        says_.warn(failures_.on_failed("no snapshot was received: ", bad, pump_.now(), pause));
    }
    /// Without a new snapshot after the upgrade, a quiet cluster might never record its types.
    void replace_untyped_snapshot() {
        if (!machine_.traits().state || machine_.is_busy()) return;
        if (!records_state_types(machine_.traits(), machine_.past().era.level))
            has_untyped_snapshot_ = schedule().newest().at.index || is_saving();
        else if (std::exchange(has_untyped_snapshot_, false)) schedule().ask();
    }
    void take_early_step() {
        auto& regular = compaction_.regular();
        if (!regular.has_early_step() || is_saving() || loading_.is_loading() || is_due()) return;
        if (regular.take_early_step(schedule(), progress()))
            get_or_make_maker().begin_verifying(schedule().newest());
    }
    /// The log relies only on a snapshot that is intact (rule: damaged-snapshot-is-replaced).
    void end_verifying() {
        maker_->end_job();
        auto const read = maker_->take_damage();
        if (!is_at_work()) return;  // the reading may have ended early
        if (read.second) {
            schedule().failed(pump_.now());
            return lose(read);
        }
        schedule().keep_only(read.first);
        cut_log();
    }
    snapshot_report newest_report(duration took) const {
        auto const& newest = schedule().newest();
        return {newest.at, newest.digest.bytes, took};
    }
    void take_request(message const& m) {
        if (is_quarantined()) return;
        auto const& snapshot = std::get<messages::chunk_request>(m.body).snapshot;
        auto const taken = outgoing_.take(m, *pump_.raft(), shelf_, options_, pump_.now());
        if (taken.needed_until) schedule().sends(snapshot, *taken.needed_until);
        if (taken.rejection.empty()) return;
        shelf_.note_rejected(machine_.traits());
        report_difference(snapshot.at.index, taken.rejection);
    }
    void take_chunk(parcel&& p) {
        receiver_.take(std::move(p), pump_.raft()->start(), pump_.now(),
                       options_.core.election_timeout / 2);
    }
    [[gnu::cold]] void leave_slowest() {
        auto const slow =
            pump_.step([&](auto& core, auto&) { return core.leave_slowest(pump_.now()); });
        if (slow) says_.notice(snapshot_failures::notice_of(*slow));
    }
    log_index cut_to() const { return compaction_.compaction_index(machine_.applied()); }
    void cut_log() {
        pump_.step([&](auto& core, auto& effects) {
            core.snapshot_taken(schedule().newest(), cut_to(), pump_.now(), effects);
        });
    }

    // ---- reservations (rule: copies-reserve-their-bytes)

    [[gnu::cold]] static snapshot_space::storage storage_of(node_options<Policies> const& options,
                                                            machine_traits const& machine) {
        return {is_hosted, machine.is_durable, machine.linking != nullptr, machine.loads_in_place,
                driver::has_separate_snapshots(options)};
    }
    snapshot_space::contents contents() const {
        return {!pump_.raft()->last_index(), compaction_.state_bytes()};
    }
    [[gnu::cold]] bool begin_import_job() {
        auto const room = space_.reserve_import();
        if (room.must_wait || !maker_->start_job()) return false;
        maker_->limit_to(room.bytes_max);
        return true;
    }
    bool begin_fetch_job() {
        auto const& raft = *pump_.raft();
        auto const pause = loading_.next_pause(receiver_);
        if (pause != load_strategy<Policies>::pause::none &&
            (machine_.is_busy() || machine_.is_checking() || is_saving() ||
             compaction_.is_syncing()))
            return false;
        // A log in repair may need a snapshot beyond its end.
        bool const keeps_later = !space_.is_transfer_refused() || raft.is_repairing();
        if (!receiver_.begin(kept(), keeps_later ? std::nullopt : std::optional{raft.last_index()}))
            return false;
        load_strategy<Policies>::begin_fetch(pause, receiver_, machine_, raft);
        return true;
    }
    void end_fetch_job() {
        auto const wanted = receiver_.wanted() ? *receiver_.wanted() : core::fetch_request{};
        auto ended = load_strategy<Policies>::end_fetch(receiver_, machine_);
        if (!ended.error) return;
        if (is_at_work() && repeat_rejection(wanted))
            report_difference(wanted.what.at.index, ended.error.text);
        if (ended.is_fatal) pump_.fail(std::move(ended.error));
        else fail_transfer(ended.error);
    }
    void count_copies() {
        auto const now = activity();
        unlisted_snapshots const others{
            .received_bytes = std::min(receiver_.open_bytes(), receiver_.done()),
            .unremoved_bytes = now.is_tidy ? receiver_.unremoved_bytes() : 0,
            .is_sent = receiver_.has_unremoved() && outgoing_.is_sending(pump_.now()),
            .last_count = space_.copies()};
        space_.set_copies(compaction_.count_copies(now, others));
    }
    void update_reservations() {
        if (is_saving()) {
            space_.on_saved(maker_->bytes_written());
            maker_->limit_to(space_.save_bytes_max());
        } else {
            space_.on_save_ended();
        }
        if (compaction_.has_copies()) count_copies();
        if (auto const missing = space_.update_transfer(receiver_, contents(), pump_.now()))
            fail_transfer(lack_of_space(missing));
    }

    // ---- a database that takes the place of regular snapshots (rule: sync-precedes-compaction)

    bool begin_sync() {
        auto* const database = compaction_.database();
        // A loaded machine may be committed after this sync, and be older.
        if (!database || awaits_skip() || is_saving() || is_due() || receiver_.has_machine())
            return false;
        return database->begin_sync_if_due(schedule(), progress(), pump_.raft()->state().log,
                                           machine_);
    }
    failure sync_directories() {
        if constexpr (!is_hosted) return {};
        else
            return guarded("the file policy",
                           [&] { return Policies::sync_machine_directories(options_); });
    }
    void end_sync() {
        auto bad = compaction_.database()->end_sync();
        machine_.rest(false);
        if (bad && is_at_work()) pump_.fail(std::move(bad));
    }
    /// The log has overtaken the transfer, so nothing would repeat a lost request, and the replica
    /// would count as lagging for ever. A database would commit a state that its log may not reach.
    void drop_outdated_fetch() {
        if (auto const& r = receiver_.wanted(); r && r->what.at.index <= machine_.applied())
            receiver_.settled();
    }
    core::member_needs needs_of_members() {
        return pump_.step([&](auto& core, auto&) { return core.needs_of_members(pump_.now()); });
    }
    void settle_database(database_compaction& database) {
        drop_outdated_fetch();
        auto const& fetch = receiver_.wanted();
        database.observe(progress(), fetch ? fetch->what.at.index : log_index{},
                         pump_.has_stranded_member());
        auto const members = needs_of_members();
        auto const next = database.compact(schedule(), progress(), members,
                                           {outgoing_.has_receivers(), readers_.is_lending()});
        if (next.leaves_slowest) leave_slowest();
        pump_.step([&](auto& core, auto& effects) {
            if (!schedule().newest().at.index) core.forget_snapshot(compaction_.state_bytes());
            core.machine_synced(next.compact_to, effects);
        });
        auto const remaining = needs_of_members();  // the compaction may have changed them
        if (database.save_for(remaining, schedule(), activity(), waits_for_space()))
            pump_.step([](auto& core, auto&) { core.note_saving(); });
        if (failure_expiry() <= pump_.now() && !is_saving() && !is_receiving()) failures_.clear();
        if (database.take_removal(receiver_.has_unremoved(), pump_.now())) receiver_.tidy();
    }
    /// No regular snapshot clears a failure from the status, so it goes if nobody has tried again.
    instant failure_expiry() const { return failures_.overdue_at(options_.core.election_timeout); }

    /// The machine that was loaded goes to work, if the core says so. True if it does.
    bool install() {
        auto const* const head = receiver_.loaded();
        if (!head || machine_.is_busy() || (maker_ && maker_->uses_machine())) return false;
        if (machine_.is_checking() || compaction_.is_syncing() ||
            !loading_.may_install(is_saving()))
            return false;
        failure bad;
        auto there = decode_configurations<rules_of<Policies>>(head->base.configurations, bad);
        if (bad) return pump_.fail(std::move(bad)), false;
        auto const from = receiver_.wanted()->from;
        auto const what = receiver_.stored();
        auto const era = there.back().value.era;
        auto const how = pump_.step([&](auto& core, auto& effects) {
            return core.installed(what, std::move(there), pump_.now(), effects);
        });
        if (how == core::installation::replaces) {
            loading_.install(receiver_, machine_, log_past{era, head->payload_bytes});
            compaction_.on_installed(what, machine_.applied_bytes());
            space_.on_installed();
            failures_.clear();
            if (!loading_.is_loading()) says_.tell(events::snapshot_installed{what.at, from.id});
        }
        receiver_.settled();
        return how == core::installation::replaces;
    }

    pump_type& pump_;
    Network& network_;
    announcer_type& says_;
    node_options<Policies>& options_;
    machine_lane<Policies>& machine_;
    /// The small members that follow fit into its padding.
    [[no_unique_address]] load_strategy<Policies> loading_;
    bool is_stopped_ = false;
    bool has_untyped_snapshot_ = false;
    pause_warning pause_warning_;
    /// The lane's job waits in a host's queue. The job resets that when it starts.
    std::atomic<bool> is_fetch_queued_{false};
    // These read the options before `shelf_` may take them.
    snapshot_space space_;
    core::on_demand<store_history> history_;
    snapshot_shelf<Policies> shelf_;
    compaction_strategy compaction_;
    core::on_demand<snapshot_maker<Policies>> maker_;
    snapshot_receiver<Policies> receiver_;
    outgoing_snapshots<Policies> outgoing_;
    snapshot_readers<Policies> readers_;
    snapshot_waiters callers_;
    std::vector<parcel> chunks_;            ///< of this batch
    instant rests_since_ = instant::max();  ///< when the machine reached its point, if it has
    divergence_monitor divergence_;
    snapshot_failures failures_;
};

}  // namespace quorate::inline v1::driver

#endif
