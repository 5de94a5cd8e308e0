package io.arewealive.exec;

import java.util.List;
import java.util.UUID;

/**
 * Runs and lists the external programs of a node. Only the node's own configuration ({@code awa.exec}) determines which programs are
 * allowed.
 *
 * <pre>{@code
 * awa.exec().commands().forEach(command -> System.out.println(command.id()));
 * Execution result = awa.exec().run("flush-cache"); // the id of one of these commands
 * }</pre>
 *
 * <p>Implementations are thread-safe.
 */
public interface Exec {

    /** Returns what clients and other nodes may run on this node. */
    ExecMode mode();

    /** Returns the commands that are allowed by name, ordered by id. */
    List<NamedCommand> commands();

    /** Returns the most recent program executions of any kind: at most 100, newest last. */
    List<Execution> past();

    /** Runs a named command and waits for it to exit; see {@link #run(UUID, String)}. */
    default Execution run(String id) {
        return run(UUID.randomUUID(), id);
    }

    /**
     * Runs a named command once and waits for it to exit.
     *
     * @param attempt identifies the call; pass the same value when repeating a call whose response was lost. None of
     *     the last 100 attempts is run twice
     * @param id the id of the command
     * @throws IllegalArgumentException if there is no command with this id, or the node's mode does not allow it
     */
    Execution run(UUID attempt, String id);
}
