# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# What vcpkg does with a port: it runs the portfile, which calls these functions, looks at what came
# out, and shows the usage text.
cmake_minimum_required(VERSION 3.25)
set(CURRENT_PORT_DIR "${PORTS}/${PORT}")
set(CURRENT_PACKAGES_DIR "${VCPKG_ROOT}/installed/x64-linux")
set(build "${VCPKG_ROOT}/buildtrees/${PORT}")

function(vcpkg_cmake_configure)
    cmake_parse_arguments(PARSE_ARGV 0 arg "" "SOURCE_PATH" "OPTIONS")
    execute_process(COMMAND_ERROR_IS_FATAL ANY OUTPUT_QUIET COMMAND "${CMAKE_COMMAND}"
        -S "${arg_SOURCE_PATH}" -B "${build}" "-DCMAKE_INSTALL_PREFIX=${CURRENT_PACKAGES_DIR}"
        ${arg_OPTIONS})
endfunction()
function(vcpkg_cmake_install)
    execute_process(COMMAND_ERROR_IS_FATAL ANY OUTPUT_QUIET
        COMMAND "${CMAKE_COMMAND}" --build "${build}" --target install)
endfunction()
function(must_exist file)
    if(NOT EXISTS "${CURRENT_PACKAGES_DIR}/${file}")
        message(FATAL_ERROR "${PORT} has no ${file}")
    endif()
endfunction()
function(vcpkg_cmake_config_fixup)
    must_exist("share/${PORT}/${PORT}-config.cmake")
endfunction()
function(vcpkg_fixup_pkgconfig)
    must_exist("lib/pkgconfig/${PORT}.pc")
endfunction()
function(vcpkg_install_copyright)
    cmake_parse_arguments(PARSE_ARGV 0 arg "" "FILE_LIST" "")
    file(INSTALL "${arg_FILE_LIST}" DESTINATION "${CURRENT_PACKAGES_DIR}/share/${PORT}"
        RENAME copyright)
endfunction()

file(READ "${CURRENT_PORT_DIR}/vcpkg.json" manifest)
string(JSON name GET "${manifest}" name)
string(JSON version GET "${manifest}" version)
include("${CURRENT_PORT_DIR}/portfile.cmake")

file(STRINGS "${CURRENT_PACKAGES_DIR}/include/quorate/version.hpp" installed REGEX "\"${version}\"")
if(NOT name STREQUAL PORT OR NOT installed)
    message(FATAL_ERROR "vcpkg.json names ${name} ${version}, and that is not what was installed")
endif()
must_exist("share/${PORT}/copyright")
if(EXISTS "${CURRENT_PACKAGES_DIR}/debug" OR EXISTS "${CURRENT_PACKAGES_DIR}/share/doc")
    message(FATAL_ERROR "vcpkg refuses a package with debug/ or share/doc/")
endif()
file(READ "${CURRENT_PACKAGES_DIR}/share/${PORT}/usage" usage)
message("${usage}")
