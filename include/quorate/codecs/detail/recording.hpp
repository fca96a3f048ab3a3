// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_RECORDING_HPP
#define QUORATE_CODECS_DETAIL_RECORDING_HPP

#include <cstddef>
#include <memory>
#include <quorate/codecs/detail/field_filter.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/shared_bytes.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::codecs {

/// Bytes that are produced only when they are saved.
struct deferred_bytes {
    std::unique_ptr<void, void (*)(void*)> source{nullptr, nullptr};
    void (*save)(void* source, writer&) = nullptr;
};

/// The encoding of a value at one moment. It shares nothing with that value, except through its
/// deferred parts. So a state can be frozen even if its copy would be shallow or impossible.
class recording {
public:
    void save(writer& out) const {
        if (notes_.has_invalid) field_access::notes(out).has_invalid = true;
        if (notes_.has_oversized) field_access::notes(out).has_oversized = true;
        for (auto const& [bytes, deferred] : parts_) {
            out.bytes(bytes.view());
            if (deferred.source) deferred.save(deferred.source.get(), out);
        }
    }

private:
    friend class recorder;

    struct part {
        shared_bytes bytes;
        deferred_bytes deferred;
    };

    std::vector<part> parts_;
    save_notes notes_;
};

/// Makes a `recording` of what is written to `out()`.
class recorder {
public:
    explicit recorder(field_filter fields) { field_access::filter(out_) = fields; }
    recorder(recorder const&) = delete;
    recorder& operator=(recorder const&) = delete;

    /// The recorder that owns this writer, or null.
    static recorder* of(writer const& stream) {
        auto const& taker = field_access::taker(stream);
        return taker.take == &add_piece ? static_cast<recorder*>(taker.self) : nullptr;
    }

    writer& out() { return out_; }
    void defer(deferred_bytes bytes) {
        made_.parts_.push_back({shared_bytes::copy_of(out_.view()), std::move(bytes)});
        out_.clear();
    }
    /// Whether it holds a full piece or deferred bytes.
    bool has_parts() const { return !made_.parts_.empty(); }
    /// Returns what was written since the last call.
    recording take() {
        out_.flush();
        made_.notes_ = field_access::notes(out_);
        return std::exchange(made_, {});
    }

private:
    static constexpr std::size_t piece_bytes = 32U << 10U;

    static void add_piece(void* self, bytes_view piece) {
        static_cast<recorder*>(self)->made_.parts_.push_back({shared_bytes::copy_of(piece), {}});
    }

    recording made_;
    writer out_{{this, &add_piece}, piece_bytes};
};

}  // namespace quorate::inline v1::codecs

#endif
