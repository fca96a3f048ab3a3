# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
cmake_minimum_required(VERSION 3.25...3.31)
file(STRINGS include/quorate/version.hpp version REGEX "define QUORATE_VERSION_STRING ")
string(REGEX REPLACE ".*\"(.*)\"" "\\1" version "${version}")
project(quorate VERSION ${version} DESCRIPTION "A header-only C++20 Raft library" LANGUAGES CXX)

include(CMakePackageConfigHelpers)
include(GNUInstallDirs)

# A parent project gets one INTERFACE target and nothing else.
option(QUORATE_BUILD_TESTS "Build the tests" ${PROJECT_IS_TOP_LEVEL})
option(QUORATE_BUILD_EXAMPLES "Build the example programs" ${PROJECT_IS_TOP_LEVEL})
option(QUORATE_BUILD_TOOLS
    "Build quoratectl, quorate_inspect and quorum_lab, also without the other examples" OFF)
option(QUORATE_INSTALL "Install the headers and the CMake package" ${PROJECT_IS_TOP_LEVEL})

# --- Boost's headers ------------------------------------------------------------------------------
# The installed package looks for Boost in the same way, so this is a file of its own. It sets
# quorate_boost_error if there is no Boost that will do.
#
# A parent may have brought Boost as targets. If not, only the headers are needed, so a Boost
# without CMake files will do.
file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/quorate-boost.cmake" @ONLY CONTENT [=[
unset(quorate_boost_error)
if(NOT TARGET Boost::headers)
    find_package(Boost 1.81 CONFIG QUIET)
endif()
if(NOT TARGET Boost::headers)
    find_path(QUORATE_BOOST_INCLUDE_DIR boost/version.hpp
        HINTS ${BOOST_ROOT} $ENV{BOOST_ROOT} PATH_SUFFIXES include)
    set(quorate_boost_version 0)
    if(QUORATE_BOOST_INCLUDE_DIR)
        file(STRINGS "${QUORATE_BOOST_INCLUDE_DIR}/boost/version.hpp" quorate_boost_line
            REGEX "define BOOST_VERSION ")
        string(REGEX REPLACE ".* ([0-9]+)$" "\\1" quorate_boost_version "${quorate_boost_line}")
    endif()
    if(quorate_boost_version LESS 108100)
        string(CONCAT quorate_boost_error
            "quorate needs Boost 1.81 or newer; found BOOST_VERSION ${quorate_boost_version} in "
            "'${QUORATE_BOOST_INCLUDE_DIR}'. On Debian 12: apt-get install libboost1.81-dev, "
            "which removes an older one. To keep that, and elsewhere: set BOOST_ROOT to the "
            "directory that holds include/boost/version.hpp.")
        unset(QUORATE_BOOST_INCLUDE_DIR CACHE)  # or the next run would not look again
    else()
        add_library(Boost::headers INTERFACE IMPORTED)
        target_include_directories(Boost::headers INTERFACE "${QUORATE_BOOST_INCLUDE_DIR}")
    endif()
endif()
]=])
include("${PROJECT_BINARY_DIR}/quorate-boost.cmake")
if(quorate_boost_error)
    message(FATAL_ERROR "${quorate_boost_error}")
endif()
set(THREADS_PREFER_PTHREAD_FLAG ON)
find_package(Threads REQUIRED)

# --- the library ----------------------------------------------------------------------------------
add_library(quorate INTERFACE)
add_library(quorate::quorate ALIAS quorate)
target_compile_features(quorate INTERFACE cxx_std_20)
target_include_directories(quorate INTERFACE
    "$<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include>"
    "$<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>")
target_link_libraries(quorate INTERFACE Boost::headers Threads::Threads)
if(WIN32)  # the sockets of Asio
    target_link_libraries(quorate INTERFACE ws2_32 mswsock bcrypt)
endif()
# An unoptimized node has nearly as many sections as an ordinary object file of Windows can hold.
if(MSVC)
    target_compile_options(quorate INTERFACE $<$<COMPILE_LANGUAGE:CXX>:/bigobj>)
endif()

include(packaging/cmake/quorate-compiled.cmake)

# --- the package ----------------------------------------------------------------------------------
if(QUORATE_INSTALL)
    if(PROJECT_IS_TOP_LEVEL)  # the other component is `tools` (example/CMakeLists.txt)
        set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME library)
    endif()
    set(quorate_package_dir "${CMAKE_INSTALL_DATADIR}/quorate")
    file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/quorate-config.cmake" @ONLY CONTENT [=[
include(CMakeFindDependencyMacro)
set(THREADS_PREFER_PTHREAD_FLAG ON)
find_dependency(Threads)
include("${CMAKE_CURRENT_LIST_DIR}/quorate-boost.cmake")
if(quorate_boost_error)
    set(quorate_FOUND FALSE)
    set(quorate_NOT_FOUND_MESSAGE "${quorate_boost_error}")
    return()
endif()
include("${CMAKE_CURRENT_LIST_DIR}/quorate-targets.cmake")
include("${CMAKE_CURRENT_LIST_DIR}/quorate-compiled.cmake")
]=])
    # What compiles with a release does so with every later one, also before 1.0.
    write_basic_package_version_file("${PROJECT_BINARY_DIR}/quorate-config-version.cmake"
        COMPATIBILITY SameMajorVersion ARCH_INDEPENDENT)
    install(TARGETS quorate EXPORT quorate-targets)
    install(EXPORT quorate-targets NAMESPACE quorate:: DESTINATION "${quorate_package_dir}")
    install(FILES
        "${PROJECT_BINARY_DIR}/quorate-boost.cmake"
        packaging/cmake/quorate-compiled.cmake
        "${PROJECT_BINARY_DIR}/quorate-config.cmake"
        "${PROJECT_BINARY_DIR}/quorate-config-version.cmake"
        DESTINATION "${quorate_package_dir}")
    install(DIRECTORY include/ DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}"
        FILES_MATCHING PATTERN "*.hpp")
    install(FILES LICENSE DESTINATION "${CMAKE_INSTALL_DOCDIR}")

    # The way from the file to the headers, so that the installed tree may be moved.
    cmake_path(RELATIVE_PATH CMAKE_INSTALL_FULL_INCLUDEDIR
        BASE_DIRECTORY "${CMAKE_INSTALL_FULL_DATADIR}/pkgconfig" OUTPUT_VARIABLE quorate_headers)
    file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/quorate.pc" @ONLY CONTENT [=[
includedir=${pcfiledir}/@quorate_headers@

Name: quorate
Description: @PROJECT_DESCRIPTION@
Version: @PROJECT_VERSION@
Cflags: -I${includedir} -pthread
Libs: -pthread
]=])
    install(FILES "${PROJECT_BINARY_DIR}/quorate.pc"
        DESTINATION "${CMAKE_INSTALL_DATADIR}/pkgconfig")
    if(PROJECT_IS_TOP_LEVEL)
        include(packaging/debian/package.cmake)
    endif()
endif()

# --- our own programs -----------------------------------------------------------------------------
if(NOT QUORATE_BUILD_TESTS AND NOT QUORATE_BUILD_EXAMPLES AND NOT QUORATE_BUILD_TOOLS)
    return()
endif()
if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
    set(CMAKE_BUILD_TYPE RelWithDebInfo CACHE STRING "" FORCE)
endif()

option(QUORATE_WERROR "Warnings in quorate's own programs are errors" OFF)
set(QUORATE_SANITIZE "" CACHE STRING
    "Sanitizers for quorate's own programs: address,undefined or thread")
option(QUORATE_MUTANTS
    "Build only the tests that notice known bugs, which stand behind switches" OFF)

# The options for our own programs. A user's programs do not get them.
add_library(quorate_checks INTERFACE)
target_link_libraries(quorate_checks INTERFACE quorate::quorate)
if(MSVC)  # also clang-cl
    target_compile_options(quorate_checks INTERFACE /W3 /utf-8 $<$<BOOL:${QUORATE_WERROR}>:/WX>)
    target_compile_definitions(quorate_checks INTERFACE _CRT_SECURE_NO_WARNINGS)
else()
    target_compile_options(quorate_checks INTERFACE -Wall -Wextra -Wpedantic -Wconversion -Wshadow
        $<$<BOOL:${QUORATE_WERROR}>:-Werror>)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # g++ 12 takes the operators new and delete of Asio's coroutine frames for a mismatch once one
    # of them is inlined.
    target_compile_options(quorate_checks INTERFACE -Wno-mismatched-new-delete)
endif()
if(QUORATE_SANITIZE)
    target_compile_options(quorate_checks INTERFACE
        "-fsanitize=${QUORATE_SANITIZE}" -fno-omit-frame-pointer -fno-sanitize-recover=all)
    target_link_options(quorate_checks INTERFACE "-fsanitize=${QUORATE_SANITIZE}")
    if(QUORATE_SANITIZE MATCHES "thread" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
        # g++'s TSan does not understand atomic_thread_fence, which Asio uses unless told otherwise.
        target_compile_definitions(quorate_checks INTERFACE BOOST_ASIO_DISABLE_FENCED_BLOCK)
    endif()
endif()

# Asio's own functions. A program that is not optimized takes a tenth longer to compile with them,
# so there they are compiled once.
if(CMAKE_BUILD_TYPE STREQUAL "Debug")
    file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/asio.cpp"
        CONTENT "#include <boost/asio/impl/src.hpp>\n")
    add_library(quorate_asio STATIC "${PROJECT_BINARY_DIR}/asio.cpp")
    target_link_libraries(quorate_asio PRIVATE quorate_checks)
    target_compile_definitions(quorate_asio PUBLIC
        BOOST_ASIO_SEPARATE_COMPILATION BOOST_ASIO_DISABLE_BOOST_DATE_TIME)
else()
    add_library(quorate_asio INTERFACE)
endif()

# What most of our programs read first, compiled once: clang then takes a third less time. A file
# that lacks an include is not noticed, so this is for a second build.
option(QUORATE_PRECOMPILE "Read the headers once for all of quorate's own programs" OFF)
if(QUORATE_PRECOMPILE)
    file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/precompiled.cpp" CONTENT "")
    add_library(quorate_precompiled OBJECT "${PROJECT_BINARY_DIR}/precompiled.cpp")
    target_link_libraries(quorate_precompiled PRIVATE quorate_checks quorate_asio)
    target_precompile_headers(quorate_precompiled PRIVATE <quorate.hpp>)
    set_target_properties(quorate_precompiled PROPERTIES CXX_EXTENSIONS OFF)
endif()

# The tests start real servers. Those of a release build are what users run, and need not be
# compiled twice.
set(QUORATE_SERVERS_FROM "" CACHE PATH
    "The bin/ of another build, from which the servers and their tools are taken")

set(QUORATE_WITHOUT "" CACHE STRING "The programs that are not built, by name")

# quorate_compile(target): how all code of ours is compiled.
function(quorate_compile target)
    target_link_libraries(${target} PRIVATE quorate_checks quorate_asio)
    if(QUORATE_PRECOMPILE)
        target_precompile_headers(${target} REUSE_FROM quorate_precompiled)
    endif()
    set_target_properties(${target} PROPERTIES CXX_EXTENSIONS OFF)
endfunction()

# quorate_calls_only(target library...): it only uses nodes, which one of its files or a library
# has. The precompiled headers have all of a node, so it does without them.
function(quorate_calls_only target)
    target_compile_definitions(${target} PRIVATE QUORATE_SEPARATE_COMPILATION)
    target_link_libraries(${target} PRIVATE ${ARGN})
    set_target_properties(${target} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
endfunction()
quorate_compile(quorate_compiled)
quorate_calls_only(quorate_compiled)
foreach(part service serve serve_tls)
    quorate_compile(quorate_${part})
    set_target_properties(quorate_${part} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
endforeach()

# quorate_optimized(target): seeds or states per second decide how much it finds. -O2 would make it
# 3 % faster and a third longer to compile. For whole nodes with a sanitizer, even -O1 costs more
# than it saves.
function(quorate_optimized target)
    target_compile_options(${target} PRIVATE -O1)
    set_target_properties(${target} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
endfunction()

# The engine of hosts with the default policies, once for all examples and tests.
file(CONFIGURE OUTPUT hosted_engine.cpp CONTENT "#include <quorate/host_src.hpp>\n")
add_library(quorate_hosted STATIC EXCLUDE_FROM_ALL "${CMAKE_CURRENT_BINARY_DIR}/hosted_engine.cpp")
quorate_compile(quorate_hosted)
quorate_calls_only(quorate_hosted)

add_library(quorate_simulated STATIC EXCLUDE_FROM_ALL test/support/simulated_engine.cpp)
quorate_compile(quorate_simulated)
quorate_calls_only(quorate_simulated)
add_library(quorate_fleet STATIC EXCLUDE_FROM_ALL test/support/simulated_fleet.cpp)
quorate_compile(quorate_fleet)
quorate_calls_only(quorate_fleet)
if(NOT QUORATE_SANITIZE)
    quorate_optimized(quorate_simulated)
    quorate_optimized(quorate_fleet)
endif()

# quorate_program(name file...): an executable of ours.
function(quorate_program name)
    add_executable(${name} ${ARGN})
    quorate_compile(${name})
    set_target_properties(${name} PROPERTIES
        RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")
endfunction()

set(quorate_servers kv kv_client kv_ctl quoratectl shard_server stock stock_client)
find_library(QUORATE_ROCKSDB rocksdb)  # optional
if(QUORATE_ROCKSDB)
    add_library(quorate_rocksdb INTERFACE)
    target_link_libraries(quorate_rocksdb INTERFACE "${QUORATE_ROCKSDB}")
    target_compile_definitions(quorate_rocksdb INTERFACE QUORATE_KV_ROCKSDB)
    list(APPEND quorate_servers kv_rocksdb)
endif()

find_package(SQLite3 3.37 QUIET)  # optional, for example/sqlite
if(SQLite3_FOUND AND NOT WIN32)
    list(APPEND quorate_servers sqlite)
endif()

# kv and the tests speak TLS. The library itself needs this only for transports/tls.hpp.
find_package(OpenSSL 3.0 QUIET)
if(NOT OPENSSL_FOUND)
    message(FATAL_ERROR "quorate's tools, examples and tests need OpenSSL 3.0 or newer. "
        "On Debian 12: apt-get install libssl-dev")
endif()

# kv hashes passwords by a crypt(3) that knows the methods of today: that of Linux, or libxcrypt.
find_library(QUORATE_CRYPT crypt)
find_path(QUORATE_CRYPT_INCLUDE_DIR crypt.h)
if(QUORATE_CRYPT AND QUORATE_CRYPT_INCLUDE_DIR)
    add_library(quorate_crypt INTERFACE)
    target_link_libraries(quorate_crypt INTERFACE "${QUORATE_CRYPT}")
    target_include_directories(quorate_crypt SYSTEM INTERFACE "${QUORATE_CRYPT_INCLUDE_DIR}")
endif()

if(QUORATE_MUTANTS)
    add_subdirectory(test/mutants)
    return()
endif()
if(QUORATE_BUILD_EXAMPLES OR QUORATE_BUILD_TOOLS)
    add_subdirectory(example)
endif()
if(QUORATE_BUILD_TESTS)
    enable_testing()
    add_subdirectory(test)
endif()
