package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.ask.Answer;
import io.arewealive.ask.Requests;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests of one node to others, over real connections. */
class RequestsIT {

    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @Test
    void queriesEachNodeOnceAndReportsEachResultOnce() throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_410, "a", "b", "c")) {
            Requests requests = cluster.node("a").requests();
            awaiting().until(() -> Set.copyOf(requests.online()).equals(Set.of("a", "b", "c")));
            cluster.nodes.forEach((name, awa) -> awa.requests()
                    .handle(
                            "echo",
                            (from, request) ->
                                    (name + " to " + from + ": " + new String(request, UTF_8)).getBytes(UTF_8)));

            List<Answer> echoes = requests.send("echo", "hello".getBytes(UTF_8), LONG);

            assertEquals(
                    Set.of("a to a: hello", "b to a: hello", "c to a: hello"),
                    echoes.stream().map(RequestsIT::text).collect(Collectors.toSet()));

            var release = new CountDownLatch(1);
            cluster.node("b").requests().handle("odd", (from, request) -> {
                release.await();
                return new byte[0];
            });
            cluster.node("c").requests().handle("odd", (from, request) -> {
                throw new IllegalStateException("not today");
            });
            Map<String, Answer> results = new TreeMap<>();
            for (Answer each : ask(requests, List.of("a", "b", "c", "nobody"), Duration.ofSeconds(2))) {
                assertEquals(null, results.put(each.node(), each));
            }
            release.countDown();
            assertTrue(
                    refusal(results.get("a")).contains("no handler is registered for odd on that node"),
                    results::toString);
            assertTrue(refusal(results.get("c")).contains("not today"), results::toString);
            assertEquals(new Answer.Missing("b"), results.get("b"));
            assertEquals(new Answer.Missing("nobody"), results.get("nobody"));
        }
    }

    private static List<Answer> ask(Requests requests, List<String> nodes, Duration timeout) {
        List<Answer> answers = new CopyOnWriteArrayList<>();
        requests.send("odd", nodes, new byte[0], timeout, answers::add);
        awaiting().until(() -> answers.size() == nodes.size());
        return answers;
    }

    private static String text(Answer answer) {
        return new String(assertInstanceOf(Answer.Given.class, answer).bytes(), UTF_8);
    }

    private static String refusal(Answer answer) {
        return assertInstanceOf(Answer.Refused.class, answer).message();
    }
}
