package io.arewealive.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.Awa;
import io.arewealive.ask.Answer;
import io.arewealive.part.Registration;
import io.arewealive.status.Problem;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/**
 * Reports {@link LeaderOnly} methods that no instance executes: this instance skips them, and the leader does not
 * execute them either. After a skipped call, this class polls the leader until the leader has executed the method once.
 * Nothing is stored in the cluster. Thread-safe.
 */
final class SkippedCalls {
    /**
     * The general request topic, on which every instance with {@link LeaderOnly} methods answers. Each method also has
     * its own topic.
     *
     * <p>If the leader refuses a request on a method's topic, this class asks again on the general topic to find out
     * why. If the leader answers there, it lacks the method. If it does not answer, it may run an earlier AWA version.
     */
    private static final String TOPIC = "awa.leader-only";

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final byte[] EMPTY = {};

    private final Awa awa;
    private final Map<Method, Calls> methods = new ConcurrentHashMap<>();
    private final Map<String, Registration> handlers = new ConcurrentHashMap<>();

    // guarded by this
    private Optional<Thread> asking = Optional.empty();
    private boolean isClosed;

    private enum Execution {
        UNKNOWN,
        METHOD_MISSING,
        NEVER,
        DONE
    }

    /** The number of calls that were skipped while one node was the leader, and that leader's answer. */
    private record Skips(String leader, long count, Execution execution) {}

    SkippedCalls(Awa awa) {
        this.awa = awa;
    }

    /**
     * Returns the call history of a method, and registers the handlers through which other instances can query that
     * history.
     */
    Calls of(Method method, String leadership) {
        return methods.computeIfAbsent(method, unused -> {
            var calls = new Calls(method, leadership);
            handlers.computeIfAbsent(
                    calls.topic, topic -> awa.requests().handle(topic, (from, request) -> answer(topic)));
            handlers.computeIfAbsent(TOPIC, topic -> awa.requests().handle(topic, (from, request) -> EMPTY));
            return calls;
        });
    }

    /**
     * Returns the answer to a query: one byte if the method has been executed on this instance, and no bytes otherwise.
     */
    private byte[] answer(String topic) {
        return methods.values().stream().anyMatch(calls -> calls.topic.equals(topic) && calls.wasExecuted)
                ? new byte[1]
                : EMPTY;
    }

    List<Problem> problems() {
        return methods.values().stream()
                .flatMap(calls -> calls.problem().stream())
                .toList();
    }

    synchronized void close() {
        isClosed = true;
        asking.ifPresent(Thread::interrupt);
        handlers.values().forEach(Registration::close);
    }

    private synchronized void beginAsking() {
        if (asking.isEmpty() && !isClosed) {
            var thread = new Thread(null, this::askWhileInDoubt, "awa-skipped-calls", 0, false);
            thread.setDaemon(true);
            asking = Optional.of(thread);
            thread.start();
        }
    }

    private synchronized boolean continuesAsking() {
        if (methods.values().stream().allMatch(calls -> calls.unconfirmed().isEmpty())) {
            asking = Optional.empty();
        }
        return asking.isPresent();
    }

    private void askWhileInDoubt() {
        try {
            while (continuesAsking()) {
                // Wait before asking, because the leader usually makes the same call at about the same time.
                Thread.sleep(INTERVAL.toMillis());
                for (Calls calls : methods.values()) {
                    calls.askLeader();
                }
            }
        } catch (InterruptedException | ExecutionException e) {
            // The application is stopping.
        }
    }

    private Answer ask(String topic, String node) throws InterruptedException, ExecutionException {
        var answer = new CompletableFuture<Answer>();
        awa.requests().send(topic, List.of(node), EMPTY, INTERVAL, answer::complete);
        return answer.get();
    }

    /** The call history of one method on this instance. */
    final class Calls {
        private final Method method;
        private final String leadership;
        private final String topic;
        private volatile boolean wasExecuted;
        private volatile Skips skips = new Skips("", 0, Execution.UNKNOWN);

        private Calls(Method method, String leadership) {
            this.method = method;
            this.leadership = leadership;
            String name = leadership + " " + method.getDeclaringClass().getName() + "." + method.getName();
            // Use a hash of the name, because a topic is limited to 64 characters.
            this.topic = TOPIC + "." + UUID.nameUUIDFromBytes(name.getBytes(UTF_8));
        }

        void executed() {
            wasExecuted = true;
        }

        /**
         * Records a skipped call. A call that is skipped while there is no leader is not counted, because the missing
         * leader is reported as a separate problem.
         */
        void skipped() {
            if (awa.failover().leaderOf(leadership).filter(this::count).isPresent()) {
                beginAsking();
            }
        }

        /** Counts a skipped call, and returns true if this leader has not yet confirmed an execution. */
        private synchronized boolean count(String leader) {
            skips = skips.leader().equals(leader)
                    ? new Skips(leader, skips.count() + 1, skips.execution())
                    : new Skips(leader, 1, Execution.UNKNOWN);
            return skips.execution() != Execution.DONE;
        }

        private Optional<Skips> unconfirmed() {
            return Optional.of(skips)
                    .filter(now -> now.count() > 0 && now.execution() != Execution.DONE)
                    .filter(now -> awa.failover().leaderOf(leadership).equals(Optional.of(now.leader())));
        }

        private void askLeader() throws InterruptedException, ExecutionException {
            Optional<String> leader = unconfirmed().map(Skips::leader);
            if (leader.isEmpty()) {
                return;
            }
            Answer answer = ask(topic, leader.get());
            if (answer instanceof Answer.Given given) {
                answered(leader.get(), given.bytes().length > 0 ? Execution.DONE : Execution.NEVER);
            } else if (answer instanceof Answer.Refused && ask(TOPIC, leader.get()) instanceof Answer.Given) {
                answered(leader.get(), Execution.METHOD_MISSING);
            }
        }

        private synchronized void answered(String leader, Execution execution) {
            if (skips.leader().equals(leader)) {
                skips = new Skips(leader, skips.count(), execution);
            }
        }

        /**
         * Returns a problem if the leader lacks the method or has never executed it. A method that was never executed
         * is reported only after this instance has skipped two calls. One skipped call is not enough: with a fixed
         * rate, the leader's own call can come a whole period later.
         */
        private Optional<Problem> problem() {
            return unconfirmed().flatMap(now -> switch (now.execution()) {
                case METHOD_MISSING ->
                    Optional.of(describe(
                            now.leader() + " does not have this method",
                            "give its @LeaderOnly a name that only the instances with this method use"));
                case NEVER ->
                    now.count() > 1
                            ? Optional.of(describe(
                                    now.leader() + " has never executed it",
                                    "call it on every instance, as @Scheduled does, or remove @LeaderOnly"))
                            : Optional.empty();
                case UNKNOWN, DONE -> Optional.empty();
            });
        }

        private Problem describe(String cause, String remedy) {
            return TaskProblems.skipped(
                    method,
                    "its calls are skipped here because they should run on the leader of " + leadership
                            + ", but "
                            + cause,
                    remedy);
        }
    }
}
