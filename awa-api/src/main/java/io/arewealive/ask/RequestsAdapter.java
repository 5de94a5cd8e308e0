package io.arewealive.ask;

import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Gives the current names to an implementation of the former ones. */
@SuppressWarnings("deprecation")
record RequestsAdapter(Questions former) implements Requests {
    @Override
    public Registration handle(String topic, RequestHandler handler) {
        return former.answer(topic, handler::handle)::close;
    }

    @Override
    public void send(
            String topic, Collection<String> nodes, byte[] request, Duration timeout, Consumer<Answer> listener) {
        former.ask(topic, nodes, request, timeout, listener);
    }

    @Override
    public List<String> online() {
        return former.online();
    }
}
