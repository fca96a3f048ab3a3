// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_COMPLETE_OPTIONS_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_COMPLETE_OPTIONS_HPP

#include <algorithm>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/service/detail/flags/autopilot_flags.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <string_view>
#include <utility>

/// Checks of a whole command line. Pure. Each function that returns a string returns one line that
/// says what is wrong, or an empty string.
namespace quorate::inline v1::service {

/// Whether a server at this "host:port" listens on every interface.
inline bool is_everywhere(std::string_view address) {
    auto const parts = parse_strict_address(address);
    return parts && is_wildcard(parts->host);
}

/// Derives the times that were not given from the election timeout, and checks them.
[[gnu::cold]] inline std::string complete_times(process_options& o) {
    if (o.heartbeat == process_options::not_given)
        o.heartbeat = std::max(1U, o.election_timeout / 10);
    if (o.election_wait == process_options::not_given) o.election_wait = 2 * o.election_timeout;
    if (o.heartbeat == 0) return "--heartbeat: must be at least 1 millisecond";
    if (o.election_timeout >= 3 * o.heartbeat) return "";
    return "--election-timeout " + std::to_string(o.election_timeout) + " is too short for a " +
           "heartbeat every " + std::to_string(o.heartbeat) +
           " milliseconds: it must be at least three times --heartbeat";
}

/// Checks the address that the other nodes dial. `self` is this node in the list of first members,
/// or null if there is no list.
[[gnu::cold]] inline std::string complete_advertised(process_options& o, first_member const* self) {
    auto const port_of = [](std::string_view address) {
        return address.substr(address.rfind(':') + 1);
    };
    auto const& reached = o.advertise.empty() ? o.peer : o.advertise;
    if (self && port_of(self->address) != port_of(reached) && port_of(self->address) != "0")
        return "the list of members has this node at " + self->address + ", but according to " +
               (o.advertise.empty() ? "--peer" : "--advertise") + " it is at " + reached +
               "; if the list is right, give --advertise " + self->address +
               (o.autopilot ? "; a further server needs another --id" : "");
    if (!is_everywhere(reached)) return "";
    if (self && !is_everywhere(self->address)) o.advertise = self->address;
    else
        return reached +
               " listens on all interfaces: give the address that other nodes connect to with "
               "--advertise HOST:PORT";
    return "";
}

/// Checks the form of each address. A port alone means 127.0.0.1 for `--metrics` and `--admin`.
[[gnu::cold]] inline std::string complete_addresses(process_options& o) {
    for (auto* const address : {&o.metrics, &o.admin})
        if (!address->empty() && address->find(':') == std::string::npos)
            address->insert(0, "127.0.0.1:");
    if (auto error = refuse_address("--client", o.client); !error.empty()) return error;
    for (auto const& [option, address] : {std::pair{"--peer", o.peer},
                                          {"--advertise", o.advertise},
                                          {"--metrics", o.metrics},
                                          {"--admin", o.admin}})
        if (auto error = refuse_address(option, address); !address.empty() && !error.empty())
            return error;
    for (auto const& [option, address] : {std::pair{"--advertise-client", o.advertise_client},
                                          {"--advertise-admin", o.advertise_admin}}) {
        if (address.empty() || is_dialable(address)) continue;
        if (auto error = refuse_address(option, address); !error.empty()) return error;
        return option + (": cannot connect to " + address) + ": give one host and a nonzero port";
    }
    if (o.client == o.peer && !o.client.ends_with(":0"))
        return "--client and --peer are both " + o.peer + ": clients and nodes need a port each";
    return "";
}

/// Checks the flags of a rehearsal. It allows `--found`, which a server's usual command may have.
[[gnu::cold]] inline std::string refuse_rehearsal_flags(process_options const& o) {
    if (!o.rehearse && !o.save_results.empty()) return "--save-results needs --rehearse";
    if (!o.rehearse && !o.compare_results.empty()) return "--compare-results needs --rehearse";
    bool const is_found = o.mode == start_mode::bootstrap && o.may_have_data;
    bool const opens = o.salvage.empty() && (o.mode == start_mode::open || is_found);
    if (!o.rehearse || opens) return "";
    return "--rehearse reads the data that --dir has: give it without --bootstrap, --join, "
           "--restore, --salvage and --recover-lost-quorum";
}

/// Checks the flags that depend on the role, and fills in a witness's defaults. `self` is this node
/// in the list of first members, or null.
[[gnu::cold]] inline std::string complete_role(process_options& o, first_member const* self) {
    if (self && self->witness && o.starts_automatically()) o.witness = true;
    if (self && self->witness && !o.witness)
        return "the list of members has this node as a witness: give --witness, or remove /witness";
    if (!o.witness) return "";
    if (self && !self->witness)
        return "--witness: the list of members has this node as a server: append /witness to " +
               self->address + ", or omit --witness";
    for (auto const& [option, is_given] : {std::pair{"--restore", o.mode == start_mode::restore},
                                           {"--recover-lost-quorum", o.mode == start_mode::recover},
                                           {"--salvage", !o.salvage.empty()},
                                           {"--rehearse", o.rehearse}})
        if (is_given)
            return std::string{option} + " is not for a witness, which has no data: use a server";
    if (o.mode == start_mode::bootstrap && !o.may_have_data)
        return "--bootstrap: a witness cannot create a cluster: bootstrap a server, and start the "
               "witness with --join";
    if (!o.has_disk_reserve) o.disk_reserve = process_options::witness_disk_reserve;
    return "";
}

/// Checks the list of first members. `self` is this node in it, or null.
[[gnu::cold]] inline std::string refuse_members(process_options const& o,
                                                first_member const* self) {
    std::string const flag = o.may_have_data ? "--found" : "--bootstrap";
    auto const id = std::to_string(o.id.value);
    if (o.mode == start_mode::bootstrap && !self && !o.starts_automatically())
        return flag + ": the list must contain this node, " + id;
    if (o.nobody_else && o.members.size() != 1)
        return "--nobody-else needs a --bootstrap list with only this node";
    if (o.nobody_else && o.starts_automatically())
        return "--nobody-else would let a server that lost its disk create a second cluster: omit "
               "it with --autopilot --found";
    auto const can_lead = [](first_member const& m) { return !m.spare && !m.witness; };
    if (!o.members.empty() && std::ranges::none_of(o.members, can_lead))
        return flag + ": the list needs a member that is neither a spare nor a witness";
    if (self || !o.starts_automatically()) return "";
    if (o.peer.empty())
        return "--found: this node, " + id +
               ", is not in the list: give its own address with --peer HOST:PORT, or correct --id";
    auto const& reached = o.advertise.empty() ? o.peer : o.advertise;
    auto const other = std::ranges::find(o.members, reached, &first_member::address);
    if (other == o.members.end()) return "";
    return "--found: the list has node " + std::to_string(other->id.value) + " at " + reached +
           ", but this is node " + id + ": correct --id, or give this node an address of its own";
}

/// Checks the options against each other, and fills in the defaults that depend on others.
[[gnu::cold]] inline std::string complete_options(process_options& o) {
    // The usual command of a server with an autopilot may be extended by any offline command.
    if (o.may_have_data && o.mode != start_mode::bootstrap && !o.autopilot)
        return start_flags_conflict;
    // A systemd unit always passes --join, which the automatic start includes.
    if (o.starts_automatically() && o.mode == start_mode::join) o.mode = start_mode::bootstrap;
    if (!o.id) return "--id is needed: this node's ID, a number of 1 or more";
    if (o.directory.empty()) return "--dir is needed: the data directory";
    first_member const* self = nullptr;
    for (auto const& m : o.members)
        if (m.id == o.id) self = &m;
    if (auto error = complete_role(o, self); !error.empty()) return error;
    if (o.yes_lose_data && o.mode != start_mode::recover)
        return "--yes-lose-data needs --recover-lost-quorum";
    if (o.skip_ahead != 0 && o.mode != start_mode::restore) return "--skip-ahead needs --restore";
    if (!o.skipped_commands.empty() && o.salvage.empty()) return "--skip-command needs --salvage";
    bool const is_usual_start = o.mode == start_mode::bootstrap && o.starts_automatically();
    if (!o.salvage.empty() && o.mode != start_mode::open && !is_usual_start)
        return "--salvage reads the data that --dir has: give it without --bootstrap, --found, "
               "--join, --restore and --recover-lost-quorum";
    if (auto error = refuse_rehearsal_flags(o); !error.empty()) return error;
    if (auto error = refuse_members(o, self); !error.empty()) return error;
    if (o.plain_peers && o.peer_tls.certificate.empty()) return "--plain-peers needs --peer-tls";
    if (o.peer.empty()) o.peer = self ? self->address : "127.0.0.1:7479";
    if (auto error = complete_addresses(o); !error.empty()) return error;
    bool const is_offline =
        o.mode == start_mode::restore || o.mode == start_mode::recover || !o.salvage.empty();
    if (!is_offline || o.starts_automatically())
        if (auto error = complete_advertised(o, self); !error.empty()) return error;
    if (auto error = complete_times(o); !error.empty()) return error;
    return complete_autopilot(o);
}

/// For a program whose only HTTP routes are those of `--admin`: the flags of that port need it, and
/// it must not be a way around the checks on clients. `login_flag` names the program's own flag
/// that makes clients log in, if it was given.
[[gnu::cold]] inline std::string refuse_admin_flags(process_options const& o,
                                                    std::string const& login_flag) {
    if (o.admin.empty()) {
        auto const differs = [&o](auto limit) { return o.limits.*limit != server_limits{}.*limit; };
        for (auto const& [option, is_given] :
             {std::pair{"--access", !o.access.empty()},
              {"--admin-tls", !o.admin_tls.certificate.empty()},
              {"--advertise-admin", !o.advertise_admin.empty()},
              {"--host", !o.hosts.empty()},
              {"--unknown-status", o.unknown_status != process_options{}.unknown_status},
              {"--max-headers", differs(&server_limits::head_bytes_max)},
              {"--max-new-connections", differs(&server_limits::new_connections_max)},
              {"--header-timeout", differs(&server_limits::head_time)},
              {"--idle-timeout", differs(&server_limits::idle_time)}})
            if (is_given) return std::string{option} + " needs --admin";
        return "";
    }
    bool const only_clients_need_certificates =
        !o.client_tls.authorities.empty() && o.admin_tls.authorities.empty();
    if (!o.access.empty() || (login_flag.empty() && !only_clients_need_certificates)) return "";
    return (login_flag.empty() ? "--client-tls" : login_flag) +
           " does not protect --admin, where anybody could then fetch a backup or change the "
           "members: give --access FILE too, with lines that quoratectl token prints";
}

}  // namespace quorate::inline v1::service

#endif
