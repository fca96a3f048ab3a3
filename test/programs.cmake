# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# How quorate's own examples and tests are compiled. A user's programs get none of this.
option(QUORATE_WERROR "Treat warnings as errors" OFF)
option(QUORATE_PRECOMPILE "Compile test/base.hpp once for all programs" OFF)
option(QUORATE_QUICK_SERVE "Compile quorate::serve and all ports with -Og, for the demo" OFF)
option(QUORATE_MUTANTS "Build only the mutation tests" OFF)
set(QUORATE_SANITIZE "" CACHE STRING "The sanitizers: address,undefined or thread")

# --- libraries of others --------------------------------------------------------------------------
find_package(OpenSSL 3.0 QUIET)
if(NOT OPENSSL_FOUND)
    message(FATAL_ERROR "quorate's tools, examples and tests need OpenSSL 3.0 or newer. "
        "On Debian 12: apt-get install libssl-dev")
endif()
find_package(SQLite3 3.37 QUIET)
if(SQLite3_FOUND AND NOT TARGET SQLite3::SQLite3)  # an older CMake has only the other name
    add_library(SQLite3::SQLite3 ALIAS SQLite::SQLite3)
endif()
find_library(QUORATE_ROCKSDB rocksdb)
if(QUORATE_ROCKSDB)
    add_library(quorate_rocksdb INTERFACE)
    target_link_libraries(quorate_rocksdb INTERFACE "${QUORATE_ROCKSDB}")
    target_compile_definitions(quorate_rocksdb INTERFACE QUORATE_KV_ROCKSDB)
endif()
find_library(QUORATE_CRYPT crypt)  # kv hashes passwords with libxcrypt
find_path(QUORATE_CRYPT_INCLUDE_DIR crypt.h)
if(QUORATE_CRYPT AND QUORATE_CRYPT_INCLUDE_DIR)
    add_library(quorate_crypt INTERFACE)
    target_link_libraries(quorate_crypt INTERFACE "${QUORATE_CRYPT}")
    target_include_directories(quorate_crypt SYSTEM INTERFACE "${QUORATE_CRYPT_INCLUDE_DIR}")
endif()
set(tls OpenSSL::SSL $<TARGET_NAME_IF_EXISTS:quorate_crypt>)
add_library(quorate_json STATIC EXCLUDE_FROM_ALL $<TARGET_OBJECTS:quorate_boost_json>)
set(json quorate_json)
# quorate::service without the routes of hosts, which the demo would compile for nothing.
quorate_add_library(node_service STATIC OBJECTS node_ports boost_json SEPARATE SERVICE)

# --- flags ----------------------------------------------------------------------------------------
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")
add_library(quorate_flags INTERFACE)
target_link_libraries(quorate_flags INTERFACE quorate::quorate)
if(MSVC)  # also clang-cl
    target_compile_options(quorate_flags INTERFACE /W3 /utf-8 $<$<BOOL:${QUORATE_WERROR}>:/WX>)
    # Our programs include internal headers, where the macro guard does not silence these warnings.
    target_compile_options(quorate_flags INTERFACE
        $<IF:$<CXX_COMPILER_ID:Clang>,-Wno-unknown-attributes,/wd5030>)
    target_compile_definitions(quorate_flags INTERFACE _CRT_SECURE_NO_WARNINGS)
else()
    target_compile_options(quorate_flags INTERFACE -Wall -Wextra -Wpedantic -Wconversion -Wshadow
        $<$<BOOL:${QUORATE_WERROR}>:-Werror>)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # g++ 12 wrongly reports a mismatch in Asio's coroutine frames. The other flags save time: g++
    # then collects garbage less often, and does not compile each std::move as a function.
    target_compile_options(quorate_flags INTERFACE -Wno-mismatched-new-delete -pipe
        --param=ggc-min-heapsize=1400000 --param=ggc-min-expand=20 -ffold-simple-inlines)
endif()
if(QUORATE_SANITIZE)
    target_compile_options(quorate_flags INTERFACE
        "-fsanitize=${QUORATE_SANITIZE}" -fno-omit-frame-pointer -fno-sanitize-recover=all)
    target_link_options(quorate_flags INTERFACE "-fsanitize=${QUORATE_SANITIZE}")
endif()
if(QUORATE_SANITIZE MATCHES "thread" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # g++'s TSan does not understand atomic_thread_fence, which Asio uses unless told otherwise.
    target_compile_definitions(quorate_flags INTERFACE BOOST_ASIO_DISABLE_FENCED_BLOCK)
endif()

# --- the base -------------------------------------------------------------------------------------
# base.hpp is a precompiled header. With clang on Linux, it also has the engines, and the code of
# all that it instantiates goes into one object file. Other files then only call that code.
if(QUORATE_PRECOMPILE)
    file(CONFIGURE OUTPUT base.cpp CONTENT
        "#ifdef BOOST_ASIO_SEPARATE_COMPILATION\n#include <boost/asio/impl/src.hpp>\n#endif\n")
    add_library(quorate_base STATIC "${PROJECT_BINARY_DIR}/base.cpp")
    target_link_libraries(quorate_base PRIVATE quorate_flags)
    target_compile_definitions(quorate_flags INTERFACE QUORATE_OMIT_ADDED_FIELDS)  # as for tests
    target_precompile_headers(quorate_base PRIVATE test/base.hpp)
    if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND LINUX AND NOT CMAKE_CROSSCOMPILING)
        target_compile_definitions(quorate_flags INTERFACE
            BOOST_ASIO_SEPARATE_COMPILATION BOOST_ASIO_DISABLE_BOOST_DATE_TIME)
        target_link_libraries(quorate_base INTERFACE ${json})
        target_compile_definitions(quorate_base PRIVATE QUORATE_BASE_HAS_CODE)
        target_compile_options(quorate_base PRIVATE
            -fpch-codegen "SHELL:-Xclang -building-pch-with-obj" -ffunction-sections)
        # Some unused functions of Boost call functions that are defined nowhere.
        target_link_options(quorate_base INTERFACE LINKER:--gc-sections)
    endif()
endif()

# quorate_compile(target [OPTIMIZED] [WITHOUT_BASE] [LINK library...]): gives a target our flags.
#   OPTIMIZED     -O1 with the tests' assertions, for a program that finds more the faster it runs
#   WITHOUT_BASE  it sees only the headers that it includes. With the base, a program that calls
#                 the engine of another file would compile that engine again.
function(quorate_compile target)
    cmake_parse_arguments(PARSE_ARGV 1 arg "OPTIMIZED;WITHOUT_BASE" "" LINK)
    target_link_libraries(${target} PRIVATE  # our flags first, so that a library can override them
        quorate_flags ${arg_LINK} $<TARGET_NAME_IF_EXISTS:quorate_base>)
    set_target_properties(${target} PROPERTIES CXX_EXTENSIONS OFF)
    if(arg_OPTIMIZED)  # -O2 would run 3 % faster, and take a third longer to compile
        target_compile_options(${target} PRIVATE -O1 $<$<BOOL:${QUORATE_BUILD_TESTS}>:-UNDEBUG>)
    elseif(QUORATE_PRECOMPILE AND NOT arg_WITHOUT_BASE)
        target_precompile_headers(${target} REUSE_FROM quorate_base)
        set_target_properties(${target} PROPERTIES POSITION_INDEPENDENT_CODE OFF)  # as the base
    endif()
endfunction()

# quorate_files(out path...): the files of these names or patterns, or all .cpp below these folders.
function(quorate_files out)
    set(files "")
    foreach(path IN LISTS ARGN)
        cmake_path(ABSOLUTE_PATH path)
        if(IS_DIRECTORY "${path}")
            file(GLOB_RECURSE found CONFIGURE_DEPENDS "${path}/*.cpp")
        elseif(path MATCHES "[*]")
            file(GLOB found CONFIGURE_DEPENDS "${path}")
        else()
            set(found "${path}")
        endif()
        if(NOT found OR NOT (EXISTS "${path}" OR path MATCHES "[*]"))
            message(FATAL_ERROR "${CMAKE_CURRENT_LIST_FILE} names ${path}, which has no source")
        endif()
        list(APPEND files ${found})
    endforeach()
    set(${out} ${files} PARENT_SCOPE)
endfunction()

# quorate_program(name path... [EXCLUDE_FROM_ALL] [option...]): an executable in bin/, with the
# options of quorate_compile.
function(quorate_program name)
    cmake_parse_arguments(PARSE_ARGV 1 arg "EXCLUDE_FROM_ALL;OPTIMIZED;WITHOUT_BASE" "" LINK)
    quorate_files(files ${arg_UNPARSED_ARGUMENTS})
    add_executable(${name} ${files})
    set_target_properties(${name} PROPERTIES EXCLUDE_FROM_ALL ${arg_EXCLUDE_FROM_ALL})
    quorate_compile(${name} ${ARGN})
endfunction()

foreach(part compiled rules hosted catalog client node_ports service serve serve_tls serve_groups
        serve_groups_tls)
    quorate_compile(quorate_${part})
endforeach()
target_link_libraries(quorate_boost_json PRIVATE quorate_flags)  # the base links it

# The demo's first write waits for these files. Even the search for warnings takes time, so it is
# left to the builds that fail on them.
if(QUORATE_QUICK_SERVE AND NOT MSVC)
    foreach(part boost_json node_ports serve)
        target_compile_options(quorate_${part} PRIVATE -Og $<$<NOT:$<BOOL:${QUORATE_WERROR}>>:-w>)
        set_target_properties(quorate_${part} PROPERTIES POSITION_INDEPENDENT_CODE OFF)
    endforeach()
endif()

# The simulated engines. With a sanitizer, optimizing them costs more time than it saves.
set(simulating OPTIMIZED)
if(QUORATE_SANITIZE)
    set(simulating "")
endif()
add_library(quorate_sim STATIC EXCLUDE_FROM_ALL
    test/support/simulated_fleet.cpp test/support/simulated_engine.cpp)
quorate_compile(quorate_sim ${simulating})
target_include_directories(quorate_sim PRIVATE example)
target_compile_definitions(quorate_sim PUBLIC
    QUORATE_SEPARATE_COMPILATION QUORATE_SEPARATE_HOST QUORATE_SEPARATE_CATALOG)

# main.cpp is the one file that includes the whole of Boost.Test. It is compiled once and linked to
# every test program. It has no code of ours, and to optimize or sanitize it would take minutes. An
# archive is linked behind the tests: as an object before them it would give optimized programs its
# own unoptimized copies of inline functions, such as those of std::string.
add_library(quorate_test_main STATIC EXCLUDE_FROM_ALL test/main.cpp)
target_link_libraries(quorate_test_main PRIVATE quorate::quorate)
target_compile_options(quorate_test_main PRIVATE -O0 -g0)
target_compile_definitions(quorate_test_main INTERFACE QUORATE_OMIT_ADDED_FIELDS)
# The macros of Boost.Test count with __COUNTER__, which newer compilers call an extension of C.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 22)
    target_compile_options(quorate_test_main INTERFACE -Wno-c2y-extensions)
endif()
# With a newer g++, BOOST_TEST with a message has a conversion that -Wconversion calls ambiguous.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
    target_compile_options(quorate_test_main INTERFACE -Wno-conversion)
endif()
