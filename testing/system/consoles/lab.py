"""Processes, files and host names of a test, which runs in namespaces of its own."""

import os
import socket
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Callable

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
DIST = ROOT / "awa-standalone/src/dist"
RECOVERY = "recovery"
JAVA = ["java", "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"]


class Lab:
    """The directory stays after a failure, with the log of each process."""

    def __init__(self) -> None:
        if os.getpid() != 1:
            raise SystemExit("start this test with the script run, which creates its namespaces")
        self.work = Path(tempfile.mkdtemp(prefix="awa-alarms-"))
        self.work.chmod(0o755)
        print("logs are in", self.work)
        self.addresses: dict[str, list[str]] = {}
        self.name("localhost " + socket.gethostname(), ["127.0.0.1"])
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        subprocess.run(["mount", "--bind", self.work / "hosts", "/etc/hosts"], check=True)
        self.class_path = (f"{self.work}/classes:{ROOT}/awa-standalone/target/awa/lib/*:{ROOT}/awa-api/target/test-classes"
                           ":/usr/share/java/postgresql.jar:/usr/share/java/HikariCP.jar")
        subprocess.run(["javac", "-J-XX:-UsePerfData", "-cp", self.class_path, "-d", self.work / "classes", *HERE.glob("*.java")], check=True)

    def write(self, name: str, text: str) -> Path:
        file = self.work / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return file

    def name(self, host: str, addresses: list[str]) -> None:
        """Lets a name resolve to these addresses."""
        self.addresses[host] = addresses
        self.write("hosts", "".join(f"{each} {name}\n" for name, all_of in list(self.addresses.items()) for each in all_of))

    def start(self, name: str, *command: object) -> subprocess.Popen[str]:
        with open(self.work / f"{name}.out", "a") as log:
            return subprocess.Popen([str(word) for word in command], stdin=subprocess.PIPE, stdout=log, stderr=log, cwd=self.work, text=True, bufsize=1)

    def start_java(self, name: str, address: str, *command: str, class_path: str = "") -> subprocess.Popen[str]:
        """Starts a program of this directory with the JMX port of the JDK, and waits until it is ready."""
        jmx = {"host": address, "port": 7091, "rmi.port": 7091, "authenticate": "false", "ssl": "false"}
        process = self.start(name, *JAVA, *(f"-Dcom.sun.management.jmxremote.{key}={value}" for key, value in jmx.items()),
                             f"-Djava.rmi.server.hostname={address}", "-cp", class_path or self.class_path, *command)
        wait(f"{name} is ready", lambda: "READY" in (self.work / f"{name}.out").read_text())
        return process


class Postgres:
    def __init__(self, lab: Lab, port: int) -> None:
        self.port = port
        self.data = lab.work / f"postgres-{port}"
        subprocess.run(["install", "-d", "-o", "postgres", self.data], check=True)
        self.run("initdb", "-A", "trust", "-E", "UTF8", "--no-sync")
        self.start()

    def run(self, program: str, *arguments: str) -> None:
        path = max(Path("/usr/lib/postgresql").glob(f"*/bin/{program}"))
        subprocess.run([path, "-D", self.data, *arguments], user="postgres", cwd="/", stdout=subprocess.DEVNULL, check=True)

    def start(self) -> None:
        self.run("pg_ctl", "-o", f"-p {self.port} -k {self.data} -h 0.0.0.0 -c fsync=off -c dynamic_shared_memory_type=sysv", "-l", f"{self.data}/log", "start")

    def stop(self) -> None:
        self.run("pg_ctl", "-m", "fast", "stop")


def wait(what: str, condition: Callable[[], object], seconds: int = 300, state: Callable[[], object] = str) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise AssertionError(f"not within {seconds} s: {what} {state()}")
        time.sleep(2)
