// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_NO_TOKEN_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_NO_TOKEN_HPP

#include <boost/asio/async_result.hpp>
#include <boost/asio/deferred.hpp>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::driver {

/// Stands for the completion token that a call lacks.
struct no_token {};
/// The token of calls that name none: that of the executor, if it has one.
template <class Executor, class Token = boost::asio::default_completion_token_t<Executor>>
using token_or_none = std::conditional_t<std::is_void_v<Token>, no_token, Token>;

}  // namespace quorate::inline v1::driver

namespace boost::asio {

/// So that each call without a token ends with one sentence, also those that are built of others.
/// What it returns can be awaited. Otherwise the compiler would speak of that first.
template <class Signature>
class async_result<quorate::driver::no_token, Signature> {
public:
    template <class Initiation, class Token, class... Args>
    static auto initiate(Initiation&& begin, Token&&, Args&&... args) {
        static_assert(std::is_void_v<Token>,
                      "node: this call lacks its last argument, a completion token: a handler, "
                      "boost::asio::use_awaitable, use_future, or another Asio token");
        return async_initiate<deferred_t const, Signature>(std::forward<Initiation>(begin),
                                                           deferred, std::forward<Args>(args)...);
    }
};

}  // namespace boost::asio

#endif
