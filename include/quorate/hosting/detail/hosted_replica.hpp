// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_HOSTED_REPLICA_HPP
#define QUORATE_HOSTING_DETAIL_HOSTED_REPLICA_HPP

#include <cstdint>
#include <memory>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/start/bootstrapping.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/hosting/detail/pending_change.hpp>
#include <quorate/hosting/detail/replica_fate.hpp>
#include <quorate/hosting/detail/replica_node.hpp>
#include <quorate/hosting/links.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

template <class Policies>
class replica_set;

/// Completes a call to a host. `message_of` its error is the failure's text.
inline void end_call(driver::plain_operation& op, failure const& why) {
    driver::complete(op, driver::as_error_code(why.code, why.text));
}

enum class replica_stage : std::uint8_t {
    queued,    ///< waits in the sweep, and then for the log
    starting,  ///< its node opens its store
    running,
    stopping,
    stopped,  ///< also: declined by the program
    dropping,
};

/// What a `replica_set` knows of one replica.
template <class Policies>
struct hosted_replica {
    using operation = driver::plain_operation;
    using plan_type = driver::bootstrap_plan<quorum_of<Policies>>;
    using creator = std::pair<std::uint64_t, operation>;
    using timer_type =
        typename Policies::clock::template timer<typename links<Policies>::strand_type>;

    struct destruction_state {
        operation op;  ///< none while the host follows an interrupted destruction by itself
        /// Bounds the wait for the removed members; before that, it paces `follow_destruction`.
        std::unique_ptr<timer_type> timer;
        bool is_alone = false;         ///< the other members are removed
        bool was_interrupted = false;  ///< an earlier attempt may still take effect
    };

    std::shared_ptr<replica_node<Policies>> node;
    std::uint64_t run = 0;            ///< numbers the nodes of this host
    std::unique_ptr<plan_type> plan;  ///< of a creation that no node has been given yet
    std::vector<creator> creators;    ///< they wait for the first commit
    std::vector<operation> droppers;
    std::unique_ptr<destruction_state> destruction;
    /// Runs while a leader may act on this replica's answer to its question.
    std::unique_ptr<timer_type> invitation;
    log_index invited_at;  ///< of that leader's newest configuration
    /// Delays the replacement of a joiner, or the report that the node does not stop.
    std::unique_ptr<timer_type> grace;
    /// After `came_second`, the creators wait this long for the group to name the replica.
    std::unique_ptr<timer_type> admission;
    replica_stage at = replica_stage::stopped;
    replica_intent intent;
    claimant_state claimants = claimant_state::unknown;  ///< by the last probe
    bool is_claim_staged = false;                        ///< and not durable yet
    bool is_opening = false;
    bool hands_over = false;
    bool has_started = false;  ///< the start of `node` has succeeded
};

}  // namespace quorate::inline v1::hosting

#endif
