// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_RETURNED_VALUE_HPP
#define QUORATE_MACHINES_DETAIL_RETURNED_VALUE_HPP

#include <quorate/codec.hpp>
#include <quorate/machines/detail/tagged_result.hpp>
#include <utility>
#include <variant>

namespace quorate::inline v1::machines {

template <class Result>
class session_result;

/// Encodes only what the program's `apply` has returned. The library's wrappers depend on the
/// machine's form, which an upgrade may change, and take longer to encode than most results.
template <class Value>
void encode_returned(writer& out, Value const& value) {
    quorate::encode_value(out, value);
}
template <class Machine>
void encode_returned(writer& out, tagged_result<Machine> const& result) {
    std::visit([&](auto const& value) { machines::encode_returned(out, value); }, result.value);
}
template <class Value>
void encode_returned(writer& out, session_result<Value> const& result) {
    using outcome = decltype(result.outcome);
    if (result.outcome == outcome::executed) machines::encode_returned(out, result.what);
    else quorate::encode_value(out, std::pair{result.outcome, result.session.number});
}

}  // namespace quorate::inline v1::machines

#endif
