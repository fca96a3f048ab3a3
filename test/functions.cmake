# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# The functions that CMakeLists.txt is written in. Paths are relative to test/.
option(QUORATE_TESTS_BY_FOLDER "Compile the test files of a folder as one unit" OFF)
set(QUORATE_SERVERS_FROM "" CACHE PATH "The bin/ of an optimized build with the servers")

# quorate_stage(name): the following tests get this label, and the target of this name builds the
# programs that they need. Tests marked LONG are in the stage name_long instead, which CI leaves
# out.
macro(quorate_stage name)
    set(stage ${name})
    add_custom_target(${name})
    add_custom_target(${name}_long)
endmacro()

if(QUORATE_BUILD_EXAMPLES)
    get_target_property(servers_of_rest demo_servers MANUALLY_ADDED_DEPENDENCIES)
    get_target_property(servers_of_rest_long servers MANUALLY_ADDED_DEPENDENCIES)
endif()

# Sets `file` to the path of a program, and makes `target` build it. `file` is empty if this system
# cannot build the program. CI's stage `rest` has only those optimized servers that the demo builds.
function(quorate_use program target)
    set(file "" PARENT_SCOPE)
    if(TARGET ${program})
        if(QUORATE_SERVERS_FROM AND program IN_LIST servers_of_${stage})
            set(file "${QUORATE_SERVERS_FROM}/${program}" PARENT_SCOPE)
        else()
            set(file "$<TARGET_FILE:${program}>" PARENT_SCOPE)
            add_dependencies(${target} ${program})
        endif()
    elseif(LINUX AND QUORATE_BUILD_EXAMPLES AND NOT program MATCHES "^(kv|large_store|sqlite)")
        message(FATAL_ERROR "test/CMakeLists.txt names ${program}, but there is no such program")
    endif()
endfunction()

# quorate_check(name seconds word... [option...]): a test that runs a command. The word <stock> is
# the path of that program. Exit code 77 skips the test. The longest time limits start first.
#   SAYS regex                the test passes by its output, and not by its exit code
#   ENVIRONMENT name=value...
#   ALONE                     no other test runs beside it
#   LONG                      only test/run --long runs it
#   TSAN                      it also runs with TSan
function(quorate_check name seconds)
    cmake_parse_arguments(PARSE_ARGV 2 arg "ALONE;LONG;TSAN" SAYS ENVIRONMENT)
    if(QUORATE_SANITIZE MATCHES "thread" AND NOT arg_TSAN)
        return()
    elseif(arg_LONG)
        string(APPEND stage _long)
    endif()
    foreach(word IN LISTS arg_UNPARSED_ARGUMENTS)
        set(file "${word}")
        if(word MATCHES "^<(.+)>$")
            quorate_use(${CMAKE_MATCH_1} ${stage})
            if(NOT file)
                return()
            endif()
        endif()
        list(APPEND command "${file}")
    endforeach()
    if(QUORATE_SANITIZE)  # sanitizers slow some tests down ten times
        math(EXPR seconds "${seconds} * 3")
    endif()
    list(APPEND arg_ENVIRONMENT
        BOOST_TEST_REPORT_LEVEL=short BOOST_TEST_LOG_LEVEL=message BOOST_TEST_COLOR_OUTPUT=no)
    add_test(NAME ${name} COMMAND ${command})
    set_tests_properties(${name} PROPERTIES TIMEOUT ${seconds} COST ${seconds}
        RUN_SERIAL ${arg_ALONE}
        LABELS "${name};${stage}" SKIP_RETURN_CODE 77 ENVIRONMENT "${arg_ENVIRONMENT}"
        ENVIRONMENT_MODIFICATION "PYTHONPATH=path_list_prepend:${PROJECT_SOURCE_DIR}/test/support")
    if(arg_SAYS)
        set_tests_properties(${name} PROPERTIES PASS_REGULAR_EXPRESSION "${arg_SAYS}")
    endif()
endfunction()

# quorate_suite(name seconds path... [option...]): a Boost.Test program, and a test that runs it.
# It takes OPTIMIZED and LINK as quorate_compile does, and:
#   EXCEPT path...     files to leave out
#   STARTS program...  the tests find each program as QUORATE_<PROGRAM>_BINARY
#   FILTER text        the test runs only these cases (--run_test)
#   LONG               only test/run --long runs it
#   TSAN path...       the files that also run with TSan
function(quorate_suite name seconds)
    cmake_parse_arguments(PARSE_ARGV 2 arg "LONG;OPTIMIZED" FILTER "EXCEPT;LINK;STARTS;TSAN")
    if(arg_LONG)
        string(APPEND stage _long)
    endif()
    set(paths ${arg_UNPARSED_ARGUMENTS})
    if(QUORATE_SANITIZE MATCHES "thread")
        set(paths ${arg_TSAN})
    endif()
    quorate_files(files ${paths})
    quorate_files(left_out ${arg_EXCEPT})
    list(REMOVE_ITEM files "" ${left_out})
    if(NOT files)
        return()
    endif()
    if(arg_OPTIMIZED)
        set(optimized OPTIMIZED)
    endif()
    quorate_program(${name} ${files} ${optimized} LINK quorate_test_main ${arg_LINK})
    if(QUORATE_TESTS_BY_FOLDER)
        quorate_by_folder(${name} ${files})
    endif()
    foreach(program IN LISTS arg_STARTS)
        quorate_use(${program} ${name})
        string(TOUPPER QUORATE_${program}_BINARY macro)
        target_compile_definitions(${name} PRIVATE "$<$<BOOL:${file}>:${macro}=\"${file}\">")
    endforeach()
    list(TRANSFORM arg_FILTER PREPEND --run_test=)
    quorate_check(${name} ${seconds} <${name}> ${arg_FILTER} TSAN)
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

# quorate_unit(name path...): these files are one unit, whatever their folders are.
function(quorate_unit name)
    quorate_files(files ${ARGN})
    set_source_files_properties(${files} PROPERTIES UNITY_GROUP ${name})
endfunction()

# quorate_fuzz(name [option...]): fuzz/name.cpp, for test/fuzz/run. The target `fuzz` builds it.
add_custom_target(fuzz)
function(quorate_fuzz name)
    if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND QUORATE_SANITIZE MATCHES "address")
        quorate_program(fuzz_${name} fuzz/${name}.cpp EXCLUDE_FROM_ALL OPTIMIZED ${ARGN})
        target_compile_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
        target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
        add_dependencies(fuzz fuzz_${name})
    endif()
endfunction()

# quorate_bench(name library...): bench/name.cpp. The target `bench` builds it.
add_custom_target(bench)
function(quorate_bench name)
    quorate_program(bench_${name} bench/${name}.cpp EXCLUDE_FROM_ALL LINK ${ARGN})
    add_dependencies(bench bench_${name})
endfunction()
