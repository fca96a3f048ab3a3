// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_NODE_LINK_HPP
#define QUORATE_PILOTING_DETAIL_NODE_LINK_HPP

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/driver/detail/calls/engine.hpp>
#include <quorate/driver/detail/calls/initiations.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/node/status.hpp>
#include <quorate/piloting/detail/change.hpp>
#include <quorate/piloting/detail/observation.hpp>
#include <quorate/quorums/renaming.hpp>
#include <utility>

namespace quorate::inline v1::piloting {

/// Submits a change, based on the configuration that was observed. The callback's text describes
/// the outcome, also of a success.
using submitter = std::function<void(change const&, std::function<void(failure)>)>;

/// What an autopilot asks of its node, as a table of functions, so that the rest is compiled once
/// for all policies. Callbacks run on the node's executor, never inside the call.
struct node_link {
    /// Publishes the status, and calls back after the pause: with nothing unless the node leads.
    /// There is no callback once the node has stopped, or after a later call.
    std::function<void(driver::requests::tick,
                       std::function<void(std::optional<observation>, submitter)>)>
        tick;
    std::function<void(driver::requests::warn)> log;
    std::function<void()> detach;
};

/// With this map a pending tick is no work of the execution context. Otherwise `run` would never
/// return while the node is idle, as it is after an invalid list of members.
struct without_work : driver::pass_through {};

template <class Policies>
node_link link_to(boost::intrusive_ptr<driver::engine<Policies>> const& engine) {
    using engine_type = driver::engine<Policies>;
    using quorum = typename engine_type::quorum;
    namespace requests = driver::requests;

    auto const submitter_for = [engine](membership_report<quorum> const& r) {
        return [engine, system = r.configuration.current.quorum, at = r.at](
                   change const& c, std::function<void(failure)> done) {
            // `decide` has checked that the seats can be renamed.
            wanted_membership<quorum> wanted{
                c.members,
                c.seats.empty() ? system : quorate::renamed(system, c.seats).value_or(system), at};
            wanted.lent_votes = c.lent_votes;
            wanted.source = c.source;
            if (auto other = decoded_system<quorum>(c.system)) wanted.quorum = std::move(*other);
            driver::initiate_request<engine_type, requests::change<quorum>>{engine}(
                [done = std::move(done)](error_code ec, change_report const& report) {
                    // All errors of a node are of its own category.
                    done({static_cast<errc>(ec.value()),
                          report.text.empty() ? ec.message() : report.text});
                },
                std::move(wanted), /*zone_of=*/node_id{}, /*falls_back=*/false,
                /*is_repair=*/true);
        };
    };
    auto const tick = [engine, submitter_for](requests::tick r, auto const& observed) {
        auto ticked = [engine, submitter_for, observed](error_code ec, driver::autopilot_tick t) {
            if (ec) return;
            if (!engine->status().is_leader()) return observed(std::nullopt, nullptr);
            driver::initiate_request<engine_type, requests::report<quorum>>{
                engine}([engine, submitter_for, observed, t = std::move(t)](
                            error_code failed, membership_report<quorum> report) {
                auto status = engine->status();
                if (failed || !report.leads || !status.is_leader())
                    return observed(std::nullopt, nullptr);
                submitter submit = submitter_for(report);
                observed(observation_of(std::move(report), t, std::move(status), engine->rule()),
                         std::move(submit));
            });
        };
        driver::initiate_request<engine_type, requests::tick, without_work>{engine}(
            std::move(ticked), std::move(r.status), r.pause, r.stable_after, std::move(r.steady));
    };
    return {tick, [engine](requests::warn line) { engine->ask(std::move(line)); },
            [engine] { engine->ask(requests::tick{}); }};
}

}  // namespace quorate::inline v1::piloting

#endif
