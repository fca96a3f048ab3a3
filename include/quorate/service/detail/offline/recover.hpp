// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_OFFLINE_RECOVER_HPP
#define QUORATE_SERVICE_DETAIL_OFFLINE_RECOVER_HPP

#include <cstdio>
#include <quorate/entropy.hpp>
#include <quorate/membership/detail/successor.hpp>
#include <quorate/node/lost_quorum.hpp>
#include <quorate/service/detail/process/first_quorum.hpp>
#include <quorate/service/detail/process/log_line.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::service {

inline constexpr char const* before_recovery =
    "THIS MAY LOSE ACKNOWLEDGED WRITES. Use it only if so many nodes are lost forever that the\n"
    "others have no quorum. If a lost node can come back with its disk, start that node instead.\n"
    "\n"
    "  - If several nodes survive, run this command on each; it changes no data. Choose the node\n"
    "    whose log ends in the highest term and, among equals, at the highest index.\n"
    "    Never choose a witness: it has no data.\n"
    "  - Stop all other members first. Otherwise they could continue the old cluster, and accept\n"
    "    writes that this node does not have.\n"
    "\n";

/// Executes `--recover-lost-quorum`, prints the result, and returns the exit code: 0, 1 after an
/// error, or 3 if it only reported what may be lost because `--yes-lose-data` is missing. Blocks.
template <class Policies>
int recover_command(process_options const& o, program_names const& names,
                    driver::lone_start<quorum_of<Policies>> const& start) {
    typename Policies::log_store::options store;
    store.directory = o.directory;
    auto result = driver::recover_store<Policies>(store, o.id, start, std::nullopt);
    if (!result.second && o.yes_lose_data) {
        system_entropy entropy;
        auto const fresh =
            membership::successor_of(result.first.old_cluster, {entropy(), entropy()});
        result = driver::recover_store<Policies>(store, o.id, start, fresh);
    }
    auto const& [report, bad] = result;
    if (bad) return print_error(names.program, bad.text);
    auto const text = quorate::to_text(report);
    if (o.yes_lose_data) {
        std::printf(
            "%snext: start this node without --recover-lost-quorum. Wipe the directories of all "
            "other members.\n%s",
            text.c_str(), further_nodes_text(o, names, true).c_str());
        return 0;
    }
    std::printf("%s%snothing was done; to recover, repeat this command with --yes-lose-data\n",
                before_recovery, text.c_str());
    return 3;
}

}  // namespace quorate::inline v1::service

#endif
