// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_LOG_IN_HPP
#define QUORATE_EXAMPLE_KV_LOG_IN_HPP

#include <cstddef>
#include <memory>
#include <optional>
#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <utility>
#include "../protocol/client_commands.hpp"
#include "../protocol/resp.hpp"
#include "../service_layer.hpp"
#include "users.hpp"

/// AUTH, and HELLO, which may contain it. The errors have Redis's own words.
namespace kv {

/// A password that a client gives, and what is to be done if it is right.
struct login {
    std::string user;
    std::string password;
    request then;
};

/// Takes user and password out of `AUTH [user] password` or `HELLO version AUTH user password`, and
/// leaves the rest of the request.
inline std::optional<login> take_login(request& r) {
    if (same_word(r[0], "AUTH")) {
        login l{r.size() == 2 ? "default" : std::move(r[1]), std::move(r.back()), {}};
        r.resize(1);
        return l;
    }
    for (std::size_t i = 2; i + 2 < r.size(); i += 2) {
        if (!same_word(r[i], "AUTH")) continue;
        login l{std::move(r[i + 1]), std::move(r[i + 2]), {}};
        auto const at = r.begin() + static_cast<std::ptrdiff_t>(i);
        r.erase(at, at + 3);
        return l;
    }
    return std::nullopt;
}

/// The reply to AUTH or HELLO of a client that has logged in.
inline std::string greet(client_state& c, request const& r) {
    if (same_word(r[0], "AUTH")) return simple_reply("OK");
    std::string out;
    commands::hello(c, r, out);
    return out;
}

/// Ends a login. `who` is null if the password was wrong.
inline std::string end_login(client_state& c, std::shared_ptr<account const> who,
                             request const& then) {
    if (!who) return error_reply("WRONGPASS invalid username-password pair or user is disabled.");
    c.may = who->who.may;
    c.user = std::move(who);
    return greet(c, then);
}

inline constexpr char const* hello_needs_login =
    "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO "
    "<proto> "
    "AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol "
    "version at the same time";
/// A password that is accepted but not checked would make its user feel safe.
inline constexpr char const* no_users =
    "ERR AUTH <password> called without any password configured for the default user. Are you sure "
    "your configuration is correct?";

}  // namespace kv

#endif
