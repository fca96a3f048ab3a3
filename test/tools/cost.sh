# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run and .ci/run: reports what a run has cost. The unit is an "echo server", the
# CPU time that compiling $echo_server takes on the same machine. CPU times are noisy, so
# they fail no check; the number of compiled engines does.
# shellcheck shell=bash

echo_server=test/compile/budget/echo.cpp

measure_echo_server() { # adds a measurement; the table uses their mean
    local TIMEFORMAT='%U %S'
    { time CCACHE_DISABLE=1 g++ -std=c++20 -O2 -c $echo_server -o /dev/null 2>&3; } \
        3>&2 2>>build/echo.txt
}

# print_cost NAME [BUDGET]: the CPU time of all processes that this shell has waited for. If
# build/times.txt has steps, the most expensive of them come first.
print_cost() {
    [ -s build/echo.txt ] || measure_echo_server
    times >build/total.txt
    echo " CPU s  echo servers"
    LC_ALL=C awk -v name="$1" -v budget="${2:+ (budget: $2 echo servers)}" '
        function row(cpu, what) { return sprintf("%6d %13.0f  %.70s", cpu, cpu / echo, what) }
        BEGIN { top = "sort -rn | head -n 15" }
        FILENAME !~ /times/ { gsub(",", ".") }
        FILENAME ~ /echo/ { sum += $1 + $2; echo = sum / FNR }
        FILENAME ~ /total/ { split($0, t, /[ms]/); total = 60 * (t[1] + t[3]) + t[2] + t[4] }
        FILENAME ~ /times/ && $1 > 2 { print row($1 + $2, substr($0, length($1 $2) + 3)) | top }
        END {
            close(top)
            print row(total, name " in all" budget)
            printf "One echo server, the time to compile a small Asio program, is %.1f s.\n", echo
        }' build/{echo,total,times}.txt
}

# has_engines LIMIT BUILD TARGET...: these targets compile at most LIMIT engines. An object file has
# an engine if it defines this function of it.
has_engines() {
    local found count function='14running_engineI.*14complete_batchE'
    found=$(objects "${@:2}" | (cd "build/$2" && xargs nm --defined-only --print-file-name) |
        grep -E " [TWt] _ZN7quorate2v16driver$function" | cut -d: -f1)
    count=$(grep -c . <<<"$found")
    echo "engines: $count in build/$2, at most $1"
    [ "$count" -gt 0 ] && [ "$count" -le "$1" ] && return
    uniq -c <<<"$found"
    echo "Reuse an engine (doc/contributing/testing.md), or raise the limit and say why."
    return 1
}
