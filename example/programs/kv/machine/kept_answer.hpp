// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_KEPT_ANSWER_HPP
#define QUORATE_EXAMPLE_KV_KEPT_ANSWER_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <string>
#include <utility>
#include "../values/shared.hpp"
#include "result.hpp"

namespace kv {

/// The answer to the last write of a session. It is a part of the state, and so are the words of
/// the errors in it: a later version must not change them. Copies share the text.
class kept_answer {
public:
    /// It is a part of what commands mean, too.
    static constexpr std::size_t text_max = 16U << 10U;

    kept_answer() = default;
    explicit kept_answer(result r) : kind_{r.kind}, number_{r.number} {
        if (!r.text.empty()) text_ = shared{std::move(r.text)};
    }
    result get() const { return {kind_, number_, text_ ? *text_ : std::string{}}; }

    void encode(quorate::writer& out) const { out(get()); }
    static std::optional<kept_answer> decode(quorate::reader& in) {
        result r;
        in(r);
        return in.ok() ? std::optional{kept_answer{std::move(r)}} : std::nullopt;
    }

private:
    result_kind kind_ = result_kind::ok;
    std::int64_t number_ = 0;
    shared<std::string> text_;
};

}  // namespace kv

#endif
