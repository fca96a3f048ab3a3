// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_OBSERVATION_HPP
#define QUORATE_PILOTING_OBSERVATION_HPP

#include <quorate/driver/calls/requests.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/node/status.hpp>
#include <quorate/piloting/situation.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::piloting {

/// What a leader reports at one tick, for any quorum type.
struct observation {
    driver::autopilot_tick tick;
    node_status status;
    any_quorum quorum{};
    std::vector<member_report> members{};
    log_id configuration{};
    bool is_changing = false;
    bool is_paused = false;
};
template <class Quorum>
observation observation_of(membership_report<Quorum> r, driver::autopilot_tick tick,
                           node_status status) {
    auto const& c = r.configuration;
    return {std::move(tick),
            std::move(status),
            view_of(c.current.quorum),
            std::move(r.members),
            r.at,
            c.target || !r.committed,
            c.current.autopilot_paused};
}

}  // namespace quorate::inline v1::piloting

#endif
