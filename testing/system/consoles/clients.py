"""Opens a server in the real JConsole and VisualVM, with the steps of docs/jmx.md: locally, and over TLS with both roles.

With ONLY_TAB=1, the script tests only the AWA tab, through "awa jconsole".
"""

import os
import re
import shutil
import signal
import subprocess

from cluster import AWA, Cluster
from gui import PLUGIN, Gui, start_display
from lab import Lab, wait

ADDRESS = "127.0.1.1:7091"
PASSWORD = "password-of-the-test"
SECRET = "not-for-remote-clients"
BROKEN_TAB = r"CRITICAL Cluster orders: 2 of 3 nodes online.*\[node-offline\] Remedy: .*db-3=\W*offline.*Leaderships.*Recent events \d{4}-"
# A client that sees the process of the server would read its arguments locally.
WITHOUT_LOCAL_PROCESSES = ["unshare", "--pid", "--mount-proc", "--kill-child", "sh", "-c",
                           'mount -t tmpfs -o mode=755 none /tmp/hsperfdata_root && "$@"', "sh"]


def java_options() -> list[str]:
    return [*gui_options, f"-Djavax.net.ssl.trustStore={lab.work}/awa-trust.p12", "-Djavax.net.ssl.trustStorePassword=changeit"]


def start_client(is_remote: bool, program: str, *arguments: str) -> Gui:
    return Gui(lab, program, *(WITHOUT_LOCAL_PROCESSES if is_remote else []), program, *(f"-J{option}" for option in java_options()), *arguments)


def awa_jconsole(server: str) -> Gui:
    return Gui(lab, "awa-jconsole", "env", "AWA_CDS=off", f"JAVA_TOOL_OPTIONS={' '.join(java_options())}",
               AWA, "jconsole", "--data", lab.work / server / "data")


def tab() -> None:
    """Watches the AWA tab of db-3 while that server is healthy, hangs and is killed, and then the tab of db-1."""
    with awa_jconsole("db-3") as gui:
        gui.shows("OK Cluster orders: 3 of 3 nodes online.*Node table, version .*db-3=\\W*online")
        gui.do("maximize")
        wait("JConsole closes its progress dialog", lambda: "Connecting to" not in gui.text(), 60, gui.text)
        gui.screenshot("jconsole-tab-healthy")
        cluster.running["db-3"].send_signal(signal.SIGSTOP)
        gui.shows(r"STALE The node has stopped reporting.*Problems \(last known\)")
        gui.screenshot("jconsole-tab-stale")
        cluster.running.pop("db-3").kill()
        gui.do("click", "Cancel")  # JConsole offers to reconnect
        gui.shows(r"UNREACHABLE The connection to the JVM is lost.*Problems \(last known\)")
        wait("JConsole closes its dialog", lambda: gui.ask("click", "Cancel") != "done", 60, gui.text)
        gui.screenshot("jconsole-tab-unreachable")
    with awa_jconsole("db-1") as gui:
        gui.shows(BROKEN_TAB)
        gui.do("maximize")
        wait("JConsole closes its progress dialog", lambda: "Connecting to" not in gui.text(), 60, gui.text)
        gui.screenshot("jconsole-tab")


def jconsole(user: str | None) -> None:
    with start_client(bool(user), "jconsole", "-pluginpath", str(PLUGIN), *([] if user else [pid])) as gui:
        if user:
            gui.do("click", "Remote Process")
            gui.do("type", "Remote Process", ADDRESS)
            gui.log_in(user, PASSWORD, "Connect ")
        else:
            gui.do("click", "Insecure connection")
        gui.do("maximize")
        gui.shows(BROKEN_TAB)
        gui.do("tab", "Overview")
        gui.shows(r"CPU Usage: \d")
        gui.do("tab", "VM Summary")
        gui.shows("Uptime.*VM arguments")
        assert (SECRET in gui.text()) == (user is None), gui.text()
        gui.do("tab", "MBeans")
        for row in ("io.arewealive", "Health", "orders", "Attributes"):
            gui.do("select", row)
        gui.shows("HealthStatus=CRITICAL HealthSummary=2 of 3 nodes online, 1 problem: db-3")
        gui.screenshot("jconsole")


def visualvm(user: str | None) -> None:
    home = lab.work / f"visualvm-{user}"
    lab.write(f"{home}/config/Preferences/org/netbeans/modules/autoupdate.properties", "period=5\n")  # never check for updates
    lab.write(f"{home}/var/license_accepted", "")
    with start_client(bool(user), "visualvm", "--userdir", str(home), "--cachedir", f"{lab.work}/cache", "--nosplash",
                      "-J-Dplugin.manager.check.updates=false", *([] if user else ["--openpid", pid])) as gui:
        if user:
            gui.do("click", "Add &JMX Connection")
            gui.do("type", "Connection", ADDRESS)
            gui.do("click", "Use security credentials")
            gui.log_in(user, PASSWORD, "OK")
            gui.do("open", f"{user}@{ADDRESS} (pid")
        gui.shows("Host: .*JVM: OpenJDK")
        assert (SECRET in gui.text()) == (user is None), gui.text()
        gui.do("maximize")
        gui.do("tab", "Monitor")
        gui.shows(r"Uptime: \d.*CPU usage.*Used heap")
        for _ in range(4):  # the charts are live
            before = gui.text()
            wait("an update", lambda: gui.text() != before, 30)
        gui.screenshot("visualvm")
    assert "SEVERE" not in (home / "var/log/messages.log").read_text(), home


def run(*command: object) -> None:
    subprocess.run([str(word) for word in command], cwd=lab.work, check=True, stdout=subprocess.DEVNULL)


lab = Lab()
run("mount", "--mkdir", "-t", "tmpfs", "-o", "mode=755", "none", "/tmp/hsperfdata_root")
os.environ["AWA_JAVA_OPTS"] = f"-Dtoken={SECRET}"
gui_options = start_display(lab, "1200x640")
run(AWA, "init", "--cluster", "orders", "--dir", "keys", "--host", "127.0.1.1")
cluster = Cluster(lab, 3, f"awa.security.keystore={lab.work}/keys", "awa.jmx.port=7091", "awa.jmx.bind={address}", "awa.jmx.host={address}",
                  "awa.jmx.users.operator.role=operator", *(f"awa.jmx.users.{user}.password={PASSWORD}" for user in ("operator", "monitor")))
run("keytool", "-importcert", "-noprompt", "-alias", "awa", "-file", lab.write("awa.pem", cluster.awa("keys", "certificate")),
    "-keystore", "awa-trust.p12", "-storepass", "changeit")
wait("three voters", lambda: len(re.findall("Online +voter", cluster.awa("status", check=False))) == 2)
tab()
print("the AWA tab works through awa jconsole")
pid = str(cluster.running["db-1"].pid)
for client in () if os.environ.get("ONLY_TAB") else (visualvm, jconsole):
    for role in (None, "monitor", "operator"):
        client(role)
        print(client.__name__, "works", f"as {role}" if role else "locally")
warnings = re.findall("jmx refused.*", (lab.work / "db-1.out").read_text())
assert not warnings, warnings
shutil.rmtree(lab.work, ignore_errors=True)
