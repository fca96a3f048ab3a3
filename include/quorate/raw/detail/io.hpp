// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_IO_HPP
#define QUORATE_RAW_DETAIL_IO_HPP

#include <concepts>
#include <cstdint>
#include <quorate/failure.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::raw {

template <class Io>
concept sends = requires(Io& io, node_id to, bytes_view message) { io.send(to, message); };
// These return nothing, because a returned error would be ignored.
template <class Io>
concept stores = requires(Io& io, std::uint64_t key, bytes_view record) {
    { io.store(key, record) } -> std::same_as<void>;
};
template <class Io>
concept loads = requires(Io& io, std::uint64_t key) {
    { io.load(key, key) } -> std::same_as<void>;
};
template <class Io>
concept applies = requires(Io& io, log_index index, bytes_view command) {
    { io.apply(index, command) } -> std::same_as<void>;
};
template <class Io>
concept completes =
    requires(Io& io, std::uint64_t tag, failure const& error) { io.completed(tag, error); };
template <class Io>
concept saves = requires(Io& io, log_index index, bytes_view header) {
    { io.save_snapshot(index, header) } -> std::same_as<void>;
};
template <class Io>
concept fetches = requires(Io& io, node_id from) { io.fetch_snapshot(from); };
template <class Io>
concept restores = requires(Io& io, log_index index) {
    requires sizeof(*io.restore_snapshot(index).data()) == 1;
    io.restore_snapshot(index).size();
};
template <class Io>
concept discards = requires(Io& io, std::uint64_t key) { io.discard_before(key); };

template <class Io>
concept with_snapshots = saves<Io> && fetches<Io> && restores<Io> && discards<Io>;
template <class Io>
concept without_snapshots = !saves<Io> && !fetches<Io> && !restores<Io> && !discards<Io>;

[[gnu::cold]] inline failure no_snapshots() {
    return {errc::option_invalid,
            "this node needs a snapshot; give its io the members save_snapshot, fetch_snapshot, "
            "restore_snapshot and discard_before"};
}

/// Names each member that the argument of `raw_node::flush` lacks.
template <class Io>
constexpr void check_io() {
    static_assert(sends<Io>, "raw_node: io needs send(node_id to, bytes_view message)");
    static_assert(stores<Io>, "raw_node: io needs void store(uint64_t key, bytes_view record)");
    static_assert(loads<Io>, "raw_node: io needs void load(uint64_t first, uint64_t last)");
    static_assert(applies<Io>, "raw_node: io needs void apply(log_index, bytes_view command)");
    static_assert(completes<Io>, "raw_node: io needs completed(uint64_t tag, failure const&)");
    if constexpr (!without_snapshots<Io>) {
        static_assert(saves<Io>,
                      "raw_node: snapshots need void save_snapshot(log_index, bytes_view header)");
        static_assert(fetches<Io>, "raw_node: snapshots need fetch_snapshot(node_id from)");
        static_assert(restores<Io>,
                      "raw_node: snapshots need restore_snapshot(log_index), which returns the "
                      "header's bytes");
        static_assert(discards<Io>, "raw_node: snapshots need discard_before(uint64_t key)");
    }
}

}  // namespace quorate::inline v1::raw

#endif
