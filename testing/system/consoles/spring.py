"""Three Spring Boot instances without AWA code. Each cause must notify once in every tool, and a rollout never. All intervals are halved."""

import json
import re
import shutil
import time
from typing import Callable

import screenshots
from boot import NETWORK, Shop
from consoles import NO_QUORUM, TEMPLATES, Prometheus, Zabbix, faster
from gui import PLUGIN, Gui, start_display
from lab import RECOVERY, Lab, Postgres, wait
from nagios import Icinga, Nagios

# At a higher speed, the tools would report the warning that precedes the loss of the quorum by a few seconds.
SPEEDUP = 2
# As long as the slowest tool needs for a notification.
QUIET_SECONDS = 60
QUEUE_WARNING = r"warning of health check queue|^health queue WARNING|^AwaHealthCheckFailed +queue warning"
QUEUE_CRITICAL = r"critical problem of health check queue|^health queue CRITICAL|^AwaHealthCheckFailed +queue critical"


class Step:
    """Counts the notifications since the previous step."""

    counted: dict[str, int] = {}
    table: dict[str, dict[str, int]] = {}

    def __init__(self, name: str) -> None:
        self.name = name

    def reports(self) -> dict[str, list[str]]:
        return {tool: received()[self.counted.get(tool, 0):] for tool, received in tools.items()}

    def until(self, condition: Callable[[list[str]], object]) -> None:
        wait(self.name, lambda: all(map(condition, self.reports().values())), 180, self.reports)

    def finish(self, is_expected: Callable[[str, list[str]], object], hold: int) -> None:
        """Checks the notifications about problems in each tool for some seconds, and records their number."""
        end = time.monotonic() + hold
        while True:
            reports = self.reports()
            assert all(is_expected(tool, alarms(each)) for tool, each in reports.items()), (self.name, reports)
            if time.monotonic() >= end:
                break
            time.sleep(3)
        for tool, each in reports.items():
            self.counted[tool] = self.counted.get(tool, 0) + len(each)
        self.table[self.name] = {tool: len(alarms(each)) for tool, each in reports.items()}
        print(self.name, json.dumps(reports, indent=2, ensure_ascii=False))

    def notifies_once(self, pattern: str, hold: int = 10) -> None:
        self.until(alarms)
        self.finish(lambda _, found: len(found) == 1 and re.search(pattern, found[0]), hold)

    def recovers(self, is_expected: Callable[[str, list[str]], object] = lambda _, found: not found) -> None:
        self.until(lambda reports: reports[-1:] == [RECOVERY])
        self.finish(is_expected, 0)

    def stays_silent(self) -> None:
        self.finish(lambda _, found: not found, QUIET_SECONDS)


def alarms(reports: list[str]) -> list[str]:
    return [each for each in reports if each != RECOVERY]


def is_recovery_of_queue(tool: str, found: list[str]) -> bool:
    """The instances recover up to 10 s apart. Nagios and Icinga notify of every change of a failing service, so they may report that warning."""
    return not found or (tool in ("Nagios", "Icinga") and len(found) == 1 and bool(re.search(QUEUE_WARNING, found[0])))


def capture_page(name: str) -> None:
    if screenshots.DIRECTORY:
        screenshots.capture(lab, f"spring-page-{name}", f"http://{shop.address()}:7880/", 1400)


def show_tab(name: str, pattern: str) -> None:
    with Gui(lab, "jconsole", "jconsole", *(f"-J{option}" for option in java_options), "-pluginpath", PLUGIN, f"{shop.address()}:7091") as gui:
        gui.do("click", "Insecure connection")
        wait(pattern, lambda: re.search(pattern, gui.text()), 60, gui.text)
        gui.do("maximize")
        wait("JConsole closes its progress dialog", lambda: "Connecting to" not in gui.text(), 60, gui.text)
        gui.screenshot(f"spring-tab-{name}")


def lose_queue() -> None:
    markers = [lab.write("shop-1.broken", "")]
    Step("one instance loses the queue").notifies_once(QUEUE_WARNING)
    assert shop.nodes("health") == {"shop-1": "down", "shop-2": "up", "shop-3": "up"}, shop.nodes("health")
    capture_page("queue")
    show_tab("queue", r"health check queue: down on shop-1 \[health-check-failed\]")

    markers += [lab.write(f"{name}.broken", "") for name in ("shop-2", "shop-3")]
    Step("all instances lose the queue").notifies_once(QUEUE_CRITICAL)
    if screenshots.DIRECTORY:
        screenshots.of_nagios(lab, nagios, "spring-nagios")
        screenshots.of_zabbix(lab, zabbix, zabbix.hosts["shop", "SNMP"], "spring-zabbix")
        screenshots.capture(lab, "spring-prometheus", "http://127.0.0.1:9090/classic/alerts", 1250)

    for marker in markers:
        marker.unlink()
    Step("the queue returns").recovers(is_recovery_of_queue)


def lose_database() -> None:
    database.stop()
    wait("the check db fails without an alert", lambda: shop.problems().get("health check db") == "info", 90, shop.problems)
    Step("the database stops").notifies_once(NO_QUORUM, hold=30)
    capture_page("database")
    database.start()
    Step("the database returns").recovers()


def roll_out() -> None:
    for number in range(3):
        shop.add("1.4.2")
        process = shop.remove_oldest()
        process.terminate()
        process.wait(120)
        if number == 1:
            wait("the summary counts the releases", lambda: "2 on 1.4.2, 1 on 1.4.1" in shop.awa("status", check=False), 60)
            capture_page("rollout")
    Step("a rollout").stays_silent()
    assert shop.nodes("release") == dict.fromkeys(shop.running, "1.4.2"), shop.nodes("release")


def lose_instance() -> None:
    shop.remove_oldest().kill()
    Step("an instance crashes").notifies_once("instance-lost|node-offline", hold=0)
    marker = lab.write("report.fails", "")
    wait("the job fails", lambda: "schedule report" in shop.problems(), 60, shop.problems)
    marker.unlink()
    wait("the job recovers", lambda: "schedule report" not in shop.problems(), 60, shop.problems)
    assert "shop-4" in shop.nodes("status"), shop.nodes("status")
    capture_page("lost")
    show_tab("lost", r"2 of 3 nodes online.*\[instance-lost\].*shop-4=.*report=")


lab = Lab()
java_options = start_display(lab, "1300x1000")
database = Postgres(lab, 5440)
shop = Shop(lab, database)
for _ in range(3):
    shop.add("1.4.1")
zabbix = Zabbix(lab, Postgres(lab, 5439), 2)
zabbix.add("shop")
zabbix.upgrade_and_start(lambda template: faster(template, SPEEDUP))
nagios = Nagios(lab, shop.awa("nagios", "config", "--hosts", "shop.test"), 60 // SPEEDUP)
icinga = Icinga(lab, shop.awa("nagios", "config", "--hosts", "shop.test", "--icinga"), 60 // SPEEDUP)
prometheus = Prometheus(lab, SPEEDUP)
tools: dict[str, Callable[[], list[str]]] = {
    **{f"Zabbix by {kind}": lambda kind=kind: zabbix.reports("shop", kind) for kind in TEMPLATES},
    "Nagios": nagios.history, "Icinga": icinga.history, "Prometheus": lambda: prometheus.reports("shop", NETWORK)}
wait("Zabbix has discovered everything", lambda: zabbix.is_watching("shop"), 180)

lose_queue()
lose_database()
roll_out()
lose_instance()
for step, counts in Step.table.items():
    print(f"{step}: " + ", ".join(f"{tool} {count}" for tool, count in counts.items()))
shutil.rmtree(lab.work, ignore_errors=True)
