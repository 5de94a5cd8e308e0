package io.arewealive.jmx;

import io.arewealive.exec.Exec;
import io.arewealive.exec.ExecMode;
import io.arewealive.exec.Execution;
import io.arewealive.exec.NamedCommand;
import io.arewealive.internal.show.Words;
import io.arewealive.jmx.open.Row;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.management.openmbean.CompositeData;

/** Runs programs through the Exec MBean of a server. */
record RemoteExec(Link link) implements Exec {

    private static final String TYPE = "Exec";
    private static final Duration MARGIN = Duration.ofSeconds(15);

    @Override
    public ExecMode mode() {
        return Words.parse(ExecMode.class, "mode", attribute("Mode").text("mode"));
    }

    @Override
    public List<NamedCommand> commands() {
        return attribute("Commands").rows("commands", NamedCommand.COLUMNS);
    }

    @Override
    public List<Execution> past() {
        return attribute("Past").rows("past", Execution.COLUMNS);
    }

    private Row attribute(String name) {
        return Row.ofAttributes(link.attributes(TYPE, List.of(name)));
    }

    @Override
    public Execution run(UUID attempt, String id) {
        Duration commandTimeout = commands().stream()
                .filter(command -> command.id().equals(id))
                .map(NamedCommand::timeout)
                .findFirst()
                .orElse(Duration.ZERO);
        Object answer = link.invoke(TYPE, "run", commandTimeout.plus(MARGIN), id, attempt.toString());
        return Row.of((CompositeData) answer).read(Execution.COLUMNS);
    }
}
