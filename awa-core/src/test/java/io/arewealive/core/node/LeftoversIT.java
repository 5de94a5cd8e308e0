package io.arewealive.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class LeftoversIT {

    @TempDir
    Path directory;

    @Test
    void leavesNothingBehindAfterThreeCycles() throws Exception {
        cycles(3);
    }

    @Test
    @Tag("long")
    void leavesNothingBehindAfter100Cycles() throws Exception {
        cycles(100);
    }

    @Test
    void startsAndClosesOnInterruptedThread() throws Exception {
        for (int i = 0; i < 3; i++) {
            Thread.currentThread().interrupt();
            Awa awa =
                    Awa.builder().cluster("c").name("a").data(directory).first().start();
            assertTrue(Thread.interrupted(), "the thread is still interrupted");
            assertTrue(awa.awaitJoined(Duration.ofSeconds(60)));
            Thread.currentThread().interrupt();
            awa.close();
            assertTrue(Thread.interrupted(), "the thread is still interrupted");
        }
        Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertEquals(Set.of(), ownThreads()));
    }

    private void cycles(int count) throws Exception {
        cycle(0);
        List<String> descriptors = descriptors();
        for (int i = 1; i < count; i++) {
            cycle(i);
        }
        Awaitility.await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertEquals(Set.of(), ownThreads()));
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertTrue(descriptors().size() <= descriptors.size(), () -> {
                    List<String> more = safeDescriptors();
                    more.removeAll(descriptors);
                    return more.toString();
                }));
    }

    private void cycle(int number) throws Exception {
        Path home = Files.createDirectory(directory.resolve("cycle" + number));
        var cluster = new TestCluster(home, Transport.TCP).withDatabases().startAll(17_950, "a", "b");
        assertTrue(cluster.node("a").nodes().add("x", "h", 1).isDone());
        long begin = System.nanoTime();
        cluster.node("b").close();
        cluster.node("b").close();
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        cluster.close();
        assertTrue(took.compareTo(Duration.ofSeconds(30)) < 0, "close took " + took);
    }

    private static Set<String> ownThreads() {
        Set<String> names = new TreeSet<>();
        Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("awa-") || name.contains("jgroups") || name.contains("HSQLDB"))
                .forEach(names::add);
        return names;
    }

    private static List<String> safeDescriptors() {
        try {
            return descriptors();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** The open files and sockets of this process, except jars and directories, which class loading may open at any time. */
    private static List<String> descriptors() throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            return new ArrayList<>(open.map(LeftoversIT::target)
                    .filter(target -> !target.endsWith(".jar") && !target.isEmpty())
                    .sorted()
                    .toList());
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return "";
        }
    }
}
