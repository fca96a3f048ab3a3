# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# main.cpp is the one file that includes the whole of Boost.Test. It is compiled once and linked to
# every test program. It has no code of ours, and to optimize or sanitize it would take minutes. An
# archive is linked behind the tests: as an object before them it would give optimized programs its
# own unoptimized copies of inline functions, such as those of std::string.
add_library(quorate_test_main STATIC "${CMAKE_CURRENT_LIST_DIR}/main.cpp")
target_link_libraries(quorate_test_main PRIVATE quorate::quorate)
target_compile_options(quorate_test_main PRIVATE -O0 -g0)
# The macros of Boost.Test count with __COUNTER__, which newer compilers call an extension of C.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 22)
    target_compile_options(quorate_test_main INTERFACE -Wno-c2y-extensions)
endif()
# With a newer g++, BOOST_TEST with a message has a conversion that -Wconversion calls ambiguous.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
    target_compile_options(quorate_test_main INTERFACE -Wno-conversion)
endif()
