// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_ANY_TLS_HPP
#define QUORATE_SERVICE_DETAIL_PORT_ANY_TLS_HPP

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <quorate/certificate_status.hpp>
#include <quorate/failure.hpp>
#include <quorate/shared_bytes.hpp>
#include <span>
#include <string>
#include <vector>

/// TLS as a table of functions, which with_tls.hpp fills. A port is therefore compiled once, and a
/// program that does not name TLS does not need OpenSSL.
namespace quorate::inline v1::service {

/// The server's side of one connection. See `transports::tls_session` for the functions.
struct any_tls_session {
    std::function<void(bytes_view)> receive;
    std::function<std::size_t(std::span<std::byte>)> read;
    std::function<void(bytes_view)> seal;
    std::function<std::vector<std::byte>&()> output;
    std::function<void()> end;
    std::function<bool()> is_open;
    std::function<bool()> is_over;
    /// The names in the client's certificate; none if it has shown none.
    std::function<std::vector<std::string>()> client_names;
    /// Whether the present authorities would still accept the client.
    std::function<bool()> is_still_trusted;
};

/// The TLS of a port; a default-constructed value means plain text.
struct any_tls {
    /// Reads the files. Blocks. After an error, the previous certificate stays in use.
    std::function<failure()> load{};
    std::function<std::unique_ptr<any_tls_session>()> begin_session{};
    std::function<certificate_status()> certificate{};  ///< whether it needs renewal
    bool verifies_clients = false;                      ///< every client must show a certificate
    std::vector<std::string> files{};                   ///< that `load` reads
    /// Optional. Replaces `load` once the port is open, and refuses a certificate that would lock
    /// out the clients, who dial these hosts.
    std::function<failure(std::span<std::string const> hosts)> reload{};

    explicit operator bool() const { return static_cast<bool>(load); }
};

/// The state of the certificate in `transports::tls_credentials`, by the system's clock.
template <class Credentials>
certificate_status expiry_of(Credentials const& own) {
    using namespace std::chrono;
    return judge_expiry(own.now(), floor<seconds>(system_clock::now()));
}

}  // namespace quorate::inline v1::service

#endif
