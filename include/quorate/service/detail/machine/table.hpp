// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_TABLE_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_TABLE_HPP

#include <cstdint>
#include <quorate/codecs/detail/field_filter.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/errc.hpp>
#include <quorate/machines/session_table.hpp>
#include <quorate/service/detail/machine/interface.hpp>
#include <quorate/service/detail/machine/operation.hpp>
#include <quorate/service/detail/port/right.hpp>
#include <quorate/service/machine/watch_keys.hpp>
#include <quorate/shared_bytes.hpp>
#include <string>
#include <string_view>

namespace quorate::inline v1::service {

/// A write as a client asks for it. The server adds the session's wrapper, so a client can send
/// only the machine's own commands (rule: clients-send-only-commands).
struct client_write {
    enum class kind : std::uint8_t { command, open_session, close_session, limit_sessions };
    kind is = kind::command;
    session_id session{};      ///< none for a command that is proposed as it is
    std::uint64_t number = 0;  ///< in the session, or the new limit of sessions
    std::uint64_t lowest = 0;
    session_owner owner{};  ///< set by the server, from the caller's name
    bytes_view command{};   ///< as `encode_value` writes it; empty to give up a number
    right may = right::none;
    std::string_view caller{};  ///< the name for `user` fields
    std::uint32_t level = 0;    ///< of the cluster, if the machine's commands have such fields
};

struct write_check {
    errc error = errc::ok;  ///< command_not_decodable, access_denied or command_refused
    right needs = right::write;
    std::string reason{};  ///< from the machine's `admissible`, if it gave one
};

struct machine_result {
    session_outcome outcome = session_outcome::executed;
    session_id session;
    writer value;  ///< as `encode_value` writes it; empty if there is none
    /// Set by the caller: `value` gets no fields after this release.
    std::uint8_t release = codecs::all_releases;
};

/// What a server knows of a state machine's type; table_of.hpp fills it. The ports use the machine
/// only through this table, so they are compiled once. The functions may throw what the machine's
/// functions throw.
struct machine_table {
    machine_operations operations;
    interface_types types;
    /// Decodes and checks the command, and writes the entry to propose. Precondition: the machine
    /// has sessions if the write needs them.
    write_check (*prepare)(client_write const&, writer& entry) = nullptr;
    /// False if the leader has sent a result that does not decode.
    bool (*read_result)(driver::write_result const&, machine_result&) = nullptr;
    /// Asks the node's machine. Errors: request_invalid if the bytes are no query, level_too_low.
    errc (*answer)(void const* machine, bytes_view query, machine_result&) = nullptr;
    /// Writes the number of open sessions and their limit, as two u64. Null without sessions.
    void (*count_sessions)(void const* machine, writer&) = nullptr;
    /// These two are null unless the machine names keys.
    void (*query_keys)(bytes_view query, watch_keys&) = nullptr;
    void (*changed_keys)(entry_run const& applied, watch_keys&) = nullptr;
    bool needs_level = false;  ///< `prepare` reads `client_write::level`
    /// Whether a command of the log is a stamp. Null unless the machine has quorate::with_time.
    bool (*is_stamp)(bytes_view command) = nullptr;
};

}  // namespace quorate::inline v1::service

#endif
