package io.arewealive.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A CPU limit for some processes, as Kubernetes sets it with {@code limits.cpu}. Needs the right to create cgroups of version 1. */
public final class CpuLimit implements AutoCloseable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup/cpu");

    private final Path parent;
    private final Path group;

    public static boolean isAvailable() {
        return Files.isWritable(ROOT.resolve("cpu.cfs_quota_us"));
    }

    /** Creates a group below that of this process, whose limits therefore still apply. */
    public CpuLimit(int millicores) throws IOException {
        parent = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(fields -> List.of(fields[1].split(",", -1)).contains("cpu"))
                .map(fields -> Path.of(ROOT + fields[2]))
                .findFirst()
                .orElseThrow();
        group = Files.createTempDirectory(parent, "awa-benchmarks");
        Files.writeString(group.resolve("cpu.cfs_period_us"), "100000");
        Files.writeString(group.resolve("cpu.cfs_quota_us"), Integer.toString(100 * millicores));
    }

    public void add(long pid) throws IOException {
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid));
    }

    /** Returns the command that runs another one within this limit. */
    public List<String> commandPrefix() {
        return List.of(
                "sh",
                "-c",
                "echo $$ >\"$0\" && exec \"$@\"",
                group.resolve("cgroup.procs").toString());
    }

    @Override
    public void close() throws IOException {
        // A process that is just ending can neither be moved nor be left in the group.
        Wait.until("the removal of " + group, Duration.ofMillis(50), () -> {
            for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
                Files.writeString(parent.resolve("cgroup.procs"), pid);
            }
            return Files.deleteIfExists(group);
        });
    }
}
