// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_LINK_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_LINK_HPP

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <quorate/failure.hpp>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/service/detail/admin/hints.hpp>
#include <quorate/service/detail/admin/payloads.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <quorate/snapshot_store.hpp>
#include <string>
#include <variant>
#include <vector>
#include "seen_server.hpp"

/// How a tool talks to one server. It is a table of functions, so that the commands are compiled
/// once for HTTP and for RESP.
namespace quoratectl {

/// Writes fields into a JSON object that is open.
using json_fields = std::function<void(service::json_writer&)>;

/// Why no server was seen at an address.
struct absence {
    std::string text;          ///< begins with the address
    bool is_denied = false;    ///< it refused the credentials, so asking again is of no use
    bool is_host = false;      ///< it is a host of many groups, and no group was named
    bool lacks_group = false;  ///< it is a host without a replica of the group that was named
};
using sighting = std::variant<seen_server, absence>;

/// How a request ended.
struct answer {
    enum class kind : std::uint8_t {
        done,
        refused,
        try_again,  ///< it was certainly not executed, or it changes nothing
        unknown,    ///< it may have been executed
    };
    kind what = kind::try_again;
    std::string text{};                                       ///< the result, or why there is none
    std::optional<service::cluster_view> members{};           ///< set if that request is done
    json_fields fields{};                                     ///< for --json; may be empty
    std::optional<service::payloads::autopilot> autopilot{};  ///< set if that request is done
    std::string code{};  ///< the name of the server's error, if it has sent one
};

/// A backup that a server holds.
struct offered_backup {
    quorate::snapshot_id id{};
    quorate::snapshot_head head{};
    /// Chunks are read in ascending order, beginning anywhere. Errors: not_running, store_corrupt.
    std::function<quorate::failure(std::uint32_t, quorate::snapshot_chunk&)> read{};
    /// Whether the last read failed because of the connection. The server may still hold it.
    std::function<bool()> is_cut_off{};
};
/// Precondition: the backup is open. `from` is any pointer to it, and is copied.
template <class Pointer>
offered_backup offer_of(Pointer const& from) {
    return {from->id(), from->head(),
            [from](std::uint32_t number, quorate::snapshot_chunk& out) {
                return from->read(number, out);
            },
            [from] { return from->is_cut_off(); }};
}
struct refused_backup {
    quorate::failure why{};  ///< empty if the server was not reached
    bool is_temporary = false;
};
using backup_offer = std::variant<offered_backup, refused_backup>;

/// A column of `top` that comes from the metrics of a server.
struct top_column {
    enum class kind : std::uint8_t { value, rate, p99_ms };
    std::string title;
    kind shows;
    std::string sample;  ///< for `p99_ms`, see `samples::p99`
};

/// The parts of messages that name a tool's own commands and the flags of its servers.
struct tool_texts {
    std::string program;
    std::string no_server;       ///< follows the reasons why no address has answered
    std::string leader_unseen;   ///< follows "node 1 reports that node 2 is the leader"
    std::string no_cluster;      ///< all servers wait to become members
    std::string second_cluster;  ///< what to do about a server of another cluster
    service::admin_hints hints{};
};

struct server_link {
    tool_texts texts;
    std::vector<top_column> columns;
    /// Asks a server about itself, for at most `patience`. `closely`: also for its members and its
    /// metrics. Called from several threads at once.
    std::function<sighting(service::server_address const&, std::chrono::milliseconds patience,
                           bool closely)>
        look;
    /// Sends a request once.
    std::function<answer(seen_server const&, service::cluster_request const&,
                         std::chrono::milliseconds patience)>
        ask;
    /// Asks for the backup with this key (INDEX-TIME) if it is still held, or else for a new one.
    std::function<backup_offer(seen_server const&, std::string const& resume_key)> open_backup;
    /// The IDs of the servers to which a load balancer at this address leads. May be empty.
    std::function<std::vector<quorate::node_id>(service::server_address const&)> list{};
};

/// A server answers a request for a backup or a snapshot when its state is saved, which takes
/// minutes if that is large.
inline constexpr std::chrono::minutes saving_time_max{30};

}  // namespace quoratectl

#endif
