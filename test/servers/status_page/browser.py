# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Drives one tab of headless Chromium through the DevTools protocol, over a pair of pipes."""
import base64
import json
import os
import pathlib
import select
import subprocess
import time
from typing import Any

from cluster import PATIENCE, Process, until

# No name resolves and no proxy is used, so Chromium can reach only 127.0.0.1.
FLAGS = ["--headless", "--remote-debugging-pipe", "--disable-gpu", "--disable-dev-shm-usage",
         "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--no-proxy-server",
         "--disable-background-networking", "--disable-component-update", "--disable-sync",
         "--disable-default-apps", "--disable-extensions", "--disable-domain-reliability",
         "--disable-breakpad", "--no-first-run", "--no-default-browser-check", "--no-pings",
         "--disable-features=MediaRouter,OptimizationHints,NetworkTimeServiceQuerying",
         "--password-store=basic", "--hide-scrollbars", "--disable-lcd-text"]
# Chromium reads descriptor 3 and writes descriptor 4.
REDIRECT = 'exec "$@" 3<&0 4>&1 </dev/null >&2'

Json = dict[str, Any]


class BrowserError(Exception):
    """Chromium refused a command, for example because the page was reloading."""


class Browser(Process):
    def __init__(self, directory: pathlib.Path) -> None:
        """Starts Chromium. All its files, and its output, go to `directory`."""
        self.events: list[Json] = []
        self.unread = b""
        self.number = 0
        self.session = ""
        # Chromium refuses to start as root with its sandbox.
        flags = [*FLAGS, *(["--no-sandbox"] if os.geteuid() == 0 else [])]
        super().__init__(directory / "chromium.log",
                         {"HOME": str(directory), "TMPDIR": str(directory)})
        self.launch(["sh", "-c", REDIRECT, "sh", "chromium", *flags,
                     f"--user-data-dir={directory}/profile", "about:blank"],
                    stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)

    def open_tab(self) -> None:
        tab = self.call("Target.createTarget", url="about:blank")["targetId"]
        self.session = self.call("Target.attachToTarget", targetId=tab, flatten=True)["sessionId"]
        for domain in ("Page", "Network", "Log"):
            self.call(f"{domain}.enable")

    def receive(self) -> Json:
        assert self.process.stdout
        deadline = time.monotonic() + PATIENCE
        while b"\0" not in self.unread:
            left = max(0.0, deadline - time.monotonic())
            if not select.select([self.process.stdout], [], [], left)[0]:
                raise TimeoutError(f"Chromium sent nothing for {PATIENCE} s")
            if not (piece := self.process.stdout.read(1 << 20)):
                raise EOFError("Chromium has exited")
            self.unread += piece
        text, self.unread = self.unread.split(b"\0", 1)
        message: Json = json.loads(text)
        if "method" in message:
            self.events.append(message)
        return message

    def call(self, method: str, **params: object) -> Json:
        assert self.process.stdin
        self.number += 1
        request = {"id": self.number, "method": method, "params": params}
        if self.session:
            request["sessionId"] = self.session
        self.process.stdin.write(json.dumps(request).encode() + b"\0")
        while (answer := self.receive()).get("id") != self.number:
            pass
        if "error" in answer:
            raise BrowserError(f"{method}: {answer['error']}")
        result: Json = answer["result"]
        return result

    def seen(self, method: str) -> list[Json]:
        """The parameters of all events of this kind so far."""
        return [event["params"] for event in self.events if event["method"] == method]

    def wait_for_load(self) -> None:
        while self.receive().get("method") != "Page.loadEventFired":
            pass

    def visit(self, url: str) -> None:
        loads = len(self.seen("Page.loadEventFired"))
        self.call("Page.navigate", url=url)
        if len(self.seen("Page.loadEventFired")) == loads:
            self.wait_for_load()

    def emulate(self, width: int, scheme: str, height: int = 600) -> None:
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height,
                  deviceScaleFactor=1, mobile=width < 600)
        self.call("Emulation.setEmulatedMedia",
                  features=[{"name": "prefers-color-scheme", "value": scheme}])

    def evaluate(self, expression: str) -> Json:
        """The object that the expression gives in a page that has loaded completely."""
        guarded = f"document.readyState === 'complete' ? ({expression}) : null"

        def attempt() -> list[Json]:
            try:
                answer = self.call("Runtime.evaluate", expression=guarded, returnByValue=True)
            except BrowserError:
                return []  # the page is reloading
            if "exceptionDetails" in answer:
                raise BrowserError(answer["result"]["description"])
            value: Json | None = answer["result"].get("value")
            return [] if value is None else [value]
        return until("the page has loaded", attempt)[0]

    def screenshot(self, width: int, scheme: str) -> bytes:
        """The whole page as PNG."""
        self.emulate(width, scheme)
        height = self.evaluate("{height: document.body.offsetHeight}")["height"]
        self.emulate(width, scheme, height)
        return base64.b64decode(self.call("Page.captureScreenshot")["data"])
