// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MACHINE_STATE_SUMMARY_HPP
#define QUORATE_DRIVER_DETAIL_MACHINE_STATE_SUMMARY_HPP

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/codecs/writer.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/state_machine.hpp>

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

/// Of a machine without its wrappers, and without the fields of later releases. Throws what the
/// machine throws.
template <class M>
state_summary summary_of([[maybe_unused]] M const& machine) {
    state_summary summary{.version = machines::version_of<M>()};
    if constexpr (!machines::saves_files<M>) {
        codecs::field_filter const fields{machines::fields_of_release<typename M::command>(1)};
        writer out{{&summary, &state_summary::take}, 4096};
        // A database need not be able to freeze before its first commit.
        if constexpr (freezable_machine<M> && !durable_machine<M>)
            machines::save_with(fields, machine.freeze(), out);
        else machines::save_with(fields, machine, out);
        out.flush();
    }
    return summary;
}

/// Whether a machine has data before its first command.
enum class data_presence : std::uint8_t {
    none,     ///< its `has_data` says so, or it saves only zeros
    unknown,  ///< it may have only defaults, but an initializer or `fresh` can also load data
    certain,
};

/// `own` is the machine's summary, which is computed only if it is missing and needed.
/// `may_compare`: a second machine may be constructed. Throws what the machine throws.
template <class M>
[[gnu::cold]] data_presence find_data(M const& machine,
                                      [[maybe_unused]] std::optional<state_summary>& own,
                                      [[maybe_unused]] bool may_compare) {
    if constexpr (requires {
                      { machine.has_data() } -> std::convertible_to<bool>;
                  }) {
        return machine.has_data() ? data_presence::certain : data_presence::none;
    } else {
        if (!own) own = driver::summary_of(machine);
        if (own->bytes == 0) return data_presence::none;
        if (!may_compare) return data_presence::unknown;
        state_summary defaults;
        if constexpr (machines::makes_fresh<M> && !in_place_machine<M>)
            defaults = driver::summary_of(*std::unique_ptr<M>{new M(machine.fresh())});
        else if constexpr (std::default_initializable<M> && machines::saves_fields<M>)
            defaults = driver::summary_of(*std::make_unique<M>());
        return *own == defaults ? data_presence::unknown : data_presence::certain;
    }
}

}  // namespace quorate::inline v1::driver

#endif
