// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_HOST_BACKUP_HPP
#define QUORATE_BACKUPS_HOST_BACKUP_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/backups/file.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/introduction.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The backup of many groups: a directory with one backup file for each group, and their list
/// (doc/contributing/formats/host.md). It needs no host, so a client can write one too. All calls
/// block.
namespace quorate::inline v1::backups {

/// A group of a backup. The cluster and the state identify its file.
struct listed_group {
    group_id group;
    cluster_id cluster;
    snapshot_id state;
    friend bool operator==(listed_group const&, listed_group const&) = default;
};

namespace group_list {

inline constexpr std::string_view magic = "quorate groups";
inline constexpr std::uint32_t version = 1;
/// Enough for four million groups.
inline constexpr std::uint64_t bytes_max = 256U << 20U;

/// Precondition: the groups ascend.
inline writer encode(std::span<listed_group const> groups) {
    writer out;
    out.bytes(std::as_bytes(std::span{magic}));
    out.u32(version);
    for (auto const& g : groups) {
        out.number(g.group);
        out.uuid(g.cluster);
        out.number(g.state.at.term);
        out.number(g.state.at.index);
        out.u64(g.state.digest.bytes);
        out.u32(g.state.digest.chunks);
        out.u32(g.state.digest.checksum);
    }
    out.u32(codecs::crc32c(0, out.view()));
    return out;
}

/// Total. Errors: store_corrupt, store_version.
inline std::pair<std::vector<listed_group>, failure> decode(bytes_view bytes) {
    failure const damaged{errc::store_corrupt, "the list of groups is damaged; use another backup"};
    if (bytes.size() < magic.size() + 8) return {{}, damaged};
    auto const body = bytes.first(bytes.size() - 4);
    reader in{body};
    if (!std::ranges::equal(in.bytes(magic.size()), std::as_bytes(std::span{magic})) ||
        reader{bytes.last(4)}.u32() != codecs::crc32c(0, body))
        return {{}, damaged};
    if (auto const found = in.u32(); found != version)
        return {{},
                {errc::store_version, codecs::concat({"the list of groups has version ", found,
                                                      "; use the program that wrote it"})}};
    std::vector<listed_group> all;
    for (group_id before; in.remaining() != 0; before = all.back().group) {
        all.push_back(
            {in.number<group_id>(),
             in.uuid<cluster_id>(),
             {{in.number<term>(), in.number<log_index>()}, {in.u64(), in.u32(), in.u32()}}});
        auto const group = all.back().group;
        if (!in.ok() || group <= before || !hosting::is_usable(group)) return {{}, damaged};
    }
    return {std::move(all), failure{}};
}

}  // namespace group_list

inline std::string group_file(std::string const& directory, group_id group) {
    return codecs::concat({directory, "/group-", group.value, ".backup"});
}

/// Reads the list of a backup, in ascending order. Errors: store_not_found (the backup is missing
/// or incomplete), store_corrupt, store_version, store_io.
inline std::pair<std::vector<listed_group>, failure> read_groups(std::string const& directory) {
    log_stores::system_files files;
    log_stores::system_files::file list;
    auto const path = directory + "/groups";
    std::uint64_t size = 0;
    std::vector<std::byte> bytes;
    std::vector<std::string> names;
    auto f = files.list(directory, names);
    if (!f && std::ranges::count(names, "groups") == 0)
        f = {errc::store_not_found, directory +
                                        ": this is not a complete backup of a host: the file "
                                        "\"groups\" is missing; take the backup again"};
    if (!f) f = files.open(path, log_stores::file_mode::read, list);
    if (!f) f = files.size(list, size);
    if (!f && size <= group_list::bytes_max)
        f = snapshot_stores::read_part(files, list, 0, static_cast<std::size_t>(size), bytes);
    if (f) return {{}, f};
    auto found = group_list::decode(bytes);
    if (found.second) found.second.text = path + ": " + found.second.text;
    return found;
}

/// Opens the file of a listed group. Errors: store_*; store_corrupt also if it is another backup.
inline failure open_group(std::string const& directory, listed_group const& listed, file& out) {
    auto const path = group_file(directory, listed.group);
    out = file{{}, path};
    if (auto f = out.open()) return f;
    if (out.id() == listed.state && out.head().cluster == listed.cluster) return {};
    return {errc::store_corrupt,
            path + ": this file does not match the backup's list of groups; copy the backup again"};
}

/// Writes the backup of many groups. Call `open`, then `add` for each group, then `finish`, one
/// call at a time. Without `finish` the backup is incomplete: nothing restores it, and the next
/// writer replaces it.
class host_backup_writer {
public:
    /// Makes and locks the directory. It must be missing, empty, or an incomplete backup, whose
    /// files are removed: they lack newer writes. Errors: option_invalid (it has other files, or a
    /// complete backup), store_locked (another writer has it), store_*.
    failure open(std::string const& directory) {
        if (directory.empty()) return {errc::option_invalid, "backup: no directory was given"};
        if (auto f = files_.make_directory(directory)) return f;
        directory_ = files_.resolve(directory);  // rule: directory-is-fixed
        std::vector<std::string> names;
        if (auto f = list_leftovers(names)) return f;
        if (auto f = files_.lock(path_of(marker), lock_.emplace())) return f;
        if (auto f = list_leftovers(names)) return f;  // another writer may have finished
        for (auto const& name : names)
            if (auto f = files_.remove(path_of(name))) return f;
        return files_.sync_directory(directory_);
    }

    /// Writes the file of a group. `from` is as for `write`. Precondition: the group is new, and
    /// its number is not reserved. Errors: store_*, and those of `from` and `progress`.
    template <snapshot_stores::chunk_giver Source>
    failure add(group_id group, Source& from, work_progress& progress) {
        if (auto f = write_part(from, group_file(directory_, group), progress)) return f;
        groups_.push_back({group, from.head().cluster, from.id()});
        return {};
    }

    /// Where the file of a group belongs, for a caller that writes and syncs it itself.
    std::string file_of(group_id group) const { return group_file(directory_, group); }
    /// Lists a group whose file the caller has written. The precondition is that of `add`.
    void add_written(listed_group const& written) { groups_.push_back(written); }

    /// Completes the backup, durably. The list gets its name after all files are durable.
    failure finish() {
        std::ranges::sort(groups_, {}, &listed_group::group);
        auto f = write_list();
        if (!f) f = files_.sync_directory(directory_);
        if (!f) f = files_.rename(path_of(list_part), path_of("groups"));
        if (!f) f = files_.sync_directory(directory_);
        static_cast<void>(files_.remove(path_of(f ? "groups" : marker)));
        close();
        return f;
    }
    /// Unlocks the directory, as the destructor does. It does not block.
    void close() { lock_.reset(); }

    std::vector<listed_group> const& groups() const { return groups_; }

private:
    /// The lock. It also shows that a writer has made the files next to it.
    static constexpr std::string_view marker = "unfinished";
    static constexpr std::string_view list_part = "groups.part";

    std::string path_of(std::string_view name) const {
        return codecs::concat({directory_, "/", name});
    }
    /// Gives the files of an incomplete backup. Fails if the directory has any others.
    failure list_leftovers(std::vector<std::string>& names) {
        names.clear();
        if (auto f = files_.list(directory_, names)) return f;
        std::erase(names, "lost+found");
        bool const is_marked = std::erase(names, marker) != 0;
        auto const other = std::ranges::find_if_not(names, [&](std::string const& name) {
            return is_marked &&
                   (name == list_part || (name.starts_with("group-") && name.ends_with(".backup")));
        });
        if (other == names.end()) return {};
        return {errc::option_invalid,
                codecs::concat({"backup: ", directory_, " is not empty: it has ", *other,
                                "; use a new directory"})};
    }
    failure write_list() {
        auto const bytes = group_list::encode(groups_);
        bytes_view const parts[] = {bytes.view()};
        log_stores::system_files::file list;
        auto f = files_.open(path_of(list_part), log_stores::file_mode::create, list);
        if (!f) f = files_.write(list, 0, parts);
        return f ? f : files_.sync(list);
    }

    log_stores::system_files files_;
    std::optional<log_stores::system_files::file> lock_;
    std::string directory_;
    std::vector<listed_group> groups_;
};

}  // namespace quorate::inline v1::backups

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
