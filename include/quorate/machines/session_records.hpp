// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_SESSION_RECORDS_HPP
#define QUORATE_MACHINES_SESSION_RECORDS_HPP

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/state_machine.hpp>
#include <vector>

namespace quorate::inline v1 {

/// A durable machine that `sessions<>` can wrap. It stores the session table in its database, as
/// opaque records with keys from 0 to 2^20 (doc/durable_machines.md):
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

/// Loads a session_table from the records that its `save_changes` wrote in the windowed form. A
/// state without records gives an empty table. Returns false if a record is missing or damaged.
template <class Table, stores_session_records M>
bool load_session_records(Table& table, M const& machine) {
    auto const head = machine.session_record(0);
    if (head.empty()) return machine.session_record(1).empty();
    reader fields{head};
    fields.u32();
    auto const rows = fields.u32();
    if (!fields.done()) return false;
    writer all;
    all.bytes(head);
    for (std::uint32_t row = 0; row != rows; ++row) {
        auto const record = machine.session_record(row + 1);
        if (record.empty()) return false;
        all.bytes(record);
    }
    reader in{all.view()};
    table.load(in);
    return in.done();
}

}  // namespace quorate::inline v1::machines

#endif
