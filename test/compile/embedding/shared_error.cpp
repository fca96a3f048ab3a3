// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// An error from a shared library equals that of the program, also with -fvisibility=hidden.
#include <quorate/error_category.hpp>
#include <system_error>

BOOST_SYMBOL_VISIBLE std::error_code error_of_library();

#ifdef IS_LIBRARY
std::error_code error_of_library() { return make_error_code(quorate::errc::no_leader); }
#else
int main() {
    std::error_code const own = make_error_code(quorate::errc::no_leader);
    return error_of_library() == own ? 0 : 1;
}
#endif
