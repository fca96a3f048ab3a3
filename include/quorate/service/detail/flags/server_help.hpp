// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_SERVER_HELP_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_SERVER_HELP_HPP

#include <quorate/detail/concat.hpp>
#include <quorate/service/detail/flags/server_settings.hpp>
#include <quorate/service/process/options.hpp>
#include <string>

/// The parts of a server's `--help` that surround its flags.
namespace quorate::inline v1::service {

/// `lines` are further lines of the file.
[[gnu::cold]] inline std::string example_help(server_settings const& settings,
                                              program_names const& names, char const* lines,
                                              bool has_tls) {
    auto const* const tls =
        "    peer-tls = node.crt,node.key,ca.crt     # the end of this text makes these files\n"
        "    client-tls = node.crt,node.key\n"
        "    access = access.txt\n";
    return codecs::concat(
        {"Example: give three servers this file, cluster.conf,\n",
         "    dir = data\n    found = 1=10.0.0.1:7479,2=10.0.0.2:7479,3=10.0.0.3:7479\n", lines,
         has_tls
             ? tls
             : "    trust-network = true    # no TLS: whoever reaches a port may do everything\n",
         "and always start each with its own ID and address:\n    ", names.program, " ",
         settings.config_flag(), " cluster.conf --id 1 --client 10.0.0.1:7379\n"});
}

inline constexpr char const* node_replacement_help =
    "A server that has lost its disk rejoins with the same command. To replace server 3 with\n"
    "another machine, start that with --id 4 --peer 10.0.0.4:7479 and its own --client. It takes\n"
    "over after --dead-after; then run quoratectl remove 3.\n\n";

inline constexpr char const* sources_help =
    "A flag (--dead-after 5m) overrides its variable (QUORATE_SERVER_DEAD_AFTER=5m), which\n"
    "overrides the file (dead-after = 5m). A switch is true or false there. One-time actions are\n"
    "flags only. A TIME ends in ms, s, m, h or d, and a SIZE in K, M, G or T (powers of 1024).\n"
    "Unless a flag says otherwise, a number without a unit counts milliseconds or bytes.\n\n";

inline constexpr char const* credentials_help = R"(The files of the example. Once:
    umask 077
    openssl req -x509 -newkey rsa:2048 -noenc -days 3650 -subj /CN=ca -keyout ca.key -out ca.crt
    quoratectl token operator admin > access.txt
For each server, with its ID and address:
    openssl req -x509 -newkey rsa:2048 -noenc -days 365 -subj /CN=node -CA ca.crt -CAkey ca.key \
      -keyout node.key -out node.crt -addext basicConstraints=CA:false \
      -addext subjectAltName=URI:quorate://any/1,IP:10.0.0.1
quoratectl then needs --cacert ca.crt, and the last word of access.txt in QUORATE_TOKEN.

)";

}  // namespace quorate::inline v1::service

#endif
