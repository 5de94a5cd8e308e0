package io.arewealive.core.node.recovery;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.state.OfflineLogSurvey;
import io.arewealive.core.storage.log.SurvivorDirectory;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Recovers a cluster that has permanently lost its quorum, by making a stopped node continue alone. Reading the state
 * changes nothing. The data directory remains locked until this object is closed.
 */
public final class ForcedRecovery implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    private final Path directory;
    private final SurvivorDirectory survivor;
    private final OfflineLogSurvey survey;

    private ForcedRecovery(Path directory, SurvivorDirectory survivor, OfflineLogSurvey survey) {
        this.directory = directory;
        this.survivor = survivor;
        this.survey = survey;
    }

    /**
     * Reads a data directory.
     *
     * @throws StartException if the directory is used by a server, contains no node of a cluster, or is damaged
     */
    public static ForcedRecovery in(Path directory) {
        SurvivorDirectory survivor = SurvivorDirectory.open(directory);
        try {
            UUID cluster = survivor.identity()
                    .clusterId()
                    .orElseThrow(() -> new StartException(
                            Reason.NO_START_GIVEN,
                            "the node in " + directory
                                    + " has never been in a cluster, so there is nothing to recover"));
            return new ForcedRecovery(directory, survivor, OfflineLogSurvey.of(cluster, survivor.recovered()));
        } catch (RuntimeException e) {
            close(survivor, directory);
            throw e;
        }
    }

    /** Returns the name of the node, or its id if it is not in the node table. */
    public String name() {
        return nameOf(survivor.identity().node());
    }

    /** Returns the version of the node's copy of the node table. */
    public long version() {
        return survey.table().version();
    }

    /** Returns the time of the latest change in the node's copy of the node table. */
    public Optional<Instant> lastChange() {
        return survey.table().changes().since(Math.max(survey.table().changes().floor(), version() - 1), 1).stream()
                .map(NodeChange::time)
                .findFirst();
    }

    /** Returns the epoch of the node's log. */
    public long epoch() {
        return survivor.identity().epoch().number();
    }

    /** Returns the names of the voters according to the latest membership in the node's log. */
    public List<String> voters() {
        return survey.voters().stream().map(this::nameOf).sorted().toList();
    }

    /**
     * Checks whether this node and the other voters that accept connections form a majority, in which case the quorum
     * is not permanently lost. Returns the names of those other voters if there is a majority, and an empty list
     * otherwise. Takes up to one second per voter.
     */
    public List<String> reachableMajority() {
        NodeId self = survivor.identity().node();
        List<String> reachable = survey.voters().stream()
                .filter(voter -> !voter.equals(self))
                .flatMap(voter -> find(voter).stream())
                .filter(ForcedRecovery::answers)
                .map(Node::name)
                .sorted()
                .toList();
        int own = survey.voters().contains(self) ? 1 : 0;
        return reachable.size() + own > survey.voters().size() / 2 ? reachable : List.of();
    }

    private static boolean answers(Node node) {
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(node.host(), node.port()), Math.toIntExact(CONNECT_TIMEOUT.toMillis()));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Makes this node the only voter of a new epoch. Returns the path where the previous log is kept. */
    public Path recover(Instant now) {
        try {
            Path previous = survivor.log();
            Epoch next = survivor.identity().epoch().next(UUID.randomUUID());
            var beginning = survey.recover(survivor.identity().node(), next, UUID.randomUUID(), now.toEpochMilli());
            survivor.continueIn(next, beginning.meta(), beginning.data());
            Ownership.transferToOwner(directory);
            return previous;
        } catch (IOException e) {
            throw new StartException(
                    Reason.DATA_NOT_WRITABLE, "the data directory " + directory + " cannot be written: " + e, e);
        }
    }

    private Optional<Node> find(NodeId id) {
        return survey.table().nodes().stream()
                .filter(node -> node.id().equals(id))
                .findFirst();
    }

    private String nameOf(NodeId id) {
        return find(id).map(Node::name).orElseGet(id::brief);
    }

    private static void close(SurvivorDirectory survivor, Path directory) {
        try {
            survivor.close();
            Ownership.transferToOwner(directory); // opening the directory may have created a lock file
        } catch (IOException e) {
            // the process is about to exit, which releases the lock
        }
    }

    @Override
    public void close() {
        close(survivor, directory);
    }
}
