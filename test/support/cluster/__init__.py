# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Starts real servers for tests and benchmarks, so that a script contains only its scenario:

    import sys

    from cluster import ADD, LEFT, Client, Cluster, Load

    old, new, quoratectl = sys.argv[1:]
    with Cluster(old, quoratectl=quoratectl) as c:
        c.bootstrap()
        client = Client(c[1].at)
        with Load([lambda: client.write(*ADD)]) as load:
            for server in c:
                server.binary = new
                server.restart()
                load.progress("applied", 10)
        c.leader().kill()
        assert c.leader().result(*LEFT) >= load.counts["applied"]
        assert "majority" in c.ctl("members")

ctest and test/run put test/support into PYTHONPATH. To start a script by hand, do the same:

    PYTHONPATH=test/support test/servers/sites/run PROGRAM...

A script that a page tells people to start extends sys.path itself, and so does one that imports a
module of another folder.

faults.py and relay.py have the faults, and test/servers/faults/run shows how to use each.
network.py has long links for benchmarks.

Ports stay reserved until the script ends. Its processes, mounts and temporary folders end with it,
also if it is killed. Every failed check raises AssertionError."""
from .checks import PATIENCE, expect, run_unittests, skip, skip_all, until
from .clients import ADD, LEFT, Answer, Client, Json, Redis, Stream, ask, write_access_file
from .cluster import IDS, Cluster
from .faults import (LoopDisk, SmallDisk, blocked_port, can_cut_power, crash_loop, cut_power,
                     isolate, paused)
from .load import Load, stock_load
from .manual import ROOT, blocks_of, released_tree, run_page, run_script, with_reserved_ports
from .network import Network
from .ports import endpoint, is_listening, reserve_address, reserve_port
from .processes import Process, execute, run, spawn, temporary_folder
from .programs import HOST, KV, LIVE_COUNTER, SERVE, SHARD_SERVER, WITNESS, Program
from .relay import Relay
from .server import Server

__all__ = [
    "ADD", "HOST", "IDS", "KV", "LEFT", "LIVE_COUNTER", "PATIENCE", "ROOT", "SERVE", "SHARD_SERVER",
    "WITNESS", "Answer", "Client", "Cluster", "Json", "Load", "LoopDisk", "Network", "Process",
    "Program", "Redis", "Relay", "Server", "SmallDisk", "Stream", "ask", "blocked_port",
    "blocks_of", "can_cut_power", "crash_loop", "cut_power", "endpoint", "execute", "expect",
    "is_listening", "isolate", "paused", "released_tree", "reserve_address", "reserve_port", "run",
    "run_page", "run_script", "run_unittests", "skip", "skip_all", "spawn", "stock_load",
    "temporary_folder", "until", "with_reserved_ports", "write_access_file"]
