// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_SHARED_STATE_HPP
#define QUORATE_MACHINES_DETAIL_SHARED_STATE_HPP

#include <array>
#include <bit>
#include <cstddef>
#include <quorate/state_machine.hpp>
#include <type_traits>

namespace quorate::inline v1::machines {

inline constexpr std::size_t examined_bytes_max = 4096;

/// A type that certainly holds no pointer: std::bit_cast to one that does is no constant
/// expression. A large type is not examined, to bound the compiler's work.
template <class T>
concept pointer_free =
    std::is_trivially_copyable_v<T> && sizeof(T) <= examined_bytes_max && requires {
        typename std::bool_constant<(
            static_cast<void>(std::bit_cast<T>(std::array<std::byte, sizeof(T)>{})), true)>;
    };

/// A machine that probably keeps its state elsewhere: it has no fields, or pointers that it cannot
/// own. Any other machine may share its state too.
template <class M>
concept may_share_state = !saves_fields<M> && !renewal<M>::has_fresh &&
                          (std::is_empty_v<M> || (renewal<M>::is_copied && !pointer_free<M>));

/// Such a machine, or an aggregate with nothing to save, that has not said whether it loads in
/// place. A large one holds its own state.
template <class M>
concept should_load_in_place = (may_share_state<M> || (saves_fields<M> && std::is_empty_v<M>)) &&
                               sizeof(M) <= examined_bytes_max && !requires { M::loads_in_place; };

}  // namespace quorate::inline v1::machines

#endif
