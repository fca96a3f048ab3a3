// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_CONNECTION_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_CONNECTION_HPP

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/strand.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/http/conversation.hpp>
#include <quorate/service/detail/http/eviction.hpp>
#include <quorate/service/detail/http/guard.hpp>
#include <quorate/service/detail/http/limits.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <quorate/service/detail/http/options.hpp>
#include <quorate/service/detail/http/port_meter.hpp>
#include <quorate/service/detail/http/response_head.hpp>
#include <quorate/service/detail/port/any_tls.hpp>
#include <quorate/service/detail/port/client_memory.hpp>
#include <quorate/service/detail/port/client_stream.hpp>
#include <quorate/service/detail/port/turns.hpp>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Everything of a port runs on one strand.
using port_executor = boost::asio::strand<boost::asio::any_io_executor>;
using port_socket = boost::asio::basic_stream_socket<boost::asio::ip::tcp, port_executor>;

class http_connection;

struct upgrade_state {
    bool wants_input = false;
    bool is_busy = false;    ///< the client waits for an answer, and need not send anything
    bool has_ended = false;  ///< the connection is closed once the output is written
};

/// A protocol that continues a connection after an HTTP upgrade. The port keeps the socket, its
/// TLS and its limits, and calls these functions on its strand.
struct upgraded_protocol {
    std::function<void(std::string_view)> receive;
    /// Memory for the next input, or none. `commit` receives the bytes that were read into it.
    std::function<std::span<std::byte>()> room;
    std::function<void(std::size_t)> commit;
    /// Moves output to the string, until that has so many bytes.
    std::function<void(std::string&, std::size_t)> take;
    std::function<upgrade_state()> state;
    std::function<void()> finish;  ///< take no further request
    std::function<void()> close;   ///< the connection is gone; this is the last call
};

/// A request that may keep its connection for as long as the client likes.
enum class long_request : std::uint8_t { watch, stream };

/// Watches leave an eighth of a port's connections. Streams may use half of that, because they also
/// carry the writes for which watches wait.
inline std::size_t long_requests_max(long_request kind, std::size_t connections) {
    std::size_t const share = kind == long_request::watch ? 8 : 16;
    return connections - (connections + share - 2) / share;
}

/// What the connections of a port report to it, so that it need not visit them all.
struct port_usage {
    std::uint64_t accepted = 0;
    std::size_t long_requests = 0;
    std::vector<std::uint64_t> changed;  ///< their `occupancy` or `needs_timer` may have changed
};

/// Refers to the connection of a request, and does not keep it alive. For the port's strand.
class http_responder {
public:
    explicit http_responder(std::weak_ptr<http_connection> to) : to_{std::move(to)} {}

    /// Sends the response. Call either this or `upgrade`, once.
    void operator()(http_response r) const;
    /// Continues with another protocol, whose functions may be called inside this call.
    void upgrade(std::string_view name, upgraded_protocol protocol) const;
    /// The state or the output of that protocol has changed.
    void wake() const;
    /// Whether the memory for all clients suffices for a response of this size.
    bool has_room(std::size_t bytes) const;
    /// Counts this request as a long one until it is answered, unless that would leave too few
    /// connections for other requests (rule: ports-are-bounded). If the client closes or loses the
    /// connection before the answer, `on_departure` is called once. Errors: queue_full.
    failure begin(long_request kind, std::function<void()> on_departure = {}) const;

private:
    std::weak_ptr<http_connection> to_;
};

/// What a port serves. The functions run on its strand, and not after the port is closed.
struct http_service {
    /// Gives the verdict on a request, and changes nothing: it may be asked again for the same one.
    std::function<http_verdict(http_head const&, http_client const&)> judge;
    /// Executes an admitted request.
    std::function<void(http_request, http_client const&, http_responder)> run;
    http_limits limits{};
    http_style style = http_style::persistent;
    any_tls tls{};
    /// The budget for bodies and responses. Null if the limits keep those small.
    std::shared_ptr<client_memory> memory{};
    unsigned unknown_status = unknown_outcome_status;  ///< is sent for an unknown outcome
    std::shared_ptr<port_meter> meter{};               ///< null if nothing is counted
    bool is_stopping = false;                          ///< each response ends its connection
};

/// Moves bytes between a socket and an `http_conversation`, or the protocol that replaces it. It
/// buffers at most one read while it owes an answer of HTTP, so a client that does not read is
/// slowed down by TCP.
class http_connection : public std::enable_shared_from_this<http_connection> {
    using error_code = boost::system::error_code;
    using phase = http_conversation::phase;
    using clock = std::chrono::steady_clock;

public:
    /// `service` and `handshakes` are used until the connection is closed.
    http_connection(port_socket socket, http_service const& service, turns& handshakes,
                    std::shared_ptr<port_usage> usage)
        : service_{service},
          handshakes_{handshakes},
          usage_{std::move(usage)},
          number_{++usage_->accepted},
          stream_{std::move(socket), service.tls ? service.tls.begin_session() : nullptr},
          client_{stream_.from(), {}, ends_of(stream_.socket())},
          conversation_{service.limits, service.style},
          deadline_{clock::now() + service.limits.head_time} {
        if (service.memory) memory_.emplace(service.memory);
        if (service.meter) start_metering(*service.meter);
    }

    void start() { advance(); }
    /// Unique in its port; a later connection has a higher one.
    std::uint64_t number() const { return number_; }
    /// Whether its descriptor has been returned.
    bool is_gone() { return !stream_.socket().is_open(); }
    /// Whether it is open, and none of its requests has been admitted with a right.
    bool is_stranger() const { return !is_.known && !is_.closed; }
    /// Whether it has a request in flight.
    bool owes_answer() const {
        return !is_.closed && (conversation_.now() == phase::answer || source_ ||
                               (upgrade_ && upgrade_->state().is_busy));
    }
    /// Whether its first request, or the rest of a later one, has yet to arrive.
    bool awaits_request() const {
        return !is_.closed &&
               (conversation_.now() == phase::head || conversation_.now() == phase::body);
    }
    /// Takes no further request, and closes after the answers that it owes.
    void finish_soon() {
        if (is_.closed) return;
        conversation_.finish();
        if (upgrade_) upgrade_->finish();
        advance();
    }
    void close_now() {
        mark_closed();
        source_ = {};
        stream_.close_now();
        // Otherwise a flood of connections would stay in memory until each had its turn.
        if (std::exchange(is_.queued, false)) handshakes_.cancel(this);
    }

    /// After this call, the next change is reported in `port_usage::changed`.
    occupant occupancy() {
        using enum occupant::kind;
        is_.reported = false;
        bool const waits = conversation_.now() == phase::answer;
        if (is_.closed || (waits && stream_.other_end() != client_end::open))
            return {leaving, client_.from};
        if (waits || source_ || upgrade_) return {busy, client_.from};
        return {conversation_.now() == phase::idle && !is_sending() ? idle : slow, client_.from};
    }
    /// Closes at once, for lack of room. A client whose request was not admitted is told why, if
    /// that is possible without TLS and without waiting.
    void evict(std::string const& reason) {
        if (!is_.closed && conversation_.now() == phase::head && !is_sending() && !stream_.tls() &&
            service_.style == http_style::persistent) {
            auto const why = rejection(503, {errc::queue_full, reason});
            auto const text = head_text(why, false, std::chrono::system_clock::now()) + why.body;
            error_code ignored;
            stream_.socket().non_blocking(true, ignored);
            stream_.socket().write_some(boost::asio::buffer(text), ignored);
        }
        close_now();
    }
    /// Whether `check_time` has anything to check. A waiting watch relies on its read instead.
    bool needs_timer() const {
        return !is_.closed && (deadline_ != clock::time_point::max() ||
                               (conversation_.now() == phase::answer && !is_.reading));
    }
    /// Ends the connection if the client has exceeded its time.
    void check_time(clock::time_point now) {
        if (!is_.closed && conversation_.now() == phase::answer) check_client(now);
        if (is_.closed || now < deadline_) return;
        if (is_.writing || !stream_.is_open() || upgrade_) return close_now();
        conversation_.time_out();
        advance();
    }
    /// Ends the connection if its certificate, or the right to what it is doing, is gone
    /// (rule: streams-lose-their-rights).
    void check_rights() {
        if (is_.closed) return;
        bool const is_trusted =
            !stream_.tls() || !stream_.is_open() || stream_.tls()->is_still_trusted();
        bool const is_admitted = source_ || upgrade_ || conversation_.now() == phase::body ||
                                 conversation_.now() == phase::answer;
        if (!is_trusted || (is_admitted && !is_still_admitted())) close_now();
    }

private:
    friend http_responder;
    static constexpr std::size_t write_bytes_max = 256U << 10U;
    static constexpr int reads_at_once = 16;
    static constexpr std::size_t in_place_bytes_min = 128U << 10U;
    static constexpr std::size_t kept_bytes_max = 16U << 10U;  ///< of an idle output buffer

    void start_metering(port_meter& meter) {
        ++meter.connections;
        conversation_.on_response = [this, &meter](http_response const& response) {
            auto const now = clock::now();
            meter.answered(conversation_.head(), std::exchange(route_, {}), response,
                           now - std::exchange(asked_at_, {}).value_or(now));
        };
    }
    bool is_still_admitted() const {
        return conversation_.is_confirmed_by(service_.judge(conversation_.head(), client_));
    }
    bool is_sending() const { return is_.writing || source_ || conversation_.has_output(); }

    void report_change() {
        if (!std::exchange(is_.reported, true)) usage_->changed.push_back(number_);
    }
    /// A client that waits for an answer sends nothing, so only TCP can tell that it has vanished.
    /// A pending read learns that at no cost. After a pipelined request the socket must be polled,
    /// because further reads would take unbounded memory.
    void check_client(clock::time_point now) {
        if (on_departure_ && is_.input_ended) return report_departure();
        if (on_departure_ && !conversation_.has_input()) {
            read();
            report_change();
        }
        if (now < check_client_at_) return;
        if (check_client_at_ == clock::time_point{}) stream_.detect_loss(service_.limits.idle_time);
        check_client_at_ = now + service_.limits.idle_time / 5;
        auto const end = stream_.other_end();
        if (end == client_end::broken) close_now();
        else if (end == client_end::closed) report_departure();
    }
    void report_departure() {
        if (auto const report = std::exchange(on_departure_, {})) report();
    }
    failure begin(long_request kind, std::function<void()> on_departure) {
        auto const all = service_.limits.connections_max;
        if (usage_->long_requests >= long_requests_max(kind, all))
            return {errc::queue_full,
                    "watches and streams use " + std::to_string(usage_->long_requests) +
                        " of this server's " + std::to_string(all) +
                        " connections, and the rest is kept for other requests: use another "
                        "server, or have its limit raised (--maxclients, ulimit -n)"};
        if (!is_.closed && !std::exchange(is_.long_lived, true)) ++usage_->long_requests;
        on_departure_ = std::move(on_departure);
        return {};
    }
    void end_long_request() {
        on_departure_ = {};
        if (std::exchange(is_.long_lived, false)) --usage_->long_requests;
    }

    /// Starts the next step that is possible.
    void advance() {
        report_change();
        if (upgrade_) return advance_upgraded();
        if (is_.closed || is_.writing) return;
        if (!is_sending()) take_request();
        if (is_.closed || is_.writing || upgrade_) return;  // the service may have answered at once
        if (stream_.take(conversation_, write_bytes_max)) return write();
        deadline_ = clock::time_point::max();
        if (source_) return fetch_body();
        if (conversation_.now() == phase::answer) return;
        if (conversation_.now() == phase::ended || is_.input_ended) return finish();
        deadline_ = input_deadline();
        read();
    }
    /// Unlike HTTP, the other protocol reads and writes at the same time.
    void advance_upgraded() {
        if (is_.closed) return;
        if (!is_.writing && (stream_.take(conversation_, write_bytes_max) ||
                             stream_.take(*upgrade_, write_bytes_max)))
            write();
        auto const now = upgrade_->state();
        if (now.wants_input && !is_.input_ended) read();
        if (is_.writing) return;
        if (now.has_ended || is_.input_ended) return finish();
        deadline_ =
            now.is_busy ? clock::time_point::max() : clock::now() + service_.limits.idle_time;
    }
    void take_request() {
        auto request = conversation_.advance([this](http_head const& head) { return admit(head); },
                                             [this](std::size_t bytes) { return reserve(bytes); });
        if (!request) return;
        hold(0);  // the body is gone after this call, however long the answer takes
        if (memory_) memory_->expect_body(0);
        service_.run(std::move(*request), client_, http_responder{weak_from_this()});
    }
    http_verdict admit(http_head const& head) {
        if (service_.meter) asked_at_ = clock::now();
        if (stream_.tls()) client_.certificate_names = stream_.tls()->client_names();
        auto verdict = service_.judge(head, client_);
        is_.known = is_.known || verdict.may != right::none;
        // Otherwise refused requests could keep a connection open. Closing it later, without
        // notice, could cross a request that a proxy sends for another client.
        bool const refuses_stranger = !is_.known && verdict.answer && verdict.answer->status >= 400;
        verdict.closes = refuses_stranger || (service_.is_stopping && verdict.answer);
        body_bytes_ = 0;
        route_ = verdict.route;
        return verdict;
    }
    std::optional<http_response> reserve(std::size_t bytes) {
        if (!memory_) return std::nullopt;
        bool const fits =
            conversation_.has_whole_body() || memory_->may_expect_body(body_bytes_ + bytes);
        if (bytes != 0 && !(fits && has_room(bytes))) return rejection(503, lack_of_memory());
        hold(body_bytes_ += bytes);
        memory_->expect_body(body_bytes_);
        return std::nullopt;
    }
    bool has_room(std::size_t bytes) { return !memory_ || memory_->may_add(bytes); }
    void hold(std::size_t bytes) {
        if (memory_) memory_->hold(bytes);
    }
    void respond(http_response r) {
        if (is_.closed) return;
        end_long_request();
        hold(r.body.size());
        if (r.status == unknown_outcome_status) {
            r.status = service_.unknown_status;
            r.error = errc::outcome_unknown;
        }
        if (service_.is_stopping) conversation_.finish();
        if (conversation_.respond(r)) {
            source_ = std::move(r.source);
            source_left_ = r.source_size;
        }
        advance();
    }
    void upgrade(std::string_view name, upgraded_protocol protocol) {
        upgrade_ = std::make_unique<upgraded_protocol>(std::move(protocol));
        stream_.detect_loss(service_.limits.idle_time);  // a client that only waits sends nothing
        upgrade_->receive(conversation_.upgrade(name));
        advance();
    }
    /// False if TLS has ended. Requests that have arrived together are taken before the node runs,
    /// so that they share one sync.
    bool take_input(std::size_t size) {
        if (!upgrade_)
            return stream_.open(size, [this](std::string_view s) { conversation_.receive(s); });
        for (int reads = 1; stream_.open(size, std::ref(upgrade_->receive)); ++reads) {
            bool const has_more = size == stream_.read_bytes_max() && reads < reads_at_once;
            if (!has_more || !upgrade_->state().wants_input || read_in_place()) return true;
            size = stream_.read_now();
        }
        return false;
    }
    /// Reads a large request with one system call and without a copy. False if none is arriving.
    bool read_in_place() {
        auto const room = stream_.tls() ? std::span<std::byte>{} : upgrade_->room();
        if (room.size() < in_place_bytes_min) return false;
        upgrade_->commit(stream_.read_now(room));
        return true;
    }
    void fetch_body() {
        if (std::exchange(is_.fetching, true)) return;
        auto const source = source_;  // the callback may reset it
        source([weak = weak_from_this()](std::optional<std::string> const& piece) {
            auto const self = weak.lock();
            if (!self || self->is_.closed) return;
            // The status was sent already. The client sees that the body is too short.
            if (!piece || piece->empty() || piece->size() > self->source_left_)
                return self->close_now();
            self->is_.fetching = false;
            self->conversation_.append_body(*piece);
            self->source_left_ -= piece->size();
            if (self->source_left_ == 0) self->source_ = {};
            self->advance();
        });
    }

    /// The time runs from the start of a phase, so a client gains nothing by sending slowly.
    clock::time_point input_deadline() {
        std::pair const step{conversation_.now(), conversation_.responses()};
        auto const& limits = service_.limits;
        if (std::exchange(timed_.step, step) != step)
            timed_.until =
                clock::now() + (step.first == phase::head ? limits.head_time : limits.idle_time);
        return timed_.until;
    }
    void read() {
        if (std::exchange(is_.reading, true)) return;
        stream_.read([self = shared_from_this()](error_code ec, std::size_t size) {
            if (self->is_.closed) return;
            if (ec || self->stream_.is_open()) return self->received(ec, size);
            self->is_.queued = true;
            self->handshakes_.wait(
                self->client_.from, [self, size] { self->received({}, size); }, self.get());
        });
    }
    void received(error_code const& ec, std::size_t size) {
        is_.reading = is_.queued = false;
        constexpr char tls_handshake = '\x16';
        bool const is_first = !std::exchange(is_.heard, true);
        if (!ec && is_first && stream_.tls() &&
            !stream_.received(size).starts_with(tls_handshake)) {
            stream_.drop_tls();
            conversation_.refuse(
                bad_request("this port needs TLS: give curl https://, or quoratectl --cacert"));
        } else if (ec || !take_input(size)) {
            is_.input_ended = true;
        }
        advance();
    }
    void write() {
        is_.writing = true;
        deadline_ = stream_.is_open() ? clock::now() + service_.limits.idle_time : timed_.until;
        stream_.write([self = shared_from_this()](error_code ec, std::size_t size) {
            self->is_.writing = false;
            if (ec || self->is_.closed) return self->close_now();
            if (!self->stream_.wrote(size)) return self->write();
            if (!self->is_sending()) self->free_memory();
            self->advance();
        });
    }
    void free_memory() {
        if (stream_.bytes() > kept_bytes_max) stream_.free_memory();
        if (conversation_.now() == phase::idle) hold(0);
    }
    void finish() {
        if (stream_.must_say_goodbye() && stream_.take(conversation_, 0)) return write();
        if (is_.queued) return close_now();
        mark_closed();
        stream_.close(shared_from_this(), [this] { report_change(); });
    }
    void mark_closed() {
        report_change();
        if (std::exchange(is_.closed, true)) return;
        report_departure();
        end_long_request();
        if (service_.meter) --service_.meter->connections;
        conversation_.discard();
        memory_.reset();
        if (upgrade_) upgrade_->close();
    }

    http_service const& service_;
    turns& handshakes_;
    std::shared_ptr<port_usage> usage_;
    std::uint64_t number_;
    basic_client_stream<port_socket, any_tls_session> stream_;
    http_client client_;
    http_conversation conversation_;
    std::unique_ptr<upgraded_protocol> upgrade_;  ///< null while the connection speaks HTTP
    std::optional<memory_share> memory_;
    body_source source_;  ///< of the body that is being sent
    std::uint64_t source_left_ = 0;
    std::optional<clock::time_point> asked_at_;  ///< of the request in progress, if it is metered
    std::optional<std::size_t> route_;           ///< of that request
    std::size_t body_bytes_ = 0;                 ///< reserved for the body that is arriving
    std::function<void()> on_departure_;         ///< of the long request in progress; may be null
    clock::time_point check_client_at_{};
    clock::time_point deadline_;  ///< for what the connection waits for now
    struct {
        std::pair<phase, std::uint64_t> step;
        clock::time_point until;
    } timed_{{phase::head, 0}, deadline_};
    struct {
        bool reading = false;
        bool queued = false;  ///< its input waits for a turn among the handshakes
        bool writing = false;
        bool fetching = false;
        bool heard = false;
        bool known = false;
        bool input_ended = false;
        bool closed = false;
        bool reported = false;    ///< it is in `port_usage::changed`
        bool long_lived = false;  ///< it is counted in `port_usage::long_requests`
    } is_;
};

inline void http_responder::operator()(http_response r) const {
    if (auto const c = to_.lock()) c->respond(std::move(r));
}
inline void http_responder::upgrade(std::string_view name, upgraded_protocol protocol) const {
    if (auto const c = to_.lock(); c && !c->is_.closed) c->upgrade(name, std::move(protocol));
}
inline void http_responder::wake() const {
    if (auto const c = to_.lock()) c->advance();
}
inline bool http_responder::has_room(std::size_t bytes) const {
    auto const c = to_.lock();
    return !c || c->has_room(bytes);
}
inline failure http_responder::begin(long_request kind, std::function<void()> on_departure) const {
    auto const c = to_.lock();
    return c ? c->begin(kind, std::move(on_departure)) : failure{};
}

}  // namespace quorate::inline v1::service

#endif
