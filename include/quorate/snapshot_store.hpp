// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORE_HPP
#define QUORATE_SNAPSHOT_STORE_HPP

#include <algorithm>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/detail/added_fields.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/optional_members.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

/// The contract of a snapshot store. It keeps states of the machine, so that the log before them
/// can go. A state is never in memory as a whole: it comes and goes in chunks.
///
/// The store makes two kinds of objects. A *draft* is a snapshot that is being written: `begin`
/// makes one for a state of this node, `receive` one for the bytes of another node. It becomes a
/// snapshot by `finish`: before that nobody sees it, and after that a power loss leaves it whole
/// (rule: whole-or-no-snapshot). A *source* gives the chunks of one snapshot, to a machine or to
/// another node. It pins that snapshot: `remove` leaves it alone as long as a source of it lives.
///
/// A snapshot is identified by its entry and its digest. If one is finished again, it replaces a
/// damaged copy. The bytes of a chunk are valid only during `write`.
///
/// A store may have `static constexpr std::uint32_t chunk_bytes`: the size in which this node hands
/// it the state. Without that it is `chunk_bytes_default`. Those of a snapshot that another node
/// made have the size that they have there.
///
/// A store that loses its snapshots when its node ends has `static constexpr bool is_volatile =
/// true`, or `bool is_volatile() const`. A node with a durable log then does not start.
///
/// If the store's options have a `directory`, the node may keep small files of its own there, which
/// the store must ignore. A node with a durable log does not start unless one of its two stores has
/// a `directory`.
///
/// Threads: every call blocks. The calls of one object (the store, a draft, a source) come one at a
/// time. Those of several objects may run at once, so that a transfer does not wait until a large
/// state is saved. The node opens its log first. The log's lock guards the snapshots, too.
///
/// Failures: none is the end of the node. `store_full`, `store_io` and `store_corrupt` name the
/// file. After `store_shortage` nothing was done, and the same call may be made again
/// (rule: shortage-is-no-damage).
namespace quorate::inline v1::snapshot_stores {

inline constexpr std::uint32_t chunk_bytes_max = 1U << 20U;
/// A member that gets no chunk within three election timeouts asks anew, and may be offered another
/// snapshot. Smaller chunks let slower networks end a transfer: with these and a timeout of one
/// second, those that give 90 KB/s. Larger ones would be no faster.
inline constexpr std::uint32_t chunk_bytes_default = 256U << 10U;

}  // namespace quorate::inline v1::snapshot_stores

namespace quorate::inline v1 {

/// What a snapshot is of. The head stands in front of the state and travels with it.
struct snapshot_head {
    log_base base;  ///< the machine's state after the entry base.at, and the configuration there
    cluster_id cluster;
    /// When a backup was taken: seconds since 1970, in UTC. 0 in the snapshots that nodes keep.
    std::uint64_t taken_at = 0;
    std::uint32_t version = 0;  ///< of the bytes that the machine writes
    /// All chunks but the last have this size. At least 1 and at most chunk_bytes_max. The sender
    /// and the receiver have the same chunks, so it is a part of the head.
    std::uint32_t chunk_bytes = snapshot_stores::chunk_bytes_default;
    /// In the snapshots that nodes keep: the payloads of all entries up to `base.at`, in bytes,
    /// from the first configuration with a level on; 0: not counted. Nodes count the same, so they
    /// can agree where to save. (The base of a log needs no such number: a snapshot reaches it.)
    std::uint64_t payload_bytes = 0;
    /// The structure of a state that was saved automatically, once the cluster has
    /// `levels::with_state_types`; otherwise empty. A store keeps it, as `encode` does.
    shared_bytes state_types{};

    static constexpr std::uint32_t state_types_max = 128U << 10U;

    void encode(writer& out) const;
    static std::optional<snapshot_head> decode(reader& in);

private:
    /// Set in the stored `taken_at` if that field holds `payload_bytes` instead.
    static constexpr std::uint64_t counts_payloads = std::uint64_t{1} << 63U;
    /// Set in the count of configurations if `state_types` follows them.
    static constexpr std::uint32_t has_state_types = 1U << 8U;
};

/// A part of a state, with the checksum that it has in the file and on its way to other nodes.
struct snapshot_chunk {
    std::uint32_t number = 0;    ///< the first one has 0
    std::uint32_t checksum = 0;  ///< CRC-32C of the bytes
    bytes_view bytes;
};

/// What a store held when it was opened. All of it is durable, but for the parts.
struct found_snapshots {
    std::vector<snapshot_id> whole;  ///< the newest last
    std::vector<snapshot_id> parts;  ///< which `receive` goes on with
    /// One line for the operator, such as that a damaged snapshot is left out; mostly empty.
    std::string note;
    bool is_damaged = false;  ///< one was, and is left out
    /// Those that are left out but may be intact, as after a read error. A start that needs one
    /// fails, and the node keeps its log. Use `*unreadable` as the vector.
    codecs::unencoded<std::vector<snapshot_id>> unreadable{};
};

inline void snapshot_head::encode(writer& out) const {
    out.number(base.at.term);
    out.number(base.at.index);
    out.uuid(cluster);
    out.u64(taken_at != 0 || payload_bytes == 0 ? taken_at : payload_bytes | counts_payloads);
    out.u32(version);
    out.u32(chunk_bytes);
    out.u32(static_cast<std::uint32_t>(base.configurations.size()) |
            (state_types.empty() ? 0 : has_state_types));
    for (auto const& c : base.configurations) {
        out.number(c.at.term);
        out.number(c.at.index);
        out.u32(static_cast<std::uint32_t>(c.payload.size()));
        out.bytes(c.payload.view());
    }
    if (state_types.empty()) return;
    out.u32(static_cast<std::uint32_t>(state_types.size()));
    out.bytes(state_types.view());
}

/// Total. A configuration behind the state is refused: the log could still drop it.
inline std::optional<snapshot_head> snapshot_head::decode(reader& in) {
    snapshot_head h;
    h.base.at.term = in.number<term>();
    h.base.at.index = in.number<log_index>();
    h.cluster = in.uuid<cluster_id>();
    h.taken_at = in.u64();
    if ((h.taken_at & counts_payloads) != 0) {
        h.payload_bytes = std::exchange(h.taken_at, 0) & ~counts_payloads;
        if (h.payload_bytes == 0) in.fail();
    }
    h.version = in.u32();
    h.chunk_bytes = in.u32();
    auto const flagged_count = in.u32();
    auto const count = flagged_count & ~has_state_types;
    bool const in_bounds = 1 <= h.chunk_bytes && h.chunk_bytes <= snapshot_stores::chunk_bytes_max;
    if (!in.ok() || !in_bounds || count < 1 || 2 < count) return std::nullopt;
    for (std::uint32_t i = 0; i < count; ++i) {
        auto const t = in.number<term>();
        log_id const at{t, in.number<log_index>()};
        h.base.configurations.push_back({at, shared_bytes::copy_of(in.bytes(in.u32()))});
    }
    if (count != flagged_count) {
        auto const size = in.u32();
        if (size == 0 || state_types_max < size) return std::nullopt;
        h.state_types = shared_bytes::copy_of(in.bytes(size));
    }
    if (!in.ok() || !h.base.is_lawful()) return std::nullopt;
    return h;
}

}  // namespace quorate::inline v1

namespace quorate::inline v1::snapshot_stores {

inline bool is_same(snapshot_head const& a, snapshot_head const& b) {
    writer first;
    writer second;
    a.encode(first);
    b.encode(second);
    return std::ranges::equal(first.view(), second.view());
}

/// Makes the digest of a state from its chunks, which come in their order.
class digest_builder {
public:
    void add(snapshot_chunk const& c) {
        writer one;
        one.u32(c.checksum);
        digest_.checksum = codecs::crc32c(digest_.checksum, one.view());
        digest_.bytes += c.bytes.size();
        ++digest_.chunks;
    }
    snapshot_digest const& digest() const { return digest_; }

private:
    snapshot_digest digest_;
};

/// A snapshot that is being written. Default constructed, it is none.
template <class D>
concept chunk_taker = std::default_initializable<D> && std::movable<D> &&
                      requires(D& d, D const& c, snapshot_chunk const& chunk) {
                          { c.head() } -> std::same_as<snapshot_head const&>;
                          // How many chunks it holds; that of `receive` begins with those of an
                          // earlier try. The next chunk has this number.
                          { c.chunks() } -> std::same_as<std::uint32_t>;
                          // `store_corrupt`: this is not the next chunk, or it is damaged. The
                          // draft stays as it is, and takes the right one. Any other failure is
                          // final for the draft.
                          { d.write(chunk) } -> std::same_as<failure>;
                      };

/// An open snapshot. Default constructed, it is none.
template <class S>
concept chunk_giver = std::default_initializable<S> && std::movable<S> &&
                      requires(S& s, S const& c, std::uint32_t number, snapshot_chunk& out) {
                          { c.id() } -> std::same_as<snapshot_id const&>;
                          { c.head() } -> std::same_as<snapshot_head const&>;
                          // Any chunk, in any order. The bytes are checked, and valid until the
                          // next call. `store_corrupt` if they are damaged or there is no such
                          // chunk.
                          { s.read(number, out) } -> std::same_as<failure>;
                      };

template <class S>
concept snapshot_keeper =
    requires(S& s, S const& c, typename S::source& source, snapshot_id const& id) {
        // Comes first. What `begin` began in an earlier run is gone then.
        { s.open() } -> std::same_as<std::pair<found_snapshots, failure>>;
        // The whole ones, the newest last.
        { c.list() } -> std::same_as<std::vector<snapshot_id>>;
        // Opens a snapshot; `store_not_found` if there is none.
        { s.pin(id, source) } -> std::same_as<failure>;
        // Removes a snapshot, or the part of one that no draft is of. A pinned one stays, and so it
        // does in `list`; that is no failure. A power loss may bring it back.
        { s.remove(id) } -> std::same_as<failure>;
    };

template <class S>
concept snapshot_maker =
    requires(S& s, typename S::draft& draft, snapshot_head const& head, snapshot_id const& id) {
        { s.begin(head, draft) } -> std::same_as<failure>;
        // Precondition: id.at is head.base.at, and no other draft is of this id. A part that was
        // received earlier, perhaps before a restart, is read and checked first.
        { s.receive(head, id.digest, draft) } -> std::same_as<failure>;
        // Makes a snapshot of the draft, durably. `store_corrupt` if the bytes are not those that
        // were promised to `receive`. Whatever fails, the draft is gone; only after
        // `store_shortage` it stays, to be finished again or abandoned.
        { s.finish(draft) } -> std::same_as<std::pair<snapshot_id, failure>>;
        // Removes what the draft holds. One of `receive` that is destroyed instead leaves its part.
        { s.abandon(draft) } -> std::same_as<void>;
    };

/// A store may set the size of its chunks with a static `std::uint32_t chunk_bytes`.
template <class S>
concept has_static_chunk_bytes =
    std::convertible_to<decltype(S::chunk_bytes), std::uint32_t> &&
    !requires { requires std::is_member_pointer_v<decltype(&S::chunk_bytes)>; };

}  // namespace quorate::inline v1::snapshot_stores

namespace quorate::inline v1 {

/// A type that fulfils the whole contract.
template <class S>
concept snapshot_store = snapshot_stores::chunk_taker<typename S::draft> &&
                         snapshot_stores::chunk_giver<typename S::source> &&
                         snapshot_stores::snapshot_keeper<S> && snapshot_stores::snapshot_maker<S>;

/// Says in our words what a snapshot store lacks. You may call it under your own type.
template <class S>
consteval bool check_snapshot_store() {
    static_assert(
        requires {
            typename S::draft;
            typename S::source;
        }, "snapshot_store: needs member types draft and source");
    if constexpr (requires {
                      typename S::draft;
                      typename S::source;
                  }) {
        static_assert(snapshot_stores::chunk_taker<typename S::draft>,
                      "snapshot_store: its draft must be movable and needs head, chunks and "
                      "write(snapshot_chunk) -> failure");
        static_assert(snapshot_stores::chunk_giver<typename S::source>,
                      "snapshot_store: its source must be movable and needs id, head and "
                      "read(uint32_t, snapshot_chunk&) -> failure");
        static_assert(
            snapshot_stores::snapshot_keeper<S>,
            "snapshot_store: needs the functions open, list, pin(snapshot_id, source&) and remove");
        static_assert(snapshot_stores::snapshot_maker<S>,
                      "snapshot_store: needs the functions begin, receive, finish -> "
                      "pair<snapshot_id, failure> and abandon");
    }
    if constexpr (requires { S::chunk_bytes; }) {
        static_assert(snapshot_stores::has_static_chunk_bytes<S>,
                      "snapshot_store: chunk_bytes must be static constexpr std::uint32_t");
    } else {
        QUORATE_WARN_IF_DECLARED(S, chunk_bytes,
                                 "snapshot_store: chunk_bytes is ignored; it must be public static "
                                 "constexpr std::uint32_t");
    }
    return true;
}

}  // namespace quorate::inline v1

#endif
