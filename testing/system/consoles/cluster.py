"""Real AWA servers with SNMP, each on its own loopback address."""

import subprocess

from lab import ROOT, Lab, wait

AWA = ROOT / "awa-standalone/target/awa/bin/awa"
SNMP = ["awa.snmp.enabled=true", "awa.snmp.users.monitor.auth-password=look-at-me", "awa.snmp.users.monitor.priv-password=and-not-at-this"]


class Cluster:
    def __init__(self, lab: Lab, size: int, *settings: str) -> None:
        """In the settings, {address} stands for the address of each server."""
        self.lab = lab
        self.addresses = {f"db-{number}": f"127.0.1.{number}" for number in range(1, size + 1)}
        self.running: dict[str, subprocess.Popen[str]] = {}
        for name, address in self.addresses.items():
            lab.name(f"{name}.test", [address])
            lines = ["awa.cluster=orders", f"awa.node.name={name}", f"awa.data={lab.work}/{name}/data", "awa.bind={address}", "awa.node.port=7800",
                     "awa.snmp.bind={address}", *SNMP, *settings]
            lab.write(f"{name}/awa.properties", "\n".join(lines).replace("{address}", address)).chmod(0o600)
            self.start(name, *(["--join", "127.0.1.1:7800"] if self.running else ["--first"]))

    def start(self, name: str, *options: str) -> None:
        self.running[name] = self.lab.start(name, AWA, "server", "--config", f"{name}/awa.properties", "--no-input", *options)
        wait(f"{name} is online", lambda: f": {len(self.running)} of " in self.awa("status", check=False), 120)

    def awa(self, *arguments: str, check: bool = True) -> str:
        config = self.lab.work / next(iter(self.running)) / "awa.properties"
        result = subprocess.run([AWA, *arguments, "--config", config], capture_output=True, text=True, timeout=60)
        assert not (check and result.returncode), result
        return result.stdout
