// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_OFFLINE_RESULTS_FILE_HPP
#define QUORATE_SERVICE_DETAIL_OFFLINE_RESULTS_FILE_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <quorate/codec.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/node/rehearsal.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The file of `--save-results` and `--compare-results`; doc/contributing/formats/results.md has
/// its format.
namespace quorate::inline v1::service {

/// What a program did with a log.
struct saved_results {
    cluster_id cluster;
    log_id last;  ///< the last entry of that log
    rehearsal checksums;

    static constexpr std::string_view magic = "quorate results\n";
    std::uint64_t commands() const { return checksums.results.size(); }
    bool is_sorted() const {
        return std::ranges::is_sorted(checksums.states, {}, &rehearsal::step::at);
    }
};

/// The file's body is a `saved_results`, or a type with the same functions and a `magic` of the
/// same length.
struct results_format {
    static constexpr std::uint32_t version = 1;
    /// The magic, the version, the checksum of the body, and its length.
    static constexpr std::size_t head_bytes = saved_results::magic.size() + 16;
};

/// Writes and syncs the file, in place of any with that name. Blocks. Errors: store_*.
template <class Results>
failure write_results(std::string const& path, Results const& results) {
    auto const body = quorate::encode_value(results);
    writer head;
    head.bytes(std::as_bytes(std::span{Results::magic}));
    head.u32(results_format::version);
    head.u32(codecs::crc32c(0, body));
    head.u64(body.size());
    std::array<bytes_view, 2> const parts{head.view(), body};
    log_stores::system_files files;
    log_stores::system_files::file file;
    static_cast<void>(files.remove(path));
    if (auto f = files.open(path, log_stores::file_mode::create, file)) return f;
    if (auto f = files.write(file, 0, parts)) return f;
    return files.sync(file);
}

/// Blocks. Errors: store_foreign (another kind of file), store_version, store_corrupt, store_io.
template <class Results>
failure read_results(std::string const& path, Results& out) {
    log_stores::system_files files;
    log_stores::system_files::file file;
    std::array<std::byte, results_format::head_bytes> head{};
    std::uint64_t size = 0;
    std::size_t got = 0;
    if (auto f = files.open(path, log_stores::file_mode::read, file)) return f;
    if (auto f = files.size(file, size)) return f;
    if (auto f = files.read(file, 0, head, got)) return f;
    auto const damaged = [&] {
        return failure{errc::store_corrupt,
                       path +
                           " is damaged, truncated or was converted as text; copy it as a binary "
                           "file, or write it again with --save-results"};
    };
    auto const magic = std::as_bytes(std::span{Results::magic});
    // A conversion of line ends changes only the last byte of the magic.
    if (!std::equal(magic.begin(), magic.end() - 1, head.begin()))
        return {errc::store_foreign,
                path + " was not written by --save-results; name the file that the old program " +
                    "wrote with that flag"};
    if (got < head.size() || head[magic.size() - 1] != magic.back()) return damaged();
    reader fields{bytes_view{head}.subspan(magic.size())};
    if (fields.u32() != results_format::version)
        return {errc::store_version,
                path + " has a format that this program does not know; save the results with " +
                    "this program, and compare them with the other one"};
    auto const checksum = fields.u32();
    if (fields.u64() != size - head.size()) return damaged();
    std::vector<std::byte> body(static_cast<std::size_t>(size - head.size()));
    if (auto f = files.read(file, head.size(), body, got)) return f;
    if (codecs::crc32c(0, body) != checksum || !quorate::decode_value(body, out)) return damaged();
    return out.is_sorted() ? failure{} : damaged();
}

}  // namespace quorate::inline v1::service

#endif
