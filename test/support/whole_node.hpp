// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_WHOLE_NODE_HPP
#define QUORATE_TEST_SUPPORT_WHOLE_NODE_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/clocks/steady.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/types.hpp>
#include <vector>

/// What of a node reads its directory when it starts, without the rest of it.
namespace quorate_test {

/// Its state is bytes. It applies nothing here.
struct bytes_machine {
    using command = std::uint64_t;
    using result = void;
    static constexpr std::uint32_t snapshot_version = 3;  // that of testing::make_sample
    static inline std::vector<std::byte> loaded;          // by the last of them

    void apply(command) {}
    void save(quorate::writer&) const {}
    void load(quorate::reader& in) {
        loaded.clear();
        while (in.ok() && in.remaining() != 0) loaded.push_back(static_cast<std::byte>(in.u8()));
    }
};

struct node_parts {
    using snapshot_store = quorate::snapshot_stores::files<quorate::testing::crash_files>;
    using clock = quorate::clocks::steady;
};

}  // namespace quorate_test

#endif
