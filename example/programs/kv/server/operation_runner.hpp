// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_OPERATION_RUNNER_HPP
#define QUORATE_EXAMPLE_KV_OPERATION_RUNNER_HPP

#include <algorithm>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <utility>
#include <variant>
#include "../machine/operation_time.hpp"
#include "../protocol/conversation.hpp"
#include "../protocol/operation_order.hpp"
#include "../protocol/pipeline.hpp"
#include "backend.hpp"

namespace kv {

/// Runs the operations of one client at the node, as operation_order.hpp allows. What was not
/// executed because nobody leads is tried again for a while: otherwise each client would get
/// thousands of errors during an election.
///
/// `Client` owns this, and lives as long as an operation runs. All of it runs on one executor.
template <class Client>
class operation_runner {
public:
    using steady = std::chrono::steady_clock;

    /// Replies to reads that run together have about so many bytes at most.
    operation_runner(Client& client, backend& b, std::size_t reply_bytes_max)
        : client_{client},
          backend_{b},
          reply_bytes_max_{reply_bytes_max},
          timer_{b.node.get_executor()} {}

    void push(reply_slot slot, key_read&& r) {
        slot.patience_ends = arrival().at + backend_.election_wait;
        auto const now = arrival().time_of_keys;
        order_.push(waiting_read{slot, r.what, std::move(r.words), now, std::move(r.watched)});
    }
    void push(reply_slot slot, key_write&& w) {
        slot.patience_ends = arrival().at + backend_.election_wait;
        order_.push(waiting_write{slot, std::move(w.command), std::move(w.watched)});
    }

    /// Begins what may run now.
    void start() {
        arrival_.reset();
        if (is_pausing_ || !client_.make_room(0)) return;
        for (auto const& slot : order_.take_back_refused())
            end(backend_.numbers.writes, slot, quorate::errc::no_leader, steady::now(),
                error_reply(backend_.rejected(quorate::errc::no_leader)));
        while (auto* const w = order_.start_write()) propose(*w);
        if (is_early_ || !client_.may_read() || !order_.has_waiting_reads()) return;
        if (!backend_.reads.is_open()) return wait_at_gate();
        if (order_.start_reads(running_.reads)) query();
    }

    /// The memory that it takes beside the requests.
    std::size_t bytes() const { return order_.bytes() + running_.reply_bytes; }

private:
    struct clock_readings {
        steady::time_point at;
        std::int64_t time_of_keys;  ///< 0: it is not known yet
    };
    /// When the requests came that are pushed before the next `start`. They had all come before the
    /// first of them was pushed, so the clocks are read once for a pipeline.
    clock_readings const& arrival() {
        auto const& clock = backend_.clock;
        if (!arrival_) arrival_ = {steady::now(), clock.is_known() ? clock.now() : 0};
        return *arrival_;
    }

    void propose(waiting_write& w) {
        // All reads before a transaction have ended, so the list is whole.
        if (auto const list = std::exchange(w.watched, {}))
            transaction_of(w.command)->watched = std::move(*list);
        auto done = [this, self = client_.shared_from_this(), slot = w.slot](error_code ec,
                                                                             result r) {
            end_write(slot, ec, std::move(r));
            client_.advance_later();
        };
        if (!backend_.clock.is_known())
            return wait_for_time([done = std::move(done)](error_code ec) mutable { done(ec, {}); });
        if (!std::exchange(w.has_time, true))
            set_time(w.command, backend_.clock.now(), backend_.clock.shift());
        backend_.node.async_propose(w.command, std::move(done));
    }
    /// For a moment after the start the time of the keys is not known, mostly because no node
    /// leads. Then the node says what is wrong. Otherwise it counts as if that were so.
    template <class Done>
    void wait_for_time(Done done) {
        backend_.clock.look();
        backend_.node.async_read([](store const&) { return true; },
                                 [done = std::move(done)](error_code ec, bool) mutable {
                                     done(ec ? ec : error_code{quorate::errc::no_leader});
                                 });
    }
    void end_write(reply_slot const& slot, error_code ec, result&& r) {
        if (waits_for_leader(slot, ec)) {
            order_.refuse_write(slot.ticket);
            return pause();
        }
        order_.end_write(slot.ticket);
        end(backend_.numbers.writes, slot, ec, steady::now(),
            ec ? error_reply(backend_.write_error(ec)) : to_reply(std::move(r), slot.version));
    }

    void wait_at_gate() {
        if (std::exchange(is_at_gate_, true)) return;
        backend_.reads.wait([this, self = client_.shared_from_this()] {
            is_at_gate_ = false;
            client_.advance();
        });
    }
    void query() {
        if (!backend_.clock.is_known())
            return wait_for_time([this, self = client_.shared_from_this()](error_code ec) {
                end_query(ec);
                client_.advance();
            });
        for (auto& read : running_.reads)
            if (read.now == 0) read.now = backend_.clock.now();
        // The machine runs in the thread of the connections (server.hpp).
        auto run = [this, self = client_.shared_from_this()](store const& s) {
            compute(s);
            return true;
        };
        auto done = [this, self = client_.shared_from_this()](error_code ec, bool) {
            backend_.reads.end_query();
            end_query(ec);
            client_.advance_later();  // so the next round may leave before the replies do
        };
        backend_.reads.begin_query();
        backend_.node.async_read(std::move(run), std::move(done));
    }
    /// No reply is kept for a client that has left, or for which there is no memory now.
    void compute(store const& s) {
        if (client_.has_left()) return;
        running_.run(s.keys(), reply_bytes_max_, backend_.clock.shift());
        if (!client_.make_room(running_.reply_bytes)) running_.drop_replies();
    }
    void end_query(error_code ec) {
        auto& reads = running_.reads;
        auto& replies = running_.replies;
        if (ec) {
            // The oldest reads come first, and their patience ends first.
            auto const first = std::ranges::find_if(
                reads, [&](waiting_read const& r) { return waits_for_leader(r.slot, ec); });
            replies.assign(static_cast<std::size_t>(first - reads.begin()),
                           error_reply(backend_.rejected(ec)));
            // A key that could not be watched counts as changed.
            for (auto at = reads.begin(); at != first; ++at)
                at->watch({{{}, true, std::numeric_limits<std::uint64_t>::max()}});
            if (first != reads.end()) pause();
        }
        auto const now = steady::now();
        for (std::size_t i = 0; i < replies.size(); ++i)
            end(backend_.numbers.reads, reads[i].slot, ec, now, std::move(replies[i]));
        order_.end_reads(std::span{reads}.subspan(replies.size()));
        if (running_.missing_time != 0) bring_time(running_.missing_time);
        running_.clear();
    }
    /// To the state, for a read that waits for it.
    void bring_time(std::int64_t time) {
        is_early_ = true;
        log_command c = timed{std::max(time, backend_.clock.now()), drop_ended{}};
        auto done = [this, self = client_.shared_from_this()](error_code ec, result const&) {
            is_early_ = false;
            if (ec) pause();
            client_.advance_later();
        };
        backend_.node.async_propose(std::move(c), std::move(done));
    }

    /// Whether a request that ended in this way is tried again.
    bool waits_for_leader(reply_slot const& slot, error_code ec) const {
        return ec && steady::now() < slot.patience_ends && may_pass(ec, backend_.node.status());
    }
    /// Begins nothing for a moment: nobody leads yet.
    void pause() {
        if (std::exchange(is_pausing_, true)) return;
        timer_.expires_after(std::chrono::milliseconds{20});
        timer_.async_wait([this, self = client_.shared_from_this()](error_code) {
            is_pausing_ = false;
            client_.advance();
        });
    }

    /// `kind`: for monitors.
    void end(quorate::observers::time_histogram& kind, reply_slot const& slot, error_code ec,
             steady::time_point now, reply_text text) {
        auto const came_at = slot.patience_ends - backend_.election_wait;
        backend_.numbers.end(kind, ec, now - came_at);
        client_.end(slot, std::move(text));
    }

    Client& client_;
    backend& backend_;
    std::size_t reply_bytes_max_;
    boost::asio::steady_timer timer_;  // of a pause
    operation_order order_;
    read_batch running_;
    std::optional<clock_readings> arrival_;
    bool is_at_gate_ = false;  // its reads wait for those of other clients
    bool is_early_ = false;    // a read waits for a time that is being brought to the state
    bool is_pausing_ = false;  // start no operation until the timer ends
};

}  // namespace kv

#endif
