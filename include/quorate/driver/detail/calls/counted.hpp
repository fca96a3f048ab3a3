// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_COUNTED_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_COUNTED_HPP

#include <boost/asio/execution/outstanding_work.hpp>
#include <boost/asio/prefer.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// This executor, as work of its context for as long as the copy lives.
template <class Executor>
auto counted(Executor const& executor) {
    return boost::asio::prefer(executor, boost::asio::execution::outstanding_work.tracked);
}
template <class Executor>
using counted_executor = decltype(counted(std::declval<Executor const&>()));

}  // namespace quorate::inline v1::driver

#endif
