// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_STREAM_MESSAGES_HPP
#define QUORATE_SERVICE_DETAIL_STREAM_MESSAGES_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/fingerprint.hpp>
#include <quorate/errc.hpp>
#include <quorate/machines/session_table.hpp>
#include <quorate/service/detail/stream/frames.hpp>
#include <quorate/service/detail/stream/read_mode.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <vector>

/// The bodies of the stream's frames (doc/contributing/formats/stream.md). Pure.
///
/// `write` writes the fields of a message and returns its payload, which follows them. `read` is
/// the inverse, and a payload then refers to the bytes of the frame. Commands, queries, results and
/// answers are payloads in the form of `encode_value`.
namespace quorate::inline v1::service {

/// A connection may have this many unanswered reads and writes, and a few pings. Beyond that, the
/// server reads no further frame until it has answered some.
inline constexpr std::size_t stream_requests_max = 1024;

/// The first frame of a client: the fingerprints of its types, as `interface_of` has them. The
/// answer is a view, or a reply with an error, after which the server closes the connection.
struct hello_message {
    static constexpr auto kind = frame_kind::hello;
    std::vector<std::uint64_t> commands{};
    std::vector<std::uint64_t> results{};
    std::vector<std::uint64_t> queries{};

    bytes_view write(writer& out) const { return out(commands, results, queries), bytes_view{}; }
    void read(reader& in) { in(commands, results, queries); }
};

/// A request without a body.
template <frame_kind Kind>
struct empty_message {
    static constexpr auto kind = Kind;
    static bytes_view write(writer&) { return {}; }
    static void read(reader&) {}
};
/// Asks for a view. The node's strand takes part in the answer, so a hung node does not answer.
using ping_message = empty_message<frame_kind::ping>;
using open_session_message = empty_message<frame_kind::open_session>;
/// Ends the read or watch that has this frame's request number, which is then answered with
/// `cancelled`. The frame itself gets no answer, and writes are not cancelled.
using cancel_message = empty_message<frame_kind::cancel>;

struct close_session_message {
    static constexpr auto kind = frame_kind::close_session;
    session_id session{};

    bytes_view write(writer& out) const { return out(session), bytes_view{}; }
    void read(reader& in) { in(session); }
};

/// The fields are those of `once_in_window`. Without a session, the command is proposed as it is.
struct write_message {
    static constexpr auto kind = frame_kind::write;
    session_id session{};
    std::uint64_t number = 0;
    std::uint64_t lowest = 0;
    bytes_view command{};  ///< empty: the number is given up

    bytes_view write(writer& out) const { return out(session, number, lowest), command; }
    void read(reader& in) {
        in(session, number, lowest);
        command = in.bytes(in.remaining());
    }
};

struct read_message {
    static constexpr auto kind = frame_kind::read;
    read_mode mode{};
    bytes_view query{};  ///< empty: the answer is the server's estimate of the `cluster_time`

    bytes_view write(writer& out) const {
        out(static_cast<std::uint8_t>(mode.is), mode.seen, mode.age_ms);
        return query;
    }
    void read(reader& in) {
        mode.is = read_mode::kind{in.u8()};
        if (mode.is > read_mode::kind::within) in.fail();
        in(mode.seen, mode.age_ms);
        query = in.bytes(in.remaining());
    }
};

/// A linearizable read that is answered once its answer has another tag.
struct watch_message {
    static constexpr auto kind = frame_kind::watch;
    std::uint64_t unlike = 0;
    bytes_view query{};

    bytes_view write(writer& out) const { return out(unlike), query; }
    void read(reader& in) {
        in(unlike);
        query = in.bytes(in.remaining());
    }
};

/// What a server knows of its cluster. A later release may append fields.
struct view_message {
    static constexpr auto kind = frame_kind::view;
    struct member {
        node_id id;
        std::string address;  ///< for clients; empty if it is unknown, or of no use to this client
        friend bool operator==(member const&, member const&) = default;
    };
    node_id node{};
    cluster_id cluster{};       ///< none if the node belongs to no cluster yet
    node_id leader{};           ///< none if it knows no leader
    bool is_ready = false;      ///< as /ready reports it
    bool has_sessions = false;  ///< its state machine is a `sessions<>`
    std::vector<member> members{};
    friend bool operator==(view_message const&, view_message const&) = default;

    bytes_view write(writer& out) const {
        out(node, cluster, leader, is_ready, has_sessions, members);
        return {};
    }
    void read(reader& in) {
        in(node, cluster, leader, is_ready, has_sessions, members);
        in.bytes(in.remaining());
    }
};

/// The answer to every request other than a hello or a ping, and to those if they are refused.
struct reply_message {
    static constexpr auto kind = frame_kind::reply;
    /// After any error other than outcome_unknown, this request was certainly not executed.
    errc error = errc::ok;
    /// Of a request that names or opens a session; otherwise `executed`.
    session_outcome outcome = session_outcome::executed;
    session_id session{};     ///< if it was opened
    log_position position{};  ///< of the state that was read, or of one that has the write
    /// The result or the answer; empty for a result that is void. After an error: a line of text.
    bytes_view value{};

    bytes_view write(writer& out) const {
        out(static_cast<std::uint8_t>(error), static_cast<std::uint8_t>(outcome), position);
        if (outcome == session_outcome::opened) out(session);
        return value;
    }
    void read(reader& in) {
        error = errc{in.u8()};
        outcome = session_outcome{in.u8()};
        if (!is_known(outcome)) in.fail();
        in(position);
        if (outcome == session_outcome::opened) in(session);
        value = in.bytes(in.remaining());
    }
};

/// A reply that says why a request has failed. It refers to `text`.
inline reply_message error_reply(errc error, std::string_view text) {
    return {.error = error, .value = bytes_of(text)};
}

/// Nothing unless the body is exactly one message of this type.
template <class Message>
std::optional<Message> parse_message(bytes_view body) {
    reader in{body};
    Message m;
    m.read(in);
    return in.done() ? std::optional{std::move(m)} : std::nullopt;
}

}  // namespace quorate::inline v1::service

#endif
