// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_ACCEPTED_LIST_HPP
#define QUORATE_TRANSPORTS_DETAIL_ACCEPTED_LIST_HPP

#include <algorithm>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <cstddef>
#include <quorate/transports/detail/lane.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::transports {

/// The connections that an endpoint has accepted, and which of them gives way to a new one.
///
/// A hello proves nothing: whoever calls may claim to be any node. So no connection is closed
/// because a later one names the same store, even if the older one is dead; the system notices that
/// by itself (tcp_socket.hpp). But this node also dials its peers, and knows which store answers
/// where the configuration says. The first connection that names such a store has a place of its
/// own, and all others share a bounded number of places (rule: strangers-cost-little). Somebody who
/// calls often pushes out only callers that this node does not reach, and none of another machine:
/// a member that is far away needs time to say hello. The first connection for snapshots that names
/// such a store has another place beside it.
template <class Connection>
class accepted_list {
public:
    using pointer = boost::intrusive_ptr<Connection>;

    pointer add(pointer c) {
        all_.push_back(c);
        return c;
    }
    /// The connection is over. True if it was the first of its peer for messages, so that the peer
    /// is lost.
    bool remove(Connection const& c) {
        bool const was_first = c.state().carries() == lane::messages && is_first_of_peer(c);
        std::erase_if(all_, [&](pointer const& other) { return other.get() == &c; });
        return was_first;
    }
    /// The one to close before another one is accepted, if `shared_max` have no place of their own:
    /// the oldest of the machine from which most of these come. `reaches(who)`: whether this node
    /// dials `who`, and that store answered.
    template <class Reaches>
    pointer superfluous(std::size_t shared_max, Reaches reaches) const {
        std::vector<pointer> shared;
        for (pointer const& c : all_) {
            bool const has_a_place = reaches(c->peer().who) && is_first_of_peer(*c);
            if (!has_a_place) shared.push_back(c);
        }
        if (shared.size() < shared_max) return nullptr;
        return *std::ranges::max_element(shared, {}, [&](pointer const& c) {
            return std::ranges::count_if(
                shared, [&](pointer const& other) { return other->machine() == c->machine(); });
        });
    }
    /// Closes the connections with such peers, without a word to the receiver.
    template <class Predicate>
    void close_if(Predicate is_meant) {
        std::erase_if(all_, [&](pointer const& c) {
            if (!c->is_established() || !is_meant(c->peer())) return false;
            c->close();
            return true;
        });
    }
    void close() {
        for (auto const& c : std::exchange(all_, {})) c->close();
    }
    std::vector<pointer> all() const { return all_; }

private:
    /// A node that has named no cluster is nobody's first: the receiver was not told of it.
    bool is_first_of_peer(Connection const& c) const {
        auto const first = std::ranges::find_if(all_, [&](pointer const& other) {
            return other->state().has_met_peer() && other->peer().who == c.peer().who &&
                   other->state().carries() == c.state().carries();
        });
        return first != all_.end() && first->get() == &c;
    }

    std::vector<pointer> all_;  ///< in the order in which they were accepted
};

}  // namespace quorate::inline v1::transports

#endif
