#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""What session.py reports when the reply to a write is lost and the next try is refused.

  lost_replies.py PORT      of a running kv; sessions.cpp starts both"""
import sys
import unittest
from collections.abc import Callable

sys.path.append(f"{sys.path[0]}/../../../example/python_session")
import redis
import session

PORT = int(sys.argv.pop())
Step = Callable[..., object]
server = redis.Redis(port=PORT, socket_timeout=30)


class Scripted(redis.Redis):
    """Handles each ONCE by the next step, and sends the rest to the server."""

    def __init__(self, *steps: Step) -> None:
        super().__init__(port=PORT)
        self.steps = list(steps)

    def execute_command(self, *words: object) -> object:
        is_scripted = words[0] == "ONCE" and self.steps
        return (self.steps.pop(0) if is_scripted else server.execute_command)(*words)


def lose_reply(*words: object) -> None:
    try:
        server.execute_command(*words)
    except redis.ResponseError:
        pass
    raise redis.TimeoutError


def ended(once: str, _: bytes, *rest: object) -> object:
    """The server's own reply for a session that it does not have."""
    return server.execute_command(once, "f" * 32 + "-1", *rest)


def fail(error: Exception) -> Step:
    def step(*_: object) -> None:
        raise error
    return step


def incr(*steps: Step) -> object:
    return session.Session([Scripted(*steps)]).write("INCR", "n")


class LostReplies(unittest.TestCase):
    def setUp(self) -> None:
        server.delete("n")

    def test_an_ended_session_leaves_the_write_unknown(self) -> None:
        for first in lose_reply, fail(redis.ResponseError("UNKNOWN the leader changed")):
            self.assertRaises(session.Unknown, incr, first, ended, ended)

    def test_the_next_write_gets_a_new_session(self) -> None:
        one = session.Session([Scripted(lose_reply, ended, ended, ended)])
        self.assertRaises(session.Unknown, one.write, "INCR", "n")
        self.assertEqual(one.write("INCR", "n"), 2)

    def test_a_lost_login_or_reply_leaves_the_write_unknown(self) -> None:
        for error in (redis.AuthenticationError(), redis.exceptions.NoPermissionError(),
                      redis.ResponseError("WRONGPASS"), redis.ResponseError("PASSED")):
            self.assertRaises(session.Unknown, incr, lose_reply, fail(error), fail(error))

    def test_the_stored_reply_counts_and_not_the_refusal(self) -> None:
        self.assertEqual(incr(lose_reply, fail(redis.exceptions.NoPermissionError())), 1)

    def test_the_error_of_the_command_is_raised(self) -> None:
        server.set("n", "text")
        self.assertRaisesRegex(redis.ResponseError, "not an integer", incr, lose_reply)

    def test_a_write_that_certainly_never_runs_is_refused(self) -> None:
        busy = fail(redis.ResponseError("TRYAGAIN"))
        self.assertRaisesRegex(redis.ResponseError, "^ENDED", incr, busy, ended)
        self.assertRaises(redis.AuthenticationError, incr, fail(redis.TimeoutError()),
                          fail(redis.AuthenticationError()))
        self.assertIsNone(server.get("n"))


unittest.main()
