package io.arewealive.core.consensus.machine.membership;

import io.arewealive.core.consensus.machine.commands.CommandClient;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.DescriptionDirectory;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.NodeKind;
import java.time.Duration;

/**
 * Records once that an application instance has run beside a server. The record lets servers tell a cluster whose
 * instances are all gone from a cluster that consists of servers. Called from the node's loop only.
 */
public final class ApplicationMarker {

    private static final String KEY = KvKeys.OWN + "has-applications";
    private static final long RETRY_NANOS = Duration.ofMinutes(1).toNanos();

    private final MachineContext context;
    private final CommandSubmissions submissions;
    private long examinedChange;
    private boolean hasSeenApplication;
    private long nextNanos;

    public ApplicationMarker(MachineContext context, CommandSubmissions submissions) {
        this.context = context;
        this.submissions = submissions;
        this.nextNanos = context.nanos();
    }

    /** Returns true if the cluster has recorded that it has had an application instance. */
    public static boolean isSet(ClusterState state) {
        return state.kv().find(KEY).isPresent();
    }

    public void tick() {
        DescriptionDirectory directory = context.descriptions();
        if (examinedChange != directory.announced()) {
            examinedChange = directory.announced();
            hasSeenApplication |= isServer() && hasApplication(directory);
        }
        if (!hasSeenApplication || !context.isSynced()) {
            return;
        }
        if (isSet(context.state())) {
            hasSeenApplication = false;
        } else if (context.nanos() - nextNanos >= 0) {
            nextNanos = context.nanos() + RETRY_NANOS;
            write();
        }
    }

    private boolean isServer() {
        return !context.setup().self().witness()
                && context.descriptions()
                        .find(context.self())
                        .filter(own -> own.description().kind() == NodeKind.SERVER)
                        .isPresent();
    }

    private static boolean hasApplication(DescriptionDirectory directory) {
        return directory.descriptions().stream().anyMatch(each -> each.kind() == NodeKind.APPLICATION);
    }

    private void write() {
        submissions.submit(
                new Envelope(
                        submissions.newCommandId(),
                        context.wallMillis(),
                        "node:" + context.nameOf(context.self()),
                        new Command.Write(new KvWrite.Set(KEY, KvValue.of("true"), 0))),
                new CommandClient.Own(),
                CommandSubmissions.OWN_TIMEOUT_NANOS);
    }
}
