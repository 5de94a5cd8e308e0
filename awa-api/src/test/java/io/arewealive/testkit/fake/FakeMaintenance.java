package io.arewealive.testkit.fake;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.maintenance.MaintenanceWindow;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Maintenance windows in memory, all of which begin at noon. */
final class FakeMaintenance implements Maintenance {

    static final NodeId ALL = new NodeId(new UUID(0, 0));

    final Map<NodeId, MaintenanceWindow> windows = new ConcurrentHashMap<>();
    private final Supplier<String> author;
    private final Runnable onChange;

    FakeMaintenance(Supplier<String> author, Runnable onChange) {
        this.author = author;
        this.onChange = onChange;
    }

    @Override
    public CommandId newCommandId() {
        return CommandId.madeAt(1);
    }

    @Override
    public Outcome begin(CommandId commandId, Optional<NodeId> node, Duration time, String reason, Duration timeout) {
        windows.put(
                node.orElse(ALL),
                new MaintenanceWindow(node.isEmpty(), FakeAwa.NOON, FakeAwa.NOON.plus(time), author.get(), reason));
        onChange.run();
        return new Outcome.Done(commandId, 1, false, 1);
    }

    @Override
    public Outcome end(CommandId commandId, Optional<NodeId> node, Duration timeout) {
        windows.remove(node.orElse(ALL));
        onChange.run();
        return new Outcome.Done(commandId, 1, false, 1);
    }

    @Override
    public Outcome beginFor(CommandId commandId, String resource, Duration time, String reason, Duration timeout) {
        throw new UnsupportedOperationException("the fake has windows of nodes only");
    }

    @Override
    public Outcome beginKeepRunning(
            CommandId commandId, String packageName, Duration time, String reason, Duration timeout) {
        throw new UnsupportedOperationException("the fake has windows of nodes only");
    }

    @Override
    public Outcome endFor(CommandId commandId, String resource, Duration timeout) {
        throw new UnsupportedOperationException("the fake has windows of nodes only");
    }
}
