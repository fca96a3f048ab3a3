#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Asks kv and Redis the same random commands, until they answer one differently.

    python3 test/servers/kv/compare_with_redis.py PATH-OF-KV [SECONDS [SEED]]

Then it prints the fewest commands that show the difference, and ends with 1. If kv is wrong, they
become lines of test/data/redis_commands.txt. If kv is right, its README.md says what differs,
and the lists below leave it out.
"""
import itertools
import os
import random
import socket
import subprocess
import sys
import time

from cluster import (KV, PATIENCE, Server, endpoint, is_listening, reserve_port, skip_all, spawn,
                     temporary_folder, until)

REDIS = "/usr/bin/redis-check-rdb"  # Debian's redis-tools have the server under this name
# Long times to live, so that no key ends between two answers. As a date, the first is in the past.
LATER = ["1000000", "33177117420000"]
BORDERS = ["9223372036854775807", "-9223372036854775808", "9223372036854775808"]

# Kinds of words.
WORDS = {
    "key": ["a", "b", "", "ab", "-", "]", "a\0\r\n", "\xff"],
    "value": ["v", "", "0", "-1", "10", "00", "-0", "+1", " 1", "1 ", "\0\r\n\xff", *BORDERS],
    "number": ["0", "1", "-1", "2", "-2", "100", "-100", "+1", "01", "", "-", "1.0", *BORDERS],
    "time": [*LATER, "0", "-1", "", "x", "9223372036854775", *BORDERS],
    "later": LATER,
    # To Redis, the empty key does not match two stars.
    "pattern": ["".join(p) for size in range(6) for p in itertools.product("*?[]^-\\a", repeat=size)
                if "**" not in "".join(p)],
    "life": ["EX", "PX", "EXAT", "PXAT", "ex"],
    "set_option": ["NX", "XX", "GET", "KEEPTTL", "nx", "PERSIST", ""],
    "expire_option": ["NX", "XX", "nx", "", "no\r\nway"],
    "expireat_option": ["NX", "XX", "GT", "LT", "gt", ""],
    "getex_option": ["PERSIST", "persist", "KEEPTTL"],
    "flush_option": ["ASYNC", "SYNC", "async", "x"],
}
# A name, and kinds of words. Those with `?` may be missing, or come twice.
COMMANDS = [line.split() for line in """
    GET key
    MGET key ?key ?key
    SET key value
    SET key value ?set_option
    SET key value ?life,time ?set_option ?life,time ?set_option
    SETNX key value
    SETEX key time value
    PSETEX key time value
    MSET key value ?key,value
    MSETNX key value ?key,value
    GETSET key value
    GETDEL key
    GETEX key
    GETEX key ?getex_option ?life,later
    GETRANGE key number number
    STRLEN key
    EXISTS key ?key
    TOUCH key ?key
    TYPE key
    APPEND key value
    INCR key
    DECR key
    INCRBY key number
    DECRBY key number
    EXPIRE key time ?expire_option ?expire_option
    PEXPIRE key time ?expire_option ?expire_option
    EXPIREAT key time ?expireat_option ?expireat_option
    PEXPIREAT key time ?expireat_option ?expireat_option
    PERSIST key
    TTL key
    PTTL key
    EXPIRETIME key
    PEXPIRETIME key
    DEL key ?key
    UNLINK key ?key
    KEYS pattern
    KEYS pattern
    FLUSHALL ?flush_option
    FLUSHDB ?flush_option
    MULTI
    MULTI
    MULTI
    EXEC
    EXEC
    EXEC
    DISCARD
    WATCH key ?key
    UNWATCH
    PING ?value
    ECHO value
    NONSENSE ?number ?number
""".strip().splitlines()]


def random_command(chance):
    """Its words. Now and then there is one too many or too few."""
    name, *kinds = chance.choice(COMMANDS)
    words = [chance.choice([name, name, name.lower()])]
    for kind in kinds:
        times = chance.choice([0, 0, 1, 1, 2]) if kind[0] == "?" else 1
        words += [chance.choice(WORDS[one]) for one in kind.lstrip("?").split(",") * times]
    if kinds and chance.random() < 0.05:
        words = words[:-1] or words if chance.random() < 0.5 else [*words, "1"]
    return words


def random_steps(chance):
    """Pairs of a client and commands. What a client asks in a row, it sends at once."""
    steps = []
    for _ in range(chance.randrange(5, 30)):
        client = chance.randrange(3)
        for _ in range(chance.choice([1, 1, 2, 30])):
            words = random_command(chance)
            # To kv, a key that is missing before and after has not changed. So it is there.
            watched = words[1:] if words[0].upper() == "WATCH" else []
            steps.append((client, [["SETNX", key, "v"] for key in watched] + [words]))
    return steps


class Client:
    def __init__(self, port, version):
        self.socket = socket.create_connection(("127.0.0.1", port), PATIENCE)
        self.replies = self.socket.makefile("rb")
        self.ask([["HELLO", version]])

    def ask(self, commands):
        request = b""
        for words in commands:
            request += b"*%d\r\n" % len(words)
            for word in words:
                request += b"$%d\r\n%s\r\n" % (len(word), word.encode("latin-1"))
        self.socket.sendall(request)
        return [self.reply() for _ in commands]

    def reply(self):
        """Its bytes; for an array a list, which begins with those of the first line."""
        line = self.replies.readline()
        kind, size = line[:1], line[1:-2]
        if kind == b"$" and size != b"-1":
            return line + self.replies.read(int(size) + 2)
        if kind in (b"*", b"%") and size != b"-1":
            return [line] + [self.reply() for _ in range(int(size) * (2 if kind == b"%" else 1))]
        return line

    def close(self):
        self.replies.close()
        self.socket.close()


def is_same(name, one, other):
    """Keys come in any order, and time passes between two answers."""
    if isinstance(one, list) and isinstance(other, list) and len(one) == len(other):
        if all(isinstance(part, bytes) for part in one + other) and name in ("KEYS", "EXEC"):
            one, other = sorted(one), sorted(other)
        return all(is_same(name, *parts) for parts in zip(one, other))
    if one[:1] == other[:1] == b":" and ("TTL" in name or "TIME" in name or name == "EXEC"):
        one, other = int(one[1:]), int(other[1:])
        return one == other or (min(one, other) > 900 and abs(one - other) < 3000)
    return one == other


def find_difference(ports, steps):
    """The first command that is answered differently, and both answers; None if there is none."""
    sides = [[Client(port, version) for version in "232"] for port in ports]
    try:
        for clients in sides:
            clients[0].ask([["FLUSHALL"]])
        for client, some in itertools.groupby(steps, key=lambda step: step[0]):
            commands = [words for _, commands in some for words in commands]
            answers = [clients[client].ask(commands) for clients in sides]
            for words, one, other in zip(commands, *answers):
                if not is_same(words[0].upper(), one, other):
                    return words, one, other
        return None
    finally:
        for client in sides[0] + sides[1]:
            client.close()


def shrink(ports, steps):
    """Leaves out each step without which there is still a difference."""
    for at in reversed(range(len(steps))):
        fewer = steps[:at] + steps[at + 1:]
        if find_difference(ports, fewer):
            return shrink(ports, fewer)
    return steps


def compare(ports, seconds, first_seed):
    """Whether all answers were the same."""
    end = time.monotonic() + seconds
    for seed in itertools.count(first_seed):
        steps = random_steps(random.Random(seed))
        if find_difference(ports, steps):
            print(f"seed {seed} makes a difference", flush=True)
            # Once more, because a machine that stops for a moment can make one, too.
            if find_difference(ports, steps):
                steps = shrink(ports, steps)
                print("with these commands:", *steps, sep="\n  ")
                answers = find_difference(ports, steps) or ["the same now"]
                print("What Redis and kv answer:", *answers, sep="\n  ")
                return False
        if time.monotonic() > end:
            print(f"seeds {first_seed} to {seed}: no difference")
            return True


def main(kv, seconds="60", seed="1"):
    if not os.path.exists(REDIS):
        skip_all("there is no Redis server")
    folder, port = temporary_folder(), reserve_port()
    spawn("redis-server", "--port", port, "--bind", "127.0.0.1", "--save", "", executable=REDIS,
          cwd=folder, stdout=subprocess.DEVNULL)
    until("Redis listens", lambda: is_listening(f"127.0.0.1:{port}"))
    with Server(kv, program=KV) as server:
        ports = port, endpoint(server.start_alone().redis_at)[1]
        return 0 if compare(ports, float(seconds), int(seed)) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
