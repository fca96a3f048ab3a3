// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TLS_PEM_HPP
#define QUORATE_TRANSPORTS_DETAIL_TLS_PEM_HPP

#include <openssl/bio.h>
#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <algorithm>
#include <array>
#include <cstddef>
#include <memory>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/transports/detail/tls_certificate.hpp>
#include <string>
#include <string_view>
#include <vector>

/// Reads the certificates and keys of a file, as people and their tools write it: with a byte order
/// mark, with the line ends of Windows, with text between the blocks, and in any order.
namespace quorate::inline v1::transports {

using key_ptr = std::unique_ptr<EVP_PKEY, openssl_free<&EVP_PKEY_free>>;

/// Says what is wrong with that file, after `what` it is for.
inline failure bad_tls_file(std::string_view what, std::string_view file, std::string_view why) {
    return {errc::certificate_invalid, codecs::concat({what, " ", file, ": ", why})};
}

namespace tls_detail {

/// One block of a file: what stands between its BEGIN and its END. Its bytes may be a key, so they
/// are overwritten in the end.
struct pem_block {
    pem_block() = default;
    pem_block(pem_block const&) = delete;
    pem_block& operator=(pem_block const&) = delete;
    ~pem_block() {
        OPENSSL_free(name);
        OPENSSL_free(header);
        if (bytes) OPENSSL_clear_free(bytes, static_cast<std::size_t>(size));
    }
    bool is_encrypted() const {
        return std::string_view{name}.starts_with("ENCRYPTED") ||
               std::string_view{header}.find("ENCRYPTED") != std::string_view::npos;
    }

    char* name = nullptr;
    char* header = nullptr;
    unsigned char* bytes = nullptr;
    long size = 0;
};

/// Copies the ASCII text of a file, and gives the reason if that fails. PEM is ASCII: what is not,
/// such as a byte order mark or the zero bytes of UTF-16, would have the block behind it passed
/// over in silence.
inline std::string copy_text(std::string const& file, BIO& into) {
    static constexpr std::size_t bytes_max = std::size_t{16} << 20U;
    // The second letter keeps the file from child processes.
#ifdef _WIN32
    bio_ptr const in{BIO_new_file(file.c_str(), "rN")};
#else
    bio_ptr const in{BIO_new_file(file.c_str(), "re")};
#endif
    if (!in) return openssl_error();
    std::array<char, 4096> part{};
    std::size_t all = 0;
    int size = 0;
    while (all < bytes_max && (size = BIO_read(in.get(), part.data(), part.size())) > 0) {
        all += static_cast<std::size_t>(size);
        auto* const end = std::remove_if(part.data(), part.data() + size,
                                         [](char c) { return c == 0 || (c & 0x80) != 0; });
        BIO_write(&into, part.data(), static_cast<int>(end - part.data()));
    }
    OPENSSL_cleanse(part.data(), part.size());  // it may have been a key
    if (size < 0) return openssl_error();
    return all < bytes_max ? "" : "the file is too large for a PEM file; check its path";
}

/// Calls `take(block)` for each block, until that gives a reason against the file. Gives the
/// reason, or an empty text.
template <class Take>
std::string read_pem(std::string const& file, Take take) {
    ERR_clear_error();
    bio_ptr const text{BIO_new(BIO_s_mem())};  // overwrites its bytes in the end
    if (!text) return openssl_error();
    if (auto why = copy_text(file, *text); !why.empty()) return why;
    while (true) {
        pem_block b;
        if (PEM_read_bio(text.get(), &b.name, &b.header, &b.bytes, &b.size) != 1) break;
        if (auto why = take(b); !why.empty()) return why;
    }
    bool const is_end = ERR_GET_REASON(ERR_peek_error()) == PEM_R_NO_START_LINE;
    auto why = openssl_error();
    return is_end ? "" : why;
}

}  // namespace tls_detail

/// Reads all certificates of a file into `into`. `what` the file is for begins the failure.
inline failure read_certificates(std::string_view what, std::string const& file,
                                 std::vector<certificate_ptr>& into) {
    auto why = tls_detail::read_pem(file, [&](tls_detail::pem_block const& b) -> std::string {
        if (!std::string_view{b.name}.ends_with("CERTIFICATE")) return "";
        auto const* at = b.bytes;
        into.emplace_back(d2i_X509_AUX(nullptr, &at, b.size));
        return into.back() ? ""
                           : codecs::concat({"certificate ", into.size(),
                                             " in the file is damaged: ", openssl_error()});
    });
    if (why.empty() && into.empty())
        why = "the file contains no PEM certificate (-----BEGIN CERTIFICATE-----)";
    return why.empty() ? failure{} : bad_tls_file(what, file, why);
}

/// Reads all private keys of a file into `into`.
inline failure read_keys(std::string const& file, std::vector<key_ptr>& into) {
    auto why = tls_detail::read_pem(file, [&](tls_detail::pem_block const& b) -> std::string {
        if (!std::string_view{b.name}.ends_with("PRIVATE KEY")) return "";
        if (b.is_encrypted())
            return "the key is protected by a password, which is not supported; remove it with: "
                   "openssl pkey -in FILE -out NEW";
        auto const* at = b.bytes;
        into.emplace_back(d2i_AutoPrivateKey(nullptr, &at, b.size));
        return into.back() ? "" : "the key is damaged: " + openssl_error();
    });
    if (why.empty() && into.empty())
        why = "the file contains no PEM private key (-----BEGIN PRIVATE KEY-----)";
    return why.empty() ? failure{} : bad_tls_file("key", file, why);
}

}  // namespace quorate::inline v1::transports

#endif
