// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_PEERS_DRIVER_MESSAGES_HPP
#define QUORATE_DRIVER_DETAIL_PEERS_DRIVER_MESSAGES_HPP

#include <cstdint>
#include <quorate/message.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <variant>

namespace quorate::inline v1::driver {

/// What drivers tell each other, apart from the protocol. Each is a `forward_reply` with a number
/// that no write has. So every transport carries it, and a release that does not know it ignores it
/// (rule: old-peers-read-all).
enum class driver_message : std::uint64_t {
    results = ~std::uint64_t{0},           ///< of a `result_exchange`
    missing_links = ~std::uint64_t{1},     ///< of `link_reports`
    verdict = ~std::uint64_t{2},           ///< a `quarantine_verdict`, from the leader
    snapshot_request = ~std::uint64_t{3},  ///< the sender must not get the log's first entry
    snapshot_promise = ~std::uint64_t{4},  ///< the leader's answer, if it will compact its log
    saved_state = ~std::uint64_t{5},       ///< a `state_report`, from a follower that rests
};

inline bool is_driver_message(message const& m, driver_message kind) {
    auto const* const reply = std::get_if<messages::forward_reply>(&m.body);
    return reply && reply->number == static_cast<std::uint64_t>(kind);
}

template <class Raft>
parcel driver_parcel(Raft const& raft, member_id to, driver_message kind, shared_bytes body = {}) {
    messages::forward_reply const reply{static_cast<std::uint64_t>(kind)};
    return {{raft.self(), to, raft.current_term(), raft.start(), reply}, {}, std::move(body)};
}

}  // namespace quorate::inline v1::driver

#endif
