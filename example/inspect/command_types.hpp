// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_INSPECT_COMMAND_TYPES_HPP
#define QUORATE_EXAMPLE_INSPECT_COMMAND_TYPES_HPP

#include <cstddef>
#include <quorate/driver/type_record.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/snapshot_stores/file_source.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace inspect {

/// The types that the commands of a directory were written with. Empty if it has no intact record
/// of them, as after an earlier release.
inline std::vector<quorate::driver::recorded_types::alternative> command_types(
    std::string const& directory, quorate::incarnation store) {
    constexpr std::size_t bytes_max = 1U << 20U;
    quorate::log_stores::system_files files;
    quorate::log_stores::system_files::file file;
    std::vector<std::byte> bytes;
    if (files.open(directory + "/command_types", quorate::log_stores::file_mode::read, file) ||
        quorate::snapshot_stores::read_part(files, file, 0, bytes_max, bytes))
        return {};
    auto record = quorate::driver::recorded_types_from(bytes);
    if (!record || record->store != store) return {};
    return std::move(record->alternatives);
}

}  // namespace inspect

#endif
