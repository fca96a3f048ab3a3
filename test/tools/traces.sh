#!/usr/bin/env bash
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# test/tools/traces.sh SIMULATE           fails unless this build of simulate has the traces
#                                         of test/sim/traces.txt, or the first $QUORATE_TRACES
# test/tools/traces.sh --write SIMULATE   rewrites that file; the commit must explain why
#
# These would make two builds differ: the order of pointers or of an unordered container, two draws
# in one expression, floating point in a decision, memory that was never set.
set -euo pipefail
known=$(dirname "${BASH_SOURCE[0]}")/../sim/traces.txt
if [ "${1:?needs a build of simulate}" = --write ]; then
    traces=$("$2" --seeds 60 --traces) && echo "$traces" >"$known"
    exit
fi
seeds=${QUORATE_TRACES:-60}
traces=$("$1" --seeds "$seeds" --traces)
diff <(head -n "$seeds" "$known") - <<<"$traces" && echo "traces: $seeds are the same" && exit
echo "traces: $1 (>) differs from test/sim/traces.txt (<); the columns are seed, hash and events"
exit 1
