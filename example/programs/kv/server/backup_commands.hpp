// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_BACKUP_COMMANDS_HPP
#define QUORATE_EXAMPLE_KV_BACKUP_COMMANDS_HPP

#include <cstddef>
#include <cstdint>
#include <functional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/service/detail/admin/backup_desk.hpp>
#include <string>
#include <string_view>
#include <utility>
#include "../protocol/resp.hpp"
#include "../service_layer.hpp"

/// The commands by which `kv_ctl backup` fetches a backup:
///
///   CLUSTER.BACKUP [INDEX-TIME]    the name of the backup with this index and time if it is still
///                                  held, otherwise of a new one
///   CLUSTER.BACKUP NAME NUMBER     a chunk's checksum and bytes; the number after the last chunk
///                                  is the head
namespace kv {

/// The memory that one request may take, with its reply.
inline constexpr std::size_t backup_bytes_max =
    quorate::snapshot_stores::chunk_bytes_default + 1024;

inline std::string chunk_reply(std::uint32_t checksum, std::string_view bytes) {
    std::string out;
    reply::array(out, 2);
    reply::integer(out, checksum);
    reply::bulk(out, bytes);
    return out;
}

inline void read_backup(backup_desk& desk, std::string_view name, std::uint64_t number,
                        std::function<void(std::string)> done) {
    auto const b = desk.find(name);
    if (!b || b->from.id.digest.chunks < number)
        return done(error_reply("ERR this server no longer has that backup: start a new one"));
    if (number == b->from.id.digest.chunks) {
        quorate::writer head;
        b->from.head.encode(head);
        return done(chunk_reply(quorate::codecs::crc32c(0, head.view()),
                                {reinterpret_cast<char const*>(head.view().data()), head.size()}));
    }
    desk.read(b, static_cast<std::uint32_t>(number),
              [done = std::move(done)](quorate::failure const& bad, backup_chunk const& c) {
                  done(bad ? error_reply("ERR " + bad.text + ": start a new backup")
                           : chunk_reply(c.checksum, c.bytes));
              });
}

/// Runs CLUSTER.BACKUP, and calls `done` with the reply, perhaps at once.
inline void run_backup(backup_desk& desk, request const& r, std::function<void(std::string)> done) {
    if (auto const number = r.size() == 3 ? parse_integer(r[2]) : std::nullopt; number >= 0)
        return read_backup(desk, r[1], static_cast<std::uint64_t>(*number), std::move(done));
    if (2 < r.size())
        return done(
            error_reply("ERR usage: CLUSTER.BACKUP [index-time], or CLUSTER.BACKUP name chunk"));
    desk.open(r.size() == 2 ? r[1] : "",
              [done = std::move(done)](quorate::failure const& bad, backup_pointer const& b) {
                  done(bad ? error_reply("TRYAGAIN " + bad.text) : bulk_reply(b->name));
              });
}

}  // namespace kv

#endif
