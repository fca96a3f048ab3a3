# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# Each folder is one program of the same name.
set(names backup billing check_history conformance counter grow inspect kv kv_client kv_ctl
    live_counter own_machine own_quorum quoratectl quorum_lab shards simulate threads
    three_nodes tls_cluster)
set(tools inspect quoratectl quorum_lab)
if(NOT QUORATE_BUILD_EXAMPLES)
    set(names ${tools})
endif()
if(WIN32)  # it uses the sockets and the terminal of POSIX
    list(REMOVE_ITEM names quoratectl)
endif()
if(QUORATE_SERVERS_FROM)
    list(REMOVE_ITEM names ${quorate_servers})
endif()
if(QUORATE_WITHOUT)
    list(REMOVE_ITEM names ${QUORATE_WITHOUT})
endif()
if(QUORATE_BUILD_EXAMPLES AND NOT TARGET quorate_crypt)
    message(STATUS "kv and kv_ctl are not built: they need libxcrypt")
    list(REMOVE_ITEM names kv kv_ctl)
endif()

# kv_rocksdb is the same server as kv with its values in RocksDB, and they share the engine. Ninja
# compiles in the order of the targets, so these large files come first.
if("kv" IN_LIST names)
    add_library(kv_engine OBJECT kv/engine.cpp)
    quorate_compile(kv_engine)
    quorate_calls_only(kv_engine quorate::service OpenSSL::SSL quorate_crypt)
    if(QUORATE_ROCKSDB)
        quorate_program(kv_rocksdb kv/main.cpp $<TARGET_OBJECTS:kv_engine>)
        quorate_calls_only(kv_rocksdb quorate_rocksdb quorate::service OpenSSL::SSL quorate_crypt)
    endif()
endif()

foreach(name IN LISTS names)
    file(GLOB sources CONFIGURE_DEPENDS ${name}/*.cpp)
    list(TRANSFORM sources REPLACE ".*/kv/engine\\.cpp$" "$<TARGET_OBJECTS:kv_engine>")
    list(FILTER sources EXCLUDE REGEX "/shards/server\\.cpp$")
    quorate_program(${name} ${sources})
endforeach()

# These have the default policies.
foreach(name backup billing counter grow live_counter threads three_nodes)
    if(TARGET ${name})
        quorate_calls_only(${name} quorate::compiled)
    endif()
endforeach()

if(TARGET shards)
    quorate_calls_only(shards quorate_hosted)
endif()

if(QUORATE_BUILD_EXAMPLES AND NOT QUORATE_SERVERS_FROM
        AND NOT "shard_server" IN_LIST QUORATE_WITHOUT)
    quorate_program(shard_server shards/server.cpp)
    quorate_calls_only(shard_server quorate_hosted quorate::service)
endif()

# This folder has a server and its clients.
if(QUORATE_BUILD_EXAMPLES AND NOT QUORATE_SERVERS_FROM AND NOT "stock" IN_LIST QUORATE_WITHOUT)
    quorate_program(stock stock/stock.cpp)
    quorate_calls_only(stock quorate::serve)
    quorate_program(stock_client stock/client.cpp)
endif()

# stock with the flags for TLS, built on request. Its source differs from stock.cpp in two places.
if(QUORATE_BUILD_EXAMPLES AND NOT QUORATE_SANITIZE AND NOT "stock" IN_LIST QUORATE_WITHOUT)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS stock/stock.cpp)
    file(READ stock/stock.cpp source)
    string(REPLACE "<quorate/serve.hpp>" "<quorate/serve_tls.hpp>" source "${source}")
    string(REPLACE "serve<stock>" "serve<stock, quorate::with_tls>" source "${source}")
    file(CONFIGURE OUTPUT stock_tls.cpp CONTENT "@source@" @ONLY)
    quorate_program(stock_tls EXCLUDE_FROM_ALL "${CMAKE_CURRENT_BINARY_DIR}/stock_tls.cpp")
    quorate_calls_only(stock_tls quorate::serve_tls)
endif()

if(TARGET stock AND NOT "sqlite" IN_LIST quorate_servers)
    message(STATUS "sqlite is not built: it needs POSIX and SQLite 3.37 (libsqlite3-dev)")
elseif(TARGET stock AND NOT "sqlite" IN_LIST QUORATE_WITHOUT)
    quorate_program(sqlite sqlite/main.cpp)
    quorate_calls_only(sqlite quorate::serve SQLite::SQLite3)
    # SQLite does the work, so more optimization would only cost compile time.
    target_compile_options(sqlite PRIVATE "$<$<CONFIG:Release,RelWithDebInfo>:-O1>")
endif()

if(TARGET live_counter)
    target_link_libraries(live_counter PRIVATE quorate::service)
endif()

# The commands that quoratectl and kv_ctl share. Both tools also use headers of kv_client.
add_library(quoratectl_common STATIC EXCLUDE_FROM_ALL quoratectl/common/commands.cpp)
quorate_compile(quoratectl_common)
target_include_directories(quoratectl_common PUBLIC "${CMAKE_CURRENT_SOURCE_DIR}")
if(TARGET kv_ctl)
    target_link_libraries(kv_ctl PRIVATE quoratectl_common)
endif()
if(TARGET quoratectl)  # of quorate::service it needs only Boost.JSON
    target_link_libraries(quoratectl PRIVATE
        quoratectl_common $<LINK_ONLY:quorate::service> OpenSSL::SSL)
endif()

foreach(name kv kv_client kv_ctl)
    if(TARGET ${name})
        target_link_libraries(${name} PRIVATE
            OpenSSL::SSL $<TARGET_NAME_IF_EXISTS:quorate_crypt>)
    endif()
endforeach()
if(TARGET tls_cluster)
    target_link_libraries(tls_cluster PRIVATE OpenSSL::SSL)
endif()

if(TARGET kv)  # kv_engine has the node
    quorate_calls_only(kv quorate::service)
endif()

# Redis uses this allocator, too. Most of the work of a key-value server is small allocations.
find_library(QUORATE_JEMALLOC NAMES jemalloc libjemalloc.so.2)
if(TARGET kv AND QUORATE_JEMALLOC AND QUORATE_SANITIZE STREQUAL "")
    target_link_libraries(kv PRIVATE "${QUORATE_JEMALLOC}")
endif()

# Optimized in full these would take half as long again to compile, and nobody waits for them.
set_source_files_properties(kv_client/main.cpp kv_ctl/main.cpp quoratectl/main.cpp
    quoratectl/common/commands.cpp shards/server.cpp stock/client.cpp PROPERTIES
    COMPILE_OPTIONS "$<$<CONFIG:Release,RelWithDebInfo>:-O1>")

# What the tests of whole processes start.
add_custom_target(servers)
foreach(name IN LISTS quorate_servers)
    if(TARGET ${name})
        add_dependencies(servers ${name})
    endif()
endforeach()

# These use the machine of kv.
foreach(name inspect simulate)
    if(TARGET ${name})
        target_include_directories(${name} PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
    endif()
endforeach()
if(TARGET inspect)
    set_target_properties(inspect PROPERTIES OUTPUT_NAME quorate_inspect)
    target_link_libraries(inspect PRIVATE $<LINK_ONLY:quorate::service>)  # for Boost.JSON
endif()

# The component `tools`. Unless they were asked for, they are installed only if they were built, so
# that the library can be installed without a build.
if(QUORATE_INSTALL AND (PROJECT_IS_TOP_LEVEL OR QUORATE_BUILD_TOOLS))
    set(if_built OPTIONAL)
    if(QUORATE_BUILD_TOOLS)
        set(if_built "")
    endif()
    foreach(name IN LISTS tools)
        if(TARGET ${name})
            install(TARGETS ${name} RUNTIME COMPONENT tools ${if_built})
        endif()
    endforeach()
    install(FILES ../LICENSE DESTINATION "${CMAKE_INSTALL_DOCDIR}" COMPONENT tools)
endif()

# These run seeds, and two of them simulate nodes.
if(TARGET conformance)
    quorate_optimized(conformance)
endif()
foreach(name simulate own_machine)
    if(TARGET ${name} AND NOT QUORATE_SANITIZE)  # CI sanitizes only one, so nothing would be shared
        quorate_optimized(${name})
        quorate_calls_only(${name} quorate_simulated)
    endif()
endforeach()
if(TARGET simulate AND NOT QUORATE_SANITIZE)
    target_link_libraries(simulate PRIVATE quorate_fleet)
endif()
