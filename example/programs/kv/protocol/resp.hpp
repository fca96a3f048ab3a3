// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_RESP_HPP
#define QUORATE_EXAMPLE_KV_RESP_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "inline_words.hpp"

/// The Redis protocol (https://redis.io/docs/reference/protocol-spec): bytes in, requests out, and
/// replies back. Pure: no socket, no clock. The errors have Redis's own words, because clients and
/// people search for them.
namespace kv {

inline constexpr char const* not_an_integer = "ERR value is not an integer or out of range";

/// The name of a command and its arguments.
using request = std::vector<std::string>;

/// The memory that its words take.
inline std::size_t size_of(request const& r) {
    std::size_t bytes = 0;
    for (auto const& word : r) bytes += sizeof(std::string) + word.size();
    return bytes;
}

struct resp_limits {
    std::size_t bulk_bytes_max = 8U << 20U;      ///< one argument
    std::size_t request_bytes_max = 16U << 20U;  ///< all arguments of one request
    std::size_t arguments_max = 65536;
    /// An inline command; also bounds the lines that announce a length.
    std::size_t line_bytes_max = 64U << 10U;
    char const* fault = "invalid";  ///< what an error calls a length that is beyond these
};
/// Of a client that has not logged in. It may say who it is, and nothing long.
inline constexpr resp_limits stranger_limits{4096, 4096, 16, 4096, "unauthenticated"};

enum class parse_status : std::uint8_t { complete, incomplete, broken };

/// Takes bytes as they come and gives requests. Each length is compared with its limit before it is
/// believed, and memory is taken only in proportion to the bytes that have come. Otherwise a few
/// bytes from a client could take all memory.
class resp_parser {
public:
    explicit resp_parser(resp_limits limits = {}) : limits_{limits} {}

    void feed(std::string_view bytes) {
        if (!large_.empty()) bytes = add_to_large(bytes);
        if (at_ >= buffer_.size() / 2) buffer_.erase(0, std::exchange(at_, 0));
        buffer_.append(bytes);
    }

    /// `broken` is final: nobody knows where the next request would begin. `error()` says what was
    /// wrong.
    parse_status next(request& out) {
        while (error_.empty()) {
            auto const status = missing_ == 0 ? begin_request() : take_argument();
            free_large_buffer();
            if (status == parse_status::incomplete) return status;
            if (status == parse_status::complete && missing_ == 0 && !arguments_.empty()) {
                out = std::exchange(arguments_, {});
                request_bytes_ = 0;
                return status;
            }
        }
        return parse_status::broken;
    }

    std::string const& error() const { return error_; }
    /// From the next request on.
    void set_limits(resp_limits limits) { limits_ = limits; }
    /// The memory that unfinished requests take.
    std::size_t bytes() const {
        return buffer_.capacity() + (large_.empty() ? 0 : large_.capacity()) +
               arguments_.capacity() * sizeof(std::string) + request_bytes_ -
               (in_bulk_ ? bulk_bytes_ : 0);
    }

private:
    /// An argument of more bytes than this is collected in its own string, not in the buffer.
    static constexpr std::size_t buffered_bytes_max = 16U << 10U;

    /// Appends the bytes that belong to the large argument, and returns the others. The capacity
    /// grows in steps such as a quarter, a half and all of the announced size. It therefore ends at
    /// that size exactly, and all steps together copy the argument less than once.
    std::string_view add_to_large(std::string_view bytes) {
        auto const part = bytes.substr(0, bulk_bytes_ - large_.size());
        if (auto const size = large_.size() + part.size(); large_.capacity() < size) {
            auto capacity = bulk_bytes_;
            while (std::max<std::size_t>(size, 1024) <= capacity / 2) capacity /= 2;
            large_.reserve(capacity);
        }
        large_.append(part);
        return bytes.substr(part.size());
    }

    /// As soon as all of it is parsed. Otherwise a client that has sent a large value and is idle
    /// would hold memory that other clients wait for.
    void free_large_buffer() {
        if (at_ != buffer_.size() || buffer_.capacity() <= limits_.line_bytes_max) return;
        std::string{}.swap(buffer_);
        at_ = 0;
    }

    parse_status begin_request() {
        if (at_ == buffer_.size()) return parse_status::incomplete;
        bool const is_array = buffer_[at_] == '*';
        std::string_view line;
        auto const status =
            take_line(line, is_array ? "too big mbulk count string" : "too big inline request");
        if (status != parse_status::complete) return status;
        if (!is_array) {
            auto words = split_inline(line);
            if (!words) return broken("unbalanced quotes in request");
            arguments_ = std::move(*words);
            return status;
        }
        auto const count = quorate::service::parse_digits<std::int64_t>(line.substr(1));
        if (!count || *count > static_cast<std::int64_t>(limits_.arguments_max))
            return broken(std::string{limits_.fault} + " multibulk length");
        // *0 and *-1 are no request; Redis skips them too.
        missing_ = *count > 0 ? static_cast<std::size_t>(*count) : 0;
        arguments_.reserve(std::min<std::size_t>(missing_, 4));  // more are believed as they come
        return parse_status::complete;
    }

    parse_status take_argument() {
        if (!in_bulk_) {
            if (auto const status = take_bulk_length(); status != parse_status::complete)
                return status;
        }
        if (buffered_bytes_max < bulk_bytes_)
            at_ = buffer_.size() - add_to_large(std::string_view{buffer_}.substr(at_)).size();
        auto const rest = bulk_bytes_ - large_.size();
        if (buffer_.size() - at_ < rest + 2) return parse_status::incomplete;
        if (buffer_[at_ + rest] != '\r' || buffer_[at_ + rest + 1] != '\n')
            return broken("expected CRLF after bulk string");
        if (large_.empty()) arguments_.emplace_back(buffer_, at_, rest);
        else arguments_.push_back(std::exchange(large_, {}));
        at_ += rest + 2;
        in_bulk_ = false;
        --missing_;
        return parse_status::complete;
    }

    parse_status take_bulk_length() {
        if (at_ == buffer_.size()) return parse_status::incomplete;
        if (buffer_[at_] != '$')
            return broken(std::string{"expected '$', got '"} + printable(buffer_[at_]) + "'");
        std::string_view line;
        auto const status = take_line(line, "too big bulk count string");
        if (status != parse_status::complete) return status;
        auto const size = quorate::service::parse_digits<std::int64_t>(line.substr(1)).value_or(-1);
        if (size < 0 || size > static_cast<std::int64_t>(limits_.bulk_bytes_max))
            return broken(std::string{limits_.fault} + " bulk length");
        bulk_bytes_ = static_cast<std::size_t>(size);
        request_bytes_ += bulk_bytes_;
        if (request_bytes_ > limits_.request_bytes_max) return broken("too big request");
        in_bulk_ = true;
        return parse_status::complete;
    }

    /// A line without its end. A bare newline ends a line too: people type it in a terminal.
    parse_status take_line(std::string_view& line, char const* when_too_long) {
        auto const rest = std::string_view{buffer_}.substr(at_);
        auto const end = rest.substr(0, limits_.line_bytes_max).find('\n');
        if (end == std::string_view::npos)
            return rest.size() < limits_.line_bytes_max ? parse_status::incomplete
                                                        : broken(when_too_long);
        line = rest.substr(0, end);
        if (!line.empty() && line.back() == '\r') line.remove_suffix(1);
        at_ += end + 1;
        return parse_status::complete;
    }

    parse_status broken(std::string what) {
        error_ = "ERR Protocol error: " + std::move(what);
        std::string{}.swap(buffer_);
        std::string{}.swap(large_);
        at_ = 0;
        return parse_status::broken;
    }

    static char printable(char c) { return ' ' <= c && c <= '~' ? c : '?'; }

    resp_limits limits_;
    std::string buffer_;
    std::size_t at_ = 0;             // the buffer before this position is done with
    std::string large_;              // what has come of the argument being read, if that is large
    request arguments_;              // of the request being read
    std::size_t request_bytes_ = 0;  // sum of their announced sizes
    std::size_t missing_ = 0;        // arguments still to come; 0: between two requests
    std::size_t bulk_bytes_ = 0;     // size of the argument being read
    bool in_bulk_ = false;           // its length is known
    std::string error_;
};

/// How replies are written. Version 3 has a null and maps of its own; requests are the same.
enum class protocol : std::uint8_t { resp2, resp3 };

/// Replies, appended to `out`.
namespace reply {

inline void simple(std::string& out, std::string_view text) {
    out.append("+").append(text).append("\r\n");
}
inline void nil(std::string& out, protocol p) { out += p == protocol::resp3 ? "_\r\n" : "$-1\r\n"; }
inline void integer(std::string& out, std::int64_t value) {
    out.append(":").append(std::to_string(value)).append("\r\n");
}
inline void array(std::string& out, std::size_t count) {
    out.append("*").append(std::to_string(count)).append("\r\n");
}
/// In place of an array.
inline void no_array(std::string& out, protocol p) {
    out += p == protocol::resp3 ? "_\r\n" : "*-1\r\n";
}
/// So many pairs of a key and a value follow. In version 2 they are the items of an array.
inline void map(std::string& out, protocol p, std::size_t pairs) {
    if (p == protocol::resp2) return array(out, 2 * pairs);
    out.append("%").append(std::to_string(pairs)).append("\r\n");
}
inline void bulk(std::string& out, std::string_view text) {
    // Otherwise the two bytes behind a large value would double its memory.
    out.reserve(out.size() + text.size() + 32);
    out.append("$").append(std::to_string(text.size())).append("\r\n").append(text).append("\r\n");
}
/// `text` begins with the code in capitals. It may quote what a client sent, so ends of lines in it
/// become blanks: otherwise a client would read the rest as another reply.
inline void error(std::string& out, std::string_view text) {
    out += '-';
    for (char c : text) out += (c == '\r' || c == '\n') ? ' ' : c;
    out += "\r\n";
}

}  // namespace reply

inline std::string simple_reply(std::string_view text) {
    std::string out;
    reply::simple(out, text);
    return out;
}
inline std::string bulk_reply(std::string_view text) {
    std::string out;
    reply::bulk(out, text);
    return out;
}
inline std::string error_reply(std::string_view text) {
    std::string out;
    reply::error(out, text);
    return out;
}

}  // namespace kv

#endif
