"""Nagios and Icinga 2. Each lists its notifications about problems."""

import re
from pathlib import Path

from lab import DIST, Lab

TEMPLATES = """
define command {
    command_name none
    command_line /bin/true
}
define contact {
    contact_name                  pager
    host_notification_commands    none
    service_notification_commands none
    host_notification_options     d,u,r
    service_notification_options  w,u,c,r
}
define host {
    name                  generic-host
    contacts              pager
    notification_options  d,u,r
    notification_interval 0
    register              0
}
define service {
    name                  generic-service
    contacts              pager
    notification_options  w,u,c,r
    notification_interval 0
    register              0
}
"""


def with_paths(lab: Lab, objects: str) -> str:
    snmp = lab.write("snmp/snmp.conf", "defSecurityName monitor\ndefAuthType SHA-256\ndefAuthPassphrase look-at-me\n"
                     "defPrivType AES\ndefPrivPassphrase and-not-at-this\n").parent
    return objects.replace("/usr/lib/nagios/plugins", str(DIST / "bin")).replace("/etc/awa-snmp", str(snmp))


class Nagios:
    def __init__(self, lab: Lab, objects: str, minute_seconds: int = 60) -> None:
        self.home = home = lab.write("nagios/objects", TEMPLATES + with_paths(lab, objects)).parent
        files = ("log_file", "object_cache_file", "status_file", "command_file", "query_socket", "lock_file", "temp_file", "state_retention_file")
        lab.start("nagios", "/usr/sbin/nagios4", lab.write("nagios/config", "\n".join([
            *(f"{file}={home}/{file}" for file in files), f"cfg_file={home}/objects", f"temp_path={home}", f"check_result_path={home}",
            "nagios_user=root", "nagios_group=root", "use_syslog=0", "status_update_interval=2", f"interval_length={minute_seconds}",
            f"cached_host_check_horizon={minute_seconds // 4}", ""])))

    def log(self) -> str:
        return (self.home / "log_file").read_text()

    def notifications(self) -> list[str]:
        """Returns the name of the host or service of each notification."""
        return re.findall(r"NOTIFICATION: .*?;([^;]+);(?:DOWN|UNREACHABLE|WARNING|CRITICAL|UNKNOWN);", self.log())


class Icinga:
    def __init__(self, lab: Lab, objects: str, minute_seconds: int) -> None:
        self.sent: Path = lab.write("icinga/sent", "")
        objects = with_paths(lab, objects).replace("= 30s", f"= {minute_seconds // 2}s").replace("= 1m", f"= {minute_seconds}s")
        rules = "".join(f"""
            object NotificationCommand "{kind}" {{ command = "echo ${kind.lower()}.name$ >>{self.sent}" }}
            apply Notification "pager" to {kind} {{ command = "{kind}"; users = ["pager"]; types = [Problem]; assign where true }}
            """ for kind in ("Host", "Service"))
        config = lab.write("icinga/config", f"""
            include <itl>
            const PluginDir = "{DIST}/bin"
            object CheckerComponent "checker" {{ }}
            object NotificationComponent "notification" {{ }}
            object User "pager" {{ }}
            {rules}{objects}""")
        lab.start("icinga", "/usr/sbin/icinga2", "daemon", "-c", config, "-DConfiguration.RunAsUser=root", "-DConfiguration.RunAsGroup=root",
                  *(f"-D{kind}Dir={config.parent}" for kind in ("Data", "Log", "InitRun", "Cache", "Spool")))

    def notifications(self) -> list[str]:
        return ["AWA" if name == "awa" else name for name in self.sent.read_text().splitlines()]
