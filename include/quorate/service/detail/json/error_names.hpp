// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_JSON_ERROR_NAMES_HPP
#define QUORATE_SERVICE_DETAIL_JSON_ERROR_NAMES_HPP

#include <array>
#include <cstddef>
#include <quorate/errc.hpp>
#include <string_view>

namespace quorate::inline v1::service {

/// The names of the values of `errc`, in their order. Answers in JSON carry them.
inline constexpr auto error_names = std::to_array<std::string_view>({
    // clang-format off
    "ok", "no_leader", "not_leader", "queue_full", "transfer_in_progress", "command_too_large",
    "command_not_decodable", "command_refused", "not_running", "cancelled", "leadership_lost",
    "transfer_failed", "unknown_node", "node_not_found", "leader_not_ready", "membership_changed",
    "change_in_progress", "catch_up_failed", "already_running", "outcome_unknown", "store_locked",
    "store_not_found", "store_corrupt", "store_foreign", "store_version", "store_io", "store_full",
    "address_in_use", "address_invalid", "frame_corrupt", "frame_too_large", "wrong_cluster",
    "wrong_identity", "wrong_policies", "wrong_version", "wrong_quorum", "wrong_group",
    "option_invalid", "configuration_invalid", "machine_failed", "log_conflict", "store_shortage",
    "no_configuration", "certificate_invalid", "level_too_low", "position_unknown", "session_busy",
    "log_cut", "no_lease", "request_invalid", "request_too_large", "not_authenticated",
    "access_denied", "timed_out", "host_full", "quorum_in_reach", "no_election_quorum",
    "log_behind", "voters_pending",
    // clang-format on
});

inline std::string_view error_name(errc e) {
    auto const at = static_cast<std::size_t>(e);
    return at < error_names.size() ? error_names[at] : "unknown";
}

}  // namespace quorate::inline v1::service

#endif
