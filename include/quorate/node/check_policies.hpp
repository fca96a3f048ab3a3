// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_CHECK_POLICIES_HPP
#define QUORATE_NODE_CHECK_POLICIES_HPP

#include <quorate/fwd.hpp>
#ifndef QUORATE_SEPARATE_COMPILATION
#include <quorate/node/check_contracts.hpp>
#endif

namespace quorate::inline v1 {

template <class P>
consteval bool check_contracts();

/// Says in plain words what a bundle of policies lacks. `node` calls it first. Under your own type
/// it tells you earlier: static_assert(quorate::check_policies<my_policies>()). Where the engine is
/// compiled elsewhere, only the names are checked here, and the rest there.
template <class P>
consteval bool check_policies() {
    static_assert(
        requires { sizeof(P); },
        "policies: the type is declared but not defined; include its header (for default_policies, "
        "quorate/node/policies.hpp)");
    static_assert(
        requires { typename P::executor; },
        "policies: needs a member type executor; declare it, or derive from default_policies");
    static_assert(
        requires { typename P::blocking_executor; },
        "policies: needs a member type blocking_executor, which runs blocking calls; declare it, "
        "or derive from default_policies");
    static_assert(
        requires { typename P::quorum; },
        "policies: needs a member type quorum; declare it, or derive from default_policies");
    static_assert(
        requires { typename P::terms; },
        "policies: needs a member type terms; declare it, or derive from default_policies");
    static_assert(
        requires { typename P::log_store; },
        "policies: needs a member type log_store; declare it, or derive from default_policies");
    static_assert(
        requires { typename P::snapshot_store; },
        "policies: needs a member type snapshot_store; declare it, or derive from "
        "default_policies");
    static_assert(
        requires { typename P::transport; },
        "policies: needs a member type transport; declare it, or derive from default_policies");
    static_assert(
        requires { typename P::clock; },
        "policies: needs a member type clock; declare it, or derive from default_policies");
    static_assert(
        requires { typename P::entropy; },
        "policies: needs a member type entropy; declare it, or derive from default_policies");
    static_assert(
        requires { typename P::observer; },
        "policies: needs a member type observer; declare it, or derive from default_policies");
#ifdef QUORATE_SEPARATE_COMPILATION
    return true;
#else
    return check_contracts<P>();
#endif
}

}  // namespace quorate::inline v1

#endif
