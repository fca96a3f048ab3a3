// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_RECOVERY_LONE_SURVIVOR_HPP
#define QUORATE_DRIVER_DETAIL_RECOVERY_LONE_SURVIVOR_HPP

#include <cassert>
#include <concepts>
#include <optional>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/core/detail/log_view.hpp>
#include <quorate/core/detail/rules.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/recovery/index_skip.hpp>
#include <quorate/driver/detail/recovery/lone_start.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/detail/rule_check.hpp>
#include <quorate/node/lost_quorum_report.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/is_shipped.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/types.hpp>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// What is to be written to a survivor's store.
template <class Quorum>
struct lone_survivor {
    lost_quorum_report report;
    quorate::ballot ballot;
    membership::configuration<Quorum> next;
};

template <class Quorum>
bool decides_alone(membership::configuration<Quorum> const& c, member_id who) {
    auto const in = [&](membership::electorate<Quorum> const& e) {
        return e.is_voter(who) && e.decides_with([&](node_id id) { return id == who.id; });
    };
    return in(c.current) && (!c.joint || in(*c.target));
}

/// Says why a node must not go on with a log that has lost entries: nobody else need have them
/// (rule: lost-log-has-no-vote). See open_request::refuse_repair.
template <class Rules>
failure refuse_lone_repair(std::vector<stored_configuration> const& left,
                           store_identity const& whose) {
    failure bad;
    auto const found = decode_configurations<Rules>(left, bad);
    if (bad) return bad;
    if (!whose.cluster)
        return {errc::store_corrupt, "it belongs to no cluster yet: start with an empty directory"};
    if (found.empty())
        return {errc::store_corrupt,
                "what is left of the log does not list the other members, so this node cannot "
                "fetch the lost entries: if there are other members, replace this node; otherwise "
                "restore a backup"};
    // Of a change that is half done both halves must elect, and without this node one cannot.
    auto newest = found.back().value;
    newest.joint = false;
    if (!decides_alone(newest, {whose.node, whose.store})) return {};
    return {errc::store_corrupt,
            "what is left of the log shows that this node is a quorum by itself, so no other node "
            "is sure to have the lost entries: restore a backup, or replace this node if members "
            "were added later"};
}

/// Why no node may decide by this system; empty if one may.
template <class Terms, class Quorum>
std::string problem_of(Quorum const& q) {
    if (!id_list::make(q.members())) return "this quorum system has no valid list of members";
    auto const laws = broken_laws<Terms>(q);
    if (!laws.empty()) return "this quorum system is unsafe: " + to_text(laws);
    return membership::check_round_trip<Terms>(q);
}

/// Says why a node must not start a cluster in this way; empty if it may.
template <class Terms, class Quorum>
std::string refuse_alone(lone_start<Quorum> const& start, node_id id) {
    if (skip_time_max <= start.now) return "this machine's clock is decades ahead; correct it";
    auto const count = std::ranges::size(start.alone.members());
    bool const is_placeholder = quorums::is_shipped<Quorum> ? count == 0 : count != 1;
    if (is_placeholder && !std::constructible_from<Quorum, majority>) return "";
    if (count != 1 || *start.alone.members().begin() != id)
        return codecs::concat({"give a quorum system whose only member is node ", id.value});
    return problem_of<Terms>(start.alone);
}

/// The first configuration of a restored or recovered cluster, whose only member is `self`. If it
/// is pending, it awaits the system of the configuration entry `former`, or else `start.alone`, if
/// a node may decide by either (rule: any-type-can-start-again).
/// Precondition: `refuse_alone` has no objection.
template <class Terms, class Quorum>
[[gnu::cold]] membership::configuration<Quorum> lone_configuration(membership::member const& self,
                                                                   lone_start<Quorum> const& start,
                                                                   bytes_view former,
                                                                   member_number next_number,
                                                                   membership::era era) {
    assert(refuse_alone<Terms>(start, self.who.id).empty());
    if (start.enables_zones && era.level != 0) era.level |= levels::with_zones;
    membership::configuration<Quorum> c{
        {start.alone, {self}}, std::nullopt, next_number, false, era};
    auto old = membership::quorum_system_in<Quorum>(former);
    if (old && !problem_of<Terms>(*old).empty()) old.reset();
    bool const had_one = old && std::ranges::size(old->members()) == 1;
    bool const waits = start.awaits == awaits_voters::always ||
                       (start.awaits == awaits_voters::if_there_were_several && !had_one);
    bool const has_value = std::ranges::size(start.alone.members()) == 1;
    if (!waits && !has_value && had_one && *old->members().begin() == self.who.id) {
        c.current.quorum = std::move(*old);
    } else if (waits || !has_value) {
        c.current.sole_voter = self.who.id;
        if (had_one && start.instead_of_one) old = start.instead_of_one;
        if (old) c.current.quorum = std::move(*old);
        else if (has_value || !problem_of<Terms>(start.alone).empty()) c.current.quorum = Quorum{};
    }
    membership::record_rule<Terms>(c);
    return c;
}

/// Plans how the node of this log becomes the only member. A
/// failure (configuration_invalid) says why it must not. Only computes: nothing is written.
template <class Terms, class Quorum>
std::pair<lone_survivor<Quorum>, failure> plan_survival(recovered_log const& log,
                                                        lone_start<Quorum> const& start) {
    lone_survivor<Quorum> s;
    auto const refuse = [&](std::string const& why) {
        return std::pair{std::move(s), failure{errc::configuration_invalid, "recover: " + why}};
    };
    member_id const self{log.identity.node, log.identity.store};
    auto const name = "node " + std::to_string(self.id.value);
    if (log.joined == in_repair)
        return refuse("the log of " + name +
                      " has lost entries, which other members may have; recover from one of them");
    failure foreign;
    auto found =
        decode_configurations<core::rules<Quorum, Terms, false>>(log.configurations, foreign);
    if (foreign) return refuse(foreign.text);
    core::log_view<Quorum> const history{{log.base, log.last, log.terms}, std::move(found)};
    auto const* newest = history.configuration();
    if (!log.identity.cluster || !newest)
        return refuse("this node has not joined a cluster yet, so there is nothing to recover");
    auto const* own = history.find(self);  // of an older configuration if it was removed
    if (!own) return refuse("this node was never a member; recover from a member instead");
    // A node that has not arrived waits for a leader, even where it would decide alone
    // (rule: arrived-before-campaign; Z67).
    bool const campaigns = log.joined || history.began_with(self);
    if (campaigns && decides_alone(newest->value, self) &&
        !membership::check_rules<Terms>(newest->value))
        return refuse(name + " is already a quorum by itself, with " +
                      membership::to_text(newest->value) +
                      ": no quorum is lost, so start it normally");
    if (auto const why = refuse_alone<Terms>(start, self.id); !why.empty()) return refuse(why);

    if (log.ballot.term < history.last_id().term)
        return refuse("the log has entries of term " +
                      std::to_string(history.last_id().term.value) +
                      ", but the node is only in term " + std::to_string(log.ballot.term.value) +
                      ": its data is damaged; recover from another member");
    // The lost members may have reached later terms (rule: successors-skip-ahead).
    auto used = log.ballot.term;
    if (used.value < term_max.value / 2) used = term_scale::of<Terms>().after(used, start.now);
    auto const own_term = Terms::next(used, own->number);
    // It writes in this term, and campaigns in the one after it.
    if (term_max < Terms::next(own_term, own->number))
        return refuse("the term cannot exceed " + std::to_string(log.ballot.term.value) +
                      ", so this node could not be elected; recover from another member");

    // The cluster gets a new UUID from who writes this.
    s.next = lone_configuration<Terms>({self, own->address, own->number, {}}, start,
                                       log.configurations.back().payload.view(),
                                       newest->value.next_number, newest->value.era);
    s.ballot = {own_term, self};
    s.report = {self.id,      membership::to_text(newest->value),
                {},           history.last_id(),
                log.last + 1, log.identity.cluster,
                {},           log.configurations.back().payload};
    newest->value.for_each_member([&](membership::member const& other) {
        if (other.who != self) s.report.missing.push_back(other);
    });
    // The report still shows how far the log went (rule: witness-serves-nothing).
    if (is_witness(self.store))
        return refuse(
            codecs::concat({name, " is a witness, which has no data; its log ends at entry ",
                            log.last.value, " of term ", history.last_id().term.value,
                            ": recover from the server with the newest log"}));
    return {std::move(s), failure{}};
}

}  // namespace quorate::inline v1::driver

#endif
