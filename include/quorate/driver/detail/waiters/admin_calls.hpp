// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_ADMIN_CALLS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_ADMIN_CALLS_HPP

#include <cstdint>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/waiters/change_waiters.hpp>
#include <quorate/driver/detail/waiters/sole_offices.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node/options.hpp>
#include <quorate/observer.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/time.hpp>
#include <span>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::driver {

/// What an operator asks of a running node: to hand over, to change the membership, to tell it. The
/// core is asked through the pump, and `settle` looks whether it has ended anything. Used on the
/// node's strand.
template <class Policies, class Pump, class Network>
class admin_calls {
public:
    using quorum = typename Pump::quorum;

    admin_calls(Pump& pump, Network& network, machine_traits const& machine,
                node_options<Policies>& options)
        : pump_{pump}, options_{options}, changes_{pump, network, machine, options.rule} {}

    void keep_list(founding_list list) { changes_.keep_list(std::move(list)); }
    /// Empty unless `keep_list` was called.
    std::span<first_member const> list() const { return changes_.list(); }
    /// See change_waiters.
    void open_if_due() { changes_.open_if_due(); }

    // `why_not` says why this node does not run; success if it does.
    void on(requests::transfer& r, error_code const& why_not) {
        if (why_not) return complete(r.op, why_not);
        if (transfer_) return complete(r.op, as_error_code(errc::transfer_in_progress));
        auto const& voters = pump_.raft()->state().voters;
        if (auto const at = voters.position_of(r.to); at && voters.is_witness(*at))
            return complete(r.op, as_error_code(errc::unknown_node,
                                                "that node is a witness, which never leads; "
                                                "transfer the leadership to a server"));
        transfer_ = std::move(r.op);
        transfer_id_ = r.id;
        auto const why = pump_.step(
            [&](auto& raft, auto& effects) { return raft.transfer(r.to, pump_.now(), effects); });
        if (why != errc::ok) end_transfer(why);
    }
    void on(requests::change<quorum>& r, error_code const& why_not) {
        if (why_not)
            return changes_.refuse(r.op, errc::not_running,
                                   "membership change: " + message_of(why_not));
        settle();
        if (r.falls_back) return changes_.fall_back(r.wanted.quorum, std::move(r.op), r.id);
        auto const now = pump_.now();
        // Nodes at new addresses are asked who they are for so long.
        auto const give_up = now + options_.forward_timeout;
        changes_.change(r, now, give_up);
    }
    void on(requests::report<quorum>& r, error_code const& why_not) {
        bool const knows = !why_not && pump_.raft()->configuration();
        auto const why = why_not ? why_not : as_error_code(errc::no_configuration);
        complete(r.op, knows ? error_code{} : why,
                 knows ? changes_.report() : membership_report<quorum>{});
    }
    void on(requests::sole_office& r, error_code const& why_not)
        requires quorums::lease_holder<quorum>
    {
        if (why_not) return complete(r.op, why_not, instant{});
        sole_offices_.add(std::move(r));
        sole_offices_.settle(pump_);  // so that an entry that it needs leaves with this batch
    }
    /// Ends the wait of that operation, if it is here. What the caller waited for goes on.
    void cancel(cancellation c) {
        if (transfer_ && transfer_id_ == c.id && !c.total) end_transfer(errc::cancelled);
        changes_.cancel(c);
        if constexpr (has_leases) sole_offices_.cancel(c.id);
    }

    /// Ends what the core has ended.
    void settle() {
        if constexpr (has_leases)
            if (pump_.raft() && !pump_.bad()) sole_offices_.settle(pump_);
        if (auto const why = pump_.take_transfer_ended()) end_transfer(*why);
        if (auto result = pump_.take_fallback_result())
            changes_.on_fallback_ended(std::move(*result));
        auto const ended = pump_.take_change_ended();
        if (!ended) return;
        events::notify(options_.observer, events::change_ended{ended->why});
        changes_.on_ended(*ended);
    }
    /// The answer to a question that a change asked.
    void on_answer(node_id id, peer_identity const& peer, failure const& why) {
        settle();
        changes_.on_answer(id, peer, why, pump_.now());
    }
    instant deadline() const { return changes_.deadline(); }
    void expire() {
        settle();
        changes_.expire(pump_.now());
    }

    /// The node stops.
    void end() {
        if (transfer_) complete(transfer_, not_running(pump_.bad()));
        changes_.end(changes_.is_under_way() ? errc::outcome_unknown : errc::not_running,
                     "the node was stopped");
        if constexpr (has_leases) sole_offices_.end_all(not_running(pump_.bad()));
    }
    /// The execution context is gone: destroys all handlers uncalled.
    void drop() {
        auto const dropped = std::exchange(transfer_, {});
        changes_.drop();
        if constexpr (has_leases) sole_offices_.drop();
    }

private:
    static constexpr bool has_leases = quorums::lease_holder<quorum>;

    void end_transfer(errc why) {
        if (transfer_) complete(transfer_, as_error_code(why));
    }

    Pump& pump_;
    node_options<Policies>& options_;
    change_waiters<Pump, Network> changes_;
    plain_operation transfer_;
    std::uint64_t transfer_id_ = 0;
    [[no_unique_address]] std::conditional_t<has_leases, sole_offices, no_sole_offices>
        sole_offices_;
};

}  // namespace quorate::inline v1::driver

#endif
