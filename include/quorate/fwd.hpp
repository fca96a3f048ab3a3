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

#endif
