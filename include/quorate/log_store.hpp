// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORE_HPP
#define QUORATE_LOG_STORE_HPP

#include <concepts>
#include <cstdint>
#include <optional>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/optional_members.hpp>
#include <quorate/space.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

/// The contract of a log store: one ordered stream of ballots, entries, truncations and
/// compactions, and what of it survives a crash.
///
/// A store has two sides. The *staging* side (`save_ballot`, `save_joined`, `append`,
/// `truncate_after`, `compact_to`, `reset_to`, `bind_cluster`, `load`, `release`, `staged`,
/// `begin_sync`, `end_sync`) never blocks and is called on the node's strand. The *blocking* side
/// (`open`, `sync`, `read`, `close`) is called on the executor that the user gave for the disk, one
/// call at a time. It may run while the staging side goes on, so the two sides may share only what
/// begin_sync and end_sync hand over. A store that does not block (`blocking == false`) is called
/// in place, on the strand.
///
/// A node that has been idle for a while calls begin_sync, sync and end_sync once with nothing
/// staged. A store may then leave a mark behind its last batch, so that recovery can tell damage of
/// that batch from a torn tail. If it has a static `mark_bytes`, the log counts so many bytes for
/// each mark when the node decides whether a snapshot is due.
///
/// Order and durability: once `sync` has succeeded, everything that was staged before its
/// `begin_sync` is durable. A crash before that leaves a prefix of it, in the order of staging. A
/// failure of `sync` is final: the store answers every later call with a failure. A second try
/// could succeed although the data is lost (rule: failed-sync-is-final; Z11). What `open` reports
/// is durable when it returns: a restart finds bytes in a cache that the disk may not have
/// (rule: found-is-not-durable; Z63).
///
/// Only `store_shortage` is not final: the system was short of something, and what the call should
/// write next was not begun. The node makes the same call of `sync` or `read` again, without
/// another `begin_sync` (rule: shortage-is-no-damage; Z71).
///
/// The newest ballot counts, and so does the newest `save_joined`; no truncation, compaction or
/// reset takes them along. A node that forgot that it has arrived would wait until a leader says it
/// again, and where all nodes wait, there is never a leader (rule: arrived-before-campaign; Z67).
///
/// A node makes its store with a constructor that takes the member type `options`. If those have a
/// `std::string directory`, it keeps its snapshots and its own small records there. Otherwise set
/// `node_options::snapshots.directory`: a log is not compacted while its snapshots are in memory,
/// unless it is a `volatile_log`.
///
/// The bytes that `load` and `read` return must never change, because the node may keep them. While
/// a store is open, another `open` of its data must fail with `store_locked`.
///
/// A log that was compacted or reset begins behind its *base*. The store keeps what a node needs of
/// the entries before: the id of the last one, and the configuration that was in force there
/// (rule: base-keeps-its-configuration). It frees the space of the others when that delays nobody.
namespace quorate::inline v1 {

/// Which store this is.
struct store_identity {
    node_id node;        ///< whose data this is
    incarnation store;   ///< drawn when the store was made; another store is another node
    cluster_id cluster;  ///< none until bound
    friend bool operator==(store_identity const&, store_identity const&) = default;
};

/// What a store held when it was opened; all of it is durable.
struct recovered_log {
    store_identity identity;
    start_number start;    ///< of this opening: one more than the one before
    bool created = false;  ///< there was no store before
    quorate::ballot ballot;
    /// Where a leader told this node that its log had reached a committed index; none: never.
    /// `in_repair`: the store has lost entries that were durable.
    log_index joined;
    log_id base;     ///< the log begins behind it; {0, 0} as long as nothing was compacted
    log_index last;  ///< base.index if the log is empty
    std::vector<term_run> terms;  ///< ascending, covering (base, last]
    /// Ascending: those of the base, as log_base has them, then those in the log.
    std::vector<stored_configuration> configurations;
    std::uint64_t bytes = 0;  ///< of the disk that the log takes behind its base; 0: not known
    /// One line for the operator, such as that a torn tail was cut; mostly empty.
    std::string note;
    /// An entry that the node knew to be committed, at most `last`; none if the store does not keep
    /// that (`commit_keeper`), or has lost it.
    log_index commit{};
};

/// May `open` make a store?
enum class open_mode : std::uint8_t {
    must_exist,         ///< for `async_open`: store_not_found if there is none
    create_if_missing,  ///< for `async_bootstrap` and `async_join`
};

/// What `open` is asked for.
struct open_request {
    open_mode mode = open_mode::must_exist;
    node_id node;       ///< whose store it must be; otherwise store_foreign
    incarnation fresh;  ///< the identity of the store if it is made now
    /// A store may count here what it reads, and fail when nothing more is wanted. Null if nobody
    /// asks.
    work_progress* progress = nullptr;

    // A store may go on although it has lost entries, if the node gets them back from the others
    // (rule: lost-log-has-no-vote). Then `joined` says `in_repair` until somebody saves another
    // one, and ballot, cluster and start number are the newest ones. A store that cannot do that
    // leaves these two alone.

    /// Says why this store must not, by the newest configuration that is left of it; null: it must
    /// not. It fails with `store_corrupt` then.
    failure (*refuse_repair)(std::vector<stored_configuration> const&,
                             store_identity const&) = nullptr;
    /// The log is fine, but the state is lost on which it rests. So it begins anew behind this
    /// base, and is in repair.
    log_base const* anew = nullptr;

    /// A store that reads its entries in `open` may pass them to `preview(preview_context, entry)`,
    /// which saves the node from reading them again to check their types. It may begin at any
    /// index, but must then pass every entry of the opened log from that index on. It may also pass
    /// an entry twice, or one that is no longer in the log. The entry is valid only during the
    /// call. Null if nobody asks. A store that passes this request to another store, but keeps some
    /// entries elsewhere, must set it to null.
    void (*preview)(void* context, entry_view const& entry) = nullptr;
    void* preview_context = nullptr;
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::log_stores {

template <class S>
concept log_appender = requires(S& s, ballot b, entry_run run, log_index i, log_base base) {
    { s.save_ballot(b) } -> std::same_as<void>;
    { s.save_joined(i) } -> std::same_as<void>;  // see recovered_log::joined
    // Precondition: run.first is the index behind the last entry, and the bytes were checked.
    { s.append(std::move(run)) } -> std::same_as<void>;
    // Drops the entries behind i. Precondition: i is not before the base.
    { s.truncate_after(i) } -> std::same_as<void>;
    // Drops the entries up to base.at. Does nothing if the log begins there or later. Precondition:
    // the log holds base.at, and a durable snapshot covers it.
    { s.compact_to(std::move(base)) } -> std::same_as<void>;
    // Drops all entries. The log begins behind base.at, wherever it ended before. Precondition: a
    // durable snapshot covers base.at.
    { s.reset_to(std::move(base)) } -> std::same_as<void>;
    { s.bind_cluster(cluster_id{}) } -> std::same_as<void>;
};

template <class S>
concept log_syncer = requires(S& s) {
    { S::blocking } -> std::convertible_to<bool>;
    { s.staged() } -> std::same_as<bool>;      // is there anything that no begin_sync took?
    { s.begin_sync() } -> std::same_as<void>;  // strand: take what is staged
    { s.sync() } -> std::same_as<failure>;     // disk: make it durable
    { s.end_sync() } -> std::same_as<void>;    // strand: after a sync that succeeded
};

template <class S>
concept log_reader = requires(S& s, log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                              entry_runs& out) {
    // Appends consecutive entries from i on to `out`, if they are in memory, as many as fit but at
    // least one. Gives their number, 0 if entry i is not in memory.
    { s.load(i, entries_max, bytes_max, out) } -> std::same_as<std::uint32_t>;
    // The same from the disk, blocking. If i is not in the durable log any more, it gives no
    // entries and no failure. Entries that cannot be read are a failure, never missing in silence.
    { s.read(i, entries_max, bytes_max, out) } -> std::same_as<failure>;
    // A hint: the entries up to i are applied, and need not stay in memory once they are durable.
    // Until then `load` must return them, because other nodes can commit an entry first.
    { s.release(i) } -> std::same_as<void>;
};

template <class S>
concept log_opener = requires(S& s, open_request const& request) {
    // If it fails, the log means nothing.
    { s.open(request) } -> std::same_as<std::pair<recovered_log, failure>>;
    // What was staged and not synced is lost. The store may be opened again.
    { s.close() } -> std::same_as<void>;
};

/// What a store may have besides: work that makes later syncs faster, in short pieces. The node
/// runs at most one piece between two syncs, and more while nothing else is to be done.
template <class S>
concept log_maintainer = requires(S& s) {
    { s.is_maintenance_due() } -> std::same_as<bool>;  // strand, while no blocking call runs
    { s.maintain() } -> std::same_as<failure>;         // disk; a failure is final, as of sync
};

/// How a sync reached the disk.
enum class sync_path : std::uint8_t {
    cache,    ///< by a blocking write and sync, because it was not suited to a direct write
    direct,   ///< by a direct write
    refused,  ///< by a blocking write and sync, because the system refuses direct writes
};

/// What a store may have besides: a sync that begins on the strand, and for which no thread waits.
/// That saves the way to the disk's executor and back. The store names itself as `submitter`, so
/// that a class which is derived from it and changes `sync` is not passed by. If it has
/// `last_sync_path()`, the node calls that on the strand after a sync, and tells its observer. If
/// its signal may come too early, it has `has_sync_ended()`: false makes the node wait again.
template <class S>
concept log_submitter = std::same_as<typename S::submitter, S> && requires(S& s, int signal) {
    // False: this store submits nothing, and needs no signal.
    { s.submits() } -> std::same_as<bool>;
    // Strand, behind begin_sync: hands what was taken to the device. False if `sync` must do it.
    // `signal` is an eventfd, to which the system adds one when the device has answered; negative:
    // there is none. It is the same eventfd until `close`. `sync` or `close` may follow at any
    // time, and wait for that answer first.
    { s.submit_sync(signal) } -> std::same_as<bool>;
    // Waits for that answer, so the node calls it behind the signal. True: all is as after a `sync`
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
/// blocking call, made about once a second and after many bytes were appended.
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
/// true`. It then needs no durable snapshots.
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

/// A type that fulfils the whole contract.
template <class S>
concept log_store = log_stores::log_appender<S> && log_stores::log_syncer<S> &&
                    log_stores::log_reader<S> && log_stores::log_opener<S>;

/// Says in our words what a log store lacks. `node` calls it, and you may call it under your own
/// type.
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
