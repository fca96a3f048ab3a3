// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_SOLE_OFFICES_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_SOLE_OFFICES_HPP

#include <optional>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/waiters/waiting_calls.hpp>
#include <quorate/errc.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::driver {

/// The callers that ask until when no other node is in office.
class sole_offices : public waiting_calls<requests::sole_office, instant, 256> {
public:
    /// Answers those to whom the core can say it. The others wait for the entry that renews the
    /// lease, and are told what is left of it then: half of it, or less if the quorum is slow.
    template <class Pump>
    void settle(Pump& pump) {
        remove_if([&](requests::sole_office& r) {
            auto const& raft = *pump.raft();
            if (!raft.office_began() || raft.current_term() != r.office)
                return end(r, errc::leadership_lost);
            if (raft.lease() == duration{}) return end(r, errc::no_lease);
            bool const is_renewed = r.seen_commit && r.seen_commit < raft.commit();
            auto const least = is_renewed ? duration{} : raft.lease() / 2;
            auto const until = pump.step([&](auto& core, auto& effects) {
                return core.lead_alone_until(least, pump.now(), effects);
            });
            if (until) return complete(r.op, error_code{}, instant{*until}), true;
            if (!r.seen_commit) r.seen_commit = raft.commit();
            bool const may_come = raft.renews_lease() || raft.is_handing_over();
            return !may_come && end(r, errc::no_lease);
        });
    }
};
/// Of a node whose quorum system holds no lease.
struct no_sole_offices {};

}  // namespace quorate::inline v1::driver

#endif
