# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
cmake_minimum_required(VERSION 3.25...4.4)
file(STRINGS include/quorate/version.hpp version REGEX "define QUORATE_VERSION_STRING ")
string(REGEX REPLACE ".*\"(.*)\"" "\\1" version "${version}")
project(quorate VERSION ${version} DESCRIPTION "A header-only C++20 Raft library" LANGUAGES CXX)

set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are none, and clang would need another program

include(CMakePackageConfigHelpers)
include(GNUInstallDirs)

# A parent project gets one INTERFACE target and nothing else.
option(QUORATE_BUILD_TESTS "Build the tests" ${PROJECT_IS_TOP_LEVEL})
option(QUORATE_BUILD_EXAMPLES "Build the example programs" ${PROJECT_IS_TOP_LEVEL})
option(QUORATE_BUILD_TOOLS
    "Build quoratectl, quorate_inspect, quorate_witness and quorum_lab, even without examples" OFF)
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
# If Boost is a subproject, Boost::headers is empty, and each library has its own folder. Linking
# those targets would also build and link their sources, which quorate does not need.
foreach(name asio assert beast config container core describe endian intrusive json pfr smart_ptr
        system throw_exception unordered)
    set(folders "$<TARGET_PROPERTY:Boost::${name},INTERFACE_INCLUDE_DIRECTORIES>")
    target_include_directories(quorate INTERFACE "$<$<TARGET_EXISTS:Boost::${name}>:${folders}>")
endforeach()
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

include(test/programs.cmake)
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
