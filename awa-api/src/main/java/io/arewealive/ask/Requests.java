package io.arewealive.ask;

import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * Sends requests directly to other nodes and collects their responses, for example to clear a cache on every instance.
 *
 * <pre>{@code
 * awa.requests().handle("cache.size", (from, request) -> Integer.toString(cache.size()).getBytes(UTF_8));
 *
 * for (Answer answer : awa.requests().send("cache.size", new byte[0], Duration.ofSeconds(2))) {
 *     if (answer instanceof Answer.Given given) {
 *         System.out.println(given.node() + ": " + new String(given.bytes(), UTF_8));
 *     }
 * }
 * }</pre>
 *
 * <p>Requests need no quorum, so they also work within each side of a network partition. Delivery is at most once: a request is sent once
 * and is not stored.
 */
public interface Requests {

    /** The maximum size of a request or a response, in bytes. */
    int MAX_BYTES = 1 << 20;

    /**
     * Registers a handler for a topic on this node, until the returned object is closed.
     *
     * @param topic 1 to 64 characters; a later handler for the same topic replaces this one
     */
    Registration handle(String topic, RequestHandler handler);

    /**
     * Sends a request to these nodes and returns immediately. The listener receives each result as it arrives. The list
     * may include this node.
     *
     * @param nodes the names of the nodes; for a name that is not in the node table, the result is
     *     {@link Answer.Missing} immediately
     * @param request 0 to 1 MiB
     * @param timeout when missing responses are reported as {@link Answer.Missing}; 1 ms to 10 min
     * @param listener called once per node, by one thread at a time; must return quickly
     */
    void send(String topic, Collection<String> nodes, byte[] request, Duration timeout, Consumer<Answer> listener);

    /** Sends a request to all online nodes and waits for the results, which are returned in order of arrival. */
    default List<Answer> send(String topic, byte[] request, Duration timeout) throws InterruptedException {
        List<String> nodes = online();
        List<Answer> answers = Collections.synchronizedList(new ArrayList<>());
        var pending = new CountDownLatch(nodes.size());
        send(topic, nodes, request, timeout, answer -> {
            answers.add(answer);
            pending.countDown();
        });
        pending.await();
        return List.copyOf(answers);
    }

    /** Returns the names of the nodes that are online, as observed by this node. */
    List<String> online();
}
