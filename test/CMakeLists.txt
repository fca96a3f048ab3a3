# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# A new file in the folder of a suite needs no line here. Any other test is one line:
#     quorate_suite(name seconds folder)        a Boost.Test program of all files in a folder
#     quorate_check(name seconds command...)    a command; <kv> is the file of the program kv
# functions.cmake has their options.
include(functions.cmake)
set(here "${CMAKE_CURRENT_SOURCE_DIR}")
set(tls OpenSSL::SSL $<TARGET_NAME_IF_EXISTS:quorate_crypt>)

# --- what this system cannot build ----------------------------------------------------------------
set(elsewhere unit/log_stores/rocksdb.cpp)
if(WIN32)  # these use calls of POSIX
    list(APPEND elsewhere unit/log_stores/posix_*.cpp unit/log_stores/holes*.cpp
        unit/backups/stream*.cpp unit/transports/tls_*.cpp unit/observers/metrics*.cpp
        unit/example_quoratectl/*.cpp
        unit/testing/state_machine_suite*.cpp unit/testing/codec_suite*.cpp crash/allocations.cpp
        node/allocations.cpp)
    list(APPEND elsewhere unit/service/page/style.cpp)  # it would need the DLL of OpenSSL
endif()
if(NOT TARGET quorate_crypt)
    list(APPEND elsewhere unit/example_kv)
endif()

# --- which files are compiled together, if not by folder ------------------------------------------
# Each unit reads Boost anew, so they are large. test/tools/builds.sh plans 2.6 GB for one.
quorate_unit(values unit/backups unit/codecs unit/core unit/laws unit/log_stores unit/machines
    unit/membership unit/observers unit/sim unit/snapshot_stores)
quorate_unit(driver unit/clocks.cpp unit/codec.cpp unit/error_category.cpp unit/quorum_kind.cpp
    unit/term_policy.cpp unit/work_progress.cpp unit/driver unit/node)
quorate_unit(network unit/example_kv unit/example_quoratectl unit/json.cpp unit/service
    unit/transports)
quorate_unit(quorums unit/analysis unit/bench unit/quorums)
quorate_unit(kits unit/testing)
quorate_unit(node_engines node/instantiation.cpp node/leases.cpp node/quorum_systems.cpp
    node/released.cpp node/rolling.cpp node/slow_snapshots.cpp)
quorate_unit(sim_engines sim/engines.cpp)

# --- suites ---------------------------------------------------------------------------------------
# The longest come first, so that no large unit is left alone on one processor at the end. ASan gets
# what reads bytes of others and whole nodes, and TSan gets what has threads.
quorate_suite(simulation 1800 sim CALLS_ONLY LINK quorate_simulated quorate_fleet)
if(TARGET simulation AND NOT QUORATE_SANITIZE)
    quorate_optimized(simulation)
endif()
quorate_suite(node_tests 300 node EXCEPT ${elsewhere} LINK quorate::service
    ASAN node
    TSAN node/admin_server.cpp node/instantiation.cpp node/late_signal.cpp node/real.cpp
         node/server.cpp node/threaded.cpp node/tokens.cpp)
quorate_suite(unit 600 unit contract EXCEPT ${elsewhere}
    LINK ${tls} $<LINK_ONLY:quorate::service>
    ASAN unit/codecs unit/example_kv unit/example_quoratectl unit/hosting unit/json.cpp
         unit/log_stores unit/service unit/snapshot_stores unit/transports
    TSAN unit/example_kv/frozen_store.cpp unit/log_stores/wal.cpp unit/snapshot_stores/files.cpp
         unit/transports/in_process.cpp)
if(NOT QUORATE_SANITIZE OR QUORATE_SANITIZE_ALL)
    quorate_check(error_texts 60 <unit> ${quorate_report}
        --run_test=driver_waiters_told_error/the_sentences_are_bounded*)
endif()
quorate_suite(net 300 net support/preloaded.cpp LINK ${tls} ${CMAKE_DL_LIBS}
    ASAN net support/preloaded.cpp TSAN net support/preloaded.cpp)
if(QUORATE_SANITIZE)
    set(replaces_new host/memory.cpp)
endif()
if(NOT WIN32)  # a script of POSIX makes the certificates
    quorate_suite(hosts 600 host EXCEPT ${replaces_new} CALLS_ONLY
        LINK quorate_hosted quorate::service ${tls}
        ASAN host/errors.cpp host/groups.cpp host/backups.cpp host/lost_groups.cpp
             host/admin_server.cpp host/server.cpp
        TSAN host/errors.cpp host/groups.cpp host/backups.cpp host/admin_server.cpp host/server.cpp)
endif()
quorate_suite(crash 600 crash EXCEPT ${elsewhere} OPTIMIZED)
quorate_suite(cores 300 cores OPTIMIZED)
if(QUORATE_ROCKSDB)
    quorate_suite(rocksdb 300 rocksdb unit/log_stores/rocksdb.cpp LINK quorate_rocksdb
        ASAN rocksdb unit/log_stores/rocksdb.cpp)
endif()
if(WIN32)
    quorate_suite(windows 300 platforms/windows_*.cpp LINK quorate::service)
endif()

if(NOT QUORATE_SANITIZE OR QUORATE_SANITIZE_ALL)
    quorate_test_program(scripts scripts/runner.cpp)
    quorate_check(scripts 120 <scripts> "${here}/scripts")
endif()
if(NOT QUORATE_SANITIZE)
    quorate_suite(exhaustive 1500 exhaustive OPTIMIZED STARTS scripts)
endif()

# --- real servers ---------------------------------------------------------------------------------
# These tests mostly wait, so they start first and run side by side.
set(started kv kv_client kv_ctl kv_rocksdb quoratectl stock)
if(TARGET stock_tls)
    list(APPEND started stock_tls)
endif()
quorate_suite(process 2000 process LINK ${tls} STARTS ${started} ASAN process)
quorate_beside(process process_clusters 2000 process_membership process_howto process_sessions
    process_waiting_for_a_leader process_dead_ways process_client_tls process_peer_tls)
quorate_beside(process process_limits 1200 process_client_limits process_faults_below)
quorate_beside(process process_restarts 1200 process_kill_and_restart process_start_errors)
if(TARGET process)  # the servers get a disk and a name server that the tests control
    quorate_preloaded_library(preloaded support/preloaded.cpp)
    add_dependencies(process preloaded)
    target_compile_definitions(process PRIVATE "QUORATE_PRELOADED=\"$<TARGET_FILE:preloaded>\"")
endif()

# Three hosts of many groups. test/bench/groups.py drives the same server.
if(NOT QUORATE_SANITIZE AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
    quorate_program(group_server groups/server.cpp)
    quorate_calls_only(group_server quorate_hosted)
    quorate_check(group_faults 1200 "${here}/groups/faults.py" <group_server>)
    quorate_check(group_operation 1200 "${here}/groups/operation.py" <shard_server> <quoratectl>)
    quorate_check(group_recovery 600 "${here}/groups/recovery.py" <shard_server> <quoratectl>)
    quorate_check(group_small_states 600 "${here}/groups/small_states.py" <group_server>)
    quorate_program(newer_shard_server EXCLUDE_FROM_ALL groups/newer_server.cpp)  # for levels.py
    quorate_calls_only(newer_shard_server quorate_hosted quorate::service)
endif()

# quorate::client. TSan gets the one file that needs no node.
if(QUORATE_SANITIZE MATCHES "thread")
    quorate_suite(client 300 client TSAN client/handlers.cpp)
elseif((NOT QUORATE_SANITIZE OR QUORATE_SANITIZE_ALL) AND NOT WIN32)
    quorate_test_program(order_server order_server/main.cpp)
    quorate_calls_only(order_server quorate::serve)
    quorate_suite(client 1200 client CALLS_ONLY LINK quorate::compiled quorate::service ${tls}
        STARTS kv order_server stock stock_client)
endif()

if(NOT QUORATE_SANITIZE)  # with ASan, what OpenSSL frees counts as memory for a while
    # Through TLS, a client cannot read why it is refused, or connect to a paused server.
    quorate_check(process_limits_over_tls 1200 <process> ${quorate_report}
        --run_test=process_client_limits,process_redis_protocol
        --run_test=!process_client_limits/one_client_too_many*,clients_that_only_hold*,*was_idle*
        --run_test=!process_client_limits/a_pipeline_of_reports*
        ENVIRONMENT QUORATE_CLIENT_TLS=1)
    quorate_check(released_commands 150 "${here}/released/commands"
        "${here}/released/2dab5b9/membership_howto.md" <kv> <kv_ctl> <kv_client>)
    foreach(page backup_howto monitoring tls_howto)
        quorate_check(released_${page} 150 "${here}/released/commands"
            "${here}/released/7067f30f/${page}.md" <kv> <kv_ctl> <kv_client>)
    endforeach()
    if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
        quorate_preloaded_library(faulty_system devices/faulty_system.cpp)
        quorate_check(devices 600 "${here}/devices/run" <kv> <faulty_system>)
    endif()
endif()

# --- examples, and what the manual shows of them --------------------------------------------------
quorate_check(check_history 60 "${here}/check_history/run" <check_history>)
quorate_check(inspect 60 "${here}/inspect/run" <inspect>)
quorate_check(quoratectl 120 "${here}/quoratectl/run" <quoratectl> <live_counter> <inspect>)
quorate_check(quorum_lab 60 "${here}/quorum_lab/run" <quorum_lab>)
quorate_check(stock_http 900 "${here}/stock/run" <stock> <quoratectl>)
quorate_check(tls_cluster 90 "${here}/tls_cluster/run" <tls_cluster>)
quorate_check(backup 60 <backup> SAYS "by mistake: -995\nrestored: 5")
quorate_check(billing 60 <billing> SAYS "200 orders and 200 bills, none twice")
quorate_check(grow 60 <grow> SAYS "node 3 votes, lags [0-9]+\nadded 7: [^\n]*, now 12")
quorate_check(shards 300 <shards> SAYS "all 100 rows are there.*dropped the table.*all 125 rows")
quorate_check(threads 120 <threads> SAYS "read back: 3 bytes and hello")
quorate_check(live_counter 300 "${here}/live_counter/run" <live_counter> <quoratectl>)
if(NOT QUORATE_SANITIZE AND NOT WIN32)
    quorate_program(serve_sample serve/sample.cpp)
    quorate_calls_only(serve_sample quorate::serve_tls)
    quorate_check(serve 300 "${here}/serve/run" <serve_sample> <quoratectl> <stock>)
    quorate_program(serve_weighted EXCLUDE_FROM_ALL serve/sample.cpp)  # for the long part policies
    target_compile_definitions(serve_weighted PRIVATE OWN_POLICIES)
    target_link_libraries(serve_weighted PRIVATE quorate::service)
endif()
quorate_check(sqlite 600 "${here}/sqlite/run" <sqlite>)
quorate_check(own_quorum 60 <own_quorum> SAYS "now 5")
quorate_check(three_nodes 60 <three_nodes> SAYS "is back and reads 12")
quorate_check(conformance 120 <conformance> SAYS "state machine: findings
 +load: the machine goes on like one that saw every command\nclock: nothing")
quorate_check(counter_first 60 <counter> "${CMAKE_CURRENT_BINARY_DIR}/counter")
quorate_check(counter_second 60 <counter> "${CMAKE_CURRENT_BINARY_DIR}/counter")
if(TARGET counter)  # the second run opens the data of the first
    set_tests_properties(counter_second PROPERTIES DEPENDS counter_first)
endif()

# A seed means the same in every build. Sanitizers take ten times as long, so they run few seeds.
if(QUORATE_SANITIZE)
    quorate_check(traces 900 "${here}/tools/traces.sh" <simulate> ENVIRONMENT QUORATE_TRACES=8)
    quorate_check(own_machine 900 <own_machine> 1)
    quorate_check(simulate_fleet 900 <simulate> --fleet --run 1)
else()
    quorate_check(traces 500 "${here}/tools/traces.sh" <simulate>)
    quorate_check(own_machine 500 <own_machine>)
    quorate_check(simulate 500 <simulate> --seeds 300)
    quorate_check(simulate_sessions 500 <simulate> --seeds 200 --sessions)
    quorate_check(simulate_fleet 500 <simulate> --first 101 --seeds 12 --fleet)
endif()

quorate_released(2dab5b9 counter "read back: [0-9]+")
quorate_released(2dab5b9 grow "added 7: [^\n]*, now 12")
quorate_released(2dab5b9 own_quorum "now 5")
if(TARGET released_counter)
    quorate_calls_only(released_counter quorate::compiled)
endif()

# --- other programs -------------------------------------------------------------------------------
if(NOT QUORATE_SANITIZE AND NOT "link" IN_LIST QUORATE_WITHOUT)
    # Two units include all headers, so a definition that is not inline does not link.
    quorate_program(link link/one.cpp link/two.cpp)
    target_link_libraries(link PRIVATE $<LINK_ONLY:quorate::compiled>)
    quorate_check(link 30 <link>)
endif()
if(NOT QUORATE_SANITIZE AND NOT WIN32 AND NOT APPLE)
    get_target_property(boost Boost::headers INTERFACE_INCLUDE_DIRECTORIES)
    list(REMOVE_ITEM boost ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES})
    quorate_check(embedding 1400 "${here}/embedding/run" "${CMAKE_CXX_COMPILER}"
        ENVIRONMENT "CPLUS_INCLUDE_PATH=${boost}")
    quorate_program(apple_calls platforms/apple_calls.cpp)
    quorate_check(apple_calls 30 <apple_calls>)
endif()

# test/platforms/run builds and runs it.
quorate_test_program(kill_leader EXCLUDE_FROM_ALL platforms/kill_leader.cpp)
target_compile_definitions(kill_leader PRIVATE BOOST_PROCESS_USE_STD_FS)
quorate_calls_only(kill_leader quorate::compiled)

quorate_fuzz(frame)
quorate_fuzz(handshake)
quorate_fuzz(http LINK $<LINK_ONLY:quorate::service>)
quorate_fuzz(resp)
quorate_fuzz(stream)
quorate_fuzz(codec LONG)
quorate_fuzz(core LONG)
quorate_fuzz(host_log LONG)
quorate_fuzz(json LONG LINK $<LINK_ONLY:quorate::service>)
quorate_fuzz(recovery LONG)
quorate_test_program(fuzz_record EXCLUDE_FROM_ALL fuzz/record.cpp)  # for test/fuzz/record
target_link_libraries(fuzz_record PRIVATE quorate::service)
quorate_test_program(json_samples EXCLUDE_FROM_ALL json_schema/samples.cpp)  # for json_schema/run
target_link_libraries(json_samples PRIVATE quorate::service)
quorate_test_program(openapi_server EXCLUDE_FROM_ALL openapi/server.cpp)  # for openapi/run
target_link_libraries(openapi_server PRIVATE quorate::serve)

quorate_bench(admin quorate::compiled quorate::service)
quorate_bench(bench)
quorate_bench(catch_up)
quorate_bench(commit_index)
quorate_bench(failover quorate::compiled)
quorate_bench(frozen_store)
quorate_bench(growth)
quorate_bench(kv_floor)
quorate_bench(open_loop quorate::compiled)
quorate_bench(restart)
quorate_bench(service)
quorate_bench(tls OpenSSL::SSL)
find_library(QUORATE_COWSQL_RAFT raft)
find_library(QUORATE_UV uv)
if(QUORATE_COWSQL_RAFT AND QUORATE_UV)
    quorate_bench(cowsql "${QUORATE_COWSQL_RAFT}" "${QUORATE_UV}")
endif()
