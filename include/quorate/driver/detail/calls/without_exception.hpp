// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_WITHOUT_EXCEPTION_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_WITHOUT_EXCEPTION_HPP

#include <boost/config.hpp>
#include <exception>
#include <string>

namespace quorate::inline v1::driver {

/// Returns the result of `call`, or a line about its exception that begins with `subject`.
template <class Call>
std::string without_exception([[maybe_unused]] std::string const& subject, Call call) {
#ifdef BOOST_NO_EXCEPTIONS
    return call();
#else
    try {
        return call();
    } catch (std::exception const& e) {
        return subject + " threw: " + e.what();
    } catch (...) {
        return subject + " threw an exception that is not a std::exception";
    }
#endif
}

}  // namespace quorate::inline v1::driver

#endif
