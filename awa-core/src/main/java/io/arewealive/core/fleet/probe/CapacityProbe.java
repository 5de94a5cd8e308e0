package io.arewealive.core.fleet.probe;

import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.exec.Execution;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.PartSettings;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Checks that enough disk space, inodes or memory is free. */
final class CapacityProbe implements HostProbe, ProbeContext.ContextAware {

    private static final String DEFAULT_MINIMUM = "10%";
    private static final int PERCENT = 100;

    private final Source source;
    private final String minimum;
    private volatile Optional<ProbeContext> context = Optional.empty();

    /** The free and total amounts of a resource, and the unit to show in messages. */
    private record Capacity(long free, long total, String unit) {}

    /** Measures the free amount. */
    @FunctionalInterface
    private interface Source {
        Capacity measure(ProbeContext house, Duration timeout) throws Exception;
    }

    private CapacityProbe(PartSettings settings, Source source) {
        this.source = source;
        this.minimum = settings.find("min", CapacityProbe::requireAmount).orElse(DEFAULT_MINIMUM);
    }

    private static String requireAmount(String minimum) {
        long unused = requiredAmount(minimum, PERCENT);
        return minimum;
    }

    /**
     * Returns the path to measure. The default, the root file system, is always allowed. A configured path must be
     * inside a directory that checks may access.
     */
    private static Path place(Optional<Path> path, ProbeContext probeContext) throws IOException {
        if (path.isEmpty()) {
            return Path.of("/");
        }
        PathPolicy place = PathPolicy.find(path.get(), probeContext.files().roots());
        return place.real().orElseThrow(() -> new IOException(place.problem()));
    }

    /** Checks the free space of the file system that contains a path. */
    public static final class Disk implements ProbeProvider {
        @Override
        public String kind() {
            return "disk";
        }

        @Override
        public Probe create(PartSettings settings) {
            Optional<Path> said = settings.find("path", PathPolicy::requireAbsolute);
            return new CapacityProbe(settings, (house, timeout) -> {
                Path path = place(said, house);
                FileStore store = Files.getFileStore(path);
                return new Capacity(store.getUsableSpace(), store.getTotalSpace(), "bytes of the disk of " + path);
            });
        }
    }

    /** Checks how many files can still be created in a file system. */
    public static final class Inodes implements ProbeProvider {
        @Override
        public String kind() {
            return "inodes";
        }

        @Override
        public Probe create(PartSettings settings) {
            Optional<Path> said = settings.find("path", PathPolicy::requireAbsolute);
            return new CapacityProbe(settings, (house, timeout) -> {
                OperatingSystem.requireLinux("inodes probes");
                Path path = place(said, house);
                Execution run = house.exec()
                        .runUnrecorded(
                                "inodes",
                                ProgramCall.of(List.of("stat", "-f", "-c", "%d %c", "--", path.toString()), timeout));
                String[] numbers = run.out().strip().split(" ", 2);
                if (!run.isDone() || numbers.length != 2) {
                    throw new IOException(
                            "stat reported no inode counts: " + run.err().strip());
                }
                long total = Long.parseLong(numbers[1]);
                return total == 0 // a file system that allocates inodes on demand reports a total of 0
                        ? new Capacity(1, 1, "inodes of " + path)
                        : new Capacity(Long.parseLong(numbers[0]), total, "inodes of " + path);
            });
        }
    }

    /** Checks the available memory of the host. */
    public static final class Memory implements ProbeProvider {
        private static final int KIBI = 1 << 10;

        @Override
        public String kind() {
            return "memory";
        }

        @Override
        public Probe create(PartSettings settings) {
            return new CapacityProbe(settings, (house, timeout) -> {
                OperatingSystem.requireLinux("memory probes");
                List<String> lines = Files.readAllLines(Path.of("/proc/meminfo"));
                return new Capacity(
                        KIBI * number("MemAvailable:", lines), KIBI * number("MemTotal:", lines), "bytes of memory");
            });
        }

        private static long number(String name, List<String> lines) throws IOException {
            return lines.stream()
                    .filter(line -> line.startsWith(name))
                    .map(line -> Long.valueOf(line.replaceAll("\\D", "")))
                    .findFirst()
                    .orElseThrow(() -> new IOException("/proc/meminfo has no " + name));
        }
    }

    @Override
    public void setContext(ProbeContext where) {
        context = Optional.of(where);
    }

    @Override
    public StateCode silent() {
        return StateCode.UNKNOWN;
    }

    @Override
    public Finding look(Instant now, Duration timeout) throws Exception {
        Capacity room = source.measure(context.orElseThrow(), timeout);
        return room.free() >= requiredAmount(minimum, room.total())
                ? Finding.RUNNING
                : Finding.of(
                        StateCode.DEGRADED,
                        room.free() + " of " + room.total() + " " + room.unit() + " are left, which is less than "
                                + minimum);
    }

    private static long requiredAmount(String minimum, long total) {
        if (!minimum.endsWith("%")) {
            return Units.size(minimum);
        }
        try {
            int percent =
                    Integer.parseInt(minimum.substring(0, minimum.length() - 1).strip());
            if (percent >= 0 && percent <= PERCENT) {
                return total / PERCENT * percent;
            }
        } catch (NumberFormatException e) {
            // Fall through to the exception below.
        }
        throw new IllegalArgumentException(
                "\"" + minimum + "\" must be a percentage such as 10%, or a size such as 5GiB");
    }
}
