// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_PROCESS_NETWORKS_HPP
#define QUORATE_TEST_PROCESS_NETWORKS_HPP

#include <fcntl.h>
#include <sched.h>
#include <unistd.h>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <sstream>
#include <string>
#include <utility>
#include <vector>
#include "servers.hpp"

/// Machines of their own, as far as the network goes: each node in a network namespace, all at one
/// switch, over links that can be made slow.
namespace process {

/// A network namespace without a name. It ends with the last process and the last descriptor in it.
/// So nothing is left behind, however the test ends; a name would stay after a SIGKILL.
class network {
public:
    network() {
        int const home = ::open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC);
        if (::unshare(CLONE_NEWNET) == 0) {
            fd_ = ::open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC);
            ::setns(home, CLONE_NEWNET);
        } else {
            error_ = std::strerror(errno);
        }
        ::close(home);
    }
    network(network&& other) noexcept
        : fd_{std::exchange(other.fd_, -1)}, error_{std::move(other.error_)} {}
    network& operator=(network&&) = delete;
    ~network() {
        if (fd_ >= 0) ::close(fd_);
    }

    /// Why there is none; empty if there is one.
    std::string const& error() const { return error_; }
    /// What `ip` takes for its name.
    std::string path() const {
        return "/proc/" + std::to_string(::getpid()) + "/fd/" + std::to_string(fd_);
    }

    /// While it lives, this thread opens its sockets there, and starts its processes there.
    class visit {
    public:
        explicit visit(network const& n)
            : home_{::open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC)} {
            BOOST_REQUIRE(::setns(n.fd_, CLONE_NEWNET) == 0);
        }
        visit(visit const&) = delete;
        visit& operator=(visit const&) = delete;
        ~visit() {
            ::setns(home_, CLONE_NEWNET);
            ::close(home_);
        }

    private:
        int home_;
    };

private:
    int fd_ = -1;
    std::string error_;
};

/// Three kv servers, each in a network of its own, with one link to a switch. A client of a server
/// is in its network, so that what it sends takes nothing of the link.
class separate_cluster {
public:
    static constexpr std::size_t size = 3;

    /// Why it cannot be had here: it takes root, and `ip` and `tc` of iproute2.
    std::string missing() {
        if (!switch_.error().empty()) return "no network namespace: " + switch_.error();
        if (!command(switch_, "ip link add br0 type bridge")) return "no bridge: " + said();
        if (!command(switch_, "ip link set br0 up")) return said();
        for (std::size_t id = 1; id <= size; ++id)
            if (!connect_link(id)) return said();
        return limit(1, "20mbit") && unlimit(1) ? "" : "no tc tbf: " + said();
    }

    /// Lets so many bits a second through, in either direction.
    ///
    /// `latency` is how long a packet may wait in the queue of the link before it is dropped. What
    /// has come so far is out of our hands: no heartbeat can pass it there, whatever the sender
    /// does (TCP_NOTSENT_LOWAT bounds only what waits in front of it). So the queue must be shorter
    /// than an election timeout by far, as that of a switch is: 50 ms are 125 kB at 20 Mbit/s.
    /// `burst` is what may go at once after a pause. It must hold a packet; 16 kB are 6 ms.
    bool limit(std::size_t id, std::string const& rate) {
        auto const how = " root tbf rate " + rate + " burst 16kb latency 50ms";
        return command(nodes_[id - 1].place, "tc qdisc replace dev eth0" + how) &&
               command(switch_, "tc qdisc replace dev " + port(id) + how);
    }
    bool unlimit(std::size_t id) {
        return command(nodes_[id - 1].place, "tc qdisc del dev eth0 root") &&
               command(switch_, "tc qdisc del dev " + port(id) + " root");
    }

    void start_all() {
        std::string const members = "1=10.0.0.1:7479,2=10.0.0.2:7479,3=10.0.0.3:7479";
        for (std::size_t id = 1; id <= size; ++id) {
            std::vector<std::string> words{QUORATE_KV_BINARY,
                                           "--id",
                                           std::to_string(id),
                                           "--dir",
                                           data_ / ("node" + std::to_string(id)),
                                           "--peer",
                                           address(id) + ":7479",
                                           "--trust-network"};
            if (id > 1) words.emplace_back("--join");
            else words.insert(words.end(), {"--bootstrap", members});
            network::visit const there{nodes_[id - 1].place};
            nodes_[id - 1].server = child{words, data_ / ("log" + std::to_string(id))};
        }
        BOOST_REQUIRE_MESSAGE(eventually([&] { return leader() != 0; }), logs());
    }
    redis_connection connect(std::size_t id) const {
        network::visit const there{nodes_[id - 1].place};
        redis_connection c;
        eventually([&] { return c.connect("127.0.0.1:7379", std::chrono::seconds{60}); });
        return c;
    }
    std::string field(std::size_t id, char const* name) const {
        auto const r = connect(id).call({"INFO"});
        return r ? kv_client::info_field(r->text, name) : "";
    }
    std::size_t leader() const {
        for (std::size_t id = 1; id <= size; ++id)
            if (field(id, "role") == "leader") return id;
        return 0;
    }
    std::string logs() const {
        std::string all;
        for (auto const& n : nodes_) all += n.server.running() ? "\n" + n.server.output() : "";
        return all;
    }

private:
    struct separate_node {
        network place;
        child server;
    };

    static std::string address(std::size_t id) { return "10.0.0." + std::to_string(id); }
    static std::string port(std::size_t id) { return "port" + std::to_string(id); }

    bool connect_link(std::size_t id) {
        auto const& place = nodes_[id - 1].place;
        return command(switch_, "ip link add " + port(id) + " type veth peer name eth0 netns " +
                                    place.path()) &&
               command(switch_, "ip link set " + port(id) + " master br0 up") &&
               command(place, "ip address add " + address(id) + "/24 dev eth0") &&
               command(place, "ip link set eth0 up") && command(place, "ip link set lo up");
    }
    /// Whether the command succeeds.
    bool command(network const& place, std::string const& line) {
        std::istringstream in{"/usr/bin/env " + line};
        std::vector<std::string> words;
        for (std::string word; in >> word;) words.push_back(word);
        network::visit const there{place};
        return child{words, data_ / "said"}.wait() == 0;
    }
    std::string said() const { return file_text(data_ / "said"); }

    temporary_directory data_;
    network switch_;
    std::array<separate_node, size> nodes_;
};

}  // namespace process

#endif
