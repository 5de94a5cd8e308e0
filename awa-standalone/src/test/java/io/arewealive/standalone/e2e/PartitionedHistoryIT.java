package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.testkit.Answer;
import io.arewealive.testkit.Linearizability;
import io.arewealive.testkit.Operation;
import io.arewealive.testkit.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cuts the network between servers on separate hosts, in both directions and in one, while clients on each host read and write through the
 * local server. The history of all clients is linearizable, and an isolated server answers no reads.
 */
@Tag("netns")
class PartitionedHistoryIT {

    private static final int OPERATIONS = Integer.getInteger("test.operations", 3_000);
    private static final int CLIENTS = 2;
    private static final long DETECTION_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final long seed = Long.getLong("test.seed", System.nanoTime());

    @TempDir
    private Path home;

    private int cuts;

    @BeforeAll
    static void assumeNamespaces() {
        Optional<String> obstacle = Namespaces.unavailableReason();
        assumeTrue(obstacle.isEmpty(), () -> "skipped: " + obstacle.orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    @Tag("R1")
    @Tag("R2")
    void staysLinearizableDuringPartitions(int size) throws Exception {
        try (var hosts = new Hosts(home, size)) {
            for (int number = 1; number <= size; number++) {
                hosts.start(number);
            }
            hosts.awaitVoters(3);
            int maxPerKey = Linearizability.MAX_OPERATIONS / (CLIENTS * size) - 1;
            for (int number = 1; number <= size; number++) {
                hosts.startKeyClients(number, CLIENTS, maxPerKey, seed + 100L * number);
            }
            hosts.awaitOperations(allHosts(size), 50);
            while (hosts.operations().size() < OPERATIONS) {
                cutAll(hosts, size);
            }
            hosts.awaitHealthy();
            hosts.stopKeyClients();
            check(hosts.operations(), size);
        }
    }

    private void cutAll(Hosts hosts, int size) throws Exception {
        int leader = hosts.awaitLeader(1);
        isolate(hosts, leader, size);
        isolate(hosts, hosts.awaitLeader(1) % size + 1, size);
        int cannotSend = hosts.awaitLeader(1);
        oneWay(
                hosts,
                () -> others(cannotSend, size).forEach(other -> hosts.network().cutOneWay(cannotSend, other)),
                cannotSend,
                size);
        int cannotReceive = hosts.awaitLeader(1);
        oneWay(
                hosts,
                () -> others(cannotReceive, size)
                        .forEach(other -> hosts.network().cutOneWay(other, cannotReceive)),
                cannotReceive,
                size);
        int one = hosts.awaitLeader(1);
        int other = one % size + 1;
        oneWay(hosts, () -> hosts.network().cutOneWay(one, other), other, size);
    }

    /** Isolates one host. The others continue, and no client reads or writes through the isolated server. */
    private void isolate(Hosts hosts, int isolated, int size) throws Exception {
        cuts++;
        long cut = System.nanoTime();
        hosts.network().isolate(isolated);
        hosts.awaitOperations(others(isolated, size), 40);
        hosts.await(isolated, cut, seen -> !seen.quorum());
        hosts.awaitOperations(others(isolated, size), 40);
        long healed = System.nanoTime();
        List<Operation> answered = hosts.operationsOf(isolated).stream()
                .filter(each -> each.invoked() > cut + DETECTION_NANOS && each.returned() < healed)
                .filter(each -> !(each.answer() instanceof Answer.NotWritten))
                .toList();
        assertEquals(List.of(), answered, "operations answered without a quorum");
        hosts.network().heal();
        hosts.awaitOperations(allHosts(size), 20);
    }

    private void oneWay(Hosts hosts, Runnable cut, int affected, int size) throws Exception {
        cuts++;
        cut.run();
        hosts.awaitOperations(others(affected, size), 60);
        hosts.network().heal();
        hosts.awaitOperations(allHosts(size), 20);
    }

    private static List<Integer> others(int excluded, int size) {
        return allHosts(size).stream().filter(number -> number != excluded).toList();
    }

    private static List<Integer> allHosts(int size) {
        return IntStream.rangeClosed(1, size).boxed().toList();
    }

    private void check(List<Operation> history, int size) {
        long unknown = history.stream()
                .filter(each -> each.answer() instanceof Answer.Unknown)
                .count();
        Verdict verdict = Linearizability.check(history);
        System.out.printf(
                "%d hosts, seed %d: %d operations, %d with unknown outcome, %d cuts: %s%n",
                size, seed, history.size(), unknown, cuts, verdict);
        assertTrue(history.size() >= OPERATIONS);
        assertEquals(Verdict.Linearizable.class, verdict.getClass(), verdict::toString);
    }
}
