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
 * Renews the keys of all nodes of a running cluster. Each stage of {@link KeyRotation} is sent to all nodes, and the next one begins when all of
 * them use it. Nodes are therefore never more than one stage apart, and a renewal that was interrupted can be continued from any node.
 */
public final class KeyRenewal {

    /** The longest time that a renewal may take. The lock against other renewals expires then. */
    public static final Duration MAX_DURATION = Duration.ofMinutes(3);

    /** The request is a key file that the node is to use. An empty request asks whether it could replace its file. */
    private static final String TOPIC = "awa.keys";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A request can be lost while connections change to the new keys. */
    private static final int ATTEMPTS = 3;

    private final ClusterKeys keys;
    private final Requests requests;
    private final Supplier<List<String>> nodes;

    /**
     * Creates the renewal of a node, which answers the requests of other nodes from then on.
     *
     * @param nodes returns the names of all nodes in the node table
     */
    public KeyRenewal(ClusterKeys keys, Requests requests, Supplier<List<String>> nodes) {
        this.keys = keys;
        this.requests = requests;
        this.nodes = nodes;
        requests.handle(TOPIC, (from, file) -> receive(file));
    }

    /** Returns an empty response on success, and otherwise the reason. */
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
     * Runs the remaining stages, and returns a report for people.
     *
     * @param cluster the name of the cluster
     * @param isExclusive returns whether the caller still holds the lock that prevents renewals by other nodes
     * @throws InitException if a node does not take part; all nodes still trust each other then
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

    /** Adds the refusals to the problems, and returns the nodes that did not respond. */
    private List<String> ask(List<String> targets, byte[] request, Map<String, String> problems)
            throws InterruptedException {
        BlockingQueue<Answer> answers = new ArrayBlockingQueue<>(targets.size());
        requests.send(TOPIC, targets, request, TIMEOUT, answers::add);
        List<String> silent = new ArrayList<>();
        for (int i = 0; i < targets.size(); i++) {
            Answer answer = answers.take(); // there is one for each node, after the timeout at the latest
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
