package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.QuorumNeed;
import io.arewealive.core.consensus.step.TieBreakerPlace;
import io.arewealive.core.consensus.step.WriteProgress;
import io.arewealive.node.NodeId;
import java.util.Optional;

/**
 * The membership state of this node: whether it has joined, has caught up, is leaving or was excluded. Also holds the
 * state of its disk and its tie-breaker.
 */
public final class LocalMember {
    private boolean inCluster;
    private boolean isCaughtUp;
    private boolean isLeaving;
    private boolean isExcluded;
    private Optional<String> refusal = Optional.empty();
    private DiskState disk = DiskState.WORKS;
    private WriteProgress writeProgress = WriteProgress.NORMAL;
    private QuorumNeed quorumNeed = QuorumNeed.OWN_WORK;
    private TieBreakerPlace tieBreaker = TieBreakerPlace.NONE;
    private Optional<LeaderContact> leaderContact = Optional.empty();

    /** The last leader that this node has followed, and the wall-clock time at which this node last heard from it. */
    public record LeaderContact(NodeId leader, long wallMillis) {}

    void refused(String reason) {
        refusal = Optional.of(reason);
    }

    public void admitted() {
        assert !inCluster : "a member is admitted again";
        refusal = Optional.empty();
    }

    void enteredCluster() {
        inCluster = true;
    }

    public QuorumNeed quorumNeed() {
        return quorumNeed;
    }

    public void setQuorumNeed(QuorumNeed need) {
        quorumNeed = need;
    }

    public void caughtUp() {
        assert inCluster : "caught up without a cluster";
        isCaughtUp = true;
    }

    public void followed(Optional<LeaderContact> contact) {
        assert isCaughtUp : "follows a leader without having caught up";
        leaderContact = contact;
    }

    void epochBegun() {
        isCaughtUp = false;
    }

    public void beginLeaving() {
        isLeaving = true;
    }

    void exclude() {
        isExcluded = true;
        isLeaving = true;
    }

    public void diskStalled() {
        disk = DiskState.WAITS;
    }

    public void diskFailed() {
        disk = DiskState.FAILED;
    }

    public void diskRecovered() {
        disk = DiskState.WORKS;
    }

    public void writeProgressChanged(WriteProgress progress) {
        writeProgress = progress;
    }

    public void tieBreakerChanged(TieBreakerPlace place) {
        assert place.isGiven() : "the tie-breaker is removed";
        tieBreaker = place;
    }

    public boolean inCluster() {
        return inCluster;
    }

    /** Returns true if this node has caught up with the log of the current epoch at least once since startup. */
    public boolean isCaughtUp() {
        return isCaughtUp;
    }

    public boolean isLeaving() {
        return isLeaving;
    }

    public boolean isExcluded() {
        return isExcluded;
    }

    /** Returns why the cluster does not admit this node. */
    public Optional<String> refusal() {
        return refusal;
    }

    public DiskState disk() {
        return disk;
    }

    /** Returns whether the cluster completes writes, as far as this node knows. */
    public WriteProgress writeProgress() {
        return writeProgress;
    }

    public TieBreakerPlace tieBreaker() {
        return tieBreaker;
    }

    public Optional<LeaderContact> leaderContact() {
        return leaderContact;
    }
}
