// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_SERVERS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_SERVERS_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <quorate/service/detail/client/address_book.hpp>
#include <string>
#include <thread>
#include <utility>
#include <variant>
#include <vector>
#include "link.hpp"
#include "seen_server.hpp"

namespace quoratectl {

/// Which servers a command needs.
enum class reach : std::uint8_t { given, leader, all };

/// Finds the servers of a cluster, and sends requests to its leader.
class servers {
public:
    /// Makes the request from what the servers have reported.
    using request_maker = std::function<service::cluster_request(std::vector<seen_server> const&)>;

    /// A leader is searched for as long as an election may take. A command waits at most `wait_max`
    /// for its end. The link must outlive this object.
    servers(server_link const& link, std::vector<std::string> const& at,
            std::chrono::seconds wait_max)
        : link_{link},
          book_{at},
          deadline_{steady::now() + wait_max},
          look_until_{std::min(deadline_, steady::now() + std::chrono::seconds{10})} {}

    server_link const& link() const { return link_; }
    steady::time_point deadline() const { return deadline_; }

    /// Asks the given addresses, and then the members that those name. `closely`: see
    /// `server_link::look`.
    sight look(reach wanted, bool closely = false) {
        constexpr int rounds_max = 4;
        sight all;
        std::vector<service::server_address> asked;
        auto round = book_.given();
        for (int i = 0; i < rounds_max && !round.empty(); ++i) {
            look_at(round, closely, all);
            if (i == 0) look_behind_balancers(closely, all);
            asked.insert(asked.end(), round.begin(), round.end());
            if (wanted == reach::given || !all.conflict.empty()) break;
            round = next_round(wanted, all, asked);
        }
        return all;
    }

    /// Looks for all members, but waits only briefly for each, so it may miss a distant server.
    sight glance() {
        is_hurried_ = true;
        auto seen = look(reach::all);
        is_hurried_ = false;
        return seen;
    }

    /// Sends the request once, to this server.
    answer ask(seen_server const& server, service::cluster_request const& request) const {
        // A server waits 5 s for a new member to answer. This waits longer, because the server's
        // refusal is more useful than a timeout.
        constexpr std::chrono::milliseconds least{10'000};
        auto const left =
            std::chrono::duration_cast<std::chrono::milliseconds>(deadline_ - steady::now());
        return link_.ask(server, request, std::max(left, least));
    }

    /// Sends the request to the leader. If it was certainly not executed, it is repeated for a
    /// while. If it may have been executed, it is never sent again.
    answer at_leader(request_maker const& make, reach wanted = reach::leader) {
        return at_leader(make, wanted, look_until_);
    }

    /// The same for a request that changes nothing. If there is no leader for two elections, or if
    /// it dies before it answers, any other server is asked, and `why_no_leader` is set.
    answer read(request_maker const& make, std::string& why_no_leader) {
        using enum answer::kind;
        auto const soon = std::min(look_until_, steady::now() + std::chrono::seconds{3});
        auto first = at_leader(make, reach::leader, soon);
        if (first.what != try_again && first.what != unknown) return first;
        auto const seen = look(reach::all).servers;
        for (auto const& server : seen) {
            auto other = ask(server, make(seen));
            if (other.what != done) continue;
            why_no_leader = first.text;
            return other;
        }
        return at_leader(make);
    }

private:
    answer at_leader(request_maker const& make, reach wanted, steady::time_point until) {
        // If no server is there at all, a wrong address is more likely than a restart of all.
        auto const anybody_until = std::min(until, steady::now() + std::chrono::seconds{2});
        for (;;) {
            auto const seen = look(wanted);
            if (!seen.conflict.empty()) return {answer::kind::refused, seen.conflict};
            auto const* const leader = leader_of(seen.servers);
            auto last = leader ? ask(*leader, make(seen.servers))
                               : answer{answer::kind::try_again, why_no_leader(seen)};
            auto const end = seen.servers.empty() ? anybody_until : until;
            if (last.what != answer::kind::try_again || end <= steady::now()) return last;
            if (!leader && is_locked_out(seen)) return last;
            std::this_thread::sleep_for(std::chrono::milliseconds{100});
        }
    }

    /// Asks all at once, so that servers that are down cost one timeout together.
    void look_at(std::vector<service::server_address> const& round, bool closely, sight& all) {
        // If the system grants no thread, they are asked one after the other.
        constexpr auto how = std::launch::async | std::launch::deferred;
        std::chrono::milliseconds const patience{is_hurried_ ? 500 : closely ? 900 : 2000};
        std::vector<std::future<sighting>> pending;
        pending.reserve(round.size());
        for (auto const& at : round)
            pending.push_back(
                std::async(how, [&, this] { return link_.look(at, patience, closely); }));
        for (std::size_t i = 0; i < round.size(); ++i) record(round[i], pending[i].get(), all);
        for (auto const& s : all.servers) learn_from(s, false);
        if (auto const* const leader = leader_of(all.servers)) learn_from(*leader, true);
    }

    /// Also asks the other servers to which the given addresses lead.
    void look_behind_balancers(bool closely, sight& all) {
        if (!link_.list || !all.conflict.empty()) return;
        std::vector<service::server_address> round;
        for (auto const& first : all.servers) {
            if (has_own_address(first, all)) continue;
            for (auto const id : link_.list(first.at))
                if (std::ranges::count(all.servers, id, &seen_server::id) == 0 &&
                    std::ranges::count(round, id, &service::server_address::pinned) == 0)
                    round.push_back({first.at.text, {}, id});
        }
        if (round.empty()) return;
        // At the same time, requests would disturb each other's turns at the balancer.
        for (auto const& at : round) look_at({at}, closely, all);
        std::ranges::stable_sort(all.servers, {}, &seen_server::id);
    }
    /// Whether the members know the address as that of this server alone.
    static bool has_own_address(seen_server const& server, sight const& all) {
        bool is_own = false;
        for (auto const& s : all.servers) {
            if (!s.members) continue;
            for (auto const& m : s.members->members) {
                if (m.admin_address != server.at.text) continue;
                if (m.id != server.id) return false;
                is_own = true;
            }
        }
        return is_own;
    }

    void record(service::server_address const& at, sighting found, sight& all) {
        auto const prefix = at.is_learned() ? node_name(at.node) + ": " : "";
        if (auto const* const absent = std::get_if<absence>(&found)) {
            if (absent->lacks_group && at.pinned) return;
            all.missing.push_back(prefix + printable_utf8(absent->text));
            if (absent->is_denied) all.denied.push_back(at);
            return;
        }
        auto& server = std::get<seen_server>(found);
        server.at = at;
        server.at.pinned = server.id;
        auto const check = book_.check(at, server.id, server.cluster);
        if (check == service::server_check::accepted) {
            if (server.cluster && first_member_.empty()) first_member_ = at.text;
            all.servers.push_back(std::move(server));
            return;
        }
        auto const what = check == service::server_check::other_node
                              ? " is " + node_name(server.id) + " instead"
                          : server.cluster ? " belongs to another cluster"
                                           : " belongs to no cluster: it may have lost its disk";
        all.missing.push_back(prefix + at.text + what);
        if (at.is_learned() || !all.conflict.empty()) return;
        all.conflict =
            at.text == first_member_
                ? at.text + " leads to servers of different clusters: check its load balancer"
                : first_member_ + " and " + at.text +
                      " belong to different clusters: put only one cluster in --at. " +
                      link_.texts.second_cluster;
    }

    void learn_from(seen_server const& s, bool is_leader) {
        if (!s.members) return;
        std::vector<service::server_address> named;
        for (auto const& m : s.members->members) named.push_back({m.admin_address, m.id});
        book_.learn(s.cluster, named, is_leader);
    }

    std::vector<service::server_address> next_round(
        reach wanted, sight const& all, std::vector<service::server_address> const& asked) const {
        std::vector<quorate::node_id> reached;
        for (auto const& s : all.servers)
            if (s.cluster) reached.push_back(s.id);
        auto next = book_.learned_except(reached);
        std::erase_if(next, [&](auto const& a) { return std::ranges::count(asked, a) != 0; });
        if (is_hurried_)  // a given address that was silent would cost a second timeout
            std::erase_if(next, [&](auto const& a) {
                return std::ranges::count(asked, a.text, &service::server_address::text) != 0;
            });
        if (wanted == reach::all) return next;
        auto const* const leader = leader_of(all.servers);
        auto const* const informant = informant_of(all.servers);
        if (leader && (!informant || informant->term <= leader->term)) return {};
        // The other members are asked only if the leader is not found, since they may be silent.
        for (auto const& a : next)
            if (informant && a.node == informant->leader) return {a};
        return next;
    }

    /// Whether the credentials keep this tool from the leader, so that waiting is of no use.
    bool is_locked_out(sight const& seen) const {
        if (seen.servers.empty()) return seen.denied.size() == seen.missing.size();
        auto const* const informant = informant_of(seen.servers);
        return informant && std::ranges::count(seen.denied, informant->leader,
                                               &service::server_address::node) != 0;
    }

    std::string why_no_leader(sight const& seen) const {
        auto const& texts = link_.texts;
        auto missing = joined(seen.missing, "; ");
        if (seen.servers.empty()) return missing + (is_locked_out(seen) ? "" : texts.no_server);
        if (!missing.empty()) missing.insert(0, "; ");
        if (auto const* const s = informant_of(seen.servers))
            return node_name(s->id) + " reports that " + node_name(s->leader) + " is the leader" +
                   texts.leader_unseen + missing;
        std::string notes;
        for (auto const& s : seen.servers)
            if (!s.note.empty())
                notes += "\n  " + node_name(s.id) + " reports: " + printable_utf8(s.note);
        if (std::ranges::all_of(seen.servers, &seen_server::waits))
            return texts.no_cluster + missing + notes;
        if (auto const waiting = waiting_text(seen.servers); !waiting.empty())
            notes += "\n" + waiting;
        return "no leader is known to the servers that respond (" +
               std::to_string(seen.servers.size()) +
               "); a quorum of the members must be running and able to reach each other (if a site "
               "is lost, see doc/site_loss.md)" +
               missing + notes;
    }

    server_link const& link_;
    service::address_book book_;
    std::string first_member_;  ///< the address from which the book has its cluster
    steady::time_point deadline_;
    steady::time_point look_until_;
    bool is_hurried_ = false;
};

/// Adds the store at the new address to a request to replace a member. The server there reports its
/// own store, if it was asked, and if it waits or is a member of this cluster.
inline service::cluster_request with_store(service::cluster_request r,
                                           std::vector<seen_server> const& seen) {
    if (r.verb != service::cluster_verb::replace || r.store) return r;
    auto const* const leader = leader_of(seen);
    for (auto const& s : seen) {
        bool const is_member = leader && s.cluster == leader->cluster && s.runs();
        if (s.address != r.address || s.id != r.id || (!s.waits() && !is_member)) continue;
        r.store = s.store;
        break;
    }
    return r;
}

}  // namespace quoratectl

#endif
