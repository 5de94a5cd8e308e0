"""Three servers with packages, a hook, services, checks, backups and a client that writes."""

import itertools
import os
from pathlib import Path

from soak import DIST, HERE, NOTHING, Soak, await_online, output

soak = Soak("servers")
PACKAGES = ["web", "db"]
others = itertools.cycle([2, 3])
everyone = itertools.cycle([1, 2, 3])
leases = itertools.cycle(["3s", "2s"])
os.umask(0o077)


def awa(*arguments: str) -> str:
    return output(DIST / "bin/awa", *arguments, "--data", "n1")


def record(event: str, name: str) -> str:
    return f"echo {event} {name} $AWA_NODE >>{soak.work}/journal"


def start(number: int, *options: str) -> None:
    # Fewer events are kept than by default, so that their table reaches its limit within the run.
    Path(f"n{number}.properties").write_text(f"""
        awa.events.keep=90d, 1000
        awa.jmx.port={7090 + number}
        awa.jmx.users.writer.password=only-for-this-test
        awa.jmx.users.writer.role=operator
        awa.bind=127.0.0.{number}
        awa.http.bind=127.0.0.{number}
        awa.http.port=7880
        awa.snmp.enabled=true
        awa.snmp.bind=127.0.0.{number}
        awa.snmp.port=1161
        awa.snmp.users.monitor.auth-password=look-at-me
        awa.snmp.users.monitor.priv-password=and-not-at-this
        awa.backup.directory={soak.work}/backups-{number}
        awa.backup.interval=1m
        awa.packages={soak.work}/packages
        awa.hooks.proxy.kind=script
        awa.hooks.proxy.start={record("start", "proxy")}
        awa.hooks.proxy.stop={record("stop", "proxy")}
        awa.services.page.probe=http
        awa.services.page.url=http://127.0.0.1:7880/health
        awa.services.page.interval=1s
        awa.services.queue.probe=command
        awa.services.queue.command=true
        awa.services.queue.restart=true
        awa.services.queue.commands=anywhere
        awa.services.queue.interval=1s
        """)
    soak.nodes[number] = soak.spawn(f"n{number}", DIST / "bin/awa", "server", "--name", f"n{number}", "--host", f"127.0.0.{number}", "--port", 7800,
                                    "--data", f"n{number}", "--config", f"n{number}.properties", *options)
    await_online(len(soak.nodes))


def restart() -> str:
    number = next(others)
    soak.stop(number)
    start(number)
    return f".* n{number}"


def maintain() -> str:
    node = f"n{next(everyone)}"
    awa("maintenance", "on", node, "--for", "10s")
    return f"(web|db) {node}"


def move() -> str:
    awa("package", "move", "web", "n2" if soak.holders.get("web") == "n3" else "n3", "--once")
    return "web .*"


def change_lease() -> str:
    awa("config", "set", "awa.lease", next(leases))
    return NOTHING


def administer() -> str:
    awa("services", "restart", "queue")
    awa("check", "-f", "checks.json")
    awa("kv", "set", "release", str(len(soak.samples)))
    awa("history")
    assert writer.poll() is None, "see writer.out"
    output("snmpbulkwalk", "-v3", "-l", "authPriv", "-u", "monitor", "-a", "SHA-256", "-A", "look-at-me", "-x", "AES", "-X", "and-not-at-this",
           "127.0.0.1:1161", ".1")
    return NOTHING


Path("packages").mkdir()
for name in PACKAGES:
    flag = f"{soak.work}/{name}.$AWA_NODE"
    Path(f"packages/{name}.properties").write_text(f"""
        start = touch {flag}; {record("start", name)}
        stop = rm -f {flag}; {record("stop", name)}
        status = test -e {flag}
        status_interval = 1
        """)
Path("checks.json").write_text('{"hosts": {"type": "file_contains", "path": "/etc/hosts", "check": "localhost"}}')
start(1, "--first")
start(2, "--join", "127.0.0.1:7800")
start(3, "--join", "127.0.0.1:7800")
for name in PACKAGES:
    awa("package", "init", f"packages/{name}.properties")
awa("check", "schedule", "-f", "checks.json", "--every", "5s")
writer = soak.spawn("writer", "java", "-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", f"{DIST}/lib/*", HERE / "Writer.java")
soak.run([move, restart, administer, maintain, change_lease], [*PACKAGES, "proxy"], [], lambda: {"backups": len(os.listdir("backups-1"))})
