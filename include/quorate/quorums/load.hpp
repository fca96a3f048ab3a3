// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_LOAD_HPP
#define QUORATE_QUORUMS_LOAD_HPP

#include <cstddef>
#include <quorate/analysis/load.hpp>
#include <quorate/quorum_system.hpp>
#include <span>

/// The former place of analysis/load.hpp, with the names that it had here.
namespace quorate::inline v1::quorums {

using analysis::quorum_load;

/// `maximum()` is 1 over the load of a rule with these quorums, and 0 if there is no quorum.
class quorum_packing {
public:
    explicit quorum_packing(std::span<slot_set const> quorums, std::size_t members)
        : maximum_{quorums.empty() ? 0 : 1 / quorum_load(quorums, members)} {}
    double maximum() const { return maximum_; }

private:
    double maximum_;
};

}  // namespace quorate::inline v1::quorums

#endif
