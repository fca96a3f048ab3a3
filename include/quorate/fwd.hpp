// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_FWD_HPP
#define QUORATE_FWD_HPP

/// Declares what a header of yours may mention without needing its definition: a node that it
/// holds by pointer, and what its functions take and return by reference. Costs nothing to include.
namespace quorate::inline v1 {

enum class errc : unsigned char;
struct failure;
class admission;

class reader;
class writer;
class shared_bytes;

struct default_policies;
template <class Machine, class Policies = default_policies>
class node;
template <class Machine, class Policies = default_policies>
class threaded_node;
template <class Policies = default_policies>
struct node_options;
template <class Machine, class Policies = default_policies>
class host;
template <class Node>
class autopilot;
template <class Policies = default_policies>
class catalog;
struct autopilot_status;
struct catalog_status;
struct node_status;
struct first_member;
struct start_report;
struct snapshot_report;
struct change_report;
struct member_report;
template <class Quorum>
struct membership_report;
template <class Quorum>
struct wanted_membership;

}  // namespace quorate::inline v1

namespace quorate::inline v1::option_checks {

/// The executor of the default policies, which must be defined only once `Policy` is checked. So a
/// contract need not include Asio.
template <class Policy, class Defaults = default_policies>
struct default_executor {
    static_assert(
        requires { sizeof(Defaults); },
        "policies: to check a policy with the default executor, include <quorate.hpp>; or name an "
        "executor type as the second template argument");
    using type = typename Defaults::executor;
};

}  // namespace quorate::inline v1::option_checks

#endif
