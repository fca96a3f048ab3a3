// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORUM_LAB_DESCRIBED_NODES_HPP
#define QUORATE_EXAMPLE_QUORUM_LAB_DESCRIBED_NODES_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/analysis/deployment.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "names.hpp"
#include "options.hpp"
#include "report.hpp"

namespace lab {

namespace analysis = quorate::analysis;

/// The deployment that a command line describes, and which facts the line gives.
struct described_nodes {
    analysis::deployment where;
    bool has_zones = false;
    bool has_capacities = false;
    bool has_latencies = false;
    /// The pairs of zones, as "eu:us", that have the round trip of all:all while others have
    /// their own.
    std::vector<std::string> pairs_left_to_all;
};

/// Reads the options that describe nodes. Only systems, `--nodes` and `--zone` bring in a node, and
/// a fact that one node has must be given for all, so that a slip of the pen is never a default.
/// Each private function gives what is wrong, or an empty text.
class node_reader {
public:
    explicit node_reader(node_names& names) : names_{names} {}

    analysis::result<described_nodes> read(options const& o,
                                           std::vector<design> const& designs) && {
        where_.reads = o.reads;
        where_.leases = o.lease;
        for (auto const& d : designs)
            for (auto const id : d.system.members()) add(id);
        for (auto const& [name, value] : o.of_nodes)
            if (auto bad = declare(name, value); !bad.empty()) return wrong(name, bad);
        if (where_.nodes.empty()) return analysis::bad_input("no nodes: give --nodes or --zone");
        if (auto bad = analysis::check(where_)) return *bad;
        std::ranges::sort(where_.nodes, {}, &analysis::node_profile::id);
        for (auto const& node : where_.nodes)
            if (std::ranges::count(where_.nodes, node.name, &analysis::node_profile::zone) != 0)
                return wrong("--zone", node.name + " names a zone and a node: rename one");
        bool const has_zones = o.describes("--zone");
        if (auto bad = has_zones ? without_zone(designs) : ""; !bad.empty())
            return wrong("--zone", bad);
        for (auto const& [name, value] : o.of_nodes)
            if (auto bad = name == "--witness" ? mark_witnesses(value) : ""; !bad.empty())
                return wrong(name, bad);
        for (auto const& [name, item] : items_of(o))
            if (auto bad = describe(name, item); !bad.empty()) return wrong(name, bad);
        if (auto bad = missing(); !bad.empty()) return analysis::bad_input(std::move(bad));
        if (auto bad = analysis::check(where_)) return *bad;
        auto pairs = pairs_left_to_all();
        return described_nodes{std::move(where_), has_zones,
                               !(read_capacities_ | write_capacities_).empty(), !latencies_.empty(),
                               std::move(pairs)};
    }

private:
    static constexpr double not_given = -1;

    static analysis::error wrong(std::string const& option, std::string const& text) {
        return analysis::bad_input(option + ": " + text);
    }

    analysis::node_profile& add(quorate::node_id id) {
        auto const at = where_.position_of(id);
        if (at == where_.nodes.size()) where_.nodes.push_back({.id = id, .name = names_.text(id)});
        return where_.nodes[at];
    }
    // "--nodes a,b" and "--zone eu=a,b".
    std::string declare(std::string const& option, std::string_view value) {
        if (option != "--nodes" && option != "--zone") return "";
        if (option == "--nodes" && !value.empty() &&
            value.find_first_not_of("0123456789 ") == value.npos)
            return quorate::service::in_quotes(value) +
                   " is a single number, but --nodes takes names, not a count: list all nodes, "
                   "such as a,b,c or 1,2,3";
        std::string zone;
        if (option == "--zone") {
            auto const parts = split_at('=', value);
            if (!parts || parts->first.empty() || parts->first.find_first_of(",:") != value.npos)
                return quorate::service::in_quotes(value) +
                       " is not a zone with its nodes: write it like eu=a,b,c";
            zone = parts->first;
            value = parts->second;
        }
        for (auto const name : quorate::service::split_list(value)) {
            // A name is what a system takes as one.
            quorate::threshold_tree alone;
            if (quorate::threshold_tree::parse("{" + std::string{name} + "}", names_, alone))
                return quorate::service::in_quotes(name) +
                       " is not a valid node name: " + std::string{node_names::rule};
            auto& node = add(alone.members().front());
            if (!zone.empty() && !node.zone.empty() && node.zone != zone)
                return node.name + " is in two zones: leave it in one";
            if (!zone.empty()) node.zone = zone;
            if (where_.nodes.size() > analysis::deployment::nodes_max)
                return "name at most 16 nodes";
        }
        return "";
    }

    // "--witness c,d", with nodes or zones.
    std::string mark_witnesses(std::string_view value) {
        if (value.empty()) return "name a node or a zone, such as --witness c";
        for (auto const name : quorate::service::split_list(value)) {
            auto const nodes = group(name);
            if (nodes.empty()) return unknown(name);
            for (std::size_t i = 0; i < where_.nodes.size(); ++i)
                if (nodes.contains(i)) where_.nodes[i].witness = true;
        }
        return "";
    }

    // A node without a zone was mostly misspelt in its zone, so a stranger is named too.
    std::string without_zone(std::vector<design> const& designs) const {
        auto const& nodes = where_.nodes;
        auto const lone = std::ranges::find(nodes, "", &analysis::node_profile::zone);
        if (lone == nodes.end()) return "";
        auto text = lone->name + " is in no zone: put every node in a zone, even if alone";
        for (auto const& node : nodes) {
            auto const has_it = [&](design const& d) {
                return std::ranges::count(d.system.members(), node.id) != 0;
            };
            if (!node.zone.empty() && !designs.empty() && std::ranges::none_of(designs, has_it))
                return text + "; " + node.name + " of the zone " + node.zone +
                       " is not in the system";
        }
        return text;
    }

    // The items of all lists in the order in which they replace each other: "all", zones, nodes. Of
    // a pair the wider end counts first.
    std::vector<option> items_of(options const& o) const {
        std::vector<option> items;
        for (auto const& [name, value] : o.of_nodes)
            if (name != "--nodes" && name != "--zone" && name != "--witness")
                for (auto const item : quorate::service::split_list(value))
                    items.push_back({name, std::string{item}});
        auto const rank = [&](std::string_view name) {
            if (named(name).empty()) return 0;
            return std::ranges::count(where_.nodes, name, &analysis::node_profile::name) == 0 ? 1
                                                                                              : 2;
        };
        std::ranges::stable_sort(items, {}, [&](option const& item) {
            auto const parts = split_at('=', item.value);
            auto const name = parts ? parts->first : std::string_view{};
            auto const ends = split_at(':', name).value_or(std::pair{name, name});
            auto const first = rank(ends.first);
            auto const second = rank(ends.second);
            return std::pair{std::min(first, second), std::max(first, second)};
        });
        return items;
    }

    // The node of this name, or the nodes of this zone.
    quorate::slot_set named(std::string_view name) const {
        quorate::slot_set found;
        for (std::size_t i = 0; i < where_.nodes.size() && !name.empty(); ++i)
            if (where_.nodes[i].name == name || where_.nodes[i].zone == name) found.insert(i);
        return found;
    }
    static std::string unknown(std::string_view name) {
        return quorate::service::in_quotes(name) +
               " is not a known node or zone: name it in a system, --nodes or --zone";
    }
    // One item of a list: "name=number" or "name:name=number".
    std::string describe(std::string const& option, std::string_view item) {
        auto const parts = split_at('=', item);
        auto const written = parts ? parts->second : std::string_view{};
        auto const value =
            option == "--latency" ? time_of(written, millisecond) : number_of(written);
        if (!value && option == "--latency" && item.find(':') != item.npos)
            return quorate::service::in_quotes(item) +
                   " is not a round trip: write two names and a duration, such as eu:us=80ms";
        if (!value)
            return quorate::service::in_quotes(item) +
                   (option == "--latency" ? " is not NAME=TIME: write a latency as a=2.5ms, or a "
                                            "round trip as a:b=80ms"
                                          : " is not NAME=NUMBER: write the number without sign or "
                                            "unit, such as a=2.5 or all=2.5");
        auto const name = parts->first;
        if (auto const ends = split_at(':', name); ends && option == "--latency")
            return set_round_trip(ends->first, ends->second, *value);
        auto const nodes = group(name);
        if (nodes.empty()) return unknown(name);
        using profile = analysis::node_profile;
        if (option == "--latency") set(&profile::latency, nodes, *value, latencies_);
        if (option == "--capacity" || option == "--read-capacity")
            set(&profile::read_capacity, nodes, *value, read_capacities_);
        if (option == "--capacity" || option == "--write-capacity")
            set(&profile::write_capacity, nodes, *value, write_capacities_);
        if (option != "--clients") return "";
        auto const servers = nodes & where_.servers();
        if (servers.empty() && *value == 0) return "";
        if (servers.empty())
            return "a witness serves no client: leave out " + quorate::service::in_quotes(item);
        if (clients_.empty()) set(&profile::clients, where_.all(), 0, clients_);
        set(&profile::clients, servers, *value / servers.size(), clients_);
        return "";
    }
    quorate::slot_set group(std::string_view name) const {
        auto const nodes = named(name);
        return nodes.empty() && name == "all" ? where_.all() : nodes;
    }
    void set(double analysis::node_profile::*field, quorate::slot_set nodes, double value,
             quorate::slot_set& given) {
        for (std::size_t i = 0; i < where_.nodes.size(); ++i)
            if (nodes.contains(i)) where_.nodes[i].*field = value;
        given = given | nodes;
    }
    std::string set_round_trip(std::string_view first, std::string_view second, double time) {
        auto const from = group(first);
        auto const to = group(second);
        if (from.empty() || to.empty()) return unknown(from.empty() ? first : second);
        auto const& nodes = where_.nodes;
        auto& times = where_.round_trips;
        if (times.empty()) {
            times.assign(nodes.size(), std::vector(nodes.size(), not_given));
            for (auto const zone : analysis::zones_of(where_)) fill(zone, zone, 0);
        }
        fill(from, to, time);
        if (!named(first).empty() || !named(second).empty()) named_pairs_.emplace_back(from, to);
        return "";
    }
    void fill(quorate::slot_set from, quorate::slot_set to, double time) {
        auto& times = where_.round_trips;
        for (std::size_t i = 0; i < times.size(); ++i)
            for (std::size_t j = 0; j < times.size(); ++j)
                if (from.contains(i) && to.contains(j)) times[i][j] = times[j][i] = time;
    }

    bool is_named_pair(std::size_t i, std::size_t j) const {
        return std::ranges::any_of(named_pairs_, [&](auto const& p) {
            return (p.first.contains(i) && p.second.contains(j)) ||
                   (p.first.contains(j) && p.second.contains(i));
        });
    }
    // Two nodes of different zones as the line would name them: by their zones, unless it gives a
    // round trip between other nodes of these zones.
    std::string pair_name(std::size_t i, std::size_t j) const {
        auto const& nodes = where_.nodes;
        bool by_zones = !nodes[i].zone.empty();
        for (std::size_t k = 0; k < nodes.size(); ++k)
            for (std::size_t l = 0; l < nodes.size(); ++l)
                if (nodes[k].zone == nodes[i].zone && nodes[l].zone == nodes[j].zone &&
                    is_named_pair(k, l))
                    by_zones = false;
        if (!by_zones) return nodes[i].name + ":" + nodes[j].name;
        auto const first_of = [&](std::size_t node) {
            return std::ranges::find(nodes, nodes[node].zone, &analysis::node_profile::zone);
        };
        if (first_of(j) < first_of(i)) std::swap(i, j);
        return nodes[i].zone + ":" + nodes[j].zone;
    }
    std::vector<std::string> pairs_left_to_all() const {
        auto const& nodes = where_.nodes;
        std::vector<std::string> left;
        bool is_any_named = false;
        for (std::size_t i = 0; i < nodes.size(); ++i)
            for (auto j = i + 1; j < nodes.size(); ++j) {
                if (!nodes[i].zone.empty() && nodes[i].zone == nodes[j].zone) continue;
                if (is_named_pair(i, j)) is_any_named = true;
                else if (auto name = pair_name(i, j); std::ranges::count(left, name) == 0)
                    left.push_back(std::move(name));
            }
        if (!is_any_named) left.clear();
        return left;
    }

    std::string missing() const {
        auto const capacities = read_capacities_ | write_capacities_;
        for (std::size_t i = 0; i < where_.nodes.size(); ++i) {
            auto const name = where_.name_of(i);
            bool const serves = !where_.nodes[i].witness;
            if (serves && !capacities.empty() &&
                !(read_capacities_ & write_capacities_).contains(i))
                return name + " lacks a capacity (requests a second) for " +
                       (read_capacities_.contains(i) ? "writes" : "reads") +
                       ": give one to all nodes";
            if (serves && !latencies_.empty() && !latencies_.contains(i))
                return "--latency: " + name + " has no latency: give one to all nodes";
            for (std::size_t j = 0; j < where_.nodes.size(); ++j)
                if (where_.round_trip(i, j) == not_given)
                    return "--latency: the round trip " + pair_name(i, j) +
                           " is missing: give one for every pair of nodes or zones";
        }
        return "";
    }

    node_names& names_;
    analysis::deployment where_;
    // The nodes for which each fact was given.
    quorate::slot_set read_capacities_;
    quorate::slot_set write_capacities_;
    quorate::slot_set latencies_;
    quorate::slot_set clients_;
    // The ends of each round trip that was given, but for all:all.
    std::vector<std::pair<quorate::slot_set, quorate::slot_set>> named_pairs_;
};

}  // namespace lab

#endif
