package io.arewealive.standalone.command.nodes;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.jmx.Server;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.Times;
import io.arewealive.standalone.client.WriteCommand;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Maintenance mode for nodes, packages, services and instances. */
@Command(
        name = "maintenance",
        description = "Turn maintenance mode on or off. For a node in maintenance, alerts are suppressed and packages"
                + " move to other nodes. For a package or service in maintenance, AWA takes no action."
                + " Maintenance expires automatically.",
        synopsisSubcommandLabel = "COMMAND")
public final class MaintenanceGroup extends Group {

    private final Shell shell;

    public MaintenanceGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(new OnCommand(shell), new OffCommand(shell));
    }

    @Command(name = "on", description = "Start maintenance, or change when the current maintenance window expires.")
    private static final class OnCommand extends TargetCommand {

        @Option(
                names = "--for",
                paramLabel = "TIME",
                converter = Times.class,
                description = "Duration, for example 90s, 30m, 2h or 3d (default: 2h).")
        private Duration time = Maintenance.DEFAULT_TIME;

        @Option(names = "--reason", paramLabel = "T", description = "Reason, shown in the status.")
        private String reason = "";

        @Option(
                names = "--keep-running",
                description = "For a package: keep the package and its addresses up while its server restarts.")
        private boolean keepsRunning;

        /** When the maintenance window expires, by this machine's clock. */
        private Instant expiry = Instant.EPOCH;

        OnCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected void check() {
            super.check();
            require(() -> Maintenance.requireTime(time));
            require(() -> Maintenance.requireReason(reason));
        }

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            expiry = Instant.now().plus(time).truncatedTo(ChronoUnit.SECONDS);
            if (keepsRunning) {
                MaintenanceTarget target = findResource(server)
                        .filter(it -> it.longName().startsWith("package."))
                        .orElseThrow(() -> new CommandFailed(
                                Exit.FAILED, "--keep-running needs the name of a package; see awa package status"));
                return server.maintenance().beginKeepRunning(id, target.name(), time, reason, timeout);
            }
            return findResource(server)
                    .map(it -> server.maintenance().beginFor(id, it.longName(), time, reason, timeout))
                    .orElseGet(() -> server.maintenance().begin(id, target(server), time, reason, timeout));
        }

        @Override
        String result(String subject) {
            return subject + " is in maintenance until " + expiry;
        }

        @Override
        protected void done(Server server, Outcome.Done done) {
            super.done(server, done);
            if (isEphemeral()) {
                shell().say(
                                "The window ends earlier if this instance stops cleanly. To cover a deployment, use: awa maintenance on --all");
            }
        }
    }

    @Command(name = "off", description = "Turn maintenance off.")
    private static final class OffCommand extends TargetCommand {

        OffCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            return findResource(server)
                    .map(it -> server.maintenance().endFor(id, it.longName(), timeout))
                    .orElseGet(() -> server.maintenance().end(id, target(server), timeout));
        }

        /**
         * Reports that this maintenance window is turned off. The message does not claim that the subject has left
         * maintenance, because another window may still apply. For example, a node stays in maintenance while the
         * cluster-wide window is active.
         */
        @Override
        String result(String subject) {
            return "maintenance is turned off for " + subject;
        }
    }

    /**
     * Base of the commands that act on a maintenance target: the cluster, a node, a package, a service or an instance.
     */
    private abstract static class TargetCommand extends WriteCommand {

        @Parameters(
                arity = "0..1",
                paramLabel = "NODE|SERVICE|PACKAGE",
                description = "Name or id of a node, or name of a package, service or instance (default: the queried"
                        + " node).")
        private @Nullable String node;

        @Option(
                names = "--all",
                description = "Apply to the whole cluster. With off, if the cluster as a whole is not in maintenance,"
                        + " turn maintenance off for each individual node.")
        private boolean all;

        /** The name of the target in the output. It is set when the target is looked up. */
        private String subject = "the cluster";

        private boolean isEphemeral;

        TargetCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected void check() {
            if (all && node != null) {
                throw usageError("a name and --all cannot be used together");
            }
        }

        /**
         * Returns true if the target is an ephemeral node. When such a node stops cleanly, its maintenance window
         * ends.
         */
        boolean isEphemeral() {
            return isEphemeral;
        }

        /** Returns the sentence that reports the change. */
        abstract String result(String subject);

        @Override
        protected void done(Server server, Outcome.Done done) {
            // Print the generic message if an earlier attempt made the change. The time of that change is unknown.
            if (done.already()) {
                super.done(server, done);
                return;
            }
            shell().print(result(subject) + (done.copies() == 1 ? "; no other node has this change on disk yet" : ""));
        }

        /**
         * Returns the package, service or instance with the given name, if any. A qualified name such as
         * {@code package.db} or {@code service.db} selects the resource even if a node is named db.
         */
        Optional<MaintenanceTarget> findResource(Server server) {
            if (node == null) {
                return Optional.empty();
            }
            String said = node;
            List<MaintenanceTarget> found = MaintenanceTarget.all(server.status()).stream()
                    .filter(each -> said.equals(each.name()) || said.equals(each.longName()))
                    .toList();
            Optional<Node> same = server.nodes().find(said);
            if (found.size() + same.stream().count() > 1 && !found.isEmpty()) {
                String others = found.stream().map(MaintenanceTarget::longName).collect(Collectors.joining(" or "));
                throw new CommandFailed(
                        Exit.FAILED,
                        "\"" + said + "\" is ambiguous; specify " + others
                                + same.map(each -> ", or select the node by its id " + each.id())
                                        .orElse(""));
            }
            Optional<MaintenanceTarget> resource = found.stream().findFirst();
            resource.ifPresent(it -> subject = it.kind() + " " + it.name());
            return resource;
        }

        Optional<NodeId> target(Server server) {
            if (all) {
                return Optional.empty();
            }
            if (node == null) {
                ClusterStatus status = server.status();
                subject = "node " + status.viewer();
                isEphemeral = status.nodes().stream()
                        .anyMatch(each -> each.id().equals(status.viewerId()) && each.lifetime() == Lifetime.EPHEMERAL);
                return Optional.of(status.viewerId());
            }
            subject = "node " + node;
            Node found = server.nodes()
                    .find(node)
                    .orElseThrow(() -> new CommandFailed(
                            Exit.FAILED,
                            "no node, package, service or instance is named \"" + node
                                    + "\"; see awa node list, awa package status and awa services status"));
            isEphemeral = found.lifetime() == Lifetime.EPHEMERAL;
            return Optional.of(found.id());
        }
    }
}
