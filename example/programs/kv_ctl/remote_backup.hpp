// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CTL_REMOTE_BACKUP_HPP
#define QUORATE_EXAMPLE_KV_CTL_REMOTE_BACKUP_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <optional>
#include <programs/kv_client/redis_connection.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <string>
#include <utility>

namespace kv_ctl {

/// A backup that a server holds (kv/server/backup_commands.hpp), read as if it were a file.
class remote_backup {
public:
    explicit remote_backup(kv_client::redis_connection c) : connection_{std::move(c)} {}

    /// Begins with this backup (INDEX-TIME), if the server still holds it, or with a new one.
    quorate::failure open(std::string const& begun) {
        auto const name = connection_.call({"CLUSTER.BACKUP", begun});
        if (!name || name->type == '-') return refused(name);
        auto const id = quorate::snapshot_stores::parse_file_name(name->text);
        if (!id)
            return {quorate::errc::store_corrupt,
                    "the server sent an invalid backup name; check its version"};
        id_ = *id;
        name_ = name->text;
        quorate::snapshot_chunk head;
        if (!connection_.send({"CLUSTER.BACKUP", name_, std::to_string(id_.digest.chunks)}))
            return refused({});
        if (auto f = receive(id_.digest.chunks, head)) return f;
        quorate::reader in{head.bytes};
        auto decoded = quorate::snapshot_head::decode(in);
        if (!decoded)
            return {quorate::errc::store_corrupt,
                    "the server sent a backup with a damaged header; try again"};
        head_ = std::move(*decoded);
        return {};
    }

    /// The connection broke, or the server was silent for too long. It may still hold the backup.
    bool is_cut_off() const { return is_cut_off_; }
    /// The server cannot take a backup now, but may in a moment.
    bool is_temporary() const { return is_temporary_; }

    quorate::snapshot_id const& id() const { return id_; }
    quorate::snapshot_head const& head() const { return head_; }
    /// Several chunks are asked for ahead. Otherwise a slow network would carry one each round
    /// trip.
    quorate::failure read(std::uint32_t number, quorate::snapshot_chunk& out) {
        constexpr std::uint32_t ahead = 4;
        asked_ = std::max(asked_, number);
        for (; asked_ < std::min(number + ahead, id_.digest.chunks); ++asked_)
            if (!connection_.send({"CLUSTER.BACKUP", name_, std::to_string(asked_)}))
                return refused({});
        return receive(number, out);
    }

private:
    quorate::failure refused(std::optional<kv_client::reply> const& said) {
        is_cut_off_ = !said;
        is_temporary_ = said && said->is_error("TRYAGAIN");
        return {quorate::errc::not_running, said ? said->text
                                                 : "the server gave no answer, or the connection "
                                                   "broke; repeat the command"};
    }
    quorate::failure receive(std::uint32_t number, quorate::snapshot_chunk& out) {
        last_ = connection_.receive();
        if (!last_ || last_->parts.size() != 2) return refused(last_);
        auto const& bytes = last_->parts[1].text;
        out = {number,
               static_cast<std::uint32_t>(std::strtoul(last_->parts[0].text.c_str(), nullptr, 10)),
               {reinterpret_cast<std::byte const*>(bytes.data()), bytes.size()}};
        return {};
    }

    kv_client::redis_connection connection_;
    quorate::snapshot_id id_;
    std::string name_;
    quorate::snapshot_head head_;
    std::uint32_t asked_ = 0;  ///< up to here, chunks were asked for
    std::optional<kv_client::reply> last_;
    bool is_cut_off_ = false;
    bool is_temporary_ = false;
};

}  // namespace kv_ctl

#endif
