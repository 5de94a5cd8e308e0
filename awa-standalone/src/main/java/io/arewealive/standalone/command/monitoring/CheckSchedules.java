package io.arewealive.standalone.command.monitoring;

import io.arewealive.check.CheckSeal;
import io.arewealive.check.CheckStatus;
import io.arewealive.core.fleet.check.CheckDefinition;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.text.SectionTable;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.Times;
import io.arewealive.standalone.client.HeartbeatAnswer;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.client.StatusQueryCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands for scheduled checks, which every node runs periodically. */
final class CheckSchedules {

    private static final String ALL = "all";
    private static final Duration MIN_VALIDITY = Duration.ofMinutes(1);
    private static final Duration MAX_VALIDITY = Duration.ofDays(3_650);
    private static final Duration DEFAULT_VALIDITY = Duration.ofDays(365);

    private CheckSchedules() {}

    static List<Object> commands(Shell shell) {
        return List.of(
                new ScheduleCommand(shell),
                new UnscheduleCommand(shell),
                new ListCommand(shell, ALL),
                ShowCommand.line(shell),
                new AckCommand(shell),
                new SilenceCommand(shell));
    }

    private static JsonObjectBuilder command(String action, String group, String type) {
        return Json.createObjectBuilder()
                .add("action", action)
                .add("group", group)
                .add("type", type);
    }

    private static HeartbeatAnswer ask(Server server, JsonObjectBuilder command) {
        return HeartbeatAnswer.of(
                server, Json.createObjectBuilder().add("level", "checks").add("command", command));
    }

    @Command(name = "schedule", description = "Run the checks in a file periodically on all nodes.")
    private static final class ScheduleCommand extends ServerCommand {

        @Option(
                names = {"-f", "--file"},
                paramLabel = "FILE",
                required = true,
                description = "JSON file with the checks, or - for standard input.")
        private String file = "";

        @Option(
                names = "--every",
                paramLabel = "TIME",
                description = "Interval between runs, for example 30s, 1m or 1h (default: 1m).")
        private String every = "1m";

        @Option(
                names = "--sign",
                paramLabel = "KEY",
                description =
                        "Sign the checks with this private key (a PEM file), for nodes with" + " awa.exec.mode=signed.")
        private Optional<String> key = Optional.empty();

        @Option(
                names = "--good-for",
                paramLabel = "TIME",
                converter = Times.class,
                description = "How long the signature is valid. Nodes that require a signature run the actions only"
                        + " during this time (default: 365d).")
        private Optional<Duration> time = Optional.empty();

        ScheduleCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected void check() {
            if (time.isPresent() && key.isEmpty()) {
                throw usageError("--good-for sets how long a signature is valid; add --sign KEY");
            }
            if (time.filter(good -> good.compareTo(MIN_VALIDITY) < 0 || good.compareTo(MAX_VALIDITY) > 0)
                    .isPresent()) {
                throw usageError("--good-for must be between 1m and 3650d");
            }
        }

        @Override
        protected int execute(Server server) {
            JsonObject checks;
            try {
                checks = CheckDefinition.object(CheckFile.read(shell(), file));
            } catch (IllegalArgumentException e) {
                throw new CommandFailed(Exit.BAD_INPUT, file + ": " + e.getMessage());
            }
            return CheckSchedules.ask(
                            server,
                            command("schedule", ALL, ALL)
                                    .add("interval", every)
                                    .add("checks", checks)
                                    .add("seals", seals(server, checks)))
                    .show(shell(), printing());
        }

        private JsonObjectBuilder seals(Server server, JsonObject checks) {
            JsonObjectBuilder seals = Json.createObjectBuilder();
            key.ifPresent(with -> {
                String cluster = server.status().cluster();
                checks.forEach((name, check) -> {
                    CheckSeal seal = CheckFile.signSchedule(
                            shell(), with, cluster, CheckDefinition.toJson(name, check), time.orElse(DEFAULT_VALIDITY));
                    seals.add(
                            name,
                            Json.createObjectBuilder()
                                    .add("id", seal.id())
                                    .add("expires", seal.expires().toString())
                                    .add("signature", seal.signature()));
                });
            });
            return seals;
        }
    }

    /** A command for a single check. */
    private abstract static class NamedCommand extends ServerCommand {

        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the check.")
        private String name = "";

        NamedCommand(Shell shell) {
            super(shell);
        }

        final int ask(Server server, String action, String node, UnaryOperator<JsonObjectBuilder> more) {
            return CheckSchedules.ask(server, more.apply(command(action, name, node)))
                    .show(shell(), printing());
        }
    }

    @Command(name = "unschedule", description = "Stop running a check, on all nodes.")
    private static final class UnscheduleCommand extends NamedCommand {

        /**
         * A check cannot be unscheduled on a single node. The argument is accepted only so that the server can reject
         * it with advice.
         */
        @Parameters(index = "1", arity = "0..1", hidden = true)
        private String node = ALL;

        private UnscheduleCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            return ask(server, "unschedule", node, command -> command);
        }
    }

    /** A command for a single check, on one node or on all nodes. */
    private abstract static class PlacedCommand extends NamedCommand {

        @Parameters(index = "1", arity = "0..1", paramLabel = "NODE", description = "Apply only to this node.")
        private String node = ALL;

        PlacedCommand(Shell shell) {
            super(shell);
        }

        final int ask(Server server, String action, UnaryOperator<JsonObjectBuilder> more) {
            return ask(server, action, node, more);
        }
    }

    @Command(name = "ack", description = "Acknowledge a failing check: suppress its alerts until its state changes.")
    private static final class AckCommand extends PlacedCommand {

        private AckCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            return ask(server, "ack", command -> command);
        }
    }

    @Command(name = "silence", description = "Suppress the alerts of a check temporarily, regardless of its result.")
    private static final class SilenceCommand extends PlacedCommand {

        @Option(
                names = "--for",
                paramLabel = "TIME",
                description = "Duration, for example 30m, 2h or 3d (default: 2h).")
        private String time = "2h";

        @Option(names = "--off", description = "Enable the alerts of the check again.")
        private boolean off;

        private SilenceCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            return ask(
                    server, "silence", command -> command.add("expires", time).add("off", off));
        }
    }

    @Command(
            name = "list",
            description = "List the latest results of scheduled checks on each node.",
            footer = {"", "Exit codes: 0 if all checks pass; 1 if any check does not pass."})
    private static class ListCommand extends StatusQueryCommand {

        private final String name;

        ListCommand(Shell shell, String name) {
            super(shell);
            this.name = name;
        }

        String selectedName() {
            return name;
        }

        @Override
        protected int show(ClusterStatus status, Optional<Server> server) {
            List<CheckStatus> some = status.sections().of(Section.CHECKS).stream()
                    .filter(check ->
                            selectedName().equals(ALL) || selectedName().equals(check.name()))
                    .toList();
            if (some.isEmpty() && !selectedName().equals(ALL)) {
                throw new CommandFailed(
                        Exit.FAILED,
                        "no check named " + selectedName() + " is scheduled; list all with: awa check list");
            }
            if (printing().json()) {
                shell().print(JsonText.pretty(JsonText.list("checks", CheckStatus.COLUMNS, some)));
            } else {
                shell().print(SectionTable.lines(Section.CHECKS, some, usesColors()));
            }
            return some.stream().allMatch(check -> check.code() == StateCode.RUNNING) ? Exit.DONE : Exit.FAILED;
        }
    }

    @Command(name = "show", description = "Show the latest results of one scheduled check on each node.")
    private static final class ShowCommand extends ListCommand {

        @Parameters(paramLabel = "NAME", description = "Name of the check.")
        private String check = "";

        private ShowCommand(Shell shell) {
            super(shell, "");
        }

        static CommandLine line(Shell shell) {
            return new CommandLine(new ShowCommand(shell));
        }

        @Override
        String selectedName() {
            return check;
        }
    }
}
