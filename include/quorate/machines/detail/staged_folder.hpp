// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_STAGED_FOLDER_HPP
#define QUORATE_MACHINES_DETAIL_STAGED_FOLDER_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <quorate/codecs/detail/field_filter.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/detail/file_stamp.hpp>
#include <quorate/log_stores/detail/sync_batch.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/machines/detail/folder_stamps.hpp>
#include <quorate/machines/detail/throw_if.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_stores/detail/range_writer.hpp>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

/// The staging directory of a `file_saving_machine`. doc/contributing/formats/snapshot.md has the
/// format of a packed folder. All calls block, and throw if the file system fails.
namespace quorate::inline v1::machines {

/// Whether this names an entry directly inside a folder (rule: names-stay-in-their-folder).
inline bool is_plain_file_name(std::string_view name) {
    using namespace std::string_view_literals;
#ifdef _WIN32
    if (name.find_first_of("\\:") != name.npos || name.ends_with('.') || name.ends_with(' '))
        return false;
#endif
    return !name.empty() && name != "." && name != ".." && name.find_first_of("/\0"sv) == name.npos;
}

/// Returns false if that is not possible, for example between two file systems.
inline bool try_hard_link(std::string const& from, std::string const& to) {
    std::error_code error;
    std::filesystem::create_hard_link(codecs::to_path(from), codecs::to_path(to), error);
    return !error;
}

/// A path in a staging directory at which nothing exists yet. The destructor deletes what is there.
class staged_folder {
public:
    using name_filter = bool (*)(std::filesystem::path const& name);

    /// Takes the first path that is not in use, and deletes what a crash has left at it.
    /// Files that `immutable` accepts are shared with a snapshot where that is possible.
    explicit staged_folder(std::filesystem::path const& staging, name_filter immutable = nullptr)
        : immutable_{immutable} {
        auto const directory = codecs::from_path(staging);
        throw_if(files{}.make_directory(directory));
        for (unsigned slot = 0;; ++slot) {
            path_ = codecs::concat({directory, "/quorate-folder-", slot});
            auto const bad = files{}.lock(path_ + ".lock", lock_);
            if (bad.code == errc::store_locked) continue;
            throw_if(bad);
            break;
        }
        std::filesystem::remove_all(path());
    }
    staged_folder(staged_folder&& other) noexcept { *this = std::move(other); }
    staged_folder& operator=(staged_folder&& other) noexcept {
        std::swap(path_, other.path_);
        std::swap(lock_, other.lock_);
        std::swap(immutable_, other.immutable_);
        std::swap(stamps_, other.stamps_);
        return *this;
    }
    ~staged_folder() {
        std::error_code ignored;
        if (!path_.empty()) std::filesystem::remove_all(path(), ignored);
    }

    std::filesystem::path path() const { return codecs::to_path(path_); }

    /// The folder is complete. `save` fails if one of its files changes after this call.
    void mark_complete() {
        stamps_.emplace(path());
        stamps_->checksum_recent_files(file_system_time());
    }
    /// Packs the folder.
    void save(writer& out) const {
        std::vector<std::byte> buffer(128U << 10U);
        out.u32(signature);
        pack_folder(path_, 0, buffer, out);
        if (auto const changed = stamps_ ? stamps_->changed_file() : ""; !changed.empty())
            refuse(changed, has_changed);
    }
    /// Creates the folder from what `save` wrote, and syncs it. Invalid bytes fail the reader.
    void unpack(reader& in) const {
        if (in.u32() != signature) return in.fail();
        log_stores::sync_batch unsynced;
        unpack_folder(path_, 0, in, unsynced);
        if (in.ok()) throw_if(unsynced.finish());
    }

private:
    using files = log_stores::system_files;
    enum entry_type : std::uint8_t { end_entry, file_entry, folder_entry, immutable_entry };
    static constexpr std::uint32_t signature = 0x31'44'46'51;  // "QFD1"
    static constexpr std::size_t name_bytes_max = 255;
    static constexpr unsigned depth_max = 32;
    static constexpr std::uint64_t writeback_bytes = 1U << 20U;
    static constexpr char const* has_changed =
        " changed afterwards; copy the files that the store modifies";

    /// The time that a file would get if it were modified now.
    std::uint64_t file_system_time() const {
        auto const probe = path_ + ".clock";
        std::filesystem::remove(codecs::to_path(probe));
        std::filesystem::create_directory(codecs::to_path(probe));
        auto const stamp = log_stores::stamp_of(probe);
        std::filesystem::remove(codecs::to_path(probe));
        return stamp ? stamp->modified : 0;
    }
    bool is_immutable(std::string const& name) const {
        return immutable_ && immutable_(codecs::to_path(name));
    }
    static bytes_view marker() { return std::as_bytes(std::span{snapshot_stores::range_marker}); }
    static void refuse(std::string const& path, char const* why) {
        throw_if({errc::machine_failed, codecs::concat({"save_files: ", path, why})});
    }

    // NOLINTNEXTLINE(misc-no-recursion): bounded by depth_max
    void pack_folder(std::string const& folder, unsigned depth, std::span<std::byte> buffer,
                     writer& out) const {
        if (depth_max < depth) refuse(folder, " is more than 32 folders deep; use fewer");
        std::vector<std::string> names;
        throw_if(files{}.list(folder, names));
        std::ranges::sort(names);
        for (auto const& name : names) {
            auto const path = codecs::concat({folder, "/", name});
            auto const found = std::filesystem::symlink_status(codecs::to_path(path));
            if (name_bytes_max < name.size() || !is_plain_file_name(name))
                refuse(path, " has a name that a snapshot cannot hold; rename it");
            if (!is_directory(found) && !is_regular_file(found))
                refuse(path, " is neither a file nor a folder; make a hard link or a copy");
            auto type = folder_entry;
            if (!is_directory(found)) type = is_immutable(name) ? immutable_entry : file_entry;
            out.u8(type);
            out.u8(static_cast<std::uint8_t>(name.size()));
            out.bytes(std::as_bytes(std::span{name}));
            if (is_directory(found)) pack_folder(path, depth + 1, buffer, out);
            else pack_file(path, type, buffer, out);
        }
        out.u8(end_entry);
    }
    static void pack_file(std::string const& path, entry_type type, std::span<std::byte> buffer,
                          writer& out) {
        files::file from;
        std::uint64_t size = 0;
        throw_if(files{}.open(path, log_stores::file_mode::read, from));
        throw_if(files{}.size(from, size));
        if (type == immutable_entry) out.bytes(marker());
        out.u64(size);
        if (type == immutable_entry && codecs::field_access::announce_file(out, size, path.c_str()))
            return write_placeholder(size, buffer, out);
        std::uint64_t at = 0;
        for (std::size_t got = 1; got != 0; at += got) {
            throw_if(files{}.read(from, at, buffer, got));
            out.bytes(buffer.first(got));
        }
        if (at != size) refuse(path, has_changed);
    }
    static void write_placeholder(std::uint64_t size, bytes_view anything, writer& out) {
        for (; anything.size() < size; size -= anything.size()) out.bytes(anything);
        out.bytes(anything.first(static_cast<std::size_t>(size)));
    }

    // NOLINTNEXTLINE(misc-no-recursion): bounded by depth_max
    void unpack_folder(std::string const& folder, unsigned depth, reader& in,
                       log_stores::sync_batch& unsynced) const {
        if (depth_max < depth) return in.fail();
        std::filesystem::create_directory(codecs::to_path(folder));
        std::string name;
        for (auto type = in.u8(); type != end_entry; type = in.u8()) {
            auto const bytes = in.bytes(in.u8());
            std::string_view const next{reinterpret_cast<char const*>(bytes.data()), bytes.size()};
            if (immutable_entry < type || !is_plain_file_name(next) || next <= name)
                return in.fail();
            name = next;
            if (type == immutable_entry && !std::ranges::equal(in.bytes(marker().size()), marker()))
                return in.fail();
            auto const path = codecs::concat({folder, "/", name});
            if (type == folder_entry) unpack_folder(path, depth + 1, in, unsynced);
            else unpack_file(path, is_immutable(name), in, unsynced);
        }
        unsynced.add_folder(folder);
    }
    /// At least one byte, unless the reader fails.
    static bytes_view read_some(reader& in, std::uint64_t bytes_max) {
        // Reading one byte fetches the next chunk, whose rest then needs no copy.
        auto const count = std::clamp<std::uint64_t>(in.rest().size(), 1, bytes_max);
        return in.bytes(static_cast<std::size_t>(count));
    }
    static void unpack_file(std::string const& path, bool may_link, reader& in,
                            log_stores::sync_batch& unsynced) {
        auto const size = in.u64();
        if (in.remaining() < size) return in.fail();
        auto const* const existing = may_link ? codecs::field_access::find_file(in, size) : nullptr;
        if (existing && try_hard_link(existing, path)) {
            // The file is synced already. Reading its chunks verifies it.
            for (auto left = size; left != 0 && in.ok();) left -= read_some(in, left).size();
            return;
        }
        files::file to;
        throw_if(files{}.open(path, log_stores::file_mode::create, to));
        for (std::uint64_t at = 0; at < size && in.ok();) {
            auto const part = read_some(in, size - at);
            auto const count = part.size();
            if (in.ok()) throw_if(files{}.write(to, at, {&part, 1}));
            if (at / writeback_bytes != (at + count) / writeback_bytes)
                log_stores::sync_batch::start_writeback(to);
            at += count;
        }
        if (in.ok()) throw_if(unsynced.add_file(std::move(to)));
    }

    std::string path_;
    files::file lock_;
    name_filter immutable_ = nullptr;
    std::optional<folder_stamps> stamps_;
};

/// A durable mark that a store is being replaced. It cannot be in the store, whose files bring the
/// position of the node that saved them (rule: loads-in-place-restart).
class load_mark {
public:
    explicit load_mark(std::filesystem::path const& staging)
        : directory_{codecs::from_path(staging)}, path_{directory_ + "/quorate-loading"} {}

    bool is_set() const { return std::filesystem::exists(codecs::to_path(path_)); }
    void set() {
        log_stores::system_files::file mark;
        if (!is_set()) throw_if(files_.open(path_, log_stores::file_mode::create, mark));
        throw_if(files_.sync_directory(directory_));
    }
    /// It first syncs the directories above, where `load_files` has usually renamed the folder.
    void clear() {
        throw_if(files_.make_directory(directory_));
        if (is_set()) throw_if(files_.remove(path_));
        throw_if(files_.sync_directory(directory_));
    }

private:
    log_stores::system_files files_;
    std::string directory_;
    std::string path_;
};

}  // namespace quorate::inline v1::machines

#endif
