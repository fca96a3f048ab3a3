# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

find_program(QUORATE_PROTOC protoc)
find_library(QUORATE_PROTOBUF protobuf)
find_library(QUORATE_UV uv)
if(WIN32 OR NOT (QUORATE_PROTOC AND QUORATE_PROTOBUF AND QUORATE_UV AND QUORATE_ROCKSDB))
    message(STATUS "notes is not built: it needs POSIX, libuv, protobuf and RocksDB")
    return()
endif()
set(CMAKE_CXX_STANDARD 17)
include(CheckIncludeFileCXX)
check_include_file_cxx(rocksdb/db.h QUORATE_ROCKSDB_ALLOWS_CXX17)
if(NOT QUORATE_ROCKSDB_ALLOWS_CXX17)  # the headers of RocksDB 11 need C++20
    set(CMAKE_CXX_STANDARD 20)
endif()

add_custom_command(OUTPUT notes.pb.cc notes.pb.h settings.pb.cc settings.pb.h
    COMMAND "${QUORATE_PROTOC}" "-I${CMAKE_CURRENT_SOURCE_DIR}" --cpp_out=.
        notes.proto settings.proto
    DEPENDS notes.proto settings.proto VERBATIM)
add_library(notes_server STATIC server.cpp notes.pb.cc settings.pb.cc)
target_include_directories(notes_server SYSTEM PUBLIC "${CMAKE_CURRENT_BINARY_DIR}")
target_link_libraries(notes_server PUBLIC
    "${QUORATE_PROTOBUF}" "${QUORATE_UV}" "${QUORATE_ROCKSDB}")
set_source_files_properties(server.cpp before.cpp after.cpp PROPERTIES
    COMPILE_OPTIONS "$<TARGET_PROPERTY:quorate_flags,INTERFACE_COMPILE_OPTIONS>")

add_link_options("$<TARGET_PROPERTY:quorate_flags,INTERFACE_LINK_OPTIONS>")
add_executable(notes_before before.cpp)
target_link_libraries(notes_before PRIVATE notes_server)

# This library links quorate privately, so only its one file becomes C++20.
add_library(notes_replication STATIC replication.cpp)
quorate_compile(notes_replication WITHOUT_BASE LINK notes_server quorate::compiled quorate::service)
add_executable(notes_after after.cpp)
target_link_libraries(notes_after PRIVATE notes_replication notes_server)

add_custom_target(notes DEPENDS notes_before notes_after)
