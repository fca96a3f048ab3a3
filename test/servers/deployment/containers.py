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
import shlex
import shutil
import subprocess
import uuid
from collections.abc import Mapping, Sequence

from cluster import Process, ask
from definitions import Definition, Mount, Object


def run(*command: str | pathlib.Path, lines: str = "") -> None:
    subprocess.run(command, input=lines, text=True, check=True)


class Engine:
    """A bridge at 10.83.0.1, the names, the images, the volumes and a root directory."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.folder, self.root = folder, folder / "root"
        self.numbers = itertools.count(2)
        self.names: dict[str, str] = {}
        os.umask(0o022)
        for name in "dev", "etc/ssl", "proc":
            (self.root / name).mkdir(parents=True)
        run("mount", "--bind", self.root, self.root)
        for system in map(pathlib.Path, ("/usr", "/bin", "/sbin", "/lib", "/lib64")):
            if system.is_symlink():
                (self.root / system.name).symlink_to(system.readlink())
            elif system.exists():
                (self.root / system.name).mkdir()
                run("mount", "--bind", "-o", "ro", system, self.root / system.name)
        self.images = folder / "images"
        self.images.mkdir()
        run("mount", "-t", "tmpfs", "images", self.images)
        run("mount", "-t", "proc", "proc", self.root / "proc")
        for device in "dev/null", "dev/urandom":
            (self.root / device).touch()
            run("mount", "--bind", f"/{device}", self.root / device)
        shutil.copy("/etc/ssl/openssl.cnf", self.root / "etc/ssl")  # it marks an authority as one
        (self.root / "etc/nsswitch.conf").write_text("hosts: files\n")
        self.resolve(["localhost"], "127.0.0.1")
        run("mount", "-t", "tmpfs", "names", "/run")  # for the names of `ip netns`
        run("ip", "-batch", "-", lines="link add switch address 02:00:00:00:00:01 type bridge\n"
            "address add 10.83.0.1/24 dev switch\nlink set switch up\n")

    def image(self, name: str) -> pathlib.Path:
        """An image is its /usr/local/bin. With a colon, the folder could not be in PATH."""
        return self.images / name.replace(":", "-")

    def add_image(self, name: str, programs: Mapping[str, pathlib.Path]) -> None:
        self.image(name).mkdir()
        for installed, program in programs.items():
            pathlib.Path(shutil.copy(program, self.image(name) / installed)).chmod(0o755)
            self.install_libraries(program)

    def install_libraries(self, program: pathlib.Path) -> None:
        """Copies the libraries that are outside the system's folders."""
        listing = subprocess.run(["ldd", program], capture_output=True, text=True, check=False)
        for library in re.findall(r"=> /(.*) \(0x", listing.stdout):
            copy = self.root / library
            if not copy.exists():
                copy.parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(f"/{library}", copy)

    def volume(self, mount: Mount) -> pathlib.Path:
        """Creates the volume and its mount point if they are missing."""
        (self.root / mount.path.lstrip("/")).mkdir(parents=True, exist_ok=True)
        volume = self.folder / mount.source
        if not volume.exists():
            (volume / "lost+found").mkdir(0o700, parents=True)
            os.chown(volume, *mount.owner[:2])
            volume.chmod(mount.owner[2])
        return volume

    def project(self, name: str, files: Mapping[str, str], group: int, mode: int) -> None:
        """Fills a volume as the kubelet does: one symbolic link switches all files at once."""
        volume = self.folder / name
        version = volume / f"..{uuid.uuid4()}"
        version.mkdir(parents=True)
        for file, text in files.items():
            (version / file).write_text(text)
            (version / file).chmod(mode)
            os.chown(version / file, 0, group)
            if not (volume / file).is_symlink():
                (volume / file).symlink_to(f"..data/{file}")
        (volume / "..new").symlink_to(version.name)
        (volume / "..new").replace(volume / "..data")

    def resolve(self, names: Sequence[str], address: str) -> None:
        """With an empty address, the names no longer resolve."""
        self.names |= dict.fromkeys(names, address)
        new = self.root / "etc/hosts.new"
        new.write_text("".join(f"{at} {name}\n" for name, at in self.names.items() if at))
        new.replace(self.root / "etc/hosts")


class Container(Process):
    """A container, at an address that none has had. Its names are not updated."""

    def __init__(self, engine: Engine, definition: Definition, flags: Sequence[str]) -> None:
        self.engine = engine
        number = next(engine.numbers)
        self.address, self.link = f"10.83.0.{number}", f"link{number}"
        run("ip", "-batch", "-", lines=f"netns add {self.link}\n"
            f"link add {self.link} type veth peer name eth0 netns {self.link}\n"
            f"link set {self.link} master switch up\n")
        run("ip", "-netns", self.link, "-batch", "-", lines="link set lo up\n"
            f"address add {self.address}/24 dev eth0\nlink set eth0 up\n")
        self.volume = engine.volume(definition.mounts[0])
        super().__init__(engine.folder / f"{definition.hostname}.log")
        self.start(definition, flags)

    def start(self, definition: Definition, flags: Sequence[str]) -> None:
        self.definition = definition
        with self.log.open("a") as log:
            print(f"-- starts at {self.address}", file=log, flush=True)
        self.launch(self.inside([*definition.command, *flags]), env=definition.environment)

    def inside(self, command: Sequence[str]) -> list[str]:
        """A command line that runs the command with this container's network, files and user."""
        engine, definition = self.engine, self.definition
        image = engine.image(definition.image)
        steps = [["hostname", definition.hostname],
                 ["mount", "--bind", image, engine.root / "usr/local/bin"],
                 *(["mount", "--bind", "-o", "rw" if mount.is_writable else "ro",
                    engine.volume(mount), f"{engine.root}{mount.path}"]
                   for mount in definition.mounts),
                 ["mount", "-o", f"remount,bind,{'ro' if definition.is_read_only else 'rw'}",
                  engine.root],
                 ["exec", "chroot", f"--userspec={definition.user}", engine.root, *command]]
        return ["nsenter", f"--net=/run/netns/{self.link}", "unshare", "--mount", "--uts",
                "sh", "-c", " && ".join(shlex.join(map(str, step)) for step in steps)]

    def publish(self) -> None:
        self.engine.resolve(self.definition.names, self.address)

    def execute(self, command: Sequence[str], seconds: float) -> subprocess.CompletedProcess[str]:
        return subprocess.run(self.inside(command), env=self.definition.environment,
                              timeout=seconds, capture_output=True, text=True, check=False)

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
