# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# These are Debian's shared libraries. pkg-config takes seconds for each query about gRPC.
find_program(QUORATE_PROTOC protoc)
find_program(QUORATE_GRPC_PLUGIN grpc_cpp_plugin)
set(libraries "")
foreach(name grpc++ grpc gpr absl_synchronization protobuf)
    find_library(QUORATE_LIBRARY_${name} ${name})
    list(APPEND libraries "${QUORATE_LIBRARY_${name}}")
endforeach()
if(WIN32 OR NOT QUORATE_PROTOC OR NOT QUORATE_GRPC_PLUGIN OR libraries MATCHES "NOTFOUND")
    message(STATUS "grpc_cluster is not built: it needs POSIX and gRPC (doc/own_policies.md)")
    return()
endif()

add_custom_command(OUTPUT services.pb.cc services.pb.h services.grpc.pb.cc services.grpc.pb.h
    COMMAND "${QUORATE_PROTOC}" "-I${CMAKE_CURRENT_SOURCE_DIR}" --cpp_out=. --grpc_out=.
        "--plugin=protoc-gen-grpc=${QUORATE_GRPC_PLUGIN}" services.proto
    DEPENDS services.proto VERBATIM)
add_library(grpc_cluster_services STATIC EXCLUDE_FROM_ALL services.pb.cc services.grpc.pb.cc)
target_include_directories(grpc_cluster_services SYSTEM PUBLIC "${CMAKE_CURRENT_BINARY_DIR}")
target_link_libraries(grpc_cluster_services PUBLIC ${libraries})
quorate_program(grpc_cluster main.cpp EXCLUDE_FROM_ALL WITHOUT_BASE LINK grpc_cluster_services)
