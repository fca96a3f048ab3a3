// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_EXIT_REASONS_HPP
#define QUORATE_SERVICE_PROCESS_EXIT_REASONS_HPP

#include <boost/system/error_code.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/start.hpp>
#include <quorate/service/process/options.hpp>
#include <string>

/// The last line of a server that cannot run. Pure.
namespace quorate::inline v1::service {

/// Why the process must exit after its node's start has completed in this way; empty if it runs.
inline std::string start_error(process_options const& o, boost::system::error_code const& ec,
                               start_report const& report) {
    if (ec) {
        auto const text = report.text.empty() ? message_of(ec) : report.text;
        bool const is_new = ec == errc::store_not_found;
        return is_new ? text + "; to start a new one, give --bootstrap or --join" : text;
    }
    // A start command that keeps --bootstrap would begin a second cluster when the disk is lost
    // (Z79).
    if (o.mode == start_mode::bootstrap && !o.may_have_data &&
        report.kind != start_kind::bootstrapped)
        return "--bootstrap: " + o.directory +
               " has data already; start this node without --bootstrap, and with --peer " + o.peer +
               " (" + report.text + ")";
    return "";
}

/// Why the process exits whose node has stopped before it belonged to a cluster.
inline std::string early_stop_error(process_options const& o, program_names const& names,
                                    failure const& why) {
    if (o.mode != start_mode::bootstrap || why.code != errc::wrong_cluster) return why.text;
    return why.text + "; that is: --join --peer " + o.peer + ", and " + names.tool + " replace";
}

}  // namespace quorate::inline v1::service

#endif
