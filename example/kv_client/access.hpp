// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CLIENT_ACCESS_HPP
#define QUORATE_EXAMPLE_KV_CLIENT_ACCESS_HPP

#include <openssl/ssl.h>
#include <openssl/x509_vfy.h>
#include <sys/types.h>
#include <algorithm>
#include <cerrno>
#include <climits>
#include <csignal>
#include <cstddef>
#include <cstdlib>
#include <memory>
#include <quorate/transports/tls_certificate.hpp>
#include <quorate/transports/tls_pem.hpp>
#include <quorate/transports/tls_server_name.hpp>
#include <string>
#include <vector>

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

private:
    static std::string from_environment(char const* name) {
        auto const* const value = std::getenv(name);
        return value ? value : "";
    }
};

/// TLS over a socket that is connected, and whose calls wait.
class tls_client {
public:
    /// Null if the other side has no certificate for this host, or if there is none of ours.
    static std::unique_ptr<tls_client> begin(int socket, access const& how,
                                             std::string const& host) {
        // OpenSSL writes to the socket without MSG_NOSIGNAL.
        std::signal(SIGPIPE, SIG_IGN);
        auto tls = std::make_unique<tls_client>();
        if (!tls->load(how).empty()) return nullptr;
        auto* const ssl = tls->ssl_.get();
        if (!quorate::transports::expect_server_name(*ssl, host)) return nullptr;
        return SSL_set_fd(ssl, socket) == 1 && tls->shake_hands() ? std::move(tls) : nullptr;
    }

    /// Reads the files. Gives one line that says which of them cannot be used, by the option that
    /// names it; empty if all can.
    std::string load(access const& how) {
        auto* const c = context_.get();
        auto* const trusted = SSL_CTX_get_cert_store(c);
        certificates authorities;
        if (auto bad =
                quorate::transports::read_certificates("--cacert", how.authorities, authorities))
            return bad.text;
        for (auto const& a : authorities) X509_STORE_add_cert(trusted, a.get());
        // As for the servers, an authority need not be a root.
        X509_STORE_set_flags(trusted, X509_V_FLAG_PARTIAL_CHAIN);
        if (!how.certificate.empty())
            if (auto bad = load_own(how); !bad.empty()) return bad;
        SSL_CTX_set_verify(c, SSL_VERIFY_PEER, &quorate::transports::verify_server_name);
        SSL_CTX_set_min_proto_version(c, TLS1_2_VERSION);
        ssl_.reset(SSL_new(c));
        return ssl_ ? "" : "OpenSSL has no memory";
    }

    /// As recv(2) and send(2).
    ssize_t receive(char* room, std::size_t size) {
        return result(SSL_read(ssl_.get(), room, bounded(size)));
    }
    ssize_t send(char const* bytes, std::size_t size) {
        return result(SSL_write(ssl_.get(), bytes, bounded(size)));
    }

private:
    using certificates = std::vector<quorate::transports::certificate_ptr>;

    /// On a socket with a timeout, SIGSTOP and SIGCONT interrupt a wait even without a handler.
    bool shake_hands() {
        for (;;) {
            errno = 0;
            if (result(SSL_connect(ssl_.get())) > 0) return true;
            if (errno != EINTR) return false;
        }
    }

    std::string load_own(access const& how) {
        certificates own;
        if (auto bad = quorate::transports::read_certificates("--cert", how.certificate, own))
            return bad.text;
        auto* const c = context_.get();
        bool is_good = SSL_CTX_use_certificate(c, own[0].get()) == 1;
        for (std::size_t i = 1; i < own.size(); ++i)
            is_good = is_good && SSL_CTX_add1_chain_cert(c, own[i].get()) == 1;
        if (!is_good) return "--cert " + how.certificate + ": its first certificate must be yours";
        if (how.key.empty()) return "--key is needed with --cert";
        std::vector<quorate::transports::key_ptr> keys;
        bool const is_read = !quorate::transports::read_keys(how.key, keys);
        auto const fits = [c](auto const& k) { return SSL_CTX_use_PrivateKey(c, k.get()) == 1; };
        if (is_read && std::ranges::any_of(keys, fits)) return "";
        // If the key has a password, this asks for it.
        if (SSL_CTX_use_PrivateKey_file(c, how.key.c_str(), SSL_FILETYPE_PEM) == 1) return "";
        return "--key " + how.key + " is not the key of " + how.certificate + ", in PEM";
    }

    struct release {
        void operator()(SSL_CTX* c) const { SSL_CTX_free(c); }
        void operator()(SSL* s) const { SSL_free(s); }
    };

    static int bounded(std::size_t size) {
        return static_cast<int>(std::min<std::size_t>(size, INT_MAX));
    }
    ssize_t result(int size) {
        if (size > 0) return size;
        auto const why = SSL_get_error(ssl_.get(), size);
        if (why == SSL_ERROR_ZERO_RETURN) return 0;
        if (why != SSL_ERROR_WANT_READ && why != SSL_ERROR_WANT_WRITE) errno = ECONNRESET;
        return -1;
    }

    std::unique_ptr<SSL_CTX, release> context_{SSL_CTX_new(TLS_client_method())};
    std::unique_ptr<SSL, release> ssl_;
};

/// What is wrong with the files of TLS, in one line; empty if nothing is, or if there is no TLS.
inline std::string refuse_files(access const& how) {
    return how.authorities.empty() ? "" : tls_client{}.load(how);
}

}  // namespace kv_client

#endif
