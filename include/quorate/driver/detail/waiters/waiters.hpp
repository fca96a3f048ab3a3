// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_WAITERS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_WAITERS_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/lazy_commit.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/inbox.hpp>
#include <quorate/driver/detail/machine/machine_lane.hpp>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/driver/detail/recovery/quarantine.hpp>
#include <quorate/driver/detail/waiters/full_members.hpp>
#include <quorate/driver/detail/waiters/read_waiters.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/driver/detail/waiters/watchers.hpp>
#include <quorate/driver/detail/waiters/write_limits.hpp>
#include <quorate/driver/detail/waiters/write_waiters.hpp>
#include <quorate/error_category.hpp>
#include <quorate/message.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/status.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <variant>

namespace quorate::inline v1::driver {

/// Takes a caller's write or read from the inbox to its completion: it proposes the write, forwards
/// it to the leader, or keeps it until there is one. It also ends them when they are cancelled,
/// when leadership changes, or when the node stops. Used on the node's strand.
///
/// The pump is an argument and no member, because the pump holds this object: it reports released
/// reads and changes of leadership.
template <class Policies, class Network>
class waiters {
public:
    driver::watchers watchers;

    waiters(Network& network, store_lane<typename Policies::log_store>& disk,
            machine_lane<Policies>& machine, node_options<Policies>& options,
            node_status const& status)
        : write_history_{{options.proposals_max, options.proposal_bytes_max}},
          network_{network},
          disk_{disk},
          machine_{machine},
          options_{options},
          status_{status} {}

    /// May be called from any thread.
    write_budget& budget() { return write_history_.budget; }
    replica_clock& time() { return machine_.time(); }

    // Each is made at its first use, so a follower without callers has neither.
    write_waiters& writes() {
        if (!writes_) writes_.get_or_make(machine_.traits(), write_history_).begin_batch(now_);
        return *writes_;
    }
    read_waiters& reads() {
        if (!reads_) reads_.get_or_make(read_history_).begin_batch(now_);
        return *reads_;
    }
    // These two return null instead.
    write_waiters* writes_if_any() const { return writes_ ? &*writes_ : nullptr; }
    read_waiters* reads_if_any() const { return reads_ ? &*reads_ : nullptr; }
    /// Whether a watcher, or a read by position, waits for entries.
    bool awaits_entries() const {
        return !watchers.empty() || (reads_ && reads_->awaits_positions());
    }

    void begin_batch(instant now) {
        now_ = now;
        if (writes_) writes_->begin_batch(now);
        if (reads_) reads_->begin_batch(now);
        watchers.begin_batch(now);
    }
    instant deadline() const {
        return std::min({writes_ ? writes_->deadline() : instant::max(),
                         reads_ ? reads_->deadline() : instant::max(), watchers.deadline(),
                         machine_.time().stamp_at()});
    }

    // ---- from callers

    /// Takes all that has gathered in the inbox since the last batch.
    template <class Pump>
    void on_requests(gathered& g, Pump& pump) {
        if (g.empty() && !writes_ && !reads_ && watchers.empty() && now_ < time().stamp_at())
            return;
        for (cancellation const c : g.cancelled)
            if (!cancel(g, c)) machine_.cancel(c.id);
        if (!pump.works()) return refuse(g, not_running(pump.bad()));
        if (status_.quarantined) refuse_all(g, pump.raft()->self());
        else if (driver::is_pending(pump.raft()->configuration()))
            refuse_clients(g, pump.raft()->self(), pending_error());
        // The clock is read after the requests. Otherwise a process that was stopped in between
        // would take an old state for a young one (rule: age-counts-from-the-question).
        if (!g.reads.empty()) reads().ask_at(now_with_sleep());
        if (options_.leader_wait > duration{}) give_time(g, now_ + options_.leader_wait);
        if (g.has_conditions) {
            pump.want_commits(core::reader_timeouts);
            bound(g.reads);
            reads().take_conditional(g.reads, network_.cluster(), options_.core.election_timeout);
        }
        auto const& raft = *pump.raft();
        fail_if_removed(raft);
        if constexpr (requires { pump.wake(); }) wake_or_refuse(g, pump);
        seek_leader(g, raft);
        // The caller of a forwarded write may read it here next.
        if (!g.writes.empty() && raft.current_role() != role::leader) pump.want_commits(1);
        if (raft.current_role() == role::leader) propose(g, pump);
        else forward(g, raft);
        if (time().stamp_at() <= now_) stamp_if_due(pump);
        if (auto const token = take(g.reads)) pump.ask_index(*token);
    }
    /// Whether nobody could renew a lease at this leader (rule: outages-stop-the-time).
    template <class Pump>
    bool stops_time(Pump& pump) {
        return driver::is_pending(pump.raft()->configuration()) ||
               pressure(pump) == write_pressure::all;
    }
    /// Whether this node has all entries that were committed at the first call. That call asks the
    /// leader, and later ones repeat a question that has failed.
    template <class Pump>
    [[gnu::cold]] bool has_caught_up(Pump& pump) {
        auto& own = own_read_.get_or_make();
        if (!own.index && own.token == 0 && own.not_before <= now_) {
            own = {reads().next_token(), now_ + options_.core.heartbeat_interval, {}};
            pump.ask_index(own.token);
        }
        return own.index && *own.index <= pump.raft()->state().commit;
    }
    /// Appends a stamp if a deadline is pending, so that a restart loses no time
    /// (rule: restarts-keep-the-time). Call it before a leader hands over to stop.
    template <class Pump>
    void stamp_before_stop(Pump& pump) {
        if (time().stamp_at() == instant::max() || !pump.works() ||
            pump.raft()->current_role() != role::leader || stops_time(pump))
            return;
        bytes_view const stamp[] = {stamp_for(*pump.raft())};
        if (stamp[0].empty()) return;
        static_cast<void>(pump.append(stamp, [&](log_index at) { time().on_final_stamp(at); }));
    }
    /// Precondition: this node leads.
    template <class Pump>
    write_pressure pressure(Pump& pump) {
        assert(pump.raft()->current_role() == role::leader);
        return pressure_of(limits_now(pump));
    }
    template <class Raft>
    void watch(requests::changes&& r, Raft const& raft) {
        if (status_.quarantined) return complete(r.op, quarantine_error(), applied_entries{});
        if (driver::is_pending(raft.configuration()))
            return complete(r.op, pending_error(), applied_entries{});
        watchers.add(std::move(r), raft, {options_.core.election_timeout, options_.leader_wait});
        fail_if_removed(raft);
        tell_watchers(raft);
    }
    /// Takes the reads of a batch, as many as there is room for; the others end with queue_full.
    /// Gives the token to ask the core with, if any read was taken.
    std::optional<std::uint64_t> take(read_waiters::batch_type& batch) {
        bound(batch);
        return batch.empty() ? std::nullopt : std::optional{reads().add(batch)};
    }
    /// Cancels an operation wherever it is: among what has gathered, in a log, at the leader, or
    /// waiting for an index. False if it is not here.
    bool cancel(gathered& g, cancellation c) {
        for (auto& w : g.writes)
            if (w.write && w.write.id == c.id) return w.write.end(budget(), errc::cancelled), true;
        for (auto& r : g.reads)
            if (r.op && r.id == c.id) return complete(r.op, errc::cancelled, nullptr), true;
        return writes().cancel_waiting(c.id) || (!c.total && writes().cancel(c.id)) ||
               reads().cancel(c.id);
    }
    /// Ends with `why` all that has gathered. Nothing of it has reached a log or another node.
    void refuse(gathered& g, error_code const& why) {
        refuse_writes(g, why);
        for (auto& r : g.reads)
            if (r.op) complete(r.op, why, nullptr);
        g.clear();
    }

    // ---- from the network, the timer and the disk

    /// A write that a follower has forwarded, or the leader's answer to one.
    template <class Raft>
    void on_parcel(parcel&& p, Raft const& raft) {
        if (std::holds_alternative<messages::forward>(p.message.body))
            writes().on_forward(std::move(p), raft, options_.entry_bytes_max, network_);
        else if (std::get<messages::forward_reply>(p.message.body).number == 0)
            writes().drain().receive(p.message, raft, now_);
        else writes().on_forward_reply(p, raft.start(), machine_.seen());
    }
    /// Notes whether the sender's disk is full.
    template <class Raft>
    void on_heartbeat_reply(member_id from, messages::heartbeat_reply const& reply,
                            Raft const& raft) {
        if (auto const* c = raft.configuration(); c && c->is_member(from))
            full_members_.on_reply(from.id, reply);
    }
    full_members const& full() const { return full_members_; }
    /// What is known of a member's disk, or of its host's.
    disk_level disk_level_of(node_id id) {
        return std::max(id == options_.id ? network_.own_disk_level() : full_members_.level_of(id),
                        network_.host().disk_level_of(id));
    }
    /// Ends what has waited too long, and asks the leader for those whose question is due. True if
    /// a watcher was among them.
    template <class Pump>
    bool on_timer(Pump& pump) {
        if (writes_) writes_->expire(now_);
        if (reads_) reads_->expire();
        if (auto const token = reads_ ? reads_->doubt() : 0) pump.ask_index(token);
        if (now_ < watchers.deadline()) return false;
        auto const token = reads().next_token();
        watchers.question(token);
        pump.ask_index(token);
        return true;
    }
    /// What the disk has read for a watcher.
    template <class Raft>
    void on_read(std::uint64_t watcher, entry_runs runs, Raft const& raft) {
        watchers.on_read(watcher, raft, network_.cluster(), machine_.applied(), std::move(runs),
                         time().last_fired());
        tell_watchers(raft);
    }
    /// The machine has applied more, or was replaced by a snapshot.
    template <class Raft>
    void tell_watchers(Raft const& raft) {
        if (!watchers.empty())
            watchers.settle(raft, network_.cluster(), machine_.applied(), disk_,
                            time().last_fired());
    }

    // ---- from the pump

    /// Whether this message of the core has to wait for the writes in flight. It is kept then.
    template <class Raft>
    bool holds_back(message const& m, Raft const& raft) {
        return std::holds_alternative<messages::timeout_now>(m.body) &&
               options_.drain_before_transfer && writes().drain().hold(m, raft, network_);
    }
    /// The core's answer to the reads of a token. A follower with a full disk may never get the
    /// entries after `last`, so it sends the readers to another node.
    void released(core::read_released r, log_index last) {
        error_code why;
        if (r.error == errc::ok && last < r.index && is_disk_full()) {
            r.error = errc::queue_full;
            why = full_disk_error();
        }
        if (own_read_ && own_read_->token == r.token) {
            own_read_->token = 0;
            if (r.error == errc::ok) own_read_->index = r.index;
        }
        watchers.released(r, why);
        budget().note_end(r.error, reads().released(r, why));
    }
    /// Does the same for the reads that already wait for such entries.
    template <class Raft>
    void fail_if_disk_is_full(Raft const& raft) {
        if (reads_ && !reads_->empty() && raft.current_role() != role::leader && is_disk_full())
            reads().fail_after(raft.last_index(), full_disk_error());
    }
    bool is_disk_full() { return disk_level::full <= disk_level_of(options_.id); }
    /// Role, term or leader changed: what was taken in the office before can no longer end as it
    /// was meant to.
    template <class Raft>
    void on_office_changed(Raft const& raft) {
        office const now{raft.current_role() == role::leader, raft.current_term(), raft.leader()};
        if (office_.leading && (!now.leading || now.term != office_.term))
            writes().lose_office(raft.self(), network_);
        if (now.leader != office_.leader || now.term != office_.term) {
            writes().lose_leader();
            reads().lose_leader(raft.commit());
            if (!now.leader) watchers.lose_leader();
            writes().end_pause();
            reads().end_pause();
        }
        office_ = now;
        office_since_ = now_;
    }
    /// A removed node receives no more entries, so its watchers and reads by position would wait
    /// forever, or take old data for current (rule: nothing-new-is-confirmed).
    /// Nor does it get another leader for the calls that wait for one.
    template <class Raft>
    void fail_if_removed(Raft const& raft) {
        if (!awaits_entries() && !awaits_leader()) return;
        if (!raft.is_removed()) return;
        auto const why = removed();
        watchers.end_all(why);
        reads().fail_positions(why);
        if (raft.leader()) return;
        writes().fail_queued(why);
        reads().fail_queued(why);
    }

    void release_memory() {
        if (writes_ && writes_->empty()) writes_.reset();
        if (reads_ && reads_->empty()) reads_.reset();
        watchers.release_memory();
    }

    // ---- at the end of the node

    /// Ends all operations. A write that is in a log, here (if there is a core) or at the
    /// leader, ends as unknown; all others end with `why`, which says not_running.
    template <class Raft>
    void end_all(error_code const& why, Raft const* raft) {
        auto const unknown =
            as_error_code(errc::outcome_unknown, "the outcome is not known: " + message_of(why));
        if (raft) {
            writes().refuse_arrivals(raft->self(), errc::not_running, network_);
            writes().lose_office(raft->self(), network_, unknown);
        }
        writes().lose_leader(unknown);
        writes().fail_queued(why);
        reads().fail_all(why);
        watchers.end_all(why);
    }
    /// The execution context is gone: destroys all handlers uncalled.
    void drop() {
        writes_.reset();
        watchers.drop();
        reads_.reset();
    }

private:
    [[gnu::cold]] error_code pending_error() const {
        if (!status_.pending) return errc::voters_pending;
        return as_error_code(errc::voters_pending, *status_.pending);
    }
    /// Ends all calls but the reads of backups, also those that came before this node knew that its
    /// cluster is pending (rule: served-systems-are-chosen).
    [[gnu::cold]] void refuse_clients(gathered& g, member_id self, error_code const& why) {
        refuse_writes(g, why);
        std::erase_if(g.reads, [&](pending_read& r) {
            if (r.op && !r.is_for_backup) complete(r.op, why, nullptr);
            return !r.op;
        });
        if (writes_) {
            writes_->fail_queued(why);
            // Peers would decode voters_pending as outcome_unknown.
            writes_->refuse_arrivals(self, errc::leader_not_ready, network_);
        }
        if (reads_) reads_->fail_clients(why);
        watchers.end_all(why);
    }
    /// Also ends the reads of backups. This node would compute the results of the writes that are
    /// in the log already, so these end as unknown (rule: odd-replicas-serve-nothing).
    [[gnu::cold]] void refuse_all(gathered& g, member_id self) {
        auto const why = quarantine_error();
        refuse_clients(g, self, why);
        refuse(g, why);
        if (reads_) reads_->fail_all(why);
        if (writes_ && office_.leading) writes_->lose_office(self, network_);
    }
    /// They stay in `g` as writes that have ended, like cancelled ones.
    void refuse_writes(gathered& g, error_code const& why) {
        for (auto& w : g.writes)
            if (w.write) w.write.end(budget(), why);
    }
    /// Wakes the node for the calls that need a leader, unless the transport has no room for
    /// another node that is awake. Calls that wait for a leader wake it in every batch, so it keeps
    /// campaigning (rule: callers-wake-or-are-refused).
    template <class Pump>
    void wake_or_refuse(gathered& g, Pump& pump) {
        bool const is_urgent = !g.writes.empty() && !network_.host().may_write() && admit_urgent(g);
        auto const read_count = static_cast<std::uint64_t>(
            std::ranges::count_if(g.reads, [](pending_read const& r) { return !!r.op; }));
        bool const has_write =
            std::ranges::any_of(g.writes, [](submitted_write const& w) { return !!w.write; });
        if (read_count == 0 && !has_write) {
            g.reads.clear();  // all were cancelled, so the leader need not be asked
            if (!awaits_leader()) return;
        }
        auto const& raft = *pump.raft();
        if (!network_.cluster() || raft.is_removed()) return;
        if (raft.is_awake() || awaits_leader() || network_.host().may_wake()) return pump.wake();
        if (is_urgent || admit_urgent(g)) return pump.wake();
        budget().note_end(errc::queue_full, read_count);
        refuse(g, errc::queue_full);
    }
    /// Refuses the writes of an overloaded host, except for urgent ones at a bounded rate
    /// (rule: renewals-pass-limits). True if any write is left.
    bool admit_urgent(gathered& g) {
        if (writes().keep_own_to(g, {.backlog = write_pressure::ordinary}) &&
            network_.host().take_urgent_turn(false))
            return true;
        refuse_writes(g, errc::queue_full);
        return false;
    }
    /// As leader: appends the writes that have gathered, own ones first, or rejects them.
    template <class Pump>
    void propose(gathered& g, Pump& pump) {
        auto const& raft = *pump.raft();
        if (g.writes.empty() && !writes().has_arrivals()) return;
        writes().keep_to_level(g, raft);
        auto commands = writes().commands(g);
        if (commands.empty()) return;
        if (keep_to_limits(g, limits_now(pump), commands.size(), raft.self()))
            commands = writes().commands(g);
        if (commands.empty()) return;
        // The clock was read after these commands arrived (rule: stamps-are-fresh).
        auto const stamp = time() ? stamp_for(raft) : bytes_view{};
        if (!stamp.empty()) commands = writes().after_stamp(stamp);
        auto const why = pump.append(
            commands, [&](log_index at) { writes().proposed(g, stamp.empty() ? at : next(at)); });
        if (why != errc::ok) writes().reject(g, why, raft.self(), network_);
        else network_.host().on_writes_begun(commands.size());
    }
    template <class Raft>
    bytes_view stamp_for(Raft const& raft) {
        return time().stamp(machine_.traits().usable(raft.configuration()->era.level));
    }
    /// Appends a stamp for the sake of a deadline (rule: leaders-stamp-for-deadlines).
    template <class Pump>
    void stamp_if_due(Pump& pump) {
        if (!pump.works() || pump.raft()->current_role() != role::leader) return;
        if (!time().take_due(pressure(pump) != write_pressure::none) || stops_time(pump)) return;
        bytes_view const stamp[] = {stamp_for(*pump.raft())};
        if (stamp[0].empty()) return;
        if constexpr (requires { pump.wake(); })
            if (!pump.raft()->is_awake() && !network_.host().take_urgent_turn(true)) {
                time().retry_at(network_.host().take_retry_time());  // (rule: stamps-are-paced)
                return;
            }
        static_cast<void>(pump.append(stamp, [](log_index) {}));
    }
    /// The other members may commit without this node's disk, and the budget is given back then. So
    /// the budget does not bound what waits for a disk that stalls; this does.
    write_pressure disk_backlog() const {
        std::uint64_t const count = options_.proposals_max;
        auto const bytes = options_.proposal_bytes_max;
        if (!disk_.is_behind(count, bytes)) return write_pressure::none;
        return disk_.is_behind(2 * count, bytes + std::min(bytes, ~bytes))
                   ? write_pressure::all
                   : write_pressure::ordinary;
    }
    template <class Pump>
    write_limits limits_now(Pump& pump) {
        write_limits limits{disk_backlog(), disk_level_of(options_.id), pump.note_disk_levels(),
                            network_.host().has_full_member(), shares_log<Policies>};
        if constexpr (log_stores::bounded_log<typename Policies::log_store>)
            limits.log = disk_.store().quota();
        return limits;
    }
    /// Rejects the writes that exceed a limit. False if all `count` certainly fit.
    bool keep_to_limits(gathered& g, write_limits limits, std::size_t count, member_id self) {
        auto after_all = limits;
        after_all.log.used += budget().bytes() + count * entry_header_size;
        if (refusal_of(after_all, {}) == errc::ok) return false;
        writes().reject_by(g, self, network_, [&](bytes_view command) {
            auto const kind = writes().kind_of(command, limits);
            auto const why = refusal_of(limits, kind);
            if (why != errc::ok) return why;
            if (limits.is_rationed(kind) && !time().take_reserve()) return limits.disk_error();
            limits.log.used += entry_header_size + command.size();
            return errc::ok;
        });
        return true;
    }
    /// As any other node: sends them to the leader.
    template <class Raft>
    void forward(gathered& g, Raft const& raft) {
        writes().refuse_arrivals(raft.self(), errc::not_leader, network_);
        if (g.writes.empty()) return;
        // An election takes one to two timeouts. It does not help a node that was removed.
        auto const election = 2 * options_.core.election_timeout;
        auto const succeeded = raft.is_removed() ? now_ : now_ + election;
        if (raft.leader()) network_.host().on_writes_begun(g.writes.size());
        writes().forward(g, raft, now_ + options_.forward_timeout, succeeded, network_);
    }
    /// If no leader can be asked, what has gathered waits as long as it may; what may not wait
    /// stays in `g`, and is refused. Otherwise what has waited is added to `g`, and goes first.
    template <class Raft>
    void seek_leader(gathered& g, Raft const& raft) {
        if (g.writes.empty() && g.reads.empty() && !awaits_leader()) return;
        auto const leader = raft.leader();
        // A leader is known by its first message, and can be asked once this node has reached it,
        // too. The status names it already, so callers must not be refused. Of a leader that is
        // known for longer the endpoint knows best whether a message can leave.
        bool const is_new = now_ < office_since_ + options_.core.election_timeout;
        bool const is_lost = raft.has_just_lost_leader(now_);
        bool const can_ask = !is_lost && ((leader && !is_new) || network_.reaches(leader));
        if (raft.current_role() == role::leader || can_ask) {
            writes().resume(g);
            if (reads_) reads_->resume(g.reads);
            return;
        }
        // After a leader's death, callers wait for the election, even if it is not an early one.
        auto const wait = (is_lost ? 2 : 1) * options_.core.election_timeout;
        if ((leader || is_lost) && options_.leader_wait < wait) give_time(g, now_ + wait);
        if (!raft.is_removed()) {
            writes().await_leader(g);
            bound(g.reads);
            reads().await_leader(g.reads);
        } else if (!leader) {
            refuse(g, removed());
        }
    }
    bool awaits_leader() const {
        return (writes_ && writes_->awaits_leader()) || (reads_ && reads_->awaits_leader());
    }
    /// What has gathered may wait for a leader until then.
    static void give_time(gathered& g, instant until) {
        for (auto& w : g.writes) w.write.give_up = until;
        for (auto& r : g.reads) r.give_up = until;
    }
    static error_code removed() {
        return as_error_code(
            errc::no_leader,
            "this node was removed from its cluster: send the request to a member");
    }
    static error_code full_disk_error() {
        static error_code const error = as_error_code(
            errc::queue_full,
            shares_log<Policies>
                ? "this host's disk is full, or it has reached live_bytes_max, so it lacks the "
                  "newest writes: read at the group's leader"
                : "this node's disk is full, so it lacks the newest writes: read at another node");
        return error;
    }
    void bound(read_waiters::batch_type& batch) {
        while (!batch.empty() && options_.reads_max < reads().size() + batch.size()) {
            if (batch.back().op) complete(batch.back().op, errc::queue_full, nullptr);
            budget().note_end(errc::queue_full);
            batch.pop_back();
        }
    }
    /// The time by which ages are counted.
    instant now_with_sleep() const {
        // A clock that counts it was read after the requests, and with leases a second look would
        // make an answer younger than it is.
        if constexpr (requires { requires Policies::clock::counts_sleep; }) return now_;
        else if constexpr (requires { options_.clock.now_with_sleep(); })
            return options_.clock.now_with_sleep();
        else return options_.clock.now();
    }

    struct office {
        bool leading = false;
        quorate::term term;
        member_id leader;
    };

    write_history write_history_;
    read_history read_history_;
    core::on_demand<write_waiters> writes_;
    core::on_demand<read_waiters> reads_;
    Network& network_;
    store_lane<typename Policies::log_store>& disk_;
    machine_lane<Policies>& machine_;
    node_options<Policies>& options_;
    node_status const& status_;
    struct own_read {
        std::uint64_t token;  ///< 0 unless the core is being asked
        instant not_before;
        std::optional<log_index> index;
    };
    core::on_demand<own_read> own_read_;  ///< see `has_caught_up`
    instant now_{};                       ///< of this batch
    office office_;                       ///< in which the operations were taken
    instant office_since_{};              ///< when it began
    full_members full_members_;
};

}  // namespace quorate::inline v1::driver

#endif
