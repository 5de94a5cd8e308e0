package io.arewealive.standalone.command.monitoring;

import io.arewealive.core.fleet.operation.TargetSelection;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.text.SectionTable;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.StatusQueryCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Parameters;

/** Shows selected services or instances. The exit code is 0 if all of them are running. */
abstract class ChoiceCommand<T> extends StatusQueryCommand {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "GROUP",
            defaultValue = TargetSelection.ALL,
            description =
                    "The target: a name, a service cluster, a host, local (the host of the queried node), or all.")
    private String group = TargetSelection.ALL;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TYPE",
            defaultValue = TargetSelection.ALL,
            description = "Select only targets of this kind or mode (default: all).")
    private String type = TargetSelection.ALL;

    private final Section<T> section;
    private final BiPredicate<TargetSelection, T> matcher;
    private final String emptyMessage;

    /**
     * Creates a command for one section of the status.
     *
     * @param matcher whether a row is selected
     * @param emptyMessage the message if the section is empty
     */
    ChoiceCommand(Shell shell, Section<T> section, BiPredicate<TargetSelection, T> matcher, String emptyMessage) {
        super(shell);
        this.section = section;
        this.matcher = matcher;
        this.emptyMessage = emptyMessage;
    }

    @Override
    protected int show(ClusterStatus status, Optional<Server> server) {
        List<T> all = status.sections().of(section);
        TargetSelection choice = TargetSelection.of(group, type, status);
        List<T> some = all.stream().filter(row -> matcher.test(choice, row)).toList();
        if (some.isEmpty()) {
            throw new CommandFailed(
                    Exit.FAILED,
                    all.isEmpty()
                            ? emptyMessage
                            : "no " + section.rowName() + " matches " + choice.text() + "; there are "
                                    + all.stream().map(row -> cell("name", row)).collect(Collectors.joining(", ")));
        }
        if (printing().json()) {
            shell().print(JsonText.pretty(JsonText.list(section.name(), section.columns(), some)));
        } else {
            shell().print(SectionTable.lines(section, some, usesColors()));
        }
        return some.stream().allMatch(row -> cell("code", row).equals(StateCode.RUNNING.code()))
                ? Exit.DONE
                : Exit.FAILED;
    }

    private String cell(String column, T row) {
        return section.columns().column(column).read(row).map(Object::toString).orElse("");
    }
}
