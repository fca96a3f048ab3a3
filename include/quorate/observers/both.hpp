// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVERS_BOTH_HPP
#define QUORATE_OBSERVERS_BOTH_HPP

#include <quorate/observer.hpp>

namespace quorate::inline v1::observers {

/// The observer that a host gives to the node of this group: the result of its `for_group`, if it
/// has one, and otherwise a copy.
template <class Observer, class Group>
Observer observer_for(Observer const& of_host, [[maybe_unused]] Group group) {
    if constexpr (requires { of_host.for_group(group); }) return of_host.for_group(group);
    else return of_host;
}

/// Calls the observer's `attach_to_host`, if it has one.
template <class Observer>
void attach_to_host([[maybe_unused]] Observer& o) {
    if constexpr (requires { o.attach_to_host(); }) o.attach_to_host();
}

/// Two observers at once; the first one hears of an event first. For three, one of them is such a
/// pair, too.
template <class First, class Second>
struct both {
    First first{};
    Second second{};

    /// There is none for an event that neither wants to hear, so that it still costs nothing.
    template <class Event>
        requires(events::heard_by<First, Event> || events::heard_by<Second, Event>)
    void on(Event const& e) {
        if constexpr (events::heard_by<First, Event>) first.on(e);
        if constexpr (events::heard_by<Second, Event>) second.on(e);
    }
    /// See `host_options::observer`.
    template <class Group>
    both for_group(Group group) const {
        return {observers::observer_for(first, group), observers::observer_for(second, group)};
    }
    void attach_to_host() {
        observers::attach_to_host(first);
        observers::attach_to_host(second);
    }
};

}  // namespace quorate::inline v1::observers

#endif
