# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# A new file in the folder of a suite needs no line here. Any other test is one line in a stage:
#     quorate_suite(name seconds folder)        a Boost.Test program of all files in a folder
#     quorate_check(name seconds command...)    a command; <stock> is the path of that program
# functions.cmake has their options. Tests marked LONG run only in a part of test/run --long.
include(functions.cmake)
set(here "${CMAKE_CURRENT_SOURCE_DIR}")
include_directories(. ../example)
add_compile_definitions("QUORATE_TEST_DIR=\"${here}\"")

# --- what this system cannot build ----------------------------------------------------------------
set(elsewhere unit/log_stores/rocksdb.cpp)
if(WIN32)  # these use calls of POSIX
    list(APPEND elsewhere unit/log_stores/posix_*.cpp unit/log_stores/holes*.cpp
        unit/backups/stream*.cpp unit/transports/tls_*.cpp unit/observers/metrics*.cpp
        unit/example_quoratectl/*.cpp
        unit/testing/state_machine_suite*.cpp unit/testing/codec_suite*.cpp
        unit/testing/machine_forms.cpp
        library/crash/allocations.cpp library/node/allocations.cpp library/raw/allocations.cpp)
    list(APPEND elsewhere unit/service/process/service_manager.cpp
        unit/service/process/log_line.cpp unit/service/process/flags_page.cpp)
    list(APPEND elsewhere unit/service/process/reloader.cpp unit/service/process/watched_files.cpp)
    list(APPEND elsewhere unit/service/page/style.cpp)  # it would need the DLL of OpenSSL
endif()
if(NOT TARGET quorate_crypt)
    list(APPEND elsewhere unit/example_kv)
endif()

# --- which files are compiled together, if not by folder ------------------------------------------
# Each unit reads Boost anew, so they are large. test/tools/builds.sh plans 2.6 GB for one.
quorate_unit(values unit/backups unit/codecs unit/core unit/detail unit/laws unit/log_stores
    unit/machines unit/membership unit/observers unit/sim unit/snapshot_stores)
quorate_unit(driver unit/clocks.cpp unit/codec.cpp unit/error_category.cpp unit/term_policy.cpp
    unit/work_progress.cpp unit/driver unit/node unit/deadlines.cpp)
quorate_unit(network unit/example_kv unit/example_quoratectl unit/json.cpp unit/service
    unit/transports unit/cow_map.cpp)
quorate_unit(quorums unit/analysis unit/bench unit/example_witness unit/quorums)
quorate_unit(kits unit/testing)
quorate_unit(autopilots unit/cataloging unit/piloting)
quorate_unit(node_engines library/node/instantiation.cpp library/node/fallback.cpp
    library/node/leases.cpp library/node/member_calls.cpp library/node/quorum_systems.cpp
    library/node/released.cpp library/node/rolling.cpp library/node/site_loss.cpp
    library/node/slow_snapshots.cpp)
if(QUORATE_TESTS_BY_FOLDER)  # the simulated engines share most of their code
    list(APPEND elsewhere sim/engines.cpp)
    target_sources(quorate_sim PRIVATE sim/engines.cpp)
    target_include_directories(quorate_sim PRIVATE .)
    set_target_properties(quorate_sim PROPERTIES UNITY_BUILD ON)
endif()

# --- test/run: compiled by clang, without optimization --------------------------------------------
# The largest suites come first, so that no large unit is left alone on one CPU at the end. TSan
# gets the code that has threads.
quorate_stage(quick)
set(threaded_node admin_server autopilot_threads background_saves deferred_apply instantiation
    late_signal real server snapshot_thread threaded tokens)
list(TRANSFORM threaded_node REPLACE .+ "library/node/\\0.cpp")
quorate_suite(node_tests 1200 library/node EXCEPT ${elsewhere} LINK quorate::service
    TSAN ${threaded_node})
quorate_suite(unit 1800 unit library/contract EXCEPT ${elsewhere} LINK ${tls} ${json}
    TSAN unit/example_kv/frozen_store.cpp unit/log_stores/wal.cpp unit/snapshot_stores/files.cpp
         unit/transports/in_process.cpp)
quorate_check(error_texts 60 <unit> --run_test=driver_waiters_told_error/the_sentences_are_bounded*)
if(WIN32)
    quorate_suite(windows 300 platforms/windows_*.cpp LINK quorate::service)
endif()
quorate_program(scripts protocol/scripts/runner.cpp)
target_compile_options(scripts PRIVATE "$<$<NOT:$<BOOL:${QUORATE_PRECOMPILE}>>:-O0;-UNDEBUG>")
quorate_check(scripts 120 <scripts> "${here}/protocol/scripts")
quorate_check(stock_http 900 "${here}/servers/stock/run" <stock> <quoratectl>)
quorate_check(three_nodes 60 <three_nodes> SAYS "is back and reads 12")

# --- test/run --rest: the same build, with optimized servers --------------------------------------
quorate_stage(rest)

if(NOT WIN32)  # a shell script makes the certificates
    if(QUORATE_SANITIZE)
        set(replaces_new library/host/memory.cpp)
    endif()
    set(threaded library/host/errors.cpp library/host/groups.cpp library/host/backups.cpp
        library/host/admin_server.cpp library/host/server.cpp library/host/catalog.cpp)
    quorate_suite(hosts 1200 library/host EXCEPT ${replaces_new}
        LINK quorate::catalog quorate::compiled quorate::service ${tls}
        TSAN ${threaded})
endif()
quorate_suite(net 300 library/net support/preloaded.cpp LINK ${tls} ${CMAKE_DL_LIBS}
    TSAN library/net support/preloaded.cpp)
quorate_suite(raw 600 library/raw EXCEPT ${elsewhere})
quorate_check(raw_cluster 60 <raw_cluster> SAYS "request 3 is done. the state is .hello.")

if(NOT QUORATE_SANITIZE)
    set(with_tls stock_tls)
endif()
quorate_suite(howto_pages 600 servers/kv/howto.cpp LINK ${tls} STARTS quoratectl stock ${with_tls})
quorate_suite(released_data_kv 600 servers/kv/released.cpp LINK ${tls} STARTS kv)

# The tests of kv mostly wait, so they are several entries that run side by side.
set(clusters process_membership,process_sessions,process_waiting_for_a_leader)
string(APPEND clusters ,process_dead_ways,process_client_tls,process_peer_tls)
set(limits process_client_limits,process_faults_below)
set(restarts process_kill_and_restart,process_start_errors)
add_library(preloaded MODULE support/preloaded.cpp)  # gives servers a faulty disk and name server
target_link_libraries(preloaded PRIVATE quorate::quorate ${CMAKE_DL_LIBS})
quorate_suite(process 2000 LONG servers/kv EXCEPT servers/kv/howto.cpp servers/kv/released.cpp
    LINK ${tls} FILTER !${clusters},${limits},${restarts}
    STARTS kv kv_client kv_ctl kv_rocksdb preloaded)
quorate_check(process_clusters 2000 LONG <process> --run_test=${clusters})
quorate_check(process_limits 1200 LONG <process> --run_test=${limits})
quorate_check(process_restarts 1200 LONG <process> --run_test=${restarts})

if(QUORATE_SANITIZE MATCHES "thread")  # this file needs no server
    quorate_suite(client 300 servers/client TSAN servers/client/handlers.cpp)
elseif(NOT WIN32)
    quorate_program(order_server servers/order_server LINK quorate::serve)
    quorate_suite(client 1200 servers/client LINK quorate::client quorate::compiled quorate::service
        ${tls} STARTS order_server stock stock_client)
endif()
if(NOT WIN32)
    quorate_suite(connections 600 LONG library/connections LINK ${tls} TSAN library/connections)
endif()
if(LINUX)
    quorate_suite(own_rules 600 library/own_rules LINK quorate::compiled)
endif()
if(QUORATE_ROCKSDB)
    quorate_suite(power_failures 300 library/power_failures LINK quorate_rocksdb)
    quorate_suite(rocksdb 300 LONG library/rocksdb unit/log_stores/rocksdb.cpp LINK quorate_rocksdb)
endif()

if(NOT WIN32 AND NOT QUORATE_SANITIZE)
    # Through TLS, a client cannot read why it is refused, or connect to a paused server.
    quorate_check(process_limits_over_tls 1200 LONG <process>
        --run_test=process_client_limits,process_redis_protocol
        --run_test=!process_client_limits/one_client_too_many*,clients_that_only_hold*,*was_idle*
        --run_test=!process_client_limits/a_pipeline_of_reports* ENVIRONMENT QUORATE_CLIENT_TLS=1)

    quorate_program(serve_sample servers/serve/sample.cpp WITHOUT_BASE LINK quorate::serve_tls)
    quorate_check(serve 300 "${here}/servers/serve/run" <serve_sample> <quoratectl> <stock>)
    quorate_program(rule_server servers/serve/rule_server.cpp WITHOUT_BASE LINK quorate::serve)
    quorate_check(rule_life 300 "${here}/servers/serve/rule_life.py" function <rule_server>
        <quoratectl>)
    quorate_check(pending_clusters 300 "${here}/servers/serve/rule_life.py" pending <rule_server>
        <quoratectl>)
    quorate_check(site_loss 600 "${here}/servers/sites/run" <stock> <rule_server> <shard_server>
        <quoratectl>)
    quorate_program(own_type_server servers/serve/rule_server.cpp EXCLUDE_FROM_ALL LINK
        quorate::service)
    target_compile_definitions(own_type_server PRIVATE OWN_TYPE)
    quorate_check(own_type_life 300 LONG "${here}/servers/serve/rule_life.py" type
        <own_type_server> <quoratectl>)
    quorate_check(no_host_code 60 "${here}/compile/no_host_code.py" <shard_server> <stock>
        <quorate_witness>)
    quorate_check(serve_importing 300 "${here}/servers/serve/importing.py" <serve_sample>)
    quorate_check(serve_configuration 300 "${here}/servers/serve/configuration.py" <serve_sample>
        <quoratectl> <stock> <shard_server>)
    quorate_check(serve_slips 300 "${here}/servers/serve/slips.py" <stock> <quoratectl>
        <shard_server> <quorate_witness>)
    quorate_check(faults 300 "${here}/servers/faults/run" <stock> <quoratectl>)
    quorate_check(outbox 300 LONG "${here}/servers/serve/outbox.py" <outbox>)
    quorate_check(autopilot_operation 300 "${here}/servers/autopilot/operate.py" <stock>
        <quoratectl>)
    quorate_check(proxies 300 LONG "${here}/servers/serve/proxies.py" <stock>)
    foreach(name stock shard_server)
        quorate_check(stop_${name} 300 "${here}/servers/serve/stop.py" <${name}> <quoratectl>)
    endforeach()
    quorate_check(stop_kv 300 LONG "${here}/servers/serve/stop.py" <kv> <quoratectl>)
    quorate_program(upgrade_client servers/upgrade/client.cpp LINK quorate::client)
    quorate_check(upgrade_stock 600 "${here}/servers/upgrade/upgrade.py"
        <stock> <stock2> <quoratectl> <upgrade_client> <stock_client>)
    quorate_check(upgrade_page 300 "${here}/servers/upgrade/page.py"
        <stock> <stock2> <stock_client> <quoratectl>)
    if(TARGET sqlite)
        quorate_program(sqlite_next servers/upgrade/sqlite_next.cpp LINK quorate::serve
            SQLite3::SQLite3)
        quorate_check(upgrade_sqlite 600 LONG "${here}/servers/upgrade/upgrade.py"
            <sqlite> <sqlite_next> <quoratectl> <upgrade_client>)
    endif()

    # Two units include quorate.hpp, so a definition that is not inline does not link.
    quorate_program(link compile/link WITHOUT_BASE LINK $<LINK_ONLY:quorate::compiled>)
    quorate_check(link 30 <link>)
endif()

if(LINUX AND NOT QUORATE_SANITIZE)
    add_library(faulty_system MODULE servers/devices/faulty_system.cpp)
    target_link_libraries(faulty_system PRIVATE quorate::quorate ${CMAKE_DL_LIBS})
    quorate_check(devices 600 "${here}/servers/devices/run" <stock> <faulty_system>)

    quorate_program(write_budget bench/write_budget.cpp LINK quorate::compiled)
    quorate_check(write_budget 120 <write_budget> ALONE)

    quorate_program(group_server servers/groups/server.cpp LINK quorate::hosted)
    quorate_check(group_faults 1200 "${here}/servers/groups/faults.py" <group_server>)
    quorate_check(group_operation 1200 LONG "${here}/servers/groups/operation.py" <shard_server>
        <quoratectl>)
    quorate_check(group_recovery 600 "${here}/servers/groups/recovery.py" <shard_server>
        <quoratectl>)
    quorate_check(group_repair 900 LONG "${here}/servers/groups/repair.py" <shard_server>
        <quoratectl>)
    quorate_check(group_leaders 600 "${here}/servers/groups/leaders.py" <shard_server>
        <quoratectl> ALONE)  # after a second, the lowest ID wins all elections
    quorate_program(group_client servers/groups/client.cpp LINK quorate::client)
    quorate_check(group_catalog 900 "${here}/servers/groups/catalog.py"
        <shard_server> <quoratectl> <group_client>)
    quorate_check(group_forecast 300 "${here}/servers/groups/forecast.py" <shard_server>
        <quoratectl>)
    quorate_check(group_restores 900 "${here}/servers/groups/restores.py" <shard_server>
        <quoratectl>)
    quorate_check(group_threads 900 "${here}/servers/groups/threads.py" <shard_server>
        <quoratectl>)
    quorate_check(serve_groups 600 "${here}/servers/groups/served.py" <shard_server> <quoratectl>
        <inspect>)
    quorate_check(large_store 900 LONG "${here}/servers/groups/large_store.py"
        <large_store> <large_store_client> <quoratectl>)
    quorate_check(database_damage 600 LONG "${here}/servers/groups/database_damage.py"
        <large_store> <quoratectl>)
    quorate_check(group_small_states 600 "${here}/servers/groups/small_states.py"
        <group_server>)

    quorate_check(member_file 120 "${here}/servers/member_file/run" <member_file>)
    quorate_check(own_clock 120 <own_clock_check>)
    quorate_check(scores 300 "${here}/servers/scores/run" <scores>)
    quorate_check(raw_server 300 "${here}/servers/raw_server/run" <raw_server>)
    quorate_check(locks 600 "${here}/servers/locks/run" <locks> <locks_elect> <preloaded>)
    quorate_check(witness 600 "${here}/servers/witness/run"
        <quorate_witness> <stock> <stock_tls> <stock_client> <quoratectl>)
    quorate_check(renewal 300 "${here}/servers/serve/renewal.py" <serve_sample> <quorate_witness>)
    quorate_check(renewal_kv 300 LONG "${here}/servers/serve/renewal.py" <kv>)
    quorate_check(local_users 300 "${here}/servers/serve/local_users.py"
        <quoratectl> <stock> <shard_server>)
    quorate_check(local_users_kv 300 LONG "${here}/servers/serve/local_users.py"
        <quoratectl> <kv> <kv_ctl>)
    quorate_check(unfinished_bodies 300 "${here}/servers/serve/unfinished_bodies.py" <stock>)
    foreach(kind kubernetes compose)
        quorate_check(deployment_${kind} 600 "${here}/servers/deployment/run" ${kind}
            <stock_tls> <quoratectl>)
        quorate_check(released_${kind} 600 LONG "${here}/servers/deployment/run" --released ${kind}
            <stock> <quoratectl>)
    endforeach()
    quorate_check(deployment_rounds 600 "${here}/servers/deployment/run" rounds <stock> <stock_tls>
        <quoratectl>)
    quorate_check(autopilot 600 "${here}/servers/autopilot/run" <stock> <stock_tls>
        <quorate_witness> <quoratectl>)

    quorate_program(apple_calls platforms/apple_calls.cpp WITHOUT_BASE)
    quorate_check(apple_calls 30 LONG <apple_calls>)
endif()

# The examples, and what the manual shows of them.
quorate_check(stock_http_optimized 900 LONG "${here}/servers/stock/run" <stock> <quoratectl>)
if(LINUX)
    quorate_suite(raw_kit 600 library/raw_kit EXCEPT library/raw_kit/sqlite.cpp)
endif()
if(LINUX AND TARGET sqlite)
    quorate_suite(own_store 900 library/own_store LINK quorate::compiled SQLite3::SQLite3)
    quorate_suite(sqlite_log_suites 300 library/sqlite_log ../example/sqlite_log/sqlite_db.cpp
        LINK SQLite3::SQLite3 FILTER !*/it_survives_a_crash*)
    quorate_check(sqlite_log_crashes 900 LONG <sqlite_log_suites> --run_test=*/it_survives_a_crash*)
    quorate_check(sqlite_log_servers 900 LONG "${here}/servers/sqlite_log/run" <sqlite_log>
        <quoratectl>)
    quorate_suite(raw_kit_sqlite 600 LONG library/raw_kit EXCEPT library/raw_kit/files.cpp
        library/raw_kit/example.cpp LINK SQLite3::SQLite3)
endif()
quorate_program(raw_runs library/raw_runs)
target_compile_options(raw_runs PRIVATE "$<$<NOT:$<BOOL:${QUORATE_PRECOMPILE}>>:-UNDEBUG>")
quorate_check(raw_runs 600 <raw_runs>)
quorate_check(check_history 60 LONG "${here}/cli/check_history/run" <check_history>)
quorate_check(inspect 60 "${here}/cli/inspect/run" <inspect>)
quorate_check(live_counter 300 "${here}/servers/live_counter/run" <live_counter> <quoratectl>)
quorate_check(quoratectl 120 "${here}/cli/quoratectl/run" <quoratectl> <live_counter> <inspect>)
quorate_check(quoratectl_help 120 "${here}/cli/quoratectl/help.py" <quoratectl>)
quorate_check(tool_flags 60 "${here}/cli/flags"
    <inspect> <live_counter> <locks_elect> <quoratectl> <stock_client>)
quorate_check(more_tool_flags 60 LONG "${here}/cli/flags"
    <check_history> <kv_client> <kv_ctl> <large_store_client> <quorum_lab>)
quorate_check(quorum_lab 60 LONG "${here}/cli/quorum_lab/run" <quorum_lab>)
quorate_check(sqlite 600 LONG "${here}/servers/sqlite/run" <sqlite>)
if(TARGET sqlite)
    quorate_suite(sqlite_machine 300 LONG servers/sqlite LINK SQLite3::SQLite3)
endif()
quorate_check(tls_cluster 90 LONG "${here}/servers/tls_cluster/run" <tls_cluster>)
quorate_check(backup 60 LONG <backup> SAYS "after a mistaken write: -995\nrestored: 5")
quorate_check(billing 60 LONG <billing> SAYS "200 orders and 200 bills, no duplicates")
quorate_check(grow 60 <grow> SAYS "node 3 is a voter, lags by [0-9]+\nadded 7: [^\n]*, now 12")
quorate_check(own_quorum 60 <own_quorum> SAYS "now 5")
quorate_check(shards 300 LONG <shards> SAYS
    "all 100 rows are there.*dropped the table.*all 125 rows")
quorate_check(shard_catalog 120 LONG <shard_catalog> "${CMAKE_CURRENT_BINARY_DIR}/shard_catalog"
    SAYS "wrote to one of the groups 1-100")
quorate_check(threads 120 LONG <threads> SAYS "read back: 3 bytes and hello")
quorate_check(counter_first 60 <counter> "${CMAKE_CURRENT_BINARY_DIR}/counter")
quorate_check(counter_second 60 <counter> "${CMAKE_CURRENT_BINARY_DIR}/counter")
if(TEST counter_second)  # the second run opens the data of the first
    set_tests_properties(counter_second PROPERTIES DEPENDS counter_first)
endif()

include(released/tests.cmake)

# --- test/run --rest: searches, compiled by g++ with optimization ---------------------------------
quorate_stage(optimized)
quorate_suite(simulation 1800 sim EXCEPT ${elsewhere} sim/leased_fallbacks.cpp ${simulating}
    LINK quorate_sim)
quorate_suite(leased_fallbacks 1800 LONG sim/leased_fallbacks.cpp ${simulating})
quorate_suite(crash 600 library/crash EXCEPT ${elsewhere} OPTIMIZED)
quorate_suite(cores 300 LONG protocol/cores OPTIMIZED)
quorate_check(conformance 120 LONG <conformance> SAYS "state machine: problems found
 +load: a loaded machine must behave like one that applied every command\nclock: no problems")
if(QUORATE_SANITIZE)  # a seed takes ten times as long
    quorate_check(traces 900 LONG "${here}/tools/traces.sh" <simulate> ENVIRONMENT QUORATE_TRACES=8)
    quorate_check(own_machine 900 LONG <own_machine> 1)
    quorate_check(simulate_fleet 900 LONG <simulate> --fleet --run 1)
else()
    quorate_suite(exhaustive 1500 LONG protocol/exhaustive OPTIMIZED STARTS scripts)
    quorate_check(traces 500 LONG "${here}/tools/traces.sh" <simulate>)
    quorate_check(own_machine 500 LONG <own_machine>)
    quorate_check(simulate 500 LONG <simulate> --seeds 300)
    quorate_check(simulate_flags 500 LONG "${here}/cli/flags" <simulate>)
    quorate_check(simulate_sessions 500 LONG <simulate> --seeds 200 --sessions)
    quorate_check(simulate_witnesses 500 LONG <simulate> --seeds 40 --sessions --witnesses)
    quorate_check(simulate_fleet 500 LONG <simulate> --first 101 --seeds 12 --fleet)
endif()
if(LINUX AND NOT QUORATE_SANITIZE)
    get_target_property(boost Boost::headers INTERFACE_INCLUDE_DIRECTORIES)
    list(REMOVE_ITEM boost ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES})
    quorate_check(embedding 1400 LONG "${here}/compile/embedding/run" "${CMAKE_CXX_COMPILER}"
        ENVIRONMENT "CPLUS_INCLUDE_PATH=${boost}")
endif()

# --- test/run --rest: the node under sanitizers ---------------------------------------------------
# The tests of threads, and for ASan also those in which operations or buffers outlive their owners.
# As one unit, they cost less than a sanitized base alone.
if(QUORATE_SANITIZE AND NOT QUORATE_PRECOMPILE)
    quorate_stage(sanitized)
    set(lifetimes endings outcomes restore snapshots watching)
    list(TRANSFORM lifetimes REPLACE .+ "library/node/\\0.cpp")
    list(APPEND threaded_node support/boost_json.cpp)
    quorate_suite(sanitized_node 600 ${lifetimes} ${threaded_node} TSAN ${threaded_node})
    set_target_properties(sanitized_node PROPERTIES UNITY_BUILD_MODE BATCH UNITY_BUILD_BATCH_SIZE 0)
endif()

# --- programs that scripts and long parts build ---------------------------------------------------
quorate_program(fuzz_record fuzz/record.cpp EXCLUDE_FROM_ALL LINK quorate::service)
quorate_program(hold_ports support/hold_ports.cpp EXCLUDE_FROM_ALL WITHOUT_BASE)
quorate_program(delay_port support/delay_port.cpp EXCLUDE_FROM_ALL WITHOUT_BASE)
quorate_program(json_samples servers/json_schema EXCLUDE_FROM_ALL LINK quorate::service)
quorate_program(kill_leader platforms/kill_leader.cpp EXCLUDE_FROM_ALL LINK quorate::compiled)
target_compile_definitions(kill_leader PRIVATE BOOST_PROCESS_USE_STD_FS)
quorate_program(leased_server servers/witness/leased_server.cpp EXCLUDE_FROM_ALL LINK
    quorate::service)
quorate_program(locks_guard servers/locks/guard.cpp EXCLUDE_FROM_ALL LINK quorate::client)
quorate_program(newer_shard_server servers/groups/newer_server.cpp EXCLUDE_FROM_ALL WITHOUT_BASE
    LINK quorate::serve_groups)
quorate_program(serve_groups_sample servers/groups/sample.cpp EXCLUDE_FROM_ALL WITHOUT_BASE
    LINK quorate::serve_groups_tls)
quorate_program(separate_host_server servers/groups/separate_server.cpp EXCLUDE_FROM_ALL
    WITHOUT_BASE LINK quorate::hosted quorate::service)
quorate_program(openapi_server servers/openapi EXCLUDE_FROM_ALL LINK quorate::serve)
quorate_program(spec_cores spec/cores.cpp EXCLUDE_FROM_ALL)
quorate_program(spec_nodes spec/nodes.cpp EXCLUDE_FROM_ALL ${simulating} LINK quorate_sim)
if(NOT QUORATE_TESTS_BY_FOLDER)
    target_sources(spec_nodes PRIVATE sim/engines.cpp)
endif()
quorate_program(serve_weighted servers/serve/sample.cpp EXCLUDE_FROM_ALL LINK quorate::service)
target_compile_definitions(serve_weighted PRIVATE OWN_POLICIES)

foreach(name codec config core frame handshake host_log raw recovery resp stream)
    quorate_fuzz(${name})
endforeach()
quorate_fuzz(http LINK ${json})
quorate_fuzz(json LINK ${json})

foreach(name bench catch_up commit_index frozen_store growth kv_floor raw_node restart service)
    quorate_bench(${name})
endforeach()
quorate_bench(admin quorate::compiled quorate::service)
quorate_bench(compared_results quorate::compiled)
quorate_bench(cow_stock quorate::serve)
quorate_bench(deadlines quorate::compiled quorate::hosted)
foreach(program IN ITEMS "client;quorate::client" codec "nodes;quorate::compiled"
        "rules;quorate::rules" "server;quorate::serve")  # defaults.py has its own build
    list(POP_FRONT program name)
    quorate_program(bench_defaults_${name} bench/defaults/${name}.cpp EXCLUDE_FROM_ALL
        LINK ${program})
endforeach()
quorate_bench(failover quorate::compiled)
quorate_bench(keyed_stock quorate::serve)
quorate_bench(linked_snapshot quorate::compiled)
quorate_bench(open_loop quorate::compiled)
quorate_bench(rule quorate::compiled quorate::rules)
quorate_bench(timeline quorate::compiled quorate::client quorate::hosted quorate::serve)
quorate_bench(tls OpenSSL::SSL)
find_library(QUORATE_COWSQL_RAFT raft)
find_library(QUORATE_UV uv)
if(QUORATE_COWSQL_RAFT AND QUORATE_UV)
    quorate_bench(cowsql "${QUORATE_COWSQL_RAFT}" "${QUORATE_UV}")
endif()
