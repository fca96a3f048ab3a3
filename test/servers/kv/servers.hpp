// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_PROCESS_SERVERS_HPP
#define QUORATE_TEST_PROCESS_SERVERS_HPP

#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <optional>
#include <programs/kv_client/free_ports.hpp>
#include <programs/kv_client/redis_connection.hpp>
#include <string>
#include <thread>
#include <utility>
#include <vector>

/// Real kv processes on loopback, with their data on a real disk, and what tests ask of them.
namespace process {

using kv_client::redis_connection;
using steady = std::chrono::steady_clock;

/// Polls, with a bound: nothing here sleeps and hopes.
template <class Condition>
bool eventually(Condition condition, std::chrono::seconds bound = std::chrono::seconds{30}) {
    auto const end = steady::now() + bound;
    while (!condition()) {
        if (steady::now() >= end) return false;
        std::this_thread::sleep_for(std::chrono::milliseconds{10});
    }
    return true;
}

#ifdef QUORATE_KV_BINARY
/// The programs that serve kv, with its state in memory and, if it was built, in RocksDB.
inline std::vector<std::string> kv_programs() {
    std::vector<std::string> all{QUORATE_KV_BINARY};
#ifdef QUORATE_KV_ROCKSDB_BINARY
    all.emplace_back(QUORATE_KV_ROCKSDB_BINARY);
#endif
    return all;
}
#endif

class temporary_directory {
public:
    temporary_directory() {
        auto name = (std::filesystem::temp_directory_path() / "quorate-process.XXXXXX").string();
        BOOST_REQUIRE(::mkdtemp(name.data()) != nullptr);
        path_ = name;
    }
    temporary_directory(temporary_directory const&) = delete;
    temporary_directory& operator=(temporary_directory const&) = delete;
    ~temporary_directory() {
        std::error_code ignored;
        std::filesystem::remove_all(path_, ignored);
    }
    std::string operator/(std::string const& name) const { return (path_ / name).string(); }

private:
    std::filesystem::path path_;
};

inline std::string file_text(std::string const& path) {
    std::ifstream in{path, std::ios::binary};
    return {std::istreambuf_iterator<char>{in}, {}};
}

/// The memory that a process has now.
inline std::size_t resident_kilobytes(pid_t pid) {
    auto const status = file_text("/proc/" + std::to_string(pid) + "/status");
    auto const at = status.find("VmRSS:");
    return at == std::string::npos ? 0 : std::strtoul(status.c_str() + at + 6, nullptr, 10);
}

/// What child processes find in their environment. AddressSanitizer would keep 256 MiB of what a
/// server has freed, and a test could not tell them from what the server still holds.
inline char** environment() {
    static bool const once = [] {
        auto const* const before = std::getenv("ASAN_OPTIONS");
        auto const options = std::string{before ? before : ""} + ":quarantine_size_mb=16";
        return ::setenv("ASAN_OPTIONS", options.c_str(), 1) == 0;
    }();
    BOOST_REQUIRE(once);
    return environ;
}

/// A child process whose output goes to a file. Killed when it goes out of scope.
class child {
public:
    child() = default;
    child(std::vector<std::string> words, std::string output) : output_{std::move(output)} {
        posix_spawn_file_actions_t actions;
        ::posix_spawn_file_actions_init(&actions);
        ::posix_spawn_file_actions_addopen(&actions, 1, output_.c_str(),
                                           O_WRONLY | O_CREAT | O_APPEND, 0666);
        ::posix_spawn_file_actions_adddup2(&actions, 1, 2);
        std::vector<char*> argv;
        for (auto& w : words) argv.push_back(w.data());
        argv.push_back(nullptr);
        int const error =
            ::posix_spawn(&pid_, argv[0], &actions, nullptr, argv.data(), environment());
        ::posix_spawn_file_actions_destroy(&actions);
        BOOST_REQUIRE_MESSAGE(error == 0, "cannot start " << words[0]);
    }
    child(child&& other) noexcept
        : pid_{std::exchange(other.pid_, 0)}, output_{std::move(other.output_)} {}
    child& operator=(child other) noexcept {
        std::swap(pid_, other.pid_);
        std::swap(output_, other.output_);
        return *this;
    }
    ~child() { kill(); }

    bool running() const { return pid_ != 0; }
    pid_t pid() const { return pid_; }
    std::string output() const { return file_text(output_); }
    void kill() {
        if (pid_ == 0) return;
        ::kill(pid_, SIGKILL);
        ::waitpid(std::exchange(pid_, 0), nullptr, 0);
    }
    /// Has it ended, in whatever way?
    bool is_over() const {
        ::siginfo_t how{};
        return ::waitid(P_PID, static_cast<::id_t>(pid_), &how, WEXITED | WNOHANG | WNOWAIT) != 0 ||
               how.si_pid == pid_;
    }
    void signal(int number) const { ::kill(pid_, number); }
    /// The exit code; nothing if it did not end in time or not by itself.
    std::optional<int> wait(std::chrono::seconds bound = std::chrono::seconds{20}) {
        int status = 0;
        if (!eventually([&] { return ::waitpid(pid_, &status, WNOHANG) == pid_; }, bound))
            return std::nullopt;
        pid_ = 0;
        if (!WIFEXITED(status)) return std::nullopt;
        return WEXITSTATUS(status);
    }

private:
    pid_t pid_ = 0;
    std::string output_;
};

/// Options for servers whose clients speak TLS, as all connections of this program do from now on.
/// None, unless the environment asks for it: so tests of clients run once without TLS and once with
/// it (test/CMakeLists.txt).
inline std::vector<std::string> const& client_tls() {
    static temporary_directory const files;
    static std::vector<std::string> const options = []() -> std::vector<std::string> {
        if (!std::getenv("QUORATE_CLIENT_TLS")) return {};
        auto const made = "'" QUORATE_TEST_DIR "/../example/certificates' " + (files / "") +
                          " server IP:127.0.0.1";
        BOOST_REQUIRE(std::system(made.c_str()) == 0);
        redis_connection::how.authorities = files / "authority.crt";
        return {"--client-tls", files / "server.crt," + (files / "server.key")};
    }();
    return options;
}

/// kv processes with ids from 1 on: node 1 bootstraps with the first `first_members` of them (if
/// not said: all) as members, the others join.
class cluster {
public:
    explicit cluster(std::size_t size, std::size_t first = 0)
        : size_{size}, first_members_{first != 0 ? first : size}, ports_{2 * size}, nodes_(size) {
        BOOST_REQUIRE(ports_.size() == 2 * size);
    }

    /// By which names the list of first members knows the nodes; if empty, by their addresses.
    std::vector<std::string> hosts;
#ifdef QUORATE_KV_BINARY
    std::string server = QUORATE_KV_BINARY;
#else
    std::string server;
#endif
    /// Options that each node is started with.
    std::vector<std::string> options;

    std::size_t size() const { return size_; }
    std::string client_address(std::size_t id) const { return at(ports_[id - 1]); }
    std::string peer_address(std::size_t id) const { return at(ports_[size_ + id - 1]); }
    std::string directory(std::size_t id) const { return data_ / ("node" + std::to_string(id)); }
    std::string path(std::string const& name) const { return data_ / name; }
    std::string client_addresses() const {
        std::string all;
        for (std::size_t id = 1; id <= size_; ++id)
            all += (id == 1 ? "" : ",") + client_address(id);
        return all;
    }
    std::string members() const {
        std::string all;
        for (std::size_t id = 1; id <= first_members_; ++id)
            all += (id == 1 ? "" : ",") + std::to_string(id) + "=" +
                   (hosts.empty() ? "127.0.0.1" : hosts[id - 1]) + ":" +
                   std::to_string(ports_[size_ + id - 1]);
        return all;
    }
    /// What starts a node: the first time it is told to bootstrap or to join.
    std::vector<std::string> command(std::size_t id) const {
        std::vector<std::string> words{server,          "--id",     std::to_string(id), "--dir",
                                       directory(id),   "--client", client_address(id), "--peer",
                                       peer_address(id)};
        words.insert(words.end(), options.begin(), options.end());
        words.insert(words.end(), client_tls().begin(), client_tls().end());
        std::error_code none;
        bool const is_new = !std::filesystem::exists(directory(id), none) ||
                            std::filesystem::is_empty(directory(id), none);
        if (!is_new) return words;
        if (id > 1 || wiped_first_) words.push_back("--join");
        else words.insert(words.end(), {"--bootstrap", members()});
        if (id == 1 && first_members_ == 1 && size_ < 3 && !wiped_first_)
            words.push_back("--nobody-else");  // which would refuse a third voter
        return words;
    }
    child& operator[](std::size_t id) { return nodes_[id - 1]; }
    void start(std::size_t id) {
        nodes_[id - 1] = child{command(id), data_ / ("log" + std::to_string(id))};
    }
    /// Until each of them knows the leader: one who joins does not run before.
    void start_all() {
        for (std::size_t id = 1; id <= first_members_; ++id) start(id);
        for (std::size_t id = 1; id <= first_members_; ++id) {
            // Until something is committed there, it may know no configuration.
            auto const follows = [&] {
                auto const said = info(id);
                return leader() != 0 && !said.empty() &&
                       kv_client::info_field(said, "leader") != "0" &&
                       kv_client::info_field(said, "commit") != "0";
            };
            BOOST_REQUIRE_MESSAGE(eventually(follows), "no leader of " << id << ": " << logs());
        }
    }

    /// Killed, and its disk is gone: from now on it joins, as nobody bootstraps twice.
    void wipe(std::size_t id) {
        nodes_[id - 1].kill();
        std::filesystem::remove_all(directory(id));
        wiped_first_ = wiped_first_ || id == 1;
    }

    std::string info(std::size_t id) const {
        redis_connection c;
        if (!nodes_[id - 1].running() || !c.connect(client_address(id), std::chrono::seconds{2}))
            return {};
        auto const r = c.call({"INFO"});
        return r ? r->text : "";
    }
    std::string field(std::size_t id, char const* name) const {
        return kv_client::info_field(info(id), name);
    }
    /// 0: none now.
    std::size_t leader() const {
        for (std::size_t id = 1; id <= size_; ++id)
            if (field(id, "role") == "leader") return id;
        return 0;
    }
    redis_connection connect(std::size_t id) const {
        redis_connection c;
        BOOST_REQUIRE_MESSAGE(
            eventually([&] { return c.connect(client_address(id), std::chrono::seconds{20}); }),
            "node " << id << " does not answer: " << logs());
        return c;
    }
    std::string logs() const {
        std::string all;
        for (std::size_t id = 1; id <= size_; ++id) {
            auto const text = file_text(data_ / ("log" + std::to_string(id)));
            all += "\nnode " + std::to_string(id) + ": " +
                   text.substr(text.size() > 1000 ? text.size() - 1000 : 0);
        }
        return all;
    }

private:
    static std::string at(std::uint16_t port) { return "127.0.0.1:" + std::to_string(port); }

    std::size_t size_;
    std::size_t first_members_;
    bool wiped_first_ = false;
    kv_client::free_ports ports_;
    temporary_directory data_;
    std::vector<child> nodes_;  // behind data_: the processes end before their files go
};

/// How a program ended, and what it printed.
struct ending {
    int code = -1;
    std::string text;
    bool says(std::string const& what) const { return text.find(what) != std::string::npos; }
    std::ptrdiff_t lines() const { return std::count(text.begin(), text.end(), '\n'); }
};

/// Starts a program with these words and waits for its end.
inline ending run(cluster const& c, std::vector<std::string> words) {
    auto const output = c.path("ending");
    std::filesystem::remove(output);
    child process{std::move(words), output};
    auto const code = process.wait(std::chrono::seconds{90});
    return {code.value_or(-1), process.output()};
}

}  // namespace process

#endif
