// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_PLANNING_STOP_CHECK_HPP
#define QUORATE_EXAMPLE_QUORATECTL_PLANNING_STOP_CHECK_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/membership/detail/failure_margin.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/transports/detail/tls_advice.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "survey.hpp"

namespace quorate::inline v1::service::planning {

/// Decides from successive surveys whether a server can be stopped. It counts only voters that
/// have reported in this survey, because a leader takes two election timeouts to miss one. Pure.
class stop_check {
public:
    /// `noun` is "node" or "host".
    stop_check(node_id server, std::string noun) : server_{server}, noun_{std::move(noun)} {}

    /// Why the group would have no caught-up quorum without the server; empty if it would.
    std::string why_unsafe(group_id id, seen_group const& group, survey const& seen) {
        auto const& leader = group.guide();
        auto const* const own = group.on(server_);
        if (own ? own->is_abandoned() || own->is_empty() : !leader.has_member(server_)) return "";
        // A leader that is stopping no longer reports who votes.
        if (!leader.leads || leader.voters().empty()) return "no leader was found";
        // Under load a follower always lags a little, so it need only reach the previous survey.
        auto const goal =
            std::exchange(commits_.try_emplace(id, leader.commit).first->second, leader.commit);
        if (leader.is_changing) return "a membership change is in progress";
        if (!leader.has_voter(server_)) return "";
        std::vector<node_id> fit;
        std::vector<std::string> reasons;
        for (auto const voter : leader.voters()) {
            auto const why = voter == server_ ? "" : why_unfit(voter, group, seen, goal);
            if (why.empty()) fit.push_back(voter);
            else reasons.push_back(name_of(voter) + " " + why);
        }
        // Followers need no link to each other until they have to elect a leader.
        for (auto const from : fit)
            for (auto const to : fit)
                if (from != server_ && to != server_ && seen.lacks_link(from, to))
                    reasons.push_back(name_of(from) + " has no link to " + name_of(to));
        auto const& system = parsed(leader.system);
        if (!system && !leader.may_fail)
            return "its custom quorum system cannot be evaluated: see the status page";
        // Only the leader can evaluate a custom type, but it may still count an unfit voter.
        auto const effect =
            system ? effect_of_stop(*system, leader, fit, seen)
                   : membership::loss_effect{!reasons.empty() || !has(*leader.may_fail, server_),
                                             leader.is_exposed};
        if (!effect.stops_writes) return "";
        if (leader.is_exposed && effect.loses_writes)
            return "the cluster is exposed: wait until the other servers have all writes";
        return reasons.empty() ? "the other voters are too few for a quorum"
                               : joined(reasons, "; ");
    }
    /// Why the server's access files or certificates stand against a restart; empty if they do not.
    std::string why_files_unsafe(survey const& seen) const {
        auto const own = seen.hosts.find(server_);
        if (own == seen.hosts.end()) return "";
        auto const& host = own->second;
        if (host.is_reload_pending)
            return "it has not loaded a changed access file or certificate; wait up to 30 s, or "
                   "send it SIGHUP";
        if (host.reload_error.empty() || only_names_differ(host.reload_error)) return "";
        return "it could not start again, or not serve, with the files that it has failed to "
               "reload: " +
               host.reload_error;
    }
    /// A failed reload that does not stand against a restart, as the end of a sentence, or nothing.
    std::string files_note(survey const& seen) const {
        auto const own = seen.hosts.find(server_);
        if (own == seen.hosts.end() || !only_names_differ(own->second.reload_error)) return "";
        return "; note that it will start with a certificate that it has refused to reload: " +
               own->second.reload_error;
    }
    /// If not, the check needs `seen_replica::may_fail`.
    bool can_evaluate(std::string const& system) { return parsed(system).has_value(); }
    /// What `why_unsafe` could not check, as the end of a sentence; usually empty.
    std::string unchecked_text(survey const& seen) const {
        std::vector<node_id> unchecked;
        for (auto const& [id, host] : seen.hosts) {
            auto const votes = [voter = id](auto const& g) {
                return g.second.guide().has_voter(voter);
            };
            if (!host.reports_links && id != server_ && std::ranges::any_of(seen.groups, votes))
                unchecked.push_back(id);
        }
        if (unchecked.empty()) return "";
        return "; it was not checked whether " + noun_ + (unchecked.size() == 1 ? " " : "s ") +
               ids_text(unchecked) +
               " can connect to the others (the list of members could not be read)";
    }

private:
    /// Only the errors of a `reloader` can be told apart, because each begins with a flag.
    static bool only_names_differ(std::string_view errors) {
        while (errors.starts_with("--")) {
            auto const end = errors.find("; --");
            if (!errors.substr(0, end).ends_with(transports::tls_detail::restart_advice))
                return false;
            if (end == std::string_view::npos) return true;
            errors.remove_prefix(end + 2);
        }
        return false;
    }
    std::string name_of(node_id id) const { return noun_ + " " + std::to_string(id.value); }
    static bool has(std::vector<node_id> const& ids, node_id id) {
        return std::ranges::count(ids, id) != 0;
    }
    membership::loss_effect effect_of_stop(threshold_tree const& system, seen_replica const& leader,
                                           std::vector<node_id> const& fit,
                                           survey const& seen) const {
        auto const slots = [&](std::vector<node_id> const& ids) {
            return slots_where(system, [&](node_id id) { return has(ids, id); });
        };
        membership::voter_facts facts{slots(fit), slots(fit), slots(leader.witnesses)};
        facts.broken_links =
            membership::find_broken_links(facts.any(), [&](std::size_t from, std::size_t to) {
                return seen.lacks_link(system.members()[from], system.members()[to]);
            });
        auto const stopped = slots({server_});
        // If the leader cannot tell who has the newest entry, it may be this server alone.
        if (leader.is_exposed)
            facts.newest =
                leader.newest_on.empty() ? stopped : slots(leader.newest_on) | slots({leader.host});
        return effect_of_loss(system, facts, stopped);
    }
    std::string why_unfit(node_id voter, seen_group const& group, survey const& seen,
                          std::uint64_t goal) const {
        auto const& leader = group.guide();
        auto const* const r = group.on(voter);
        if (!r) return seen.hosts.contains(voter) ? "has no replica" : "cannot be reached";
        auto const& host = seen.hosts.at(voter);
        if (!host.why_not_ready.empty()) return "is not ready: " + host.why_not_ready;
        if (host.is_full) return "is full, so it takes no writes";
        if (!r->runs() || r->cluster != leader.cluster || r->leader != leader.host ||
            !leader.has_voter(voter))
            return "does not follow the leader";
        if (r->trouble == "stalled") return "is stalled: " + r->text;
        // A witness trails by design, and catches up without any data (rule: witness-trails).
        if (leader.has_witness(voter)) return "";
        return r->applied < goal ? "has not caught up" : "";
    }
    /// Parsing checks the quorums, which is slow, and many groups have the same system.
    std::optional<threshold_tree> const& parsed(std::string const& text) {
        auto const [at, is_new] = systems_.try_emplace(text);
        letter_names names;
        if (is_new && threshold_tree::parse(text, names, at->second.emplace())) at->second.reset();
        return at->second;
    }

    node_id server_;
    std::string noun_;
    std::map<group_id, std::uint64_t> commits_;  ///< of the leaders, in the previous survey
    std::map<std::string, std::optional<threshold_tree>> systems_;
};

}  // namespace quorate::inline v1::service::planning

#endif
