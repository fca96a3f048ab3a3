// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOST_HPP
#define QUORATE_HOST_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/asio/associated_cancellation_slot.hpp>
#include <concepts>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/fwd.hpp>
#include <quorate/hosting/detail/host_calls.hpp>
#include <quorate/hosting/detail/replica_node.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/hosting/preferred_leader.hpp>
#include <quorate/hosting/status.hpp>
#include <quorate/node.hpp>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

// The host's engine. A program may compile it in one file (host_src.hpp).
#ifndef QUORATE_SEPARATE_HOST
#include <quorate/hosting/host_engine.hpp>
#elif !defined(QUORATE_SEPARATE_COMPILATION)
#error "QUORATE_SEPARATE_HOST needs QUORATE_SEPARATE_COMPILATION: define both in every file"
#endif

namespace quorate::inline v1 {

/// Runs the replicas of many Raft groups on one port, one log and one strand (doc/groups.md).
///
/// Each replica is an ordinary `node`, which the host owns. `Policies` are those of a node: its
/// `transport` and `log_store` are what all groups share, and each group has its own value of
/// `quorum`. The host owns no thread. Every function may be called from any thread.
///
/// Every `async_` function takes a completion token, and has the signature void(error_code). For an
/// error, `message_of` says what is wrong. Handlers are called as those of `node` are.
///
/// To save messages, a follower without readers learns of a commit only from the next write or
/// heartbeat. Its state machine and status may lag by four heartbeat intervals more than those of a
/// single node, or by a third of an election timeout if that is shorter. It stores and acknowledges
/// entries without delay. If the leader fails meanwhile, it applies the write after the next
/// election. A follower learns of each commit at once:
/// - for a linearizable read or a backup;
/// - while a `within` or `at_least` read, a watch or `async_changes` waits, and for 60 election
///   timeouts after the call;
/// - for an election timeout after it has forwarded a write;
/// - while an `async_wait` waits whose condition `depends_on_writes`.
///
/// The first such call catches up in one round trip to the leader, but a `within` read does not
/// wait for that if the state is recent enough. Membership changes are never delayed, and followers
/// learn of a deadline as soon as it has fired at the leader.
///
/// A group becomes idle one heartbeat interval after a single write. After several writes, it waits
/// up to four intervals for the next, unless more than half of `awake_groups_max` groups are awake.
/// With three replicas, a write takes 8 messages in an idle group, and about 4 in a busy one. Each
/// follower with readers adds 2.
///
/// The leader of an idle group sends one heartbeat per 60 election timeouts, and the hosts monitor
/// each other instead. The group wakes when a call needs its leader, or when a link to a member
/// breaks or returns. A lease expires meanwhile, so the next read consults a quorum. A waiting
/// watch misses no write. Waiting watches and `at_least` reads keep no group awake.
///
/// When the process of a server ends, its groups with a witness become exposed at once, even idle
/// ones. If its link is only silent, a write waits for about an election timeout. When it returns,
/// they become protected without a call. `status().exposed` counts the exposed groups that this
/// host leads, and the host logs one line for all of them, after an election timeout.
///
/// A replica without a snapshot does not start if its initial state has changed; the other groups
/// keep working. A new replica with another initial state gets a snapshot. The change is not
/// detected in a durable state machine, in a replica whose data has no record of that state
/// (doc/changelog.md), or together with a new `snapshot_version`.
///
/// A host whose disk hangs keeps its links down, which also cuts off the nodes of `transport_for`.
/// Each hang doubles the time after which the disk counts as hung, until it is no longer slow. A
/// cluster in which all disks are that slow therefore still commits.
template <class Machine, class Policies>
class host {
    using engine_type = hosting::host_engine<Policies>;
    using replica = hosting::replica_of<Machine, Policies>;
    using operation = typename engine_type::operation;

public:
    using executor_type = typename Policies::executor;
    using options = host_options<Policies>;
    using node_type = node<Machine, hosting::hosted_policies<Policies>>;
    using quorum = typename node_type::quorum;
    using default_token = driver::token_or_none<executor_type>;
    /// The `transport` policy of a node that uses this host's links; see `transport_for`.
    using shared_transport = transports::shared<hosting::links<Policies>>;

    /// Creates an idle host, which opens nothing before `async_open`. It accepts every group, and
    /// their state machines are default-constructed.
    host(executor_type const& executor, options o)
        requires requires { Machine{}; }
        : host{executor, std::move(o), [](group_id) { return Machine{}; }} {}

    /// Gets its state machines from `make(group)`, which returns `std::nullopt` to decline the
    /// group. It is called on the host's strand when a replica starts, and again for each snapshot
    /// that is loaded, also on trial after a save, and for an upgrade. Those calls are made on the
    /// replica's other executors, possibly several at a time. If it throws, the trial is skipped,
    /// or that replica fails with machine_failed. What it refers to must live until the host has
    /// stopped.
    host(executor_type const& executor, options o, hosting::machine_maker<Machine> make)
        : engine_{engine_type::make(executor, std::move(o), replica::maker(std::move(make)))} {}

    /// Gets its state machines from `make(replica_info const&)`, which also gets a directory for a
    /// durable machine. For such a machine it is called only when a replica starts.
    template <class Make>
        requires(!std::invocable<Make&, group_id> && std::invocable<Make&, replica_info const&>)
    host(executor_type const& executor, options o, Make make)
        : engine_{engine_type::make(executor, std::move(o),
                                    replica::maker_with_info(std::move(make)))} {}

    host(host&&) noexcept = default;
    host(host const&) = delete;
    host& operator=(host const&) = delete;
    host& operator=(host&&) = delete;

    /// Stops the host and its nodes in the background, without leadership transfers.
    ~host() {
        if (engine_) engine_->abandon();
    }

    executor_type get_executor() const { return engine_->executor(); }

    /// Opens or creates the directory, listens, and starts the replicas that the log has, at the
    /// rate of `wakes_per_second`. A replica that cannot start is listed in `status()`.
    ///
    /// Completes when all of them have started. Errors: already_running, not_running,
    /// option_invalid, store_*, address_in_use, address_invalid, wrong_policies (the directory was
    /// written with other command or result types). After any but the first, the host has stopped.
    /// Cancellation: none; use `async_stop`.
    template <class Token = default_token>
    auto async_open(Token&& token = default_token()) {
        return call<Token>(token, [](engine_type& e, operation op) { e.open(std::move(op)); });
    }

    /// Creates a group on these hosts, of which this must be one. The group uses majority quorums.
    /// The other hosts need no call, but all must be up. If no member has a priority,
    /// `spread_leader` chooses the preferred leader. Set `first_member::witness` for each host that
    /// is a witness. This host must not be one, unless it has a replica of the group already.
    ///
    /// The call may be repeated, here or at another member, and then resumes a creation that a
    /// crash has interrupted. It also restarts a replica whose node has stopped. If this host has
    /// the group already, `members` changes nothing. Only the listed hosts are asked whether the
    /// group exists: once it was destroyed, or has left all of them, the call creates a second one.
    ///
    /// Of two concurrent creations with different lists that share a host, only one makes a group.
    ///
    /// With a `catalog`, a number gets one group however the call is repeated, and a minority of
    /// the hosts may be down. The call waits for the catalog without a limit, and restarts no
    /// replica. It also has the errors of `catalog::async_create`.
    ///
    /// Completes when this host's replica knows that the group's first entry is committed, however
    /// long that takes. The group then survives what its quorum system tolerates. Errors:
    /// not_running, option_invalid (a reserved number), configuration_invalid, address_invalid,
    /// wrong_group (declined on this host), machine_failed, host_full (if the full host was not
    /// linked before, the creation continues until it has room, or until `async_drop`),
    /// wrong_cluster (the group exists, and has not named this host within `forward_timeout`; an
    /// empty replica stays until `async_drop`), change_in_progress (it is being dropped, or
    /// another creation came first; an empty replica may stay), store_*, cancelled. Cancellation
    /// (`terminal`, `partial`): ends the wait; the creation continues.
    template <class Token = default_token>
        requires(!std::convertible_to<Token, quorum>)
    auto async_create(group_id group, std::vector<first_member> members,
                      Token&& token = default_token()) {
        auto all = driver::majority_of<quorum>(members);
        return async_create(group, std::move(members), std::move(all), std::forward<Token>(token));
    }

    /// The same with a quorum system, as for `node::async_bootstrap`.
    template <class Token = default_token>
    auto async_create(group_id group, std::vector<first_member> members, quorum q,
                      Token&& token = default_token()) {
        return driver::initiate<Token, void(error_code)>(initiate_create{{engine_}}, token, group,
                                                         std::move(members), std::move(q));
    }

    /// Deletes a group from all its hosts. Call it at the host whose replica leads. It removes the
    /// other members, waits until they have dropped their replicas or `forward_timeout` has passed,
    /// and drops its own. The replica of a host that is down remains as an orphan.
    ///
    /// After a crash or outcome_unknown, this host finishes the destruction by itself if the other
    /// members were removed. Otherwise the group lives on, with all its members.
    ///
    /// With a `catalog`, this is `catalog::async_destroy` instead, which works at any host and
    /// leaves no orphan. It fails with wrong_group if the number was never used.
    ///
    /// Completes when this host's replica is durably gone. Errors: not_running, wrong_group (no
    /// such replica here), and those of `node::async_change_membership`, such as not_leader. After
    /// one of those, repeat the call at the leader. Cancellation: none.
    template <class Token = default_token>
        requires(!std::convertible_to<Token, quorum>)
    auto async_destroy(group_id group, Token&& token = default_token()) {
        static_assert(std::constructible_from<quorum, majority>,
                      "async_destroy: this host's quorum type cannot hold a majority; pass a "
                      "quorum system whose only voter is this host");
        return async_destroy(group, driver::majority_of<quorum>({{engine_->id(), {}}}),
                             std::forward<Token>(token));
    }

    /// Deletes a group with any quorum system. In `alone`, this host must be the only member.
    template <class Token = default_token>
    auto async_destroy(group_id group, quorum alone, Token&& token = default_token()) {
        return call<Token>(token,
                           [group, q = std::move(alone)](engine_type& e, operation op) mutable {
                               e.destroy(group, std::move(q), std::move(op));
                           });
    }

    /// Stops this host's replica of a group and deletes its data, without asking the group. Use it
    /// for an orphan: for a member, it is the loss of a disk. A replica that a membership change
    /// removes is dropped without this call.
    ///
    /// Completes when the replica is durably gone. Errors: not_running, wrong_group, store_*.
    /// Cancellation: none.
    template <class Token = default_token>
    auto async_drop(group_id group, Token&& token = default_token()) {
        return call<Token>(token,
                           [group](engine_type& e, operation op) { e.drop(group, std::move(op)); });
    }

    /// Stops the host. Its leaders first transfer their leadership, for `forward_timeout` at most.
    /// Then the links close and all nodes stop.
    ///
    /// Completes when the log is closed. Errors: not_running (it had stopped), store_* (the log has
    /// failed meanwhile). Cancellation: none.
    template <class Token = default_token>
    auto async_stop(Token&& token = default_token()) {
        return call<Token>(token, [](engine_type& e, operation op) { e.stop(std::move(op)); });
    }

    /// Completes when the host has stopped: with success if it was told to, and otherwise with the
    /// cause, such as a failed sync of the shared log. Cancellation: none.
    template <class Token = default_token>
    auto async_wait_stopped(Token&& token = default_token()) {
        return call<Token>(token, [](engine_type& e, operation op) {
            e.wait_stopped(e.next_id(), std::move(op));
        });
    }

    /// Returns the node of this host's replica, or null if there is none, or if it is still
    /// starting. The pointer may outlive the replica and the host: its calls then fail with
    /// not_running.
    std::shared_ptr<node_type> find(group_id group) const {
        return engine_->template find<Machine>(group);
    }
    /// Returns the groups of which this host has a replica, in ascending order.
    std::vector<group_id> groups() const { return engine_->board().groups(); }
    /// Reads the status of every node, in time linear in their number. It wakes no group, and does
    /// not wait for the strand.
    host_status status() const { return engine_->status(); }
    /// Returns the address at which other hosts reach this one. It is empty until the host listens.
    std::string local_address() const { return engine_->board().address(); }

    /// Returns the transport options for a `node` with a log of its own, for a state that is too
    /// large for the shared log. Its policies name `shared_transport`, and it has the id and the
    /// executor of this host. Start it after `async_open`, and let `make` decline its group.
    ///
    /// With QUORATE_SEPARATE_HOST, include hosting/links.hpp where those policies are defined.
    typename shared_transport::options transport_for(group_id group) const {
        static_assert(
            requires { sizeof(hosting::links<Policies>); },
            "transport_for: with QUORATE_SEPARATE_HOST, include <quorate/hosting/links.hpp>");
        return {engine_->over(), group};
    }

private:
    friend driver::engine_access;

    struct initiation {
        using executor_type = host::executor_type;
        executor_type get_executor() const noexcept { return engine->executor(); }

        template <class Handler, class Request>
        void operator()(Handler&& handler, Request request) const {
            request(*engine, driver::make_operation<error_code>(std::forward<Handler>(handler),
                                                                engine->executor()));
        }

        typename engine_type::pointer engine;
    };

    struct initiate_create : initiation {
        template <class Handler>
        void operator()(Handler&& handler, group_id group, std::vector<first_member> members,
                        quorum q) const {
            auto const id = this->engine->next_id();
            auto slot = boost::asio::get_associated_cancellation_slot(handler);
            if (slot.is_connected())
                slot.assign(
                    [engine = this->engine, group, id](boost::asio::cancellation_type type) {
                        using kind = boost::asio::cancellation_type;
                        if ((type & (kind::terminal | kind::partial)) == kind::none) return;
                        engine->cancel_creation(group, id);
                    });
            initiation::operator()(
                std::forward<Handler>(handler), [&](engine_type& e, operation op) {
                    e.create(group, std::move(members), std::move(q), id, std::move(op));
                });
        }
    };

    /// Calls `request(engine_type&, operation)` when the token starts the operation.
    template <class Token, class Request>
    auto call(Token& token, Request request) {
        return driver::initiate<Token, void(error_code)>(initiation{engine_}, token,
                                                         std::move(request));
    }

    typename engine_type::pointer engine_;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
