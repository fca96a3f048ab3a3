// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_REPLY_TEXT_HPP
#define QUORATE_EXAMPLE_KV_REPLY_TEXT_HPP

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "../machine/record.hpp"
#include "resp.hpp"

namespace kv {

/// Replies on their way out. They share values with the store, and copy them piece by piece as they
/// leave. One thread serves all clients: if it copied 64 MB at once, all others would wait.
class reply_text {
public:
    reply_text() = default;
    reply_text(std::string text) : text_{std::move(text)} {}

    /// What follows is written behind it.
    std::string& text() { return text_; }
    void bulk(shared_value const& value) {
        // To share a value keeps its key alive, too, which `memory` does not count.
        if (value.size() <= std::max(copied_max, value.key().size()))
            return reply::bulk(text_, *value);
        text_.append("$").append(std::to_string(value.size())).append("\r\n");
        values_.push_back({text_.size(), value});
        value_bytes_ += value.size();
        text_ += "\r\n";
    }
    void append(reply_text&& other) {
        if (size() == 0) return static_cast<void>(*this = std::move(other));
        for (auto& v : other.values_) values_.push_back({v.at + text_.size(), std::move(v.value)});
        text_ += other.text_;
        value_bytes_ += other.value_bytes_;
    }

    /// Moves the next bytes to the end of `out`, until that holds `bytes_max`.
    void take(std::string& out, std::size_t bytes_max) {
        while (size() != 0 && out.size() < bytes_max) {
            auto const room = bytes_max - out.size();
            bool const has_value = next_ != values_.size();
            if (has_value && values_[next_].at == at_) {
                take_value(out, room);
            } else {
                auto const end = has_value ? values_[next_].at : text_.size();
                auto const some = std::min(room, end - at_);
                out.append(text_, at_, some);
                at_ += some;
            }
        }
    }

    /// Bytes that were not taken yet.
    std::size_t size() const { return text_.size() - at_ + value_bytes_ - taken_; }
    /// The memory that they may take. The store may drop a value that it shares, so all count.
    std::size_t memory() const {
        return text_.capacity() + values_.capacity() * sizeof(insertion) + value_bytes_;
    }

private:
    /// In bytes: to share a smaller value would take longer than to copy it.
    static constexpr std::size_t copied_max = 256;

    struct insertion {
        std::size_t at;  ///< its place in `text_`
        shared_value value;
    };

    void take_value(std::string& out, std::size_t room) {
        auto& value = values_[next_].value;
        auto const some = std::min(room, value.size() - taken_);
        out.append(*value, taken_, some);
        taken_ += some;
        if (taken_ != value.size()) return;
        value_bytes_ -= std::exchange(taken_, 0);
        value = {};
        ++next_;
    }

    std::string text_;
    std::vector<insertion> values_;
    std::size_t value_bytes_ = 0;  // of the values from `next_` on
    std::size_t at_ = 0;           // what of `text_` was taken
    std::size_t next_ = 0;         // the first value that was not taken whole
    std::size_t taken_ = 0;        // bytes of it
};

}  // namespace kv

#endif
