// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_FILES_HPP
#define QUORATE_SNAPSHOT_FILES_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <concepts>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/detail/optional_members.hpp>
#include <quorate/log_stores/detail/file_stamp.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/staged_folder.hpp>
#include <quorate/snapshot_stores/detail/range_writer.hpp>
#include <quorate/state_machine.hpp>
#include <string>

namespace quorate::inline v1 {

/// An `in_place_machine` whose snapshot is a folder, such as a RocksDB checkpoint
/// (doc/existing_programs.md). The node packs the folder into an ordinary snapshot. In place of
/// `save`, `load` and `freeze`, the machine has these functions, which throw if they fail:
///
/// - `save_files(path) const` creates the folder `path` with the current state, in regular files
///   and subfolders. Commands wait for it, so it should make hard links. The files must not change
///   afterwards: the node reads them while commands are applied, and then deletes them. The save
///   fails if a size or time of modification changes, which may miss writes through a mapping.
/// - `load_files(path)` replaces the state with a folder that is complete, verified and synced. It
///   may rename the folder or its files, and the node deletes the rest. After a crash in it, the
///   program must be able to start with any state; the node then loads again. With a second
///   parameter, a `std::uint32_t`, it also gets folders of an older `snapshot_version`.
/// - `staging_directory() const` names where the node keeps these folders, and a mark during a
///   load. It must belong to this machine alone, and be on its store's file system, but outside
///   what `load_files` replaces. The node creates it.
/// - `has_data() const`: see `in_place_machine`.
/// - `static bool is_immutable_file(path)` is optional, and may be called on any thread. It gets a
///   file's name without its folder, and returns true if the store never writes to or truncates
///   that file, even after `load_files`. Snapshots then share the file through a hard link, and a
///   save does not read it again.
///
/// With shared files, a receiver writes each file once, and a save reads little more than the files
/// that were added or removed since the previous snapshot. With `snapshots_on_demand`, it reads all
/// files. Checksums are verified in each transfer, backup and load, and for the newest snapshot in
/// the background. Only your store can notice damage of a file that no snapshot holds. Backups are
/// always complete, but a `.snp` file alone is not.
///
/// Files are still copied in a restore, if they are smaller than a chunk (256 KiB), if the log is
/// on another file system, with a custom file policy or snapshot store, and on Windows. A save
/// whose copies do not fit fails with `store_full` before it fills the disk.
///
/// Only names and contents are kept, no permissions or times. The folder of a durable machine may
/// contain its position. States are compared only if the machine has `state_digest`.
///
/// A receiver needs room for the snapshot and the unpacked folder beside its old store. Keep free
/// space for a whole snapshot even with shared files, and raise `check_bytes_per_second` for a
/// large store. An upgrade does not reset new fields in files (doc/changing_a_service.md).
template <class M>
concept file_saving_machine =
    in_place_machine<M> && requires(M& m, M const& c, std::filesystem::path const& folder) {
        { c.save_files(folder) } -> std::same_as<void>;
        requires std::same_as<decltype(m.load_files(folder)), void> ||
                     std::same_as<decltype(m.load_files(folder, std::uint32_t{})), void>;
        { c.staging_directory() } -> std::convertible_to<std::filesystem::path>;
        { c.has_data() } -> std::same_as<bool>;
    };

}  // namespace quorate::inline v1

namespace quorate::inline v1::machines {

template <class M>
struct folder_state {
    static_assert(
        file_saving_machine<M>,
        "state_machine: snapshots of files need void save_files(path const&) const, void "
        "load_files(path const&), path staging_directory() const and bool has_data() const");

    static constexpr bool takes_version = requires(M& m, std::filesystem::path const& folder) {
        m.load_files(folder, std::uint32_t{});
    };

    static constexpr bool links_files = requires(std::filesystem::path const& name) {
        { M::is_immutable_file(name) } -> std::same_as<bool>;
    };

    static bool is_immutable([[maybe_unused]] std::filesystem::path const& name) {
        if constexpr (links_files) {
            return M::is_immutable_file(name);
        } else {
            QUORATE_WARN_IF_DECLARED(M, is_immutable_file,
                                     "state_machine: is_immutable_file is ignored; it must be "
                                     "public static bool is_immutable_file(path const&)");
            return false;
        }
    }
#ifndef _WIN32  // where a store may keep others from opening or deleting its files
    static bool link(log_stores::system_files& /*files*/, char const* from, std::string const& to) {
        return try_hard_link(from, to);
    }
    static std::optional<log_stores::file_stamp> stamp(log_stores::system_files& /*files*/,
                                                       std::string const& path) {
        return log_stores::stamp_of(path);
    }
    static constexpr snapshot_stores::system_range_functions linking{
        snapshot_stores::range_writer<log_stores::system_files, &link, &stamp>::functions};
#endif

    static staged_folder freeze(M const& machine) {
        staged_folder folder{machine.staging_directory(), &is_immutable};
        machine.save_files(folder.path());
        folder.mark_complete();
        return folder;
    }
    /// The machine is not touched unless all bytes are valid.
    static void load(M& machine, reader& in, [[maybe_unused]] std::uint32_t version) {
        staged_folder const folder{machine.staging_directory(), &is_immutable};
        folder.unpack(in);
        if (!in.ok()) return;
        if constexpr (durable_machine<M>) load_mark{machine.staging_directory()}.set();
        if constexpr (takes_version) machine.load_files(folder.path(), version);
        else machine.load_files(folder.path());
    }
    static bool is_marked(M const& machine) {
        return load_mark{machine.staging_directory()}.is_set();
    }
    static void unmark(M const& machine) { load_mark{machine.staging_directory()}.clear(); }
};

}  // namespace quorate::inline v1::machines

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
