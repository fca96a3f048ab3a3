// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_STREAM_RESULT_FORECAST_HPP
#define QUORATE_SERVICE_DETAIL_STREAM_RESULT_FORECAST_HPP

#include <cassert>
#include <cstddef>
#include <optional>

namespace quorate::inline v1::service {

/// Predicts the memory for the results of a stream's writes from its recent results. The true size
/// is known only after a write was executed, when it is too late to refuse it. Pure.
class result_forecast {
public:
    /// A reply of this size is always sent, because an error would take as much memory.
    static constexpr std::size_t small_bytes = 256;

    /// The expected bytes of the results in flight if one more write is admitted. 0 if that write
    /// needs no check: results are small, or no write is in flight.
    std::size_t with_another_write() const {
        return writes_ == 0 || each_ <= small_bytes ? 0 : (writes_ + 1) * each_;
    }
    void begin_write() { ++writes_; }
    /// `result_bytes` is empty if the write has failed. Precondition: a write is in flight.
    void end_write(std::optional<std::size_t> result_bytes) {
        assert(writes_ != 0);
        --writes_;
        if (!result_bytes) return;
        // One large result counts at once, and is forgotten over the next few.
        each_ = each_ / 4 * 3 < *result_bytes ? *result_bytes : each_ / 4 * 3;
    }

private:
    std::size_t writes_ = 0;  ///< in flight
    std::size_t each_ = 0;    ///< the expected bytes of one result
};

}  // namespace quorate::inline v1::service

#endif
