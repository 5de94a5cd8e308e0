package io.arewealive.standalone.elsewhere;

import io.arewealive.core.network.transport.PeerUsers;
import io.arewealive.core.network.transport.StatusClient;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.storage.log.KnownNodes;
import io.arewealive.standalone.system.Installation;
import io.arewealive.status.ClusterStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Obtains the status of a cluster when the server of a data directory does not respond. */
public final class PeerStatus {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final KnownNodes known;
    private final Path data;
    private final String startCommand;

    /** Creates an instance for the cluster that the server of the directory belonged to. */
    public PeerStatus(KnownNodes known, Path data) {
        this.startCommand = Installation.startCommand(data);
        this.known = known;
        this.data = data;
    }

    /**
     * A status and its origin.
     *
     * @param status the status
     * @param isLive true if a node provided the status; false for the last known status, in which all node states are
     *     unknown
     * @param isOwn true if the status comes from the node that owns the data directory
     * @param source a description of the origin
     */
    public record View(ClusterStatus status, boolean isLive, boolean isOwn, String source) {}

    /**
     * Queries the other nodes, and also the node that owns the directory, which may be embedded in an application.
     * Waits up to two seconds for the other nodes, and then briefly for the owning node. If no node responds, returns
     * the last known status with the reasons.
     */
    public View ask(Optional<ClusterKeys> keys) throws InterruptedException {
        PeerUsers users;
        try {
            users = known.security().equals("loopback") ? PeerUsers.ofOwner(KnownNodes.file(data)) : PeerUsers.ANY;
        } catch (IOException e) {
            return lastKnown(e.toString());
        }
        var client = new StatusClient(keys, users, TIMEOUT);
        CompletableFuture<Optional<PeerPoll.Response>> self = PeerPoll.self(known, client);
        PeerPoll poll = PeerPoll.of(known, client);
        Optional<PeerPoll.Response> own = awaitBriefly(self);
        if (own.isPresent()) {
            return new View(
                    own.get().status(),
                    true,
                    true,
                    "asked " + known.self() + " at " + own.get().address());
        }
        if (poll.answer().isPresent()) {
            PeerPoll.Response answer = poll.answer().get();
            String source = answer.status().viewer() + " at " + answer.address();
            return new View(
                    RemoteStatus.of(answer.status(), known.self(), source, startCommand),
                    true,
                    false,
                    "asked " + source);
        }
        String others = poll.failures().isEmpty()
                ? "the local server knew no other node"
                : "none of the " + poll.failures().size() + " other nodes responds";
        return new View(LastKnownStatus.of(known, others, poll.failures(), startCommand), false, false, others);
    }

    private static Optional<PeerPoll.Response> awaitBriefly(CompletableFuture<Optional<PeerPoll.Response>> self)
            throws InterruptedException {
        try {
            return self.get(PeerPoll.GRACE_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            return Optional.empty();
        }
    }

    /** Returns the last known status, for the case that the other nodes cannot be queried. */
    public View lastKnown(String why) {
        String others = "the other nodes were not queried: " + why;
        return new View(LastKnownStatus.of(known, others, Map.of(), startCommand), false, false, others);
    }
}
