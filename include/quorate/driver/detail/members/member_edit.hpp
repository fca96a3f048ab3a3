// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MEMBERS_MEMBER_EDIT_HPP
#define QUORATE_DRIVER_DETAIL_MEMBERS_MEMBER_EDIT_HPP

#include <algorithm>
#include <cstddef>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/calls/member_request.hpp>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/piloting/detail/rule_follower.hpp>
#include <quorate/quorums/detail/from_tree.hpp>
#include <quorate/quorums/detail/system_text.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// What an edit must know to advise an operator, who has commands in place of a program's calls.
struct operator_tool {
    std::string start;              ///< starts the new server of the request
    std::string status;             ///< shows a server's store
    bool has_first_quorum = false;  ///< the command `rule` works although the node has no rule
};

/// Computes the wanted membership from the present one and a request. The result names the
/// configuration that it was made from, so of two changes of one configuration, only the first
/// succeeds. Pure.
///
/// When a voter is added to a majority or removed from it, the result is the majority of the new
/// voters. A cluster that follows the program's rule gets that rule's value instead. For any other
/// system, the caller must give the new system.
template <class Quorum>
class member_edit {
public:
    /// `now` must outlive this object.
    member_edit(membership_report<Quorum> const& now, ruling::shared_rule<Quorum> rule)
        : now_{now},
          rule_{std::move(rule)},
          wanted_{now.wanted()},
          is_adjustable_{follower_.applies() ||
                         (!sole_voter() && quorums::is_majority(wanted_.quorum))} {
        // Here a zone is set only if the request changes it, so a new store gets its own.
        for (wanted_member& m : wanted_.members) m.zone.reset();
    }
    member_edit(member_edit const&) = delete;
    member_edit& operator=(member_edit const&) = delete;

    /// After success, `wanted()` is the membership to ask for. Errors: change_in_progress,
    /// unknown_node, configuration_invalid.
    failure apply(member_request const& r) {
        return run([&] { return edit(r); });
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

protected:
    // The functions that return a text return what is wrong, or an empty string.

    template <class Edit>
    failure run(Edit make_edit) {
        if (now_.configuration.target)
            return {errc::change_in_progress,
                    "another membership change is in progress; wait until " + command("members") +
                        " no longer shows it"};
        auto bad = make_edit();
        if (bad.empty()) return {};
        return {is_unknown_ ? errc::unknown_node : errc::configuration_invalid, std::move(bad)};
    }
    [[gnu::cold]] std::string edit(member_request r) {
        if (r.verb == member_verb::add) return add(r);
        if (r.verb == member_verb::remove) return remove(r);
        if (r.verb == member_verb::adopt_rule) {
            if (!rule_) return "this node has no quorum rule: set node_options::rule on each node";
            return adopt(r.voters, [&](auto const& all) { return follower_.value_for(all); });
        }
        if (r.address.empty() && !find(r.id))
            return votes(r.id) ? "the seat of " + name(r.id) + " is vacant: fill it with async_add"
                               : unknown(r.id);
        if (r.address.empty()) r.address = find(r.id)->address;
        return replace(r);
    }
    /// Orders the system that `value_for` gives for these voters, or for the present ones.
    template <class ValueFor>
    [[gnu::cold]] std::string adopt(std::vector<node_id> const& named, ValueFor value_for) {
        if (sole_voter() && named.empty())
            return name(sole_voter()) + " votes alone: name the new voters" +
                   (tool_ ? ", as in 'rule 1 2 3'" : "");
        auto const ids = named.empty() ? voters() : named;
        for (auto id : ids)
            if (!find(id)) return name(id) + " is not a member: add it as a learner first";
        auto const all = new_voters(ids, true);
        auto value = value_for(all);
        bool const omits_members = named.empty() && ids.size() < wanted_.members.size();
        if (!value.system)
            return value.why_not +
                   (omits_members ? "; to give other members a vote, name all voters" : "");
        wanted_.quorum = std::move(*value.system);
        store_zones(all);
        return check_new_system();
    }
    [[gnu::cold]] std::string check_new_system() {
        for (auto id : wanted_.quorum.members())
            if (!find(id)) return name(id) + " is not a member: add it as a learner first";
        auto const& next = wanted_.quorum.members();
        auto gone = voters();
        std::erase_if(gone, [&](node_id id) { return std::ranges::count(next, id) != 0; });
        if (!gone.empty()) note_ = "these nodes become learners: " + membership::joined_ids(gone);
        wanted_.source = system_source::given;
        return "";
    }
    [[gnu::cold]] std::string add(member_request const& r) {
        if (find(r.id)) return add_again(r, *reported(r.id));
        if (auto bad = taken(r.id, r.address); !bad.empty()) return bad;
        if ((r.learner || r.spare) && votes(r.id))
            return name(r.id) +
                   " is still listed in the quorum system, so it would vote; add it without " +
                   (r.spare ? "'spare'" : "'learner'") + ", or remove it first";
        bool const witness = r.witness.value_or(false);
        if (witness && r.priority.value_or(0) != 0) return has_no_priority(r.id);
        wanted_.members.push_back({r.id, r.address, r.store, r.priority.value_or(0), witness});
        if (!r.plan) wanted_.members.back().zone = r.zone;
        if (r.spare) wanted_.members.back().spare = true;
        if (sole_voter()) return after_adding_to_sole_voter(r);
        if (r.learner || r.spare) return "";
        if (follower_.applies() && !learn_zone(r)) return "";
        if (votes(r.id)) return follow_rule_if_moved(r.id);
        if (is_adjustable_) return with_voter(r.id);
        if (!tool_)
            return needs_system(r.id);  // a program's call must not succeed without the vote
        note_ = name(r.id) +
                " is a learner; to make it a voter, set a quorum system that includes it, with " +
                system_commands();
        return "";
    }
    /// Succeeds only if the member is what the request would have made it.
    [[gnu::cold]] std::string add_again(member_request const& r, member_report const& old) {
        bool const is_silent = old.reachable == reachability::no;
        if (old.other_store || old.what.address != r.address || is_silent)
            return name(r.id) + " is a member already" +
                   (is_silent ? ", but does not answer" : "") + "; if it has lost its disk, use " +
                   command("replace");
        // Without a rule to adjust, `add` makes a learner.
        bool const has_role = r.learner || r.spare
                                  ? !votes(r.id)
                                  : votes(r.id) || (tool_ && !is_adjustable_) || sole_voter();
        if (!r.plan && r.zone && *r.zone != old.zone)
            return name(r.id) + " is a member already, in another zone; to move it, use " +
                   command("zone");
        if (!has_role || r.spare != is_spare(r.id) ||
            r.witness.value_or(false) != is_witness(old.what.who.store) ||
            r.priority.value_or(old.what.priority) != old.what.priority)
            return name(r.id) + " is a member already, with another role or priority; " +
                   command("members") + " shows them";
        return is_there(r, old);
    }
    /// The last missing voter of the pending system puts that system into effect.
    [[gnu::cold]] std::string after_adding_to_sole_voter(member_request const& r) {
        auto const is_member = [&](node_id id) { return find(id) != nullptr; };
        auto const& pending = wanted_.quorum.members();
        if (std::ranges::empty(pending) || !std::ranges::all_of(pending, is_member))
            note_ = pending_note();
        else if ((r.learner || r.spare) && std::ranges::count(pending, r.id) != 0)
            return name(r.id) + " is the last missing voter of the pending system " +
                   quorums::system_text(wanted_.quorum) + ", so it would vote; add it without " +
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
             "you name its voters with ", system_commands()});
    }
    std::string remove(member_request const& r) {
        if (!find(r.id) && !votes(r.id))
            return had_other_store(r.id) ? done(name(r.id) + " was removed already")
                                         : unknown(r.id);
        if (votes(r.id) && !is_adjustable_) return needs_system(r.id);
        std::erase_if(wanted_.members, [&](auto const& m) { return m.id == r.id; });
        return votes(r.id) ? without_voter(r.id) : "";
    }
    /// The seat may be vacant already, if an earlier attempt did not complete.
    [[gnu::cold]] std::string replace(member_request const& r) {
        if (!find(r.id) && !votes(r.id)) return unknown(r.id);
        if (auto bad = taken(r.id, r.address); !bad.empty()) return bad;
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
    [[gnu::cold]] std::string is_there(member_request const& r, member_report const& old) {
        auto const text = name(r.id) + " is a member already, with " + text_of(old.what.who.store);
        if (old.what.address != r.address)
            return text + ", at " + old.what.address + ": to change its address, use " +
                   command("address");
        if (old.reachable != reachability::yes) {
            missed_ = old.reachable == reachability::unknown;
            return text + (missed_ ? ", but has not answered yet" : ", but it does not answer") +
                   (r.verb == member_verb::replace ? ": start it instead of replacing it"
                                                   : ": check that it runs");
        }
        // `reachable` outlasts a quick wipe (rule: asked-before-admitted).
        find(r.id)->store = old.what.who.store;
        return now_.committed && must_ask(r) ? "" : done(text + ", and it answers");
    }
    bool must_ask(member_request const& r) {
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
    [[gnu::cold]] std::string stays(member_request const& r, member_report const& old,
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
        return "the leader has found no new server for " + name(r.id) + " at " + r.address +
               "; start one there: " + (tool_ ? tool_->start : "async_start") +
               (witness ? ", as a witness" : "") + ", with an empty directory" +
               (tool_ ? "; " + tool_->status +
                            " of that server shows its store ID: pass it as 'store'"
                      : "");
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
                       "name all voters in " +
                       command("rule");
            add_note("a majority still decides, because " + why_not);
        }
        auto q = is_provisional() ? piloting::provisional_majority(all, wanted_.quorum)
                                  : quorums::majority_of(all, wanted_.quorum);
        if (!q) return otherwise;
        std::size_t witnesses = 0;
        for (auto id : all)
            if (auto const* m = find(id); m && m->witness) ++witnesses;
        if (all.size() <= 2 * witnesses)  // (rule: data-decides-alone)
            return "the servers would not be a majority of the voters without the witnesses: first "
                   "add a server, or use " +
                   command("system") + " to take the vote from a witness";
        wanted_.quorum = std::move(*q);
        wanted_.source = system_source::given;
        return "";
    }

    // --- the program's rule

    bool is_provisional() const {
        return follower_.standing() == piloting::rule_standing::provisional;
    }
    /// Gives the request's new server its zone. False if the leader must ask for that first.
    [[gnu::cold]] bool learn_zone(member_request const& r) {
        if (!follower_.stores_zones()) return true;
        auto const zone = r.zone.value_or(r.announced_zone.value_or(""));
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
        auto value = is_provisional() ? driver::first_value(rule_, all, wanted_.quorum)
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
            add_note("by the program's rule, the new system is " +
                     quorums::system_text(wanted_.quorum));
        return why_not;
    }
    void add_note(std::string const& text) { note_ += (note_.empty() ? "" : "; ") + text; }
    /// What the caller knows a command of `quoratectl` as.
    std::string command(std::string const& word) const {
        if (tool_) return "the command '" + word + "'";
        return word == "members"   ? "async_membership"
               : word == "replace" ? "async_replace"
               : word == "rule"    ? "async_adopt_rule"
                                   : "async_change_membership";
    }
    std::string system_commands() const {
        if (!rule_ && !(tool_ && tool_->has_first_quorum)) return command("system");
        return command("rule") + (tool_ ? " or 'system'" : " or " + command("system"));
    }

    // --- what is wrong

    static std::string name(node_id id) { return "node " + std::to_string(id.value); }
    static std::string text_of(incarnation store) { return "store " + to_text(store); }
    std::string unknown(node_id id) {
        is_unknown_ = true;
        return name(id) + " is not a member; " + command("members") + " lists them";
    }
    static std::string has_no_priority(node_id id) {
        return name(id) + " is a witness, which never leads: its priority must be 0";
    }
    /// (rule: role-is-for-life)
    std::string has_other_role(member_request const& r, bool wants_witness) const {
        std::string const found = wants_witness ? "server" : "witness";
        return name(r.id) + " at " + r.address + " is a " + found +
               ", and its directory keeps that role: " +
               (tool_ ? "append '" + found + "', or " : "") + "start it as a " +
               (wants_witness ? "witness" : "server") + " with an empty directory";
    }
    std::string needs_system(node_id id) const {
        if (sole_voter()) return pending_note();
        return "the quorum system " + quorums::system_text(now_.configuration.current.quorum) +
               " cannot be adjusted automatically: first use " + system_commands() +
               " to set a new one " + (votes(id) ? "without " : "with ") + name(id);
    }
    std::string taken(node_id id, std::string const& address) const {
        for (auto const& m : wanted_.members)
            if (m.id != id && m.address == address)
                return address + " is already the address of " + name(m.id) +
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
    ruling::shared_rule<Quorum> rule_;
    std::optional<operator_tool> tool_;  ///< nothing for a program's call
    piloting::rule_follower<Quorum> follower_{rule_, now_};
    wanted_membership<Quorum> wanted_;
    bool is_adjustable_;  ///< a change of the voters implies the new system
    bool needs_zone_ = false;
    bool missed_ = false;
    bool is_unknown_ = false;  ///< the request names a node that is no member
    bool is_done_ = false;
    std::string newcomer_ = "it";
    std::string note_;
};

}  // namespace quorate::inline v1::driver

#endif
