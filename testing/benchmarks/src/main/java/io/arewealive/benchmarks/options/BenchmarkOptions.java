package io.arewealive.benchmarks.options;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The command-line options, which {@code usage.txt} describes.
 *
 * @param script the launcher's start script
 * @param peers the directory with the jars of the peers
 * @param benchmarks the benchmarks to run
 * @param profiles the AWA profiles to measure
 * @param rounds the base number of repetitions; some benchmarks use a multiple or a fraction of it
 * @param settle how long idle nodes run before their resources are measured
 * @param idle how long the resources of idle servers are measured
 * @param busy how long false alarms are counted under CPU contention
 * @param busyServers the number of servers beside the busy threads
 * @param cpuLimit the limit of each throttled instance, in thousandths of a core
 * @param large the cluster sizes of the benchmark {@code large}
 * @param simulated the cluster sizes in the simulator
 * @param baseline the commit to compare with
 * @param tls whether connections between AWA nodes use TLS
 */
public record BenchmarkOptions(
        Path script,
        Path peers,
        Set<BenchmarkType> benchmarks,
        List<String> profiles,
        int rounds,
        Duration settle,
        Duration idle,
        Duration busy,
        int busyServers,
        int cpuLimit,
        List<Integer> large,
        List<Integer> simulated,
        Optional<String> baseline,
        boolean tls) {

    private static final Set<String> KEYS = Set.of(
            "only",
            "profile",
            "rounds",
            "settle",
            "idle",
            "busy",
            "busy-servers",
            "cpu-limit",
            "large",
            "simulated",
            "baseline",
            "tls");

    /** Parses the paths of the script and of the peers, followed by options of the form {@code --key=value}. */
    public static BenchmarkOptions parse(String... args) {
        if (args.length < 2) {
            throw new IllegalArgumentException(
                    "the first two arguments must be the launcher's start script and the directory with the peers' jars");
        }
        Map<String, String> values = new TreeMap<>();
        for (int i = 2; i < args.length; i++) {
            // The former name of that benchmark is still accepted.
            String argument = args[i].startsWith("--baseline=") ? args[i] : args[i].replace("crowd", "large");
            String[] pair = argument.split("=", 2);
            String key = pair[0].replaceFirst("^--", "");
            if (argument.equals("chart")) {
                throw new IllegalArgumentException("chart takes no arguments; write: run chart <RESULTS >CHART.svg");
            }
            if (pair.length != 2 && KEYS.contains(key)) {
                throw new IllegalArgumentException(args[i] + " needs a value; write --" + key + "=VALUE");
            }
            if (!pair[0].startsWith("--") || !KEYS.contains(key)) {
                throw new IllegalArgumentException("unknown option \"" + args[i] + "\"; --help lists the options");
            }
            values.put(key, pair[1]);
        }
        String only = values.getOrDefault("only", "");
        boolean isHeadline = List.of(only.split(",", -1)).contains("headline");
        return new BenchmarkOptions(
                Path.of(args[0]).toAbsolutePath(),
                Path.of(args[1]).toAbsolutePath(),
                only.isEmpty() ? BenchmarkType.defaults() : BenchmarkType.parse(only),
                parseProfiles(values.getOrDefault("profile", isHeadline ? "default" : "default,fast")),
                parseNumber(values, "rounds", isHeadline ? 3 : 10),
                Duration.ofSeconds(parseNumber(values, "settle", 60)),
                Duration.ofSeconds(parseNumber(values, "idle", 60)),
                Duration.ofMinutes(parseNumber(values, "busy", 10)),
                parseNumber(values, "busy-servers", 3),
                parseNumber(values, "cpu-limit", 250),
                parseSizes(values, "large", "10,20,50", 2, 999),
                parseSizes(values, "simulated", "100,300,1000", 3, 1_000),
                Optional.ofNullable(values.get("baseline")).map(BenchmarkOptions::parseCommit),
                parseSwitch(values.getOrDefault("tls", "on")));
    }

    /** Resolves a path against the root of the source tree in which the peers were built. */
    public Path sourceFile(String path) {
        return peers.resolve("../../../../..").resolve(path).normalize();
    }

    private static boolean parseSwitch(String value) {
        return switch (value) {
            case "on" -> true;
            case "off" -> false;
            default -> throw new IllegalArgumentException("--tls=" + value + ": must be on or off");
        };
    }

    private static List<String> parseProfiles(String text) {
        List<String> profiles = List.of(text.split(",", -1));
        if (!Set.of("default", "fast", "wan").containsAll(profiles)) {
            throw new IllegalArgumentException(
                    "--profile=" + text + ": must be default, fast or wan, separated by commas");
        }
        return profiles;
    }

    private static String parseCommit(String text) {
        if (!text.matches("\\w[\\w./~^-]*")) {
            throw new IllegalArgumentException("--baseline=" + text + ": must be a commit, tag or branch");
        }
        return text;
    }

    private static List<Integer> parseSizes(
            Map<String, String> values, String key, String defaultValue, int min, int max) {
        String text = values.getOrDefault(key, defaultValue);
        if (text.matches("\\d{1,4}(,\\d{1,4})*")) {
            List<Integer> sizes =
                    Stream.of(text.split(",", -1)).map(Integer::valueOf).toList();
            if (sizes.stream().allMatch(size -> size >= min && size <= max)) {
                return sizes;
            }
        }
        throw new IllegalArgumentException(
                "--" + key + "=" + text + ": must be numbers from " + min + " to " + max + ", separated by commas");
    }

    private static int parseNumber(Map<String, String> values, String key, int defaultValue) {
        String text = values.getOrDefault(key, Integer.toString(defaultValue));
        if (!text.matches("[1-9]\\d{0,5}")) {
            throw new IllegalArgumentException("--" + key + "=" + text + ": must be a number from 1 to 999999");
        }
        return Integer.parseInt(text);
    }
}
