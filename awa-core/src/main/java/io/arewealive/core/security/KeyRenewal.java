package io.arewealive.core.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.ask.Answer;
import io.arewealive.ask.Requests;
import io.arewealive.core.security.InitException.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Renews the keys of all nodes of a running cluster. Each stage of the {@link KeyRotation} is sent to all nodes, and
 * the next stage begins only when all nodes use the current stage. Nodes are therefore never more than one stage apart,
 * and an interrupted renewal can be resumed from any node.
 */
public final class KeyRenewal {

    /** The maximum duration of a renewal. The lock that excludes other renewals expires after this time. */
    public static final Duration MAX_DURATION = Duration.ofMinutes(3);

    /**
     * The topic of renewal requests. The payload is the key file that the receiver must install. An empty payload only
     * asks whether the receiver is able to replace its key file.
     */
    private static final String TOPIC = "awa.keys";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The number of attempts per request. A request can be lost while connections switch to the new keys. */
    private static final int ATTEMPTS = 3;

    private final ClusterKeys keys;
    private final Requests requests;
    private final Supplier<List<String>> nodes;

    /**
     * Creates the instance for one node, and registers its handler for renewal requests.
     *
     * @param nodes returns the names of all nodes in the node table
     */
    public KeyRenewal(ClusterKeys keys, Requests requests, Supplier<List<String>> nodes) {
        this.keys = keys;
        this.requests = requests;
        this.nodes = nodes;
        requests.handle(TOPIC, (from, file) -> receive(file));
    }

    /** Handles a renewal request. Returns an empty response on success, and otherwise the error message. */
    private byte[] receive(byte[] file) {
        try {
            if (file.length == 0) {
                keys.requireReplaceable();
            } else {
                keys.install(file);
            }
            return new byte[0];
        } catch (InitException e) {
            return String.valueOf(e.getMessage()).getBytes(UTF_8);
        }
    }

    /**
     * Runs the remaining stages, and returns a human-readable report.
     *
     * @param cluster the name of the cluster
     * @param isExclusive returns whether the caller still holds the lock that prevents renewals by other nodes
     * @throws InitException if a node is offline, does not respond or refuses; all nodes still trust each other in that
     *     case
     */
    public String renew(String cluster, BooleanSupplier isExclusive) throws InterruptedException {
        KeyMaker maker = KeyMaker.ofThisJava().withAlternative("renew the keys through a node that has keytool");
        var rotation = new KeyRotation(maker, keys.clusterFiles().file(""), cluster);
        send(new byte[0], "nothing was changed");
        KeyFile file = keys.copy();
        rotation.requireKnownForm(file);
        distribute(file, isExclusive);
        int stage;
        do {
            stage = rotation.advance(file);
            distribute(file, isExclusive);
        } while (stage < KeyRotation.STAGES);
        return "all " + nodes.get().size() + " nodes use a new key, valid until "
                + KeyRotation.end(file.keys().get(0)) + ", and no longer trust the old one";
    }

    private void distribute(KeyFile file, BooleanSupplier isExclusive) throws InterruptedException {
        String consequence = "the renewal is incomplete, but the cluster works";
        if (!isExclusive.getAsBoolean()) {
            throw new InitException(Reason.REFUSED, consequence + ": it took too long; run this command again");
        }
        send(file.bytes(), consequence);
    }

    private void send(byte[] request, String consequence) throws InterruptedException {
        Map<String, String> problems = new TreeMap<>();
        List<String> remaining = nodes.get();
        List<String> online = requests.online();
        remaining.stream()
                .filter(node -> !online.contains(node))
                .forEach(node -> problems.put(
                        node, "it is not online; start it, or delete it from the cluster if it is permanently gone"));
        if (problems.isEmpty()) {
            for (int attempt = 1; attempt <= ATTEMPTS && !remaining.isEmpty(); attempt++) {
                remaining = ask(remaining, request, problems);
            }
            remaining.forEach(node -> problems.put(node, "it does not respond"));
        }
        if (!problems.isEmpty()) {
            throw new InitException(
                    Reason.REFUSED,
                    problems.entrySet().stream()
                            .map(each -> each.getKey() + ": " + each.getValue())
                            .collect(Collectors.joining(
                                    "; ", consequence + ". Correct this, and run the command again: ", "")));
        }
    }

    /**
     * Sends the request to the given nodes, adds their refusals to {@code problems}, and returns the nodes that did not
     * respond.
     */
    private List<String> ask(List<String> targets, byte[] request, Map<String, String> problems)
            throws InterruptedException {
        BlockingQueue<Answer> answers = new ArrayBlockingQueue<>(targets.size());
        requests.send(TOPIC, targets, request, TIMEOUT, answers::add);
        List<String> silent = new ArrayList<>();
        for (int i = 0; i < targets.size(); i++) {
            // Each node yields exactly one answer, at the latest when the request times out.
            Answer answer = answers.take();
            if (answer instanceof Answer.Given given) {
                if (given.bytes().length > 0) {
                    problems.put(answer.node(), new String(given.bytes(), UTF_8));
                }
            } else if (answer instanceof Answer.Refused refused) {
                problems.put(
                        answer.node(), "it runs an earlier version, or has no key file (" + refused.message() + ")");
            } else {
                silent.add(answer.node());
            }
        }
        return silent;
    }
}
