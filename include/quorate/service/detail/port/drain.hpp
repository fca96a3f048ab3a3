// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_DRAIN_HPP
#define QUORATE_SERVICE_DETAIL_PORT_DRAIN_HPP

#include <chrono>
#include <cstdint>
#include <functional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>

namespace quorate::inline v1::service {

/// The stages of a planned stop, in their order.
enum class stop_stage : std::uint8_t {
    serving,
    unready,   ///< /ready fails, but requests are still served
    draining,  ///< new requests are rejected, and watches have ended
};

/// Why a port that drains rejects a request.
inline failure shutting_down() {
    return {errc::not_running, "this server is shutting down: use another one"};
}

/// Moves a port to a stage, and calls back, from any thread, with `drain_progress::is_complete`.
using port_drainer = std::function<void(stop_stage, std::function<void(bool)>)>;

/// The progress of a planned stop at one port. Not thread-safe.
class drain_progress {
public:
    using clock = std::chrono::steady_clock;

    bool has_begun() const { return stage_ != stop_stage::serving; }
    bool is_draining() const { return stage_ == stop_stage::draining; }

    /// Precondition: `stage` does not precede the current stage.
    void enter(stop_stage stage, clock::time_point now) {
        if (stage != stage_) entered_ = now;
        stage_ = stage;
    }
    /// Whether to accept a request of a protocol that cannot announce the end of a connection.
    /// Reads the clock only during a stop.
    bool admit() {
        if (has_begun()) active_at_ = clock::now();
        return !is_draining();
    }
    /// Whether the node may stop. A request that crosses the closing of its connection has an
    /// unknown outcome, so clients that are still active get some time to leave.
    bool is_complete(bool owes_answers, clock::time_point now) {
        if (owes_answers) active_at_ = now;
        return is_draining() && !owes_answers &&
               (active_at_ + quiet_time <= now || entered_ + linger_max <= now);
    }

private:
    static constexpr std::chrono::milliseconds quiet_time{200};
    static constexpr std::chrono::seconds linger_max{1};

    stop_stage stage_ = stop_stage::serving;
    clock::time_point entered_;
    clock::time_point active_at_ = clock::now() - quiet_time;
};

}  // namespace quorate::inline v1::service

#endif
