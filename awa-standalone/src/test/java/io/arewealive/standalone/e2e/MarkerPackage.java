package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A control script for a resource without a process, like a mounted disk: a file for each node on which it runs. The script logs its calls,
 * and flag files make them fail or wait.
 */
record MarkerPackage(Path home, String name) {
    private static final String SCRIPT = """
            #!/bin/sh
            d=%s
            say() { echo "%s $*" >>$d/../calls; }
            case $1 in
             start)
              if ls $d/on.* >/dev/null 2>&1; then say twice; fi
              touch $d/on.$AWA_NODE; say start $AWA_NODE ;;
             stop)
              say stopping $AWA_NODE
              [ ! -e $d/stop-fails ] || exit 1
              if mv $d/next-stop-waits $d/stop-waits 2>/dev/null; then while [ -e $d/stop-waits ]; do sleep 0.05; done; fi
              rm -f $d/on.$AWA_NODE; say stopped $AWA_NODE ;;
             status)
              [ ! -e $d/needs-files ] || [ -e $d/../files/on.$AWA_NODE ] || exit 4
              test -e $d/on.$AWA_NODE ;;
             fence)
              say fence $AWA_BEFORE by $AWA_NODE
              [ ! -e $d/fence-fails ] || exit 1
              [ -e $d/fence-is-ignored ] || rm -f $d/on.$AWA_BEFORE ;;
             echo) sed -n "s/^$2=//p" $d/variables ;;
            esac
            """;

    /** Lets a server find these packages, and adds further settings. */
    static void configure(LaunchedServer server, Path home, String settings) {
        try {
            Path scripts = Files.createDirectories(home.resolve("packages"));
            Files.writeString(
                    server.withoutDatabase().directory().resolve("awa.properties"),
                    "awa.packages=" + scripts + "\n" + settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the script with these variables, given as NAME=VALUE, and returns its path. */
    String write(String... variables) throws IOException {
        Files.write(file("variables"), List.of(variables));
        Path script =
                Files.writeString(home.resolve("packages").resolve(name), SCRIPT.formatted(home.resolve(name), name));
        assertTrue(script.toFile().setExecutable(true));
        return script.toString();
    }

    void set(String flag) throws IOException {
        Files.writeString(file(flag), "");
    }

    void clear(String flag) throws IOException {
        Files.deleteIfExists(file(flag));
    }

    boolean has(String flag) throws IOException {
        return Files.exists(file(flag));
    }

    private Path file(String flag) throws IOException {
        return Files.createDirectories(home.resolve(name)).resolve(flag);
    }

    /** Returns the calls of all packages, each after the name of its package. */
    List<String> allCalls() throws IOException {
        Path log = home.resolve("calls");
        return Files.exists(log) ? Files.readAllLines(log) : List.of();
    }

    /** Returns the calls of this package that match an expression. */
    List<String> calls(String regex) throws IOException {
        return allCalls().stream()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length() + 1))
                .filter(line -> line.matches(regex))
                .toList();
    }

    /** Returns "STATE on NODE", as the server shows it. */
    String state(LaunchedServer server) {
        return server.status().getJsonArray("packages").getValuesAs(JsonObject.class).stream()
                .filter(each -> each.getString("name").equals(name))
                .map(each -> each.getString("state") + " on " + each.getString("node", ""))
                .findFirst()
                .orElse("");
    }

    void awaitState(LaunchedServer server, String regex) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            String state = state(server);
            assertTrue(state.matches(regex), name + " is " + state + ", not " + regex + ", after " + calls(".*"));
        });
    }
}
