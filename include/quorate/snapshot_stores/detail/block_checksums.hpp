// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_DETAIL_BLOCK_CHECKSUMS_HPP
#define QUORATE_SNAPSHOT_STORES_DETAIL_BLOCK_CHECKSUMS_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_stores/detail/linked_ranges.hpp>
#include <vector>

namespace quorate::inline v1::snapshot_stores {

/// The product of two checksums, as polynomials modulo that of CRC-32C.
constexpr std::uint32_t crc_product(std::uint32_t a, std::uint32_t b) {
    std::uint32_t product = 0;
    for (; a != 0; a <<= 1U) {
        if ((a >> 31U) != 0) product ^= b;
        b = (b & 1U) != 0 ? (b >> 1U) ^ codecs::crc_polynomial : b >> 1U;
    }
    return product;
}

/// What `crc32c(crc, part)` would return for a part of a file, which has `size` bytes. `before` and
/// `after` are the checksums of the file up to the beginning and up to the end of the part.
constexpr std::uint32_t extend_crc(std::uint32_t crc, std::uint32_t before, std::uint32_t after,
                                   std::uint64_t size) {
    crc ^= before;
    // Each byte multiplies by x^8.
    for (std::uint32_t power = 1U << 23U; size != 0; size >>= 1U, power = crc_product(power, power))
        if ((size & 1U) != 0) crc = crc_product(crc, power);
    return crc ^ after;
}

/// For each block of a linked range, the checksum of the range up to the end of that block. A file
/// has another offset in each snapshot, so the checksums of its chunks cannot be reused. With
/// these, a chunk's checksum needs only the block in which the chunk ends. Pure.
class block_checksums {
public:
    static constexpr std::size_t block_bytes = 4096;

    /// The size of what `encode` writes.
    static constexpr std::uint64_t record_bytes(std::uint64_t range_bytes) {
        return (4 * count_for(range_bytes)) + 28;
    }

    /// Adds the next bytes of the range.
    void append(bytes_view bytes) {
        while (!bytes.empty()) {
            auto const used = static_cast<std::size_t>(size_ % block_bytes);
            auto const part = bytes.first(std::min(bytes.size(), block_bytes - used));
            if (used == 0) sums_.push_back(total());
            sums_.back() = codecs::crc32c(sums_.back(), part);
            size_ += part.size();
            bytes = bytes.subspan(part.size());
        }
    }
    /// The checksum of all bytes.
    std::uint32_t total() const { return sums_.empty() ? 0 : sums_.back(); }
    /// The checksum of the first `end` bytes. `block` is the block that has the byte at `end`.
    /// Returns nothing if that block has changed (rule: checksums-follow-the-file).
    std::optional<std::uint32_t> up_to(std::uint64_t end, bytes_view block) const {
        assert(end < size_);
        auto const number = static_cast<std::size_t>(end / block_bytes);
        auto const before = number == 0 ? 0 : sums_[number - 1];
        auto const count = static_cast<std::size_t>(end % block_bytes);
        if (block.size() < count || codecs::crc32c(before, block) != sums_[number])
            return std::nullopt;
        return codecs::crc32c(before, block.first(count));
    }

    /// `modified` is the range file's time of modification.
    void encode(writer& out, linked_range const& range, std::uint64_t modified) const {
        assert(size_ == range.size && out.size() == 0);
        out.u64(range.at);
        out.u64(range.size);
        out.u64(modified);
        for (auto const sum : sums_) out.u32(sum);
        out.u32(codecs::crc32c(0, out.view()));
    }
    /// Returns nothing unless the record is intact, and was encoded with these arguments.
    static std::optional<block_checksums> decode(bytes_view record, linked_range const& range,
                                                 std::uint64_t modified) {
        reader in{record};
        if (record.size() != record_bytes(range.size) || in.u64() != range.at ||
            in.u64() != range.size || in.u64() != modified)
            return std::nullopt;
        block_checksums all;
        all.size_ = range.size;
        all.sums_.resize(static_cast<std::size_t>(count_for(range.size)));
        for (auto& sum : all.sums_) sum = in.u32();
        if (in.u32() != codecs::crc32c(0, record.first(record.size() - 4))) return std::nullopt;
        return all;
    }

private:
    static constexpr std::uint64_t count_for(std::uint64_t bytes) {
        return (bytes + block_bytes - 1) / block_bytes;
    }

    std::vector<std::uint32_t> sums_;
    std::uint64_t size_ = 0;
};

}  // namespace quorate::inline v1::snapshot_stores

#endif
