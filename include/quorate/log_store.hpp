// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORE_HPP
#define QUORATE_LOG_STORE_HPP

#include <concepts>
#include <cstdint>
#include <optional>
#include <quorate/detail/optional_members.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/space.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

/// The contract of a log store, which durably keeps a node's entries, term and vote.
///
/// Threads: A store has two sides. The *staging* side (`save_ballot`, `save_joined`, `append`,
/// `truncate_after`, `compact_to`, `reset_to`, `bind_cluster`, `load`, `release`, `staged`,
/// `begin_sync`, `end_sync`) is called on the node's strand, and must not block. The *blocking*
/// side (`open`, `sync`, `read`, `close`) is called on `node_options::disk`, one call at a time.
/// Both sides may run at once, so they may share only what `begin_sync` and `end_sync` hand over. A
/// store with `blocking == false` gets all calls on the strand.
///
/// Durability: Once `sync` has succeeded, all changes that were staged before its `begin_sync` are
/// durable. A crash before that must leave a prefix of them, in the order of the calls. What `open`
/// reports must be durable too, although it may have come from the system's cache
/// (rule: found-is-not-durable; Z63). No truncation, compaction or reset changes the ballot, the
/// IDs, or the index of `save_joined` (rule: arrived-before-campaign; Z67).
///
/// The base: A log that was compacted or reset begins after its *base*. The store keeps the base's
/// term, index and configurations (rule: base-keeps-its-configuration). It may free the space of
/// the removed entries later.
///
/// Idle syncs: An idle node calls `begin_sync`, `sync` and `end_sync` once with nothing staged. A
/// store may then write a mark after its last batch, to tell damage of that batch from a torn
/// write. If it has a static `mark_bytes`, each mark counts as that many bytes towards the next
/// snapshot.
///
/// Errors: A failure of `sync` is final, and all later calls must fail too. A second attempt could
/// succeed although the data is lost (rule: failed-sync-is-final; Z11). The exception is
/// `store_shortage`, which means that a resource was short and the next write was not begun. The
/// node then repeats the `sync` or `read`, without another `begin_sync`
/// (rule: shortage-is-no-damage; Z71). Report damage as `store_corrupt`, never as a shorter log. An
/// exception from a blocking call stops the node with `store_io`.
///
/// Checks: A node stops with `store_corrupt` if `open` reports an impossible log, if `load` or
/// `read` returns other indexes than requested, or if `read` returns a damaged or outdated entry,
/// or nothing for a durable one (rule: store-answers-are-checked).
///
/// Files: A node constructs its store from the member type `options`. If those have a `std::string
/// directory`, the node keeps its snapshots and its own small records there. Otherwise set
/// `node_options::snapshots.directory`, which then holds both. The node creates a missing directory
/// for its records. Without either directory, it starts only with a `volatile_log`. Resolve paths
/// in the constructor, because the working directory may change. While a store is open, another
/// `open` of its data must fail with `store_locked`.
///
/// Lifetime: The bytes that `load` and `read` return must never change, because the node may keep
/// them.
namespace quorate::inline v1 {

/// The node, incarnation and cluster to which a store belongs.
struct store_identity {
    node_id node;        ///< The node that owns the data.
    incarnation store;   ///< The `open_request::fresh` with which the store was created.
    cluster_id cluster;  ///< The last argument of `bind_cluster`, or zero.
    friend bool operator==(store_identity const&, store_identity const&) = default;
};

/// The durable state that `open` found in a store.
struct recovered_log {
    store_identity identity;  ///< The IDs of the store.
    start_number start;       ///< The count of opens, including this one. `open` must store it.
    bool created = false;     ///< Whether this call has created the store.
    quorate::ballot ballot;   ///< The last argument of `save_ballot`.
    /// The last argument of `save_joined`, or 0. It is the index at which a leader confirmed that
    /// this log had caught up. `in_repair` means that the store has lost durable entries.
    log_index joined;
    log_id base;     ///< The entry after which the log begins; {0, 0} before any compaction.
    log_index last;  ///< The last index, which is `base.index` if the log is empty.
    /// Each term of the entries after `base`, with its first index there, in ascending order.
    std::vector<term_run> terms;
    /// The configurations of the `log_base`, and then each configuration entry of the log.
    std::vector<stored_configuration> configurations;
    std::uint64_t bytes = 0;  ///< The disk space of the entries after `base`; 0 if unknown.
    /// An optional line for the operator, for example that a torn write was discarded.
    std::string note;
    /// An index that `save_commit` got, and at most `last`. It is 0 if the store is no
    /// `commit_keeper`, or has lost the index.
    log_index commit{};
};

/// Whether `open` may create a missing store.
enum class open_mode : std::uint8_t {
    must_exist,         ///< A missing store fails with store_not_found, as for `async_open`.
    create_if_missing,  ///< A missing store is created, as for `async_start`.
};

/// The arguments of a log store's `open`.
struct open_request {
    open_mode mode = open_mode::must_exist;  ///< Whether the store may be created.
    node_id node;       ///< The owner. Another node's store fails with store_foreign.
    incarnation fresh;  ///< The store's ID if it is created now.
    /// Unless this is null, a store may count the bytes that it reads here, and fail if the node
    /// has been stopped.
    work_progress* progress = nullptr;

    /// Decides whether a store that has lost entries may open, so that the node fetches them from
    /// the others (rule: lost-log-has-no-vote). Pass the configurations that remain. If it is null
    /// or returns a failure, fail with `store_corrupt`. Otherwise report `joined = in_repair` until
    /// the next `save_joined`, with the newest ballot, cluster ID and count of opens. A store that
    /// cannot do that ignores `refuse_repair` and `anew`.
    failure (*refuse_repair)(std::vector<stored_configuration> const&,
                             store_identity const&) = nullptr;
    /// If set, the snapshot that the log needs is lost. The store then resets its log to this base,
    /// and reports `joined = in_repair`.
    log_base const* anew = nullptr;

    /// A store that reads its entries in `open` may pass them to `preview(preview_context, entry)`,
    /// which saves the node from reading them again to check their types. It may begin at any
    /// index, but must then pass every entry of the opened log from that index on. It may also pass
    /// an entry twice, or one that is no longer in the log. The entry is valid only during the
    /// call. It may be null. A store that passes this request to another store, but keeps some
    /// entries elsewhere, must set it to null.
    void (*preview)(void* context, entry_view const& entry) = nullptr;
    void* preview_context = nullptr;  ///< The first argument of `preview`.
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::log_stores {

/// The part of `log_store` that buffers writes without blocking. Each of these calls makes
/// `staged()` true, and may come while a sync is in flight.
template <class S>
concept log_appender = requires(S& s, ballot b, entry_run run, log_index i, log_base base) {
    { s.save_ballot(b) } -> std::same_as<void>;
    { s.save_joined(i) } -> std::same_as<void>;  // see recovered_log::joined
    // The entries of a run may differ in term and kind. Precondition: run.first follows the last
    // entry, and the bytes were checked.
    { s.append(std::move(run)) } -> std::same_as<void>;
    // Drops the entries after i. Precondition: i is not before the base.
    { s.truncate_after(i) } -> std::same_as<void>;
    // Drops the entries up to base.at. Does nothing if the log begins there or later. Precondition:
    // the log holds base.at, and a durable snapshot covers it.
    { s.compact_to(std::move(base)) } -> std::same_as<void>;
    // Drops all entries. The log begins after base.at, wherever it ended before. Precondition: a
    // durable snapshot covers base.at, or that is {0, 0}.
    { s.reset_to(std::move(base)) } -> std::same_as<void>;
    // Replaces the cluster ID.
    { s.bind_cluster(cluster_id{}) } -> std::same_as<void>;
};

/// The part of `log_store` that makes buffered writes durable.
template <class S>
concept log_syncer = requires(S& s) {
    { S::blocking } -> std::convertible_to<bool>;
    { s.staged() } -> std::same_as<bool>;      // strand: are there changes since begin_sync?
    { s.begin_sync() } -> std::same_as<void>;  // strand: take what is staged
    { s.sync() } -> std::same_as<failure>;     // disk: make it durable
    { s.end_sync() } -> std::same_as<void>;    // strand: after a sync that succeeded
};

/// The part of `log_store` that reads entries.
template <class S>
concept log_reader = requires(S& s, log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                              entry_runs& out) {
    // Appends consecutive entries from i on to `out`, as many as fit, but the first even if it
    // exceeds bytes_max. Returns their number, or 0 if entry i is not in memory. An entry must be
    // in memory until it is durable.
    { s.load(i, entries_max, bytes_max, out) } -> std::same_as<std::uint32_t>;
    // Does the same from the disk, and may block. If i is not in the durable log, it succeeds
    // without entries. An entry that cannot be read is a failure.
    { s.read(i, entries_max, bytes_max, out) } -> std::same_as<failure>;
    // A hint: the entries up to i are applied, and need not stay in memory once they are durable.
    // Other nodes can commit an entry first. One that replaces a truncated entry is not durable
    // until its own sync has ended.
    { s.release(i) } -> std::same_as<void>;
};

/// The part of `log_store` that opens and closes the store.
template <class S>
concept log_opener = requires(S& s, open_request const& request) {
    // After a failure, the `recovered_log` is ignored, and the store is not open.
    { s.open(request) } -> std::same_as<std::pair<recovered_log, failure>>;
    // What was staged and not synced is lost. The store may be opened again.
    { s.close() } -> std::same_as<void>;
};

/// A store may have background work that makes later syncs faster, in short pieces. The node runs
/// at most one piece between two syncs, and more while it is idle.
template <class S>
concept log_maintainer = requires(S& s) {
    { s.is_maintenance_due() } -> std::same_as<bool>;  // strand, while no blocking call runs
    { s.maintain() } -> std::same_as<failure>;         // disk; a failure is final
};

/// How a sync reached the disk.
enum class sync_path : std::uint8_t {
    cache,    ///< by a blocking write and sync, because it was not suited to a direct write
    direct,   ///< by a direct write
    refused,  ///< by a blocking write and sync, because the system refuses direct writes
};

/// A store may start a sync on the strand, so that no thread waits for it. That saves the round
/// trip to the disk's executor. The store names itself as `submitter`, so that the `sync` of a
/// derived class is not bypassed. If it has `last_sync_path()`, the node calls that on the strand
/// after a sync, for its observer. If its signal may come too early, it has `has_sync_ended()`, and
/// the node waits again while that is false.
template <class S>
concept log_submitter = std::same_as<typename S::submitter, S> && requires(S& s, int signal) {
    // False: this store submits nothing, and needs no signal.
    { s.submits() } -> std::same_as<bool>;
    // Strand, after begin_sync: hands what was taken to the device. False if `sync` must do it.
    // `signal` is an eventfd, to which the system adds one when the device has answered; negative:
    // there is none. It is the same eventfd until `close`. `sync` or `close` may follow at any
    // time, and wait for that answer first.
    { s.submit_sync(signal) } -> std::same_as<bool>;
    // Waits for that answer, so the node calls it after the signal. True: all is as after a `sync`
    // that has succeeded. False: nothing is promised, and `sync` must follow
    // (rule: confirmed-or-synced).
    { s.confirm_sync() } -> std::same_as<bool>;
};

/// An optional refinement of a log_submitter: the write of the next sync starts while a submitted
/// sync is in flight, so that entries on a slow disk do not wait for two syncs. The syncs still end
/// one at a time, in order. The store names itself as `overlapper`, as a log_submitter does. The
/// node may call its `is_maintenance_due` while a submitted sync is in flight.
template <class S>
concept log_overlapper =
    log_submitter<S> && std::same_as<typename S::overlapper, S> &&
    requires(S& s, S const& view, int signal) {
        // Strand, between a `submit_sync` that returned true and its `confirm_sync`: hands all that
        // is staged to the device. False if it did nothing. After true, the next `begin_sync` takes
        // only these records, and the signal of that sync may come before its `submit_sync`.
        { s.submit_next_sync(signal) } -> std::same_as<bool>;
        { view.has_sync_ended() } -> std::convertible_to<bool>;
    };

/// An optional refinement: the store shares its log, and its syncs, with other stores on the node's
/// strand. It is `blocking`, but only `open` blocks. The node makes all later calls in place, on
/// the strand, and asks for no durable mark. The store names itself as `sharer`, as a
/// log_submitter does; a store that wraps it does the same and passes `when_durable` on.
template <class S>
concept log_sharer = std::same_as<typename S::sharer, S> && requires(S& s, void (*handler)()) {
    // Called after begin_sync. True: `handler()` is called once, later and on the strand, when the
    // outcome of the sync is known. False: it is known now. In both cases `sync` follows, and gives
    // the outcome without waiting. The handler is movable and no larger than three pointers.
    { s.when_durable(handler) } -> std::same_as<bool>;
};

/// A store may report the size of the file system that holds it, or nothing if it cannot tell. The
/// node then rejects writes before the disk is full (`node_options::disk_reserve_bytes`). It is a
/// blocking call, made about once a second and after many bytes were appended. Without it, the node
/// measures the disk of the store's `directory`, or else that of the snapshots.
template <class S>
concept measuring_log = requires(S& s) {
    { s.free_space() } -> std::same_as<std::optional<disk_space>>;
};

/// A store may limit the size of its log. The node then compacts early, and rejects writes with
/// queue_full at the limit. The store must still accept what is appended beyond it. `quota` is
/// called on the strand in each batch, so it must be cheap.
template <class S>
concept bounded_log = requires(S const& s) {
    { s.quota() } -> std::same_as<log_quota>;
};

/// A store may keep the commit index, and report it in `recovered_log::commit`. A restarted node
/// then stops rather than truncate committed entries (rule: committed-entries-stay).
///
/// `save_commit` is called on the strand while no blocking call runs, with an entry that is durable
/// and committed. It must not make `staged()` true: the store writes the index with its next sync,
/// even if nothing is staged, or in `close`. A crash may leave an earlier index, or none.
template <class S>
concept commit_keeper = requires(S& s, log_index i) {
    { s.save_commit(i) } -> std::same_as<void>;
};

/// A store that loses its log when its node ends declares `static constexpr bool is_volatile =
/// true`. It then needs no durable snapshots, and no directory.
template <class S>
concept volatile_log = requires { requires S::is_volatile; };

/// A commit index in 32 bits, relative to the log's last entry. 0 means that it is not known.
/// Precondition: commit <= last.
constexpr std::uint32_t pack_commit(log_index commit, log_index last) {
    auto const distance = last.value - commit.value;
    return commit && distance < ~std::uint32_t{0} ? static_cast<std::uint32_t>(distance) + 1 : 0;
}
/// The inverse of `pack_commit`. Any other number gives none.
constexpr log_index unpack_commit(std::uint32_t packed, log_index last) {
    return {packed == 0 || last.value < packed ? 0 : last.value - (packed - 1)};
}

/// Warns of optional members that a node would not use. A store whose `submitter` or `sharer` is
/// another type has declined that refinement.
template <class S>
constexpr void warn_of_ignored_store_members() {
    if constexpr (!log_maintainer<S>)
        QUORATE_WARN_IF_DECLARED(S, maintain,
                                 "log_store: maintain is ignored; it needs public failure "
                                 "maintain() and bool is_maintenance_due()");
    if constexpr (!log_maintainer<S> && !requires { &S::maintain; })
        QUORATE_WARN_IF_DECLARED(S, is_maintenance_due,
                                 "log_store: is_maintenance_due is ignored; it needs public "
                                 "failure maintain() and bool is_maintenance_due()");
    if constexpr (!log_submitter<S> &&
                  !requires { requires !std::same_as<typename S::submitter, S>; })
        QUORATE_WARN_IF_DECLARED(S, submit_sync,
                                 "log_store: submit_sync is ignored; it needs a member type "
                                 "submitter that is the store's own type, and public bool "
                                 "submits(), bool submit_sync(int) and bool confirm_sync()");
    if constexpr (log_submitter<S> && !log_overlapper<S> &&
                  !requires { requires !std::same_as<typename S::overlapper, S>; })
        QUORATE_WARN_IF_PUBLIC(S, submit_next_sync,
                               "log_store: submit_next_sync is ignored; it needs a member type "
                               "overlapper that is the store's own type, and public bool "
                               "submit_next_sync(int) and bool has_sync_ended() const");
    if constexpr (!log_sharer<S> && !requires { requires !std::same_as<typename S::sharer, S>; })
        QUORATE_WARN_IF_DECLARED(
            S, when_durable,
            "log_store: when_durable is ignored; it needs a member type sharer that is the store's "
            "own type, and public bool when_durable(handler)");
    if constexpr (!requires(S const& s) {
                      { s.has_sync_ended() } -> std::convertible_to<bool>;
                  })
        QUORATE_WARN_IF_DECLARED(S, has_sync_ended,
                                 "log_store: has_sync_ended cannot be used; it must be public bool "
                                 "has_sync_ended() const");
    if constexpr (!requires(S const& s) {
                      { s.last_sync_path() } -> std::convertible_to<sync_path>;
                  })
        QUORATE_WARN_IF_DECLARED(S, last_sync_path,
                                 "log_store: last_sync_path cannot be used; it must be public "
                                 "sync_path last_sync_path() const");
    if constexpr (!measuring_log<S>)
        QUORATE_WARN_IF_PUBLIC(S, free_space,
                               "log_store: free_space is ignored; it must be public "
                               "std::optional<disk_space> free_space()");
    if constexpr (!commit_keeper<S>)
        QUORATE_WARN_IF_PUBLIC(S, save_commit,
                               "log_store: save_commit is ignored; it must be public void "
                               "save_commit(log_index)");
    if constexpr (!bounded_log<S>)
        QUORATE_WARN_IF_PUBLIC(S, quota,
                               "log_store: quota is ignored; it must be public log_quota quota() "
                               "const");
    if constexpr (!requires { typename std::bool_constant<S::is_volatile>; })
        QUORATE_WARN_IF_PUBLIC(S, is_volatile,
                               "log_store: is_volatile is ignored; it must be public static "
                               "constexpr bool");
    if constexpr (!requires { S::mark_bytes; })
        QUORATE_WARN_IF_DECLARED(
            S, mark_bytes,
            "log_store: mark_bytes is ignored; it must be public static std::uint64_t const");
}

/// The part of `check_log_store` for a store that is not made by a node.
template <class S>
consteval bool check_operations() {
    static_assert(log_appender<S>,
                  "log_store: needs the functions save_ballot, save_joined, append, "
                  "truncate_after, compact_to, reset_to and bind_cluster");
    static_assert(log_syncer<S>,
                  "log_store: needs the static constant blocking, and the functions staged, "
                  "begin_sync, sync -> failure and end_sync");
    static_assert(log_reader<S>,
                  "log_store: needs the functions load -> uint32_t, read -> failure and release");
    static_assert(log_opener<S>,
                  "log_store: needs the functions open(open_request) -> pair<recovered_log, "
                  "failure> and close");
    warn_of_ignored_store_members<S>();
    return true;
}

/// Stands for the node in the store of a host. No node has this id, so nodes and hosts refuse each
/// other's directories before they write anything.
inline constexpr node_id owner_host{};

}  // namespace quorate::inline v1::log_stores

namespace quorate::inline v1 {

/// The concept of a log store, which durably keeps a node's entries, term and vote.
template <class S>
concept log_store = log_stores::log_appender<S> && log_stores::log_syncer<S> &&
                    log_stores::log_reader<S> && log_stores::log_opener<S>;

/// Reports at compile time why a type is not a log store. `node` calls it, and you may use it in a
/// `static_assert`.
template <class S>
consteval bool check_log_store() {
    static_assert(log_stores::check_operations<S>());
    static_assert(
        requires(typename S::options const& o) { S{o}; },
        "log_store: needs a member type options, and a public constructor that takes it");
    return true;
}

}  // namespace quorate::inline v1

#endif
