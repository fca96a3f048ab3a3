// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_REPLICA_HPP
#define QUORATE_DRIVER_DETAIL_REPLICA_HPP

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <quorate/detail/match.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/detail/prefetch.hpp>
#include <quorate/driver/detail/announcer.hpp>
#include <quorate/driver/detail/any_request.hpp>
#include <quorate/driver/detail/blocking_job.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/context_link.hpp>
#include <quorate/driver/detail/disk/disk_scheduler.hpp>
#include <quorate/driver/detail/disk/log_space.hpp>
#include <quorate/driver/detail/disk/store_checks.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/hosted/upkeep_schedule.hpp>
#include <quorate/driver/detail/inbox.hpp>
#include <quorate/driver/detail/machine/machine_lane.hpp>
#include <quorate/driver/detail/machine/witness_turn.hpp>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/driver/detail/own_store/deferred_turn.hpp>
#include <quorate/driver/detail/own_store/storage_check.hpp>
#include <quorate/driver/detail/peers/driver_messages.hpp>
#include <quorate/driver/detail/peers/network.hpp>
#include <quorate/driver/detail/pump.hpp>
#include <quorate/driver/detail/recovery/quarantine.hpp>
#include <quorate/driver/detail/recovery/quarantine_steps.hpp>
#include <quorate/driver/detail/snapshots/snapshots.hpp>
#include <quorate/driver/detail/start/conductor.hpp>
#include <quorate/driver/detail/start/snapshot_claim.hpp>
#include <quorate/driver/detail/start/stored_rules.hpp>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/driver/detail/waiters/admin_calls.hpp>
#include <quorate/driver/detail/waiters/status_waiters.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/driver/detail/waiters/waiters.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/status.hpp>
#include <quorate/observer.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/space.hpp>
#include <quorate/turn_done.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::driver {

/// One member of one Raft group. It owns the parts of the driver, routes each input to the part
/// that handles it, and has the order of a batch (doc/design.md). It has no thread or timer: its
/// engine runs the jobs that block, and calls `on_timer` at `deadline()`. Used on the node's
/// strand, except what says otherwise.
///
/// A batch is `begin_batch`, at most one of `on`, `on_timer`, `end` and `end_shared_sync`, then
/// `run_batch` and `end_batch`.
template <class Policies>
class replica {
public:
    using quorum = quorum_of<Policies>;
    using store_type = typename Policies::log_store;
    using space_type = log_space<store_type, type_record_of<Policies>>;

    replica(node_options<Policies>& options, context_link<typename Policies::executor>& link,
            mail& mail, hosted_machine machine)
        : options_{options},
          network_{mail},
          disk_{options.store},
          says_{options.observer, options.id},
          machine_{std::move(machine), disk_, options},
          types_{make_type_record<Policies>(options, machine_.traits())},
          claim_{driver::make_snapshot_claim(options)},
          waiters_{network_, disk_, machine_, options, says_.board().now()},
          pump_{network_, disk_, waiters_, options},
          admin_{pump_, network_, machine_.traits(), options},
          snapshots_{pump_, network_, says_, options, machine_},
          conductor_{options,
                     link,
                     {network_, disk_, says_, machine_, pump_, waiters_, admin_, snapshots_}},
          space_{options.disk_reserve_bytes} {}

    // ---- from any thread

    node_status status() const { return says_.board().copy(); }
    std::uint32_t level() const { return says_.board().level(); }
    log_position seen() const { return {says_.board().cluster(), machine_.seen().get()}; }
    write_budget& budget() { return waiters_.budget(); }
    bool is_urgent(bytes_view command) const { return machine_.time().is_urgent(command); }

    // ---- a batch

    /// Starts to load the parts that a routine batch uses.
    void prefetch() const {
        codecs::prefetch(this, &admin_);
        codecs::prefetch(&conductor_, this + 1);
    }

    /// All that happens in one batch happens at one time. `is_scheduled`: `run_batch` has asked
    /// for it.
    void begin_batch(instant now, bool is_scheduled) {
        upkeep_.begin_batch();
        pump_.begin_batch(now, is_scheduled);
        waiters_.begin_batch(now);
        if (keeps_time()) machine_.time().begin_batch(pump_.view());
    }
    /// Takes what the transport and the callers have brought, and does all that is due. It asks
    /// the engine only to `start_job(lane)` and to submit syncs. True if another batch should
    /// follow at once.
    template <class Engine>
    bool run_batch(std::vector<mail::letter>& letters, gathered& calls, Engine& engine) {
        // 1. Inputs. Their effects are staged in the log and queued in the network.
        for (auto& letter : letters) {
            if (!mail::is_routine(letter)) upkeep_.request();
            if (is_open()) codecs::match(letter, [this](auto& l) { this->on_letter(l); });
        }
        on_calls(calls);

        // 2. Entries for followers. They leave before the sync, and travel while the disk works.
        replicate();
        if constexpr (store_type::blocking && !is_hosted<Policies>) send();

        // 3. Snapshots may cut the log, so they come before the disk.
        plan_upkeep();
        if (!is_routine()) settle_snapshots();

        // 4. The disk. What a store in memory has made durable need not wait for the machine.
        use_disk(engine);
        if constexpr (!store_type::blocking) send();

        // 5. The jobs of snapshots, before the machine is busy again: it may never rest otherwise.
        if (!is_routine()) start_snapshot_jobs(engine);
        if (begin_check()) engine.start_job(lane::check);

        // 6. The state machine, and the answers that it gave.
        bool const has_more_to_apply = use_machine(engine);
        advance_drain();
        compare_results();
        if (!is_routine() && is_open() && pump_.works() && quarantine().judge()) on_quarantine();
        report_links();
        send();

        // 7. Operators' calls, the status, and the end of the node if it has come.
        finish();
        if (deferred_.is_suspended()) resume_turn(engine);

        // 8. The disk again: the machine may need entries that must be read first.
        bool const has_used_disk = use_disk(engine);
        if (keeps_time()) plan_stamp();
        return has_used_disk || (is_open() && (has_more_to_apply || pump_.commit_waits()));
    }
    /// Completes the calls that wait for what the status says now. The engine has set its alarm and
    /// scheduled the next batch before, so that their handlers do not delay these.
    void end_batch() {
        if constexpr (can_rest<Policies>)
            if (is_open()) {
                network_.host().set_awake(is_awake());
                if (pump_.raft() && pump_.raft()->is_resting()) network_.drop_kept();
                // Writes that wait for a leader put no load on the links.
                bool const has_leader = pump_.raft() && pump_.raft()->leader();
                network_.host().set_pending_writes(has_leader ? budget().count() : 0);
                network_.host().set_exposed(says_.is_exposed());
            }
        pump_.end_batch(is_routine());
        if (!is_routine() || status_waiters_.awaits_commits())
            status_waiters_.look(says_.board().now());
        // Only the simulator's observer counts batches.
        if constexpr (requires { options_.observer.inner.on_replica_batch(true); })
            options_.observer.inner.on_replica_batch(is_routine());
    }

    /// Whether the node rests or pauses, so that its next batch is probably far away.
    bool is_idle() const { return is_open() && pump_.raft() && !pump_.raft()->is_awake(); }
    /// See upkeep_schedule::take_settled().
    bool take_settled() {
        return conductor_.runs() && pump_.works() &&
               upkeep_.take_settled(*pump_.raft(), machine_.applied());
    }
    /// Frees what only a busy node needs. Call it between two batches; jobs may be running.
    /// Precondition: the core has started.
    void release_memory() {
        assert(pump_.raft());
        network_.release_memory();
        disk_.release_memory();
        machine_.release_memory();
        waiters_.release_memory();
        pump_.release_memory();
        snapshots_.release_memory();
        conductor_.release_memory();
        status_waiters_.release_memory();
    }
    /// Whether the node was started, and its operations have not ended yet.
    bool is_open() const { return conductor_.is_open(); }
    /// Nobody can ask this node for anything any more, and it has nothing left to do.
    bool is_over() const { return conductor_.is_over(); }
    /// When `on_timer` is due; instant::max() if never.
    instant deadline() const {
        if (!is_open()) return deferred_.deadline();
        if (conductor_.is_asking()) return conductor_.deadline();
        if (!pump_.raft()) return says_.opening_due(pump_.now());
        return std::min({pump_.deadline(tasks_.blocks_log()), waiters_.deadline(), check_deadline(),
                         machine_.checker().deadline(pump_.now()),
                         is_routine() ? instant::max() : upkeep_deadline()});
    }

    /// False if the engine must use its own timer, as it does for the long waits at rest.
    bool set_host_timer(instant at) { return is_awake() && network_.host().set_timer(at); }

    // ---- what may begin a batch

    /// A request goes to the part that has an `on` for it.
    void on(any_request<quorum>& r) {
        upkeep_.request();
        if (auto const* const s = std::get_if<requests::snapshot>(&r))
            must_store_snapshot_ = must_store_snapshot_ || s->need == compaction_need::none;
        codecs::match(r, [this](auto& request) {
            if constexpr (requires { admin_.on(request, error_code{}); })
                admin_.on(request,
                          conductor_.runs() ? this->refusal_of(request) : conductor_.why_not());
            else if constexpr (requires { snapshots_.on(request, error_code{}); })
                snapshots_.on(request, conductor_.runs() ? error_code{} : conductor_.why_not());
            else if constexpr (requires { conductor_.on(request); }) conductor_.on(request);
            else this->on_request(request);
        });
    }
    void on_timer() {
        upkeep_.request();
        if (!is_open()) return;
        if (conductor_.is_asking()) return conductor_.on_timer();
        if (!pump_.raft()) return says_.tell_opening();
        if (pump_.works()) pump_.on_timer(waiters_.on_timer(pump_));
        admin_.expire();
        conductor_.on_timer();
    }

    // ---- jobs

    /// Does the work that `start_job` was asked for, where it may block.
    void run(lane which) {
        if (which == lane::disk) run_disk();
        else if (which == lane::machine) machine_.run();
        else if (which == lane::check) check_->run(machine_.hosted());
        else snapshots_.run(which);
    }
    /// Whether the job that has just begun must run on the machine's executor, which by default is
    /// the node's.
    bool needs_machine_executor(lane which) const {
        auto const& machine = machine_.traits();
        if (which == lane::machine)
            return options_.machine || machine.defers || machine.loads_in_place;
        if (!machine.loads_in_place) return false;
        if (which == lane::disk && tasks_.current() == disk_task::history)
            return snapshots_.history()->uses_machine();
        if (which == lane::disk) return disk_.call() == disk_call::open;
        return which == lane::save && snapshots_.uses_machine();
    }
    /// Whether that job is one on snapshots that calls no function of the program's state machine.
    bool is_library_job(lane which) const { return !snapshots_.calls_program(which); }
    bool has_snapshot_job() const { return snapshots_.is_busy(); }
    void interrupt_snapshot() { snapshots_.interrupt(); }
    /// Where `run(lane::machine)` was called: see machine_lane.
    machines::apply_signal* pending_apply() const { return machine_.pending_apply(); }
    /// See snapshots::queue().
    bool queue_snapshot_job(lane which) { return snapshots_.queue(which); }
    bool has_large_state() const { return snapshots_.has_large_state(); }
    work_progress const* progress_of(lane which) const {
        static constexpr work_progress unknown;  // so a check that hangs loses its turn
        return which == lane::check ? &unknown : snapshots_.progress_of(which);
    }
    /// Takes what `run` gave, or a sync that was submitted.
    void end(lane which) {
        upkeep_.request();
        if (which == lane::disk) end_disk();
        else if (which == lane::check) end_check();
        else if (which != lane::machine) snapshots_.end(which);
        else if (machine_.is_suspended()) deferred_.suspend();
        else end_turn();
        if (which == lane::save) conductor_.on_save_job();
        if constexpr (can_rest<Policies>)
            if (which == lane::save && is_open() && pump_.works()) quarantine().report_if_resting();
        if (which == lane::save || which == lane::check) note_damage();
    }
    /// Takes the place of `run` and `end` for the sync of a shared log, whose outcome is known.
    void end_shared_sync() {
        note_readers();
        if constexpr (events::heard_by<observer_type, events::disk_used>) {
            run_disk();
        } else if (auto const upto = disk_.run_shared_sync(pump_.now())) {
            tasks_.end();
            return pump_.on_durable(upto);
        }
        end(lane::disk);
    }
    /// Whether the disk's job on a host also destroys the state machine. Callers may keep a stopped
    /// node, while the host opens or deletes its database (rule: databases-follow-replicas).
    bool closes_database() const {
        return disk_.call() == disk_call::close && machine_.hosted().has_database();
    }
    /// For a sync that is submitted in place of `run`.
    store_lane<store_type>& disk() { return disk_; }

    /// The execution context is gone: destroys all handlers uncalled.
    void drop() {
        network_.reset();
        waiters_.drop();
        machine_.drop();
        conductor_.drop();
        admin_.drop();
        snapshots_.drop();
        status_waiters_.drop();
    }

private:
    using observer_type = typename Policies::observer;
    using network_type = network_of<Policies>;
    using pump_type = pump<Policies, network_type>;

    bool is_awake() const {
        if constexpr (can_rest<Policies>) return conductor_.runs() && pump_.raft()->is_awake();
        else return true;
    }

    // ---- inputs

    /// (rule: witness-serves-nothing)
    static error_code refused_by_witness() {
        return as_error_code(errc::not_leader, witness_refusal);
    }
    void on_calls(gathered& calls) {
        if (!calls.empty() && options_.witness) waiters_.refuse(calls, refused_by_witness());
        if (is_open() && pump_.raft()) waiters_.on_requests(calls, pump_);
        else if (!calls.empty()) waiters_.refuse(calls, conductor_.why_not());
        calls.clear();
        if constexpr (events::heard_by<observer_type, events::overloaded>)
            if (auto const n = budget().take_rejected()) says_.tell(events::overloaded{n});
    }
    void on_request(requests::changes& r) {
        if (options_.witness) return complete(r.op, refused_by_witness(), applied_entries{});
        if (!conductor_.runs()) return complete(r.op, conductor_.why_not(), applied_entries{});
        pump_.want_commits(core::reader_timeouts);
        waiters_.watch(std::move(r), *pump_.raft());
    }
    void on_request(requests::wait& r) {
        status_waiters_.add(std::move(r));
        note_readers();
    }
    /// Calls that still wait need the next commit index (rule: readers-get-commits-at-once).
    void note_readers() {
        if constexpr (can_rest<Policies>) {
            if (!is_open()) return;
            if (waiters_.awaits_entries()) pump_.want_commits(core::reader_timeouts);
            else if (status_waiters_.awaits_commits()) pump_.want_commits(1);
        }
    }
    void on_request(requests::warn& r) {
        if (conductor_.runs())
            says_.tell(events::notice{
                r.text, r.is_info ? events::severity::info : events::severity::warning});
    }
    void on_request(requests::cancel& r) {
        admin_.cancel(r.what);
        snapshots_.cancel(r.what.id);
        status_waiters_.cancel(r.what.id);
        waiters_.watchers.cancel(r.what.id);
    }

    void on_letter(mail::delivered& d) {
        if (!conductor_.admits(d) || !pump_.works()) return;
        auto& p = d.parcel;
        if (auto const* reply = std::get_if<messages::heartbeat_reply>(&p.message.body)) {
            waiters_.on_heartbeat_reply(p.message.from, *reply, *pump_.raft());
            quarantine().repeat_verdict(p.message.from, reply->declines);
        } else if (!std::holds_alternative<messages::append_reply>(p.message.body)) {
            quarantine().repeat_verdict(p.message.from, false);
        }
        if (!p.entries.empty() && space_.must_compact_first(disk_.store(), *pump_.raft())) return;
        // Each heartbeat reply carries the disk's level. The leader's core ignores session 0.
        if (auto const& m = p.message; space_.must_report_before(m, pump_.raft()->self()))
            network_.send({{m.to, m.from, m.term, m.start, messages::heartbeat_reply{}}, {}, {}});
        if (std::holds_alternative<messages::append>(p.message.body)) note_readers();
        if (machine_.checker().receive(p, *pump_.raft(), network_)) return;
        if constexpr (!can_rest<Policies>)
            if (is_driver_message(p.message, driver_message::missing_links))
                return network_.reported_links().receive(
                    p, pump_.now() + 2 * options_.core.election_timeout, *pump_.raft());
        if (is_driver_message(p.message, driver_message::verdict)) {
            if (quarantine().on_verdict(p)) on_quarantine();
            return;
        }
        if (is_driver_message(p.message, driver_message::snapshot_promise)) return;
        if constexpr (can_rest<Policies>)
            if (is_driver_message(p.message, driver_message::saved_state))
                return quarantine().on_saved_state(p);
        if (is_driver_message(p.message, driver_message::snapshot_request))
            return on_snapshot_request(p.message.from);
        if (p.message.is_about_forwarding()) waiters_.on_parcel(std::move(p), *pump_.raft());
        else if (p.message.is_about_chunk()) snapshots_.on_parcel(std::move(p));
        else pump_.on_parcel(p);
    }
    void on_letter(mail::met& m) { conductor_.on(m); }
    void on_letter(mail::refused& r) { conductor_.on(r); }
    void on_letter(mail::down& d) {
        pump_.on_down(d.id);
        conductor_.on(d);
    }
    void on_letter(mail::lost& l) {
        says_.tell(events::peer_lost{l.id});
        if (pump_.works()) {
            if (pump_.raft()->leader().id == l.id) waiters_.writes().lose_leader();
            pump_.on_lost(l.id, l.dialled);
        }
        conductor_.on(l);
    }
    void on_letter(mail::answered& a) {
        admin_.on_answer(a.id, a.peer, a.why);
        conductor_.on(a);
    }
    void on_letter(mail::aged& a) {
        says_.show_certificate(a.certificate);
        decline_if_unfit();
    }
    /// A node should not lead if its certificate has expired, its log is stuck, or it could not
    /// send its state to another member (rule: damaged-copies-are-replaced).
    void decline_if_unfit() {
        if (!is_open() || !pump_.works()) return;
        pump_.decline_office(says_.board().now().certificate.is_expired || space_.is_stuck() ||
                                 says_.is_damaged() || snapshots_.cannot_save() ||
                                 verdict_.is_quarantined(),
                             verdict_.is_quarantined());
    }
    /// A new member's initial state may not be the one that the log begins with
    /// (rule: initial-states-agree). It gets a snapshot once the log is compacted.
    [[gnu::cold]] void on_snapshot_request(member_id from) {
        auto const& raft = *pump_.raft();
        if (raft.base().index || !raft.progress_of(from)) return;
        upkeep_.request();
        snapshots_.compact_early(compaction_need::forced);
        if (!says_.board().now().snapshots.failure)
            network_.send(driver::driver_parcel(raft, from, driver_message::snapshot_promise));
    }

    quarantine_steps<Policies, network_type> quarantine() {
        return {pump_, network_, says_, machine_, snapshots_, verdict_};
    }
    /// This replica's quarantine has begun or ended.
    void on_quarantine() {
        upkeep_.request();
        decline_if_unfit();
    }
    error_code refusal_of(requests::transfer const& r) {
        return quarantine().refusal_of_transfer(r.to);
    }
    static error_code refusal_of(auto const& /*request*/) { return {}; }

    // ---- the steps of a batch

    void replicate() {
        if (!is_open()) return;
        pump_.replicate();
        follow_configuration();
    }
    /// Lets the queued messages leave.
    void send() {
        if (!is_open()) return;
        follow_configuration();
        network_.flush();
    }
    void follow_configuration() {
        if (!is_routine()) conductor_.follow_configuration();
    }
    void advance_drain() {
        if (auto* const writes = waiters_.writes_if_any(); writes && is_open() && pump_.works())
            writes->advance_drain(*pump_.raft(), network_);
    }
    void compare_results() {
        if (machine_.checker() && is_open() && pump_.works())
            machine_.checker().poll(pump_.now(), *pump_.raft(), network_, says_);
    }
    void report_links() {
        if constexpr (!can_rest<Policies>)
            if (is_open() && pump_.works())
                network_.reported_links().poll(pump_.now(), options_.core.heartbeat_interval,
                                               *pump_.raft(), network_, says_.board());
    }
    void finish() {
        if (!is_open()) return;
        if constexpr (!is_hosted<Policies>)
            if (options_.rule) {
                conductor_.check_zone([&] { return waiters_.has_caught_up(pump_); });
                if (conductor_.runs() && pump_.works()) admin_.open_if_due();
            }
        if (pump_.bad()) return conductor_.stop_for_failure();
        if (!is_routine() || quorums::lease_holder<quorum>) admin_.settle();
        if (conductor_.stop_if_handed_over() || !pump_.raft()) return upkeep_.request();
        auto const applied = is_hosted<Policies> ? machine_.applied() : snapshots_.applied();
        auto const* const reads = waiters_.reads_if_any();
        batch_figures figures{applied, budget().count(), budget().bytes(),
                              reads ? reads->size() : 0, pump_.measure_lag(applied)};
        figures.resting = pump_.raft()->is_resting();
        figures.is_routine = is_routine();
        auto const leader = pump_.raft()->leader();
        assert(!is_routine() || leader.id == says_.board().now().leader);
        if (!is_routine() && network_.addresses().take_change(leader)) {
            figures.leader_client_address = network_.addresses().of(leader).client;
            conductor_.announce_leader();
        }
        says_.show(*pump_.raft(), figures);
        if (is_routine()) return;
        conductor_.note_waiting();
        if (upkeep_.is_postponed() && upkeep_deadline() != instant::max()) upkeep_.request();
    }

    // ---- upkeep (rule: routine-batches-skip-upkeep)

    bool is_routine() const {
        return is_hosted<Policies> && upkeep_.is_routine() && !pump_.has_upkeep();
    }
    std::uint64_t handled_bytes() const {
        return disk_.appended_bytes() + machine_.applied_bytes();
    }
    void plan_upkeep() {
        if (!is_routine() || upkeep_.is_due(handled_bytes()) || machine_.is_at_point() ||
            waiters_.is_disk_full())
            upkeep_.request();
        assert(!is_routine() || (idle_bytes() != 0 && upkeep_deadline() == instant::max()));
    }
    void settle_snapshots() {
        pump_.begin_upkeep();
        keep_log_bounded();
        if (snapshots_.settle()) waiters_.tell_watchers(*pump_.raft());
        if constexpr (is_hosted<Policies>)
            if (must_store_snapshot_ && is_open() && pump_.works()) store_first_snapshot();
        decline_if_unfit();
        if (!machine_.is_busy()) upkeep_.postpone(handled_bytes(), idle_bytes());
    }
    /// A small snapshot is durable only with a cut of the log (rule: state-precedes-its-cut), which
    /// follows the second one. A caller may rely on the first, so the first entry is cut for it.
    void store_first_snapshot() {
        auto const newest = pump_.raft()->state().snapshot;
        if (pump_.raft()->base().index || !newest.at.index ||
            options_.snapshots.small_bytes_max < newest.digest.bytes)
            return;
        pump_.step([&](auto& raft, auto& effects) {
            raft.snapshot_taken(newest, log_index{1}, pump_.now(), effects);
        });
    }
    template <class Engine>
    void start_snapshot_jobs(Engine& engine) {
        for (auto const which : {lane::save, lane::fetch, lane::send, lane::lend}) {
            if (!snapshots_.begin(which)) continue;
            upkeep_.request();
            engine.start_job(which);
        }
    }
    /// How many bytes of commands can be appended or applied before upkeep is due; 0 if it is now.
    std::uint64_t idle_bytes() {
        if constexpr (is_hosted<Policies> && log_stores::bounded_log<store_type>) {
            if (!conductor_.runs() || !pump_.works() || waiters_.is_disk_full()) return 0;
            if (!upkeep_schedule::is_steady(*pump_.raft(), machine_.applied())) return 0;
            return std::min(snapshots_.idle_bytes(), space_.idle_bytes(disk_.store(), snapshots_));
        } else {
            return 0;
        }
    }
    instant upkeep_deadline() const {
        // A node that does not rest has a batch at each heartbeat, and measures then.
        return std::min({admin_.deadline(), snapshots_.deadline(), conductor_.deadline(),
                         can_rest<Policies> ? space_.deadline(pump_.now()) : instant::max()});
    }

    // ---- the replicated clock

    bool keeps_time() const { return machine_.time() && is_open() && pump_.works(); }
    void plan_stamp() {
        auto view = pump_.view();
        if (view.leads()) {
            view.level = machine_.traits().usable(pump_.raft()->configuration()->era.level);
            view.refuses_all = waiters_.stops_time(pump_);
        } else {
            view.refuses_all = waiters_.disk_level_of(options_.id) == disk_level::exhausted ||
                               driver::is_pending(pump_.raft()->configuration());
        }
        if (auto const warning = machine_.time().end_batch(view); !warning.empty())
            says_.notice(std::string{warning});
    }

    // ---- the state machine

    /// Starts the next turn, if none is in flight. A machine without an executor of its own takes
    /// it in place. True if another turn, or upkeep, should follow at once.
    template <class Engine>
    bool use_machine(Engine& engine) {
        if (!is_open() || !pump_.works()) return false;
        // A reset replaces the machine at work, which may share data with a frozen state.
        bool const resets = machine_.is_reset_next();
        if (resets && snapshots_.is_saving()) return false;
        if (resets && machine_.is_checking()) return false;
        auto const* const writes = waiters_.writes_if_any();
        if (!machine_.begin(*pump_.raft(), waiters_.reads_if_any(),
                            writes && writes->has_proposals(), network_.cluster(), pump_.now()))
            return false;
        if (options_.machine || resets || machine_.traits().defers) {
            engine.start_job(lane::machine);
            return false;
        }
        machine_.run();
        end_turn();
        if (pump_.raft()->awaits_skip()) return true;
        // A lazy follower applies as it begins to rest, and then gets no batch for a long time.
        if constexpr (can_rest<Policies>)
            if (is_idle() && upkeep_.is_due(handled_bytes())) return true;
        return !pump_.bad() && machine_.has_more(*pump_.raft());
    }
    template <class Engine>
    void resume_turn(Engine& engine) {
        if (!is_open()) deferred_.limit(pump_.now() + options_.core.election_timeout);
        auto const next = deferred_.poll(machine_.pending_apply()->is_finished(), pump_.now());
        if (next == deferred_turn::action::resume) engine.start_job(lane::machine);
        else if (next == deferred_turn::action::abandon) end_turn();
        else if (machine_.take_overdue(pump_.now() - stall_time()))
            says_.warn(deferred_turn::overdue_warning);
    }
    duration stall_time() const { return core::stall_timeouts * options_.core.election_timeout; }
    void end_turn() {
        auto const& raft = *pump_.raft();
        auto const before = machine_.applied();
        if (machine_.checker()) machine_.checker().record(machine_.results());
        if (auto* const writes = waiters_.writes_if_any())
            writes->applied(machine_.results(), raft.self(), network_);
        auto const unneeded =
            is_hosted<Policies> || waiters_.watchers.were_used() ? log_index{} : raft.held_by_all();
        bool const is_abandoned = machine_.is_suspended();
        auto bad = machine_.end(waiters_.reads_if_any(), unneeded);
        if (auto* const history = snapshots_.history())
            history->on_turn(!bad && !is_abandoned, before != machine_.applied());
        if (bad) pump_.fail(std::move(bad));
        pump_.on_applied(machine_.applied());
        if (is_open() && before < machine_.time().last_fired()) pump_.flush_commit();
        waiters_.tell_watchers(raft);
        if constexpr (events::heard_by<observer_type, events::applied>)
            if (before != machine_.applied())
                says_.tell(
                    events::applied{machine_.applied(), options_.clock.now() - machine_.began()});
        if (!is_open()) waiters_.reads().fail_all(not_running(pump_.bad()));
        note_damage();
    }

    // ---- damage to the machine's storage (rule: damaged-copies-are-replaced)

    /// If the machine is not free, the job that uses it ends with another call.
    void note_damage() {
        if (machine_.hosted().reports_damage() && is_open() && machine_.is_free())
            if (auto text = damage_of(machine_.hosted()); text.empty() == says_.is_damaged())
                show_damage(std::move(text));
    }
    [[gnu::cold]] void show_damage(std::string text) {
        says_.show_damage(std::move(text));
        network_.set_damaged(says_.is_damaged());
        decline_if_unfit();
    }
    bool may_check() const {
        return machine_.hosted().checks_storage() && options_.check_bytes_per_second != 0 &&
               conductor_.runs() && pump_.works() && machine_.is_free() &&
               !machine_.is_checking() && !says_.is_damaged();
    }
    bool begin_check() {
        if (!may_check()) return false;
        if (!check_)
            check_.get_or_make(pump_.now(), storage_check_rate<Policies>(options_),
                               pump_.raft()->self().store.low);
        machine_.set_checking(check_->due_at() <= pump_.now());
        return machine_.is_checking();
    }
    void end_check() {
        machine_.set_checking(false);
        says_.notice_if_any(check_->end(pump_.now(), storage_check_rate<Policies>(options_)));
    }
    instant check_deadline() const {
        return check_ && may_check() ? check_->due_at() : instant::max();
    }

    // ---- the disk

    /// Starts what the disk should do next, if it is idle. A store that does not block is called in
    /// place, until there is nothing to do. True if it was.
    template <class Engine>
    bool use_disk([[maybe_unused]] Engine& engine) {
        bool used = false;
        if (pump_.works()) disk_.note_commit(pump_.raft()->stable_index());
        while (begin_disk()) {
            if constexpr (store_type::blocking) {
                // A host's node would run a submitted job on the strand, where nothing may block.
                if (tasks_.current() == disk_task::types || !engine.submit_sync())
                    engine.start_job(lane::disk);
                break;
            } else if (needs_machine_executor(lane::disk)) {
                engine.start_job(lane::disk);
                break;
            } else {
                run_disk();
                end_disk();
                replicate();
                used = true;
            }
        }
        // The record of the types goes first here, too (rule: types-checked-at-open).
        if constexpr (log_stores::log_overlapper<store_type>)
            if (engine.awaits_sync() && is_open() && pump_.works() && disk_.wants_overlap() &&
                !must_record_types())
                engine.submit_next_sync(pump_.now());
        return used;
    }
    bool begin_disk() {
        // The log is closed last: its lock guards all that a node uses, also the snapshots.
        if (conductor_.is_closing() && (machine_.is_busy() || snapshots_.is_busy())) return false;
        if (conductor_.is_closing() && machine_.is_checking()) return false;
        if (!tasks_.is_idle()) return false;
        return tasks_.begin_load() || tasks_.begin_if(disk_task::types, must_record_types()) ||
               tasks_.begin_if(disk_task::history, conductor_.begin_recording_run()) ||
               tasks_.begin_if(disk_task::origin, conductor_.begin_saving_origin()) ||
               tasks_.begin_if(disk_task::space, begin_measuring()) ||
               tasks_.begin_if(disk_task::log,
                               disk_.begin(static_cast<bool>(pump_.bad()), pump_.now()));
    }
    /// Blocks.
    void run_disk() {
        auto const task = tasks_.current();
        if (task == disk_task::history) return conductor_.record_run();
        if (task == disk_task::origin) return conductor_.save_origin(types_);
        if (task == disk_task::space) return space_.measure(disk_.store(), types_);
        if (task == disk_task::types) return tasks_.write_types(types_);
        if (task == disk_task::log) {
            if (auto* const request = disk_.opening()) conductor_.prepare(*request);
            disk_.run();
            if constexpr (!is_hosted<Policies>)
                if (auto const* const opened = disk_.opened()) accept_log(opened->log);
        }
        if constexpr (shares_log<Policies>)
            if (closes_database()) machine_.hosted().destroy();
        if (auto* const opened = disk_.opened()) conductor_.check_store(*opened, types_);
        // Like the log's lock, so that a new node need not wait for this node's strand.
        if (disk_.call() == disk_call::close || (disk_.opening() && !disk_.opened()))
            claim_.release();
    }
    /// Blocks. Nothing else has used the log or the snapshots yet.
    [[gnu::cold]] void accept_log(recovered_log const& log) {
        auto bad = check_recovered_log(log, options_.id);
        if (!bad) bad = guarded("the file policy", [&] { return claim_.acquire(log); });
        if (bad) disk_.reject_opening(std::move(bad));
    }
    void end_disk() {
        switch (tasks_.end()) {
            case disk_task::types: return says_.notice_if_any(tasks_.end_types(pump_.now()));
            case disk_task::origin: return conductor_.end_saving_origin();
            case disk_task::space:
                if (is_open()) space_.end_measuring(says_, network_, snapshots_);
                return;
            case disk_task::history: return conductor_.end_recording_run();
            default: return end_log_call();
        }
    }
    void end_log_call() {
        if (auto* const opened = disk_.opened())
            if (conductor_.listen_before_load(*opened, types_)) return tasks_.request_load();
        bool const was_short = disk_.is_short();
        if (disk_.put_off(pump_.now())) {
            if (!was_short) conductor_.tell(disk_.shortage_notice());
            return;
        }
        auto a = disk_.end(pump_.now());
        if (was_short && !a.bad) conductor_.tell(disk_.recovery_notice);
        if constexpr (events::heard_by<observer_type, events::disk_used>)
            says_.tell(events::disk_used{to_string(a.what), options_.clock.now() - a.since});
        if (a.what == disk_call::sync && !a.bad) says_.report_direct_write(disk_.store());
        if (a.bound) conductor_.on_bound();
        switch (a.what) {
            case disk_call::open: return conductor_.on_opened(std::move(a));
            case disk_call::maintain:
            case disk_call::sync: return on_synced(a);
            case disk_call::read: return on_read(std::move(a));
            case disk_call::close: return conductor_.on_closed();
            case disk_call::none: return;
        }
    }
    /// A sync that failed ends the store: what it covered may be lost (rule: failed-sync-is-final).
    void on_synced(disk_answer& a) {
        if (a.bad) return pump_.fail(std::move(a.bad));
        note_readers();
        if (a.upto) pump_.on_durable(a.upto);
        else if (a.what == disk_call::sync) machine_.count_mark();
    }
    /// Entries that could not be read are not sent with a guessed term before them
    /// (rule: unknown-is-not-term-zero).
    void on_read(disk_answer a) {
        if (pump_.bad()) return;
        if constexpr (!shares_log<Policies>)
            if (!a.bad)
                a.bad = driver::check_against_log(a.runs, a.read.first, *pump_.raft(),
                                                  pump_.raft()->state().stored.last);
        if (a.bad) return pump_.fail(std::move(a.bad));
        if (a.read.load) return pump_.on_loaded(*a.read.load, std::move(a.runs));
        if (a.read.watcher != 0)
            return waiters_.on_read(a.read.watcher, std::move(a.runs), *pump_.raft());
        if (auto bad = machine_.on_read(a.read.first, std::move(a.runs)))
            pump_.fail(std::move(bad));
    }

    /// The record goes to the disk before the first command does (rule: types-checked-at-open).
    bool must_record_types() {
        constexpr bool has_rules = has_rule_file<rules_of<Policies>, decltype(types_)>;
        bool const has_no_types = !pump_.has_new_command();
        if ((has_no_types && !has_rules) || !is_open() || !pump_.works()) return false;
        return tasks_.must_write_types<rules_of<Policies>>(types_, *pump_.raft(), machine_.traits(),
                                                           !has_no_types, pump_.now());
    }

    // ---- space

    void keep_log_bounded() {
        if (!is_open() || !pump_.works()) return;
        auto& store = disk_.store();
        auto const& raft = *pump_.raft();
        if (space_.apply_limit(store, snapshots_, raft, machine_.applied(), pump_.now(),
                               stall_time()))
            decline_if_unfit();
        space_.reserve(store, snapshots_);
        if constexpr (space_type::knows_room) {
            if (!waiters_.is_disk_full()) return network_.set_snapshot_bytes_max(0);
            // The size stays fixed during a transfer, which itself uses up the room.
            if (snapshots_.is_receiving()) return;
            network_.set_snapshot_bytes_max(
                space_.snapshot_bytes_max(store, raft, says_.board().now().snapshots.bytes,
                                          machine_.hosted().has_database()));
        }
    }
    bool begin_measuring() {
        return is_open() && pump_.works() && disk_.call() == disk_call::none &&
               space_.begin_measuring(pump_.now(), disk_.appended_bytes(), snapshots_);
    }

    // Each part uses only those before it. The waiters get the pump as an argument. The state
    // machine is destroyed before the store, whose lock guards the node's files.
    node_options<Policies>& options_;
    network_type network_;
    store_lane<store_type> disk_;
    announcer<observer_type> says_;
    machine_lane<Policies> machine_;
    [[no_unique_address]] type_record_of<Policies> types_;
    [[no_unique_address]] snapshot_claim_of<Policies> claim_;
    waiters<Policies, network_type> waiters_;
    pump_type pump_;
    admin_calls<Policies, pump_type, network_type> admin_;
    snapshots<Policies, network_type> snapshots_;
    conductor<Policies> conductor_;
    space_type space_;
    core::on_demand<storage_check> check_;
    status_waiters status_waiters_;
    disk_scheduler tasks_;
    bool must_store_snapshot_ = false;  ///< a caller has asked for a snapshot
    deferred_turn deferred_;
    quarantine_verdict verdict_;
    upkeep_schedule upkeep_;
};

}  // namespace quorate::inline v1::driver

#endif
