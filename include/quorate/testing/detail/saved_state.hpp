// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_SAVED_STATE_HPP
#define QUORATE_TESTING_DETAIL_SAVED_STATE_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/codecs/writer.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/state_machine.hpp>
#include <vector>

namespace quorate::inline v1::testing {

template <class Saved>
std::vector<std::byte> saved_bytes(Saved const& state) {
    writer out;
    state.save(out);
    return {out.view().begin(), out.view().end()};
}

/// A snapshot of a machine in its plain form. Two are equal if a node would find no difference: by
/// their bytes, by `state_digest`, or always.
template <class Machine>
struct saved_state {
    using own = machines::unwrapped_type<Machine>;
    static constexpr bool is_canonical = machines::saves_canonically<own>;

    static saved_state of(Machine const& m) {
        saved_state s;
        if constexpr (machines::has_state_digest<own>)
            s.digest = machines::unwrapped(m).state_digest();
        s.bytes = testing::saved_bytes(m);
        return s;
    }
    bool operator==(saved_state const& other) const {
        return is_canonical ? bytes == other.bytes : digest == other.digest;
    }

    std::vector<std::byte> bytes;
    std::uint64_t digest = 0;
};

}  // namespace quorate::inline v1::testing

#endif
