# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""How each kind of server is started, and how a test knows that it is ready."""
import os
from collections.abc import Callable
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from .server import Server


def answers_ready(server: "Server") -> bool:
    """A witness serves no clients, so its /ready never succeeds."""
    status, text = server.ask("/ready")
    return status == 200 or "working witness" in text


def is_open(server: "Server") -> bool:
    return server.status().get("state") in ("waiting", "running")


class Program(NamedTuple):
    flags: str  # {name} stands for that attribute of the Server
    is_ready: Callable[["Server"], object] = answers_ready
    has_bootstrap: bool = True  # whether it takes --bootstrap and --join


NODE = "--id {id} --dir {dir} --peer {peer}"
SERVE = Program(NODE + " --client {at}")
KV = Program(NODE + " --admin {at} --client {redis_at}")
WITNESS = Program(NODE + " --admin {at}")
HOST = Program(NODE + " --client {at}", has_bootstrap=False)
SHARD_SERVER = Program(NODE + " --listen {at}", has_bootstrap=False)  # works in every release
LIVE_COUNTER = Program("{id} {dir} {peer} {at}", is_open, has_bootstrap=False)
BY_NAME = {"kv": KV, "kv_rocksdb": KV, "quorate_witness": WITNESS, "shard_server": SHARD_SERVER,
           "large_store": HOST, "live_counter": LIVE_COUNTER}


def program_of(binary: str) -> Program:
    return BY_NAME.get(os.path.basename(binary), SERVE)
