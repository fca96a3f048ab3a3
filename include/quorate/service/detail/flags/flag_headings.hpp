// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_FLAG_HEADINGS_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_FLAG_HEADINGS_HPP

#include <quorate/service/process/flags.hpp>
#include <string_view>

namespace quorate::inline v1::service {

/// The headings in a server's help.
struct flag_headings {
    static constexpr std::string_view basics = "Flags that most servers need";
    static constexpr std::string_view own = "Flags of this program";
    static constexpr std::string_view security = "Security";
    static constexpr std::string_view start = "Other ways to start";
    static constexpr std::string_view addresses = "Addresses";
    static constexpr std::string_view placement = "Autopilot";
    static constexpr std::string_view monitoring = "Monitoring";
    static constexpr std::string_view timing = "Elections and stopping";
    static constexpr std::string_view disk = "Disk";
    static constexpr std::string_view clients = "Clients and requests";
    static constexpr std::string_view groups = "Limits of a host and its groups";
    static constexpr std::string_view actions = "Restore, repair and rehearsal";
    static constexpr std::string_view information = "Information";

    /// An empty table with the headings in this order.
    [[gnu::cold]] static flag_table table() {
        flag_table t;
        for (auto const heading : {basics, own, security, start, addresses, placement, monitoring,
                                   timing, disk, clients, groups, actions, information})
            t.group(heading);
        return t;
    }
};

}  // namespace quorate::inline v1::service

#endif
