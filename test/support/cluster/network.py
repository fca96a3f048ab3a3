# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Sites with long links between them.

Each site is a network namespace, and a process delays the IP packets between sites. So TCP's own
windows and timers take part, which a Relay would hide. The script reaches all sites without delay.
"""
import ctypes
import fcntl
import heapq
import itertools
import multiprocessing
import os
import select
import struct
import subprocess
import time
from collections.abc import Callable, Iterable

from .faults import is_isolated
from .ports import endpoint
from .processes import run, spawn
from .server import Server

PEERS, CLIENTS = "192.0.2", "198.51.100"  # the last number of an address is its site
SCRIPT = f"{CLIENTS}.254"
TUNNELS = "/dev/net/tun"
TUNSETIFF, TUNSETOFFLOAD = 0x400454CA, 0x400454D0
IFF_TUN, IFF_NO_PI, IFF_VNET_HDR = 0x1, 0x1000, 0x4000
TUN_F_CSUM, TUN_F_TSO4 = 0x1, 0x2
VNET_HEADER_BYTES = 10
PACKET_BYTES_MAX = VNET_HEADER_BYTES + 65536

forking = multiprocessing.get_context("fork")


def open_tunnel(name: str) -> int:
    """With offloading, a packet has up to 64 KiB, so that Python keeps up with TCP."""
    tunnel = os.open(TUNNELS, os.O_RDWR)
    fcntl.ioctl(tunnel, TUNSETIFF,
                struct.pack("16sH22x", name.encode(), IFF_TUN | IFF_NO_PI | IFF_VNET_HDR))
    fcntl.ioctl(tunnel, TUNSETOFFLOAD, TUN_F_CSUM | TUN_F_TSO4)
    return tunnel


def create_site(site: int) -> list[object]:
    """Moves the site's tunnel into a new namespace. Returns the command that enters it."""
    holder = spawn("unshare", "-n", "sh", "-c", "echo && exec cat", stdin=subprocess.PIPE,
                   stdout=subprocess.PIPE)
    if not (holder.stdout and holder.stdout.readline()):
        raise AssertionError("cannot create a network namespace")
    enter: list[object] = ["nsenter", f"--net=/proc/{holder.pid}/ns/net"]
    run("sh", "-ec", f"""
        ip link set tunnel{site} netns {holder.pid}
        ip link add site{site} up type veth peer name script netns {holder.pid}
        ip address add {SCRIPT} peer {CLIENTS}.{site} dev site{site}""")
    # Without saved metrics, a connection learns nothing from those of an earlier measurement.
    run(*enter, "sh", "-ec", f"""
        echo 1 >/proc/sys/net/ipv4/tcp_no_metrics_save
        ip link set lo up
        ip link set script up
        ip address add {CLIENTS}.{site} peer {SCRIPT} dev script
        ip link set tunnel{site} txqueuelen 20000 up
        ip address add {PEERS}.{site}/32 dev tunnel{site}
        ip route add {PEERS}.0/24 dev tunnel{site} congctl cubic""")
    return enter


class Network:
    """Has the sites 1 to `count`, until the script ends. A script can have only one network."""

    def __init__(self, count: int) -> None:
        assert is_isolated(), "call isolate() first"
        sites = range(1, count + 1)
        self.tunnels = {site: open_tunnel(f"tunnel{site}") for site in sites}
        self.launchers = {site: create_site(site) for site in sites}
        links = list(itertools.permutations(sites, 2))
        self.delays = {link: forking.RawValue(ctypes.c_double) for link in links}
        self.delivered = {link: forking.RawValue(ctypes.c_uint64) for link in links}
        forking.Process(target=self.forward_packets, args=(os.getpid(),), daemon=True).start()

    @staticmethod
    def is_possible() -> bool:
        return os.access(TUNNELS, os.R_OK | os.W_OK)

    def place(self, servers: Iterable[Server]) -> None:
        """Puts each server at the site of its ID. Call this before its first start."""
        for server in servers:
            server.launcher = self.launchers[server.id]
            server.peer = f"{PEERS}.{server.id}:{endpoint(server.peer)[1]}"
            server.at = f"{CLIENTS}.{server.id}:{endpoint(server.at)[1]}"

    def set_round_trips(self, milliseconds: Callable[[int, int], float]) -> None:
        for link, delay in self.delays.items():
            delay.value = milliseconds(*link) / 2000

    def bytes_delivered(self, source: int, target: int) -> int:
        return int(self.delivered[source, target].value)

    def forward_packets(self, script: int) -> None:
        site_of = {tunnel: site for site, tunnel in self.tunnels.items()}
        in_flight: list[tuple[float, tuple[int, int], bytes]] = []  # a heap, by time of arrival
        while os.getppid() == script:
            wait = max(0, in_flight[0][0] - time.monotonic()) if in_flight else 1
            for tunnel in select.select(site_of, [], [], wait)[0]:
                packet = os.read(tunnel, PACKET_BYTES_MAX)
                link = site_of[tunnel], packet[VNET_HEADER_BYTES + 19]
                if packet[VNET_HEADER_BYTES] >> 4 == 4 and link in self.delays:  # IPv4
                    arrival = time.monotonic() + self.delays[link].value
                    heapq.heappush(in_flight, (arrival, link, packet))
            while in_flight and in_flight[0][0] <= time.monotonic():
                _, link, packet = heapq.heappop(in_flight)
                os.write(self.tunnels[link[1]], packet)
                self.delivered[link].value += len(packet) - VNET_HEADER_BYTES
