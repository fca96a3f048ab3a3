// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_DATABASE_DIRECTORY_HPP
#define QUORATE_LOG_STORES_DETAIL_DATABASE_DIRECTORY_HPP

#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/detail/store_directory.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/space.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::log_stores {

/// The directory of a log in a database: whether it has such a log, and which process may use it.
///
/// The database has a folder of its own. Its files therefore cannot collide with the node's, and a
/// restore moves them all with one rename. Only `log_stores::rocksdb` uses the directory itself.
class database_directory {
public:
    database_directory(std::string const& path, store_kind kind)
        : path_{system_files::resolve(path)}, kind_{kind} {}

    std::string const& path() const { return path_; }
    std::string database_path() const {
        return has_folder() ? codecs::concat({path_, "/", database_folder}) : path_;
    }

    /// Locks the directory, and makes the database's folder if `may_create`. A mistyped path leaves
    /// nothing behind unless `may_create`.
    failure enter(bool may_create) {
        if (path_.empty())
            return {errc::option_invalid,
                    "the log store needs a directory: set options.store.directory"};
        system_files files;
        std::vector<std::string> names;
        if (may_create)
            if (auto f = files.make_directory(path_)) return f;
        if (auto f = files.list(path_, names)) return f;
        bool const has_log = has_log_of(kind_, names);
        if (!has_log) {
            if (auto f = check_no_log(path_, names)) return f;
            if (!may_create) return {errc::store_not_found, path_ + ": no log was found here"};
        }
        // A database may have no lock, or its refusal may look like any other error.
        auto const lock = has_folder() ? "lock" : rocksdb_lock_file;
        if (auto f = files.lock(codecs::concat({path_, "/", lock}), lock_)) return f;
        is_folder_new_ = !has_log && has_folder();
        return may_create && has_folder() ? files.make_directory(database_path()) : failure{};
    }
    /// Makes the names of the database's files durable. Not every database does that itself.
    failure sync() const { return system_files{}.sync_directory(database_path()); }
    /// The database would make its next files in another directory (rule: directory-is-fixed).
    failure check_unmoved() const {
        return system_files::has_moved(lock_) ? moved_directory(path_) : failure{};
    }
    std::optional<disk_space> free_space() const {
        return system_files::free_space(database_path());
    }
    /// Removes the folder that `enter` has made, if the database could not create anything in it.
    /// It would otherwise pass for a log.
    void remove_unused_folder() const {
        if (is_folder_new_) static_cast<void>(system_files{}.remove_directory(database_path()));
    }
    /// Unlocks the directory.
    void leave() { lock_ = {}; }

private:
    bool has_folder() const { return kind_ == store_kind::on_database; }

    std::string path_;
    store_kind kind_;
    system_files::file lock_;
    bool is_folder_new_ = false;
};

}  // namespace quorate::inline v1::log_stores

#endif
