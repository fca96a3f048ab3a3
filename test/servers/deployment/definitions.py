# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""What Kubernetes and Compose would make of the files in packaging/."""
import dataclasses
import pathlib
import re
import shlex
from typing import Any

import yaml

DOCKERFILE = "packaging/docker/Dockerfile"
COMPOSE = "packaging/docker/compose.yaml"
MANIFEST = "packaging/kubernetes/stock.yaml"
Object = dict[str, Any]


@dataclasses.dataclass
class Mount:
    """A directory that a container sees."""

    source: str  # the name of a volume, a ConfigMap or a Secret
    path: str
    owner: tuple[int, int, int] = (0, 0, 0o755)  # the UID, GID and mode of a new volume
    is_writable: bool = False


@dataclasses.dataclass
class Definition:
    """One container. A probe has `httpGet` or `exec`, and `timeoutSeconds`, as in Kubernetes."""

    hostname: str
    names: list[str]  # that resolve to its address
    image: str
    command: list[str]
    environment: dict[str, str]
    user: str  # UID:GID
    mounts: list[Mount]  # the first is its own volume
    is_read_only: bool
    grace_seconds: int
    readiness: Object
    survival: list[Object]  # the probes whose failure would restart it
    zone: str = ""

    def has_tls(self) -> bool:
        return "QUORATE_CACERT" in self.environment


class Image:
    def __init__(self, tree: pathlib.Path) -> None:
        self.text = (tree / DOCKERFILE).read_text().replace("\\\n", " ")
        pairs = (word.split("=", 1) for words in self.instructions("ENV") for word in words)
        self.environment = {"PATH": "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", **dict(pairs)}

    def instructions(self, name: str) -> list[list[str]]:
        """The arguments of each such instruction of the Dockerfile."""
        return [shlex.split(line) for line in re.findall(rf"(?m)^{name} (.*)$", self.text)]

    def programs(self) -> dict[str, str]:
        """For each program's name in the image, its name in the build."""
        names = {}
        for option, *sources, target in self.instructions("COPY"):
            if option == "--from=build":
                for name in (source.rpartition("/")[2] for source in sources):
                    names[target.removeprefix("/usr/local/bin/") or name] = name
        return names

    def owner(self, path: str) -> tuple[int, int, int]:
        found = re.search(r"install -d -o (\d+) -g (\d+) (.*)", self.text)
        assert found and path in found[3].split(), f"the image lacks {path}"
        return int(found[1]), int(found[2]), 0o755


class Compose:
    client_host, client_port = "localhost", 7379
    operator_token = "/secrets/operator.token"

    def __init__(self, tree: pathlib.Path) -> None:
        self.image = Image(tree)
        text = (tree / COMPOSE).read_text()
        assert "$" not in text.replace("$$", ""), "this test expands no variables of Compose"
        self.services = yaml.safe_load(text.replace("$$", "$"))["services"]
        self.servers = [name for name in self.services if name != "setup"]
        self.replicas = sum("profiles" not in self.services[name] for name in self.servers)

    def define(self, number: int) -> Definition:
        name = self.servers[number]
        service = self.services[name]
        assert all(re.fullmatch(rf"127\.0\.0\.1:\d+:{self.client_port}", port)
                   for port in service["ports"]), "only this host may reach the port"
        assert ("setup" in self.services) == ("setup" in service.get("depends_on", {}))
        kind, *check = service["healthcheck"]["test"]
        assert kind == "CMD"
        server = self.define_service(name)
        assert server.mounts[0].source == name, f"{name} must have a volume of its own"
        seconds = int(service["healthcheck"]["timeout"].removesuffix("s"))
        server.readiness = {"exec": check, "timeoutSeconds": seconds}
        return server

    def define_service(self, name: str) -> Definition:
        service = self.services[name]
        of_image = yaml.safe_load(" ".join(*self.image.instructions("ENTRYPOINT")))
        volumes = (each.split(":") for each in service["volumes"])
        return Definition(
            hostname=service.get("hostname", name), names=[name], image=service["image"],
            command=service.get("entrypoint", of_image) + service.get("command", []),
            environment=self.image.environment | service.get("environment", {}),
            user=self.image.instructions("USER")[-1][0],
            mounts=[Mount(source, path, self.image.owner(path), "ro" not in mode)
                    for source, path, *mode in volumes],
            is_read_only=service["read_only"],
            grace_seconds=int(service.get("stop_grace_period", "10s").removesuffix("s")),
            readiness={}, survival=[])


def read_manifest(text: str) -> dict[tuple[str, str], Object]:
    """The objects by their kinds and names."""
    return {(each["kind"], each["metadata"]["name"]): each for each in yaml.safe_load_all(text)}


class Kubernetes:
    namespace = "shop"
    client_host, client_port = f"stock.{namespace}.svc", 7379
    operator_token = "/secrets/access/operator.token"
    # Two listed voters share a zone. The node of the fifth pod has no zone label.
    zones = "zone-a", "zone-a", "zone-b", "zone-c", ""

    def __init__(self, tree: pathlib.Path) -> None:
        self.image = Image(tree)
        self.objects = read_manifest((tree / MANIFEST).read_text())
        self.replicas = self.stateful_set["replicas"]
        self.check_assumptions()

    @property
    def stateful_set(self) -> Object:
        return self.objects["StatefulSet", "stock"]["spec"]

    @property
    def pod(self) -> Object:
        return self.stateful_set["template"]["spec"]

    @property
    def container(self) -> Object:
        (container,) = self.pod["containers"]
        return container

    def port(self, name: str) -> int:
        return {port["name"]: port["containerPort"] for port in self.container["ports"]}[name]

    def check_assumptions(self) -> None:
        """The test relies on these settings, and does not imitate other values."""
        specs = {key: each.get("spec", {}) for key, each in self.objects.items()}
        peers = specs["Service", self.stateful_set["serviceName"]]
        clients = specs["Service", "stock"]
        assert self.port(clients["ports"][0]["targetPort"]) == self.client_port
        assert self.stateful_set["podManagementPolicy"] == "Parallel"
        assert peers["clusterIP"] == "None" and peers["publishNotReadyAddresses"]
        policy = specs["NetworkPolicy", "stock"]
        for selector in (peers["selector"], clients["selector"],
                         self.stateful_set["selector"]["matchLabels"],
                         specs["PodDisruptionBudget", "stock"]["selector"]["matchLabels"],
                         policy["podSelector"]["matchLabels"]):
            assert selector == self.stateful_set["template"]["metadata"]["labels"], selector
        open_ports = [port["port"] for rule in policy["ingress"] if "from" not in rule
                      for port in rule["ports"]]
        assert open_ports == [self.port("metrics")], open_ports
        assert self.container["volumeMounts"][0]["name"] == \
            self.stateful_set["volumeClaimTemplates"][0]["metadata"]["name"]
        assert not any("subPath" in mount for mount in self.container["volumeMounts"])

    def projections(self) -> dict[str, tuple[Object, int]]:
        """For each of the pod's volumes, the files of its ConfigMap or Secret, and their mode."""
        found = {}
        for volume in self.pod["volumes"]:
            source = volume.get("secret") or volume["configMap"]
            key = ("Secret", source["secretName"]) if "secret" in volume else \
                ("ConfigMap", source["name"])
            found[volume["name"]] = self.objects[key]["data"], source.get("defaultMode", 0o644)
        return found

    def probe(self, name: str) -> Object:
        probe = self.container[name]
        request = probe["httpGet"]
        return probe | {"httpGet": request | {"port": self.port(request["port"])}}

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
        # A pod's DNS search list completes these names.
        short = f"{name}.{self.stateful_set['serviceName']}"
        security = self.pod["securityContext"]
        claim, *shared = self.container["volumeMounts"]
        return Definition(
            hostname=name, names=[short, f"{short}.{self.namespace}.svc"],
            image=self.container["image"], command=command,
            environment=self.image.environment | variables,
            user=f"{security['runAsUser']}:{security['runAsGroup']}",
            mounts=[Mount(name, claim["mountPath"], (0, security["fsGroup"], 0o2775), True),
                    *(Mount(each["name"], each["mountPath"]) for each in shared)],
            is_read_only=self.container["securityContext"]["readOnlyRootFilesystem"],
            grace_seconds=self.pod["terminationGracePeriodSeconds"],
            readiness=self.probe("readinessProbe"),
            survival=[self.probe("startupProbe"), self.probe("livenessProbe")],
            zone=self.zones[number])
