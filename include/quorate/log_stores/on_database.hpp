// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_ON_DATABASE_HPP
#define QUORATE_LOG_STORES_ON_DATABASE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <initializer_list>
#include <memory>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/database.hpp>
#include <quorate/log_stores/detail/database_calls.hpp>
#include <quorate/log_stores/detail/database_change.hpp>
#include <quorate/log_stores/detail/database_directory.hpp>
#include <quorate/log_stores/detail/database_rows.hpp>
#include <quorate/log_stores/detail/memory_tail.hpp>
#include <quorate/space.hpp>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::log_stores {

struct no_database_options {};
template <class Db>
struct database_options : std::type_identity<no_database_options> {};
template <class Db>
    requires requires { typename Db::options; }
struct database_options<Db> : std::type_identity<typename Db::options> {};

/// A durable log store in any ordered key-value database. `Db` has the functions `open`, `write`
/// and `scan`, whose contract is in database.hpp.
///
///     struct my_policies : quorate::default_policies {
///         using log_store = quorate::log_stores::on_database<my_db>;
///     };
///
/// The store adds checksums, truncation, compaction and the directory's lock, and keeps recent
/// entries in memory. Each sync is one `write`, and a start reads the whole log once. After damage,
/// the node refuses to start with `store_corrupt`; unlike `wal`, it does not repair its log from
/// the other members. A host of many groups cannot use this store, and `quorate_inspect` cannot
/// read it.
///
/// Its functions are those of log_store.hpp, and only a node calls them.
template <class Db>
class on_database {
public:
    static constexpr bool blocking = true;

    /// The type of `node_options::store`.
    struct options {
        /// Required, even if the database is elsewhere, because the node keeps its snapshots and
        /// small records there. `Db::open` gets its folder `log_database`. A directory with the log
        /// of another store is refused with `store_foreign`.
        std::string directory;
        /// When the entries in memory take more bytes than this, durable ones are dropped, oldest
        /// first, and read from the database when they are needed.
        std::uint64_t memory_bytes_max = 64U << 20U;
        /// The argument of the constructor, if `Db` has a member type `options`.
        typename database_options<Db>::type database{};
        /// Compacted entries are erased in pieces of this many, because new entries wait meanwhile.
        /// A write that adds more entries also erases more. 0 erases all at once.
        std::uint64_t erase_entries_max = 8192;
    };

    /// Does not construct or open the database yet.
    explicit on_database(options o) : on_database{std::move(o), store_kind::on_database} {}

    void save_ballot(ballot b) { stage().facts.set(fact_rows::ballot, b); }
    void save_joined(log_index i) { stage().facts.set(fact_rows::joined, i); }
    void bind_cluster(cluster_id c) { stage().facts.set(fact_rows::cluster, c); }
    void append(entry_run run) {
        assert(run.first == next(tail_.last()));
        stage().runs.push_back(run);
        tail_.append(std::move(run));
    }
    void truncate_after(log_index i) {
        if (i >= tail_.last()) return;
        stage().truncate_runs_after(i);
        tail_.truncate_after(i);
    }
    void compact_to(log_base const& base) {
        assert(base.is_lawful());
        if (base.at.index <= tail_.base()) return;
        assert(base.at.index <= tail_.last());
        stage().facts.set_base(base);
        tail_.compact_to(base.at.index);
    }
    void reset_to(log_base const& base) {
        assert(base.is_lawful());
        stage().facts.set_base(base);
        staged_.runs.clear();
        tail_.reset(base.at.index, base.at.index);
    }
    void save_commit(log_index i) {
        i = std::min(i, stored_.last);
        if (i <= commit_.second) return;
        commit_.second = i;
        is_commit_new_ = true;
    }

    bool staged() const { return has_staged_; }
    void begin_sync() {
        assert(!has_taken_);
        std::swap(taken_, staged_);
        has_taken_ = std::exchange(has_staged_, false);
        taken_.base = tail_.base();
        taken_.last = tail_.last();
        tail_.taken();
    }
    /// A failure is final, for `open` too. A new object may try (rule: failed-sync-is-final; Z11).
    failure sync() { return has_taken_ || is_commit_new_ ? write_or_fail(taken_) : failed_; }
    void end_sync() {
        taken_.clear();
        has_taken_ = false;
        tail_.synced();
    }

    std::uint32_t load(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                       entry_runs& out) const {
        return tail_.load(i, entries_max, bytes_max, out);
    }
    failure read(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max, entry_runs& out) {
        if (failed_ || i <= stored_.base || stored_.last < i || entries_max == 0) return failed_;
        auto const count = std::min<std::uint64_t>(entries_max, stored_.last - i + 1);
        return read_run(i, static_cast<std::uint32_t>(count), bytes_max, out);
    }
    void release(log_index i) { tail_.release(i); }

    bool is_maintenance_due() const { return !failed_ && stored_.erased < stored_.base; }
    failure maintain() {
        auto none = no_change();
        return write_or_fail(none);
    }
    std::optional<disk_space> free_space() const { return directory_.free_space(); }

    std::pair<recovered_log, failure> open(open_request const& request) {
        std::pair<recovered_log, failure> result;
        auto const run = [&] { return recover(request, result.first); };
        result.second = failed_ ? failed_ : log_stores::call_database(run);
        if (result.second) disconnect();
        staged_.clear();
        taken_.clear();
        has_staged_ = has_taken_ = false;
        tail_.reset(stored_.base, stored_.last);
        return result;
    }
    /// What is staged and was not synced is lost, as in a crash.
    void close() {
        auto none = no_change();
        if (db_ && !failed_ && is_commit_new_)
            static_cast<void>(log_stores::call_database([&] { return write(none); }));
        disconnect();
    }

protected:
    on_database(options o, store_kind kind)
        : options_{std::move(o)},
          directory_{options_.directory, kind},
          tail_{options_.memory_bytes_max} {
        log_stores::require_database_functions<Db>();
        static_assert(!ordered_database<Db> || is_constructible,
                      "on_database: the database needs a public default constructor, or a member "
                      "type options and a public constructor that takes it");
    }

private:
    static constexpr bool has_options = requires { typename Db::options; };
    static constexpr bool is_constructible =
        has_options ? std::is_constructible_v<Db, typename database_options<Db>::type const&>
                    : std::is_default_constructible_v<Db>;
    /// A wrong `Db` is never called, so that it causes only the constructor's message.
    static constexpr bool is_usable = ordered_database<Db> && is_constructible;
    static constexpr bool needs_seal = !requires { requires Db::has_checksums; };

    database_change& stage() {
        has_staged_ = true;
        return staged_;
    }
    database_change no_change() const { return {stored_.base, stored_.last}; }

    failure write_or_fail(database_change& c) {
        if (failed_) return failed_;
        failed_ = log_stores::call_database([&] { return write(c); });
        // The node would repeat a write after a shortage, but it may have been half done.
        if (failed_.code == errc::store_shortage) failed_.code = errc::store_io;
        return failed_;
    }
    /// Adds the commit index and the seal to `c`, and writes it.
    failure write(database_change& c) {
        if (!db_) return refused(errc::store_io, {"the log is not open"});
        if (auto f = directory_.check_unmoved()) return f;
        if (entry_key::limit <= next(c.last))
            return refused(errc::store_io, {"log index ", c.last.value,
                                            " is too large for a database; restore a backup with "
                                            "a smaller skip_ahead"});
        if (std::exchange(is_commit_new_, false)) c.facts.set(fact_rows::commit, commit_);
        facts_.update(c.facts);
        if (needs_seal || facts_.has(fact_rows::seal))
            c.facts.set(fact_rows::seal, facts_.seal_for(c.last));
        auto const after = extent_after(stored_, c, options_.erase_entries_max);
        auto const batch = batcher_.batch_of(c, stored_, after);
        if (auto f = call([&](auto& db) { return db->write(batch); })) return f;
        stored_ = after;
        return {};
    }

    failure recover(open_request const& request, recovered_log& log) {
        if (auto f = connect(request.mode == open_mode::create_if_missing)) return f;
        std::string first_key;
        database_facts found;
        if (auto f = read_first_key(first_key)) return f;
        if (auto f = read_facts(found)) return f;
        if (auto f = check_owner(found.owner, first_key.empty(), request)) return f;
        auto const owner = found.owner ? found.owner : member_id{request.node, request.fresh};
        log.created = !found.owner;
        log.identity = {owner.id, owner.store, found.cluster};
        log.ballot = found.ballot;
        log.joined = found.joined;
        log.base = found.base.at;
        log.configurations = std::move(found.base.configurations);
        if (auto f = read_entries(request, log)) return f;
        if (found.last && log.last != *found.last)
            return refused(errc::store_corrupt,
                           {"the log ends at index ", log.last.value, ", but must end at ",
                            found.last->value, "; replace this member"});
        if (found.commit.first == found.start) log.commit = std::min(found.commit.second, log.last);
        log.start = {found.start.value + 1};

        stored_ = {log.base.index, log.base.index, log.last};
        if (auto const oldest = entry_key::index_of(first_key); oldest && *oldest)
            stored_.erased = std::min(stored_.erased, *oldest - 1);
        commit_ = {log.start, log.commit};
        is_commit_new_ = true;
        // This write also makes durable what was found (rule: found-is-not-durable; Z63).
        auto start = no_change();
        start.facts.set(fact_rows::identity, owner);
        start.facts.set(fact_rows::start, log.start);
        if (auto f = write(start)) return f;
        return directory_.sync();
    }
    failure connect(bool may_create) {
        if (auto f = directory_.enter(may_create)) return f;
        stored_ = {};
        auto const path = directory_.database_path();
        auto bad = call([&](auto& db) {
            using type = std::remove_reference_t<decltype(*db)>;
            if constexpr (requires { typename type::options; })
                db = std::make_unique<type>(std::as_const(options_.database));
            else db = std::make_unique<type>();
            return db->open(path, may_create);
        });
        if (bad) directory_.remove_unused_folder();
        return bad;
    }
    void disconnect() {
        db_.reset();
        directory_.leave();
        stored_ = {};
        is_commit_new_ = false;
    }
    /// An empty database was just created, or a crash came before its first write.
    failure check_owner(member_id owner, bool is_empty, open_request const& request) const {
        if (!owner && (!is_empty || request.mode == open_mode::must_exist))
            return refused(is_empty ? errc::store_not_found : errc::store_foreign,
                           {"this database contains no Raft log; check the path"});
        if (!owner || owner.id == request.node) return {};
        return refused(errc::store_foreign,
                       {"this data belongs to node ", owner.id.value, ", not to node ",
                        request.node.value, "; check the node ID and the directory"});
    }

    failure read_first_key(std::string& out) {
        auto take = [&](std::string_view key, std::string_view) {
            out = key;
            return false;
        };
        return scan({"\0", 1}, take);
    }
    failure read_facts(database_facts& out) {
        facts_.clear();
        auto take = [&](std::string_view key, std::string_view value) {
            facts_.set_row(key, value);
            return true;
        };
        if (auto f = scan(fact_rows::lowest_key, take)) return f;
        return with_path(facts_.decode(needs_seal, out));
    }
    /// Reads all entries once, for their terms and configurations.
    failure read_entries(open_request const& request, recovered_log& log) {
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
                if (request.preview) request.preview(request.preview_context, e);
            });
            log.last = runs[0].last();
            log.bytes += runs[0].bytes.size();
            if (request.progress)
                if (auto f = request.progress->pass(runs[0].bytes.size())) return f;
        }
    }
    /// Appends nothing if the log ends before i.
    failure read_run(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                     entry_runs& out) {
        run_collector run{i, entries_max, bytes_max};
        if (auto f = scan(entry_key{i}.view(), run)) return f;
        return with_path(run.finish(stored_.last < i, out));
    }
    /// No exception passes through the database, and rows after the last wanted one are ignored.
    template <class Visit>
    failure scan(std::string_view const from, Visit& visit) {
        failure inner;
        bool wants_more = true;
        auto take = [&](std::string_view key, std::string_view value) {
            if (!wants_more) return false;
            wants_more = false;
            inner = log_stores::call_database([&] { wants_more = visit(key, value); });
            return wants_more;
        };
        row_visitor const visitor{&take};
        auto outer = call([&](auto& db) { return db->scan(from, visitor); });
        return inner ? with_path(std::move(inner)) : outer;
    }

    /// Runs `use(db_)`.
    template <class Use>
    failure call([[maybe_unused]] Use use) {
        if constexpr (is_usable)
            return with_path(log_stores::call_database([&] { return use(db_); }));
        else return {};
    }
    failure with_path(failure f) const { return f ? refused(f.code, {f.text}) : f; }
    failure refused(errc code, std::initializer_list<codecs::text_part> why) const {
        return {code, directory_.path() + ": " + codecs::concat(why)};
    }

    options options_;
    database_directory directory_;  // disk; its lock outlives the database
    memory_tail tail_;              // strand
    database_change staged_;        // strand
    bool has_staged_ = false;       // strand
    database_change taken_;         // handed over by begin_sync
    bool has_taken_ = false;        // likewise
    // The strand uses the following four only while no blocking call runs.
    row_extent stored_;
    stamped_commit commit_;
    bool is_commit_new_ = false;  // the database does not have `commit_` yet
    failure failed_;              // of a write
    fact_rows facts_;             // disk; those in the database
    database_batcher batcher_;    // disk
    std::unique_ptr<Db> db_;      // disk; null while closed
};

}  // namespace quorate::inline v1::log_stores

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
