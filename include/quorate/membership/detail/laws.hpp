// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_DETAIL_LAWS_HPP
#define QUORATE_MEMBERSHIP_DETAIL_LAWS_HPP

#include <algorithm>
#include <cstddef>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/rule_check.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/slot_map.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <quorate/quorums/ground.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/types.hpp>
#include <ranges>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The laws that a list of members and a quorum system must keep, or they may not stand in a log.
namespace quorate::inline v1::membership {

/// Checks a list of members, things with an `id`, an `address`, a `priority` and a `witness` flag
/// that ascend by id, and the quorum system that they are for. A failure says what is wrong; its
/// text begins with `call`, "bootstrap" or "change". Without this check a system could be
/// bootstrapped in which an election misses a commit (rule: commits-meet-elections). With a
/// `sole_voter`, the system is only pending, and is checked when it takes effect.
template <term_policy Terms, std::ranges::random_access_range Members, quorum_rule Quorum>
[[gnu::cold]] failure check_members(std::string_view call, Members const& members,
                                    Quorum const& quorum, node_id sole_voter = {}) {
    auto const bad = [&](std::string text) {
        return failure{errc::configuration_invalid, std::string{call}.append(": ").append(text)};
    };
    auto const count = static_cast<std::size_t>(std::ranges::size(members));
    if (count == 0) return bad("the list of members is empty");
    if (count > members_max)
        return bad(codecs::concat({"the list has more than ", members_max, " members"}));
    for (std::size_t i = 0; i < count; ++i) {
        auto const name = std::to_string(members[i].id.value);
        if (!members[i].id) return bad("a member has id 0; ids start at 1");
        if (i != 0 && members[i].id == members[i - 1].id)
            return bad(codecs::concat({"member ", name, " is listed twice"}));
        if (members[i].address.empty())
            return bad(codecs::concat({"member ", name, " has no address"}));
        if (members[i].address.size() > address_size_max)
            return bad(codecs::concat(
                {"the address of member ", name, " is longer than ", address_size_max, " bytes"}));
        if (members[i].witness && members[i].priority != 0)
            return bad(codecs::concat(
                {"member ", name, " is a witness, which never leads; give it priority 0"}));
    }
    if (sole_voter) {
        for (auto const& m : members)
            if (m.id == sole_voter && !m.witness) return {};
        return bad(codecs::concat({"node ", sole_voter.value,
                                   " is the only voter, so it must stay until a quorum system "
                                   "takes effect"}));
    }
    if (std::ranges::empty(quorum.members())) return bad("the quorum system has no members");
    if (!id_list::make(quorum.members()))
        return bad("the quorum system must have 1 to 32 members, with unique nonzero ids");
    for (node_id voter : quorum.members())
        if (std::ranges::none_of(members, [&](auto const& m) { return m.id == voter; }))
            return bad(codecs::concat({"voter ", voter.value, " is not in the list of members"}));
    auto const laws = broken_laws<Terms>(quorum);
    if (!laws.empty())
        return bad(codecs::concat({"this quorum system is unsafe with the term policy ",
                                   Terms::name, ": ", to_text(laws)}));
    if (auto problem = check_round_trip<Terms>(quorum); !problem.empty())
        return bad(std::move(problem));
    auto const data_voters = slots_where(quorum, [&](node_id voter) {
        for (auto const& m : members)
            if (m.id == voter) return !m.witness;
        return false;
    });
    // (rule: data-decides-alone)
    if (!commits(quorum, data_voters) || !elects(quorum, data_voters))
        return bad(
            "the voters that are not witnesses must be able to commit and elect alone; add a "
            "server, or remove a witness");
    return {};
}

/// The same for the members of an electorate.
template <term_policy Terms, class Quorum>
[[gnu::cold]] failure check_electorate(std::string_view call, electorate<Quorum> const& e) {
    struct place {
        node_id id;
        std::string const& address;
        std::uint8_t priority;
        bool witness;
    };
    std::vector<place> places;
    for (member const& m : e.members)
        places.push_back({m.who.id, m.address, m.priority, is_witness(m.who.store)});
    return check_members<Terms>(call, places, e.quorum, *e.sole_voter);
}

/// The members of a quorum system whose seats are held, as a system of its own, with the stores
/// that hold them. Two configurations are compared by this, that is by nodes. A slot may belong to
/// one node here and to another node there (rule: nodes-not-slots; Z55). Refers to the electorate,
/// which must outlive it.
template <class Quorum>
class held_seats {
public:
    [[gnu::cold]] explicit held_seats(electorate<Quorum> const& e)
        : quorum_{*e.sole_voter ? nullptr : &e.quorum} {
        if (auto const* const sole = e.find(*e.sole_voter)) {
            members_.push_back(sole->who.id);
            stores_.push_back(sole->who.store);
        }
        if (!quorum_) return;
        auto const voters = std::ranges::size(e.quorum.members());
        std::vector<std::size_t> places;
        for (node_id id : e.quorum.members()) {
            auto const* m = e.find(id);
            places.push_back(m ? members_.size() : voters);
            if (!m) continue;
            members_.push_back(id);
            stores_.push_back(m->who.store);
        }
        std::size_t slot = 0;
        slots_ = quorums::slot_map{e.quorum, [&](node_id) { return places[slot++]; }};
    }

    std::vector<node_id> const& members() const { return members_; }
    /// Of members(), in the same order.
    quorums::store_list stores() const { return stores_; }
    bool commits(slot_set s) const {
        return quorum_ ? quorate::commits(*quorum_, slots(s)) : has_sole_voter(s);
    }
    bool elects(slot_set s) const {
        return quorum_ ? quorate::elects(*quorum_, slots(s)) : has_sole_voter(s);
    }
    bool symmetric() const { return !quorum_ || quorums::is_symmetric(*quorum_); }
    std::optional<gate_tree> gates(question which) const {
        if (!quorum_) return std::nullopt;
        bool const all = members_.size() == std::ranges::size(quorum_->members());
        return all ? quorums::gates_of(*quorum_, which) : std::nullopt;
    }

private:
    slot_set slots(slot_set s) const { return slots_(s & slot_set::first(members_.size())); }
    bool has_sole_voter(slot_set s) const { return !members_.empty() && s.contains(0); }

    Quorum const* quorum_;  ///< null if a member votes alone
    std::vector<node_id> members_;
    std::vector<incarnation> stores_;
    quorums::slot_map slots_;
};

/// Every law that a change from `i` to `j` in one step would break. Nodes are compared by (id,
/// incarnation). Empty: one step is safe.
template <term_policy Terms, class Quorum>
law_report broken_laws(electorate<Quorum> const& i, electorate<Quorum> const& j) {
    held_seats const before{i};
    held_seats const after{j};
    return quorate::broken_laws<Terms>(before, after, before.stores(), after.stores());
}

}  // namespace quorate::inline v1::membership

#endif
