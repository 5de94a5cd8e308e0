package io.arewealive.standalone.command.failover;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.failover.PackageChange;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "move",
        description = "Move a package to a node, and prefer that node from now on.",
        footer = {
            "",
            "The command waits until the package runs on that node. If the node fails, the package fails over",
            "and returns once the node has been back for 10 seconds. To cancel this, run awa package unbind."
        })
final class PackageMoveCommand extends PackageChangeCommand {

    @Parameters(index = "1", paramLabel = "NODE", description = "Name of a node that has the control script.")
    private String node = "";

    @Option(
            names = "--force",
            description = "Move the package even if its current node is unreachable. First make sure that"
                    + " the package no longer runs there.")
    private boolean force;

    @Option(
            names = "--once",
            description = "Move the package without making the node its preferred node. The package does not fail"
                    + " back after that node fails.")
    private boolean once;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = Times.class,
            description = "How long to wait for the move, for example 90s or 5m. After that, the command"
                    + " exits with 124 and the move continues (default: as long as stopping and"
                    + " starting the package may take).")
    private @Nullable Duration wait;

    PackageMoveCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected Outcome edit(Server server, CommandId id, Duration timeout) {
        DesiredPackageState previous = KnownPackages.desiredState(server, name());
        Outcome outcome = super.edit(server, id, timeout);
        if (!outcome.isDone()) {
            return outcome;
        }
        if (!KnownPackages.desiredState(server, name()).run()) {
            if (once) {
                shell().say("awa: " + name() + " is halted, so it stays bound to " + node
                        + "; when it has started there, run: awa package unbind " + name());
            }
            return outcome;
        }
        String target = KnownPackages.requireNode(server, node);
        if (!once) {
            KnownPackages.awaitArrival(shell(), server, name(), target, true, Optional.ofNullable(wait));
            return outcome;
        }
        Runnable cancel = () -> cancel(server, previous, target, timeout);
        var onSignal = Threads.helper("awa-stop", cancel);
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            KnownPackages.awaitArrival(shell(), server, name(), target, false, Optional.ofNullable(wait));
        } catch (CommandFailed e) {
            if (e.exitCode() != Exit.NOT_FINISHED) {
                cancel.run();
            }
            throw e;
        } finally {
            Runtime.getRuntime().removeShutdownHook(onSignal);
        }
        return unbind(server, timeout);
    }

    /**
     * Cancels a move. A move binds (pins) the package to the target node, so this method restores the previous binding.
     * If the package was banned from the target node before the move, the ban is restored too.
     *
     * <p>The package is unbound from the target first. Restoring the previous binding is itself a move, and may be
     * refused. Without the first step, the package would then stay bound to the target.
     */
    private void cancel(Server server, DesiredPackageState previous, String target, Duration timeout) {
        if (KnownPackages.boundElsewhere(server, name(), target).isPresent()) {
            return; // a later move has bound the package to another node, so keep that binding
        }
        List<PackageChange> changes = new ArrayList<>(List.of(PackageChange.unbind(name())));
        previous.move().ifPresent(bound -> changes.add(PackageChange.move(name(), bound)));
        Duration ban =
                Duration.between(server.status().takenAt(), previous.ban().getOrDefault(target, Instant.EPOCH));
        if (ban.toSeconds() > 0) {
            changes.add(PackageChange.ban(name(), target, ban));
        }
        for (PackageChange each : changes) {
            Outcome outcome = server.packages().change(server.packages().newCommandId(), each, timeout);
            if (!outcome.isDone()) {
                shell().say("warning: the previous binding or ban of " + name() + " could not be restored: "
                        + outcome.explain());
            }
        }
    }

    private Outcome unbind(Server server, Duration timeout) {
        return server.packages().change(server.packages().newCommandId(), PackageChange.unbind(name()), timeout);
    }

    @Override
    PackageChange change() {
        return PackageChange.move(name(), node).forced(force);
    }
}
