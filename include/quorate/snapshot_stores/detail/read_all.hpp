// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_DETAIL_READ_ALL_HPP
#define QUORATE_SNAPSHOT_STORES_DETAIL_READ_ALL_HPP

#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/work_progress.hpp>

namespace quorate::inline v1::snapshot_stores {

/// Takes a chunk that only had to be checked.
struct no_taker {
    failure operator()(snapshot_chunk const&) const { return {}; }
};

/// Gives `take` each chunk of a snapshot, in their order, and checks in the end that they are those
/// of its digest. Ends with the first failure, which may be one of `take`. Blocks.
template <chunk_giver Source, class Take = no_taker>
failure read_all(Source& from, work_progress& progress, Take take = {}) {
    auto const& id = from.id();
    progress.of += id.digest.bytes;
    digest_builder given;
    while (given.digest().chunks < id.digest.chunks) {
        snapshot_chunk c;
        if (auto f = from.read(given.digest().chunks, c)) return f;
        if (auto f = take(c)) return f;
        if (auto f = progress.pass(c.bytes.size())) return f;
        given.add(c);
    }
    if (given.digest() == id.digest) return {};
    return {errc::store_corrupt, codecs::concat({"the snapshot at index ", id.at.index.value,
                                                 " is damaged: wrong checksum"})};
}

}  // namespace quorate::inline v1::snapshot_stores

#endif
