// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_PLANNING_OUTCOME_HPP
#define QUORATE_EXAMPLE_QUORATECTL_PLANNING_OUTCOME_HPP

#include <cstdint>
#include <string_view>

namespace quorate::inline v1::service {

/// What a client knows about a write or a change that it has sent.
enum class request_outcome : std::uint8_t {
    applied,
    planned,    ///< it was a dry run
    try_again,  ///< it was not executed, and may succeed later or at the leader
    rejected,   ///< it was not executed, and repeating it will not help
    unknown,    ///< it may have been executed, so it must not be sent again
};

/// The meaning of an HTTP answer. `status` is 0 if no complete answer came, and `outcome` is the
/// field of that name in its body, or empty. The status alone proves nothing, because a proxy makes
/// its own 503 after it has forwarded the request (rule: no-outcome-means-unknown). Pure.
inline request_outcome outcome_of(unsigned status, std::string_view outcome) {
    if (status == 200 && outcome == "applied") return request_outcome::applied;
    if (status == 200 && outcome == "planned") return request_outcome::planned;
    if (status == 503 && outcome == "rejected") return request_outcome::try_again;
    bool const is_refusal = (400 <= status && status <= 500) || status == 307 || status == 507;
    if (is_refusal && outcome == "rejected") return request_outcome::rejected;
    return request_outcome::unknown;
}

}  // namespace quorate::inline v1::service

#endif
