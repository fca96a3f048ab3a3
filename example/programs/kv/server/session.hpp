// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SESSION_HPP
#define QUORATE_EXAMPLE_KV_SESSION_HPP

#include <boost/asio/error.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <quorate/service/detail/port/client_stream.hpp>
#include <quorate/service/detail/port/drain.hpp>
#include <quorate/service/detail/port/listener.hpp>
#include <quorate/service/detail/port/local_user.hpp>
#include <quorate/transports/detail/tls_session.hpp>
#include <quorate/transports/tls_credentials.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include "../protocol/conversation.hpp"
#include "../protocol/pipeline.hpp"
#include "../protocol/resp.hpp"
#include "../service_layer.hpp"
#include "backend.hpp"
#include "change_feed.hpp"
#include "node_commands.hpp"
#include "operation_runner.hpp"
#include "pending_commands.hpp"

namespace kv {

namespace asio = boost::asio;
using boost::system::error_code;
using quorate::transports::tls_session;
using steady = std::chrono::steady_clock;

/// The clients' sockets have the executor of the io_context. With a polymorphic executor, each
/// completion would have to ask for its type.
using client_socket = basic_listener<asio::io_context::executor_type>::socket;
using client_stream = basic_client_stream<client_socket, tls_session>;

/// What one connection may hold. Beyond any of these bounds nothing more is read from the socket,
/// and TCP slows the client down.
struct session_limits {
    std::size_t replies_max = 1024;              ///< requests whose reply has not left yet
    std::size_t request_bytes_max = 16U << 20U;  ///< of the requests that wait or run
    /// Bytes of replies on the way out. A single reply that is larger still goes, alone.
    std::size_t output_bytes_max = 1U << 20U;
    std::size_t piece_bytes_max = 64U << 10U;  ///< written at once; then it is others' turn
};

/// One client connection: parses requests, lets operation_runner.hpp carry out what they ask of the
/// node, and writes replies in the order of the requests. Everything runs on the socket's executor.
class session : public std::enable_shared_from_this<session> {
public:
    /// `tls`: null for a plain connection.
    session(client_socket socket, backend& b, std::unique_ptr<tls_session> tls = nullptr)
        : stream_{std::move(socket), std::move(tls)}, backend_{b}, memory_{b.memory} {
        error_code ignored;
        conversation_.client().id = static_cast<std::int64_t>(++b.numbers.connections);
        conversation_.client().port = stream_.socket().local_endpoint(ignored).port();
        if (!b.logins) return;
        conversation_.client().may = right::none;
        parser_.set_limits(stranger_limits);
    }

    void start() { read(); }

    /// Answers the requests that were taken, then closes.
    void finish() {
        is_.finishing = true;
        advance();
    }

    /// Ends a blocking CHANGES, and returns whether requests are in flight. Those of a client that
    /// has read nothing for a second do not count, because they wait for that client.
    bool drain() {
        if (auto const feed = feed_.lock()) feed->stop_blocking();
        bool const is_stuck = is_.writing && std::chrono::seconds{1} <= steady::now() - used_at_;
        return !is_.gone && !is_stuck && !replies_.empty();
    }

    /// Ends the connection if its user is no longer there, or has other rights or another password,
    /// or if its certificate would not pass now.
    void end_if_changed(quorate::transports::tls_identity const& now) {
        auto const& user = conversation_.client().user;
        bool const is_refused = stream_.tls() && stream_.tls()->recheck(now);
        if ((user && !backend_.logins->has(user)) || is_refused) leave();
    }
    /// It has not logged in, or has not ended the TLS handshake.
    bool is_stranger() const {
        return conversation_.client().may == right::none || !stream_.is_open();
    }
    /// Ends the connection if the client has not logged in for so long.
    void end_if_stranger(std::chrono::seconds limit) {
        if (is_stranger() && limit <= steady::now() - began_at_) leave();
    }

    /// Ends the connection if the client has sent and taken nothing for so long (0: never).
    /// While it holds memory that others wait for, it has ten seconds, and one more for each MiB,
    /// to end what it began: otherwise a byte now and then would hold them up for ever. A client
    /// that waits for the store is not idle.
    void end_if_idle(std::chrono::seconds limit) {
        using namespace std::chrono_literals;
        if (!replies_.empty() && !is_.writing) return;
        bool const is_idle = limit != 0s && limit <= steady::now() - used_at_ && !is_.waiting;
        auto const held = memory_.in_the_way();
        auto const patience = 10s + std::chrono::seconds{held >> 20U};
        if (is_idle || (held != 0 && patience <= steady::now() - moved_on_at_)) leave();
    }

    /// Whether others wait for memory that this client can free only after the store has answered.
    bool delays_others_for_the_store() const {
        return request_bytes_ != 0 && memory_.in_the_way() != 0;
    }
    /// If the client waits for memory, `end_if_idle` does not count this time against it.
    void excuse_wait(steady::duration time) {
        if (is_.waiting) moved_on_at_ += time;
    }

    /// Frees what a client holds that has disconnected while its requests wait. Nothing may be
    /// reading from the socket then, so this is called periodically.
    ///
    /// A client that has closed only its sending side still gets every reply. It looks the same as
    /// one that has exited, so CHANGES blocks for it only one second more.
    void end_if_disconnected() {
        if (is_.gone || is_.reading || replies_.empty()) return;
        auto const state = stream_.other_end();
        if (state == client_end::broken) return leave();
        if (!hung_up_at_ && (state == client_end::closed || is_.ended)) {
            hung_up_at_ = steady::now();
            stream_.probe_other_end();
        }
        if (auto const feed = feed_.lock(); feed && !may_block()) feed->stop_blocking();
    }

    // --- what its operations ask

    /// Does all that can be done now. Called after every event.
    void advance() {
        if (is_.gone) return;
        bool starved = false;
        memory_.hold(held());
        // A few bytes may ask for a long reply, so the budget is asked before each request.
        while (!starved && has_room() && memory_.may_add(replies_.bytes()))
            starved = !take_request();
        if (is_.gone) return;  // a request has ended the connection
        memory_.hold(held());
        operations_.start();
        if (next_changes_ && request_bytes_ == 0) start_changes();
        write();
        memory_.hold(held());
        if (starved && is_.ended) is_.finishing = true;
        // Nothing else would call this again if all the memory is with other clients.
        bool const is_idle = replies_.empty() && output_.size() == 0 && !is_.writing;
        if (!starved && is_idle && has_room()) wait_for_memory();
        if (starved && !is_.finishing && !is_.reading) {
            if (memory_.may_add(stream_.read_bytes_max())) read();
            else wait_for_memory();
        }
        if (!is_.finishing || !replies_.empty() || output_.size() != 0 || is_.writing) return;
        if (stream_.must_say_goodbye()) write();
        else close();
    }

    /// Calls advance() soon, once for a group of completions: their replies then share one write().
    void advance_later() {
        if (std::exchange(is_.advancing, true)) return;
        asio::post(stream_.socket().get_executor(), [self = shared_from_this()] {
            self->is_.advancing = self->is_.yielding = false;
            self->advance();
        });
    }

    bool has_left() const { return is_.gone; }
    /// Replies to reads may be large, so those that are on the way out go first.
    bool may_read() const { return !is_.waiting && output_.size() < limits_.output_bytes_max; }
    /// Whether the client may hold so much more now. If not, it goes on when it may.
    bool make_room(std::size_t bytes) {
        bool const there_is = memory_.may_add(bytes);
        if (there_is) memory_.hold(held());
        else wait_for_memory();
        return there_is;
    }
    void end(reply_slot const& slot, reply_text text) {
        request_bytes_ -= slot.bytes;
        replies_.fulfil(slot.ticket, std::move(text));
    }

private:
    using ticket = reply_queue::ticket;

    // --- input

    void read() {
        is_.reading = true;
        stream_.read([self = shared_from_this()](error_code ec, std::size_t size) {
            if (ec || !self->is_stranger()) return self->end_read(ec, size);
            self->backend_.strangers.wait(self->stream_.from(),
                                          [self, size] { self->end_read({}, size); });
        });
    }
    void end_read(error_code ec, std::size_t size) {
        is_.reading = false;
        used_at_ = steady::now();
        if (is_.gone) return;
        // The client may have closed only its own side. Its requests are still answered.
        if (ec == asio::error::eof || is_.closed) is_.finishing = true;
        else if (ec) return leave();
        else take(size);
        advance();
    }
    void take(std::size_t size) {
        // The time since the previous request does not count against a client that held little.
        if (held() <= memory_share::free_bytes && memory_.in_the_way() == 0) move_on();
        auto const feed = [this](std::string_view bytes) { parser_.feed(bytes); };
        if (!stream_.open(size, feed)) is_.ended = true;
    }

    bool has_room() const {
        return !is_.finishing && !is_.logging_in && !is_.watching && !is_.yielding &&
               replies_.size() < limits_.replies_max &&
               request_bytes_ < limits_.request_bytes_max &&
               replies_.bytes() + output_.size() < limits_.output_bytes_max;
    }

    /// The memory that this connection takes.
    std::size_t held() const {
        return parser_.bytes() + conversation_.bytes() + request_bytes_ + operations_.bytes() +
               replies_.bytes() + output_.memory() + stream_.bytes();
    }
    /// A whole request came, or all replies went. But what the client keeps for EXEC stays in the
    /// way, whatever else it says.
    void move_on() {
        if (conversation_.bytes() <= memory_share::free_bytes) moved_on_at_ = used_at_;
    }
    void wait_for_memory() {
        if (std::exchange(is_.waiting, true)) return;
        backend_.memory->async_wait([self = shared_from_this()](error_code) {
            self->is_.waiting = false;
            self->advance();
        });
    }

    /// False if no request is complete.
    bool take_request() {
        request r;
        switch (parser_.next(r)) {
            case parse_status::incomplete: return false;
            case parse_status::complete:
                move_on();
                handle(std::move(r));
                return true;
            case parse_status::broken: break;
        }
        is_.finishing = true;
        replies_.fulfil(replies_.reserve(), error_reply(parser_.error()));
        return true;
    }

    // --- requests

    void handle(request&& r) {
        auto const t = replies_.reserve();
        auto const bytes = sizeof(waiting_read) + size_of(r);
        std::visit([&](auto&& next) { begin(t, bytes, std::move(next)); },
                   conversation_.take(std::move(r), 0));  // operation_runner.hpp gives it its time
    }

    void begin(ticket t, std::size_t, std::string&& reply) {
        is_.finishing = is_.finishing || conversation_.client().leaves;
        replies_.fulfil(t, std::move(reply));
    }
    /// Of a request that waits for the node.
    reply_slot make_slot(ticket t, std::size_t bytes) {
        request_bytes_ += bytes;
        return {t, bytes, conversation_.client().version};
    }
    void begin(ticket t, std::size_t bytes, key_read&& r) {
        if (!backend_.drain.admit()) return reject_for_stop(t);
        operations_.push(make_slot(t, bytes), std::move(r));
    }
    void begin(ticket t, std::size_t bytes, key_write&& w) {
        if (!backend_.drain.admit()) return reject_for_stop(t);
        operations_.push(make_slot(t, bytes + w.more_bytes), std::move(w));
    }
    void reject_for_stop(ticket t) {
        replies_.fulfil(t, error_reply("TRYAGAIN " + shutting_down().text));
    }
    void begin(ticket t, std::size_t, node_request&& r) {
        bool const is_report = r.what == node_command::info || r.what == node_command::metrics;
        if (!is_report && backend_.drain.is_draining()) return reject_for_stop(t);
        if (r.what == node_command::changes) return begin_changes(t, r.words);
        // (rule: only-the-owner-administers)
        if (!backend_.logins && !backend_.trusts_network && administers(r.what, r.words))
            if (auto const why = refuse_local_user(user_of(ends_of(stream_.socket())), "--users");
                !why.empty())
                return replies_.fulfil(t, error_reply("NOPERM " + why));
        // These reports take long to format, so other clients and the node run between two of them.
        if (is_report) {
            is_.yielding = true;
            advance_later();
        }
        // A client could else ask for a large state at once, and read nothing.
        auto const bytes = r.what == node_command::backup ? backup_bytes_max : 0;
        if (bytes != 0) memory_.hold(held());
        if (bytes != 0 && !memory_.may_add(bytes))
            return replies_.fulfil(
                t, error_reply("TRYAGAIN the server's memory for clients is in use"));
        request_bytes_ += bytes;
        run_node_command(backend_, r.what, std::move(r.words),
                         commands_.add([self = shared_from_this(), t, bytes](std::string reply) {
                             self->request_bytes_ -= bytes;
                             self->replies_.fulfil(t, std::move(reply));
                             self->advance_later();
                         }));
    }
    /// CHANGES concerns all keys. It starts when the operations before it have ended, so it sees
    /// their writes, and no later request is taken until it is answered.
    void begin_changes(ticket t, request const& words) {
        auto const parsed = parse_changes(words, conversation_.client().version);
        if (!parsed) return replies_.fulfil(t, error_reply(changes_usage));
        is_.watching = true;
        next_changes_.emplace(t, *parsed);
    }
    void start_changes() {
        auto const t = next_changes_->first;
        auto done = [self = shared_from_this(), t](std::string reply) {
            self->is_.watching = false;
            self->replies_.fulfil(t, std::move(reply));
            self->advance_later();
        };
        auto const feed =
            std::make_shared<change_feed>(backend_, next_changes_->second, std::move(done));
        next_changes_.reset();
        feed_ = feed;
        if (!may_block()) feed->stop_blocking();
        feed->start();
    }
    bool may_block() const {
        return !hung_up_at_ || steady::now() < *hung_up_at_ + std::chrono::seconds{1};
    }
    /// What the client may do next depends on it, so nothing more is taken before it ends.
    void begin(ticket t, std::size_t, login&& l) {
        if (!backend_.logins) return replies_.fulfil(t, error_reply(no_users));
        is_.logging_in = true;
        auto done = [self = shared_from_this(), t,
                     then = std::move(l.then)](std::shared_ptr<account const> const& who) {
            self->is_.logging_in = false;
            self->replies_.fulfil(t, end_login(self->conversation_.client(), who, then));
            if (!self->is_stranger()) self->parser_.set_limits({});
            self->advance();
        };
        login_ =
            backend_.logins->check(l.user, std::move(l.password), stream_.from(), std::move(done));
    }
    void begin(ticket, std::size_t, disconnect&&) { leave(); }

    // --- output

    void write() {
        if (is_.writing || is_.closed) return;
        if (output_.size() == 0) replies_.take_ready(output_, limits_.output_bytes_max);
        if (!stream_.take(output_, limits_.piece_bytes_max)) return;
        is_.writing = true;
        stream_.write([self = shared_from_this()](error_code ec, std::size_t size) {
            self->is_.writing = false;
            self->used_at_ = steady::now();
            if (ec) self->leave();
            else self->end_write(size);
        });
    }
    void end_write(std::size_t size) {
        bool const is_all = stream_.wrote(size);
        if (output_.size() != 0 || !is_all) return write();
        move_on();
        auto const memory = std::exchange(output_, {}).memory() + stream_.bytes();
        if (memory <= stream_.read_bytes_max()) return advance();
        // Those who wait for this memory come before this client's next request.
        stream_.free_memory();
        memory_.hold(held());
        advance_later();
    }

    /// The client has left, or must. What it has asked for and did not begin yet is never done. But
    /// its memory counts until what was begun has ended, since it is not free before that.
    void leave() {
        is_.gone = is_.finishing = true;
        stream_.close_now();
        if (auto const waits = login_.lock()) waits->is_gone = true;
        if (is_.waiting) backend_.memory->wake();
        if (auto const feed = feed_.lock()) feed->abandon();
        commands_.abandon();
    }

    void close() {
        if (!std::exchange(is_.closed, true)) stream_.close(shared_from_this());
    }

    client_stream stream_;
    backend& backend_;
    memory_share memory_;
    conversation conversation_;
    session_limits limits_;
    resp_parser parser_;
    reply_queue replies_;
    operation_runner<session> operations_{*this, backend_, limits_.output_bytes_max};
    std::weak_ptr<login_queue::attempt> login_;
    pending_commands commands_;
    std::optional<std::pair<ticket, changes_request>> next_changes_;  // not started yet
    std::weak_ptr<change_feed> feed_;
    std::optional<steady::time_point> hung_up_at_;  // when the end of its input was noticed
    std::size_t request_bytes_ = 0;                 // of what waits or runs
    reply_text output_;
    steady::time_point began_at_ = steady::now();
    steady::time_point used_at_ = steady::now();      // bytes came or went
    steady::time_point moved_on_at_ = steady::now();  // a whole request came, or all replies went
    struct {
        bool reading = false;
        bool writing = false;
        bool ended = false;      // nothing more comes; what has come is still taken
        bool finishing = false;  // take nothing more; close when all is answered
        bool logging_in = false;
        bool watching = false;   // a CHANGES is not answered yet
        bool advancing = false;  // a call of advance() is posted
        bool yielding = false;   // no request is taken before that call
        bool closed = false;
        bool waiting = false;  // for memory that others hold
        bool gone = false;     // nobody takes an answer any more
    } is_;
};

}  // namespace kv

#endif
