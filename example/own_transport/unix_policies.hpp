// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_OWN_TRANSPORT_UNIX_POLICIES_HPP
#define QUORATE_EXAMPLE_OWN_TRANSPORT_UNIX_POLICIES_HPP

#include <quorate.hpp>
#include <quorate/transports/supplied.hpp>

struct unix_dial {
    void operator()(std::string const& peer, quorate::transports::dial_done const& done) const;
};

struct unix_policies : quorate::default_policies {
    using transport = quorate::transports::supplied<unix_dial>;
};

#endif
