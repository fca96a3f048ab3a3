// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_FILES_HPP
#define QUORATE_LOG_STORES_FILES_HPP

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/optional_members.hpp>
#include <quorate/failure.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/space.hpp>
#include <span>
#include <string>
#include <vector>

/// The file policy: all that the write-ahead log and the snapshots need from an operating system. A
/// model is a small copyable value, a handle to a disk, with a type for an open file. Every
/// operation blocks. The operations of one copy come one at a time. Those of several copies may run
/// at once: the log, the snapshots and each transfer have their own. An operation succeeds or gives
/// a typed failure whose text names the path and the reason: `store_full` for a lack of space,
/// `store_locked` and `store_not_found` where said below, otherwise `store_io`. An operation that
/// opens something (a file, a directory) gives `store_shortage` if there was no descriptor or
/// memory for that; it has then changed nothing. `write`, `read` and `sync` never give it, since
/// nobody could say what they have done (rule: shortage-is-no-damage).
///
/// After a power loss there are: bytes that `write` accepted before the call of a `sync` of that
/// file which succeeded; names that `open(create)`, `rename` or `remove` changed before the call of
/// a `sync_directory` which succeeded. Of everything later any subset of sectors and names may
/// survive. `write` and `sync` must not allocate memory: clients wait while they run.
///
/// **Encryption.** A policy may encrypt in `write` and decrypt in `read` (doc/own_policies.md). The
/// log overwrites zeros, and renames and reuses files, so a stream cipher that is keyed by the file
/// offset is not safe. The library cannot tell whether a policy `F` encrypts. So it refuses each
/// program that might encrypt only the log or only the snapshots, before it writes anything:
///
/// - Only the log has `F`: give the snapshots `F` and the key. Opening them converts plain ones.
/// - The two values of `F` differ: if the log has the key, give it to `snapshots.files`, and put
///   the previous value into `snapshots.former_files`.
/// - `F` has members that cannot be compared as bytes: give `F` itself an `operator==`. That of a
///   base class does not count.
/// - Only the snapshots have `F` or the key: declare `separate_file_policies`, or replace each
///   member with one that has both in both stores.
/// - A host's `snapshot_store` has a policy that its log lacks: delete `snapshot_store` from its
///   policies. To encrypt a log, replace the host.
///
/// Declare `static constexpr bool separate_file_policies = true` in the node's policies if `F` does
/// not encrypt, if the stores have a key each, or if one is a custom store that encrypts by itself.
/// A store in memory needs no declaration.
///
/// A conversion needs room for one more snapshot, and replaces a file only after it has read the
/// copy. If it fails, or if the key reads none of the snapshots, the start fails and the files
/// stay.
///
/// Encryption has these limits:
///
/// - A wrong key for the log is reported as damage. Check the key before you start the node.
/// - A node accepts a plain snapshot, so `F` does not protect against somebody who can write to the
///   directory. The disk may also keep the blocks of a converted file.
/// - The policy does not cover backups, which include the result of a salvage, or the files of the
///   state machine, which include its `staging_directory`.
/// - If both stores are your own and have no file policy, the node's records of its types, rule and
///   identity are plain files. They hold no commands or results.
namespace quorate::inline v1::log_stores {

class posix_files;

enum class file_mode : std::uint8_t {
    read,    ///< an existing file, to read
    update,  ///< an existing file, to read and write
    create,  ///< a new, empty file, to read and write; fails if the name is taken
};

/// What a file policy does with names. A path is a string with '/' between its parts. If it has
/// `remove_directory(path)`, which removes an empty directory, and `list` names directories too, a
/// host leaves nothing behind of the replicas that it drops.
template <class F>
concept file_directory = requires(F& f, std::string const& path, std::vector<std::string>& names) {
    // Makes the directory and its parents, durably. Succeeds if it is there already.
    { f.make_directory(path) } -> std::same_as<failure>;
    // Fills in the names (not paths) of the files in the directory, in any order. `store_not_found`
    // if there is no such directory.
    { f.list(path, names) } -> std::same_as<failure>;
    // Makes durable which names are in the directory.
    { f.sync_directory(path) } -> std::same_as<failure>;
    // Gives the file of the first path the name of the second one, atomically; a file that had that
    // name is gone. Durable only after sync_directory.
    { f.rename(path, path) } -> std::same_as<failure>;
    // Durable only after sync_directory.
    { f.remove(path) } -> std::same_as<failure>;
};

/// What a file policy does with bytes. `F::file` is default constructible (then it is not open) and
/// movable, and closes itself. Closing never makes anything durable. If it has `renamed(path)`, it
/// is told the name that the file got by `rename` while it was open, for the texts of failures. If
/// the policy has `next_data(file, offset)`, which gives the first place from `offset` on that may
/// have anything but zeros, no time is lost in the holes of a file. If it has a static
/// `page_bytes()`, which gives how much of a file the system writes at once, the log keeps so far
/// apart what must not be lost together; otherwise 4 KiB.
template <class F>
concept file_bytes =
    std::default_initializable<typename F::file> && std::movable<typename F::file> &&
    requires(F& f, typename F::file& file, typename F::file const& const_file,
             std::string const& path, std::uint64_t offset, std::uint64_t& size,
             std::span<bytes_view const> parts, std::span<std::byte> into, std::size_t& got) {
        // Opens the lock file, making it if it is missing, and holds it exclusively as long as
        // `file` lives. `store_locked` if another one holds it, with the holder's pid in the text
        // where that is known.
        { f.lock(path, file) } -> std::same_as<failure>;
        { f.open(path, file_mode::read, file) } -> std::same_as<failure>;
        // Writes all parts from `offset` on, one behind the other. A hole before it reads as zeros.
        { f.write(file, offset, parts) } -> std::same_as<failure>;
        // Reads into.size() bytes, or fewer at the end of the file; `got` says how many.
        { f.read(const_file, offset, into, got) } -> std::same_as<failure>;
        // As fdatasync: makes bytes and size of the file durable. Never called again after it
        // failed.
        { f.sync(file) } -> std::same_as<failure>;
        { f.size(const_file, size) } -> std::same_as<failure>;
    };

template <class F>
concept files = std::copyable<F> && file_directory<F> && file_bytes<F>;

/// What a file policy may have besides: *direct writes*, which go to the device past the system's
/// cache, and are durable when they end. `F::direct_writer` has one under way at a time. It names
/// `F` as its `files`, so that a class which is derived from `F` and changes `write` or `sync` is
/// not passed by. Its destructor does what `close` does. If it has `keep_locked(lock)`, it is given
/// the directory's lock before `prepare`, and that file stays open until `close`. If its signal
/// may come too early, it has `has_ended()`, which is true if `collect` would not wait. If it has
/// `release_lock()`, that is called when direct writes pause, with none in flight. If it has the
/// static members `huge_page_bytes` and `use_huge_page(span)`, large batches get such a buffer. If
/// it has `use_inline_writes()`, that is called first if `submit` may wait for the file system.
template <class F>
concept direct_files =
    std::same_as<typename F::direct_writer::files, F> &&
    std::constructible_from<typename F::direct_writer, F const&> &&
    requires(typename F::direct_writer& w, typename F::file& file, std::uint64_t offset,
             bytes_view blocks, int signal, std::size_t& written) {
        // Offset, size and address of a write are multiples of this power of two.
        { F::direct_writer::block_bytes() } -> std::same_as<std::size_t>;
        // Blocks. Called behind each `sync` of a file that direct writes shall follow. False if the
        // file takes none.
        { w.prepare(file) } -> std::same_as<bool>;
        // Begins a write within the file, and does not wait for the device. False if nothing was
        // begun. `signal` is as for log_submitter. File and bytes stay until `collect` or `close`.
        { w.submit(file, offset, blocks, signal) } -> std::same_as<bool>;
        // Waits for the end of that write. If `written` is all of it, these blocks are durable, and
        // nothing else is by that. If it is less, any of their sectors may be new. A failure is
        // final, as that of `sync` is.
        { w.collect(file, written) } -> std::same_as<failure>;
        // Blocks until no write is under way. `prepare` may follow.
        { w.close() } -> std::same_as<void>;
    };

/// Direct writes may overlap if the writer has `has_ended`, and names itself as `overlapper`, so
/// that a derived class is not affected. Two writers then write different blocks of one file at the
/// same time, with the same signal.
template <class F>
concept overlapping_files = direct_files<F> && requires(typename F::direct_writer const& w) {
    requires std::same_as<typename F::direct_writer::overlapper, typename F::direct_writer>;
    w.has_ended();
};

/// What a file policy may have besides: a way to keep a store with its directory
/// (rule: directory-is-fixed). The policy names itself as `resolver`, so that a derived class that
/// gives paths another meaning is not affected.
///
/// `resolve` returns a path to the same place that depends neither on the working directory nor on
/// links. `has_moved` returns true if the path of an open file now leads to no file, or to another.
template <class F>
concept resolving_files = std::same_as<typename F::resolver, F> &&
                          requires(std::string const& path, typename F::file const& file) {
                              { F::resolve(path) } -> std::same_as<std::string>;
                              { F::has_moved(file) } -> std::same_as<bool>;
                          };

/// A file policy may also report the size of the file system that holds a directory, or nothing if
/// it cannot tell. Nodes and hosts then reject writes before the disk is full.
template <class F>
concept measuring_files = requires(F& f, std::string const& directory) {
    { f.free_space(directory) } -> std::same_as<std::optional<disk_space>>;
};

/// The path under which a store uses the directory that it was given.
template <class F>
std::string resolved(std::string path) {
    if constexpr (resolving_files<F>) return F::resolve(path);
    else return path;
}

/// The failure of a store whose files are no longer at their paths.
inline failure moved_directory(std::string const& directory) {
    return {errc::store_io, directory +
                                ": the log was moved or removed while the node ran; restart the "
                                "node with the log's current directory"};
}

/// Warns of optional members of `F::direct_writer` that a log would not use.
template <class F, class Writer = typename F::direct_writer>
constexpr void warn_of_ignored_writer_members() {
    if constexpr (!direct_files<F> &&
                  !requires { requires !std::same_as<typename Writer::files, F>; })
        QUORATE_WARN_IF_DECLARED(Writer, submit,
                                 "files: direct_writer is ignored; its member type `files` must be "
                                 "the file policy, and it must satisfy log_stores::direct_files");
    if constexpr (!requires(Writer& w, typename F::file const& lock) { w.keep_locked(lock); })
        QUORATE_REFUSE_IF_FUNCTION(Writer, keep_locked,
                                   "files: keep_locked is ignored; it must be public void "
                                   "keep_locked(file const&)");
    if constexpr (!requires(Writer const& w) {
                      { w.has_ended() } -> std::convertible_to<bool>;
                  })
        QUORATE_WARN_IF_DECLARED(Writer, has_ended,
                                 "files: has_ended cannot be used; it must be public bool "
                                 "has_ended() const");
}

/// Warns of optional members that a store would not use.
template <class F, class File = typename F::file>
constexpr void warn_of_ignored_file_members() {
    if constexpr (!requires(F& f, std::string const& path) { f.remove_directory(path); })
        QUORATE_WARN_IF_DECLARED(F, remove_directory,
                                 "files: remove_directory is ignored; it must be public failure "
                                 "remove_directory(std::string const&)");
    if constexpr (!requires(F& f, File& file) {
                      { f.next_data(file, std::uint64_t{}) } -> std::convertible_to<std::uint64_t>;
                  })
        QUORATE_WARN_IF_DECLARED(F, next_data,
                                 "files: next_data cannot be used; it must be public std::uint64_t "
                                 "next_data(file const&, std::uint64_t)");
    if constexpr (!requires {
                      { F::page_bytes() } -> std::convertible_to<std::size_t>;
                  })
        QUORATE_WARN_IF_DECLARED(F, page_bytes,
                                 "files: page_bytes cannot be used; it must be public static "
                                 "std::size_t page_bytes()");
    if constexpr (!requires(File& file) { file.renamed(std::string{}); })
        QUORATE_WARN_IF_PUBLIC(File, renamed,
                               "files: renamed is ignored; it must be public void "
                               "renamed(std::string)");
    if constexpr (!resolving_files<F> &&
                  !requires { requires !std::same_as<typename F::resolver, F>; })
        QUORATE_WARN_IF_DECLARED(
            F, has_moved,
            "files: resolve and has_moved are ignored; declare `using resolver` as the policy's "
            "own type, and public static std::string resolve(path) and static bool has_moved(file "
            "const&)");
    if constexpr (!measuring_files<F>)
        QUORATE_WARN_IF_PUBLIC(F, free_space,
                               "files: free_space is ignored; it must be public "
                               "std::optional<disk_space> free_space(std::string const&)");
    if constexpr (requires { sizeof(typename F::direct_writer); })
        warn_of_ignored_writer_members<F>();
}

/// Says in our words what a file policy lacks; `wal` calls it.
template <class F>
consteval bool check_files() {
    static_assert(std::copyable<F>, "files: must be copyable; copies share one disk");
    static_assert(
        file_directory<F>,
        "files: needs make_directory, list, sync_directory, rename and remove, returning failure");
    static_assert(file_bytes<F>,
                  "files: needs a movable F::file; lock, open, write, read, sync and size must "
                  "return failure");
    if constexpr (file_bytes<F>) warn_of_ignored_file_members<F>();
    return true;
}

}  // namespace quorate::inline v1::log_stores

#endif
