// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_BACKUP_DOWNLOAD_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_BACKUP_DOWNLOAD_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/errc.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/admin/answer_json.hpp>
#include <quorate/service/detail/admin/held_backups.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <string>
#include <string_view>

/// A held backup as the bytes of a backup file, of which a client may ask for any range. Pure.
namespace quorate::inline v1::service {

/// The bytes from `begin` to before `end`.
struct byte_range {
    std::uint64_t begin = 0;
    std::uint64_t end = 0;
    friend bool operator==(byte_range const&, byte_range const&) = default;
};

/// The range that "bytes=A-B", "bytes=A-" or "bytes=-N" selects; it is empty if it lies outside the
/// file. Nothing for any other text, which HTTP lets a server ignore.
[[gnu::cold]] inline std::optional<byte_range> parse_range(std::string_view text,
                                                           std::uint64_t size) {
    constexpr std::string_view unit = "bytes=";
    auto const dash = text.find('-');
    if (!same_word(text.substr(0, unit.size()), unit) || dash == std::string_view::npos)
        return std::nullopt;
    auto const from = text.substr(unit.size(), dash - unit.size());
    auto const to = text.substr(dash + 1);
    auto const first = from.empty() ? 0 : parse_integer(from).value_or(-1);
    auto const last = to.empty() && !from.empty() ? INT64_MAX : parse_integer(to).value_or(-1);
    if (first < 0 || last < first) return std::nullopt;
    auto const limited = [size](std::int64_t n, unsigned more = 0) {
        return std::min(static_cast<std::uint64_t>(n) + more, size);
    };
    if (from.empty()) return byte_range{size - limited(last), size};
    return byte_range{limited(first), limited(last, 1)};
}

/// Whether an If-Match or If-None-Match field of the request lists this ETag, or is "*".
inline bool lists_tag(http_head const& head, std::string_view field, std::string const& tag) {
    bool const allows_weak = field == "If-None-Match";
    for (auto const& [name, value] : head.fields) {
        if (!same_word(name, field)) continue;
        for (auto const each : split_list(value))
            if (each == "*" || each == tag || (allows_weak && each == "W/" + tag)) return true;
    }
    return false;
}

/// Whether the request asks for the rest of a file without naming the version that the client has,
/// as `curl -C -` does.
inline bool resumes_unchecked(http_head const& head) {
    std::string_view const text = head.field("Range");
    auto const range = parse_range(text, UINT64_MAX);
    bool const names_version = head.count("If-Range") != 0 || head.field("If-Match").ends_with('"');
    return head.method == "GET" && range && range->begin != 0 && text.ends_with('-') &&
           !names_version;
}

/// Maps the offsets of a backup file to the chunks of the snapshot.
class backup_image {
public:
    explicit backup_image(open_backup const& from) {
        writer head;
        writer foot;
        snapshot_stores::encode_head(head, from.head);
        snapshot_stores::encode_foot(foot, from.id.digest);
        head_ = text_of(head);
        foot_ = text_of(foot);
        layout_ = {head_.size(), from.head.chunk_bytes};
        foot_at_ = layout_.foot_of(from.id.digest);
    }

    std::uint64_t size() const { return foot_at_ + foot_.size(); }
    /// The chunk that has this offset; nothing for the head and the foot.
    std::optional<std::uint32_t> chunk_at(std::uint64_t offset) const {
        if (offset < head_.size() || foot_at_ <= offset) return std::nullopt;
        return static_cast<std::uint32_t>((offset - head_.size()) /
                                          (layout_.place_of(1) - layout_.place_of(0)));
    }
    /// The first bytes of a range, up to the end of the head, foot or chunk in which it begins.
    /// `checksum` and `bytes` are those of `chunk_at(r.begin)`. Precondition: it is not empty.
    std::string first_piece(byte_range r, std::uint32_t checksum = 0,
                            std::string_view bytes = {}) const {
        auto const cut = [&](std::string const& part, std::uint64_t at) {
            auto const skipped = std::min<std::uint64_t>(r.begin - at, part.size());
            auto const size = std::min<std::uint64_t>(r.end - r.begin, part.size());
            return part.substr(static_cast<std::size_t>(skipped), static_cast<std::size_t>(size));
        };
        auto const number = chunk_at(r.begin);
        if (!number) return r.begin < head_.size() ? cut(head_, 0) : cut(foot_, foot_at_);
        writer front;
        snapshot_stores::encode_chunk_head(front,
                                           {*number, checksum, std::as_bytes(std::span{bytes})});
        return cut(text_of(front).append(bytes), layout_.place_of(*number));
    }

private:
    static std::string text_of(writer const& w) {
        return {reinterpret_cast<char const*>(w.view().data()), w.size()};
    }

    std::string head_;
    std::string foot_;
    snapshot_stores::file_layout layout_;
    std::uint64_t foot_at_ = 0;
};

/// The response to POST /v1/backups. See `route_prefix`.
inline http_response backup_response(held_backup const& b, std::string const& prefix) {
    return result_response(
        {},
        payloads::backup_result{b.name, prefix + "backups/" + b.name, backup_image{b.from}.size(),
                                b.from.id.at.index.value, to_text(b.from.head.cluster),
                                b.from.head.taken_at, b.resume_key()});
}

/// The response to GET /v1/backups/NAME for a file of this size, without its `source`. Sets the
/// range that the source has to supply, which is empty if the response is a refusal.
[[gnu::cold]] inline http_response download_response(http_head const& head, held_backup const& b,
                                                     std::uint64_t size, byte_range& range) {
    auto const tag = "\"" + b.name + "-" + b.resume_key() + "\"";
    range = {};
    if (head.count("If-Match") != 0 && !lists_tag(head, "If-Match", tag))
        return rejection(412, {errc::request_invalid,
                               "the backup's ETag is not in If-Match: download it from the start"});
    if (lists_tag(head, "If-None-Match", tag)) return {304, {}, {}, "ETag: " + tag + "\r\n"};
    bool const is_same = head.count("If-Range") == 0 || head.field("If-Range") == tag;
    auto const asked =
        is_same && head.method == "GET" ? parse_range(head.field("Range"), size) : std::nullopt;
    range = asked.value_or(byte_range{0, size});
    auto const all = "/" + std::to_string(size) + "\r\n";
    if (range.begin == range.end)
        return rejection(416,
                         {errc::request_invalid, "the range lies outside the backup, which has " +
                                                     std::to_string(size) + " bytes"},
                         "Content-Range: bytes *" + all);
    http_response r{asked ? 206U : 200U, "application/octet-stream"};
    r.fields = "Accept-Ranges: bytes\r\nETag: " + tag + "\r\n";
    if (asked)
        r.fields += "Content-Range: bytes " + std::to_string(range.begin) + "-" +
                    std::to_string(range.end - 1) + all;
    r.source_size = range.end - range.begin;
    return r;
}

}  // namespace quorate::inline v1::service

#endif
