package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.standalone.e2e.NamespaceClient.Attempt;
import io.arewealive.standalone.e2e.NamespaceClient.ObservedStatus;
import io.arewealive.testkit.Answer;
import io.arewealive.testkit.Operation;
import io.arewealive.testkit.OperationLine;
import jakarta.json.Json;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Hosts n1, n2, … with one server each, which share the keys of one cluster. On each host, one client writes and one polls the status all
 * the time.
 */
final class Hosts implements AutoCloseable {

    private static final Duration MAX_HEALING = Duration.ofSeconds(4);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Path home;
    private final int count;
    private final Namespaces network;
    private final List<Process> servers = new ArrayList<>();
    private final List<Process> clients = new ArrayList<>();
    private final List<Process> keyClients = new ArrayList<>();

    Hosts(Path home, int count) {
        this.home = home;
        this.count = count;
        this.network = new Namespaces(count);
    }

    Namespaces network() {
        return network;
    }

    /** Starts a server. The first one bootstraps the cluster, the others join it. */
    void start(int number, String... options) throws IOException {
        Files.createDirectory(directory(number));
        List<String> init =
                new ArrayList<>(List.of("init", "--name", name(number), "--host", Namespaces.address(number)));
        List<String> server = new ArrayList<>(List.of("server", "--port", "7800", "--no-input"));
        if (number == 1) {
            server.add("--first");
        } else {
            init.addAll(List.of("--from", directory(1).toString()));
            server.addAll(List.of("--join", Namespaces.address(1) + ":7800"));
        }
        server.addAll(List.of(options));
        LaunchedServer.Result made = awa(number, init.toArray(String[]::new));
        assertEquals(0, made.code(), made::toString);
        servers.add(begin(number, "server", Launcher.command(server.toArray(String[]::new))));
        awaiting(name(number) + " serves")
                .until(() -> Files.readString(file(number, "server")).contains(" serves at "));
        clients.add(begin(
                number,
                "client",
                client(
                        data(number),
                        name(number),
                        file(number, "edits").toString(),
                        file(number, "watched").toString())));
    }

    /** Starts clients of the key-value store on that host. */
    void startKeyClients(int number, int count, int mostOnAKey, long seed) throws IOException {
        keyClients.add(begin(
                number,
                "keys.log",
                program(
                        KvHostClient.class,
                        data(number),
                        Integer.toString(number * 100),
                        Integer.toString(count),
                        Integer.toString(mostOnAKey),
                        Long.toString(seed),
                        file(number, "keys").toString())));
    }

    /** Stops the clients after they have completed their pending operations. */
    void stopKeyClients() throws InterruptedException {
        requireKeyClients();
        keyClients.forEach(Process::destroy);
        for (Process client : keyClients) {
            assertTrue(client.waitFor(LaunchedServer.LONGEST.toSeconds(), TimeUnit.SECONDS), "a client did not exit");
        }
    }

    /** The operations that the clients on one host have completed so far. */
    List<Operation> operationsOf(int number) throws IOException {
        return completeLines(file(number, "keys")).stream()
                .map(OperationLine::parse)
                .toList();
    }

    /** The operations that all clients have completed so far. */
    List<Operation> operations() throws IOException {
        List<Operation> all = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            all.addAll(operationsOf(number));
        }
        return all;
    }

    /** Waits until the clients on these hosts have together completed {@code more} further operations per host. */
    void awaitOperations(List<Integer> numbers, int more) throws IOException {
        long wanted = completed(numbers) + (long) more * numbers.size();
        awaiting("operations through " + numbers).until(() -> completed(numbers) >= wanted);
    }

    private void requireKeyClients() {
        keyClients.forEach(client -> assertTrue(
                client.isAlive(),
                () -> "a client has failed with exit code " + client.exitValue() + "; see the files keys.log in "
                        + home));
    }

    /** Failed requests are no progress. */
    private long completed(List<Integer> numbers) throws IOException {
        requireKeyClients();
        long completed = 0;
        for (int number : numbers) {
            completed += operationsOf(number).stream()
                    .map(Operation::answer)
                    .filter(answer -> !(answer instanceof Answer.NotWritten || answer instanceof Answer.Unknown))
                    .count();
        }
        return completed;
    }

    /** Waits until the cluster has this many voters. */
    void awaitVoters(int many) {
        awaiting("voters")
                .until(() -> Json.createReader(new StringReader(
                                        awa(1, "status", "--json").out()))
                                .readObject()
                                .getJsonArray("voters")
                                .size()
                        == many);
    }

    /** Runs a command of the launcher on that host. */
    LaunchedServer.Result awa(int number, String... arguments) {
        return Launcher.run(directory(number), Namespaces.command(number, withoutBind(Launcher.command(arguments))));
    }

    private Process begin(int number, String what, List<String> command) throws IOException {
        return Launcher.builder(directory(number), Namespaces.command(number, withoutBind(command)))
                .redirectErrorStream(true)
                .redirectOutput(file(number, what).toFile())
                .start();
    }

    /** Removes the bind address from the environment, because {@code awa init} wrote it to the settings. */
    private static List<String> withoutBind(List<String> command) {
        List<String> result = new ArrayList<>(List.of("env", "-u", "AWA_BIND"));
        result.addAll(command);
        return result;
    }

    private static List<String> client(String... arguments) {
        return program(NamespaceClient.class, arguments);
    }

    private static List<String> program(Class<?> type, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx48m",
                "-cp",
                System.getProperty("java.class.path"),
                type.getName()));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Waits until every server reports all servers online and accepts writes. */
    void awaitHealthy() throws IOException {
        for (int number = 1; number <= count; number++) {
            await(number, System.nanoTime(), seen -> seen.isHealthy() && seen.online() == count);
            awaitWrites(number, 3);
        }
    }

    /** Ends all network faults and asserts that every server soon reports all servers online. */
    void heal() throws IOException {
        long healed = System.nanoTime();
        network.heal();
        long last = healed;
        for (int number = 1; number <= count; number++) {
            last = Math.max(last, await(number, healed, seen -> seen.isHealthy() && seen.online() == count));
        }
        printMillis("network restored: all servers online after", last - healed);
        assertTrue(last - healed <= MAX_HEALING.toNanos(), "healing took " + (last - healed) / 1_000_000 + " ms");
    }

    /** Returns when the client on a host first observed such a status, at {@code since} or later. */
    long await(int number, long since, Predicate<ObservedStatus> wanted) {
        long[] observed = {0};
        awaiting(name(number) + " shows the expected status").pollInterval(POLL).until(() -> {
            List<ObservedStatus> seen = seen(number);
            for (int i = 0; i < seen.size(); i++) {
                boolean outdated = i + 1 < seen.size() && seen.get(i + 1).nanos() <= since;
                if (!outdated && wanted.test(seen.get(i))) {
                    observed[0] = Math.max(since, seen.get(i).nanos());
                    return true;
                }
            }
            return false;
        });
        return observed[0];
    }

    /** Waits until this many further writes through that server are acknowledged. */
    void awaitWrites(int through, int more) throws IOException {
        int wanted = applied(through).size() + more;
        awaiting("writes through " + name(through)).until(() -> applied(through).size() >= wanted);
    }

    /** Waits until this many writes that begin from now on have ended, and asserts that none was applied and that each ended in time. */
    void awaitFailedWrites(int through, int count) throws IOException {
        long since = System.nanoTime();
        awaiting("writes through " + name(through) + " end")
                .until(() -> begunSince(through, since).size() >= count);
        for (Attempt attempt : begunSince(through, since)) {
            assertTrue(List.of("NoQuorum", "NoLeader", "Unknown").contains(attempt.outcome()), attempt::toString);
            assertTrue(attempt.millis() <= NamespaceClient.WRITE_TIMEOUT.toMillis() + 500, attempt::toString);
        }
    }

    private List<Attempt> begunSince(int through, long since) throws IOException {
        return attempts(through).stream()
                .filter(attempt -> attempt.startNanos() >= since)
                .toList();
    }

    /** Returns the number of the leader, as soon as the server on that host knows it. */
    int awaitLeader(int viewer) throws IOException {
        awaiting("a leader").pollInterval(POLL).until(() -> {
            List<ObservedStatus> seen = seen(viewer);
            return seen.get(seen.size() - 1).isHealthy();
        });
        return leader(viewer);
    }

    int leader(int viewer) throws IOException {
        List<ObservedStatus> seen = seen(viewer);
        return Integer.parseInt(seen.get(seen.size() - 1).leader().substring(1));
    }

    int copiesOfLastWrite(int through) throws IOException {
        List<Attempt> applied = applied(through);
        return applied.get(applied.size() - 1).copies();
    }

    /** Stops all writing clients and asserts that all servers have the same changes, which include each acknowledged write. */
    void assertNothingLost() throws IOException {
        clients.forEach(Hosts::end);
        awaiting("all servers have the same changes").until(() -> {
            for (int number = 2; number <= count; number++) {
                if (!changes(number).equals(changes(1))) {
                    return false;
                }
            }
            return true;
        });
        Map<Long, String> ids = new HashMap<>();
        changes(1).forEach(line -> ids.put(Long.parseLong(line.split(" ", -1)[0]), line.split(" ", -1)[1]));
        for (int number = 1; number <= count; number++) {
            List<Attempt> applied = applied(number);
            assertTrue(applied.size() > 10, "writes: " + applied.size());
            for (Attempt attempt : applied) {
                assertEquals(attempt.id(), ids.get(attempt.version()), "a write through " + name(number));
            }
        }
    }

    private List<String> changes(int number) throws IOException {
        LaunchedServer.Result listed = Launcher.run(home, Namespaces.command(number, client(data(number))));
        assertEquals(0, listed.code(), listed::toString);
        return listed.out().lines().toList();
    }

    private List<ObservedStatus> seen(int number) throws IOException {
        return completeLines(file(number, "watched")).stream()
                .map(ObservedStatus::of)
                .toList();
    }

    private List<Attempt> attempts(int number) throws IOException {
        return completeLines(file(number, "edits")).stream().map(Attempt::of).toList();
    }

    private List<Attempt> applied(int number) throws IOException {
        return attempts(number).stream().filter(Attempt::isApplied).toList();
    }

    /** The lines that are complete. */
    private static List<String> completeLines(Path file) throws IOException {
        String text = Files.exists(file) ? Files.readString(file) : "";
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }

    private static ConditionFactory awaiting(String what) {
        return Awaitility.await(what).atMost(LaunchedServer.LONGEST);
    }

    private Path directory(int number) {
        return home.resolve(name(number));
    }

    private String data(int number) {
        return directory(number).resolve("data").toString();
    }

    private Path file(int number, String what) {
        return home.resolve(name(number) + "." + what);
    }

    private static String name(int number) {
        return "n" + number;
    }

    static void printMillis(String what, long nanos) {
        System.out.printf("%s %d ms%n", what, nanos / 1_000_000);
    }

    @Override
    public void close() {
        try {
            keyClients.forEach(Hosts::end);
            clients.forEach(Hosts::end);
            servers.forEach(Hosts::end);
        } finally {
            network.close();
        }
    }

    private static void end(Process process) {
        try {
            process.destroyForcibly().waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
