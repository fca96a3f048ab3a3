# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run: runs checks, and counts their results.
# shellcheck shell=bash

reset_results() {
    passed=0 failed=0 skipped=0
    remarks=() # printed at the end
}
reset_results
queued=()
worker=''

# Some programs catch Ctrl-C and exit normally, and bash would then go on to the next check.
exit_on_interrupt() { trap 'exit 130' INT; }

say() { printf '[%4ds] %s\n' "$SECONDS" "$*"; }

skip() { # skip NAME REASON
    say "skipped: $1: $2"
    skipped=$((skipped + 1))
    remarks+=("skipped: $1: $2")
}

count() { # count STATUS NAME. The status 77 means that the check has skipped itself.
    case $1 in
    0) passed=$((passed + 1)) ;;
    77) skip "$2" "see above" ;;
    *)
        failed=$((failed + 1))
        remarks+=("failed: $2")
        say "FAILED: $2"
        ;;
    esac
    [ "$1" = 0 ]
}

timed() { # timed NAME COMMAND...: adds its user and system CPU seconds to build/times.txt
    local TIMEFORMAT="%0U %0S ${1//%/%%}"
    { time "${@:2}" 2>&3; } 3>&2 2>>build/times.txt
}

check() { # check COMMAND...
    say "$*"
    timed "$*" "$@"
    count $? "$*"
}

# in_background COMMAND...: as with &, but Ctrl-C ends it too.
in_background() { (trap - INT && exit_on_interrupt && "$@") & }

# side_by_side COMMAND... -- COMMAND...: both at once; fails if one of them does.
side_by_side() {
    local first=()
    while [ "$1" != -- ]; do first+=("$1") && shift; done
    in_background "${first[@]}"
    local other=$! status=0
    "${@:2}" || status=1
    wait "$other" && return "$status"
}

# later COMMAND...: a check that runs between `begin` and `finish`, whenever a processor is
# idle. It may stand still for minutes, so it must have no time limit.
later() { queued+=("$*"); } # no word may contain a space

work_on() { # work_on NUMBER
    # shellcheck disable=SC2086  # words
    timed "${queued[$1]}" ${queued[$1]} &>"build/later/$1.log"
    echo $? >"build/later/$1"
}

work_off_queue() {
    local i
    renice -n 19 -p "$BASHPID" >/dev/null
    for i in "${!queued[@]}"; do
        [ "$i" -lt 2 ] || wait -n
        in_background work_on "$i"
    done
    wait
}

begin() {
    rm -rf build/later && mkdir build/later
    in_background work_off_queue
    worker=$!
}

finish() {
    local i
    wait "$worker"
    for i in "${!queued[@]}"; do
        say "${queued[i]}"
        cat "build/later/$i.log"
        count "$(cat "build/later/$i" 2>/dev/null || echo 1)" "${queued[i]}"
    done
    queued=()
}

# count_test_cases NAME CTEST-OUTPUT CTEST-LOG: counts the cases that each Boost.Test program
# reports, and one for any other test. A test that leaves something out prints "skipped: ...".
count_test_cases() {
    local test good bad
    while read -r test good bad; do
        passed=$((passed + good))
        failed=$((failed + bad))
        if [ "$bad" -gt 0 ]; then remarks+=("failed: $1: $test"); fi
        if [ "$good$bad" = 00 ]; then skip "$1: $test" "see $3"; fi
    done < <(awk '
        FNR == NR && /^[0-9]+\/[0-9]+ Test: / { test = $3 }
        FNR == NR && /test cases? out of [0-9]+ passed/ { good[test] = $1 }
        FNR == NR && /test cases? out of [0-9]+ failed/ { bad[test] = $1 }
        FNR != NR && /^ *[0-9]+\/[0-9]+ Test +#/ {
            test = $0
            sub(/^[^:]*: /, "", test)
            sub(/ .*/, "", test)
            if ($0 ~ / Passed /) print test, good[test] ? good[test] : 1, 0
            else if ($0 ~ /\*\*\*Skipped /) print test, 0, 0
            else print test, good[test] + 0, bad[test] ? bad[test] : 1
        }' "$3" "$2")
    while read -r test; do skip "$1" "$test"; done < <(sed -n 's/^skipped: //p' "$3" | sort -u)
    grep -q '^[0-9]*% tests passed' "$2" || count 1 "$1: ctest did not run to its end"
}

summary() {
    [ ${#remarks[@]} = 0 ] || printf '%s\n' "${remarks[@]}"
    say "done"
    echo "$passed passed, $failed failed, $skipped skipped"
    [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
}
