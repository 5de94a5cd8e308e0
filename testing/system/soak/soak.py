"""Repeats planned operations, and judges what the work and the resources of a cluster do meanwhile."""

import itertools
import json
import os
import re
import statistics
import subprocess
import tempfile
import time
import urllib.request
from pathlib import Path
from typing import Any, Callable

HERE = Path(__file__).resolve().parent
DIST = HERE.parents[2] / "awa-standalone/target/awa"
STEP_SECONDS = 20
NOTHING = "(?!)"

# An operation returns an expression for the work that it may stop, as "NAME NODE".
Operation = Callable[[], str]


def output(*command: object) -> str:
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True, timeout=120)
    assert done.returncode == 0, done
    return done.stdout


def get(number: int, path: str) -> bytes:
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://127.0.0.{number}:7880{path}", timeout=30) as response:
        return bytes(response.read())


def status() -> Any:
    return json.loads(get(1, "/status.json"))


def await_online(count: int) -> None:
    deadline = time.monotonic() + 120
    while True:
        try:
            seen = status()
            if seen["quorum"] and seen["summary"]["online"] == count:
                return
        except OSError as failure:
            seen = failure
        assert time.monotonic() < deadline, f"expected {count} nodes online: {seen}"
        time.sleep(0.5)


class Soak:
    """Node 1 never restarts, and is measured. Exclusive work appends "start|stop|failed NAME NODE" to the file journal."""

    def __init__(self, name: str) -> None:
        if os.getppid() != 1:
            raise SystemExit("start this test with the script run, which creates its namespaces")
        self.name = name
        self.work = Path(tempfile.mkdtemp(prefix=f"awa-soak-{name}-"))
        self.work.chmod(0o755)
        os.chdir(self.work)
        print("logs are in", self.work)
        self.journal = open("journal", "a+")
        self.nodes: dict[int, subprocess.Popen[bytes]] = {}
        self.holders: dict[str, str] = {}
        self.samples: list[dict[str, int]] = []
        self.faults = 0

    def spawn(self, log: str, *command: object) -> subprocess.Popen[bytes]:
        with open(f"{log}.out", "a") as file:
            return subprocess.Popen([str(word) for word in command], stdin=subprocess.DEVNULL, stdout=file, stderr=file)

    def stop(self, number: int) -> None:
        process = self.nodes.pop(number)
        process.terminate()
        process.wait(120)

    def fault(self, text: str) -> None:
        self.faults += 1
        print(f"[ERROR] {self.name} {time.strftime('%T')}: {text}")

    def judge_work(self, step: str, may_stop: str, continuous: list[str], jobs: list[str]) -> None:
        started = set()
        for line in self.journal.readlines():
            event, name, node = line.strip().split(" ", 2)
            if event == "failed":
                self.fault(f"{step}: {line.strip()}")
            elif event == "start":
                if name in self.holders:
                    self.fault(f"{step}: {name} starts on {node} while it runs on {self.holders[name]}")
                self.holders[name] = node
                started.add(name)
            elif self.holders.get(name) == node:
                del self.holders[name]
                if name in continuous and not re.fullmatch(may_stop, f"{name} {node}"):
                    self.fault(f"{step}: {name} stops on {node} without a cause")
        for name in [each for each in continuous if each not in self.holders] + [each for each in jobs if each not in started]:
            self.fault(f"{step}: {name} does not run")
        for problem in status()["problems"]:
            if problem["severity"].lower() != "info":
                self.fault(f"{step}: {problem}")

    def measure(self, further: dict[str, int]) -> None:
        process = Path(f"/proc/{self.nodes[1].pid}")
        histogram = output("jcmd", process.name, "GC.class_histogram")
        Path(f"histogram-{len(self.samples)}").write_text(histogram)
        self.samples.append({
            "live heap in KiB": int(histogram.split()[-1]) // 1024,
            "threads": len(os.listdir(process / "task")),
            "open files": len(os.listdir(process / "fd")),
            "processes": sum(name.isdigit() for name in os.listdir("/proc")),
            "data directory in KiB": int(subprocess.run(["du", "-sk", "n1"], capture_output=True).stdout.split()[0]),
            **further})
        Path("samples.json").write_text(json.dumps(self.samples))

    def judge_resources(self) -> None:
        """Logs grow and are compacted, so the last third is compared with the peak of the one before."""
        size = len(self.samples) // 3
        for figure in self.samples[0]:
            thirds = [[sample[figure] for sample in self.samples[-3 * size:][part * size:][:size]] for part in range(3)]
            print(f"{self.name}: {figure}:", ", then ".join(f"{min(third)} to {max(third)}" for third in thirds))
            if statistics.median(thirds[2]) > 1.05 * max(thirds[1]) + 2:
                self.fault(f"still growing: {figure}")

    def run(self, operations: list[Operation], continuous: list[str], jobs: list[str], figures: Callable[[], dict[str, int]] = dict) -> None:
        end = time.monotonic() + 60 * float(os.environ.get("SOAK_MINUTES", 60))
        for operation in itertools.chain([lambda: ".*"], itertools.cycle(operations)):
            with open("operations", "a") as log:
                print(time.strftime("%T"), operation.__name__, file=log)
            may_stop = operation()
            for _ in range(STEP_SECONDS):  # a console polls each second
                get(1, "/metrics")
                time.sleep(1)
            self.judge_work(operation.__name__, may_stop, continuous, jobs)
            self.measure(figures())
            if time.monotonic() > end and len(self.samples) >= 3:
                break
        self.judge_resources()
        for line in Path("n1.out").read_text().splitlines():
            if " ERROR " in line:
                self.fault(line)
        print(f"{self.name}: {len(self.samples) - 1} operations, {self.faults} faults")
        raise SystemExit(1 if self.faults else 0)
