# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run: the builds below build/. Their options are here only, so that whoever needs a
# program gets the one that is already built.
# shellcheck shell=bash

# The largest unit takes 2.6 GB, and more jobs than memory would only cost time.
jobs=${QUORATE_JOBS:-$(nproc)}
room=$(awk '/MemAvailable/ { print int($2 / 2600000) }' /proc/meminfo 2>/dev/null)
if [ "${room:-2}" -lt "$jobs" ]; then jobs=$((room > 0 ? room : 1)); fi

# compiling COMMAND...: runs a command that only compiles. In depend mode, ccache does not
# preprocess a file first. With jemalloc and huge pages, compilers take a tenth less time.
compiling() {
    local library preloaded=''
    for library in libjemalloc.so.2 "$PWD/build/huge_pages.so"; do
        [ -n "$(env LD_PRELOAD="$library" true 2>&1)" ] || preloaded+=" $library"
    done
    env CCACHE_DEPEND=1 LD_PRELOAD="${LD_PRELOAD-$preloaded}" \
        MALLOC_CONF=thp:always,metadata_thp:always "$@"
}

build_huge_pages() {
    [ build/huge_pages.so -nt test/tools/huge_pages.cpp ] ||
        g++ -O1 -shared -fPIC test/tools/huge_pages.cpp -o build/huge_pages.so
}

# Some kernels randomize addresses by more bits than the sanitizers of clang 16 know.
fixed_addresses=(env)
if setarch -R true 2>/dev/null; then fixed_addresses=(setarch -R); fi
export ASAN_OPTIONS=detect_stack_use_after_return=1:strict_string_checks=1
export UBSAN_OPTIONS=print_stacktrace=1 BOOST_TEST_REPORT_LEVEL=short BOOST_TEST_COLOR_OUTPUT=no

newest=$PWD/build/newest-tools

configure() { # configure BUILD
    local debug=(-DCMAKE_BUILD_TYPE=Debug -DCMAKE_CXX_FLAGS_DEBUG=-O0 -DQUORATE_TESTS_BY_FOLDER=ON)
    local asan="-DQUORATE_SANITIZE=address,undefined" servers=-DQUORATE_SERVERS_FROM=$PWD/build
    local compiler gcc=-DCMAKE_CXX_COMPILER=g++
    compiler=$(command -v clang++-16 g++ | head -n 1)
    local clang=("${debug[@]}" "-DCMAKE_CXX_COMPILER=$compiler")
    if command -v ld.lld-16 >/dev/null; then clang+=(-DCMAKE_EXE_LINKER_FLAGS=-fuse-ld=lld); fi
    # When the compiler changes, CMake would forget the other options.
    grep -qs "CXX_COMPILER:.*=$compiler$" "build/$1/CMakeCache.txt" || clang+=(--fresh)
    local options base=("${clang[@]}" -DQUORATE_PRECOMPILE=ON)
    case $1 in
    clang) # g++ has this warning too, but not when it only checks the syntax
        options=("${base[@]}" "$servers/demo/bin" -DCMAKE_CXX_FLAGS=-Wimplicit-fallthrough) ;;
    clang-asan-ubsan) options=("${base[@]}" "$asan") ;;
    clang-tsan) options=("${base[@]}" -DQUORATE_SANITIZE=thread) ;;
    clang-node-asan) options=("${clang[@]}" "$asan") ;;
    clang-node-tsan) options=("${clang[@]}" -DQUORATE_SANITIZE=thread) ;;
    mutants) options=("${clang[@]}" -DQUORATE_MUTANTS=ON) ;;
    bench) options=(-DCMAKE_BUILD_TYPE=Release) ;; # shared with test/bench/run
    demo | gcc-release) options=(--preset "${1#gcc-}") ;;
    gcc) options=("${debug[@]}" -DQUORATE_PRECOMPILE=ON "$servers/gcc-release/bin" "$gcc") ;;
    newest) # the libraries of this system do not fit that compiler
        options=("${debug[@]}" "-DCMAKE_CXX_COMPILER=$newest/bin/g++" "-DBOOST_ROOT=$newest"
            "-DCMAKE_PREFIX_PATH=$newest" "-DCMAKE_BUILD_RPATH=$newest/lib"
            -DCMAKE_DISABLE_FIND_PACKAGE_Boost=ON -DQUORATE_{ROCKSDB,JEMALLOC}"=OFF") ;;
    esac
    # ccache cannot cache a file that uses the base.
    if [[ ${options[*]} != *PRECOMPILE* ]] && command -v ccache >/dev/null; then
        options+=(-DCMAKE_CXX_COMPILER_LAUNCHER=ccache)
    fi
    cmake -S . -B "build/$1" -G Ninja -DQUORATE_WERROR=ON "${options[@]}" >"build/$1.log" 2>&1 ||
        ! cat "build/$1.log"
}

# Ninja rebuilds a file only for a header with a later modification time, and packages install
# their files with old times. clang then refuses the precompiled header, and g++ uses the old text.
# So compare the status change times of the headers and the compiler with the file's creation.
remove_stale_precompiled_headers() ( # FOLDER
    cd "$1" || return
    local file inputs created
    for file in CMakeFiles/*.dir/cmake_pch.hxx.[gp]ch; do
        [ -e "$file" ] || continue
        mapfile -t inputs < <(ninja -t deps "$file" | sed -n 's/^    //p'
            command -v "$(sed -n 's/^CMAKE_CXX_COMPILER:\w*=//p' CMakeCache.txt)")
        created=$(stat -c %w "$file" | grep -vx -- - || stat -c %y "$file")
        [ -z "$(find -L "${inputs[@]}" -newerct "$created" 2>&1)" ] || rm "$file"
    done
)

compile() { # compile BUILD TARGET...
    local start=compiling
    if [ "$1" = newest ]; then start="env"; fi # jemalloc would load the libraries of this system
    configure "$1" && remove_stale_precompiled_headers "build/$1" &&
        "$start" cmake --build "build/$1" --parallel "$jobs" --target "${@:2}"
}

built() { check compile "$@"; } # the same, as a check

# objects BUILD TARGET...: the object files of these targets, and of all that they need.
objects() { ninja -C "build/$1" -t commands "${@:2}" | sed -n 's/.* -o \(\S*\.o\) -c .*/\1/p'; }

# process_test TEST: a suite or case of `process` that ctest leaves out. 77 if it skips itself.
process_test() {
    build/clang/bin/process "--run_test=$1" --log_level=message 2>&1 | tee build/alone.log &&
        { ! grep -q '^skipped: ' build/alone.log || return 77; }
}

# test_stages BUILD STAGE...: runs these stages or single tests of test/CMakeLists.txt. Two more
# run at a time than there are CPUs, because the tests of real servers mostly wait.
test_stages() {
    local start=(env) stages=${*:2} log=build/$1/ctest.log
    local name="$1: test $stages"
    if [[ $1 = clang-* ]]; then start=("${fixed_addresses[@]}"); fi
    say "$name"
    timed "$name" "${start[@]}" ctest --test-dir "build/$1" -L "^(${stages// /|})$" \
        --no-tests=error --output-on-failure --no-label-summary --parallel "$((jobs + 2))" 2>&1 |
        tee "$log"
    count_test_cases "$1" "$log" "build/$1/Testing/Temporary/LastTest.log"
}

tested() { built "$@" && test_stages "$@"; } # tested BUILD STAGE...
