// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_CHUNKED_BODY_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_CHUNKED_BODY_HPP

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/http/body_buffer.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <string>
#include <string_view>

namespace quorate::inline v1::service {

/// Decodes one chunked body (RFC 9112, 7.1), and discards its extensions and trailers. It accepts
/// only the strict syntax, so that a proxy cannot find the end of the body elsewhere
/// (rule: length-is-required). Pure.
class chunked_body {
public:
    /// `extra_bytes_max` bounds the extensions and trailers together.
    chunked_body(std::size_t bytes_max, std::size_t extra_bytes_max)
        : bytes_max_{bytes_max}, extra_bytes_left_{extra_bytes_max} {}

    /// Removes the decoded bytes from `input`, and returns a refusal if the body is invalid. Before
    /// a chunk is stored, `reserve(bytes)` is called, and may return a refusal too.
    template <class Reserve>
    std::optional<http_response> read(std::string_view& input, Reserve reserve) {
        while (next_ != part::none) {
            auto const data = input.substr(0, missing_);
            body_.append(data);
            missing_ -= data.size();
            input.remove_prefix(data.size());
            auto const end = input.find('\n');
            if (std::min(end, input.size()) > extra_bytes_left_ + digits_max + 1) return too_long();
            if (end == std::string_view::npos) break;
            if (end == 0 || input[end - 1] != '\r')
                return malformed("a line does not end with CRLF");
            if (auto refusal = read_line(input.substr(0, end - 1))) return refusal;
            input.remove_prefix(end + 1);
            if (missing_ == 0) continue;
            if (auto refusal = reserve(missing_)) return refusal;
        }
        return std::nullopt;
    }
    bool is_complete() const { return next_ == part::none; }
    std::string take() { return body_.take(); }

private:
    enum class part : std::uint8_t { size, end_of_chunk, trailer, none };
    static constexpr std::size_t digits_max = 16;

    std::optional<http_response> read_line(std::string_view line) {
        if (std::ranges::any_of(line, [](char c) { return is_control(c) && c != '\t'; }))
            return malformed("a line contains a control character");
        if (next_ == part::size) return read_size(line);
        if (line.empty()) {
            next_ = next_ == part::trailer ? part::none : part::size;
            return std::nullopt;
        }
        if (next_ == part::end_of_chunk) return malformed("a chunk is longer than its size");
        auto const name_size = line.find_first_of(": \t");
        if (name_size == 0 || name_size == std::string_view::npos || line[name_size] != ':')
            return malformed("a trailer is not a header field");
        return discard(line);
    }
    std::optional<http_response> read_size(std::string_view line) {
        std::uint64_t size = 0;
        auto const digits = line.substr(0, digits_max);
        auto const [end, bad] =
            std::from_chars(digits.data(), digits.data() + digits.size(), size, 16);
        line.remove_prefix(static_cast<std::size_t>(end - digits.data()));
        if (bad != std::errc{} || (!line.empty() && !trimmed(line).starts_with(';')))
            return malformed("a chunk does not begin with a hexadecimal size");
        if (size > bytes_max_ - body_.size()) return body_too_large("is too large", bytes_max_);
        missing_ = static_cast<std::size_t>(size);
        next_ = size == 0 ? part::trailer : part::end_of_chunk;
        return discard(line);
    }
    std::optional<http_response> discard(std::string_view text) {
        if (text.size() > extra_bytes_left_) return too_long();
        extra_bytes_left_ -= text.size();
        return std::nullopt;
    }
    static http_response too_long() { return malformed("a line or the trailers are too long"); }
    static http_response malformed(std::string const& why) {
        return bad_request("the chunked body is invalid: " + why +
                           "; send it with a Content-Length");
    }

    std::size_t bytes_max_;
    std::size_t extra_bytes_left_;
    part next_ = part::size;   ///< what the next line is
    std::size_t missing_ = 0;  ///< bytes of the current chunk that precede that line
    body_buffer body_;
};

}  // namespace quorate::inline v1::service

#endif
