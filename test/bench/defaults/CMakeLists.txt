# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# The programs of defaults.py, built as a user builds them, with the library in QUORATE_TREE.
cmake_minimum_required(VERSION 3.25...4.4)
project(bench_defaults LANGUAGES CXX)
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG")
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")
add_subdirectory("${QUORATE_TREE}" quorate)

function(add_program name)
    add_executable(bench_defaults_${name} EXCLUDE_FROM_ALL ${name}.cpp)
    target_include_directories(bench_defaults_${name} PRIVATE ../..)
    target_link_libraries(bench_defaults_${name} PRIVATE ${ARGN})
endfunction()

add_program(client quorate::client)
add_program(codec quorate::quorate)
add_program(nodes quorate::compiled)
add_program(server quorate::serve)
if(TARGET quorate::rules)
    add_program(rules quorate::rules)
endif()
