// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_REBOUND_POLICIES_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_REBOUND_POLICIES_HPP

#include <concepts>

namespace quorate::inline v1::driver {

/// Policies with another executor: those of `node::rebind_executor`.
template <class Policies, class Executor>
struct rebound_policies : Policies {
    using executor = Executor;
};

/// What the engine of a node is made of. An executor that only adds a default completion token to
/// that of the policies, as Asio's `as_default_on` gives it, needs no engine of its own. Otherwise
/// a program would compile a second one for it.
template <class Policies>
struct engine_policies {
    using type = Policies;
};
template <class Policies, std::derived_from<typename Policies::executor> Executor>
struct engine_policies<rebound_policies<Policies, Executor>> : engine_policies<Policies> {};

}  // namespace quorate::inline v1::driver

#endif
