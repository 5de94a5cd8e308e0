package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.standalone.QuickCommands;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of the documentation, in the order in which a reader types them. */
class PagesIT {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    /** Pages whose commands are run on the cluster that install-archive.md creates, in this order. */
    private static final List<String> OPERATION = List.of(
            "security.md",
            "troubleshooting.md",
            "commands.md",
            "alerts.md",
            "key-value-store.md",
            "leadership.md",
            "services.md",
            "checks.md",
            "recovery.md");

    private static final String AWAIT = "org.awaitility.Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> ";
    private static final String START = """
            Awa awa = Awa.builder().cluster("orders").name("db-2").first().start();
            awa.awaitJoined(Duration.ofMinutes(1));
            """;

    /** What precedes and follows the statements of a page. */
    private static final Map<String, List<String>> SURROUNDINGS = Map.of(
            "embedding.md",
            List.of("", ""),
            "discovery.md",
            List.of("""
    var dataSource = new org.hsqldb.jdbc.JDBCDataSource();
    dataSource.setUrl("jdbc:hsqldb:mem:orders");
    """, AWAIT + "awa.status().quorum());\n"),
            "key-value-store.md",
            List.of(START, ""),
            "services.md",
            List.of(START, ""),
            "jobs.md",
            List.of(START, AWAIT + "awa.status().jobs().size() == 2);\n"),
            "job-operations.md",
            List.of(
                    START,
                    AWAIT + "awa.status().jobs().stream().anyMatch(job -> job.lastSuccess().isPresent()));\n" + AWAIT
                            + "awa.jobs().forget(\"report:globex\") instanceof Outcome.Done);\n"),
            "leadership.md",
            List.of(START, AWAIT + "awa.failover().leadership(\"import\").isLeader());\n"),
            "locks.md",
            List.of(START, ""),
            "hooks.md",
            List.of(START, AWAIT + "Files.exists(Path.of(\"leader\")));\n"),
            "packages.md",
            List.of(
                    START + """
                            var address = Map.of("scripted", "no", "ip", "192.0.2.50", "prefix", "32", "nodes", "db-2");
                            awa.packages().define(awa.packages().newCommandId(), "web", address, Duration.ofSeconds(10)).orElseThrow();
                            """ + AWAIT
                            + "!awa.status().sections().of(io.arewealive.status.Section.PACKAGES).isEmpty());\n",
                    ""));

    /** What the statements of a page print. */
    private static final Map<String, String> OUTPUT = Map.of(
            "embedding.md",
            "web-1 Online",
            "key-value-store.md",
            "db-1\n",
            "locks.md",
            "clean up",
            "job-operations.md",
            "report for acme");

    private final Map<String, List<Block>> pages = new TreeMap<>();
    private final String jmxPort = Integer.toString(Ports.free());

    @TempDir
    Path home;

    private Machines machines;

    @BeforeEach
    void readPages() throws IOException {
        machines = new Machines(
                home,
                Map.of(
                        "10.0.0.",
                        "127.23.0.",
                        "127.0.0.1:1161",
                        "127.23.1.2:1161",
                        "awa.snmp.enabled=true",
                        "awa.snmp.enabled=true\nawa.snmp.bind=127.23.1.2",
                        "java -jar awa-core/",
                        "java -jar " + ROOT + "/awa-core/",
                        ".keysInDatabase()",
                        ".keysInDatabase().host(\"127.23.1.3\")",
                        "7880",
                        Integer.toString(Ports.free()),
                        "7091",
                        jmxPort));
        pages.put("README.md", Block.of(ROOT.resolve("README.md")));
        try (Stream<Path> docs = Files.list(ROOT.resolve("docs"))) {
            for (Path page :
                    docs.filter(file -> file.toString().endsWith(".md")).toList()) {
                pages.put(page.getFileName().toString(), Block.of(page));
            }
        }
    }

    @AfterEach
    void endServers() throws IOException {
        machines.close();
    }

    @Test
    void everyExampleIsRun() {
        Set<String> commands = new HashSet<>(OPERATION);
        commands.addAll(Set.of(
                "README.md", "install-archive.md", "two-nodes.md", "embedding.md", "jmx.md", "http.md", "snmp.md"));
        Set<String> programs = new HashSet<>(SURROUNDINGS.keySet());
        programs.addAll(Set.of("README.md", "jmx.md", "http.md"));

        assertEquals(
                List.of(),
                pages.keySet().stream()
                        .filter(page -> !page.startsWith("tutorial-")) // testing/system/packaging/tutorials runs these
                        .filter(page ->
                                (!commands.contains(page) && !commands(page).isEmpty())
                                        || (!programs.contains(page)
                                                && !blocks(page, "java").isEmpty()))
                        .toList(),
                "run the examples of these pages here, too, or give the reason on the page: <!-- not run: REASON -->");
    }

    @Test
    @Tag("long")
    void commandsWork() throws Exception {
        Path distribution = newest(ROOT.resolve("awa-standalone/target"), "awa-*.tar.gz");
        for (String machine : List.of("db-1", "db-2", "db-3", "desk")) {
            machines.directory(machine);
        }
        Files.createSymbolicLink(machines.directory("db-1").resolve(distribution.getFileName()), distribution);

        execute("install-archive.md", "db-1");
        machines.execute("db-3", "mkdir -p ~/orders && cd ~/orders && awa join db-1:7800 --token TOKEN");
        execute("two-nodes.md", "db-3");
        awaitThreeOnline();
        for (String page : OPERATION) {
            machines.execute("db-1", "cd ~/orders");
            execute(page, "db-1");
        }
        accessFromOtherHosts();
        execute("snmp.md", "alone");
    }

    /** The page asks the reader to restart the server after its first commands. */
    private void accessFromOtherHosts() throws Exception {
        List<Block> commands = commands("jmx.md");
        machines.execute("db-1", commands.get(0));
        machines.execute("db-1", commands("http.md").get(0));
        machines.execute(
                "db-1",
                "kill $(cat pids); while kill -0 $(cat pids) 2>/dev/null; do sleep 0.1; done; rm pids; awa server");
        for (Block further : commands.subList(1, commands.size())) {
            machines.execute("db-1", further);
        }
        awaitThreeOnline();
        machines.execute("db-1", commands("http.md").get(1));
        String settings = Block.first(ROOT.resolve("docs/jmx.md"), "properties");
        Files.writeString(machines.directory("desk").resolve("awa.properties"), settings);
        machines.execute("desk", "awa status --timeout 60 --at db-1:" + jmxPort);

        String output = machines.java("desk", statements("jmx.md"));
        assertTrue(output.contains("db-3 Online"), output);
        assertTrue(machines.execute("db-1", "awa kv get orders/primary").endsWith("db-1:5432\n"));
    }

    @Test
    @Tag("long")
    void programsWork() throws Exception {
        for (Block command : commands("embedding.md")) {
            machines.execute("embedding.md", command);
        }
        for (var page : SURROUNDINGS.entrySet()) {
            String output = machines.java(
                    page.getKey(),
                    page.getValue().get(0)
                            + statements(page.getKey())
                            + page.getValue().get(1));
            assertTrue(output.contains(OUTPUT.getOrDefault(page.getKey(), "")), output);
        }
        twoInstances();
        ownWebServer();
    }

    private void ownWebServer() throws Exception {
        String port = Integer.toString(Ports.free());
        machines.compile(
                "http.md",
                "Web",
                program("http.md").replace("8080", port).replace(".first()", ".port(" + Ports.free() + ").first()"));
        String output = machines.java("http.md", """
                Web.main();
                System.out.write(java.net.URI.create("http://127.0.0.1:PORT/awa/metrics").toURL().openStream().readAllBytes());
                System.exit(0);
                """.replace("PORT", port));
        assertTrue(output.contains("awa_quorum{"), output);
    }

    /** Two instances on different hosts, with a database as tie-breaker. */
    private void twoInstances() throws Exception {
        machines.compile(
                "embedding.md",
                "OrdersCluster",
                program("embedding.md").replace(".keys(", ".host(name.replace(\"web-\", \"127.23.0.\")).keys("));
        String output = machines.java("embedding.md", """
                var database = new org.hsqldb.jdbc.JDBCDataSource();
                database.setUrl("jdbc:hsqldb:mem:orders");
                Awa web1 = OrdersCluster.start("web-1", database);
                Awa web2 = OrdersCluster.start("web-2", database);
                """ + AWAIT + """
                web1.status().voters().equals(List.of("web-1", "web-2")));
                System.out.println("both vote");
                web2.close();
                web1.close();
                """);
        assertTrue(output.contains("both vote"), output);
    }

    /** Any instance may be killed. */
    @Test
    void reportOfFirstPageIsWrittenOnce() throws Exception {
        Path directory = machines.directory("terminals");
        Files.writeString(
                directory.resolve("Report.java"),
                program("README.md")
                        .replace("127.0.0.1", "127.23.1.1")
                        .replace(".builder()", ".builder().set(\"awa.bind\", \"127.23.1.1\")"));
        List<String> commands = commands("README.md").stream()
                .flatMap(block -> block.text()
                        .replace("awa-standalone/", ROOT + "/awa-standalone/")
                        .lines())
                .toList();
        assertEquals(3, commands.size());
        List<Path> logs = new ArrayList<>();
        List<Process> instances = new ArrayList<>();
        for (String command : commands) {
            logs.add(directory.resolve(logs.size() + ".log"));
            instances.add(new ProcessBuilder(
                            "bash",
                            "-c",
                            "echo $$ >>pids; JDK_JAVA_OPTIONS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' exec "
                                    + command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(logs.get(logs.size() - 1).toFile())
                    .start());
        }
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> QuickCommands.run(directory, "status", "--data", "awa-data/awa/web-2")
                        .out()
                        .contains("3 of 3 online"));
        await().atMost(LaunchedServer.LONGEST).until(() -> reports(logs).size() >= 2);
        await().atMost(LaunchedServer.LONGEST).until(() -> doAllVote(logs));

        instances.get(0).destroyForcibly().waitFor();
        int before = reports(logs).size();
        await().atMost(LaunchedServer.LONGEST).until(() -> reports(logs).size() >= before + 3);
        for (Process instance : instances) {
            instance.destroyForcibly().waitFor();
        }

        List<String> all = reports(logs);
        assertEquals(all.size(), Set.copyOf(all).size(), () -> "a report was written twice: " + all);
    }

    private static boolean doAllVote(List<Path> logs) throws IOException {
        for (Path log : logs) {
            if (Files.readAllLines(log).stream()
                    .anyMatch(line -> line.matches(".*the voters are web-., web-., web-."))) {
                return true;
            }
        }
        return false;
    }

    /** The due times of the reports that the instances have written. */
    private static List<String> reports(List<Path> logs) throws IOException {
        List<String> reports = new ArrayList<>();
        for (Path log : logs) {
            Files.readAllLines(log).stream()
                    .filter(line -> line.matches("web-\\d: report of .*"))
                    .map(line -> line.substring(line.indexOf("of ")))
                    .forEach(reports::add);
        }
        return reports;
    }

    private void awaitThreeOnline() {
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> QuickCommands.run(machines.directory("db-1").resolve("orders"), "status")
                        .out()
                        .contains("3 of 3 online"));
    }

    private void execute(String page, String machine) throws Exception {
        for (Block block : commands(page)) {
            machines.execute(machine, block);
        }
    }

    private List<Block> commands(String page) {
        return blocks(page, "sh", "console");
    }

    /** Returns the blocks that can be run. */
    private List<Block> blocks(String page, String... languages) {
        return pages.get(page).stream()
                .filter(block -> !block.skipped() && List.of(languages).contains(block.language()))
                .toList();
    }

    private String program(String page) {
        return blocks(page, "java").stream()
                .filter(Block::isClass)
                .findFirst()
                .orElseThrow()
                .text();
    }

    /** Returns all statements of a page, which may use variables of earlier ones. */
    private String statements(String page) {
        return blocks(page, "java").stream()
                .filter(block -> !block.isClass())
                .map(Block::text)
                .collect(Collectors.joining());
    }

    private static Path newest(Path directory, String name) throws IOException {
        try (var files = Files.newDirectoryStream(directory, name)) {
            return files.iterator().next();
        }
    }
}
