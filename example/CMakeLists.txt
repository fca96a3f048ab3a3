# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# Each folder is one program of the same name.
set(names backup billing check_history conformance counter grow inspect kv kv_client kv_ctl
    live_counter own_machine own_quorum quorum_lab simulate three_nodes tls_cluster)
if(QUORATE_SERVERS_FROM)
    list(REMOVE_ITEM names ${quorate_servers})
endif()
if(QUORATE_WITHOUT)
    list(REMOVE_ITEM names ${QUORATE_WITHOUT})
endif()
if(NOT TARGET quorate_crypt)
    message(STATUS "kv and kv_ctl are not built: they need libxcrypt")
    list(REMOVE_ITEM names kv kv_ctl)
endif()
foreach(name IN LISTS names)
    file(GLOB sources CONFIGURE_DEPENDS ${name}/*.cpp)
    quorate_program(${name} ${sources})
endforeach()

# These have the default policies.
foreach(name backup billing counter grow live_counter three_nodes)
    if(TARGET ${name})
        quorate_calls_only(${name} quorate::compiled)
    endif()
endforeach()

if(TARGET live_counter)
    target_link_libraries(live_counter PRIVATE quorate::service)
endif()

# kv_ctl uses the words of kv and the connection of kv_client.
if(TARGET kv_ctl)
    target_include_directories(kv_ctl PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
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

if(TARGET kv)  # its engine.cpp has the node
    quorate_calls_only(kv quorate::service)
endif()

# Redis uses this allocator, too. Most of the work of a key-value server is small allocations.
find_library(QUORATE_JEMALLOC NAMES jemalloc libjemalloc.so.2)
if(TARGET kv AND QUORATE_JEMALLOC AND QUORATE_SANITIZE STREQUAL "")
    target_link_libraries(kv PRIVATE "${QUORATE_JEMALLOC}")
endif()

# Optimized in full these would take half as long again to compile, and nobody waits for them.
set_source_files_properties(kv_client/main.cpp kv_ctl/main.cpp PROPERTIES
    COMPILE_OPTIONS "$<$<CONFIG:Release,RelWithDebInfo>:-O1>")

# The same server with its values in RocksDB. What does not depend on that is compiled once.
if(TARGET kv AND QUORATE_ROCKSDB)
    quorate_program(kv_rocksdb kv/main.cpp
        $<FILTER:$<TARGET_OBJECTS:kv>,INCLUDE,engine>)
    quorate_calls_only(kv_rocksdb quorate_rocksdb quorate::service_tls quorate_crypt)
endif()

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
