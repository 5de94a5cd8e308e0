package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Ports;
import io.arewealive.testkit.Processes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The instances of a service, each a process with embedded AWA, and the file in which all of them record their acts. */
final class Service implements AutoCloseable {

    private static final int MAX_LOG_LINES = 30;

    private final Path home;
    private final Path actsFile;
    private final Environment environment;
    private final List<String> settings;
    private final Map<Integer, Process> processes = new HashMap<>();
    private final LeaderActions acts = new LeaderActions();
    private long position;

    /**
     * Where the instances run.
     *
     * @param addresses address of each instance, as {@code host:port}; empty if the instances find each other
     * @param command turns the command line of an instance into one that starts it there
     */
    private record Environment(List<String> addresses, BiFunction<Integer, List<String>, List<String>> command) {}

    private Service(Path home, Environment environment, String... settings) {
        this.home = home;
        this.actsFile = home.resolve("acts");
        this.environment = environment;
        this.settings = List.of(settings);
    }

    /**
     * Starts all instances at once on this machine, and waits until the cluster tolerates the loss of any of them.
     *
     * @param settings settings of each instance, as {@code key=value}
     */
    static Service start(Path home, int count, String... settings) {
        List<String> addresses =
                Ports.free(count).stream().map(port -> "127.0.0.1:" + port).toList();
        return new Service(
                        home, new Environment(addresses, (number, command) -> LoopbackOnly.confine(command)), settings)
                .startAll();
    }

    /** Like {@link #start(Path, int, String...)}, but each instance runs on its own host. */
    static Service start(Path home, int count, Namespaces network, String... settings) {
        LaunchedServer.Result made = Launcher.run(
                home, Launcher.command("init", "--cluster", "orders", "--name", "web-1", "--host", "10.77.0.1"));
        assertEquals(0, made.code(), made::toString);
        List<String> addresses = IntStream.rangeClosed(1, count)
                .mapToObj(number -> Namespaces.address(number) + ":7800")
                .toList();
        String[] all = Stream.concat(Stream.of(settings), Stream.of("awa.security.keystore=" + home))
                .toArray(String[]::new);
        return new Service(home, new Environment(addresses, Namespaces::command), all).startAll();
    }

    /** Creates a service whose instances find each other, and starts none of them. */
    static Service withoutAddresses(
            Path home, BiFunction<Integer, List<String>, List<String>> command, String... settings) {
        return new Service(home, new Environment(List.of(), command), settings);
    }

    private Service startAll() {
        numbers().forEach(this::start);
        try {
            Pattern voters = Pattern.compile(
                    "the voters are (web-., ){" + (Math.min(3, numbers().size()) - 1) + "}web-.");
            await("all expected voters").atMost(LaunchedServer.LONGEST).until(() -> {
                for (int number : numbers()) {
                    if (voters.matcher(Files.readString(log(number))).find()) {
                        return true;
                    }
                }
                return false;
            });
            awaitRedundancy();
            return this;
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    List<Integer> numbers() {
        if (environment.addresses().isEmpty()) {
            return processes.keySet().stream()
                    .filter(number -> process(number).isAlive())
                    .sorted()
                    .toList();
        }
        return IntStream.rangeClosed(1, environment.addresses().size()).boxed().toList();
    }

    void start(int number) {
        String name = "web-" + number;

        Path directory = home.resolve(name);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx96m",
                "-cp",
                System.getProperty("java.class.path"),
                Instance.class.getName(),
                name,
                directory.toString(),
                actsFile.toString(),
                String.join(",", environment.addresses()),
                "awa.store=none"));
        if (!environment.addresses().isEmpty()) {
            String[] address = environment.addresses().get(number - 1).split(":", -1);
            command.addAll(List.of("awa.node.host=" + address[0], "awa.node.port=" + address[1]));
        }
        command.addAll(settings);
        try {
            Files.createDirectories(directory);
            processes.put(
                    number,
                    Launcher.builder(directory, environment.command().apply(number, command))
                            .redirectErrorStream(true)
                            .redirectOutput(
                                    ProcessBuilder.Redirect.appendTo(log(number).toFile()))
                            .start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path log(int number) {
        return home.resolve("web-" + number + ".log");
    }

    /**
     * Waits until both instances know the newest record of their tie-breaker. Before that, neither could detect that an older record
     * replaced it.
     */
    void awaitTieBreakerRecord() {
        await("both instances know the newest record")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> {
                    Set<String> records = new HashSet<>();
                    for (int number : numbers()) {
                        records.add(
                                Files.readString(home.resolve("web-" + number).resolve("data/witness-record")));
                    }
                    return records.size() == 1;
                });
    }

    Process process(int number) {
        return Optional.ofNullable(processes.get(number)).orElseThrow();
    }

    void kill9(int number) {
        try {
            process(number).destroyForcibly().waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** Stops an instance with SIGTERM. */
    void stop(int number) {
        process(number).destroy();
        process(number).onExit().join();
    }

    void signal(int number, String signal) {
        Processes.signal(process(number).pid(), signal);
    }

    /** Sets the error of one instance's wall clock. */
    void setClock(int number, long offsetMillis) {
        try {
            Path clock = home.resolve("web-" + number).resolve("clock");
            Path next = Files.writeString(clock.resolveSibling("clock.next"), Long.toString(offsetMillis));
            Files.move(next, clock, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Everything that the instances have recorded so far. */
    LeaderActions acts() {
        if (Files.exists(actsFile)) {
            try (var file = new RandomAccessFile(actsFile.toFile(), "r")) {
                byte[] more = new byte[(int) (file.length() - position)];
                file.seek(position);
                file.readFully(more);
                String text = new String(more, StandardCharsets.UTF_8);
                int whole = text.lastIndexOf('\n')
                        + 1; // a reader may see only the first part of a line that crosses a page boundary
                text.substring(0, whole).lines().forEach(acts::add);
                position += whole; // the text is ASCII: one byte per character
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return acts;
    }

    /** Waits until an instance acts as the leader after this call, be it a new one or not, and returns its number. */
    int awaitLeader() {
        long now = System.nanoTime();
        await("a leader").atMost(LaunchedServer.LONGEST).until(() -> acts().lastLeaderCheck() > now);
        return leader();
    }

    /** Waits until all instances report that any one of them may be lost. */
    void awaitRedundancy() {
        await("any instance may be lost").atMost(LaunchedServer.LONGEST).untilAsserted(() -> {
            LeaderActions now = acts();
            List<Integer> notReady = numbers().stream()
                    .filter(number -> !now.toleratesLoss(
                            "web-" + number + "-" + process(number).pid()))
                    .toList();
            assertEquals(
                    List.of(),
                    notReady,
                    () -> notReady.stream().map(this::lastLogLines).collect(Collectors.joining("\n")));
        });
    }

    private String lastLogLines(int number) {
        try {
            List<String> lines = Files.readAllLines(log(number));
            return (process(number).isAlive() ? "runs: " : "has ended: ")
                    + String.join("\n", lines.subList(Math.max(0, lines.size() - MAX_LOG_LINES), lines.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for this many further runs of the scheduled job. */
    void awaitRuns(int more) {
        int wanted = acts().runs() + more;
        await("runs").atMost(LaunchedServer.LONGEST).until(() -> acts().runs() >= wanted);
    }

    /** The number of the instance with the highest token. */
    int leader() {
        return Integer.parseInt(acts().leader().split("-", -1)[1]);
    }

    @Override
    public void close() {
        numbers().forEach(number -> {
            if (processes.containsKey(number)) {
                kill9(number);
            }
        });
    }
}
