// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_ENGINE_ACCESS_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_ENGINE_ACCESS_HPP

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <utility>

namespace quorate::inline v1::driver {

template <class Policies>
class engine;

/// Gives the engine of a node to what is built beside the node (backups/take.hpp).
struct engine_access {
    template <class Node>
    static auto const& of(Node const& n) {
        return n.engine_;
    }
    /// Makes the node of a new engine, which must have a state machine of the node's type.
    template <class Node, class Policies>
    static Node adopt(boost::intrusive_ptr<engine<Policies>> made) {
        return Node{std::move(made)};
    }
};

}  // namespace quorate::inline v1::driver

#endif
