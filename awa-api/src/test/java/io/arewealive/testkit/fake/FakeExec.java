package io.arewealive.testkit.fake;

import io.arewealive.exec.Exec;
import io.arewealive.exec.ExecMode;
import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;
import io.arewealive.exec.NamedCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;

/** Has one command, whose output is the id of the attempt. */
public final class FakeExec implements Exec {

    static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    private final Map<Long, Execution> past = new ConcurrentSkipListMap<>();

    @Override
    public ExecMode mode() {
        return ExecMode.NAMED;
    }

    @Override
    public List<NamedCommand> commands() {
        return List.of(new NamedCommand(
                "reload", List.of("/usr/sbin/nginx", "-s", "reload"), Optional.empty(), Duration.ofSeconds(10)));
    }

    @Override
    public List<Execution> past() {
        return List.copyOf(past.values());
    }

    @Override
    public Execution run(UUID attempt, String id) {
        if (!id.equals("reload")) {
            throw new IllegalArgumentException("this node has no command \"" + id + "\"");
        }
        long number = past.size() + 1L;
        var execution = new Execution(
                number,
                id,
                NOON,
                Duration.ofMillis(17),
                ExecutionOutcome.FAILED,
                OptionalLong.of(3),
                attempt + "\n",
                "bad\n");
        past.put(number, execution);
        return execution;
    }
}
