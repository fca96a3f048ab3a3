// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_CATALOG_FILE_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_CATALOG_FILE_HPP

#include <cstddef>
#include <filesystem>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/service/detail/groups/catalog/payloads.hpp>
#include <span>
#include <string>
#include <vector>
#include "../common/seen_server.hpp"

/// The file of a catalog's backup. Only hosts look inside it.
namespace quoratectl {

/// The file gets its name only when it is complete and durable.
inline quorate::failure write_catalog_file(std::string const& path, std::string const& bytes) {
    quorate::log_stores::system_files files;
    quorate::log_stores::system_files::file file;
    auto const part = path + ".part";
    quorate::bytes_view const all = std::as_bytes(std::span{bytes});
    (void)files.remove(part);  // of an interrupted run
    auto bad = files.open(part, quorate::log_stores::file_mode::create, file);
    if (!bad) bad = files.write(file, 0, {&all, 1});
    if (!bad) bad = files.sync(file);
    if (!bad) bad = files.rename(part, path);
    auto const above = std::filesystem::path{path}.parent_path();
    if (!bad) return files.sync_directory(above.empty() ? "." : above.string());
    (void)files.remove(part);
    return bad;
}

inline quorate::failure read_catalog_file(std::string const& path, std::vector<std::byte>& bytes) {
    std::error_code ec;
    auto const size = std::filesystem::file_size(path, ec);
    if (ec || size == 0 || service::payloads::catalog_backup_bytes_max < size)
        return {quorate::errc::store_corrupt, path + ": " +
                                                  (ec          ? ec.message()
                                                   : size == 0 ? "the file is empty"
                                                               : "the file is too large") +
                                                  "; give a file from 'quoratectl catalog backup'"};
    quorate::log_stores::system_files files;
    quorate::log_stores::system_files::file file;
    if (auto bad = files.open(path, quorate::log_stores::file_mode::read, file)) return bad;
    bytes.resize(static_cast<std::size_t>(size));
    std::size_t got = 0;
    auto bad = files.read(file, 0, bytes, got);
    bytes.resize(got);
    return bad;
}

}  // namespace quoratectl

#endif
