// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_WRITE_WAITERS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_WRITE_WAITERS_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <quorate/codecs/writer.hpp>
#include <quorate/core/detail/effects.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/inbox.hpp>
#include <quorate/driver/detail/machine/applier.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/driver/detail/machine/seen_index.hpp>
#include <quorate/driver/detail/waiters/forwarding.hpp>
#include <quorate/driver/detail/waiters/leader_queue.hpp>
#include <quorate/driver/detail/waiters/proposals.hpp>
#include <quorate/driver/detail/waiters/transfer_drain.hpp>
#include <quorate/driver/detail/waiters/write_limits.hpp>
#include <quorate/entry.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/detail/time/functions.hpp>
#include <quorate/message.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <span>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::driver {

/// What a node must remember of writes even while none is pending.
struct write_history {
    write_budget budget;
    forward_notes notes{};
    std::uint64_t last_forwarded = 0;  ///< the number of the last write sent to a leader
};

/// All writes that have no outcome yet, and how each ends (rule: three-outcomes): applied,
/// rejected (certainly not appended), or unknown. A write was appended here by the leader, sent to
/// the leader by a follower, or taken over from a follower that forwarded it.
class write_waiters {
public:
    /// Both arguments must outlive this object.
    write_waiters(machine_traits const& machine, write_history& history)
        : machine_{machine},
          budget_{history.budget},
          sent_{history.last_forwarded},
          notes_{history.notes} {}

    /// Whether no write is pending.
    bool empty() const {
        return !has_proposals() && sent_.empty() && queue_.empty() && arrived_.empty() &&
               (!drain_ || drain_->empty(queue_.now()));
    }
    transfer_drain& drain() { return drain_.get_or_make(); }
    template <class Raft, class Endpoint>
    void advance_drain(Raft const& raft, Endpoint& endpoint) {
        if (drain_)
            drain_->advance(has_proposals() || !sent_.empty(), raft, queue_.now(), endpoint);
    }
    void begin_batch(instant now) { queue_.begin_batch(now); }

    // ---- as leader

    /// Takes a forwarded write in. Drops it unanswered if it is of another term, comes from no
    /// member, or was decided on before.
    template <class Raft, class Endpoint>
    void on_forward(parcel&& p, Raft const& raft, std::uint64_t bytes_max, Endpoint& endpoint) {
        auto const& m = p.message;
        auto const number = std::get<messages::forward>(m.body).number;
        auto const* members = raft.configuration();
        if (m.term != raft.current_term() || !members || !members->is_member(m.from)) return;
        // Before a restart this node may have led this same term, and may have appended this write
        // then. In that case the answer "rejected" could be wrong.
        if (raft.may_have_led()) return;
        forward_origin const origin{m.from, m.start, number, m.term};
        // First of all: whatever is decided now is decided once (rule: forward-decided-once; Z62).
        if (!notes_.note(origin)) return;
        if (auto const why = refusal(p.body, raft, bytes_max); why != errc::ok)
            return answer(raft.self(), origin, why, endpoint);
        if (!budget_.take_for_follower(p.body.size()) &&
            !(is_urgent(p.body.view()) && budget_.take_for_follower(p.body.size(), true)))
            return answer(raft.self(), origin, errc::queue_full, endpoint);
        arrived_.push_back({origin, std::move(p.body)});
    }

    bool has_arrivals() const { return !arrived_.empty(); }
    /// The commands of all writes that have gathered, own ones first; valid until the next call.
    std::span<bytes_view const> commands(gathered const& own) {
        commands_.clear();
        for (auto const& w : own.writes)
            if (w.write) commands_.push_back(command_of(own, w));
        for (auto const& f : arrived_) commands_.push_back(f.command.view());
        return commands_;
    }
    /// The same commands after this stamp.
    std::span<bytes_view const> after_stamp(bytes_view stamp) {
        commands_.insert(commands_.begin(), stamp);
        return commands_;
    }
    /// Whether the machine lets this command pass limits (rule: renewals-pass-limits).
    bool is_urgent(bytes_view command) const {
        return machine_.time && machine_.time->is_urgent(command);
    }
    /// Asks the state machine, which decodes the command, only what matters under these limits.
    write_kind kind_of(bytes_view command, write_limits const& limits) const {
        if (pressure_of(limits) != write_pressure::ordinary) return {};
        return {is_urgent(command),
                limits.disk() == disk_level::full && machine_.frees_space(command)};
    }
    /// Ends the own writes that exceed a limit, without a retry. True if any write is left.
    bool keep_own_to(gathered& own, write_limits const& limits) {
        bool has_write = false;
        for (auto& w : own.writes) {
            if (!w.write) continue;
            auto const why = refusal_of(limits, kind_of(command_of(own, w), limits));
            if (why == errc::ok) has_write = true;
            else w.write.end(budget_, why);
        }
        return has_write;
    }
    /// Refuses own writes of which the command is above the cluster's level: a node may not know it
    /// (rule: all-know-the-level). As leader; a follower's are refused by its leader.
    template <class Raft>
    void keep_to_level(gathered& own, Raft const& raft) {
        auto const* c = raft.configuration();
        if (!c || levels::covers(machine_.usable(c->era.level), machine_.commands.level)) return;
        for (auto& w : own.writes)
            if (w.write && is_above_level(command_of(own, w), raft))
                refuse(own, w, errc::level_too_low);
    }
    /// They stand in the log now, from `at` on.
    void proposed(gathered& own, log_index at) {
        for (auto& w : own.writes) {
            if (!w.write) continue;
            proposed_.add(at, std::move(w.write));
            at = next(at);
        }
        for (auto& f : arrived_) {
            taken_over_.add(at, {f.origin, f.command.size()});
            at = next(at);
        }
        arrived_.clear();
    }

    /// Refuses all writes that have gathered: they are certainly not executed.
    template <class Endpoint>
    void reject(gathered& own, errc why, member_id self, Endpoint& endpoint) {
        for (auto& w : own.writes)
            if (w.write) refuse(own, w, why);
        refuse_arrivals(self, why, endpoint);
    }

    /// Refuses those for which `error_of(command)` is not `ok`, in the order of `commands`.
    template <class Endpoint, class ErrorOf>
    void reject_by(gathered& own, member_id self, Endpoint& endpoint, ErrorOf error_of) {
        for (auto& w : own.writes)
            if (auto const why = w.write ? error_of(command_of(own, w)) : errc::ok; why != errc::ok)
                refuse(own, w, why);
        for (auto& f : std::exchange(arrived_, {})) {
            if (auto const why = error_of(f.command.view()); why != errc::ok) {
                budget_.give_back(f.command.size());
                answer(self, f.origin, why, endpoint);
            } else {
                arrived_.push_back(std::move(f));
            }
        }
    }

    /// Refuses what followers have forwarded and nobody has appended: it is certainly not executed.
    template <class Endpoint>
    void refuse_arrivals(member_id self, errc why, Endpoint& endpoint) {
        for (auto& f : arrived_) {
            budget_.give_back(f.command.size());
            answer(self, f.origin, why, endpoint);
        }
        arrived_.clear();
    }

    /// These commands were applied here, and gave this.
    template <class Endpoint>
    void applied(turn_results const& gave, member_id self, Endpoint& endpoint) {
        auto* value = gave.first;
        for (log_index const at : gave.at) {
            if (auto* const own = proposed_.first_at(at)) {
                own->end(budget_, {value, {}}, applied_);
                proposed_.drop_first();
            } else if (auto const* const other = taken_over_.first_at(at)) {
                budget_.give_back(other->bytes);
                reply_.clear();
                gave.encode(reply_, value);
                results_.push_back(answer_to(self, other->origin, errc::ok,
                                             shared_bytes::copy_of(reply_.view()), at));
                taken_over_.drop_first();
            }
            value += gave.size;
        }
        applied_.post();
        for (auto& p : results_) endpoint.send(std::move(p));
        results_.clear();
    }

    /// This node does not lead any more, or leads in another term. Other leaders decide whether its
    /// entries are committed, so the outcome of its writes is unknown. `unknown` may say why.
    template <class Endpoint>
    void lose_office(member_id self, Endpoint& endpoint,
                     error_code const& unknown = errc::outcome_unknown) {
        while (!proposed_.empty()) {
            auto own = proposed_.take_first();
            if (own) own.end(budget_, unknown);
            else budget_.give_back(own.bytes);  // its caller has cancelled it
        }
        while (!taken_over_.empty()) {
            auto const p = taken_over_.take_first();
            budget_.give_back(p.bytes);
            answer(self, p.origin, errc::outcome_unknown, endpoint);
        }
    }

    // ---- as follower

    /// Sends all writes that have gathered to the leader, each once, and waits for its answer until
    /// `give_up`. A write that could not leave is certainly not executed. The leader may have died,
    /// and is named by the status until `succeeded`, so the write waits as long for the next one.
    template <class Raft, class Endpoint>
    void forward(gathered& own, Raft const& raft, instant give_up, instant succeeded,
                 Endpoint& endpoint) {
        auto const to = raft.leader();
        for (auto& w : own.writes) {
            if (!w.write) continue;
            bool const is_full =  // counts cancelled ones, too
                budget_.count_max() <= sent_.size() &&
                (budget_.count_max() <= sent_.size() / 2 || !is_urgent(command_of(own, w)));
            if (!to || is_full) {
                refuse(own, w, to ? errc::queue_full : errc::no_leader);
                continue;
            }
            // The leader would answer the same. If a write waited here although its caller has not
            // asked for that, later writes could overtake it.
            if (drain_ && drain_->is_paused(queue_.now())) {
                refuse(own, w, errc::transfer_in_progress);
                continue;
            }
            auto const command = shared_bytes::copy_of(command_of(own, w));
            parcel p{{raft.self(), to, raft.current_term(), raft.start(),
                      messages::forward{sent_.next_number()}},
                     {},
                     command};
            bool const may_come_back = w.write.give_up != instant{};
            if (endpoint.send(std::move(p)))
                sent_.add({std::move(w.write), may_come_back ? command : shared_bytes{}}, give_up);
            else await_successor(own, w, succeeded);
        }
    }

    /// The leader's answer. An answer to an earlier start of this node is dropped, since numbers
    /// begin anew with each start: it would end another write (Z65).
    void on_forward_reply(parcel const& p, start_number start, seen_index& seen) {
        if (p.message.start != start) return;
        auto const& m = std::get<messages::forward_reply>(p.message.body);
        auto write = sent_.take(m.number);
        if (!write) return;
        // Refused means not executed, so this is no second time.
        if (queue_.may_wait(write, m.error)) return queue_.add_refused(std::move(write));
        seen.rise(m.at);
        // This node has decoded the command, so the leader's program lacks one of its fields
        // (rule: new-fields-need-their-level).
        bool const is_early = m.error == errc::command_not_decodable && machine_.has_markers;
        write.end(budget_, is_early ? errc::level_too_low : m.error, {nullptr, p.body.view()});
    }

    /// The connection with the leader broke, or it does not lead any more.
    void lose_leader(error_code const& unknown = errc::outcome_unknown) {
        sent_.end_all(budget_, unknown);
        if (drain_) drain_->resume();
    }
    void expire(instant now) {
        sent_.expire(now, budget_);
        for (auto& write : queue_.expired()) write.end(budget_, errc::no_leader);
    }
    instant deadline() const {
        auto first = std::min(sent_.deadline(), queue_.deadline());
        if (drain_) first = std::min(first, drain_->deadline());
        return first;
    }

    // ---- while no leader can be asked

    bool awaits_leader() const { return !queue_.empty(); }
    void end_pause() { queue_.end_pause(); }
    /// Keeps the writes that may wait.
    void await_leader(gathered& own) {
        for (auto& w : own.writes)
            if (w.write && queue_.may_wait(w.write, errc::no_leader)) {
                auto command = shared_bytes::copy_of(command_of(own, w));
                queue_.add({std::move(w.write), std::move(command)});
            }
    }
    /// A leader can be asked: writes that have waited go first. If it is too early to ask again,
    /// the new ones that may wait do so behind them.
    void resume(gathered& own) {
        if (queue_.empty()) return;
        auto waited = queue_.resume();
        if (waited.empty()) return await_leader(own);
        gathered all;
        auto const add = [&](pending_write& write, bytes_view command) {
            all.writes.push_back({std::move(write), all.commands.size()});
            all.commands.bytes(command);
        };
        for (auto& write : waited) add(write, write.command.view());
        for (auto& w : own.writes)
            if (w.write) add(w.write, command_of(own, w));
        own.writes = std::move(all.writes);
        own.commands = std::move(all.commands);
    }
    /// Fails the writes that wait for a leader.
    void fail_queued(error_code const& why) {
        for (auto& write : queue_.take_all()) write.end(budget_, why);
    }
    bool cancel_waiting(std::uint64_t id) {
        auto write = queue_.take(id);
        if (!write) return false;
        write.end(budget_, errc::cancelled);
        return true;
    }

    // ---- either

    bool cancel(std::uint64_t id) { return proposed_.cancel(id) || sent_.cancel(id, budget_); }
    /// Must this node hear what its entries give? A write whose caller has cancelled counts, too:
    /// its bytes go back to the budget then.
    bool has_proposals() const { return !proposed_.empty() || !taken_over_.empty(); }

private:
    struct arrival {
        forward_origin origin;
        shared_bytes command;
    };

    static bytes_view command_of(gathered const& own, submitted_write const& w) {
        return own.commands.view().subspan(w.offset, w.write.bytes);
    }
    /// Ends a write that was not executed, unless it may wait for another leader.
    void refuse(gathered const& own, submitted_write& w, errc why) {
        if (!queue_.may_wait(w.write, why)) return w.write.end(budget_, why);
        auto command = shared_bytes::copy_of(command_of(own, w));
        queue_.add_refused({std::move(w.write), std::move(command)});
    }

    void await_successor(gathered const& own, submitted_write& w, instant succeeded) {
        if (w.write.give_up == instant{}) w.write.give_up = succeeded;
        if (!queue_.may_wait(w.write, errc::no_leader))
            return w.write.end(budget_, errc::no_leader);
        auto command = shared_bytes::copy_of(command_of(own, w));
        // To try again copies all that waits.
        queue_.add_refused({std::move(w.write), std::move(command)},
                           std::chrono::milliseconds{100});
    }

    template <class Raft>
    bool is_above_level(bytes_view command, Raft const& raft) const {
        auto const level = machine_.usable(raft.configuration()->era.level);
        return !levels::covers(level, machine_.level_of(command));
    }
    template <class Raft>
    errc refusal(shared_bytes const& command, Raft const& raft, std::uint64_t bytes_max) {
        if (raft.leader() != raft.self()) return errc::not_leader;  // forwarded once at most
        if (command.size() > bytes_max) return errc::command_too_large;
        if (is_above_level(command.view(), raft)) return errc::level_too_low;
        return machine_.judge(command.view());
    }

    static parcel answer_to(member_id self, forward_origin const& to, errc why, shared_bytes body,
                            log_index at = {}) {
        return {{self, to.who, to.term, to.start, messages::forward_reply{to.number, why, at}},
                {},
                std::move(body)};
    }
    template <class Endpoint>
    void answer(member_id self, forward_origin const& to, errc why, Endpoint& endpoint) {
        budget_.note_end(why);
        endpoint.send(answer_to(self, to, why, {}));
    }

    machine_traits const& machine_;
    write_budget& budget_;
    proposals<pending_write> proposed_;
    proposals<write_for_follower> taken_over_;
    forwarded_writes sent_;
    leader_queue<kept_write> queue_;
    forward_notes& notes_;
    core::on_demand<transfer_drain> drain_;  ///< none until some leader drains a transfer
    std::vector<arrival> arrived_;           ///< forwarded to this leader, not appended yet
    due_handlers applied_;                   ///< of the last turn, for callers here
    std::vector<parcel> results_;            ///< of the last turn, for followers
    std::vector<bytes_view> commands_;       ///< scratch
    writer reply_;                           ///< scratch
};

}  // namespace quorate::inline v1::driver

#endif
