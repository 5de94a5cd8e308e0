"""Each failure must give one alarm and one recovery in every console, and planned work none. The clusters run side by side."""

import json
import re
import shutil
import signal
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Callable

import screenshots
from consoles import NO_QUORUM, TEMPLATES, DocumentedNagios, Prometheus, Zabbix
from lab import RECOVERY, Lab, Postgres, wait

# Longer than the slowest console needs for an alarm.
QUIET_SECONDS = 150


class Application:
    """Each instance has a new name and a new address."""

    def __init__(self, name: str, number: int, database: Postgres, size: int) -> None:
        self.name, self.number, self.database = name, number, database
        self.instances: dict[str, subprocess.Popen[str]] = {}
        self.hidden: set[str] = set()
        self.started = 0
        for _ in range(size):
            self.add()

    def add(self, *options: str) -> None:
        self.started += 1
        name, address = f"{self.name}-{self.started}", f"127.0.{self.number}.{self.started}"
        self.instances[address] = lab.start_java(name, address, *options, "Instance", self.name, name, address, str(self.database.port))
        if "-Dhidden=true" in options:
            self.hidden.add(address)
        self.publish()

    def remove(self, index: int) -> subprocess.Popen[str]:
        process = self.instances.pop(list(self.instances)[index])
        self.publish()
        return process

    def publish(self) -> None:
        lab.name(f"{self.name}.test", [each for each in self.instances if each not in self.hidden])
        lab.write(f"targets/{self.name}.json", json.dumps([{"targets": [f"{address}:7880" for address in self.instances]}]))

    def reports(self) -> dict[str, list[str]]:
        return {"Zabbix by SNMP": zabbix.reports(self.name, "SNMP"), "Zabbix by JMX": zabbix.reports(self.name, "JMX"),
                "Nagios": nagios.reports(self.name), "Prometheus": prometheus.reports(self.name, f"127.0.{self.number}")}

    def expect(self, *patterns: str, hold: int = 0, only: str = "", seconds: int = 300) -> None:
        """Waits until every console, or only the named one, has one report for each pattern, and checks that it stays so for some seconds."""
        def matches() -> bool:
            time.sleep(3)
            reports = [self.reports()[only]] if only else self.reports().values()
            return all(len(each) == len(patterns) and all(map(re.search, patterns, each)) for each in reports)

        wait(f"{self.name} in {only or 'all consoles'}: {patterns}", matches, seconds, state=self.reports)
        end = time.monotonic() + hold
        while time.monotonic() < end:
            assert matches(), (self.name, self.reports())

    def expect_on_dashboards(self, values: dict[str, str]) -> None:
        """Waits until the items with these keys have these values in both Zabbix templates."""
        def shown() -> list[dict[str, str]]:
            return [{item["key_"]: item["lastvalue"] for item in zabbix.items(self.name, kind, "awa.") if item["key_"] in values}
                    for kind in TEMPLATES]

        wait(f"{self.name} on the dashboards: {values}", lambda: all(each == values for each in shown()), state=shown)

    def capture(self, state: str) -> None:
        if screenshots.DIRECTORY:
            screenshots.of_dashboard(lab, zabbix, zabbix.hosts[self.name, "SNMP"], f"zabbix-application-{state}")


def crash(application: Application) -> None:
    application.expect_on_dashboards({"awa.status": "0"})
    application.capture("healthy")
    application.remove(0).kill()
    application.expect("instance-lost", hold=60)
    application.expect_on_dashboards({"awa.status": "1", "awa.instances.lost": "1", "awa.jobs.failing": "0"})
    application.capture("broken")
    application.add()
    application.expect("instance-lost", RECOVERY, hold=60)
    application.expect_on_dashboards({"awa.status": "0", "awa.instances.lost": "0"})
    for process in application.instances.values():
        process.kill()
    application.expect("instance-lost", RECOVERY, "cannot query any server", only="Nagios")
    application.expect_on_dashboards({"awa.status": "3"})
    application.capture("unreachable")
    application.expect("instance-lost", RECOVERY, "no server answers", hold=90, only="Zabbix by JMX", seconds=400)


def shutdown(application: Application) -> None:
    """A planned outage of the only instance causes only a warning."""
    application.add("-Dmaintenance=true")
    application.remove(0).terminate()
    application.expect(hold=100)
    for process in application.instances.values():
        process.kill()
    application.expect("the JMX port does not answer", only="Zabbix by JMX", seconds=400)


def interrupt(application: Application, begin: Callable[[str, subprocess.Popen[str]], None], end: Callable[[str, subprocess.Popen[str]], None]) -> None:
    """Takes the newest instance out of service for a while. The code of the one alarm depends on whether its row has been deleted yet."""
    address = list(application.instances)[-1]
    process = application.remove(-1)
    begin(address, process)
    application.expect("", hold=30)
    end(address, process)
    application.instances[address] = process
    application.publish()
    application.expect("", RECOVERY, hold=QUIET_SECONDS)


def hang(application: Application) -> None:
    interrupt(application, lambda _, process: process.send_signal(signal.SIGSTOP), lambda _, process: process.send_signal(signal.SIGCONT))


def cable(application: Application) -> None:
    """The instance has its own address for the database, so that two routes disconnect it from everything."""
    database = f"127.0.{application.number}.250"
    application.add(f"-Ddatabase={database}")
    application.remove(0).terminate()
    application.expect(hold=70)  # an instance that has just joined would count as its own replacement

    def route(action: str, address: str) -> None:
        for each in (address, database):
            subprocess.run(["ip", "route", action, "blackhole", each, "table", "local"], check=True)

    interrupt(application, lambda address, _: route("add", address), lambda address, _: route("del", address))


def task(application: Application) -> None:
    marker = lab.write("task.broken", "")
    application.expect("leader-task-failed", hold=30)
    marker.unlink()
    application.expect("leader-task-failed", RECOVERY, hold=60)


def window(application: Application) -> None:
    """A job that fails during a window for the whole cluster raises its alarm only afterwards."""
    application.add("-Dwindow=PT5M")
    lab.write("window.fails", "")
    application.expect(hold=270)
    application.expect("report")


def job(application: Application) -> None:
    marker = lab.write("job.fails", "")
    application.expect("report", hold=90)
    application.expect_on_dashboards({"awa.status": "1", "awa.jobs.failing": "1"})
    marker.unlink()
    application.expect("report", RECOVERY)
    # With flap detection, Nagios would be silent by the third failure.
    marker.touch()
    application.expect("report", RECOVERY, "report", only="Nagios")
    marker.unlink()
    application.expect("report", RECOVERY, "report", RECOVERY, only="Nagios")
    marker.touch()
    application.expect("report", RECOVERY, "report", RECOVERY, "report", only="Nagios")


def outage(application: Application) -> None:
    """Every decision needs the database, so the one alarm is for the quorum."""
    application.database.stop()
    application.expect(NO_QUORUM, hold=60)
    application.expect("missing: the database", only="Nagios")
    application.database.start()
    application.expect(NO_QUORUM, RECOVERY, hold=60)


def pool(application: Application) -> None:
    """Zabbix and Nagios never ask the instance that has the problem."""
    application.add("-Dhidden=true")
    marker = lab.write("pool.exhausted", "")
    application.expect("pool-exhausted", hold=60)
    marker.unlink()
    application.expect("pool-exhausted", RECOVERY)


def update(application: Application) -> None:
    for _ in range(6):
        application.add()
        application.remove(0).terminate()
        application.expect(hold=10)
    application.remove(0).terminate()
    application.expect(hold=QUIET_SECONDS)

    def retired_items() -> list[str]:
        return [item["key_"] for kind in TEMPLATES for item in zabbix.items(application.name, kind) if re.search(r"update-[1-7]\b", item["key_"])]

    assert retired_items(), "the history of a retired instance must stay for an hour"
    for kind in TEMPLATES:
        zabbix.call("usermacro.create", {"hostid": zabbix.hosts[application.name, kind], "macro": "{$AWA.NODE.LIFETIME}", "value": "0"})
    wait("the items of retired instances are removed", lambda: not retired_items(), state=retired_items)
    application.expect()


def maintenance(application: Application) -> None:
    for lifetime in ("ephemeral", "permanent"):
        application.add(f"-Dlifetime={lifetime}", "-Dmaintenance=true")
        application.expect(hold=10)
        application.remove(-1).kill()
    application.expect(hold=2 * QUIET_SECONDS)


lab = Lab()
shared, separate = Postgres(lab, 5439), Postgres(lab, 5440)
zabbix = Zabbix(lab, shared)
sizes = {crash: 3, job: 2, outage: 2, pool: 2, update: 3, maintenance: 2, hang: 2, cable: 2, task: 2, window: 1, shutdown: 1}
applications = {scenario: Application(scenario.__name__, number, separate if scenario is outage else shared, size)
                for number, (scenario, size) in enumerate(sizes.items(), 1)}
names = [each.name for each in applications.values()]
for each in names:
    zabbix.add(each)
zabbix.upgrade_and_start()
nagios, prometheus = DocumentedNagios(lab, names), Prometheus(lab)
wait("Zabbix has discovered everything", lambda: all(map(zabbix.is_watching, names)), 400)
with ThreadPoolExecutor(len(applications)) as threads:
    results = [threads.submit(scenario, application) for scenario, application in applications.items()]
print(json.dumps({each.name: each.reports() for each in applications.values()}, indent=2, ensure_ascii=False))
failures = [result.exception() for result in results if result.exception()]
assert not failures, failures
shutil.rmtree(lab.work, ignore_errors=True)
