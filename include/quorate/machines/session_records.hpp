// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_SESSION_RECORDS_HPP
#define QUORATE_MACHINES_SESSION_RECORDS_HPP

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/machines/session_table.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/state_machine.hpp>
#include <vector>

namespace quorate::inline v1 {

/// A durable machine that `sessions<>` can wrap. It stores the session table in its database, as
/// opaque records with keys from 0 to 2^20 (doc/existing_programs.md):
///
/// - `void put_session_record(std::uint32_t key, bytes_view value)` inserts or replaces a record in
///   the transaction that the next `commit` ends. The view is valid during the call only.
/// - `std::vector<std::byte> session_record(std::uint32_t key) const` returns a record of the state
///   that was found, or no bytes if there is none. It is called when `sessions<>` is constructed,
///   after `position`.
///
/// No command may change the records. They are not a part of what `save` writes, and a machine from
/// `fresh` has none.
template <class M>
concept stores_session_records =
    durable_machine<M> && requires(M& m, M const& c, std::uint32_t key, bytes_view value) {
        m.put_session_record(key, value);
        { c.session_record(key) } -> std::same_as<std::vector<std::byte>>;
    };

}  // namespace quorate::inline v1

namespace quorate::inline v1::machines {

/// Stores what has changed in a session_table. Each record ends with a checksum that depends on
/// its key (doc/contributing/formats/sessions.md).
template <class Table, stores_session_records M>
void save_session_records(Table& table, M& machine) {
    writer record;
    auto const put = [&](std::uint32_t key, bytes_view part) {
        record.clear();
        record.bytes(part);
        record.u32(codecs::crc32c(key, part));
        machine.put_session_record(key, record.view());
    };
    table.save_changes(put, table_form::windowed);
}

/// A record without its checksum, or no bytes if it is missing or damaged.
template <stores_session_records M>
std::vector<std::byte> checked_session_record(M const& machine, std::uint32_t key) {
    auto record = machine.session_record(key);
    if (record.size() < sizeof(std::uint32_t)) return {};
    auto const size = record.size() - sizeof(std::uint32_t);
    bytes_view const all{record};
    reader sum{all.subspan(size)};
    record.resize(sum.u32() == codecs::crc32c(key, all.first(size)) ? size : 0);
    return record;
}

/// False for a state that `sessions<>` has never committed, or that has lost its records.
template <stores_session_records M>
bool has_session_records(M const& machine) {
    return !machine.session_record(0).empty() || !machine.session_record(1).empty();
}

/// Loads what `save_session_records` stored. Returns false if a record is missing or damaged.
template <class Table, stores_session_records M>
bool load_session_records(Table& table, M const& machine) {
    auto const head = checked_session_record(machine, 0);
    reader fields{head};
    fields.u32();
    auto const rows = fields.u32();
    if (!fields.done()) return false;
    writer all;
    all.bytes(head);
    for (std::uint32_t row = 0; row != rows; ++row) {
        auto const record = checked_session_record(machine, row + 1);
        if (record.empty()) return false;
        all.bytes(record);
    }
    reader in{all.view()};
    table.load(in);
    return in.done();
}

}  // namespace quorate::inline v1::machines

#endif
