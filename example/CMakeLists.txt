# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# ../test/programs.cmake describes quorate_program.
include_directories(.)

# --- tools ----------------------------------------------------------------------------------------
# kv_ctl uses this too.
add_library(quoratectl_common STATIC EXCLUDE_FROM_ALL tools/quoratectl/common/commands.cpp)
quorate_compile(quoratectl_common)
quorate_program(inspect tools/inspect LINK ${json})
set_target_properties(inspect PROPERTIES OUTPUT_NAME quorate_inspect)
quorate_program(quorum_lab tools/quorum_lab)
set(tools inspect quorum_lab)
if(NOT WIN32)  # quoratectl uses the terminal of POSIX
    quorate_program(quoratectl tools/quoratectl/main.cpp
        LINK quoratectl_common ${json} OpenSSL::SSL)
    quorate_program(quorate_witness tools/witness LINK quorate::service OpenSSL::SSL)
    list(APPEND tools quoratectl quorate_witness)
endif()

# These are rarely the bottleneck, and would take half as long again to compile with -O3.
set_source_files_properties(programs/kv_client/main.cpp programs/kv_ctl/main.cpp
    programs/locks/elect.cpp programs/sqlite/main.cpp shards/server.cpp stock/client.cpp
    tools/quoratectl/main.cpp tools/quoratectl/common/commands.cpp tools/witness/main.cpp
    PROPERTIES COMPILE_OPTIONS "$<$<CONFIG:Release,RelWithDebInfo>:-O1>")

# Unless the tools were asked for, they are installed only if they were built, so that the library
# can be installed without a build.
if(QUORATE_INSTALL AND (PROJECT_IS_TOP_LEVEL OR QUORATE_BUILD_TOOLS))
    if(NOT QUORATE_BUILD_TOOLS)
        set(if_built OPTIONAL)
    endif()
    install(TARGETS ${tools} RUNTIME COMPONENT tools ${if_built})
    install(FILES ../LICENSE DESTINATION "${CMAKE_INSTALL_DOCDIR}" COMPONENT tools)
    if(QUORATE_BUILD_TOOLS AND TARGET quoratectl)
        install(FILES ../packaging/bash/quoratectl COMPONENT tools
            DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions")
    endif()
endif()
if(NOT QUORATE_BUILD_EXAMPLES)
    return()
endif()

# --- services -------------------------------------------------------------------------------------
quorate_program(stock stock/stock.cpp LINK quorate::serve)
quorate_program(stock2 stock/stock2.cpp LINK quorate::serve)
quorate_program(outbox outbox LINK quorate::serve)
quorate_program(stock_client stock/client.cpp LINK quorate::client)
quorate_program(locks programs/locks/server.cpp LINK quorate::serve)
quorate_program(locks_elect programs/locks/elect.cpp LINK quorate::client)
quorate_program(shard_server shards/server.cpp WITHOUT_BASE LINK quorate::serve_groups)
quorate_program(kv_client programs/kv_client LINK ${tls})

# stock with the flags for TLS. Its source differs from stock.cpp in two places.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS stock/stock.cpp)
file(READ stock/stock.cpp source)
string(REPLACE "<quorate/serve.hpp>" "<quorate/serve_tls.hpp>" source "${source}")
string(REPLACE "serve<stock>" "serve<stock, quorate::with_tls>" source "${source}")
file(CONFIGURE OUTPUT stock_tls.cpp CONTENT "@source@" @ONLY)
quorate_program(stock_tls "${CMAKE_CURRENT_BINARY_DIR}/stock_tls.cpp" EXCLUDE_FROM_ALL WITHOUT_BASE
    LINK quorate::serve_tls)

if(SQLite3_FOUND AND NOT WIN32)
    quorate_program(sqlite programs/sqlite LINK quorate::serve SQLite3::SQLite3)
    quorate_program(sqlite_log sqlite_log/main.cpp sqlite_log/sqlite_db.cpp
        LINK quorate::service SQLite3::SQLite3)
else()
    message(STATUS "sqlite and sqlite_log need POSIX and SQLite 3.37 (libsqlite3-dev)")
endif()

if(QUORATE_ROCKSDB)
    quorate_program(large_store programs/large_store/server.cpp WITHOUT_BASE
        LINK quorate::serve_groups quorate_rocksdb)
    quorate_program(large_store_client programs/large_store/client.cpp LINK quorate::client)
endif()

add_subdirectory(notes EXCLUDE_FROM_ALL)

if(TARGET quorate_crypt)
    add_library(kv_engine STATIC programs/kv/engine.cpp)
    quorate_compile(kv_engine LINK quorate_node_service ${tls})
    target_compile_definitions(kv_engine PUBLIC QUORATE_SEPARATE_COMPILATION)
    quorate_program(kv programs/kv/main.cpp LINK kv_engine quorate_node_service ${tls})
    quorate_program(kv_ctl programs/kv_ctl LINK quoratectl_common ${tls})
    # Most of the work of a key-value server is small allocations. Redis uses this allocator, too.
    find_library(QUORATE_JEMALLOC NAMES jemalloc libjemalloc.so.2)
    if(QUORATE_JEMALLOC AND NOT QUORATE_SANITIZE)
        target_link_libraries(kv PRIVATE "${QUORATE_JEMALLOC}")
    endif()
    if(QUORATE_ROCKSDB)  # the same server, with its values in RocksDB
        quorate_program(kv_rocksdb programs/kv/main.cpp
            LINK kv_engine quorate_node_service ${tls} quorate_rocksdb)
    endif()
else()
    message(STATUS "kv and kv_ctl are not built: they need libxcrypt")
endif()

# The programs that tests take from an optimized build (QUORATE_SERVERS_FROM).
function(quorate_program_set name)
    add_custom_target(${name})
    foreach(program IN LISTS ARGN)
        if(TARGET ${program})
            add_dependencies(${name} ${program})
        endif()
    endforeach()
endfunction()
set(demo_servers quoratectl stock stock_client)
quorate_program_set(demo_servers ${demo_servers})
quorate_program_set(servers ${demo_servers} kv kv_client kv_ctl large_store shard_server sqlite)

# --- small programs -------------------------------------------------------------------------------
foreach(name backup billing grow member_file scores threads three_nodes)
    quorate_program(${name} ${name} LINK quorate::compiled)
endforeach()
quorate_program(counter counter WITHOUT_BASE LINK quorate::compiled)  # links as a user's does
quorate_program(live_counter live_counter LINK quorate::compiled quorate::service)
quorate_program(shards shards/shards.cpp LINK quorate::hosted)
quorate_program(shard_catalog shards/catalog.cpp LINK quorate::catalog)
quorate_program(own_quorum own_quorum)
quorate_program(own_rule own_rule EXCLUDE_FROM_ALL LINK quorate::rules)
if(LINUX)
    quorate_program(own_clock own_clock/main.cpp own_clock/raw_clock.cpp EXCLUDE_FROM_ALL)
    quorate_program(own_clock_check own_clock/check.cpp own_clock/raw_clock.cpp)
    quorate_program(own_transport own_transport EXCLUDE_FROM_ALL)
endif()
quorate_program(raw_cluster raw_cluster WITHOUT_BASE)
if(LINUX)
    quorate_program(raw_server raw_server WITHOUT_BASE)
    target_compile_options(raw_server PRIVATE -fno-exceptions -fno-rtti)
endif()
quorate_program(tls_cluster tls_cluster LINK OpenSSL::SSL)
add_subdirectory(grpc_cluster)
quorate_program(check_history tools/check_history)
quorate_program(conformance conformance OPTIMIZED)
quorate_program(simulate tools/simulate ${simulating} LINK quorate_sim)
quorate_program(own_machine own_machine ${simulating})
if(simulating)  # with the base, it compiles the engine itself
    target_link_libraries(own_machine PRIVATE quorate_sim)
endif()
