// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_MEMBERSHIP_EDIT_HPP
#define QUORATE_SERVICE_ADMIN_MEMBERSHIP_EDIT_HPP

#include <algorithm>
#include <cstddef>
#include <optional>
#include <quorate/codecs/concat.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/driver/rule_keeper.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/preferred_leader.hpp>
#include <quorate/known_types.hpp>
#include <quorate/membership/configuration_text.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/piloting/rule_follower.hpp>
#include <quorate/service/admin/cluster_words.hpp>
#include <quorate/service/admin/hints.hpp>
#include <quorate/service/admin/make_view.hpp>
#include <quorate/service/admin/program_rule.hpp>
#include <quorate/service/admin/program_versions.hpp>
#include <quorate/service/admin/system_text.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::service {

/// Computes the wanted membership from the present one and an operator's request. The result names
/// the configuration that it was made from, so if two operators change the same configuration, only
/// the first succeeds.
///
/// When a voter is added to a majority or removed from it, the result is the majority of the new
/// voters. A cluster that follows the program's rule gets that rule's value instead. For any other
/// system, the operator must give the new system.
template <class Quorum>
class membership_edit {
public:
    /// `now` must outlive this object.
    explicit membership_edit(membership_report<Quorum> const& now, admin_hints hints = {},
                             program_rule<Quorum> program = {})
        : now_{now},
          hints_{std::move(hints)},
          program_{std::move(program)},
          wanted_{now.wanted()},
          is_adjustable_{follower_.applies() || (!sole_voter() && is_majority(wanted_.quorum))} {
        // Here a zone is set only if the request changes it, so a new store gets its own.
        for (wanted_member& m : wanted_.members) m.zone.reset();
    }
    membership_edit(membership_edit const&) = delete;
    membership_edit& operator=(membership_edit const&) = delete;

    /// After success, `wanted()` is the membership to ask for. Errors: change_in_progress,
    /// unknown_node, configuration_invalid.
    failure apply(cluster_request const& r) {
        if (now_.configuration.target)
            return {errc::change_in_progress,
                    "another membership change is in progress; wait until the command 'members' no "
                    "longer shows it"};
        auto bad = edit(r);
        if (bad.empty()) bad = stray(r.zones);
        if (bad.empty()) return {};
        return {is_unknown_ ? errc::unknown_node : errc::configuration_invalid, std::move(bad)};
    }

    wanted_membership<Quorum> const& wanted() const { return wanted_; }
    /// Whether the same request may succeed soon: the request is in order, but first the leader has
    /// to meet a server, or to see that one no longer answers.
    bool may_be_possible_soon() const { return missed_; }
    /// Whether the membership is already as requested; note() says what it is.
    bool is_done() const { return is_done_; }
    /// Whether the request's server must answer first: the rule needs its zone, or it seems to be a
    /// member already. Then `wanted()` only serves to ask that server; repeat the request with its
    /// `announced_zone`.
    bool needs_zone() const { return needs_zone_; }
    /// The node that has to catch up, for an error.
    std::string const& newcomer() const { return newcomer_; }
    /// What else the operator has to know; empty if nothing.
    std::string const& note() const { return note_; }

private:
    [[gnu::cold]] std::string edit(cluster_request const& r) {
        switch (r.verb) {
            case cluster_verb::add: return add(r);
            case cluster_verb::remove: return remove(r);
            case cluster_verb::replace: return replace(r);
            case cluster_verb::promote: return promote(r);
            case cluster_verb::demote: return demote(r);
            case cluster_verb::system: return change_system(r);
            case cluster_verb::rule: return adopt_rule(r);
            case cluster_verb::address: return change_address(r);
            case cluster_verb::move: return move(r);
            case cluster_verb::priority: return rank(r);
            case cluster_verb::upgrade: return upgrade(r);
            case cluster_verb::zone: return set_zone(r);
            case cluster_verb::spare: return make_spare(r);
            case cluster_verb::pause:
            case cluster_verb::resume: return pause(r);
            case cluster_verb::fall_back:  // see `decide_fallback`
            case cluster_verb::autopilot:
            case cluster_verb::members:
            case cluster_verb::transfer: break;
        }
        return "this command does not change the membership";
    }
    [[gnu::cold]] std::string add(cluster_request const& r) {
        if (find(r.id)) return add_again(r, *reported(r.id));
        if (auto bad = taken(r); !bad.empty()) return bad;
        if ((r.learner || r.spare) && votes(r.id))
            return name(r.id) +
                   " is still listed in the quorum system, so it would vote; add it without " +
                   (r.spare ? "'spare'" : "'learner'") + ", or remove it first";
        bool const witness = r.witness.value_or(false);
        if (witness && r.priority.value_or(0) != 0) return has_no_priority(r.id);
        wanted_.members.push_back({r.id, r.address, {}, r.priority.value_or(0), witness});
        if (r.spare) wanted_.members.back().spare = true;
        if (sole_voter()) return after_adding_to_sole_voter(r);
        if (r.learner || r.spare) return "";
        if (follower_.applies() && !learn_zone(r)) return "";
        if (votes(r.id)) return follow_rule_if_moved(r.id);
        if (is_adjustable_) return with_voter(r.id);
        note_ = name(r.id) +
                " is a learner; to make it a voter, set a quorum system that includes it, with the "
                "command " +
                system_commands();
        return "";
    }
    /// Succeeds only if the member is what the request would have made it.
    [[gnu::cold]] std::string add_again(cluster_request const& r, member_report const& old) {
        bool const is_silent = old.reachable == reachability::no;
        if (old.other_store || old.what.address != r.address || is_silent)
            return name(r.id) + " is a member already" +
                   (is_silent ? ", but does not answer" : "") +
                   "; if it has lost its disk, use the command 'replace'";
        // Without a rule to adjust, `add` makes a learner.
        bool const has_role = r.learner || r.spare ? !votes(r.id) : votes(r.id) || !is_adjustable_;
        if (!has_role || r.spare != is_spare(r.id) ||
            r.witness.value_or(false) != is_witness(old.what.who.store) ||
            r.priority.value_or(old.what.priority) != old.what.priority)
            return name(r.id) +
                   " is a member already, with another role or priority; the command 'members' "
                   "shows them";
        return is_there(r, old);
    }
    /// The last missing voter of the pending system puts that system into effect.
    [[gnu::cold]] std::string after_adding_to_sole_voter(cluster_request const& r) {
        auto const is_member = [&](node_id id) { return find(id) != nullptr; };
        auto const& pending = wanted_.quorum.members();
        if (std::ranges::empty(pending) || !std::ranges::all_of(pending, is_member))
            note_ = pending_note();
        else if ((r.learner || r.spare) && std::ranges::count(pending, r.id) != 0)
            return name(r.id) + " is the last missing voter of the pending system " +
                   system_text(wanted_.quorum) + ", so it would vote; add it without " +
                   (r.spare ? "'spare'" : "'learner'") + ", or with another ID";
        return "";
    }
    [[gnu::cold]] std::string pending_note() const {
        std::vector<node_id> missing;
        for (node_id const id : wanted_.quorum.members())
            if (std::ranges::count(wanted_.members, id, &wanted_member::id) == 0)
                missing.push_back(id);
        bool const awaits = !missing.empty() && id_list::make(wanted_.quorum.members());
        return codecs::concat(
            {"the cluster serves no clients until ",
             awaits ? "the nodes " + membership::ids_text(missing) + " are members, or " : "",
             "you name its voters with the command ", system_commands()});
    }
    std::string remove(cluster_request const& r) {
        if (!find(r.id) && !votes(r.id))
            return had_other_store(r.id) ? done(name(r.id) + " was removed already")
                                         : unknown(r.id);
        if (votes(r.id) && !is_adjustable_) return needs_system(r.id);
        std::erase_if(wanted_.members, [&](auto const& m) { return m.id == r.id; });
        return votes(r.id) ? without_voter(r.id) : "";
    }
    /// The seat may be vacant already, if an earlier attempt did not complete.
    [[gnu::cold]] std::string replace(cluster_request const& r) {
        if (!find(r.id) && !votes(r.id)) return unknown(r.id);
        if (auto bad = taken(r); !bad.empty()) return bad;
        auto store = r.store;
        auto const* const old = reported(r.id);
        bool const witness = r.witness.value_or(is_witness(old ? old->what.who.store : store));
        if (old) {
            auto const met = old->what.address == r.address ? old->other_store : std::nullopt;
            if (!store) store = met.value_or(store);
            // The request is repeated if the member has been replaced, and answers at this address.
            if (!store && had_other_store(r.id) && old->what.address == r.address &&
                old->reachable == reachability::yes)
                store = old->what.who.store;
            if (store && store == old->what.who.store) {
                if (!r.plan)
                    return is_witness(store) == witness ? is_there(r, *old)
                                                        : has_other_role(r, witness);
                store = {};  // of a plan before the disk is lost
            }
            if (auto bad = taken(store); !bad.empty()) return bad;
            if (auto bad = stays(r, *old, store, met, witness);
                !bad.empty() && !(r.force && store)) {
                if (!r.plan) return bad;
                if (!store) note_ = bad;
            }
        }
        if (auto bad = taken(store); !bad.empty()) return bad;
        missed_ = false;
        if (store && is_witness(store) != witness) return has_other_role(r, witness);
        // Whichever store it is, the steps are the same.
        if (!store && r.plan) store = {witness ? witness_mark : 1, 1};
        newcomer_ = name(r.id) + (store ? " with " + text_of(store) : "");
        auto* m = find(r.id);
        if (!m) m = &wanted_.members.emplace_back(wanted_member{r.id, {}, {}, 0});
        m->address = r.address;
        m->store = store;
        set_role(*m, witness);
        wanted_.force = r.force && store;
        if (!follower_.applies() || !votes(r.id) || wanted_.force || !learn_zone(r)) return "";
        return follow_rule_if_moved(r.id);
    }
    static void set_role(wanted_member& m, bool witness) {
        m.witness = witness;
        if (witness) m.priority = 0;
    }
    [[gnu::cold]] std::string is_there(cluster_request const& r, member_report const& old) {
        auto const text = name(r.id) + " is a member already, with " + text_of(old.what.who.store);
        if (old.what.address != r.address)
            return text + ", at " + old.what.address +
                   ": to change its address, use the command 'address'";
        if (old.reachable != reachability::yes) {
            missed_ = old.reachable == reachability::unknown;
            return text + (missed_ ? ", but has not answered yet" : ", but it does not answer") +
                   (r.verb == cluster_verb::replace ? ": start it instead of replacing it"
                                                    : ": check that it runs");
        }
        // `reachable` outlasts a quick wipe (rule: asked-before-admitted).
        find(r.id)->store = old.what.who.store;
        return now_.committed && must_ask(r) ? "" : done(text + ", and it answers");
    }
    bool must_ask(cluster_request const& r) {
        needs_zone_ = !r.plan && !r.announced_zone;
        return needs_zone_;
    }
    /// The membership is as requested. That counts only once it is committed.
    [[gnu::cold]] std::string done(std::string const& state) {
        missed_ = !now_.committed;
        if (missed_) return "the last change is not committed yet; try again";
        note_ = state + ": nothing was done";
        is_done_ = true;
        return "";
    }
    /// Whether a store with this ID was removed or replaced. Without that, the ID may be a typo.
    bool had_other_store(node_id id) const {
        return std::ranges::count(*now_.former_members, id, &member_id::id) != 0;
    }
    /// Why the member's present store keeps its seat for now; empty if it does not. If the new
    /// store has answered at the member's own address, it has taken the old one's place.
    [[gnu::cold]] std::string stays(cluster_request const& r, member_report const& old,
                                    incarnation store, std::optional<incarnation> met,
                                    bool witness) {
        if (store && store == met) return "";
        if (store && met)
            return "the server at " + r.address + " has " + text_of(*met) +
                   ", not the given store: check the address and the store ID";
        bool const may_live = old.reachable != reachability::no;
        missed_ = !store || may_live;
        if (may_live)
            return name(r.id) + " is a member already, with " + text_of(old.what.who.store) +
                   (old.reachable == reachability::yes ? ", and answered a moment ago"
                                                       : ", and may answer yet") +
                   ", so it was not replaced: stop it first" + (store ? ", or use 'force'" : "");
        if (store) return "";
        auto const start =
            hints_.program.empty()
                ? hints_.join
                : hints_.program + " --id " + std::to_string(r.id.value) + " " + hints_.join;
        return "the leader has found no new server for " + name(r.id) + " at " + r.address +
               "; start one there: " + start + (witness ? ", as a witness" : "") +
               ", with an empty directory; " + hints_.status +
               " of that server shows its store ID: pass it as 'store'";
    }
    std::string promote(cluster_request const& r) {
        if (!find(r.id)) return unknown(r.id);
        if (votes(r.id)) return done(name(r.id) + " is a voter already");
        return is_adjustable_ ? with_voter(r.id) : needs_system(r.id);
    }
    std::string demote(cluster_request const& r) {
        if (!find(r.id)) return unknown(r.id);
        if (votes(r.id)) return is_adjustable_ ? without_voter(r.id) : needs_system(r.id);
        if (!is_spare(r.id)) return done(name(r.id) + " is a learner already");
        find(r.id)->spare = false;
        return "";
    }
    std::string make_spare(cluster_request const& r) {
        auto* m = find(r.id);
        if (!m) return unknown(r.id);
        if (votes(r.id))
            return name(r.id) + " is a voter: first make it a learner, with the command " +
                   (is_adjustable_ ? "'demote'" : system_commands());
        m->spare = true;
        return "";
    }
    std::string set_zone(cluster_request const& r) {
        auto* m = find(r.id);
        if (!m) return unknown(r.id);
        m->zone = r.zone;
        note_ = name(r.id) + (r.plan ? " would be in " : " is now in ") +
                (r.zone.empty() ? "no zone" : "zone " + r.zone);
        if (auto const& own = reported(r.id)->announced_zone; !own.empty() && own != r.zone)
            note_ +=
                "; but it announces zone " + own +
                (driver::depends_on_zone(program_.rule, now_.configuration.current, r.id, r.zone)
                     ? ": change its --zone before it starts again"
                     : ", which a running autopilot stores again: also change its --zone");
        if (!follower_.applies() || !votes(r.id)) return "";
        auto const bad = follow_rule_if_moved(r.id);
        if (!bad.empty()) wanted_.source = system_source::given;
        return bad.empty() || r.force ? "" : bad + "; 'force' stores the zone and keeps the system";
    }
    std::string pause(cluster_request const& r) {
        bool const pauses = r.verb == cluster_verb::pause;
        wanted_.autopilot_paused = pauses;
        note_ = std::string{r.plan ? "the autopilot would be " : "the autopilot is "} +
                (pauses ? "paused until it is resumed, even after a restart" : "no longer paused");
        return "";
    }
    [[gnu::cold]] std::string change_system(cluster_request const& r) {
        if (auto bad = read_system(r.system, wanted_.quorum, hints_); !bad.empty()) return bad;
        return check_new_system();
    }
    [[gnu::cold]] std::string adopt_rule(cluster_request const& r) {
        if (!program_.rule && !program_.first_quorum)
            return "this program names no quorum rule: set a system with the command 'system'";
        if (sole_voter() && r.voters.empty())
            return name(sole_voter()) + " votes alone: name the new voters, as in 'rule 1 2 3'";
        auto const ids = r.voters.empty() ? voters() : r.voters;
        for (auto id : ids)
            if (!find(id)) return name(id) + " is not a member: add it as a learner first";
        auto const all = new_voters(ids, true);
        auto value = program_.rule ? follower_.value_for(all) : program_.first_quorum(all);
        if (!value.system) return value.why_not;
        wanted_.quorum = std::move(*value.system);
        store_zones(all);
        return check_new_system();
    }
    [[gnu::cold]] std::string check_new_system() {
        for (auto id : wanted_.quorum.members())
            if (!find(id)) return name(id) + " is not a member: add it as a learner first";
        auto const& next = wanted_.quorum.members();
        std::string gone;
        for (auto id : voters())
            if (std::find(next.begin(), next.end(), id) == next.end())
                gone += (gone.empty() ? "" : ", ") + std::to_string(id.value);
        if (!gone.empty()) note_ = "these nodes become learners: " + gone;
        wanted_.source = system_source::given;
        if (sole_voter()) note_way_back();
        return "";
    }
    /// An order ends the return of the voters that a pending cluster awaits.
    [[gnu::cold]] void note_way_back() {
        auto const& awaited = now_.configuration.current.quorum;
        auto const& ids = awaited.members();
        if (!id_list::make(ids) || awaited == wanted_.quorum) return;
        cluster_request back{.verb = cluster_verb::rule};
        back.voters.assign(ids.begin(), ids.end());
        if (program_.rule && std::ranges::is_permutation(ids, wanted_.quorum.members()) &&
            program_.rule.value_for(follower_.voters(back.voters, true)).system)
            return;
        bool const uses_text = !program_.rule && gates_of_system(awaited);
        add_note(
            "the awaited system no longer comes by itself; once its voters are members, set "
            "it with: quoratectl " +
            (uses_text ? "system '" + system_text(awaited) + "'" : to_text(back)));
    }
    /// An interrupted move is stored in the log, so the next leader completes or undoes it. It
    /// never leaves both nodes as members.
    [[gnu::cold]] std::string move(cluster_request const& r) {
        bool const has_from = find(r.id) || votes(r.id);
        if (r.id == r.to)
            return name(r.id) + " cannot take its own place: name another node to move to";
        if (!has_from && !find(r.to)) return unknown(r.id);
        if (!has_from) return done(name(r.to) + " is a member, and " + name(r.id) + " is not");
        if (find(r.to) || votes(r.to))
            return "cannot move from " + name(r.id) + " to " + name(r.to) +
                   ", which is a member already; choose another target, or just remove " +
                   name(r.id);
        bool const is_spread = r.hosted_group && has_spread_priorities(r.hosted_group);
        if (votes(r.id)) {
            auto moved = sole_voter() ? std::nullopt : with_seat_moved(wanted_.quorum, r.id, r.to);
            if (!moved) return needs_system(r.id);
            wanted_.quorum = std::move(*moved);
            wanted_.source = system_source::derived;
        }
        auto* m = find(r.id);
        if (!m) m = &wanted_.members.emplace_back();
        *m = {r.to, r.address, {}, m->priority, m->witness};
        if (is_spare(r.id)) m->spare = true;
        set_role(*m, r.witness.value_or(m->witness));
        if (is_spread) spread_leader(r.hosted_group, wanted_.members, wanted_.quorum);
        newcomer_ = name(r.to);
        return taken(cluster_request{.id = r.to, .address = r.address});
    }
    bool has_spread_priorities(group_id group) const {
        auto spread = wanted_.members;
        spread_leader(group, spread, wanted_.quorum);
        return std::ranges::equal(spread, wanted_.members, {}, &wanted_member::priority,
                                  &wanted_member::priority);
    }
    std::string change_address(cluster_request const& r) {
        auto* m = find(r.id);
        if (!m) return unknown(r.id);
        m->address = r.address;
        note_ = name(r.id) + " is at " + r.address + " now";
        wanted_.force = r.force;
        return taken(r);
    }
    std::string rank(cluster_request const& r) {
        auto* m = find(r.id);
        if (!m) return unknown(r.id);
        m->priority = r.priority.value_or(0);
        if (m->witness && m->priority != 0) return has_no_priority(r.id);
        note_ = name(r.id) + (r.plan ? " would have" : " now has") + " priority " +
                std::to_string(m->priority);
        return "";
    }

    [[gnu::cold]] std::string upgrade(cluster_request const& r) {
        std::vector<member_view> members;
        members.reserve(now_.members.size());
        for (auto const& m : now_.members) members.push_back(service::view_of(m, false, {}, {}));
        if (auto bad = why_not_upgradable(members); !bad.empty() && !r.force) return bad;
        // If a member is not connected, the leader refuses and names it.
        wanted_.level = now_.level_known;
        is_done_ = levels::covers(now_.level, wanted_.level);
        std::string_view version;  // unless forced, all servers have the same
        for (auto const& m : members)
            if (!m.witness && m.level_known == now_.level_known) version = m.program_version;
        if (is_done_)
            note_ = "nothing to enable: the cluster already uses all features of " +
                    release_name(version, "this release");
        else
            note_ = codecs::concat({r.plan ? "would enable " : "enabled ",
                                    enabled_text(now_.level, wanted_.level, version),
                                    "; this cannot be undone"});
        return "";
    }

    // --- voters

    bool votes(node_id id) const { return std::ranges::count(voters(), id) != 0; }
    node_id sole_voter() const { return *now_.configuration.current.sole_voter; }
    bool is_spare(node_id id) const { return now_.configuration.current.placement_of(id).spare; }
    std::vector<node_id> voters() const { return now_.configuration.current.voters(); }
    std::string with_voter(node_id id) {
        auto all = voters();
        all.push_back(id);
        return decide_by(
            all, "the cluster has the maximum number of voters: remove or demote one first");
    }
    std::string without_voter(node_id id) {
        auto all = voters();
        std::erase(all, id);
        return decide_by(all,
                         "the last voter cannot be removed or demoted: add another voter first");
    }
    /// `otherwise` is the error if there are no voters, or too many.
    [[gnu::cold]] std::string decide_by(std::vector<node_id> const& all, char const* otherwise) {
        if (all.empty()) return otherwise;
        if (follower_.applies()) {
            auto const why_not = follow_rule(all);
            if (why_not.empty()) return "";
            if (!is_provisional())
                return why_not +
                       "; to change several voters at once, add the new ones as learners, and "
                       "name all voters in the command 'rule'";
            add_note("a majority still decides, because " + why_not);
        }
        auto q = is_provisional() ? piloting::provisional_majority(all, wanted_.quorum)
                                  : majority_of(all, wanted_.quorum);
        if (!q) return otherwise;
        std::size_t witnesses = 0;
        for (auto id : all)
            if (auto const* m = find(id); m && m->witness) ++witnesses;
        if (all.size() <= 2 * witnesses)  // (rule: data-decides-alone)
            return "the servers would not be a majority of the voters without the witnesses: first "
                   "add a server, or use the command 'system' to take the vote from a witness";
        wanted_.quorum = std::move(*q);
        wanted_.source = system_source::given;
        return "";
    }

    // --- the program's rule

    bool is_provisional() const {
        return follower_.standing() == piloting::rule_standing::provisional;
    }
    /// Gives the request's new server its zone. False if the leader must ask for that first.
    [[gnu::cold]] bool learn_zone(cluster_request const& r) {
        if (!follower_.stores_zones()) return true;
        auto zone = r.announced_zone.value_or("");
        for (auto const& z : r.zones)
            if (std::ranges::count(z.nodes, r.id) != 0) zone = z.name;
        if (!zone.empty()) find(r.id)->zone = zone;
        else if (r.plan && !votes(r.id))
            add_note("this assumes that " + name(r.id) + " has no zone; name one with 'plan zone'");
        return !must_ask(r);
    }
    /// These voters as they will be after the change.
    [[gnu::cold]] std::vector<first_member> new_voters(std::vector<node_id> const& ids,
                                                       bool adds_zones) {
        auto all = follower_.voters(ids, adds_zones);
        for (first_member& voter : all)
            if (auto const* const m = find(voter.id)) {
                voter.witness = m->witness;
                voter.zone = m->zone.value_or(voter.zone);
            }
        return all;
    }
    void store_zones(std::vector<first_member> const& all) {
        for (first_member const& voter : all)
            if (auto* const m = find(voter.id); m && !voter.zone.empty()) m->zone = voter.zone;
    }
    /// Returns why the rule has no value for these voters, or an empty string.
    [[gnu::cold]] std::string follow_rule(std::vector<node_id> const& ids) {
        auto const all = new_voters(ids, is_provisional());
        auto value = is_provisional() ? driver::first_value(program_.rule, all, wanted_.quorum)
                                      : follower_.value_for(all);
        if (!value.system) return value.why_not;
        wanted_.quorum = std::move(*value.system);
        store_zones(all);
        return "";
    }
    /// The voters stay the same, but this one may get another zone. The leader replaces a
    /// provisional majority by itself.
    [[gnu::cold]] std::string follow_rule_if_moved(node_id id) {
        auto const& zone = find(id)->zone;
        if (follower_.standing() != piloting::rule_standing::follows || !zone ||
            *zone == now_.configuration.current.placement_of(id).zone)
            return "";
        auto why_not = follow_rule(voters());
        if (!(wanted_.quorum == now_.configuration.current.quorum))
            add_note("by the program's rule, the new system is " + system_text(wanted_.quorum));
        return why_not;
    }
    void add_note(std::string const& text) { note_ += (note_.empty() ? "" : "; ") + text; }
    char const* system_commands() const {
        return program_.rule || program_.first_quorum ? "'rule' or 'system'" : "'system'";
    }

    // --- what is wrong

    static std::string name(node_id id) { return "node " + std::to_string(id.value); }
    static std::string text_of(incarnation store) { return "store " + to_text(store); }
    std::string unknown(node_id id) {
        is_unknown_ = true;
        return name(id) + " is not a member; the command 'members' lists them";
    }
    static std::string has_no_priority(node_id id) {
        return name(id) + " is a witness, which never leads: its priority must be 0";
    }
    /// (rule: role-is-for-life)
    static std::string has_other_role(cluster_request const& r, bool wants_witness) {
        std::string const found = wants_witness ? "server" : "witness";
        return name(r.id) + " at " + r.address + " is a " + found +
               ", and its directory keeps that role: append '" + found + "', or start it as a " +
               (wants_witness ? "witness" : "server") + " with an empty directory";
    }
    std::string needs_system(node_id id) const {
        if (sole_voter()) return pending_note();
        return "the quorum system " + system_text(now_.configuration.current.quorum) +
               " cannot be adjusted automatically: first use the command " + system_commands() +
               " to set a new one " + (votes(id) ? "without " : "with ") + name(id);
    }
    std::string taken(cluster_request const& r) const {
        for (auto const& m : wanted_.members)
            if (m.id != r.id && m.address == r.address)
                return r.address + " is already the address of " + name(m.id) +
                       ": give another address";
        return "";
    }

    std::string taken(incarnation store) const {
        for (auto const& m : now_.members)
            if (store && m.what.who.store == store)
                return text_of(store) + " belongs to " + name(m.what.who.id) +
                       ": give the store ID of the new server";
        return "";
    }

    /// A zone must name members. Otherwise a plan would say that the cluster survives its loss.
    std::string stray(std::vector<named_zone> const& zones) {
        for (auto const& z : zones)
            for (auto id : z.nodes)
                if (!find(id) && !reported(id) && !votes(id))
                    return "zone " + in_quotes(z.name) + ": " + name(id) +
                           " is not a member, before or after the change";
        return "";
    }

    wanted_member* find(node_id id) {
        auto const at = std::ranges::find(wanted_.members, id, &wanted_member::id);
        return at == wanted_.members.end() ? nullptr : &*at;
    }
    member_report const* reported(node_id id) const {
        auto const at =
            std::ranges::find(now_.members, id, [](auto const& m) { return m.what.who.id; });
        return at == now_.members.end() ? nullptr : &*at;
    }

    membership_report<Quorum> const& now_;
    admin_hints hints_;
    program_rule<Quorum> program_;
    piloting::rule_follower<Quorum> follower_{program_.rule, now_};
    wanted_membership<Quorum> wanted_;
    bool is_adjustable_;  ///< a change of the voters implies the new system
    bool needs_zone_ = false;
    bool missed_ = false;
    bool is_unknown_ = false;  ///< the request names a node that is no member
    bool is_done_ = false;
    std::string newcomer_ = "it";
    std::string note_;
};

}  // namespace quorate::inline v1::service

#include <quorate/macros/pop.hpp>

#endif
