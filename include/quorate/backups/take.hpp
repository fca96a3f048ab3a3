// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_TAKE_HPP
#define QUORATE_BACKUPS_TAKE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/asio/compose.hpp>
#include <quorate/driver/detail/calls/backup_steps.hpp>
#include <quorate/driver/detail/calls/engine.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node.hpp>
#include <quorate/snapshot_stores/files_or_memory.hpp>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::backups {

/// Gives a snapshot that has every write which was acknowledged anywhere before this call. Works on
/// every node that hears a leader; to ask a follower spares the leader.
///
/// The caller reads it chunk by chunk, where it may block and as slowly as he likes, also when the
/// node has stopped. It takes its space on the disk until he has destroyed it and the node makes
/// its next snapshot. backups/file.hpp writes it to a file, and backups/restore.hpp makes a new
/// cluster of that.
///
/// Completes when it is open, and all of it was read once. If the disk has damaged the newest
/// snapshot, the node makes another one first. If a chunk cannot be read later, call this again.
/// Signature: void(error_code, node::backup). Errors: those of `async_read` and
/// `async_take_snapshot`, and store_*: the disk damages each snapshot. Cancellation (terminal):
/// ends it with `cancelled`.
template <class Machine, class Policies,
          class Token = typename node<Machine, Policies>::default_token>
auto async_take(node<Machine, Policies>& from, Token&& token = Token()) {
    using source = typename node<Machine, Policies>::backup;
    auto const& engine = driver::engine_access::of(from);
    using engine_type = typename std::remove_cvref_t<decltype(engine)>::element_type;
    return boost::asio::async_compose<Token, void(error_code, source)>(
        driver::backup_steps<engine_type, Machine, source>{engine}, token, from.get_executor());
}

}  // namespace quorate::inline v1::backups

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
