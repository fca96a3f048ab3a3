// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_STREAM_CONVERSATION_HPP
#define QUORATE_SERVICE_DETAIL_STREAM_CONVERSATION_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/machine/interface.hpp>
#include <quorate/service/detail/machine/refusals.hpp>
#include <quorate/service/detail/port/client_memory.hpp>
#include <quorate/service/detail/port/right.hpp>
#include <quorate/service/detail/stream/frames.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <quorate/service/machine/limits.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

namespace quorate::inline v1::service {

/// A frame that was admitted. A hello appears as a ping. Payloads are valid until the next call of
/// the conversation other than `answer`.
struct stream_request {
    request_label label;
    std::variant<ping_message, open_session_message, close_session_message, write_message,
                 read_message, watch_message, cancel_message>
        what;
};

/// The server's side of a stream, without its socket: bytes go in, and requests and bytes come out.
/// It answers what it refuses. Pure.
class stream_conversation {
public:
    stream_conversation(right may, interface_types const& types, server_limits const& limits)
        : may_{may}, types_{types}, limits_{limits} {}

    /// Call it only if `wants_input`, so that the input stays bounded.
    void receive(std::string_view bytes) {
        if (!is_finishing_) input_.receive(bytes);
    }
    /// `receive` without a copy: store bytes in `room`, and `commit` them before any other call.
    /// The room is empty unless a large body has been admitted and is arriving.
    std::span<std::byte> room() {
        if (expected_bytes() <= small_bytes) return {};
        return input_.room(expected_bytes());
    }
    void commit(std::size_t size) { input_.commit(size); }

    /// The next request, which needs one `answer` unless it is a cancel. `has_room(bytes)` says
    /// whether a large body may be collected.
    template <class HasRoom>
    std::optional<stream_request> next(HasRoom has_room) {
        while (wants_input()) {
            auto const head = input_.head();
            if (!head) break;
            if (!expected_) {
                // (rule: each-frame-is-checked)
                auto bad = check(*head);
                if (!bad && head->size > small_bytes && !has_room(std::size_t{head->size}))
                    bad = lack_of_memory();
                if (bad) {
                    input_.pop(*head);
                    refuse(*head, bad);
                    continue;
                }
                expected_ = head->size;
            }
            auto const body = input_.body(*head);
            if (!body) break;
            input_.pop(*head);
            expected_.reset();
            if (auto request = admit(*head, *body)) return request;
        }
        if (expected_bytes() > small_bytes) input_.fit(expected_bytes());
        else input_.trim();
        return std::nullopt;
    }

    /// `Message` is a reply or a view.
    template <class Message>
    void answer(request_label const& to, Message const& m, bool is_of_watch = false) {
        --(is_of_watch ? watches_ : requests_);
        frames_.append(output_, to.number, m, to.group.value);
    }
    /// Takes no further request, and ends after the answers that it owes.
    void finish() { is_finishing_ = true; }

    /// A client that does not read its answers, or has too many requests, is slowed down by TCP.
    bool wants_input() const {
        return !is_finishing_ && requests_ < stream_requests_max + pings_max &&
               unsent() < small_bytes;
    }
    bool is_busy() const { return requests_ != 0 || watches_ != 0; }
    /// Whether the client may stay silent. Within a frame it may not, because that holds memory.
    bool excuses_silence() const { return is_busy() && !(expected_ && wants_input()); }
    bool has_ended() const { return is_finishing_ && !is_busy(); }
    /// The size of the body that is arriving; 0 between frames.
    std::size_t expected_bytes() const { return expected_.value_or(0); }
    /// The memory that it holds, or has promised to the frame that is arriving.
    std::size_t bytes() const {
        return std::max(input_.buffered(), expected_bytes()) + output_.size();
    }

    /// Moves output to `out`, until that has `bytes_max` bytes.
    void take(std::string& out, std::size_t bytes_max) {
        auto const size = std::min(unsent(), bytes_max - std::min(bytes_max, out.size()));
        out.append(output_, sent_, size);
        sent_ += size;
        if (sent_ < unsent()) return;
        output_.erase(0, std::exchange(sent_, 0));
        if (output_.empty() && output_.capacity() > 4 * small_bytes) output_.shrink_to_fit();
    }

    /// Optional. Called for each frame that it refuses itself.
    std::function<void(errc)> on_refusal;

private:
    static constexpr std::size_t small_bytes = 32U << 10U;
    static constexpr std::size_t pings_max = 8;          ///< beside a full window of requests
    static constexpr std::size_t fields_bytes_max = 64;  ///< that precede a payload

    std::size_t unsent() const { return output_.size() - sent_; }

    /// Decides from the head alone, before the body takes any memory.
    failure check(frame_head const& head) const {
        using enum frame_kind;
        if (is_greeted_ == (head.kind == hello))
            return {errc::request_invalid,
                    "protocol error: the client must send exactly one hello, as its first frame; "
                    "this is a bug in the client"};
        if (head.kind < hello || cancel < head.kind)
            return {errc::request_invalid,
                    "this server does not know this kind of request: upgrade the server"};
        bool const writes =
            head.kind == write || head.kind == open_session || head.kind == close_session;
        if (writes && may_ < right::write) return lack_of_right(may_, right::write);
        auto const most = head.kind == write                        ? limits_.command_bytes_max
                          : head.kind == read || head.kind == watch ? limits_.body_bytes_max
                                                                    : small_bytes;
        if (head.size <= most + fields_bytes_max) return {};
        return {errc::command_too_large,
                "the request has " + std::to_string(head.size) + " bytes; the limit is " +
                    std::to_string(most) + " bytes: send less, or have the server's limit raised"};
    }
    std::optional<stream_request> admit(frame_head const& head, bytes_view body) {
        switch (head.kind) {
            case frame_kind::hello: return greet(head, body);
            case frame_kind::ping: return parse<ping_message>(head, body);
            case frame_kind::open_session: return parse<open_session_message>(head, body);
            case frame_kind::close_session: return parse<close_session_message>(head, body);
            case frame_kind::write: return parse<write_message>(head, body);
            case frame_kind::read: return parse<read_message>(head, body);
            case frame_kind::watch: return parse<watch_message>(head, body);
            default: return stream_request{label_of(head), cancel_message{}};
        }
    }
    template <class Message>
    std::optional<stream_request> parse(frame_head const& head, bytes_view body) {
        auto const m = parse_message<Message>(body);
        if (!m) return refuse(head, malformed());
        ++(Message::kind == frame_kind::watch ? watches_ : requests_);
        return stream_request{label_of(head), *m};
    }
    /// Bytes of other types could decode as a command that the client did not mean
    /// (rule: clients-share-the-types).
    std::optional<stream_request> greet(frame_head const& head, bytes_view body) {
        auto const m = parse_message<hello_message>(body);
        if (!m) return refuse(head, malformed());
        bool const has_same_commands = agree(m->commands, types_.commands);
        std::string const other = !has_same_commands                   ? "commands"
                                  : !agree(m->results, types_.results) ? "results"
                                  : !agree(m->queries, types_.queries) ? "queries or answers"
                                                                       : "";
        if (!other.empty())
            return refuse(head, {errc::wrong_policies,
                                 "the " + other +
                                     " of this server have other types than the client's: check "
                                     "the address, and that both programs declare the same types; "
                                     "a newer one may only append alternatives to a variant"});
        is_greeted_ = true;
        if (types_.release_of) release_ = types_.release_of(m->commands.size());
        ++requests_;
        return stream_request{label_of(head), ping_message{}};
    }
    /// (rule: clients-get-their-release)
    request_label label_of(frame_head const& head) const {
        auto const release = std::min<std::uint8_t>(release_, codecs::all_releases - 1);
        return {.number = head.request, .group = {head.group}, .release = release};
    }
    static failure malformed() {
        return {errc::request_invalid,
                "the server received a request that it cannot decode: check that the client's "
                "version of quorate is not newer than the server's"};
    }
    std::nullopt_t refuse(frame_head const& head, failure const& why) {
        frames_.append(output_, head.request, error_reply(why.code, why.text), head.group);
        if (on_refusal) on_refusal(why.code);
        if (!is_greeted_) finish();
        return std::nullopt;
    }

    right may_;
    interface_types types_;
    server_limits limits_;
    frame_reader input_;
    std::optional<std::size_t> expected_;  ///< the size of a body whose head was accepted
    frame_writer frames_;
    std::string output_;
    std::size_t sent_ = 0;      ///< bytes at the start of the output that were taken
    std::size_t requests_ = 0;  ///< unanswered, without watches
    std::size_t watches_ = 0;
    std::uint8_t release_ = codecs::all_releases;
    bool is_greeted_ = false;
    bool is_finishing_ = false;
};

}  // namespace quorate::inline v1::service

#endif
