// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_ADVICE_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_ADVICE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/analysis/advice.hpp>
#include <quorate/analysis/deployment.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/quorums/detail/system_text.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/types.hpp>
#include <sstream>
#include <string>
#include <string_view>
#include <tools/quorum_lab/plan_text.hpp>
#include <tools/quorum_lab/table.hpp>
#include <utility>
#include <variant>
#include <vector>
#include "commands.hpp"

/// The command `advise`, as functions of the operator's request and the servers' reports.
namespace quoratectl {

namespace analysis = quorate::analysis;

struct advice_request {
    std::vector<service::named_zone> zones;
    std::vector<quorate::node_id> clients;  ///< where requests arrive; empty: at all voters
    std::optional<std::size_t> survive_nodes;
    std::optional<std::size_t> survive_zones;
    std::vector<quorate::node_id> witnesses{};  ///< to be added, or to be given a vote
};

struct seen_member {
    quorate::node_id id;
    std::int64_t priority = 0;
    std::map<std::uint64_t, std::int64_t> round_trips_us{};  ///< empty if it was not asked
    bool witness = false;
    bool is_planned = false;  ///< a witness that is not a member yet
};

/// "1,2,3"; empty if the text is anything else.
inline std::vector<quorate::node_id> read_ids(std::string_view text) {
    std::vector<quorate::node_id> ids;
    for (auto const item : service::split_list(text)) {
        auto const id = service::parse_integer(item);
        if (!id || *id < 1) return {};
        ids.push_back({static_cast<std::uint64_t>(*id)});
    }
    return ids;
}

/// Reads the words of the command, of which the first one is ADVISE.
inline analysis::result<advice_request> read_advice_request(std::vector<std::string> const& words) {
    advice_request r;
    for (std::size_t i = 1; i < words.size();) {
        auto const word = [&](std::size_t ahead) -> std::string_view {
            return i + ahead < words.size() ? words[i + ahead] : std::string_view{};
        };
        auto const is = [&](std::size_t ahead, auto... keywords) {
            return (service::same_word(word(ahead), keywords) || ...);
        };
        auto const count = service::parse_integer(word(1)).value_or(-1);
        bool const survives = is(0, "SURVIVE") && count >= 0;
        if (is(0, "CLIENTS", "WITNESS") && !read_ids(word(1)).empty()) {
            (is(0, "CLIENTS") ? r.clients : r.witnesses) = read_ids(word(1));
            i += 2;
            continue;
        }
        if (is(0, "ZONE") && !word(1).empty() && !read_ids(word(2)).empty())
            r.zones.push_back({std::string{word(1)}, read_ids(word(2))});
        else if (survives && is(2, "NODES", "NODE"))
            r.survive_nodes = static_cast<std::size_t>(count);
        else if (survives && is(2, "ZONES", "ZONE"))
            r.survive_zones = static_cast<std::size_t>(count);
        else return analysis::bad_input("invalid arguments at " + service::in_quotes(word(0)));
        i += 3;
    }
    return r;
}

/// Adds the stored zones of the voters and of the request's witnesses, unless it names zones.
inline analysis::result<advice_request> with_stored_zones(advice_request r,
                                                          service::cluster_view const& view) {
    if (!r.zones.empty()) return r;
    for (auto const& m : view.members)
        if (m.votes || std::ranges::count(r.witnesses, m.id) != 0)
            quorate::membership::add_to_zone(r.zones, m.zone, m.id);
    if (r.survive_zones.value_or(0) != 0 && r.zones.empty())
        return analysis::bad_input(
            "to survive the loss of zones, name them: add ZONE name id,id,... for each");
    return r;
}

/// The milliseconds that `from` has measured to `to` and back, or else `to` to `from`.
inline std::optional<double> round_trip(seen_member const& from, seen_member const& to) {
    for (auto const& [asker, asked] : {std::pair{&from, &to}, std::pair{&to, &from}}) {
        auto const time = asker->round_trips_us.find(asked->id.value);
        // A custom transport may report 0, which is no measurement.
        if (time != asker->round_trips_us.end() && time->second > 0)
            return static_cast<double>(time->second) / 1000;
    }
    return std::nullopt;
}

/// The longest round trip between two of the voters, in milliseconds.
inline double longest_round_trip(std::vector<seen_member> const& voters) {
    double longest = 0;
    for (auto const& from : voters)
        for (auto const& to : voters) longest = std::max(longest, round_trip(from, to).value_or(0));
    return longest;
}

/// The voters of the system, and then the witnesses that the request adds to them.
inline analysis::result<std::vector<seen_member>> voters_of(quorate::threshold_tree const& now,
                                                            std::vector<seen_member> const& members,
                                                            advice_request const& r) {
    std::vector<seen_member> voters;
    auto const add = [&](seen_member const& unless_seen) {
        auto const at = std::ranges::find(members, unless_seen.id, &seen_member::id);
        voters.push_back(at == members.end() ? unless_seen : *at);
    };
    for (auto const id : now.members()) add({id});
    for (auto const id : r.witnesses) {
        if (std::ranges::count(voters, id, &seen_member::id) == 0)
            add({.id = id, .witness = true, .is_planned = true});
        if (!std::ranges::find(voters, id, &seen_member::id)->witness)
            return analysis::bad_input("node " + std::to_string(id.value) +
                                       " is a server, and keeps that role: after WITNESS, name an "
                                       "ID that no server has");
    }
    return voters;
}

/// The voters, with the zones and clients of the request and the round trips between them.
inline analysis::result<analysis::deployment> deployment_of(std::vector<seen_member> const& voters,
                                                            advice_request const& r) {
    analysis::deployment d;
    for (auto const& v : voters)
        d.nodes.push_back(
            {.id = v.id, .clients = r.clients.empty() ? 1. : 0., .witness = v.witness});
    auto const wrong = [](quorate::node_id id, char const* what) {
        return analysis::bad_input("node " + std::to_string(id.value) + what);
    };
    for (auto const& [name, ids] : r.zones)
        for (auto const id : ids) {
            auto const at = d.position_of(id);
            if (at == voters.size()) return wrong(id, " is not a voter: leave it out of its ZONE");
            if (!d.nodes[at].zone.empty())
                return wrong(id, " is named twice: leave it in one ZONE");
            d.nodes[at].zone = name;
        }
    for (auto const id : r.clients) {
        auto const at = d.position_of(id);
        if (at == voters.size()) return wrong(id, " is not a voter: leave it out of CLIENTS");
        if (voters[at].witness)
            return wrong(id, " is a witness, which serves no client: leave it out of CLIENTS");
        d.nodes[at].clients = 1;
    }
    for (auto const& from : voters) {
        auto& row = d.round_trips.emplace_back();
        for (auto const& to : voters) {
            auto const time = from.id == to.id                   ? 0.0
                              : from.is_planned || to.is_planned ? longest_round_trip(voters)
                                                                 : round_trip(from, to);
            if (!time)
                return analysis::error{
                    analysis::fault::unreachable,
                    "no round trip is known between the nodes " + std::to_string(from.id.value) +
                        " and " + std::to_string(to.id.value) +
                        ": both must run, on Linux, and --at must list one of them"};
            row.push_back(*time);
        }
    }
    return d;
}

/// The commands that make the cluster follow the advice. Priorities are left alone as long as they
/// prefer each leader to those that are clearly slower.
inline std::string commands_for(analysis::advice const& a, std::vector<seen_member> const& voters,
                                std::string const& program) {
    std::string out;
    for (auto const& v : voters)
        if (v.is_planned)
            out += "  add " + std::to_string(v.id.value) + " HOST:PORT learner witness\n";
    if (a.steps.size() != 1) out += "  system '" + quorate::quorums::system_text(a.system) + "'\n";
    bool are_in_order = true;
    for (auto const& x : a.leaders)
        for (auto const& y : a.leaders)
            if (x.priority > y.priority && voters[x.node].priority <= voters[y.node].priority)
                are_in_order = false;
    for (auto const& l : a.leaders)
        if (!are_in_order && voters[l.node].priority != l.priority)
            out += "  priority " + std::to_string(voters[l.node].id.value) + " " +
                   std::to_string(l.priority) + "\n";
    return out.empty() ? "No change is needed.\n"
                       : "To follow this advice, run these commands of " + program + ":\n" + out;
}

inline void print_round_trips(std::ostream& out, analysis::deployment const& d) {
    std::vector<std::string> heads(d.nodes.size());
    for (std::size_t i = 0; i < heads.size(); ++i) heads[i] = "to " + d.name_of(i);
    lab::table t{heads};
    for (std::size_t i = 0; i < heads.size(); ++i) {
        std::vector<std::string> cells;
        for (auto const time : d.round_trips[i]) cells.push_back(lab::significant(time, 3) + " ms");
        t.row("round trip from " + d.name_of(i), std::move(cells));
    }
    t.print(out);
    out << '\n';
}

/// The advice for a cluster with this quorum system. Learners stay what they are, unless the
/// request names them as witnesses. `program` is the name of the tool.
inline analysis::result<std::string> advice_text(std::string_view system,
                                                 std::vector<seen_member> const& members,
                                                 advice_request const& r,
                                                 std::string const& program) {
    quorate::threshold_tree now;
    quorate::letter_names names;
    if (auto const bad = quorate::threshold_tree::parse(system, names, now))
        return analysis::error{
            analysis::fault::unreachable,
            "no advice is possible for a custom quorum system, whose text does not parse: " +
                quorate::to_text(bad, system)};
    auto const listed = voters_of(now, members, r);
    if (auto const* bad = std::get_if<analysis::error>(&listed)) return *bad;
    auto const& voters = std::get<0>(listed);
    auto const described = deployment_of(voters, r);
    if (auto const* bad = std::get_if<analysis::error>(&described)) return *bad;
    auto const& d = std::get<analysis::deployment>(described);
    auto const present = analysis::place(now, d);
    if (auto const* bad = std::get_if<analysis::error>(&present)) return *bad;
    auto const today = analysis::tolerance_to_ask(std::get<analysis::placement>(present));
    analysis::demands const asked{{r.survive_nodes.value_or(today.nodes),
                                   r.survive_zones.value_or(r.zones.empty() ? 0 : today.zones)}};
    auto const advised = analysis::advise(now, d, asked);
    if (auto const* bad = std::get_if<analysis::error>(&advised)) return *bad;
    auto const& a = std::get<analysis::advice>(advised);

    std::ostringstream out;
    print_round_trips(out, d);
    for (auto const& v : voters)
        if (v.is_planned)
            out << "Node " << v.id.value
                << " is not a member yet: start it with --join --witness.\nThese figures assume "
                   "the longest measured round trip for it.\n";
    lab::plan_printer const printer{out, d, 3};
    printer.demands(asked);
    for (auto const& node : d.nodes)
        if (!r.zones.empty() && node.zone.empty())
            out << "Node " << node.id.value << " is in no ZONE, and counts as a zone of its own.\n";
    printer.advice(a, asked);
    out << '\n';
    auto const advised_system = std::get<analysis::placement>(analysis::place(a.system, d));
    printer.witness_cost(advised_system);
    printer.leaders(advised_system);
    out << '\n' << commands_for(a, voters, program);
    return out.str();
}

}  // namespace quoratectl

#endif
