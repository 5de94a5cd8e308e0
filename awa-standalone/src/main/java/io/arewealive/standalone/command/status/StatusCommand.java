package io.arewealive.standalone.command.status;

import io.arewealive.core.storage.log.KnownNodes;
import io.arewealive.internal.text.Screen;
import io.arewealive.internal.text.StatusTable;
import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Seconds;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.AskingCommand;
import io.arewealive.standalone.client.ServersKeys;
import io.arewealive.standalone.control.NoServerException;
import io.arewealive.standalone.elsewhere.BackgroundTask;
import io.arewealive.standalone.elsewhere.PeerStatus;
import io.arewealive.standalone.elsewhere.PeerStatus.View;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.StatusJson;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Health;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the state of all nodes; the exit code is the severity. */
@Command(
        name = "status",
        description = "Show the state of all nodes, and current problems.",
        footer = {
            "",
            "Exit codes: 0 if healthy; 1 if a node is suspect, is behind or has left, or there is"
                    + " another warning; 2 if a permanent node is offline, there is no quorum, or there is"
                    + " another critical problem; 3 if the status is unknown.",
            "If the server does not respond, the command queries the other nodes listed in the server's"
                    + " data directory, using the server's keys."
        })
public final class StatusCommand extends AskingCommand implements Callable<Integer> {

    private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J";

    @Option(
            names = "--watch",
            paramLabel = "S",
            arity = "0..1",
            fallbackValue = "2",
            converter = Seconds.class,
            description = "Refresh the output every S seconds (default: 2) until interrupted.")
    private @Nullable Duration watch;

    @Option(names = "--wide", description = "Show all columns.")
    private boolean wide;

    @Option(
            names = "--ask",
            paramLabel = "S",
            converter = Seconds.class,
            description = "Time to wait for the slowest node (default: 1s).")
    private Duration statusTimeout = Duration.ofSeconds(1);

    public StatusCommand(Shell shell) {
        super(shell);
    }

    @Override
    public Integer call() throws InterruptedException {
        int code = refresh();
        while (watch != null && shell().isRead()) {
            Thread.sleep(watch.toMillis());
            code = refresh();
        }
        return code;
    }

    /**
     * Queries and prints the status once. Looks for the server on every call, because the server may have exited or
     * restarted since the last call.
     */
    private int refresh() throws InterruptedException {
        var here = new LocalStatus(() -> serverOptions().connect(shell()), statusTimeout);
        Optional<KnownNodes> known = here.isSlow() ? knownNodes() : Optional.empty();
        if (known.isPresent()) {
            return showFirstResponse(here, known.get());
        }
        try {
            return show(BackgroundTask.result(here.response()));
        } catch (NoServerException | RemoteAwaException e) {
            return showPeerStatus(e);
        }
    }

    /**
     * Prints the first response from either the local server or the other nodes. Called when the local server is busy
     * or hung; the other nodes are queried while the local request is still pending.
     */
    private int showFirstResponse(LocalStatus here, KnownNodes known) throws InterruptedException {
        CompletableFuture<View> there = BackgroundTask.call("awa-peer-status", () -> queryPeers(known));
        BackgroundTask.await(here.response(), there);
        if (!here.response().isDone() && BackgroundTask.result(there).isLive()) {
            shell().say("awa: the server of " + serverOptions().dataDirectory(shell())
                    + " has not responded yet and may be hung; check the end of its log");
            return show(BackgroundTask.result(there));
        }
        try {
            return show(BackgroundTask.result(here.response()));
        } catch (NoServerException | RemoteAwaException e) {
            requireAllowed(e);
            return show(e, BackgroundTask.result(there));
        }
    }

    /**
     * Prints the status from another node, or else the last known status. Called when the local server does not
     * respond.
     */
    private int showPeerStatus(RuntimeException why) throws InterruptedException {
        requireAllowed(why);
        KnownNodes known = knownNodes().orElseThrow(() -> why);
        return show(why, queryPeers(known));
    }

    private static void requireAllowed(RuntimeException why) {
        if (why instanceof RemoteAwaException remote && remote.reason() == RemoteAwaException.Reason.NOT_ALLOWED) {
            throw why;
        }
    }

    private int show(RuntimeException why, View view) {
        if (!view.isOwn()) {
            shell().say("awa: " + why.getMessage());
        }
        return show(view);
    }

    private int show(View view) {
        shell().say("awa: " + view.source());
        if (view.isLive()) {
            return show(view.status());
        }
        print(
                () -> StatusJson.lastKnown(view.status()),
                screen -> StatusTable.lastKnown(view.status(), wide, usesColors(), screen));
        return Exit.STATUS_NOT_KNOWN;
    }

    private View queryPeers(KnownNodes known) throws InterruptedException {
        var peerStatus = new PeerStatus(known, serverOptions().dataDirectory(shell()));
        try {
            return peerStatus.ask(new ServersKeys(shell(), serverOptions()).open(known));
        } catch (CommandFailed e) {
            return peerStatus.lastKnown(String.valueOf(e.getMessage()));
        }
    }

    private int show(ClusterStatus status) {
        print(() -> StatusJson.of(status), screen -> StatusTable.lines(status, wide, usesColors(), screen));
        return Health.of(status).exitCode();
    }

    private void print(Supplier<JsonObject> json, Function<Screen, List<String>> lines) {
        if (printing().json()) {
            shell().print(watch == null ? JsonText.pretty(json.get()) : JsonText.line(json.get()));
        } else if (!shell().terminal().isOutputTerminal()) {
            shell().print(lines.apply(Screen.NONE));
        } else if (watch == null) {
            shell().print(lines.apply(Screen.SCROLLING));
        } else {
            List<String> fitting = lines.apply(shell().terminal().screen().get());
            shell().out().print(CLEAR_SCREEN);
            shell().print(fitting);
        }
    }
}
