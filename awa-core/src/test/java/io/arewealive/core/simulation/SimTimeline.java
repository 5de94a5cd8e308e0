package io.arewealive.core.simulation;

import io.arewealive.core.consensus.machine.NodeMachine;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** The virtual time of a {@link LocalCluster}. It delivers queued inputs, and runs the steps of each host when they are due. */
final class SimTimeline {

    private final LocalCluster cluster;
    private final SimRuntime runtime;
    private final PriorityQueue<QueuedInput> queue = new PriorityQueue<>();
    private final PriorityQueue<TimedAction> actions = new PriorityQueue<>();

    /** The inputs that have arrived at frozen hosts. */
    private final Map<SimHost, List<QueuedInput>> unread = new LinkedHashMap<>();

    private long nanos = 1;
    private long lastNumber;

    private record QueuedInput(long at, long number, NodeId to, Input input) implements Comparable<QueuedInput> {
        @Override
        public int compareTo(QueuedInput other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    /** An action outside of the nodes at a given time. */
    private record TimedAction(long at, long number, Runnable action) implements Comparable<TimedAction> {
        @Override
        public int compareTo(TimedAction other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    SimTimeline(LocalCluster cluster, SimRuntime runtime) {
        this.cluster = cluster;
        this.runtime = runtime;
    }

    long nanos() {
        return nanos;
    }

    /** Drops the inputs for a host whose process has exited, and its ping replies that are still on their way. */
    void dropInputsOf(SimHost host) {
        queue.removeIf(queued -> queued.to().equals(host.id) || isPingReplyOf(host, queued.input()));
        unread.remove(host);
        unread.values().forEach(inputs -> inputs.removeIf(queued -> isPingReplyOf(host, queued.input())));
    }

    void run(Duration time) {
        long end = nanos + time.toNanos();
        while (step(end)) {
            // execute every step that is due until then
        }
        nanos = end;
    }

    Duration runUntil(Duration timeout, String description, BooleanSupplier condition) {
        long begin = nanos;
        long end = nanos + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (!step(end)) {
                throw new AssertionError("not within " + timeout + ": " + description + "\n" + cluster.describe());
            }
        }
        return Duration.ofNanos(nanos - begin);
    }

    /** A host that continues receives its unread inputs within a millisecond, in any order. */
    private void resumeHosts() {
        for (SimHost host : List.copyOf(unread.keySet())) {
            if (!host.frozen) {
                for (QueuedInput queued : unread.remove(host)) {
                    postAfter(1_000_000 - (nanos - queued.at()) % 1_000_000, host.id, queued.input());
                }
            }
        }
    }

    private boolean step(long end) {
        resumeHosts();
        long next = queue.isEmpty() ? Long.MAX_VALUE : queue.peek().at();
        next = actions.isEmpty() ? next : Math.min(next, actions.peek().at());
        for (SimHost host : cluster.hosts.values()) {
            if (host.isUp() && !host.frozen) {
                next = Math.min(next, Math.max(nanos, Math.min(host.nextStepNanos, host.syncAt)));
            }
        }
        if (next > end) {
            return false;
        }
        nanos = Math.max(nanos, next);
        while (!actions.isEmpty() && actions.peek().at() <= nanos) {
            actions.remove().action().run();
        }
        Map<NodeId, List<Input>> due = new LinkedHashMap<>();
        while (!queue.isEmpty() && queue.peek().at() <= nanos) {
            QueuedInput queued = queue.remove();
            due.computeIfAbsent(queued.to(), id -> new ArrayList<>()).add(queued.input());
        }
        for (SimHost host : List.copyOf(cluster.hosts.values())) {
            List<Input> inputs = due.getOrDefault(host.id, List.of());
            if (host.isUp() && !host.frozen && host.syncAt <= nanos) {
                runtime.sync(host);
            }
            if (!host.isUp()) {
                continue;
            }
            if (host.frozen) {
                inputs.forEach(input -> unread.computeIfAbsent(host, none -> new ArrayList<>())
                        .add(new QueuedInput(nanos, ++lastNumber, host.id, input)));
                continue;
            }
            if (inputs.isEmpty() && host.nextStepNanos > nanos) {
                continue;
            }
            inputs.forEach(input -> host.mailbox.add(withArrivalTime(host, input)));
            boolean canDefer = host.machine.orElseThrow().canDeferInputs();
            if (host.nextStepNanos <= nanos
                    || !host.mailbox.stream().allMatch(input -> canDefer && input.isDeferrable())) {
                inputs = List.copyOf(host.mailbox);
                host.mailbox.clear();
                runStep(host, inputs);
            }
        }
        return true;
    }

    private Input withArrivalTime(SimHost host, Input input) {
        return input instanceof Input.Received in
                ? new Input.Received(in.from(), in.clusterId(), in.incarnation(), host.ownNanos(nanos), in.message())
                : input;
    }

    private void runStep(SimHost host, List<Input> inputs) {
        NodeMachine machine = host.machine.orElseThrow();
        host.stepCount++;
        long late = Math.max(0, nanos - host.nextStepNanos) + host.extraDelayNanos;
        List<Effect> effects = machine.step(inputs, cluster.now(host), late);
        effects.forEach(effect -> runtime.execute(host, effect));
        host.nextStepNanos = host.trueNanos(machine.deadlineNanos());
        cluster.afterStep.accept(host, effects);
    }

    void after(long delayNanos, Runnable action) {
        actions.add(new TimedAction(nanos + delayNanos, ++lastNumber, action));
    }

    void post(NodeId to, Input input) {
        postAfter(1_000, to, input);
    }

    void postAfter(long delayNanos, NodeId to, Input input) {
        queue.add(new QueuedInput(nanos + delayNanos, ++lastNumber, to, input));
    }

    /** No reply arrives after its connection was closed, where it would prove that its sender is alive. */
    private static boolean isPingReplyOf(SimHost host, Input input) {
        return input instanceof Input.Received received
                && received.from().equals(host.id)
                && received.message().withoutEpoch() instanceof Message.PingReply;
    }
}
