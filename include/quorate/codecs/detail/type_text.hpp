// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_TYPE_TEXT_HPP
#define QUORATE_CODECS_DETAIL_TYPE_TEXT_HPP

#include <cstdint>
#include <initializer_list>
#include <quorate/codecs/detail/fingerprint.hpp>
#include <quorate/codecs/detail/kinds.hpp>
#include <quorate/detail/concat.hpp>
#include <string>
#include <string_view>

/// The structure of a type in words, for messages: "{i32, vector<string>}". It shows what the
/// fingerprint covers.
namespace quorate::inline v1::codecs {

/// `parts` is the text of the parts, separated by commas. `name` names a hook, a unit or a clock.
[[gnu::cold]] inline std::string kind_text(kind is, std::uint32_t extent, std::string const& parts,
                                           std::string_view name) {
    auto const bits = 8 * (extent & 127U);
    switch (is) {
        case kind::none: break;
        case kind::boolean: return "bool";
        case kind::integer: return extent == 1 ? "byte" : concat({extent < 128 ? "u" : "i", bits});
        case kind::enumeration: return concat({"enum", bits});
        case kind::floating: return concat({"f", bits});
        case kind::string: return "string";
        case kind::sequence: return concat({"vector<", parts, ">"});
        case kind::array: return concat({"array<", parts, ", ", extent, ">"});
        case kind::optional: return concat({"optional<", parts, ">"});
        case kind::variant: return concat({"variant<", parts, ">"});
        case kind::product: return extent == 0 ? concat({"{", parts, "}"}) : "user";
        case kind::since: return concat({"since<", extent, ", ", parts, ">"});
        case kind::release: return concat({"release<", extent, ">"});
        case kind::signature: return concat({"(command, result) ", parts});
        case kind::map: return concat({"map<", parts, ">"});
        case kind::set: return concat({"set<", parts, ">"});
        case kind::hook: return name.empty() ? "hook" : concat({"hook \"", name, "\""});
        case kind::duration: return concat({"duration<", parts, ", ", name, " s>"});
        case kind::time_point:
            return concat({"time_point<", name.empty() ? "unnamed clock" : name, ", ", parts, ">"});
    }
    return "unsupported";
}

using text_function = std::string (*)();

[[gnu::cold]] inline std::string list_text(std::initializer_list<text_function> parts) {
    std::string out;
    for (auto const part : parts)
        if (part) out.append(out.empty() ? "" : ", ").append(part());
    return out;
}

template <class T>
std::string type_text() {
    using s = shape<T>;
    auto const parts = []<class... P>(type_list<P...>) {
        return list_text({(is_added_field<P> ? nullptr : text_function{&type_text<P>})...});
    }(typename s::parts{});
    if constexpr (s::is == kind::duration)
        return kind_text(s::is, 0, parts, concat({T::period::num, "/", T::period::den}));
    else if constexpr (s::is == kind::time_point)
        return kind_text(s::is, 0, parts, clock_name<typename T::clock>());
    else if constexpr (hooked<T> && self_named<T>) return kind_text(s::is, 0, parts, T::name);
    else return kind_text(s::is, s::extent, parts, {});
}

}  // namespace quorate::inline v1::codecs

#endif
