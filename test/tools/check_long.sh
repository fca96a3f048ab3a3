# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run: the parts of --long. A part has a line in this table and two functions:
# run_NAME builds what it needs and aims at 30 minutes on two cores; start_NAME runs in CI after its
# builds, and proves as much as seconds can: that the part's files compile, that its programs start,
# and that the pages and packages that it needs exist.

long_table="\
simulation    simulates twenty times as many seeds, all different from those of CI
exhaustive    checks all interleavings within larger bounds
gcc           builds with g++ and runs what CI runs with clang, against servers built with -O3
sanitizers    runs all tests and examples with ASan and UBSan
bench         checks that the benchmarks build
fuzz          fuzzes each target for a minute, and checks that the corpora are current
killers       checks that a test detects each mutant
mutants       checks that the simulator, exhaustive search and crash tests find known bugs unaided
servers       tests with a Go client, Redis, Prometheus, a slow host and more file systems
clients       sends a million exactly-once writes while servers are killed, paused or disconnected
groups        writes to thousands of groups while their hosts are killed, drained or replaced
policies      builds and runs the service of doc/serve.md that has its own quorum policy
upgrade       performs a rolling upgrade from the released servers, under load
released      runs the examples, demos and tutorials of the releases with the current headers
manual        builds the manual, and follows the tutorial to its end
install       tries every method of doc/vendoring.md on a bare Debian
service       follows doc/running_under_systemd.md in three containers
headers       checks that each header compiles alone and within its budget
embedding     tries each group of compiler flags separately, with both compilers
newest        runs all tests with the newest g++, Boost and OpenSSL of conda-forge
windows       builds programs for Windows, and runs them under Wine
macos         builds programs for macOS, without running them
arm64         builds programs for Linux on arm64, and runs them under qemu
b2_units      builds the unit tests with B2, file by file, and runs them
b2_nodes      does the same for the other tests
json_schema   checks the generated schemas against from_json and to_json, with Python's jsonschema
schemathesis  validates the OpenAPI description, and tests real servers against it
quoracle      compares strategies and searches with those of SciPy and quoracle"
mapfile -t long_parts < <(cut -d' ' -f1 <<<"$long_table")

list_long_parts() { echo "$long_table"; }
is_long_part() { [[ " ${long_parts[*]} " = *" $1 "* && $1 != *' '* ]]; }

run_long_part() {
    local began=$SECONDS failed_before=$failed passed_before=$passed result=passed
    say "long part $1"
    packages_install build demo all || exit 1
    "run_$1"
    if [ "$passed" = "$passed_before" ]; then result=skipped; fi
    if [ "$failed" != "$failed_before" ]; then result=FAILED; fi
    remarks+=("long part $1: $result, $(((SECONDS - began + 59) / 60)) minutes")
}

start_long_parts() {
    local part
    if ! test/platforms/install --compilers; then skip platforms "ziglang cannot be installed"; fi
    for part in "${long_parts[@]}"; do later "long part $part: it starts" "start_$part"; done
    begin
    finish
}

# keeps_running SECONDS COMMAND...: it has not failed after so long.
keeps_running() {
    timeout "$@" || [ $? = 124 ]
}

# side_by_side COMMAND... -- COMMAND...: both at once; fails if one of them does.
side_by_side() {
    local first=()
    while [ "$1" != -- ]; do first+=("$1") && shift; done
    "${first[@]}" &
    local other=$! status=0
    "${@:2}" || status=1
    wait "$other" && return "$status"
}

boost_test=(--report_level=short --color_output=no)
long_seeds=${QUORATE_LONG_SEEDS:-20000}
seeds() { # seeds FIRST [WORD...]: half of the seeds, started by these words
    QUORATE_FIRST_SEED=$1 QUORATE_SEEDS=$((long_seeds / 2)) "${@:2}" build/demo/bin/simulation \
        "${boost_test[@]}"
}
fleets() { build/demo/bin/simulate --fleet --first "$1" --seeds $((long_seeds / 8)); }
start_simulation() { seeds 2001 keeps_running 2; }
run_simulation() {
    built gcc-release simulate && check "traces: a seed means the same without assertions" \
        test/tools/traces.sh build/gcc-release/bin/simulate
    built demo simulation && check "simulation: $long_seeds more seeds" \
        side_by_side seeds 2001 -- seeds $((2001 + long_seeds / 2))
    built demo simulate && check "simulation: $((long_seeds / 4)) fleets" \
        side_by_side fleets 1001 -- fleets $((1001 + long_seeds / 8))
}

long_scopes() { # long_scopes FILTER [WORD...]: these test cases, started by these words
    QUORATE_LONG=1 "${@:2}" build/demo/bin/exhaustive "--run_test=$1" "${boost_test[@]}"
}
rivals='exhaustive_changes/of_two_changes*' # half of the time
start_exhaustive() {
    long_scopes "$rivals" keeps_running 1 && long_scopes "!$rivals" keeps_running 1
}
run_exhaustive() {
    built demo exhaustive && check "exhaustive: the larger scopes" \
        side_by_side long_scopes "$rivals" -- long_scopes "!$rivals"
}

start_gcc() { configure gcc-release; } # CI has compiled the files with -fsyntax-only
run_gcc() {
    built gcc-release servers && built gcc quick rest && run_tests gcc quick rest
}

start_sanitizers() { configure clang-asan-ubsan-all; } # CI has built all its files
run_sanitizers() {
    built clang-asan-ubsan-all quick rest optimized && run_tests clang-asan-ubsan-all
}

start_fuzz() {
    flags="-O0 -include-pch CMakeFiles/quorate_base.dir/cmake_pch.hxx.pch" \
        compiles clang-asan-ubsan fuzz_{codec,core,host_log,json,recovery} &&
        compiles clang fuzz_record
}
run_fuzz() {
    check "fuzz: the corpora are what the recorder gives" test/fuzz/record --check
    built clang-asan-ubsan fuzz &&
        check "fuzz: 60 s of each target" test/fuzz/run build/clang-asan-ubsan/bin 60
}

start_killers() { # CI has built its tests without the mutants, and run the killers that are scripts
    ninja -C build/mutants -t commands noticing >/dev/null && compiling clang++-16 -std=c++20 -w \
        -fsyntax-only -Ibuild/mutants/include -DQUORATE_BASE_HAS_CODE -xc++ test/base.hpp
}
run_killers() {
    built mutants noticing scripts &&
        check "mutants: each is noticed" test/mutants/run build/mutants --quick
}

start_mutants() { compiles mutants searching; }
run_mutants() {
    built mutants searching && check "mutants: the tools that find bugs find them" \
        build/mutants/bin/searching --run_test="mutants_and_*" "${boost_test[@]}"
}

compare_with_redis() { # compare_with_redis SECONDS
    [ -e /usr/bin/redis-check-rdb ] || { echo "there is no Redis server" && return 77; }
    python3 test/process/compare_with_redis.py build/demo/bin/kv "$1"
}
start_servers() { # CI runs the short forms of the others
    build/clang/bin/process --list_content 2>&1 | grep redigo && compare_with_redis 1 &&
        packages_exist go devices
}
run_servers() {
    packages_install go || skip "the client in Go" "it cannot be installed"
    packages_install devices || skip "XFS, Btrfs and gVisor" "they cannot be installed"
    built demo servers && built clang process node_tests faulty_system || return
    check "clients: one written in Go" run_alone process_real_clients/redigo
    check "redis: kv answers random commands as Redis does" compare_with_redis 120
    check "monitoring: Prometheus watches a cluster, and every panel has data" \
        with_prometheus test/monitoring/run build/demo/bin --scrape
    check "a slow state machine deposes no leader: 6000 writes of 17 ms" env \
        QUORATE_SLOW_WRITES=6000 build/clang/bin/node_tests --run_test='node_real/a_slow_machine*'
    check "devices: power cuts on ext4, XFS and Btrfs, and under gVisor" \
        test/devices/run build/demo/bin/kv build/clang/test/libfaulty_system.so --long
}

start_clients() { # CI runs 48,000 writes
    build/clang/bin/client --list_content 2>&1 | grep counted_writes
}
run_clients() {
    built demo servers && built clang client &&
        check "clients: a million writes run once and in order" env QUORATE_CLIENT_WRITES=1000000 \
            build/clang/bin/client '--run_test=client_faults/counted_writes*' "${boost_test[@]}"
}

start_groups() { # CI runs all but levels.py with few groups
    [ -x build/clang/bin/group_server ] && test/groups/faults.py --help &&
        test/groups/operation.py --help && test/groups/levels.py --help
}
run_groups() {
    built demo shard_server quoratectl &&
        check "groups: quoratectl drains, backs up and replaces hosts of 3,000" \
            test/groups/operation.py build/demo/bin/{shard_server,quoratectl} --groups 3000
    built clang group_server && check "groups: 1,000 lose no acknowledged write in ten minutes" \
        test/groups/faults.py build/clang/bin/group_server --groups 1000 --seconds 600
    check "groups: 10,000 with small states create no file but segments" \
        test/groups/small_states.py build/clang/bin/group_server --groups 10000
    built clang newer_shard_server && check "groups: a rolling upgrade of hosts adds a command" \
        test/groups/levels.py build/demo/bin/shard_server build/clang/bin/newer_shard_server \
        build/demo/bin/quoratectl
}

start_policies() {
    clang++-16 -std=c++20 -fsyntax-only -Iinclude -DOWN_POLICIES \
        -DQUORATE_SEPARATE_{COMPILATION,SERVE,SERVICE} test/serve/sample.cpp
}
run_policies() {
    built demo quoratectl && built clang serve_weighted &&
        check "policies: a service with weights" \
            test/serve/run --weighted build/clang/bin/serve_weighted build/demo/bin/quoratectl
}

start_upgrade() { test/released/upgrade --check; }
run_upgrade() {
    built demo servers &&
        check "upgrade: old servers become new ones" test/released/upgrade build/demo/bin
}

start_released() { test/released/programs --check; }
run_released() {
    check "released: their programs compile and run" test/released/programs
    built demo servers && built clang stock_tls live_counter &&
        check "released: all pages of 7400c5e0 run" test/released/commands --all 7400c5e0 \
            build/{demo/bin/stock,clang/bin/stock_tls,demo/bin/shard_server} \
            build/{clang/bin/live_counter,demo/bin/quoratectl}
}

start_manual() { # the pages of the book are made, but Sphinx does not read them
    test/tutorial/run --check && PYTHONPATH=doc/site python3 -B -c \
        'import pages, pathlib; pages.make(pathlib.Path("build/site/pages"))' && packages_exist book
}
run_manual() {
    later "book: it is built, and each link in it leads somewhere" doc/build
    begin
    check "tutorial: its pages lead from an empty directory to its end" test/tutorial/run
    finish
}

start_install() { # CI tests the quick methods, with a smaller program
    mkdir -p build/one_header && test/tools/amalgamate.py build/one_header/quorate.hpp &&
        clang++-16 -std=c++20 -fsyntax-only -Ibuild/one_header test/install/main.cpp &&
        grep -x '## One header' doc/vendoring.md && packages_exist ways
}
run_install() {
    check "install: the program of doc/vendoring.md, with the one header" \
        test/install/run "One header"
    check "packages: a bare Debian and libc++" packages_install ways sqlite &&
        check "install: all ways, from a bare machine" test/install/run --long
}

start_service() { test/service/run --check; }
run_service() {
    check "packages: containers" packages_install ways service &&
        built demo stock_tls quoratectl kv kv_ctl &&
        check "service: three machines with systemd" test/service/run build/demo/bin
}

start_headers() { python3 test/tools/headers.py --all --compiler true; }
run_headers() {
    check "headers: each one with a name of namespace quorate compiles alone with clang" \
        compiling python3 test/tools/headers.py --compiler clang++-16 --jobs "$jobs"
    check "headers: each compiles alone" \
        python3 test/tools/headers.py --all --compiler g++ --jobs "$jobs"
    check "budget: what each public header costs" test/budget/run --headers
    check "budget: what a service's first build costs with -O2" test/budget/run --programs
}

start_embedding() { bash -n test/embedding/run; } # CI has run its short form
run_embedding() {
    check "embedding: each group of flags alone" \
        side_by_side test/embedding/run --long g++ -- test/embedding/run --long clang++-16
}

newest_tools() { # newest_tools [OPTION]: installs them; 77 if they cannot be had
    command -v micromamba >/dev/null || { echo "micromamba is not installed" && return 77; }
    micromamba create --yes --quiet --prefix "$newest" --override-channels --channel conda-forge \
        "$@" gxx libboost-headers openssl libxcrypt >/dev/null || return 77
}
start_newest() { [ -x "$newest/bin/g++" ] || newest_tools --dry-run; }
run_newest() {
    if [ ! -x "$newest/bin/g++" ] && ! newest_tools; then
        skip newest "g++, Boost and OpenSSL of conda-forge cannot be had"
        return
    fi
    micromamba list --prefix "$newest" | grep -E '^ *(gxx|libboost-headers|openssl) '
    built newest quick rest optimized && run_tests newest
}

start_platform() {
    [ -x "build/platforms/$1/clang++" ] || return 77
    test/platforms/run --quick "$1"
}
run_platforms() {
    if test/platforms/install; then
        check "platforms: $*" test/platforms/run "$@"
    else
        skip "platforms: $*" "ziglang cannot be installed"
    fi
}
start_windows() { start_platform windows-x86_64; }
start_macos() { start_platform macos-arm64; }
start_arm64() { packages_exist others && compiles clang kill_leader; }
run_windows() { run_platforms windows-x86_64; }
run_macos() { run_platforms macos-arm64 macos-x86_64; }
run_arm64() { run_platforms linux-arm64; }

with_b2() { b2 -q -d1 "-j$jobs" toolset=gcc warnings-as-errors=on "$@"; }
b2_nodes=(simulation node_tests net cores crash scripts)
start_b2_units() { with_b2 -n unit >/dev/null && with_b2 one_file; }
start_b2_nodes() { with_b2 -n "${b2_nodes[@]}" >/dev/null; }
run_b2_units() { check "b2: unit" with_b2 unit; }
run_b2_nodes() { check "b2: ${b2_nodes[*]}" with_b2 "${b2_nodes[@]}"; }

start_json_schema() { compiles clang json_samples && test/json_schema/run --check; }
run_json_schema() {
    built clang json_samples && check "json_schema: a validator agrees with the mapping" \
        test/json_schema/run build/clang/bin/json_samples
}

start_schemathesis() { compiles clang openapi_server && test/openapi/run --check; }
run_schemathesis() {
    built clang openapi_server && check "schemathesis: every answer fits the description" \
        test/openapi/run build/clang/bin/openapi_server
}

start_quoracle() { test/quoracle/run build/clang/bin/quorum_lab programs 10; }
run_quoracle() {
    built demo quorum_lab && check "quoracle: strategies and searches" \
        test/quoracle/run build/demo/bin/quorum_lab
}

go_is_formatted() { # It parses the files, and downloads nothing.
    command -v gofmt >/dev/null || return 0
    local changes
    changes=$(gofmt -d "$1") && [ -z "$changes" ] && return
    echo "$changes" && return 1
}
start_bench() {
    local targets
    python3 -B test/bench/groups.py --help && go_is_formatted test/bench/dragonboat || return 1
    mapfile -t targets < <(ninja -C build/clang -t targets all | grep -o '^bench_\w*')
    [ ${#targets[@]} -gt 0 ] && compiles clang "${targets[@]}"
}
run_bench() {
    packages_install peers || skip "the benchmark of cowsql/raft" "it cannot be installed"
    built gcc bench
}
