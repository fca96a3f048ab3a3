// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_ENVIRONMENT_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_ENVIRONMENT_HPP

#include <cstdlib>
#include <quorate/detail/concat.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <string_view>
#include <vector>
#ifndef _WIN32
#include <unistd.h>
#endif

/// The environment variables that configure a server.
namespace quorate::inline v1::service {

#if !defined(_WIN32) && !defined(__linux__)
extern "C" char** environ;
#endif

/// Longer than the prefix of the clients' variables, so that a program may have a flag `--token`.
inline constexpr std::string_view variable_prefix = "QUORATE_SERVER_";

/// "DEAD_AFTER" for "--dead-after" or "dead_after".
[[gnu::cold]] inline std::string setting_key(std::string_view name) {
    while (name.starts_with('-')) name.remove_prefix(1);
    std::string key{name};
    for (char& c : key) c = c == '-' || c == '.' ? '_' : upper(c);
    return key;
}

/// Whether Kubernetes may set this variable for some service S: S_SERVICE_HOST, S_SERVICE_PORT,
/// S_SERVICE_PORT_NAME, S_PORT, or S_PORT_80_TCP with or without a suffix. No such variable ends in
/// an underscore, because the name of a port cannot end in a hyphen.
[[gnu::cold]] inline bool is_service_variable(std::string_view name) {
    return !name.ends_with('_') && (name.ends_with("_SERVICE_HOST") || name.ends_with("_PORT") ||
                                    name.find("_PORT_") != name.npos);
}

[[gnu::cold]] inline std::string variable_of(std::string_view flag_name) {
    auto name = codecs::concat({variable_prefix, setting_key(flag_name)});
    if (is_service_variable(name)) name += '_';
    return name;
}

/// Each variable as "NAME=value". No other thread may change the environment meanwhile.
[[gnu::cold]] inline std::vector<std::string> process_environment() {
#ifdef _WIN32
    auto const* next = _environ;
#else
    auto const* next = environ;
#endif
    std::vector<std::string> all;
    for (; next && *next; ++next) all.emplace_back(std::string_view{*next});
    return all;
}

}  // namespace quorate::inline v1::service

#endif
