// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_WATCH_DESK_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_WATCH_DESK_HPP

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/core/no_exceptions_support.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <quorate/error_category.hpp>
#include <quorate/service/detail/machine/call_desk.hpp>
#include <quorate/service/detail/machine/refusals.hpp>
#include <quorate/service/detail/machine/watch_pace.hpp>
#include <quorate/service/detail/machine/watch_schedule.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Keeps the watches of a port: queries that wait until their answer has another tag. Those at one
/// node share a wait for changes, and its `watch_schedule` says when they are asked again. Nodes
/// take turns as the `watch_pace` allows. For the port's strand.
class watch_desk : public std::enable_shared_from_this<watch_desk> {
    using clock = std::chrono::steady_clock;

public:
    watch_desk(port_executor const& strand, std::shared_ptr<call_desk> calls,
               server_limits const& limits)
        : strand_{strand}, timer_{strand}, calls_{std::move(calls)}, limits_{limits} {}

    /// Takes the watch, or returns why not. Its reply is delivered as `call_desk` does it, except
    /// that `cancel` and `close` deliver inside the call. Once `expire` has seen the
    /// deadline, the reply is the present answer, whatever its tag.
    failure add(watch_message const& m, receiver_pointer to, request_label label,
                clock::time_point deadline = clock::time_point::max()) {
        if (is_closed_) return shutting_down();
        node_calls node;
        if (auto bad = calls_->nodes().find(label.group, node)) return bad;
        if (watches_.size() >= limits_.watches_max)
            return {errc::queue_full, "this server has " + std::to_string(watches_.size()) +
                                          " watches, which is its limit: use another server, or "
                                          "have the limit raised (--max-watches)"};
        if (query_bytes_ + m.query.size() > limits_.memory_bytes_max / 4) return lack_of_memory();
        auto const id = ++last_id_;
        if (!ids_.try_emplace({to.get(), label.number}, id).second)
            return {errc::request_invalid,
                    "another watch of this connection has this request number: this is a bug in "
                    "the client"};
        query_bytes_ += m.query.size();
        auto& at = nodes_[node.identity()];
        if (!at) at = std::make_shared<watched_node>(std::move(node), budget_);
        at->watches.insert(id);
        if (calls_->machine().query_keys) set_keys(*at, id, m.query);
        if (deadline != clock::time_point::max()) deadlines_.emplace(deadline, id);
        watches_.try_emplace(
            id, watch{std::move(to), label, at.get(), m.unlike, std::string{chars_of(m.query)},
                      deadline, deadline <= clock::now()});
        ask(id, {}, request_kind::read);
        return {};
    }
    /// Ends the watch of this receiver that has this number, or else all of them. It does not call
    /// the receiver's `flush`.
    void cancel(reply_receiver const& of, std::optional<std::uint64_t> number = {},
                std::string_view why = "the watch was cancelled by its client") {
        for (;;) {
            auto const at = ids_.lower_bound({&of, number.value_or(0)});
            if (at == ids_.end() || at->first.first != &of) return;
            if (number && at->first.second != *number) return;
            remove(at->second, error_reply(errc::cancelled, why));
        }
    }
    std::size_t size() const { return watches_.size(); }
    /// Asks the watches whose deadline has passed for the last time. Call it periodically. That
    /// read is local, so it wakes no group, and a node without a leader has ended its watches.
    void expire(clock::time_point now) {
        while (!deadlines_.empty() && deadlines_.begin()->first <= now) {
            auto const id = deadlines_.extract(deadlines_.begin()).value().second;
            auto& w = watches_.at(id);
            w.is_expired = true;
            if (w.is_asked) continue;
            w.at->schedule.ask_again(id);
            resume(id, clock::now());
        }
        advance();
    }
    /// Ends all watches with not_running, and takes no further one.
    void close() {
        is_closed_ = true;
        auto const why = shutting_down();
        while (!watches_.empty()) end(watches_.begin()->first, error_reply(why.code, why.text));
        flush();
        timer_.cancel();
    }

private:
    struct watched_node;
    using node_queue = std::multimap<clock::time_point, watched_node*>;

    /// Exists while the node has watches.
    struct watched_node : std::enable_shared_from_this<watched_node> {
        watched_node(node_calls n, watch_budget& budget) : node{std::move(n)}, schedule{budget} {}

        node_calls node;
        std::set<std::uint64_t> watches;
        watch_schedule schedule;
        cluster_id cluster;
        std::function<void()> stop_awaiting;
        std::optional<node_queue::iterator> place;  ///< in `due_`
    };
    struct watch {
        receiver_pointer to;
        request_label label;
        watched_node* at;
        std::uint64_t unlike;
        std::string query;
        clock::time_point deadline;
        bool is_expired = false;           ///< its next answer ends it
        bool is_asked = false;             ///< it has a read in flight
        std::uint64_t read_id = 0;         ///< of that read, if it has reached the node
        clock::duration took{};            ///< by its last query
        clock::time_point paused_until{};  ///< its key in `paused_`
    };

    receiver_pointer const& receiver() {
        if (receiver_) return receiver_;
        receiver_ = std::make_shared<reply_receiver>();
        receiver_->deliver = [weak = weak_from_this()](auto const& request, auto const& reply) {
            if (auto const self = weak.lock()) self->answered(request, reply);
        };
        receiver_->flush = [weak = weak_from_this()] {
            if (auto const self = weak.lock()) self->advance();
        };
        return receiver_;
    }
    void set_keys(watched_node& n, std::uint64_t id, bytes_view query) const {
        watch_keys keys;
        BOOST_TRY { calls_->machine().query_keys(query, keys); }
        BOOST_CATCH(...) { keys.add_all(); }
        BOOST_CATCH_END
        if (keys.has_all()) n.schedule.set_keys(id, {});
        else n.schedule.set_keys(id, keys.hashes());
    }
    /// Whether the entries show every change since `after` (rule: watches-miss-no-change). The node
    /// omits entries that a snapshot has replaced, and may omit those that are no commands. No
    /// entry shows what `on_deadline` has changed (rule: deadlines-wake-watches).
    static bool shows_all_changes(log_index after, driver::applied_entries const& applied) {
        return !applied.runs.empty() && applied.runs.front().first == next(after) &&
               applied.last_fired <= after;
    }
    bool has_only_stamps(driver::applied_entries const& applied) const {
        auto const is_stamp = calls_->machine().is_stamp;
        bool only_stamps = is_stamp != nullptr;
        for (auto const& run : applied.runs) {
            if (!only_stamps) break;
            for_each_entry(run, [&](entry_view const& e) {
                only_stamps =
                    only_stamps && e.header.kind == entry_kind::command && is_stamp(e.payload);
            });
        }
        return only_stamps;
    }
    /// False if the entries may have changed any key.
    bool find_changed_keys(driver::applied_entries const& applied, watch_keys& keys) const {
        if (!calls_->machine().changed_keys) return false;
        BOOST_TRY {
            for (auto const& run : applied.runs) calls_->machine().changed_keys(run, keys);
        }
        BOOST_CATCH(...) { return false; }
        BOOST_CATCH_END
        return !keys.has_all();
    }
    void ask(std::uint64_t id, read_mode const& mode, request_kind kind) {
        auto& w = watches_.at(id);
        w.is_asked = true;
        w.read_id = calls_->read_at(w.at->node, {mode, bytes_of(w.query)}, receiver(),
                                    {.number = id, .release = w.label.release}, kind);
    }
    void answered(pending_request const& request, reply_message const& reply) {
        auto const id = request.label.number;
        auto const now = clock::now();
        if (request.kind == request_kind::watch) pace_.answered(request.took, now);
        auto const found = watches_.find(id);
        if (found == watches_.end()) return;
        auto& w = found->second;
        end_read(id, w, now);
        if (reply.error != errc::ok || w.is_expired || tag_of(reply.value) != w.unlike)
            return end(id, reply);
        w.at->cluster = reply.position.cluster;
        w.at->schedule.unchanged(id, reply.position.at);
        auto const previous = std::exchange(w.took, request.took);
        auto const pause = watch_pace::own_pause(w.took, previous, paused_.size());
        if (pause == clock::duration{}) return;
        w.paused_until = now + pause;
        paused_.emplace(w.paused_until, id);
        w.at->schedule.pause(id);
    }
    void resume(std::uint64_t id, clock::time_point now) {
        auto const& w = watches_.at(id);
        paused_.erase({w.paused_until, id});
        w.at->schedule.resume(id);
        enqueue(*w.at, now);
    }
    void end_read(std::uint64_t id, watch& w, clock::time_point now) {
        w.is_asked = false;
        w.read_id = 0;
        w.at->schedule.answered(id, now);
        enqueue(*w.at, now);
    }
    /// A node that is queued already keeps its place, since its schedule would not go on earlier.
    void enqueue(watched_node& n, clock::time_point at) {
        if (!n.place) n.place = due_.emplace(at, &n);
    }
    void advance() {
        flush();
        auto const now = clock::now();
        while (!paused_.empty() && paused_.begin()->first <= now)
            resume(paused_.begin()->second, now);
        if (!paused_.empty()) wake_at(paused_.begin()->first);
        while (!due_.empty()) {
            auto const [due_at, n] = *due_.begin();
            if (auto const at = std::max(due_at, pace_.next_turn()); now < at) return wake_at(at);
            due_.erase(*std::exchange(n->place, std::nullopt));
            take_turn(*n, now);
        }
    }
    void take_turn(watched_node& n, clock::time_point now) {
        auto const step = n.schedule.next(now);
        read_mode const mode{read_mode::kind::at_least, {n.cluster, n.schedule.changed_at()}};
        for (auto const id : step.ask) ask(id, mode, request_kind::watch);
        pace_.asked(step.ask.size(), now);
        if (step.await_change_after) await_change(n, {n.cluster, *step.await_change_after});
        if (step.wake_at) enqueue(n, *step.wake_at);
    }
    void wake_at(clock::time_point at) {
        if (wakes_at_ <= at) return;
        timer_.expires_at(wakes_at_ = at);
        timer_.async_wait([self = shared_from_this()](error_code cancelled) {
            if (cancelled) return;
            self->wakes_at_ = clock::time_point::max();
            self->advance();
        });
    }
    void await_change(watched_node& n, log_position const& after) {
        auto done = [self = shared_from_this(), weak = n.weak_from_this(), after](
                        error_code ec, driver::applied_entries applied) {
            // A snapshot has replaced the entries that follow, so there are some.
            if (ec == errc::log_cut) applied.upto = {after.cluster, next(after.at)};
            auto const& machine = self->calls_->machine();
            if (!machine.changed_keys && !machine.is_stamp) applied.runs.clear();
            boost::asio::post(self->strand_, [self, weak, ec, after, applied = std::move(applied)] {
                if (auto const watched = weak.lock())
                    self->changed(*watched, ec, after.at, applied);
            });
        };
        n.stop_awaiting = n.node.await_change(after, std::move(done));
    }
    void changed(watched_node& n, error_code const& ec, log_index after,
                 driver::applied_entries const& applied) {
        n.stop_awaiting = {};
        auto const now = clock::now();
        bool const is_known = shows_all_changes(after, applied);
        if (is_known && has_only_stamps(applied)) n.schedule.skipped(applied.upto.at);
        else if (watch_keys keys; is_known && find_changed_keys(applied, keys))
            n.schedule.changed(applied.upto.at, keys.hashes(), n.node.seen().at, now);
        else n.schedule.changed(applied.upto.at);
        enqueue(n, now);
        // A node that is cut off or removed would never see a change (rule: watches-need-a-leader).
        if (ec && ec != errc::log_cut) {
            auto const text = message_of(ec);
            while (!n.watches.empty()) end(*n.watches.begin(), error_reply(code_of(ec), text));
        }
        advance();
    }

    void end(std::uint64_t id, reply_message const& reply) {
        if (auto to = remove(id, reply); to && to->flush) to_flush_.push_back(std::move(to));
    }
    /// Delivers the reply, and returns to whom; null if the watch has ended before.
    receiver_pointer remove(std::uint64_t id, reply_message const& reply) {
        auto entry = watches_.extract(id);
        if (!entry) return nullptr;
        auto& w = entry.mapped();
        ids_.erase({w.to.get(), w.label.number});
        deadlines_.erase({w.deadline, id});
        paused_.erase({w.paused_until, id});
        // No limit of the port counts this read any more, so it must not stay at the node.
        if (w.read_id != 0) w.at->node.cancel(w.read_id);
        if (w.is_asked) end_read(id, w, clock::now());
        leave(*w.at, id);
        query_bytes_ -= w.query.size();
        pending_request request;
        request.label = w.label;
        request.kind = request_kind::watch;
        w.to->deliver(request, reply);
        return w.to;
    }
    /// The last watch releases the node.
    void leave(watched_node& n, std::uint64_t id) {
        n.schedule.remove(id);
        n.watches.erase(id);
        if (!n.watches.empty()) return;
        if (n.stop_awaiting) n.stop_awaiting();
        if (n.place) due_.erase(*n.place);
        nodes_.erase(n.node.identity());
    }
    void flush() {
        for (auto const& to : std::exchange(to_flush_, {})) to->flush();
    }

    port_executor strand_;
    boost::asio::steady_timer timer_;
    std::shared_ptr<call_desk> calls_;
    server_limits limits_;
    watch_pace pace_;
    watch_budget budget_;
    std::map<void const*, std::shared_ptr<watched_node>> nodes_;  ///< by identity
    node_queue due_;  ///< the nodes whose schedule may have a step, by its time
    std::map<std::uint64_t, watch> watches_;
    std::map<std::pair<reply_receiver const*, std::uint64_t>, std::uint64_t> ids_;
    std::set<std::pair<clock::time_point, std::uint64_t>> deadlines_;
    std::set<std::pair<clock::time_point, std::uint64_t>> paused_;  ///< the slow watches
    std::uint64_t last_id_ = 0;
    std::size_t query_bytes_ = 0;
    receiver_pointer receiver_;  ///< of the reads of all watches
    std::vector<receiver_pointer> to_flush_;
    clock::time_point wakes_at_ = clock::time_point::max();
    bool is_closed_ = false;
};

}  // namespace quorate::inline v1::service

#endif
