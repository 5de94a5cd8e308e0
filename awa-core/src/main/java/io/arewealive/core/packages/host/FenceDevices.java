package io.arewealive.core.packages.host;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.packages.agents.FenceAgent;
import io.arewealive.core.packages.agents.FenceChain;
import io.arewealive.core.packages.agents.FenceFile;
import io.arewealive.core.packages.rules.CallResult;
import io.arewealive.core.packages.rules.DeviceCheck;
import io.arewealive.core.process.NodeExec;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The fence agents with which this node powers off other nodes. A background thread periodically tests each device by
 * querying its status. Thread-safe.
 */
public final class FenceDevices implements AutoCloseable {
    private static final AsyncLogger LOG = AsyncLogger.of(FenceDevices.class);
    private static final Duration FILE_INTERVAL = Duration.ofSeconds(2);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private record Checked(FenceChain agent, DeviceCheck check) {}

    private final Threads threads;
    private final NodeExec exec;
    private final ControllerContext node;
    private final Thread thread;
    private volatile FenceFile file;
    private volatile List<Problem> problems = List.of();
    private volatile boolean isClosed;

    /** The test state by node name. Used only by the background thread. */
    private final Map<String, Checked> checks = new HashMap<>();

    public FenceDevices(Threads threads, NodeExec exec, ControllerContext node, Path path) {
        this.threads = threads;
        this.exec = exec;
        this.node = node;
        this.file = FenceFile.read(path);
        this.thread = threads.restarting("awa-fence-devices-" + threads.node(), this::run);
        thread.start();
    }

    /** Returns how long fencing the given node may take. */
    public Duration limit(String target) {
        return file.find(target).map(FenceChain::limit).orElse(FenceAgent.DEFAULT_LIMIT);
    }

    public CallResult fence(String target) throws InterruptedException {
        FenceFile current = FenceFile.read(file.file());
        Optional<FenceChain> agent = current.find(target);
        LOG.info("node={} fences {}", threads.node(), target);
        Optional<String> failure = agent.isPresent()
                ? agent.get()
                        .fence(
                                exec,
                                why -> LOG.warn(
                                        "node={} has fenced {} with another device, because {}",
                                        threads.node(),
                                        target,
                                        why))
                : Optional.of(current.describeMissing(target));
        return failure.map(why -> CallResult.failed("on " + threads.node() + ", " + why))
                .orElse(CallResult.OK);
    }

    public List<Problem> problems() {
        return problems;
    }

    private void run() {
        try {
            while (!isClosed) {
                checkAll();
                Thread.sleep(FILE_INTERVAL.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void checkAll() throws InterruptedException {
        file = FenceFile.read(file.file());
        List<String> targets = targets();
        checks.keySet().retainAll(targets);
        List<Problem> found = new ArrayList<>();
        for (String target : targets) {
            check(target)
                    .ifPresent(why -> found.add(new Problem(
                            ProblemCode.FENCE_UNAVAILABLE,
                            Severity.WARNING,
                            "fence of " + target,
                            "its packages may be blocked, because it cannot be fenced from " + threads.node() + ": "
                                    + why,
                            "correct " + file.file() + " or the device; the check is retried within ten minutes")));
        }
        problems = found;
    }

    /**
     * Returns the nodes whose devices this node tests: the other running nodes that can host packages and are not in
     * maintenance. This node is excluded, because many hosts cannot reach their own device.
     */
    private List<String> targets() {
        NodeSnapshot snapshot = node.snapshot().get();
        return snapshot.status().nodes().stream()
                .filter(row -> (row.state() == NodeState.ONLINE || row.state() == NodeState.SUSPECT)
                        && row.maintenance().isEmpty()
                        && snapshot.packageHosts().containsKey(row.id()))
                .map(NodeStatus::name)
                .toList();
    }

    private Optional<String> check(String target) throws InterruptedException {
        Optional<FenceChain> agent = file.find(target);
        if (agent.isEmpty()) {
            return Optional.of(file.describeMissing(target));
        }
        long now = threads.nowNanos();
        Checked last = checks.getOrDefault(target, new Checked(agent.get(), DeviceCheck.first(now)));
        DeviceCheck check =
                last.agent().equals(agent.get()) ? last.check() : last.check().changed(now);
        if (check.isDue(now)) {
            Optional<String> failure = agent.get().check(exec, () -> targets().contains(target));
            check = check.after(failure, rank(), threads.nowNanos());
        }
        checks.put(target, new Checked(agent.get(), check));
        return check.problem();
    }

    private long rank() {
        NodeSnapshot snapshot = node.snapshot().get();
        return snapshot.packageHosts().keySet().stream()
                .filter(other -> other.compareTo(snapshot.status().viewerId()) < 0)
                .count();
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        Threads.join(thread, CLOSE_TIMEOUT);
    }
}
