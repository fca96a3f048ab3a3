// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_DECODABLE_HPP
#define QUORATE_CODECS_DETAIL_DECODABLE_HPP

#include <algorithm>
#include <array>
#include <boost/core/no_exceptions_support.hpp>
#include <concepts>
#include <cstddef>
#include <functional>
#include <memory>
#include <quorate/codec.hpp>
#include <quorate/shared_bytes.hpp>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>

/// Tells whether the encoding of a value can be decoded again. Every reason for which `read`
/// (binary.hpp) can refuse what `write` wrote must have its counterpart here.
namespace quorate::inline v1::codecs {

template <class T>
concept ordered_container = shape<T>::is == kind::map || shape<T>::is == kind::set;

/// Whether comparing two keys calls no user code, and meets no NaN.
template <class Key>
inline constexpr bool is_plain_key =
    shape<Key>::is == kind::integer || shape<Key>::is == kind::string;
template <class A, class B>
inline constexpr bool is_plain_key<std::pair<A, B>> = is_plain_key<A> && is_plain_key<B>;
template <class First, class... Others>
inline constexpr bool is_plain_key<std::tuple<First, Others...>> =
    (is_plain_key<First> && ... && is_plain_key<Others>);
template <class T, std::size_t Size>
inline constexpr bool is_plain_key<std::array<T, Size>> = Size != 0 && is_plain_key<T>;

/// A map or set whose keys always ascend strictly.
template <class T, class Key = typename T::key_type>
concept plainly_ordered =
    is_plain_key<Key> && (std::same_as<typename T::key_compare, std::less<Key>> ||
                          std::same_as<typename T::key_compare, std::less<>>);

template <class T, bool HasNotes = false>
constexpr bool always_decodes();
template <bool HasNotes = false, class... Parts>
constexpr bool all_always_decode(type_list<Parts...> /*parts*/) {
    return (always_decodes<Parts, HasNotes>() && ...);
}

/// Whether the encoding of every value of `T` decodes. A variant may be valueless, and an enum
/// unknown. With `HasNotes`, those two do not count, because `save_notes` reports them.
template <class T, bool HasNotes>
constexpr bool always_decodes() {
    using parts = typename shape<T>::parts;
    if constexpr (shape<T>::is == kind::hook || (shape<T>::is == kind::variant && !HasNotes) ||
                  shape<T>::is == kind::release)
        return false;
    else if constexpr (shape<T>::is == kind::enumeration) return HasNotes || !checked_enum<T>;
    else if constexpr (ordered_container<T>)
        return plainly_ordered<T> && codecs::all_always_decode<HasNotes>(parts{});
    else return codecs::all_always_decode<HasNotes>(parts{});
}

/// Only decoding tells whether a hook accepts its bytes. The library's own hooks specialize this.
template <class T>
struct hook_check {
    static bool surely_decodes(T const& /*value*/) { return false; }
};

template <class T>
bool surely_decodes(T const& value);

template <ordered_container T>
bool entries_surely_decode(T const& values) {
    using key = typename T::key_type;
    // The decoder does not get a comparator's state, and expects at least one byte for each entry.
    if (!std::is_empty_v<typename T::key_compare> || least_size<key>() == 0) return values.empty();
    key const* previous = nullptr;
    auto const is_good_key = [&](key const& k) {
        auto const* const last = std::exchange(previous, std::addressof(k));
        return codecs::surely_decodes(k) && (last == nullptr || values.key_comp()(*last, k));
    };
    for (auto const& entry : values) {
        if constexpr (shape<T>::is == kind::map) {
            if (!is_good_key(entry.first) || !codecs::surely_decodes(entry.second)) return false;
        } else if (!is_good_key(entry)) {
            return false;
        }
    }
    return true;
}

/// True if the encoding of `value` decodes; false if it does not, or if only decoding can tell.
/// Allocates nothing, and looks only at the parts whose type can fail to decode.
template <class T>
bool surely_decodes([[maybe_unused]] T const& value) {
    constexpr kind is = shape<T>::is;
    if constexpr (always_decodes<T>()) {
        return true;
    } else if constexpr (is == kind::hook) {
        return hook_check<T>::surely_decodes(value);
    } else if constexpr (is == kind::enumeration) {
        return codecs::is_accepted(value);
    } else if constexpr (is == kind::release) {
        return false;
    } else if constexpr (is == kind::since) {
        return codecs::surely_decodes(*value);
    } else if constexpr (is == kind::optional) {
        return !value || codecs::surely_decodes(*value);
    } else if constexpr (is == kind::variant) {
        if (value.valueless_by_exception()) return false;
        if constexpr (codecs::all_always_decode(typename shape<T>::parts{})) return true;
        else return std::visit([](auto const& v) { return codecs::surely_decodes(v); }, value);
    } else if constexpr (is == kind::product) {
        bool all = true;
        codecs::with_parts(
            value, [&](auto const&... part) { all = (codecs::surely_decodes(part) && ...); });
        return all;
    } else if constexpr (ordered_container<T>) {
        return codecs::entries_surely_decode(value);
    } else {
        return std::all_of(value.begin(), value.end(),
                           [](auto const& element) { return codecs::surely_decodes(element); });
    }
}

/// Whether `encoded`, which is what `encode_value` wrote for `value`, decodes. It is decoded only
/// if `surely_decodes` is false. An exception from decoding counts as a failure.
template <class T>
bool decodes_again(T const& value, bytes_view encoded) {
    BOOST_TRY {
        if (codecs::surely_decodes(value)) return true;
        T decoded{};
        return quorate::decode_value(encoded, decoded);
    }
    BOOST_CATCH(...) { return false; }
    BOOST_CATCH_END
}

}  // namespace quorate::inline v1::codecs

#endif
