package io.arewealive.standalone.client;

import io.arewealive.core.storage.log.KnownNodes;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.control.NoServerException;
import io.arewealive.standalone.elsewhere.PeerStatus;
import io.arewealive.standalone.elsewhere.PeerStatus.View;
import io.arewealive.status.ClusterStatus;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Base of the commands that need only a status snapshot of the cluster. Any node can provide the snapshot, including an
 * application that embeds AWA.
 */
public abstract class StatusQueryCommand extends AskingCommand implements Callable<Integer> {

    protected StatusQueryCommand(Shell shell) {
        super(shell);
    }

    @Override
    public Integer call() throws InterruptedException {
        try (Server server = serverOptions().connect(shell())) {
            return show(server.status(), Optional.of(server));
        } catch (NoServerException e) {
            return show(ask(e), Optional.empty());
        }
    }

    private ClusterStatus ask(NoServerException why) throws InterruptedException {
        KnownNodes known = knownNodes().orElseThrow(() -> why);
        View view = new PeerStatus(known, serverOptions().dataDirectory(shell()))
                .ask(new ServersKeys(shell(), serverOptions()).open(known));
        if (!view.isLive()) {
            throw why;
        }
        shell().say("awa: " + view.source());
        return view.status();
    }

    /**
     * Prints the result and returns the exit code.
     *
     * @param server the server that provided the snapshot; empty if the snapshot came from a node that answers only
     *     status queries
     */
    protected abstract int show(ClusterStatus status, Optional<Server> server);
}
