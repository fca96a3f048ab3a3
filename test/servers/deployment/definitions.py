# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""What Kubernetes and Compose would make of the files in packaging/."""
import dataclasses
import os
import pathlib
import re
import shlex
from typing import Any

import yaml

TREE = "QUORATE_DEPLOYMENT_TREE"  # this variable names another folder that has packaging/
ROOT = pathlib.Path(os.environ.get(TREE, pathlib.Path(__file__).resolve().parents[3]))
DOCKERFILE = ROOT / "packaging/docker/Dockerfile"
COMPOSE = ROOT / "packaging/docker/compose.yaml"
MANIFEST = ROOT / "packaging/kubernetes/stock.yaml"
Object = dict[str, Any]


@dataclasses.dataclass
class Definition:
    """One container. A probe has `httpGet` or `exec`, and `timeoutSeconds`, as in Kubernetes."""

    hostname: str
    names: list[str]  # that resolve to its address
    command: list[str]
    environment: dict[str, str]
    user: str  # UID:GID
    volume_path: str
    volume_owner: tuple[int, int, int]  # the UID, GID and mode of a new volume
    is_read_only: bool
    grace_seconds: int
    readiness: Object
    survival: list[Object]  # the probes whose failure would restart it
    zone: str = ""


def instructions(name: str) -> list[list[str]]:
    """The arguments of each such instruction of the Dockerfile."""
    text = DOCKERFILE.read_text().replace("\\\n", " ")
    return [shlex.split(line) for line in re.findall(rf"(?m)^{name} (.*)$", text)]


def image_environment() -> dict[str, str]:
    pairs = (word.split("=", 1) for words in instructions("ENV") for word in words)
    return {"PATH": "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", **dict(pairs)}


class Compose:
    client_host, client_port = "localhost", 7379

    def __init__(self) -> None:
        self.services = yaml.safe_load(COMPOSE.read_text())["services"]
        assert "$" not in str(self.services), "this test expands no variables of Compose"
        self.mounted: dict[str, str] = {}
        self.replicas = sum("profiles" not in each for each in self.services.values())

    def define(self, number: int) -> Definition:
        name, service = list(self.services.items())[number]
        (volume,) = service["volumes"]
        volume_name, path = volume.split(":")
        assert volume_name == name, f"{name} must have a volume of its own"
        assert all(re.fullmatch(rf"127\.0\.0\.1:\d+:{self.client_port}", port)
                   for port in service["ports"]), "only this host may reach the open port"
        owner = re.search(rf"install -d -o (\d+) -g (\d+) {path}\n", DOCKERFILE.read_text())
        assert owner, f"the image lacks {path}"
        kind, *check = service["healthcheck"]["test"]
        assert kind == "CMD"
        of_image = yaml.safe_load(" ".join(*instructions("ENTRYPOINT")))
        return Definition(
            hostname=service["hostname"], names=[name],
            command=service.get("entrypoint", of_image) + service.get("command", []),
            environment=image_environment() | service.get("environment", {}),
            user=instructions("USER")[-1][0],
            volume_path=path, volume_owner=(int(owner[1]), int(owner[2]), 0o755),
            is_read_only=service["read_only"],
            grace_seconds=int(service["stop_grace_period"].removesuffix("s")),
            readiness={"exec": check,
                       "timeoutSeconds": int(service["healthcheck"]["timeout"].removesuffix("s"))},
            survival=[])


class Kubernetes:
    namespace = "shop"
    # Two listed voters share a zone. The node of the fifth pod has no zone label.
    zones = "zone-a", "zone-a", "zone-b", "zone-c", ""

    def __init__(self) -> None:
        objects = {(each["kind"], each["metadata"]["name"]): each.get("spec") or each["data"]
                   for each in yaml.safe_load_all(MANIFEST.read_text())}
        stateful_set = objects["StatefulSet", "stock"]
        self.replicas, self.subdomain = stateful_set["replicas"], stateful_set["serviceName"]
        self.pod = stateful_set["template"]["spec"]
        (self.container,) = self.pod["containers"]
        self.ports = {port["name"]: port["containerPort"] for port in self.container["ports"]}
        peers, clients = objects["Service", self.subdomain], objects["Service", "stock"]
        self.client_host = f"stock.{self.namespace}.svc"
        self.client_port = self.ports[clients["ports"][0]["targetPort"]]
        folders = {each["name"]: each["mountPath"] for each in self.container["volumeMounts"]}
        self.mounted = {f"{folders[volume['name']]}/{name}": text
                        for volume in self.pod.get("volumes", [])
                        for name, text in objects["ConfigMap", volume["configMap"]["name"]].items()}

        # The test relies on these settings, and does not imitate other values.
        assert stateful_set["podManagementPolicy"] == "Parallel"
        assert peers["clusterIP"] == "None" and peers["publishNotReadyAddresses"]
        policy = objects["NetworkPolicy", "stock"]
        for selector in (peers["selector"], clients["selector"],
                         stateful_set["selector"]["matchLabels"],
                         objects["PodDisruptionBudget", "stock"]["selector"]["matchLabels"],
                         policy["podSelector"]["matchLabels"]):
            assert selector == stateful_set["template"]["metadata"]["labels"], selector
        open_ports = [port["port"] for rule in policy["ingress"] if "from" not in rule
                      for port in rule["ports"]]
        assert open_ports == [self.ports["metrics"]], open_ports
        assert self.container["volumeMounts"][0]["name"] == \
            stateful_set["volumeClaimTemplates"][0]["metadata"]["name"]

    def probe(self, name: str) -> Object:
        probe = self.container[name]
        request = probe["httpGet"]
        return probe | {"httpGet": request | {"port": self.ports[request["port"]]}}

    def define(self, number: int) -> Definition:
        name = f"stock-{number}"
        fields = {"metadata.name": name, "metadata.namespace": self.namespace,
                  "metadata.labels['topology.kubernetes.io/zone']": self.zones[number]}
        variables: dict[str, str] = {}

        def expand(text: str) -> str:
            return re.sub(r"\$\((\w+)\)", lambda match: variables[match[1]], text)
        for each in self.container["env"]:  # a value can refer only to earlier variables
            variables[each["name"]] = (expand(each["value"]) if "value" in each else
                                       fields[each["valueFrom"]["fieldRef"]["fieldPath"]])
        command = [expand(word) for word in self.container["command"] + self.container["args"]]
        short = f"{name}.{self.subdomain}"  # a pod's DNS search list completes these names
        security = self.pod["securityContext"]
        return Definition(
            hostname=name, names=[short, f"{short}.{self.namespace}.svc"],
            command=command, environment=image_environment() | variables,
            user=f"{security['runAsUser']}:{security['runAsGroup']}",
            volume_path=self.container["volumeMounts"][0]["mountPath"],
            volume_owner=(0, security["fsGroup"], 0o2775),
            is_read_only=self.container["securityContext"]["readOnlyRootFilesystem"],
            grace_seconds=self.pod["terminationGracePeriodSeconds"],
            readiness=self.probe("readinessProbe"),
            survival=[self.probe("startupProbe"), self.probe("livenessProbe")],
            zone=self.zones[number])
