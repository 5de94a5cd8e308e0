package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.jmx.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Servers db-1, db-2, … that form one cluster. */
record Boxes(List<Box> boxes) implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(200);

    /** Starts the first server and lets the others join through it. They have no database. */
    static Boxes of(Path home, int size) {
        return of(home, size, Box::withoutDatabase);
    }

    /** Like {@link #of(Path, int)}, but each server has a database. */
    static Boxes withDatabases(Path home, int size) {
        return of(home, size, box -> {});
    }

    /** Like {@link #withDatabases}, but calls {@code prepare} for each server before its start. */
    static Boxes of(Path home, int size, Consumer<Box> prepare) {
        Boxes cluster = boxes(home, size);
        cluster.boxes.forEach(prepare);
        return cluster.startAll();
    }

    /** Like {@link #of(Path, int, Consumer)}, but runs each server in its own process group. */
    static Boxes ofGroups(Path home, int size, Consumer<Box> prepare) {
        Boxes cluster = boxes(home, size);
        cluster.boxes.forEach(prepare);
        return cluster.startAll(Box::startAsGroup);
    }

    /** Like {@link #of(Path, int)}, but with cluster keys from {@code awa init}. */
    static Boxes withKeys(Path home, int size) throws IOException {
        return withKeys(home, size, number -> "");
    }

    /** @param settings returns further lines of settings for the server with a number */
    static Boxes withKeys(Path home, int size, IntFunction<String> settings) throws IOException {
        Boxes cluster = boxes(home, size);
        Box first = cluster.box(1);
        for (Box box : cluster.boxes) {
            box.withoutDatabase();
            Box.Result made = box == first
                    ? box.awa("init", "--cluster", "awa", "--name", box.name(), "--host", "127.0.0.1")
                    : box.awa("init", "--from", first.directory().toString(), "--name", box.name());
            assertEquals(0, made.code(), made::toString);
            Files.writeString(
                    box.directory().resolve("node.properties"),
                    "awa.node.name=" + box.name() + "\nawa.node.host=127.0.0.1\n"
                            + settings.apply(cluster.boxes.indexOf(box) + 1));
        }
        return cluster.startAll();
    }

    private static Boxes boxes(Path home, int size) {
        return new Boxes(IntStream.rangeClosed(1, size)
                .mapToObj(number -> new Box(home, "db-" + number))
                .toList());
    }

    private Boxes startAll() {
        return startAll(Box::start);
    }

    private Boxes startAll(BiFunction<Box, String[], Box> start) {
        try {
            Box first = start.apply(box(1), new String[] {"--first"}).awaitServing();
            for (Box other : boxes.subList(1, boxes.size())) {
                var unused = start.apply(other, new String[] {"--join", first.address()});
            }
            awaitAllOnline();
            return this;
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    Box box(int number) {
        return boxes.get(number - 1);
    }

    /**
     * Waits until each server reports all servers online and has the expected voters: from then on, a cluster of three or more tolerates
     * the loss of one server.
     */
    void awaitAllOnline() {
        boxes.forEach(Box::awaitServing);
        boxes.forEach(box -> await(box.name() + " sees all online")
                .atMost(Box.LONGEST)
                .pollInterval(POLL)
                .ignoreExceptions()
                .until(() -> {
                    try (Server server = box.connect()) {
                        var status = server.refreshStatus(Duration.ofSeconds(1));
                        boolean hasVoters = status.voters().size() == Math.min(3, boxes.size()) || boxes.size() == 2;
                        return hasVoters
                                && status.summary().online() == boxes.size()
                                && status.synced()
                                && status.quorum();
                    }
                }));
    }

    /** Restarts all servers that have ended, so that each test begins with a complete cluster. */
    void restore() {
        boxes.stream().filter(box -> !box.isRunning()).forEach(Box::start);
        awaitAllOnline();
    }

    @Override
    public void close() {
        boxes.forEach(Box::close);
    }
}
