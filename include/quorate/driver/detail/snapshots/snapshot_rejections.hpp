// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_REJECTIONS_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_REJECTIONS_HPP

#include <cstdint>
#include <quorate/core/detail/effects.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/message.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1::driver {

/// A receiver's report that a snapshot loads with another digest, and what its sender knows of such
/// reports (rule: loads-match-the-digest). Pure.
class snapshot_rejections {
public:
    /// On the wire, it is a request for a chunk that cannot exist.
    template <class Raft>
    static parcel report(Raft const& raft, core::fetch_request const& rejected) {
        messages::chunk_request const body{rejected.what, number};
        return {{raft.self(), rejected.from, raft.current_term(), raft.start(), body}, {}, {}};
    }
    static bool is_report(messages::chunk_request const& r) { return r.number == number; }

    /// Returns one line for the operator, or nothing if that snapshot was rejected before.
    [[gnu::cold]] std::string take(message const& report, log_index snapshot) {
        if (snapshot <= newest_) return {};
        newest_ = snapshot;
        auto const own = report.to.id.value;
        return codecs::concat({"node ", report.from.id.value, " has loaded the snapshot of node ",
                               own, " at entry ", snapshot.value,
                               ", and its state_digest differs; keep a copy of the data of node ",
                               own, ", and see doc/repair.md"});
    }

private:
    static constexpr std::uint32_t number = ~std::uint32_t{0};

    log_index newest_;
};

}  // namespace quorate::inline v1::driver

#endif
