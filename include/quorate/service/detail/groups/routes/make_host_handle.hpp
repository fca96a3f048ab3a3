// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_MAKE_HOST_HANDLE_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_MAKE_HOST_HANDLE_HPP

#include <algorithm>
#include <boost/asio/post.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/driver/detail/calls/engine.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/fwd.hpp>
#include <quorate/service/detail/admin/group_path.hpp>
#include <quorate/service/detail/admin/make_handle.hpp>
#include <quorate/service/detail/groups/routes/group_creation.hpp>
#include <quorate/service/detail/groups/routes/host_handle.hpp>
#include <quorate/transport.hpp>
#include <string>
#include <utility>

#ifdef QUORATE_SEPARATE_HOST  // the ports name these without including a host
namespace quorate::inline v1::hosting {
template <class Policies>
class host_engine;
template <class Policies>
struct hosted_policies;
}  // namespace quorate::inline v1::hosting
#endif

/// Fills a `host_handle`. `Engine` is a `hosting::host_engine`, which this header does not include:
/// a program that has a host has included it.
namespace quorate::inline v1::service {

/// An operation for the engine, which calls `done` when it completes.
template <class Engine>
driver::plain_operation host_operation(Engine& engine, std::function<void(error_code)> done) {
    return driver::make_operation<error_code>(std::move(done), engine.executor());
}

inline void add_announcement(member_view& m, announced_addresses const& of_host) {
    m.client_address = announcements::complete(of_host.client, m.address);
    m.admin_address = announcements::complete(of_host.admin, m.address);
    m.program_version = of_host.version;
}

/// Hosts announce their addresses once, and not in each group, so this table adds them to what the
/// replica's node reports.
template <class Engine>
std::optional<node_handle> handle_of_replica(std::shared_ptr<Engine> const& engine, group_id group,
                                             admin_hints hints) {
    auto const node = engine->board().find(group);
    if (!node) return std::nullopt;
    auto const tool = "quoratectl --group " + std::to_string(group.value);
    hints.members = tool + " members";
    hints.status = tool + " status";
    auto h = service::make_handle(node->engine(), hints);
    auto const announced = [engine](node_id id) { return engine->board().announced_by(id); };
    h.group = group;
    h.status = [announced, status = std::move(h.status)] {
        auto s = status();
        s.program_version = announced(s.id).version;
        for (auto const& m : s.members)
            if (m.who.id == s.leader)
                s.leader_client_address =
                    announcements::complete(announced(s.leader).client, m.address);
        return s;
    };
    h.run = [engine, announced, group, run = std::move(h.run)](
                cluster_request r, std::function<void(cluster_answer)> done) {
        r.hosted_group = group;
        bool const warns = changes_placement(r.verb) && engine->board().summary().has_catalog;
        run(std::move(r), [announced, warns, done = std::move(done)](cluster_answer a) {
            if (warns && a.kind == answer_kind::done)
                a.text.append("; ").append(autopilot_may_undo);
            if (a.view)
                for (auto& m : a.view->members) add_announcement(m, announced(m.id));
            done(std::move(a));
        });
    };
    return h;
}

template <class Engine>
failure why_replica_is_missing(Engine const& engine, group_id group) {
    // The state is read first: a host that runs has put all its replicas on the board.
    auto const state = engine.board().state();
    auto const entry = engine.board().entry_of(group);
    auto const name = group_name(group);
    if (entry && !entry->why_not.empty())
        return {errc::not_running, "the replica of " + name + " cannot start: " + entry->why_not};
    if (entry) return {errc::not_running, "the replica of " + name + " is starting; try again"};
    if (state < run_state::running) return {errc::not_running, "this host is starting; try again"};
    // It may have stopped before it had read its log.
    if (run_state::running < state)
        return {errc::not_running, "this host is shutting down or has stopped; ask another one"};
    return {errc::wrong_group, "host " + std::to_string(engine.id().value) + " has no replica of " +
                                   name + "; ask a host that has one"};
}

template <class Engine>
std::function<void()> create_group(std::shared_ptr<Engine> const& engine, admin_hints const& hints,
                                   group_id group, creation_request r,
                                   std::function<void(cluster_answer)> done) {
    typename Engine::quorum system{};
    auto const refuse = [&](cluster_answer a) {
        boost::asio::post(engine->executor(), [done, a = std::move(a)] { done(a); });
        return [] {};
    };
    if (auto const bad = service::read_first_system(r, hints, system))
        return refuse({answer_kind::refused, bad.code, bad.text});
    if (engine->board().state() != run_state::running)
        return refuse({answer_kind::try_again, errc::not_running,
                       "this host is not running; try another one"});
    mark_witnesses(r.members, engine->board().summary());
    auto const node = engine->board().find(group);
    bool const existed = node && node->status().cluster;
    auto plan = r.plan && !existed ? service::creation_plan(group, r.members, system) : "";
    auto ended = [engine, group, existed, is_plan = r.plan, plan = std::move(plan),
                  done = std::move(done)](error_code ec) {
        if (!ec && !plan.empty()) return done({answer_kind::planned, errc::ok, plan});
        bool const continues = !is_plan && engine->board().entry_of(group);
        auto a =
            creation_answer(group, {code_of(ec), ec ? message_of(ec) : ""}, existed, continues);
        if (is_plan && !ec) a.kind = answer_kind::planned;
        done(std::move(a));
    };
    auto const id = engine->next_id();
    auto op = service::host_operation(*engine, std::move(ended));
    if (r.plan) engine->check_creation(group, r.members, system, std::move(op));
    else engine->create(group, r.members, system, id, std::move(op));
    return [=] { engine->cancel_creation(group, id); };
}

template <class Engine>
void destroy_group(std::shared_ptr<Engine> const& engine, group_id group,
                   std::function<void(error_code)> done) {
    auto alone = service::majority_of<typename Engine::quorum>({engine->id()});
    auto op = service::host_operation(*engine, std::move(done));
    if (alone) return engine->destroy(group, std::move(*alone), std::move(op));
    engine->complete_on_strand(
        driver::as_error_code(errc::configuration_invalid,
                              "this host's quorum type cannot express a majority, which this "
                              "request needs: only the host's program itself can destroy a group"),
        std::move(op));
}

template <class Engine>
host_handle make_host_handle(std::shared_ptr<Engine> const& engine, admin_hints hints) {
    if (hints.join == admin_hints{}.join) hints.join = "the same name as this host";
    auto const& options = engine->options();
    host_handle h;
    h.executor = engine->executor();
    h.has_unprotected_peer_port = transports::is_unprotected(options.transport);
    h.name = options.name;
    h.cluster = engine->cluster();
    h.groups_max = options.groups_max;
    // The host takes `forward_timeout` to find that a group exists elsewhere.
    h.creation_wait = 2 * std::min<duration>(options.node.forward_timeout, std::chrono::hours{1});
    h.status = [engine] { return engine->summary(); };
    h.groups = [engine](group_id after, std::size_t limit) {
        return engine->board().replicas(after, limit);
    };
    h.find = [engine, hints](group_id g) { return service::handle_of_replica(engine, g, hints); };
    h.why_missing = [engine](group_id g) { return service::why_replica_is_missing(*engine, g); };
    h.create = [engine, hints](group_id g, creation_request r,
                               std::function<void(cluster_answer)> done) {
        return service::create_group(engine, hints, g, std::move(r), std::move(done));
    };
    h.destroy = [engine](group_id g, std::function<void(error_code)> done) {
        service::destroy_group(engine, g, std::move(done));
    };
    h.drop = [engine](group_id g, std::function<void(error_code)> done) {
        engine->drop(g, service::host_operation(*engine, std::move(done)));
    };
    h.announce = [engine](std::string announced_addresses::*which, std::string address) {
        auto bad = check_announcement(which, address);
        if (!bad) engine->announce(which, std::move(address));
        return bad;
    };
    h.when_stopped = [engine](std::function<void()> done) -> std::function<void()> {
        auto const id = engine->next_id();
        auto ended = [done = std::move(done)](error_code ec) {
            if (ec != errc::cancelled) done();
        };
        engine->wait_stopped(id, service::host_operation(*engine, std::move(ended)));
        return [engine, id] { engine->cancel_wait(id); };
    };
    h.run_blocking = service::blocking_runner(h.executor, options.disk);
    return h;
}
#ifdef QUORATE_SEPARATE_HOST  // host_src.hpp compiles it
extern template host_handle make_host_handle(
    std::shared_ptr<hosting::host_engine<default_policies>> const&, admin_hints);
#endif

/// The table of functions for this host. Answers use the names in `hints`.
template <class Machine, class Policies>
host_handle handle_of(host<Machine, Policies> const& h, admin_hints const& hints = {}) {
    return service::make_host_handle(driver::engine_access::of(h), hints);
}

}  // namespace quorate::inline v1::service

#endif
