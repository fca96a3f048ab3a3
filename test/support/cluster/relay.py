# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""A TCP relay that records, delays or holds back the bytes of each direction. Needs no root."""
import contextlib
import queue
import socket
import threading
import time
from collections.abc import Callable, Iterator

from .ports import endpoint, reserve_address


def in_background(work: Callable[..., None], *arguments: object) -> threading.Thread:
    thread = threading.Thread(target=work, args=arguments, daemon=True)
    thread.start()
    return thread


class Direction:
    def __init__(self) -> None:
        self.streams: list[bytearray] = []  # the bytes of each connection
        self.delay = 0.0  # seconds
        self.is_open = threading.Event()
        self.is_open.set()

    @contextlib.contextmanager
    def cut(self) -> Iterator[None]:
        """Nothing arrives, not even the end of a connection. The bytes arrive afterwards, as they
        do when TCP retransmits them."""
        self.is_open.clear()
        try:
            yield
        finally:
            self.is_open.set()

    def copy(self, source: socket.socket, sink: socket.socket) -> None:
        """A second thread delivers, so that the delays of consecutive messages do not add up."""
        self.streams.append(seen := bytearray())
        in_flight: queue.SimpleQueue[tuple[float, bytes]] = queue.SimpleQueue()
        delivery = in_background(self.deliver, in_flight, sink)
        with contextlib.suppress(OSError):
            while self.is_open.wait() and (data := source.recv(1 << 16)):
                seen += data
                in_flight.put((time.monotonic() + self.delay, data))
        in_flight.put((time.monotonic() + self.delay, b""))
        delivery.join()

    def deliver(self, in_flight: queue.SimpleQueue[tuple[float, bytes]],
                sink: socket.socket) -> None:
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while True:
                due, data = in_flight.get()
                if (remaining := due - time.monotonic()) > 0:
                    time.sleep(remaining)
                self.is_open.wait()
                if not data:
                    break
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)


class Relay:
    """Listens at `at`. `inward` leads to the target, and `outward` back to its callers."""

    def __init__(self, target: str) -> None:
        self.target, self.at = target, reserve_address()
        self.listener = socket.create_server(endpoint(self.at))
        self.inward, self.outward = Direction(), Direction()
        in_background(self.accept)

    def accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                in_background(self.serve, self.listener.accept()[0])

    def serve(self, caller: socket.socket) -> None:
        with (caller, contextlib.suppress(OSError),
              socket.create_connection(endpoint(self.target)) as target):
            back = in_background(self.outward.copy, target, caller)
            self.inward.copy(caller, target)
            back.join()

    def close(self) -> None:
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()
