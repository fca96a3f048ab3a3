// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TLS_CERTIFICATE_HPP
#define QUORATE_TRANSPORTS_DETAIL_TLS_CERTIFICATE_HPP

#include <openssl/asn1.h>
#include <openssl/bio.h>
#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstring>
#include <ctime>
#include <memory>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <string>
#include <string_view>
#include <vector>

/// What a certificate says, and how reports name it. It may be a stranger's, so no text of it is
/// shown with control characters (rule: strangers-cost-little).
namespace quorate::inline v1::transports {

/// Owns what OpenSSL gave, and gives it back with `Free`.
template <auto Free>
struct openssl_free {
    template <class T>
    void operator()(T* p) const {
        Free(p);
    }
};
using certificate_ptr = std::unique_ptr<X509, openssl_free<&X509_free>>;
using bio_ptr = std::unique_ptr<BIO, openssl_free<&BIO_free_all>>;

/// Why the last call to OpenSSL failed, in its words. It keeps such words for each thread, and this
/// clears them.
inline std::string openssl_error() {
    auto const code = ERR_get_error();
    ERR_clear_error();
    if (ERR_SYSTEM_ERROR(code)) return std::strerror(ERR_GET_REASON(code));
    auto const* const reason = ERR_reason_error_string(code);
    return reason ? reason : "unknown OpenSSL error";
}

/// The same as a failure, for a call that does not depend on the user's files.
inline failure openssl_failure() {
    return {errc::certificate_invalid,
            "cannot set up TLS: " + openssl_error() + "; check the installation of OpenSSL"};
}

/// The bytes of a string in a certificate.
inline std::string text_of(ASN1_STRING const* text) {
#if OPENSSL_VERSION_PREREQ(4, 1)
    std::size_t const size = ASN1_STRING_get_length(text);
#else
    auto const size = static_cast<std::size_t>(ASN1_STRING_length(text));
#endif
    return {reinterpret_cast<char const*>(ASN1_STRING_get0_data(text)), size};
}

/// The alternative names of a certificate (subjectAltName) of one type: GEN_URI, GEN_DNS,
/// GEN_EMAIL, or GEN_IPADD, which gives 4 or 16 bytes. A text with a zero byte is left out: it
/// would look like another one that ends there.
inline std::vector<std::string> alternative_names(X509 const& c, int type) {
    std::vector<std::string> all;
    std::unique_ptr<GENERAL_NAMES, openssl_free<&GENERAL_NAMES_free>> const names{
        static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(&c, NID_subject_alt_name, nullptr, nullptr))};
    for (int i = 0; names && i < sk_GENERAL_NAME_num(names.get()); ++i) {
        auto const* const name = sk_GENERAL_NAME_value(names.get(), i);
        if (name->type != type) continue;
        auto text = text_of(type == GEN_IPADD ? name->d.ip : name->d.ia5);
        if (type == GEN_IPADD || text.find('\0') == std::string::npos)
            all.push_back(std::move(text));
    }
    return all;
}
inline std::vector<std::string> uris_of(X509 const& c) { return alternative_names(c, GEN_URI); }

/// The names by which an access file can refer to a client's certificate: its common name in UTF-8,
/// and its DNS names, e-mail addresses and URIs.
inline std::vector<std::string> client_names_of(X509 const& c) {
    std::vector<std::string> all;
    auto const* const subject = X509_get_subject_name(&c);
    if (int const at = X509_NAME_get_index_by_NID(subject, NID_commonName, -1); at >= 0) {
        unsigned char* text = nullptr;
        int const size =
            ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, at)));
        if (size > 0) all.emplace_back(text, text + size);
        OPENSSL_free(text);
    }
    for (int const type : {GEN_DNS, GEN_EMAIL, GEN_URI})
        for (auto& name : alternative_names(c, type)) all.push_back(std::move(name));
    return all;
}

/// Does the certificate name that node, as "quorate://CLUSTER/ID" or "quorate://any/ID"? As long as
/// the cluster is not known, it may be any (rule: certificates-name-nodes).
inline bool names_node(X509 const& c, peer_claim const& claim) {
    static constexpr std::string_view scheme = "quorate://";
    auto const all = uris_of(c);
    return std::ranges::any_of(all, [&](std::string_view uri) {
        if (!uri.starts_with(scheme)) return false;
        uri.remove_prefix(scheme.size());
        auto const cluster = uri.substr(0, uri.find('/'));
        if (uri != codecs::concat({cluster, "/", claim.node.value})) return false;
        return cluster == "any" || !claim.cluster || cluster == to_text(claim.cluster);
    });
}
/// Whether a certificate is that of a node. Give your own function if yours name nodes otherwise.
using tls_names = bool (*)(X509 const&, peer_claim const&);

/// In seconds, since "never" is the year 9999 (RFC 5280, 4.1.2.5): the nanoseconds of the system's
/// clock end in 2262.
inline std::chrono::sys_seconds to_time(ASN1_TIME const* t) {
    std::tm at{};
    if (ASN1_TIME_to_tm(t, &at) != 1) return {};
    std::chrono::sys_days const day{std::chrono::year{at.tm_year + 1900} / (at.tm_mon + 1) /
                                    at.tm_mday};
    return day + std::chrono::hours{at.tm_hour} + std::chrono::minutes{at.tm_min} +
           std::chrono::seconds{at.tm_sec};
}

/// "2026-12-31", in UTC.
inline std::string to_date(std::chrono::sys_seconds at, char const* format = "%F") {
    std::time_t const seconds = at.time_since_epoch().count();
    std::tm parts{};
    char text[32]{};
    if (!OPENSSL_gmtime(&seconds, &parts) || std::strftime(text, sizeof(text), format, &parts) == 0)
        return "an unknown date";
    return text;
}
/// "2026-12-31 23:59:59 UTC".
inline std::string to_moment(std::chrono::sys_seconds at) { return to_date(at, "%F %T UTC"); }

/// As reports name a certificate: "'CN = node-1' (quorate://any/1; valid until 2026-12-31)".
inline std::string describe(X509 const& c) {
    static constexpr std::size_t shown_max = 200;
    bio_ptr const out{BIO_new(BIO_s_mem())};
    if (!out) return "a certificate";
    X509_NAME_print_ex(out.get(), X509_get_subject_name(&c), 0, XN_FLAG_ONELINE);
    char* text = nullptr;
    auto const size = static_cast<std::size_t>(BIO_get_mem_data(out.get(), &text));
    std::string names;
    for (auto const& uri : uris_of(c)) names += uri + "; ";
    auto const subject = std::string_view{text, size}.substr(0, shown_max);
    return codecs::concat({"'", printable(subject), "' (",
                           printable(std::string_view{names}.substr(0, shown_max)), "valid until ",
                           to_date(to_time(X509_get0_notAfter(&c))), ")"});
}

}  // namespace quorate::inline v1::transports

#endif
