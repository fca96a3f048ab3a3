// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_MACHINE_WATCH_DESK_HPP
#define QUORATE_SERVICE_MACHINE_WATCH_DESK_HPP

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <quorate/error_category.hpp>
#include <quorate/service/machine/call_desk.hpp>
#include <quorate/service/machine/refusals.hpp>
#include <quorate/service/machine/watch_schedule.hpp>
#include <quorate/service/stream/messages.hpp>
#include <string>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::service {

/// Keeps the watches of a port: queries that wait until their answer has another tag. All of them
/// share one wait for changes at the node, and a `watch_schedule` says when they are asked again.
/// For the port's strand.
class watch_desk : public std::enable_shared_from_this<watch_desk> {
    using clock = std::chrono::steady_clock;

public:
    watch_desk(port_executor const& strand, std::shared_ptr<call_desk> calls,
               server_limits const& limits)
        : strand_{strand}, timer_{strand}, calls_{std::move(calls)}, limits_{limits} {}

    /// Takes the watch, or returns why not. Its reply is delivered as `call_desk` does it, except
    /// that `cancel`, `sweep` and `close` deliver inside the call.
    failure add(watch_message const& m, receiver_pointer to, std::uint64_t number) {
        if (is_closed_) return shutting_down();
        if (watches_.size() >= limits_.watches_max)
            return {errc::queue_full, "this server has " + std::to_string(watches_.size()) +
                                          " watches, which is its limit: use another one"};
        if (query_bytes_ + m.query.size() > limits_.memory_bytes_max / 4) return lack_of_memory();
        auto const id = ++last_id_;
        if (!ids_.try_emplace({to.get(), number}, id).second)
            return {errc::request_invalid, "another watch has this request number"};
        query_bytes_ += m.query.size();
        watches_.try_emplace(
            id, watch{std::move(to), number, m.unlike, std::string{chars_of(m.query)}});
        ask(id, {});
        return {};
    }
    /// Ends the watch of this receiver that has this number, or else all of them. It does not call
    /// the receiver's `flush`.
    void cancel(reply_receiver const& of, std::optional<std::uint64_t> number = {}) {
        for (;;) {
            auto const at = ids_.lower_bound({&of, number.value_or(0)});
            if (at == ids_.end() || at->first.first != &of) return;
            if (number && at->first.second != *number) return;
            remove(at->second, error_reply(errc::cancelled, "the watch was cancelled"));
        }
    }
    /// Ends the watches whose clients have gone. Call it periodically.
    void sweep() {
        end_if({errc::cancelled, "the client has closed its end of the connection"},
               [](watch const& w) { return w.to->is_waiting && !w.to->is_waiting(); });
    }
    /// Ends all watches with not_running, and takes no further one.
    void close() {
        is_closed_ = true;
        end_if(shutting_down(), [](watch const&) { return true; });
        if (stop_awaiting_) std::exchange(stop_awaiting_, {})();
        timer_.cancel();
    }

private:
    struct watch {
        receiver_pointer to;
        std::uint64_t number;
        std::uint64_t unlike;
        std::string query;
        std::uint64_t read_id = 0;  ///< of its read in flight, if any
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
    void ask(std::uint64_t id, read_mode const& mode) {
        auto& w = watches_.at(id);
        w.read_id = calls_->read({mode, bytes_of(w.query)}, receiver(), id, request_kind::watch);
    }
    void answered(pending_request const& request, reply_message const& reply) {
        auto const id = request.number;
        schedule_.answered(id, request.took, clock::now());
        auto const found = watches_.find(id);
        if (found == watches_.end()) return;
        found->second.read_id = 0;
        if (reply.error != errc::ok || tag_of(reply.value) != found->second.unlike)
            return end(id, reply);
        cluster_ = reply.position.cluster;
        schedule_.unchanged(id, reply.position.at);
    }
    void advance() {
        flush();
        if (is_closed_) return;
        auto const step = schedule_.next(clock::now());
        read_mode const mode{read_mode::kind::at_least, {cluster_, schedule_.changed_at()}};
        for (auto const id : step.ask) ask(id, mode);
        if (step.await_change_after) await_change({cluster_, *step.await_change_after});
        if (!step.wake_at || std::exchange(is_resting_, true)) return;
        timer_.expires_at(*step.wake_at);
        timer_.async_wait([self = shared_from_this()](error_code) {
            self->is_resting_ = false;
            self->advance();
        });
    }
    void await_change(log_position const& after) {
        stop_awaiting_ = calls_->node().await_change(
            after, [self = shared_from_this(), after](error_code ec, log_position upto) {
                // A snapshot has replaced the entries that follow, so there are some.
                if (ec == errc::log_cut) upto = {after.cluster, {after.at.value + 1}};
                boost::asio::post(self->strand_, [self, ec, upto] { self->changed(ec, upto); });
            });
    }
    void changed(error_code const& ec, log_position const& upto) {
        stop_awaiting_ = {};
        schedule_.changed(upto.at);
        // A node that is cut off or removed would never see a change (rule: watches-need-a-leader).
        if (ec && ec != errc::log_cut)
            end_if({code_of(ec), message_of(ec)}, [](watch const&) { return true; });
        advance();
    }

    template <class Predicate>
    void end_if(failure const& why, Predicate is_over) {
        std::vector<std::uint64_t> ids;
        for (auto const& [id, w] : watches_)
            if (is_over(w)) ids.push_back(id);
        for (auto const id : ids) end(id, error_reply(why.code, why.text));
        flush();
    }
    void end(std::uint64_t id, reply_message const& reply) {
        if (auto to = remove(id, reply); to && to->flush) to_flush_.push_back(std::move(to));
    }
    /// Delivers the reply, and returns to whom; null if the watch has ended before.
    receiver_pointer remove(std::uint64_t id, reply_message const& reply) {
        auto const entry = watches_.extract(id);
        if (!entry) return nullptr;
        auto const& w = entry.mapped();
        ids_.erase({w.to.get(), w.number});
        schedule_.remove(id);
        // No limit of the port counts this read any more, so it must not stay at the node.
        if (w.read_id != 0) calls_->node().cancel(w.read_id);
        query_bytes_ -= w.query.size();
        pending_request request;
        request.number = w.number;
        request.kind = request_kind::watch;
        w.to->deliver(request, reply);
        return w.to;
    }
    void flush() {
        for (auto const& to : std::exchange(to_flush_, {})) to->flush();
    }

    port_executor strand_;
    boost::asio::steady_timer timer_;
    std::shared_ptr<call_desk> calls_;
    server_limits limits_;
    watch_schedule schedule_;
    std::map<std::uint64_t, watch> watches_;
    std::map<std::pair<reply_receiver const*, std::uint64_t>, std::uint64_t> ids_;
    std::uint64_t last_id_ = 0;
    std::size_t query_bytes_ = 0;
    cluster_id cluster_;
    receiver_pointer receiver_;  ///< of the reads of all watches
    std::vector<receiver_pointer> to_flush_;
    callback<> stop_awaiting_;
    bool is_resting_ = false;
    bool is_closed_ = false;
};

}  // namespace quorate::inline v1::service

#include <quorate/macros/pop.hpp>

#endif
