// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_PUMP_HPP
#define QUORATE_DRIVER_PUMP_HPP

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/codecs/concat.hpp>
#include <quorate/codecs/match.hpp>
#include <quorate/core/effects.hpp>
#include <quorate/core/raft.hpp>
#include <quorate/driver/apply_lag.hpp>
#include <quorate/driver/contradiction_text.hpp>
#include <quorate/driver/entry_batch.hpp>
#include <quorate/driver/inbox.hpp>
#include <quorate/driver/machine/machine.hpp>
#include <quorate/driver/machine_lane.hpp>
#include <quorate/driver/rules_of.hpp>
#include <quorate/driver/store_lane.hpp>
#include <quorate/driver/waiters/told_error.hpp>
#include <quorate/driver/waiters/waiters.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/message.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::driver {

/// Feeds inputs to the core and obeys its effects, in the order that core/effects.hpp states. Used
/// on the node's strand only. Each input is fed as it comes. What can wait for the end of the batch
/// (loads, the flush of the network, the sync of the disk, apply) is done once, at its end.
/// The operations that callers wait for are kept in `waiters`, not here.
///
/// It sends by the network, but leaves the disk to the engine: `lane` says which call is next, and
/// `on_synced` and `on_read` take what it gave.
/// A failure of store, data or machine stops the node and never the process: the pump keeps the
/// failure in `bad()` and obeys no further effect, and the engine ends what is pending.
template <class Policies, class Network>
class pump {
public:
    using quorum = quorum_of<Policies>;
    using raft_type = core::raft<quorum, typename Policies::terms>;
    using store_type = typename Policies::log_store;

    pump(Network& network, store_lane<store_type>& disk, machine_lane<Policies>& machine,
         node_options<Policies>& options)
        : network_{network},
          options_{options},
          disk_{disk},
          machine_{machine},
          waiters_{machine.traits(), options.proposals_max, options.proposal_bytes_max,
                   options.reads_max},
          lag_{core::stall_timeouts * options.core.election_timeout} {}

    void start(core::start_state<quorum> from, std::uint64_t seed) {
        raft_.emplace(options_.core, std::move(from), seed, now());
        news_.configuration_changed = true;
    }

    /// All that happens in one batch happens at one time. `is_scheduled`: it comes from
    /// engine::schedule. If a commit index waited at the end of the last batch, it goes now.
    void begin_batch(instant now, bool is_scheduled) {
        batch_ = {now, is_scheduled && batch_.commit_waits, false};
        waiters_.begin_batch(now);
    }
    instant now() const { return batch_.now; }

    raft_type const* raft() const { return raft_ ? &*raft_ : nullptr; }
    /// Whether the core takes inputs: it was started, and the node has not failed.
    bool works() const { return raft_ && !failure_; }
    waiters& clients() { return waiters_; }
    write_budget& budget() { return waiters_.writes.budget(); }
    failure const& bad() const { return failure_; }
    std::uint32_t level_most() const { return waiters_.writes.level_most(); }
    std::uint32_t level_at_first() const { return waiters_.writes.level_at_first(); }
    /// Has a command of the then-current term been appended since the start? Its leader's command
    /// types agree with this program's, which is not certain for commands of earlier terms.
    bool has_new_command() const { return has_new_command_; }
    log_index applied() const { return machine_.applied(); }
    /// See node_status::behind. Called at the end of each batch.
    bool measure_lag() {
        if (auto const began = raft_->office_began(); began && began <= raft_->commit())
            lag_.on_leader_commit(raft_->commit());
        return lag_.update(applied(), raft_->commit(), now());
    }
    std::size_t pending_reads() { return waiters_.reads.size(); }
    instant deadline() const {
        return std::min({raft_->deadline(), waiters_.deadline(), disk_.deadline()});
    }

    // What has happened in the core since the last such call.
    bool take_configuration_changed() { return std::exchange(news_.configuration_changed, false); }
    std::optional<errc> take_transfer_ended() { return std::exchange(news_.transfer_ended, {}); }
    std::optional<core::change_end> take_change_ended() {
        return std::exchange(news_.change_ended, {});
    }
    std::optional<core::fetch_request> take_fetch() { return std::exchange(news_.fetch, {}); }
    /// What other members' machines have saved, if this node leads.
    std::vector<core::saved_by> take_saved() { return std::exchange(news_.saved, {}); }
    /// Questions for chunks of snapshots, and answers.
    std::vector<parcel> take_chunks() { return std::exchange(news_.chunks, {}); }

    /// This node cannot go on. The first failure is the one that is kept.
    void fail(failure f) {
        if (!failure_) failure_ = std::move(f);
    }

    // ---- inputs

    void on_requests(gathered& g) {
        for (cancellation const c : g.cancelled)
            if (!waiters_.cancel(g, c)) machine_.cancel(c.id);
        if (!works()) return refuse(g, not_running(failure_));
        // The clock is read behind the requests. A process that was stopped in between would else
        // take an old state for a young one (rule: age-counts-from-the-question).
        if (!g.reads.empty()) waiters_.reads.ask_at(now_with_sleep());
        if (options_.leader_wait > duration{}) waiters::give_time(g, now() + options_.leader_wait);
        // A leader of protocol version 2 does not say where a write stands. Its caller is told when
        // an index is known that covers it (rule: seen-before-told).
        if (waiters_.writes.has_unplaced())
            ask_index(waiters_.writes.place_by(waiters_.reads.next_token()));
        if (g.has_conditions)
            waiters_.take_conditional(g, network_.cluster(), options_.core.election_timeout);
        waiters_.fail_if_removed(*raft_);
        seek_leader(g);
        auto& writes = waiters_.writes;
        if (is_leader() && disk_.is_behind(options_.proposals_max, options_.proposal_bytes_max)) {
            // The other members may commit without this node's disk, and the budget is given back
            // then. So the budget does not bound what waits for a disk that stalls; this does.
            writes.reject(g, errc::queue_full, raft_->self(), network_);
        } else if (is_leader()) {
            propose(g);
        } else {
            writes.refuse_arrivals(raft_->self(), errc::not_leader, network_);
            // An election takes one to two timeouts. It does not help a node that was removed.
            auto const election = 2 * options_.core.election_timeout;
            auto const succeeded = raft_->is_removed() ? now() : now() + election;
            if (!g.writes.empty())
                writes.forward(g, *raft_, now() + options_.forward_timeout, succeeded, network_);
        }
        if (auto const token = waiters_.take(g.reads))
            step([&](auto& raft, auto& effects) { raft.read(*token, now(), effects); });
    }

    void on_parcel(parcel&& p) {
        if (!works()) return;
        auto const& body = p.message.body;
        if (std::holds_alternative<messages::forward>(body))
            return waiters_.writes.on_forward(std::move(p), *raft_, options_.entry_bytes_max,
                                              network_);
        if (std::holds_alternative<messages::forward_reply>(body))
            return waiters_.writes.on_forward_reply(p, raft_->start(), machine_.seen());
        if (p.message.is_about_chunk()) return news_.chunks.push_back(std::move(p));
        if (auto const* a = std::get_if<messages::append>(&body)) {
            failure fatal;
            if (!describe_entries<rules_of<Policies>>(*a, p.message.term, p.entries, received_,
                                                      fatal))
                return;
            if (fatal) return fail(std::move(fatal));
        }
        effects_.clear();
        raft_->receive(p.message, received_, now(), effects_);
        obey(p.entries);
        note_leader_commit(p.message);
    }

    void on_lost(node_id id) {
        if (!works()) return;
        if (raft_->leader().id == id) waiters_.writes.lose_leader();
        step([&](auto& raft, auto& effects) { raft.unreachable(id, effects); });
    }

    void on_timer() {
        if (!works()) return;
        waiters_.expire(now());
        if (auto const token = waiters_.reads.doubt()) ask_index(token);
        auto const question = waiters_.watchers_question(now());
        if (question != 0) ask_index(question);
        // A read for a follower that waits for its time does not mean that the node is idle. Nor
        // does a watcher's timer, which may fire between any two writes.
        if constexpr (store_type::blocking) {
            bool const is_quiet = options_.core.heartbeat_interval <= now() - disk_.synced_at();
            if (now() < disk_.deadline() && (question == 0 || is_quiet)) disk_.want_mark();
        }
        if (now() < raft_->deadline()) return;
        step([&](auto& raft, auto& effects) { raft.tick(now(), effects); });
    }

    /// Any other input: calls `f(core, effects)`, obeys the effects, and gives what `f` gave.
    template <class F>
    auto step(F f) {
        effects_.clear();
        if constexpr (std::is_void_v<std::invoke_result_t<F, raft_type&, core::effects&>>) {
            f(*raft_, effects_);
            obey();
        } else {
            auto given = f(*raft_, effects_);
            obey();
            return given;
        }
    }

    // ---- the end of a batch

    /// Asks the core for what the followers lack, and sends it. A commit index waits for the next
    /// batch: the caller who hears of it often has another write, which takes it along.
    void replicate() {
        if (!works()) return;
        do {
            effects_.clear();
            raft_->replicate(effects_, !batch_.is_last_call);
            batch_.commit_waits = effects_.commit_waits;
            obey();
        } while (!effects_.loads.empty() && !failure_);
    }
    /// Whether another batch should follow, to send a commit index that waits.
    bool commit_waits() const { return batch_.commit_waits; }

    /// The state machine has applied the log up to here.
    void on_applied(log_index upto) { raft_->applied(upto); }

    void watch(requests::changes&& r) {
        waiters_.watchers.add(std::move(r), *raft_,
                              {options_.core.election_timeout, options_.leader_wait});
        waiters_.fail_if_removed(*raft_);
        tell_watchers();
    }
    /// The machine has come further, or began anew behind a snapshot.
    void tell_watchers() {
        if (!waiters_.watchers.empty())
            waiters_.watchers.settle(*raft_, network_.cluster(), machine_.applied(), disk_);
    }
    void cancel_watch(std::uint64_t id) { waiters_.watchers.cancel(id); }

    // ---- what the disk gave

    /// A sync that failed ends the store: what it covered may be lost (rule: failed-sync-is-final).
    void on_synced(disk_answer a) {
        if (a.bad) return fail(std::move(a.bad));
        if (a.what == disk_call::sync && !a.upto) machine_.count_mark();
        if (!a.upto || failure_) return;
        step([&](auto& raft, auto& effects) { raft.durable(a.upto, now(), effects); });
    }
    /// Entries that could not be read are not sent with a guessed term before them
    /// (rule: unknown-is-not-term-zero).
    void on_read(disk_answer a) {
        if (failure_) return;
        if (a.bad) return fail(std::move(a.bad));
        if (a.read.load) return send_loaded(*a.read.load, std::move(a.runs));
        if (a.read.watcher != 0) {
            waiters_.watchers.on_read(a.read.watcher, *raft_, network_.cluster(),
                                      machine_.applied(), std::move(a.runs));
            return tell_watchers();
        }
        if (auto bad = machine_.on_read(a.read.first, std::move(a.runs))) fail(std::move(bad));
    }

    void refuse(gathered& g, error_code const& why) { waiters_.refuse(g, why); }
    void end_operations(error_code const& why) {
        waiters_.end_all(why, raft_ ? std::optional{raft_->self()} : std::nullopt, network_);
    }
    void end_reads(error_code const& why) { waiters_.reads.fail_all(why); }
    void drop_operations() {
        waiters_.drop();
        machine_.drop();
    }

private:
    /// The time by which ages are counted.
    instant now_with_sleep() const {
        // A clock that counts it was read behind the requests, and with leases a second look would
        // make an answer younger than it is.
        if constexpr (requires { requires Policies::clock::counts_sleep; }) return now();
        else if constexpr (requires { options_.clock.now_with_sleep(); })
            return options_.clock.now_with_sleep();
        else return options_.clock.now();
    }
    void ask_index(std::uint64_t token) {
        step([&](auto& raft, auto& effects) { raft.read(token, now(), effects); });
    }
    /// Heartbeats do not count: they name no more than this node has acknowledged.
    void note_leader_commit(message const& m) {
        if (m.term != raft_->current_term()) return;
        if (auto const* a = std::get_if<messages::append>(&m.body))
            lag_.on_leader_commit(a->commit);
        else if (auto const* offer = std::get_if<messages::snapshot_offer>(&m.body))
            lag_.on_leader_commit(offer->commit);
    }
    bool is_leader() const { return raft_->current_role() == role::leader; }

    /// If no leader can be asked, what has gathered waits as long as it may; what may not wait
    /// stays in `g`, and is refused. Otherwise what has waited is added to `g`.
    void seek_leader(gathered& g) {
        if (g.writes.empty() && g.reads.empty() && !waiters_.awaits_leader()) return;
        auto const leader = raft_->leader();
        // A leader is known by its first message, and can be asked once this node has reached it,
        // too. The status names it already, so callers must not be refused. Of a leader that is
        // known for longer the endpoint knows best whether a message can leave.
        bool const is_new = now() < office_since_ + options_.core.election_timeout;
        if (is_leader() || (leader && !is_new) || network_.reaches(leader))
            return waiters_.resume(g);
        if (leader && options_.leader_wait < options_.core.election_timeout)
            waiters::give_time(g, now() + options_.core.election_timeout);
        if (!raft_->is_removed()) waiters_.await_leader(g);
        else if (!leader) waiters_.refuse(g, waiters::removed());
    }

    /// Appends all writes that have gathered, own ones first. If the core refuses, all of them are
    /// rejected.
    void propose(gathered& g) {
        auto& writes = waiters_.writes;
        writes.keep_to_level(g, *raft_);
        auto const commands = writes.commands(g);
        if (commands.empty()) return;
        effects_.clear();
        auto const [first, why] =
            raft_->propose(static_cast<std::uint32_t>(commands.size()), now(), effects_);
        if (why != errc::ok) return writes.reject(g, why, raft_->self(), network_);
        proposed_.clear();
        proposed_.push_back(
            seal_run({raft_->current_term(), first}, entry_kind::command, commands));
        writes.proposed(g, first);
        obey();
    }

    // ---- effects, in their order

    /// `received` are the entries of the message that the core has just received.
    void obey(entry_runs const& received = {}) {
        if (effects_.fatal != errc::ok)
            return fail({effects_.fatal,
                         to_text(effects_.shown, raft_->current_term(), raft_->last_index())});
        for (auto const& w : effects_.writes) {
            disk_.begin_write(w.number);
            codecs::match(w.what, [&](auto const& what) { stage(what, received); });
        }
        for (auto& m : effects_.messages) network_.send(parcel{std::move(m), {}, {}});
        // What stays here was sent in part: the rest may go at once (replicate).
        auto& loads = effects_.loads;
        loads.erase(std::remove_if(loads.begin(), loads.end(), [&](auto& l) { return load(l); }),
                    loads.end());
        waiters_.fail_if_removed(*raft_);
        for (auto const& r : effects_.reads) waiters_.released(r, machine_.seen());
        if (effects_.fetch) news_.fetch = effects_.fetch;
        if (effects_.office_changed) {
            office_since_ = now();
            waiters_.on_office_changed(*raft_, network_);
        }
        if (effects_.configuration_changed) news_.configuration_changed = true;
        if (effects_.transfer_ended) news_.transfer_ended = effects_.transfer_ended;
        if (effects_.change_ended) news_.change_ended = effects_.change_ended;
        if (effects_.saved) news_.saved.push_back(*effects_.saved);
    }

    void stage(core::writes::save_ballot const& w, entry_runs const&) {
        disk_.store().save_ballot(w.ballot);
    }
    void stage(core::writes::truncate_after const& w, entry_runs const&) {
        disk_.store().truncate_after(w.last);
    }
    void stage(core::writes::save_joined const& w, entry_runs const&) {
        disk_.store().save_joined(w.at);
    }
    void stage(core::writes::append_entries const& w, entry_runs const& received) {
        bool const proposed = w.from == core::writes::entry_source::proposals;
        for_last_entries(proposed ? proposed_ : received, w.count, [&](entry_run r) {
            if (!has_new_command_) look_for_new_command(r);
            disk_.append(std::move(r));
        });
    }
    void look_for_new_command(entry_run const& run) {
        for_each_entry(run, [&](entry_view const& e) {
            if (e.header.kind == entry_kind::command && e.header.term == raft_->current_term())
                has_new_command_ = true;
        });
    }
    void stage(core::writes::append_blank const& w, entry_runs const&) {
        // Nobody proposed it, so it does not count against the bound of what waits for the disk.
        // Otherwise a new leader with a bound of one write would reject the first one.
        bytes_view const nothing[1] = {};
        disk_.store().append(seal_run(w.id, entry_kind::blank, nothing));
    }
    void stage(core::writes::append_configuration const& w, entry_runs const&) {
        bytes_view const one[] = {w.payload.view()};
        disk_.append(seal_run(w.id, entry_kind::configuration, one));
    }

    void stage(core::writes::compact_to const& w, entry_runs const&) {
        disk_.store().compact_to(w.base);
    }
    void stage(core::writes::reset_to const& w, entry_runs const&) {
        disk_.store().reset_to(w.base);
    }

    /// False if the log has more to send behind what was sent.
    bool load(core::load_request const& l) {
        entry_runs runs;
        auto const count = disk_.store().load(l.first, l.entries_max, l.bytes_max, runs);
        if (count == 0) return disk_.want({l, l.first, l.entries_max, l.bytes_max}), true;
        send_loaded(l, std::move(runs));
        return raft_->last_index() < l.first + count;
    }
    void send_loaded(core::load_request const& l, entry_runs runs) {
        auto m = raft_->loaded(l, count_entries(runs), count_bytes(runs));
        if (m) network_.send(parcel{std::move(*m), std::move(runs), {}});
    }

    /// What has happened in the core since the `take_` functions above were asked.
    struct news {
        bool configuration_changed = false;
        std::optional<errc> transfer_ended;
        std::optional<core::change_end> change_ended;
        std::optional<core::fetch_request> fetch;
        std::vector<parcel> chunks;
        std::vector<core::saved_by> saved;
    };

    struct batch {
        instant now;
        bool is_last_call = false;
        bool commit_waits = false;
    };

    Network& network_;
    node_options<Policies>& options_;
    store_lane<store_type>& disk_;
    machine_lane<Policies>& machine_;
    waiters waiters_;
    apply_lag lag_;
    std::optional<raft_type> raft_;
    core::effects effects_;  ///< of the last input; scratch, as are the next two
    core::received_entries<quorum> received_;
    entry_runs proposed_;
    instant office_since_;  ///< of the present role, term and leader
    failure failure_;
    news news_;
    batch batch_;
    bool has_new_command_ = false;
};

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
