package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A package {@code db} whose program takes a lock and logs each start with its fencing token. A program that finds the lock taken, or a
 * token lower than an earlier one, shows that the package ran twice at once. All nodes share one directory.
 *
 * @param home the shared directory
 */
record LockedPackage(Path home) {

    private static final String SCRIPT = """
            #!/bin/sh
            home=HOME
            pid=$home/$AWA_NODE.pid
            behavior=$(cat $home/behavior)
            case $1 in
             start)
               [ "$behavior" != start-hangs ] || sleep 97570
               setsid sh $home/program "$behavior" >/dev/null 2>&1 </dev/null &
               until [ -s "$pid" ]; do sleep 0.02; done
             ;;
             stop)
               [ "$behavior" != stop-hangs ] || sleep 97570
               [ ! -s "$pid" ] || kill "$(cat "$pid")"
               while [ -s "$pid" ] && kill -0 "$(cat "$pid")" 2>/dev/null; do sleep 0.02; done
               rm -f "$pid"
             ;;
             status) [ -s "$pid" ] && kill -0 "$(cat "$pid")" 2>/dev/null ;;
             echo)
               case $2 in
                start_timeout) echo 3 ;;
                stop_timeout) echo 2 ;;
                status_interval) echo 1 ;;
               esac
             ;;
            esac
            """;

    private static final String PROGRAM = """
            home=HOME
            exec 9>>$home/lock
            flock -n 9 || { echo "refused $AWA_NODE $AWA_TOKEN" >>$home/log; exit 1; }
            echo "start $AWA_NODE $AWA_TOKEN" >>$home/log
            trap 'echo "stop $AWA_NODE $AWA_TOKEN" >>$home/log; exit 0' TERM
            case $1 in
             forks-away) (setsid sleep 97570 &) ;;
             ignores-term) trap '' TERM ;;
            esac
            echo $$ >$home/$AWA_NODE.pid
            while :; do sleep 0.2; done
            """;

    /** The behaviors that the scripts can simulate. */
    static final List<String> BEHAVIORS =
            List.of("well", "well", "start-hangs", "stop-hangs", "forks-away", "ignores-term");

    /** Writes the script into its own directory. */
    Path write() throws IOException {
        Path script = Files.writeString(
                Files.createDirectories(home.resolve("packages")).resolve("db"),
                SCRIPT.replace("HOME", home.toString()));
        assertTrue(script.toFile().setExecutable(true));
        Files.writeString(home.resolve("program"), PROGRAM.replace("HOME", home.toString()));
        setBehavior("well");
        return script;
    }

    /** Sets the behavior from now on. */
    void setBehavior(String behavior) throws IOException {
        Files.writeString(home.resolve("behavior"), behavior);
    }

    /** The number of successful starts. */
    long starts() throws IOException {
        return lines().stream().filter(line -> line.startsWith("start ")).count();
    }

    /** The node on which the program runs, if any. */
    Optional<String> runningNode() throws IOException {
        try (Stream<Path> files = Files.list(home)) {
            return files.filter(file -> file.toString().endsWith(".pid"))
                    .filter(file -> process(file)
                            .filter(program -> !Processes.hasEnded(program))
                            .isPresent())
                    .map(file -> file.getFileName().toString().replace(".pid", ""))
                    .findFirst();
        }
    }

    /** Waits until the program runs, and returns its node. */
    String awaitRunning() {
        return await("the package runs")
                .atMost(LaunchedServer.LONGEST)
                .ignoreExceptions() // its files may disappear meanwhile
                .until(this::runningNode, Optional::isPresent)
                .orElseThrow();
    }

    /** Asserts that the program never ran twice at once, and that the token never decreased. */
    void assertNeverRanTwice(String message) throws IOException {
        List<String> violations = new ArrayList<>();
        long highest = 0;
        for (String line : lines()) {
            String[] words = line.split(" ", -1);
            long token = Long.parseLong(words[2]);
            if (words[0].equals("refused") || token < highest) {
                violations.add(line);
            }
            highest = Math.max(highest, token);
        }
        assertEquals(List.of(), violations, message);
    }

    private List<String> lines() throws IOException {
        return Files.readAllLines(home.resolve("log"));
    }

    /** Kills remaining programs. The servers and shells that would have stopped them were killed. */
    void killPrograms() throws IOException {
        try (Stream<Path> files = Files.list(home)) {
            files.filter(file -> file.toString().endsWith(".pid"))
                    .forEach(file -> process(file).ifPresent(ProcessHandle::destroyForcibly));
        }
    }

    private static Optional<ProcessHandle> process(Path pid) {
        try {
            String text = Files.readString(pid).strip();
            return text.isEmpty() ? Optional.empty() : ProcessHandle.of(Long.parseLong(text));
        } catch (IOException e) {
            return Optional.empty(); // the file has just been deleted
        }
    }
}
