package io.arewealive.ask;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** @deprecated Use {@link Requests}. */
@Deprecated
public interface Questions {
    /** See {@link Requests#MAX_BYTES}. */
    int MAX_BYTES = Requests.MAX_BYTES;

    /** See {@link Requests#online}. */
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
        return asRequests().send(topic, question, timeout);
    }

    /** Returns a view with the current names. */
    default Requests asRequests() {
        return new RequestsAdapter(this);
    }

    /** A registered handler; {@link #close} removes it. Idempotent. */
    interface Handling extends AutoCloseable {
        @Override
        void close();
    }
}
