"""Real consoles. Each lists what it has reported about a cluster: the texts of its alarms, and RECOVERY for the end of one."""

import gzip
import json
import re
import shutil
import subprocess
import time
import urllib.parse
import urllib.request
from pathlib import Path
from typing import Any, Callable, Iterable

from lab import DIST, JAVA, RECOVERY, ROOT, Lab, Postgres, wait
from nagios import Nagios

TEMPLATES = {"SNMP": "share/zabbix/awa-snmp-6.0.yaml", "JMX": "share/jmx/zabbix-template.yaml"}
PREVIOUS_RELEASE = "13aaea89"
NO_QUORUM = "no quorum|^AwaNoQuorum"


def faster(config: str, speedup: int, before: str = "delay: |,") -> str:
    """Shortens each duration that follows the pattern. The default pattern suits a Zabbix template."""
    return re.sub(rf"({before})(\d+)([sm])\b", lambda it: f"{it[1]}{round(int(it[2]) * (60 if it[3] == 'm' else 1) / speedup)}s", config)


class Zabbix:
    """Has the templates of the previous release until they are upgraded."""

    def __init__(self, lab: Lab, database: Postgres, cache_seconds: int = 60, *settings: str) -> None:
        for part in ("schema", "images", "data"):
            sql = gzip.decompress(Path(f"/usr/share/zabbix-server-pgsql/{part}.sql.gz").read_bytes())
            subprocess.run(["psql", "-q", f"postgresql://postgres@127.0.0.1:{database.port}"], input=sql, check=True)
        shutil.copytree("/usr/share/zabbix", lab.work / "ui", ignore=shutil.ignore_patterns("conf", "locale"), ignore_dangling_symlinks=True)
        lab.write("ui/conf/maintenance.inc.php", "<?php")
        config = lab.write("ui/conf/zabbix.conf.php", f"""<?php
            $DB = ['TYPE' => 'POSTGRESQL', 'SERVER' => '127.0.0.1', 'PORT' => '{database.port}', 'DATABASE' => 'postgres', 'USER' => 'postgres'];""")
        reader = lab.work / "ui/include/classes/core/CConfigFile.php"
        reader.write_text(reader.read_text().replace("/etc/zabbix/zabbix.conf.php", str(config)))
        (lab.work / "en_US").symlink_to("/usr/lib/locale/C.utf8")  # the frontend insists on this locale
        lab.start("php", "env", f"LOCPATH={lab.work}", "php", "-S", "127.0.0.1:8099", "-t", "ui")
        lab.start("gateway", *JAVA, "-Dzabbix.listenIP=127.0.0.1", "-jar", "/usr/sbin/zabbix-java-gateway.jar")
        wait("the frontend", lambda: "started" in (lab.work / "php.out").read_text())
        self.lab = lab
        self.server_config = lab.write("zabbix.conf", "\n".join([
            "LogType=console", f"PidFile={lab.work}/zabbix.pid", f"SocketDir={lab.work}", "AllowRoot=1", "DBHost=127.0.0.1",
            f"DBPort={database.port}", "DBName=postgres", "DBUser=postgres", "JavaGateway=127.0.0.1", "StartJavaPollers=3",
            f"CacheUpdateFrequency={cache_seconds}", "StartSNMPTrapper=1", f"SNMPTrapperFile={lab.write('traps', '')}", *settings]))
        self.hosts: dict[tuple[str, str], str] = {}
        self.auth = None
        self.group_rule = "groups" if self.call("apiinfo.version", {}).startswith("6.0") else "template_groups"
        self.auth = self.call("user.login", {"username": "Admin", "password": "zabbix"})
        self.call("host.delete", [host["hostid"] for host in self.call("host.get", {})])
        for file in TEMPLATES.values():
            self.load(subprocess.check_output(["git", "show", f"{PREVIOUS_RELEASE}:./{file}"], cwd=DIST, text=True))

    def call(self, method: str, params: object) -> Any:
        body = json.dumps({"jsonrpc": "2.0", "method": method, "params": params, "id": 1, "auth": self.auth}).encode()
        request = urllib.request.Request("http://127.0.0.1:8099/api_jsonrpc.php", body, {"Content-Type": "application/json-rpc"})
        answer = json.load(urllib.request.urlopen(request, timeout=120))
        assert "error" not in answer, (method, answer)
        return answer["result"]

    def load(self, source: str) -> None:
        rules = {kind: {"createMissing": True, "updateExisting": True}
                 for kind in (self.group_rule, "templates", "items", "triggers", "discoveryRules", "graphs", "valueMaps", "templateDashboards")}
        self.call("configuration.import", {"format": "yaml", "source": source, "rules": rules})

    def group(self, name: str) -> list[dict[str, str]]:
        found = self.call("hostgroup.get", {"filter": {"name": name}, "output": ["groupid"]})
        return found or [{"groupid": self.call("hostgroup.create", {"name": name})["groupids"][0]}]

    def add(self, cluster: str, kinds: Iterable[str] = TEMPLATES, group: str = "AWA", macros: dict[str, str] | None = None) -> None:
        """Creates a host for each template."""
        interfaces: dict[str, dict[str, object]] = {"JMX": {"type": 4, "port": "7091"}, "SNMP": {"type": 2, "port": "1161", "details": {
            "version": 3, "bulk": 1, "securityname": "monitor", "securitylevel": 2,
            "authprotocol": 3, "authpassphrase": "look-at-me", "privprotocol": 1, "privpassphrase": "and-not-at-this"}}}
        for kind in kinds:
            self.hosts[cluster, kind] = self.call("host.create", {
                "host": f"{cluster} by {kind}", "groups": self.group(group),
                "templates": self.call("template.get", {"filter": {"host": f"AWA by {kind}"}, "output": ["templateid"]}),
                "macros": [{"macro": f"{{$AWA.{name}}}", "value": value} for name, value in {"JMX.PASSWORD": "unused", **(macros or {})}.items()],
                "interfaces": [{"main": 1, "useip": 0, "ip": "", "dns": f"{cluster}.test", **interfaces[kind]}]})["hostids"][0]

    def receive_traps(self) -> None:
        config = self.lab.write("snmptrapd.conf", "createUser monitor SHA-256 look-at-me AES and-not-at-this\nauthUser log monitor priv\n")
        self.lab.start("snmptrapd", "env", f"SNMP_PERSISTENT_DIR={self.lab.work}/trapd", "/usr/sbin/snmptrapd", "-f", "-C", "-c", config, "-m", "", "-On",
                       "-F", r"%h:%j:%k ZBXTRAP 127.0.0.1\n%v\n", "-A", "-Lf", "traps", "127.0.0.1:162")

    def add_trap_host(self) -> None:
        self.hosts["traps", "SNMP"] = self.call("host.create", {
            "host": "traps", "groups": self.group("AWA"), "macros": [{"macro": "{$AWA.TRAP.EVENTS}", "value": "1"}],
            "templates": self.call("template.get", {"filter": {"host": "AWA notifications by SNMP"}, "output": ["templateid"]}),
            "interfaces": [{"type": 2, "main": 1, "useip": 1, "ip": "127.0.0.1", "dns": "", "port": "1161",
                            "details": {"version": 2, "community": "unused"}}]})["hostids"][0]

    def upgrade_and_start(self, change: Callable[[str], str] = str) -> None:
        for file in TEMPLATES.values():
            self.load(change((DIST / file).read_text()))
        self.lab.start("zabbix", "/usr/sbin/zabbix_server", "-f", "-c", self.server_config)

    def items(self, cluster: str, kind: str, key: str = "") -> list[dict[str, str]]:
        return self.call("item.get", {"hostids": self.hosts[cluster, kind], "search": {"key_": key}, "output": ["key_", "lastvalue", "lastclock", "error"]})

    def is_watching(self, cluster: str) -> bool:
        return all({item["lastvalue"] for item in self.items(cluster, kind, key)} == {"ok"}
                   for kind in TEMPLATES if (cluster, kind) in self.hosts for key in ("instance-lost]", "node.alarm[", ".alarm["))

    def reports(self, cluster: str, kind: str) -> list[str]:
        events = self.call("event.get", {"hostids": self.hosts[cluster, kind], "sortfield": "eventid", "output": ["name", "value"]})
        return [event["name"] if event["value"] == "1" else RECOVERY for event in events]


class DocumentedNagios(Nagios):
    """Has the objects of the manual."""

    def __init__(self, lab: Lab, clusters: list[str]) -> None:
        manual = re.findall(r"```\n(define command.*?)```", (ROOT / "docs/monitoring.md").read_text(), re.S)[0]
        super().__init__(lab, "".join(manual.replace("shop", name).replace("check-awa", f"check-{name}") for name in clusters))

    def reports(self, cluster: str) -> list[str]:
        """Lists the notifications that Nagios has sent to its default contact."""
        sent = re.findall(rf"NOTIFICATION: nagiosadmin;awa-{cluster};(?:AWA;)?(\w+);notify-[\w-]+;(.*)", self.log())
        return [RECOVERY if state in ("OK", "UP") else text for state, text in sent]


class Prometheus:
    """Discovers the instances in the files of the directory targets."""

    def __init__(self, lab: Lab, speedup: int = 1) -> None:
        rules, shipped = (faster((DIST / "share/prometheus" / name).read_text(), speedup, "for: |interval: ") for name in ("awa-alerts.yml", "prometheus.yml"))
        lab.write("awa-alerts.yml", rules)
        config = lab.write("prometheus.yml", shipped.split("    scheme:")[0] + "    file_sd_configs: [{files: ['targets/*.json']}]\n")
        lab.start("prometheus", "prometheus", f"--config.file={config}", "--storage.tsdb.path=tsdb", "--web.listen-address=127.0.0.1:9090")
        self.started = int(time.time())

    def reports(self, cluster: str, network: str) -> list[str]:
        """An alert about a target has no cluster label, so the beginning of the target's address selects it."""
        now = int(time.time())
        alerts = f'ALERTS{{alertstate="firing",cluster=~"{cluster}|",instance=~"{network}[.].*|"}}'
        query = urllib.parse.urlencode({"query": alerts, "start": self.started, "end": now, "step": 1})
        reports = []
        for series in json.load(urllib.request.urlopen(f"http://127.0.0.1:9090/api/v1/query_range?{query}", timeout=60))["data"]["result"]:
            seconds = {second for second, _ in series["values"]}
            for second in sorted(seconds):
                if second - 1 not in seconds:
                    reports.append((second, " ".join(series["metric"].get(label, "") for label in ("alertname", "code", "name", "severity"))))
                if second + 1 not in seconds and second < now:
                    reports.append((second, RECOVERY))
        return [text for _, text in sorted(reports)]
