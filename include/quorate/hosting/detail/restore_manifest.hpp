// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_RESTORE_MANIFEST_HPP
#define QUORATE_HOSTING_DETAIL_RESTORE_MANIFEST_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/group_set.hpp>
#include <quorate/log_stores/files.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::hosting {

/// What each host that shares a restore knows of the whole (doc/contributing/formats/host.md). It
/// has its own file, which earlier releases ignore.
struct restore_manifest {
    std::uint32_t backup = 0;                ///< a checksum of the selected groups and their states
    std::vector<node_id> hosts{};            ///< that share the restore, ascending
    std::vector<group_set::range> groups{};  ///< of all shares
};

/// Writes the manifest durably to a directory that has none. Blocks. Errors: store_*.
template <class Files>
failure write_manifest(Files files, std::string const& directory, restore_manifest const& m) {
    writer out;
    out.bytes(quorate::encode_value(m));
    out.u32(codecs::crc32c(0, out.view()));
    bytes_view const parts[] = {out.view()};
    typename Files::file file;
    auto bad = files.open(directory + "/manifest", log_stores::file_mode::create, file);
    if (!bad) bad = files.write(file, 0, parts);
    if (!bad) bad = files.sync(file);
    return bad ? bad : files.sync_directory(directory);
}

/// Leaves `out` empty if the directory has no manifest. Blocks. Errors: store_*.
template <class Files>
failure read_manifest(Files files, std::string const& directory,
                      std::optional<restore_manifest>& out) {
    constexpr std::uint64_t bytes_max = 128U << 20U;
    std::vector<std::string> names;
    auto bad = files.list(directory, names);
    if (bad.code == errc::store_not_found) return {};  // the log may be in memory
    if (bad || std::ranges::count(names, "manifest") == 0) return bad;
    auto const path = directory + "/manifest";
    typename Files::file file;
    std::uint64_t size = 0;
    bad = files.open(path, log_stores::file_mode::read, file);
    if (!bad) bad = files.size(file, size);
    std::vector<std::byte> buffer(size <= bytes_max ? static_cast<std::size_t>(size) : 0);
    std::size_t got = 0;
    if (!bad) bad = files.read(file, 0, buffer, got);
    if (bad) return bad;
    bytes_view const bytes{buffer.data(), got};
    if (4 < got && reader{bytes.last(4)}.u32() == codecs::crc32c(0, bytes.first(got - 4)))
        out = quorate::decode_value<restore_manifest>(bytes.first(got - 4));
    if (out) return {};
    return {errc::store_corrupt,
            path + ": the file is damaged; copy it from another restored host, or remove it"};
}

}  // namespace quorate::inline v1::hosting

#endif
