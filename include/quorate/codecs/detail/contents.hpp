// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_CONTENTS_HPP
#define QUORATE_CODECS_DETAIL_CONTENTS_HPP

#include <concepts>
#include <cstdint>
#include <quorate/codecs/detail/kinds.hpp>
#include <quorate/user.hpp>

namespace quorate::inline v1::codecs {

/// Which special types a type contains, at any depth. What is inside a hook is not known.
struct contents {
    std::uint32_t newest_field = 1;  ///< the latest release of a `since`
    std::uint32_t users = 0;         ///< `user` fields, in the alternative that has the most
    bool has_marker = false;         ///< a `release` or `with_time`
    bool has_hook = false;
    bool has_deferral = false;  ///< a `cow_map` that can be saved in the background
    bool has_field_of_0_3 = false;
    bool has_added_field = false;  ///< which is not encoded

    /// False if the type has the same encoding in every release.
    constexpr bool may_grow() const { return 1 < newest_field || has_hook || has_field_of_0_3; }
    constexpr void add(contents const& part, bool is_alternative) {
        if (newest_field < part.newest_field) newest_field = part.newest_field;
        if (!is_alternative) users += part.users;
        else if (users < part.users) users = part.users;
        has_marker = has_marker || part.has_marker;
        has_hook = has_hook || part.has_hook;
        has_deferral = has_deferral || part.has_deferral;
        has_field_of_0_3 = has_field_of_0_3 || part.has_field_of_0_3;
        has_added_field = has_added_field || part.has_added_field;
    }
};

/// Requires that `T` does not contain itself.
template <class T, class Parts = typename shape<T>::parts>
inline constexpr contents contents_of{};
template <class T, class... Part>
inline constexpr contents contents_of<T, type_list<Part...>> = [] {
    constexpr kind is = shape<T>::is;
    if (is_added_field<T>)
        return contents{.has_field_of_0_3 = !is_unencoded<T>, .has_added_field = true};
    contents all{is == kind::since ? shape<T>::extent : 1, std::same_as<T, user> ? 1U : 0U,
                 is == kind::release, is == kind::hook, deferral<T>::is_possible};
    (all.add(contents_of<Part>, is == kind::variant), ...);
    return all;
}();

}  // namespace quorate::inline v1::codecs

#endif
