// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_RECOVERY_QUARANTINE_STEPS_HPP
#define QUORATE_DRIVER_DETAIL_RECOVERY_QUARANTINE_STEPS_HPP

#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/announcer.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/machine/machine_lane.hpp>
#include <quorate/driver/detail/peers/driver_messages.hpp>
#include <quorate/driver/detail/pump.hpp>
#include <quorate/driver/detail/recovery/quarantine.hpp>
#include <quorate/driver/detail/snapshots/snapshots.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/errc.hpp>
#include <quorate/message.hpp>
#include <quorate/node/status.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::driver {

/// Sends and obeys the verdicts of quarantine.hpp (rule: odd-replicas-serve-nothing). It only
/// refers to the parts of a replica whose core has started, which makes one for each call.
template <class Policies, class Network>
struct quarantine_steps {
    driver::pump<Policies, Network>& pump;
    Network& network;
    driver::announcer<typename Policies::observer>& announcer;
    machine_lane<Policies>& machine;
    driver::snapshots<Policies, Network>& snapshots;
    quarantine_verdict& own;

    // ---- at the leader

    /// An odd member may have restarted, so the verdict precedes the answer to each of its
    /// messages. A member that declines to lead may be in a quarantine that has ended.
    void repeat_verdict(member_id to, bool declines) const {
        bool const may_have_ended =
            declines && (machine.traits().has_exact_digest || machine.checker());
        if (leads() && (may_have_ended || evidence().is_odd(to))) send_verdict(to);
    }
    /// Call it after states or results were compared. True if this replica's quarantine has begun
    /// or ended.
    bool judge() const {
        if (!leads()) return false;
        auto const self = pump.raft()->self();
        // The members of a group that rests send nothing that a verdict could answer.
        if constexpr (can_rest<Policies>)
            if (announcer.board().now().snapshots.differences != 0 &&
                pump.raft()->state().rest.phase != core::rest_phase::awake)
                for (auto const who : pump.raft()->state().voters.members())
                    if (who != self && network.reaches(who)) send_verdict(who);
        return (own.is_quarantined() || evidence().is_odd(self)) && obey(verdict_on(self));
    }
    [[gnu::cold]] void on_saved_state(parcel const& p) const {
        reader in{p.body.view()};
        messages::state_report const state{in.number<log_index>(), in.u32(), in.u64()};
        if (in.ok() && state.at && leads() && pump.raft()->progress_of(p.message.from))
            pump.add_saved({p.message.from, state});
    }
    error_code refusal_of_transfer(node_id to) const {
        auto const& voters = pump.raft()->state().voters;
        auto const at = voters.position_of(to);
        if (!leads() || !at || !verdict_on(voters.members()[*at]).is_quarantined()) return {};
        return as_error_code(errc::transfer_failed,
                             "that replica differs from the others, and must not lead; "
                             "choose another one");
    }

    // ---- at a follower

    /// Call it after a save. At rest, the next heartbeat reply could be a minute away.
    void report_if_resting() const {
        auto const& raft = *pump.raft();
        auto const& state = raft.state().saved;
        if (leads() || !raft.is_resting() || !state.at) return;
        writer out;
        out.number(state.at);
        out.u32(state.version);
        out.u64(state.digest);
        network.send(driver::driver_parcel(raft, raft.leader(), driver_message::saved_state,
                                           shared_bytes::copy_of(out.view())));
    }
    /// True if this replica's quarantine has begun or ended.
    [[gnu::cold]] bool on_verdict(parcel const& p) const {
        auto verdict = quarantine_verdict::decode(p.body.view());
        if (!verdict || p.message.from != pump.raft()->leader()) return false;
        // A leader that has restarted may not know of the results that this node still sees differ.
        if (own.has_odd_results && evidence().has_odd_results(pump.raft()->self()))
            verdict->has_odd_results = true;
        return obey(*verdict);
    }

private:
    bool leads() const { return pump.raft()->current_role() == role::leader; }
    replica_evidence evidence() const {
        return {snapshots.findings(), machine.checker().odd_members()};
    }
    quarantine_verdict verdict_on(member_id who) const {
        return evidence().verdict_on(who, pump.raft()->state().voters);
    }
    [[gnu::cold]] void send_verdict(member_id to) const {
        if (is_witness(to.store)) return;
        network.send(driver::driver_parcel(*pump.raft(), to, driver_message::verdict,
                                           verdict_on(to).encode()));
    }
    [[gnu::cold]] bool obey(quarantine_verdict const& verdict) const {
        own.update(verdict);
        bool const is_quarantined = own.is_quarantined();
        if (is_quarantined == announcer.board().now().quarantined.has_value()) return false;
        core::on_demand<std::string> shown;
        if (is_quarantined) shown.get_or_make(quarantine_text);
        announcer.board().set(&node_status::quarantined, std::move(shown));
        if (is_quarantined) snapshots.report_difference(own.compared_at, quarantine_text);
        else announcer.notice("this replica serves clients again");
        return true;
    }
};

}  // namespace quorate::inline v1::driver

#endif
