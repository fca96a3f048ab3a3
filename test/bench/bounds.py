# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The bounds of the long steps raw_speed and bench.

They guard the speed that quorate has, with room for noise, and are no aims. Each comment has the
measured figure; doc/speed.md has the method."""
import dataclasses
import math
import statistics
from collections.abc import Mapping, Sequence


@dataclasses.dataclass(frozen=True)
class Bound:
    least: float = -math.inf
    most: float = math.inf

    def allows(self, figure: float) -> bool:
        return self.least <= figure <= self.most

    def __str__(self) -> str:
        return f"at least {self.least:g}" if self.most == math.inf else f"at most {self.most:g}"


# Commits per CPU second relative to raft-rs, by the commands in flight: 0.77, 1.64 and 1.71 on a
# Xeon, and 0.8, 2.2 and 2.1 on an EPYC.
RAW_RATE = {1: Bound(least=0.7), 64: Bound(least=1.4), 1024: Bound(least=1.3)}

ROCKSDB_LOG_RATE = Bound(least=0.9)  # of the rate of fb26f50a

# The milliseconds by which a deadline takes longer than a commit.
MEDIAN_DELAY = Bound(most=3)  # 0.35
P99_DELAY = Bound(most=30)  # 2, but one stall of the disk takes 15
TIMED_RATE = Bound(least=0.8)  # 0.97 of the untimed rate
# The share of a core for 10,000 idle groups with deadlines. It hardly depends on how fast the CPU
# compiles, so it is not counted in echo servers.
IDLE_CPU = Bound(most=0.05)  # 0.028

WATCH_LATENCY = Bound(most=1.3)  # 1.05 of the write's latency
WATCHED_RATE = Bound(least=0.6)  # 0.91 of the rate without watches
KEYED_WATCH_CPU = Bound(most=1.25)  # 1.09 of the CPU time without watches

# Hand-overs of a lock relative to etcd, by the number of clients: 8.7, 1.9 and 1.8.
HANDOVERS = {2: Bound(least=3), 16: Bound(least=1.2), 128: Bound(least=1.2)}

DISTANT_SPEED = Bound(least=0.9)  # a round trip is 0.95 of a request's time
DISTANT_SNAPSHOT = Bound(least=0.8)  # 1.09 of etcd's rate
DISTANT_HOST = Bound(least=0.8)  # 1.03 of a node's rate

# A snapshot of std::map pauses writes 33 times as long as one of cow_map, whose pause is only a few
# syncs. So a faster CPU or a stall of the disk can each halve this ratio.
SNAPSHOT_PAUSE = Bound(least=8)

IMPORT_SPEED = Bound(least=0.35)  # 0.55 of the speed of copying; 0.41 in the worst round
COPY_MIB_PER_SECOND_MAX = 200  # the speed of copying in that measurement


def median_ratio(ours: Sequence[float], theirs: Sequence[float]) -> float:
    return statistics.median(a / b for a, b in zip(ours, theirs, strict=True))


def ratio_to_raft_rs(rates: Mapping[str, Sequence[float]]) -> float:
    """Takes each program's rates by round. The faster build of raft-rs counts."""
    return min(median_ratio(rates["raw_node"], theirs)
               for name, theirs in rates.items() if name.startswith("raft-rs"))


def import_speed(mib: int, copy_seconds: float, import_seconds: float) -> float:
    """Relative to copying. A faster disk does not count, because the kernel's CPU time for three
    nodes then limits the import."""
    return max(copy_seconds, mib / COPY_MIB_PER_SECOND_MAX) / import_seconds


def is_prompt(delay: Mapping[str, float], commit: Mapping[str, float]) -> bool:
    """Whether deadlines fire never early, and not much later than a commit would."""
    return (delay["min_ms"] >= 0 and MEDIAN_DELAY.allows(delay["p50_ms"] - commit["p50_ms"])
            and P99_DELAY.allows(delay["p99_ms"] - commit["p99_ms"]))
