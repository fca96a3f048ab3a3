#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""quoratectl operates hosts of shard_server, and no acknowledged write is lost.

Under load, a fourth host joins three, the first is drained and stopped, a backup is taken and
restored on a host that then grows to three, and a lost host is replaced. No command of quoratectl
is retried, except those that the test interrupts."""
import argparse
import concurrent.futures
import contextlib
import http.client
import itertools
import json
import os
import pathlib
import random
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from typing import Any

sys.dont_write_bytecode = True
from hosts import PATIENCE, Failure, reserved_address, wait_until  # noqa: E402

CLIENTS = 4
WRITE_PAUSE = 0.01  # seconds; every write is read back, so their number must stay moderate
DUPLICATE = 33  # the key of a second server with ID 3
Write = tuple[int, str]  # group and key; the value is the key


def expect(is_true: object, what: object) -> None:
    if not is_true:
        raise Failure(str(what)[:3000])


class Server:
    client_flag = "--listen"
    open_message = "listening on"

    def __init__(self, program: str, number: int, root: pathlib.Path, peer: str, at: str) -> None:
        self.number = number
        self.peer = peer
        self.at = at
        self.directory = root / f"data{number}"
        self.output = root / f"output{number}"
        self.command = [program, "--id", str(number), "--dir", str(self.directory), "--peer", peer,
                        self.client_flag, at]

    def start(self, *more: str) -> None:
        with self.output.open("w") as output:
            self.process = subprocess.Popen([*self.command, *more], stdout=output, stderr=output)

        def listens() -> bool:
            expect(self.process.poll() is None, f"host {self.number} has exited")
            return self.open_message in self.output.read_text()
        wait_until(listens, f"host {self.number} to open")

    def run(self, flags: str) -> subprocess.CompletedProcess[str]:
        """Runs the program with flags that make it exit."""
        return subprocess.run([*self.command, *flags.split()], capture_output=True, text=True,
                              check=False, timeout=PATIENCE)

    def end(self, how: signal.Signals = signal.SIGKILL) -> int:
        self.process.send_signal(how)
        return self.process.wait(PATIENCE)

    def status(self, path: str = "/v1/status") -> Any:  # noqa: ANN401
        with contextlib.closing(http.client.HTTPConnection(self.at, timeout=PATIENCE)) as link:
            link.request("GET", path)
            return json.load(link.getresponse())


class StockServer(Server):
    """A single node, for the tests in ../released."""
    client_flag = "--client"
    open_message = "clients at"


class Client(contextlib.AbstractContextManager["Client"]):
    """Posts to random servers until one has the group and answers. The list may change."""

    def __init__(self, servers: Sequence[Server]) -> None:
        self.servers = servers
        self.links: dict[Server, http.client.HTTPConnection] = {}

    def __exit__(self, *_: object) -> None:
        for link in self.links.values():
            link.close()

    def post(self, group: int, route: str, **body: str) -> Any:  # noqa: ANN401
        """Each key is always written with the same value, so a write may be repeated."""
        end = time.monotonic() + PATIENCE
        for tries in itertools.count():
            server = random.choice(list(self.servers))
            link = self.links.setdefault(
                server, http.client.HTTPConnection(server.at, timeout=PATIENCE))
            try:
                link.request("POST", f"/v1/groups/{group}/{route}", json.dumps(body).encode(),
                             {"Content-Type": "application/json"})
                response = link.getresponse()
                answer = json.load(response)
                if response.status == 200:
                    break
                expect(response.status in (503, 520) or answer["error"] == "wrong_group", answer)
            except (OSError, http.client.HTTPException) as error:
                link.close()
                answer = error
            expect(time.monotonic() < end, f"group {group} does not answer: {answer}")
            time.sleep(min(tries, 20) * 0.005)
        return answer["result"]


def in_parallel(servers: Sequence[Server], writes: Sequence[Write],
                each: Callable[[Client, int, str], None]) -> None:
    def work(first: int) -> None:
        with Client(servers) as client:
            for group, key in writes[first::CLIENTS]:
                each(client, group, key)
    with concurrent.futures.ThreadPoolExecutor(CLIENTS) as pool:
        list(pool.map(work, range(CLIENTS)))


def put(client: Client, group: int, key: str) -> None:
    client.post(group, "commands/put", key=key, value=key)


def check(client: Client, group: int, key: str) -> None:
    expect(client.post(group, "queries/get", key=key) == key, f"group {group} has lost {key}")


class Load(contextlib.AbstractContextManager["Load"]):
    """Writes new keys to random groups, and appends the acknowledged ones to `writes`."""

    def __init__(self, servers: Sequence[Server], groups: int, writes: list[Write]) -> None:
        self.writes = writes
        self.must_end = threading.Event()
        self.errors: list[Exception] = []
        self.threads = [threading.Thread(target=self.run, args=(servers, groups, n), daemon=True)
                        for n in range(CLIENTS)]
        for thread in self.threads:
            thread.start()

    def run(self, servers: Sequence[Server], groups: int, number: int) -> None:
        keys = (f"{number}-{count}" for count in itertools.count())
        try:
            with Client(servers) as client:
                while not self.must_end.wait(WRITE_PAUSE):
                    write = (random.randint(1, groups), next(keys))
                    put(client, *write)
                    self.writes.append(write)
        except Exception as error:  # noqa: BLE001
            self.errors.append(error)

    def await_writes(self) -> None:
        goal = len(self.writes) + 50
        wait_until(lambda: bool(self.errors) or len(self.writes) >= goal, "acknowledged writes")
        expect(not self.errors, self.errors)

    def __exit__(self, failed: object, *_: object) -> None:
        self.must_end.set()
        if not failed:
            for thread in self.threads:
                thread.join()
            expect(not self.errors, self.errors)


@contextlib.contextmanager
def timed(what: str) -> Iterator[None]:
    began = time.monotonic()
    yield
    print(f"{time.monotonic() - began:6.1f} s  {what}", flush=True)


class Trial:
    def __init__(self, tool: str, servers: dict[int, Server], root: pathlib.Path,
                 groups: int) -> None:
        self.tool = tool
        self.servers = servers
        self.root = root
        self.groups = groups
        self.all = f"1-{groups}"
        self.running: list[Server] = []
        self.writes: list[Write] = []

    def start(self, number: int) -> None:
        self.servers[number].start()
        self.running.append(self.servers[number])

    def command(self, line: str, at: Sequence[int]) -> list[str]:
        addresses = ",".join(self.servers[number].at for number in at)
        return [self.tool, "--at", addresses, "--wait", str(PATIENCE), *line.split()]

    def ctl(self, line: str, at: Sequence[int], code: int = 0, text: str = "") -> str:
        done = subprocess.run(self.command(line, at), capture_output=True, text=True, check=False,
                              cwd=self.root, timeout=3 * PATIENCE)
        expect(done.returncode == code and text in done.stdout + done.stderr,
               f"'{line}' exited with {done.returncode}:\n{done.stdout}{done.stderr}")
        return done.stdout

    def json(self, line: str, at: Sequence[int]) -> Any:  # noqa: ANN401
        return json.loads(self.ctl(f"{line} --json", at))

    def interrupt(self, line: str, at: Sequence[int], how: signal.Signals) -> None:
        """Signals the command when the last host of `at` has a quarter of the groups."""
        target = self.servers[at[-1]]
        command = [*self.command(line, at), "--parallel", str(min(32, 1 + self.groups // 20))]
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              text=True) as run:
            try:
                wait_until(lambda: run.poll() is not None or
                           target.status()["groups"] >= self.groups // 4, f"'{line}' to begin")
            finally:
                run.send_signal(how)
            output = run.communicate(timeout=PATIENCE)[0]
        # On a slow machine the command may end before this test sees its progress.
        expect(run.returncode in (-how, 0), f"'{line}' exited with {run.returncode}:\n{output}")
        print(f"          '{line}' " + ("was interrupted" if run.returncode else "ended first") +
              f" with {target.status()['groups']} groups on host {target.number}")

    def layout(self, at: Sequence[int]) -> list[tuple[int, list[int], list[int]]]:
        groups = self.json("groups", at)["groups"]
        return [(g["group"], g["members"], g["replicas"]) for g in groups]

    def expect_all_on(self, *hosts: int) -> None:
        wanted = [(group, list(hosts), list(hosts)) for group in range(1, self.groups + 1)]
        found = self.layout(hosts[:1])
        expect(found == wanted, [each for each in found if each[1:] != wanted[0][1:]] or len(found))

    # ---- the steps

    def create(self) -> None:
        for number in (1, 2, 3):
            self.start(number)
        self.ctl("create 1", [1, 2], 1, "fewer than three hosts")
        self.ctl(f"plan create {self.all}", [1, 2, 3], 0, f"{self.all}: create on hosts 1,2,3")
        expect(not self.layout([1, 2, 3]), "a dry run has created groups")
        with timed(f"create {self.groups} groups"):
            self.ctl(f"create {self.all}", [1, 2, 3], 0, f"created {self.groups} groups")
        self.writes += [(group, "first") for group in range(1, self.groups + 1)]
        in_parallel(self.running, self.writes, put)

    def look(self) -> None:
        def all_rest() -> bool:
            return all(server.status()["resting"] == self.groups for server in self.running)

        def wakes_nothing() -> bool:  # on a slow machine, a link may break and wake the groups
            wait_until(all_rest, "all groups to rest")
            with timed("list hosts and groups"):
                self.ctl("hosts", [1], 0, self.servers[3].at)
                self.ctl("groups", [1], 0, f"{self.groups} groups")
                self.ctl("groups trouble", [2])
                self.ctl("status", [3], 0, "link to host 1")
                self.ctl("--group 2 status", [1], 0, "resting")
            return all_rest()
        expect(any(wakes_nothing() for _ in range(5)), "listing wakes groups")
        self.expect_all_on(1, 2, 3)

    def refuse_and_plan(self) -> None:
        self.start(4)
        for line in ("create 0", "move 1 2", "drain 1 to 1", "--group 1 hosts", "--group x members",
                     "drain 1 --parallel 0", "backup -", "backup"):
            self.ctl(line, [1], 2)
        self.ctl("members", [1, 2], 1, "quoratectl: --at names hosts of many groups: name a group")
        self.ctl("replace 3 127.0.0.1:1", [1], 1, "run 'replace 3 NEW'")
        self.ctl("--group 1 advise", [1], 2, "does not support hosts")
        self.ctl("autopilot", [1], 1, "these hosts have no catalog")
        for line in ("zone 1 east", "--group 1 autopilot", "--group 1 autopilot pause",
                     "--group 1 plan zone 1 east", "--group 1 add 4 127.0.0.1:1 spare"):
            self.ctl(line, [1], 1, "the groups of a host have no autopilot")
        self.ctl("drain 1", [1], 1, "add a new host to --at")
        self.ctl("move 1 1 4", [1], 1, "host 4 was not found")
        self.ctl("replace 1 4", [1, 4], 1, "use 'drain'")
        self.ctl(f"destroy {self.all}", [1], 1, "append 'force'")
        self.ctl("drop 1", [1], 1, "use 'destroy' or 'move'")
        self.ctl("create 1 on 4", [1, 4], 1, "exists already, on hosts 1,2,3")
        self.ctl(f"create {self.all}", [4, 1], 0, f"created 0 groups; {self.groups} needed no")
        with timed("dry runs"):
            self.ctl("plan drain 1", [1, 4], 0, f"{self.all}: move from host 1 to host 4")
            self.ctl(f"plan destroy {self.all}", [1], 0, f"{self.groups} groups would be destroyed")
            for line in ("move 1 2 4", "drop 1 on 1 force", "upgrade", "backup backup"):
                expect(self.json(f"plan {line}", [1, 4])["outcome"] == "planned", line)
        expect(self.servers[4].status()["groups"] == 0, "a dry run has moved a group")
        expect(not (self.root / "backup").exists(), "a dry run has written a backup")
        self.expect_all_on(1, 2, 3)

    def duplicate_id(self) -> None:
        """An empty process with the ID of host 3 must not hide the real one."""
        self.servers[DUPLICATE].start()
        self.ctl("drain 3", [1, DUPLICATE, 4], 1, "are both host 3")
        self.servers[DUPLICATE].end()

    def drain(self) -> None:
        with timed("drain host 1, in two runs"):
            self.interrupt("drain 1", [1, 4], signal.SIGKILL)
            self.ctl("drain 1", [1, 4], 0, "host 1 has no replica, and can be stopped")
        expect(self.servers[1].status()["groups"] == 0, "the drained host has replicas")
        self.running.remove(self.servers[1])
        expect(self.servers[1].end(signal.SIGTERM) == 0, "host 1 did not stop cleanly")
        self.expect_all_on(2, 3, 4)

    def back_up_and_restore(self) -> None:
        before = list(self.writes)
        with timed("backup, which first waits until the stopped host is forgotten"):
            self.ctl("backup backup", [2], 0, f"backup: {self.groups} groups")
        self.ctl("backup backup", [2], 1, "use a new directory")
        with timed("verify"):
            self.ctl("verify backup", [2], 0, f"intact: {self.groups} groups")
        restored = self.servers[9]
        with timed("restore"):
            restored.start("--name", "restored", "--restore", str(self.root / "backup"))
        with timed(f"read {len(before)} writes from the restored host"):
            in_parallel([restored], before, check)
        self.ctl("groups", [2, 9], 1, "different clusters")
        self.grow(before)
        self.recover(before)
        self.same_name()
        damaged = self.root / "backup" / "group-3.backup"
        os.truncate(damaged, damaged.stat().st_size - 1)
        self.ctl("verify backup", [2], 1, "group 3: ")

    def grow(self, writes: Sequence[Write]) -> None:
        """The restored host 9 is the only member of each group."""
        hosts = (7, 8, 9)
        for number in (7, 8):
            self.servers[number].start("--name", "restored")
        line = f"add {self.all} 7,8"
        self.ctl(f"plan {line}", hosts, 0, f"{self.all}: add hosts 7,8")
        expect(self.servers[7].status()["groups"] == 0, "a dry run has added a host")
        with timed("grow the restored host to three, in two runs"):
            self.interrupt(line, [9, 8, 7], signal.SIGKILL)
            self.ctl(line, hosts)
        self.ctl(line, hosts, 0, f"extended 0 groups; {self.groups} needed no change")
        self.expect_all_on(*hosts)

        def preferred_leaders() -> set[int]:
            """Empty unless each group is led by its only member with a priority."""
            groups = self.servers[9].status("/v1/groups")["groups"]
            are_led = all([m["id"] for m in g["members"] if m["priority"]] == [g["leader"]]
                          for g in groups)
            return {g["leader"] for g in groups} if are_led else set()
        wait_until(lambda: len(preferred_leaders()) >= (3 if self.groups >= 30 else 1),
                   "the leaders to spread")
        self.servers[9].end()
        in_parallel([self.servers[7], self.servers[8]], writes, check)
        for number in (7, 8):
            self.servers[number].end()

    def recover(self, writes: Sequence[Write]) -> None:
        """Of the hosts 7, 8 and 9, only the first is left."""
        survivor = self.servers[7]

        def run(flags: str) -> subprocess.CompletedProcess[str]:
            return survivor.run(f"--name restored {flags}")

        def expect_refusal(flags: str, text: str) -> None:
            done = run(flags)
            expect(done.returncode != 0 and text in done.stderr, done)

        both = "--lost 8 --lost 9"
        expect_refusal("--lost 8 --lost 99 --recover", "shard_server: there is no group to recover")
        expect_refusal("--except 1", "shard_server: --except needs --lost")
        expect_refusal(f"{both} --except {self.groups + 1} --recover", "lists the lost groups")
        expect_refusal(f"{both} --except 2,x --recover", "in a list such as 7,41-45")
        for flags, text in (
                ("--lost 9", "0 groups to recover"),
                (both, f"{self.groups} groups to recover"),
                (f"{both} --except 2 --except 4 --recover", f"{self.groups - 2} groups recovered")):
            done = run(flags)
            expect(done.stdout.splitlines()[-1:] == [text], done)
        expect(run(f"{both} --except 4").stdout.startswith("group 2: the log ends"), "group 2")
        done = run(f"{both} --recover")
        expect(done.stdout.splitlines()[-1:] == ["2 groups recovered"], done)
        survivor.start("--name", "restored")
        expect_refusal(both, "stop the host first")
        in_parallel([survivor], writes, check)
        survivor.end()

    def same_name(self) -> None:
        """A restored host has the name of the original ones."""
        restored = self.servers[10]
        restore = f"--restore {self.root / 'backup'}"
        for groups in "3-2", "1-", "1-99999999999":
            expect(restored.run(f"{restore} --groups {groups}").returncode == 2, groups)
        restored.start("--restore", str(self.root / "backup"), "--groups", "2-3")
        expect(restored.status()["groups"] == 2, restored.status())
        restored.end()
        shutil.rmtree(restored.directory)
        restored.start("--restore", str(self.root / "backup"))
        wait_until(lambda: restored.status()["leading"] == self.groups, "the restored groups")
        self.ctl(f"create {self.groups + 1}", [2, 10], 1, "restored or recovered")
        restored.end()

    def replace(self) -> None:
        lost = self.servers[2]
        lost.end()
        self.running.remove(lost)
        shutil.rmtree(lost.directory)
        self.start(5)
        self.ctl("hosts", [3], 0, "MISSING")
        self.ctl(f"create {self.groups + 1} --wait 1", [3, 5], 1, "cannot tell")
        self.ctl("backup second --wait 1", [3], 1, "the backup would lack")
        with timed("replace host 2, in two runs"):
            self.interrupt("replace 2 5", [3, 5], signal.SIGINT)
            self.ctl("replace 2 5", [3, 5], 0, "no group that was seen has host 2 as a member")
        self.expect_all_on(3, 4, 5)

    def one_group(self) -> None:
        """Host 6 has only group 1, so the commands must find the hosts of group 2."""
        self.start(6)
        self.ctl("move 1 3 6", [3, 6], 0, "moved 1 group")
        expect(self.servers[3].status()["groups"] == self.groups - 1, "host 3 has kept group 1")
        self.ctl("move 1 3 6", [3], 0, "moved 0 groups; 1 needed no change")
        self.ctl('--group 2 propose put {"key":"k","value":"v"}', [6])
        self.ctl('--group 2 query get {"key":"k"}', [6], 0, '"v"')
        self.ctl("--group 2 members", [6], 0, "majority of (3,4,5)")
        self.ctl("--group 2 priority 4 7", [6])
        wait_until(lambda: self.servers[4].status("/v1/groups/2/members")["members"][1]["priority"]
                   == 7, "the new priority")
        self.ctl("add 2 6", [3, 6], 0, "extended 1 group")
        members = self.servers[4].status("/v1/groups/2/members")["members"]
        expect(members[1]["priority"] == 7, "'add' has changed a group's own priorities")
        self.ctl("--group 2 remove 6", [4])
        expect(self.servers[6].status()["groups"] == 1, "host 6 has kept group 2")
        self.ctl("--group 2 top --once", [3], 0, "applied/s")
        self.ctl("--group 2 backup one.backup", [6], 0, "bytes of state")
        self.ctl("verify one.backup", [6], 0, "intact")
        self.ctl(f"--group {self.groups + 1} members", [6], 1, "no host has group")
        self.ctl("upgrade", [3], 0, f"upgraded 0 groups; {self.groups} needed no change")

    def new_address(self) -> None:
        """Host 6 has only group 1."""
        moved = self.servers[6]
        moved.end(signal.SIGTERM)
        moved.command[moved.command.index(moved.peer)] = self.servers[1].peer  # host 1 has left
        moved.start()
        wait_until(lambda: moved.status()["degraded"] == 1, "a warning of the old address")
        self.ctl("groups trouble", [6], 0, "run 'quoratectl address 6'")
        self.ctl("address 6", [6], 0, "updated 1 group")
        wait_until(lambda: moved.status()["degraded"] == 0, "the new address")

    def destroy(self) -> None:
        """Host 6 misses the end of group 1, and keeps an orphan."""
        self.servers[6].end()
        with timed(f"destroy {self.groups} groups"):
            self.ctl(f"destroy {self.all} force --parallel 128", [3], 0,
                     f"destroyed {self.groups} groups")
        self.servers[6].start()
        wait_until(lambda: self.servers[6].status()["orphans"] == 1, "an orphan")
        self.ctl("groups trouble", [6], 0, "orphan on host 6")
        self.ctl("destroy 1", [6], 1, "delete them with 'drop 1 force'")
        self.ctl("drop 1 on 6", [6], 1, "all copies")
        self.ctl("drop 1 force", [6], 0, "dropped 1 group")
        wait_until(lambda: not self.layout([3, 4, 5, 6]), "all replicas to be deleted")
        self.ctl(f"destroy {self.all} force", [3], 0, "destroyed 0 groups")

    def run(self) -> None:
        self.create()
        self.look()
        self.refuse_and_plan()
        self.duplicate_id()
        with Load(self.running, self.groups, self.writes) as load:
            for step in (self.drain, self.back_up_and_restore, self.replace):
                load.await_writes()
                step()
            load.await_writes()
        with timed(f"read all {len(self.writes)} acknowledged writes"):
            in_parallel(self.running, self.writes, check)
        self.one_group()
        self.new_address()
        self.destroy()


@contextlib.contextmanager
def new_trial(server: str, tool: str, hosts: int, groups: int,
              kind: type[Server] = Server) -> Iterator[Trial]:
    """No host is started yet. Ends them all, and prints their output after a failure."""
    with contextlib.ExitStack() as stack:
        root = pathlib.Path(stack.enter_context(
            tempfile.TemporaryDirectory(prefix="quorate-operation.")))
        servers = {n: kind(server, n, root, stack.enter_context(reserved_address()),
                           stack.enter_context(reserved_address())) for n in range(1, hosts + 1)}
        try:
            yield Trial(os.path.abspath(tool), servers, root, groups)
        except Failure:
            for each in servers.values():
                if each.output.exists():
                    print(f"host {each.number}:\n{each.output.read_text()[-2000:]}")
            raise
        finally:
            for each in servers.values():
                if hasattr(each, "process"):
                    each.end()


def follow_the_manual(server: str, tool: str, root: pathlib.Path, name: str) -> None:
    page = (pathlib.Path(__file__).resolve().parents[3] / "doc" / name).read_text()
    script = re.findall(r"(?s)<!-- run by test/servers/groups/operation.py -->\n```sh\n(.*?)```", page)[0]
    with contextlib.ExitStack() as stack:
        addresses = {shown: stack.enter_context(reserved_address())
                     for shown in set(re.findall(r"127\.0\.0\.1:7\d+", script))}
        for shown, used in (("/tmp/shards", str(root / name)), *addresses.items(),
                            ("build/demo/bin/shard_server", server),
                            ("build/demo/bin/quoratectl", tool)):
            script = script.replace(shown, shlex.quote(used))
        script = f"trap 'kill $(jobs -p); wait' EXIT\n{script}"
        done = subprocess.run(["timeout", str(PATIENCE), "bash", "-ec", script],
                              capture_output=True, text=True, check=False)
    for text in ('"outcome":"applied"', '"result":"b"'):
        expect(text in done.stdout, done.stdout + done.stderr)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program shard_server")
    parser.add_argument("quoratectl")
    parser.add_argument("--groups", type=int, default=30, help="at least 4")
    given = parser.parse_args()
    os.environ.pop("QUORATE_TOKEN", None)
    # A background job ignores SIGINT, and quoratectl would inherit that.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    with (new_trial(given.server, given.quoratectl, 10, given.groups) as trial,
          reserved_address() as peer, reserved_address() as at):
        (trial.root / "duplicate").mkdir()
        trial.servers[DUPLICATE] = Server(given.server, 3, trial.root / "duplicate", peer, at)
        for page in "groups.md", "hosts.md":
            follow_the_manual(given.server, given.quoratectl, trial.root, page)
        trial.run()


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"FAILED: {failure}")
