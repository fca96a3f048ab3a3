// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DATABASE_HPP
#define QUORATE_LOG_STORES_DATABASE_HPP

#include <quorate/failure.hpp>
#include <span>
#include <string>
#include <string_view>

/// The contract of a `Db`: an ordered key-value database, of which `log_stores::on_database` makes
/// a log store. This is the only header that a `Db` needs.
///
///     struct my_db {
///         void open(std::string const& directory, bool may_create);  // the destructor closes
///         void write(quorate::database_batch const& batch);
///         void scan(std::string_view from, quorate::row_visitor visit);
///     };
///
/// **Rows.** Keys and values are bytes, not text: they contain zeros, and are never empty. Keys
/// have at most 8 bytes, and are ordered as by `memcmp`; a prefix comes before a longer key. A
/// value has at most 64 MiB + 32 bytes. The database, or its table, holds only these rows.
///
/// **`open`** is called once for each object, before any other call. `directory` exists, and has
/// only this database's files. A restore renames it, so do not store the path. If a database is
/// there, `open` keeps its rows. Otherwise it creates an empty one if `may_create`, or else fails.
///
/// **`write`** applies the whole batch or nothing, even if it fails or the power is cut. When it
/// returns, the batch is durable, and so is every row that an earlier `scan` has shown. A batch may
/// have many thousands of rows, and the database must grow as needed.
///
/// **`scan`** calls `visit(key, value)` for each row whose key is at least `from`, in ascending
/// order, until `visit` returns false or the rows end. It sees all earlier writes. If it cannot
/// read a row, it fails.
///
/// **Errors.** Each function throws, or returns a `failure` instead of `void`. The node then stops,
/// and reports the text. An exception becomes `store_io`, except that a `std::system_error` with
/// `no_space_on_device` becomes `store_full`. After a failed `open` or `write`, only the destructor
/// is called. A `scan` that returns `store_shortage` is repeated, unless the log is being opened.
///
/// **Threads.** The calls may block. They run on `node_options::disk`, one at a time, but not
/// always on the same thread. So end each transaction or cursor in the call that began it. The
/// destructor may run on any thread.
///
/// **Lifetime.** All arguments, including the batch's keys and values, are valid only during the
/// call.
///
/// **Optional members.**
///
/// - A member type `options`. The `Db` is then constructed from `options.store.database`, and
///   otherwise without arguments.
/// - `static constexpr bool has_checksums = true`, if the database itself detects damaged and
///   missing rows. That saves one row in each write. A log that was created with it cannot be
///   opened without it.
///
/// **What is not detected.** Damaged or missing rows fail with `store_corrupt`. But a database that
/// loses its newest transactions as a whole looks like one that never had them, and the cluster can
/// then lose acknowledged writes. That happens if `write` does not sync, or if recovery silently
/// drops a damaged journal. `testing::database_suite` checks the rest of this contract, but it
/// cannot cut the power: look up your database's setting for durable commits.
///
/// **Disk space.** A node rejects writes while its disk is nearly full, until compaction has made
/// room. That works only if the database returns the space of erased rows to the file system.
///
/// **Offline commands** of `serve`, such as `--restore`, use default `options`. `--rehearse` copies
/// the database's files one by one, so stop the node first.
///
/// **A database outside the directory**, such as a remote one, must itself refuse a second opener.
/// A restore needs it to be empty. Do not use `--rehearse`, which would open the original.
///
/// **Hints.** After a kill, rows that `scan` shows may be only in the page cache; syncing each
/// commit makes them durable too. A batch may have no erases or no puts. If a database has a fixed
/// size, as LMDB does, choose that of the disk. A host of many groups cannot use this store.
namespace quorate::inline v1 {

/// One atomic, durable change of a database. No key is put twice, or both erased and put, so its
/// parts may be applied in any order.
struct database_batch {
    /// All rows from `from` up to `to`, if there are any. `from` is less than `to`.
    struct range {
        std::string_view from;  ///< the first key to erase
        std::string_view to;    ///< the first key to keep
    };
    /// A row to insert, or to replace if its key exists.
    struct row {
        std::string_view key;
        std::string_view value;
    };
    std::span<range const> erases;  ///< may be empty
    std::span<row const> puts;      ///< may be empty
};

/// Receives the rows of a scan. It is cheap to copy, and valid until `scan` returns.
class row_visitor {
public:
    /// Refers to `*f`, which is called like this object, and must not throw.
    template <class F>
    explicit row_visitor(F* f)
        : target_{f},
          call_{[](void* target, std::string_view key, std::string_view value) noexcept -> bool {
              return (*static_cast<F*>(target))(key, value);
          }} {}

    /// Takes one row, and returns false if the scan must stop. It copies what it needs, so the
    /// bytes need to be valid only during this call. It does not call the database.
    bool operator()(std::string_view key, std::string_view value) const noexcept {
        return call_(target_, key, value);
    }

private:
    void* target_;
    bool (*call_)(void*, std::string_view, std::string_view) noexcept;
};

}  // namespace quorate::inline v1

#endif
