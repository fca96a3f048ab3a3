// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SERVER_LEADER_WAIT_HPP
#define QUORATE_EXAMPLE_KV_SERVER_LEADER_WAIT_HPP

#include <boost/system/error_code.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node/status.hpp>
#include <quorate/service/detail/admin/readiness.hpp>

/// Which rejected requests a server retries during `--election-wait`. Pure.
namespace quorate::inline v1::service {

/// Whether a request was rejected because no node was the leader.
inline bool lacks_leader(boost::system::error_code const& ec) {
    return ec == errc::no_leader || ec == errc::not_leader || ec == errc::leadership_lost ||
           ec == errc::transfer_in_progress;
}

/// Whether the cause of a rejection may end soon: an election, or the start of this node. An
/// election changes nothing for a witness, or for a node that was removed.
inline bool may_pass(boost::system::error_code const& ec, node_status const& now) {
    bool const is_starting = ec == errc::not_running && now.state == run_state::starting;
    return !now.witness && (is_starting || (lacks_leader(ec) && !is_removed(now)));
}

}  // namespace quorate::inline v1::service

#endif
