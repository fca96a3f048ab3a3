#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Keeps an index of the words in the key-value server, with redis-py. It follows the changes, and
resumes at any server after a restart.

  index.py PORT,PORT,... FILE                 updates the index in FILE until it is stopped
  index.py PORT,PORT,... FILE WORD            prints the keys that have this word now"""
import json
import os
import pathlib
import sys
import time

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry


class Index:
    """The words of each key, and the position up to which they are known."""

    def __init__(self, path: pathlib.Path) -> None:
        self.path = path
        saved = json.loads(path.read_text()) if path.exists() else {}
        self.position: str = saved.get("position", "")
        self.words: dict[str, list[str]] = saved.get("words", {})

    def save(self) -> None:
        """The words and their position are one: a kill leaves the old file, or the new one."""
        new = self.path.with_suffix(".new")
        new.write_text(json.dumps({"position": self.position, "words": self.words}))
        os.replace(new, self.path)

    def follow(self, server: redis.Redis, milliseconds: int) -> bool:
        """Waits so long for changes. False if there were none."""
        if not self.position:
            return self.begin(server)
        try:
            position, keys = server.execute_command(
                "CHANGES", self.position, "BLOCK", milliseconds)
        except redis.ResponseError as error:
            if str(error).startswith("CUT"):  # it was away for too long
                return self.begin(server)
            raise
        if None in keys:
            return self.begin(server)
        for key in keys:
            self.look(server, key)
        is_new: bool = position != self.position
        self.position = position
        if is_new:
            self.save()
        return is_new

    def begin(self, server: redis.Redis) -> bool:
        """What changes while it looks at all keys comes again behind this position."""
        position, _ = server.execute_command("CHANGES")
        self.position = ""  # if the server dies meanwhile, this begins again
        self.words = {}
        for key in server.scan_iter():
            self.look(server, key)
        self.position = position
        self.save()
        return True

    def look(self, server: redis.Redis, key: str) -> None:
        text = server.get(key)
        self.words.pop(key, None)
        if isinstance(text, str):  # None if the key is gone
            self.words[key] = sorted(set(text.split()))


def main() -> None:
    """See above."""
    ports = sys.argv[1].split(",")
    index = Index(pathlib.Path(sys.argv[2]))
    word = sys.argv[3] if len(sys.argv) > 3 else ""
    # With its own retries, redis-py would wait for a hung server ten times.
    servers = [redis.Redis(port=int(p), socket_timeout=5, retry=Retry(NoBackoff(), 0),
                           decode_responses=True) for p in ports]
    told = ""
    while True:
        try:
            is_behind = index.follow(servers[0], 0 if word else 2000)
            told = ""
        except (redis.AuthenticationError, redis.exceptions.NoPermissionError) as error:
            sys.exit(f"index.py: {type(error).__name__}: {error}")
        except redis.RedisError as error:  # another one has the same changes
            if str(error) != told:
                told = str(error)
                print("index.py:", told, file=sys.stderr)
            servers.append(servers.pop(0))
            time.sleep(0.05)
            continue
        if word and not is_behind:
            print(*sorted(key for key, words in index.words.items() if word in words))
            return


if __name__ == "__main__":
    main()
