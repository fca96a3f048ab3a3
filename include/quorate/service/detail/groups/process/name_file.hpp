// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_NAME_FILE_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_NAME_FILE_HPP

#include <fstream>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/node/detail/text/text_file.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <string>

/// A host's log keeps only a hash of `--name`. The file `name` has the text, for error messages
/// alone, so it is not synced, and may be missing. The functions block.
namespace quorate::inline v1::service {

/// Empty if the file is missing or incomplete.
[[gnu::cold]] inline std::string read_host_name(std::string const& directory) {
    std::string text;
    if (!read_text(directory + "/name", text).empty() || !text.ends_with('\n')) return "";
    return std::string{as_typed(text)};
}

/// Precondition: the log in this directory has accepted the name.
[[gnu::cold]] inline void write_host_name(std::string const& directory, std::string const& name) {
    if (read_host_name(directory) == name) return;
    std::ofstream{codecs::to_path(directory + "/name"), std::ios::binary} << name << '\n';
}

/// What to append to the error of a host with this name; empty if the name is not in doubt.
/// `is_foreign` means that the log belongs to another host.
[[gnu::cold]] inline std::string host_name_advice(std::string const& directory,
                                                  std::string const& name, bool is_foreign) {
    auto const stored = read_host_name(directory);
    if (stored == name || (stored.empty() && !is_foreign)) return "";
    if (stored.empty()) return "; --name is " + in_quotes(name);
    return codecs::concat({"; --name is ", in_quotes(name), ", but the directory keeps the name ",
                           in_quotes(stored), " for life: give that name"});
}

}  // namespace quorate::inline v1::service

#endif
