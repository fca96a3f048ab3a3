// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_STORE_DIRECTORY_HPP
#define QUORATE_LOG_STORES_DETAIL_STORE_DIRECTORY_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/detail/segment.hpp>
#include <quorate/log_stores/files.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::log_stores {

/// Whether the files are those of a host's backup, complete or not
/// (doc/contributing/formats/host.md).
inline bool is_host_backup(std::vector<std::string> const& names) {
    bool has_list = false;
    bool has_group = false;
    for (auto const& name : names) {
        has_list = has_list || name == "groups" || name == "unfinished";
        has_group = has_group || (name.starts_with("group-") && name.ends_with(".backup"));
    }
    return has_list && has_group;
}

/// The library's stores that keep a log in a directory.
enum class store_kind : std::uint8_t { wal, on_database, rocksdb };
/// Where `on_database` keeps its database, below the store's directory.
inline constexpr std::string_view database_folder = "log_database";
inline constexpr std::string_view rocksdb_lock_file = "quorate.lock";

/// Whether a directory with these files has a log of that store.
inline bool has_log_of(store_kind kind, std::vector<std::string> const& names) {
    for (auto const& name : names)
        if (kind == store_kind::wal           ? parse_file_name(name).has_value()
            : kind == store_kind::on_database ? name == database_folder
                                              : name == "CURRENT")
            return true;
    return false;
}

/// Fails if the directory has a log. A store calls it if it finds none of its own, because a new
/// log beside another store's would silently start without the data.
inline failure check_no_log(std::string const& path, std::vector<std::string> const& names) {
    // A RocksDB database without the lock file may be that of a state machine.
    bool const is_rocksdb = has_log_of(store_kind::rocksdb, names) &&
                            std::ranges::find(names, rocksdb_lock_file) != names.end();
    char const* const store = has_log_of(store_kind::wal, names)           ? "wal"
                              : has_log_of(store_kind::on_database, names) ? "on_database"
                              : is_rocksdb                                 ? "rocksdb"
                                                                           : nullptr;
    if (!store) return {};
    return {errc::store_foreign,
            codecs::concat({path, ": this log was written by log_stores::", store,
                            ", but the program uses another log store; to change the store, "
                            "replace the member, or restore a backup into a new directory"})};
}

/// The directory of a store: which process may use it, and which segments are in it. A segment gets
/// its name when its content is durable. So a file with the name of a segment has a whole header,
/// or is damaged; a file with an unfinished name says nothing and is removed. Hence a crash while a
/// store is made leaves no store, and a store never gets a second identity.
template <class Files>
class store_directory {
public:
    store_directory() = default;
    store_directory(Files const& files, std::string path) : files_{files}, path_{std::move(path)} {}

    /// Locks the directory and finds its segments: none if there is no store and the mode allows to
    /// make one.
    failure enter(open_mode mode, std::vector<segment_name>& found) {
        if (mode == open_mode::must_exist) {
            // Looked at before the lock file is made, so that a mistyped path leaves nothing
            // behind.
            auto f = list(found);
            if (f || found.empty()) return f && f.code != errc::store_not_found ? f : missing();
        } else if (auto f = files_.make_directory(path_)) {
            return f;
        }
        if (auto f = files_.lock(path_ + "/lock", lock_)) return f;
        if (auto f = list(found)) return f;
        if (found.empty() && mode == open_mode::must_exist) return missing();
        if (found.empty())
            if (auto f = check_no_log(path_, names_)) return f;
        return found.empty() && is_host_backup(names_) ? refuse_backup() : remove_unfinished();
    }
    /// Was there a spare when the directory was entered?
    bool has_spare() const { return std::ranges::find(names_, spare_name) != names_.end(); }
    typename Files::file const& lock() const { return lock_; }
    Files& files() { return files_; }
    /// Unlocks the directory.
    void leave() { lock_ = {}; }

    /// Fails if the segment that is being written is no longer in the directory of this path. New
    /// files would go to another directory than the old ones (rule: directory-is-fixed).
    failure check_unmoved(typename Files::file const& segment) const {
        if constexpr (resolving_files<Files>)
            if (Files::has_moved(segment)) return moved_directory(path_);
        return {};
    }

    std::string unfinished_path(segment_name const& n) const { return path_of(n) + ".tmp"; }
    std::string path_of(segment_name const& n) const {
        return codecs::concat({path_, "/", to_file_name(n)});
    }

    /// Gives a segment its name, durably. Precondition: it was written and synced.
    failure publish(segment_name const& n) {
        if (auto f = files_.rename(unfinished_path(n), path_of(n))) return f;
        auto f = files_.sync_directory(path_);
        // The name may or may not be durable now. The next opening could not tell, so it must not
        // find it.
        if (f) static_cast<void>(files_.remove(path_of(n)));
        return f;
    }
    /// Frees the space of a segment that was not finished. The next opening would do it, too.
    void drop_unfinished(segment_name const& n) {
        static_cast<void>(files_.remove(unfinished_path(n)));
    }
    /// A crash may undo it until settle() was called.
    failure remove(segment_name const& n) { return files_.remove(path_of(n)); }
    /// Gives it a name that says nothing: somebody may need what is left in it. The same holds for
    /// a crash.
    failure set_aside(segment_name const& n) {
        aside_.push_back(codecs::concat({to_file_name(n), aside_suffix}));
        return files_.rename(path_of(n), codecs::concat({path_, "/", aside_.back()}));
    }
    /// Does it hold what was set aside, perhaps in an earlier run?
    bool has_aside() const { return !aside_.empty(); }
    /// Removes one file of that. If it cannot be removed, or has gone, no harm is done.
    void remove_aside() {
        static_cast<void>(files_.remove(codecs::concat({path_, "/", aside_.back()})));
        aside_.pop_back();
    }
    /// Makes durable what was removed.
    failure settle() { return files_.sync_directory(path_); }

private:
    failure missing() const {
        if (auto f = check_no_log(path_, names_)) return f;
        return {errc::store_not_found, path_ + ": no log was found here"};
    }
    /// A new store there would be empty, and look like a restore that has lost everything.
    failure refuse_backup() {
        leave();
        static_cast<void>(files_.remove(path_ + "/lock"));
        return {errc::store_foreign,
                path_ +
                    ": this is the backup of a host, not a data directory; restore it into an "
                    "empty directory, with --restore or backups::restore_host"};
    }
    failure list(std::vector<segment_name>& found) {
        found.clear();
        names_.clear();
        aside_.clear();
        if (auto f = files_.list(path_, names_)) return f;
        for (auto const& name : names_)
            if (auto const n = parse_file_name(name)) found.push_back(*n);
            else if (is_aside(name)) aside_.push_back(name);
        return {};
    }
    static bool is_aside(std::string_view name) {
        if (!name.ends_with(aside_suffix)) return false;
        return parse_file_name(name.substr(0, name.size() - aside_suffix.size())).has_value();
    }
    failure remove_unfinished() {
        for (auto const& name : names_) {
            if (!name.ends_with(unfinished_suffix)) continue;
            if (auto f = files_.remove(codecs::concat({path_, "/", name}))) return f;
        }
        return {};
    }

    Files files_{};
    std::string path_;
    typename Files::file lock_{};
    std::vector<std::string> names_;
    std::vector<std::string> aside_;
};

}  // namespace quorate::inline v1::log_stores

#endif
