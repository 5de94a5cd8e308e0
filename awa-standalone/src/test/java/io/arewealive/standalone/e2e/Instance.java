package io.arewealive.standalone.e2e;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.Schedule;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * An instance of a service with embedded AWA, in its own process. While it is the leader, it records an act every few milliseconds; it also
 * runs a scheduled job. Each record is one line at the end of a file that all instances share, so the kernel puts them in one order.
 */
final class Instance {

    static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long QUORUM_INTERVAL_MILLIS = 100;

    private final String process;
    private final int count;
    private final FileChannel acts;
    private final Path clockFile;
    private volatile long clockOffsetMillis;
    private List<ScheduleStatus> schedules = List.of();
    private List<String> obstacles = List.of("not started");
    private long lastQuorumMillis;

    private Instance(String name, int count, Path directory, Path acts) throws IOException {
        this.count = count;
        this.process = name + "-" + ProcessHandle.current().pid();
        this.acts = FileChannel.open(acts, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        this.clockFile = directory.resolve("clock");
    }

    /**
     * Arguments: name, directory, the shared file, the addresses of all instances, and settings as {@code key=value}. If the directory
     * contains a file {@code keys}, its lines, each with a key and its value, are written to the key-value store first. Without addresses, this is one
     * of three instances that find each other by their settings, where {@code database} is the URL of a PostgreSQL server.
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        haltWithParent();
        Path directory = Path.of(args[1]);
        String[] all = args[3].split(",", -1);
        boolean discovers = args[3].isEmpty();
        var instance = new Instance(args[0], discovers ? 3 : all.length, directory, Path.of(args[2]));
        InstantSource clock = () -> Instant.now().plusMillis(instance.clockOffsetMillis);
        AwaBuilder builder = Awa.builder()
                .cluster("orders")
                .name(args[0])
                .data(directory.resolve("data"))
                .resource(InstantSource.class, clock);
        if (!discovers) {
            builder.bootstrap(all);
        }
        Arrays.stream(args)
                .skip(4)
                .map(setting -> setting.split("=", 2))
                .forEach(setting -> set(builder, setting[0], setting[1]));
        Awa awa = builder.start();
        if (discovers) {
            Runtime.getRuntime().addShutdownHook(new Thread(awa::close));
            new Thread(() -> instance.count(awa.keyValue()), "counter").start();
        }
        Path keys = directory.resolve("keys");
        if (Files.exists(keys)) {
            awa.awaitJoined(LaunchedServer.LONGEST);
            for (String line : Files.readAllLines(keys)) {
                String[] words = line.split(" ", 2);
                var write = new KvWrite.Set(words[0], KvValue.of(words[1]), 0);
                if (!awa.keyValue()
                        .write(awa.keyValue().newCommandId(), write, LaunchedServer.LONGEST)
                        .isDone()) {
                    throw new IllegalStateException("not written: " + line);
                }
            }
        }
        instance.actWhileLeader(awa);
    }

    private static void set(AwaBuilder builder, String key, String value) {
        if (key.equals("database")) {
            var database = new PGSimpleDataSource();
            database.setUrl(value);
            database.setUser("awa");
            builder.database(database);
        } else {
            builder.set(key, value);
        }
    }

    /** Increments a counter that all instances share, and records each acknowledged value. */
    private void count(KeyValue store) {
        while (true) {
            try {
                Optional<KvEntry> entry = store.get("counter").orElseThrow();
                long next =
                        entry.map(found -> Long.parseLong(found.value().text())).orElse(0L) + 1;
                if (store.compareAndSet(
                                "counter", entry.map(KvEntry::revision).orElse(0L), KvValue.of(Long.toString(next)))
                        .isDone()) {
                    write("count", next);
                }
            } catch (RuntimeException e) {
                // There is no quorum at the moment.
            }
            LockSupport.parkNanos(20 * STEP_NANOS);
        }
    }

    /** Ends this process with the test, even if the test is killed. */
    private static void haltWithParent() {
        ProcessHandle parent = ProcessHandle.current().parent().orElseThrow();
        var thread = new Thread(
                () -> {
                    parent.onExit().join();
                    Runtime.getRuntime().halt(1);
                },
                "parent");
        thread.setDaemon(true);
        thread.start();
    }

    private void actWhileLeader(Awa awa) throws IOException {
        Leadership leadership = awa.failover().leadership("report");
        awa.failover().schedule("tick", Schedule.every(INTERVAL), due -> write("run", due.toEpochMilli()));
        while (true) {
            long before = System.nanoTime();
            OptionalLong token = leadership.token();
            long after = System.nanoTime();
            if (token.isPresent()) {
                write("lead", token.getAsLong(), before, after);
            }
            recordStatus(awa.status());
            clockOffsetMillis = Files.exists(clockFile) ? Long.parseLong(Files.readString(clockFile)) : 0;
            LockSupport.parkNanos(STEP_NANOS);
        }
    }

    /**
     * Records the due times that nodes have claimed, whether the cluster tolerates the loss of any instance, and that this instance has a
     * quorum.
     */
    private void recordStatus(ClusterStatus status) {
        if (!status.schedules().equals(schedules)) {
            schedules = status.schedules();
            schedules.forEach(schedule -> write("known", schedule.due().toEpochMilli()));
        }
        List<String> now = obstacles(status);
        if (!now.equals(obstacles)) {
            obstacles = now;
            write("well", now.isEmpty() ? 1 : 0);
            // Service adds this output to its failure messages.
            System.out.println(Instant.now() + " " + (now.isEmpty() ? "any instance may be lost" : now));
        }
        long millis = System.currentTimeMillis();
        if (status.quorum() && status.synced() && millis - lastQuorumMillis >= QUORUM_INTERVAL_MILLIS) {
            lastQuorumMillis = millis;
            write("able", millis);
        }
    }

    /** Returns why the cluster would not survive the loss of an instance; empty if it would survive it. */
    private List<String> obstacles(ClusterStatus status) {
        List<String> obstacles = new ArrayList<>();
        if (status.voters().size() != Math.min(3, count)) {
            obstacles.add("voters: " + status.voters());
        }
        if (status.summary().online() < count) {
            obstacles.add("online: " + status.summary().online());
        }
        status.problems().stream()
                .filter(problem -> Set.of("cluster", "witness").contains(problem.subject()))
                .forEach(problem -> obstacles.add(problem.subject() + ": " + problem.message()));
        return obstacles;
    }

    /** Appends the line with one write, which the kernel does not mix with those of other processes. */
    private void write(String act, long... numbers) {
        var line = new StringBuilder(act).append(' ').append(process);
        Arrays.stream(numbers).forEach(number -> line.append(' ').append(number));
        try {
            acts.write(ByteBuffer.wrap(line.append('\n').toString().getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
