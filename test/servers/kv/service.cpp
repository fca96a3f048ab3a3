// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <utility>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_service)

namespace {

using namespace process;

constexpr char const* unit_file =
    QUORATE_TEST_DIR "/../example/programs/kv/systemd/quorate-kv.service";

/// What systemd hears of a service.
class service_manager {
public:
    explicit service_manager(std::string const& path) {
        ::sockaddr_un address{};
        address.sun_family = AF_UNIX;
        BOOST_REQUIRE(path.size() < sizeof(address.sun_path));
        path.copy(address.sun_path, path.size());
        ::timeval const bound{20, 0};
        ::setsockopt(socket_, SOL_SOCKET, SO_RCVTIMEO, &bound, sizeof(bound));
        BOOST_REQUIRE(::bind(socket_, reinterpret_cast<::sockaddr*>(&address), sizeof(address)) ==
                      0);
    }
    service_manager(service_manager const&) = delete;
    service_manager& operator=(service_manager const&) = delete;
    ~service_manager() { ::close(socket_); }

    std::string next() const {
        char text[1000];
        auto const size = ::recv(socket_, text, sizeof(text), 0);
        return size < 0 ? "nothing" : std::string(text, static_cast<std::size_t>(size));
    }

private:
    int socket_ = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
};

/// A name of the server that has no space in it, whatever the path of this build is.
std::string link_to_kv(cluster const& nodes) {
    std::filesystem::create_symlink(QUORATE_KV_BINARY, nodes.path("kv"));
    return nodes.path("kv");
}

std::string replace(std::string text, std::string const& what, std::string const& by) {
    for (std::size_t at = 0; (at = text.find(what, at)) != std::string::npos; at += by.size())
        text.replace(at, what.size(), by);
    return text;
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_unit_starts_a_server_that_says_when_it_is_ready) {
    cluster nodes{1};
    nodes.start_all();
    nodes[1].signal(SIGTERM);
    BOOST_REQUIRE(nodes[1].wait().value_or(-1) == 0);

    auto const users = nodes.path("users");
    auto const made =
        run(nodes, {"/bin/sh", "-c",
                    "umask 77; echo x | '" QUORATE_KV_CTL_BINARY "' user default admin >" + users});
    BOOST_REQUIRE_MESSAGE(made.code == 0, made.text);
    auto const unit = file_text(unit_file);
    auto const begin = unit.find("\nExecStart=") + 11;
    auto command = unit.substr(begin, unit.find('\n', begin) - begin);
    command = replace(command, "/usr/local/bin/kv", link_to_kv(nodes));
    command = replace(command, "/var/lib/quorate-kv", nodes.directory(1));
    command = replace(command, "/etc/quorate-kv/users", users);
    command = replace(command, "$OPTIONS",
                      "--id 1 --trust-network --client " + nodes.client_address(1) + " --peer " +
                          nodes.peer_address(1));
    auto const path = nodes.path("notify");
    service_manager const manager{path};
    std::vector<std::string> words{"/usr/bin/env", "NOTIFY_SOCKET=" + path};
    std::istringstream in{command};
    for (std::string word; in >> word;) words.push_back(word);
    nodes[1] = child{words, nodes.path("log1")};
    auto const said = manager.next();
    BOOST_TEST(said.starts_with("READY=1\nSTATUS=clients at "), said << nodes.logs());
    auto c = nodes.connect(1);
    BOOST_TEST(c.call({"AUTH", "x"})->text == "OK");
    nodes[1].signal(SIGTERM);
    BOOST_TEST(manager.next() == "STOPPING=1");
    BOOST_TEST(nodes[1].wait().value_or(-1) == 0);
}

// systemd itself reads the unit, and says what the service could still do to its machine: 0 is
// nothing, 100 everything.
BOOST_AUTO_TEST_CASE(systemd_finds_the_unit_right_and_shut) {
    cluster const nodes{1};
    if (run(nodes, {"/usr/bin/env", "systemd-analyze", "--version"}).code != 0) {
        BOOST_TEST_MESSAGE("skipped: systemd is not installed");
        return;
    }
    auto const copy = nodes.path("quorate-kv.service");
    std::ofstream{copy} << replace(file_text(unit_file), "/usr/local/bin/kv", link_to_kv(nodes));
    auto const verified = run(nodes, {"/usr/bin/env", "systemd-analyze", "verify", copy});
    BOOST_TEST(verified.code == 0, verified.text);
    BOOST_TEST(verified.text == "");
    auto const judged = run(nodes, {"/usr/bin/env", "systemd-analyze", "security", "--offline=true",
                                    "--threshold=14", copy});
    BOOST_TEST(judged.code == 0, judged.text);
}

// Allocators read there how the kernel gives memory. If they cannot, a server with some GB of
// values runs out of mappings.
BOOST_AUTO_TEST_CASE(the_allocator_finds_its_file_in_the_proc_of_the_unit) {
    cluster const nodes{1};
    auto const unit = file_text(unit_file);
    auto const value = [&](std::string const& name) {
        auto const at = unit.find("\n" + name + "=");
        auto const begin = at + name.size() + 2;
        return at == std::string::npos ? "" : unit.substr(begin, unit.find('\n', begin) - begin);
    };
    // As systemd mounts it.
    std::string options = "nosuid";
    if (!value("ProtectProc").empty()) options += ",hidepid=" + value("ProtectProc");
    if (!value("ProcSubset").empty()) options += ",subset=" + value("ProcSubset");
    auto const look = [&](std::string const& mount_options, char const* file) {
        return run(nodes, {"/usr/bin/env", "unshare", "--map-root-user", "--mount", "--pid",
                           "--fork", "sh", "-c",
                           "mount -t proc -o " + mount_options + " proc /proc && cat " + file});
    };
    if (look("nosuid", "/proc/self/status").code != 0) {
        BOOST_TEST_MESSAGE("skipped: this user may mount nothing");
        return;
    }
    auto const found = look(options, "/proc/sys/vm/overcommit_memory");
    BOOST_TEST(found.code == 0, found.text);
}

BOOST_AUTO_TEST_SUITE_END()
