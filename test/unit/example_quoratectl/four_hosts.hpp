// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_UNIT_EXAMPLE_QUORATECTL_FOUR_HOSTS_HPP
#define QUORATE_TEST_UNIT_EXAMPLE_QUORATECTL_FOUR_HOSTS_HPP

#include <cstddef>
#include <cstdint>
#include <sstream>
#include <string>
#include <tools/quoratectl/hosts/report.hpp>
#include <tools/quoratectl/hosts/request.hpp>
#include <variant>
#include <vector>

namespace planning_test {

namespace ctl = quoratectl;
using ids = std::vector<quorate::node_id>;
using kind = quorate::service::request_outcome;

inline std::vector<std::string> split(std::string const& line) {
    std::vector<std::string> words;
    std::istringstream in{line};
    for (std::string word; in >> word;) words.push_back(word);
    return words;
}
inline std::variant<ctl::host_request, std::string> parse(std::string const& line) {
    auto const words = split(line);
    return ctl::host_parser{words}.parse();
}
inline ctl::host_request request(std::string const& line) { return std::get<0>(parse(line)); }
inline bool has(std::string const& text, char const* part) { return text.find(part) != text.npos; }

/// Four hosts without groups.
struct four_hosts {
    ctl::survey seen;

    four_hosts() {
        for (std::uint64_t id = 1; id <= 4; ++id)
            seen.hosts[{id}] = {.id = {id}, .address = "h:" + std::to_string(id), .groups_max = 9};
    }
    /// The first member leads.
    void add(std::uint64_t group, std::vector<std::uint64_t> const& members) {
        for (auto const host : members) {
            auto& r = add_replica(group, host, "running");
            r.cluster = {group, 1};
            r.commit = 2;
            r.leader = {members.front()};
            r.leads = r.leader == r.host;
            for (auto const id : members) {
                r.members.push_back({id});
                if (seen.is_witness({id})) r.witnesses.push_back({id});
            }
        }
    }
    ctl::seen_replica& add_replica(std::uint64_t group, std::uint64_t host, char const* state) {
        ++seen.hosts.at({host}).groups;
        auto& all = seen.groups[{group}].replicas;
        all.push_back({.host = {host}, .state = state});
        return all.back();
    }
    ctl::seen_replica& replica(std::uint64_t group, std::size_t index) {
        return seen.groups.at({group}).replicas.at(index);
    }
    void lose(std::uint64_t host) {
        seen.hosts.erase({host});
        seen.missing.push_back({{host}, "down"});
        for (auto& each : seen.groups)
            std::erase_if(each.second.replicas,
                          [&](auto const& r) { return r.host.value == host; });
        std::erase_if(seen.groups, [](auto const& each) { return each.second.replicas.empty(); });
    }
    /// One word for each obstacle, and the action of each step.
    std::string plan(std::string const& line, ctl::placements const& earlier = {}) const {
        auto const p = ctl::plan_of(request(line), seen, earlier);
        if (!p.refusal.why.empty()) return p.refusal.why;
        std::vector<std::string> parts;
        parts.reserve(p.steps.size() + p.obstacles.size() + 1);
        for (auto const& s : p.steps)
            parts.push_back(std::to_string(s.group.value) + " " + ctl::action_text(s) +
                            (s.force ? " by force" : ""));
        for (auto const& o : p.obstacles)
            parts.push_back(std::to_string(o.group.value) + (o.is_final ? " fails" : " waits"));
        if (p.unchanged != 0) parts.push_back(std::to_string(p.unchanged) + " unchanged");
        return ctl::joined(parts, "; ");
    }
    ids asked(std::string const& line) const {
        return ctl::plan_of(request(line), seen).steps.at(0).at;
    }
    std::size_t begin(ctl::outcome_table& l, std::string const& line) const {
        return l.begin_round(ctl::plan_of(request(line), seen, l.placed()), seen).size();
    }
};

}  // namespace planning_test

#endif
