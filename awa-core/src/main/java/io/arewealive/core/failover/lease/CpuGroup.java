package io.arewealive.core.failover.lease;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The Linux control group (cgroup v1 or v2) that limits the CPU time of this process.
 *
 * @param root the root of the file system
 */
public record CpuGroup(Path root) {

    /**
     * Returns the lowest CPU quota of this group and its ancestors, in cores; empty if there is no quota, or it cannot
     * be read.
     */
    public OptionalDouble limit() {
        return directories().stream()
                .flatMapToDouble(directory -> limitIn(directory).stream())
                .min();
    }

    private static OptionalDouble limitIn(Path group) {
        try {
            String[] quotaAndPeriod = Files.exists(group.resolve("cpu.max"))
                    ? read(group, "cpu.max").split(" ", 2)
                    : new String[] {read(group, "cpu.cfs_quota_us"), read(group, "cpu.cfs_period_us")};
            double cores =
                    Double.parseDouble(quotaAndPeriod[0]) / Long.parseLong(quotaAndPeriod[quotaAndPeriod.length - 1]);
            return cores > 0 ? OptionalDouble.of(cores) : OptionalDouble.empty();
        } catch (IOException | NumberFormatException | SecurityException e) {
            return OptionalDouble.empty(); // the group does not exist here, or its quota is "max"
        }
    }

    private static String read(Path group, String file) throws IOException {
        return Files.readString(group.resolve(file)).strip();
    }

    /**
     * Returns the possible directories of this group and its ancestors, innermost first. In a container, the group may
     * be at the root of the mount, regardless of its name.
     */
    List<Path> directories() {
        List<Path> groups = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(root.resolve("proc/self/cgroup"))) {
                String[] fields = line.split(":/?", 3);
                if (fields.length == 3 && fields[1].matches("|(.*,)?cpu(,.*)?")) {
                    Path mount = root.resolve("sys/fs/cgroup").resolve(fields[1]);
                    for (Path group = mount.resolve(fields[2]).normalize();
                            group != null && group.startsWith(mount);
                            group = group.getParent()) {
                        groups.add(group);
                    }
                }
            }
        } catch (IOException | IllegalArgumentException | SecurityException e) {
            // Not Linux, or not permitted: no limit is known.
        }
        return groups;
    }
}
