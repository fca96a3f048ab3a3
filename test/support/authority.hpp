// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_AUTHORITY_HPP
#define QUORATE_TEST_SUPPORT_AUTHORITY_HPP

#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>
#include <quorate/transports/detail/tls_certificate.hpp>
#include <quorate/transports/tls_credentials.hpp>
#include <stdexcept>
#include <string>
#include <support/temporary_directory.hpp>

namespace tls_test {

/// An authority for certificates, made by the script that users have, with files that are gone with
/// this object.
class authority {
public:
    /// The files of a new certificate that is valid for so many days; negative: it ended then.
    quorate::transports::tls_files make(std::string const& name, std::string const& subjects,
                                        int days = 90) const {
        auto const command = std::string{"'" QUORATE_TEST_DIR "/../example/certificates' "} +
                             directory_.path() + " " + name + " " + subjects + " " +
                             std::to_string(days);
        if (std::system(command.c_str()) != 0) throw std::runtime_error{command};
        return {path(name + ".crt"), path(name + ".key"), path("authority.crt")};
    }
    quorate::transports::tls_files of_node(std::uint64_t id, int days = 90) const {
        auto const number = std::to_string(id);
        return make("node-" + number, "URI:quorate://any/" + number, days);
    }
    /// Signs that certificate again, as one that is valid for so many seconds more.
    void let_expire(std::string const& name, long seconds) const {
        sign_again(name, [&](X509& c) { X509_gmtime_adj(X509_getm_notAfter(&c), seconds); });
    }
    /// Likewise, as one that becomes valid in so many seconds.
    void let_begin(std::string const& name, long seconds) const {
        sign_again(name, [&](X509& c) { X509_gmtime_adj(X509_getm_notBefore(&c), seconds); });
    }
    /// Runs `openssl WORDS` where the files are.
    void openssl(std::string const& words) const {
        auto const command = "cd '" + directory_.path() + "' && openssl " + words + " 2>log";
        if (std::system(command.c_str()) != 0) throw std::runtime_error{command};
    }
    std::string path(std::string const& file) const { return directory_.path() + "/" + file; }

private:
    template <class Change>
    void sign_again(std::string const& name, Change change) const {
        using namespace quorate::transports;
        auto const open = [&](std::string const& file, char const* how) {
            return bio_ptr{BIO_new_file(path(file).c_str(), how)};
        };
        certificate_ptr const c{
            PEM_read_bio_X509(open(name + ".crt", "r").get(), nullptr, nullptr, nullptr)};
        key_ptr const key{
            PEM_read_bio_PrivateKey(open("authority.key", "r").get(), nullptr, nullptr, nullptr)};
        if (!c || !key) throw std::runtime_error{name + ".crt cannot be read"};
        change(*c);
        if (X509_sign(c.get(), key.get(), EVP_sha256()) == 0 ||
            PEM_write_bio_X509(open(name + ".crt", "w").get(), c.get()) != 1)
            throw std::runtime_error{name + ".crt cannot be signed"};
    }

    wal_test::temporary_directory directory_;
};

/// What `from` has is written to `to`, or behind what stands there.
inline void copy_file(std::string const& from, std::string const& to, bool behind = false) {
    std::ifstream const in{from};
    std::ofstream{to, behind ? std::ios::app : std::ios::trunc} << in.rdbuf();
}

}  // namespace tls_test

#endif
