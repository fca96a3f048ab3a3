// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MACHINE_STATE_CHECKSUM_HPP
#define QUORATE_DRIVER_DETAIL_MACHINE_STATE_CHECKSUM_HPP

#include <cstdint>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/failure.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/work_progress.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// The checksum of what a machine saves, or of its digest; 0 if its states cannot be compared.
inline std::pair<std::uint32_t, failure> state_checksum(hosted_machine& machine,
                                                        work_progress* progress = nullptr) {
    if (!machine.traits().is_canonical) {
        std::uint64_t digest = 0;
        auto bad = machine.state_digest(digest);
        return {static_cast<std::uint32_t>(digest ^ (digest >> 32U)), std::move(bad)};
    }
    struct summer {
        work_progress* progress;
        std::uint32_t sum = 0;
    } all{progress};
    auto const take = [](void* self, bytes_view piece) {
        auto& s = *static_cast<summer*>(self);
        s.sum = codecs::crc32c(s.sum, piece);
        if (s.progress) s.progress->bytes += piece.size();
    };
    writer to{{&all, take}, 64U << 10U};
    if (machine.traits().freezes)
        if (auto f = machine.freeze()) return {0, std::move(f)};
    auto f = machine.save(to);
    return {all.sum, std::move(f)};
}

}  // namespace quorate::inline v1::driver

#endif
