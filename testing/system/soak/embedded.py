"""Instances of an application with PostgreSQL. Each release has new names and empty disks."""

import itertools
import subprocess
from pathlib import Path

from soak import DIST, HERE, NOTHING, Soak, await_online, output

soak = Soak("embedded")
CLASS_PATH = f"classes:{DIST}/lib/*:/usr/share/java/postgresql.jar:/usr/share/java/HikariCP.jar"
PARTITIONS = "partition-.*"
numbers = itertools.count(1)


def postgres(program: str, *arguments: str) -> None:
    path = max(Path("/usr/lib/postgresql").glob(f"*/bin/{program}"))
    subprocess.run([path, "-D", "postgres", *arguments], user="postgres", stdout=subprocess.DEVNULL, check=True)


def sql(statement: str) -> str:
    return output("psql", "-XAt", "-h", "127.0.0.1", "-U", "postgres", "-c", statement)


def scale_out() -> str:
    number = next(numbers)
    soak.nodes[number] = soak.spawn(f"n{number}", "java", "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", CLASS_PATH,
                                    "Worker", f"n{number}", f"127.0.{number // 250}.{number % 250}")
    await_online(len(soak.nodes))
    return PARTITIONS


def scale_in() -> str:
    number = sorted(soak.nodes)[1]
    soak.stop(number)
    return f".* n{number}"


def deploy() -> str:
    return f"{scale_out()}|{scale_in()}"


def restart_database() -> str:
    postgres("pg_ctl", "-m", "fast", "-l", "postgres/log", "restart")
    return NOTHING


def dump_database() -> str:
    output("pg_dump", "-h", "127.0.0.1", "-U", "postgres", "-f", "dump.sql")
    return NOTHING


def figures() -> dict[str, int]:
    row = sql("""SELECT count(*), pg_total_relation_size('awa_discovery') / 1024,
                 (SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend') FROM awa_discovery""")
    return dict(zip(["rows", "table in KiB", "sessions"], map(int, row.split("|"))))


output("javac", "-proc:none", "-cp", CLASS_PATH, "-d", "classes", HERE / "Worker.java")
output("install", "-d", "-o", "postgres", "postgres")
postgres("initdb", "-A", "trust", "-E", "UTF8", "--no-sync")
postgres("pg_ctl", "-o", f"-k {soak.work}/postgres -c dynamic_shared_memory_type=sysv", "-l", "postgres/log", "start")
for _ in range(3):
    scale_out()
soak.run([deploy, dump_database, scale_out, scale_in, deploy, scale_in, restart_database, scale_out],
         ["import", *(f"partition-{each}" for each in range(12))], ["lock", *(f"job-{each}" for each in range(10))], figures)
