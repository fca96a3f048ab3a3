// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_UNUSED_FLAGS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_UNUSED_FLAGS_HPP

#include <algorithm>
#include <cstdio>
#include <quorate/detail/concat.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <span>
#include <string>
#include <string_view>

namespace quoratectl {

/// Tells the user of a tool which flags it ignores. An error instead would break released scripts.
struct unused_flags {
    std::string_view program;
    std::span<std::string const> arguments;

    /// Prints a line to standard error for each flag of the comma-separated list that was given.
    /// `when` ends the line, such as "with --run".
    void warn(std::string_view flags, std::string_view when) const {
        for (auto const flag : quorate::service::split_list(flags)) {
            auto const names_it = [flag](std::string_view word) {
                return word.substr(0, word.find('=')) == flag;
            };
            if (std::ranges::none_of(arguments, names_it)) continue;
            auto const line = quorate::codecs::concat(
                {program, ": warning: ", flag, " has no effect ", when, "\n"});
            std::fputs(line.c_str(), stderr);
        }
    }
};

}  // namespace quoratectl

#endif
