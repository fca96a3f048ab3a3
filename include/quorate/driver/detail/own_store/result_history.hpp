// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_RESULT_HISTORY_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_RESULT_HISTORY_HPP

#include <algorithm>
#include <boost/core/no_exceptions_support.hpp>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/encoding_buffer.hpp>
#include <quorate/detail/little_endian.hpp>
#include <quorate/driver/detail/machine/turn_results.hpp>
#include <quorate/machines/detail/tagged_result.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <span>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::machines {

template <class Result>
class session_result;

/// Encodes only what the program's `apply` has returned. The library's wrappers depend on the
/// machine's form, which an upgrade may change, and take longer to encode than most results.
template <class Value>
void encode_returned(writer& out, Value const& value) {
    quorate::encode_value(out, value);
}
template <class Machine>
void encode_returned(writer& out, tagged_result<Machine> const& result) {
    std::visit([&](auto const& value) { machines::encode_returned(out, value); }, result.value);
}
template <class Value>
void encode_returned(writer& out, session_result<Value> const& result) {
    using outcome = decltype(result.outcome);
    if (result.outcome == outcome::executed) machines::encode_returned(out, result.what);
    else quorate::encode_value(out, std::pair{result.outcome, result.session.number});
}

}  // namespace quorate::inline v1::machines

namespace quorate::inline v1::driver {

/// Stands for an entry that has no result, that this node has not applied, or whose result cannot
/// be encoded. It is never compared.
inline constexpr std::uint32_t no_checksum = 0;
inline constexpr std::size_t checksum_bytes = sizeof(std::uint32_t);

/// `codecs::crc32c`. The engine passes it, because every file with a state machine includes this
/// header, and would otherwise compute its tables.
using checksum_function = std::uint32_t (*)(std::uint32_t, bytes_view);

/// The checksums of the results of the last `Capacity` log entries. Each entry has its own, so they
/// do not depend on where a replica started, or on how it divided the log into turns.
template <std::size_t Capacity>
class result_history {
public:
    /// The history covers the entries from `first()` to `last()`, and may be empty.
    log_index first() const { return next(last_) - checksums_.size(); }
    log_index last() const { return last_; }

    /// Call it on the node's strand, which is where a program expects its results to be encoded.
    /// Precondition: they have the type `Result`.
    template <class Result>
    void record(turn_results const& results, checksum_function crc) {
        assert(results.at.empty() || results.size == sizeof(Result));
        codecs::encoding_buffer buffer;
        auto const* result = reinterpret_cast<Result const*>(results.first);
        for (auto const at : results.at) add(at, checksum_of(*result++, buffer.out, crc));
    }
    /// The entries that were skipped since the last call get `no_checksum`.
    void add(log_index at, std::uint32_t checksum) {
        assert(at);
        if (checksums_.empty() || at <= last_ || Capacity < at - last_) {
            checksums_.clear();
            checksums_.reserve(Capacity);
            origin_ = at;
            last_ = at - 1;
        }
        while (next(last_) < at) push(no_checksum);
        push(checksum);
    }

    /// The little-endian checksums of the entries from `from` to `to`, or a nonempty prefix.
    /// Precondition: first() <= from <= to <= last().
    bytes_view view(log_index from, log_index to) const {
        assert(first() <= from && from <= to && to <= last_);
        auto const rest = std::span{checksums_}.subspan(slot_of(from));
        auto const count = std::min(rest.size(), static_cast<std::size_t>(next(to) - from));
        return std::as_bytes(rest.first(count));
    }

private:
    template <class Result>
    static std::uint32_t checksum_of(Result const& result, writer& out, checksum_function crc) {
        out.clear();
        BOOST_TRY { machines::encode_returned(out, result); }
        BOOST_CATCH(...) { return no_checksum; }
        BOOST_CATCH_END
        // Without the release's byte, the CRC loads words as they were stored, which is faster.
        auto const checksum = crc(0, out.view().subspan(1));
        return checksum == no_checksum ? 1 : checksum;
    }
    std::size_t slot_of(log_index at) const {
        return static_cast<std::size_t>((at - origin_) % Capacity);
    }
    void push(std::uint32_t checksum) {
        last_ = next(last_);
        if (checksums_.size() < Capacity) checksums_.push_back(codecs::little_endian(checksum));
        else checksums_[slot_of(last_)] = codecs::little_endian(checksum);
    }

    std::vector<std::uint32_t> checksums_;  ///< grows to `Capacity`, and is a ring from then on
    log_index origin_;                      ///< the first entry that had slot 0
    log_index last_;
};

}  // namespace quorate::inline v1::driver

#endif
