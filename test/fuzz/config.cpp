// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
//
// Any bytes as a server's configuration file. A mistake is one line that names the file, no file
// starts a one-time action, and a value that was read means the same when it is written in quotes.
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <quorate/service/detail/flags/complete_options.hpp>
#include <quorate/service/detail/flags/serve_flags.hpp>
#include <sstream>
#include <string>
#include <support/temporary_directory.hpp>
#include <vector>
#include "require.hpp"

namespace {

namespace service = quorate::service;
using fuzz::require;

void check_quoting(std::string const& line) {
    service::config_line first;
    service::config_line second;
    if (!service::parse_config_line(line, first).empty() || !first.has_value) return;
    if (first.value.find('"') != std::string::npos) return;
    auto const wrong = service::parse_config_line("a = \"" + first.value + "\" # b", second);
    require(wrong.empty() && second.value == first.value, "quotes change a value");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(std::uint8_t const* data, std::size_t size) {
    static wal_test::temporary_directory const folder{wal_test::memory_directory()};
    auto const path = folder.path() + "/settings";
    std::string const text(data, data + size);
    std::ofstream{path, std::ios::binary} << text;

    service::process_options o;
    service::server_settings settings{service::serve_flags(o, {"p"}, true, {})};
    auto const error = settings.read(std::vector<std::string>{"--config", path}, {});
    require(error.empty() || error.starts_with(path), "a mistake does not name the file");
    require(error.find('\n') == std::string::npos, "a mistake has several lines");
    require(o.backup.empty() && o.salvage.empty() && !o.rehearse && !o.yes_lose_data &&
                o.mode != service::start_mode::recover && (o.members.empty() || o.may_have_data),
            "a file starts a one-time action");
    if (error.empty() && settings.with_sources(service::complete_options(o)).empty()) {
        require(settings.report().starts_with("id = "), "the report lacks a setting");
        fuzz::went_deep();
    }
    std::istringstream lines{text};
    for (std::string line; std::getline(lines, line);) check_quoting(line);
    return 0;
}
