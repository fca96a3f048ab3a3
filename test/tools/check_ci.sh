# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run: the checks of CI. doc/contributing/testing.md says how they are chosen.
# shellcheck shell=bash disable=SC2154  # builds.sh sets the variables

tests() {
    packages_install build demo || exit 1
    packages_install python || echo "the test of the service needs python3"
    packages_install clang || echo "without clang 16 and its linker, the build takes longer"
    in_background measure_echo_server # one CPU is idle while the base compiles
    tested clang quick
    wait
    if grep -qs 'CXX_COMPILER:.*clang++-16$' build/clang/CMakeCache.txt; then
        check has_engines 11 clang quick
    fi
}

install_optional() { # install_optional GROUP...
    local group
    for group; do
        packages_install "$group" || skip "tests with $(packages_of "$group")" "cannot be installed"
    done
}

install_compilers() {
    packages_install build demo all || exit 1
    build_huge_pages
}

# Without a library, CMake leaves out its tests. This function reports them as skipped.
install_for_servers() {
    install_optional clients python redis service sqlite stores
    redis_py_install || skip redis-py "it cannot be installed"
    pyyaml_install || skip PyYAML "it cannot be installed"
}

check_code() { # the first lines of each script say what it checks
    local script
    for script in test/tools/{tidy,layers,macros,names,reference_page,citations,readme}.py \
        test/tools/generated_lists.py test/{tools,mutants,bench,compile/budget}/*_test.py; do
        check python3 "$script"
    done
    for script in test/tools/*_test.sh; do check "$script"; done
    check test/compile/tutorial/run --check
    check test/tools/fix --check
}

# These run whenever a CPU is idle. The longest come first, so that none is left alone at the end.
queue_checks() {
    later compiling python3 test/tools/lint.py
    later measure_echo_server
    later compiling test/compile/tutorial/run readme
    later test/compile/budget/run
    later measure_echo_server
    later test/spec/run
    later measure_echo_server
    later compiling python3 test/tools/must_not_compile.py g++
    later compiling python3 test/tools/must_not_compile.py clang++-16 --only ignored_
    later compiling test/compile/own_functions/run
    later measure_echo_server
}

# Only the error category may have a vtable, because Boost.System requires it.
has_one_vtable() {
    diff <(echo 'quorate::v1::error_category()::category') \
        <(nm -C "$1" | grep -oP 'vtable for \Kquorate::.*' | sort -u)
}

# follows_spec PROGRAM FIRST_SEED COUNT [ACTION...]: its runs are runs of the specification, and
# take all actions but these.
follows_spec() { "$1" "$2" "$3" | python3 -B test/spec/check_trace.py "${@:4}"; }

rest() {
    local build
    install_compilers
    packages_install lint || exit 1
    install_for_servers
    queue_checks
    begin
    check_code
    built demo demo_servers && tested clang rest
    tested demo optimized
    check side_by_side compile clang-node-asan sanitized -- compile clang-node-tsan sanitized &&
        for build in clang-node-{a,t}san; do
            test_stages "$build" sanitized
            check has_engines 2 "$build" sanitized
        done
    built clang spec_cores && check follows_spec build/clang/bin/spec_cores 1 100
    built clang raw_runs && check follows_spec build/clang/bin/raw_runs 101 20
    finish
    check has_one_vtable build/demo/bin/stock
    # own_rules needs two builds of one quorum type, and released_refusals two log stores.
    check has_engines 15 clang rest
    check has_engines 6 demo demo_servers optimized
}
