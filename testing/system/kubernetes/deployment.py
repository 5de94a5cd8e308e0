"""Rollouts, CPU limits, an OOM kill and a changed lease with deployment.yaml."""

import contextlib
import subprocess
import time
from pathlib import Path

from sample import WORK, Sample, wait

NODE = "10.88.0.1"


def start_database() -> None:
    data = WORK / "state/postgres"
    programs = max(Path("/usr/lib/postgresql").glob("*/bin"))
    subprocess.run(["install", "-d", "-o", "postgres", data], check=True)

    def run(program: str, *arguments: str) -> None:
        subprocess.run([programs / program, "-D", data, *arguments], user="postgres", cwd="/", stdout=subprocess.DEVNULL, check=True)

    run("initdb", "-A", "trust", "--no-sync")
    (data / "pg_hba.conf").write_text("host all all samenet trust\n")
    run("pg_ctl", "-o", f"-h {NODE} -k {data} -c fsync=off -c dynamic_shared_memory_type=sysv", "-l", f"{data}/log", "start")


def run_report() -> None:
    sample.kubectl(f"create --raw {sample.path(sample.pods()[0])}/actuator/awa/jobs/report/run -f /dev/null")


def awa(arguments: str) -> str:
    return sample.kubectl(f"exec deploy/orders -- env AWA_CDS=off /awa/bin/awa {arguments} --timeout 60")


def stop_waits_for_a_run() -> None:
    """The stops of a rollout meet a run only by chance."""
    start = time.time()
    wait("a run has begun", lambda: sample.work("begin", start))
    with sample.undisturbed():
        sample.apply(f"delete pod {sample.work('begin')[-1].pod}")
    assert sample.lines("shutdown is waiting .* for the job export")


def keep_busy(seconds: int) -> None:
    for pod in sample.pods():
        sample.kubectl(f"get --raw {sample.path(pod, 8080)}/busy/{seconds}")


def leader_stays_under_load() -> None:
    start = time.time()
    keep_busy(45)
    wait("the load has ended", lambda: sample.work("count", start + 50))
    assert len({each.number for each in sample.work("token", start)}) == 1


def work_moves_after_oom_kill() -> None:
    leader = sample.work("token")[-1]
    with contextlib.suppress(RuntimeError):  # the kill may come before the answer
        sample.kubectl(f"get --raw {sample.path(leader.pod, 8080)}/exhaust-memory")
    wait("the leader is killed", lambda: "exitCode: 137" in sample.kubectl(f"get pod {leader.pod} -o yaml"))
    wait("another leader works", lambda: sample.work("token")[-1].number > leader.number)
    times = [each.time for each in sample.work("token", leader.time - 1)]
    print(f"the task has paused for {max(after - before for before, after in zip(times, times[1:])):.1f} s")
    wait("the container is back", sample.is_complete)
    sample.await_work()


def job_is_paused_and_resumed() -> None:
    pod = sample.pods()[0]
    for operation, state in (("pause", "paused"), ("resume", "waiting")):
        sample.kubectl(f"create --raw {sample.path(pod)}/actuator/awa/jobs/report/{operation} -f /dev/null")
        wait(f"the job is {state}", lambda: sample.actuator(pod, "awa/jobs/report")["state"] == state)


def short_lease_is_lost_with_its_cause() -> None:
    wait("the cluster has the new lease", lambda: sample.lines("awa.lease is now 1s"))
    keep_busy(120)
    wait("a warning names the limit", lambda: sample.lines("WARN.*throttled by its CPU limit.*would have sufficed"))
    assert any(problem["code"] == "lease-lost" for pod in sample.pods() for problem in sample.actuator(pod, "awa/problems")["problems"])


start_database()
sample = Sample("deployment")
sample.kubectl(f"create secret generic orders-database --from-literal=SPRING_DATASOURCE_URL=jdbc:postgresql://{NODE}/postgres"
               " --from-literal=SPRING_DATASOURCE_USERNAME=postgres --from-literal=SPRING_DATASOURCE_PASSWORD=unused")
sample.apply("apply --validate=strict -f deployment.yaml")
with contextlib.suppress(RuntimeError):
    run_report()
    raise AssertionError("the endpoint is not read-only")
stop_waits_for_a_run()

with sample.undisturbed():
    sample.kubectl("rollout pause deployment/orders")
    sample.kubectl("set env deployment/orders MANAGEMENT_ENDPOINT_AWA_ACCESS=unrestricted")
    sample.kubectl("set resources deployment/orders --limits=cpu=250m")
    sample.apply("rollout resume deployment/orders")
run_report()
wait("the job has run", lambda: [run["outcome"] for run in sample.actuator(sample.pods()[1], "awa/jobs/report")["runs"]] == ["done"])
job_is_paused_and_resumed()
status = awa("status")
assert "3 of 3 online" in status and "AWA_" not in status, status
leader_stays_under_load()
work_moves_after_oom_kill()

with sample.undisturbed():
    sample.apply("set env deployment/orders AWA_LEASE=1s")
assert len(sample.work("report")) == 1
short_lease_is_lost_with_its_cause()
sample.finish()
