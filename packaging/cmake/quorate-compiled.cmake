# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# The parts that the user's own build compiles once (doc/vendoring.md). The source tree, the
# installed package and Conan's package include this file after quorate::quorate exists.

# quorate_add_engine(TARGET target POLICIES type... [HEADER file...])
#
# Adds to an existing program or library a generated source file with the engine of nodes that have
# these policies, and links quorate. The other files of the target, and of those that link it, then
# compile only calls. HEADER declares the policies: it is a file of the current source directory, or
# a name that the target's include path has. For the type hosted_policies<P> and a target that
# defines QUORATE_SEPARATE_HOST, the file also has the engine of the host.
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
        set(host "")
        if(policies MATCHES "^[a-z:]*hosted_policies *<(.+)>$")
            set(host "template class quorate::hosting::host_engine<${CMAKE_MATCH_1}>;\n")
        endif()
        file(CONFIGURE OUTPUT "${source}" @ONLY CONTENT [=[
@text@#ifdef QUORATE_SEPARATE_HOST
#include <quorate/hosting/host_engine.hpp>
@host@#endif
template class quorate::driver::engine<@policies@>;
]=])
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

if(TARGET quorate::compiled)
    return()
endif()

# Adds the library quorate_NAME, with one source file for each header, and the files of the object
# libraries OBJECTS. It and its users are compiled with QUORATE_SEPARATE_X for each X of SEPARATE.
function(quorate_add_library name type)
    cmake_parse_arguments(PARSE_ARGV 2 arg "" "" "HEADERS;OBJECTS;SEPARATE;LINK")
    add_library(quorate_${name} ${type} EXCLUDE_FROM_ALL)
    foreach(objects IN LISTS arg_OBJECTS)
        target_sources(quorate_${name} PRIVATE $<TARGET_OBJECTS:quorate_${objects}>)
    endforeach()
    foreach(header IN LISTS arg_HEADERS)
        string(REGEX REPLACE "\\.hpp$" ".cpp" source "${header}")
        string(REPLACE "/" "-" source "${source}")
        file(CONFIGURE OUTPUT "${source}" CONTENT "#include <@header@>\n" @ONLY)
        target_sources(quorate_${name} PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/${source}")
    endforeach()
    list(TRANSFORM arg_SEPARATE PREPEND QUORATE_SEPARATE_)
    target_compile_definitions(quorate_${name} PUBLIC ${arg_SEPARATE})
    target_compile_features(quorate_${name} PUBLIC cxx_std_20)
    target_link_libraries(quorate_${name} PUBLIC quorate::quorate ${arg_LINK})
    set_target_properties(quorate_${name} PROPERTIES UNITY_BUILD OFF CXX_SCAN_FOR_MODULES OFF)
    if(NOT DEFINED CMAKE_POSITION_INDEPENDENT_CODE)  # a shared library may link it
        set_target_properties(quorate_${name} PROPERTIES POSITION_INDEPENDENT_CODE ON)
    endif()
endfunction()

# The same for a static library that users link as quorate::NAME.
function(quorate_add_compiled_part name)
    quorate_add_library(${name} STATIC ${ARGN})
    add_library(quorate::${name} ALIAS quorate_${name})
    set_property(GLOBAL APPEND PROPERTY QUORATE_COMPILED_PARTS ${name})
endfunction()

# The engines of a node and of a host with the default policies, and the client.
quorate_add_compiled_part(compiled HEADERS quorate/src.hpp SEPARATE COMPILATION)
quorate_add_compiled_part(hosted HEADERS quorate/host_src.hpp SEPARATE COMPILATION HOST)
quorate_add_compiled_part(catalog HEADERS quorate/catalog_src.hpp SEPARATE CATALOG
    LINK quorate::hosted)
quorate_add_compiled_part(client HEADERS quorate/client_src.hpp SEPARATE CLIENT)

# The engine of a node with rule_policies.
quorate_add_compiled_part(rules HEADERS quorate/rules_src.hpp SEPARATE COMPILATION)

# The ports of server and admin_server, for any policies. Boost.JSON is an archive member of its
# own, so the linker leaves it out if the program brings its own. Three parts share these objects;
# a static library in their place would have to be in the export set of a parent project.
quorate_add_library(boost_json OBJECT HEADERS boost/json/src.hpp)
quorate_add_library(node_ports OBJECT HEADERS quorate/service/node_ports_src.hpp SEPARATE SERVICE)
quorate_add_compiled_part(service HEADERS quorate/service/host_ports_src.hpp
    OBJECTS node_ports boost_json SEPARATE SERVICE)
set_property(TARGET quorate_boost_json quorate_node_ports quorate_service APPEND PROPERTY
    COMPILE_DEFINITIONS QUORATE_SEPARATE_COMPILATION BOOST_JSON_NO_LIB BOOST_CONTAINER_NO_LIB)

# All of serve<M> and of serve<M, with_tls> that does not depend on M. A program that links
# quorate::serve_tls also calls find_package(OpenSSL).
quorate_add_compiled_part(serve HEADERS quorate/service/serve_src.hpp
    OBJECTS node_ports boost_json SEPARATE SERVE SERVICE COMPILATION)
quorate_add_compiled_part(serve_tls HEADERS quorate/service/serve_tls_src.hpp
    OBJECTS node_ports boost_json SEPARATE SERVE SERVICE COMPILATION
    LINK $<TARGET_NAME_IF_EXISTS:OpenSSL::SSL>)

# The same for serve_groups, with its host and its catalog.
quorate_add_compiled_part(serve_groups HEADERS quorate/service/groups/src.hpp
    quorate/service/groups/catalog_src.hpp
    SEPARATE SERVE_GROUPS COMPILATION HOST CATALOG LINK quorate::service)
quorate_add_compiled_part(serve_groups_tls HEADERS quorate/service/groups/tls_src.hpp
    quorate/service/groups/tls_catalog_src.hpp
    SEPARATE SERVE_GROUPS COMPILATION HOST CATALOG
    LINK quorate::service $<TARGET_NAME_IF_EXISTS:OpenSSL::SSL>)

# install(EXPORT) refuses a library that links a part, because the parts are in no export set. But
# it copies a name inside a generator expression unchanged, and find_package(quorate) defines that
# name for the library's users. So this turns quorate::NAME into the equivalent $<1:quorate::NAME>
# in all link interfaces. Imported targets could be exported too, but would break $<TARGET_FILE>,
# $<TARGET_OBJECTS> and ALIASED_TARGET.
function(quorate_export_parts_by_name directory)
    get_property(parts GLOBAL PROPERTY QUORATE_COMPILED_PARTS)
    list(JOIN parts "|" parts)
    get_property(targets DIRECTORY "${directory}" PROPERTY BUILDSYSTEM_TARGETS)
    foreach(target IN LISTS targets)
        get_property(links TARGET ${target} PROPERTY INTERFACE_LINK_LIBRARIES)
        if(links MATCHES "quorate::(${parts})")
            list(TRANSFORM links REPLACE "quorate::[a-z_]+" "$<1:\\0>"
                REGEX "^(.<(LINK_ONLY|INSTALL_INTERFACE):)*quorate::(${parts})>*$")
            set_property(TARGET ${target} PROPERTY INTERFACE_LINK_LIBRARIES "${links}")
        endif()
    endforeach()
    get_property(children DIRECTORY "${directory}" PROPERTY SUBDIRECTORIES)
    foreach(child IN LISTS children)
        quorate_export_parts_by_name("${child}")
    endforeach()
endfunction()

# Without quorate's package, a parent project can only put the parts into its own export set.
get_target_property(quorate_is_imported quorate::quorate IMPORTED)
if(quorate_is_imported OR (QUORATE_INSTALL AND NOT PROJECT_IS_TOP_LEVEL))
    cmake_language(DEFER DIRECTORY "${CMAKE_SOURCE_DIR}"
        CALL quorate_export_parts_by_name "${CMAKE_SOURCE_DIR}")
endif()
unset(quorate_is_imported)
