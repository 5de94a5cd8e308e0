"""Instances of the Spring Boot application in the directory shop, each with a new name and a new loopback address."""

import json
import shutil
import subprocess
import urllib.request
from typing import Any

from cluster import AWA
from lab import HERE, ROOT, Lab, Postgres, wait

NETWORK = "127.0.1"


class Shop:
    """The name shop.test leads to the newest instance. Prometheus scrapes Actuator on all instances."""

    def __init__(self, lab: Lab, database: Postgres) -> None:
        self.lab, self.database = lab, database
        self.running: dict[str, subprocess.Popen[str]] = {}
        self.addresses: dict[str, str] = {}
        libraries = [jar for jar in (AWA.parent.parent / "lib").glob("*.jar") if not jar.name.startswith(("awa-standalone", "logback", "slf4j"))]
        starter = list((ROOT / "integrations/awa-spring-boot-starter/target").glob("awa-spring-boot-starter-*.jar"))
        assert starter, "build the starter first: mvn package -DskipTests"
        classes = lab.work / "shop-classes"
        self.class_path = ":".join(map(str, [classes, ROOT / "target/consoles-spring/*", *starter, *libraries]))
        subprocess.run(["javac", "-J-XX:-UsePerfData", "-proc:none", "-cp", self.class_path, "-d", classes, *HERE.glob("shop/*.java")], check=True)
        shutil.copy(HERE / "shop/application.properties", classes)

    def add(self, release: str) -> None:
        """Starts an instance, and waits until it has joined and is healthy."""
        number = len(self.addresses) + 1
        name, address = f"shop-{number}", f"{NETWORK}.{number}"
        properties = {
            "spring.application.version": release, "spring.datasource.url": f"jdbc:postgresql://127.0.0.1:{self.database.port}/postgres",
            "shop.broken": f"{name}.broken", "awa.node.name": name, "awa.data": self.lab.work / name,
            **dict.fromkeys(("server.address", "awa.bind", "awa.http.bind", "awa.snmp.bind"), address)}
        self.addresses[name] = address
        self.running[name] = self.lab.start_java(name, address, "shop.Shop", *(f"--{key}={value}" for key, value in properties.items()),
                                                 class_path=self.class_path)
        wait(f"{name} is healthy", lambda: self.read("nodes")["quorum"] and self.nodes("health").get(name) == "up", 120, lambda: self.read("nodes"))
        self.publish()

    def remove_oldest(self) -> subprocess.Popen[str]:
        """Takes an instance out of service discovery, and returns its process, which is still running."""
        process = self.running.pop(next(iter(self.running)))
        self.publish()
        return process

    def publish(self) -> None:
        self.lab.name("shop.test", [self.address()])
        self.lab.write("targets/shop.json", json.dumps([{
            "targets": [f"{self.addresses[name]}:8080" for name in self.running], "labels": {"__metrics_path__": "/actuator/prometheus"}}]))

    def newest(self) -> str:
        return list(self.running)[-1]

    def address(self) -> str:
        return self.addresses[self.newest()]

    def read(self, part: str) -> Any:
        return json.load(urllib.request.urlopen(f"http://{self.address()}:8080/actuator/awa/{part}", timeout=60))

    def nodes(self, field: str) -> dict[str, str]:
        return {node["name"]: node.get(field) for node in self.read("nodes")["nodes"]}

    def problems(self) -> dict[str, str]:
        """Returns the severity of each problem, by its subject."""
        return {problem["subject"]: problem["severity"] for problem in self.read("problems")["problems"]}

    def awa(self, *arguments: str, check: bool = True) -> str:
        return subprocess.run([AWA, *arguments, "--data", self.lab.work / self.newest()], stdout=subprocess.PIPE, text=True, timeout=60, check=check).stdout
