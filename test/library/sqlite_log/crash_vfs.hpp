// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_LIBRARY_SQLITE_LOG_CRASH_VFS_HPP
#define QUORATE_TEST_LIBRARY_SQLITE_LOG_CRASH_VFS_HPP

#include <sqlite3.h>
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/testing/crash_disk.hpp>
#include <span>
#include <string>
#include <vector>

namespace sqlite_log_test {

/// While it exists, SQLite keeps all its files on a `crash_disk`. Like SQLite's own file layer, it
/// syncs the directory with the first sync of a journal. That disk cannot shorten a file, so a
/// truncation writes zeros, and a file of zeros counts as empty.
class crash_vfs : sqlite3_vfs {
public:
    crash_vfs() : sqlite3_vfs{*sqlite3_vfs_find(nullptr)} {
        zName = "crash_vfs";
        szOsFile = sizeof(open_file);
        xOpen = open;
        xDelete = remove;
        xAccess = access;
        sqlite3_vfs_register(this, 1);
    }
    crash_vfs(crash_vfs const&) = delete;
    crash_vfs& operator=(crash_vfs const&) = delete;
    ~crash_vfs() { sqlite3_vfs_unregister(this); }

    quorate::testing::crash_files files;  ///< for the files that are opened next
    bool ignores_syncs = false;

private:
    using crash_files = quorate::testing::crash_files;
    static constexpr char const* folder = "db";

    struct open_file : sqlite3_file {
        crash_files files;
        crash_files::file file;
        bool must_sync_directory;
        bool ignores_syncs;
    };
    static crash_vfs& self(sqlite3_vfs* v) { return *static_cast<crash_vfs*>(v); }
    static open_file& self(sqlite3_file* f) { return *static_cast<open_file*>(f); }
    static int code_of(quorate::failure const& f) { return f ? SQLITE_IOERR : SQLITE_OK; }
    static std::string name_of(std::string const& path) { return path.substr(path.rfind('/') + 1); }
    static std::string path_of(char const* path) { return folder + ("/" + name_of(path)); }

    static int access(sqlite3_vfs* v, char const* path, int, int* exists) {
        std::vector<std::string> names;
        auto const bad = self(v).files.list(folder, names);
        *exists = std::ranges::count(names, name_of(path)) != 0 ? 1 : 0;
        return bad.code == quorate::errc::store_not_found ? SQLITE_OK : code_of(bad);
    }
    static int remove(sqlite3_vfs* v, char const* path, int syncs_directory) {
        int exists = 0;
        if (int const code = access(v, path, 0, &exists)) return code;
        if (exists == 0) return SQLITE_IOERR_DELETE_NOENT;
        auto& files = self(v).files;
        if (files.remove(path_of(path))) return SQLITE_IOERR;
        return syncs_directory != 0 ? code_of(files.sync_directory(folder)) : SQLITE_OK;
    }
    static int open(sqlite3_vfs* v, char const* path, sqlite3_file* out, int flags, int* granted) {
        using quorate::log_stores::file_mode;
        out->pMethods = nullptr;
        auto files = self(v).files;
        int exists = 0;
        if (!path || access(v, path, 0, &exists) != SQLITE_OK) return SQLITE_CANTOPEN;
        bool const creates = exists == 0 && (flags & SQLITE_OPEN_CREATE) != 0;
        crash_files::file file;
        if ((creates && files.make_directory(folder)) ||
            files.open(path_of(path), creates ? file_mode::create : file_mode::update, file))
            return SQLITE_CANTOPEN;
        bool const is_journal = (flags & (SQLITE_OPEN_MAIN_JOURNAL | SQLITE_OPEN_WAL)) != 0;
        new (out)
            open_file{{&methods()}, files, std::move(file), is_journal, self(v).ignores_syncs};
        if (granted) *granted = flags;
        return SQLITE_OK;
    }

    static int read(sqlite3_file* f, void* into, int size, sqlite3_int64 at) {
        std::span const bytes{static_cast<std::byte*>(into), static_cast<std::size_t>(size)};
        std::size_t got = 0;
        if (self(f).files.read(self(f).file, static_cast<std::uint64_t>(at), bytes, got))
            return SQLITE_IOERR_READ;
        std::ranges::fill(bytes.subspan(got), std::byte{});
        return got == bytes.size() ? SQLITE_OK : SQLITE_IOERR_SHORT_READ;
    }
    static int write(sqlite3_file* f, void const* from, int size, sqlite3_int64 at) {
        quorate::bytes_view const bytes{static_cast<std::byte const*>(from),
                                        static_cast<std::size_t>(size)};
        return code_of(
            self(f).files.write(self(f).file, static_cast<std::uint64_t>(at), {&bytes, 1}));
    }
    static int size(sqlite3_file* f, sqlite3_int64* out) {
        std::uint64_t bytes = 0;
        if (self(f).files.size(self(f).file, bytes)) return SQLITE_IOERR_FSTAT;
        std::vector<char> content(static_cast<std::size_t>(bytes));
        if (int const code = read(f, content.data(), static_cast<int>(bytes), 0)) return code;
        bool const is_empty = std::ranges::all_of(content, [](char c) { return c == 0; });
        *out = is_empty ? 0 : static_cast<sqlite3_int64>(bytes);
        return SQLITE_OK;
    }
    static int truncate(sqlite3_file* f, sqlite3_int64 to) {
        sqlite3_int64 end = 0;
        if (int const code = size(f, &end); code != SQLITE_OK || end <= to) return code;
        std::vector<char> const zeros(static_cast<std::size_t>(end - to));
        return write(f, zeros.data(), static_cast<int>(zeros.size()), to);
    }
    static int sync(sqlite3_file* f, int) {
        auto& o = self(f);
        if (o.ignores_syncs) return SQLITE_OK;
        if (o.files.sync(o.file)) return SQLITE_IOERR_FSYNC;
        if (!std::exchange(o.must_sync_directory, false)) return SQLITE_OK;
        return code_of(o.files.sync_directory(folder));
    }
    static sqlite3_io_methods const& methods() {
        static sqlite3_io_methods const all = [] {
            sqlite3_io_methods m{};
            m.iVersion = 1;
            m.xClose = [](sqlite3_file* f) {
                std::destroy_at(&self(f));
                return SQLITE_OK;
            };
            m.xRead = read;
            m.xWrite = write;
            m.xTruncate = truncate;
            m.xSync = sync;
            m.xFileSize = size;
            m.xLock = m.xUnlock = [](sqlite3_file*, int) { return SQLITE_OK; };
            m.xCheckReservedLock = [](sqlite3_file*, int* is_held) {
                *is_held = 0;
                return SQLITE_OK;
            };
            m.xFileControl = [](sqlite3_file*, int, void*) { return SQLITE_NOTFOUND; };
            m.xSectorSize = [](sqlite3_file*) { return 512; };
            m.xDeviceCharacteristics = [](sqlite3_file*) {
                return SQLITE_IOCAP_POWERSAFE_OVERWRITE;
            };
            return m;
        }();
        return all;
    }
};

}  // namespace sqlite_log_test

#endif
