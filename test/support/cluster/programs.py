# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""How each kind of server is started, and how a test knows that it is ready."""
import os
from collections.abc import Callable
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from .server import Server


def answers_ready(server: "Server") -> bool:
    return server.ask("/ready")[0] == 200


class Program(NamedTuple):
    flags: str  # {name} stands for that attribute of the Server
    is_ready: Callable[["Server"], object] = answers_ready
    has_bootstrap: bool = True  # whether it takes --bootstrap and --join


NODE = "--id {id} --dir {dir} --peer {peer}"
SERVE = Program(NODE + " --client {at}")
KV = Program(NODE + " --admin {at} --client {redis_at}")
WITNESS = Program(NODE + " --admin {at}", lambda server: server.status().get("ready"))
HOST = Program(NODE + " --client {at}", has_bootstrap=False)
SHARD_SERVER = Program(NODE + " --listen {at}", has_bootstrap=False)  # works in every release
BY_NAME = {"kv": KV, "kv_rocksdb": KV, "quorate_witness": WITNESS, "shard_server": SHARD_SERVER,
           "large_store": HOST}


def program_of(binary: str) -> Program:
    return BY_NAME.get(os.path.basename(binary), SERVE)
