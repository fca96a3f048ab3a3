// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

#include <quorate/fwd.hpp>
// First alone: what it declares can be used as it is.
struct machine;
quorate::node<machine>* make_node(quorate::node_options<quorate::default_policies> const&);
quorate::start_report const& last_start(quorate::node<machine> const&, quorate::errc);

#include <quorate.hpp>
#include <string>
#include <string_view>
#include <type_traits>

static_assert(
    std::is_same_v<quorate::node<machine>, quorate::node<machine, quorate::default_policies>>,
    "the forward declaration names the default policies");

// A function that uses what the other file uses too: two definitions of a thing that is not inline
// do not link.
char const* other_message() {
    return quorate::make_error_code(quorate::errc::queue_full).category().name();
}

/// Is the version the same as a number and as text?
bool version_agrees() {
    return std::to_string(QUORATE_VERSION / 10000) + "." +
               std::to_string(QUORATE_VERSION / 100 % 100) + "." +
               std::to_string(QUORATE_VERSION % 100) ==
           std::string_view{QUORATE_VERSION_STRING};
}
