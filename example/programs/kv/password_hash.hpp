// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_PASSWORD_HASH_HPP
#define QUORATE_EXAMPLE_KV_PASSWORD_HASH_HPP

#include <crypt.h>
#include <algorithm>
#include <array>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

/// Passwords as the system hashes those of its own users: crypt(3), which comes with the C library.
/// A hash names its method, its cost and its salt, so older hashes stay good when the defaults
/// change.
namespace kv {

/// yescrypt takes 16 MiB of memory and some 50 ms for each try, so that nobody who has stolen the
/// hashes can try many passwords.
inline constexpr char const* best_method = "$y$";

/// Whether its method is one that crypt(3) still checks and makes no new hashes with: whoever
/// steals such a hash can try many passwords.
inline bool is_old_hash(std::string const& hash) {
    return ::crypt_checksalt(hash.c_str()) == CRYPT_SALT_METHOD_LEGACY;
}

/// Whether it is as long as its method makes it. One that was copied in part fits no password, and
/// nobody would see why.
inline bool is_whole(std::string_view hash) {
    struct method {
        std::string_view prefix;
        std::size_t size;  ///< behind the last '$'
    };
    constexpr method methods[] = {{"$y$", 43},   {"$gy$", 43}, {"$7$", 43}, {"$6$", 86},
                                  {"$5$", 43},   {"$2", 53},   {"$1$", 22}, {"$md5", 22},
                                  {"$sha1", 28}, {"$3$", 32},  {"_", 20},   {"", 13}};
    auto const* const its =
        std::ranges::find_if(methods, [&](method const& m) { return hash.starts_with(m.prefix); });
    return hash.size() - (hash.rfind('$') + 1) == its->size;
}

/// Whether crypt(3) can check a password against it.
inline bool is_password_hash(std::string const& hash) {
    bool const is_known = ::crypt_checksalt(hash.c_str()) == CRYPT_SALT_OK || is_old_hash(hash);
    return is_known && is_whole(hash);
}

/// Empty if it cannot be hashed: a password has at most 511 bytes, and no zero byte.
inline std::string hash_with(std::string const& password, std::string const& setting) {
    if (password.find('\0') != std::string::npos) return "";
    auto const memory = std::make_unique<::crypt_data>();
    auto const* const hash = ::crypt_r(password.c_str(), setting.c_str(), memory.get());
    return hash && *hash != '*' ? hash : "";
}

/// With a salt of its own. `cost`: 0 is the method's default.
inline std::string hash_password(std::string const& password, char const* method = best_method,
                                 unsigned long cost = 0) {
    std::array<char, CRYPT_GENSALT_OUTPUT_SIZE> setting{};
    auto const size = static_cast<int>(setting.size());
    if (!::crypt_gensalt_rn(method, cost, nullptr, 0, setting.data(), size)) return "";
    return hash_with(password, setting.data());
}

inline bool is_password(std::string const& password, std::string const& hash) {
    return !hash.empty() && hash_with(password, hash) == hash;
}

}  // namespace kv

#endif
