// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_SERVER_LINK_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_SERVER_LINK_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/failure.hpp>
#include <quorate/service/detail/client/address_book.hpp>
#include <quorate/service/detail/client/stream_share.hpp>
#include <quorate/service/detail/client/upgrade.hpp>
#include <quorate/service/detail/stream/frames.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>

namespace quorate::inline v1::service {

/// Names a connection of one client: 1, 2, 3, ...
using link_id = std::uint64_t;

/// The request number of a client's hello and pings.
inline constexpr std::uint64_t ping_request = 0;

/// The state of a client's connection, without its socket: the bytes in both directions, and what
/// the server last said about itself. Pure; not thread-safe.
class server_link {
public:
    /// The request and the hello are its first output.
    server_link(link_id id, server_address at, std::string_view token, hello_message const& hello,
                instant now)
        : id_{id}, at_{std::move(at)}, output_{upgrade_request(at_.text, token)}, began_{now} {
        send(ping_request, hello);
    }

    link_id id() const { return id_; }
    server_address const& address() const { return at_; }
    /// Empty until the server has answered the hello.
    std::optional<view_message> const& view() const { return view_; }
    /// When the server answered the hello; until then, when the attempt began.
    instant began() const { return began_; }
    /// When the server answered the last ping.
    instant answered() const { return answered_; }
    /// The server has read everything that was sent before this time.
    instant confirmed() const { return confirmed_; }
    /// Since when a ping is unanswered, and nothing else has arrived.
    std::optional<instant> silent_since() const { return silent_since_; }
    /// The shortest time that one of the last pings took, since queues only add to the distance.
    /// Empty before the first; the hello does not count, because it includes connecting.
    std::optional<duration> round_trip() const { return round_trip_; }
    std::size_t pings_answered() const { return pings_answered_; }
    /// Whether it has been chosen for requests.
    bool is_used() const { return is_used_; }
    void mark_used() { is_used_ = true; }
    stream_share& share() { return share_; }
    /// Whether the socket keeps up well enough for further requests.
    bool has_output_room() const { return unsent() < unsent_bytes_max; }
    /// Whether a further one of the clients that share it may begin to send.
    bool has_turn() const { return has_output_room() && share_.has_turn(); }

    template <class Message>
    void send(std::uint64_t request, Message const& m, group_id group = {}) {
        writer_.append(output_, request, m, group.value);
    }
    void ping(instant now) {
        send(ping_request, ping_message{});
        silent_since_ = pinged_ = now;
        bytes_until_ping_ = unsent();
    }
    std::size_t unsent() const { return sending_.size() - taken_ + output_.size(); }
    /// Appends the next bytes for the socket. Call it once the earlier ones are written.
    void take_output(std::string& out, std::size_t bytes_max, instant now) {
        auto const size = std::min(unsent(), bytes_max);
        for (auto left = size; left != 0;) left -= take_piece(out, left);
        // A server cannot answer a ping that still waits behind a large command.
        if (silent_since_ && bytes_until_ping_ != 0) silent_since_ = now;
        bytes_until_ping_ -= std::min(bytes_until_ping_, size);
    }

    /// Fails if the server refuses the stream. Otherwise `frames` may have more now.
    failure receive(std::string_view bytes, instant now) {
        if (silent_since_) silent_since_ = now;
        if (is_upgraded_) return frames_.receive(bytes), failure{};
        response_ += bytes;
        auto const answer = parse_upgrade(response_);
        if (!answer) return {};
        if (answer->refusal) return answer->refusal;
        is_upgraded_ = true;
        frames_.receive(std::string_view{response_}.substr(answer->size));
        std::string{}.swap(response_);
        return {};
    }
    frame_reader& frames() { return frames_; }

    /// The server has answered the hello or a ping.
    void take_view(view_message view, instant now) {
        if (!view_) began_ = now;
        if (silent_since_) measure(now - pinged_);
        view_ = std::move(view);
        answered_ = now;
        confirmed_ = pinged_;
        silent_since_.reset();
    }

private:
    static constexpr std::size_t kept_bytes_max = 4U << 20U;
    static constexpr std::size_t unsent_bytes_max = 1U << 20U;

    void measure(duration took) {
        if (!round_trip_) ping_times_.fill(took);
        ping_times_[pings_answered_++ % ping_times_.size()] = took;
        round_trip_ = *std::min_element(ping_times_.begin(), ping_times_.end());
    }
    std::size_t take_piece(std::string& out, std::size_t bytes_max) {
        if (sending_.empty()) sending_.swap(output_);
        auto const size = std::min(sending_.size() - taken_, bytes_max);
        out.append(sending_, taken_, size);
        taken_ += size;
        if (taken_ == sending_.size()) {
            taken_ = 0;
            sending_.clear();
            auto const idle = sending_.capacity() + (output_.empty() ? output_.capacity() : 0);
            if (kept_bytes_max < idle) std::string{}.swap(sending_);
        }
        return size;
    }

    link_id id_;
    server_address at_;
    std::string output_;
    std::string sending_;    ///< precedes `output_`; with two buffers, no bytes move within one
    std::size_t taken_ = 0;  ///< bytes at the start of `sending_`
    std::size_t bytes_until_ping_ = 0;
    frame_writer writer_;
    std::string response_;
    bool is_upgraded_ = false;
    bool is_used_ = false;
    stream_share share_;
    frame_reader frames_;
    std::optional<view_message> view_;
    instant began_;
    instant answered_{};
    instant pinged_ = instant::min();
    instant confirmed_ = instant::min();
    std::optional<instant> silent_since_;
    std::array<duration, 8> ping_times_{};
    std::size_t pings_answered_ = 0;
    std::optional<duration> round_trip_;
};

}  // namespace quorate::inline v1::service

#endif
