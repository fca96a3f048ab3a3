#!/usr/bin/env bash
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Tests that test/run counts every failure, wherever it happens, and names what it skips.
#
# shellcheck disable=SC2317  # functions are called by name
set -uo pipefail
tools=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd "$scratch" && mkdir build || exit 1
problems=0
problem() { echo "$1" && problems=$((problems + 1)); }

# expect CASE STATUS LINE...: after the function CASE, the summary has this status and these lines.
expect() {
    local said status line
    said=$(
        # shellcheck source=/dev/null
        source "$tools/results.sh" && source "$tools/check_starts.sh"
        "$1"
        summary
    )
    status=$?
    [ "$status" = "$2" ] || problem "$1: the status is $status"
    for line in "${@:3}"; do
        grep -qxF "$line" <<<"$said" || problem "$1: no line '$line'"
    done
}
ends_with() { return "$1"; }

nothing() { :; }
expect nothing 1 "0 passed, 0 failed, 0 skipped"

one_skips() { check true && check ends_with 77; }
expect one_skips 0 "skipped: ends_with 77: see above" "1 passed, 0 failed, 1 skipped"

queued_checks() {
    later true && later false && later test x = x && later kill_itself
    begin && finish
}
kill_itself() { kill -9 "$BASHPID"; }
expect queued_checks 1 "failed: false" "failed: kill_itself" \
    "2 passed, 2 failed, 0 skipped" 2>/dev/null

one_side_fails() {
    check side_by_side false -- true
    check side_by_side true -- false
    check side_by_side true -- true
}
expect one_side_fails 1 "1 passed, 2 failed, 0 skipped"

long_starts() {
    check keeps_running 0.1 tail -f /dev/null
    check keeps_running 60 false
    check keeps_running 60 true
}
expect long_starts 1 "failed: keeps_running 60 false" "2 passed, 1 failed, 0 skipped"

ctest_results() {
    printf '%s\n' "1/4 Test #1: a ...   Passed 1 sec" "2/4 Test #2: b ...***Failed 1 sec" \
        "3/4 Test #3: c ...***Skipped 1 sec" "4/4 Test #4: d ...***Timeout 1 sec" \
        "50% tests passed, 2 tests failed out of 4" >output
    printf '%s\n' "1/4 Test: a" "5 test cases out of 5 passed" "2/4 Test: b" \
        "3 test cases out of 5 passed" "2 test cases out of 5 failed" "skipped: no root" >log
    count_test_cases g output log
}
expect ctest_results 1 "failed: g: b" "skipped: g: c: see log" "failed: g: d" \
    "skipped: g: no root" "8 passed, 3 failed, 2 skipped"

ctest_is_killed() {
    echo "1/2 Test #1: a ...   Passed 1 sec" >output && echo "1/2 Test: a" >log
    count_test_cases g output log
}
expect ctest_is_killed 1 "failed: g: ctest did not run to its end"

echo "results: $problems problems"
[ "$problems" = 0 ]
