package io.arewealive.core.network.requests;

import io.arewealive.ask.Answer;
import io.arewealive.ask.RequestHandler;
import io.arewealive.ask.Requests;
import io.arewealive.core.base.thread.ElasticExecutor;
import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.RequestRefusal;
import io.arewealive.node.NodeId;
import io.arewealive.part.Registration;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends this node's requests to other nodes and handles the requests that it receives. The number of pending requests
 * is limited; further requests are refused with a message that says so. Thread-safe.
 */
public final class NodeRequests implements Requests, AutoCloseable {

    private static final int MAX_PENDING = 10_000;
    private static final int MAX_QUEUED = 256;
    private static final int MAX_THREADS = 8;
    private static final int MAX_TOPIC = 64;
    private static final int MAX_REFUSAL = 1_000;
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(1);
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);

    private final Threads threads;
    private final Supplier<ClusterStatus> status;
    private final BiConsumer<NodeId, Message> send;
    private final Map<String, RequestHandler> handlers = new ConcurrentHashMap<>();
    private final Map<Long, PendingQuestion> pending = new ConcurrentHashMap<>();
    private final AtomicLong lastNumber = new AtomicLong();
    private final ElasticExecutor executor;
    private final ScheduledThreadPoolExecutor timer;

    /** A request to one node that has not been answered yet. */
    private record PendingQuestion(NodeId node, String name, Consumer<Answer> listener) {}

    /**
     * Creates the request service of a node.
     *
     * @param status supplies the current status of the cluster
     * @param send sends a message to one node without blocking
     */
    public NodeRequests(Threads threads, Supplier<ClusterStatus> status, BiConsumer<NodeId, Message> send) {
        this.threads = threads;
        this.status = status;
        this.send = send;
        this.executor = new ElasticExecutor(threads.factory("awa-request-" + threads.node()), MAX_THREADS, MAX_QUEUED);
        this.timer = new ScheduledThreadPoolExecutor(1, threads.factory("awa-request-timeout-" + threads.node()));
        timer.setKeepAliveTime(10, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public Registration handle(String topic, RequestHandler handler) {
        requireTopic(topic);
        handlers.put(topic, handler);
        return () -> handlers.remove(topic, handler);
    }

    /** Throws an {@link IllegalArgumentException} if the topic is invalid. */
    public static void requireTopic(String topic) {
        if (topic.isBlank() || topic.length() > MAX_TOPIC) {
            throw new IllegalArgumentException("a topic has 1 to " + MAX_TOPIC + " characters");
        }
    }

    @Override
    public List<String> online() {
        return status.get().nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE
                        && node.protocol().isPresent()) // Skip nodes whose protocol version is not known yet.
                .map(NodeStatus::name)
                .toList();
    }

    @Override
    public void send(
            String topic, Collection<String> nodes, byte[] question, Duration timeout, Consumer<Answer> listener) {
        requireTopic(topic);
        if (question.length > Requests.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "a question of " + question.length + " bytes is larger than " + Requests.MAX_BYTES);
        }
        if (timeout.compareTo(MIN_TIMEOUT) < 0 || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new IllegalArgumentException("timeout " + timeout.toMillis() + "ms must lie between 1ms and 10m");
        }
        if (pending.size() + nodes.size() > MAX_PENDING) {
            throw new IllegalStateException(
                    pending.size() + " questions are already pending; ask again when they have been answered");
        }
        ClusterStatus seen = status.get();
        var inTurn = new SequentialListener(listener);
        for (String name : nodes) {
            Optional<NodeStatus> node = seen.nodes().stream()
                    // Skip nodes that this node has not heard from yet.
                    .filter(each -> each.name().equals(name) && each.software().isPresent())
                    .findFirst();
            if (node.isEmpty() || node.get().protocol().isEmpty()) {
                inTurn.accept(new Answer.Missing(name));
            } else {
                ask(new PendingQuestion(node.get().id(), name, inTurn), seen, topic, question.clone(), timeout);
            }
        }
    }

    /** Calls the listener for one answer at a time. */
    private record SequentialListener(Consumer<Answer> listener) implements Consumer<Answer> {
        @Override
        public void accept(Answer answer) {
            synchronized (this) {
                listener.accept(answer);
            }
        }
    }

    private void ask(PendingQuestion asked, ClusterStatus seen, String topic, byte[] question, Duration timeout) {
        long number = lastNumber.incrementAndGet();
        pending.put(number, asked);
        var message = new Message.Request(number, topic, Bytes.owning(question));
        if (asked.node().equals(seen.viewerId())) {
            received(asked.node(), message);
        } else {
            send.accept(asked.node(), message);
        }
        try {
            Future<?> unused = timer.schedule(
                    reportingFailures(() -> reportMissing(number)), timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            reportMissing(number); // this node is closed
        }
    }

    /** Wraps a call of a listener for the timer, which would otherwise keep the listener's exception in an unread future. */
    private Runnable reportingFailures(Runnable call) {
        return threads.reportingFailures("a listener for answers", call);
    }

    private void reportMissing(long number) {
        PendingQuestion asked = pending.remove(number);
        if (asked != null) {
            asked.listener().accept(new Answer.Missing(asked.name()));
        }
    }

    /** Handles a received request or reply. Does not block. */
    public void received(NodeId from, Message message) {
        if (message instanceof Message.Request question) {
            try {
                executor.execute(() -> answer(from, question));
            } catch (RejectedExecutionException e) {
                reply(from, new Message.Reply(question.number(), RequestRefusal.BUSY.text(), Bytes.EMPTY));
            }
        } else if (message instanceof Message.Reply reply) {
            PendingQuestion asked = pending.get(reply.number());
            if (asked != null && asked.node().equals(from) && pending.remove(reply.number(), asked)) {
                settle(asked, reply);
            }
        }
    }

    private void settle(PendingQuestion asked, Message.Reply reply) {
        Answer answer = reply.refusal().isEmpty()
                ? new Answer.Given(asked.name(), reply.body().array().clone())
                : new Answer.Refused(asked.name(), reply.refusal());
        try {
            executor.execute(() -> asked.listener().accept(answer));
        } catch (RejectedExecutionException e) {
            settleOnTimer(reportingFailures(() -> asked.listener().accept(answer)));
        }
    }

    private void settleOnTimer(Runnable call) {
        try {
            timer.execute(call);
        } catch (RejectedExecutionException e) {
            call.run(); // this node is closed
        }
    }

    private void answer(NodeId from, Message.Request question) {
        reply(from, answered(from, question));
    }

    private Message.Reply answered(NodeId from, Message.Request question) {
        RequestHandler handler = handlers.get(question.topic());
        if (handler == null) {
            return refusal(question, "no handler is registered for " + question.topic() + " on that node");
        }
        try {
            byte[] answer = handler.handle(nameOf(from), question.body().array().clone());
            return answer.length > Requests.MAX_BYTES
                    ? refusal(question, "the answer has " + answer.length + " bytes, more than " + Requests.MAX_BYTES)
                    : new Message.Reply(question.number(), "", Bytes.owning(answer.clone()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return refusal(question, "the node is shutting down");
        } catch (Throwable e) {
            return refusal(question, ForeignText.masked(e.toString()));
        }
    }

    private static Message.Reply refusal(Message.Request question, String why) {
        String text = why.length() <= MAX_REFUSAL ? why : why.substring(0, MAX_REFUSAL);
        return new Message.Reply(question.number(), text, Bytes.EMPTY);
    }

    private void reply(NodeId to, Message.Reply reply) {
        if (to.equals(status.get().viewerId())) {
            received(to, reply);
        } else {
            send.accept(to, reply);
        }
    }

    private String nameOf(NodeId node) {
        return status.get().nodes().stream()
                .filter(each -> each.id().equals(node))
                .map(NodeStatus::name)
                .findFirst()
                .orElseGet(node::brief);
    }

    /** Shuts down, and reports all pending requests as unanswered. */
    @Override
    public void close() {
        executor.shutdownNow();
        timer.shutdownNow();
        List.copyOf(pending.keySet()).forEach(this::reportMissing);
    }
}
