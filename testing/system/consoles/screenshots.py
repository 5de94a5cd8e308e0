"""Screenshots of web interfaces. They are taken only if the variable SCREENSHOTS names a directory for them."""

import os
import shutil
import subprocess

from consoles import Zabbix
from lab import Lab
from nagios import Nagios

DIRECTORY = os.environ.get("SCREENSHOTS")
ZABBIX = "http://127.0.0.1:8099/zabbix.php?action="


def capture(lab: Lab, name: str, url: str, height: int) -> None:
    subprocess.run(["chromium", "--headless", "--disable-gpu", "--disable-background-networking", "--disable-component-update", "--hide-scrollbars",
                    *(["--no-sandbox"] if os.geteuid() == 0 else []), f"--user-data-dir={lab.work}/browser", f"--window-size=1300,{height}",
                    "--virtual-time-budget=8000", f"--screenshot={DIRECTORY}/{name}.png", url], check=True, capture_output=True, timeout=120)


def of_nagios(lab: Lab, nagios: Nagios, name: str = "nagios") -> None:
    pages = "/usr/share/nagios4/htdocs"
    config = lab.write("nagios/cgi", f"main_config_file={nagios.home}/config\nphysical_html_path={pages}\nurl_html_path={pages}\n"
                                     "use_authentication=0\nenable_page_tour=0\n")
    response = subprocess.check_output("/usr/lib/cgi-bin/nagios4/status.cgi", text=True,
                                       env={"NAGIOS_CGI_CONFIG": str(config), "REQUEST_METHOD": "GET", "QUERY_STRING": "host=all", "REMOTE_USER": "admin"})
    page = response.split("\n\n", 1)[1].replace(f"{pages}/stylesheets", "/etc/nagios4/stylesheets")
    capture(lab, name, lab.write("nagios/status.html", page).as_uri(), 350)


def of_dashboard(lab: Lab, zabbix: Zabbix, host: str, name: str) -> None:
    shutil.copy("/usr/share/zabbix/assets/fonts/DejaVuSans.ttf", lab.work / "ui/assets/fonts")
    # The guest needs no login. It gets the role and the group of the administrator.
    zabbix.call("user.update", {"userid": "2", "roleid": "3", "usrgrps": [{"usrgrpid": "7"}]})
    capture(lab, name, f"{ZABBIX}host.dashboard.view&hostid={host}&from=now-5m&to=now&kiosk=1", 1250)


def of_zabbix(lab: Lab, zabbix: Zabbix, host: str, name: str = "zabbix") -> None:
    of_dashboard(lab, zabbix, host, f"{name}-dashboard")
    capture(lab, f"{name}-problems", f"{ZABBIX}problem.view&show=2&show_opdata=1&kiosk=1", 1250)
