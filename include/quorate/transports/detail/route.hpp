// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_ROUTE_HPP
#define QUORATE_TRANSPORTS_DETAIL_ROUTE_HPP

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace quorate::inline v1::transports {

/// At which of its addresses a peer is dialled next. The addresses stand in a ring, in the order of
/// the look-up, and only a failure moves on in it. So the address that was good last comes first,
/// and each other one gets its turn. If each attempt began at the front instead, a dead address
/// there would keep the good one behind it from ever being dialled (rule: each-address-in-turn).
template <class Endpoint>
class route {
public:
    /// No address is known yet.
    bool is_unknown() const { return ring_.empty(); }
    /// Precondition: an address is known.
    Endpoint const& next() const { return ring_[next_]; }
    /// An attempt at this address has failed. (A look-up may have changed the ring meanwhile.)
    void failed(Endpoint const& at) {
        if (next() == at) next_ = (next_ + 1) % ring_.size();
    }

    /// The name was looked up, and these are all of its addresses; at least one. Name servers give
    /// the same ones in another order each time. The ring then stays as it is, or an address could
    /// be passed over for ever.
    void found(std::vector<Endpoint> all) {
        if (std::ranges::is_permutation(all, ring_)) return;
        auto const same = is_unknown() ? all.end() : std::ranges::find(all, next());
        next_ = same == all.end() ? 0 : static_cast<std::size_t>(same - all.begin());
        ring_ = std::move(all);
    }
    /// These are some of its addresses; others may be right, too.
    void found_some(std::vector<Endpoint> const& some) {
        for (auto const& one : some)
            if (std::ranges::find(ring_, one) == ring_.end()) ring_.push_back(one);
    }

private:
    std::vector<Endpoint> ring_;
    std::size_t next_ = 0;
};

}  // namespace quorate::inline v1::transports

#endif
