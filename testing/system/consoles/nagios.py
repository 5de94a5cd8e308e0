"""Nagios and Icinga 2. Each lists its notifications about problems."""

import re
from pathlib import Path

from lab import DIST, RECOVERY, Lab

# Nagios logs each notification, so these commands need not send mail.
COMMANDS = "".join(f"define command {{\ncommand_name {name}\ncommand_line /bin/true\n}}\n"
                   for name in ("notify-host-by-email", "notify-service-by-email", "check-host-alive"))


def with_paths(lab: Lab, objects: str) -> str:
    snmp = lab.write("snmp/snmp.conf", "defSecurityName monitor\ndefAuthType SHA-256\ndefAuthPassphrase look-at-me\n"
                     "defPrivType AES\ndefPrivPassphrase and-not-at-this\n").parent
    return objects.replace("/usr/lib/nagios/plugins", str(DIST / "bin")).replace("/etc/awa-snmp", str(snmp))


class Nagios:
    """Runs with Debian's settings, templates and contacts. Only paths, the user, the speed, the logging and the update check differ."""

    def __init__(self, lab: Lab, objects: str, minute_seconds: int = 60) -> None:
        self.home = home = lab.write("nagios/objects", COMMANDS + with_paths(lab, objects)).parent
        files = ("log_file", "object_cache_file", "precached_object_file", "status_file", "command_file", "query_socket", "lock_file", "temp_file",
                 "state_retention_file", "debug_file")
        debian = dict(re.findall(r"^(?!cfg_)(\w+)=(.*)$", Path("/etc/nagios4/nagios.cfg").read_text(), re.M))
        settings = {
            **debian, **{file: home / file for file in files}, "temp_path": home, "check_result_path": home, "log_archive_path": home,
            "resource_file": lab.write("nagios/resources", f"$USER1$={DIST}/bin\n"), "nagios_user": "root", "nagios_group": "root",
            "use_syslog": 0, "log_rotation_method": "n", "check_for_updates": 0, "status_update_interval": 2, "interval_length": minute_seconds,
            "cached_host_check_horizon": minute_seconds // 4}
        object_files = [home / "objects", *(f"/etc/nagios4/objects/{name}.cfg" for name in ("templates", "contacts", "timeperiods"))]
        lab.start("nagios", "/usr/sbin/nagios4", lab.write("nagios/config", "\n".join([
            *(f"{key}={value}" for key, value in settings.items()), *(f"cfg_file={file}" for file in object_files), ""])))

    def log(self) -> str:
        return (self.home / "log_file").read_text()

    def notifications(self) -> list[str]:
        """Returns the name of the host or service of each notification."""
        return re.findall(r"NOTIFICATION: .*?;([^;]+);(?:DOWN|UNREACHABLE|WARNING|CRITICAL|UNKNOWN);", self.log())

    def history(self) -> list[str]:
        """Returns the name, state and output of each notification, or RECOVERY."""
        sent = re.findall(r"NOTIFICATION: .*?;([^;\n]+);(UP|OK|DOWN|UNREACHABLE|WARNING|CRITICAL|UNKNOWN);[\w-]+;(.*)", self.log())
        return [RECOVERY if state in ("OK", "UP") else f"{name} {state} {output}" for name, state, output in sent]


class Icinga:
    """Runs with Debian's notification rules and users. The mail commands write to a file instead."""

    def __init__(self, lab: Lab, objects: str, minute_seconds: int) -> None:
        self.sent: Path = lab.write("icinga/sent", "")
        objects = with_paths(lab, objects).replace("= 30s", f"= {minute_seconds // 2}s").replace("= 1m", f"= {minute_seconds}s")
        defaults = "".join(f'include "/etc/icinga2/conf.d/{name}.conf"\n' for name in ("templates", "timeperiods", "users", "notifications"))
        commands = "".join(f"""
            object NotificationCommand "mail-{kind}-notification" {{
              command = "echo $notification.type$ ${kind}.name$ @ ${kind}.state$ ${kind}.output$ >>{self.sent}"
            }}
            """ for kind in ("host", "service"))
        config = lab.write("icinga/config", f"""
            include <itl>
            const PluginDir = "{DIST}/bin"
            object CheckerComponent "checker" {{ }}
            object NotificationComponent "notification" {{ }}
            {defaults}{commands}{objects}""")
        lab.start("icinga", "/usr/sbin/icinga2", "daemon", "-c", config, "-DConfiguration.RunAsUser=root", "-DConfiguration.RunAsGroup=root",
                  *(f"-D{kind}Dir={config.parent}" for kind in ("Data", "Log", "InitRun", "Cache", "Spool")))

    def notifications(self) -> list[str]:
        return ["AWA" if name == "awa" else name for name in re.findall(r"^PROBLEM (.*?) @", self.sent.read_text(), re.M)]

    def history(self) -> list[str]:
        """Returns the name, state and output of each notification, or RECOVERY."""
        sent = re.findall(r"^(PROBLEM|RECOVERY) (.*?) @ (.*)", self.sent.read_text(), re.M)
        return [RECOVERY if kind == "RECOVERY" else f"{name} {result}" for kind, name, result in sent]
