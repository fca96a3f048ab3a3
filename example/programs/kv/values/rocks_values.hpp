// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_ROCKS_VALUES_HPP
#define QUORATE_EXAMPLE_KV_ROCKS_VALUES_HPP

#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/options.h>
#include <rocksdb/utilities/write_batch_with_index.h>
#include <algorithm>
#include <array>
#include <charconv>
#include <cstdarg>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/posix_files.hpp>
#include <quorate/log_stores/rocksdb.hpp>
#include <quorate/state_machine.hpp>
#include <set>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>
#include "../machine/record.hpp"
#include "hashed_key.hpp"
#include "rocks_tails.hpp"

// As in rocks_tails.hpp.
__asm__(".weak _ZTIN7rocksdb6LoggerE");

namespace kv {

/// Takes what RocksDB tells about its work, and drops it. RocksDB would write that to a file beside
/// its data, and some builds of it end the process when that file finds the disk full.
struct rocks_silence : rocksdb::Logger {
    using Logger::Logv;
    void Logv(char const*, va_list) override {}
};

/// A power failure can leave a hole in RocksDB's unsynced write-ahead log. Without that log, it
/// leaves a prefix of the writes, and the node's log has the rest (doc/existing_programs.md).
inline rocksdb::WriteOptions without_wal() {
    rocksdb::WriteOptions options;
    options.disableWAL = true;
    return options;
}

/// A directory with databases, one for each state that was ever begun. The file `newest` names the
/// one that counts. It is replaced by a rename, so a crash leaves the old name or the new one. Used
/// by several threads: a state is loaded while another one is at work.
class rocks_place {
public:
    explicit rocks_place(std::string const& directory) : directory_{files::resolve(directory)} {
        check(files_.make_directory(directory_));
        check(files_.lock(directory_ + "/lock", lock_));  // before anything is removed
        last_ = current_ = read_newest();
        // States in the form in which no key could end: the node begins with its newest snapshot.
        std::filesystem::remove(directory_ + "/current");
        // What a crash left of states that never counted, or do not any more.
        for (auto const& entry : std::filesystem::directory_iterator{directory_}) {
            auto const name = entry.path().filename().string();
            bool const is_state = name.find_first_not_of("0123456789") == name.npos;
            if (is_state && name != std::to_string(current_)) std::filesystem::remove_all(entry);
        }
    }
    std::string path_of(int number) const { return directory_ + "/" + std::to_string(number); }
    /// 0: none counts yet.
    int current() const {
        std::lock_guard const lock{guard_};
        return current_;
    }
    /// The number of a new state.
    int begin() {
        std::lock_guard const lock{guard_};
        return ++last_;
    }
    /// Its database is open.
    void enter(int number) {
        std::lock_guard const lock{guard_};
        open_.insert(number);
    }
    /// From now on this state counts. Precondition: it is durable.
    void choose(int number) {
        auto const old = exchange(number);
        if (old != number) remove_unless_needed(old);
    }
    /// Its database is closed.
    void leave(int number) {
        {
            std::lock_guard const lock{guard_};
            open_.erase(number);
        }
        remove_unless_needed(number);
    }

private:
    using files = quorate::log_stores::posix_files;
    static void check(quorate::failure const& f) {
        if (f) throw std::runtime_error{f.text};
    }
    int exchange(int number) {
        std::lock_guard const lock{guard_};
        if (current_ == number) return number;
        auto const next = directory_ + "/newest.next";
        auto const text = std::to_string(number);
        quorate::bytes_view const bytes[] = {std::as_bytes(std::span{text})};
        std::filesystem::remove(next);
        files::file file;
        check(files_.open(next, quorate::log_stores::file_mode::create, file));
        check(files_.write(file, 0, bytes));
        check(files_.sync(file));
        check(files_.rename(next, directory_ + "/newest"));
        check(files_.sync_directory(directory_));
        return std::exchange(current_, number);
    }
    /// 0 only if there is no such file. If one that cannot be read counted as none, the state that
    /// it names would be removed.
    int read_newest() {
        std::vector<std::string> names;
        check(files_.list(directory_, names));
        if (std::ranges::find(names, "newest") == names.end()) return 0;
        auto const path = directory_ + "/newest";
        files::file file;
        std::array<char, 16> text{};
        std::size_t size = 0;
        check(files_.open(path, quorate::log_stores::file_mode::read, file));
        check(files_.read(file, 0, std::as_writable_bytes(std::span{text}), size));
        int number = 0;
        if (std::from_chars(text.data(), text.data() + size, number).ec != std::errc{} ||
            number < 1)
            throw std::runtime_error{path +
                                     " is damaged; remove the directory that contains it, and the "
                                     "node will start from its newest snapshot"};
        return number;
    }
    /// Nobody waits for this: a large state takes a while.
    void remove_unless_needed(int number) const {
        {
            std::lock_guard const lock{guard_};
            if (number == 0 || number == current_ || open_.contains(number)) return;
        }
        std::error_code ignored;
        std::filesystem::remove_all(path_of(number), ignored);
    }

    files files_;
    std::string directory_;
    files::file lock_;
    mutable std::mutex guard_;  ///< protects what follows
    std::set<int> open_;
    int current_ = 0;
    int last_ = 0;  ///< the newest number that was given
};

/// Keys and values in RocksDB. What the commands of a turn write gathers in a batch, and `commit`
/// writes it together with the position: so after a crash the state is that of some position,
/// whole. There are four kinds of entries: `facts`; v, hash and key, with the record; for a key
/// that ends, d, deadline and key; and s with a number, for what stands beside the keys. Numbers
/// are big-endian, so the database sorts by them.
class rocks_values {
    /// Tables of 64 MiB each. Beyond this number the least used are closed and opened again. Left
    /// alone, RocksDB keeps all open, and takes the descriptors that the log and the clients need.
    static constexpr int open_tables_max = 128;

public:
    /// A state is loaded beside the one that is in use. Each has a few files besides its tables.
    static constexpr std::size_t descriptors_max = 2 * (open_tables_max + 16);

    explicit rocks_values(std::string const& directory,
                          rocksdb::WriteOptions const& writes = without_wal())
        : place_{std::make_shared<rocks_place>(directory)}, writes_{writes} {
        auto const current = place_->current();
        if (current == 0) return;
        database_ = std::make_shared<database>(place_, current);
        std::string facts;
        check(database_->db->Get({}, facts_key, &facts));
        quorate::reader in{as_bytes(facts)};
        facts_.at.store = in.uuid<quorate::incarnation>();
        facts_.at.at.term = in.number<quorate::term>();
        facts_.at.at.index = in.number<quorate::log_index>();
        facts_.size = in.u64();
        facts_.now.time = static_cast<std::int64_t>(in.u64());
        facts_.now.revision = in.u64();
        if (in.ok() && !in.done()) facts_.note = in.text();
        if (in.ok() && !in.done()) facts_.payload_bytes = in.u64();
    }
    rocks_values(rocks_values&&) = default;
    rocks_values& operator=(rocks_values&&) = default;

    /// An empty state beside this one. It makes its database when it is first written to.
    rocks_values fresh() const { return rocks_values{place_, writes_}; }
    quorate::machine_position position() const { return facts_.at; }
    /// That of the state that was found.
    moment now() const { return facts_.now; }
    /// What the last commit was told to keep beside the state.
    std::string const& note() const { return facts_.note; }
    /// What the commands that made the state had; 0: it is not known.
    std::uint64_t payload_bytes() const { return facts_.payload_bytes; }
    void commit(quorate::machine_position const& p, moment const& now, std::string const& note,
                std::uint64_t payload_bytes = 0) {
        facts_.payload_bytes = payload_bytes;
        make_database();
        facts_.note = note;
        facts_.at = p;
        facts_.now = now;
        quorate::writer out;
        out.uuid(p.store);
        out.number(p.at.term);
        out.number(p.at.index);
        out.u64(facts_.size);
        out.u64(static_cast<std::uint64_t>(now.time));
        out.u64(now.revision);
        out.text(note);
        out.u64(payload_bytes);
        check(batch_->Put(facts_key, as_slice(out.view())));
        write_batch();
        // A state must be durable, with its position, before it replaces the one that counts.
        if (place_->current() != database_->number) check(database_->db->Flush({}));
        place_->choose(database_->number);
    }

    /// Parts of a whole beside the keys: the first one has place 0.
    void put_aside(std::uint32_t place, quorate::bytes_view part) {
        make_database();
        std::string key{aside_prefix};
        add_number(key, place);
        check(batch_->Put(key, as_slice(part)));
    }
    /// Lets it read them as one: the first part, the number of the others, and these.
    template <class Whole>
    void load_aside(Whole& whole) const {
        std::string first;
        std::string others;
        std::uint32_t count = 0;
        visit({&aside_prefix, 1}, [&](std::string_view key, rocksdb::Slice const& part) {
            if (!key.starts_with(aside_prefix)) return false;
            if (number_at<std::uint32_t>(key, 1) == 0) first = part.ToString();
            else others.append(part.data(), part.size()), ++count;
            return true;
        });
        if (first.empty()) return;  // it is older than that
        quorate::writer all;
        all.bytes(as_bytes(first));
        all.u32(count);
        all.bytes(as_bytes(others));
        quorate::reader in{all.view()};
        whole.load(in);
        if (!in.done())
            throw std::runtime_error{
                "the sessions in the database are damaged; remove the directory named state in "
                "--dir, and the node will start from its newest snapshot"};
    }

    std::size_t size() const { return facts_.size; }
    record get(std::string_view key) const {
        if (last_.value && last_key_ == key) return last_;
        std::string stored;
        if (!database_) return {};
        auto const at = value_key(key);
        auto const s = batch_->GetFromBatchAndDB(database_->db.get(), {}, at, &stored);
        if (!s.IsNotFound()) check(s);
        return s.ok() ? read_record(at, stored) : record{};
    }
    void put(std::string_view key, record const& r) {
        auto const old = get(key);
        facts_.size += old.value ? 0 : 1;
        bool const stays = old.value && *old.value == *r.value;
        write(key, old.deadline, r, stays ? r.value.size() : 0);
    }
    bool insert(std::string_view key, record const& r) {
        if (get(key).value) return false;
        ++facts_.size;
        write(key, 0, r, 0);
        // A state that is loaded may be larger than the memory. It counts only when it is whole.
        if (is_batch_large()) write_batch();
        return true;
    }
    /// Precondition: the key is there. Its deadline stays.
    void append(std::string_view key, std::string const& tail, std::uint32_t revision) {
        auto r = get(key);
        last_ = {};  // a sole owner need not copy the value
        r.value.append(tail);
        r.revision = revision;
        write(key, r.deadline, r, r.value.size() - tail.size());
    }
    bool erase(std::string_view key) {
        auto const old = get(key);
        if (!old.value) return false;
        last_ = {};
        --facts_.size;
        tails_.drop(value_key(key));
        check(batch_->Delete(value_key(key)));
        if (old.deadline != 0) check(batch_->Delete(deadline_key(old.deadline, key)));
        return true;
    }
    /// The key that ends first.
    std::optional<ending_key> first_ending() const {
        std::optional<ending_key> first;
        visit(ending_from_, [&](std::string_view key, rocksdb::Slice const&) {
            if (!key.starts_with(deadline_prefix)) return false;
            ending_from_ = key;
            first = {static_cast<std::int64_t>(number_at<std::uint64_t>(key, 1)),
                     std::string{key.substr(9)}};
            return false;
        });
        return first;
    }
    void clear() { *this = fresh(); }
    static bool is_freeing() { return false; }  // its files go when it is committed
    static void free_some() {}

    /// The state as it is now. What was applied is committed, since that is between two turns.
    rocks_values freeze() const {
        rocks_values still{place_, writes_};
        still.database_ = database_;
        still.facts_ = facts_;
        if (database_) still.view_ = view{database_->db->GetSnapshot(), release{database_}};
        return still;
    }
    /// Calls visit(key, record) for all whose hash is not smaller, in the order of the hashes and
    /// then of the keys, as long as that is true. The text is valid during the call.
    template <class Visit>
    void visit_from(std::uint32_t hash, Visit&& visit_one) const {
        std::string from{value_prefix};
        add_number(from, hash);
        visit(from, [&](std::string_view key, rocksdb::Slice const& stored) {
            return visit_one(key.substr(5), read_record(key, stored.ToStringView()));
        });
    }

private:
    static constexpr char const* facts_key = "facts";
    static constexpr char deadline_prefix = 'd';
    static constexpr char aside_prefix = 's';
    static constexpr char value_prefix = 'v';  // behind all other entries

    /// One that does not count any more goes with its last owner.
    struct database {
        database(std::shared_ptr<rocks_place> p, int n) : place{std::move(p)}, number{n} {
            rocksdb::Options options;
            options.create_if_missing = true;
            options.merge_operator = std::make_shared<rocks_tails::reading>();
            options.info_log = std::make_shared<rocks_silence>();
            options.max_open_files = open_tables_max;
            check(quorate::log_stores::open_database(options, place->path_of(number), db));
            place->enter(number);
        }
        database(database const&) = delete;
        database& operator=(database const&) = delete;
        ~database() {
            db.reset();
            place->leave(number);
        }
        std::shared_ptr<rocks_place> place;
        int number;
        std::unique_ptr<rocksdb::DB> db;
    };
    struct release {
        std::shared_ptr<database> of;
        void operator()(rocksdb::Snapshot const* s) const { of->db->ReleaseSnapshot(s); }
    };

    using view = std::unique_ptr<rocksdb::Snapshot const, release>;

    rocks_values(std::shared_ptr<rocks_place> place, rocksdb::WriteOptions const& writes)
        : place_{std::move(place)}, writes_{writes} {}

    /// The node stops with these words, and its data stays as it is.
    static void check(rocksdb::Status const& s) {
        if (!s.ok()) throw std::runtime_error{"RocksDB: " + s.ToString()};
    }
    static quorate::bytes_view as_bytes(std::string const& s) {
        return {reinterpret_cast<std::byte const*>(s.data()), s.size()};
    }
    static rocksdb::Slice as_slice(quorate::bytes_view b) {
        return {reinterpret_cast<char const*>(b.data()), b.size()};
    }

    template <class Number>
    static void add_number(std::string& out, Number n) {
        for (int shift = 8 * (sizeof(Number) - 1); shift >= 0; shift -= 8)
            out += static_cast<char>(n >> shift & 0xFFU);
    }
    /// Precondition: the text is that long.
    template <class Number>
    static Number number_at(std::string_view text, std::size_t at) {
        Number n = 0;
        for (std::size_t i = 0; i < sizeof(Number); ++i)
            n = static_cast<Number>(n << 8U | static_cast<unsigned char>(text[at + i]));
        return n;
    }
    static std::string value_key(std::string_view key) {
        std::string out{value_prefix};
        add_number(out, hashed_key{key}.hash);
        return out.append(key);
    }
    static std::string deadline_key(std::int64_t deadline, std::string_view key) {
        std::string out{deadline_prefix};
        add_number(out, static_cast<std::uint64_t>(deadline));
        return out.append(key);
    }
    record read_record(std::string_view at, std::string_view stored) const {
        shared_value value{{},
                           stored.substr(rocks_tails::head_bytes)};  // nobody asks it for its key
        if (auto const tail = tails_.find(at); !tail.empty()) {
            value.append(tail.substr(rocks_tails::head_bytes));
            stored = tail;
        }
        return {std::move(value), static_cast<std::int64_t>(number_at<std::uint64_t>(stored, 0)),
                number_at<std::uint32_t>(stored, 8)};
    }

    /// `kept`: so many bytes of the text were there. If the batch is large, only the others are
    /// written, or a short command could take the memory of the largest value.
    void write(std::string_view key, std::int64_t old_deadline, record const& r, std::size_t kept) {
        make_database();
        if (!is_batch_large()) kept = 0;
        std::string stored;
        add_number(stored, static_cast<std::uint64_t>(r.deadline));
        add_number(stored, r.revision);
        stored.append(*r.value, kept);
        auto const at = value_key(key);
        if (kept == 0) {
            tails_.drop(at);
            check(batch_->Put(at, stored));
        } else tails_.add(at, stored);
        last_key_ = key;
        last_ = r;
        if (old_deadline == r.deadline) return;
        if (old_deadline != 0) check(batch_->Delete(deadline_key(old_deadline, key)));
        if (r.deadline == 0) return;
        auto const ending = deadline_key(r.deadline, key);
        ending_from_ = std::min(ending_from_, ending);
        check(batch_->Put(ending, ""));
    }
    /// Calls visit_one(key, value) for the entries of the database from this key on.
    template <class Visit>
    void visit(std::string_view from, Visit visit_one) const {
        if (!database_) return;
        rocksdb::ReadOptions options;
        options.snapshot = view_.get();
        options.fill_cache = false;
        auto* const stored = database_->db->NewIterator(options);
        std::unique_ptr<rocksdb::Iterator> const i{view_ ? stored
                                                         : batch_->NewIteratorWithBase(stored)};
        for (i->Seek({from.data(), from.size()}); i->Valid(); i->Next())
            if (!visit_one(std::string_view{i->key().data(), i->key().size()}, i->value())) break;
        check(i->status());
    }
    bool is_batch_large() const { return batch_->GetWriteBatch()->GetDataSize() > 4U << 20U; }
    void make_database() {
        if (!database_) database_ = std::make_shared<database>(place_, place_->begin());
    }
    /// Precondition: there is a database.
    void write_batch() {
        check(tails_.move_to(*batch_));
        check(database_->db->Write(writes_, batch_->GetWriteBatch()));
        batch_->Clear();
    }

    std::shared_ptr<rocks_place> place_;
    rocksdb::WriteOptions writes_;
    std::shared_ptr<database> database_;  ///< null as long as nothing was written
    std::unique_ptr<rocksdb::WriteBatchWithIndex> batch_ =
        std::make_unique<rocksdb::WriteBatchWithIndex>(rocksdb::BytewiseComparator(), 0, true);
    struct {
        quorate::machine_position at;
        std::uint64_t size = 0;
        moment now;
        std::string note;
        std::uint64_t payload_bytes = 0;
    } facts_;
    rocks_tails tails_;  ///< of values in the database or the batch
    std::string last_key_;
    record last_;  ///< what was written last, so that many changes of a large value do not read it
    /// No key ends before this entry. RocksDB passes what was deleted one by one, so a search from
    /// the beginning would take longer with each key that has ended.
    mutable std::string ending_from_{deadline_prefix};
    view view_;  ///< of a frozen state
};

}  // namespace kv

#endif
