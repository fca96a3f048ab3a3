// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_LARGE_STORE_ROCKS_TABLE_HPP
#define QUORATE_EXAMPLE_LARGE_STORE_ROCKS_TABLE_HPP

#include <rocksdb/snapshot.h>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/state_machine.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>
#include "database.hpp"
#include "table.hpp"

namespace large_store {

/// The durable state machine of one group (doc/existing_programs.md). After the prefix of its
/// state, a key has "p" for the position, "r" for a row, or "s" for a session record.
class rocks_table {
public:
    using command = table::command;
    using query = table::query;

    explicit rocks_table(std::string const& directory,
                         rocksdb::WriteOptions const& writes = without_wal())
        : db_{std::make_shared<database>(directory, writes)}, state_{db_->current()} {}
    rocks_table fresh() const { return rocks_table{db_}; }

    void apply(table::put const& c) { check(batch_.Put(key_of("r" + c.key), c.value)); }
    void apply(table::erase const& c) {
        auto const key = key_of("r" + c.key);
        erased_bytes_ += db_->size_of(batch_, key);
        check(batch_.Delete(key));
    }
    static bool frees_space(table::erase const&) { return true; }
    std::optional<std::string> answer(table::get const& q) const { return get("r" + q.key); }

    void put_session_record(std::uint32_t key, quorate::bytes_view value) {
        put_bytes("s" + std::to_string(key), value);
    }
    std::vector<std::byte> session_record(std::uint32_t key) const {
        return get_bytes("s" + std::to_string(key));
    }

    void commit(quorate::machine_position const& p) {
        put_bytes("p", quorate::encode_value(p));
        db_->commit(state_, *batch_.GetWriteBatch(), std::exchange(erased_bytes_, 0));
        batch_ = new_batch();
    }
    quorate::machine_position position() const {
        quorate::machine_position p;
        if (state_ && !quorate::decode_value(get_bytes("p"), p))
            check(rocksdb::Status::Corruption("the position is damaged; drop this replica"));
        return p;
    }
    /// With this function, the host compacts the log without saving the whole state.
    std::uint64_t sync_commits() const {
        rocksdb::WriteBatch nothing;
        db_->commit(state_, nothing);
        db_->flush();
        return db_->row_bytes();
    }

    std::string storage_damage() const { return db_->damage().text(); }
    std::uint64_t check_storage() const { return db_->current() ? db_->verify_next_file() : 0; }

    /// The rows at one instant, which are saved while further commands are applied.
    struct frozen {
        std::shared_ptr<database> db;
        std::string state{};
        std::unique_ptr<rocksdb::ManagedSnapshot> instant{};  ///< null if there are no rows

        void save(quorate::writer& out) const {
            if (!instant) return out.u8(0);
            rocksdb::ReadOptions options;
            options.snapshot = instant->snapshot();
            options.fill_cache = false;
            save_rows(*db, db->rocks().NewIterator(options), state, out);
        }
    };
    frozen freeze() const {
        if (!state_) return {db_};
        return {db_, *state_, std::make_unique<rocksdb::ManagedSnapshot>(&db_->rocks())};
    }
    void save(quorate::writer& out) const {
        if (!state_) return out.u8(0);
        save_rows(*db_, batch_.NewIteratorWithBase(db_->rocks().NewIterator({})), *state_, out);
    }
    /// The rows may not fit in memory, so each is written at once. They count only after `commit`.
    void load(quorate::reader& in) {
        while (in.u8() != 0) {
            auto const key = key_of("r" + std::string{in.text()});
            db_->put(key, in.text());
        }
    }

private:
    explicit rocks_table(std::shared_ptr<database> db) : db_{std::move(db)} {}

    /// Takes the ownership of `rows`.
    static void save_rows(database& db, rocksdb::Iterator* rows, std::string const& state,
                          quorate::writer& out) {
        std::unique_ptr<rocksdb::Iterator> const at{rows};
        auto const prefix = state + "r";
        for (at->Seek(prefix); at->Valid() && at->key().starts_with(prefix); at->Next()) {
            out.u8(1);
            out.text(at->key().ToStringView().substr(prefix.size()));
            out.text(at->value().ToStringView());
        }
        check(db.damage().note(at->status()));
        out.u8(0);
    }
    static rocksdb::WriteBatchWithIndex new_batch() {
        return rocksdb::WriteBatchWithIndex{rocksdb::BytewiseComparator(), 0, true};
    }
    std::string key_of(std::string const& name) {
        if (!state_) state_ = db_->new_state();
        return *state_ + name;
    }
    /// A query may run before the commit, and must see the commands that were applied.
    std::optional<std::string> get(std::string const& name) const {
        return state_ ? db_->get(batch_, *state_ + name) : std::nullopt;
    }
    void put_bytes(std::string const& name, quorate::bytes_view value) {
        check(
            batch_.Put(key_of(name), {reinterpret_cast<char const*>(value.data()), value.size()}));
    }
    std::vector<std::byte> get_bytes(std::string const& name) const {
        auto const value = get(name).value_or("");
        auto const bytes = std::as_bytes(std::span{value});
        return {bytes.begin(), bytes.end()};
    }

    std::shared_ptr<database> db_;
    database::state state_;  ///< null until the first write
    mutable rocksdb::WriteBatchWithIndex batch_ =
        new_batch();                  ///< the writes since the last commit
    std::uint64_t erased_bytes_ = 0;  ///< by those writes
};

}  // namespace large_store

#endif
