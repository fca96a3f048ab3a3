// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TLS_RENEWAL_HPP
#define QUORATE_TRANSPORTS_DETAIL_TLS_RENEWAL_HPP

#include <openssl/ssl.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>
#include <algorithm>
#include <quorate/detail/concat.hpp>
#include <quorate/transports/detail/tls_advice.hpp>
#include <quorate/transports/detail/tls_certificate.hpp>
#include <span>
#include <string>
#include <vector>

/// Whether the clients that accept a server's certificate would accept its successor. Pure.
namespace quorate::inline v1::transports::tls_detail {

/// Whether a client that dials this name or IP address accepts the certificate's names, by the
/// rules of tls_server_name.hpp.
inline bool names_host(X509& c, std::string host) {
    host = host.substr(0, host.find('%'));
    constexpr int is_no_address = -2;
    if (int const found = X509_check_ip_asc(&c, host.c_str(), 0); found != is_no_address)
        return found == 1;
    if (host.ends_with('.')) host.pop_back();
    bool const has_alternatives = X509_get_ext_by_NID(&c, NID_subject_alt_name, -1) >= 0;
    unsigned const flags = has_alternatives ? X509_CHECK_FLAG_NEVER_CHECK_SUBJECT : 0;
    return X509_check_host(&c, host.c_str(), 0, flags, nullptr) == 1;
}

/// Whether `c` is valid for any of the DNS names and IP addresses of `other`.
inline bool covers_any_name(X509& c, X509 const& other) {
    auto const own = alternative_names(c, GEN_IPADD);
    return std::ranges::find_first_of(own, alternative_names(other, GEN_IPADD)) != own.end() ||
           std::ranges::any_of(alternative_names(other, GEN_DNS),
                               [&](std::string const& name) { return names_host(c, name); });
}

/// The intermediate certificate of this context that has issued `c`; null if there is none.
inline X509* intermediate_of(SSL_CTX& context, X509& c) {
    STACK_OF(X509)* chain = nullptr;
    SSL_CTX_get0_chain_certs(&context, &chain);
    for (int i = 0; i < sk_X509_num(chain); ++i)
        if (auto* const each = sk_X509_value(chain, i);
            X509_check_issued(each, &c) == X509_V_OK && X509_self_signed(each, 0) != 1)
            return each;
    return nullptr;
}

/// How the certificate of `renewed` would lock out clients of `in_use`, and what to do; empty if it
/// would not. Clients dial `hosts`, and perhaps unknown names, such as that of a load balancer.
inline std::string why_clients_refuse(SSL_CTX& in_use, SSL_CTX& renewed,
                                      std::span<std::string const> hosts) {
    auto& before = *SSL_CTX_get0_certificate(&in_use);
    auto& after = *SSL_CTX_get0_certificate(&renewed);
    for (auto const& host : hosts)
        if (names_host(before, host) && !names_host(after, host))
            return codecs::concat({" does not name ", host,
                                   ", which clients dial; use one that does", restart_advice});
    bool const had_names = !alternative_names(before, GEN_DNS).empty() ||
                           !alternative_names(before, GEN_IPADD).empty();
    // Either certificate may have the wildcard.
    if (had_names && !covers_any_name(after, before) && !covers_any_name(before, after))
        return codecs::concat(
            {" names none of the hosts of the certificate in use; use one with "
             "the old and the new names",
             restart_advice});
    if (auto const* const issuer = intermediate_of(in_use, after);
        issuer && !intermediate_of(renewed, after))
        return codecs::concat({" lacks its intermediate certificate; append ", describe(*issuer)});
    return "";
}

}  // namespace quorate::inline v1::transports::tls_detail

#endif
