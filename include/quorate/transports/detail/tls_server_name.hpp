// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TLS_SERVER_NAME_HPP
#define QUORATE_TRANSPORTS_DETAIL_TLS_SERVER_NAME_HPP

#include <openssl/ssl.h>
#include <openssl/x509.h>
#include <openssl/x509_vfy.h>
#include <openssl/x509v3.h>
#include <string>

/// How a client checks that a server's certificate names the host that it has dialled.
namespace quorate::inline v1::transports {

/// Makes the handshake require `host`, which is a name or an IP address. Returns false if no
/// certificate can name it. The verify callback must call `verify_server_name`.
inline bool expect_server_name(SSL& ssl, std::string host) {
    auto* const wanted = SSL_get0_param(&ssl);
    // No certificate has the zone of an IPv6 address, or the final dot of a name.
    if (host.find(':') != std::string::npos) host = host.substr(0, host.find('%'));
    if (X509_VERIFY_PARAM_set1_ip_asc(wanted, host.c_str()) == 1) return true;
    if (host.ends_with('.')) host.pop_back();
    // OpenSSL would check no name if it is empty, and accept any below a leading dot.
    return !host.empty() && !host.starts_with('.') &&
           X509_VERIFY_PARAM_set1_host(wanted, host.data(), host.size()) == 1 &&
           SSL_ctrl(&ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, host.data()) ==
               1;
}

/// A verify callback that accepts the common name only from a certificate without alternative
/// names. OpenSSL accepts it unless there is a DNS name, so the certificate of a node or a user
/// could pass for a server's.
inline int verify_server_name(int is_good, X509_STORE_CTX* walk) {
    if (is_good == 0 || X509_STORE_CTX_get_error_depth(walk) != 0) return is_good;
    auto* const wanted = X509_STORE_CTX_get0_param(walk);
    auto const* const host = X509_VERIFY_PARAM_get0_host(wanted, 0);
    auto* const theirs = X509_STORE_CTX_get0_cert(walk);
    if (!host || X509_get_ext_by_NID(theirs, NID_subject_alt_name, -1) < 0) return is_good;
    if (X509_check_host(theirs, host, 0, X509_CHECK_FLAG_NEVER_CHECK_SUBJECT, nullptr) == 1)
        return is_good;
    X509_STORE_CTX_set_error(walk, X509_V_ERR_HOSTNAME_MISMATCH);
    return 0;
}

}  // namespace quorate::inline v1::transports

#endif
