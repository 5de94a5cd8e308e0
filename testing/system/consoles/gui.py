"""Reads and operates Swing applications on a virtual screen, through GuiAgent."""

import html
import os
import re
import signal
import socket
import subprocess
import time

import screenshots
from cluster import AWA
from lab import Lab, wait

AGENT_PORT = 7999
PLUGIN = AWA.parent.parent / "share/jmx/awa-jconsole.jar"


def start_display(lab: Lab, size: str) -> list[str]:
    """Returns the Java options that an application needs to be operated."""
    os.environ["DISPLAY"] = ":77"
    lab.start("xvfb", "Xvfb", ":77", "-screen", "0", f"{size}x24", "-nolock", "-nolisten", "unix", "-noreset")
    manifest = lab.write("manifest", "Premain-Class: GuiAgent\n")
    subprocess.run(["jar", "cfm", "agent.jar", manifest, "-C", "classes", "GuiAgent.class"], cwd=lab.work, check=True)
    return [f"-javaagent:{lab.work}/agent.jar={AGENT_PORT}", "-XX:TieredStopAtLevel=1", f"-Duser.home={lab.work}"]


class Gui:
    def __init__(self, lab: Lab, name: str, *command: object) -> None:
        self.lab = lab
        self.process = lab.start(name, "setsid", *command)

    def __enter__(self) -> "Gui":
        return self

    def __exit__(self, *failure: object) -> None:
        self.ask("screenshot", f"{self.lab.work}/last.png")
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()

    def ask(self, *words: str) -> str:
        try:
            with socket.create_connection(("127.0.0.1", AGENT_PORT), 60) as agent:
                agent.sendall("\t".join(words).encode())
                agent.shutdown(socket.SHUT_WR)
                return agent.makefile().read()
        except ConnectionError as error:
            return str(error)

    def text(self) -> str:
        return " ".join(html.unescape(re.sub("<[^>]*>", " ", self.ask("text"))).split())

    def do(self, *words: str) -> None:
        wait(" ".join(words), lambda: self.ask(*words) == "done", 60, self.text)

    def shows(self, pattern: str) -> None:
        wait(pattern, lambda: re.search(pattern, self.text()), 60, self.text)
        assert "Exception" not in self.text(), self.text()

    def log_in(self, user: str, password: str, button: str) -> None:
        self.do("type", "Username", user)
        self.do("type", "Password", password)
        self.do("click", button)

    def screenshot(self, name: str) -> None:
        if screenshots.DIRECTORY:
            time.sleep(2)  # Swing does not report when a resized window has been painted
            self.do("screenshot", f"{screenshots.DIRECTORY}/{name}.png")
