package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.ServiceChange;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.ClusterStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes with the same worker, which is notified of a service that changes its state. */
@Tag("H9")
@EnabledOnOs(OS.LINUX)
class WorkersIT {

    private static final Pattern STATE = Pattern.compile("\"number\":(\\d+)[^}]*\"state\":\"([^\"]*)\"");

    @TempDir
    Path directory;

    private final AtomicBoolean isHealthy = new AtomicBoolean(true);

    /** The worker fails as long as a marker file exists. */
    @Test
    void deliversChangesInOrderDespiteFailuresAndNodeLoss() throws Exception {
        Path received = directory.resolve("heard");
        Path broken = directory.resolve("broken");
        try (var cluster = new TestCluster(directory, Transport.TCP)
                .with(
                        "awa.workers.doctor.command",
                        "[ ! -e " + broken + " ] || { echo no doctor; exit 4; }; cat >>" + received)) {
            cluster.startAll(18_400, "a", "b");
            Awa a = cluster.node("a");
            Awa b = cluster.node("b");
            monitor(a);
            monitor(b);
            change(a, false);
            awaiting().until(() -> states(received), List.of("wrong answer")::equals);

            Files.writeString(broken, "");
            change(a, true);
            awaiting()
                    .until(
                            () -> problem(b),
                            "it fails and is retried: its program ended with exit code 4: no doctor"::equals);
            change(a, false);
            String worker = leader(b);
            cluster.node(worker).close();
            cluster.nodes.remove(worker);
            Files.delete(broken);

            Awa remaining = cluster.nodes.values().iterator().next();
            awaiting().until(() -> states(received), List.of("wrong answer", "running", "wrong answer")::equals);
            awaiting().until(() -> problem(remaining), String::isEmpty);
        }
    }

    @Test
    void repeatsChangesAfterFailureOfHandler() {
        List<Long> numbers = Collections.synchronizedList(new ArrayList<>());
        try (var cluster = new TestCluster(directory, Transport.TCP).withLongLease()) {
            Awa a = cluster.startAll(18_405, "a").node("a");
            a.monitoring().addChangeHandler("doctor", changes -> {
                numbers.addAll(changes.stream().map(ServiceChange::number).toList());
                if (numbers.size() < 3) {
                    throw new IOException("not yet");
                }
            });
            assertThrows(
                    IllegalArgumentException.class, () -> a.monitoring().addChangeHandler("doctor", changes -> {}));
            assertThrows(IllegalArgumentException.class, () -> a.monitoring().addChangeHandler("a b", changes -> {}));
            monitor(a);

            change(a, false);

            awaiting().until(() -> numbers.size() == 3);
            assertEquals(Collections.nCopies(3, numbers.get(0)), numbers);
            awaiting().until(() -> problem(a), String::isEmpty);
        }
    }

    private void monitor(Awa awa) {
        awa.monitoring()
                .addService(
                        Service.named("queue").withInterval(Duration.ofSeconds(1), Duration.ofSeconds(30), 0),
                        (now, timeout) ->
                                isHealthy.get() ? Finding.RUNNING : Finding.of(StateCode.WRONG_ANSWER, "full"));
    }

    /** Changes the state of the service and waits until the node has noticed it. */
    private void change(Awa awa, boolean healthy) {
        StateCode expected = healthy ? StateCode.RUNNING : StateCode.WRONG_ANSWER;
        StateCode before = healthy ? StateCode.WRONG_ANSWER : StateCode.RUNNING;
        awaiting()
                .until(() -> ServicesIT.shown(awa, "queue")
                        .filter(each -> each.code() == before)
                        .isPresent());
        isHealthy.set(healthy);
        awaiting()
                .until(() -> ServicesIT.shown(awa, "queue")
                        .filter(each -> each.code() == expected)
                        .isPresent());
    }

    private static String leader(Awa awa) {
        ClusterStatus status = awa.status();
        return status.leaderships().stream()
                .filter(each -> each.name().equals("worker.doctor"))
                .findFirst()
                .flatMap(each -> each.leader())
                .orElseThrow();
    }

    private static String problem(Awa awa) {
        return awa.status().problems().stream()
                .filter(problem -> problem.subject().equals("worker doctor"))
                .map(problem -> problem.message())
                .findFirst()
                .orElse("");
    }

    /** Returns the states in the received changes. A change that was delivered again counts once. */
    private static List<String> states(Path received) throws IOException {
        Map<String, String> states = new LinkedHashMap<>();
        if (Files.exists(received)) {
            STATE.matcher(Files.readString(received))
                    .results()
                    .forEach((MatchResult match) -> states.put(match.group(1), match.group(2)));
        }
        return List.copyOf(states.values());
    }
}
