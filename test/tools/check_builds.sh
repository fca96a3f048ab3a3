# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run: the other compiler, the sanitizers and the known bugs.

# Nothing runs beside it, because its times are those of the links.
check_slow_links() {
    check "slow links: a large entry deposes nobody" run_alone process_slow_links
}

# test/run has built kv_rocksdb only if RocksDB was installed by then.
queue_build_checks() {
    if [ ! -x build/demo/bin/kv_rocksdb ] && configure demo &&
        grep -q kv_rocksdb build/demo/build.ninja; then
        later "kv_rocksdb: g++ compiles it, too" compiles demo kv_rocksdb
    fi
}

check_builds() {
    check "vtables: parts are composed at compile time" \
        python3 test/tools/vtables.py build/demo/bin/kv
    if prometheus_unpack; then
        check "monitoring: Prometheus reads the metrics, and the alerts come when they should" \
            test/monitoring/run build/demo/bin
    else
        skip monitoring "Prometheus cannot be downloaded"
    fi
    check "status page: Chromium shows a real cluster, healthy and with a member down" \
        test/status_page/run build/gcc/bin/live_counter
    check "coroutines: the safe forms, with ASan" \
        "${fixed_addresses[@]}" test/coroutines/run g++ clang++-16

    # The sanitizers run clang's own code, so one build serves the second compiler and ASan+UBSan.
    if built clang-asan-ubsan; then
        run_tests clang-asan-ubsan
        check "fuzz: 5 s of each target that reads the network" \
            test/fuzz/run build/clang-asan-ubsan/bin 5 frame handshake http resp stream
    fi
    built clang-tsan && run_tests clang-tsan
    built mutants scripts &&
        check "mutants: the scripts kill theirs" test/mutants/run build/mutants --scripts
}
