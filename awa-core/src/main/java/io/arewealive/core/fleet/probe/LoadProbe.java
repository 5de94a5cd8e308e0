package io.arewealive.core.fleet.probe;

import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.core.base.values.Units;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.PartSettings;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that the load of the host, the error of its clock, or the heap of the node's JVM does not exceed a limit. */
final class LoadProbe implements HostProbe, ProbeContext.ContextAware {

    private static final int PERCENT = 100;
    private static final int MAX_LOAD = 10_000;

    private final Function<ProbeContext, Optional<String>> source;
    private volatile Optional<ProbeContext> context = Optional.empty();

    /**
     * Creates a probe.
     *
     * @param source returns a message if the limit is exceeded
     */
    private LoadProbe(Function<ProbeContext, Optional<String>> source) {
        this.source = source;
    }

    private static double number(String text) {
        try {
            double number = Double.parseDouble(text);
            if (number >= 0 && number <= MAX_LOAD) { // this also rejects NaN
                return number;
            }
        } catch (NumberFormatException e) {
            // Fall through to the exception below.
        }
        throw new IllegalArgumentException("\"" + text + "\" must be a number such as 2 or 0.5");
    }

    private static int percent(String text) {
        if (!text.matches("\\d{1,2}|100")) {
            throw new IllegalArgumentException("\"" + text + "\" must be a whole number between 0 and 100");
        }
        return Integer.parseInt(text);
    }

    /** Checks the load average of the last minute per CPU core. */
    public static final class Load implements ProbeProvider {
        @Override
        public String kind() {
            return "load";
        }

        @Override
        public Probe create(PartSettings settings) {
            double max = settings.find("max", LoadProbe::number).orElse(2.0);
            return new LoadProbe(house -> {
                if (OperatingSystem.isWindows()) { // Windows has no load average
                    throw new UnsupportedOperationException(OperatingSystem.needsLinux("load probes"));
                }
                var machine = ManagementFactory.getOperatingSystemMXBean();
                int cores = Cores.of(Path.of("/sys/devices/system/cpu/online"), machine.getAvailableProcessors());
                double load = machine.getSystemLoadAverage() / cores;
                return load <= max
                        ? Optional.empty()
                        : Optional.of(String.format(
                                java.util.Locale.ROOT, "the load is %.1f per core, more than %s", load, max));
            });
        }
    }

    /**
     * Counts the CPU cores of the host. The JVM's count is not sufficient: the load average covers the whole host, but
     * a JVM in a container reports only the cores assigned to it.
     */
    static final class Cores {

        private static final Pattern RANGE = Pattern.compile("(\\d{1,6})(?:-(\\d{1,6}))?");

        private Cores() {}

        /**
         * Returns the number of cores.
         *
         * @param online the file in which Linux lists the online cores, such as {@code 0-3,6}
         * @param own the core count that the JVM reports, which is the lower bound of the result and the fallback if
         *     the file cannot be read
         */
        static int of(Path online, int own) {
            String text;
            try {
                text = Files.readString(online);
            } catch (IOException e) {
                return own;
            }
            int cores = 0;
            Matcher range = RANGE.matcher(text);
            while (range.find()) {
                int first = Integer.parseInt(range.group(1));
                cores += range.group(2) == null ? 1 : Integer.parseInt(range.group(2)) - first + 1;
            }
            return Math.max(own, cores);
        }
    }

    /** Checks how far this node's clock deviates from the clocks of the other nodes. */
    public static final class Clock implements ProbeProvider {
        @Override
        public String kind() {
            return "clock";
        }

        @Override
        public Probe create(PartSettings settings) {
            Duration max = settings.find("max", Units::duration).orElse(Duration.ofSeconds(1));
            return new LoadProbe(house -> {
                double off = offset(house.status().get());
                return Math.abs(off) <= max.toMillis()
                        ? Optional.empty()
                        : Optional.of("the clock is " + Math.round(Math.abs(off)) + " ms "
                                + (off > 0 ? "behind" : "ahead of") + " the other nodes' clocks, more than "
                                + Units.format(max));
            });
        }

        /** Returns the median of how far the other nodes are ahead of this one, in ms. */
        private static double offset(ClusterStatus status) {
            List<Double> offsets = status.nodes().stream()
                    .filter(node ->
                            node.state() == NodeState.ONLINE && !node.id().equals(status.viewerId()))
                    .map(NodeStatus::clockOffsetMillis)
                    .flatMap(offset -> offset.stream().boxed())
                    .sorted()
                    .toList();
            return offsets.isEmpty() ? 0 : median(offsets);
        }

        /**
         * Returns the median of the clock offsets. For an even count, the two middle offsets define a range, and the
         * result is the value in that range that is closest to zero. In effect, this node's own clock breaks the tie.
         * With the usual average, one wrong clock in a three-node cluster would fail the check on the two correct
         * nodes.
         */
        static double median(List<Double> sorted) {
            return Math.min(Math.max(0, sorted.get((sorted.size() - 1) / 2)), sorted.get(sorted.size() / 2));
        }
    }

    /** Checks the heap usage of the node's JVM in percent, and that no threads are deadlocked. */
    public static final class Jvm implements ProbeProvider {
        @Override
        public String kind() {
            return "jvm";
        }

        @Override
        public Probe create(PartSettings settings) {
            int max = settings.find("max", LoadProbe::percent).orElse(90);
            return new LoadProbe(house -> {
                long[] stuck = ManagementFactory.getThreadMXBean().findDeadlockedThreads();
                if (stuck != null) {
                    return Optional.of(stuck.length + " threads of the node's JVM are deadlocked");
                }
                MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
                long used = heap.getMax() <= 0 ? 0 : PERCENT * heap.getUsed() / heap.getMax();
                return used <= max
                        ? Optional.empty()
                        : Optional.of(used + " % of the heap of the node's JVM are in use, more than " + max);
            });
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
    public Finding look(Instant now, Duration timeout) {
        return source.apply(context.orElseThrow())
                .map(why -> Finding.of(StateCode.DEGRADED, why))
                .orElse(Finding.RUNNING);
    }
}
