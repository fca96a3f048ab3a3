// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_AUTOPILOT_PILOT_HOOKS_HPP
#define QUORATE_DRIVER_DETAIL_AUTOPILOT_PILOT_HOOKS_HPP

#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/peers/network.hpp>
#include <quorate/driver/detail/start/bootstrapping.hpp>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1::driver {

template <class Policies>
class pilot_support;

/// What a conductor calls if its node has an autopilot. `pilot_support` fills this table, so a
/// program without an autopilot compiles none of the functions. They run on the node's strand,
/// unless they block.
template <class Policies>
struct pilot_hooks {
    using configuration = membership::configuration<quorum_of<Policies>>;
    template <class Result, class... Args>
    using hook = Result (*)(pilot_hooks&, Args...);
    struct deleter {
        void operator()(pilot_hooks* hooks) const { hooks->destroy(*hooks); }
    };

    tick_operation op{};
    instant due{};  ///< when `tick` must complete `op`
    duration stable_after{};

    hook<void> destroy{};
    hook<void> tick{};
    hook<void> announce_leader{};
    hook<void, bootstrap_plan<quorum_of<Policies>> const&> take_list{};
    hook<void, peer_identity&> on_question{};
    hook<void, mail::answered&> on_answer{};
    hook<bool, peer_identity&> on_connected{};  ///< false if the peer is meant for another cluster
    hook<void, node_id> on_down{};
    hook<std::string> waiting_text{};

    // The others need a list, and a host's replica has none of them.
    hook<std::string> affiliation{};
    hook<bool, cluster_id> seeks{};
    hook<void, node_id> on_lost{};
    hook<void> on_bound{};
    hook<void, configuration const&, configuration const*, member_id> follow{};
    hook<bool> close_to_reopen{};  ///< blocks; false if the log is opened for the first time
    /// Blocks. False if the opening ends here: it has failed, or the node must ask first. The last
    /// argument gets the restored cluster that this server has given up, if any.
    hook<bool, disk_answer&, type_record_of<Policies>&, cluster_id&> read_origin{};
    hook<bool, recovered_log const&> asks_first{};  ///< true if the core must not start yet
    hook<void> discard_log{};
    hook<void> reopen_store{};
    hook<bool> begin_saving{};
    hook<void, type_record_of<Policies>&> save{};  ///< blocks
    hook<void> end_saving{};
};

}  // namespace quorate::inline v1::driver

#endif
