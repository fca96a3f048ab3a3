// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_SIGNATURES_HPP
#define QUORATE_MACHINES_DETAIL_SIGNATURES_HPP

#include <array>
#include <cstddef>
#include <cstdint>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/fingerprint.hpp>
#include <quorate/codecs/detail/type_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/machines/result_types.hpp>
#include <string>
#include <type_traits>
#include <utility>

/// The fingerprints and descriptions of commands that have markers or their own return types.
///
/// A command is described as it is in the release that added it, together with a return type that
/// is not `M::result` (rule: own-results-are-tagged). A marker describes the earlier commands and
/// results that gain a field in its release. So a program agrees with all its earlier releases, but
/// not with one whose release had other fields (rule: markers-cover-their-fields).
namespace quorate::inline v1::machines {

/// A command with its own return type, for fingerprints and messages.
template <class Command, class Result>
struct signature {};

}  // namespace quorate::inline v1::machines

namespace quorate::inline v1::codecs {

template <class Command, class Result>
struct shape<machines::signature<Command, Result>> : shape_of<kind::signature, 0, Command, Result> {
};

}  // namespace quorate::inline v1::codecs

namespace quorate::inline v1::machines {

template <class M, class Command>
using signature_of =
    std::conditional_t<has_own_result<M, Command>,
                       signature<Command, value_of<return_type<M, Command>>>, Command>;

template <class T>
constexpr std::uint64_t fingerprint_at(unsigned release, bool has_fields_of_0_3) {
    codecs::fnv hash;
    codecs::describe<T>(hash, release, has_fields_of_0_3);
    return hash.value();
}

template <class M, class Commands = alternatives_of<typename M::command>>
class signatures;

template <class M, class... C>
class signatures<M, codecs::type_list<C...>> {
public:
    /// Whether quorate 0.3 may have given these commands other fingerprints.
    static constexpr bool differ_from_0_3 =
        has_markers<typename M::command> &&
        (codecs::contents_of<signature_of<M, C>>.has_field_of_0_3 || ... ||
         codecs::contents_of<value_of<shared_result_of<M>>>.has_field_of_0_3);

    /// As codecs::fingerprints_upto. `is_numbered`: an index precedes the encoded command.
    static constexpr auto fingerprints(bool is_numbered, bool has_fields_of_0_3 = false) {
        codecs::fnv hash;
        hash.byte(codecs::codec_version);
        if (is_numbered) hash.byte(static_cast<std::uint8_t>(codecs::kind::variant));
        std::array<std::uint64_t, sizeof...(C)> upto{};
        unsigned release = 1;
        for (std::size_t i = 0; i != upto.size(); ++i) {
            if (types[i].marks != 0) release = types[i].marks;
            for_each_grown(i, has_fields_of_0_3, [&](std::size_t grown) {
                hash.wide_number(grown < i ? grown : i);  // later commands must not change it
                types[grown].describe(hash, release, has_fields_of_0_3);
            });
            types[i].describe(hash, release, has_fields_of_0_3);
            upto[i] = hash.value();
        }
        return upto;
    }
    /// The fingerprints of quorate 0.3, as far as it can read what this program writes; the others
    /// are this program's own (rule: library-fields-have-no-release).
    static constexpr auto fingerprints_shared_with_0_3() {
        auto upto = fingerprints(true);
        auto const of_0_3 = fingerprints(true, true);
        unsigned release = 1;
        for (std::size_t i = 0; i != upto.size(); ++i) {
            if (types[i].marks != 0) release = types[i].marks;
            bool is_readable = types.back().is_readable_by_0_3(release);
            for (std::size_t k = 0; k <= i; ++k)
                is_readable = is_readable && types[k].is_readable_by_0_3(release);
            if (is_readable) upto[i] = of_0_3[i];
        }
        return upto;
    }
    /// Precondition: the command has this alternative.
    [[gnu::cold]] static std::string text(std::uint32_t alternative) {
        auto out = types.at(alternative).text();
        char const* separator = " with the fields of ";
        for_each_grown(alternative, false, [&](std::size_t grown) {
            out.append(std::exchange(separator, " and ")).append(types[grown].text());
        });
        return out;
    }

private:
    struct type {
        unsigned marks;  ///< the release, if this is a marker
        void (*describe)(codecs::fnv&, std::uint32_t release, bool has_fields_of_0_3);
        std::uint64_t (*fingerprint)(unsigned release, bool has_fields_of_0_3);
        codecs::text_function text;
        bool may_name_release;  ///< a value may have release 2 without a visible `since` field

        /// In a value that names a release after the first, 0.3 expects each `field_of_0_3`.
        constexpr bool is_readable_by_0_3(unsigned release) const {
            auto const own = fingerprint(release, false);
            return own == fingerprint(release, true) ||
                   (own == fingerprint(1, false) && !may_name_release);
        }
    };
    template <class T>
    static constexpr type type_of{
        marker_number<T>, &codecs::describe<T>, &fingerprint_at<T>, &codecs::type_text<T>,
        codecs::contents_of<T>.has_hook ||
            (has_result<M> && codecs::shape<T>::is == codecs::kind::signature)};
    /// No marker covers a variant, since a later release may append alternatives to it.
    using covered_result = std::conditional_t<is_variant<shared_result_of<M>>, std::monostate,
                                              value_of<shared_result_of<M>>>;
    /// The commands, and then `M::result`.
    static constexpr std::array<type, sizeof...(C) + 1> types{type_of<signature_of<M, C>>...,
                                                              type_of<covered_result>};

    /// If this alternative is a marker, calls `f` with the index of each type that it covers.
    template <class F>
    static constexpr void for_each_grown(std::size_t alternative, bool has_fields_of_0_3, F f) {
        auto const release = types[alternative].marks;
        if (release == 0) return;
        for (std::size_t i = 0; i != types.size(); ++i)
            if ((i < alternative || sizeof...(C) <= i) &&
                types[i].fingerprint(release, has_fields_of_0_3) !=
                    types[i].fingerprint(release - 1, has_fields_of_0_3))
                f(i);
    }
};

template <class M, bool IsNumbered>
inline constexpr auto signature_fingerprints = signatures<M>::fingerprints(IsNumbered);
/// Use these two only if `signatures<M>::differ_from_0_3`.
template <class M>
inline constexpr auto fingerprints_of_0_3 = signatures<M>::fingerprints(true, true);
template <class M>
inline constexpr auto fingerprints_shared_with_0_3 = signatures<M>::fingerprints_shared_with_0_3();

}  // namespace quorate::inline v1::machines

#endif
