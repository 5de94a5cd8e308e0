package io.arewealive.standalone.command.failover;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageVariables;
import io.arewealive.core.records.RecordType;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.internal.SubjectKind;
import io.arewealive.internal.show.Words;
import io.arewealive.jmx.Server;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.Reading;
import io.arewealive.node.Node;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the definitions and states of packages through a server, and waits until they stop or move. */
public final class KnownPackages {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private KnownPackages() {}

    /** Returns the state that operators want for a package. */
    static DesiredPackageState desiredState(Server server, String name) {
        return find(server, PackageRecords.DESIRED_STATES, name).orElse(DesiredPackageState.DEFAULT);
    }

    private static <T> Optional<T> find(Server server, RecordType<T> type, String name) {
        return server.keyValue().get(type.key(name), Consistency.LOCAL, Duration.ofSeconds(5))
                        instanceof Reading.Found<Optional<KvEntry>> found
                ? found.value().flatMap(entry -> type.find(name, entry.value()))
                : Optional.empty();
    }

    static PackageDefinition definition(Server server, String name) {
        return find(server, PackageRecords.DEFINITIONS, name).orElse(PackageDefinition.DEFAULT);
    }

    /**
     * Creates or updates a package. Warns if the package's addresses change, because the status shows the new addresses
     * at once, although they take effect only when the package restarts.
     */
    static Outcome define(
            Shell shell, Server server, CommandId id, String name, Map<String, String> values, Duration timeout) {
        var previous = find(server, PackageRecords.DEFINITIONS, name).map(PackageDefinition::addresses);
        Outcome outcome = server.packages().define(id, name, values, timeout);
        if (outcome.isDone()
                && previous.isPresent()
                && !previous.get().equals(PackageVariables.definitionOf(values).addresses())) {
            shell.say("warning: the new addresses take effect only when the package restarts; use awa package stop"
                    + " and then awa package run");
        }
        return outcome;
    }

    static Map<String, PackageDefinition> definitions(Server server) {
        return packages(server).stream()
                .collect(Collectors.toMap(PackageStatus::name, each -> definition(server, each.name())));
    }

    static List<PackageStatus> packages(Server server) {
        return server.status().sections().of(Section.PACKAGES);
    }

    static PackageStatus existing(Server server, String name) {
        return packages(server).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                        Exit.FAILED,
                        "no package is named \"" + name
                                + "\"; list all with awa package status, or create one with awa package init FILE"));
    }

    /**
     * Stops a package, waits until it has stopped, and deletes it.
     *
     * @param timeout the timeout of each request, and also how long a refused deletion is retried
     * @throws CommandFailed if the package does not stop in time; it is not deleted in that case
     */
    static Outcome stopAndDelete(Server server, CommandId id, String name, Duration timeout, PackageWait wait) {
        Outcome outcome = server.packages().change(server.packages().newCommandId(), PackageChange.stop(name), timeout);
        if (!outcome.isDone()) {
            throw new CommandFailed(Exit.FAILED, "nothing was deleted: " + outcome.explain());
        }
        long begin = System.nanoTime();
        awaitHalt(server, name, begin, wait);
        long halted = System.nanoTime();
        while (true) {
            Outcome deleted = server.packages().change(id, PackageChange.delete(name), timeout);
            // Retry a refused deletion. A node that has not learned of the stop yet may briefly claim the halted
            // package, and the deletion is refused until that node releases the package again.
            if (!deleted.isRefused(Refusal.INVALID)
                    || since(halted).compareTo(timeout) > 0
                    || wait.isOver(PackageState.HALTED, since(begin))) {
                return deleted;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            awaitHalt(server, name, begin, wait);
        }
    }

    private static void awaitHalt(Server server, String name, long begin, PackageWait wait) {
        PackageStatus now = existing(server, name);
        while (now.state() != PackageState.HALTED) {
            boolean isStartedAgain = find(server, PackageRecords.DESIRED_STATES, name)
                    .filter(DesiredPackageState::run)
                    .isPresent();
            if (wait.givesUpStop(now.state(), isStartedAgain, since(begin))) {
                throw new CommandFailed(
                        Exit.FAILED,
                        "package \"" + name + "\" has not stopped yet on "
                                + now.node().orElse("its node")
                                + now.problem().map(why -> " (" + why + ")").orElse("")
                                + ", so it was not deleted; check it with awa package status " + name
                                + ", and repeat the command when the package is halted. Add --force only if you are"
                                + " sure that the package is not running");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            now = existing(server, name);
        }
    }

    /**
     * Waits until a package runs on the given node. Without a {@code limit}, waits as long as stopping and starting the
     * package may take.
     *
     * @throws CommandFailed if the package does not run on that node in time
     */
    static void awaitArrival(
            Shell shell, Server server, String name, String node, boolean staysBound, Optional<Duration> limit) {
        PackageWait wait = PackageWait.forStop(name, definitions(server))
                .plus(definition(server, name).start());
        long begin = System.nanoTime();
        Set<String> said = new HashSet<>();
        PackageStatus now = existing(server, name);
        while (!(now.node().filter(node::equals).isPresent() && now.state().isRunning())) {
            boundElsewhere(server, name, node).ifPresent(other -> {
                throw new CommandFailed(
                        Exit.FAILED,
                        "package \"" + name + "\" will not move to " + node + ": a later command has bound it to "
                                + other);
            });
            pendingChanges(server, name).filter(said::add).forEach(why -> shell.say("awa: " + why));
            if (limit.isPresent() && since(begin).compareTo(limit.get()) >= 0) {
                throw new CommandFailed(
                        Exit.NOT_FINISHED,
                        "package \"" + name + "\" is not running on " + node
                                + " yet, but the move is still in progress; follow it with: awa package status " + name
                                + (staysBound ? "" : ". After the move, run: awa package unbind " + name));
            }
            if (limit.isEmpty() && wait.isOver(now.state(), since(begin))) {
                throw new CommandFailed(
                        Exit.FAILED,
                        "package \"" + name + "\" is not running on " + node + " after "
                                + wait.total().toSeconds()
                                + " s: it is "
                                + Words.of(now.state())
                                + now.node().map(at -> " on " + at).orElse("")
                                + now.problem().map(why -> " (" + why + ")").orElse("")
                                + (staysBound
                                        ? "; it will move there as soon as possible, unless you run awa package unbind "
                                                + name
                                        : "; the move is canceled")
                                + ". If the package failed to start, see awa events; otherwise, run awa package"
                                + " explain " + name);
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            now = existing(server, name);
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    /**
     * Returns the node to which an operator has bound (pinned) the package by moving it. Returns empty if the package
     * is not bound to any node, or is bound to {@code node}.
     */
    static Optional<String> boundElsewhere(Server server, String name, String node) {
        return desiredState(server, name).move().filter(bound -> !bound.equals(node));
    }

    private static Stream<String> pendingChanges(Server server, String name) {
        return server.status().problems().stream()
                .filter(problem -> problem.code() == ProblemCode.PACKAGE_CHANGE_PENDING
                        && problem.subject().equals(SubjectKind.PACKAGE.of(name)))
                .map(Problem::message);
    }

    static String requireNode(Server server, String node) {
        return server.nodes()
                .find(node)
                .map(Node::name)
                .orElseThrow(() -> new CommandFailed(
                        Exit.FAILED, "no node has the name or id \"" + node + "\"; list all with: awa node list"));
    }
}
