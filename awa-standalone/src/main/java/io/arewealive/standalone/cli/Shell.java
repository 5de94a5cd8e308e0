package io.arewealive.standalone.cli;

import io.arewealive.core.settings.sources.Sources;
import io.arewealive.standalone.control.Servers;
import java.util.List;
import java.util.function.Supplier;

/**
 * The environment of a command.
 *
 * @param out for data
 * @param err for messages
 * @param terminal the terminal, if any
 * @param servers finds running servers
 * @param sources the sources of settings
 */
public record Shell(Output out, Output err, Terminal terminal, Servers servers, Supplier<Sources> sources) {

    public void print(List<String> lines) {
        lines.forEach(out::println);
        out.flush();
    }

    public void print(String line) {
        print(List.of(line));
    }

    public void say(String line) {
        err.println(line);
        err.flush();
    }

    /**
     * Returns true if the standard output is still open. Commands that print until interrupted exit when their pipe is
     * closed.
     */
    public boolean isRead() {
        return !out.checkError();
    }
}
