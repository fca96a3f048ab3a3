# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run: the long part `starts`. It proves as much about the other long parts as
# seconds can: that their files compile, that their programs start, and that the pages and packages
# that they need exist. Each function start_NAME is one check.
# shellcheck shell=bash disable=SC2154  # builds.sh and check_long.sh set the variables

# keeps_running SECONDS COMMAND...: it has not failed after so long.
keeps_running() { timeout "$@" || [ $? = 124 ]; }

# compiles BUILD TARGET...: the files of these targets, or these object files, have no error. No
# code is generated, so this takes a third of the time of a build. $flags has more options.
compiles() {
    local target commands
    for target in "${@:2}"; do
        commands+=$(ninja -C "build/$1" -t commands "$target" |
            grep -F -e "/$target.dir/" -e " -o $target " |
            sed -n "s|^ccache ||; s| -MD -MT .* -c | ${flags-} -fsyntax-only |p" | grep .)$'\n' ||
            { echo "build/$1 has no files of $target" && return 1; }
    done
    printf %s "$commands" | (cd "build/$1" && compiling xargs -d '\n' -n 1 -P "$jobs" bash -c)
}

start_scripts() {
    local script
    for script in test/bench/{groups,deadlines,importing,raw_node,watches}.py \
        test/bench/{defaults,large,lock_services,long_links}.py \
        test/servers/autopilot/run "$groups"/small_disks.py \
        "$groups"/{levels,large_state,disk_space,repair,large_store,database_faults}.py; do
        python3 -B "$script" --help >/dev/null || return
    done
    for script in test/servers/{systemd,json_schema,openapi}/run \
        test/released/{upgrade,programs}; do
        "$script" --check || return
    done
    bash -n test/compile/embedding/run && python3 test/tools/headers.py --all --compiler true
}

start_packages() {
    packages_exist go grpc devices book ways others && install_newest --dry-run >/dev/null
}

start_programs() {
    # shellcheck disable=SC2046  # names of targets
    compiles clang $(ninja -C build/clang -t targets all | grep -o '^bench_\w*') spec_nodes \
        fuzz_record newer_shard_server serve_groups_sample separate_host_server locks_guard \
        leased_server serve_weighted kill_leader json_samples openapi_server
}

start_protocol() {
    seeds 2001 keeps_running 2 && scopes "$rivals" keeps_running 1 &&
        scopes "!$rivals" keeps_running 1
}

start_servers() {
    "$clang/process" --list_content 2>&1 | grep redigo &&
        "$clang/client" --list_content 2>&1 | grep counted_writes &&
        compare_with_redis "$clang/kv" 1 &&
        test/cli/quoracle/run "$clang/quorum_lab" programs 10
}

# CI builds with other include paths than the preset `release`, which has no tests.
release_finds_its_headers() {
    # shellcheck disable=SC2046  # these paths have no spaces
    configure gcc-release && flags='-E -o /dev/null' compiles gcc-release $(objects gcc-release all)
}

# g++ reads the libraries and programs that only clang builds in CI. Its base has none of quorate's
# headers, so it finds a missing include of one. Of the test suites, it reads only `contract`.
#
# Defining its include guard hides the node's engine, which would take a third of the time. g++
# compiles it in build/demo, and here for the default policies and for the least that a user writes.
start_gcc() {
    local files whole='contract|kv_engine|quorate_compiled'
    local suites='/(client|hosts|howto_pages|net|node_tests|process|released_data_kv|rocksdb'
    suites+='|sqlite_machine|unit)\.dir/'
    release_finds_its_headers && compile gcc quorate_base || return
    files=$(objects gcc "${clang_stages[@]}" | grep -vxFf <(objects demo demo_servers optimized))
    # shellcheck disable=SC2046  # these paths have no spaces
    flags=-DQUORATE_DRIVER_ENGINE_HPP compiles gcc $(grep -vE "$whole|$suites" <<<"$files") &&
        compiles gcc $(grep -E "$whole" <<<"$files")
}

start_fuzz() {
    local base=CMakeFiles/quorate_base.dir/cmake_pch.hxx.pch # it was built without the fuzzer
    compile clang-asan-ubsan quorate_base || return
    # shellcheck disable=SC2046  # these paths have no spaces
    flags="-O0 -fno-sanitize=fuzzer,fuzzer-no-link -include-pch $base" \
        compiles clang-asan-ubsan $(objects clang-asan-ubsan fuzz | grep /fuzz_)
}

start_mutants() {
    compile mutants headers_with_bugs && compiles mutants searching &&
        compiling clang++-16 -std=c++20 -w -fsyntax-only -Ibuild/mutants/test/mutants/include \
            -Itest -xc++ test/base_engines.hpp \
            -include example/tools/quoratectl/planning/outcome.hpp
}

start_go_peers() { # gofmt parses the files, and downloads nothing
    hash gofmt || return 77
    [ -z "$(gofmt -l test/bench 2>&1)" ]
}

start_manual() { # the pages of the book are made, but Sphinx does not read them
    PYTHONPATH=doc/site python3 -B -c \
        'import pages, pathlib; pages.make(pathlib.Path("build/site/pages"))'
}

start_install() {
    mkdir -p build/one_header && test/tools/amalgamate.py build/one_header/quorate.hpp &&
        clang++-16 -std=c++20 -fsyntax-only -Ibuild/one_header test/install/main.cpp
}

start_platforms() {
    test/platforms/install --compilers || return 77
    test/platforms/run --quick
}

start_b2() { with_b2 -n >/dev/null && with_b2 one_file; }

check_starts() {
    local start
    install_for_servers
    built demo demo_servers simulation exhaustive &&
        built clang process client kv quorum_lab || return
    for start in $(compgen -A function start_); do later "$start"; done
    begin
    finish
}
