// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_FORMER_NAMES_HPP
#define QUORATE_FORMER_NAMES_HPP

#include <quorate/codec.hpp>
#include <quorate/entry.hpp>
#include <quorate/fwd.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/message.hpp>
#include <quorate/node/options.hpp>
#include <quorate/observers/none.hpp>
#include <quorate/snapshot_stores/files_or_memory.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>

/// What released programs call by another name, and what they leave out. Nothing new needs any of
/// it, and the compiler says what to write instead. What has moved with its header stands in a
/// header of the former path: crc32c.hpp, effects.hpp, splitmix64.hpp, uuid_text.hpp.
namespace quorate::inline v1 {

using answering [[deprecated("use reachability")]] = reachability;

[[deprecated("use codecs::codec_version")]]  //
inline constexpr auto codec_version = codecs::codec_version;
[[deprecated("use codecs::peek_entry")]]  //
inline constexpr auto& peek_entry = codecs::peek_entry;
[[deprecated("use codecs::seal_entry")]]  //
inline constexpr auto& seal_entry = codecs::seal_entry;
using session_number [[deprecated("use messages::session_number")]] = messages::session_number;
using archetype_receiver [[deprecated("use transports::archetype_receiver")]] =
    transports::archetype_receiver;

// These are in log_stores now. A concept cannot be deprecated.
template <class S>
concept log_appender = log_stores::log_appender<S>;
template <class S>
concept log_syncer = log_stores::log_syncer<S>;
template <class S>
concept log_reader = log_stores::log_reader<S>;
template <class S>
concept log_opener = log_stores::log_opener<S>;

/// Policies from before there were snapshots, observers and executors for what may block.
template <class P>
concept former_policies = requires {
    typename P::executor;
    typename P::log_store;
} && !requires { typename P::snapshot_store; };

template <class P>
struct completed_policies : P {
    using blocking_executor = typename P::executor;
    using snapshot_store = snapshot_stores::files_or_memory<log_stores::system_files>;
    using observer = observers::none;
};

template <former_policies P>
struct node_options<P> : node_options<completed_policies<P>> {};

template <class Machine, former_policies P>
class node<Machine, P> : public node<Machine, completed_policies<P>> {
    using completed = node<Machine, completed_policies<P>>;

public:
    using completed::completed;
};

}  // namespace quorate::inline v1

#endif
