# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# The tests of earlier releases, included by ../CMakeLists.txt. Paths are relative to test/.
if(NOT WIN32 AND NOT QUORATE_SANITIZE)
    quorate_check(released_steps 60 "${here}/released/steps.py")
    quorate_check(released_names 120 "${here}/released/shown.py")
    quorate_check(released_programs 900 "${here}/released/programs" changed "${CMAKE_CXX_COMPILER}")
    quorate_check(released_pages 600 "${here}/released/commands"
        <stock> <stock2> <stock_tls> <stock_client> <shard_server> <live_counter> <locks>
        <locks_elect> <quorate_witness> <quoratectl> <raw_cluster> <raw_server>)
    quorate_check(released_data 600 "${here}/released/stored.py"
        <stock2> <locks> <shard_server> <quoratectl>)
    if(LINUX)  # for raw_server
        quorate_program(file_store released/file_store.cpp LINK quorate::serve)
        quorate_check(released_data_formats 600 "${here}/released/stored.py"
            <stock> <quorate_witness> <rule_server> <raw_server> <file_store> <quoratectl>)
    endif()
    quorate_check(released_data_large 600 "${here}/released/stored.py"
        <large_store> <quoratectl>)
    quorate_program(rule_nodes released/rule_nodes.cpp EXCLUDE_FROM_ALL)
    quorate_check(released_data_rules 300 LONG "${here}/released/stored.py"
        <own_type_server> <rule_nodes> <quoratectl>)
    foreach(name data data_formats data_large data_rules)
        if(TEST released_${name})  # the stored clusters have fixed peer addresses
            set_tests_properties(released_${name} PROPERTIES RESOURCE_LOCK ports)
        endif()
    endforeach()
    quorate_program(registry released/registry.cpp LINK quorate::serve)
    quorate_check(released_structs 300 "${here}/released/structs.py" open <registry> <quoratectl>)
    set(archive "${here}/data/released/fb26f50a/refusals.tar.xz")
    set(recorded "${CMAKE_CURRENT_BINARY_DIR}/recorded_refusals")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${archive}")
    file(REMOVE_RECURSE "${recorded}")
    file(ARCHIVE_EXTRACT INPUT "${archive}" DESTINATION "${recorded}")
    quorate_suite(released_refusals 300 released/refusals/advice.cpp LINK quorate::compiled)
    target_compile_definitions(released_refusals PRIVATE "QUORATE_RECORDED_DIR=\"${recorded}\"")
    if(QUORATE_ROCKSDB)
        quorate_check(released_rocksdb_log 900 LONG "${here}/released/rocksdb_log.py"
            "${CMAKE_CXX_COMPILER}" "${QUORATE_ROCKSDB}")
    endif()
    quorate_check(released_version 60 "${here}/released/version")

    quorate_check(released_comparison 60 "${here}/released/surface/facts_test.py")
    quorate_check(released_surface 600 "${here}/released/surface/check.py" <stock> <stock_tls>
        <locks> <shard_server> <quorate_witness> <quoratectl> <inspect>)
    quorate_check(released_routes 600 "${here}/released/routes.py"
        <stock> <quorate_witness> <shard_server>)
    quorate_check(released_surface_kv 300 LONG "${here}/released/surface/check.py"
        <kv> <kv_ctl> <kv_client>)
    quorate_check(released_surface_others 60 LONG "${here}/released/surface/check.py"
        <large_store> <sqlite> <quorum_lab>)
    if(CMAKE_SIZEOF_VOID_P EQUAL 8)  # some of the structs contain a std::size_t
        quorate_program(released_encodings released/surface/encodings.cpp LINK OpenSSL::SSL)
        target_compile_options(released_encodings PRIVATE -Wno-deprecated-declarations)
        quorate_check(released_encodings 60 "${here}/released/surface/check.py"
            <released_encodings>)
    endif()
endif()
