package io.arewealive.standalone.command.status;

import io.arewealive.event.Event;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.internal.history.CurrentPlacement;
import io.arewealive.internal.history.History;
import io.arewealive.internal.history.MonitoredTarget;
import io.arewealive.internal.history.StoredEvents;
import io.arewealive.jmx.Server;
import io.arewealive.node.NodeId;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.Times;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.text.HistoryJson;
import io.arewealive.standalone.text.HistoryTable;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Section;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints outages, availability and placements, as derived from the cluster's events. */
@Command(
        name = "history",
        description = "Show outages, the availability of nodes and services, and where packages ran.")
public final class HistoryCommand extends ServerCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "NAME",
            description = "Name or id of a node, or name of a package, leadership, service or check (default: all"
                    + " nodes, packages and services).")
    private @Nullable String name;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = Times.class,
            description = "Period to show, for example 90s, 30m, 2h or 30d (default: 30d).")
    private Duration since = Duration.ofDays(30);

    public HistoryCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected int execute(Server server) {
        ClusterStatus status = server.status();
        Instant start = status.takenAt().minus(since);
        List<Event> events = StoredEvents.since(server.events(), start);
        List<NodeStatus> nodes = new ArrayList<>(status.nodes());
        List<CurrentPlacement> placements = isNode(nodes) ? List.of() : placements(status);
        List<MonitoredTarget> monitored = isNode(nodes) ? List.of() : targets(status);
        nodes.addAll(LostInstances.of(status, events, name));
        if (name != null && placements.isEmpty() && monitored.isEmpty() && !isNode(nodes)) {
            throw new CommandFailed(
                    Exit.FAILED,
                    "no node, package, leadership, service or check is named \"" + name
                            + "\"; see awa node list, awa package status, awa leadership list, awa services status and awa check list");
        }
        History history = History.of(
                        start,
                        status.takenAt(),
                        events,
                        nodes,
                        StoredEvents.withoutQuorumSince(server.events(), status, events))
                .with(placements, events)
                .withTargets(monitored, events)
                .only(node -> name == null || isNamed(node.id(), node.name()));
        if (printing().json()) {
            shell().print(JsonText.pretty(HistoryJson.of(history)));
        } else {
            shell().print(HistoryTable.lines(history, usesColors()));
        }
        return Exit.DONE;
    }

    private boolean isNode(List<NodeStatus> nodes) {
        return nodes.stream().anyMatch(node -> isNamed(node.id(), node.name()));
    }

    private boolean isNamed(NodeId id, String called) {
        return called.equals(name) || id.toString().equals(name);
    }

    /**
     * Returns the placements of all packages or, if a name is given, of the package or leadership with that name.
     * Without a name, no leaderships are returned, because applications may create many of them.
     */
    private List<CurrentPlacement> placements(ClusterStatus status) {
        List<CurrentPlacement> packages = status.sections().of(Section.PACKAGES).stream()
                .filter(each -> name == null || each.name().equals(name))
                .map(HistoryCommand::placement)
                .toList();
        return packages.isEmpty()
                ? status.leaderships().stream()
                        .filter(each -> each.name().equals(name))
                        .map(each -> new CurrentPlacement(false, each.name(), each.leader(), false))
                        .toList()
                : packages;
    }

    /**
     * Returns all services or, if a name is given, the services and checks with that name. A check has one entry per
     * node.
     */
    private List<MonitoredTarget> targets(ClusterStatus status) {
        Stream<MonitoredTarget> services = status.sections().of(Section.SERVICES).stream()
                .filter(each -> name == null || each.name().equals(name))
                .map(MonitoredTarget::at);
        Stream<MonitoredTarget> checks = status.sections().of(Section.CHECKS).stream()
                .filter(each -> each.name().equals(name)
                        || MonitoredTarget.at(each).name().equals(name))
                .map(MonitoredTarget::at);
        return Stream.concat(services, checks).toList();
    }

    private static CurrentPlacement placement(PackageStatus each) {
        return new CurrentPlacement(
                true,
                each.name(),
                each.state().isRunning() ? each.node() : Optional.empty(),
                each.state() == PackageState.HALTED);
    }
}
