// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_DETAIL_CHUNK_ORDER_HPP
#define QUORATE_SNAPSHOT_STORES_DETAIL_CHUNK_ORDER_HPP

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1::snapshot_stores {

/// Do so many bytes make so many chunks? A digest from outside is asked this before it is used.
constexpr bool is_lawful(snapshot_digest const& d, std::uint32_t chunk_bytes) {
    return d.chunks == d.bytes / chunk_bytes + (d.bytes % chunk_bytes == 0 ? 0 : 1);
}
/// The size of a chunk. Precondition: the digest is lawful, and has this chunk.
constexpr std::uint32_t size_of(std::uint32_t chunk, snapshot_digest const& d,
                                std::uint32_t chunk_bytes) {
    auto const before = std::uint64_t{chunk} * chunk_bytes;
    return static_cast<std::uint32_t>(std::min<std::uint64_t>(chunk_bytes, d.bytes - before));
}

/// Which chunk a draft takes next, and whether all of them are what was promised.
class chunk_order {
public:
    chunk_order() = default;
    /// `promised` is what another node sends; nothing for a state of this node.
    chunk_order(std::uint32_t chunk_bytes, std::optional<snapshot_digest> const& promised)
        : chunk_bytes_{chunk_bytes}, promised_{promised} {}

    /// Says what is wrong with the chunk; empty if nothing is.
    std::string judge(snapshot_chunk const& c) const {
        auto const name = codecs::concat({"chunk ", c.number});
        auto const& have = digest();
        bool const ended = have.bytes != std::uint64_t{have.chunks} * chunk_bytes_;
        if (c.number != have.chunks)
            return codecs::concat({"expected chunk ", have.chunks, ", but got ", name});
        if (ended || (promised_ && promised_->chunks <= c.number))
            return name + " comes after the last chunk";
        bool const fits = promised_ ? c.bytes.size() == size_of(c.number, *promised_, chunk_bytes_)
                                    : !c.bytes.empty() && c.bytes.size() <= chunk_bytes_;
        if (!fits) return name + " has the wrong size";
        if (codecs::crc32c(0, c.bytes) != c.checksum) return name + " is damaged";
        return {};
    }
    /// Precondition: nothing is wrong with it.
    void add(snapshot_chunk const& c) { builder_.add(c); }

    snapshot_digest const& digest() const { return builder_.digest(); }
    std::optional<snapshot_digest> const& promised() const { return promised_; }
    /// Says how the chunks differ from what was promised; empty if they do not.
    std::string judge_all() const {
        if (!promised_ || *promised_ == digest()) return {};
        if (digest().chunks < promised_->chunks)
            return codecs::concat(
                {"the snapshot has only ", digest().chunks, " of ", promised_->chunks, " chunks"});
        return "the snapshot does not match the checksum that its sender announced";
    }

private:
    std::uint32_t chunk_bytes_ = 1;
    std::optional<snapshot_digest> promised_;
    digest_builder builder_;
};

}  // namespace quorate::inline v1::snapshot_stores

#endif
