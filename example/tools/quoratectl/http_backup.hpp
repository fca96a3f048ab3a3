// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HTTP_BACKUP_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HTTP_BACKUP_HPP

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/chunk_order.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <string>
#include <utility>
#include <vector>
#include "admin_client.hpp"
#include "common/link.hpp"

namespace quoratectl {

namespace format = quorate::snapshot_stores;

/// Downloads a backup that a server holds, and checks each chunk. After a broken connection it
/// asks for the range that is missing, so that a backup into a pipe resumes too.
class http_backup {
public:
    /// The client must outlive this object. Its patience applies to the saving of the state.
    http_backup(admin_client& client, quorate::cluster_id cluster)
        : client_{client}, name_{client.address()}, cluster_{cluster} {}

    /// Asks for the backup, and reads its head. Returns why that failed.
    std::optional<refused_backup> open(std::string const& resume_key) {
        if (!cluster_)
            return refused_backup{{quorate::errc::not_running,
                                   name_ + " belongs to no cluster, so it has nothing to back up"},
                                  true};
        auto const a =
            client_.post("/v1/backups", body_of(payloads::request{.resume = resume_key}));
        is_cut_off_ = a.status == 0;
        if (a.outcome() != service::request_outcome::applied)
            return refused_backup{{quorate::errc::not_running, client_.complaint(a)},
                                  a.outcome() == service::request_outcome::try_again};
        // The path is made from the parsed name, so that no text of the server goes into a request.
        auto const result = read_response<payloads::backup_result>(result_of(a.tokens));
        auto const id = format::parse_file_name(result ? result->name : "");
        id_ = id.value_or(quorate::snapshot_id{});
        if (auto bad = id ? read_head() : damaged("no name")) return refused_backup{std::move(bad)};
        return std::nullopt;
    }

    quorate::snapshot_id const& id() const { return id_; }
    quorate::snapshot_head const& head() const { return head_; }
    bool is_cut_off() const { return is_cut_off_; }

    /// Precondition: the backup has this chunk. Its bytes are valid until the next call.
    quorate::failure read(std::uint32_t number, quorate::snapshot_chunk& out) {
        auto const size = format::size_of(number, id_.digest, layout_.chunk_bytes);
        if (auto bad = fetch(layout_.place_of(number), format::chunk_head_size + size)) return bad;
        auto const chunk = format::decode_chunk(number, buffer_);
        if (!chunk) return damaged("a damaged chunk");
        out = *chunk;
        return {};
    }

private:
    quorate::failure damaged(std::string const& what) const {
        return {quorate::errc::store_corrupt,
                name_ + " sent a backup with " + what +
                    "; try again, and if that fails, check that server's log and version"};
    }

    quorate::failure read_head() {
        if (auto bad = fetch(0, format::prefix_size)) return bad;
        auto const prefix = format::decode_prefix(buffer_);
        if (!prefix || !format::is_known_format(prefix->format))
            return damaged("a format that this version does not know");
        if (auto bad = fetch(format::prefix_size, prefix->size)) return bad;
        auto head = format::decode_head(*prefix, buffer_);
        if (!head || head->base.at != id_.at || !format::is_lawful(id_.digest, head->chunk_bytes))
            return damaged("a damaged header");
        if (head->cluster != cluster_) return damaged("the state of another cluster");
        head_ = std::move(*head);
        layout_ = {format::prefix_size + prefix->size, head_.chunk_bytes};
        return {};
    }

    /// Reads a part of the file into `buffer_`.
    quorate::failure fetch(std::uint64_t offset, std::size_t size) {
        constexpr std::chrono::minutes patience{2};
        buffer_.resize(size);
        quorate::failure bad;
        for (int tries = 0; tries < 3; ++tries) {
            client_.set_patience(patience);
            bad = position_ == offset ? quorate::failure{} : request_from(offset);
            if (bad && !is_cut_off_) return bad;
            is_cut_off_ = bad || client_.connection().read(buffer_) != size;
            position_ = is_cut_off_ ? std::nullopt : std::optional{offset + size};
            if (!is_cut_off_) return {};
        }
        if (bad) return bad;
        return {quorate::errc::not_running,
                "the download from " + name_ + " was interrupted; repeat the command"};
    }
    quorate::failure request_from(std::uint64_t offset) {
        auto const range = std::to_string(offset) + "-";
        auto const a = client_.download(
            "/v1/backups/" + format::to_file_name(id_),
            "Range: bytes=" + range + "\r\n" + (tag_.empty() ? "" : "If-Range: " + tag_ + "\r\n"));
        is_cut_off_ = a.status == 0;
        if (a.status != 200 && a.status != 206)
            return {quorate::errc::not_running, client_.complaint(a)};
        auto const sent = client_.connection().field("Content-Range");
        if (a.status == 200 ? offset != 0 : !sent.starts_with("bytes " + range))
            return {quorate::errc::not_running, name_ + " cannot resume this backup; try again"};
        if (auto tag = client_.connection().field("ETag"); service::is_printable_word(tag))
            tag_ = std::move(tag);
        return {};
    }

    admin_client& client_;
    std::string name_;  ///< of the server
    quorate::cluster_id cluster_;
    quorate::snapshot_id id_;
    quorate::snapshot_head head_;
    format::file_layout layout_;
    std::string tag_;
    std::optional<std::uint64_t> position_;  ///< of the download that is open
    std::vector<std::byte> buffer_;
    bool is_cut_off_ = false;
};

}  // namespace quoratectl

#endif
