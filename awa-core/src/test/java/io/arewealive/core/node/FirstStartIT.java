package io.arewealive.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.AwaProvider;
import io.arewealive.StartException;
import io.arewealive.core.settings.ConfigLoader;
import io.arewealive.core.settings.sources.Sources;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Bootstraps clusters with real sockets and files. */
@EnabledOnOs(OS.LINUX)
class FirstStartIT {

    @TempDir
    private Path home;

    private final Map<String, Awa> nodes = new LinkedHashMap<>();

    @AfterEach
    void closeAll() {
        nodes.values().forEach(Awa::close);
        nodes.clear();
    }

    @Test
    @Tag("A4")
    void nodesOfOneListFormOneCluster() throws Exception {
        formRepeatedly(2, 1);
    }

    @Test
    @Tag("A4")
    @Tag("long")
    void nodesOfOneListFormOneClusterRepeatedly() throws Exception {
        formRepeatedly(Integer.getInteger("test.starts", 20), 2);
    }

    /**
     * Starts three to five listed nodes in random order, with a random minority missing at first, and one more node with the same settings
     * that is not in the list.
     */
    private void formRepeatedly(int times, long seed) throws Exception {
        var random = new Random(seed);
        for (int round = 0; round < times; round++) {
            int size = 3 + random.nextInt(3);
            List<Integer> ports = Ports.free(size + 1);
            String list = ports.subList(0, size).stream()
                    .map(port -> "127.0.0.1:" + port)
                    .collect(Collectors.joining(","));
            List<Integer> order = new ArrayList<>(ports);
            Collections.shuffle(order, random);
            List<Integer> late = ports.subList(0, random.nextInt((size - 1) / 2 + 1));
            String at = "round " + round + " of " + size + " without " + late.size();

            for (int port : order) {
                if (!late.contains(port)) {
                    start(
                            round + "-" + port,
                            Map.of("awa.node.port", "" + port, "awa.join", list, "awa.bootstrap", "seeds"));
                }
            }
            settle(at, size + 1 - late.size());
            for (int port : late) {
                start(
                        round + "-" + port,
                        Map.of("awa.node.port", "" + port, "awa.join", list, "awa.bootstrap", "seeds"));
            }
            settle(at + ", with the late ones", size + 1);

            assertEquals(1, clusterIds().size(), at);
            closeAll();
        }
    }

    @Test
    void joinsThroughTranslatedAddress() throws Exception {
        List<Integer> ports = Ports.free(2);
        try (var forwarder = new Forwarder("127.0.0.3", "127.0.0.2", ports.get(0))) {
            start(
                    "a",
                    Map.of(
                            "awa.bind", "127.0.0.2",
                            "awa.node.host", "127.0.0.3",
                            "awa.node.port", "" + ports.get(0),
                            "awa.first", "true"));
            settle("the first", 1);
            start("b", Map.of("awa.node.port", "" + ports.get(1), "awa.join", "127.0.0.3:" + ports.get(0)));

            settle("behind a translated address", 2);
            assertEquals(
                    "127.0.0.3:" + ports.get(0),
                    nodes.get("b").nodes().find("a").orElseThrow().address());
            assertTrue(forwarder.forwarded.get() > 0, "nothing went through the forwarder");
        }
    }

    /** Three nodes are the majority of the list, so each of them must recognize its own entry. */
    @Test
    @Tag("A4")
    void recognizesItselfInListByNameAndAdvertisedAddress() throws Exception {
        List<Integer> ports = Ports.free(4);
        String list = "localhost:" + ports.get(0) + ",127.0.0.3:" + ports.get(1) + ",LOCALHOST:" + ports.get(2)
                + ",127.0.0.9:" + ports.get(3);
        try (var toFirst = new Forwarder("127.0.0.5", "127.0.0.1", ports.get(0));
                var toSecond = new Forwarder("127.0.0.3", "127.0.0.2", ports.get(1));
                var toThird = new Forwarder("127.0.0.1", "127.0.0.2", ports.get(2))) {
            startBehindForwarder("where it listens", "127.0.0.1", "127.0.0.5", ports.get(0), list);
            startBehindForwarder("address", "127.0.0.2", "127.0.0.3", ports.get(1), list);
            startBehindForwarder("name", "127.0.0.2", "localhost", ports.get(2), list);

            settle("by name and by what others dial", 3);
            assertEquals(1, clusterIds().size());
            // The first node may dial both others, but these two reach each other only through a forwarder.
            assertTrue(
                    toSecond.forwarded.get() + toThird.forwarded.get() > 0,
                    () -> "nothing went through their forwarders; through that of the first: " + toFirst.forwarded);
        }
    }

    private void startBehindForwarder(String name, String bind, String advertised, int port, String list) {
        start(
                name.replace(' ', '-'),
                Map.of(
                        "awa.bind", bind,
                        "awa.node.host", advertised,
                        "awa.node.port", "" + port,
                        "awa.join", list,
                        "awa.bootstrap", "seeds"));
    }

    @Test
    void worksWithIpv6Addresses() throws Exception {
        List<Integer> ports = Ports.free(3);
        String list = "[::1]:" + ports.get(0) + ",[::1]:" + ports.get(1) + ",[::1]:" + ports.get(2);
        for (int port : ports) {
            start(
                    "n" + port,
                    Map.of("awa.bind", "::1", "awa.node.port", "" + port, "awa.join", list, "awa.bootstrap", "seeds"));
        }

        settle("on ::1", 3);

        Awa any = nodes.values().iterator().next();
        assertEquals(
                "[::1]:" + ports.get(1),
                any.nodes().find("n" + ports.get(1)).orElseThrow().address());
    }

    @Test
    @Tag("A4")
    void reportsWrongSettingWhileWaitingToJoin() throws Exception {
        List<Integer> ports = Ports.free(3);
        String first = "127.0.0.1:" + ports.get(0);
        start("a", Map.of("awa.node.port", "" + ports.get(0), "awa.first", "true"));

        start("name", Map.of("awa.cluster", "frist", "awa.node.port", "" + ports.get(1), "awa.join", first));
        start(
                "port",
                Map.of(
                        "awa.node.port", "" + ports.get(2),
                        "awa.join", "127.0.0.1:9,127.0.0.9:9",
                        "awa.bootstrap", "seeds"));

        awaitProblem("name", "another name: the cluster there is first, and awa.cluster=frist here");
        awaitProblem("port", "127.0.0.1:9 is this host, but this node listens on 127.0.0.1:" + ports.get(2));
    }

    private void awaitProblem(String node, String text) {
        Awaitility.await(text)
                .atMost(Duration.ofSeconds(40))
                .until(() -> nodes.get(node).status().problems().stream()
                        .anyMatch(problem -> problem.message().contains(text)));
    }

    @Test
    void leavesNothingBehindWithoutStartOption() {
        var refused = assertThrows(StartException.class, () -> start("a", Map.of("awa.node.port", "21999")));

        assertEquals(64, refused.reason().exitCode());
        assertTrue(!Files.exists(home.resolve("a")), "a data directory was created");
    }

    @Test
    void reusesPortOfEarlierStart() throws Exception {
        var bind = Map.of("awa.bind", "127.0.0.9", "awa.first", "true", "awa.store", "none");
        try (var taken = new ServerSocket(7_800, 1, InetAddress.getByName("127.0.0.9"))) {
            start("a", bind);
            settle("beside " + taken, 1);
        }
        assertEquals(7_801, nodes.get("a").nodes().find("a").orElseThrow().port());
        closeAll();

        start("a", bind);
        settle("again", 1);

        assertEquals(7_801, nodes.get("a").nodes().find("a").orElseThrow().port());
        closeAll();
        reusesAddressOfEarlierStartAndNamesItsFile(bind);
    }

    /** Simulates an earlier start with a host name and a port, while no name server responds. */
    private void reusesAddressOfEarlierStartAndNamesItsFile(Map<String, String> bind) throws Exception {
        Path file = home.resolve("a").resolve("last-start");
        String text = Files.readString(file).replace("host=127.0.0.9\n", "host=gone.invalid\n");
        Files.writeString(file, text + "awa.node.host=gone.invalid\nawa.node.port=7801\n");

        try (var taken = new ServerSocket(7_801, 1, InetAddress.getByName("127.0.0.9"))) {
            var refused = assertThrows(StartException.class, () -> start("a", bind), taken::toString);
            assertTrue(
                    refused.getMessage()
                            .contains(
                                    "(awa.node.host=gone.invalid and awa.node.port=7801 are from an earlier startup, file "
                                            + file + ";"),
                    refused.getMessage());
        }
        start("a", bind);
        Awaitility.await("the address of the earlier start")
                .atMost(Duration.ofSeconds(40))
                .until(() ->
                        nodes.get("a").nodes().find("a").orElseThrow().address().equals("gone.invalid:7801"));
    }

    private void start(String name, Map<String, String> settings) {
        Map<String, String> all = new TreeMap<>(settings);
        all.putIfAbsent("awa.cluster", "first");
        all.put("awa.node.name", name);
        all.put("awa.node.lifetime", "permanent");
        all.put("awa.data", home.resolve(name).toString());
        var plan = new Plan(all);
        var sources = new Sources(Map.of(), Map.of(), home, home.resolve("none"), () -> "localhost");
        nodes.put(name, new NodeAssembly(plan, ConfigLoader.load(plan, sources)).start());
    }

    /** Waits until all running nodes report the expected number of online nodes. */
    private void settle(String what, int size) {
        Awaitility.await(what)
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> nodes.values().stream()
                        .allMatch(awa ->
                                awa.status().synced() && awa.status().summary().online() == size));
    }

    private Set<String> clusterIds() throws IOException {
        Set<String> ids = new HashSet<>();
        for (String name : nodes.keySet()) {
            ids.add(Files.readAllLines(home.resolve(name).resolve("identity")).stream()
                    .filter(line -> line.startsWith("cluster.id"))
                    .findFirst()
                    .orElse("none"));
        }
        return ids;
    }

    private record Plan(Map<String, String> settings) implements AwaProvider.Plan {

        @Override
        public <T> Optional<T> resource(Class<T> type) {
            return Optional.empty();
        }

        @Override
        public boolean standalone() {
            return false;
        }

        @Override
        public boolean failFast() {
            return true;
        }

        @Override
        public Map<String, String> origins() {
            return Map.of();
        }
    }

    /** Translates an address like a router: forwards connections from one address to the other, at the same port. */
    private static final class Forwarder implements AutoCloseable {

        private final ServerSocket outside;
        private final String inside;
        private final List<Socket> open = Collections.synchronizedList(new ArrayList<>());
        final AtomicInteger forwarded = new AtomicInteger();

        Forwarder(String outside, String inside, int port) throws IOException {
            this.outside = new ServerSocket(port, 50, InetAddress.getByName(outside));
            this.inside = inside;
            thread(this::accept);
        }

        private void accept() {
            try {
                while (true) {
                    Socket caller = outside.accept();
                    forwarded.incrementAndGet();
                    open.add(caller);
                    thread(() -> forward(caller));
                }
            } catch (IOException e) {
                // closed
            }
        }

        private void forward(Socket caller) {
            try (caller;
                    Socket node = new Socket(inside, outside.getLocalPort())) {
                open.add(node);
                thread(() -> copy(node, caller));
                copy(caller, node);
            } catch (IOException e) {
                // the node does not listen yet, or one side has disconnected
            }
        }

        private static void copy(Socket from, Socket to) {
            try (from;
                    to) {
                from.getInputStream().transferTo(to.getOutputStream());
            } catch (IOException e) {
                // one side has disconnected
            }
        }

        private static void thread(Runnable work) {
            var thread = new Thread(work, "forwarder");
            thread.setDaemon(true);
            thread.start();
        }

        @Override
        public void close() throws IOException {
            outside.close();
            synchronized (open) {
                for (Socket socket : open) {
                    socket.close();
                }
            }
        }
    }
}
