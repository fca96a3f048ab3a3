// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_HOST_CALLS_HPP
#define QUORATE_HOSTING_DETAIL_HOST_CALLS_HPP

#include <atomic>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <cstdint>
#include <memory>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/error_category.hpp>
#include <quorate/hosting/detail/host_board.hpp>
#include <quorate/hosting/detail/hosted_policies.hpp>
#include <quorate/hosting/detail/replica_node.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/hosting/status.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/node/start.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

// Becomes part of a function's symbol, so that a linker which misses the engine says what to do.
#define QUORATE_OF_ENGINE [[gnu::abi_tag("if_undefined_link_quorate_hosted_or_add_engine")]]

namespace quorate::inline v1::hosting {

template <class Policies>
struct catalog_hooks;

/// What a `host` is a handle to. It does not depend on the state machine, and its functions are
/// defined in host_engine.hpp, so a program can compile them in one file (doc/vendoring.md).
///
/// Every function may be called from any thread. The handle, the ports that serve it and each
/// handler in flight share its ownership.
template <class Policies>
class host_engine {
public:
    using executor_type = typename Policies::executor;
    using quorum = quorum_of<Policies>;
    using node_engine = typename replica_node<Policies>::engine_type;
    using board_type = host_board<replica_node<Policies>>;
    using operation = driver::plain_operation;
    using pointer = std::shared_ptr<host_engine>;

    QUORATE_OF_ENGINE static pointer make(executor_type const& executor,
                                          host_options<Policies> options,
                                          replica_maker<Policies> maker);
    host_engine(host_engine const&) = delete;
    host_engine& operator=(host_engine const&) = delete;

    QUORATE_OF_ENGINE executor_type const& executor() const;
    QUORATE_OF_ENGINE host_options<Policies> const& options() const;
    QUORATE_OF_ENGINE cluster_id cluster() const;
    QUORATE_OF_ENGINE board_type const& board() const;
    QUORATE_OF_ENGINE boost::intrusive_ptr<links<Policies>> const& over() const;
    QUORATE_OF_ENGINE host_status status() const;
    /// The status without the counts of groups.
    QUORATE_OF_ENGINE host_status summary() const;
    node_id id() const { return options().id; }
    /// A number that names an operation, so that it can be cancelled.
    std::uint64_t next_id() { return ++last_id_; }
    /// See `host::find`. Precondition: the engine was made for this `Machine`.
    template <class Machine>
    auto find(group_id group) const {
        return replica_of<Machine, Policies>::node_in(board().find(group));
    }

    // Each of these posts a request to the strand, where requests run in the order of the calls.
    // `host` describes their results. A request is destroyed without completion only if the
    // execution context is gone. Each `id` is from `next_id`.

    /// Calls `close` of the hooks if the host was opened before, or has a catalog already.
    QUORATE_OF_ENGINE void attach(std::shared_ptr<catalog_hooks<Policies> const> hooks);
    QUORATE_OF_ENGINE void open(operation op);
    QUORATE_OF_ENGINE void create(group_id group, std::vector<first_member> members, quorum q,
                                  std::uint64_t id, operation op);
    /// Completes with the error that `create` would give at once, and creates nothing.
    QUORATE_OF_ENGINE void check_creation(group_id group, std::vector<first_member> members,
                                          quorum q, operation op);
    QUORATE_OF_ENGINE void cancel_creation(group_id group, std::uint64_t id);
    QUORATE_OF_ENGINE void destroy(group_id group, quorum alone, operation op);
    QUORATE_OF_ENGINE void drop(group_id group, operation op);
    QUORATE_OF_ENGINE void stop(operation op);
    QUORATE_OF_ENGINE void wait_stopped(std::uint64_t id, operation op);
    QUORATE_OF_ENGINE void cancel_wait(std::uint64_t id);
    QUORATE_OF_ENGINE void announce(std::string announced_addresses::*which, std::string address);
    /// Completes with `result` after the earlier requests, which shows that the strand is running.
    QUORATE_OF_ENGINE void complete_on_strand(error_code result, operation op);
    /// Stops the host, because its handle is gone.
    QUORATE_OF_ENGINE void abandon();

protected:
    host_engine() = default;
    ~host_engine() = default;

private:
    std::atomic<std::uint64_t> last_id_{0};
};

}  // namespace quorate::inline v1::hosting

#undef QUORATE_OF_ENGINE

#endif
