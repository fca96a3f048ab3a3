// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_ENGINE_HPP
#define QUORATE_DRIVER_ENGINE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/asio/post.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/match.hpp>
#include <quorate/detail/prefetch.hpp>
#include <quorate/driver/detail/alarm.hpp>
#include <quorate/driver/detail/autopilot/pilot_support.hpp>
#include <quorate/driver/detail/blocking_job.hpp>
#include <quorate/driver/detail/calls/engine.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/context_link.hpp>
#include <quorate/driver/detail/disk/sync_signal.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/inbox.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/members/edit_decision.hpp>
#include <quorate/driver/detail/peers/network.hpp>
#include <quorate/driver/detail/replica.hpp>
#include <quorate/driver/detail/snapshots/snapshot_threads.hpp>
#include <quorate/driver/detail/start/completed_options.hpp>
#include <quorate/driver/detail/waiters/proposals.hpp>
#include <quorate/driver/detail/waiters/status_waiters.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/node/check_contracts.hpp>
#include <quorate/node/check_policies.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/status.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/transport.hpp>
#include <string_view>
#include <type_traits>
#include <utility>
// Policies that are derived from the default ones need their parts.
#ifdef QUORATE_SEPARATE_COMPILATION
#include <quorate/node/detail/default_parts.hpp>
#endif

namespace quorate::inline v1::driver {

/// Runs a replica on Asio: it brings what callers, transport, timer and disk give to one strand, in
/// batches, and posts the jobs that block. It does not know the type of the state machine.
template <class Policies>
class running_engine : public engine<Policies> {
    static_assert(check_policies<Policies>() && check_contracts<Policies>());

public:
    using executor_type = typename Policies::executor;
    using quorum = quorum_of<Policies>;
    using pointer = boost::intrusive_ptr<running_engine>;

    running_engine(executor_type const&, node_options<Policies>, hosted_machine);

    // ---- from any thread (calls/engine.hpp)

    void submit(writer& command, pending_write write);
    void submit(pending_read read);
    void cancel(cancellation c);
    void ask(any_request<quorum> r);

private:
    using link_type = context_link<executor_type>;
    using strand_type = typename link_type::strand_type;
    using signal_type = sync_signal_for<typename Policies::log_store, strand_type>;
    friend engine<Policies>;
    friend context_watch<pointer>;
    friend blocking_job<running_engine>;
    friend replica<Policies>;

    // These two are all that is posted to the strand, but for the answers of blocking jobs.
    struct posted_batch {
        pointer engine;
        bool scheduled;
        void operator()() { engine->run_posted_batch(scheduled); }
    };
    struct posted_request {
        pointer engine;
        any_request<quorum> request;
        void operator()() {
            engine->run_batch([this] { engine->replica_.on(request); });
        }
    };

    /// A transport that several nodes share names the strand on which they must all run.
    static link_type make_link(executor_type const& executor,
                               [[maybe_unused]] auto const& transport) {
        if constexpr (requires { link_type{executor, transport.shared_strand()}; })
            return {executor, transport.shared_strand()};
        else return link_type{executor};
    }

    /// Wakes the strand of this engine.
    static void wake(pointer const& engine) { engine->link_.post(posted_batch{engine, false}); }
    /// Runs another batch soon: one, however often it is asked for.
    void schedule() {
        is_batch_due_ = true;
        if (!std::exchange(scheduled_, true)) link_.defer(posted_batch{pointer{this}, true});
    }
    /// Calls `begin()`, takes in what has come, and then does all that is due by that.
    /// `scheduled`: it was asked for by `schedule`.
    ///
    /// The clock is read behind the mail. A process that was stopped in between would else answer a
    /// read by the lease that it had when it stopped (rule: clock-behind-the-mail).
    template <class F>
    void run_batch(F begin, bool scheduled = false) {
        is_batch_due_ = false;
        auto* const calls = inbox_.take();
        replica_.begin_batch(options_.clock.now(), scheduled);
        begin();
        complete_batch(calls);
    }
    void run_posted_batch(bool scheduled) {
        prefetch();
        if (scheduled) scheduled_ = false;
        bool const is_timer = is_hosted<Policies> && mail_.take_timer();
        if (is_hosted<Policies> && scheduled && !is_timer && !is_batch_due_) return;
        run_batch(
            [&] {
                if (is_timer) replica_.on_timer();
            },
            scheduled);
    }
    /// With thousands of replicas, a batch rarely finds its own in the processor's cache. This lets
    /// the misses overlap.
    void prefetch() const {
        if constexpr (is_hosted<Policies>) {
            codecs::prefetch(&inbox_, &replica_);
            replica_.prefetch();
        }
    }
    void complete_batch(gathered* calls);
    /// A host has thousands of idle nodes, so each frees the buffers that make a busy one fast.
    void release_memory() {
        inbox_.release_memory();
        mail_.release_memory();
        replica_.release_memory();
        for (auto& memory : job_memory_) memory.reset();
    }
    /// Begins the disk's next call on the strand, if it is a sync that the store can begin so, or
    /// any call of a log_sharer but `open`. False if a job must make the call, or finish it.
    bool submit_sync();
    /// Ends the submitted sync when the system has signalled its end.
    void await_sync();
    /// The same after the wait. `has_come` is false if that has failed.
    void end_sync(bool has_come);
    bool awaits_sync() const { return signal_.is_awaited(); }
    /// Precondition: `awaits_sync()`.
    void submit_next_sync([[maybe_unused]] instant now) {
        assert(awaits_sync());
        if constexpr (log_stores::log_overlapper<typename Policies::log_store> &&
                      !std::is_same_v<signal_type, no_sync_signal<strand_type>>)
            replica_.disk().submit_next(signal_.open(link_.strand()), now);
    }

    // A piece of work of a lane, on its way to where it may block and back.
    void start_job(lane which);
    void run_job(lane which) {
        replica_.run(which);
        if (which != lane::machine) return;
        // Until a deferred `apply` ends, it owns a share of this engine, and so of the machine.
        if (auto* const pending = replica_.pending_apply()) {
            if (!apply_memory_) apply_memory_ = new job_memory;
            pending->watch(&on_applied, pointer{this}.detach());
        }
    }
    /// Unlike `wake`, it does not allocate on a thread that Asio does not run.
    static void on_applied(void* share) {
        using answer = typename blocking_job<running_engine>::answer;
        auto* const self = static_cast<running_engine*>(share);
        job_allocator<std::byte> const memory{self->apply_memory_};
        self->link_.post(answer{pointer{self, false}, memory, lane::none});
    }
    void end_job(lane which) {
        if (which != lane::none) link_.unhold();
        run_batch([&] {
            if (which != lane::none) replica_.end(which);
        });
    }

    void set_alarm();
    /// The context is gone: drops what belongs to it; handlers are destroyed uncalled.
    void on_context_gone();

    node_options<Policies> options_;
    link_type link_;
    inbox inbox_;
    mail mail_;
    bool scheduled_ = false;
    bool is_batch_due_ = false;  ///< no batch has begun since the last `schedule`
    replica<Policies> replica_;
    alarm<typename Policies::clock::template timer<strand_type>> alarm_;
    [[no_unique_address]] signal_type signal_;
    snapshot_threads threads_;
    boost::intrusive_ptr<job_memory> job_memory_[lane_count];  ///< made when a lane is first used
    boost::intrusive_ptr<job_memory> apply_memory_;            ///< for `on_applied`
};

template <class Policies>
running_engine<Policies>::running_engine(executor_type const& executor,
                                         node_options<Policies> options, hosted_machine machine)
    : engine<Policies>{executor},
      options_{completed(std::move(options))},
      link_{make_link(executor, options_.transport)},
      mail_{[](void* e) { static_cast<running_engine*>(e)->schedule(); }, this},
      replica_{options_, link_, mail_, std::move(machine)} {}

template <class Policies>
void running_engine<Policies>::submit(writer& command, pending_write write) {
    pointer woken;
    auto const push = [&](bool is_urgent) {
        return inbox_.push(
            command, write, replica_.budget(), options_.entry_bytes_max, [&] { woken = this; },
            is_urgent);
    };
    auto why = push(false);
    if (why == errc::queue_full && replica_.is_urgent(command.view())) why = push(true);
    if (woken) wake(woken);
    if (why == errc::ok) return;  // this engine may be gone
    if (!link_.has_context()) return;
    replica_.budget().note_end(why);
    write.answer(why);
}

template <class Policies>
void running_engine<Policies>::submit(pending_read read) {
    pointer woken;
    auto const why = inbox_.push(read, options_.reads_max, [&] { woken = this; });
    if (woken) wake(woken);
    if (why == errc::ok) return;  // this engine may be gone
    if (!link_.has_context()) return;
    replica_.budget().note_end(why);
    complete(read.op, why, nullptr);
}

template <class Policies>
void running_engine<Policies>::cancel(cancellation c) {
    pointer woken;
    inbox_.cancel(c, [&] { woken = this; });
    if (woken) wake(woken);
}

template <class Policies>
void running_engine<Policies>::ask(any_request<quorum> r) {
    posted_request posted{pointer{this}, std::move(r)};
    if (link_.try_post(posted) || !link_.has_context()) return;
    // The node has stopped and was destroyed, so it has no strand any more. The outcome is the same
    // as at any stopped node.
    auto const last = replica_.status();
    codecs::match(posted.request, [&last]<class Request>(Request& late) {
        if constexpr (std::is_same_v<Request, requests::wait>) {
            status_waiters waiting;
            waiting.add(std::move(late));
            waiting.look(last);
        } else if constexpr (requires { late.op; }) {
            if (late.op) complete_with_error(late.op, not_running(last.failure));
        }
    });
}

template <class Policies>
void running_engine<Policies>::complete_batch(gathered* calls) {
    gathered none;
    if (replica_.run_batch(mail_.take(), calls ? *calls : none, *this)) schedule();
    mail_.end_batch();
    set_alarm();
    if (!replica_.is_open() && !signal_.is_awaited()) signal_.close();
    if (!replica_.is_open() && !replica_.has_snapshot_job()) threads_.end();
    replica_.end_batch();
    if constexpr (can_rest<Policies>)
        if (!is_batch_due_ && (replica_.is_idle() || replica_.take_settled())) release_memory();
    // Requests may still come after the node is gone, and no batch would answer them.
    if (replica_.is_over() && inbox_.try_close()) link_.finish();
}

template <class Policies>
bool running_engine<Policies>::submit_sync() {
    [[maybe_unused]] auto& disk = replica_.disk();
    if constexpr (shares_log<Policies>) {
        if (disk.call() == disk_call::open || replica_.closes_database()) return false;
        auto const make_call = [this] {
            return [self = pointer{this}] {
                self->prefetch();
                if (self->replica_.disk().call() == disk_call::sync)
                    return self->run_batch([&] { self->replica_.end_shared_sync(); });
                self->run_job(lane::disk);
                self->run_batch([&] { self->replica_.end(lane::disk); });
            };
        };
        if (disk.call() != disk_call::sync || !disk.store().when_durable(make_call()))
            link_.defer(make_call());
        return true;
    } else if constexpr (std::is_same_v<signal_type, no_sync_signal<strand_type>>) {
        return false;
    } else {
        if (!replica_.is_open()) return false;
        if (!disk.submit_with(signal_, link_.strand(), options_.disk.has_value())) return false;
        if (disk.has_ended_early()) link_.defer([self = pointer{this}] { self->end_sync(true); });
        else await_sync();
        return true;
    }
}

template <class Policies>
void running_engine<Policies>::await_sync() {
    if constexpr (!std::is_same_v<signal_type, no_sync_signal<strand_type>>)
        signal_.async_wait([self = pointer{this}](bool has_come) { self->end_sync(has_come); });
}

template <class Policies>
void running_engine<Policies>::end_sync([[maybe_unused]] bool has_come) {
    if constexpr (!std::is_same_v<signal_type, no_sync_signal<strand_type>>) {
        auto& disk = replica_.disk();
        if (has_come && !disk.has_ended()) return await_sync();
        if (!has_come || !disk.confirm()) return start_job(lane::disk);
        run_batch([&] { replica_.end(lane::disk); });
    }
}

template <class Policies>
void running_engine<Policies>::start_job(lane which) {
    // While a job runs elsewhere, the context must not run out of work.
    link_.hold();
    auto& memory = job_memory_[static_cast<std::size_t>(which)];
    if (!memory) memory = new job_memory;
    auto const& where = replica_.needs_machine_executor(which) ? options_.machine : options_.disk;
    blocking_job<running_engine> job{pointer{this}, job_allocator<std::byte>{memory}, which};
    if constexpr (queues_snapshot_jobs<Policies>) {
        if (which != lane::disk && which != lane::machine)
            return Policies::post_snapshot_job(options_, std::move(job),
                                               replica_.queue_snapshot_job(which),
                                               replica_.progress_of(which));
        static constexpr work_progress unknown;  // so a reset that hangs loses its turn
        if (which == lane::machine && !options_.machine)
            return Policies::post_snapshot_job(options_, std::move(job), replica_.has_large_state(),
                                               &unknown);
    }
    if constexpr (allows_snapshot_thread<Policies>)
        if (!options_.disk && !replica_.needs_machine_executor(which) &&
            replica_.is_library_job(which))
            if (auto const thread = threads_.start(which, link_.executor()))
                return boost::asio::post(*thread, std::move(job));
    if (where) boost::asio::post(*where, std::move(job));
    else boost::asio::post(link_.executor(), std::move(job));
}

template <class Policies>
void running_engine<Policies>::set_alarm() {
    auto const at = replica_.deadline();
    if (is_hosted<Policies> && replica_.set_host_timer(at)) return;
    if (!replica_.is_open() && at == instant::max()) return alarm_.close();
    if (!alarm_.is_open()) alarm_.open(options_.clock, link_.strand());
    if (alarm_.covers(at)) return;
    alarm_.set(at, [self = pointer{this}] {
        self->alarm_.fired();
        self->run_batch([&] { self->replica_.on_timer(); });
    });
}

template <class Policies>
void running_engine<Policies>::on_context_gone() {
    link_.cut();
    replica_.interrupt_snapshot();
    threads_.end();
    link_.release();
    alarm_.close();
    signal_.close();
    inbox_.close();
    replica_.drop();
    // Moved out first: the destruction of a handler may run code that comes back here.
    if (auto* const calls = inbox_.take()) auto const dropped = std::exchange(*calls, {});
}

// ---- what callers know

// As in calls/engine.hpp. Clang needs the tag at the definitions, too.
#define QUORATE_OF_ENGINE [[gnu::abi_tag("if_undefined_call_quorate_add_engine")]]

template <class Policies>
running_engine<Policies>& running(engine<Policies>& e) {
    return static_cast<running_engine<Policies>&>(e);
}

template <class Policies>
QUORATE_OF_ENGINE auto engine<Policies>::make(executor_type const& executor,
                                              node_options<Policies> options,
                                              hosted_machine machine) -> pointer {
    boost::intrusive_ptr const made{
        new running_engine<Policies>{executor, std::move(options), std::move(machine)}};
    made->link_.park(context_watch<typename running_engine<Policies>::pointer>{made});
    return made;
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::destroy(engine const* e) noexcept {
    delete static_cast<running_engine<Policies> const*>(e);
}
template <class Policies>
QUORATE_OF_ENGINE node_status engine<Policies>::status() const {
    return static_cast<running_engine<Policies> const*>(this)->replica_.status();
}
template <class Policies>
QUORATE_OF_ENGINE std::uint32_t engine<Policies>::level() const {
    return static_cast<running_engine<Policies> const*>(this)->replica_.level();
}
template <class Policies>
QUORATE_OF_ENGINE log_position engine<Policies>::seen() const {
    return static_cast<running_engine<Policies> const*>(this)->replica_.seen();
}
template <class Policies>
QUORATE_OF_ENGINE std::optional<typename Policies::blocking_executor> engine<Policies>::disk()
    const {
    return static_cast<running_engine<Policies> const*>(this)->options_.disk;
}
template <class Policies>
QUORATE_OF_ENGINE auto engine<Policies>::rule() const -> ruling::shared_rule<quorum> {
    return static_cast<running_engine<Policies> const*>(this)->options_.rule;
}
template <class Policies>
QUORATE_OF_ENGINE group_id engine<Policies>::group() const {
    [[maybe_unused]] auto const& o = static_cast<running_engine<Policies> const*>(this)->options_;
    if constexpr (requires { group_id{o.transport.group}; }) return group_id{o.transport.group};
    else return {1};
}
template <class Policies>
QUORATE_OF_ENGINE bool engine<Policies>::has_unprotected_port() const {
    return transports::is_unprotected(
        static_cast<running_engine<Policies> const*>(this)->options_.transport);
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::submit(writer& command, write_operation op,
                                                std::uint64_t id) {
    running(*this).submit(command, pending_write{std::move(op), id});
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::submit(pending_read read) {
    running(*this).submit(std::move(read));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::cancel(cancellation c) {
    running(*this).cancel(c);
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::start<quorum> r) {
    running(*this).ask(std::move(r));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::transfer r) {
    running(*this).ask(std::move(r));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::change<quorum> r) {
    running(*this).ask(std::move(r));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::edit r) {
    requests::change<quorum> change{.wanted = {}, .op = std::move(r.op), .id = r.id};
    change.call.get_or_make() = {std::move(r.what), &decide_edit<typename Policies::terms, quorum>};
    ask(std::move(change));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::report<quorum> r) {
    running(*this).ask(std::move(r));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::snapshot r) {
    running(*this).ask(std::move(r));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::lend r) {
    running(*this).ask(std::move(r));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::changes r) {
    running(*this).ask(std::move(r));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::sole_office r)
    requires quorums::lease_holder<quorum>
{
    running(*this).ask(std::move(r));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::stop r) {
    running(*this).ask(std::move(r));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::wait r) {
    running(*this).ask(std::move(r));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::announce r) {
    running(*this).ask(std::move(r));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::tick r) {
    r.deliver = &pilot_support<Policies>::deliver;
    running(*this).ask(std::move(r));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::warn r) {
    running(*this).ask(std::move(r));
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::ask(requests::abandon r) {
    running(*this).ask(r);
}
template <class Policies>
QUORATE_OF_ENGINE void engine<Policies>::cancel_request(cancellation c) {
    running(*this).ask(requests::cancel{c});
}
template <class Policies>
QUORATE_OF_ENGINE error_code engine<Policies>::query_threw(std::string_view what) {
    return as_error_code(errc::machine_failed,
                         codecs::concat({"the query threw an exception: ", what}));
}

#undef QUORATE_OF_ENGINE

}  // namespace quorate::inline v1::driver

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
