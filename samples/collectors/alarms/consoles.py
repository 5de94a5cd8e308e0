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
from typing import Any, Callable

from lab import DIST, JAVA, ROOT, Lab, Postgres, wait

RECOVERY = "recovery"
TEMPLATES = {"SNMP": "share/zabbix/awa-snmp-6.0.yaml", "JMX": "share/jmx/zabbix-template.yaml"}
PREVIOUS_RELEASE = "bd9d5501"


class Zabbix:
    """Has the templates of the previous release until they are upgraded."""

    def __init__(self, lab: Lab, database: Postgres, cache_seconds: int = 60) -> None:
        for part in ("schema", "images", "data"):
            sql = gzip.decompress(Path(f"/usr/share/zabbix-server-pgsql/{part}.sql.gz").read_bytes())
            subprocess.run(["psql", "-q", f"postgresql://postgres@127.0.0.1:{database.port}"], input=sql, check=True)
        shutil.copytree("/usr/share/zabbix", lab.work / "ui", ignore=shutil.ignore_patterns("conf", "locale", "assets"), ignore_dangling_symlinks=True)
        lab.write("ui/conf/maintenance.inc.php", "<?php")
        config = lab.write("ui/conf/zabbix.conf.php", f"""<?php
            $DB = ['TYPE' => 'POSTGRESQL', 'SERVER' => '127.0.0.1', 'PORT' => '{database.port}', 'DATABASE' => 'postgres', 'USER' => 'postgres'];""")
        reader = lab.work / "ui/include/classes/core/CConfigFile.php"
        reader.write_text(reader.read_text().replace("/etc/zabbix/zabbix.conf.php", str(config)))
        lab.start("php", "php", "-S", "127.0.0.1:8099", "-t", "ui")
        lab.start("gateway", *JAVA, "-Dzabbix.listenIP=127.0.0.1", "-jar", "/usr/sbin/zabbix-java-gateway.jar")
        wait("the frontend", lambda: "started" in (lab.work / "php.out").read_text())
        self.lab = lab
        self.server_config = lab.write("zabbix.conf", "\n".join([
            "LogType=console", f"PidFile={lab.work}/zabbix.pid", f"SocketDir={lab.work}", "AllowRoot=1", "DBHost=127.0.0.1",
            f"DBPort={database.port}", "DBName=postgres", "DBUser=postgres", "JavaGateway=127.0.0.1", "StartJavaPollers=3",
            f"CacheUpdateFrequency={cache_seconds}"]))
        self.hosts: dict[tuple[str, str], str] = {}
        self.auth = None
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
                 for kind in ("groups", "templates", "items", "triggers", "discoveryRules", "graphs", "valueMaps")}
        self.call("configuration.import", {"format": "yaml", "source": source, "rules": rules})

    def add(self, cluster: str) -> None:
        """Creates a host for each template."""
        interfaces: dict[str, dict[str, object]] = {"JMX": {"type": 4, "port": "7091"}, "SNMP": {"type": 2, "port": "1161", "details": {
            "version": 3, "bulk": 1, "securityname": "monitor", "securitylevel": 2,
            "authprotocol": 3, "authpassphrase": "look-at-me", "privprotocol": 1, "privpassphrase": "and-not-at-this"}}}
        for kind, interface in interfaces.items():
            self.hosts[cluster, kind] = self.call("host.create", {
                "host": f"{cluster} by {kind}", "groups": self.call("hostgroup.get", {"limit": 1, "output": ["groupid"]}),
                "templates": self.call("template.get", {"filter": {"host": f"AWA by {kind}"}, "output": ["templateid"]}),
                "macros": [{"macro": "{$AWA.JMX.PASSWORD}", "value": "unused"}],
                "interfaces": [{"main": 1, "useip": 0, "ip": "", "dns": f"{cluster}.test", **interface}]})["hostids"][0]

    def upgrade_and_start(self, change: Callable[[str], str] = str) -> None:
        for file in TEMPLATES.values():
            self.load(change((DIST / file).read_text()))
        self.lab.start("zabbix", "/usr/sbin/zabbix_server", "-f", "-c", self.server_config)

    def items(self, cluster: str, kind: str, key: str = "") -> list[dict[str, str]]:
        return self.call("item.get", {"hostids": self.hosts[cluster, kind], "search": {"key_": key}, "output": ["key_", "lastvalue", "lastclock", "error"]})

    def is_watching(self, cluster: str) -> bool:
        return all({item["lastvalue"] for item in self.items(cluster, kind, key)} == {"ok"}
                   for kind in TEMPLATES for key in ("instance-lost]", "node.alarm[", ".alarm["))

    def reports(self, cluster: str, kind: str) -> list[str]:
        events = self.call("event.get", {"hostids": self.hosts[cluster, kind], "sortfield": "eventid", "output": ["name", "value"]})
        return [event["name"] if event["value"] == "1" else RECOVERY for event in events]


class Nagios:
    """Has the objects of the manual."""

    def __init__(self, lab: Lab, clusters: list[str]) -> None:
        snmp = lab.write("snmp/snmp.conf", "defSecurityName monitor\ndefAuthType SHA-256\ndefAuthPassphrase look-at-me\n"
                         "defPrivType AES\ndefPrivPassphrase and-not-at-this\n").parent
        manual = re.findall(r"```\n(define command.*?)```", (ROOT / "docs/monitoring.md").read_text(), re.S)[0]
        manual = manual.replace("/usr/lib/nagios/plugins", str(DIST / "bin")).replace("/etc/awa-snmp", str(snmp))
        objects = [manual.replace("shop", name).replace("check-awa", f"check-{name}") for name in clusters]
        objects += [f"define {kind} {{\nname generic-{kind}\nregister 0\n}}\n" for kind in ("host", "service")]
        objects.append("define contact {\ncontact_name nobody\nhost_notification_commands none\nservice_notification_commands none\n}\n"
                       "define command {\ncommand_name none\ncommand_line /bin/true\n}\n")
        home = lab.write("nagios/objects", "".join(objects)).parent
        files = ("log_file", "object_cache_file", "status_file", "command_file", "query_socket", "lock_file", "temp_file", "state_retention_file")
        lab.start("nagios", "/usr/sbin/nagios4", lab.write("nagios/config", "".join(f"{file}={home}/{file}\n" for file in files)
                  + f"cfg_file={home}/objects\ntemp_path={home}\ncheck_result_path={home}\nnagios_user=root\nnagios_group=root\nuse_syslog=0\n"))
        self.log = home / "log_file"

    def reports(self, cluster: str) -> list[str]:
        """Lists the changes of hard states, about which Nagios notifies."""
        reports: list[str] = []
        for state, text in re.findall(rf"ALERT: awa-{cluster};(?:AWA;)?(\w+);HARD;\d+;(.*)", self.log.read_text()):
            if state not in ("OK", "UP"):
                reports.append(text)
            elif reports:
                reports.append(RECOVERY)
        return reports


class Prometheus:
    """Discovers the instances in the files of the directory targets."""

    def __init__(self, lab: Lab) -> None:
        shutil.copy(DIST / "share/prometheus/awa-alerts.yml", lab.work)
        shipped = (DIST / "share/prometheus/prometheus.yml").read_text()
        config = lab.write("prometheus.yml", shipped.split("    scheme:")[0] + "    file_sd_configs: [{files: ['targets/*.json']}]\n")
        lab.start("prometheus", "prometheus", f"--config.file={config}", "--storage.tsdb.path=tsdb", "--web.listen-address=127.0.0.1:9090")
        self.started = int(time.time())

    def reports(self, cluster: str) -> list[str]:
        now = int(time.time())
        query = urllib.parse.urlencode({"query": f'ALERTS{{alertstate="firing",cluster=~"{cluster}|"}}', "start": self.started, "end": now, "step": 1})
        reports = []
        for series in json.load(urllib.request.urlopen(f"http://127.0.0.1:9090/api/v1/query_range?{query}", timeout=60))["data"]["result"]:
            seconds = {second for second, _ in series["values"]}
            for second in sorted(seconds):
                if second - 1 not in seconds:
                    reports.append(" ".join(series["metric"].get(label, "") for label in ("alertname", "code", "name")))
                if second + 1 not in seconds and second < now:
                    reports.append(RECOVERY)
        return reports
