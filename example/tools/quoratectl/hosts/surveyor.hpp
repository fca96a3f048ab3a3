// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_SURVEYOR_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_SURVEYOR_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <map>
#include <mutex>
#include <string>
#include <utility>
#include <variant>
#include <vector>
#include "../admin_client.hpp"
#include "../common/arguments.hpp"
#include "../common/servers.hpp"
#include "../http_link.hpp"
#include "host_json.hpp"
#include "planning.hpp"

namespace quoratectl {

/// Finds the hosts, as `servers` finds the members of a cluster, and lists their replicas. It only
/// sends GET, so it wakes no group.
class surveyor {
public:
    /// The credentials must outlive this object.
    surveyor(options const& o, credentials const& own)
        : own_{own}, given_{o.at}, link_{http_link(own)}, finder_{link_, o.at, o.wait} {
        link_.texts.second_cluster = "Hosts that work together have the same name";
        link_.look = [this](service::server_address const& at, auto, bool) { return ask(at); };
    }
    surveyor(surveyor const&) = delete;
    surveyor& operator=(surveyor const&) = delete;

    /// Asks only the hosts of --at, and lists no replica.
    survey look_at_given() { return find_hosts(reach::given); }
    survey look(group_set const& wanted) {
        auto seen = find_hosts(reach::all);
        std::vector<std::pair<node_id, std::future<listing>>> pending;
        pending.reserve(seen.hosts.size());
        for (auto const& [id, host] : seen.hosts) {
            // Concurrent requests could take each other's turns at a load balancer indefinitely.
            auto const how = shares_address(seen, host)
                                 ? std::launch::deferred
                                 : std::launch::async | std::launch::deferred;
            pending.emplace_back(id, std::async(how, [&, h = host] { return list(h, wanted); }));
        }
        for (auto& [id, future] : pending) {
            auto found = future.get();
            if (!found.error.empty()) {
                seen.hosts.erase(id);
                seen.missing.push_back({id, std::move(found.error)});
            }
            for (auto& [group, replica] : found.replicas)
                seen.groups[group].replicas.push_back(std::move(replica));
        }
        return seen;
    }

private:
    /// A busy host with many groups needs longer for an answer than a node does.
    static constexpr std::chrono::seconds status_patience{5};
    static constexpr std::chrono::seconds page_patience{20};

    struct report {
        seen_host host{};
        std::string error{};
    };
    struct listing {
        std::vector<std::pair<group_id, seen_replica>> replicas{};
        std::string error{};
    };

    /// Shows a host to `servers` as a member of the cluster of all hosts of its name. Any thread.
    sighting ask(service::server_address const& at) {
        admin_client client{own_, at, status_patience};
        auto const a = client.get("/v1/status");
        auto const host = a.status == 200 ? read_host(a.tokens) : std::nullopt;
        bool const is_node = !host && a.status == 200 && read_status(a.tokens);
        auto const error = host      ? ""
                           : is_node ? at.text + " is a single node, and not a host of many groups"
                                     : client.complaint(a);
        {
            std::lock_guard const lock{guard_};
            if (!at.pinned || !host) reports_[at.text] = {host.value_or(seen_host{}), error};
            if (host) hosts_[{at.text, host->id}] = *host;
        }
        if (!host) return absence{error, a.is_denied() || (is_node && !at.is_learned())};
        seen_server server{.id = host->id,
                           .cluster = {std::hash<std::string>{}(host->name), 1},
                           .members = service::cluster_view{}};
        for (auto const& l : host->links)
            server.members->members.push_back({.id = l.id, .admin_address = l.admin_address});
        return server;
    }

    survey find_hosts(reach wanted) {
        reports_.clear();
        hosts_.clear();
        auto const found = finder_.look(wanted);
        survey seen{.refusal = found.conflict};
        if (!found.denied.empty()) seen.refusal = reports_.at(found.denied.front().text).error;
        for (auto const& server : found.servers) {
            auto host = hosts_.at({server.at.text, server.id});
            host.at = server.at;
            seen.hosts.emplace(host.id, host);
            refuse_duplicate(seen, host);
        }
        for (auto const& [id, address] : conflicting_addresses(seen)) {
            service::server_address const at{address, id};
            auto const asked = ask(at);
            if (auto const* const absent = std::get_if<absence>(&asked);
                absent && absent->is_denied)
                seen.refusal = absent->text;
            auto other = reports_.at(address).host;
            other.at = at;
            if (other.id == id && other.name == seen.hosts.at(id).name)
                refuse_duplicate(seen, other);
        }
        std::map<node_id, std::string> linked;
        for (auto const& each : seen.hosts)
            for (auto const& l : each.second.links)
                if (!seen.hosts.contains(l.id) && linked[l.id].empty())
                    linked[l.id] = l.admin_address;
        for (auto const& [id, address] : linked) seen.missing.push_back({id, why_missing(address)});
        for (auto const& address : given_) {
            auto const is_it = [&](auto const& each) { return each.second == address; };
            auto const& error = reports_.at(address).error;
            if (!error.empty() && std::ranges::none_of(linked, is_it))
                seen.missing.push_back({{}, error});
        }
        return seen;
    }
    static bool shares_address(survey const& seen, seen_host const& host) {
        return std::ranges::any_of(seen.hosts, [&](auto const& other) {
            return other.first != host.id && other.second.at.text == host.at.text;
        });
    }
    /// Precondition: the survey has a host with this ID.
    static void refuse_duplicate(survey& seen, seen_host const& host) {
        auto const& first = seen.hosts.at(host.id);
        if (first.address != host.address)
            seen.refusal = first.at.text + " and " + host.at.text + " are both " +
                           host_name(host.id) + ": each host needs its own ID; check --at";
    }
    std::string why_missing(std::string const& address) const {
        auto const at = reports_.find(address);
        if (at == reports_.end()) return "its admin port is unknown; if it runs, add that to --at";
        return at->second.error.empty() ? "another host answers at " + address : at->second.error;
    }

    listing list(seen_host const& host, group_set const& wanted) const {
        constexpr std::uint64_t page_size = 1000;
        constexpr std::size_t replicas_max = 4'000'000;
        // While a host opens, its list is incomplete.
        if (host.state != "running")
            return {{}, "it is starting or stopping (state " + host.state + ")"};
        admin_client client{own_, host.at, page_patience};
        listing all;
        for (group_id first = wanted.next({}); first;) {
            client.set_patience(page_patience);
            auto const limit = std::min(page_size, wanted.ranges().back().last - first.value + 1);
            auto const a = client.get("/v1/groups?after=" + std::to_string(first.value - 1) +
                                      "&limit=" + std::to_string(limit));
            auto const page = read_response<payloads::replica_page>(a.tokens);
            if (a.status != 200 || !page || !page->groups || (page->next && page->groups->empty()))
                return {{}, client.complaint(a)};
            group_id last{first.value - 1};
            for (auto const& each : *page->groups) {
                // The groups must ascend, so that paging always ends.
                if (each.group <= last.value || each.group > group_number_max)
                    return {{}, client.complaint(a)};
                last = {each.group};
                if (wanted.contains(last))
                    all.replicas.emplace_back(last, read_replica(each, host.id));
            }
            if (all.replicas.size() > replicas_max)
                return {{}, "it lists over 4000000 groups: name a smaller range"};
            first = page->next ? wanted.next(last) : group_id{};
        }
        return all;
    }

    credentials const& own_;
    std::vector<std::string> given_;
    server_link link_;
    servers finder_;
    std::mutex guard_;
    std::map<std::string, report> reports_;  ///< of the current survey, by address
    std::map<std::pair<std::string, node_id>, seen_host> hosts_;  ///< a balancer leads to several
};

}  // namespace quoratectl

#endif
