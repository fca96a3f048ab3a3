#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Adds to a key of the key-value server with redis-py. Each step counts once, whichever servers and
connections die meanwhile.

  session.py PORT,PORT,... KEY STEPS"""
import sys
import time

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry


class Unknown(Exception):
    """No server can tell what became of the write. It was executed once, or will be, or not."""


def is_denied(error: redis.RedisError) -> bool:
    """The server wants another password or right. redis-py 4 has no class for WRONGPASS."""
    return (isinstance(error, (redis.AuthenticationError, redis.exceptions.NoPermissionError))
            or str(error).startswith("WRONGPASS"))


def switch_off_retries(server: redis.Redis) -> None:
    """redis-py would wait for a hung server ten times, and hide that a write was sent before."""
    never = Retry(NoBackoff(), 0)
    if hasattr(server, "set_retry"):
        server.set_retry(never)
    else:  # redis-py 4.3
        server.connection_pool.connection_kwargs["retry"] = never
        server.connection_pool.disconnect()
        server.connection_pool.reset()


class Session:
    """Writes of one client, one after the other. Each of them is executed once."""

    def __init__(self, servers: list[redis.Redis]) -> None:
        """Switches off the retries of these clients. Give each of them a socket_timeout."""
        for server in servers:
            switch_off_retries(server)
        self.servers = servers
        self.name: bytes | None = None
        self.number = 0
        self.is_open = False  # the last write may still be under way
        self.may_have_run = False  # a try of the last request has an unknown outcome

    def write(self, *command: str | bytes | int, patience: float = 30) -> object:
        """The reply. Raises what redis-py raises if the command was certainly not executed, or
        failed when it was; otherwise Unknown."""
        until = time.monotonic() + patience
        if self.is_open:
            self.settle(until)
        if self.name is None:
            self.name, self.number = self.ask(until, "SESSION"), 1
        self.is_open = True
        try:
            reply = self.ask(until, "ONCE", self.name, self.number, *command)
        except redis.RedisError as refusal:
            if not self.may_have_run:
                raise
            reply = self.resolve(until, refusal)
        self.is_open = False
        self.number += 1
        return reply

    def resolve(self, until: float, refusal: redis.RedisError) -> bytes:
        """A refusal concerns only the last try. This asks what became of the earlier ones."""
        try:
            return self.ask(until, "ONCE", self.name, self.number)
        except redis.RedisError as error:
            if str(error).startswith("GIVENUP"):
                raise refusal from None
            if is_denied(error) or str(error).startswith(("ENDED", "EARLY", "PASSED")):
                raise Unknown(f"an earlier try may have been executed: {error}") from error
            raise  # the stored reply of the command is this error

    def settle(self, until: float) -> None:
        """Makes sure that nothing of the last write comes later than this."""
        try:
            self.ask(until, "ONCE", self.name, self.number)
        except redis.ResponseError as error:
            if is_denied(error):
                raise
            # It is no session any more, or a restored cluster has gone back.
            if str(error).startswith(("ENDED", "EARLY")):
                self.name = None
        self.is_open = False
        self.number += 1

    def ask(self, until: float, *words: str | bytes | int | None) -> bytes:
        """Asks one server after the other until one has an answer."""
        self.may_have_run = False
        last: redis.RedisError | None = None
        while time.monotonic() < until:
            try:
                answer: bytes = self.servers[0].execute_command(*words)
                return answer
            except redis.AuthenticationError:  # a ConnectionError, but waiting does not help
                raise
            except (redis.ConnectionError, redis.TimeoutError, redis.InvalidResponse) as error:
                self.may_have_run, last = True, error
            except redis.exceptions.TryAgainError as error:
                last = error
            except redis.ResponseError as error:
                if not str(error).startswith(("UNKNOWN", "TRYAGAIN", "REMOVED")):
                    raise
                self.may_have_run |= str(error).startswith("UNKNOWN")
                last = error
            self.servers.append(self.servers.pop(0))
            time.sleep(0.05)
        raise Unknown(f"no server answered in time, so the outcome is unknown: {last}") from last


def main() -> None:
    """Prints the value behind the last step."""
    ports, key, steps = sys.argv[1:]
    session = Session([redis.Redis(port=int(p), socket_timeout=5) for p in ports.split(",")])
    value: object = 0
    try:
        for _ in range(int(steps)):
            value = session.write("INCR", key)
    except (Unknown, redis.RedisError) as error:
        sys.exit(f"session.py: {type(error).__name__}: {error}")
    print(value)


if __name__ == "__main__":
    main()
