// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_TAGGED_RESULT_HPP
#define QUORATE_MACHINES_DETAIL_TAGGED_RESULT_HPP

#include <cstdint>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/machines/result_types.hpp>
#include <type_traits>
#include <utility>
#include <variant>

namespace quorate::inline v1::machines {

/// The result of any command of `M`, as sessions keep it and as nodes and servers send it.
///
/// Its encoding is the tag and then the value. In release 1, a machine with a member type `result`
/// writes no tag, so it has the bytes of the program that had no marker
/// (rule: own-results-are-tagged).
template <class M>
struct tagged_result {
    /// A program without markers sends no bytes for a `result` that is void.
    static constexpr bool may_be_absent = has_result<M> && std::is_void_v<shared_result_of<M>>;

    /// 0 for `M::result`, or for no result. Otherwise 1 plus the index of the command.
    std::uint8_t tag = 0;
    result_variant<M> value = codecs::absent_value<result_variant<M>>();

    /// Whether a node sends no bytes for it, as the program without markers did.
    bool is_absent() const { return may_be_absent && tag == 0; }

    void encode(writer& out) const {
        auto& filter = codecs::field_access::filter(out);
        if (has_tag(filter)) out.u8(tag);
        else if (tag != 0) return filter.need(2);
        if (has_result<M> || tag != 0) std::visit([&](auto const& held) { out(held); }, value);
    }
    static std::optional<tagged_result> decode(reader& in) {
        auto& filter = codecs::field_access::filter(in);
        std::optional<tagged_result> r{std::in_place};
        if (has_tag(filter)) r->tag = in.u8();
        if (r->tag != 0) r->read_own(in, alternatives_of<typename M::command>{});
        else if constexpr (has_result<M>) in(std::get<0>(r->value));
        if (has_result<M> && r->tag != 0) filter.need(2);
        return r;
    }

private:
    static bool has_tag(codecs::field_filter const& filter) {
        return !has_result<M> || 1 < filter.release;
    }
    template <class... C>
    void read_own(reader& in, codecs::type_list<C...> /*commands*/) {
        unsigned number = 0;
        if (!((++number == tag && read_result_of<C>(in)) || ...)) in.fail();
    }
    template <class Command>
    bool read_result_of([[maybe_unused]] reader& in) {
        if constexpr (has_own_result<M, Command>)
            in(value.template emplace<value_of<return_type<M, Command>>>());
        return has_own_result<M, Command>;
    }
};

template <class M>
struct result_converter<tagged_result<M>> {
    template <class To>
    static bool convert(tagged_result<M>& from, To& to) {
        return machines::convert_result(from.value, to);
    }
};

/// The type in which the results of `M` are stored and sent.
template <class M>
using stored_result = std::conditional_t<tags_results<M>, tagged_result<M>, shared_result_of<M>>;

/// Whether no bytes at all are a valid encoding of this result.
template <class Result>
concept may_be_absent = std::is_void_v<Result> || requires { requires Result::may_be_absent; };

}  // namespace quorate::inline v1::machines

#endif
