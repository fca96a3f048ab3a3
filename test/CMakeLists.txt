# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

include(boost_test.cmake)

# The test files of one folder can be one file to the compiler: they instantiate the same large
# templates, and once takes a third of the time. Each test file is a namespace of its own for that:
# its suite begins right behind its includes. Files that open other namespaces or replace operator
# new stay apart.
#
# The small folders of `unit` are two files, one with Asio and one without: each further file would
# read Boost.Test and the standard library again, which takes 3 to 6 seconds. The large folders,
# quorums and testing, stay apart, because a compiler would need more than 1.8 GB for all.
option(QUORATE_TESTS_BY_FOLDER "Compile the test files of a folder as one" OFF)
function(quorate_by_folder target)
    if(NOT QUORATE_TESTS_BY_FOLDER)
        return()
    endif()
    foreach(source IN LISTS ARGN)
        file(STRINGS "${source}" apart REGEX
            "^(namespace [a-z_:]+ {|#define|void\\*? operator)")
        cmake_path(GET source PARENT_PATH folder)
        file(RELATIVE_PATH folder "${CMAKE_CURRENT_SOURCE_DIR}" "${folder}")
        if(folder MATCHES "^unit(/(clocks|driver(/[a-z]+)?|example_kv|transports))?$")
            set(folder unit/with_asio)
        elseif(folder MATCHES "^unit/(codecs|core|laws|log_stores|membership)$"
                OR folder MATCHES "^unit/(observers|sim|snapshot_stores)$")
            set(folder unit/without_asio)
        elseif(folder MATCHES "^unit/testing/")
            set(folder unit/testing)
        endif()
        string(MAKE_C_IDENTIFIER "${folder}" group)
        if(NOT apart)
            set_source_files_properties("${source}" PROPERTIES UNITY_GROUP ${group})
        endif()
    endforeach()
    set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
    # To g++ all but the first of these files are headers, where a base without linkage is a risk.
    target_compile_options(${target} PRIVATE
        $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endfunction()

# quorate_test_program(name glob... !folder...): one Boost.Test program of all files that match, but
# those of a folder that is named with a '!'.
function(quorate_test_program name)
    if(name IN_LIST QUORATE_WITHOUT)
        return()
    endif()
    set(patterns ${ARGN})
    list(FILTER patterns EXCLUDE REGEX "^!")
    list(TRANSFORM patterns PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${patterns})
    foreach(pattern IN LISTS ARGN)
        if(pattern MATCHES "^!(.*)")
            list(FILTER sources EXCLUDE REGEX "/test/${CMAKE_MATCH_1}")
        endif()
    endforeach()
    if(NOT sources)
        return()
    endif()
    quorate_program(${name} ${sources})
    quorate_by_folder(${name} ${sources})
    target_link_libraries(${name} PRIVATE quorate_test_main)
    # Tests include helpers as <support/...> and examples as <kv/...>. They find their data by this
    # path.
    target_include_directories(${name} PRIVATE
        "${CMAKE_CURRENT_SOURCE_DIR}" "${PROJECT_SOURCE_DIR}/example")
    target_compile_definitions(${name} PRIVATE "QUORATE_TEST_DIR=\"${CMAKE_CURRENT_SOURCE_DIR}\"")
endfunction()

# quorate_run(name seconds program option...): a ctest entry of such a program.
function(quorate_run name seconds program)
    add_test(NAME ${name} COMMAND ${program} --report_level=short --color_output=no ${ARGN})
    # ctest starts the longest first, so that no long one runs alone at the end.
    set_tests_properties(${name} PROPERTIES TIMEOUT ${seconds} COST ${seconds} LABELS ${name})
endfunction()

# quorate_test(name seconds glob...): such a program, and an entry for all of it.
function(quorate_test name seconds)
    quorate_test_program(${name} ${ARGN})
    if(TARGET ${name})
        quorate_run(${name} ${seconds} ${name})
    endif()
endfunction()

# A sanitizer looks for other faults than the tests do, and takes ten times as long. So it gets what
# reads bytes of others, what has threads, and whole nodes. All else computes on values, or is run
# by whole nodes, too.
option(QUORATE_SANITIZE_ALL "Sanitize the tests as well that have little for a sanitizer" OFF)

# What other systems lack: the calls of POSIX, and what kv needs.
set(elsewhere !unit/log_stores/rocksdb.cpp)
if(WIN32)
    # These use calls of POSIX. (There are no holes in the files of Windows.)
    list(APPEND elsewhere !unit/log_stores/posix_ !unit/log_stores/holes !unit/backups/stream
        !unit/transports/tls_ !unit/observers/metrics !unit/testing/state_machine_suite
        !unit/testing/codec_suite !crash/allocations !node/allocations)
endif()
if(NOT TARGET quorate_crypt)
    list(APPEND elsewhere !unit/example_kv/)
endif()

# What takes longest to compile stands first: ninja begins there, and no large file is left alone on
# one processor at the end.
if(QUORATE_SANITIZE MATCHES "thread")
    # Only what has threads; everything else runs in one.
    quorate_test(node_tests 300 node/instantiation.cpp node/real.cpp node/tokens.cpp)
    quorate_test(unit 300 unit/log_stores/wal.cpp unit/snapshot_stores/files.cpp
        unit/transports/in_process.cpp unit/example_kv/frozen_store.cpp)
    quorate_test(net 300 net/*.cpp)
else()
    if(QUORATE_SANITIZE STREQUAL "")
        quorate_test(exhaustive 1500 exhaustive/*.cpp)
    endif()
    quorate_test(node_tests 180 node/*.cpp ${elsewhere})
    if(QUORATE_SANITIZE STREQUAL "" OR QUORATE_SANITIZE_ALL)
        quorate_test(simulation 1800 sim/*.cpp)
        quorate_test(unit 600 unit/*.cpp contract/*.cpp ${elsewhere})
        quorate_test(crash 600 crash/*.cpp ${elsewhere})
        quorate_test(cores 300 cores/*.cpp)
    else()
        quorate_test(unit 600 unit/codecs/*.cpp unit/log_stores/*.cpp unit/snapshot_stores/*.cpp
            unit/transports/*.cpp unit/example_kv/*.cpp !unit/log_stores/rocksdb.cpp)
    endif()
    # A library that is needed for nothing else, so this test is there only if the library is.
    if(QUORATE_ROCKSDB)
        quorate_test(rocksdb 120 rocksdb/*.cpp unit/log_stores/rocksdb.cpp)
    endif()
    if(TARGET rocksdb)
        target_compile_definitions(rocksdb PRIVATE QUORATE_KV_ROCKSDB)
        target_link_libraries(rocksdb PRIVATE "${QUORATE_ROCKSDB}")
    endif()
    quorate_test(net 180 net/*.cpp)
    # It mostly waits, so these suites run beside the others.
    quorate_test_program(process process/*.cpp)
    set(restarts process_kill_and_restart process_start_errors)
    set(limits process_client_limits process_faults_below)
    set(clusters process_membership process_howto process_waiting_for_a_leader process_sessions
        process_dead_ways process_client_tls process_peer_tls)
    if(TARGET process)
        foreach(part restarts limits clusters)
            list(JOIN ${part} "," those)
            quorate_run(process_${part} 1200 process --run_test=${those})
        endforeach()
        list(TRANSFORM restarts PREPEND "--run_test=!")
        list(TRANSFORM limits PREPEND "--run_test=!")
        list(TRANSFORM clusters PREPEND "--run_test=!")
        quorate_run(process 1200 process ${restarts} ${limits} ${clusters})
        # They wait for two minutes.
        set_tests_properties(process process_clusters PROPERTIES COST 2000)
        # The same attacks through TLS. A client for whom there is no place cannot read why. (With a
        # sanitizer, what OpenSSL frees counts as memory for a while.)
        if(QUORATE_SANITIZE STREQUAL "")
            quorate_run(process_limits_over_tls 1200 process
                --run_test=process_client_limits,process_redis_protocol
                --run_test=!process_client_limits/one_client_too_many*,clients_that_only_hold*)
            set_tests_properties(process_limits_over_tls PROPERTIES
                ENVIRONMENT QUORATE_CLIENT_TLS=1)
        endif()
    endif()
endif()

# The golden interactions: every script in scripts/.
if(QUORATE_SANITIZE STREQUAL "" OR QUORATE_SANITIZE_ALL)
    quorate_program(scripts scripts/runner.cpp)
    target_include_directories(scripts PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
    add_test(NAME scripts COMMAND scripts "${CMAKE_CURRENT_SOURCE_DIR}/scripts")
    set_tests_properties(scripts PROPERTIES TIMEOUT 120 LABELS scripts)
endif()

# What a search finds is a script, and the program that runs scripts must find the same.
if(TARGET exhaustive)
    add_dependencies(exhaustive scripts)
    target_compile_definitions(exhaustive PRIVATE
        "QUORATE_SCRIPTS_BINARY=\"$<TARGET_FILE:scripts>\"")
endif()

# These are always optimized, because seeds and states per second decide how much they find. -O2
# would make them 3 % faster and a third longer to compile. With a sanitizer even -O1 would take
# longer to compile than it saves.
if(QUORATE_SANITIZE STREQUAL "")
    foreach(program simulation exhaustive cores)
        if(TARGET ${program})
            target_compile_options(${program} PRIVATE -O1)
            set_target_properties(${program} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
        endif()
    endforeach()
endif()
if(TARGET crash)
    target_compile_options(crash PRIVATE -O1)  # it would take a minute without
    set_target_properties(crash PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
endif()

# These speak TLS, and `unit` hashes passwords as kv does.
foreach(program unit net process)
    if(TARGET ${program})
        target_link_libraries(${program} PRIVATE
            OpenSSL::SSL $<TARGET_NAME_IF_EXISTS:quorate_crypt>)
    endif()
endforeach()

# These start real servers.
foreach(program kv kv_client kv_ctl kv_rocksdb simulate)
    if(TARGET ${program})
        set(${program} "$<TARGET_FILE:${program}>")
    elseif(QUORATE_SERVERS_FROM)
        set(${program} "${QUORATE_SERVERS_FROM}/${program}")
    endif()
    if(program STREQUAL "kv_rocksdb" AND NOT QUORATE_ROCKSDB)
        set(kv_rocksdb "")
    endif()
    if(TARGET process AND ${program} AND NOT program STREQUAL "simulate")
        if(TARGET ${program})
            add_dependencies(process ${program})
        endif()
        string(TOUPPER QUORATE_${program}_BINARY macro)
        target_compile_definitions(process PRIVATE "${macro}=\"${${program}}\"")
    endif()
endforeach()

# A released page, with the servers of today.
if(kv AND kv_ctl AND kv_client AND QUORATE_SANITIZE STREQUAL "")
    add_test(NAME released_commands COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/released/commands"
        "${CMAKE_CURRENT_SOURCE_DIR}/released/2dab5b9/membership_howto.md"
        "${kv}" "${kv_ctl}" "${kv_client}")
    set_tests_properties(released_commands PROPERTIES TIMEOUT 150 LABELS released)
endif()

# Both get a disk and a name server that tests control: `net` has them inside, and the servers that
# `process` starts have them preloaded.
if(TARGET net)
    target_sources(net PRIVATE support/preloaded.cpp)
    target_link_libraries(net PRIVATE ${CMAKE_DL_LIBS})
endif()
if(TARGET process)
    add_library(preloaded MODULE support/preloaded.cpp)
    target_compile_features(preloaded PRIVATE cxx_std_20)
    target_link_libraries(preloaded PRIVATE ${CMAKE_DL_LIBS})
    add_dependencies(process preloaded)
    target_compile_definitions(process PRIVATE
        "QUORATE_PRELOADED=\"$<TARGET_FILE:preloaded>\"")
endif()

# Power cuts and stalled disks, on loop devices. It needs root, and skips itself without.
if(kv AND CMAKE_SYSTEM_NAME STREQUAL "Linux" AND QUORATE_SANITIZE STREQUAL "")
    add_library(faulty_system MODULE devices/faulty_system.cpp)
    target_compile_features(faulty_system PRIVATE cxx_std_20)
    target_include_directories(faulty_system PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
    target_link_libraries(faulty_system PRIVATE ${CMAKE_DL_LIBS})
    add_test(NAME devices COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/devices/run"
        "${kv}" "$<TARGET_FILE:faulty_system>")
    set_tests_properties(devices PROPERTIES TIMEOUT 600 SKIP_RETURN_CODE 77 LABELS devices)
endif()

# These check the pictures of doc/quorums.md, and what the documents show of the examples.
if(TARGET quorum_lab)
    add_test(NAME quorum_lab
        COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/quorum_lab/run" "$<TARGET_FILE:quorum_lab>")
    set_tests_properties(quorum_lab PROPERTIES TIMEOUT 60 LABELS quorum_lab)
endif()
if(TARGET inspect)
    add_test(NAME inspect
        COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/inspect/run" "$<TARGET_FILE:inspect>")
    set_tests_properties(inspect PROPERTIES TIMEOUT 60 LABELS inspect)
endif()
if(TARGET check_history)
    add_test(NAME check_history
        COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/check_history/run" "$<TARGET_FILE:check_history>")
    set_tests_properties(check_history PROPERTIES TIMEOUT 60 LABELS check_history)
endif()
if(TARGET conformance)
    add_test(NAME conformance COMMAND conformance)
    string(CONCAT expected "state machine: findings\n"
        " +load: the machine goes on like one that saw every command\nclock: nothing")
    set_tests_properties(conformance PROPERTIES TIMEOUT 120 COST 120 LABELS conformance
        PASS_REGULAR_EXPRESSION "${expected}")
endif()
if(TARGET own_quorum)
    add_test(NAME own_quorum COMMAND own_quorum)
    set_tests_properties(own_quorum PROPERTIES TIMEOUT 60 LABELS own_quorum
        PASS_REGULAR_EXPRESSION "now 5")
endif()
# The other steps of the tutorial, by what they say at their end.
set(three_nodes_says "is back and reads 12")
set(grow_says "node 3 votes, lags [0-9]+\nadded 7: [^\n]*, now 12")
set(backup_says "by mistake: -995\nrestored: 5")
set(billing_says "200 orders and 200 bills, none twice")
foreach(name three_nodes grow backup billing)
    if(TARGET ${name})
        add_test(NAME ${name} COMMAND ${name})
        set_tests_properties(${name} PROPERTIES TIMEOUT 60 LABELS ${name}
            PASS_REGULAR_EXPRESSION "${${name}_says}")
    endif()
endforeach()
# The examples of a released commit compile and run as they stand (released/README.md).
if(TARGET counter)
    set(released_counter_says "read back: [0-9]+")
    set(released_grow_says "added 7: [^\n]*, now 12")
    set(released_own_quorum_says "now 5")
    foreach(name counter grow own_quorum)
        quorate_program(released_${name} released/2dab5b9/${name}.cpp)
        target_compile_options(released_${name} PRIVATE -Wno-deprecated-declarations)
        add_test(NAME released_${name} COMMAND released_${name})
        set_tests_properties(released_${name} PROPERTIES TIMEOUT 60 LABELS released
            PASS_REGULAR_EXPRESSION "${released_${name}_says}"
            ENVIRONMENT "TMPDIR=${CMAKE_CURRENT_BINARY_DIR}")
    endforeach()
    quorate_calls_only(released_counter quorate::compiled)
endif()
if(TARGET tls_cluster)
    add_test(NAME tls_cluster
        COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/tls_cluster/run" "$<TARGET_FILE:tls_cluster>")
    set_tests_properties(tls_cluster PROPERTIES TIMEOUT 90 LABELS tls_cluster)
endif()
# A seed means the same in every build: with -O0 and -O3, with assertions and without, with g++,
# clang and sanitizers, which take ten times as long.
if(simulate)
    add_test(NAME traces COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/tools/traces.sh" "${simulate}")
    set_tests_properties(traces PROPERTIES TIMEOUT 900 COST 500 LABELS traces)
    if(QUORATE_SANITIZE)
        set_tests_properties(traces PROPERTIES ENVIRONMENT QUORATE_TRACES=8)
    else()
        add_test(NAME simulate COMMAND "${simulate}" --seeds 300)
        add_test(NAME simulate_sessions COMMAND "${simulate}" --seeds 200 --sessions)
        set_tests_properties(simulate simulate_sessions PROPERTIES
            TIMEOUT 900 COST 500 LABELS simulate)
    endif()
endif()
if(TARGET own_machine)
    set(seeds "")
    if(QUORATE_SANITIZE)
        set(seeds 1)
    endif()
    add_test(NAME own_machine COMMAND own_machine ${seeds})
    set_tests_properties(own_machine PROPERTIES TIMEOUT 900 COST 500 LABELS own_machine)
endif()

# The example in the README runs as it stands, and a second time on the data of the first run.
if(TARGET counter)
    foreach(run first second)
        add_test(NAME counter_${run} COMMAND counter "${CMAKE_CURRENT_BINARY_DIR}/counter")
        set_tests_properties(counter_${run} PROPERTIES TIMEOUT 60 LABELS counter
            RESOURCE_LOCK counter)
    endforeach()
    set_tests_properties(counter_second PROPERTIES DEPENDS counter_first)
endif()

# Fuzz targets need Clang's own fuzzer and a sanitizer; test/fuzz/run runs them. They are always
# optimized, because executions per second decide how much they find.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND QUORATE_SANITIZE MATCHES "address")
    add_custom_target(fuzz)
    set(targets frame handshake resp)  # what strangers send; these compile soon
    if(QUORATE_SANITIZE_ALL)
        list(APPEND targets codec core recovery)
    endif()
    foreach(target IN LISTS targets)
        quorate_program(fuzz_${target} fuzz/${target}.cpp)
        target_include_directories(fuzz_${target} PRIVATE
            "${CMAKE_CURRENT_SOURCE_DIR}" "${PROJECT_SOURCE_DIR}/example")
        target_compile_options(fuzz_${target} PRIVATE -O1 -UNDEBUG -fsanitize=fuzzer)
        set_target_properties(fuzz_${target} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
        target_link_options(fuzz_${target} PRIVATE -fsanitize=fuzzer)
        add_dependencies(fuzz fuzz_${target})
    endforeach()
endif()
# fuzz_record writes their corpora; test/fuzz/record builds and runs it.
quorate_program(fuzz_record EXCLUDE_FROM_ALL fuzz/record.cpp)
target_include_directories(fuzz_record PRIVATE
    "${CMAKE_CURRENT_SOURCE_DIR}" "${PROJECT_SOURCE_DIR}/example")

# What is for one other system has its name. test/platforms/run builds and runs the others there.
if(WIN32)
    quorate_test_program(windows platforms/windows_*.cpp)
elseif(NOT APPLE AND QUORATE_SANITIZE STREQUAL "")
    quorate_program(apple_calls platforms/apple_calls.cpp)
    add_test(NAME apple_calls COMMAND apple_calls)
    set_tests_properties(apple_calls PROPERTIES TIMEOUT 30 LABELS platforms)
endif()
quorate_program(kill_leader EXCLUDE_FROM_ALL platforms/kill_leader.cpp)
target_include_directories(kill_leader PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
target_compile_definitions(kill_leader PRIVATE BOOST_PROCESS_USE_STD_FS)
quorate_calls_only(kill_leader quorate::compiled)

# Two translation units include all headers. A definition that is not inline is there twice, and the
# program does not link.
file(GLOB link_sources CONFIGURE_DEPENDS link/*.cpp)
if(link_sources AND NOT "link" IN_LIST QUORATE_WITHOUT AND NOT QUORATE_SANITIZE MATCHES "thread")
    quorate_program(link ${link_sources})
    add_test(NAME link COMMAND link)
    set_tests_properties(link PROPERTIES TIMEOUT 30 LABELS link)
endif()

# Benchmarks are run by hand, and never with a sanitizer. The target `bench` builds them; so does
# test/run --long, lest they rot.
add_custom_target(bench)
if(QUORATE_SANITIZE STREQUAL "")
    file(GLOB bench_sources CONFIGURE_DEPENDS bench/*.cpp)
endif()
# One of them runs another library, if that is there.
find_library(QUORATE_COWSQL_RAFT raft)
find_library(QUORATE_UV uv)
if(NOT QUORATE_COWSQL_RAFT OR NOT QUORATE_UV)
    list(FILTER bench_sources EXCLUDE REGEX cowsql)
endif()
foreach(source IN LISTS bench_sources)
    cmake_path(GET source STEM stem)
    quorate_program(bench_${stem} EXCLUDE_FROM_ALL ${source})
    target_include_directories(bench_${stem} PRIVATE
        "${CMAKE_CURRENT_SOURCE_DIR}" "${PROJECT_SOURCE_DIR}/example")
    add_dependencies(bench bench_${stem})
endforeach()
if(TARGET bench_cowsql)
    target_link_libraries(bench_cowsql PRIVATE "${QUORATE_COWSQL_RAFT}" "${QUORATE_UV}")
endif()
if(TARGET bench_tls)
    target_link_libraries(bench_tls PRIVATE OpenSSL::SSL)
    target_compile_definitions(bench_tls PRIVATE "QUORATE_TEST_DIR=\"${CMAKE_CURRENT_SOURCE_DIR}\"")
endif()
