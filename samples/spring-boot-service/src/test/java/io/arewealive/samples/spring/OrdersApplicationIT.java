package io.arewealive.samples.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs two processes with the commands of the sample's README, but at an address of their own. */
class OrdersApplicationIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int KILLS = Integer.getInteger("test.kills", 5);
    private static final String COMMAND = "java -cp 'app/*' ";
    private static final String REPORT = "the report of ";
    private static final String ORDER = "order ";

    private final long seed = Long.getLong("test.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final String address = "127.32." + random.nextInt(256) + "." + (1 + random.nextInt(254));
    private final List<Instance> all = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) // keeps the logs of the instances after a failure
    Path home;

    /** An application process, from its start to its end. */
    private record Instance(String command, Process process, Path log) {

        /** Returns the rest of each log message that begins with this text. */
        List<String> logged(String prefix) {
            try (Stream<String> lines = Files.lines(log)) {
                return lines.filter(line -> line.contains(" : " + prefix))
                        .map(line -> line.substring(line.indexOf(" : " + prefix) + 3 + prefix.length()))
                        .toList();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }

        boolean isRedundant() {
            List<String> values = logged(Observer.REDUNDANT);
            return !values.isEmpty() && values.get(values.size() - 1).equals("true");
        }
    }

    /** The kill of an instance. AWA does not repeat a run whose process was killed, because it cannot know how far the run came. */
    private record Kill(String name, Instant at) {
        boolean mayHaveInterrupted(String run) {
            Instant due = Instant.parse(run.substring(run.indexOf(' ') + 1));
            return run.startsWith(name + " ") && !due.isAfter(at) && at.isBefore(due.plus(INTERVAL));
        }
    }

    @AfterEach
    void stopInstances() throws InterruptedException {
        for (Instance instance : all) {
            instance.process().destroyForcibly().waitFor();
        }
    }

    @Test
    void otherInstanceTakesOverAfterKill() throws Exception {
        Path old = Files.createDirectories(home.resolve("orders/done")).resolve("0");
        Files.setLastModifiedTime(Files.writeString(old, "an old book"), FileTime.from(Instant.EPOCH));
        List<Instance> both = startBoth();
        order("1");
        await().atMost(TIMEOUT).until(() -> logged(both, ORDER).equals(List.of("1: one book")) && Files.notExists(old));

        Instance reader = both.get(both.get(0).logged(ORDER).isEmpty() ? 1 : 0);
        Instance survivor = both.get(1 - both.indexOf(reader));
        kill(reader);
        order("2");
        awaitReports(survivor, 2);
        await().atMost(TIMEOUT).until(() -> survivor.logged(ORDER).equals(List.of("2: one book")));

        assertNoDuplicates();
    }

    @Test
    @Tag("long")
    void writesEachReportOnceDespiteKills() throws Exception {
        List<Instance> both = startBoth();
        List<Kill> kills = new ArrayList<>();
        awaitReports(both.get(0), 1);
        for (int i = 0; i < KILLS; i++) {
            int victim = i % 2;
            pause(Duration.ofMillis(random.nextInt((int) INTERVAL.toMillis())));
            kills.add(new Kill("web-" + (victim + 1), Instant.now()));
            kill(both.get(victim));
            awaitReports(both.get(1 - victim), 2);
            both.set(victim, start(both.get(victim).command()));
            awaitRedundancy(both);
        }
        int reportsBefore = logged(both, REPORT).size();
        await().atMost(TIMEOUT).until(() -> logged(both, REPORT).size() > reportsBefore);

        assertNoDuplicates();
        List<Instant> reports =
                logged(all, REPORT).stream().map(Instant::parse).sorted().toList();
        List<Instant> unwritten = Stream.iterate(reports.get(0), due -> due.plus(INTERVAL))
                .takeWhile(due -> due.isBefore(reports.get(reports.size() - 1)))
                .filter(due -> !reports.contains(due))
                .toList();
        Set<Instant> interrupted = logged(all, Observer.RUN_STARTED).stream()
                .filter(run -> kills.stream().anyMatch(kill -> kill.mayHaveInterrupted(run)))
                .map(run -> Instant.parse(run.substring(run.indexOf(' ') + 1)))
                .collect(Collectors.toSet());
        List<Instant> missed =
                unwritten.stream().filter(due -> !interrupted.contains(due)).toList();
        System.out.println(KILLS + " kills, " + reports.size() + " reports, no duplicates, " + missed.size()
                + " missed, " + (unwritten.size() - missed.size()) + " interrupted by a kill; seed " + seed);
        assertEquals(List.of(), missed, () -> "seed " + seed);
    }

    private void assertNoDuplicates() {
        List<String> reports = logged(all, REPORT);
        assertEquals(
                reports.size(), Set.copyOf(reports).size(), () -> "seed " + seed + ", duplicate reports: " + reports);
    }

    /** Starts both instances with the commands of the README and waits until either one can take over for the other. */
    private List<Instance> startBoth() throws IOException {
        List<Instance> both = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("README.md"))) {
            if (line.startsWith(COMMAND)) {
                both.add(start(line.substring(COMMAND.length())));
            }
        }
        assertEquals(2, both.size());
        awaitRedundancy(both);
        return both;
    }

    private Instance start(String command) throws IOException {
        Path log = home.resolve(all.size() + ".log");
        String java =
                Path.of(System.getProperty("java.home"), "bin", "java") + " -XX:+UseSerialGC -XX:TieredStopAtLevel=1"
                        + " -Xmx96m -cp '" + System.getProperty("java.class.path") + "' ";
        String localOptions = " --orders.cleanup=PT1S --awa.bind=" + address + " --awa.join=" + address + ":7800,"
                + address + ":7801";
        var instance = new Instance(
                command,
                new ProcessBuilder("sh", "-c", "exec " + java + command + localOptions)
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start(),
                log);
        all.add(instance);
        return instance;
    }

    private static void kill(Instance instance) throws InterruptedException {
        instance.process().destroyForcibly().waitFor();
    }

    private void order(String number) throws IOException {
        Path written = Files.writeString(home.resolve(number), "one book");
        Files.move(written, home.resolve("orders/inbox").resolve(number));
    }

    private static void awaitRedundancy(List<Instance> both) {
        await("redundancy").atMost(TIMEOUT).until(() -> both.stream().allMatch(Instance::isRedundant));
    }

    private static void awaitReports(Instance instance, int more) {
        int expected = instance.logged(REPORT).size() + more;
        await("reports").atMost(TIMEOUT).until(() -> instance.logged(REPORT).size() >= expected);
    }

    /** Delays a kill by a random time, so that it hits different phases of a run. */
    private static void pause(Duration time) {
        await().pollDelay(time).atMost(time.plus(TIMEOUT)).until(() -> true);
    }

    private static List<String> logged(List<Instance> instances, String prefix) {
        return instances.stream().flatMap(each -> each.logged(prefix).stream()).toList();
    }
}
