package io.arewealive.core.node.deferred;

import io.arewealive.ask.Answer;
import io.arewealive.ask.RequestHandler;
import io.arewealive.ask.Requests;
import io.arewealive.core.network.requests.NodeRequests;
import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Queues the handlers of requests until the node has started. Thread-safe. */
record DeferredRequests(DeferredStart start) implements Requests {

    @Override
    public Registration handle(String topic, RequestHandler handler) {
        NodeRequests.requireTopic(topic);
        Objects.requireNonNull(handler, "handler");
        return start.register(node -> node.requests().handle(topic, handler));
    }

    @Override
    public void send(
            String topic, Collection<String> nodes, byte[] request, Duration timeout, Consumer<Answer> listener) {
        start.await().requests().send(topic, nodes, request, timeout, listener);
    }

    @Override
    public List<String> online() {
        return start.poll().map(node -> node.requests().online()).orElse(List.of());
    }
}
