// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVE_GROUPS_HPP
#define QUORATE_SERVE_GROUPS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <concepts>
#include <optional>
#include <quorate/machines/sessions.hpp>
#include <quorate/right.hpp>
#include <quorate/service/detail/groups/process/program.hpp>
#include <quorate/service/groups/options.hpp>
#include <type_traits>
#include <utility>

// The process, for any state machine. A program may compile it in one file
// (service/groups/src.hpp).
#ifndef QUORATE_SEPARATE_SERVE_GROUPS
#include <quorate/service/detail/groups/process/main.hpp>
#endif
// A program has one `main`, so this file may be the one that compiles Boost.JSON.
#if !defined(QUORATE_SEPARATE_SERVICE) && !defined(QUORATE_SEPARATE_JSON)
#include <boost/json/src.hpp>
#endif

namespace quorate::inline v1 {

/// Runs one host of a sharded service, in which each group replicates a state machine `M`
/// (doc/groups.md):
///
///     int main(int argc, char** argv) { return quorate::serve_groups<shard>(argc, argv); }
///
/// It reads the flags that `--help` lists, runs a `host<sessions<M>>` with a `catalog` and a
/// `server`, and returns the exit code after SIGINT or SIGTERM: 0, 1 if the host could not start or
/// has failed, 2 for wrong flags. Other flags restore, salvage, recover or rehearse. It owns the
/// process: it takes over signals, starts threads for the disk, and notifies systemd. Call it once,
/// from `main`.
///
/// `make(replica_info const&)` returns the `M` of a replica, or a `std::optional<M>` that is empty
/// to decline the group. It is called after the flags were read, as the constructors of `host`
/// describe, and so possibly on several threads at once. With `--rehearse`, `--restore` and
/// `--salvage`, a durable machine gets a temporary directory.
///
/// `Choice` is `serve_groups_policies`, a type derived from it, or `with_tls`
/// (serve_groups_tls.hpp).
///
/// Link `quorate::serve_groups`, or nothing: then this header compiles Boost.JSON, unless the macro
/// QUORATE_SEPARATE_JSON says that the program gets it elsewhere.
///
/// With `--threads N`, each thread has its own log and links, but the host has one peer port,
/// client port, status and set of metrics. The first thread gets half as many groups as each other
/// one. If one thread's log fails, the whole host stops. A program with its own transport, or with
/// `use_host`, refuses the flag. The limits apply as follows:
/// - `--max-groups`, `--max-live-bytes`, `--disk-reserve`, the room for snapshots and the limits of
///   the client port apply to the whole host. Simultaneous creations can exceed `--max-groups` by
///   N - 1.
/// - Each thread gets an equal part of `--max-snapshot-transfers`, `--log-slack` and
///   `--check-rate`, rounded up.
/// - `--max-awake-groups`, `--max-pending-writes`, `--wakes-per-second`, `--max-snapshot-jobs` and
///   the queues of links apply to each thread.
///
/// A host refuses a directory with another number of threads, and names the right one. A new host
/// with another number never becomes ready, and only its own log and status show why. Restart it
/// with the right number and an empty directory. A program that lacks the flag refuses such a
/// directory as too new, and such a peer for its "term policy".
///
/// Each thread needs up to four file descriptors for each other host. The process raises its limit
/// of open files by 2,048 per thread, and keeps half of those for links unless you set
/// `--maxclients`. For a durable state machine, it raises the limit to the hard limit, and keeps
/// half for the databases and the links.
template <class M, class Choice = serve_groups_policies, class Make>
int serve_groups(int argc, char** argv, serve_groups_options<M, Choice> options, Make make) {
    static_assert(std::is_invocable_r_v<std::optional<M>, Make const&, replica_info const&>,
                  "serve_groups: the fourth argument must take a quorate::replica_info const&, and "
                  "return the state machine");
    auto const wrap = [&make](replica_info const& r) -> std::optional<sessions<M>> {
        std::optional<M> machine = std::as_const(make)(r);
        if (!machine) return std::nullopt;
        return sessions<M>{std::move(*machine)};
    };
    return service::serve_groups_with<M, Choice>(argc, argv, std::move(options), wrap);
}

/// Uses default-constructed state machines.
template <class M, class Choice = serve_groups_policies>
int serve_groups(int argc, char** argv, serve_groups_options<M, Choice> options = {}) {
    static_assert(std::default_initializable<M>,
                  "serve_groups: this state machine has no default constructor; pass a function "
                  "that makes one as the fourth argument");
    return service::serve_groups_with<M, Choice>(argc, argv, std::move(options),
                                                 [](replica_info const&) { return sessions<M>{}; });
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
