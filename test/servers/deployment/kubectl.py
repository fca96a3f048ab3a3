# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Imitates the commands of kubectl that the manual uses to change objects."""
import os
import pathlib
from typing import Any

import yaml

from cluster import run
from definitions import Kubernetes, read_manifest

RECORDER = r"""kubectl() { printf '%s\0' "$@" $'\1' >>kubectl.calls; }"""


def calls_of(script: str, folder: pathlib.Path, path: pathlib.Path) -> list[list[str]]:
    """Runs the script with the programs in `path`. Returns the arguments of each kubectl."""
    run("bash", "-ec", f"{RECORDER}\n{script}", cwd=folder,
        env=os.environ | {"PATH": f"{path}:{os.environ['PATH']}"})
    record = folder / "kubectl.calls"
    calls = record.read_text().split("\0\1\0")[:-1]
    record.unlink()
    return [call.split("\0") for call in calls]


def merged(old: Any, patch: Any) -> Any:  # noqa: ANN401
    """A strategic merge: lists of objects are merged by their names, and others are replaced."""
    if isinstance(old, dict):
        return old | {key: merged(old.get(key), value) for key, value in patch.items()}
    if isinstance(old, list) and isinstance(old[0], dict):
        named = ({each["name"]: each for each in items} for items in (old, patch))
        return list(merged(*named).values())
    return patch


def change(cluster: Kubernetes, call: list[str], folder: pathlib.Path) -> None:
    key = "StatefulSet", "stock"
    match call:
        case ["create", "secret", "generic", name, files] if files.startswith("--from-file="):
            pairs = (each.split("=") for each in files.removeprefix("--from-file=").split(","))
            data = {pair[0]: (folder / pair[-1]).read_text() for pair in pairs}
            cluster.objects["Secret", name] = {"data": data}
        case ["set", "image", "statefulset/stock", image]:
            cluster.container["image"] = image.removeprefix(f"{cluster.container['name']}=")
        case ["patch", "statefulset/stock", "--patch", patch]:
            cluster.objects[key] = merged(cluster.objects[key], yaml.safe_load(patch))
        case ["patch", "statefulset/stock", "--type", "json", "--patch", patch]:
            (operation,) = yaml.safe_load(patch)
            assert operation["op"] == "remove"
            *parents, last = (int(step) if step.isdigit() else step
                              for step in operation["path"].split("/")[1:])
            place: Any = cluster.objects[key]
            for step in parents:
                place = place[step]
            del place[last]
        case ["apply", "--filename", file]:
            # Patched fields that the file lacks would stay, and only the partition is meant to.
            strategy = cluster.stateful_set["updateStrategy"]
            cluster.objects |= read_manifest((folder / file).read_text())
            cluster.stateful_set["updateStrategy"] = (strategy |
                                                      cluster.stateful_set["updateStrategy"])
        case _:
            raise AssertionError(f"this test does not imitate: kubectl {call}")
