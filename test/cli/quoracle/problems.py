# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""A problem as both sides are given it, and how quorum_lab is asked about it."""
import dataclasses
import subprocess

NAMES = "abcdefghi"


@dataclasses.dataclass
class Problem:
    read_capacities: list[float]
    write_capacities: list[float]
    latencies: list[float]
    reads: dict[float, float]  # weights by read fraction
    minimize: str = "load"
    limits: dict[str, float] = dataclasses.field(default_factory=dict)  # by measure
    resilience: int = 0

    def options(self) -> list[str]:
        def each(values: list[float]) -> str:
            return ",".join(f"{NAMES[i]}={value!r}" for i, value in enumerate(values))

        words = ["--digits", "15", "--nodes", ",".join(NAMES[:len(self.latencies)]),
                 "--read-capacity", each(self.read_capacities),
                 "--write-capacity", each(self.write_capacities),
                 "--latency", each(self.latencies),
                 "--reads", ",".join(f"{r!r}:{weight!r}" for r, weight in self.reads.items()),
                 "--minimize", self.minimize, "--resilience", str(self.resilience)]
        for measure, most in self.limits.items():
            words += (["--capacity-min", repr(1 / most)] if measure == "load"
                      else [f"--{measure}-max", repr(most)])
        return words


def ask(lab: str, words: list[str]) -> list[str] | None:
    """The lines that the program prints; nothing if it says that nothing meets the demands."""
    done = subprocess.run([lab, *words], capture_output=True, text=True, check=False, timeout=600)
    if done.returncode == 1 and ("no strategy" in done.stderr or "no set" in done.stderr):
        return None
    if done.returncode != 0:
        raise RuntimeError(f"{words}: {done.stderr}")
    return done.stdout.splitlines()


def figure(lines: list[str], name: str) -> float:
    return next(float(line.split()[1]) for line in lines if line.startswith(f"{name}: "))
