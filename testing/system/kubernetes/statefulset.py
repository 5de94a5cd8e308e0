"""A lost volume, a second pod with the same node name, a rollout, a rollback and a lost quorum with statefulset.yaml."""

import json
import re
import subprocess
import time
from pathlib import Path

from sample import ROOT, SAMPLES, WORK, Sample, wait


def create_volume(name: str) -> None:
    directory = Path("/var/lib/volumes", name)
    directory.mkdir(parents=True)
    node = {"key": "kubernetes.io/hostname", "operator": "In", "values": ["node"]}
    sample.kubectl("create -f -", json.dumps({
        "apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name},
        "spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "local": {"path": str(directory)},
                 "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [node]}]}}}}))


def identities() -> dict[str, str]:
    return {node["name"]: node["id"] for node in sample.actuator("orders-0", "awa/nodes")["nodes"]}


def pod_without_volume_rejoins() -> None:
    before = identities()
    sample.kubectl("delete pvc awa-orders-1 --wait=false")
    uid = sample.kubectl("get pod orders-1 -o jsonpath={.metadata.uid}")
    sample.kubectl("delete pod orders-1 --wait=false")  # kubectl may otherwise wait for the successor of that name
    wait("the pod is gone", lambda: uid not in sample.kubectl("get pods -o json"))
    wait("its successor is ready", lambda: "orders-1" in sample.pods() and "1/1" in sample.kubectl("get pod orders-1"))
    status = sample.actuator("orders-1", "awa")
    assert status["synced"] and "orders-1" in status["voters"], status
    sample.apply("rollout status statefulset/orders")
    assert [name for name, identity in identities().items() if identity != before[name]] == ["orders-1"]


def namesake_is_refused_and_not_ready() -> None:
    before = identities()
    spec = json.loads(sample.kubectl("get statefulset orders -o json"))["spec"]["template"]["spec"]
    spec["hostname"] = "orders-2"
    spec["volumes"].append({"name": "awa", "emptyDir": {}})
    sample.kubectl("create -f -", json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "namesake"}, "spec": spec}))
    wait("the namesake has started", lambda: any("Started Orders" in file.read_text() for file in sample.logs.glob("*_namesake_*")))
    sample.await_work()
    sample.await_work()
    assert "0/1" in sample.kubectl("get pod namesake") and identities() == before
    assert "not-admitted" in [problem["code"] for problem in sample.actuator("namesake", "awa/problems")["problems"]]
    sample.kubectl("delete pod namesake")


def rollback_of_a_halted_rollout_keeps_the_quorum() -> None:
    """Only orders-1 fails, after orders-2 has been updated. A plain "rollout undo" would stop orders-2 first."""
    since = time.time()
    sample.kubectl("set env statefulset/orders SPRING_MAIN_BANNERMODE=${MODE_${HOSTNAME}:off} MODE_orders-1=invalid")
    wait("orders-1 has failed", lambda: "orders-1" in sample.pods() and re.search("Error|CrashLoop", sample.kubectl("get pods")))
    recipe = (SAMPLES / "README.md").read_text().split("## Roll back")[1].split("```")[1].removeprefix("sh")
    subprocess.run(["bash", "-ec", recipe.replace("kubectl", f"kubectl -n {sample.kind}")], timeout=900, check=True)
    sample.apply("rollout status statefulset/orders")
    assert "MODE_orders-1" not in sample.kubectl("get pods -o json")
    writes = [since, *(write.time for write in sample.work("count", since))]
    pause = max(later - earlier for earlier, later in zip(writes, writes[1:]))
    assert pause < 5, f"writes paused for {pause} s"


def pod_without_quorum_is_ready() -> None:
    sample.kubectl("scale statefulset/orders --replicas=1")
    wait("there is no quorum", lambda: len(sample.pods()) == 1 and not sample.actuator("orders-0", "awa")["quorum"])
    assert sample.actuator("orders-0", "health/readiness")["status"] == "UP"
    sample.apply("scale statefulset/orders --replicas=3")


sample = Sample("statefulset")
core = min(ROOT.glob("awa-core/target/awa-core-*.jar"), key=lambda jar: len(jar.name))
keys = WORK / "state/keys"
subprocess.run(["java", "-jar", core, "--cluster", "orders", "--dir", keys], stdout=subprocess.DEVNULL, check=True)
sample.kubectl(f"create secret generic orders-awa-keys --from-file={keys}/cluster.p12 --from-file={keys}/cluster.password")
for number in range(4):
    create_volume(f"disk-{number}")
# The volumes first belong to another user, as after a manifest that has left the user to the image.
sample.kubectl("apply -f -", (SAMPLES / "statefulset.yaml").read_text().replace("runAsUser: 1000", "runAsUser: 2000"))
wait("the cluster has formed", sample.is_complete)
sample.apply("apply --validate=strict -f statefulset.yaml")

pod_without_volume_rejoins()
with sample.undisturbed():
    sample.apply('patch statefulset/orders -p {"spec":{"template":{"metadata":{"labels":{"topology.kubernetes.io/zone":"east"}}}}}')
assert [zone["nodes"] for zone in sample.actuator("orders-0", "awa/zones")["zones"]] == [sample.pods()]
rollback_of_a_halted_rollout_keeps_the_quorum()
namesake_is_refused_and_not_ready()
pod_without_quorum_is_ready()
sample.finish()
