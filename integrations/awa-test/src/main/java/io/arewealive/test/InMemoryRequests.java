package io.arewealive.test;

import io.arewealive.ask.Answer;
import io.arewealive.ask.RequestHandler;
import io.arewealive.ask.Requests;
import io.arewealive.internal.show.Masking;
import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Passes the requests of an in-memory node to its own handlers, on the calling thread. Thread-safe. */
final class InMemoryRequests implements Requests {

    private static final int MAX_TOPIC_LENGTH = 64;

    private final Map<String, RequestHandler> handlers = new ConcurrentHashMap<>();

    @Override
    public Registration handle(String topic, RequestHandler handler) {
        requireTopic(topic);
        handlers.put(topic, handler);
        return () -> handlers.remove(topic, handler);
    }

    @Override
    public void send(
            String topic, Collection<String> nodes, byte[] question, Duration timeout, Consumer<Answer> listener) {
        requireTopic(topic);
        InMemoryKeyValue.requireTimeout(timeout);
        if (question.length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "a question of " + question.length + " bytes is larger than " + MAX_BYTES);
        }
        for (String node : nodes) {
            listener.accept(node.equals(InMemoryAwa.NODE) ? handle(topic, question) : new Answer.Missing(node));
        }
    }

    @Override
    public List<String> online() {
        return List.of(InMemoryAwa.NODE);
    }

    private Answer handle(String topic, byte[] question) {
        RequestHandler handler = handlers.get(topic);
        if (handler == null) {
            return refused("no handler is registered for " + topic + " on that node");
        }
        try {
            byte[] answer = handler.handle(InMemoryAwa.NODE, question.clone());
            return answer.length > MAX_BYTES
                    ? refused("the answer has " + answer.length + " bytes, more than " + MAX_BYTES)
                    : new Answer.Given(InMemoryAwa.NODE, answer.clone());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return refused(e.toString());
        } catch (Exception e) {
            return refused(Masking.CREDENTIALS.apply(e.toString()));
        }
    }

    private static Answer refused(String message) {
        return new Answer.Refused(InMemoryAwa.NODE, message);
    }

    private static void requireTopic(String topic) {
        if (topic.isBlank() || topic.length() > MAX_TOPIC_LENGTH) {
            throw new IllegalArgumentException("a topic has 1 to " + MAX_TOPIC_LENGTH + " characters");
        }
    }
}
