# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# The tests of earlier releases, included by ../CMakeLists.txt. Paths are relative to test/.
if(NOT WIN32 AND NOT QUORATE_SANITIZE)
    foreach(page 2dab5b9/membership_howto 7067f30f/backup_howto 7067f30f/monitoring
            7067f30f/tls_howto)
        cmake_path(GET page FILENAME name)
        quorate_check(released_${name} 150 "${here}/released/commands" "${here}/released/${page}.md"
            <kv> <kv_ctl> <kv_client>)
    endforeach()
    quorate_check(released_pages 600 "${here}/released/commands" 7400c5e0
        <stock> <stock_tls> <shard_server> <live_counter> <quoratectl>)
    quorate_check(released_data 600 "${here}/released/stored.py"
        <stock> <shard_server> <quoratectl>)
endif()

# The examples of the first release compile and run unchanged.
function(released name says)
    quorate_program(released_${name} released/2dab5b9/${name}.cpp ${ARGN})
    target_compile_options(released_${name} PRIVATE -Wno-deprecated-declarations)
    quorate_check(released_${name} 60 <released_${name}> SAYS "${says}"
        ENVIRONMENT "TMPDIR=${CMAKE_CURRENT_BINARY_DIR}")
endfunction()
released(counter "read back: [0-9]+" LINK quorate::compiled)
released(grow "added 7: [^\n]*, now 12")
released(own_quorum "now 5")
