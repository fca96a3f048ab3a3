// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_DETAIL_DECIDERS_HPP
#define QUORATE_MEMBERSHIP_DETAIL_DECIDERS_HPP

#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/laws.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/finding.hpp>
#include <quorate/quorums/ground.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::membership {

/// The voters of a configuration, and which sets of them decide: in both halves, if it is joint.
/// Slots are places in `voters()`. Refers to the configuration, which must outlive it.
template <class Quorum>
class deciders {
public:
    explicit deciders(configuration<Quorum> const& c)
        : first_{c.current},
          second_{membership::settled_half(c)},
          ground_{first_, second_, first_.stores(), second_.stores()} {
        for (member_id who : ground_.nodes().nodes()) ids_.push_back(who.id);
    }

    node_list const& voters() const { return ground_.nodes(); }
    std::vector<node_id> const& members() const { return ids_; }
    bool commits(slot_set s) const { return decides_in_both(question::commits, s); }
    bool elects(slot_set s) const { return decides_in_both(question::elects, s); }

private:
    bool decides_in_both(question which, slot_set s) const {
        return quorums::decides(first_, which, ground_.in_first()(s)) &&
               quorums::decides(second_, which, ground_.in_second()(s));
    }

    held_seats<Quorum> first_;
    held_seats<Quorum> second_;
    quorums::ground<held_seats<Quorum>, held_seats<Quorum>> ground_;
    std::vector<node_id> ids_;
};

/// `deciders` with a copy of their configuration.
template <class Quorum>
struct owning_deciders {
    explicit owning_deciders(configuration<Quorum> c) : of{std::move(c)} {}
    owning_deciders(owning_deciders const&) = delete;
    owning_deciders& operator=(owning_deciders const&) = delete;

    configuration<Quorum> of;
    deciders<Quorum> rule{of};
};

}  // namespace quorate::inline v1::membership

#endif
