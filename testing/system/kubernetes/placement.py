#!/usr/bin/env python3
"""Lets the real scheduler place the pods of both samples on hosts that exist only as objects, and validates the manifests.

Needs root, iproute2, openssl, and etcd, kubectl, kube-apiserver and kube-scheduler on the PATH. Runs in namespaces of its own, without a route out.
"""

import json
import os
import secrets
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Callable, Optional

SAMPLES = Path(__file__).resolve().parents[3] / "samples/kubernetes"


def kubectl(arguments: str, stdin: object = None) -> str:
    return subprocess.run(["kubectl", "--kubeconfig=kubeconfig", "--cache-dir=cache", *arguments.split()], text=True, check=True, timeout=120,
                          input=json.dumps(stdin), capture_output=True).stdout


def wait(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 300
    while True:
        try:
            if condition():
                return
        except subprocess.CalledProcessError:
            pass
        assert time.monotonic() < deadline, f"not within 300 s: {what}"
        time.sleep(0.5)


def start(command: str) -> None:
    """The program ends with the process namespace."""
    with open(f"{command.split()[0]}.log", "w", encoding="utf-8") as log:
        subprocess.Popen(command.split(), stdout=log, stderr=log)


def start_control_plane() -> None:
    subprocess.run("ip link set lo up".split(), check=True)
    subprocess.run("openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -subj /CN=api -addext subjectAltName=IP:127.0.0.1".split(),
                   check=True, capture_output=True)
    token = secrets.token_hex(16)
    Path("tokens").write_text(f"{token},admin,admin,system:masters\n", encoding="utf-8")
    Path("kubeconfig").write_text(json.dumps({
        "clusters": [{"name": "c", "cluster": {"server": "https://127.0.0.1:6443", "certificate-authority": "cert.pem"}}],
        "users": [{"name": "c", "user": {"token": token}}],
        "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}], "current-context": "c"}), encoding="utf-8")
    start("etcd --data-dir etcd --unsafe-no-fsync")
    start("kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address 127.0.0.1 --advertise-address 10.88.0.1"
          " --endpoint-reconciler-type none --service-cluster-ip-range 10.96.0.0/16 --tls-cert-file cert.pem --tls-private-key-file key.pem"
          " --token-auth-file tokens --service-account-key-file key.pem --service-account-signing-key-file key.pem"
          " --service-account-issuer cluster --disable-admission-plugins ServiceAccount,TaintNodesByCondition")
    wait("the API server is ready", lambda: kubectl("get --raw /readyz") and kubectl("get namespace default"))
    kubectl("label namespace default pod-security.kubernetes.io/enforce=restricted")
    start("kube-scheduler --kubeconfig kubeconfig --leader-elect=false --secure-port 0")


def create_hosts(zones: list[Optional[str]]) -> None:
    """The first host is by far the largest, so the scheduler prefers it unless the manifest says otherwise."""
    kubectl("delete nodes --all")
    for number, zone in enumerate(zones):
        name = f"host-{number}"
        labels = {"kubernetes.io/hostname": name} | ({"topology.kubernetes.io/zone": zone} if zone else {})
        size = {"cpu": "2" if number else "64", "memory": "4Gi" if number else "128Gi", "pods": "100"}
        kubectl("create -f -", {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": labels},
                                "status": {"capacity": size, "allocatable": size}})


def place(kind: str) -> list[int]:
    """Returns the numbers of the hosts on which three pods are placed."""
    template = json.loads(kubectl(f"get {kind} orders -o json"))["spec"]["template"]
    if kind == "statefulset":
        template["spec"]["volumes"].append({"name": "awa", "emptyDir": {}})
    labels = template["metadata"]["labels"] | {"pod-template-hash": "1", "controller-revision-hash": "1"}
    for number in range(3):
        kubectl("create -f -", {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": f"orders-{number}", "labels": labels}, "spec": template["spec"]})

    def hosts() -> list[str]:
        return kubectl("get pods -o jsonpath={.items[*].spec.nodeName}").split()

    wait("all pods are placed", lambda: len(hosts()) == 3)
    placed = sorted(int(host.removeprefix("host-")) for host in hosts())
    kubectl("delete pods --all --force --grace-period=0")
    return placed


def check(kind: str) -> None:
    create_hosts([None, None, None])
    placed = place(kind)
    assert placed == [0, 1, 2], f"{kind} without zones: {placed}"
    zones = ["a", "a", "a", "b", "c"]
    create_hosts(list(zones))
    placed = place(kind)
    assert sorted(zones[host] for host in placed) == ["a", "b", "c"], f"{kind} with zones: {placed}"
    create_hosts([None])
    assert place(kind) == [0, 0, 0]
    print(f"passed: placement of the {kind}")


def main() -> None:
    if os.getpid() != 1:
        missing = [name for name in ("etcd", "kubectl", "kube-apiserver", "kube-scheduler", "ip", "openssl") if not shutil.which(name)]
        if missing or os.geteuid() != 0:
            print(f"skipped: this needs {', '.join(missing) or 'root'}")
            return
        with tempfile.TemporaryDirectory(prefix="awa-placement-") as work:
            sys.exit(subprocess.run(["unshare", "--net", "--pid", "--fork", "--kill-child", sys.executable, Path(__file__).resolve()],
                                    cwd=work, check=False).returncode)
    for name in ("deployment.yaml", "statefulset.yaml", "database-proxy.yaml"):
        shutil.copy(SAMPLES / name, name)
    start_control_plane()
    kubectl("apply --validate=strict -f deployment.yaml -f statefulset.yaml")
    check("statefulset")
    check("deployment")
    kubectl("patch deployment orders --patch-file database-proxy.yaml")
    pod = json.loads(kubectl("get deployment orders -o json"))["spec"]["template"]["spec"]
    assert [(each["restartPolicy"], "startupProbe" in each) for each in pod["initContainers"]] == [("Always", True)]
    assert [each["name"] for each in pod["containers"]] == ["orders"] and place("deployment") == [0, 0, 0]
    print("passed: a pod with the database proxy is admitted")


main()
