package io.arewealive.jmx.bean;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Deduplicates retries by caching the responses of recent calls. If a call is retried with the same id because its
 * response was lost, the call is not executed again.
 */
final class RecentAnswers<T> {

    private static final int MAX_RESPONSES = 100;

    private final Map<String, CompletableFuture<T>> answers = new LinkedHashMap<>();

    /**
     * Executes a call, or returns the response of an earlier call with the same id. Calls without an id are always
     * executed.
     */
    T callOnce(String id, Supplier<T> call) {
        if (id.isEmpty() || id.equals(ConsoleDefaults.JCONSOLE_TEXT)) {
            return call.get();
        }
        var mine = new CompletableFuture<T>();
        CompletableFuture<T> first = register(id, mine);
        if (first == mine) {
            try {
                mine.complete(call.get());
            } catch (RuntimeException | Error e) {
                mine.completeExceptionally(e);
                throw e;
            }
        }
        try {
            return first.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private synchronized CompletableFuture<T> register(String id, CompletableFuture<T> mine) {
        CompletableFuture<T> known = answers.putIfAbsent(id, mine);
        if (answers.size() > MAX_RESPONSES) {
            answers.remove(answers.keySet().iterator().next());
        }
        return known == null ? mine : known;
    }
}
