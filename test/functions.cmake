# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# The functions that test/CMakeLists.txt is written in. A path is relative to test/, and a folder
# stands for all .cpp files below it.

include("${CMAKE_CURRENT_LIST_DIR}/boost_test.cmake")

option(QUORATE_TESTS_BY_FOLDER "Compile the test files of a folder as one unit" OFF)
option(QUORATE_SANITIZE_ALL "Sanitize all tests, and not only those that are marked ASAN" OFF)

function(quorate_files out)
    set(files "")
    foreach(path IN LISTS ARGN)
        set(pattern "${CMAKE_CURRENT_SOURCE_DIR}/${path}")
        if(IS_DIRECTORY "${pattern}")
            string(APPEND pattern "/*.cpp")
        endif()
        file(GLOB_RECURSE found CONFIGURE_DEPENDS "${pattern}")
        if(NOT found)
            message(FATAL_ERROR "test/CMakeLists.txt names ${path}, which has no source file")
        endif()
        list(APPEND files ${found})
    endforeach()
    set(${out} ${files} PARENT_SCOPE)
endfunction()

# quorate_test_program(name [EXCLUDE_FROM_ALL] file...): a program that includes helpers as
# <support/...> and examples as <kv/...>, and finds its data below QUORATE_TEST_DIR.
function(quorate_test_program name)
    quorate_program(${name} ${ARGN})
    target_include_directories(${name} PRIVATE
        "${CMAKE_CURRENT_SOURCE_DIR}" "${PROJECT_SOURCE_DIR}/example")
    target_compile_definitions(${name} PRIVATE "QUORATE_TEST_DIR=\"${CMAKE_CURRENT_SOURCE_DIR}\"")
endfunction()

# quorate_preloaded_library(name file): a library that tests put into servers with LD_PRELOAD.
function(quorate_preloaded_library name file)
    add_library(${name} MODULE ${file})
    target_compile_features(${name} PRIVATE cxx_std_20)
    target_include_directories(${name} PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
    target_link_libraries(${name} PRIVATE ${CMAKE_DL_LIBS})
endfunction()

# quorate_unit(name path...): these files are one unit, whatever their folders are.
function(quorate_unit name)
    quorate_files(files ${ARGN})
    set_source_files_properties(${files} PROPERTIES UNITY_GROUP ${name})
endfunction()

# Test files instantiate the same large templates, so one unit of many takes a third of the time.
# Each file keeps its names in its BOOST_AUTO_TEST_SUITE, which is a namespace. A file that opens
# another namespace, defines a macro or replaces operator new is compiled alone.
function(quorate_by_folder target)
    foreach(file IN LISTS ARGN)
        file(STRINGS "${file}" alone REGEX "^(namespace [a-z_:]+ {|#define|void\\*? operator)")
        get_source_file_property(unit "${file}" UNITY_GROUP)
        if(alone)
            set_source_files_properties("${file}" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
        elseif(NOT unit)
            cmake_path(GET file PARENT_PATH folder)
            cmake_path(RELATIVE_PATH folder)
            string(MAKE_C_IDENTIFIER "${folder}" unit)
            set_source_files_properties("${file}" PROPERTIES UNITY_GROUP ${unit})
        endif()
    endforeach()
    set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
    # To g++ these files are headers now, where a base class without linkage is a risk.
    target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endfunction()

# The file of a program or library: of this build, or else of QUORATE_SERVERS_FROM. Empty if neither
# has it, and an error if it is no folder of example/ or test/ either.
function(quorate_file_of out program)
    set(${out} "" PARENT_SCOPE)
    if(TARGET ${program})
        set(${out} "$<TARGET_FILE:${program}>" PARENT_SCOPE)
    elseif(QUORATE_SERVERS_FROM AND program IN_LIST quorate_servers)
        set(${out} "${QUORATE_SERVERS_FROM}/${program}" PARENT_SCOPE)
    elseif(NOT program STREQUAL "kv_rocksdb" AND NOT EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${program}"
            AND NOT EXISTS "${PROJECT_SOURCE_DIR}/example/${program}")
        message(FATAL_ERROR "test/CMakeLists.txt names ${program}, but there is no such program")
    endif()
endfunction()

# quorate_check(name seconds word... [SAYS regex] [ENVIRONMENT name=value...]): a test that runs a
# command. It passes by its exit code, or by its output if SAYS is given; the exit code 77 skips it.
# A word <program> is the file of that program; a build without it has no such test. `seconds` is
# the time limit, and ctest starts the tests with the longest limits first.
function(quorate_check name seconds)
    cmake_parse_arguments(PARSE_ARGV 2 arg "" SAYS ENVIRONMENT)
    set(command "")
    foreach(word IN LISTS arg_UNPARSED_ARGUMENTS)
        if(word MATCHES "^<(.+)>$")
            quorate_file_of(word ${CMAKE_MATCH_1})
            if(NOT word)
                return()
            endif()
        endif()
        list(APPEND command "${word}")
    endforeach()
    if(QUORATE_SANITIZE AND QUORATE_SANITIZE_ALL)  # sanitizers slow some tests down ten times
        math(EXPR seconds "${seconds} * 3")
    endif()
    add_test(NAME ${name} COMMAND ${command} COMMAND_EXPAND_LISTS)
    set_tests_properties(${name} PROPERTIES TIMEOUT ${seconds} COST ${seconds} LABELS ${name}
        SKIP_RETURN_CODE 77 ENVIRONMENT "${arg_ENVIRONMENT}")
    if(arg_SAYS)
        set_tests_properties(${name} PROPERTIES PASS_REGULAR_EXPRESSION "${arg_SAYS}")
    endif()
endfunction()

set(quorate_report --report_level=short --log_level=message --color_output=no)

# quorate_suite(name seconds path... [option...]): a Boost.Test program, and a test that runs it.
#   EXCEPT path...   these files are left out
#   LINK library...
#   STARTS program...  the tests find each as QUORATE_<PROGRAM>_BINARY, if this build has it
#   OPTIMIZED        it is compiled with -O1
#   CALLS_ONLY       its engines are instantiated explicitly, in one of its files or in a library
#   ASAN path...     the files that are built with ASan and UBSan, unless QUORATE_SANITIZE_ALL is on
#   TSAN path...     the files that are built with TSan
function(quorate_suite name seconds)
    cmake_parse_arguments(PARSE_ARGV 2 arg "OPTIMIZED;CALLS_ONLY" "" "EXCEPT;LINK;STARTS;ASAN;TSAN")
    set(paths ${arg_UNPARSED_ARGUMENTS})
    if(QUORATE_SANITIZE MATCHES "thread")
        set(paths ${arg_TSAN})
    elseif(QUORATE_SANITIZE AND NOT QUORATE_SANITIZE_ALL)
        set(paths ${arg_ASAN})
    endif()
    quorate_files(files ${paths})
    quorate_files(left_out ${arg_EXCEPT})
    list(REMOVE_ITEM files "" ${left_out})
    if(NOT files OR name IN_LIST QUORATE_WITHOUT)
        return()
    endif()

    quorate_test_program(${name} ${files})
    target_link_libraries(${name} PRIVATE quorate_test_main ${arg_LINK})
    if(QUORATE_TESTS_BY_FOLDER)
        quorate_by_folder(${name} ${files})
    endif()
    if(arg_OPTIMIZED)
        quorate_optimized(${name})
    endif()
    if(arg_CALLS_ONLY)
        quorate_calls_only(${name})
    endif()
    foreach(program IN LISTS arg_STARTS)
        quorate_file_of(file ${program})
        if(file)
            string(TOUPPER QUORATE_${program}_BINARY macro)
            target_compile_definitions(${name} PRIVATE "${macro}=\"${file}\"")
        endif()
        if(TARGET ${program})
            add_dependencies(${name} ${program})
        endif()
    endforeach()
    set_target_properties(${name} PROPERTIES QUORATE_ARGUMENTS "${quorate_report}")
    quorate_check(${name} ${seconds} <${name}> "$<TARGET_PROPERTY:${name},QUORATE_ARGUMENTS>")
endfunction()

# quorate_beside(program name seconds suite...): these suites of a Boost.Test program are a test of
# their own, which runs beside the others. With sanitizers, they run only if all tests do.
function(quorate_beside program name seconds)
    if(TARGET ${program})
        list(JOIN ARGN "," suites)
        if(NOT QUORATE_SANITIZE OR QUORATE_SANITIZE_ALL)
            quorate_check(${name} ${seconds} <${program}> ${quorate_report} --run_test=${suites})
        endif()
        list(TRANSFORM ARGN PREPEND "--run_test=!" OUTPUT_VARIABLE others)
        set_property(TARGET ${program} APPEND PROPERTY QUORATE_ARGUMENTS ${others})
    endif()
endfunction()

# quorate_released(commit name says): an example of a released commit compiles and runs unchanged.
function(quorate_released commit name says)
    if(TARGET ${name})
        quorate_program(released_${name} released/${commit}/${name}.cpp)
        target_compile_options(released_${name} PRIVATE -Wno-deprecated-declarations)
        quorate_check(released_${name} 60 <released_${name}> SAYS "${says}"
            ENVIRONMENT "TMPDIR=${CMAKE_CURRENT_BINARY_DIR}")
    endif()
endfunction()

# quorate_fuzz(name [LONG] [LINK library...]): fuzz/name.cpp, for test/fuzz/run. It needs Clang and
# ASan, and is always optimized, because executions per second decide how much it finds. A LONG one
# takes a minute to compile, so only the target `fuzz` builds it.
add_custom_target(fuzz)
function(quorate_fuzz name)
    if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND QUORATE_SANITIZE MATCHES "address")
        cmake_parse_arguments(PARSE_ARGV 1 arg LONG "" LINK)
        quorate_test_program(fuzz_${name} fuzz/${name}.cpp)
        target_link_libraries(fuzz_${name} PRIVATE ${arg_LINK})
        target_compile_options(fuzz_${name} PRIVATE -O1 -UNDEBUG -fsanitize=fuzzer)
        target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
        set_target_properties(fuzz_${name} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
        if(arg_LONG)
            set_target_properties(fuzz_${name} PROPERTIES EXCLUDE_FROM_ALL ON)
        endif()
        add_dependencies(fuzz fuzz_${name})
    endif()
endfunction()

# quorate_bench(name library...): bench/name.cpp, which the target `bench` builds.
add_custom_target(bench)
function(quorate_bench name)
    quorate_test_program(bench_${name} EXCLUDE_FROM_ALL bench/${name}.cpp)
    target_link_libraries(bench_${name} PRIVATE ${ARGN})
    add_dependencies(bench bench_${name})
endfunction()
