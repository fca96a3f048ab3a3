// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_USERS_FILE_HPP
#define QUORATE_EXAMPLE_KV_USERS_FILE_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/node/detail/text/text_file.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/port/access.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "../password_hash.hpp"
#include "../service_layer.hpp"
#include "users.hpp"

/// Who may use a server, and for what: `kv --users FILE`. The file has one user a line, as
/// `kv_ctl user` prints it: a name, a right, and the hash of the password. A '#' begins a comment.
/// A user may have several lines, and so several passwords: while a password is replaced, the old
/// one and the new one count.
namespace kv {

/// To check them all takes no longer than the answer to a wrong password.
inline constexpr std::ptrdiff_t passwords_max = 8;

/// Takes one line of the file; gives what is wrong with it.
inline std::string add_user(text_line const& line, std::vector<user>& users) {
    auto const& words = line.words;
    if (words.size() != 3 || !is_user_name(words[0]))
        return "expected a name, a right and a hash; kv_ctl user prints such a line";
    auto const may = parse_right(words[1]);
    if (!may) return in_quotes(words[1]) + " is not a right: use read, write or admin";
    if (!is_password_hash(words[2]))
        return "the password hash is incomplete or unknown to crypt(5); kv_ctl user prints a line";
    user u{words[0], *may, words[2]};
    if (std::ranges::count(users, u) != 0) return "";
    auto const same = std::ranges::find(users, u.name, &user::name);
    if (same != users.end() && same->may != u.may)
        return in_quotes(u.name) + " has another right in an earlier line: use the same in all";
    if (std::ranges::count(users, u.name, &user::name) == passwords_max)
        return in_quotes(u.name) + " has more than " + std::to_string(passwords_max) +
               " passwords: remove those that are no longer used";
    users.push_back(std::move(u));
    return "";
}

/// Gives one line that says what is wrong with the file; empty if nothing is. A file that others
/// can read is refused: with the hashes they could try passwords at home. The group may read it, as
/// the key of a certificate: so a server that is not root gets its secrets.
inline std::string read_users(std::string const& path, std::vector<user>& users) {
    std::string text;
    if (auto error = read_secret_text(path, text); !error.empty()) return error;
    for (auto const& line : lines_of(text))
        if (auto const error = add_user(line, users); !error.empty())
            return path + ", line " + std::to_string(line.number) + ": " + error;
    return users.empty()
               ? path + " names no user, so nobody could log in: add a line that kv_ctl user prints"
               : "";
}

/// What remains of `users` once their file has this text, which has a mistake: each password that
/// a line still has beside its user's name. A correct line can lower a right, but not raise it.
inline std::vector<user> still_listed(std::vector<user> const& users, std::string_view text) {
    auto const lines = lines_of(text);
    std::vector<user> kept;
    for (auto u : users) {
        auto const line = std::ranges::find_if(lines, [&](text_line const& l) {
            return std::ranges::count(l.words, u.name) != 0 &&
                   std::ranges::count(l.words, u.hash) != 0;
        });
        if (line == lines.end()) continue;
        if (std::vector<user> parsed; add_user(*line, parsed).empty())
            u.may = std::min(u.may, parsed.front().may);
        kept.push_back(std::move(u));
    }
    return kept;
}

/// Names those whose hashes are of an old method; empty if there are none.
inline std::string warn_of_old_hashes(std::vector<user> const& users) {
    std::string names;
    for (auto const& u : users)
        if (is_old_hash(u.hash)) names += (names.empty() ? "" : ", ") + u.name;
    return names.empty() ? ""
                         : "these users have password hashes of a weak, old method: " + names +
                               "; replace their lines with new ones from kv_ctl user";
}

}  // namespace kv

#endif
