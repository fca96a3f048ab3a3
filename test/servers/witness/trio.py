# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Three real nodes, of which the third is usually a witness, and relays that watch their links."""
import contextlib
import pathlib
import re
import socket
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterator, Sequence

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "test/servers/serve"))
from cluster import IDS, PATIENCE, Cluster, ask, free_port, until  # noqa: E402

SERVERS, WITNESS = (1, 2), 3


def run(*command: object, code: int = 0) -> str:
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True,
                          check=False, timeout=2 * PATIENCE)
    assert done.returncode == code, done
    return done.stdout + done.stderr


class Relay:
    """Stands before a node's peer port, and keeps all bytes that pass in each direction."""

    def __init__(self, target: int) -> None:
        self.target = target
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = int(self.listener.getsockname()[1])
        self.inward: list[bytearray] = []
        self.outward: list[bytearray] = []
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self.serve, args=[self.listener.accept()[0]],
                                 daemon=True).start()

    def serve(self, caller: socket.socket) -> None:
        with caller, contextlib.suppress(OSError), socket.create_connection(
                ("127.0.0.1", self.target)) as node:
            back = threading.Thread(target=self.copy, args=(node, caller, self.outward),
                                    daemon=True)
            back.start()
            self.copy(caller, node, self.inward)
            back.join()

    @staticmethod
    def copy(source: socket.socket, sink: socket.socket, streams: list[bytearray]) -> None:
        streams.append(seen := bytearray())
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(1 << 16):
                seen += data
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)

    def close(self) -> None:
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()


class Trio(Cluster):
    """`commands` has each node's program, and the flags that it gets at every start."""

    def __init__(self, server: str, third: Sequence[str], folder: pathlib.Path) -> None:
        super().__init__(server, folder)
        self.commands = {1: [server], 2: [server], WITNESS: list(third)}
        self.relays: dict[int, Relay] = {}
        self.loads: list[subprocess.Popen[str]] = []

    def add_node(self, i: int, *command: str) -> None:
        self.commands[i] = list(command)
        for ports in self.ports, self.redis_ports, self.peers:
            ports[i] = free_port()
        self.advertised[i] = self.peers[i]

    def add_relays(self) -> None:
        self.relays = {i: Relay(self.peers[i]) for i in IDS}
        self.advertised = {i: relay.port for i, relay in self.relays.items()}

    def is_witness(self, i: int) -> bool:
        return "--witness" in self.commands[i] or self.commands[i][0].endswith("quorate_witness")

    def at(self, *ids: int) -> str:
        return ",".join(f"127.0.0.1:{self.ports[i]}" for i in ids or IDS)

    def start(self, i: int, *flags: str) -> None:
        ports = {"kv": ["--admin", self.at(i), "--client", f"127.0.0.1:{self.redis_ports[i]}"],
                 "quorate_witness": ["--admin", self.at(i)]}.get(
                     pathlib.Path(self.commands[i][0]).name, ["--client", self.at(i)])
        with self.log(i).open("ab") as log:
            self.processes[i] = subprocess.Popen(
                [*self.commands[i], "--id", str(i), "--dir", self.folder / str(i), "--peer",
                 f"127.0.0.1:{self.peers[i]}", "--advertise", f"127.0.0.1:{self.advertised[i]}",
                 *ports, *self.flags, *flags], stdout=log, stderr=log)

    def members(self, ids: Sequence[int] = IDS) -> str:
        return ",".join(f"{i}=127.0.0.1:{self.advertised[i]}" + "/witness" * self.is_witness(i)
                        for i in ids)

    def bootstrap(self, *flags: str) -> None:
        self.flags = list(flags)
        for i in reversed(IDS):
            self.start(i, *(["--bootstrap", self.members()] if i == 1 else ["--join"]))
        self.await_protection()

    def status(self, i: int) -> dict[str, object]:
        assert self.processes[i].poll() is None, f"node {i} has ended"
        return super().status(i)

    def await_ready(self, i: int) -> None:
        until(f"node {i} is ready", lambda: self.status(i).get("ready"))

    def await_line(self, i: int, text: str) -> None:
        until(f"node {i} logs '{text}'", lambda: text in self.log(i).read_text())

    def metric(self, i: int, name: str) -> float:
        found = re.search(rf"(?m)^{name} (\S+)$", ask(self.ports[i], "/metrics")[1])
        assert found, name
        return float(found[1])

    def running(self) -> list[int]:
        return [i for i, process in self.processes.items() if process.returncode is None]

    def leader(self) -> int:
        def find() -> int | None:
            _, leads, i = max((status.get("term", 0), status.get("role") == "leader", i)
                              for i in self.running() for status in [self.status(i)])
            return i if leads else None
        return until("there is a leader", find)

    def await_protection(self) -> int:
        """Waits until every node follows one leader, which needs no witness. Returns the leader."""
        def find() -> int | None:
            leader = self.leader()
            commit = self.status(leader)["commit"]
            for i in self.running():
                until(f"node {i} catches up",
                      lambda i=i: self.status(i).get("applied", -1) >= commit)
            now = [self.status(i) for i in self.running()]
            is_calm = all(s["ready"] and s["leader"] == leader for s in now)
            return leader if is_calm and not any(s.get("exposed") for s in now) else None
        return until("the cluster is protected", find)

    def stop(self, i: int) -> None:
        self.processes[i].terminate()
        self.await_exit(i)

    def kill(self, i: int) -> None:
        self.processes[i].kill()
        self.processes[i].wait()

    def files(self, i: int) -> dict[pathlib.Path, bytes]:
        return {file: file.read_bytes() for file in (self.folder / str(i)).rglob("*")
                if file.is_file()}

    def ctl(self, quoratectl: str, *words: str) -> tuple[int, str]:
        done = subprocess.run([quoratectl, "--at", self.at(*self.running()), *words], text=True,
                              capture_output=True, check=False, timeout=3 * PATIENCE)
        return done.returncode, done.stdout + done.stderr

    @contextlib.contextmanager
    def load(self, stock_client: str, writes: int, *ids: int) -> Iterator[None]:
        """Keeps so many writes in flight. Each must be acknowledged, and applied exactly once."""
        client = subprocess.Popen([stock_client, self.at(*ids), "load", "0", str(writes)],
                                  stdout=subprocess.PIPE, text=True)
        self.loads.append(client)
        assert client.stdout and client.stdout.readline().startswith("writing")
        yield
        client.terminate()
        summary = client.communicate(timeout=PATIENCE)[0]
        assert client.returncode == 0 and "unknown 0, doubled 0, lost 0" in summary, summary


def redis(trio: Trio, i: int, command: str) -> str:
    """The first line of the reply."""
    with socket.create_connection(("127.0.0.1", trio.redis_ports[i]), PATIENCE) as connection:
        connection.sendall(command.encode() + b"\r\n")
        with connection.makefile("r") as replies:
            return replies.readline().strip()


@contextlib.contextmanager
def trio_of(server: str, *third: str) -> Iterator[Trio]:
    with tempfile.TemporaryDirectory(prefix="quorate-witness.") as folder:
        trio = Trio(server, third, pathlib.Path(folder))
        try:
            yield trio
        except BaseException:
            for i in sorted(trio.processes):
                print(f"---- node {i}\n{trio.log(i).read_text()[-3000:]}")
            raise
        finally:
            for process in [*trio.loads, *trio.processes.values()]:
                process.kill()
                process.wait()
            for relay in trio.relays.values():
                relay.close()
