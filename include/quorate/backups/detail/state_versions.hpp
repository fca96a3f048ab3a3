// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_DETAIL_STATE_VERSIONS_HPP
#define QUORATE_BACKUPS_DETAIL_STATE_VERSIONS_HPP

#include <cstdint>
#include <quorate/codecs/detail/outline.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/failure.hpp>

namespace quorate::inline v1::backups {

/// The versions of saved state that a state machine can load: all that a restore needs of it.
struct state_versions {
    /// Returns store_version for a version that the machine cannot load.
    failure (*accept)(std::uint32_t version);
    codecs::outline const* state = nullptr;  ///< null unless it is saved automatically

    template <class Machine>
    static constexpr state_versions of() {
        return {&driver::check_state_version<Machine>, driver::state_outline<Machine>()};
    }
};

}  // namespace quorate::inline v1::backups

#endif
