// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_UPGRADE_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_UPGRADE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/client/refusal.hpp>
#include <quorate/service/detail/stream/frames.hpp>
#include <string>
#include <string_view>

/// The client's side of the HTTP exchange that begins a stream
/// (doc/contributing/formats/stream.md). Pure.
namespace quorate::inline v1::service {

/// `token` may be empty. Precondition: neither text contains a line end.
inline std::string upgrade_request(std::string_view address, std::string_view token) {
    return codecs::concat({"GET ", stream_path, " HTTP/1.1\r\nHost: ", address,
                           "\r\nConnection: Upgrade\r\nUpgrade: ", stream_protocol,
                           token.empty() ? "" : "\r\nAuthorization: Bearer ", token, "\r\n\r\n"});
}

struct upgrade_answer {
    failure refusal{};     ///< none if the stream has begun
    std::size_t size = 0;  ///< of the response; frames follow it
};

/// The value of a field in the head of a response, or nothing.
inline std::string_view response_field(std::string_view head, std::string_view name) {
    for (auto end = head.find('\n'); end != std::string_view::npos;) {
        head.remove_prefix(end + 1);
        end = head.find('\n');
        auto const line = head.substr(0, end);
        auto const colon = line.find(':');
        if (colon != std::string_view::npos && same_word(line.substr(0, colon), name))
            return trimmed(line.substr(colon + 1));
    }
    return {};
}

/// The member "text" of a server's JSON error. It is only shown, so this needs no parser.
inline std::string refusal_text(std::string_view body) {
    constexpr std::string_view key = R"("text":")";
    std::string out;
    auto const begin = body.find(key);
    if (begin == std::string_view::npos) return out;
    for (auto at = begin + key.size(); at < body.size() && body[at] != '"'; ++at) {
        if (body[at] == '\\' && at + 1 < body.size() && body[++at] != '"') out += '\\';
        out += body[at];
    }
    return out;
}

inline failure refusal_of(std::int64_t status, std::string_view body) {
    auto const text = refusal_text(body);
    auto const with = [&](errc e, char const* otherwise) {
        auto const line = server_line(e, text.empty() ? otherwise : text);
        return failure{e, codecs::concat({"HTTP ", status, ": ", line})};
    };
    if (status == 401)
        return with(errc::not_authenticated, "give a token from the server's access file");
    if (status == 403) return with(errc::access_denied, "");
    if (status == 408 || status == 429 || 500 <= status)
        return with(errc::not_running, "the server, or its proxy, is not accepting clients now");
    auto wrong = with(errc::wrong_version, "the server did not open a stream");
    wrong.text +=
        " (is this the client port of a quorate server? A proxy must pass on the Upgrade header "
        "field)";
    return wrong;
}

/// Reads the response from the first bytes of a connection. Nothing if more bytes are needed, which
/// is never so after 32 KiB.
inline std::optional<upgrade_answer> parse_upgrade(std::string_view bytes) {
    constexpr std::size_t part_bytes_max = 16U << 10U;
    constexpr std::string_view version = "HTTP/1.";
    auto const no_http = [] {
        return upgrade_answer{{errc::frame_corrupt,
                               "the server does not answer in HTTP: give the client port of a "
                               "quorate server, and set the option tls if that port has TLS"}};
    };
    if (!version.starts_with(bytes.substr(0, version.size()))) return no_http();
    auto const end = bytes.substr(0, part_bytes_max).find("\r\n\r\n");
    if (end == std::string_view::npos)
        return bytes.size() < part_bytes_max ? std::nullopt : std::optional{no_http()};
    auto const head = bytes.substr(0, end);
    auto const status = head.size() < 12 ? 0 : parse_integer(head.substr(9, 3)).value_or(0);
    if (status < 100) return no_http();
    if (status == 101 && same_word(response_field(head, "Upgrade"), stream_protocol))
        return upgrade_answer{{}, end + 4};
    auto const body = bytes.substr(end + 4);
    auto const length = parse_integer(response_field(head, "Content-Length")).value_or(0);
    if (static_cast<std::int64_t>(body.size()) < std::min<std::int64_t>(length, part_bytes_max))
        return std::nullopt;
    return upgrade_answer{refusal_of(status, body), bytes.size()};
}

}  // namespace quorate::inline v1::service

#endif
