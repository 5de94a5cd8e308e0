package io.arewealive.internal;

import io.arewealive.ask.Answer;
import io.arewealive.ask.QuestionHandler;
import io.arewealive.ask.Questions;
import io.arewealive.ask.Requests;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Adapts {@link Requests} to the deprecated {@link Questions} interface. */
@SuppressWarnings("deprecation") // this class exists to implement the deprecated interface
public record FormerQuestions(Requests requests) implements Questions {
    @Override
    public List<String> online() {
        return requests.online();
    }

    @Override
    public Handling answer(String topic, QuestionHandler handler) {
        return requests.handle(topic, handler::answer)::close;
    }

    @Override
    public void ask(
            String topic, Collection<String> nodes, byte[] question, Duration timeout, Consumer<Answer> listener) {
        requests.send(topic, nodes, question, timeout, listener);
    }

    @Override
    public Requests asRequests() {
        return requests;
    }
}
