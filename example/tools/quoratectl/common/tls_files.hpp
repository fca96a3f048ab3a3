// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_TLS_FILES_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_TLS_FILES_HPP

#include <quorate/client_tls.hpp>
#include <string>
#include <utility>

namespace quoratectl {

/// Reads the files of --cacert, --cert and --key, and asks for the password of an encrypted key.
/// The result is empty without `authorities`. Its `problem` names the flag of the file.
inline quorate::service::any_client_tls read_tls_files(std::string const& authorities,
                                                       std::string const& certificate,
                                                       std::string const& key) {
    if (authorities.empty()) return {};
    quorate::client_tls tls{authorities, certificate, key, quorate::client_tls::mode::interactive};
    // The library begins an error with the role of the file, but the user knows its flag.
    auto& text = tls.problem.text;
    for (auto const& [role, flag] :
         {std::pair{"authorities ", "--cacert"}, {"certificate ", "--cert"}, {"key ", "--key"}})
        if (text.starts_with(role)) text.replace(0, text.find(' '), flag);
    return {tls.problem, tls.begin_session};
}

}  // namespace quoratectl

#endif
