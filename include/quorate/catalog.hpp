// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOG_HPP
#define QUORATE_CATALOG_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/asio/associated_cancellation_slot.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <quorate/cataloging/detail/attach.hpp>
#include <quorate/cataloging/detail/request.hpp>
#include <quorate/cataloging/options.hpp>
#include <quorate/cataloging/status.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/fwd.hpp>
#include <quorate/host.hpp>
#include <utility>
#include <vector>

// The catalog's engine. A program may compile it in one file (catalog_src.hpp).
#ifndef QUORATE_SEPARATE_CATALOG
#include <quorate/cataloging/detail/shell.hpp>
#endif

namespace quorate::inline v1 {

/// The directory of the groups of a set of hosts, and the autopilot that places and repairs their
/// replicas (doc/groups.md). Give one to every host, before the host is opened:
///
///     quorate::catalog catalog{host, {.hosts = first_hosts, .zone = "east"}};
///     co_await host.async_open(token);
///     co_await catalog.async_create(quorate::group_set::of({1, 100}), 3, token);
///
/// The catalog is itself a group on three or five hosts. Reads and writes of other groups never
/// need it. This object is a handle: the catalog runs on the host's strand until the host stops,
/// even if the handle is destroyed. Every function may be called from any thread, at any host.
///
/// Each `async_` function takes a completion token, and may be repeated. Unless stated otherwise,
/// its signature is void(error_code), and it completes when the catalog has committed the request.
/// Errors of all: not_running, no_configuration (the hosts have no catalog), request_invalid, and
/// after twice `forward_timeout` no_leader, leader_not_ready or outcome_unknown. Cancellation
/// (`terminal`, `partial`) ends the wait, but the request may still take effect.
///
/// The catalog's group is repaired like the others. In logs, its number is 18446744073709551614 or
/// a little less. It records each group's number, UUID and wanted replicas, but not its members. It
/// guarantees the following:
/// - A group is created exactly once, also while a minority of its hosts is down or full.
/// - A destruction finishes even on a host that returns a month later. The number is never used
///   again, unless you restore that group.
/// - A host deletes a replica with data only if its group was destroyed or replaced, or has
///   committed a newer configuration without it, or to rebuild a stopped replica. A group that is
///   only missing from the catalog is added to it. After a rebuild, the hosts' reports take
///   precedence over the backup.
/// - A replica with a damaged database counts as degraded, and is moved at once. If no host can
///   take it, it is deleted and copied again, given two intact servers, a quorum without it, and
///   room for a transfer.
/// - A host with a list in `catalog_options::hosts` serves a restored group only after the catalog
///   has adopted it. Hosts of two catalogs send no client to each other.
///
/// A replica that does not start because its initial state has changed is not deleted. It is moved
/// after `dead_after` if another host can take it.
template <class Policies>
class catalog {
    using request = cataloging::request;
    using reply = cataloging::reply;
    using verb = cataloging::verb;

public:
    using executor_type = typename Policies::executor;
    using default_token = driver::token_or_none<executor_type>;

    /// Attaches a catalog to a host that is not open yet. If `validate(options)` fails, or the
    /// host's quorum type cannot express a majority, the host's `async_open` fails with
    /// option_invalid. If the host was opened before, every call fails with already_running.
    template <class Machine>
    explicit catalog(host<Machine, Policies>& h, catalog_options options = {})
        : executor_{h.get_executor()},
          handle_{cataloging::attach(driver::engine_access::of(h), std::move(options))} {}

    executor_type get_executor() const { return executor_; }

    /// Creates those of the groups that do not exist, each exactly once, with this many replicas
    /// (0: `catalog_options::replicas`). A group begins with fewer if there are fewer hosts, or if
    /// a minority of its hosts is down or full. `host::async_create` names the hosts and the
    /// quorum system.
    ///
    /// Completes when each has committed its first entry, however long that takes. Errors:
    /// wrong_group (a number was destroyed, and nothing is created; or a program declines a group),
    /// host_full. A creation that has begun continues until the group is destroyed.
    template <class Token = default_token>
    auto async_create(group_set const& groups, std::uint32_t replicas,
                      Token&& token = default_token()) {
        return call<Token>(
            token,
            {.what = verb::create, .groups = groups.ranges(), .replicas = replicas, .waits = true});
    }
    /// Destroys those of the groups that exist. Their numbers cannot be used again. Completes when
    /// no host that responds has a replica. The other hosts delete theirs when they return. Fails
    /// with outcome_unknown if one of the numbers is live by then, as after a restore.
    template <class Token = default_token>
    auto async_destroy(group_set const& groups, Token&& token = default_token()) {
        return call<Token>(token,
                           {.what = verb::destroy, .groups = groups.ranges(), .waits = true});
    }
    /// Lets the autopilot add or remove voters, until those of the groups that exist and use
    /// majority quorums have exactly this many, from 1 to 9. With 0, they have at least the
    /// default.
    template <class Token = default_token>
    auto async_set_replicas(group_set const& groups, std::uint32_t replicas,
                            Token&& token = default_token()) {
        return call<Token>(
            token, {.what = verb::set_replicas, .groups = groups.ranges(), .replicas = replicas});
    }
    /// Drains a host, declares it gone, or makes it active again. Errors: unknown_node,
    /// configuration_invalid (a host that responds and has replicas cannot be declared gone).
    template <class Token = default_token>
    auto async_set_host(node_id id, host_state state, Token&& token = default_token()) {
        return call<Token>(token, {.what = verb::set_hosts, .hosts = {id}, .state = state});
    }
    /// Pauses or resumes all moves and repairs. Those in flight finish.
    template <class Token = default_token>
    auto async_pause(bool is_paused, Token&& token = default_token()) {
        return call<Token>(token, {.what = is_paused ? verb::pause : verb::resume});
    }
    /// Chooses a host's copies of these groups, after a restore or a recovery on that host. They
    /// replace the groups that the catalog knows under these numbers, whose replicas are deleted.
    /// Errors: node_not_found, wrong_group (it has none of them), configuration_invalid (a group
    /// that would be deleted may have a quorum on hosts that are not gone, or the copy cannot elect
    /// a leader).
    template <class Token = default_token>
    auto async_choose_copy(group_set const& groups, node_id on, Token&& token = default_token()) {
        return call<Token>(token,
                           {.what = verb::choose_copy, .groups = groups.ranges(), .hosts = {on}});
    }

    /// Creates a catalog for hosts that have none. It surveys this host, `others`, and every host
    /// that one of them names, except those that are `gone`. Each group keeps its number of
    /// replicas. Call it at a host that is not a witness.
    ///
    /// Completes when the catalog knows all groups. Errors, after which nothing has changed:
    /// node_not_found (a host is missing, or its program has no catalog), wrong_cluster (a number
    /// has two groups, or another host has a catalog), change_in_progress.
    template <class Token = default_token>
    auto async_adopt(std::vector<first_member> others, std::vector<node_id> gone,
                     Token&& token = default_token()) {
        request r{verb::adopt};
        r.members = std::move(others);
        r.hosts = std::move(gone);
        return call<Token>(token, std::move(r));
    }
    /// Replaces a catalog that has lost its quorum by one with a new UUID, from the hosts' reports
    /// and an optional backup. Only a backup has the destroyed numbers and the wanted numbers of
    /// replicas. Never start the `gone` hosts with their old directories again.
    ///
    /// Completes as `async_adopt` does. Errors: node_not_found, change_in_progress, already_running
    /// (the catalog has a leader), store_corrupt, store_version or store_foreign (the backup).
    template <class Token = default_token>
    auto async_rebuild(std::vector<node_id> gone, std::vector<std::byte> backup,
                       Token&& token = default_token()) {
        request r{verb::rebuild};
        r.hosts = std::move(gone);
        r.bytes = std::move(backup);
        return call<Token>(token, std::move(r));
    }
    /// Returns the catalog's records, without the data of any group. Signature: void(error_code,
    /// std::vector<std::byte>).
    template <class Token = default_token>
    auto async_backup(Token&& token = default_token()) {
        return call<Token>(
            token, {verb::backup}, +[](reply& r) { return std::move(r.backup); });
    }
    /// Returns the groups that are live. Signature: void(error_code, group_set).
    template <class Token = default_token>
    auto async_groups(Token&& token = default_token()) {
        return call<Token>(
            token, {verb::list}, +[](reply& r) {
                group_set all;
                for (auto const& range : r.groups) all.add(range);
                return all;
            });
    }
    /// Finds another host that runs a replica of the group, within an election timeout. It asks the
    /// hosts, so it needs no quorum of the catalog. Signature: void(error_code, node_id), with 0 if
    /// no host that responds has one.
    template <class Token = default_token>
    auto async_locate(group_id group, Token&& token = default_token()) {
        return call<Token>(
            token, {verb::locate, group_set::only(group).ranges()},
            +[](reply& r) { return r.host; });
    }

    /// Returns what the catalog's leader last reported to this host, usually within the last
    /// election timeout.
    catalog_status status() const { return handle_.status(); }
    /// For the library only.
    cataloging::catalog_handle const& handle() const { return handle_; }

private:
    struct initiation {
        using executor_type = catalog::executor_type;
        executor_type get_executor() const noexcept { return executor; }

        template <class Handler, class... Results>
        void operator()(Handler&& handler, request r, Results (*... take)(reply&)) const {
            auto slot = boost::asio::get_associated_cancellation_slot(handler);
            auto const cancel = std::make_shared<std::function<void()>>();
            if (slot.is_connected())
                slot.assign([cancel](boost::asio::cancellation_type type) {
                    using kind = boost::asio::cancellation_type;
                    if ((type & (kind::terminal | kind::partial)) != kind::none) (*cancel)();
                });
            auto const op = std::make_shared<driver::operation_ptr<error_code, Results...>>(
                driver::make_operation<error_code, Results...>(std::forward<Handler>(handler),
                                                               executor));
            *cancel = handle.submit(std::move(r), [op, take...](reply&& answer) {
                driver::complete(*op, driver::as_error_code(answer.error.code, answer.error.text),
                                 take(answer)...);
            });
        }

        executor_type executor;
        cataloging::catalog_handle handle;
    };

    template <class Token, class... Results>
    auto call(Token& token, request r, Results (*... take)(reply&)) {
        return driver::initiate<Token, void(error_code, Results...)>(initiation{executor_, handle_},
                                                                     token, std::move(r), take...);
    }

    executor_type executor_;
    cataloging::catalog_handle handle_;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
