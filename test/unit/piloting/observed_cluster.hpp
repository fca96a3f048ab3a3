// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_UNIT_PILOTING_OBSERVED_CLUSTER_HPP
#define QUORATE_TEST_UNIT_PILOTING_OBSERVED_CLUSTER_HPP

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/known_types.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/wanted.hpp>
#include <quorate/piloting/detail/change.hpp>
#include <quorate/piloting/detail/observation.hpp>
#include <quorate/quorums/renaming.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "servers.hpp"

namespace piloting_test {

/// What the leader of a cluster reports. Node 1 leads, and at first all members work.
struct observed_cluster {
    using quorum = quorate::threshold_tree;
    using configuration = quorate::membership::configuration<quorum>;

    quorate::membership_report<quorum> report;
    quorate::driver::autopilot_tick tick;
    quorate::node_status status;

    observed_cluster(std::string_view system, std::vector<server> const& servers) {
        status.id = {1};
        status.term = {1};
        status.commit = status.last_index = {10};
        status.level = 1 | quorate::levels::with_zones;
        configuration c{{quorum::of(system), {}}, {}};
        for (server const& s : servers) {
            c.current.members.push_back({{s.id, s.store}, s.address});
            if (s.role == server_role::spare || !s.zone.empty())
                c.current.placements.push_back({s.id, s.zone, s.role == server_role::spare});
        }
        c.era = {{1, 1}, status.level};
        quorate::membership::number_members(c);
        commit(c);
    }

    quorate::member_report& member(std::uint64_t id) {
        auto const at = std::ranges::find(report.members, id,
                                          [](auto const& m) { return m.what.who.id.value; });
        BOOST_REQUIRE(at != report.members.end());
        return *at;
    }
    void stop(std::uint64_t id) { member(id).reachable = quorate::reachability::no; }
    void start(std::uint64_t id) { member(id).reachable = quorate::reachability::yes; }
    /// It comes back with another store.
    void wipe(std::uint64_t id) {
        stop(id);
        member(id).other_store = quorate::incarnation{2, ++stores_};
    }
    /// A server that is no member begins to ask, and goes on until it is admitted.
    void ask(std::uint64_t id, bool is_empty = true) {
        tick.applicants.push_back(
            {{{id}, {2, ++stores_}}, applicant(id).address, "", is_empty, tick.now, tick.now});
    }

    quorate::piloting::observation observe_after(duration d) {
        tick.now += d;
        for (auto& a : tick.applicants) a.last_asked = tick.now;
        return quorate::piloting::observation_of(report, tick, status);
    }

    /// The configurations through which a node would make this change.
    std::vector<configuration> steps_of(quorate::piloting::change const& c) const {
        auto const system = quorate::renamed(report.configuration.current.quorum, c.seats);
        BOOST_REQUIRE(system.has_value());
        auto const plan = quorate::membership::make_plan<quorate::sequential_terms>(
            report, quorate::wanted_membership<quorum>{
                        .members = c.members, .quorum = *system, .lent_votes = c.lent_votes});
        auto const* const bad = std::get_if<quorate::failure>(&plan);
        BOOST_REQUIRE_MESSAGE(!bad, (bad ? bad->text : ""));
        return std::get<0>(plan).steps;
    }
    /// Stores that stay keep their state, and new ones work.
    void commit(configuration const& c) {
        auto const before = std::exchange(report.members, {});
        for (auto const& m : c.current.members) {
            auto const old =
                std::ranges::find(before, m.who, [](auto const& r) { return r.what.who; });
            auto& r = report.members.emplace_back(
                old != before.end()
                    ? *old
                    : quorate::member_report{m, false, quorate::reachability::yes, status.commit});
            r.votes = c.is_voter(m.who);
            r.witness = quorate::is_witness(m.who.store);
            r.zone = c.current.placement_of(m.who.id).zone;
            r.spare = c.current.placement_of(m.who.id).spare;
            std::erase_if(tick.applicants, [&](auto const& a) { return a.who == m.who; });
        }
        report.configuration = c;
        report.committed = true;
        ++report.at.index.value;
    }

private:
    std::uint64_t stores_ = 0;
};

}  // namespace piloting_test

#endif
