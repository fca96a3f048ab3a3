// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A durable key-value server on a raw node, `poll` and plain files, for Linux (doc/raw_node.md).
// This file has the sockets, replica.hpp drives the node, and storage.hpp keeps its records.
//
// Clients and peers send lines to the same port. Peers send `raft SIZE` before a message, and
// `fetch`, which is answered by `state SIZE` and a snapshot.
#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <chrono>
#include <cstdio>
#include <quorate/version.hpp>
#include "replica.hpp"

namespace raw_server {

class server {
public:
    server(quorate::raw_options const& options, std::string const& directory,
           std::map<std::uint64_t, sockaddr_in> addresses)
        : peers_{std::move(addresses)}, replica_{options, directory, *this} {
        auto own = peers_.extract(options.id.value).mapped();
        check(::bind(listener_.fd, reinterpret_cast<sockaddr*>(&own), sizeof own) == 0, "bind");
        check(::listen(listener_.fd, SOMAXCONN) == 0, "listen");
    }

    [[noreturn]] void run() {
        for (;;) {
            if (dial_at_ <= now()) dial();
            wait_and_read();
            for (auto& [id, c] : connections_)
                while (c.state == parsing) parse(id, c);
            replica_.flush();
            for (auto& [id, c] : connections_) write(id, c);
            std::erase_if(connections_, [](auto const& c) { return c.second.state == closed; });
            replica_.sync();  // meanwhile, the messages travel
        }
    }

    // ---- what the replica calls

    static quorate::instant now() {
        return quorate::instant{std::chrono::steady_clock::now().time_since_epoch()};
    }
    void send(node_id to, bytes_view message) {
        if (peers_.contains(to.value)) enqueue(to.value, frame("raft ", text_of(message)));
    }
    void fetch(node_id from) {
        std::fprintf(stderr, "fetching a snapshot\n");
        if (peers_.contains(from.value)) enqueue(from.value, "fetch\n");
    }
    void reply(std::uint64_t client, std::string const& text) { enqueue(client, text + '\n'); }

private:
    /// A client is not read until it has got its reply, which bounds its buffers.
    enum phase { reading, parsing, replying, closed };
    struct connection {
        descriptor socket;
        phase state = reading;
        std::string in{};
        std::string out{};
        std::size_t sent = 0;  // of `out`
    };
    static constexpr std::size_t connections_max = 500;
    static constexpr std::size_t message_max = 2U << 20U;
    static constexpr std::size_t output_max = 32U << 20U;

    /// Accepted sockets inherit the options. The last two end a connection to a vanished host.
    static descriptor make_socket() {
        descriptor s{::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0)};
        auto const set = [&](int level, int name, int value) {
            check(::setsockopt(s.fd, level, name, &value, sizeof value) == 0, "make a socket");
        };
        set(SOL_SOCKET, SO_REUSEADDR, 1);
        set(IPPROTO_TCP, TCP_NODELAY, 1);
        set(SOL_SOCKET, SO_KEEPALIVE, 1);
        set(IPPROTO_TCP, TCP_USER_TIMEOUT, 10'000);
        return s;
    }
    static std::string frame(char const* verb, std::string_view bytes) {
        return (verb + std::to_string(bytes.size()) + '\n').append(bytes);
    }

    /// Drops the bytes if a peer is down or slow. The node repeats what matters.
    void enqueue(std::uint64_t id, std::string const& bytes) {
        auto const c = connections_.find(id);
        if (c != connections_.end() && c->second.out.size() < output_max) c->second.out += bytes;
    }

    void dial() {
        dial_at_ = now() + std::chrono::milliseconds{50};
        for (auto& [id, address] : peers_) {
            if (connections_.contains(id)) continue;
            auto& c = connections_.emplace(id, connection{make_socket()}).first->second;
            if (::connect(c.socket.fd, reinterpret_cast<sockaddr*>(&address), sizeof address) != 0)
                on_error(id, c);
        }
    }
    void on_error(std::uint64_t id, connection& c) {
        if (errno == EAGAIN || errno == EINPROGRESS) return;
        if (errno == ECONNREFUSED) replica_.raft.peer_down({id}, now());
        c.state = closed;
    }

    void wait_and_read() {
        auto const start = now();
        auto until = std::max(start, std::min(dial_at_, replica_.raft.deadline()));
        std::vector<pollfd> fds;
        for (auto const& [id, c] : connections_) {
            int const events = (c.state == reading ? POLLIN : 0) | (c.out.empty() ? 0 : POLLOUT);
            fds.push_back({c.socket.fd, static_cast<short>(events), 0});
            if (c.state == parsing) until = start;
        }
        fds.push_back({fds.size() < connections_max ? listener_.fd : -1, POLLIN, 0});
        auto const timeout = std::chrono::ceil<std::chrono::milliseconds>(until - start).count();
        ::poll(fds.data(), fds.size(), static_cast<int>(timeout));
        auto ready = fds.begin();
        for (auto& [id, c] : connections_)
            if (((ready++)->revents & ~POLLOUT) != 0) read(id, c);
        if (ready->revents == 0) return;
        descriptor accepted{::accept4(listener_.fd, nullptr, nullptr, SOCK_NONBLOCK)};
        if (accepted.fd >= 0) connections_.emplace(++last_id_, connection{std::move(accepted)});
    }

    void read(std::uint64_t id, connection& c) {
        char buffer[65536];
        auto const count = ::recv(c.socket.fd, buffer, sizeof buffer, 0);
        if (count < 0) return on_error(id, c);
        auto const size = static_cast<std::size_t>(count);
        c.in.append(buffer, size);
        c.state = size != 0 && c.state == reading ? parsing : closed;
        // A peer answers only with snapshots.
        if (peers_.contains(id)) replica_.raft.snapshot_progress(c.in.size(), now());
    }

    void write(std::uint64_t id, connection& c) {
        if (c.out.empty()) return;
        auto const count = ::send(c.socket.fd, &c.out[c.sent], c.out.size() - c.sent, MSG_NOSIGNAL);
        if (count < 0) return on_error(id, c);
        c.sent += static_cast<std::size_t>(count);
        if (c.sent > c.out.size() / 2) c.out.erase(0, std::exchange(c.sent, 0));
        if (c.out.empty() && c.state == replying) c.state = parsing;
    }

    /// Takes one line, and the bytes that it announces.
    void parse(std::uint64_t id, connection& c) {
        auto line = std::string_view{c.in}.substr(0, c.in.find('\n'));
        auto const begin = line.size() + 1;
        if (line.ends_with('\r')) line.remove_suffix(1);
        auto rest = line;
        auto const verb = take_word(rest);
        std::size_t const size = verb == "raft" || verb == "state" ? number_of(rest) : 0;
        if (line.size() > line_max || size > (peers_.contains(id) ? snapshot_max : message_max)) {
            reply(id, "error the request is too long");
            c.state = closed;
        } else if (c.in.size() < begin + size) {
            c.state = reading;
        }
        if (c.state != parsing) return;
        auto const bytes = bytes_of(c.in).subspan(begin, size);
        if (peers_.contains(id)) {
            replica_.on_snapshot(bytes);
        } else if (verb == "raft") {
            if (auto const error = replica_.raft.receive(bytes, now()))
                std::fprintf(stderr, "dropped a message: %s\n", error.text.c_str());
        } else if (verb == "fetch") {
            if (c.out.empty()) c.out = frame("state ", replica_.files.snapshot());
        } else {
            c.state = replying;
            replica_.on_request(id, line);
        }
        c.in.erase(0, begin + size);
    }

    std::map<std::uint64_t, sockaddr_in> peers_;
    replica<server> replica_;
    descriptor listener_ = make_socket();
    std::map<std::uint64_t, connection> connections_;  // a dialed one has its peer's ID
    std::uint64_t last_id_ = UINT32_MAX;               // of the accepted ones
    quorate::instant dial_at_;
};

}  // namespace raw_server

int main(int argc, char** argv) {
    if (argc == 2 && std::string{argv[1]} == "--version") {
        std::puts("raw_server " QUORATE_VERSION_STRING);
        return 0;
    }
    bool const trusts_network = argc > 1 && std::string{argv[argc - 1]} == "--trust-network";
    if (trusts_network) --argc;
    std::map<std::uint64_t, sockaddr_in> addresses;
    for (int i = 3; i < argc; ++i) {
        std::string const text = argv[i];
        auto const colon = text.find(':');
        auto const port = raw_server::number_of(text.substr(colon + 1));
        auto& address = addresses[addresses.size() + 1];
        address.sin_family = AF_INET;
        address.sin_port = htons(static_cast<std::uint16_t>(port));
        if (port == 0 || port > 65535 ||
            ::inet_pton(AF_INET, text.substr(0, colon).c_str(), &address.sin_addr) != 1)
            raw_server::die(text + " is not an address such as 127.0.0.1:7001");
    }
    quorate::node_id const id{argc > 3 ? raw_server::number_of(argv[1]) : 0};
    if (!addresses.contains(id.value))
        raw_server::die(
            "usage: raw_server ID DIRECTORY ADDRESS_OF_1 ADDRESS_OF_2 ... [--trust-network]");
    if (!trusts_network && ntohl(addresses[id.value].sin_addr.s_addr) >> 24U != IN_LOOPBACKNET)
        raw_server::die(
            "other hosts can reach this server, which authenticates nobody: append "
            "--trust-network if you trust all of them");
    raw_server::server{
        {.id = id, .cluster = "raw_server", .retained_entries = 100}, argv[2], addresses}
        .run();
}
