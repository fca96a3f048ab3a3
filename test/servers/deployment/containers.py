# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Containers without an engine. Each has its own network, host name and root directory.

The caller must have network, mount and PID namespaces of its own. Then nothing here reaches another
host, and all mounts, links and processes end with the caller."""
import contextlib
import http.client
import itertools
import os
import pathlib
import re
import shutil
import subprocess
from collections.abc import Sequence

from cluster import Process, ask
from definitions import Definition, Object

START = """root=$1 volume=$2 path=$3 name=$4 mode=$5 user=$6 && shift 6 &&
    hostname "$name" && mount --bind "$volume" "$root$path" &&
    mount -o "remount,bind,$mode" "$root" && exec chroot --userspec="$user" "$root" "$@" """


def run(*command: str | pathlib.Path, lines: str = "") -> None:
    subprocess.run(command, input=lines, text=True, check=True)


class Engine:
    """A bridge at 10.83.0.1, the names, and a root directory with the programs."""

    def __init__(self, folder: pathlib.Path, programs: Sequence[str]) -> None:
        self.folder, self.root = folder, folder / "root"
        self.numbers = itertools.count(2)
        self.names: dict[str, str] = {}
        os.umask(0o022)
        for name in "data", "dev", "etc", "proc":
            (self.root / name).mkdir(parents=True)
        run("mount", "--bind", self.root, self.root)
        for system in map(pathlib.Path, ("/usr", "/bin", "/sbin", "/lib", "/lib64")):
            if system.is_symlink():
                (self.root / system.name).symlink_to(system.readlink())
            elif system.exists():
                (self.root / system.name).mkdir()
                run("mount", "--bind", "-o", "ro", system, self.root / system.name)
        run("mount", "-t", "tmpfs", "programs", self.root / "usr/local/bin")
        for program in programs:
            self.install_program(program)
        run("mount", "-t", "proc", "proc", self.root / "proc")
        for device in "dev/null", "dev/urandom":
            (self.root / device).touch()
            run("mount", "--bind", f"/{device}", self.root / device)
        (self.root / "etc/nsswitch.conf").write_text("hosts: files\n")
        self.resolve(["localhost"], "127.0.0.1")
        run("mount", "-t", "tmpfs", "names", "/run")  # for the names of `ip netns`
        run("ip", "-batch", "-", lines="link add switch address 02:00:00:00:00:01 type bridge\n"
            "address add 10.83.0.1/24 dev switch\nlink set switch up\n")

    def install_program(self, program: str) -> None:
        """Also copies its libraries that are outside the system's folders."""
        pathlib.Path(shutil.copy(program, self.root / "usr/local/bin")).chmod(0o755)
        listing = subprocess.run(["ldd", program], capture_output=True, text=True, check=False)
        for library in re.findall(r"=> /(.*) \(0x", listing.stdout):
            copy = self.root / library
            if not copy.exists():
                copy.parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(f"/{library}", copy)

    def install(self, path: str, text: str) -> None:
        """A file that all containers see."""
        file = self.root / path.lstrip("/")
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def resolve(self, names: Sequence[str], address: str) -> None:
        """With an empty address, the names no longer resolve."""
        self.names |= dict.fromkeys(names, address)
        new = self.root / "etc/hosts.new"
        new.write_text("".join(f"{at} {name}\n" for name, at in self.names.items() if at))
        new.replace(self.root / "etc/hosts")


class Container(Process):
    """One start of a container, at an address that none has had. Its names are not updated."""

    def __init__(self, engine: Engine, definition: Definition, flags: Sequence[str]) -> None:
        self.engine, self.definition = engine, definition
        number = next(engine.numbers)
        self.address, self.link = f"10.83.0.{number}", f"link{number}"
        run("ip", "-batch", "-", lines=f"netns add {self.link}\n"
            f"link add {self.link} type veth peer name eth0 netns {self.link}\n"
            f"link set {self.link} master switch up\n")
        run("ip", "-netns", self.link, "-batch", "-", lines="link set lo up\n"
            f"address add {self.address}/24 dev eth0\nlink set eth0 up\n")
        self.volume = engine.folder / definition.hostname
        if not self.volume.exists():
            (self.volume / "lost+found").mkdir(0o700, parents=True)
            os.chown(self.volume, *definition.volume_owner[:2])
            self.volume.chmod(definition.volume_owner[2])
        super().__init__(engine.folder / f"{definition.hostname}.log")
        with self.log.open("a") as log:
            print(f"-- starts at {self.address}", file=log, flush=True)
        self.launch([*self.in_network(), "unshare", "--mount", "--uts", "sh", "-c", START, "sh",
                     engine.root, self.volume, definition.volume_path, definition.hostname,
                     "ro" if definition.is_read_only else "rw", definition.user,
                     *definition.command, *flags], env=definition.environment)

    def in_network(self) -> list[str]:
        return ["nsenter", f"--net=/run/netns/{self.link}"]

    def publish(self) -> None:
        self.engine.resolve(self.definition.names, self.address)

    def execute(self, command: Sequence[str], seconds: float) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [*self.in_network(), "chroot", f"--userspec={self.definition.user}", self.engine.root,
             *command], env=self.definition.environment, timeout=seconds, capture_output=True,
            text=True, check=False)

    def passes(self, probe: Object) -> bool:
        self.check_running()
        with contextlib.suppress(OSError, http.client.HTTPException, subprocess.TimeoutExpired):
            if "exec" in probe:
                return self.execute(probe["exec"], probe["timeoutSeconds"]).returncode == 0
            at, path = f"{self.address}:{probe['httpGet']['port']}", probe["httpGet"]["path"]
            return 200 <= ask(at, path, seconds=probe["timeoutSeconds"])[0] < 400
        return False

    def await_stop(self) -> None:
        """After SIGTERM, the server must exit by itself within its grace period."""
        assert self.process.wait(self.definition.grace_seconds) == 0
        self.unplug()

    def unplug(self) -> None:
        """As a host that loses power: no connection is closed, and its address stays silent."""
        run("ip", "link", "delete", self.link)
        self.kill()
