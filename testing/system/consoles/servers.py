"""Three servers, watched by the objects of awa nagios config and by Zabbix. Each failure must notify once. All intervals are a third as long."""

import shutil
import socket
import time
from typing import Callable

import screenshots
from cluster import Cluster
from consoles import Zabbix, faster
from lab import RECOVERY, Lab, Postgres, wait
from nagios import Icinga, Nagios

SPEEDUP = 3
PORTS = {"cache": 6379, "search": 9200, "shop": 8080}


def serve(name: str) -> None:
    services[name] = socket.create_server(("127.0.2.1", PORTS[name]), backlog=4096)


def value(host: str, key: str) -> str:
    return next(item["lastvalue"] for item in zabbix.items(host, "SNMP", key) if item["key_"] == key)


def reporters() -> list[str]:
    return [name for name in cluster.addresses if value(name, "awa.reporter") == "1"]


def events(*hosts: str) -> list[str]:
    return [name for host in hosts for name in zabbix.reports(host, "SNMP") if name != RECOVERY]


def open_problems(*hosts: str) -> list[str]:
    return [each["name"] for each in zabbix.call("problem.get", {"hostids": [zabbix.hosts[host, "SNMP"] for host in hosts]})]


class Pager:
    def __init__(self, received: Callable[[], list[str]]) -> None:
        self.received = received
        self.expected: list[str] = []

    def has_exactly_the_expected(self) -> bool:
        rest = self.received()
        for text in self.expected:
            found = [each for each in rest if text in each]
            if not found:
                return False
            rest.remove(found[0])
        return not rest


def expect(what: str, in_zabbix: list[str], in_nagios: list[str], hold: int = 0) -> None:
    """Waits for these further notifications. An unexpected one fails this or the next step."""
    for name, pager in pagers.items():
        pager.expected += in_zabbix if name == "Zabbix" else in_nagios
    for name, pager in pagers.items():
        wait(f"{what}: {name} reports {pager.expected}", pager.has_exactly_the_expected, 150, pager.received)
    end = time.monotonic() + hold
    wait(what, lambda: time.monotonic() > end or not all(pager.has_exactly_the_expected() for pager in pagers.values()))
    for name, pager in pagers.items():
        assert pager.has_exactly_the_expected(), (what, name, pager.received())
    print(what)


def await_recovery() -> None:
    wait("no open problem", lambda: not open_problems(*cluster.addresses, "single"), 120, lambda: open_problems(*cluster.addresses, "single"))


lab = Lab()
services: dict[str, socket.socket] = {}
for each in PORTS:
    serve(each)
zabbix = Zabbix(lab, Postgres(lab, 5439), 2, "UnreachableDelay=5", "UnreachablePeriod=15", "UnavailableDelay=20", "StartPollersUnreachable=4")
zabbix.receive_traps()
cluster = Cluster(lab, 3, "awa.snmp.trap.zabbix.target=127.0.0.1:162", "awa.snmp.trap.zabbix.events=awa.alert", *(
    f"awa.services.{name}.{setting}" for name, port in PORTS.items() for setting in ("probe=tcp", "host=127.0.2.1", f"port={port}", "interval=2s")))
lab.name("single.test", ["127.0.1.1"])
for each in cluster.addresses:
    zabbix.add(each, ["SNMP"], "AWA orders", {"GROUP": "AWA orders"})
zabbix.add("single", ["SNMP"])
zabbix.upgrade_and_start(lambda template: faster(template, SPEEDUP))
zabbix.add_trap_host()
wait("the services are known", lambda: "service shop" in cluster.awa("nagios", "config"))
nagios = Nagios(lab, cluster.awa("nagios", "config"), 60 // SPEEDUP)
icinga = Icinga(lab, cluster.awa("nagios", "config", "--icinga"), 60 // SPEEDUP)
pagers = {"Zabbix": Pager(lambda: events(*cluster.addresses)), "Nagios": Pager(nagios.notifications), "Icinga": Pager(icinga.notifications)}
wait("Zabbix has discovered everything", lambda: all(map(zabbix.is_watching, cluster.addresses)), 120)
wait("one reporter", lambda: len(reporters()) == 1, 60, reporters)
first = reporters()[0]
second = next(name for name in cluster.addresses if name != first)

services["shop"].close()
services["search"].close()
expect("two failing services notify once each", ["service shop", "service search"], ["service shop", "service search"])
assert len(open_problems("traps")) == 2, open_problems("traps")
if screenshots.DIRECTORY:
    screenshots.of_nagios(lab, nagios)
serve("shop")
wait("a trap resolves only its own problem", lambda: ["search" in name for name in open_problems("traps")] == [True], 60, lambda: open_problems("traps"))
serve("search")
await_recovery()

cluster.running.pop(first).kill()
expect("a crash of the reporter notifies once", [f"{first} is offline"], [first], hold=60)
if screenshots.DIRECTORY:
    screenshots.of_zabbix(lab, zabbix, zabbix.hosts[second, "SNMP"])
cluster.start(first)
await_recovery()

cluster.awa("maintenance", "on", "db-1", "--for", "130s")
wait("Zabbix has seen the maintenance", lambda: value("single", "awa.maintenance") == "1", 40)
before = len(events("single"))
cluster.running.pop("db-1").kill()
services["cache"].close()
expect("a service fails while a server is patched", ["service cache"], ["service cache"])
serve("cache")
wait("the single host warns", lambda: events("single")[before:], 90)
assert events("single")[before:] == ["AWA: the cluster is unobserved during maintenance"], events("single")
expect("the maintenance expires", ["db-1 is offline"], ["db-1"])
wait("the single host pages", lambda: "no server answers" in events("single")[-1], 60)
cluster.start("db-1")
await_recovery()

lost = ["db-2", "db-3"]  # db-1 would count as flapping after a third outage
for each in lost:
    cluster.running.pop(each).kill()
expect("a lost quorum notifies once, beside the lost servers", ["no quorum", "db-2 is offline", "db-3 is offline"], ["AWA", *lost], hold=40)
for each in lost:
    cluster.start(each)
await_recovery()
expect("the recovery raises nothing", [], [], hold=25)
for process in cluster.running.values():
    process.kill()
expect("an unreachable cluster notifies once", ["the whole cluster is unreachable"], ["awa-orders"], hold=60)

names = [each["name"] for each in zabbix.call("event.get", {"output": ["name"]})]
assert not [name for name in names if name.endswith(": ok") or "UNKNOWN" in name or "{" in name], names
shutil.rmtree(lab.work, ignore_errors=True)
