// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_LANE_HPP
#define QUORATE_TRANSPORTS_DETAIL_LANE_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/message.hpp>

namespace quorate::inline v1::transports {

/// What a connection carries. The chunks of snapshots, and the requests for them, have a connection
/// of their own. Otherwise votes and heartbeats would wait for minutes behind them, in the buffers
/// of the system and for their lost packets (rule: control-passes-bulk).
enum class lane : std::uint8_t { messages, snapshots };

inline lane lane_of(message const& m) {
    return m.is_about_chunk() ? lane::snapshots : lane::messages;
}

/// The bound on the bytes of snapshots on their way to one peer, unless `queue_bytes_max` is less.
/// Who asks for at most four chunks of 1 MiB ahead is never refused: the four that are being
/// written count until the last one has left, and three more may be asked for meanwhile. A larger
/// window waits in the sender, which tries a refused chunk again.
inline constexpr std::size_t snapshot_queue_bytes_max = std::size_t{8} << 20U;

}  // namespace quorate::inline v1::transports

#endif
