// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_INSTALL_OWN_POLICIES_POLICIES_HPP
#define QUORATE_TEST_INSTALL_OWN_POLICIES_POLICIES_HPP

#include <quorate.hpp>
#include <quorate/quorums/sets.hpp>

namespace my {
struct policies : quorate::default_policies {
    using quorum = quorate::sets;
};
}  // namespace my

#endif
