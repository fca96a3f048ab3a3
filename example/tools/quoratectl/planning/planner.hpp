// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_PLANNING_PLANNER_HPP
#define QUORATE_EXAMPLE_QUORATECTL_PLANNING_PLANNER_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/hosting/detail/placement.hpp>
#include <quorate/known_types.hpp>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/service/detail/admin/program_versions.hpp>
#include <string>
#include <utility>
#include <vector>
#include "drops.hpp"
#include "leaders.hpp"
#include "plan.hpp"
#include "request.hpp"
#include "survey.hpp"
#include "voters.hpp"

/// Decides what is left to do for an operator's request, from what the hosts report. Pure.
namespace quorate::inline v1::service::planning {

class planner {
public:
    static constexpr std::size_t replicas_default = 3;

    /// The arguments must outlive this object.
    planner(host_request const& request, survey const& seen, placements const& earlier)
        : request_{request}, seen_{seen}, earlier_{earlier} {
        for (auto const& [id, host] : seen.hosts) load_[id] = host.groups;
        for (auto const& each : seen.groups) selected_ += is_selected(each.first) ? 1U : 0U;
    }

    /// Precondition: the request is a change or a backup.
    host_plan run() && {
        plan_.refusal = check_hosts();
        if (plan_.refusal.why.empty()) plan_.refusal = check_leaders();
        if (plan_.refusal.why.empty()) plan_.refusal = check_request();
        if (!plan_.refusal.why.empty()) return std::move(plan_);
        if (is(host_verb::create)) {
            for (group_id g; (g = request_.groups.next(g));) create(g);
            return std::move(plan_);
        }
        for (auto const& [g, group] : seen_.groups)
            if (is_selected(g)) change(g, group);
        if (is(host_verb::add) || is(host_verb::move) || is(host_verb::upgrade) ||
            host_verb::remove <= request_.verb)
            report_unknown_groups();
        if (seen_.live) report_unseen_groups(*seen_.live);
        if (!is(host_verb::drop))
            for (auto& s : plan_.steps) s.hint = quorum_hint(seen_.groups.at(s.group));
        // Requests to groups without a leader may wait, and must not hold up the others.
        std::ranges::sort(plan_.steps, {}, [&](step const& s) {
            return std::pair{!seen_.groups.at(s.group).guide().leader, s.group};
        });
        return std::move(plan_);
    }

private:
    bool is(host_verb verb) const { return request_.verb == verb; }
    bool is_selected(group_id g) const {
        return request_.groups.contains(g) && !request_.except.contains(g) &&
               (!seen_.live || seen_.live->contains(g));
    }
    /// An obstacle that a missing host might remove by answering.
    obstacle unless_missing(group_id g, std::string why) const {
        return {g, std::move(why), seen_.missing.empty()};
    }

    // ---- the request as a whole

    obstacle check_hosts() const {
        if (!seen_.refusal.empty()) return {{}, seen_.refusal, true};
        if (seen_.hosts.empty()) return {{}, missing_text(seen_)};
        auto needed = request_.hosts;
        if (is(host_verb::priority) && is_member(needed)) needed.clear();  // it may be down
        if (is(host_verb::drain)) needed.push_back(request_.from);
        for (auto const id : needed) {
            if (seen_.hosts.contains(id)) continue;
            auto const known = std::ranges::find(seen_.missing, id, &missing_host::id);
            if (known != seen_.missing.end())
                return {{},
                        missing_text(*known) +
                            (id == request_.from ? "; if it is lost, use 'replace'" : "")};
            auto const why = host_name(id) + " was not found: add its address to --at";
            return unless_missing({},
                                  seen_.missing.empty() ? why : why + "; " + missing_text(seen_));
        }
        return {};
    }
    bool is_member(std::vector<node_id> const& hosts) const {
        return !hosts.empty() && std::ranges::any_of(seen_.groups, [&](auto const& each) {
            return each.second.guide().has_member(hosts.front());
        });
    }

    /// The hosts may be those of two stores, such as an original and its restored backup.
    obstacle check_leaders() const {
        if (!needs_all_groups(request_.verb)) return {};
        for (auto const& [g, group] : seen_.groups)
            if (group.has_two_leaders() && group.rival())
                return {{},
                        "group " + std::to_string(g.value) + " has two leaders, because " +
                            rivalry_text(group),
                        true};
        return {};
    }
    obstacle check_request() const {
        // Each would repeat its own change after the other's.
        if (request_.from && !is(host_verb::drop) && seen_.is_piloted())
            return {{},
                    "the catalog's autopilot places the replicas, and may undo this: use 'drain', "
                    "'gone' or 'replicas', or first run 'autopilot pause'",
                    true};
        if (seen_.live && seen_.live->count() != 0) return {};
        if (request_.force) return {};
        if (is(host_verb::upgrade))
            if (auto why = why_not_upgradable(programs_in(seen_), "host"); !why.empty())
                return {{}, std::move(why), true};
        auto const lost = seen_.hosts.find(request_.from);
        if (is(host_verb::replace) && lost != seen_.hosts.end() && lost->second.groups != 0)
            return {{},
                    host_name(request_.from) +
                        " is not lost, but runs and has replicas: use 'drain' instead",
                    true};
        if ((is(host_verb::create) || is(host_verb::backup)) && !seen_.missing.empty())
            return {
                {},
                "cannot tell which groups exist: " + missing_text(seen_) + outdated_hint() +
                    (is(host_verb::backup) ? "; the backup would lack any group that exists only "
                                             "there: start what is missing, or append 'force'"
                                           : "; start what is missing, or append 'force' if no "
                                             "group exists only there")};
        if (is(host_verb::backup) && seen_.groups.empty())
            return {
                {}, "no group was found: check --at, or append 'force' for an empty backup", true};
        bool const deletes = is(host_verb::destroy) || is(host_verb::drop);
        if (!deletes || request_.plan || request_.groups.count() == 1 || selected_ == 0) return {};
        return {{}, needs_force_text(selected_), true};
    }
    /// A host with outdated replicas keeps dialing their former members, which then seem missing.
    std::string outdated_hint() const {
        for (auto const& [g, group] : seen_.groups)
            for (auto const& r : group.replicas)
                if (group.is_outdated(r))
                    return "; " + host_name(r.host) +
                           " has outdated replicas, which may name retired hosts: list them with "
                           "'groups trouble', and delete them with 'drop GROUPS'";
        return "";
    }
    /// A range selects the groups that exist. A single number must exist.
    void report_unknown_groups() {
        auto const& ranges = request_.groups.ranges();
        for (auto const& r : ranges)
            if (r.first == r.last && !seen_.groups.contains({r.first}))
                plan_.obstacles.push_back(unless_missing({r.first}, "no host has it"));
        if (selected_ == 0 && plan_.obstacles.empty() && !is(host_verb::upgrade) &&
            !is(host_verb::open))
            plan_.refusal = unless_missing({}, "no host has any of these groups");
    }

    void report_unseen_groups(group_set const& live) {
        for (group_id g; (g = live.next(g));)
            if (is_selected(g) && !seen_.groups.contains(g))
                plan_.wait(g, "the catalog lists it, but no host that answers has a replica");
    }

    // ---- placement

    /// Adds the best of `hosts` to the step's new ones, until there are `count`. False if too few
    /// have room.
    bool place(std::vector<node_id> const& hosts, std::size_t count, step& s) {
        auto& chosen = s.to;
        auto const describe = [&](node_id id) {
            return hosting::candidate{id,
                                      load_[id],
                                      {},
                                      seen_.is_witness(id),
                                      hosting::machine_of(seen_.hosts.at(id).address)};
        };
        std::vector<hosting::candidate> taken;
        for (auto const id : s.from ? seen_.groups.at(s.group).guide().voters() : chosen)
            if (id != s.from && seen_.hosts.contains(id)) taken.push_back(describe(id));
        std::vector<hosting::candidate> candidates;
        for (auto const id : hosts)
            if (std::ranges::count(chosen, id) == 0 && why_unfit(id).empty())
                candidates.push_back(describe(id));
        auto const needed = count - std::min(count, chosen.size());
        if (candidates.size() < needed) return false;
        for (auto const id :
             hosting::choose_hosts(s.group, std::move(candidates), needed, std::move(taken))) {
            chosen.push_back(id);
            ++load_[id];
        }
        std::ranges::sort(chosen);
        return true;
    }
    /// Why a host cannot get another replica; empty if it can.
    std::string why_unfit(node_id id) const {
        auto const& host = seen_.hosts.at(id);
        if (host.groups_max <= load_.at(id))
            return host_name(id) + " is full: raise its limit on groups (groups_max)";
        if (host.is_full)
            return host_name(id) + " is full: free disk space, or raise its live_bytes_max";
        return why_unreachable(id);
    }
    std::string why_unreachable(node_id id) const {
        if (is_dialable(seen_.hosts.at(id).address)) return "";
        return host_name(id) +
               " advertises no usable peer address: configure one (transport.advertise)";
    }
    /// The hosts that the request names, or else all.
    std::vector<node_id> allowed_hosts() const {
        auto ids = request_.hosts;
        if (ids.empty())
            for (auto const& each : seen_.hosts) ids.push_back(each.first);
        return ids;
    }
    std::vector<node_id> in_role(std::vector<node_id> ids, bool is_witness) const {
        std::erase_if(ids, [&](node_id id) { return seen_.is_witness(id) != is_witness; });
        return ids;
    }
    void report_no_room(group_id g, std::vector<node_id> const& candidates, std::string why) {
        for (auto const id : candidates)
            if (auto unfit = why_unfit(id); !unfit.empty()) why = std::move(unfit);
        // With `force`, a creation does without the missing hosts.
        if (is(host_verb::create) && request_.force) return plan_.refuse(g, std::move(why));
        plan_.obstacles.push_back(unless_missing(g, std::move(why)));
    }
    /// Repeats the choice of an earlier step; false if there was none.
    bool repeat(step s) {
        auto const found = earlier_.find(s.group);
        if (found == earlier_.end()) return false;
        s.to = found->second;
        auto const gone =
            std::ranges::find_if(s.to, [&](node_id id) { return !seen_.hosts.contains(id); });
        if (gone != s.to.end()) plan_.wait(s.group, host_name(*gone) + " does not answer");
        else add_placed(std::move(s));
        return true;
    }
    void add_placed(step s) {
        // Creating a group at its preferred leader saves a transfer of leadership.
        if (s.kind == step_kind::create) {
            auto const servers = in_role(s.to, false);
            if (2 * servers.size() <= s.to.size())  // (rule: data-decides-alone)
                return plan_.refuse(s.group, "the servers would not be a majority of " +
                                                 hosts_name(s.to) +
                                                 ": use more servers than witnesses");
            s.at = {preferred_leader(s.group, servers)};
        } else if (bool const is_witness = seen_.is_witness(s.to.front());
                   is_witness != seen_.groups.at(s.group).guide().has_witness(s.from)) {
            s.new_role_is_witness = is_witness;
        }
        plan_.steps.push_back(std::move(s));
    }

    // ---- one group

    void create(group_id g) {
        step s{step_kind::create, g};
        if (auto const found = seen_.groups.find(g); found != seen_.groups.end()) {
            auto const& group = found->second;
            if (!std::ranges::all_of(group.replicas, &seen_replica::is_empty))
                return check_existing(g, group);
            // Their creator may still be at work. Other members would make a second group.
            for (auto const& r : group.replicas) s.to.push_back(r.host);
        }
        if (repeat(s)) return;
        auto const& named = request_.hosts;
        if (!named.empty() && !std::ranges::includes(named, s.to))
            return plan_.refuse(g, "an earlier 'create' has begun it on " + hosts_name(s.to) +
                                       ": list those after 'on' too, or first run 'drop " +
                                       std::to_string(g.value) + "'");
        // A witness must not take the place of a server that is only full.
        auto candidates = in_role(allowed_hosts(), false);
        if (!named.empty() || candidates.size() < replicas_default) candidates = allowed_hosts();
        if (place(candidates, named.empty() ? replicas_default : named.size(), s))
            return add_placed(std::move(s));
        report_no_room(g, candidates,
                       "fewer than three hosts were found: add more to --at, or name the hosts, as "
                       "in 'create GROUPS on 1,2'");
    }
    void check_existing(group_id g, seen_group const& group) {
        auto const& guide = group.guide();
        if (group.rival()) return plan_.refuse(g, rivalry_text(group));
        if (!guide.leads) return plan_.wait(g, "it exists already, but " + why_leaderless(group));
        if (!request_.hosts.empty() && !std::ranges::is_permutation(request_.hosts, guide.members))
            return plan_.refuse(g, "it exists already, on " + hosts_name(guide.members) +
                                       "; 'move' and 'add' change its hosts");
        if (guide.commit == 0) return plan_.wait(g, "it is still being created");
        ++plan_.unchanged;
    }
    static std::string why_leaderless(seen_group const& group) {
        auto const& worst = group.worst();
        return "it has no leader" + (worst.trouble.empty() ? "" : "; " + trouble_text(worst)) +
               quorum_hint(group);
    }
    /// Advice to append if half of the voters were not seen; otherwise empty. It assumes a
    /// majority, so it must decide nothing.
    static std::string quorum_hint(seen_group const& group) {
        auto absent = group.guide().voters();
        auto const voters = absent.size();
        std::erase_if(absent, [&](node_id id) { return group.on(id); });
        if (absent.empty() || 2 * absent.size() < voters || group.guide().is_abandoned()) return "";
        return "; it may have no quorum without " + hosts_name(absent) +
               ": if that is permanent, see \"Backup and recovery\" in doc/groups_operation.md";
    }
    /// Whether all replicas are orphans, and too few to elect a leader.
    static bool has_only_orphans(seen_group const& group) {
        auto const voters = group.guide().voters().size();
        return std::ranges::all_of(group.replicas,
                                   [](auto const& r) { return r.trouble == "orphan"; }) &&
               (voters == 0 || 2 * group.replicas.size() <= voters);
    }

    void change(group_id g, seen_group const& group) {
        bool const moves = static_cast<bool>(request_.from);
        if (is(host_verb::drop) && !moves) return plan_drop(request_, seen_, g, plan_);
        auto const& guide = group.guide();
        if (moves && !group.on(request_.from) && !guide.has_member(request_.from)) {
            if (guide.members.empty() && !is(host_verb::drain))
                return plan_.wait(g, "its members are unknown, because " + why_leaderless(group));
            return check_moved(g, guide);
        }
        if (group.rival()) return plan_.refuse(g, rivalry_text(group));
        if (is(host_verb::priority) || is(host_verb::transfer)) return choose_leader(g, group);
        if (is(host_verb::destroy) && has_only_orphans(group)) {
            if (!seen_.missing.empty())
                return plan_.wait(
                    g,
                    "only leftover replicas (orphans) were found, but a missing host may "
                    "still run it: start that host");
            return plan_.refuse(g,
                                "only leftover replicas (orphans) remain: delete them with 'drop " +
                                    request_.groups.text() + " force'");
        }
        if (is(host_verb::address) && !guide.members.empty() && !has_old_address(guide)) {
            plan_.unchanged += guide.has_member(request_.hosts.front()) ? 1U : 0U;
            return;
        }
        if (!guide.runs() || guide.is_abandoned() || guide.has_witness(guide.host))
            return plan_.wait(g, why_leaderless(group));
        // A replica that knows no leader is asked too, because that may start an election.
        if (moves) return move(g, group);
        if (is(host_verb::add)) return add(g, guide);
        if (is(host_verb::upgrade)) return upgrade(g, group);
        if (is(host_verb::open)) return open(g, guide);
        if (is(host_verb::backup)) return back_up(g, group);
        if (is(host_verb::address)) return update_address(g, guide);
        destroy(g, group);
    }

    void choose_leader(group_id g, seen_group const& group) {
        auto const& guide = group.guide();
        auto const is_outside = [&](node_id id) { return !guide.has_member(id); };
        if (!guide.members.empty() && std::ranges::any_of(request_.hosts, is_outside)) {
            if (request_.groups.count() != 1 || request_.is_away) ++plan_.unchanged;
            else plan_.refuse(g, hosts_name(request_.hosts) + " is not a member of it");
        } else if (!guide.leads) {
            plan_.wait(g, why_leaderless(group));
        } else if (is(host_verb::priority)) {
            plan_priority(request_, g, guide, plan_);
        } else {
            plan_transfer(request_, g, guide, plan_);
        }
    }

    /// Former members delete their replicas first. Afterwards, nobody could tell them to.
    void destroy(group_id g, seen_group const& group) {
        auto const& guide = group.guide();
        for (auto const& r : group.replicas)
            if (!request_.plan && !guide.members.empty() && !guide.has_member(r.host) &&
                r.cluster == guide.cluster && can_delete(r))
                return await_removal(g, group, r);
        plan_.steps.push_back({step_kind::destroy, g, {guide.host}});
    }

    bool has_old_address(seen_replica const& guide) const {
        auto const at = guide.addresses.find(request_.hosts.front());
        return at != guide.addresses.end() && at->second != seen_.hosts.at(at->first).address;
    }
    void update_address(group_id g, seen_replica const& guide) {
        auto const id = request_.hosts.front();
        if (auto why = why_unreachable(id); !why.empty()) return plan_.refuse(g, std::move(why));
        if (guide.members.empty()) return plan_.wait(g, "its members are unknown");
        plan_.steps.push_back({step_kind::address, g, {guide.host}, {}, {id}, request_.force});
    }

    void add(group_id g, seen_replica const& guide) {
        if (guide.is_changing && guide.leads)
            return plan_.wait(g, "a membership change is unfinished");
        step s{.kind = step_kind::add,
               .group = g,
               .at = {guide.host},
               .to = request_.hosts,
               .edits = edits_to_add(g, guide, request_.hosts, seen_)};
        if (s.edits.empty()) {
            if (guide.is_changing) plan_.wait(g, "a membership change is unfinished");
            else ++plan_.unchanged;
            return;
        }
        for (auto const id : s.to)
            if (auto why = why_unfit(id); !why.empty() && !guide.has_member(id))
                return plan_.refuse(g, std::move(why));
        for (auto& edit : s.edits) {
            edit.force = request_.force;
            if (edit.verb != cluster_verb::add) continue;
            edit.address = seen_.hosts.at(edit.id).address;
            ++load_[edit.id];
        }
        plan_.steps.push_back(std::move(s));
    }

    void open(group_id g, seen_replica const& guide) {
        if (!guide.is_pending) return void(++plan_.unchanged);
        if (guide.is_changing) return plan_.wait(g, "a membership change is unfinished");
        auto servers = guide.members;
        std::erase_if(servers, [&](node_id id) {
            return guide.has_witness(id) || !seen_.hosts.contains(id);
        });
        step s{.kind = step_kind::open, .group = g, .at = {guide.host}, .to = servers};
        s.edits = {{.verb = cluster_verb::system}};
        s.edits.front().system = "majority of (" + ids_text(servers) + ")";
        s.edits.front().force = request_.force;
        plan_.steps.push_back(std::move(s));
    }

    /// The old host has no replica, and is no member.
    void check_moved(group_id g, seen_replica const& guide) {
        if (is(host_verb::remove)) ++plan_.unchanged;
        if (request_.hosts.size() != 1 || is(host_verb::drain)) return;
        if (guide.has_member(request_.hosts.front()) && guide.is_changing)
            return plan_.wait(g, "a membership change is unfinished");
        if (guide.has_member(request_.hosts.front())) ++plan_.unchanged;
        else if (request_.groups.count() == 1)
            plan_.refuse(g, host_name(request_.from) +
                                " is not a member of it, so there is nothing to move");
    }
    void move(group_id g, seen_group const& group) {
        auto const& guide = group.guide();
        if (!guide.has_member(request_.from)) return finish_move(g, group);
        if (is(host_verb::drop))
            return plan_.wait(g, host_name(request_.from) + " is still a member");
        if (guide.is_changing && guide.leads)
            return plan_.wait(g, "a membership change is unfinished");
        if (is(host_verb::remove)) return remove(g, guide);
        step s{step_kind::move, g, {guide.host}, request_.from, {}, request_.force};
        if (repeat(s)) return;
        auto candidates = allowed_hosts();
        std::erase_if(candidates, [&](node_id id) { return guide.has_member(id); });
        // The number of copies changes only if the operator has named the one new host.
        bool const is_witness = guide.has_witness(request_.from);
        if (request_.hosts.size() != 1 && !candidates.empty()) {
            candidates = in_role(std::move(candidates), is_witness);
            if (candidates.empty())
                return report_no_room(g, {},
                                      std::string{"no other "} +
                                          (is_witness ? "witness" : "server") +
                                          " is free for it: add one to --at, or name one new host "
                                          "to change the role");
        }
        if (place(candidates, 1, s)) return add_placed(std::move(s));
        report_no_room(g, candidates,
                       request_.hosts.empty()
                           ? "every host has a replica of it: add a new host to --at"
                           : "it has a replica on " + hosts_name(request_.hosts) +
                                 " already: choose another host");
    }
    void remove(group_id g, seen_replica const& guide) {
        step s{step_kind::remove, g, {guide.host}, request_.from};
        s.edits = edits_to_remove(g, guide, request_.from);
        for (auto& edit : s.edits) edit.force = request_.force;
        plan_.steps.push_back(std::move(s));
    }

    /// The old host is no member, and still has a replica of this number.
    void finish_move(group_id g, seen_group const& group) {
        auto const& guide = group.guide();
        auto const& old = *group.on(request_.from);
        bool const is_foreign = old.cluster && old.cluster != guide.cluster;
        bool const is_elsewhere =
            request_.hosts.size() == 1 && !guide.has_member(request_.hosts.front());
        if (!is(host_verb::drain) && (is_foreign || is_elsewhere || !can_delete(old)))
            return check_moved(g, guide);
        if (is_foreign && guide.leads && !guide.is_changing)
            return plan_.refuse(
                g, host_name(old.host) +
                       " has a leftover replica of an earlier group with this number; if "
                       "that data is not needed, run 'quoratectl drop " +
                       std::to_string(g.value) + " on " + ids_text({old.host}) +
                       " force', which keeps the other hosts' replicas");
        await_removal(g, group, old);
    }
    /// A host with a hung disk is treated like one that does not respond.
    bool can_delete(seen_replica const& r) const { return !seen_.hosts.at(r.host).is_disk_hung; }
    /// A former member deletes its replica by itself, unless the replica has stopped or cannot
    /// learn of its removal.
    void await_removal(group_id g, seen_group const& group, seen_replica const& old) {
        auto const& guide = group.guide();
        if (!guide.leads) return plan_.wait(g, why_leaderless(group));
        step s{.kind = step_kind::drop,
               .group = g,
               .at = {old.host},
               .is_preparation = is(host_verb::destroy)};
        if (!old.cluster && old.is_abandoned() && deletes_all_copies(s, group, seen_))
            return plan_.refuse(g, host_name(old.host) +
                                       " has a replica that cannot start, and may be the last copy "
                                       "of another group; keep one with 'catalog choose'");
        if (group.is_outdated(old)) s.outdated[old.host] = old.commit;
        // If its former partners have left too, its host takes it for the last copy.
        else if (!guide.is_changing && (old.is_abandoned() || old.is_empty()))
            s.force = (!old.runs() && is_stranded(old, group, seen_)) ||
                      needs_force_at_host(old.host, group, seen_);
        else
            return plan_.wait(g, host_name(old.host) +
                                     " is no longer a member, but has not yet deleted its replica");
        plan_.steps.push_back(std::move(s));
    }

    void upgrade(group_id g, seen_group const& group) {
        auto const& guide = group.guide();
        // A leader of the old version would answer that nothing is left to enable.
        for (auto const& r : group.replicas)
            if (r.runs() && guide.has_member(r.host) && !guide.has_witness(r.host) &&
                r.level_known != guide.level_known)
                return plan_.refuse(
                    g, hosts_name({std::min(guide.host, r.host), std::max(guide.host, r.host)}) +
                           " run different versions: update all hosts first");
        if (levels::covers(guide.level, guide.level_known)) return void(++plan_.unchanged);
        plan_.steps.push_back({.kind = step_kind::upgrade,
                               .group = g,
                               .at = {guide.host},
                               .force = request_.force,
                               .enables = enabled_text(guide.level, guide.level_known)});
    }

    /// Followers come first, in an order that spreads the work.
    void back_up(group_id g, seen_group const& group) {
        auto const& guide = group.guide();
        step s{step_kind::backup, g};
        for (std::size_t i = 0; i < group.replicas.size(); ++i) {
            auto const& r =
                group.replicas[(g.value % group.replicas.size() + i) % group.replicas.size()];
            if (r.runs() && r.leader && r.host != guide.host && r.cluster == guide.cluster &&
                guide.has_member(r.host) && !guide.has_witness(r.host) && r.trouble != "stalled")
                s.at.push_back(r.host);
        }
        s.at.push_back(guide.host);
        plan_.steps.push_back(std::move(s));
    }

    host_request const& request_;
    survey const& seen_;
    placements const& earlier_;
    std::map<node_id, std::uint64_t> load_;  ///< replicas, including the planned ones
    std::uint64_t selected_ = 0;             ///< groups that were seen, and that the request names
    host_plan plan_;
};

inline host_plan plan_of(host_request const& request, survey const& seen,
                         placements const& earlier = {}) {
    return planner{request, seen, earlier}.run();
}

}  // namespace quorate::inline v1::service::planning

#endif
