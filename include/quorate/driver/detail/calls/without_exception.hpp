// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_WITHOUT_EXCEPTION_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_WITHOUT_EXCEPTION_HPP

#include <boost/config.hpp>
#include <exception>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <string>

namespace quorate::inline v1::driver {

/// Runs a blocking call of a store. An exception becomes a failure whose text begins with
/// `subject`, and does not end the process.
template <class Call>
failure guarded([[maybe_unused]] char const* subject, Call&& call) {
#ifdef BOOST_NO_EXCEPTIONS
    return call();
#else
    try {
        return call();
    } catch (std::exception const& e) {
        return {errc::store_io, codecs::concat({subject, " threw: ", e.what()})};
    } catch (...) {
        return {errc::store_io,
                codecs::concat({subject, " threw an exception that is not a std::exception"})};
    }
#endif
}

/// Returns the text that `call` returns, or a line about its exception that begins with `subject`.
template <class Call>
std::string without_exception(char const* subject, Call call) {
    return driver::guarded(subject, [&] { return failure{errc::ok, call()}; }).text;
}

}  // namespace quorate::inline v1::driver

#endif
