// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: addresses-beside-the-configuration)
// Runs the pages for operators as they are. The shell blocks of a page, from the one that starts
// the trial cluster, are one script. It runs in a directory that looks like the repository, with
// free ports. Each line of output that the page shows from there on must be a line of its output.
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_howto)

namespace {

using namespace process;

struct page {
    std::string commands;
    std::vector<std::string> shown;  ///< lines of output
};

page read_page(std::string const& path) {
    page p;
    std::string const text = file_text(path);
    auto const first_block = text.find("```sh\nsource example/stock/cluster");
    BOOST_REQUIRE(first_block != std::string::npos);
    std::istringstream in{text.substr(first_block)};
    enum { prose, shell, output, other } at = prose;
    for (std::string line; std::getline(in, line);) {
        if (line.starts_with("```"))
            at = at != prose ? prose : line == "```sh" ? shell : line == "```" ? output : other;
        else if (at == shell) p.commands += line + "\n";
        else if (at == output) p.shown.push_back(line);
    }
    return p;
}

/// Replaces each port with a free one. `known` has the replacements that were made so far.
void replace_ports(std::string& text, kv_client::free_ports const& free,
                   std::map<std::string, std::string>& known) {
    std::string const host = "127.0.0.1:";
    for (std::size_t at = 0; (at = text.find(host, at)) != std::string::npos; at += host.size()) {
        auto const begin = at + host.size();
        auto const size = text.find_first_not_of("0123456789", begin) - begin;
        auto const next = std::to_string(free[known.size()]);
        text.replace(begin, size, known.try_emplace(text.substr(begin, size), next).first->second);
    }
}

/// `server` is the program that the page starts with example/stock/cluster.
void run_page(std::string const& name, std::filesystem::path const& server) {
    namespace fs = std::filesystem;
    std::string const root = QUORATE_TEST_DIR "/../";
    auto p = read_page(root + "doc/" + name);
    temporary_directory const data;
    fs::path const programs = data / "build/demo/bin";
    fs::create_directories(programs);
    fs::create_symlink(server, programs / server.filename());
    fs::create_symlink(QUORATE_QUORATECTL_BINARY, programs / "quoratectl");
    fs::create_directories(data / "example/stock");
    fs::create_symlink(root + "example/certificates", data / "example/certificates");
    auto helper = file_text(root + "example/stock/cluster");
    kv_client::free_ports const free{40};
    std::map<std::string, std::string> ports;
    replace_ports(helper, free, ports);
    replace_ports(p.commands, free, ports);
    std::ofstream{data / "example/stock/cluster"} << helper;
    // Ends with the first command that fails, and leaves nobody behind.
    std::ofstream{data / "script"} << "cd \"${0%/*}\"\n"
                                      "export TMPDIR=$PWD\n"
                                      "set -ex\n"
                                      "trap 'kill -9 $(jobs -p) 2>/dev/null || true' EXIT\n"
                                      "trap 'exit 1' TERM\n"
                                   << p.commands;
    child shell{{"/bin/bash", data / "script"}, data / "output"};
    auto code = shell.wait(std::chrono::seconds{120});
    if (!code) {
        shell.signal(SIGTERM);
        shell.wait(std::chrono::seconds{70});
    }
    auto const output = file_text(data / "output");
    BOOST_REQUIRE_MESSAGE(code.value_or(-1) == 0, output);
    for (auto const& line : p.shown)
        BOOST_TEST(output.find("\n" + line + "\n") != std::string::npos, line << "\n" << output);
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_commands_of_the_page_about_members_run_as_they_are) {
    run_page("autopilot.md", QUORATE_STOCK_BINARY);
}
BOOST_AUTO_TEST_CASE(the_commands_of_the_page_about_backups_run_as_they_are) {
    run_page("backup_howto.md", QUORATE_STOCK_BINARY);
}
BOOST_AUTO_TEST_CASE(the_commands_of_the_page_about_monitoring_run_as_they_are) {
    run_page("monitoring.md", QUORATE_STOCK_BINARY);
}
#ifdef QUORATE_STOCK_TLS_BINARY  // builds with a sanitizer do not have it
BOOST_AUTO_TEST_CASE(the_commands_of_the_page_about_tls_run_as_they_are) {
    run_page("tls_howto.md", QUORATE_STOCK_TLS_BINARY);
}
#endif

BOOST_AUTO_TEST_SUITE_END()
