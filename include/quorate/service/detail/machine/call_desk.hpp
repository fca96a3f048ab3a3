// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_CALL_DESK_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_CALL_DESK_HPP

#include <atomic>
#include <boost/asio/post.hpp>
#include <boost/core/no_exceptions_support.hpp>
#include <boost/intrusive/list.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/error_category.hpp>
#include <quorate/service/detail/http/connection.hpp>
#include <quorate/service/detail/machine/node_calls.hpp>
#include <quorate/service/detail/machine/refusals.hpp>
#include <quorate/service/detail/machine/table.hpp>
#include <quorate/service/detail/port/client_memory.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <quorate/service/machine/limits.hpp>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

template <class Tag>
using list_hook =
    boost::intrusive::list_base_hook<boost::intrusive::tag<Tag>,
                                     boost::intrusive::link_mode<boost::intrusive::auto_unlink>>;
template <class T, class Tag>
using hooked_list = boost::intrusive::list<T, boost::intrusive::base_hook<list_hook<Tag>>,
                                           boost::intrusive::constant_time_size<false>>;

/// Precondition: an exception is being handled.
inline failure machine_threw(std::string const& when) {
    return {errc::machine_failed, "the program threw an exception while " + when + ": " +
                                      driver::what_was_thrown() +
                                      "; tell the service's operator; another server may succeed"};
}

enum class request_kind : std::uint8_t { write, read, watch, session_count, time };

/// A request that the node has not answered yet.
struct pending_request : list_hook<struct of_receiver> {
    request_label label;
    request_kind kind = request_kind::write;
    std::uint64_t id = 0;                        ///< as the node knows it
    std::chrono::steady_clock::duration took{};  ///< by the machine, to answer a watch
};

/// Gets the replies to the requests of one connection, on the port's strand.
struct reply_receiver {
    /// Called exactly once for each request, and never inside the call that took the request. The
    /// reply's bytes are valid during the call.
    std::function<void(pending_request const&, reply_message const&)> deliver;
    std::function<void()> flush{};  ///< optional; called after the replies of one batch
    hooked_list<pending_request, of_receiver> reads{};  ///< kept by the desk
};
using receiver_pointer = std::shared_ptr<reply_receiver>;

/// Passes reads and writes from the port's strand to the nodes, and their replies back. A node
/// completes them in place, and one handler takes all replies of a batch to the strand. Records and
/// their buffers are reused, so a request allocates only what decoding its own type does.
///
/// All public functions are for the strand. Requests in flight keep the desk and their node alive;
/// it has no other state for a group.
class call_desk : public std::enable_shared_from_this<call_desk> {
    using clock = std::chrono::steady_clock;

public:
    call_desk(port_executor strand, served_nodes nodes, machine_table const& machine,
              server_limits const& limits)
        : strand_{std::move(strand)},
          nodes_{std::move(nodes)},
          machine_{machine},
          limits_{limits} {}

    served_nodes const& nodes() const { return nodes_; }
    machine_table const& machine() const { return machine_; }
    /// Optional. Called after a write that opens, closes or limits sessions was applied.
    std::function<void(group_id, session_outcome)> on_session_change;

    void write(client_write w, receiver_pointer to, request_label label) {
        auto& c = begin(std::move(to), label, request_kind::write);
        if (auto bad = find_node(c)) return fail(c, std::move(bad));
        if (!nodes_.is_default(c.label.group) && !reserve(c, w.command.size()))
            return fail(c, lack_of_memory());
        c.changes_sessions = w.is != client_write::kind::command;
        // Only the refusal of a write tells whether the cluster's level allows owners.
        bool const has_owner = w.owner && (w.session || w.is == client_write::kind::open_session);
        if (has_owner && !allows_owners_) {
            c.bytes.assign(chars_of(w.command));
            c.caller.assign(w.caller);
            c.without_owner = w;
            c.without_owner->owner = {};
        }
        propose(c, w);
    }
    /// Without a query, the answer is the node's estimate of the `cluster_time`.
    void read(read_message const& r, receiver_pointer to, request_label label) {
        bool const asks_time = r.query.empty();
        auto& c = begin(std::move(to), label, asks_time ? request_kind::time : request_kind::read);
        if (asks_time && !machine_.operations.has_time) return fail(c, lack_of_time());
        if (auto bad = find_node(c)) return fail(c, std::move(bad));
        submit(c, r);
    }
    /// Reads at this node. Returns the id for `node_calls::cancel`, or 0 if the read did not reach
    /// the node.
    std::uint64_t read_at(node_calls const& node, read_message const& r, receiver_pointer to,
                          request_label label, request_kind kind) {
        auto& c = begin(std::move(to), label, kind);
        c.node = node;
        submit(c, r);
        return c.id;
    }
    /// Ends the reads of this receiver that have this number, or else all of them. Each is
    /// cancelled only once, because the node has to search for it.
    static void cancel_reads(reply_receiver& of, std::optional<std::uint64_t> number = {}) {
        of.reads.remove_and_dispose_if(
            [&](pending_request const& r) { return !number || r.label.number == *number; },
            [](pending_request const* r) { static_cast<call const*>(r)->node.cancel(r->id); });
    }
    /// Ends the requests that have exceeded their time. Call it periodically: the time of a request
    /// counts from the first call after it, so that no request has to read the clock.
    void expire(clock::time_point now) {
        for (auto c = by_age_.rbegin(); c != by_age_.rend() && !c->deadline; ++c)
            c->deadline = now + limits_.request_time;
        while (!by_age_.empty() && by_age_.front().deadline <= now) end_oldest();
    }
    /// Ends all requests.
    void close() {
        while (!by_age_.empty()) end_oldest();
    }

private:
    using write_operation = driver::operation<error_code, driver::write_result>;
    using read_operation = driver::operation<error_code, void const*>;
    static constexpr std::size_t kept_bytes_max = 1024;  ///< of each buffer of an unused record

    /// The node's threads use `bytes` and the fields from `desk` on, until it is `completed`.
    struct call final : pending_request, list_hook<call>, write_operation, read_operation {
        call() : write_operation{&wrote}, read_operation{&was_asked} {}

        receiver_pointer to;
        node_calls node;
        std::optional<clock::time_point> deadline;
        bool is_late = false;
        bool changes_sessions = false;
        std::optional<client_write> without_owner;  ///< its command is in `bytes`
        std::string caller;                         ///< of that write
        std::string bytes;                          ///< of the query

        std::shared_ptr<call_desk> desk;
        std::size_t reserved = 0;      ///< its part of `bytes_in_flight_`
        std::size_t result_bytes = 0;  ///< its part of `result_bytes_`
        failure error;
        machine_result result;
        log_position position;
    };

    call& begin(receiver_pointer to, request_label label, request_kind kind) {
        if (unused_.empty()) unused_.push_back(&calls_.emplace_back());
        auto& c = *unused_.back();
        unused_.pop_back();
        c.label = label;
        c.result.release = label.release;
        c.kind = kind;
        c.to = std::move(to);
        c.deadline = {};
        c.desk = shared_from_this();
        by_age_.push_back(c);
        return c;
    }
    /// A node bounds only its own requests and their bytes, so a host's port bounds the sums.
    failure find_node(call& c) const {
        auto const in_flight = calls_.size() - unused_.size();
        if (!nodes_.is_default(c.label.group) &&
            limits_.memory_bytes_max / kept_bytes_max < in_flight)
            return lack_of_memory();
        return nodes_.find(c.label.group, c.node);
    }
    void end_oldest() {
        auto& c = by_age_.front();
        by_age_.pop_front();
        c.is_late = true;
        if (c.id != 0) c.node.cancel(c.id);
    }
    void propose(call& c, client_write w) {
        if (machine_.needs_level) w.level = c.node.level();
        failure bad = refuse_write(w, machine_.operations.has_sessions);
        entry_.clear();
        if (!bad) {
            BOOST_TRY { bad = refusal_of(machine_.prepare(w, entry_), w.may); }
            BOOST_CATCH(...) { bad = machine_threw("checking the command"); }
            BOOST_CATCH_END
        }
        if (bad) return fail(c, std::move(bad));
        c.id = c.node.write(entry_, driver::write_operation{&c});
        if (entry_.size() > memory_share::free_bytes) entry_ = {};
    }
    void submit(call& c, read_message const& r) {
        if (!reserve(c, r.query.size())) return fail(c, lack_of_memory());
        c.bytes.assign(chars_of(r.query));
        c.to->reads.push_back(c);
        c.id = c.node.read(driver::read_operation{&c}, condition_of(r.mode));
    }
    static node_calls::condition_pointer condition_of(read_mode const& mode) {
        if (mode.is == read_mode::kind::linearizable) return nullptr;
        auto state = std::make_unique<driver::read_condition>();
        if (mode.is == read_mode::kind::at_least) state->seen = mode.seen;
        else state->age = std::chrono::milliseconds{mode.age_ms};
        return state;
    }
    static void fail(call& c, failure why) {
        c.error = std::move(why);
        completed(c);
    }

    // ---- on any thread

    /// Requests and answers between the port and the nodes may take half as much memory as the
    /// connections. Otherwise one batch of small queries could ask for any amount.
    bool reserve(call& c, std::size_t bytes) {
        if (bytes <= kept_bytes_max) return true;
        c.reserved += bytes;
        auto const before = bytes_in_flight_.fetch_add(bytes, std::memory_order_relaxed);
        return before <= limits_.memory_bytes_max / 2;
    }
    /// The results of writes have a budget of the same size. It is separate, because dropping a
    /// result costs more than refusing a request.
    bool reserve_result(call& c) {
        if (c.result.value.size() <= kept_bytes_max) return true;
        if (result_bytes_.load(std::memory_order_relaxed) > limits_.memory_bytes_max / 2)
            return false;
        c.result_bytes = c.result.value.size();
        result_bytes_.fetch_add(c.result_bytes, std::memory_order_relaxed);
        return true;
    }
    static void wrote(write_operation* op, std::tuple<error_code&&, driver::write_result&&>* given,
                      driver::due_handlers*) {
        auto& c = *static_cast<call*>(op);
        if (!given) return abandoned(c);
        auto const& [ec, result] = *given;
        if (ec) return fail(c, {code_of(ec), message_of(ec)});
        bool is_known = false;
        BOOST_TRY { is_known = c.desk->machine_.read_result(result, c.result); }
        BOOST_CATCH(...) {}
        BOOST_CATCH_END
        if (!is_known) return fail(c, unreadable_result());
        if (c.desk->reserve_result(c)) return completed(c);
        c.result.value = {};
        fail(c, dropped_result());
    }
    static void was_asked(read_operation* op, std::tuple<error_code&&, void const*&&>* given,
                          driver::due_handlers*) {
        auto& c = *static_cast<call*>(op);
        if (!given) return abandoned(c);
        auto const& [ec, machine] = *given;
        if (ec) return fail(c, {code_of(ec), message_of(ec)});
        auto const begun = c.kind == request_kind::watch ? clock::now() : clock::time_point{};
        c.error = c.desk->ask(c, *static_cast<driver::asked_machine const*>(machine));
        if (c.kind == request_kind::watch) c.took = clock::now() - begun;
        if (c.error) c.result.value = {};
        completed(c);
    }
    failure ask(call& c, driver::asked_machine const& asked) {
        c.position = asked.applied;
        if (c.kind == request_kind::session_count) {
            machine_.count_sessions(asked.machine, c.result.value);
            return {};
        }
        if (c.kind == request_kind::time) {
            quorate::encode_value(c.result.value, asked.now);
            return {};
        }
        BOOST_TRY {
            if (auto const bad = machine_.answer(asked.machine, bytes_of(c.bytes), c.result);
                bad != errc::ok)
                return refusal_of_query(bad);
        }
        BOOST_CATCH(...) { return machine_threw("answering the query"); }
        BOOST_CATCH_END
        return reserve(c, c.result.value.size()) ? failure{} : lack_of_memory();
    }
    /// The execution context is being destroyed. This may destroy the desk, and the record with it.
    static void abandoned(call& c) { auto const last_share = std::move(c.desk); }
    static void completed(call& c) {
        auto const desk = std::move(c.desk);
        std::unique_lock lock{desk->completed_guard_};
        desk->completed_.push_back(&c);
        if (desk->completed_.size() > 1) return;
        lock.unlock();
        boost::asio::post(desk->strand_, [desk] { desk->deliver_completed(); });
    }

    // ---- on the strand again

    void deliver_completed() {
        {
            std::lock_guard const lock{completed_guard_};
            batch_.swap(completed_);
        }
        void const* node = nullptr;
        log_position seen;  // it covers all writes of the batch at that node
        for (auto* const c : batch_) {
            if (retry_without_owner(*c)) continue;
            if (c->kind == request_kind::write && !c->error) {
                if (std::exchange(node, c->node.identity()) != c->node.identity())
                    seen = c->node.seen();
                c->position = seen;
            }
            deliver(*c);
        }
        batch_.clear();
        for (auto const& receiver : to_flush_) receiver->flush();
        to_flush_.clear();
    }
    bool retry_without_owner(call& c) {
        auto w = std::exchange(c.without_owner, std::nullopt);
        if (!w) return false;
        allows_owners_ = allows_owners_ || (!c.error && nodes_.is_default(c.label.group));
        if (c.error.code != errc::level_too_low || c.is_late) return false;
        w->command = bytes_of(c.bytes);
        w->caller = c.caller;
        c.error = {};
        c.desk = shared_from_this();
        propose(c, *w);
        return true;
    }
    void deliver(call& c) {
        c.list_hook<of_receiver>::unlink();
        c.list_hook<call>::unlink();
        if (c.is_late && c.error) c.error = too_late(c.error.code, limits_.request_time);
        if (std::exchange(c.changes_sessions, false) && !c.error && on_session_change)
            on_session_change(c.label.group, c.result.outcome);
        auto to = std::move(c.to);
        to->deliver(c, c.error ? error_reply(c.error.code, c.error.text)
                               : reply_message{errc::ok, c.result.outcome, c.result.session,
                                               c.position, c.result.value.view()});
        if (to->flush && (to_flush_.empty() || to_flush_.back() != to))
            to_flush_.push_back(std::move(to));
        recycle(c);
    }
    void recycle(call& c) {
        if (c.reserved != 0)
            bytes_in_flight_.fetch_sub(std::exchange(c.reserved, 0), std::memory_order_relaxed);
        if (c.result_bytes != 0)
            result_bytes_.fetch_sub(std::exchange(c.result_bytes, 0), std::memory_order_relaxed);
        if (c.bytes.capacity() > kept_bytes_max) std::string{}.swap(c.bytes);
        if (c.result.value.size() > kept_bytes_max) c.result.value = {};
        if (c.error) c.error = {};
        c.result.value.clear();
        c.result.outcome = session_outcome::executed;
        c.node = {};
        c.id = 0;
        c.took = {};
        c.is_late = false;
        unused_.push_back(&c);
    }

    port_executor strand_;
    served_nodes nodes_;
    machine_table const& machine_;
    server_limits limits_;
    writer entry_;
    bool allows_owners_ = false;  ///< a level never falls; on a host, each group has its own
    std::deque<call> calls_;
    std::vector<call*> unused_;
    hooked_list<call, call> by_age_;  ///< in flight, and not late
    std::vector<call*> batch_;
    std::vector<receiver_pointer> to_flush_;
    std::atomic<std::size_t> bytes_in_flight_{0};
    std::atomic<std::size_t> result_bytes_{0};
    std::mutex completed_guard_;
    std::vector<call*> completed_;
};

}  // namespace quorate::inline v1::service

#endif
