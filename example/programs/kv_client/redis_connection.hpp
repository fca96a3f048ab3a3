// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CLIENT_REDIS_CONNECTION_HPP
#define QUORATE_EXAMPLE_KV_CLIENT_REDIS_CONNECTION_HPP

#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/types.h>
#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <cstdlib>
#include <memory>
#include <optional>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <span>
#include <string>
#include <string_view>
#include <tools/quoratectl/common/tls_files.hpp>
#include <utility>
#include <vector>
#include "tcp_socket.hpp"

/// A blocking client of a Redis server, with a bound on every wait. It contains nothing of quorate
/// but its TLS client. So what the demo and the process tests see is what any other
/// client sees on its socket.
namespace kv_client {

/// How a program comes to its servers, all of them: as which user, and whether through TLS.
struct access {
    std::string user = "default";
    /// Empty: it does not log in. From the environment, as for redis-cli: everybody on a machine
    /// sees the words of a command.
    std::string password = from_environment("REDISCLI_AUTH");
    /// A file with the authorities that sign the servers' certificates; empty: no TLS.
    std::string authorities;
    std::string certificate;  ///< for servers that ask for one; a file, like its key
    std::string key;

    /// Reads the files. A key without a certificate is ignored.
    quorate::service::any_client_tls tls() const {
        return quoratectl::read_tls_files(authorities, certificate, certificate.empty() ? "" : key);
    }

private:
    static std::string from_environment(char const* name) {
        auto const* const value = std::getenv(name);
        return value ? value : "";
    }
};

/// One reply: its type byte as on the wire, its text, and the parts of an array or a map. Of
/// version 3 of the protocol this knows the null ('_') and maps ('%'), whose keys and values
/// alternate.
struct reply {
    char type = '+';
    std::string text;
    bool nil = false;
    std::vector<reply> parts;

    bool is_error(std::string_view code) const { return type == '-' && text.starts_with(code); }
};

/// Why there is no connection, or no reply.
enum class trouble { none, unknown_name, refused, silence, closed, no_trust, no_login };

class redis_connection {
public:
    /// For all connections of this program.
    static inline access how{};

    redis_connection() = default;
    redis_connection(redis_connection&& other) noexcept
        : fd_{std::exchange(other.fd_, -1)},
          tls_{std::move(other.tls_)},
          buffer_{std::move(other.buffer_)},
          at_{other.at_},
          trouble_{other.trouble_} {}
    redis_connection& operator=(redis_connection other) noexcept {
        std::swap(fd_, other.fd_);
        std::swap(tls_, other.tls_);
        std::swap(buffer_, other.buffer_);
        std::swap(at_, other.at_);
        std::swap(trouble_, other.trouble_);
        return *this;
    }
    ~redis_connection() { close(); }

    /// `address` is host:port, an IPv6 host in brackets. The timeout is that of each call. Each
    /// address of the host gets its turn, and all but the last one a second at most: a server may
    /// listen at one of them only, and one may belong to a machine that is down.
    bool connect(std::string const& address,
                 std::chrono::milliseconds timeout = std::chrono::seconds{5}) {
        close();
        trouble_ = trouble::unknown_name;
        auto const colon = address.rfind(':');
        if (colon == std::string::npos) return false;
        auto host = address.substr(0, colon);
        if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
        addrinfo hints{};
        hints.ai_socktype = SOCK_STREAM;
        addrinfo* found = nullptr;
        if (::getaddrinfo(host.c_str(), address.substr(colon + 1).c_str(), &hints, &found) != 0)
            return false;
        std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> const all{found, &::freeaddrinfo};
        long turns = 0;
        for (auto const* a = found; a; a = a->ai_next) ++turns;
        trouble_ = trouble::silence;
        auto const end = std::chrono::steady_clock::now() + timeout;
        for (auto const* a = found; a && !is_open(); a = a->ai_next, --turns) {
            auto const left = std::chrono::ceil<std::chrono::milliseconds>(
                end - std::chrono::steady_clock::now());
            dial(*a, turns == 1 ? left : std::min(left / turns, std::chrono::milliseconds{1000}));
        }
        if (!is_open()) return false;
        trouble_ = trouble::none;
        set_timeout(timeout);
        return introduce(host);
    }
    void close() {
        tls_.reset();
        if (fd_ >= 0) ::close(std::exchange(fd_, -1));
        buffer_.clear();
        at_ = 0;
    }
    /// Closes as if the client had died: the server gets a reset, and what it has not read is lost.
    void reset() {
        ::linger const at_once{1, 0};
        ::setsockopt(fd_, SOL_SOCKET, SO_LINGER, &at_once, sizeof(at_once));
        close();
    }
    bool is_open() const { return fd_ >= 0; }
    /// What happened last to `connect` or a reply that did not come.
    trouble why() const { return trouble_; }

    bool send_raw(std::string_view bytes) {
        if (!tls_ || bytes.empty()) return write(std::as_bytes(std::span{bytes}));
        tls_->seal(std::as_bytes(std::span{bytes}));
        return flush_tls();
    }
    bool send(std::vector<std::string> const& words) { return send_raw(encode(words)); }

    static std::string encode(std::vector<std::string> const& words) {
        std::string out{"*"};
        out.append(std::to_string(words.size())).append("\r\n");
        for (auto const& w : words)
            out.append("$")
                .append(std::to_string(w.size()))
                .append("\r\n")
                .append(w)
                .append("\r\n");
        return out;
    }

    /// The next reply; nothing if the connection broke or the reply did not come in time.
    std::optional<reply> receive() {
        auto line = take_line();
        if (!line || line->empty()) return std::nullopt;
        reply r{line->front(), line->substr(1), line->front() == '_', {}};
        if (r.type != '$' && r.type != '*' && r.type != '%') return r;
        long const size = std::strtol(r.text.c_str(), nullptr, 10) * (r.type == '%' ? 2 : 1);
        r.text.clear();
        r.nil = size < 0;
        if (r.type == '$' && !r.nil) {
            auto body = take(static_cast<std::size_t>(size) + 2);
            if (!body) return std::nullopt;
            body->resize(static_cast<std::size_t>(size));
            r.text = std::move(*body);
        }
        for (long i = 0; r.type != '$' && i < size; ++i) {
            auto part = receive();
            if (!part) return std::nullopt;
            r.parts.push_back(std::move(*part));
        }
        return r;
    }

    std::optional<reply> call(std::vector<std::string> const& words) {
        if (!is_open() || !send(words)) return std::nullopt;
        return receive();
    }

    /// True once the other side has closed. What it still sent goes to `rest`, or is dropped.
    bool wait_closed(std::string* rest = nullptr) {
        auto const unread = buffer_.size() - at_;
        while (fill()) continue;
        if (rest) rest->append(buffer_, at_ + unread);
        buffer_.resize(at_ + unread);
        return is_open() && trouble_ == trouble::closed;
    }

private:
    void dial(addrinfo const& to, std::chrono::milliseconds timeout) {
        fd_ = tcp_socket(to.ai_family);
        if (fd_ < 0) return;
        set_timeout(std::max(timeout, std::chrono::milliseconds{1}));
        int const on = 1;
        ::setsockopt(fd_, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
        if (::connect(fd_, to.ai_addr, to.ai_addrlen) == 0) return;
        if (errno == ECONNREFUSED) trouble_ = trouble::refused;
        close();
    }
    void set_timeout(std::chrono::milliseconds timeout) const {
        timeval const wait{static_cast<time_t>(timeout.count() / 1000),
                           static_cast<suseconds_t>(timeout.count() % 1000 * 1000)};
        ::setsockopt(fd_, SOL_SOCKET, SO_RCVTIMEO, &wait, sizeof(wait));
        ::setsockopt(fd_, SOL_SOCKET, SO_SNDTIMEO, &wait, sizeof(wait));  // bounds connect too
    }

    /// TLS and the login, if there are any.
    bool introduce(std::string const& host) {
        if (!how.authorities.empty() && !shake_hands(host)) {
            close();
            trouble_ = trouble::no_trust;
            return false;
        }
        if (how.password.empty()) return true;
        std::string const typed{quorate::service::as_typed(how.password)};
        auto said = call({"AUTH", how.user, typed});
        if (said && said->is_error("WRONGPASS") && typed != how.password)
            said = call({"AUTH", how.user, how.password});
        // A server without users refuses every password, and serves everybody.
        if (said && (said->type == '+' || said->is_error("ERR AUTH"))) return true;
        close();
        if (said) trouble_ = trouble::no_login;
        return false;
    }

    bool shake_hands(std::string const& host) {
        auto const client = how.tls();
        if (client.problem) return false;
        tls_ = client.begin_session(host);
        bool is_well = flush_tls();
        while (is_well && !tls_->is_open()) is_well = fill();
        return is_well;
    }

    bool write(std::span<std::byte const> bytes) {
        while (!bytes.empty()) {
            auto const sent = ::send(fd_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
            if (sent < 0 && errno == EINTR) continue;
            if (sent <= 0) {
                note_trouble(sent == 0);
                return false;
            }
            bytes = bytes.subspan(static_cast<std::size_t>(sent));
        }
        return true;
    }
    bool flush_tls() { return write(std::exchange(tls_->output(), {})); }

    /// Waits for more bytes, and appends their plain text, if any, to the buffer.
    bool fill() {
        if (at_ > 0 && at_ == buffer_.size()) {
            buffer_.clear();
            at_ = 0;
        }
        char bytes[16384];
        ssize_t got = -1;
        do got = tls_ && tls_->is_over() ? 0 : ::recv(fd_, bytes, sizeof(bytes), 0);
        // A signal to stop interrupts the call, but the replies under way are still wanted.
        while (got < 0 && errno == EINTR);
        if (got <= 0) {
            note_trouble(got == 0);
            return false;
        }
        std::span const received{bytes, static_cast<std::size_t>(got)};
        if (tls_) decrypt(std::as_bytes(received));
        else buffer_.append(received.data(), received.size());
        return true;
    }
    void decrypt(std::span<std::byte const> received) {
        tls_->receive(received);
        char plain[16384];
        while (auto const size = tls_->read(std::as_writable_bytes(std::span{plain})))
            buffer_.append(plain, size);
        flush_tls();  // the next call notices a failure
    }
    void note_trouble(bool is_closed) {
        bool const in_time = is_closed || (errno != EAGAIN && errno != EWOULDBLOCK);
        trouble_ = in_time ? trouble::closed : trouble::silence;
    }
    std::optional<std::string> take(std::size_t size) {
        while (buffer_.size() - at_ < size)
            if (!fill()) return std::nullopt;
        std::string part = buffer_.substr(at_, size);
        at_ += size;
        return part;
    }
    std::optional<std::string> take_line() {
        for (;;) {
            auto const end = buffer_.find("\r\n", at_);
            if (end != std::string::npos) {
                std::string line = buffer_.substr(at_, end - at_);
                at_ = end + 2;
                return line;
            }
            if (!fill()) return std::nullopt;
        }
    }

    int fd_ = -1;
    std::unique_ptr<quorate::service::any_client_tls_session>
        tls_;  // null: the connection is plain
    std::string buffer_;
    std::size_t at_ = 0;  // the buffer before this position was taken
    trouble trouble_ = trouble::none;
};

/// The value of `field` in the reply to INFO; empty if it is not there.
inline std::string info_field(std::string_view info, std::string_view field) {
    auto const key = std::string{"\r\n"}.append(field).append(":");
    auto const at = info.find(key);
    if (at == std::string_view::npos) return {};
    auto const begin = at + key.size();
    return std::string{info.substr(begin, info.find("\r\n", begin) - begin)};
}

}  // namespace kv_client

#endif
