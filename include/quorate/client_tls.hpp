// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CLIENT_TLS_HPP
#define QUORATE_CLIENT_TLS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <array>
#include <cstdint>
#include <memory>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/detail/port/tls_functions.hpp>
#include <quorate/transports/detail/tls_certificate.hpp>
#include <quorate/transports/detail/tls_context.hpp>
#include <quorate/transports/detail/tls_session.hpp>
#include <quorate/transports/tls_credentials.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1 {

/// TLS for a `client`. It needs OpenSSL 3:
///
///     .tls = quorate::client_tls{"authority.crt"}
///
/// A server's certificate must be signed by a trusted authority, and name the host of the address
/// that was dialled. Its common name counts only if it has no alternative names. Copies share what
/// was read, and may be used from any thread.
///
/// The final dot of a name and the zone of an IPv6 address are ignored.
struct client_tls : service::any_client_tls {
    enum class mode : std::uint8_t {
        unattended,  ///< the key must not be encrypted, nor readable by other users
        /// For a command-line tool: the password of an encrypted key is asked for on the terminal,
        /// and the permissions of its file are not checked.
        interactive,
    };

    /// Reads the files, which are in PEM, and blocks meanwhile. The constructor of the client
    /// reports what is wrong with them. Without `authorities`, those of the system are trusted.
    /// `certificate` and `key` are for servers that ask their clients for a certificate.
    explicit client_tls(std::string authorities = {}, std::string certificate = {},
                        std::string key = {}, mode how = mode::unattended) {
        auto own = std::make_shared<transports::tls_identity>();
        problem = read({std::move(certificate), std::move(key), std::move(authorities), false}, how,
                       *own);
        begin_session = [own](std::string const& host) {
            auto const s = std::make_shared<transports::tls_session>(*own, host);
            s->shake_hands();
            return std::make_unique<service::any_client_tls_session>(
                service::any_client_tls_session{service::functions_of(s),
                                                [s] { return s->why(); }});
        };
    }

private:
    static failure read_interactively(transports::tls_files const& files, SSL_CTX& context) {
        using namespace transports;
        std::vector<certificate_ptr> certificates;
        std::vector<key_ptr> keys;
        if (auto bad = read_certificates("certificate", files.certificate, certificates))
            return bad;
        if (auto bad = read_keys(files.key, keys)) {
            bio_ptr const file{BIO_new_file(files.key.c_str(), "r")};
            if (!file) return bad;
            // Without a callback, OpenSSL prompts for the password.
            if (!keys.emplace_back(PEM_read_bio_PrivateKey(file.get(), nullptr, nullptr, nullptr)))
                return bad_tls_file("key", files.key,
                                    "the file has no private key in PEM, or the password is wrong");
        }
        return tls_detail::use_certificate(files, certificates, keys, context);
    }
    static failure read(transports::tls_files const& files, mode how,
                        transports::tls_identity& own) {
        namespace detail = transports::tls_detail;
        if (files.certificate.empty() != files.key.empty())
            return {errc::certificate_invalid,
                    "TLS: give both a certificate and its key, or neither"};
        if (auto bad = detail::begin_context(own)) return bad;
        auto& context = *own.context;
        if (auto bad = detail::set_rules(files, context)) return bad;
        // The server chooses the group, and a proxy may insist on one that our servers refuse.
        detail::allow_only(std::array{"X25519", "P-256", "P-384", "P-521", "X448"}, context);
        own.text = "missing";
        if (!files.certificate.empty()) {
            if (auto bad = how == mode::interactive ? read_interactively(files, context)
                                                    : detail::read_own_files(files, context))
                return bad;
            own.text = transports::describe(*SSL_CTX_get0_certificate(&context));
        }
        if (!files.authorities.empty()) return detail::read_authorities(files.authorities, context);
        if (SSL_CTX_set_default_verify_paths(&context) == 1) return {};
        return {errc::certificate_invalid,
                "TLS: cannot load the system's certificate authorities: " +
                    transports::openssl_error()};
    }
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
