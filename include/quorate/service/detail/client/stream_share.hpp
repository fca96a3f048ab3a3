// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_STREAM_SHARE_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_STREAM_SHARE_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/detail/ring.hpp>
#include <quorate/service/detail/client/call_table.hpp>
#include <quorate/service/detail/stream/messages.hpp>

namespace quorate::inline v1::service {

/// How a request counts against the limit of its stream. Watches do not count.
enum class request_use : std::uint8_t { write, read, watch, ping };

/// Divides a stream's limit of requests in flight among the clients that use it. A request keeps
/// its place until the server answers, which takes seconds in a group without a leader. So no
/// client may take the places that others will need (rule: groups-share-a-stream-fairly).
/// Pure; not thread-safe.
class stream_share {
public:
    /// Whether a stream's only client may add a request, if it has `own` of that use in flight.
    /// Reads are sent first and may wait long, so they leave room for writes.
    bool admits_alone(request_use use, std::size_t own) const {
        return calls_ < in_flight_max && (use != request_use::read || own < reads_alone_max);
    }
    /// Whether one of several clients may add a read or write, if it has `own` of these in flight.
    /// It gets half of the places that are free beyond a reserve, and any place for its first.
    bool admits(std::size_t own, bool is_doubtful) const {
        if (is_doubtful) return own == 0 && doubtful_ < doubtful_max && calls_ < shared_max;
        return calls_ + (own == 0 ? 0 : own + reserve) < shared_max;
    }
    /// Whether a further client may begin to send. It has room for both a read and a write then.
    bool has_turn() const { return calls_ + 2 <= shared_max; }
    bool admits_ping() const { return pings_ < pings_max && calls_ + pings_ < in_flight_max; }

    /// A request is doubtful if it goes to a replica that is not ready.
    void add(request_use use, bool is_doubtful) {
        if (use == request_use::watch) return;
        ++(use == request_use::ping ? pings_ : calls_);
        if (is_doubtful) ++doubtful_;
    }
    void remove(request_use use, bool is_doubtful) {
        if (use == request_use::watch) return;
        --(use == request_use::ping ? pings_ : calls_);
        if (is_doubtful) --doubtful_;
    }

    /// The clients that wait for a turn to send calls; oldest first.
    core::ring<client_handle>& senders() { return senders_; }
    /// The clients that wait to ping their group; oldest first.
    core::ring<client_handle>& askers() { return askers_; }

private:
    /// With one more, the server would not read the connection's own next ping.
    static constexpr std::size_t in_flight_max = stream_requests_max - 1;
    static constexpr std::size_t reads_alone_max = stream_requests_max / 2;
    static constexpr std::size_t pings_max = stream_requests_max / 8;
    static constexpr std::size_t shared_max = in_flight_max - pings_max;
    static constexpr std::size_t reserve = stream_requests_max / 8;
    static constexpr std::size_t doubtful_max = stream_requests_max / 4;

    std::size_t calls_ = 0;  ///< reads and writes
    std::size_t pings_ = 0;  ///< of groups
    std::size_t doubtful_ = 0;
    core::ring<client_handle> senders_;
    core::ring<client_handle> askers_;
};

}  // namespace quorate::inline v1::service

#endif
