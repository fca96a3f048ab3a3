#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Checks that the specification refuses a bug of the core in each action, and names the right rule.

    test/spec/mutants.py build/mutants/bin/spec_cores"""
import os
import subprocess
import sys

import check_trace
import spec

RUNS = 300  # at most, for each mutant
# By mutant of test/mutants/table.txt.
REFUSALS = {
    "snapshot_sets_term": "enter_term: vote-once-per-term: terms only rise",
    "lost_log_votes": "vote: lost-log-has-no-vote",
    "leads_before_its_vote_is_durable": "become_leader: promise-after-durable: its own vote",
    "uptodate_index_first": "become_leader: newest-log-wins",
    "blank_keeps_the_old_term": "append: the entry has the leader's term",
    "conf_change_before_noop_commit": "reconfigure: one-change-at-a-time: after its own term",
    "commit_any_term": "commit: own-term-commits",
    "ack_before_fsync": "commit: promise-after-durable: a quorum has stored it",
    "append_ignores_the_previous_term": "store: the log matches the leader's",
    "truncate_always": "truncate: cut-at-first-conflict",
    "install_by_what_was_offered": "install_snapshot: install-replaces-the-log",
    "commit_min_last_index": "apply: commit-covers-what-was-checked",
    "repair_ends_on_arrival": "end_repair: lost-log-has-no-vote: the goal is reached",
    "readindex_no_term_check": "index_read: read-waits-for-own-term",
    "deposed_leader_is_confirmed": "confirm_read: the node knows no later term",
    "read_local": "release_read: read-round-comes-after",
    "any_request_is_a_quorum": "release_read: read-round-comes-after",
    "read_joins_a_sent_request": "release_read: the read has an index",
    "fallback_with_distinct_terms":
        "order_fallback: election-quorums-commit: only with sequential terms",
}
# A disk and a client take the first two steps. The others have no guard that a core could break.
WITHOUT_MUTANT = {"lose_entries", "begin_read", "report_loss", "end_order"}


def first_refusal(program: str, mutant: str, refusal: str) -> int | None:
    """The first seed whose run is refused for this reason. A bug may break other rules, too."""
    with subprocess.Popen([program, "1", str(RUNS)], env=os.environ | {"QUORATE_MUTANT": mutant},
                          stdout=subprocess.PIPE, text=True) as process:
        verdicts = check_trace.check(process.stdout or [])
        seed = next((verdict.seed for verdict in verdicts if verdict.refusal == refusal), None)
        process.kill()
    return seed


def main() -> int:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    covered = WITHOUT_MUTANT | {refusal.split(":")[0] for refusal in REFUSALS.values()}
    problems = [f"no mutant tests {action.__name__}" for action in spec.ACTIONS
                if action.__name__ not in covered]
    for mutant, refusal in REFUSALS.items():
        if seed := first_refusal(sys.argv[1], mutant, refusal):
            print(f"{mutant}, seed {seed}: {refusal}", flush=True)
        else:
            problems.append(f"{mutant}: none of {RUNS} runs is refused with '{refusal}'")
    print("\n".join(problems) or f"the specification refuses all {len(REFUSALS)} mutants")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
