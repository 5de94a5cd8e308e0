"""Shows every problem code to both Zabbix templates at once, with shorter intervals."""

import re
import shutil

from consoles import TEMPLATES, Zabbix
from lab import Lab, Postgres, wait


def open_problems(kind: str) -> list[str]:
    return sorted(each["name"] for each in zabbix.call("problem.get", {"hostids": zabbix.hosts["demo", kind], "output": ["name"]}))


def show(mode: str) -> None:
    """Lets the node change its status, and waits until both hosts have polled it for some time."""
    def last_poll() -> int:
        return min(int(zabbix.items("demo", kind, "awa.problem.count")[0]["lastclock"]) for kind in TEMPLATES)

    print(mode, file=node.stdin)
    before = last_poll()
    wait(f"polls of {mode}", lambda: last_poll() > before + 20, 90)


def check_all(severity: str) -> None:
    for kind in TEMPLATES:
        names = open_problems(kind)
        # The quorum is checked separately. An instance that is offline shares its alarm with one that is lost.
        for code in set(codes) - {"no-quorum", "instance-lost" if severity == "warning" else ""}:
            text = "nodes left" if (kind, code) == ("JMX", "node-left") else code
            found = [name for name in names if re.search(rf"(?<![\w-]){text}(?![\w-])", name)]
            assert len(found) == 1, (kind, severity, code, found)
        assert 'insecure: insecure: Müller\'s "disk" is full' in "\n".join(names), names
        assert any("of health check health-check-failed" in name for name in names), names
        assert not any("the cluster has" in name or "nodes offline" in name for name in names), names
        print(f"{kind}: one alarm for each code as {severity}")


def check_second_host() -> None:
    raised = set(re.findall(r"warning ([\w-]+):", " ".join(zabbix.reports("second", "JMX"))))
    assert {"alerts-not-recorded", "leader-task-not-stopped"} <= raised, raised
    assert not any("warning of" in name for name in zabbix.reports("second", "JMX"))
    assert not {"job-failed", "instance-lost", "service-down", "pool-exhausted"} & raised, raised
    print("a second JMX host adds what only its node may know")


def check_silent(why: str) -> None:
    for kind in TEMPLATES:
        assert not open_problems(kind), (kind, why, open_problems(kind))
    print("no alarm", why)


lab = Lab()
lab.name("demo.test second.test", ["127.0.0.1"])
zabbix = Zabbix(lab, Postgres(lab, 5439), cache_seconds=2)
node = lab.start_java("node", "127.0.0.1", "AllProblems")
zabbix.add("demo")
zabbix.add("second")
zabbix.call("host.delete", [zabbix.hosts["second", "SNMP"]])
zabbix.call("usermacro.create", {"hostid": zabbix.hosts["second", "JMX"], "macro": "{$AWA.PROBLEMS}", "value": "own"})
zabbix.upgrade_and_start(lambda template: re.sub(r"delay: \d+[sm]", "delay: 4s", template))
wait("Zabbix has discovered everything", lambda: zabbix.is_watching("demo"), 120,
     lambda: [item for kind in TEMPLATES for item in zabbix.items("demo", kind) if item["error"]])
codes = re.findall(r"CODE (\S+)", (lab.work / "node.out").read_text())

show("info")
assert not any(zabbix.reports("demo", kind) for kind in TEMPLATES), [zabbix.reports("demo", kind) for kind in TEMPLATES]
show("warning")
check_all("warning")
check_second_host()
show("info")
check_silent("for information, as during maintenance")
show("two-jobs")
for kind in TEMPLATES:
    assert len(open_problems(kind)) == 2, (kind, open_problems(kind))
print("one alarm for each of two jobs with the same code")
show("info")
show("critical")
check_all("critical")

raised = {kind: open_problems(kind) for kind in TEMPLATES}
show("not-joined")
for kind in TEMPLATES:
    ended = set(raised[kind]) - set(open_problems(kind))
    assert not ended, (kind, ended)
print("a node that has not joined ends no alarm")
show("empty")
check_silent("after nodes, jobs, packages and services are gone")
assert zabbix.items("demo", "SNMP", "awa.job.state[job-failed]"), "the history of the job is gone"

show("no-quorum-in-maintenance")
check_silent("without a quorum during maintenance")
show("no-quorum")
for kind in TEMPLATES:
    assert ["no quorum" in name for name in open_problems(kind)] == [True], open_problems(kind)
print("one alarm for a lost quorum and its cause")

show("empty")
macros = [zabbix.call("usermacro.create", {"hostid": zabbix.hosts["demo", kind], "macro": "{$AWA.CLUSTER}", "value": "shop"})["hostmacroids"][0]
          for kind in TEMPLATES]
wait("an alarm for another cluster", lambda: all(open_problems(kind) for kind in TEMPLATES), 60)
show("warning")
for kind in TEMPLATES:
    assert open_problems(kind) == ["AWA: another cluster answers"], (kind, open_problems(kind))
print("one alarm for another cluster, and none for its problems")
for macro in macros:
    zabbix.call("usermacro.update", {"hostmacroid": macro, "value": "demo"})
show("warning")
check_all("warning")
show("empty")
check_silent("for the expected cluster")

show("without-node-beans")
show("critical")
wait("an alarm for a node without an MBean", lambda: any("1 nodes offline" in name for name in open_problems("JMX")), 60)
print("one alarm for offline nodes that have no trigger of their own")
show("empty")

show("undeployed")
wait("an alarm for a JVM without AWA", lambda: open_problems("JMX") == ["AWA: the JVM answers, but AWA does not run in it"], 60)
print("one alarm for a JVM without AWA")
shutil.rmtree(lab.work, ignore_errors=True)
