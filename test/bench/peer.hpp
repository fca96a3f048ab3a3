// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_PEER_HPP
#define QUORATE_TEST_BENCH_PEER_HPP

#include <cstdio>
#include <filesystem>
#include <optional>
#include <string>
#include "measure.hpp"
#include "nodes.hpp"

/// Runs cowsql/raft (cowsql.cpp), which is built beside this program if its packages are installed.
namespace quorate_bench::cowsql {

inline constexpr char const* name = "cowsql/raft, on disk";

inline std::filesystem::path program() {
    return std::filesystem::read_symlink("/proc/self/exe").parent_path() / "bench_cowsql";
}
inline bool is_built() { return std::filesystem::exists(program()); }

/// Measures one point. `load` is the end of the command line. Returns nothing if a server crashed.
template <class Point>
std::optional<Point> run(settings const& how, std::string const& load) {
    run_directory const directory{how.directory};
    auto command = "'" + program().string() + "' '" + directory.path() + "'";
    for (auto const& address : free_addresses(3)) command += " " + address;
    command += " " + std::to_string(how.payload_bytes) + " " +
               std::to_string(how.per_point.count()) + " " + load;
    auto* const out = ::popen(command.c_str(), "r");
    check(out != nullptr, "cannot start " + program().string());
    Point measured;
    bool const is_complete = std::fread(&measured, sizeof measured, 1, out) == 1;
    ::pclose(out);
    return is_complete ? std::optional{measured} : std::nullopt;
}

}  // namespace quorate_bench::cowsql

#endif
