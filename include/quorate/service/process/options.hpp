// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_OPTIONS_HPP
#define QUORATE_SERVICE_PROCESS_OPTIONS_HPP

#include <chrono>
#include <cstdint>
#include <quorate/node/start.hpp>
#include <quorate/service/machine/limits.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

/// The options of a server process.
namespace quorate::inline v1::service {

/// The names by which help and error messages refer to a program.
struct program_names {
    std::string program;
    std::string tool = "quoratectl";  ///< has the commands add, replace and backup
    std::string clients = "clients";  ///< who connects to `--client`
    std::string server = "node";      ///< what the process runs: "node" or "host"
};

enum class start_mode : std::uint8_t { open, bootstrap, join, restore, recover };

/// The PEM files that a TLS flag names. Without authorities, the other side needs no certificate.
struct certificate_files {
    std::string certificate;  ///< empty if there is no TLS
    std::string key;
    std::string authorities;
};

/// The waits of a planned stop (doc/deployment.md). Each is from 0 to 2^32 - 1 ms.
struct stop_options {
    /// How long the server keeps serving after /ready has begun to fail.
    std::chrono::milliseconds delay{0};
    /// How long it then waits for the requests that it has accepted.
    std::chrono::milliseconds timeout{10'000};
};

/// The values of the standard flags of a server (doc/reference/flags.md). An empty string means
/// that the flag was not given.
struct process_options {
    /// Marks a time whose default `complete_options` derives from the election timeout.
    static constexpr std::uint32_t not_given = 0xFFFF'FFFF;
    /// The default of `disk_reserve` for a witness, in MiB.
    static constexpr std::uint32_t witness_disk_reserve = 16;

    node_id id;
    std::string directory;
    start_mode mode = start_mode::open;
    bool may_have_data = false;         ///< `--found`: a directory with data is opened
    std::vector<first_member> members;  ///< to bootstrap with
    bool nobody_else = false;
    std::string backup;  ///< to restore
    bool yes_lose_data = false;

    std::string peer;
    std::string advertise;
    std::vector<first_member> peers;  ///< where other members may have moved
    certificate_files peer_tls;
    bool plain_peers = false;

    std::string client = "127.0.0.1:7379";
    std::string advertise_client;
    certificate_files client_tls;
    std::uint32_t clients_max = 0;  ///< 0: as many as the limit of open files allows

    std::string admin;
    std::string advertise_admin;
    certificate_files admin_tls;
    std::string access;
    std::vector<std::string> hosts;
    bool trust_network = false;
    std::string metrics;
    std::string trace;

    bool direct_writes = true;
    std::uint32_t snapshot_log = 64;        ///< in MiB
    std::uint32_t election_timeout = 1000;  ///< in milliseconds, as are the next two
    std::uint32_t heartbeat = not_given;
    std::uint32_t election_wait = not_given;
    bool help = false;
    bool fast_failover = true;

    std::uint64_t skip_ahead = 0;
    std::string salvage;  ///< the backup to write
    std::vector<log_index> skipped_commands;
    std::uint32_t disk_reserve = 256;  ///< in MiB
    stop_options stop{};
    bool logs_json = false;

    // See port_flags.hpp. `clients_max` takes the place of `limits.connections_max`.
    server_limits limits{};
    std::vector<std::string> origins{};
    unsigned unknown_status = 520;

    bool rehearse = false;
    std::string save_results{};     ///< the file that a rehearsal writes
    std::string compare_results{};  ///< the file that a rehearsal reads

    bool witness = false;
    bool has_disk_reserve = false;  ///< `--disk-reserve` was given

    // See autopilot_flags.hpp. Zero means that the flag was not given.
    bool autopilot = false;
    std::string zone{};
    std::chrono::milliseconds stable_after{};
    std::chrono::milliseconds dead_after{};
    std::chrono::milliseconds remove_after{};
    std::uint32_t members_max = 0;

    node_id import_from{};
    bool replace_data = false;
    std::string cluster_name{};
    bool inline_writes = false;
    std::uint64_t snapshot_rate = 64U << 20U;  ///< in bytes per second

    /// `--autopilot --found LIST`: the command line is the same for all servers and all starts.
    bool starts_automatically() const { return autopilot && may_have_data; }
};

inline constexpr char const* start_flags_conflict =
    "give only one of --bootstrap, --found, --join, --restore and --recover-lost-quorum";

}  // namespace quorate::inline v1::service

#endif
