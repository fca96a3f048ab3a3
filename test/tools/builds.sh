# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run: the builds below build/. Their options are here only, so whoever needs a
# program gets the one that is already built.
# shellcheck shell=bash

# The largest unit takes 2.6 GB with g++, and more jobs than memory would only cost time.
jobs=${QUORATE_JOBS:-$(nproc)}
room=$(awk '/MemAvailable/ { print int($2 / 2600000) }' /proc/meminfo 2>/dev/null)
if [ "${room:-2}" -lt "$jobs" ]; then jobs=$((room > 0 ? room : 1)); fi

# g++ spends a tenth of its time on garbage collection in a large unit, unless it may keep 4 GB. The
# size depends on the total memory, because a change of this flag would rebuild everything.
gcc_heap=1400000 # KiB
memory=$(awk '/MemTotal/ { print $2 }' /proc/meminfo 2>/dev/null || true)
limit=$(cat /sys/fs/cgroup/memory.max 2>/dev/null || true) # of a container, in bytes
if [[ $limit =~ ^[0-9]+$ ]] && ((limit / 1024 < memory)); then memory=$((limit / 1024)); fi
if ((memory / $(nproc) >= 8000000 && memory / jobs >= 8000000)); then gcc_heap=4000000; fi

# compiling COMMAND...: runs a command that only compiles. In depend mode, ccache does not
# preprocess a file first. With jemalloc and huge pages, clang takes a tenth less time.
compiling() {
    local jemalloc=("LD_PRELOAD=libjemalloc.so.2" "MALLOC_CONF=thp:always,metadata_thp:always")
    if [ -n "${LD_PRELOAD-}$(env "${jemalloc[@]}" true 2>&1)" ]; then jemalloc=(); fi
    env CCACHE_DEPEND=1 "${jemalloc[@]}" "$@"
}

# Some kernels randomize addresses by more bits than the sanitizers of clang 16 know.
fixed_addresses=(env)
if setarch -R true 2>/dev/null; then fixed_addresses=(setarch -R); fi
export ASAN_OPTIONS=detect_stack_use_after_return=1:strict_string_checks=1
export UBSAN_OPTIONS=print_stacktrace=1

newest=$PWD/build/newest-tools

configure() { # configure BUILD
    # g++ compiles each std::move as a function, unless it is told not to.
    local gcc_flags="-DCMAKE_CXX_FLAGS=${CXXFLAGS-} --param=ggc-min-heapsize=$gcc_heap"
    gcc_flags+=" --param=ggc-min-expand=20 -ffold-simple-inlines -pipe"
    local debug=(-DCMAKE_BUILD_TYPE=Debug -DCMAKE_CXX_FLAGS_DEBUG=-O0)
    local clang=(-DCMAKE_CXX_COMPILER=clang++-16 "${debug[@]}"
        "-DQUORATE_TEST_MAIN=$PWD/build/gcc/test/libquorate_test_main.a")
    local sanitized=("${clang[@]}" -DQUORATE_PRECOMPILE=ON)
    local options
    case $1 in
    demo) # the tests start the optimized servers of example/demo, which may have built them already
        if [ -e build/demo/build.ninja ]; then
            cmake build/demo >build/demo.log 2>&1 || ! cat build/demo.log
            return
        fi
        options=(-DCMAKE_CXX_COMPILER=g++ "$gcc_flags" -DCMAKE_BUILD_TYPE=Release
            -DQUORATE_BUILD_TESTS=OFF) ;;
    gcc)
        options=(-DCMAKE_CXX_COMPILER=g++ "$gcc_flags" "${debug[@]}"
            "-DQUORATE_SERVERS_FROM=$PWD/build/demo/bin" -DQUORATE_WITHOUT=) ;;
    clang-asan-ubsan) # g++ has the other examples, and the long part `sanitizers` has all
        local without='backup;billing;check_history;conformance;counter;grow;inspect;live_counter'
        without+=';shard_server;shards;sqlite;threads'
        options=("${sanitized[@]}" "-DQUORATE_SANITIZE=address,undefined" -DQUORATE_SANITIZE_ALL=OFF
            "-DQUORATE_WITHOUT=$without;own_quorum;quorum_lab;simulate;three_nodes;tls_cluster") ;;
    clang-asan-ubsan-all)
        options=("${sanitized[@]}" "-DQUORATE_SANITIZE=address,undefined"
            -DQUORATE_SANITIZE_ALL=ON) ;;
    clang-tsan)
        options=("${sanitized[@]}" -DQUORATE_SANITIZE=thread -DQUORATE_BUILD_EXAMPLES=OFF) ;;
    mutants) options=("${clang[@]}" -DQUORATE_MUTANTS=ON) ;;
    newest) # the libraries of this system do not fit that compiler
        options=("-DCMAKE_CXX_COMPILER=$newest/bin/g++" "$gcc_flags" "${debug[@]}"
            "-DCMAKE_PREFIX_PATH=$newest" "-DBOOST_ROOT=$newest" "-DCMAKE_BUILD_RPATH=$newest/lib"
            -DCMAKE_DISABLE_FIND_PACKAGE_SQLite3=ON
            -DCMAKE_DISABLE_FIND_PACKAGE_Boost=ON -DQUORATE_ROCKSDB=OFF -DQUORATE_JEMALLOC=OFF) ;;
    esac
    if command -v ccache >/dev/null; then options+=(-DCMAKE_CXX_COMPILER_LAUNCHER=ccache); fi
    cmake -S . -B "build/$1" -G Ninja -DQUORATE_WERROR=ON -DQUORATE_TESTS_BY_FOLDER=ON \
        "${options[@]}" >"build/$1.log" 2>&1 || ! cat "build/$1.log"
}

compile() { # compile BUILD [TARGET...]
    case $1 in clang-* | mutants) compile gcc quorate_test_main || return 1 ;; esac
    local start=compiling
    if [ "$1" = newest ]; then start="env"; fi # jemalloc would load the libraries of this system
    configure "$1" &&
        "$start" cmake --build "build/$1" --parallel "$jobs" --target "${2:-all}" "${@:3}"
}

built() { check "$1: build${2:+ ${*:2}}" compile "$@"; } # the same, as a check

# compiles BUILD TARGET...: the files of these targets have no error. No code is generated, so this
# takes a third of the time of a build.
compiles() {
    local target commands
    for target in "${@:2}"; do
        commands=$(ninja -C "build/$1" -t commands "$target" | grep -F "/$target.dir/" |
            sed -n 's/^ccache //; s/ -MD -MT .* -c / -fsyntax-only /p')
        [ -n "$commands" ] || { echo "build/$1 has no files of $target" && return 1; }
        (cd "build/$1" && compiling bash -e <<<"$commands") || return 1
    done
}

# run_alone TEST: a suite or case of `process` that ctest leaves out. 77 if it skips itself.
run_alone() {
    build/gcc/bin/process "--run_test=$1" --log_level=message --color_output=no 2>&1 |
        tee build/alone.log || return 1
    ! grep -q '^skipped: ' build/alone.log || return 77
}

# run_tests BUILD: two tests more run at a time than there are processors, because those of real
# servers mostly wait.
run_tests() {
    local start=(env)
    if [[ $1 = clang-* ]]; then start=("${fixed_addresses[@]}"); fi
    say "$1: test"
    "${start[@]}" ctest --test-dir "build/$1" --output-on-failure --no-tests=error \
        --parallel "$((jobs + 2))" 2>&1 | tee "build/$1/ctest.log"
    count_test_cases "$1" "build/$1/ctest.log" "build/$1/Testing/Temporary/LastTest.log"
}
