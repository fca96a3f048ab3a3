// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_CHECK_CONTRACTS_HPP
#define QUORATE_NODE_CHECK_CONTRACTS_HPP

#include <boost/asio/execution/executor.hpp>
#include <boost/asio/strand.hpp>
#include <quorate/clock.hpp>
#include <quorate/entropy.hpp>
#include <quorate/log_store.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/observer.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/transport.hpp>

namespace quorate::inline v1 {

/// Says which contract a policy of this bundle does not keep. The bundle has all of them.
template <class P>
consteval bool check_contracts() {
    static_assert(term_policy<typename P::terms>,
                  "policies: terms must have a name, elections_must_meet and next(term, "
                  "member_number) -> term");
    static_assert(boost::asio::execution::is_executor<typename P::executor>::value,
                  "policies: executor must be a standard Asio executor");
    static_assert(boost::asio::execution::is_executor<typename P::blocking_executor>::value,
                  "policies: blocking_executor must be a standard Asio executor");
    if constexpr (quorums::lease_holder<quorum_of<P>>)
        static_assert(
            requires { requires P::clock::counts_sleep; },
            "policies: leased<Q> needs a clock that keeps running while the computer is suspended; "
            "declare using clock = quorate::clocks::boottime, or set counts_sleep = true in your "
            "own clock");
    // Warns of a `lease` of the wrong form, since a node without leases never calls this function.
    if constexpr (!quorums::lease_holder<quorum_of<P>>)
        static_cast<void>(&quorums::lease_of<quorum_of<P>>);
    using strand = boost::asio::strand<typename P::executor>;
    return check_quorum_system<quorum_of<P>>() &&
           quorums::check_fixed_quorum<quorum_of<P>, typename P::terms>() &&
           check_log_store<typename P::log_store>() &&
           check_snapshot_store<typename P::snapshot_store>() &&
           check_transport<typename P::transport, strand>() &&
           check_clock<typename P::clock, strand>() && check_entropy<typename P::entropy>() &&
           check_observer<typename P::observer>();
}

}  // namespace quorate::inline v1

#endif
