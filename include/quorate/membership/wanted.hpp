// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_WANTED_HPP
#define QUORATE_MEMBERSHIP_WANTED_HPP

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/plan.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::membership {

/// The electorate that is wanted, with a store for each member. `store_of(id)` gives the store of a
/// node that is no member yet, or nothing if that is not known; the member then has no store.
/// Member numbers are not given here.
template <class Quorum, class StoreOf>
electorate<Quorum> name_stores(wanted_membership<Quorum> const& w, configuration<Quorum> const& now,
                               StoreOf store_of) {
    electorate<Quorum> e{w.quorum, {}};
    for (wanted_member const& m : w.members) {
        auto const* known = now.current.find(m.id);
        auto store = m.store;
        if (!store && known) store = known->who.store;
        if (!store) store = store_of(m.id).value_or(incarnation{});
        e.members.push_back({{m.id, store},
                             m.address.empty() && known ? known->address : m.address,
                             {},
                             m.priority});
    }
    std::ranges::sort(e.members, {}, [](member const& m) { return m.who.id; });
    return e;
}

/// The steps that the wanted change would take, or why it would be refused: to look before asking
/// for it. Appends and sends nothing. A new node has not told its store yet, so a made-up one
/// stands for it. Errors: change_in_progress, configuration_invalid.
template <term_policy Terms, class Quorum>
std::variant<plan<Quorum>, failure> make_plan(membership_report<Quorum> const& now,
                                              wanted_membership<Quorum> const& wanted) {
    if (now.configuration.target)
        return failure{errc::change_in_progress,
                       "another membership change is in progress; wait for it to finish"};
    return make_plan<Terms>(now.configuration,
                            name_stores(wanted, now.configuration,
                                        [](node_id id) {
                                            return std::optional{incarnation{1, id.value}};
                                        }),
                            era{{1, 1}, wanted.level});
}

}  // namespace quorate::inline v1::membership

#endif
