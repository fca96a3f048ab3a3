// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CTL_NEW_USER_HPP
#define QUORATE_EXAMPLE_KV_CTL_NEW_USER_HPP

#include <termios.h>
#include <unistd.h>
#include <csignal>
#include <cstdio>
#include <iostream>
#include <programs/kv/password_hash.hpp>
#include <programs/kv/users/users.hpp>
#include <programs/kv/users/users_file.hpp>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/node/detail/text/text_file.hpp>
#include <string>
#include <tools/quoratectl/common/ending.hpp>
#include <vector>

/// `kv_ctl user`: makes a line for the file of `kv --users`.
namespace kv_ctl {

/// The first line of the input, without what a program that saved it has added; empty if that is no
/// text. A terminal does not show what is typed, and is told what is wanted.
inline std::string read_secret(std::string const& prompt) {
    static ::termios before{};
    bool const is_terminal = ::tcgetattr(STDIN_FILENO, &before) == 0;
    auto quiet = before;
    quiet.c_lflag &= ~static_cast<::tcflag_t>(ECHO);
    if (is_terminal) {
        // Ctrl-C must not leave a terminal that shows nothing.
        std::signal(SIGINT, [](int signal) {
            ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &before);
            std::signal(signal, SIG_DFL);
            std::raise(signal);
        });
        // This drops what was typed, so whoever waits for the question types after it.
        ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &quiet);
        std::fputs(prompt.c_str(), stderr);
    }
    std::string line;
    std::getline(std::cin, line);
    // There a line end has two bytes, so the first line is found only after the text is decoded.
    if (quorate::service::is_utf16(line))
        line.append("\n").append(std::istreambuf_iterator<char>{std::cin}, {});
    if (is_terminal) {
        ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &before);
        std::signal(SIGINT, SIG_DFL);
        std::fputc('\n', stderr);
    }
    return quorate::service::make_plain(line).empty() ? line.substr(0, line.find('\n')) : "";
}

/// The words of the command are `user NAME RIGHT`. The result is the line.
inline quoratectl::ending new_user(std::vector<std::string> const& words) {
    constexpr auto wrong = quoratectl::exit_code::wrong_arguments;
    if (words.size() != 3 || !quorate::service::is_user_name(words[1]) ||
        !quorate::service::parse_right(words[2]))
        return fail(wrong, "usage: user NAME RIGHT, where RIGHT is read, write or admin");
    auto const password = read_secret("Password of " + words[1] + ": ");
    if (::isatty(STDIN_FILENO) == 1 && read_secret("Repeat the password: ") != password)
        return fail(wrong, "the passwords do not match");
    auto const hash = password.empty() ? "" : kv::hash_password(password);
    if (hash.empty()) return fail(wrong, "a password must have 1 to 511 bytes, and no zero byte");
    if (auto const odd = quorate::service::name_odd_character(password); !odd.empty())
        std::fprintf(stderr,
                     "kv_ctl: this password has %s in it, which must also be sent to log in\n",
                     odd.c_str());
    return {.text = words[1] + " " + words[2] + " " + hash};
}

}  // namespace kv_ctl

#endif
