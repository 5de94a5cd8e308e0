package io.arewealive.standalone.client;

import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Shell;
import java.util.concurrent.Callable;

/** Base of the commands that require a running server. */
public abstract class ServerCommand extends AskingCommand implements Callable<Integer> {

    protected ServerCommand(Shell shell) {
        super(shell);
    }

    @Override
    public Integer call() throws InterruptedException {
        requireFullLists();
        check();
        try (Server server = serverOptions().connect(shell())) {
            return execute(server);
        }
    }

    /** Sends the request, prints the result and returns the exit code. */
    protected abstract int execute(Server server) throws InterruptedException;

    /** Validates the arguments before a connection is opened. */
    protected void check() {}
}
