# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run --long, after all that --all does: the checks that find more the longer they
# run. (The minute of each fuzz target runs beside the sanitizers, in check_builds.sh.)

check "fuzz: the corpora are what the recorder gives" test/fuzz/record --check
check "headers: each at all compiles alone" \
    python3 test/tools/headers.py --all --compiler g++ --jobs "$jobs"
check "budget: what each public header costs" test/budget/run --headers
check "install: all ways of doc/vendoring.md, from a bare machine" test/install/run --long
check "embedding: each group of flags alone, with both compilers" \
    test/embedding/run --long g++ clang++-16
check "b2: all that it knows" b2 -q -d1 "-j$jobs" toolset=gcc warnings-as-errors=on
if test/platforms/install; then
    check "platforms: macOS, Windows and arm64" test/platforms/run
else
    say "going on without the package ziglang, so without macOS, Windows and arm64"
fi
# Go brings 450 MB, and compiles its library for a minute or two.
check "clients: one written in Go" build/gcc/bin/process \
    --run_test=process_real_clients/redigo --log_level=message --color_output=no
if [ -e /usr/bin/redis-check-rdb ]; then
    check "redis: kv answers random commands as Redis does" \
        python3 test/process/compare_with_redis.py build/demo/bin/kv 120
fi
if prometheus_unpack; then
    check "monitoring: Prometheus watches a cluster, and every panel has data" \
        test/monitoring/run build/demo/bin --scrape
fi
check "a slow machine costs no office: 6000 writes of 5 ms" \
    env QUORATE_SLOW_WRITES=6000 build/gcc/bin/node_tests --run_test=node_real/a_slow_machine*
if compile mutants "${clang[@]}" -DQUORATE_MUTANTS=ON; then
    check "mutants: the tools that find bugs find them" \
        build/mutants/bin/searching --run_test="mutants_and_*" --report_level=short
else
    count 1 "mutants: build"
fi
check "book: it is built, and each link in it leads somewhere" doc/build
check "tutorial: its pages lead from an empty directory to its end" test/tutorial/run
check "released: what released commits show compiles and runs as it did" test/released/programs
check "released: old servers become new ones, one by one and under load" \
    test/released/upgrade build/demo/bin
check "service: doc/running_under_systemd.md, on three machines with systemd" \
    test/service/run build/demo/bin
if cmake --build build/demo --target quorum_lab; then
    check "quoracle: strategies agree with SciPy's, and searches find as much as quoracle's" \
        test/quoracle/run build/demo/bin/quorum_lab
else
    count 1 "quorum_lab: build"
fi
packages_install devices || say "going on without them"
power_cuts() { # 77: it has skipped itself, and said why
    test/devices/run build/demo/bin/kv build/gcc/test/libfaulty_system.so --long || [ $? = 77 ]
}
check "devices: power cuts on ext4, XFS and Btrfs, and under gVisor" power_cuts
check "bench: it is built" cmake --build build/gcc --target bench
check "exhaustive: the larger scopes" \
    env QUORATE_LONG=1 build/gcc/bin/exhaustive --report_level=short
# Other seeds than those that ran above, ten times as many.
check "simulation: more seeds" \
    env QUORATE_FIRST_SEED=2001 QUORATE_SEEDS="${QUORATE_LONG_SEEDS:-70000}" \
    build/gcc/bin/simulation --report_level=short
