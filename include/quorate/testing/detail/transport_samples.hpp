// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_TRANSPORT_SAMPLES_HPP
#define QUORATE_TESTING_DETAIL_TRANSPORT_SAMPLES_HPP

#include <array>
#include <cstddef>
#include <cstdint>
#include <quorate/message.hpp>
#include <quorate/transport.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::testing {

/// Every kind of message. Each field is set in some sample, and differs from its neighbors.
inline std::vector<decltype(message::body)> sample_messages() {
    using namespace messages;
    constexpr std::uint64_t n = 0x0123'4567'89AB'CD00;  // fits neither 32 bits nor a double
    log_id const at{{n + 1}, {n + 2}};
    messages::session_number const session{n + 3};
    snapshot_id const snapshot{at, {n + 4, 5, 0xF000'0006}};
    return {
        pre_vote{at, n, true},
        pre_vote{at, n, false},
        vote{at, n, true},
        vote{at, n, false},
        vote_reply{{n + 7}, n, true, false, at},
        vote_reply{{n + 7}, n, false, true, {}},
        append{session, n, at, 0, {n + 7}, {{n + 8}, {n + 9}}},
        append_reply{session, n, {n + 7}, true, {n + 8}, at, false, {n + 9}},
        append_reply{session, n, {n + 7}, false, {n + 8}, at, true, {}},
        heartbeat{session, n, {n + 7}},
        heartbeat_reply{session, n, {n + 7}, {n + 8}, true, {n + 9}, {{n + 10}, 11, n + 12}},
        timeout_now{true, at},
        read_index{n},
        read_index_reply{n, errc::ok, {n + 7}},
        read_index_reply{n, errc::not_leader, {}},
        messages::forward{n},
        forward_reply{n, errc::ok, {n + 7}},
        forward_reply{n, errc::outcome_unknown, {}},
        snapshot_offer{session, n, snapshot, {n + 7}},
        snapshot_reply{session, {n + 7}, at, n + 8, n + 9},
        chunk_request{snapshot, 3},
        chunk_reply{snapshot, 3, 0xF000'0007, errc::store_corrupt},
    };
}

/// `who` in a cluster of this level, with a program that knows `known` (1 to 3) kinds of commands.
inline local_identity with_commands(local_identity who, std::size_t known, std::uint32_t level) {
    static constexpr std::array<std::uint64_t, 3> fingerprints{11, 12, 13};
    who.commands = who.results = known_types::of(std::span{fingerprints}.first(known));
    who.fingerprint = who.commands.fingerprint;
    who.level = level;
    return who;
}

/// `who` with every field set that peers learn. Different numbers give different announcements.
inline local_identity with_announcements(local_identity who, std::uint64_t number) {
    auto const port = ":" + std::to_string(number);
    who.start = {40 + who.self.id.value};
    who.first_members = "1=first" + port;
    who.affiliation = std::string(1, '\0') + port;
    who.announced = {"client" + port, "admin" + port, "version" + port, "zone" + port, true,
                     {number},        "leader" + port};
    return with_commands(std::move(who), 2, 1);
}

}  // namespace quorate::inline v1::testing

#endif
