# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run: the checks of --rest.
# shellcheck shell=bash disable=SC2154  # builds.sh sets the variables

install_redis_py() {
    { packages_install python && redis_py_install; } || skip redis-py "it cannot be installed"
}

check_code() {
    check "tidy: the rules of style" python3 test/tools/tidy.py
    check "packages: none is removed for another one" test/tools/packages_test.sh
    check "results: test/run notices what fails" test/tools/results_test.sh
    check "format: clang-format changes nothing" test/tools/fix --check
    check "layers: the arrows of doc/design.md" python3 test/tools/layers.py
    check "macros: headers hide those of other libraries" python3 test/tools/macros.py
    check "names: headers and pages agree with the supported ones" python3 test/tools/names.py
    check "reference: doc/reference.md is current" python3 test/tools/reference_page.py
    check "citations: each leads to a rule or a bug of the documents" \
        python3 test/tools/citations.py
    check "readme: the C++ of the documents is code that is built" python3 test/tools/readme.py
    check "mutants: each bug has its place" python3 test/mutants/apply_test.py
    check "budget: its limits hold in both directions" python3 test/budget/limits_test.py
    check "parts: each has all its includes" python3 test/tools/parts.py
    check "mirrors: each header has its unit test or its line" python3 test/tools/mirrors.py
}

# g++ reads all files that only clang builds in CI. Its base has none of quorate's headers, so it
# finds a missing include. The long part `gcc` builds and runs these files.
#
# Defining its include guard hides the node's engine, which would take a third of the time. g++
# compiles it in build/demo, and here for the default policies and for the least that a user writes.
gcc_compiles_the_rest() {
    local files whole='contract|quorate_compiled'
    files=$(objects gcc quick rest | grep -vxFf <(objects demo servers optimized)) &&
        compiling ninja -C build/gcc quorate_base || return 1
    # shellcheck disable=SC2046  # these paths have no spaces
    flags=-DQUORATE_DRIVER_ENGINE_HPP compiles gcc $(grep -vE "$whole" <<<"$files") &&
        compiles gcc $(grep -E "$whole" <<<"$files")
}

# These run whenever a CPU is idle. The longest come first, so that none is left alone at the end.
queue_checks() {
    later "g++: the tests and examples have no warning" gcc_compiles_the_rest
    later "lint: the usual linters and mypy, on new files" compiling python3 test/tools/lint.py
    later "budget: what it costs to compile" test/budget/run
    later "install: the ways of doc/vendoring.md that take seconds" test/install/run
    later "must_not_compile: misuse is refused in our words" \
        compiling python3 test/tools/must_not_compile.py g++ clang++-16
    later "coroutines: the safe forms, with ASan" \
        "${fixed_addresses[@]}" test/coroutines/run g++ clang++-16
}

# Boost.System requires this one. Those of other libraries' templates do not start with our name.
has_one_vtable() {
    diff <(echo 'quorate::v1::error_category()::category') \
        <(nm -C "$1" | grep -oP 'vtable for \Kquorate::.*' | sort -u)
}

check_servers() {
    run_tests clang rest
    check "vtables: parts are composed at compile time" has_one_vtable build/demo/bin/kv
    check "monitoring: Prometheus reads the metrics, and the alerts come when they should" \
        with_prometheus test/monitoring/run build/demo/bin
    check "status page: Chromium shows a real cluster, healthy and with a member down" \
        test/status_page/run build/clang/bin/live_counter
}

with_prometheus() { # with_prometheus COMMAND...
    prometheus_unpack || { echo "Prometheus cannot be downloaded" && return 77; }
    "$@"
}

check_sanitized() {
    local fuzzed=(frame handshake http resp stream) stages=(quick rest optimized)
    if built clang-asan-ubsan "${stages[@]}" "${fuzzed[@]/#/fuzz_}"; then
        run_tests clang-asan-ubsan
        check "fuzz: 5 s of each target that reads the network" \
            test/fuzz/run build/clang-asan-ubsan/bin 5 "${fuzzed[@]}"
    fi
    built clang-tsan "${stages[@]}" && run_tests clang-tsan
}

count_engines() {
    has_engines 8 clang rest && has_engines 8 demo servers optimized &&
        has_engines 12 clang-asan-ubsan quick rest optimized && has_engines 4 clang-tsan quick rest
}

rest() {
    packages_install build demo all lint || exit 1
    local group
    for group in browser clients stores service; do
        packages_install "$group" || skip "the tests of $group" "its packages cannot be installed"
    done
    install_redis_py
    configure demo && configure gcc # the queue reads their build files
    queue_checks
    begin
    check_code
    built demo servers && built clang rest && check_servers
    built demo optimized && run_tests demo optimized
    check_sanitized
    built mutants scripts &&
        check "mutants: the scripts kill theirs" test/mutants/run build/mutants --scripts
    finish
    # Nothing runs beside this check, because it measures the times of the links.
    check "slow links: a large entry deposes nobody" run_alone process_slow_links
    check "engines: none is compiled without need" count_engines
    side_by_side measure_echo_server -- measure_echo_server
    start_long_parts
}
