package io.arewealive.ask;

import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** @deprecated Use {@link Requests}. */
@Deprecated
public interface Questions extends Requests {
    /** See {@link Requests#MAX_BYTES}. */
    int MAX_BYTES = Requests.MAX_BYTES;

    @Override
    default Registration handle(String topic, RequestHandler handler) {
        return answer(topic, handler::handle)::close;
    }

    @Override
    default void send(
            String topic, Collection<String> nodes, byte[] request, Duration timeout, Consumer<Answer> listener) {
        ask(topic, nodes, request, timeout, listener);
    }

    @Override
    List<String> online();

    /** @deprecated Use {@link Requests#handle}. */
    @Deprecated
    Handling answer(String topic, QuestionHandler handler);

    /** @deprecated Use {@link Requests#send(String, Collection, byte[], Duration, Consumer)}. */
    @Deprecated
    void ask(String topic, Collection<String> nodes, byte[] question, Duration timeout, Consumer<Answer> listener);

    /** @deprecated Use {@link Requests#send(String, byte[], Duration)}. */
    @Deprecated
    default List<Answer> ask(String topic, byte[] question, Duration timeout) throws InterruptedException {
        return send(topic, question, timeout);
    }

    /** A registered handler; {@link #close} removes it. Idempotent. */
    interface Handling extends AutoCloseable {
        @Override
        void close();
    }
}
