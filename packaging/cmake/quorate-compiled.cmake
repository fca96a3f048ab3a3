# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# The engines of nodes, compiled once in the user's own build (doc/compile_time.md). The source
# tree, the installed package and Conan's package include this file after quorate::quorate exists.

# quorate_add_engine(TARGET target POLICIES type... [HEADER file...])
#
# Adds to an existing program or library a generated source file with the engine of nodes that have
# these policies, and links quorate. The other files of the target, and of those that link it, then
# compile only calls. HEADER declares the policies: it is a file of the current source directory, or
# a name that the target's include path has.
function(quorate_add_engine)
    cmake_parse_arguments(PARSE_ARGV 0 arg "" TARGET "POLICIES;HEADER")
    if(NOT arg_TARGET OR NOT arg_POLICIES OR arg_UNPARSED_ARGUMENTS OR arg_KEYWORDS_MISSING_VALUES)
        message(FATAL_ERROR "quorate_add_engine needs a target and a type, as in "
            "quorate_add_engine(TARGET main POLICIES my::policies HEADER policies.hpp)")
    endif()
    set(type "")
    if(TARGET ${arg_TARGET})
        get_target_property(type ${arg_TARGET} TYPE)
        get_target_property(aliased ${arg_TARGET} ALIASED_TARGET)
        if(aliased)
            set(arg_TARGET ${aliased})
        endif()
    endif()
    if(NOT type MATCHES "^(EXECUTABLE|(STATIC|SHARED|MODULE|OBJECT)_LIBRARY)$")
        message(FATAL_ERROR "quorate_add_engine: ${arg_TARGET} is no target that compiles sources. "
            "Call add_executable(${arg_TARGET} ...) or add_library(${arg_TARGET} STATIC) first")
    endif()

    set(text "// Written by quorate_add_engine.\n#include <quorate.hpp>\n")
    string(APPEND text "#include <quorate/driver/engine.hpp>\n")
    foreach(header IN LISTS arg_HEADER)
        cmake_path(ABSOLUTE_PATH header NORMALIZE OUTPUT_VARIABLE file)
        if(EXISTS "${file}")
            set(header "${file}")
        endif()
        string(APPEND text "#include \"${header}\"\n")
    endforeach()
    foreach(policies IN LISTS arg_POLICIES)
        if(policies MATCHES ",$")
            message(FATAL_ERROR "quorate_add_engine: '${policies}' is only the start of a type. "
                "Put the whole type in quotes")
        endif()
        get_property(known TARGET ${arg_TARGET} PROPERTY QUORATE_ENGINES)
        list(FIND known "${policies}" at)
        if(NOT at EQUAL -1)
            continue()
        endif()
        set_property(TARGET ${arg_TARGET} APPEND PROPERTY QUORATE_ENGINES "${policies}")
        list(LENGTH known number)
        set(source "${CMAKE_CURRENT_BINARY_DIR}/quorate-engine-${arg_TARGET}-${number}.cpp")
        file(CONFIGURE OUTPUT "${source}" @ONLY
            CONTENT "@text@template class quorate::driver::engine<@policies@>;\n")
        target_sources(${arg_TARGET} PRIVATE "${source}")
        # In one unit with other files, it would be compiled again whenever they change.
        set_source_files_properties("${source}" TARGET_DIRECTORY ${arg_TARGET}
            PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    endforeach()

    # target_link_libraries would refuse a target for which it was called without PRIVATE or PUBLIC.
    set_property(TARGET ${arg_TARGET} APPEND PROPERTY LINK_LIBRARIES quorate::quorate)
    set_property(TARGET ${arg_TARGET} APPEND PROPERTY INTERFACE_LINK_LIBRARIES quorate::quorate)
    target_compile_features(${arg_TARGET} PUBLIC cxx_std_20)
    target_compile_definitions(${arg_TARGET} PUBLIC QUORATE_SEPARATE_COMPILATION)
endfunction()

# quorate::compiled: a library with the engine of the default policies.
if(NOT TARGET quorate::compiled)
    file(CONFIGURE OUTPUT "${CMAKE_CURRENT_BINARY_DIR}/quorate-engine.cpp"
        CONTENT "#include <quorate/src.hpp>\n")
    add_library(quorate_compiled STATIC EXCLUDE_FROM_ALL
        "${CMAKE_CURRENT_BINARY_DIR}/quorate-engine.cpp")
    target_link_libraries(quorate_compiled PUBLIC quorate::quorate)
    target_compile_features(quorate_compiled PUBLIC cxx_std_20)
    target_compile_definitions(quorate_compiled PUBLIC QUORATE_SEPARATE_COMPILATION)
    if(NOT DEFINED CMAKE_POSITION_INDEPENDENT_CODE)  # a shared library may link it
        set_target_properties(quorate_compiled PROPERTIES POSITION_INDEPENDENT_CODE ON)
    endif()
    add_library(quorate::compiled ALIAS quorate_compiled)
endif()

# quorate::service: a library with the port of server and admin_server, for any policies. Boost.JSON
# is an archive member of its own, so the linker leaves it out if the program brings its own.
# A program that names with_tls links OpenSSL::SSL beside it.
if(NOT TARGET quorate::service)
    file(CONFIGURE OUTPUT "${CMAKE_CURRENT_BINARY_DIR}/quorate-service.cpp"
        CONTENT "#include <quorate/service/src.hpp>\n")
    file(CONFIGURE OUTPUT "${CMAKE_CURRENT_BINARY_DIR}/quorate-json.cpp"
        CONTENT "#include <boost/json/src.hpp>\n")
    add_library(quorate_service STATIC EXCLUDE_FROM_ALL
        "${CMAKE_CURRENT_BINARY_DIR}/quorate-service.cpp"
        "${CMAKE_CURRENT_BINARY_DIR}/quorate-json.cpp")
    target_link_libraries(quorate_service PUBLIC quorate::quorate)
    target_compile_features(quorate_service PUBLIC cxx_std_20)
    target_compile_definitions(quorate_service PUBLIC QUORATE_SEPARATE_SERVICE
        PRIVATE QUORATE_SEPARATE_COMPILATION BOOST_JSON_NO_LIB BOOST_CONTAINER_NO_LIB)
    set_target_properties(quorate_service PROPERTIES UNITY_BUILD OFF)
    if(NOT DEFINED CMAKE_POSITION_INDEPENDENT_CODE)
        set_target_properties(quorate_service PROPERTIES POSITION_INDEPENDENT_CODE ON)
    endif()
    add_library(quorate::service ALIAS quorate_service)
endif()

# quorate::serve: all of serve<M> that does not depend on M, with its engine. quorate::serve_tls is
# the same for serve<M, with_tls>; a program that links it calls find_package(OpenSSL) too.
foreach(quorate_part serve serve_tls)
    if(TARGET quorate::${quorate_part})
        continue()
    endif()
    set(quorate_source "${CMAKE_CURRENT_BINARY_DIR}/quorate-${quorate_part}.cpp")
    file(CONFIGURE OUTPUT "${quorate_source}" @ONLY
        CONTENT "#include <quorate/service/@quorate_part@_src.hpp>\n")
    add_library(quorate_${quorate_part} STATIC EXCLUDE_FROM_ALL "${quorate_source}")
    target_link_libraries(quorate_${quorate_part} PUBLIC quorate::service)
    target_compile_definitions(quorate_${quorate_part} PUBLIC
        QUORATE_SEPARATE_SERVE QUORATE_SEPARATE_COMPILATION)
    if(quorate_part STREQUAL "serve_tls")
        target_link_libraries(quorate_serve_tls PUBLIC $<TARGET_NAME_IF_EXISTS:OpenSSL::SSL>)
    endif()
    if(NOT DEFINED CMAKE_POSITION_INDEPENDENT_CODE)
        set_target_properties(quorate_${quorate_part} PROPERTIES POSITION_INDEPENDENT_CODE ON)
    endif()
    add_library(quorate::${quorate_part} ALIAS quorate_${quorate_part})
endforeach()
unset(quorate_source)
