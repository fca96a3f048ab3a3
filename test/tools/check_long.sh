# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run: the parts of --long. A part is two functions. run_NAME builds what it needs
# and aims at 30 minutes on two cores; --list prints the comment on its first line. start_NAME runs
# in CI after its builds, and proves as much as seconds can: that the part's files compile, that its
# programs start, and that the pages and packages that it needs exist.

list_long_parts() {
    sed -n 's/^run_\(\w*\)() { # /\1 /p' "${BASH_SOURCE[0]}" |
        while read -r part text; do printf '%-17s%s\n' "$part" "$text"; done
}
mapfile -t long_parts < <(list_long_parts | cut -d' ' -f1)

long_part() {
    local began=$SECONDS failed_before=$failed passed_before=$passed result=passed
    say "long part $1"
    "run_$1"
    if [ "$passed" = "$passed_before" ]; then result=skipped; fi
    if [ "$failed" != "$failed_before" ]; then result=FAILED; fi
    remarks+=("long part $1: $result, $(((SECONDS - began + 59) / 60)) minutes")
}

# keeps_running SECONDS COMMAND...: it has not failed after so long.
keeps_running() { timeout "$@" || [ $? = 124 ]; }

demo=build/demo/bin
clang=build/clang/bin
long_seeds=${QUORATE_LONG_SEEDS:-20000}

seeds() { # seeds FIRST [WORD...]: half of the seeds, started by these words
    QUORATE_FIRST_SEED=$1 QUORATE_SEEDS=$((long_seeds / 2)) "${@:2}" $demo/simulation
}
fleets() { $demo/simulate --fleet --first "$1" --seeds $((long_seeds / 8)); }
catalogs() { # crashes the catalog's leader at every step
    QUORATE_LONG=1 QUORATE_FIRST_SEED=$1 QUORATE_SEEDS=$long_seeds $demo/simulation -t sim_catalog
}
start_simulation() { seeds 2001 keeps_running 2; }
run_simulation() { # simulates twenty times as many seeds, all different from those of CI
    built gcc-release simulate && check test/tools/traces.sh build/gcc-release/bin/simulate
    built demo simulation && check side_by_side seeds 2001 -- seeds $((2001 + long_seeds / 2))
    built demo simulation && check side_by_side catalogs 1000001 -- catalogs 2000001
    built demo cores && check env QUORATE_LONG=1 $demo/cores
    built demo simulate && check $demo/simulate --sessions --witnesses --first 2001 \
        --seeds $((long_seeds / 20))
    built demo simulate && check $demo/simulate --fleet --witnesses --first 1001 \
        --seeds $((long_seeds / 80))
    built demo simulate && check side_by_side fleets 1001 -- fleets $((1001 + long_seeds / 8))
}

scopes() { QUORATE_LONG=1 "${@:2}" $demo/exhaustive "--run_test=$1"; } # scopes FILTER [WORD...]
rivals='exhaustive_changes/of_two_changes*'                            # half of the time
start_exhaustive() { scopes "$rivals" keeps_running 1 && scopes "!$rivals" keeps_running 1; }
run_exhaustive() { # checks all interleavings within larger bounds
    built demo exhaustive && check side_by_side scopes "$rivals" -- scopes "!$rivals"
}

traces_of_cores() { follows_spec $demo/spec_cores "$1" 10000; } # traces_of_cores FIRST_SEED
traces_of_nodes() { follows_spec $demo/spec_nodes "$1" 500 {begin,confirm,release}_read; }
start_proof() { compiles clang spec_nodes; } # CI runs the proof once, and fewer traces of cores
run_proof() { # repeats the proof with other seeds and without each guard, and checks 21,000 traces
    local seed
    for seed in 1 2 3 4 5 6 7 8; do check test/spec/run --seed $seed; done
    check test/spec/run --without-each-guard --steps 2000000
    built demo spec_cores && check side_by_side traces_of_cores 1001 -- traces_of_cores 11001
    built demo spec_nodes && check side_by_side traces_of_nodes 1 -- traces_of_nodes 501
}

start_gcc() { configure gcc-release; } # CI has checked the programs and one suite
run_gcc() { # builds with g++ and runs what CI runs with clang, against servers built with -O3
    built gcc-release servers && built gcc quick rest && test_stages gcc quick rest
    if [ -e build/gcc/bin/kv_rocksdb ]; then built gcc-release kv_rocksdb; fi
}

start_sanitizers() { configure clang-asan-ubsan-all; } # CI builds its files, many sanitized
run_sanitizers() { # runs all tests and examples with ASan and UBSan
    built clang-asan-ubsan-all quick rest optimized && test_stages clang-asan-ubsan-all
}

start_bench() { # gofmt parses the files, and downloads nothing
    python3 -B test/bench/groups.py --help && test/bench/deadlines.py --help || return
    hash gofmt 2>/dev/null && { gofmt -d test/bench/dragonboat 2>&1 || :; } | grep . && return 1
    # shellcheck disable=SC2046  # names of targets
    compiles clang $(ninja -C build/clang -t targets all | grep -o '^bench_\w*')
}
run_bench() { # checks that the benchmarks build, and that deadlines meet their speed targets
    install_optional peers
    built gcc bench
    local etcd=$PWD/build/bench/etcd
    etcd_install "$etcd" || { skip etcd "micromamba cannot install it" && etcd=; }
    built demo bench_deadlines locks &&
        check test/bench/deadlines.py $demo ${etcd:+--etcd "$etcd/bin/etcd"}
}

start_fuzz() {
    local base=CMakeFiles/quorate_base.dir/cmake_pch.hxx.pch # it was built without the fuzzer
    flags="-O0 -fno-sanitize=fuzzer,fuzzer-no-link -include-pch $base" \
        compiles clang-asan-ubsan fuzz_{codec,core,host_log,json,recovery} &&
        compiles clang fuzz_record
}
run_fuzz() { # fuzzes each target for a minute, and checks that the corpora are current
    check test/fuzz/record --check
    built clang-asan-ubsan fuzz && check test/fuzz/run build/clang-asan-ubsan/bin 60
}

start_killers() { # CI has built its tests without the mutants, and run the killers that are scripts
    ninja -C build/mutants -t commands noticing >/dev/null && compiling clang++-16 -std=c++20 -w \
        -fsyntax-only -Ibuild/mutants/test/mutants/include -Itest -xc++ test/base_engines.hpp \
        -include quorate/service/client/outcome.hpp
}
run_killers() { # checks that a test detects each mutant
    built mutants noticing scripts && check test/mutants/run build/mutants --quick
}

start_mutants() { compiles mutants searching; }
run_mutants() { # checks that the simulator, exhaustive search and crash tests find known bugs
    built mutants searching && check build/mutants/bin/searching --run_test="mutants_and_*"
}

compare_with_redis() { # compare_with_redis SECONDS
    [ -e /usr/bin/redis-check-rdb ] || { echo "there is no Redis server" && return 77; }
    python3 test/servers/kv/compare_with_redis.py $demo/kv "$1"
}
start_servers() { # CI runs the short forms of the others
    $clang/process --list_content 2>&1 | grep redigo && compare_with_redis 1 &&
        packages_exist go devices
}
run_servers() { # tests with a Go client, Redis, Prometheus, a slow host and more file systems
    install_optional go devices
    built demo servers && built clang process node_tests faulty_system || return
    check process_test process_real_clients/redigo
    check compare_with_redis 120
    check with_prometheus test/servers/monitoring/run $demo --scrape
    check env QUORATE_SLOW_WRITES=6000 $clang/node_tests --run_test='node_real/a_slow_machine*'
    check test/servers/devices/run $demo/kv build/clang/test/libfaulty_system.so --long
}

start_clients() { $clang/client --list_content 2>&1 | grep counted_writes; } # CI runs fewer writes
run_clients() { # sends a million exactly-once writes while servers are killed, paused or cut off
    built demo servers && built clang client && check env QUORATE_CLIENT_WRITES=1000000 \
        $clang/client '--run_test=client_faults/counted_writes*'
}

start_groups() { # CI runs the other scripts with few groups
    test/servers/groups/levels.py --help && test/servers/groups/large_state.py --help &&
        compiles clang newer_shard_server
}
run_groups() { # writes to thousands of groups while their hosts are killed, drained or replaced
    built demo shard_server quoratectl && built clang group_server newer_shard_server || return
    check test/servers/groups/operation.py $demo/{shard_server,quoratectl} --groups 3000
    check test/servers/groups/faults.py $clang/group_server --groups 1000 --seconds 600
    check test/servers/groups/small_states.py $clang/group_server --groups 10000
    check test/servers/groups/large_state.py $demo/{shard_server,quoratectl}
    check test/servers/groups/levels.py $demo/shard_server $clang/newer_shard_server $demo/quoratectl
}

start_serve_groups() {
    test/servers/groups/disk_space.py --help && compiles clang serve_groups_sample separate_host_server
}
run_serve_groups() { # runs hosts with TLS and custom options, and measures their disk space
    built demo shard_server quoratectl && built clang inspect serve_groups_sample || return
    check test/servers/groups/served.py $demo/{shard_server,quoratectl} $clang/quorate_inspect \
        --sample $clang/serve_groups_sample
    check test/servers/groups/disk_space.py $demo/{shard_server,quoratectl}
    built clang separate_host_server && check $clang/separate_host_server
}

start_placement() { test/servers/groups/repair.py --help; } # CI runs it with 150 groups
run_placement() { # lets hosts repair 3,000 groups under load, and measures 100,000 idle ones
    local run=(test/servers/groups/repair.py "$demo/shard_server" "$demo/quoratectl" --stable-after 10)
    built demo shard_server quoratectl || return
    check "${run[@]}" --dead-after 300 --groups 3000
    check "${run[@]}" --dead-after 300 --groups 100000 --idle 120
}

start_large_groups() { test/servers/groups/large_store.py --help; } # CI runs it with 8 MiB
run_large_groups() { # serves, moves and restores 4 GiB on RocksDB; needs 25 GB of disk
    built demo large_store large_store_client quoratectl &&
        check test/servers/groups/large_store.py $demo/{large_store,large_store_client,quoratectl} \
            --mib 4096 --restore
}

start_database_faults() { test/servers/groups/database_faults.py --help; }
run_database_faults() { # cuts the power of hosts on RocksDB during writes and moves; needs root
    built demo large_store large_store_client quoratectl &&
        check test/servers/groups/database_faults.py $demo/{large_store,large_store_client,quoratectl}
}

start_locks() { compiles clang locks_guard; } # CI runs the short form
run_locks() { # measures when leases end, while leaders are killed and wall clocks jump
    built demo locks locks_elect && built clang locks_guard preloaded &&
        check test/servers/locks/run --long --guard $clang/locks_guard $demo/locks{,_elect} \
            build/clang/test/libpreloaded.so
}

start_witnesses() { # CI runs the short form
    clang++-16 -std=c++20 -fsyntax-only -Iinclude -DQUORATE_SEPARATE_{COMPILATION,SERVE,SERVICE} \
        test/servers/witness/leased_server.cpp
}
run_witnesses() { # measures the pauses, the throughput and the bytes of two servers and a witness
    built demo servers quorate_witness && built clang leased_server &&
        check test/servers/witness/run --long --leased-server $clang/leased_server \
            $demo/{quorate_witness,stock,stock_client,quoratectl,kv}
}

start_autopilot() { test/servers/autopilot/run --help; } # CI runs the short form
run_autopilot() { # wipes disks and kills servers under load, and measures the automatic repairs
    built demo servers quorate_witness &&
        check test/servers/autopilot/run --long $demo/{stock,kv,quorate_witness,quoratectl}
}

start_policies() {
    clang++-16 -std=c++20 -fsyntax-only -Iinclude -DOWN_POLICIES \
        -DQUORATE_SEPARATE_{COMPILATION,SERVE,SERVICE} test/servers/serve/sample.cpp
}
run_policies() { # builds and runs the service of doc/serve.md that has its own quorum policy
    built demo quoratectl && built clang serve_weighted &&
        check test/servers/serve/run --weighted $clang/serve_weighted $demo/quoratectl
}

start_upgrade() { test/released/upgrade --check; } # CI runs upgrade.py with the current stock
run_upgrade() { # performs a rolling upgrade from the released servers, under load
    built demo servers && check test/released/upgrade $demo || return
    local old=build/released/7400c5e0/bin seed # that script has built these programs
    [ -d $old ] && built clang stock2 upgrade_client || return 0
    for seed in 1 2 3; do
        check test/servers/upgrade/upgrade.py --seed $seed $old/stock $clang/stock2 $demo/quoratectl \
            $clang/upgrade_client $old/stock_client
    done
}

start_released() { test/released/programs --check; }
run_released() { # runs the examples, demos and tutorials of the releases with the current headers
    check test/released/programs
    built demo servers && built clang stock_tls live_counter &&
        check test/released/commands --all 7400c5e0 $demo/stock $clang/stock_tls \
            $demo/shard_server $clang/live_counter $demo/quoratectl
}

start_manual() { # the pages of the book are made, but Sphinx does not read them
    test/compile/tutorial/run --check && PYTHONPATH=doc/site python3 -B -c \
        'import pages, pathlib; pages.make(pathlib.Path("build/site/pages"))' && packages_exist book
}
run_manual() { # builds the manual, checks its links, and follows the tutorial to its end
    check side_by_side doc/build -- test/compile/tutorial/run
}

start_install() { # CI tests the quick methods, with a smaller program
    mkdir -p build/one_header && test/tools/amalgamate.py build/one_header/quorate.hpp &&
        clang++-16 -std=c++20 -fsyntax-only -Ibuild/one_header test/install/main.cpp &&
        grep -x '## One header' doc/vendoring.md && packages_exist ways
}
run_install() { # tries every method of doc/vendoring.md on a bare Debian
    check test/install/run "One header"
    check packages_install ways sqlite && check test/install/run --long
}

start_service() { test/servers/systemd/run --check; }
run_service() { # follows doc/running_under_systemd.md in three containers
    check packages_install ways service && built demo stock_tls quoratectl kv kv_ctl &&
        check test/servers/systemd/run $demo
}

start_headers() { python3 test/tools/headers.py --all --compiler true; }
run_headers() { # checks that each header compiles alone, and the budgets that CI skips
    check compiling python3 test/tools/headers.py --compiler clang++-16 --jobs "$jobs"
    check python3 test/tools/headers.py --all --compiler g++ --jobs "$jobs"
    check test/compile/budget/run --headers
    check test/compile/budget/run --programs
}

start_embedding() { bash -n test/compile/embedding/run; } # CI has run its short form
run_embedding() { # tries each group of compiler flags separately, with both compilers
    check side_by_side test/compile/embedding/run --long g++ -- test/compile/embedding/run --long clang++-16
}

install_newest() { # install_newest [OPTION]: 77 if they cannot be had
    [ -x "$newest/bin/g++" ] || micromamba create --yes --quiet --prefix "$newest" "$@" \
        --override-channels -c conda-forge gxx libboost-headers openssl libxcrypt || return 77
}
start_newest() { install_newest --dry-run >/dev/null; }
run_newest() { # runs all tests with the newest g++, Boost and OpenSSL of conda-forge
    check install_newest || return
    micromamba list --prefix "$newest" | grep -E '^ *(gxx|libboost-headers|openssl) '
    built newest quick rest optimized && test_stages newest
}

start_platform() {
    [ -x "build/platforms/$1/clang++" ] || return 77
    test/platforms/run --quick "$1"
}
test_platforms() { test/platforms/install || return 77; test/platforms/run "$@"; }
start_windows() { start_platform windows-x86_64; }
run_windows() { # builds programs for Windows, and runs them under Wine
    check test_platforms windows-x86_64
}
start_macos() { start_platform macos-arm64; }
run_macos() { # builds programs for macOS, without running them
    check test_platforms macos-arm64 macos-x86_64
}
start_arm64() { packages_exist others && compiles clang kill_leader; }
run_arm64() { # builds programs for Linux on arm64, and runs them under qemu
    check test_platforms linux-arm64
}

with_b2() { b2 -q -d1 "-j$jobs" toolset=gcc warnings-as-errors=on "$@"; }
start_b2_units() { with_b2 -n unit >/dev/null && with_b2 one_file; }
run_b2_units() { # builds the unit tests with B2, file by file, and runs them
    check with_b2 unit
}
start_b2_nodes() { with_b2 -n simulation node_tests net cores crash scripts >/dev/null; }
run_b2_nodes() { # does the same for the other tests
    check with_b2 simulation node_tests net cores crash scripts
}

start_json_schema() { compiles clang json_samples && test/servers/json_schema/run --check; }
run_json_schema() { # checks the generated schemas against from_json and to_json, with jsonschema
    built clang json_samples && check test/servers/json_schema/run $clang/json_samples
}

start_schemathesis() { compiles clang openapi_server && test/servers/openapi/run --check; }
run_schemathesis() { # validates the OpenAPI description, and tests real servers against it
    built clang openapi_server && check test/servers/openapi/run $clang/openapi_server
}

start_quoracle() { test/cli/quoracle/run $clang/quorum_lab programs 10; }
run_quoracle() { # compares strategies and searches with those of SciPy and quoracle
    built demo quorum_lab && check test/cli/quoracle/run $demo/quorum_lab
}
