// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TLS_CONTEXT_HPP
#define QUORATE_TRANSPORTS_DETAIL_TLS_CONTEXT_HPP

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509_vfy.h>
#include <openssl/x509v3.h>
#include <sys/stat.h>
#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/transports/detail/tls_certificate.hpp>
#include <quorate/transports/detail/tls_pem.hpp>
#include <span>
#include <string>
#include <vector>

namespace quorate::inline v1::transports {

using tls_context = std::unique_ptr<SSL_CTX, openssl_free<&SSL_CTX_free>>;

/// Where this side's certificate is, and whom it trusts. All files are in PEM.
struct tls_files {
    /// The certificate, and with it those that lead from it to its authority, if there are any.
    std::string certificate;
    std::string key;  ///< of that certificate; others than its user and group must not read it
    /// The certificates of all authorities that are trusted. While one authority replaces another,
    /// both stand here.
    std::string authorities;
    /// Both sides are nodes, and each must prove who it is. So there must be authorities, and this
    /// side's own certificate must be one of theirs. If false, this is a server for clients. They
    /// must have a certificate if there are authorities.
    bool mutual = true;
};

/// What files become before a connection may use them.
namespace tls_detail {

/// A key that others can read is no secret. The group may read it, as the groups are made for that
/// by which servers share a certificate. Windows has lists of rights, which this does not read.
inline failure check_key_file([[maybe_unused]] std::string const& file) {
#ifndef _WIN32
    struct stat found {};
    // If it cannot be asked for, the one who reads it says why.
    if (::stat(file.c_str(), &found) == 0 && (found.st_mode & S_IRWXO) != 0)
        return bad_tls_file("key", file,
                            "other users of this host can access it; create a new key, and protect "
                            "it with chmod 600");
#endif
    return {};
}

/// Puts the certificates behind that of the context into their order, and drops those that do not
/// lead to its authority.
inline bool put_chain_in_order(SSL_CTX& context) {
    static constexpr int flags = SSL_BUILD_CHAIN_FLAG_CHECK | SSL_BUILD_CHAIN_FLAG_IGNORE_ERROR |
                                 SSL_BUILD_CHAIN_FLAG_CLEAR_ERROR;
    if (SSL_CTX_build_cert_chain(&context, flags) <= 0) return false;
    STACK_OF(X509)* left = nullptr;
    SSL_CTX_get0_chain_certs(&context, &left);
    if (sk_X509_num(left) == 0) SSL_CTX_clear_chain_certs(&context);
    return true;
}

/// Gives the context the certificate that one of the keys is for, wherever it stands in its file,
/// and those of the others that lead from it to its authority, in their order.
inline failure use_certificate(tls_files const& f, std::vector<certificate_ptr> const& all,
                               std::vector<key_ptr> const& keys, SSL_CTX& into) {
    EVP_PKEY* key = nullptr;
    auto const own = std::ranges::find_if(all, [&](certificate_ptr const& c) {
        auto const* const named = X509_get0_pubkey(c.get());
        auto const found = std::ranges::find_if(
            keys, [&](key_ptr const& k) { return named && EVP_PKEY_eq(named, k.get()) == 1; });
        if (found != keys.end()) key = found->get();
        return key != nullptr;
    });
    if (!key)
        return bad_tls_file(
            "key", f.key,
            codecs::concat({"key values mismatch; use the key that belongs to the certificate in ",
                            f.certificate}));
    ERR_clear_error();
    auto const* at = own->get();
    bool is_good = SSL_CTX_use_cert_and_key(&into, own->get(), key, nullptr, 1) == 1;
    // If there are others, OpenSSL shows them as they are. Otherwise it looks for them among the
    // authorities.
    for (auto c = all.begin(); is_good && c != all.end(); ++c) {
        if (c == own) continue;
        at = c->get();
        is_good = SSL_CTX_add1_chain_cert(&into, c->get()) == 1;
    }
    if (is_good && all.size() > 1) is_good = put_chain_in_order(into);
    if (is_good) return {};
    return bad_tls_file("certificate", f.certificate,
                        codecs::concat({describe(*at), ": ", openssl_error(),
                                        "; others would reject it, so replace it"}));
}

/// Reads this side's certificate and key into a new context.
inline failure read_own_files(tls_files const& f, SSL_CTX& into) {
    std::vector<certificate_ptr> certificates;
    std::vector<key_ptr> keys;
    if (auto bad = read_certificates("certificate", f.certificate, certificates)) return bad;
    if (auto bad = check_key_file(f.key)) return bad;
    if (auto bad = read_keys(f.key, keys)) return bad;
    return use_certificate(f, certificates, keys, into);
}

/// Makes the context trust the authorities in this file.
inline failure read_authorities(std::string const& file, SSL_CTX& into) {
    std::vector<certificate_ptr> authorities;
    if (auto bad = read_certificates("authorities", file, authorities)) return bad;
    auto* const trusted = SSL_CTX_get_cert_store(&into);
    for (auto const& c : authorities)
        if (X509_STORE_add_cert(trusted, c.get()) != 1)
            return bad_tls_file("authorities", file, openssl_error());
    // An authority need not be a root: who trusts one only trusts nothing beside it.
    X509_STORE_set_flags(trusted, X509_V_FLAG_PARTIAL_CHAIN);
    return {};
}

/// Reads the three files into a new context.
inline failure read_files(tls_files const& f, SSL_CTX& into) {
    if (f.certificate.empty() || f.key.empty())
        return {errc::certificate_invalid, "TLS needs a certificate file and a key file"};
    if (f.mutual && f.authorities.empty())
        return {errc::certificate_invalid,
                "TLS between nodes needs a file with the trusted certificate authorities"};
    if (auto bad = read_own_files(f, into)) return bad;
    return f.authorities.empty() ? failure{} : read_authorities(f.authorities, into);
}

/// OpenSSL calls this for each message. It answers whoever asks for new keys, as often as that one
/// asks, and 16 KiB of such messages take 40 ms. So a connection that brings more of them than its
/// handshake and its data can be for is over (rule: strangers-cost-little).
inline void count_message(int is_ours, int, int type, void const*, std::size_t, SSL* ssl, void*) {
    static constexpr std::uint64_t messages_max = 64;  // and one more for each MiB
    static int const place = SSL_get_ex_new_index(0, nullptr, nullptr, nullptr, nullptr);
    if (is_ours != 0 || type != SSL3_RT_HANDSHAKE) return;
    auto const count = reinterpret_cast<std::uintptr_t>(SSL_get_ex_data(ssl, place)) + 1;
    SSL_set_ex_data(ssl, place, reinterpret_cast<void*>(count));
    if (messages_max + (BIO_number_read(SSL_get_rbio(ssl)) >> 20U) < count)
        SSL_set_shutdown(ssl, SSL_RECEIVED_SHUTDOWN);  // as if it had closed
}

/// A caller chooses how the two agree on a key, before it has proved anything. Other groups that
/// OpenSSL allows would cost this side a hundred times as much (CVE-2002-20001).
inline constexpr std::array<char const*, 2> cheap_groups{"X25519", "P-256"};
/// Under TLS 1.2, the curve of a client's certificate must be in the list, too.
inline constexpr std::array<char const*, 3> groups_for_client_keys{"X25519", "P-256", "P-384"};

/// Lets the context use only those of these groups that the OpenSSL at hand has: one that is made
/// for FIPS may lack X25519. False if it has none of them. (A list with a single unknown name would
/// change nothing, so that all groups were allowed.)
inline bool allow_only(std::span<char const* const> groups, SSL_CTX& context) {
    std::string known;
    for (auto const* const name : groups)
        if (SSL_CTX_set1_groups_list(&context, name) == 1)
            known += codecs::concat({known.empty() ? "" : ":", name});
    ERR_clear_error();
    return !known.empty() && SSL_CTX_set1_groups_list(&context, known.c_str()) == 1;
}

/// How this side takes part in handshakes.
inline failure set_rules(tls_files const& f, SSL_CTX& context) {
    static constexpr long certificates_bytes_max = 32L << 10U;
    if (SSL_CTX_set_min_proto_version(&context, f.mutual ? TLS1_3_VERSION : TLS1_2_VERSION) != 1)
        return openssl_failure();
    bool const checks_clients = !f.mutual && !f.authorities.empty();
    if (!(checks_clients ? allow_only(groups_for_client_keys, context)
                         : allow_only(cheap_groups, context)))
        return {errc::certificate_invalid,
                "TLS: this OpenSSL supports neither X25519 nor P-256 for key exchange; check its "
                "configuration (openssl version -d)"};
    int const demand = SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT;
    SSL_CTX_set_verify(&context, f.authorities.empty() ? SSL_VERIFY_NONE : demand, nullptr);
    SSL_CTX_set_max_cert_list(&context, certificates_bytes_max);
    // A session that is taken up again shows no certificate, so an authority that was removed would
    // still count.
    SSL_CTX_set_session_cache_mode(&context, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_options(&context, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
    SSL_CTX_set_num_tickets(&context, 0);
    SSL_CTX_set_msg_callback(&context, &count_message);
    // What a connection needs no more of its buffers is given back: most of them are idle.
    SSL_CTX_set_mode(&context, SSL_MODE_RELEASE_BUFFERS);
    return {};
}

/// From when until when a certificate and those that lead to its authority are all valid.
struct validity {
    std::chrono::sys_seconds begins;
    std::chrono::sys_seconds expires;

    explicit validity(X509 const& c)
        : begins{to_time(X509_get0_notBefore(&c))}, expires{to_time(X509_get0_notAfter(&c))} {}
    void narrow(X509 const& c) {
        validity const other{c};
        begins = std::max(begins, other.begins);
        expires = std::min(expires, other.expires);
    }
};

/// Shakes hands with itself, both as server and as client, since only that tells what others will
/// say to this certificate: to its key, its signatures and its purpose, by the security level of
/// the OpenSSL at hand. Gives the reason if they will refuse it. Its age does not count.
///
/// Between nodes both sides check the certificate, and `valid` becomes the time in which they let
/// it pass. What clients trust is not known here, so for them the chain that is sent counts.
inline std::string try_handshake(SSL_CTX& context, bool mutual, validity& valid) {
    using ssl_ptr = std::unique_ptr<SSL, openssl_free<&SSL_free>>;
    static constexpr int rounds_max = 16;  // three, unless the certificates are very long
    auto* const own = SSL_CTX_get0_certificate(&context);
    if (!mutual && X509_check_purpose(own, X509_PURPOSE_SSL_SERVER, 0) != 1)
        return X509_verify_cert_error_string(X509_V_ERR_INVALID_PURPOSE);
    std::array<BIO*, 2> wire{};
    std::array<ssl_ptr, 2> const sides{ssl_ptr{SSL_new(&context)}, ssl_ptr{SSL_new(&context)}};
    if (!sides[0] || !sides[1] || BIO_new_bio_pair(&wire[0], 0, &wire[1], 0) != 1)
        return openssl_error();
    for (std::size_t i = 0; i < 2; ++i) {
        auto* const ssl = sides[i].get();
        SSL_set_bio(ssl, wire[i], wire[i]);  // owns it
        int const of_nodes = SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT;
        SSL_set_verify(ssl, mutual ? of_nodes : SSL_VERIFY_NONE, [](int good, X509_STORE_CTX* at) {
            auto const error = X509_STORE_CTX_get_error(at);
            return good != 0 || error == X509_V_ERR_CERT_HAS_EXPIRED ||
                           error == X509_V_ERR_CERT_NOT_YET_VALID
                       ? 1
                       : 0;
        });
    }
    SSL_set_connect_state(sides[0].get());
    SSL_set_accept_state(sides[1].get());
    int done = 0;
    for (int round = 0; round < rounds_max && done < 2; ++round) {
        done = 0;
        for (auto const& side : sides) {
            ERR_clear_error();
            auto const result = SSL_do_handshake(side.get());
            if (result == 1) ++done;
            else if (SSL_get_error(side.get(), result) == SSL_ERROR_SSL) {
                auto const verdict = mutual ? SSL_get_verify_result(side.get()) : X509_V_OK;
                auto why = openssl_error();
                return verdict == X509_V_OK ? why : X509_verify_cert_error_string(verdict);
            }
        }
    }
    if (done < 2) return "a test handshake with this certificate did not complete";
    auto* const way =
        mutual ? SSL_get0_verified_chain(sides[0].get()) : SSL_get_peer_cert_chain(sides[0].get());
    for (int i = 0; i < sk_X509_num(way); ++i) valid.narrow(*sk_X509_value(way, i));
    return "";
}

}  // namespace tls_detail

}  // namespace quorate::inline v1::transports

#endif
