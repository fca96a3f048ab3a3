// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_MACHINE_STATE_SUMMARY_HPP
#define QUORATE_DRIVER_MACHINE_STATE_SUMMARY_HPP

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/writer.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/markers.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/state_machine.hpp>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::driver {

/// Roughly what a machine holds before its first command. It does not depend on the order in which
/// a hash table is saved.
struct state_summary {
    std::uint64_t bytes = 0;    ///< that `save` writes, without zeros
    std::uint32_t sum = 0;      ///< of those bytes
    std::uint32_t version = 0;  ///< of their format

    static void take(void* self, bytes_view piece) {
        auto s = *static_cast<state_summary*>(self);
        for (std::byte const b : piece) {
            s.bytes += b == std::byte{0} ? 0U : 1U;
            s.sum += std::to_integer<std::uint32_t>(b);
        }
        *static_cast<state_summary*>(self) = s;
    }
    friend bool operator==(state_summary const&, state_summary const&) = default;
};

/// Leaves out what wrappers and later releases add to the state. Throws what `save` throws.
template <class Machine>
state_summary summary_of(Machine const& plain) {
    using own = machines::unwrapped_type<Machine>;
    state_summary summary{.version = machines::version_of<own>()};
    if constexpr (!machines::saves_files<own>) {
        writer out{{&summary, &state_summary::take}, 4096};
        machines::save_with({machines::fields_of_release<typename own::command>(1)},
                            machines::unwrapped(plain), out);
        out.flush();
    }
    return summary;
}

template <class M>
concept tells_of_data = requires(M const& m) {
    { m.has_data() } -> std::convertible_to<bool>;
};

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
