// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_ATTACH_HPP
#define QUORATE_CATALOGING_DETAIL_ATTACH_HPP

#include <memory>
#include <quorate/cataloging/detail/request.hpp>
#include <quorate/cataloging/options.hpp>
#include <quorate/hosting/detail/host_calls.hpp>

namespace quorate::inline v1::cataloging {

/// Gives a catalog to a host that is not open yet. Defined in shell.hpp, so that a program can
/// compile it in one file. The tag lets a linker that misses it say what to do.
template <class Policies>
[[gnu::abi_tag("if_undefined_link_quorate_catalog")]] catalog_handle attach(
    std::shared_ptr<hosting::host_engine<Policies>> const& host, catalog_options options);

}  // namespace quorate::inline v1::cataloging

#endif
