// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_ROCKSDB_HPP
#define QUORATE_LOG_STORES_ROCKSDB_HPP

#include <rocksdb/db.h>
#include <rocksdb/write_batch.h>
#include <algorithm>
#include <boost/config.hpp>
#include <boost/endian/conversion.hpp>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <initializer_list>
#include <memory>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/concat.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/memory_tail.hpp>
#include <quorate/log_stores/posix_files.hpp>
#include <quorate/space.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::log_stores {

/// Opens a database. RocksDB 7 gives it by a plain pointer only, and RocksDB 11 by a unique_ptr.
template <class Database = ::rocksdb::DB>
::rocksdb::Status open_database(::rocksdb::Options const& how, std::string const& path,
                                std::unique_ptr<Database>& out) {
    if constexpr (requires { Database::Open(how, path, &out); }) {
        return Database::Open(how, path, &out);
    } else {
        Database* opened = nullptr;
        auto status = Database::Open(how, path, &opened);
        out.reset(opened);
        return status;
    }
}

/// A log in a RocksDB database of its own, for programs that link RocksDB already.
///
/// An entry has its index as key, big-endian, and its encoding (entry.hpp) as value. Facts have
/// words as keys, which sort behind all indices. A crash leaves all of a sync or nothing of it.
///
/// After a crash RocksDB replays its log up to the first damaged record, synced or not. So damage
/// may take entries away in silence, which `wal` refuses (rule: damage-is-no-torn-tail).
class rocksdb {
public:
    static constexpr bool blocking = true;

    struct options {
        std::string directory;                        ///< as in wal::options
        std::uint64_t memory_bytes_max = 64U << 20U;  ///< as in wal::options
        /// For buffers, compression and the like. RocksDB keeps all its files open, unless
        /// `max_open_files` bounds them.
        ::rocksdb::Options database{};
    };

    explicit rocksdb(options o) : options_{std::move(o)}, tail_{options_.memory_bytes_max} {
        auto& database = options_.database;
        for (auto* const path : {&options_.directory, &database.wal_dir, &database.db_log_dir})
            *path = posix_files::resolve(*path);
        for (auto* const places : {&database.db_paths, &database.cf_paths})
            for (auto& place : *places) place.path = posix_files::resolve(place.path);
    }

    void save_ballot(ballot b) { put(staged_, "ballot", b); }
    void save_joined(log_index i) { put(staged_, "joined", i); }
    /// Precondition: run.first == last + 1, and its bytes were checked.
    void append(entry_run run) {
        assert(run.first == next(tail_.last()));
        for_each_entry(run, [&](entry_view const& e) {
            bytes_view const all{e.payload.data() - entry_header_size, e.header.encoded_size()};
            staged_.Put(key_of(e.header.index), slice(all));
        });
        tail_.append(std::move(run));
    }
    void truncate_after(log_index i) {
        if (i >= tail_.last()) return;
        erase(i, tail_.last());
        tail_.truncate_after(i);
    }
    void compact_to(log_base base) {
        if (base.at.index <= tail_.base()) return;
        assert(base.at.index <= tail_.last());
        erase(tail_.base(), base.at.index);
        tail_.compact_to(base.at.index);
        save_base(base);
    }
    void reset_to(log_base base) {
        erase(tail_.base(), tail_.last());
        tail_.reset(base.at.index, base.at.index);
        save_base(base);
    }
    void bind_cluster(cluster_id c) { put(staged_, "cluster", c); }
    void save_commit(log_index i) {
        i = std::min(i, durable_.last);
        if (i <= commit_.second) return;
        commit_.second = i;
        is_commit_new_ = true;
    }

    std::optional<disk_space> free_space() const {
        return posix_files::free_space(options_.directory);
    }

    bool staged() const { return staged_.Count() != 0; }
    void begin_sync() {
        assert(taken_.Count() == 0);
        std::swap(taken_, staged_);
        taken_range_ = {tail_.base(), tail_.last()};
        tail_.taken();
    }
    /// A failure is final, for `open` too. A new object may try (rule: failed-sync-is-final; Z11).
    failure sync() {
        if (failed_ || (taken_.Count() == 0 && !is_commit_new_)) return failed_;
        failed_ = guarded([&] { return write(taken_); });
        if (!failed_) durable_ = taken_range_;
        return failed_;
    }
    void end_sync() {
        taken_.Clear();
        tail_.synced();
    }

    std::uint32_t load(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                       entry_runs& out) const {
        return tail_.load(i, entries_max, bytes_max, out);
    }
    failure read(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max, entry_runs& out) {
        if (failed_ || i <= durable_.base || durable_.last < i || entries_max == 0) return failed_;
        return guarded([&] { return read_run(i, entries_max, bytes_max, out); });
    }
    void release(log_index i) { tail_.release(i); }

    /// Reads all entries once, for their terms and configurations.
    std::pair<recovered_log, failure> open(open_request const& request) {
        std::pair<recovered_log, failure> result;
        auto& [log, bad] = result;
        bad = failed_ ? failed_ : guarded([&] { return recover(request, log); });
        if (bad) close();
        else durable_ = {log.base.index, log.last};
        staged_.Clear();
        taken_.Clear();
        tail_.reset(log.base.index, log.last);
        return result;
    }
    /// What is staged and was not synced is lost, as in a crash.
    void close() {
        if (database_ && !failed_ && is_commit_new_) {
            ::rocksdb::WriteBatch only_commit;
            static_cast<void>(guarded([&] { return write(only_commit); }));
        }
        is_commit_new_ = false;
        database_.reset();
        lock_ = {};
        durable_ = {};
    }

private:
    struct range {  // the entries in (base, last]
        log_index base;
        log_index last;
    };
    using saved_base = std::pair<log_id, std::vector<std::pair<log_id, std::vector<std::byte>>>>;

    static std::string key_of(log_index i) {
        auto const big = boost::endian::native_to_big(i.value);
        return {reinterpret_cast<char const*>(&big), sizeof big};
    }
    static ::rocksdb::Slice slice(bytes_view b) {
        return {reinterpret_cast<char const*>(b.data()), b.size()};
    }
    template <class T>
    static void put(::rocksdb::WriteBatch& batch, char const* key, T const& value) {
        writer out;
        out(value);
        batch.Put(key, slice(out.view()));
    }
    void erase(log_index base, log_index last) {
        if (base < last) staged_.DeleteRange(key_of(next(base)), key_of(next(last)));
    }
    void save_base(log_base const& base) {
        assert(base.is_lawful());
        saved_base saved{base.at, {}};
        for (auto const& [at, payload] : base.configurations)
            saved.second.push_back({at, {payload.view().begin(), payload.view().end()}});
        put(staged_, "base", saved);
    }

    failure recover(open_request const& request, recovered_log& log) {
        saved_base base;
        commit_ = {};
        if (auto f = enter(request.mode)) return f;
        if (auto f = identify(request, log)) return f;
        for (auto const& f :
             {get("start", log.start), get("ballot", log.ballot), get("joined", log.joined),
              get("cluster", log.identity.cluster), get("base", base), get("commit", commit_)})
            if (f) return f;
        log.base = base.first;
        for (auto const& [at, payload] : base.second)
            log.configurations.push_back({at, shared_bytes::copy_of(payload)});
        if (auto f = read_entries(request.progress, log)) return f;
        if (commit_.first == log.start) log.commit = std::min(commit_.second, log.last);
        log.start.value += 1;
        commit_ = {log.start, log.commit};
        is_commit_new_ = true;
        ::rocksdb::WriteBatch first;
        put(first, "identity", member_id{log.identity.node, log.identity.store});
        put(first, "start", log.start);
        return write(first);
    }
    /// Locks the directory and opens the database.
    failure enter(open_mode mode) {
        auto const& path = options_.directory;
        if (path.empty()) return {errc::option_invalid, "options.store.directory: must be set"};
        posix_files files;
        std::vector<std::string> names;
        auto const make = mode == open_mode::create_if_missing;
        if (auto f = make ? files.make_directory(path) : files.list(path, names)) return f;
        if (!make && std::ranges::find(names, "CURRENT") == names.end())
            return refused(errc::store_not_found, {"no log was found here"});  // and none is made
        // RocksDB has a lock, too, but its refusal looks like any error of a file.
        if (auto f = files.lock(path + "/quorate.lock", lock_)) return f;
        auto how = options_.database;
        how.create_if_missing = make;
        // After a kill the disk may lack what RocksDB finds in its log. So Open must write that to
        // tables, which it syncs, and not go on with the log (rule: found-is-not-durable; Z63).
        how.avoid_flush_during_recovery = false;
        // These two would open a database without writes that were synced, or with gaps.
        how.best_efforts_recovery = false;
        if (how.wal_recovery_mode == ::rocksdb::WALRecoveryMode::kSkipAnyCorruptedRecords)
            how.wal_recovery_mode = ::rocksdb::WALRecoveryMode::kPointInTimeRecovery;
        return check(open_database(how, path, database_), "open the database");
    }
    /// Whose store is it? An empty one was just made, or a crash came before it had an identity.
    failure identify(open_request const& request, recovered_log& log) {
        member_id owner;
        if (auto f = get("identity", owner)) return f;
        log.created = !owner;
        if (log.created) {
            std::unique_ptr<::rocksdb::Iterator> const any{database_->NewIterator({})};
            any->SeekToFirst();
            if (auto f = check(any->status(), "read")) return f;
            if (any->Valid() || request.mode == open_mode::must_exist)
                return refused(any->Valid() ? errc::store_foreign : errc::store_not_found,
                               {"this RocksDB database contains no Raft log; check the path"});
            owner = {request.node, request.fresh};
        }
        log.identity = {owner.id, owner.store, {}};
        if (owner.id == request.node) return {};
        return refused(errc::store_foreign,
                       {"this data belongs to node ", owner.id.value, ", not to node ",
                        request.node.value, "; check the node ID and the directory"});
    }
    failure read_entries(work_progress* progress, recovered_log& log) {
        log.last = log.base.index;
        for (entry_runs runs;; runs.clear()) {
            if (auto f = read_run(next(log.last), ~0U, 1U << 20U, runs)) return f;
            if (runs.empty()) return {};
            for_each_entry(runs[0], [&](entry_view const& e) {
                auto const id = e.header.id();
                if (log.terms.empty() || log.terms.back().term != id.term)
                    log.terms.push_back({id.term, id.index});
                if (e.header.kind == entry_kind::configuration)
                    log.configurations.push_back({id, shared_bytes::copy_of(e.payload)});
            });
            log.last = runs[0].last();
            log.bytes += runs[0].bytes.size();
            if (auto f = progress ? progress->pass(runs[0].bytes.size()) : failure{}) return f;
        }
    }
    /// Gives nothing if the log ends before i.
    failure read_run(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                     entry_runs& out) const {
        writer all;
        std::uint32_t count = 0;
        std::unique_ptr<::rocksdb::Iterator> const at{database_->NewIterator({})};
        for (at->Seek(key_of(i)); at->Valid() && count < entries_max; at->Next(), ++count) {
            auto const value = std::as_bytes(std::span{at->value().data(), at->value().size()});
            if (at->key()[0] >= 'a') break;  // the facts
            if (count != 0 && all.size() + value.size() > bytes_max) break;
            all.bytes(value);
        }
        if (auto f = check(at->status(), "read")) return f;
        auto run = check_run(i, count, shared_bytes::copy_of(all.view()));
        if (!run || (count == 0 && i <= durable_.last))
            return refused(errc::store_corrupt,
                           {"missing or damaged entries between log index ", i.value, " and ",
                            i.value + count, "; replace this member"});
        if (count != 0) out.push_back(*std::move(run));
        return {};
    }
    /// Leaves the value as it is if the database has none.
    template <class T>
    failure get(char const* key, T& value) const {
        std::string found;
        auto const status = database_->Get({}, key, &found);
        if (status.IsNotFound()) return {};
        reader in{std::as_bytes(std::span{found})};
        in(value);
        if (!status.ok() || in.done()) return check(status, "read");
        return refused(errc::store_corrupt, {key, " is damaged; replace this member"});
    }
    failure write(::rocksdb::WriteBatch& batch) {
        // RocksDB would make its next files in another directory (rule: directory-is-fixed).
        if (posix_files::has_moved(lock_)) return moved_directory(options_.directory);
        if (std::exchange(is_commit_new_, false)) put(batch, "commit", commit_);
        ::rocksdb::WriteOptions how;
        how.sync = true;
        return check(database_->Write(how, &batch), "write");
    }

    failure check(::rocksdb::Status const& s, char const* what) const {
        if (s.ok()) return {};
        auto code = s.IsNoSpace() ? errc::store_full : errc::store_io;
        if (s.IsCorruption()) code = errc::store_corrupt;
        return refused(code, {"RocksDB cannot ", what, ": ", s.ToString()});
    }
    failure refused(errc code, std::initializer_list<codecs::text_part> why) const {
        return {code, options_.directory + ": " + codecs::concat(why)};
    }
    template <class Call>
    failure guarded(Call call) const {
#ifdef BOOST_NO_EXCEPTIONS
        return call();
#else
        try {
            return call();
        } catch (std::exception const& e) {
            return refused(errc::store_io, {e.what()});
        }
#endif
    }

    options options_;
    memory_tail tail_;                         // strand
    ::rocksdb::WriteBatch staged_;             // strand
    ::rocksdb::WriteBatch taken_;              // handed over, as in wal
    range taken_range_;                        // the log once taken_ is durable
    range durable_;                            // disk
    posix_files::file lock_;                   // disk
    std::unique_ptr<::rocksdb::DB> database_;  // disk; none while closed
    failure failed_;                           // disk; of sync
    /// With the start that knew it: an earlier release may have changed the log since.
    std::pair<start_number, log_index> commit_;
    bool is_commit_new_ = false;  // the database does not have `commit_` yet
};

}  // namespace quorate::inline v1::log_stores

#include <quorate/macros/pop.hpp>

#endif
