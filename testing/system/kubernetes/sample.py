"""A sample in a namespace of its own, operated with kubectl and judged by the logs of its pods."""

import contextlib
import json
import os
import re
import subprocess
import threading
import time
from pathlib import Path
from typing import Any, Callable, Iterator, NamedTuple

SAMPLES = Path(__file__).resolve().parents[3] / "samples/kubernetes"
ROOT = SAMPLES.parents[1]
WORK = Path(os.environ["STATE"]).parent
JOB_INTERVAL = 15


class Work(NamedTuple):
    """A line that Orders.java has printed."""

    time: float
    kind: str
    number: int
    pod: str


def wait(what: str, condition: Callable[[], object], seconds: int = 300) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, f"not within {seconds} s: {what}"
        time.sleep(1)
    print(time.strftime("%T"), what)


class Sample:
    def __init__(self, kind: str) -> None:
        self.kind = kind
        self.logs = WORK / kind
        self.logs.mkdir()
        self.kubectl(f"create namespace {kind}")
        self.kubectl(f"label namespace {kind} pod-security.kubernetes.io/enforce=restricted")
        threading.Thread(target=self.keep_logs, daemon=True).start()

    def keep_logs(self) -> None:
        """Kubernetes deletes the log of a pod with it."""
        while True:
            with contextlib.suppress(FileNotFoundError):
                for file in WORK.glob(f"state/log/pods/{self.kind}_*/orders/*.log"):
                    with contextlib.suppress(FileExistsError):
                        os.link(file, self.logs / f"{file.parts[-3]}_{file.name}")
            time.sleep(1)

    def kubectl(self, arguments: str, stdin: str = "") -> str:
        result = subprocess.run(["kubectl", "-n", self.kind, *arguments.split()], input=stdin, cwd=SAMPLES, text=True, timeout=900,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        if result.returncode != 0:
            raise RuntimeError(f"kubectl {arguments}: {result.stdout}")
        return result.stdout

    def pods(self) -> list[str]:
        return self.kubectl("get pods -l app=orders -o jsonpath={.items[*].metadata.name}").split()

    def path(self, pod: str, port: int = 8081) -> str:
        return f"/api/v1/namespaces/{self.kind}/pods/{pod}:{port}/proxy"

    def actuator(self, pod: str, path: str) -> Any:
        return json.loads(self.kubectl(f"get --raw {self.path(pod)}/actuator/{path}"))

    def apply(self, arguments: str) -> None:
        """Makes a change, and waits until three pods vote and work."""
        self.kubectl(arguments)
        self.kubectl(f"rollout status {self.kind}/orders")
        wait(f"three voters after: {arguments}", self.is_complete)
        self.await_work()

    def is_complete(self) -> bool:
        pods = self.pods()
        with contextlib.suppress(RuntimeError):
            return len(pods) == 3 and all(status["synced"] and status["voters"] == pods and status["summary"]["online"] == 3
                                          for status in (self.actuator(pod, "awa") for pod in pods))
        return False

    def await_work(self) -> None:
        now = time.time()
        wait("task and job work", lambda: self.work("count", now) and self.work("begin", now))

    def lines(self, pattern: str) -> set[str]:
        return {line for file in self.logs.iterdir() for line in file.read_text().splitlines() if re.search(pattern, line)}

    def work(self, kinds: str, since: float = 0) -> list[Work]:
        return sorted(Work(int(millis) / 1000, kind, int(number), file.name.split("_")[1]) for file in self.logs.iterdir()
                      for millis, kind, number in re.findall(rf"WORK (\d+) ({kinds}) (\d+)\n", file.read_text()) if int(millis) / 1000 > since)

    @contextlib.contextmanager
    def undisturbed(self) -> Iterator[None]:
        """Requires that each due time runs to its end, and that no pod logs a warning."""
        first, warnings = self.work("begin")[-1], self.lines(" (WARN|ERROR) ")
        yield
        due = range(first.number, self.work("begin")[-1].number, JOB_INTERVAL)
        ended = [run.number for run in self.work("end", first.time) if run.number in due]
        assert ended == list(due), ended
        added = self.lines(" (WARN|ERROR) ") - warnings
        assert not added, "\n".join(sorted(added))

    def finish(self) -> None:
        """Requires that nothing was doubled or lost at any time."""
        tokens, counts, runs = ([each.number for each in self.work(kinds)] for kinds in ("token", "count", "begin|end"))
        assert tokens == sorted(tokens), "two leaders have worked at once"
        assert len(counts) == len(set(counts)), "an acknowledged write was lost"
        assert runs == sorted(runs) and len(set(runs)) == len(self.work("begin")), "a run was doubled"
        print(f"passed: {len(set(tokens))} leaders, {len(counts)} writes, {len(set(runs))} runs")
        self.kubectl(f"delete -f {self.kind}.yaml")
