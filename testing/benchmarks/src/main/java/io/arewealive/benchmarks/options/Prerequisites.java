package io.arewealive.benchmarks.options;

import java.util.List;
import java.util.stream.Stream;

/** Checks the arguments of a run, and prints a word for each thing that the script {@code run} has to install or build for it. */
public final class Prerequisites {

    private Prerequisites() {}

    /** Exits with 64 if an argument is invalid. */
    public static void main(String... args) {
        try {
            of(BenchmarkOptions.parse(args)).forEach(System.out::println);
        } catch (IllegalArgumentException e) {
            System.err.println("run: " + e.getMessage());
            System.exit(64);
        }
    }

    /** The baseline is first, because the script may still refuse it. */
    static List<String> of(BenchmarkOptions options) {
        return Stream.concat(
                        options.baseline().stream().map(commit -> "baseline=" + commit),
                        options.benchmarks().stream().flatMap(Prerequisites::of))
                .distinct()
                .toList();
    }

    private static Stream<String> of(BenchmarkType type) {
        return switch (type) {
            case KILL, HANG, JOIN, KV, LEAD, STALL, LEASES -> Stream.of("etcd");
            case DATABASE, WAL, JOBS, LOCKS, THROTTLED, STARVED -> Stream.of("postgresql");
            case SPRING -> Stream.of("postgresql", "spring");
            case HEALTH -> Stream.of("health");
            case CHECKS, LARGE -> Stream.of("serf");
            case SIMULATED -> Stream.of("simulator");
            case SNMP -> Stream.of("snmp");
            default -> Stream.empty();
        };
    }
}
