# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run: the parts of --long, in the order in which they run. A part is a heading and
# the steps below it, which share their builds. A step is a function run_NAME that builds what it
# needs. Its first line has an estimate of its minutes on two cores, and its text for --list. Only
# a part's sole step may have the part's name.
# shellcheck shell=bash disable=SC2154  # builds.sh sets the variables

demo=build/demo/bin
clang=build/clang/bin
bench=build/bench/bin
clang_stages=(quick rest rest_long)
all_stages=("${clang_stages[@]}" optimized optimized_long)

install_for_all_stages() {
    install_for_servers
    proxies_unpack || echo "nginx and HAProxy cannot be downloaded, so their test is skipped"
}

# === ci: every change

run_quick() { # 10: test/run
    tests
}
run_rest() { # 40: test/run --rest
    rest
}
run_demo() { # 1: example/demo
    check example/demo
}

# === starts: renames and moves

run_starts() { # 15: the other steps' files compile and their scripts start
    check_starts
}

# === manual: pages and public comments

run_manual() { # 20: builds the site, and follows the README, both tutorials and own_policies.md
    check packages_install book && check side_by_side doc/build -- test/compile/tutorial/run
}

# === headers: includes and templates

run_headers_alone() { # 15: each header compiles alone
    check compiling python3 test/tools/headers.py --compiler clang++-16 --jobs "$jobs"
    check compiling python3 test/tools/headers.py --all --compiler g++ --jobs "$jobs"
}
run_budgets() { # 5: the compile budget of a service's first build
    check test/compile/budget/run --programs
}

# === install: CMake, package managers and doc/vendoring.md

run_install_quick() { # 5: most methods with a small program, and their error messages
    check side_by_side test/install/run -- test/install/run "One header"
    check test/install/projects.py
}
run_install_bare() { # 30: every method on a bare Debian; needs root
    check packages_install ways && check test/install/run --bare
}
run_install_programs() { # 30: the single header, the tools, a service, other compilers
    check packages_install ways sqlite stores grpc notes &&
        check side_by_side compiling test/install/run --examples --tools -- \
            compiling test/install/run --compilers --serve
}

# === protocol: the core, the driver, stores and autopilots

long_seeds=${QUORATE_LONG_SEEDS:-20000}

run_searches() { # 10: the searches and simulated examples that CI leaves out
    tested demo optimized_long
}

seeds() { # seeds FIRST [WORD...]: half of the seeds, started by these words
    QUORATE_FIRST_SEED=$1 QUORATE_SEEDS=$((long_seeds / 2)) "${@:2}" $demo/simulation
}
run_simulation() { # 80: twenty times as many seeds, all different from those of CI
    built gcc-release simulate && check test/tools/traces.sh build/gcc-release/bin/simulate
    built demo simulation simulate leased_fallbacks || return
    check side_by_side seeds 2001 -- seeds $((2001 + long_seeds / 2))
    check side_by_side $demo/simulate --sessions --witnesses --first 2001 \
        --seeds $((long_seeds / 20)) -- \
        env QUORATE_FIRST_SEED=2001 QUORATE_SEEDS=$((long_seeds / 2)) $demo/leased_fallbacks
}

fleets() { $demo/simulate --fleet --first "$1" --seeds $((long_seeds / 8)); }
catalogs() { # crashes the catalog's leader at every step
    QUORATE_LONG=1 QUORATE_FIRST_SEED=$1 QUORATE_SEEDS=$long_seeds $demo/simulation -t sim_catalog
}
run_simulated_hosts() { # 30: more seeds of hosts and the catalog
    built demo simulation simulate || return
    check side_by_side catalogs 1000001 -- catalogs 2000001
    check side_by_side $demo/simulate --fleet --witnesses --first 1001 \
        --seeds $((long_seeds / 80)) -- \
        env QUORATE_FIRST_SEED=5 QUORATE_SEEDS=$((5 * long_seeds)) $demo/simulation \
        -t sim_catalog_space
    check side_by_side fleets 1001 -- fleets $((1001 + long_seeds / 8))
}

settings() { # settings FIRST: half of the 32
    QUORATE_LONG=1 QUORATE_FIRST_SEED=$1 QUORATE_SEEDS=16 $demo/simulation \
        -t 'sim_existing_stores/*every_step'
}
run_every_step() { # 20: crashes at every step of an import or load, and each tolerated failure
    built demo simulation cores || return
    check side_by_side settings 1 -- settings 17
    check env QUORATE_LONG=1 $demo/cores
}

scopes() { QUORATE_LONG=1 "${@:2}" $demo/exhaustive "--run_test=$1"; } # scopes FILTER [WORD...]
# This one test takes about 40% of the time.
rivals=exhaustive_changes/of_two_changes_that_must_not_both_succeed_one_does_not_with_distinct_terms
run_exhaustive() { # 80: all interleavings within larger bounds
    built demo exhaustive && check side_by_side scopes "$rivals" -- scopes "!$rivals"
}

traces_of_cores() { follows_spec $demo/spec_cores "$1" 10000; } # traces_of_cores FIRST_SEED
traces_of_nodes() { # traces_of_nodes FIRST_SEED
    follows_spec $demo/spec_nodes "$1" 500 {begin,index,confirm,release}_read order_fallback \
        end_order
}
run_proof() { # 45: the proof with other seeds and without each guard, and 27,000 traces
    local seed
    for seed in 1 2 3 4 5 6 7 8; do check test/spec/run --seed $seed; done
    check test/spec/run --without-each-guard --steps 2000000
    built demo spec_cores && check side_by_side traces_of_cores 1001 -- traces_of_cores 11001
    built demo spec_nodes && check side_by_side traces_of_nodes 1 -- traces_of_nodes 501
}

raw_seeds() { QUORATE_FIRST_SEED=$1 QUORATE_SEEDS=$((long_seeds / 2)) $demo/raw_runs; }
raw_traces() { # raw_traces FIRST_SEED
    follows_spec $demo/raw_runs "$1" 1000 {begin,index,confirm,release}_read lose_entries \
        report_loss end_repair order_fallback end_order
}
run_raw_nodes() { # 10: raw nodes with 20,000 seeds, and the traces of 2,000 more
    built demo raw_runs || return
    check side_by_side raw_seeds 3001 -- raw_seeds $((3001 + long_seeds / 2))
    check side_by_side raw_traces 1001 -- raw_traces 2001
}

# === servers: services, clients, tools and examples

with_prometheus() { # with_prometheus COMMAND...
    prometheus_unpack || { echo "Prometheus cannot be downloaded" && return 77; }
    "$@"
}
run_server_tests() { # 25: the tests of kv, and those of servers and hosts that CI leaves out
    install_for_all_stages
    built demo servers && tested clang rest_long
}
run_operations() { # 5: metrics and alerts, the status page, and the files for Docker and Kubernetes
    install_optional browser python
    check test/servers/deployment/validate
    built demo servers && built clang live_counter || return
    check with_prometheus test/servers/monitoring/run $demo
    check with_prometheus test/servers/monitoring/run $demo --scrape
    check test/servers/status_page/run $clang/live_counter $demo/stock
}

compare_with_redis() { # compare_with_redis KV SECONDS
    [ -e /usr/bin/redis-check-rdb ] || { echo "there is no Redis server" && return 77; }
    python3 test/servers/kv/compare_with_redis.py "$@"
}
run_kv() { # 15: a Go client, Redis, slow links, a slow host and more file systems
    install_optional go devices python redis
    built demo kv kv_client kv_ctl stock && built clang process node_tests faulty_system || return
    check process_test process_real_clients/redigo
    check process_test process_slow_links
    check compare_with_redis $demo/kv 120
    check env QUORATE_SLOW_WRITES=6000 $clang/node_tests --run_test='node_real/a_slow_machine*'
    check test/servers/devices/run $demo/stock build/clang/test/libfaulty_system.so --long
}
run_clients() { # 5: a million exactly-once writes while servers are killed or cut off
    built demo demo_servers && built clang client && check env QUORATE_CLIENT_WRITES=1000000 \
        $clang/client '--run_test=client_faults/counted_writes*'
}
run_locks() { # 10: when leases end, while leaders are killed and wall clocks jump
    built demo locks locks_elect && built clang locks_guard preloaded &&
        check test/servers/locks/run --long --guard $clang/locks_guard $demo/locks{,_elect} \
            build/clang/test/libpreloaded.so
}
run_witnesses() { # 10: pauses, throughput and bytes of two servers and a witness
    built demo demo_servers stock_tls quorate_witness kv && built clang leased_server &&
        check test/servers/witness/run --long --leased-server $clang/leased_server \
            --kv $demo/kv $demo/{quorate_witness,stock,stock_tls,stock_client,quoratectl}
}
run_autopilot() { # 15: automatic repairs of wiped disks and dead servers under load
    built demo demo_servers stock_tls quorate_witness kv &&
        check test/servers/autopilot/run --long --kv $demo/kv \
            $demo/{stock,stock_tls,quorate_witness,quoratectl}
}
run_notes() { # 5: a program with its own data and store is imported, killed, wiped and restored
    check packages_install notes && built demo notes quoratectl &&
        check test/servers/notes/run $demo/{notes_after,quoratectl}
}
run_policies() { # 2: the service of doc/serve.md that has its own quorum policy
    built demo quoratectl && built clang serve_weighted &&
        check test/servers/serve/run --weighted $clang/serve_weighted $demo/quoratectl
}
run_grpc() { # 3: the example whose nodes communicate through gRPC servers
    check packages_install grpc && built clang grpc_cluster && check timeout 120 $clang/grpc_cluster
}
run_service() { # 15: doc/deployment.md in three containers; needs root
    check packages_install ways service && built demo stock_tls quoratectl &&
        check test/servers/systemd/run $demo
}
run_json_schema() { # 2: the generated schemas against from_json and to_json
    built clang json_samples && check test/servers/json_schema/run $clang/json_samples
}
run_schemathesis() { # 5: real servers against their OpenAPI description
    built clang openapi_server && check test/servers/openapi/run $clang/openapi_server
}
run_quoracle() { # 5: quorum_lab against SciPy and quoracle
    built demo quorum_lab && check test/cli/quoracle/run $demo/quorum_lab
}

# === hosts: many groups and the catalog (also run server_tests)

groups=test/servers/groups

run_groups() { # 25: thousands of groups while their hosts are killed or drained
    built demo shard_server quoratectl && built clang group_server newer_shard_server || return
    check $groups/operation.py $demo/{shard_server,quoratectl} --groups 3000
    check $groups/faults.py $clang/group_server --groups 1000 --seconds 600
    check $groups/small_states.py $clang/group_server --groups 10000
    check $groups/large_state.py $demo/{shard_server,quoratectl}
    check $groups/levels.py $demo/shard_server $clang/newer_shard_server $demo/quoratectl
}
run_serve_groups() { # 5: hosts with TLS and custom options, and their disk space
    built demo shard_server quoratectl && built clang inspect serve_groups_sample || return
    check $groups/served.py $demo/{shard_server,quoratectl} $clang/quorate_inspect \
        --sample $clang/serve_groups_sample
    check $groups/disk_space.py $demo/{shard_server,quoratectl}
    built clang separate_host_server && check $clang/separate_host_server
}
run_placement() { # 20: the repair of 3,000 groups under load, and 100,000 idle ones
    local run=("$groups/repair.py" "$demo/shard_server" "$demo/quoratectl" --stable-after 10)
    built demo shard_server quoratectl || return
    check "${run[@]}" --dead-after 300 --groups 3000
    check "${run[@]}" --dead-after 300 --groups 100000 --idle 120
}

with_large_store() { # with_large_store SCRIPT [OPTION...]
    check packages_install stores && built demo large_store large_store_client quoratectl &&
        check "$groups/$1" $demo/{large_store,large_store_client,quoratectl} "${@:2}"
}
run_threads() { # 25: placement, backups, restores, databases and TLS with --threads 2
    built demo shard_server quoratectl && built clang inspect group_client serve_groups_sample ||
        return
    check $groups/threads.py $demo/{shard_server,quoratectl} --sample $clang/serve_groups_sample
    local -x QUORATE_SERVER_THREADS=2
    local script
    for script in restores recovery operation repair; do
        check "$groups/$script.py" $demo/{shard_server,quoratectl}
    done
    check $groups/catalog.py $demo/{shard_server,quoratectl} $clang/group_client
    check $groups/served.py $demo/{shard_server,quoratectl} $clang/quorate_inspect
    with_large_store large_store.py --restore
}
run_threads_tsan() { # 10: hosts with several threads under TSan
    built demo quoratectl && built clang-node-tsan shard_server &&
        check "${fixed_addresses[@]}" $groups/threads.py build/clang-node-tsan/bin/shard_server \
            $demo/quoratectl
}
run_large_groups() { # 30: serves, moves and restores 4 GiB on RocksDB; needs 25 GB of disk
    with_large_store large_store.py --mib 4096 --restore
}
run_database_faults() { # 10: power cuts of hosts on RocksDB; needs root
    with_large_store database_faults.py
}
run_small_disks() { # 5: a dead host's replicas do not fit until a host is added; needs root
    with_large_store small_disks.py
}

# === releases: formats, messages and public names

run_upgrade() { # 30: upgrades from the released servers, under load and after a full stop
    check packages_install redis || return
    built demo servers quorate_witness && built clang own_type_server rule_server &&
        check test/released/upgrade $demo $clang || return
    check env QUORATE_SERVER_THREADS=2 test/released/upgrade $demo --only hosts_with_catalog
    local old=build/released/fb26f50a/build/demo/bin seed # that script has built these programs
    built clang stock2 upgrade_client || return
    for seed in 1 2 3; do
        check test/servers/upgrade/upgrade.py --seed $seed $old/stock $clang/stock2 \
            $demo/quoratectl $clang/upgrade_client $old/stock_client
    done
    built clang locks_elect preloaded &&
        check test/servers/locks/run --only queue_is_fair $old/locks $clang/locks_elect \
            build/clang/test/libpreloaded.so
}
run_stored_structs() { # 10: upgrades of services that keep structs of the library
    built demo quoratectl && built clang registry || return
    check test/released/structs.py roll $clang/registry $demo/quoratectl fb26f50a
    check test/released/structs.py open today-as-0.3 $demo/quoratectl
    check test/released/structs.py roll today-as-0.3 $demo/quoratectl fb26f50a-as-0.3
}
run_released() { # 50: the released programs and commands with the current headers and tools
    install_for_all_stages
    install_optional grpc notes
    check test/released/programs
    check test/install/run --released
    local released=(build/released/*-upgraded/build/demo/bin/*) # `programs` has built these
    built demo quoratectl && built clang quorate_witness quorum_lab &&
        check test/released/commands --all "${released[@]}" $demo/quoratectl \
            $clang/{quorate_witness,quorum_lab}
}

# === sanitizers: lifetimes, threads and decoders

run_asan() { # 60: all tests and examples with ASan and UBSan
    install_for_all_stages
    tested clang-asan-ubsan "${all_stages[@]}"
}
run_tsan() { # 10: all tests that have threads with TSan
    tested clang-tsan "${all_stages[@]}"
}
run_fuzz() { # 15: fuzzes each target for a minute, and checks the corpora
    check test/fuzz/record --check
    built clang-asan-ubsan fuzz && check test/fuzz/run build/clang-asan-ubsan/bin 60
}

# === mutants: safety rules, and the tests that guard them

run_core_mutants() { # 2: the scripts and the specification detect the core's mutants
    built mutants scripts spec_cores || return
    check test/mutants/run build/mutants --scripts
    check python3 -B test/spec/mutants.py build/mutants/bin/spec_cores
}
run_killers() { # 30: a test detects each mutant
    built mutants noticing scripts && check test/mutants/run build/mutants --quick
}
run_mutant_searches() { # 10: the simulator, the searches and the crash tests find known bugs
    built mutants searching && check build/mutants/bin/searching --run_test="mutants_and_*"
}

# === compilers: new language features, warnings and compiler flags

run_diagnostics() { # 2: both compilers refuse misuse, and compile coroutines correctly
    check compiling python3 test/tools/must_not_compile.py g++ clang++-16
    check "${fixed_addresses[@]}" test/compile/coroutines/run g++ clang++-16
}
run_gcc() { # 60: clang's tests built with g++, against servers built with -O3
    install_for_all_stages
    built gcc-release servers && tested gcc "${clang_stages[@]}"
    if [ -e build/gcc/bin/kv_rocksdb ]; then built gcc-release kv_rocksdb; fi
}
run_embedding() { # 30: each group of compiler flags separately, with both compilers
    local run=(test/compile/embedding/run --long)
    check side_by_side "${run[@]}" g++ -- "${run[@]}" clang++-16
}

install_newest() { # install_newest [OPTION]: 77 if they cannot be had
    [ -x "$newest/bin/g++" ] || micromamba create --yes --quiet --prefix "$newest" "$@" \
        --override-channels -c conda-forge gxx libboost-headers openssl libxcrypt libsqlite ||
        return 77
}
run_newest() { # 90: all tests with the newest g++, Boost and OpenSSL of conda-forge
    check install_newest || return
    install_for_all_stages
    micromamba list --prefix "$newest" | grep -E '^ *(gxx|libboost-headers|openssl) '
    tested newest "${all_stages[@]}"
}

# === b2: the Jamfile, and the includes of test files

with_b2() { compiling b2 -d1 "-j$jobs" toolset=gcc warnings-as-errors=on "$@"; }
run_b2_units() { # 40: builds the unit tests file by file, and runs them
    check with_b2 unit
}
run_b2_nodes() { # 60: the same for the other tests
    check with_b2 simulation node_tests net cores crash scripts
}

# === platforms: files, sockets and other calls of the system

test_platforms() { test/platforms/install || return 77; test/platforms/run "$@"; }
run_windows() { # 30: builds programs for Windows, and runs them under Wine
    check test_platforms windows-x86_64
}
run_macos() { # 30: builds programs for macOS, without running them
    check test_platforms macos-arm64 macos-x86_64
}
run_arm64() { # 40: builds programs for Linux on arm64, and runs them under qemu
    check test_platforms linux-arm64
}

# === raw_speed: the speed of raw_node

run_raw_speed() { # 10: its rate relative to raft-rs has not fallen; needs Go and Cargo
    check packages_install protoc && built bench bench_raw_node &&
        check test/bench/raw_node.py $bench/bench_raw_node
}

# === bench: speed

run_bench() { # 55: the benchmarks build, and services have not become slower
    install_optional peers
    built bench bench stock locks shard_server quoratectl || return
    check test/bench/deadlines.py $bench
    local etcd=$PWD/build/bench/etcd script
    etcd_install "$etcd" || { skip etcd "its build needs Go 1.21 or later" && etcd=; }
    for script in watches lock_services long_links; do
        check test/bench/$script.py $bench ${etcd:+--etcd "$etcd/bin/etcd"}
    done
    check test/bench/large.py $bench
    check packages_install stores && check test/bench/rocksdb_log.py $bench
    # The import is last, because deleting its 12 GiB stalls later syncs.
    check packages_install notes && built bench notes && check test/bench/importing.py $bench
}
