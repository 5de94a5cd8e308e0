package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.files.Directories;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.jmx.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts all servers of one list at the same moment, with empty data directories and the keys of their cluster. */
@Tag("A4")
@Tag("A20")
class ListedStartIT {

    private static final int SIZE = 3;
    private static final List<String> HOSTS = List.of("localhost", "127.0.0.1", "localhost");

    private final long seed = Long.getLong("test.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @TempDir
    private Path home;

    private LaunchedCluster cluster;

    /** Prepares the servers like those of three hosts: each has its own settings, and the files that {@code awa init} created on the first. */
    @BeforeEach
    void prepare() throws IOException {
        cluster = new LaunchedCluster(IntStream.rangeClosed(1, SIZE)
                .mapToObj(number -> new LaunchedServer(home, "db-" + number).withoutDatabase())
                .toList());
        String list = IntStream.range(0, SIZE)
                .mapToObj(i -> HOSTS.get(i) + ":" + cluster.servers().get(i).port())
                .collect(Collectors.joining(","));
        init(cluster.server(1), list, "--cluster", "orders");
        cluster.servers().subList(1, SIZE).parallelStream()
                .forEach(node ->
                        init(node, list, "--from", cluster.server(1).directory().toString()));
        for (LaunchedServer node : cluster.servers()) {
            Files.writeString(node.directory().resolve("awa.properties"), "awa.bootstrap=seeds\n");
        }
    }

    private static void init(LaunchedServer node, String list, String... additional) {
        String[] common = {
            "init",
            "--name",
            node.name(),
            "--host",
            "127.0.0.1",
            "--port",
            Integer.toString(node.port()),
            "--join",
            list
        };
        LaunchedServer.Result made =
                node.awa(Stream.of(common, additional).flatMap(Stream::of).toArray(String[]::new));
        assertEquals(0, made.code(), made::toString);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    @Tag("long")
    void formsOneClusterAndAdmitsLateServer() throws IOException {
        formRepeatedly(1);
    }

    @Test
    @Tag("long")
    void formsOneClusterRepeatedly() throws IOException {
        formRepeatedly(Integer.getInteger("test.listed.rounds", 5));
    }

    /**
     * Durations are measured from the start of the first process, and consist mainly of the start of three JVMs. A machine that is too busy
     * may suspend a master for longer than its lease, so that there is a second one. That is counted and is not a failure.
     */
    @Test
    @Tag("C2")
    @Tag("long")
    void electsOneMasterAfterConcurrentStart() throws IOException {
        int times = Integer.getInteger("test.listed.rounds", 5);
        List<Long> first = new ArrayList<>();
        List<Long> agreed = new ArrayList<>();
        long masters = 0;
        for (int round = 0; round < times; round++) {
            long start = System.nanoTime();
            cluster.servers().forEach(LaunchedServer::start);
            long started = millisSince(start);
            assertTrue(started < 1_000, "started within " + started + " ms");
            cluster.servers().forEach(LaunchedServer::awaitServing);
            await("a master")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> !masters().isEmpty());
            first.add(millisSince(start));
            await("all servers report the same master")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> {
                        List<String> names = masters();
                        return names.size() == SIZE && Set.copyOf(names).size() == 1;
                    });
            agreed.add(millisSince(start));

            assertEquals(1, clusterIds().size(), "round " + round);
            masters += electedMasters();
            reset();
        }
        System.out.println("a master after ms: " + spread(first) + "; agreed after ms: " + spread(agreed) + "; "
                + masters + " masters in " + times + " rounds");
    }

    private static long millisSince(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
    }

    private static String spread(List<Long> millis) {
        Collections.sort(millis);
        return "median " + millis.get(millis.size() / 2) + ", max " + millis.get(millis.size() - 1);
    }

    /** The master, with its token, as reported by each server that knows one. */
    private List<String> masters() {
        return cluster.servers().stream()
                .flatMap(node -> {
                    try (Server server = node.connect()) {
                        return server.status().master().stream()
                                .filter(master -> master.leader().isPresent())
                                .map(master -> master.leader().get() + " " + master.token());
                    }
                })
                .toList();
    }

    /** Returns how many masters the cluster has elected so far, and prints the events if there was more than one. */
    private long electedMasters() {
        try (Server server = cluster.server(1).connect()) {
            List<Event> events = server.events().since(EventStream.CLUSTER, 0, 1_000);
            long masters = events.stream()
                    .filter(event -> event.type() == EventType.MASTER)
                    .count();
            if (masters > 1) {
                events.forEach(event -> System.out.println(event.time() + " " + event.message()));
                System.out.println(server.status().master());
                cluster.servers().forEach(node -> System.out.println(node.log()));
            }
            return masters;
        }
    }

    private void reset() throws IOException {
        cluster.servers().forEach(LaunchedServer::kill9);
        for (LaunchedServer node : cluster.servers()) {
            Directories.delete(node.data());
        }
    }

    /** In the first round and every second one after it, one server starts late. */
    private void formRepeatedly(int times) throws IOException {
        List<Long> millis = new ArrayList<>();
        for (int round = 0; round < times; round++) {
            List<LaunchedServer> order = new ArrayList<>(cluster.servers());
            Collections.shuffle(order, random);
            var early = new LaunchedCluster(round % 2 == 1 ? order : order.subList(0, SIZE - 1));
            String at = "round " + round + " of seed " + seed;

            long start = System.nanoTime();
            early.servers().forEach(LaunchedServer::start);
            early.awaitAllOnline();
            millis.add(Duration.ofNanos(System.nanoTime() - start).toMillis());
            order.stream().filter(node -> !early.servers().contains(node)).forEach(LaunchedServer::start);
            cluster.awaitAllOnline();

            assertEquals(1, clusterIds().size(), at);
            assertEquals(Set.of("tls"), securities(), at);
            reset();
        }
        System.out.println("formed within ms, from the start of the processes: " + spread(millis));
    }

    private Set<String> clusterIds() throws IOException {
        Set<String> ids = new HashSet<>();
        for (LaunchedServer node : cluster.servers()) {
            ids.addAll(Files.readAllLines(node.data().resolve("identity")).stream()
                    .filter(line -> line.startsWith("cluster.id"))
                    .toList());
        }
        return ids;
    }

    private Set<String> securities() {
        return cluster.servers().stream()
                .map(node -> {
                    try (Server server = node.connect()) {
                        return server.status().security();
                    }
                })
                .collect(Collectors.toSet());
    }
}
