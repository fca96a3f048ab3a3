# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run: the checks of --rest.
# shellcheck shell=bash disable=SC2154  # builds.sh and check_long.sh set the variables

install_optional() { # install_optional GROUP...
    local group
    for group; do
        packages_install "$group" || skip "tests with $(packages_of "$group")" "cannot be installed"
    done
}

install_redis_py() {
    { packages_install python && redis_py_install; } || skip redis-py "it cannot be installed"
}

check_code() { # the first lines of each script say what it checks
    local script
    for script in test/tools/{tidy,layers,macros,names,reference_page,citations,readme}.py \
        test/tools/{parts,mirrors}.py test/mutants/apply_test.py test/compile/budget/limits_test.py; do
        check python3 "$script"
    done
    check test/tools/fix --check
    check test/tools/packages_test.sh
    check test/tools/results_test.sh
}

# g++ reads the libraries and programs that only clang builds in CI. Its base has none of quorate's
# headers, so it finds a missing include of one. Of the test suites, it reads only `contract`. The
# long part `gcc` builds and runs all these files.
#
# Defining its include guard hides the node's engine, which would take a third of the time. g++
# compiles it in build/demo, and here for the default policies and for the least that a user writes.
gcc_compiles_the_rest() {
    local files whole='contract|quorate_compiled'
    local suites='/(client|hosts|net|node_tests|process|rocksdb|sqlite_machine|unit)\.dir/'
    files=$(objects gcc quick rest | grep -vxFf <(objects demo servers optimized)) &&
        compiling ninja -C build/gcc quorate_base || return 1
    # shellcheck disable=SC2046  # these paths have no spaces
    flags=-DQUORATE_DRIVER_ENGINE_HPP compiles gcc $(grep -vE "$whole|$suites" <<<"$files") &&
        compiles gcc $(grep -E "$whole" <<<"$files")
}

# These run whenever a CPU is idle. The longest come first, so that none is left alone at the end.
queue_checks() {
    later measure_echo_server
    later gcc_compiles_the_rest
    later compiling python3 test/tools/lint.py
    later test/compile/budget/run
    later measure_echo_server
    later test/install/run
    later test/spec/run
    later test/servers/deployment/validate
    later compiling python3 test/tools/must_not_compile.py g++ clang++-16
    later "${fixed_addresses[@]}" test/compile/coroutines/run g++ clang++-16
}

# Only the error category may have a vtable, because Boost.System requires it.
has_one_vtable() {
    diff <(echo 'quorate::v1::error_category()::category') \
        <(nm -C "$1" | grep -oP 'vtable for \Kquorate::.*' | sort -u)
}

with_prometheus() { # with_prometheus COMMAND...
    prometheus_unpack || { echo "Prometheus cannot be downloaded" && return 77; }
    "$@"
}

check_servers() {
    test_stages clang rest
    check has_one_vtable build/demo/bin/kv
    check with_prometheus test/servers/monitoring/run build/demo/bin
    check test/servers/status_page/run build/clang/bin/live_counter build/demo/bin/stock
}

# follows_spec PROGRAM FIRST_SEED COUNT [ACTION...]: its runs are runs of the specification, and
# take all actions but these.
follows_spec() { "$1" "$2" "$3" | python3 -B test/spec/check_trace.py "${@:4}"; }

check_traces() {
    built clang spec_cores && check follows_spec build/clang/bin/spec_cores 1 100
    built mutants spec_cores && check python3 -B test/spec/mutants.py build/mutants/bin/spec_cores
}

check_sanitized() { # it fuzzes the targets that read the network
    local fuzzed=(frame handshake http resp stream) stages=(quick rest optimized)
    if built clang-asan-ubsan "${stages[@]}" "${fuzzed[@]/#/fuzz_}"; then
        test_stages clang-asan-ubsan
        check test/fuzz/run build/clang-asan-ubsan/bin 5 "${fuzzed[@]}"
    fi
    built clang-tsan "${stages[@]}" && test_stages clang-tsan
}

rest() {
    local part
    packages_install build demo all lint || exit 1
    install_optional browser clients stores service
    install_redis_py
    proxies_unpack || echo "nginx and HAProxy cannot be downloaded, so their test is skipped"
    g++ -O1 -shared -fPIC test/tools/huge_pages.cpp -o build/huge_pages.so
    configure demo && configure gcc # the queue reads their build files
    queue_checks
    begin
    check_code
    built demo servers && built clang rest && check_servers
    built demo optimized && test_stages demo optimized
    check_sanitized
    built mutants scripts && check test/mutants/run build/mutants --scripts
    check_traces
    finish
    check process_test process_slow_links # alone, because it measures the times of the links
    check has_engines 10 clang rest
    check has_engines 8 demo servers optimized
    check has_engines 12 clang-asan-ubsan quick rest optimized
    check has_engines 4 clang-tsan quick rest
    side_by_side measure_echo_server -- measure_echo_server
    test/platforms/install --compilers || skip platforms "ziglang cannot be installed"
    for part in "${long_parts[@]}"; do later "start_$part"; done
    begin
    finish
}
